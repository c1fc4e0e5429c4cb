//! A demo as the editor has it: a slide for each step of a run. Its file is an ordinary lesson, and
//! the page plays only that.
//!
//! ```text
//! ## Now there are two leaders.
//! speaker note: Ask which of them can still answer a read.
//! lab: @412 2310500 put pet owl
//! lab: @530 2398000
//! show: rows
//! picture play: last action
//! ```

use crate::state::ui::{Sight, level::Level};
use engine::{
    base::{Time, hash::sum::fnv1a, pasted::plain},
    etcd::etcdctl::parse::value::node,
    sim::MomentId,
};
use std::{
    cmp::Reverse,
    fmt::{self, Display},
};

/// The most characters of a caption or a title. More wouldn't fit on a slide.
pub const CAPTION_MAX: usize = 200;

const PLAYS: &str = "picture play: last action";
const LEFT_OUT: &str = "demo step: left out";
const FOLDED: &str = "demo step: folded";

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deck {
    pub title: String,
    /// The other lines of the file's head.
    pub head: Vec<String>,
    /// At least one of them is shown.
    pub slides: Vec<Slide>,
}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Slide {
    pub caption: String,
    pub notes: String,
    pub sight: Sight,
    pub is_shown: bool,
    /// It leads up to the next slide, so the editor lists it under that one.
    pub is_folded: bool,
    /// Its timed actions, and then its last moment.
    pub script: Vec<String>,
}

impl Deck {
    /// Returns `None` if the lesson has any line that the editor would lose, such as a question.
    pub fn parse(text: &str) -> Option<Deck> {
        let text = plain(text);
        let (head, body) = text.strip_prefix("---\n")?.split_once("\n---\n")?;
        let mut head = head.lines();
        let title = head.next()?.strip_prefix("title: ")?;

        let body = format!("\n{}", body.trim_start());
        let slides = body.strip_prefix("\n## ")?.split("\n## ").map(Slide::parse);
        Some(Deck {
            title: title.into(),
            head: head.map(String::from).collect(),
            slides: slides.collect::<Option<_>>()?,
        })
    }

    /// Returns the indexes of the slides that are the lesson's steps.
    pub fn shown(&self) -> impl Iterator<Item = usize> {
        (0..self.slides.len()).filter(|at| self.slides[*at].is_shown)
    }

    /// Returns the lesson's step for a slide. For one that's left out, that's a step beside it.
    pub fn step_of(&self, slide: usize) -> usize {
        self.shown().filter(|at| *at < slide).count().min(self.shown().count() - 1)
    }

    fn cluster(&self) -> Option<&String> {
        self.head.iter().find(|line| line.starts_with("cluster"))
    }

    fn actions(&self) -> impl Iterator<Item = &String> {
        self.slides.iter().flat_map(Slide::actions)
    }

    /// Returns a checksum of the run, which no edit changes.
    pub fn run_id(&self) -> u64 {
        let run: String = self.cluster().into_iter().chain(self.actions()).cloned().collect();
        fnv1a(run.as_bytes())
    }

    fn shared_actions(&self, other: &Deck) -> usize {
        self.actions().zip(other.actions()).take_while(|(ours, theirs)| ours == theirs).count()
    }

    /// Returns the demo whose run is most like this one's, among those that begin in the same way.
    pub fn closest(&self, others: impl Iterator<Item = Deck>) -> Option<Deck> {
        others
            .filter(|other| other.cluster() == self.cluster())
            .filter(|other| self.shared_actions(other) > 0 || other.actions().next().is_none())
            .max_by_key(|other| (self.shared_actions(other), Reverse(other.actions().count())))
    }

    /// Takes over an earlier demo of the same run, as far as both have the same actions.
    pub fn continue_from(&mut self, earlier: Deck) {
        let shared = self.shared_actions(&earlier);
        let forks = [&earlier, self].map(|deck| position_of(deck.actions().nth(shared)?));
        let is_shared = |slide: &Slide| {
            let (end, end_at) = slide.end().unwrap_or_default();
            forks.iter().flatten().all(|(moment, at)| end < *moment && end_at <= *at)
        };

        // the two may have other steps, because a member's view has finer ones
        let (mut slides, dropped): (Vec<_>, Vec<_>) =
            earlier.slides.into_iter().partition(is_shared);
        let (kept, last_kept) = (slides.len(), slides.last().and_then(Slide::last_moment));
        for mut slide in self.slides.iter().filter(|it| it.last_moment() > last_kept).cloned() {
            slide.script.retain(|line| position_of(line).map(|(moment, _)| moment) > last_kept);
            slides.push(slide);
        }

        // a new action may only have cut a slide short
        if let (Some(new), Some(old)) = (slides.get_mut(kept), dropped.first())
            && is_shared(new)
            && new.actions().eq(old.actions())
        {
            *new = Slide { script: new.script.clone(), ..old.clone() };
        }

        self.title = earlier.title;
        if slides.iter().any(|slide| slide.is_shown) {
            self.slides = slides;
        }
    }

    /// Returns true if it has messages of real programs, which may contain secrets.
    pub fn has_real_messages(&self) -> bool {
        self.slides.iter().flat_map(Slide::commands).any(|line| line.starts_with("grpc "))
    }
}

impl Slide {
    fn parse(text: &str) -> Option<Slide> {
        let mut lines = text.lines().map(str::trim_end);
        let caption = lines.next().filter(|it| !it.is_empty())?.into();
        let mut slide = Slide { caption, is_shown: true, ..Slide::default() };
        let mut notes = Vec::new();
        let mut plays = false;

        for line in lines.filter(|line| !line.is_empty()) {
            match (line, line.split_once(": ")?) {
                (PLAYS, _) => plays = true,
                (LEFT_OUT, _) => slide.is_shown = false,
                (FOLDED, _) => slide.is_folded = true,
                (_, ("speaker note", note)) => notes.push(note),
                (_, ("lab", timed)) if timed.starts_with('@') => slide.script.push(timed.into()),
                (_, ("show", view)) => slide.sight = parse_sight(view)?,
                _ => return None,
            }
        }
        plays.then(|| Slide { notes: notes.join("\n"), ..slide })
    }

    fn actions(&self) -> impl Iterator<Item = &String> {
        self.script.iter().filter(|line| line.split(' ').nth(2).is_some())
    }

    /// Returns its actions without their times.
    pub fn commands(&self) -> impl Iterator<Item = &str> {
        self.script.iter().filter_map(|line| line.splitn(3, ' ').nth(2))
    }

    pub fn last_moment(&self) -> Option<MomentId> {
        self.end().map(|(moment, _)| moment)
    }

    fn end(&self) -> Option<(MomentId, Time)> {
        position_of(self.script.last()?)
    }
}

fn position_of(timed_line: &str) -> Option<(MomentId, Time)> {
    let mut words = timed_line.strip_prefix('@')?.split(' ');
    Some((words.next()?.parse().ok()?, Time(words.next()?.parse().ok()?)))
}

fn parse_sight(text: &str) -> Option<Sight> {
    let mut words = text.split_whitespace();
    let name = words.next()?;
    let level = Level::named(name).unwrap_or_default();
    let member = words.next().map(node).transpose().ok()?;
    (level.name() == name).then_some(Sight { level, member })
}

/// Writes the lesson file.
impl Display for Deck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "---\ntitle: {}\n{}\n---", heading(&self.title), self.head.join("\n"))?;

        for slide in &self.slides {
            writeln!(f, "\n## {}", heading(&slide.caption))?;
            for note in slide.notes.lines().map(one_line).filter(|it| !it.is_empty()) {
                writeln!(f, "speaker note: {note}")?;
            }
            for line in &slide.script {
                writeln!(f, "lab: {line}")?;
            }

            let member = slide.sight.member.map(|id| format!(" {id}")).unwrap_or_default();
            writeln!(f, "show: {}{member}\n{PLAYS}", slide.sight.level.name())?;
            if slide.is_folded {
                writeln!(f, "{FOLDED}")?;
            }
            if !slide.is_shown {
                writeln!(f, "{LEFT_OUT}")?;
            }
        }
        Ok(())
    }
}

/// An empty heading wouldn't begin a step.
fn heading(text: &str) -> String {
    let line = one_line(text);
    if line.is_empty() { "…".into() } else { line }
}

/// Only a line break could turn text into a field.
fn one_line(text: &str) -> String {
    plain(&text.replace(char::is_control, " ")).trim().into()
}
