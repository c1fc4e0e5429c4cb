//! Parses the head of a lesson, between its two `---`.

use super::{
    Lesson,
    read::{Mistake, mistake, parts},
};
use crate::{
    base::pasted::plain,
    lab::script::{Command, parse},
};

/// Returns true if a text is a lesson, even if a program or a person has put something before the head.
pub fn is_one(text: &str) -> bool {
    let text = plain(text);
    let mut lines = text.lines().skip_while(|line| !is_rule(line));
    lines.next().is_some() && lines.take(HEAD_MAX).any(|line| field_of(line, "title").is_some())
}

/// The number of lines in which the head's title must appear. No head is longer.
const HEAD_MAX: usize = 20;

/// Returns true for `---`. Word processors turn it into a long dash.
pub(super) fn is_rule(line: &str) -> bool {
    ["---", "—", "–-", "—-"].contains(&line.trim())
}

/// Returns the value of a field if this line of the head has it.
fn field_of<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let (said, rest) = line.split_once(':')?;
    said.trim().eq_ignore_ascii_case(name).then(|| rest.trim())
}

/// Reads the lines between the two `---` into a lesson without steps.
pub(super) fn head(name: &str, lines: &[&str]) -> Result<Lesson, Mistake> {
    let field = |name: &str| {
        let found =
            lines.iter().enumerate().find_map(|(at, line)| Some((at + 1, field_of(line, name)?)));
        found.ok_or_else(|| {
            let remedy = text!("write {}: … in the head", name);
            mistake(lines.len() + 1, text!("{} is missing", name), remedy)
        })
    };
    let (_, title) = field("title")?;
    let (at, minutes) = field("minutes")?;
    let minutes = minutes
        .parse()
        .map_err(|_| mistake(at, text!("this isn't a number"), text!("write minutes: 6")))?;
    let (at, cluster) = field("cluster")?;
    let cluster = match parse(&format!("cluster {cluster}")) {
        Ok(Some(Command::Cluster(scenario))) => scenario,
        Ok(_) => {
            return Err(mistake(
                at,
                text!("this isn't a cluster"),
                text!("write cluster: 3 --seed=7"),
            ));
        }
        Err(error) => return Err(mistake(at, error.message, error.remedy)),
    };
    let apart = field("apart").is_ok_and(|(_, said)| said == "yes");
    let answers = field("answers").map_or(Vec::new(), |(_, said)| parts(said));
    let (name, title, steps) = (name.into(), title.into(), Vec::new());
    let topic = field("topic").map_or("", |(_, said)| said).into();
    Ok(Lesson { name, title, topic, minutes, answers, cluster, apart, steps })
}

/// Reads the number that decides the order of the answers.
pub(super) fn shuffle(head: &[&str]) -> Result<Option<u64>, Mistake> {
    let found = head.iter().zip(1..).find_map(|(line, at)| Some((at, field_of(line, "shuffle")?)));
    let Some((at, said)) = found else { return Ok(None) };
    let seed = said
        .parse()
        .map_err(|_| mistake(at, text!("this isn't a number"), text!("write shuffle: 4")))?;
    Ok(Some(seed))
}
