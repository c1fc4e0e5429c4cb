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
//!
//! A wait has the line `demo step: wait 7000000`, and plays that many microseconds up to its end.
//!
//! A saved file also has an end line, which its head announces, so that a cut is noticed. Files of
//! earlier releases have neither, and a link has its length instead.

use crate::state::ui::{Viewpoint, level::Level};
use engine::{
    base::{Time, pasted::plain},
    etcd::etcdctl::parse::value::node,
    lab::{lesson::read::BYTES_MAX, script::share::spelled_out},
    sim::MomentId,
};
use std::{
    borrow::Cow,
    cmp::Reverse,
    fmt::{self, Display},
    rc::Rc,
};

/// The most characters of a caption or a title. More wouldn't fit on a slide.
pub const CAPTION_MAX: usize = 200;

/// The line above and below the head.
pub const RULE: &str = "---";
pub const ANNOUNCES_END: &str = "last line: demo step: end";
/// How the line of a wait begins.
pub const WAIT: &str = "demo step: wait ";
/// The lines that may follow a slide's view.
pub const LAST_LINES: [&str; 4] = [PLAYS, FOLDED, LEFT_OUT, END];

const END: &str = "demo step: end";
const PLAYS: &str = "picture play: last action";
const LEFT_OUT: &str = "demo step: left out";
const FOLDED: &str = "demo step: folded";

/// A moment, and a time before the next one.
pub type Position = (MomentId, Time);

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
    pub viewpoint: Viewpoint,
    pub is_shown: bool,
    /// It leads up to the next slide, so the editor lists it under that one.
    pub is_folded: bool,
    /// The time up to its end that it plays, if it's about a wait and not about an action.
    pub wait: Option<Time>,
    /// Its timed actions, and then its last moment.
    pub script: Vec<String>,
}

/// A line of a slide.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Line<'a> {
    Caption(&'a str),
    Note(&'a str),
    Timed(&'a str),
    Show(Viewpoint),
    Wait(Time),
    Plays,
    Folded,
    LeftOut,
    End,
}

impl Line<'_> {
    pub fn parse(line: &str) -> Option<Line<'_>> {
        if let Some(caption) = line.strip_prefix("## ") {
            return Some(Line::Caption(caption));
        }
        if let Some(micros) = line.strip_prefix(WAIT) {
            return Some(Line::Wait(Time(micros.parse().ok()?)));
        }
        match (line, line.split_once(": ")?) {
            (PLAYS, _) => Some(Line::Plays),
            (FOLDED, _) => Some(Line::Folded),
            (LEFT_OUT, _) => Some(Line::LeftOut),
            (END, _) => Some(Line::End),
            (_, ("speaker note", note)) => Some(Line::Note(note)),
            (_, ("lab", timed)) if timed.starts_with('@') => Some(Line::Timed(timed)),
            (_, ("show", view)) => parse_viewpoint(view).map(Line::Show),
            _ => None,
        }
    }
}

/// Returns true for a line that a lesson skips.
pub fn is_blank(line: &str) -> bool {
    line.is_empty() || line.starts_with("```")
}

/// Returns the title, if this line of the head has it.
pub fn title_of(line: &str) -> Option<&str> {
    let (field, title) = line.split_once(':')?;
    field.trim().eq_ignore_ascii_case("title").then(|| title.trim())
}

impl Deck {
    pub fn parse(text: &str) -> Option<Deck> {
        Deck::read(text).ok()
    }

    /// Reads a lesson's text.
    ///
    /// # Errors
    /// The number of the first line that the editor would lose, such as a question.
    pub fn read(text: &str) -> Result<Deck, usize> {
        let text = plain(text);
        let lines = (1..).zip(text.lines().map(str::trim_end));
        let lines = Vec::from_iter(lines.filter(|(_, line)| !is_blank(line)));
        let mut parts = lines.splitn(3, |(_, line)| line.trim_start() == RULE);
        let (Some([]), Some(head), Some(body @ [_, ..])) =
            (parts.next(), parts.next(), parts.next())
        else {
            return Err(1);
        };

        let head = head.iter().map(|(_, line)| line.trim_start());
        let Some(title) = head.clone().find_map(title_of) else { return Err(1) };
        let head = head.filter(|line| title_of(line).is_none() && *line != ANNOUNCES_END);
        let slides = body.chunk_by(|_, (_, next)| !next.starts_with("## ")).map(Slide::read);
        Ok(Deck {
            title: title.into(),
            head: head.map(String::from).collect(),
            slides: slides.collect::<Result<_, _>>()?,
        })
    }

    /// Returns the lesson's text, for the page, a link or the browser's storage.
    pub fn to_lesson(&self) -> String {
        let mut text =
            format!("{RULE}\ntitle: {}\n{}\n{RULE}\n", heading(&self.title), self.head.join("\n"));
        text.extend(self.slides.iter().map(|slide| format!("\n{slide}")));
        text
    }

    /// Returns the indexes of the slides that are the lesson's steps.
    pub fn shown(&self) -> impl Iterator<Item = usize> {
        (0..self.slides.len()).filter(|at| self.slides[*at].is_shown)
    }

    /// Returns the lesson's step for a slide. For one that's left out, that's a step beside it.
    pub fn step_of(&self, slide: usize) -> usize {
        self.shown().filter(|at| *at < slide).count().min(self.shown().count() - 1)
    }

    /// Returns the time that a step of the lesson plays, if its slide is a wait.
    pub fn wait_of(&self, step: usize) -> Option<Time> {
        self.slides[self.shown().nth(step)?].wait
    }

    fn cluster(&self) -> Option<Cow<'_, str>> {
        self.head.iter().find(|line| line.starts_with("cluster")).map(|line| spelled_out(line))
    }

    pub fn actions(&self) -> impl Iterator<Item = &String> {
        self.slides.iter().flat_map(Slide::actions)
    }

    /// Returns true while it only has the cluster's own start.
    pub fn is_empty(&self) -> bool {
        self.actions().next().is_none() && self.slides.iter().all(|slide| slide.wait.is_none())
    }

    /// Returns the slides that are left out at its end.
    pub fn after_last_shown(&self) -> &[Slide] {
        &self.slides[self.shown().last().map_or(0, |last| last + 1)..]
    }

    /// Returns the demo as a class may see it.
    pub fn without_notes(&self) -> Deck {
        let slides = self.slides.iter().map(|slide| Slide {
            notes: String::new(),
            caption: if slide.is_shown { slide.caption.clone() } else { String::new() },
            ..slide.clone()
        });
        Deck { slides: slides.collect(), ..self.clone() }
    }

    fn shared_actions(&self, other: &Deck) -> usize {
        let pairs = self.actions().zip(other.actions());
        pairs.take_while(|(ours, theirs)| spelled_out(ours) == spelled_out(theirs)).count()
    }

    /// Returns true if another demo's run begins in the same way as this one's.
    pub fn begins_like(&self, other: &Deck) -> bool {
        other.cluster() == self.cluster()
            && (other.actions().next().is_none() || self.shared_actions(other) > 0)
    }

    /// Returns the first of the demos whose runs are most like this one's, with its ID.
    pub fn closest(&self, others: Vec<(u32, Rc<Deck>)>) -> Option<(u32, Rc<Deck>)> {
        others
            .into_iter()
            .filter(|(_, other)| self.begins_like(other))
            .min_by_key(|(_, other)| (Reverse(self.shared_actions(other)), other.actions().count()))
    }

    /// Returns true if this demo begins with all slides of an earlier one, as they were edited.
    pub fn has_edits_of(&self, earlier: &Deck) -> bool {
        // the last slide may end sooner now
        let is_same = |(new, old): (&Slide, &Slide)| {
            new.actions().map(|it| spelled_out(it)).eq(old.actions().map(|it| spelled_out(it)))
                && *old == Slide { script: old.script.clone(), ..new.clone() }
        };
        self.slides.len() >= earlier.slides.len()
            && self.slides.iter().zip(&earlier.slides).all(is_same)
    }

    /// Returns true if an edit has left all ticks and views as they were.
    pub fn has_pictures_of(&self, before: &Deck) -> bool {
        let picture = |slide: &Slide| (slide.is_shown, slide.viewpoint);
        self.slides.iter().map(picture).eq(before.slides.iter().map(picture))
    }

    /// Takes over an earlier demo of the same run, as far as both have the same actions.
    pub fn continue_from(&mut self, earlier: Deck) {
        // an empty demo only showed the cluster's start because it needed a slide
        if earlier.is_empty() && !self.is_empty() {
            (self.title, self.head) = (earlier.title, earlier.head);
            return;
        }

        let shared = self.shared_actions(&earlier);
        let forks = [&earlier, self].map(|deck| position_of(deck.actions().nth(shared)?));
        let is_shared = |slide: &Slide| {
            let (end, end_at) = slide.end().unwrap_or_default();
            forks.iter().flatten().all(|(moment, at)| end < *moment && end_at <= *at)
        };

        // the two may have other steps, because a member's view has finer ones
        let (mut slides, dropped): (Vec<_>, Vec<_>) =
            earlier.slides.into_iter().partition(is_shared);
        let (kept, kept_end) = (slides.len(), slides.last().and_then(Slide::end));
        let is_later = |slide: &&Slide| match slide.wait {
            // time also passes without moments
            Some(_) => slide.end() > kept_end,
            None => slide.last_moment() > kept_end.map(|(moment, _)| moment),
        };
        for mut slide in self.slides.iter().filter(is_later).cloned() {
            slide.script.retain(|line| position_of(line) > kept_end);
            slides.push(slide);
        }

        // a new action may only have cut a slide short
        if let (Some(new), Some(old)) = (slides.get_mut(kept), dropped.first())
            && is_shared(new)
            && new.wait == old.wait
            && new.actions().map(|it| spelled_out(it)).eq(old.actions().map(|it| spelled_out(it)))
        {
            *new = Slide { script: new.script.clone(), ..old.clone() };
        }

        self.title = earlier.title;
        self.head = earlier.head;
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
    /// Reads a step's numbered lines, of which there's at least one.
    fn read(lines: &[(usize, &str)]) -> Result<Slide, usize> {
        let (first, heading) = lines[0];
        let Some(Line::Caption(caption)) = Line::parse(heading) else { return Err(first) };
        let mut slide = Slide { caption: caption.into(), is_shown: true, ..Slide::default() };
        let mut notes = Vec::new();
        let mut plays = false;

        for (number, line) in lines {
            match Line::parse(line).ok_or(*number)? {
                Line::Caption(_) | Line::End => {}
                Line::Note(note) => notes.push(note),
                Line::Timed(timed) => slide.script.push(timed.into()),
                Line::Show(viewpoint) => slide.viewpoint = viewpoint,
                Line::Wait(span) => slide.wait = Some(span),
                Line::Plays => plays = true,
                Line::Folded => slide.is_folded = true,
                Line::LeftOut => slide.is_shown = false,
            }
        }
        if plays { Ok(Slide { notes: notes.join("\n"), ..slide }) } else { Err(first) }
    }

    fn actions(&self) -> impl Iterator<Item = &String> {
        self.script.iter().filter(|line| line.split(' ').nth(2).is_some())
    }

    /// Returns its actions without their times.
    pub fn commands(&self) -> impl Iterator<Item = &str> {
        self.script.iter().filter_map(|line| line.splitn(3, ' ').nth(2))
    }

    /// Returns the command that lets the time of its wait pass.
    pub fn wait_command(&self) -> Option<String> {
        self.wait.map(|span| format!("run {}s", seconds(span)))
    }

    pub fn last_moment(&self) -> Option<MomentId> {
        self.end().map(|(moment, _)| moment)
    }

    pub fn end(&self) -> Option<Position> {
        position_of(self.script.last()?)
    }
}

/// Returns a span in seconds, such as `7` or `2.8`. It's rounded up to a tenth, as in the chart of leases.
pub fn seconds(span: Time) -> String {
    const TENTH_US: u64 = 100_000;
    match span.us().div_ceil(TENTH_US) {
        tenths if tenths.is_multiple_of(10) => (tenths / 10).to_string(),
        tenths => format!("{}.{}", tenths / 10, tenths % 10),
    }
}

fn position_of(timed_line: &str) -> Option<Position> {
    let mut words = timed_line.strip_prefix('@')?.split(' ');
    Some((words.next()?.parse().ok()?, Time(words.next()?.parse().ok()?)))
}

fn parse_viewpoint(text: &str) -> Option<Viewpoint> {
    let mut words = text.split_whitespace();
    let name = words.next()?;
    let level = Level::named(name).unwrap_or_default();
    let member = words.next().map(node).transpose().ok()?;
    (level.name() == name).then_some(Viewpoint { level, member })
}

/// Writes the file to save.
impl Display for Deck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lesson = self.to_lesson();
        let end_of_head = format!("\n{RULE}\n");
        let announced =
            lesson.replacen(&end_of_head, &format!("\n{ANNOUNCES_END}{end_of_head}"), 1);
        let file = format!("{announced}{END}\n");
        // the two lines mustn't make the file too long for a lesson
        f.write_str(if file.len() <= BYTES_MAX { &file } else { &lesson })
    }
}

impl Display for Slide {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "## {}", heading(&self.caption))?;
        for note in self.notes.lines().map(one_line).filter(|it| !it.is_empty()) {
            writeln!(f, "speaker note: {note}")?;
        }
        for line in &self.script {
            writeln!(f, "lab: {line}")?;
        }
        if let Some(span) = self.wait {
            writeln!(f, "{WAIT}{}", span.us())?;
        }

        let member = self.viewpoint.member.map(|id| format!(" {id}")).unwrap_or_default();
        writeln!(f, "show: {}{member}\n{PLAYS}", self.viewpoint.level.name())?;
        if self.is_folded {
            writeln!(f, "{FOLDED}")?;
        }
        if !self.is_shown {
            writeln!(f, "{LEFT_OUT}")?;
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
