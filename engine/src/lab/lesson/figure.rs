//! A figure: what a step draws, as one plain value.
//!
//! A file describes it with `show:`, the `picture` lines and a [knob](super::knob), which
//! `static/teachers/en.md` explains. What one figure takes over from another is filled in when the
//! file is read, so a [`Figure`] is complete. None of it changes the cluster of a later step.

use super::{
    View,
    knob::Knob,
    read::{clause, parts, story_step},
};
use crate::{
    base::{ClientId, MachineId},
    etcd::etcdctl::{Wrong, node},
    lab::script::{Clause, syntax::value::client},
    sim::Peer,
};

/// What to draw, and how it plays.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Figure {
    pub view: View,
    /// The member that the view is about. Without one, the page chooses.
    pub member: Option<MachineId>,
    /// The only members, clients and keys that it draws.
    pub cast: Cast,
    /// What it leaves out, because the text hasn't introduced it.
    pub without: Vec<PicturePart>,
    /// The layer of a close-up that is open.
    pub layer: CloseUpLayer,
    /// The sentences below it, in the order in which they take over.
    pub captions: Vec<WrittenCaption>,
    /// A slider that runs it again with another value.
    pub knob: Option<Knob>,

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
}

/// Who and what is in a picture. Where a list is `None`, the picture decides.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Cast {
    pub members: Option<Vec<MachineId>>,
    pub clients: Option<Vec<ClientId>>,
    pub keys: Option<Vec<String>>,
}

/// Something that a picture can leave out: a kind of number, a part inside a member, or details.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PicturePart {
    Terms,
    Indexes,
    Revisions,
    Requests,
    /// The log inside a member.
    Log,
    Wal,
    Watchers,
    Leases,
    KeyIndex,
    Batch,
    Database,
    /// The links to a close-up's other layers.
    Details,
    /// The members' logs, in the ring and in the rows. A file calls these `log` too.
    MemberLogs,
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

/// What is open in a close-up. One that has no such layer shows its first.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum CloseUpLayer {
    #[default]
    First,
    /// The records in a segment of the WAL, and the bytes of one of them.
    Records,
    Bytes,
    /// The B-tree of the key index, and the numbers that a value is stored with.
    Tree,
    Versions,
    /// The database's file beside its quota, and the page that lists the buckets.
    File,
    Buckets,
    /// The map and the interval tree in which a key finds its watchers.
    Lookup,
    /// Raft's roles, and its last Ready.
    Roles,
    Ready,
    /// Both branches of a transaction.
    Branches,
    /// The heap that says which lease expires next.
    Heap,
    /// The time that a lease has had left, above the life of its key.
    Lifetime,
    /// What each program has believed over time.
    Beliefs,
}

impl CloseUpLayer {
    const NAMED: [(&str, CloseUpLayer); 13] = [
        ("records", CloseUpLayer::Records),
        ("bytes", CloseUpLayer::Bytes),
        ("tree", CloseUpLayer::Tree),
        ("versions", CloseUpLayer::Versions),
        ("file", CloseUpLayer::File),
        ("buckets", CloseUpLayer::Buckets),
        ("lookup", CloseUpLayer::Lookup),
        ("roles", CloseUpLayer::Roles),
        ("ready", CloseUpLayer::Ready),
        ("branches", CloseUpLayer::Branches),
        ("heap", CloseUpLayer::Heap),
        ("lifetime", CloseUpLayer::Lifetime),
        ("beliefs", CloseUpLayer::Beliefs),
    ];

    fn parse(word: &str) -> Result<CloseUpLayer, Wrong> {
        let named = CloseUpLayer::NAMED.iter().find(|(name, _)| *name == word);
        named.map(|(_, layer)| *layer).ok_or_else(|| {
            let names = CloseUpLayer::NAMED.map(|(name, _)| name).join(", ");
            (text!("a close-up has no layer {}", word), text!("write {}", names))
        })
    }
}

/// A sentence that the author has written for a part of a figure's run.
#[derive(Clone, PartialEq, Debug)]
pub struct WrittenCaption {
    pub from: CaptionStart,
    pub text: String,
}

/// When a caption takes over.
#[derive(Clone, PartialEq, Debug)]
pub enum CaptionStart {
    Start,
    /// For as long as this holds.
    Clause(Clause),
    /// At the step of a story that has this name.
    StoryStep(String),
    End,
}

impl WrittenCaption {
    /// Parses `The sentence.` or `WHEN :: The sentence.`
    fn parse(line: &str) -> Result<WrittenCaption, Wrong> {
        let (from, text) = match line.split_once(" :: ") {
            None => (CaptionStart::End, line),
            Some(("start", text)) => (CaptionStart::Start, text),
            Some((when, text)) => match when.strip_prefix("step ") {
                Some(name) => (CaptionStart::StoryStep(story_step(name)?), text),
                None => (CaptionStart::Clause(clause(when)?), text),
            },
        };
        Ok(WrittenCaption { from, text: text.into() })
    }
}

/// How much of a step's commands plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Playback {
    All,
    /// Earlier actions only set the scene, and a wait at the start is skipped.
    LastAction,
    /// In a presentation, a question's result waits for the remote after each of its steps.
    StepByStep,
}

impl Figure {
    /// Reads a `picture` line other than the view's, and returns false for any other line.
    pub(super) fn read(&mut self, line: &str) -> Result<bool, Wrong> {
        match line.strip_prefix("picture ").and_then(|line| line.split_once(": ")) {
            Some(("key", rest)) => {
                let past = rest.rsplit_once(" at ");
                let past = past.and_then(|(key, revision)| Some((key, revision.parse().ok()?)));
                self.key = Some(past.map_or(rest, |(key, _)| key).into());
                self.revision = past.map(|(_, revision)| revision);
            }
            Some(("layer", rest)) => self.layer = CloseUpLayer::parse(rest)?,
            Some(("caption", rest)) => self.captions.push(WrittenCaption::parse(rest)?),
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

impl Cast {
    /// Takes the lists that it doesn't have from another cast.
    pub(super) fn inherit(&mut self, other: &Cast) {
        let Cast { members, clients, keys } = other.clone();
        self.members = self.members.take().or(members);
        self.clients = self.clients.take().or(clients);
        self.keys = self.keys.take().or(keys);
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
