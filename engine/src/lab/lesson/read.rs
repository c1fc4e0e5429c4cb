//! Parses the text of a lesson into its steps. Every mistake is reported with its line and a remedy.
//!
//! ```text
//! ---
//! title: Why was my write taken back?
//! minutes: 6
//! cluster: 5 --seed=7
//! ---
//!
//! ## A heading
//!
//! Text with **weight**, `a command`, {n1} and {leaders|leader}, which the glossary explains.
//!
//! lab: run until leader; put color blue
//! show: logs n1
//! expect: key color = blue
//!
//! predict: What happens next?
//! + leader n2 :: n2 leads. :: So it was, because …
//! - no-leader :: Nobody does. :: Tempting, because …
//! then: crash leader; run 3s
//!
//! goal: Make it happen yourself.
//! - whole :: the network is whole again
//! tick if: never crashed
//! hint: Which command mends a network?
//! solution: heal
//! wrong: run 5s
//!
//! Said once it is reached.
//! ```
//!
//! `answers: a question | a log line` lists the questions and messages by which a search finds the lesson or the step.
//!
//! `picture: here` puts the step's later paragraphs below its figure.
//!
//! `side figure: after this step` begins another figure in the step, with the same lines as a step has. Its commands run on a
//! copy of the cluster. Any figure can be a [knob](super::knob).
//!
//! `demo: What it shows :: cluster 3; run until leader` is short for a last side figure with a new cluster.
//!
//! `real life: a symptom :: the first command :: the fix :: https://etcd.io/docs/…` tells an operator what to do.
//!
//! An entry in the table of known messages begins with `etcd says:`, and has `likely causes: one :: another`, `first command:` and
//! perhaps `see lesson: 02-one-slow-disk`.
//!
//! `story step: committed` shows that step of the newest story that has one. Below a question, it's the step for the result.
//!
//! `speaker note:` is a paragraph without markup. With `demo step: left out`, a step's commands go to the next step, and the
//! rest of it is dropped.
//!
//! `made of:` and `old address:` refer to other lessons; see [`super::course`].
//!
//! `quiet: yes` stops the page from reporting broken promises while the step is open. Use it where they are the answer.
//!
//! With `shuffle: 4` in the head, the answers of each question come in a random order that depends on the number.
//!
//! With `apart: yes` in the head, each step begins with a fresh cluster. In the glossary each step has a `term: leader`, and
//! texts refer to it by that term in every language.

use super::{
    Choice, Goal, Lesson, LessonKind, Paragraph, Piece, Predict, RealLife, SideFigure, SideStart,
    Step, body, figure::client_names, knob::Knob, timed::TimedLine,
};
use crate::{
    base::{
        Rng, Text, ToText,
        pasted::{plain, retyped_command},
    },
    etcd::etcdctl::Wrong,
    lab::{
        insight::story::Kind,
        script::{Clause, Command, commands, parse, syntax::parse::parse_for_any},
    },
};

/// The longest text that can be read, in bytes.
pub const BYTES_MAX: usize = 256 << 10;
/// The most steps.
pub(crate) const STEPS_MAX: usize = 200;
/// The most answers of a question, and the most marks of a goal.
pub(crate) const ITEMS_MAX: usize = 12;

/// What is wrong with the text of a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The line number, from 1.
    pub line: usize,
    pub what: Text,
    pub remedy: Text,
}

impl ToText for Mistake {
    fn to_text(&self) -> Text {
        text!("line {}: {}", self.line, text!("{}; {}", self.what, self.remedy))
    }
}
display_in_english!(Mistake);

/// Reads the lesson `name` from its text.
///
/// # Errors
/// The first [`Mistake`].
pub fn read(name: &str, text: &str) -> Result<Lesson, Mistake> {
    if text.len() > BYTES_MAX {
        let remedy = text!("a lesson can have at most 256 KB");
        return Err(mistake(1, text!("the text is too long"), remedy));
    }
    let text = plain(text);
    let lines: Vec<&str> = text.lines().map(str::trim_end).collect();
    let mut rules = (0..lines.len()).filter(|at| is_rule(lines[*at]));
    let (Some(_), Some(end)) = (rules.next(), rules.next()) else {
        let remedy = text!("start with ---, title: …, minutes: …, cluster: …, ---");
        return Err(mistake(1, text!("the lesson has no head"), remedy));
    };
    let mut lesson = head(name, &lines[..end])?;
    body::read(&lines, end + 1, &mut lesson)?;

    if let Some(seed) = number(&lines[..end], "shuffle")? {
        shuffle_choices(&mut lesson, seed);
    }
    if lesson.steps.is_empty() {
        let remedy = text!("write ## and a heading");
        return Err(mistake(lines.len(), text!("the lesson has no steps"), remedy));
    }
    Ok(lesson)
}

/// Returns the mistake of the line with this index. If the line seems to be broken in two, the remedy says so.
pub(super) fn mistake_in_step(lines: &[&str], at: usize, (what, remedy): Wrong) -> Mistake {
    // a mistyped field is the mistake, whatever follows it
    let is_field = lines[at].split_once(": ").is_some_and(|(name, _)| FIELDS.contains(&name));
    // the lines of knobs and side figures have remedies that say more
    let is_figure = Knob::field(lines[at]).is_some() || lines[at].starts_with("side figure");
    let may_be_broken = is_field || !is_figure && mistyped(lines[at]).is_ok();
    let goes_on = lines.get(at + 1).is_some_and(|next| is_continuation(next));

    let join = text!("if the next line belongs to it, put both on one line");
    mistake(at + 1, what, if may_be_broken && goes_on { join } else { remedy })
}

fn shuffle_choices(lesson: &mut Lesson, seed: u64) {
    let (mut own, mut of_sides) = (Vec::new(), Vec::new());
    for step in &mut lesson.steps {
        own.push(&mut step.predict);
        of_sides.extend(step.side_figures.iter_mut().map(|side| &mut side.step.predict));
    }

    // Side figures come last. Stored guesses are indexes, so a new one mustn't reorder a step's answers.
    for (predict, number) in own.into_iter().chain(of_sides).zip(0..) {
        if let Some(predict) = predict {
            Rng::stream(seed, "choices", number).shuffle(&mut predict.choices);
        }
    }
}

/// Returns true if a line looks like the rest of the line above, broken by a mail or text program.
fn is_continuation(line: &str) -> bool {
    let is_field = line.split_once(':').is_some_and(|(name, _)| FIELDS.contains(&name));
    !line.is_empty() && !is_field && !line.starts_with(['#', '-', '+', '*', '•'])
}

pub(super) fn mistake(line: usize, what: Text, remedy: Text) -> Mistake {
    Mistake { line, what, remedy }
}

/// Splits a text at each `|`.
pub(super) fn parts(text: &str) -> Vec<String> {
    text.split('|').map(|part| part.trim().to_string()).collect()
}

/// The list that a line with a dash belongs to.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum List {
    #[default]
    None,
    Choices,
    Marks,
}

impl Step {
    pub(super) fn line(&mut self, line: &str, list: &mut List) -> Result<(), Wrong> {
        // Word has other characters for a list
        let signs = ["- ", "* ", "• ", "-\t", "•\t", "+ ", "+\t"];
        if let Some(item) = signs.iter().find_map(|sign| line.strip_prefix(sign)) {
            return self.item(item, line.starts_with('+'), *list);
        }
        if let Some(note) = line.strip_prefix("speaker note: ") {
            self.text.push(vec![Piece::Plain(note.into())]);
            return Ok(());
        }
        if self.advice(line)? || self.reference(line)? {
            return Ok(());
        }
        let known = line.split_once(": ").filter(|(name, _)| FIELDS.contains(name));
        let Some((name, rest)) = known else {
            mistyped(line)?;
            // text that follows a goal is shown once the goal is reached
            let texts = self.goal.as_mut().map_or(&mut self.text, |goal| &mut goal.after);
            texts.push(paragraph(line)?);
            return Ok(());
        };
        let goal = || (text!("there's no goal yet"), text!("write goal: … above it"));
        match name {
            "lab" if let Some(timed) = rest.strip_prefix('@') => {
                let timed = retyped_command(timed);
                TimedLine::parse(&timed)?;
                self.lab.push(format!("@{timed}"));
            }
            "lab" => self.lab.extend(checked(rest)?),
            "term" => self.term = Some(rest.to_string()),
            "answers" => self.answers = parts(rest),
            "quiet" => self.quiet = rest == "yes",
            "demo" => {
                let (caption, lab) = rest.split_once(" :: ").ok_or((
                    text!("a demo has two parts"),
                    text!("write demo: what it shows :: cluster 3; run until leader"),
                ))?;
                let (text, lab) = (vec![paragraph(caption)?], checked(lab)?);
                let step = Step { text, lab, ..Step::default() };
                self.side_figures = vec![SideFigure { start: SideStart::BeforeStep, step }];
            }
            "real life" => self.real_life = Some(real_life(rest)?),
            "expect" => self.expect.push(clause(rest)?),
            "predict" => {
                self.predict = Some(Predict { question: paragraph(rest)?, ..Predict::default() });
                *list = List::Choices;
            }
            "then" => {
                let predict = self.predict.as_mut();
                let predict = predict
                    .ok_or((text!("there's no question yet"), text!("write predict: … above it")));
                predict?.then.extend(checked(rest)?);
            }
            "goal" => {
                self.goal = Some(Goal { text: paragraph(rest)?, ..Goal::default() });
                *list = List::Marks;
            }
            "hint" => self.goal.as_mut().ok_or_else(goal)?.hint = paragraph(rest)?,
            "wrong" => self.goal.as_mut().ok_or_else(goal)?.wrong.push(checked(rest)?),
            _ => self.goal.as_mut().ok_or_else(goal)?.solution.extend(checked(rest)?),
        }
        Ok(())
    }

    /// Reads a line of a known message, and returns false for any other. Only `etcd says:` makes a step one.
    fn advice(&mut self, line: &str) -> Result<bool, Wrong> {
        match (line.split_once(": "), &mut self.advice) {
            (Some(("etcd says", rest)), advice) => {
                advice.get_or_insert_default().says.push(rest.into())
            }
            (Some(("likely causes", rest)), Some(advice)) => {
                advice.causes = rest.split(" :: ").map(paragraph).collect::<Result<_, _>>()?;
            }
            (Some(("first command", rest)), Some(advice)) => advice.command = paragraph(rest)?,
            (Some(("see lesson", rest)), Some(advice)) => advice.lesson = rest.into(),
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Reads a line that refers to a story or to other lessons, and returns false for any other.
    fn reference(&mut self, line: &str) -> Result<bool, Wrong> {
        match line.split_once(": ") {
            Some(("story step", name)) => {
                self.story_steps[usize::from(self.predict.is_some())] = Some(story_step(name)?);
            }
            Some(("made of", rest)) => self.made_of.extend(parts(rest)),
            Some(("old address", rest)) => self.old_addresses.extend(parts(rest)),
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn item(&mut self, item: &str, right: bool, list: List) -> Result<(), Wrong> {
        let parts: Vec<&str> = item.split(" :: ").collect();
        let full = |count: usize| match count < ITEMS_MAX {
            true => Ok(()),
            false => {
                Err((text!("this list already has {} lines", ITEMS_MAX), text!("leave some out")))
            }
        };
        match (list, parts.as_slice(), &mut self.predict, &mut self.goal) {
            (List::Choices, [of, text, after], Some(predict), _) => {
                full(predict.choices.len())?;
                let (text, after) = (paragraph(text)?, paragraph(after)?);
                predict.choices.push(Choice { right, clause: clause(of)?, text, after });
                Ok(())
            }
            (List::Marks, [of, text], _, Some(goal)) => {
                full(goal.marks.len())?;
                goal.marks.push((clause(of)?, paragraph(text)?));
                Ok(())
            }
            (List::Choices, ..) => Err((
                text!("an answer has three parts"),
                text!(
                    "write - CLAUSE :: the answer :: your explanation, and + instead of - for the right one"
                ),
            )),
            (List::Marks, ..) => {
                Err((text!("a mark has two parts"), text!("write - CLAUSE :: the text")))
            }
            (List::None, ..) => Err((
                text!("a list can only follow predict: or goal:"),
                text!("write it as a sentence"),
            )),
        }
    }
}

const FIELDS: [&str; 14] = [
    "term",
    "answers",
    "quiet",
    "lab",
    "show",
    "demo",
    "expect",
    "predict",
    "then",
    "goal",
    "hint",
    "solution",
    "wrong",
    "real life",
];

const OTHER_FIELDS: [&str; 7] =
    ["picture", "tick if", "story step", "demo step", "speaker note", "made of", "old address"];

pub(super) fn story_step(name: &str) -> Result<String, Wrong> {
    if !Kind::is_name(name) {
        let remedy = text!("write one such as arrives, committed or applied");
        return Err((text!("no story has a step called {}", name), remedy));
    }
    Ok(name.into())
}

/// Reads the four parts of the box for operators.
fn real_life(text: &str) -> Result<RealLife, Wrong> {
    let parts: Vec<&str> = text.split(" :: ").map(str::trim).collect();
    let &[symptom, command, fix, link] = parts.as_slice() else {
        let remedy =
            text!("write real life: the symptom :: the first command :: the fix :: https://…");
        return Err((text!("this has {} of 4 parts", parts.len()), remedy));
    };
    // a lesson may come from a stranger, so it can't link to just any page
    if !link.starts_with("https://etcd.io/") || link.contains(char::is_whitespace) {
        let what = text!("the last part isn't an address in etcd's documentation");
        return Err((what, text!("write https://etcd.io/docs/…")));
    }
    let [symptom, command, fix] = [paragraph(symptom)?, paragraph(command)?, paragraph(fix)?];
    Ok(RealLife { symptom, command, fix, link: link.into() })
}

/// Splits a text into lines of the command language. A line that can't be parsed is a mistake here, not when the lesson runs.
pub(super) fn checked(text: &str) -> Result<Vec<String>, Wrong> {
    let text = &retyped_command(text);
    let lines = commands(text).into_iter().map(|line| {
        let line = line.map_err(|error| (error.message, error.remedy))?;
        parse_for_any(line).map_err(|error| (error.message, error.remedy))?;
        Ok(line.to_string())
    });
    lines.collect()
}

/// Parses a clause as `expect` does, with quotes.
pub(super) fn clause(text: &str) -> Result<Clause, Wrong> {
    let text = retyped_command(text);
    match parse(&format!("expect {text}")) {
        Ok(Some(Command::Expect(clause))) => Ok(clause),
        Ok(_) => Err((text!("this isn't a clause"), text!("write one that `expect` accepts"))),
        Err(error) => Err((error.message, error.remedy)),
    }
}

/// Rejects a mistyped field. It would otherwise appear in the text as a sentence, and the author might not notice.
fn mistyped(line: &str) -> Result<(), Wrong> {
    let end = line.find([':', '：']).unwrap_or(0);
    let name = line[..end].trim().to_ascii_lowercase();

    // a sentence may begin with the other names, but a Chinese one doesn't
    let is_other_field = line[end..].starts_with('：')
        && (name.starts_with("picture ") && name.is_ascii() || OTHER_FIELDS.contains(&&*name));
    let is_figure_field = name == "side figure"
        || name.strip_prefix("knob ").is_some_and(|it| Knob::FIELDS.contains(&it));
    if !FIELDS.contains(&&*name) && !is_other_field && !is_figure_field {
        return Ok(());
    }
    let remedy = text!("write {}: in small letters, and a space after it", name);
    Err((text!("this looks like {}:", name), remedy))
}

/// Splits a line into pieces: `**strong**`, `` `code` ``, `{term}`.
pub(super) fn paragraph(line: &str) -> Result<Paragraph, Wrong> {
    let (mut pieces, mut rest) = (Vec::new(), line);
    let marks = [
        ("**", "**", Piece::Strong as fn(String) -> Piece),
        ("`", "`", Piece::Code),
        ("{", "}", term),
    ];
    while !rest.is_empty() {
        let next = marks.iter().filter_map(|mark| Some((rest.find(mark.0)?, mark)));
        let Some((at, (open, close, make))) = next.min_by_key(|(at, _)| *at) else { break };
        let inside = &rest[at + open.len()..];
        let end = inside
            .find(close)
            .ok_or_else(|| (text!("{} isn't closed", open), text!("write {} after it", close)))?;
        if at > 0 {
            pieces.push(Piece::Plain(rest[..at].to_string()));
        }
        // bold text may have a term or a command in it
        let parts = (*open == "**").then(|| paragraph(&inside[..end]).ok()).flatten();
        match parts {
            Some(parts) => pieces.extend(parts.into_iter().map(|part| match part {
                Piece::Plain(text) => Piece::Strong(text),
                Piece::Strong(_) | Piece::Code(_) | Piece::Term { .. } => part,
            })),
            None => pieces.push(make(inside[..end].to_string())),
        }
        rest = &inside[end + close.len()..];
    }
    if !rest.is_empty() {
        pieces.push(Piece::Plain(rest.to_string()));
    }
    Ok(pieces)
}

/// Parses `leaders|leader` or `leader`.
pub(super) fn term(inside: String) -> Piece {
    let (text, of) = inside.split_once('|').unwrap_or((&inside, &inside));
    Piece::Term { text: text.into(), of: of.into() }
}

/// Returns true if a text is a lesson, even if a program or a person has put something before the head.
pub fn is_one(text: &str) -> bool {
    let text = plain(text);
    let mut lines = text.lines().skip_while(|line| !is_rule(line));
    lines.next().is_some() && lines.take(HEAD_MAX).any(|line| field_of(line, "title").is_some())
}

/// The number of lines in which the head's title must appear. No head is longer.
const HEAD_MAX: usize = 20;

/// Returns true for `---`. Word processors turn it into a long dash.
fn is_rule(line: &str) -> bool {
    ["---", "—", "–-", "—-"].contains(&line.trim())
}

/// Returns the value of a field if this line of the head has it.
fn field_of<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let (field, rest) = line.split_once([':', '：'])?;
    field.trim().eq_ignore_ascii_case(name).then(|| rest.trim())
}

/// Returns the line number and the value of a field of the head.
fn find_field<'a>(head: &[&'a str], name: &str) -> Option<(usize, &'a str)> {
    head.iter().zip(1..).find_map(|(line, at)| Some((at, field_of(line, name)?)))
}

/// Reads the lines between the two `---` into a lesson without steps.
fn head(name: &str, lines: &[&str]) -> Result<Lesson, Mistake> {
    let field = |name: &str| {
        find_field(lines, name).ok_or_else(|| {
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
    let cluster = match parse(&format!("cluster {}", retyped_command(cluster))) {
        Ok(Some(Command::Cluster(scenario))) => scenario,
        Ok(_) => {
            let remedy = text!("write cluster: 3 --seed=7");
            return Err(mistake(at, text!("this isn't a cluster"), remedy));
        }
        Err(error) => return Err(mistake(at, error.message, error.remedy)),
    };
    let apart = field("apart").is_ok_and(|(_, value)| value == "yes");
    let answers = field("answers").map_or(Vec::new(), |(_, value)| parts(value));
    let topic = field("topic").map_or("", |(_, value)| value).into();
    let lesson = Lesson {
        title: title.into(),
        topic,
        minutes,
        answers,
        apart,
        ..Lesson::new(name, cluster)
    };
    with_presentation(lesson, lines)
}

/// Adds what the head says about how the lesson is shown: its kind, its summary, and what all of its figures share.
fn with_presentation(lesson: Lesson, head: &[&str]) -> Result<Lesson, Mistake> {
    let paragraphs = |name| {
        let Some((at, value)) = find_field(head, name) else { return Ok(Vec::new()) };
        let all: Result<Vec<_>, _> = value.split(" | ").map(paragraph).collect();
        all.map_err(|(what, remedy)| mistake(at, what, remedy))
    };
    let newest_release = paragraphs("newest release")?.concat();
    let kind = LessonKind::parse(find_field(head, "kind").map_or("", |(_, word)| word));
    let is_narrated = kind == LessonKind::Example
        && find_field(head, "narrated").is_some_and(|(_, value)| value == "yes");
    let (intro, learned) = (paragraphs("intro")?, paragraphs("learned")?);

    let client_names = match find_field(head, "picture clients") {
        Some((at, names)) => {
            client_names(names).map_err(|(what, remedy)| mistake(at, what, remedy))?
        }
        None => Vec::new(),
    };
    let band = find_field(head, "picture band").map(|(_, line)| {
        let (name, note) = line.split_once(" :: ").unwrap_or((line, ""));
        (name.into(), note.into())
    });
    let first_colored_term = number(head, "picture first term")?;
    Ok(Lesson {
        kind,
        is_narrated,
        intro,
        learned,
        newest_release,
        client_names,
        band,
        first_colored_term,
        ..lesson
    })
}

/// Reads a number that the head may have.
fn number(head: &[&str], name: &str) -> Result<Option<u64>, Mistake> {
    let Some((at, value)) = find_field(head, name) else { return Ok(None) };
    let wrong =
        |_| mistake(at, text!("this isn't a number"), text!("write {}", format!("{name}: 4")));
    value.parse().map(Some).map_err(wrong)
}
