//! What a lesson's file has beside its [`Lesson`]: its kind, the summary, the directions for its
//! pictures, its knobs and side figures, and the conditions of its checkmarks. None of it changes
//! the cluster that a later step begins with. `static/teachers/en.md` describes each line.

use super::{
    Lesson, Paragraph, Step,
    knob::Knob,
    read::{clause, parts, shown, story_step},
};
use crate::{
    base::{ClientId, MachineId, Term, collections::small::SmallMap},
    etcd::etcdctl::{Wrong, node},
    lab::script::{Clause, clause::condition::Condition, syntax::value::client},
    sim::Peer,
};

/// The notes of one lesson.
#[derive(Clone, Default, PartialEq, Debug)]
#[non_exhaustive]
pub struct Notes {
    pub kind: LessonKind,
    /// An example shows its own headings while it plays, and no others. Its head says `narrated: yes`.
    pub is_narrated: bool,
    /// The paragraphs between the title and the first step.
    pub intro: Vec<Paragraph>,
    /// What the reader should remember.
    pub learned: Vec<Paragraph>,
    /// Where the newest release of etcd differs from the lesson's.
    pub newest_release: Paragraph,
    /// The names of its clients, in the order of their cards in the picture of programs.
    pub clients: Vec<(ClientId, String)>,
    /// The name of a band that their requests pass there, and a note on it.
    pub band: Option<(String, String)>,
    /// The term that gets the first colour. Earlier terms share it.
    pub first_colored_term: Option<Term>,
    /// For each step, its first picture, and the one of its bet's result or its task's solution.
    pub pictures: Vec<[Picture; 2]>,
    /// The `tick if:` lines, by the index of their step.
    pub(super) conditions: SmallMap<usize, Vec<Condition>>,
    pub(super) knobs: SmallMap<usize, Knob>,
    pub(super) sides: SmallMap<usize, Vec<SideFigure>>,
}

impl Notes {
    /// Returns what narrows the ticks of a step's goal.
    pub fn conditions(&self, step: usize) -> &[Condition] {
        self.conditions.get(&step).map_or(&[], Vec::as_slice)
    }

    /// Returns the knob of a step's own figure.
    pub fn knob(&self, step: usize) -> Option<&Knob> {
        self.knobs.get(&step)
    }

    /// Returns the figures that follow a step's own.
    pub fn side_figures(&self, step: usize) -> &[SideFigure] {
        self.sides.get(&step).map_or(&[], Vec::as_slice)
    }

    /// Returns the paragraphs that a step has here: those of its side figures and knobs.
    pub fn paragraphs(&self, step: usize) -> impl Iterator<Item = &Paragraph> {
        let sides = self.side_figures(step);
        let knobs = self.knob(step).into_iter().chain(sides.iter().flat_map(|side| &side.knob));
        let sentences = knobs.flat_map(|knob| &knob.positions).flat_map(|it| &it.sentence);
        sides.iter().flat_map(|side| side.step.paragraphs()).chain(sentences.map(|it| &it.text))
    }
}

/// One more figure in a step's section. It's written like a step, but later steps and figures ignore its commands.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct SideFigure {
    pub start: SideStart,
    /// Its title is its heading, and may be empty.
    pub step: Step,
    pub pictures: [Picture; 2],
    pub conditions: Vec<Condition>,
    pub knob: Option<Knob>,
}

/// The cluster that a side figure begins with.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum SideStart {
    BeforeStep,
    /// The step's question has its result, and its task is solved.
    #[default]
    AfterStep,
}

impl SideStart {
    pub(super) fn parse(text: &str) -> Result<SideStart, Wrong> {
        match text {
            "before this step" => Ok(SideStart::BeforeStep),
            "after this step" => Ok(SideStart::AfterStep),
            _ => Err((
                text!("this doesn't say where the figure begins"),
                text!("write side figure: after this step, or before this step"),
            )),
        }
    }

    /// Returns the steps that have been played when a figure of this step begins.
    pub fn earlier_steps(self, lesson: &Lesson, step: usize) -> &[Step] {
        let first = if lesson.apart { step } else { 0 };
        &lesson.steps[first..step + usize::from(self == SideStart::AfterStep)]
    }
}

/// What a file is for, as `kind:` in its head says.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum LessonKind {
    /// You read, guess and try.
    #[default]
    Lesson,
    /// It plays by itself, and then its cluster is yours. With `apart: yes`, each step is one.
    Example,
    /// Its steps are slides, which a teacher talks about.
    Lecture,
    /// Readers look up one step.
    Reference,
    /// Its steps only refer to other files.
    List,
}

impl LessonKind {
    /// Earlier releases ignored this line, so any other word still means a lesson.
    pub(super) fn parse(word: &str) -> LessonKind {
        match word {
            "example" => LessonKind::Example,
            "lecture" => LessonKind::Lecture,
            "reference" => LessonKind::Reference,
            "list" => LessonKind::List,
            _ => LessonKind::Lesson,
        }
    }
}

/// The directions for one picture.
#[derive(Clone, Default, PartialEq, Debug)]
#[non_exhaustive]
pub struct Picture {
    /// It replaces the step's `show:`.
    pub view: Option<(String, Option<MachineId>)>,
    /// The key in front, and the revision at which the key index reads it.
    pub key: Option<String>,
    pub revision: Option<i64>,
    /// The picture ends at the first moment at which this holds.
    pub until: Option<Clause>,
    /// The reader goes through the story from this step on.
    pub from: Option<String>,
    /// Labels that are lit, each at one member or at all.
    pub lights: Vec<(Option<MachineId>, String)>,
    /// Parts of a client's output or of a member's log, whose lines are shown below the picture.
    pub quotes: Vec<(Peer, String)>,
    /// An axis of time below the picture says when each thing happened.
    pub has_time_axis: bool,
    /// What plays when the step opens. Without it, the step opens at its end.
    pub playback: Option<Playback>,
    /// It only plays once the reader presses a button with this label.
    pub button: Option<String>,
    /// What the picture leaves out, because the text hasn't introduced it.
    pub without: Vec<PicturePart>,
    /// The only members, clients and keys that it draws.
    pub cast: Cast,
    /// With `picture: here`, how many of the step's paragraphs stand above the figure. Only a step's first picture has it.
    pub paragraphs_above: Option<usize>,
}

/// Who and what is in a picture. Where a list is `None`, the picture decides.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Cast {
    pub members: Option<Vec<MachineId>>,
    pub clients: Option<Vec<ClientId>>,
    pub keys: Option<Vec<String>>,
}

/// Something that a picture can leave out: a kind of number, a card inside a member, or details.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum PicturePart {
    Terms,
    Indexes,
    Revisions,
    Requests,
    Log,
    Wal,
    Watchers,
    Leases,
    KeyIndex,
    Batch,
    Database,
    /// The small sheets below a close-up, and the bytes of the WAL.
    Details,
    /// The members' stores, in the ring and in the rows.
    Store,
    /// The entries that change no key and begin no term, such as a new member's.
    Housekeeping,
}

impl PicturePart {
    const NAMED: [(&str, PicturePart); 14] = [
        ("terms", PicturePart::Terms),
        ("indexes", PicturePart::Indexes),
        ("revisions", PicturePart::Revisions),
        ("requests", PicturePart::Requests),
        ("log", PicturePart::Log),
        ("wal", PicturePart::Wal),
        ("watchers", PicturePart::Watchers),
        ("leases", PicturePart::Leases),
        ("key-index", PicturePart::KeyIndex),
        ("batch", PicturePart::Batch),
        ("database", PicturePart::Database),
        ("details", PicturePart::Details),
        ("store", PicturePart::Store),
        ("housekeeping", PicturePart::Housekeeping),
    ];

    fn parse(word: &str) -> Result<PicturePart, Wrong> {
        let named = PicturePart::NAMED.iter().find(|(name, _)| *name == word);
        named.map(|(_, part)| *part).ok_or_else(|| {
            let names = PicturePart::NAMED.map(|(name, _)| name).join(" | ");
            (text!("a picture has no part {}", word), text!("write {}", names))
        })
    }
}

/// How much of a step's commands plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Playback {
    All,
    /// Earlier actions only set the scene, and a wait at the start is skipped.
    LastAction,
    /// In a presentation, a bet's result waits for the remote after each of its steps.
    StepByStep,
}

impl Picture {
    /// Reads a direction, and returns false for any other line.
    pub(super) fn read(&mut self, line: &str) -> Result<bool, Wrong> {
        match line.strip_prefix("picture ").and_then(|line| line.split_once(": ")) {
            Some(("view", rest)) => self.view = Some(shown(rest)?),
            Some(("key", rest)) => {
                let past = rest.rsplit_once(" at ");
                let past = past.and_then(|(key, revision)| Some((key, revision.parse().ok()?)));
                self.key = Some(past.map_or(rest, |(key, _)| key).into());
                self.revision = past.map(|(_, revision)| revision);
            }
            Some(("until", rest)) => self.until = Some(clause(rest)?),
            Some(("axis", "time")) => self.has_time_axis = true,
            Some(("axis", _)) => {
                return Err((text!("there's no such axis"), text!("write picture axis: time")));
            }
            Some(("play", "all")) => self.playback = Some(Playback::All),
            Some(("play", "last action")) => self.playback = Some(Playback::LastAction),
            Some(("play", "step by step")) => self.playback = Some(Playback::StepByStep),
            Some(("button", label)) => self.button = Some(label.into()),
            Some(("play", _)) => {
                return Err((
                    text!("this doesn't say what plays"),
                    text!("write {}", "picture play: all"),
                ));
            }
            Some(("without", rest)) => {
                self.without = parts(rest)
                    .iter()
                    .map(|it| PicturePart::parse(it))
                    .collect::<Result<_, _>>()?;
            }
            Some(("members", rest)) => self.cast.members = Some(list(rest, node)?),
            Some(("clients", "none")) => self.cast.clients = Some(Vec::new()),
            Some(("clients", rest)) => self.cast.clients = Some(list(rest, client)?),
            Some(("keys", rest)) => self.cast.keys = Some(list(rest, |key| Ok(key.into()))?),
            Some(("from", rest)) => self.from = Some(story_step(rest)?),
            Some(("light", rest)) => {
                self.lights = at_most(LIGHTS_MAX, rest)?.iter().map(|it| light(it)).collect();
            }
            Some(("quote", rest)) => {
                let parts = at_most(QUOTES_MAX, rest)?;
                self.quotes = parts.iter().map(|it| quote(it)).collect::<Result<_, _>>()?;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }
}

fn at_most(most: usize, text: &str) -> Result<Vec<String>, Wrong> {
    let parts = parts(text);
    if parts.len() > most {
        return Err((text!("this line has more than {} parts", most), text!("leave some out")));
    }
    Ok(parts)
}

/// Parses `n1 | n3`.
fn list<T>(text: &str, parse: fn(&str) -> Result<T, Wrong>) -> Result<Vec<T>, Wrong> {
    at_most(CAST_MAX, text)?.iter().map(|part| parse(part)).collect()
}

/// Parses `red` or `n4 red`.
fn light(text: &str) -> (Option<MachineId>, String) {
    let named = text.split_once(' ').filter(|(name, _)| name.starts_with('n'));
    let named = named.and_then(|(name, label)| Some((Some(node(name).ok()?), label.into())));
    named.unwrap_or((None, text.into()))
}

/// Parses `c1`, `c2 compacted` or `n3 crc mismatch`.
fn quote(text: &str) -> Result<(Peer, String), Wrong> {
    let (name, part) = text.split_once(' ').unwrap_or((text, ""));
    let peer =
        if name.starts_with('c') { Peer::Client(client(name)?) } else { Peer::Member(node(name)?) };
    Ok((peer, part.into()))
}

/// Parses `c2 kubectl | c1 scheduler`.
pub(super) fn client_names(text: &str) -> Result<Vec<(ClientId, String)>, Wrong> {
    let mut names: Vec<(ClientId, String)> = Vec::new();
    for part in at_most(NAMES_MAX, text)? {
        let (id, name) = part.split_once(' ').unwrap_or((&part, ""));
        let id = client(id)?;
        if name.is_empty() || names.iter().any(|(known, _)| *known == id) {
            let remedy = text!("write {}", "picture clients: c1 scheduler | c2 kubelet");
            return Err((text!("each client needs one name"), remedy));
        }
        names.push((id, name.into()));
    }
    Ok(names)
}

const NAMES_MAX: usize = 6;
const CAST_MAX: usize = 9;
const LIGHTS_MAX: usize = 6;
const QUOTES_MAX: usize = 2;
