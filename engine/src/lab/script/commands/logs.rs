//! `journal n1 --level=warn`: prints what a member would have logged up to now.

use crate::{
    base::{MachineId, Text, quote::lossy},
    etcd::etcdctl::{ArgError, Flag, Takes, Words, Wrong, flag, node},
    lab::{
        insight::journal::{
            Level, Setting,
            form::Form,
            read::{Filter, newest},
        },
        script::syntax::{quoted::quote, scenario::set},
    },
    sim::timeline::Timeline,
};
use std::fmt;

/// Which lines to print, how many of them, and in which format.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Logs {
    pub filter: Filter,
    /// How many of the newest lines to print; `None` for all.
    pub last: Option<u32>,
    pub form: Form,
}

impl Logs {
    /// The default number of lines.
    pub(crate) const LAST: u32 = 50;
}

impl Default for Logs {
    fn default() -> Logs {
        Logs { filter: Filter::default(), last: Some(Logs::LAST), form: Form::default() }
    }
}

const LEVELS: &[&str] = &["debug", "info", "warn", "error", "panic", "fatal"];

/// Flags of `journal`.
pub(crate) const FLAGS: &[Flag] =
    &[flag("level", Takes::OneOf(LEVELS)), flag("json", Takes::Bool), flag("last", Takes::Text)];

/// Parses the words after `journal`.
pub(crate) fn parse(args: &[Vec<u8>]) -> Result<Logs, ArgError> {
    let words = Words::parse(args, FLAGS)?;
    let mut logs = Logs::default();
    let mut positional = words.words.iter().peekable();
    if let Some((_, word)) = positional.peek()
        && let Some(member) = member(&lossy(word))
    {
        logs.filter.member = Some(member);
        positional.next();
    }
    logs.filter.text = positional.next().map(|(_, word)| lossy(word)).unwrap_or_default();
    if let Some((at, _)) = positional.next() {
        let error = ArgError::new(*at, 1, text!("there's one word too many"));
        return Err(error.remedy(text!("put quotes around text that has spaces")));
    }
    set(&mut logs.filter.level, &words, "level", level)?;
    set(&mut logs.last, &words, "last", line_count)?;
    if words.on("json") {
        logs.form = Form::Json;
    }
    Ok(logs)
}

fn level(name: &str) -> Result<Level, Wrong> {
    Level::ALL.into_iter().find(|level| level.name() == name).ok_or_else(|| {
        (text!("{} isn't a log level", name), text!("write one of {}", LEVELS.join(", ")))
    })
}

fn line_count(text: &str) -> Result<Option<u32>, Wrong> {
    match text.parse() {
        Ok(count @ 1..) => Ok(Some(count)),
        _ if text == "all" => Ok(None),
        _ => Err((text!("{} isn't a number of lines", text), text!("write 1 or more, or all"))),
    }
}

/// Parses the name of a member, such as `n1`. Any other word is a text to search for.
fn member(word: &str) -> Option<MachineId> {
    let digits = word.strip_prefix('n')?;
    digits.bytes().all(|b| b.is_ascii_digit()).then(|| node(word).ok()).flatten()
}

impl fmt::Display for Logs {
    /// Writes the words after `journal`, each with a space before it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Logs { filter: Filter { member, level, text }, last, form } = self;
        if let Some(id) = member {
            write!(f, " {id}")?;
        }
        if *level != Level::default() {
            write!(f, " --level={level}")?;
        }
        if *form == Form::Json {
            f.write_str(" --json")?;
        }
        match last {
            Some(Logs::LAST) => {}
            Some(last) => write!(f, " --last={last}")?,
            None => f.write_str(" --last=all")?,
        }
        match text.as_str() {
            "" => Ok(()),
            text if text.starts_with('-') => write!(f, " -- {}", quote(text.as_bytes())),
            text => write!(f, " {}", quote(text.as_bytes())),
        }
    }
}

/// Returns the lines up to the playhead, with the newest last.
pub(crate) fn logs(timeline: &Timeline, wanted: &Logs) -> Result<Text, Text> {
    let world = timeline.world();
    if let Some(id) = wanted.filter.member
        && world.machine(id).is_none()
    {
        return Err(super::why::no_member(world, id));
    }
    let count = wanted.last.map_or(usize::MAX, |last| last as usize);
    let (setting, limits) = (Setting::new(world), (count.saturating_add(1), usize::MAX));
    let found = newest(timeline.moments(), timeline.cursor(), &setting, &wanted.filter, limits);
    let first = found.lines.len().saturating_sub(count);
    let lines = found.lines[first..].iter().map(|line| match wanted.filter.member {
        Some(_) => line.text(wanted.form),
        None => format!("{}\t{}", line.member, line.text(wanted.form)),
    });
    let lines = Text::from(lines.collect::<Vec<_>>().join("\n"));
    Ok(if first > 0 {
        text!("# the last {}; --last=N shows more", count) + "\n" + lines
    } else {
        lines
    })
}
