//! Identities. An element with the same one in two scenes is the same element, and moves from its
//! old place to its new one.
//!
//! An identity is printed as its element's `data-thing` attribute, which selectors and browser
//! tests look for. So don't rename a variant.

use crate::{gesture::Verb, read::staging::MemberPart};
use account::cluster::tally::Topic;
use engine::{
    base::{Bytes, Index, MachineId, Term},
    etcd::{lease::LeaseId, mvcc::watcher::WatcherId},
    sim::{ClientId, MomentId, PacketId, Peer},
};
use std::fmt::{self, Display};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Id {
    /// The member that has it, if one does.
    pub member: Option<MachineId>,
    pub kind: ElementKind,
}

impl Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(member) = self.member {
            write!(f, "{member}/")?;
        }
        if let ElementKind::Inner(inner) = &self.kind {
            write!(f, "{inner:?}")
        } else if let ElementKind::Ring(part) = &self.kind {
            write!(f, "{part:?}")
        } else {
            write!(f, "{:?}", self.kind)
        }
    }
}

/// The two kinds of numbers that elements are lined up by.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Axis {
    Index,
    Revision,
}

/// What an element stands for.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum ElementKind {
    /// The ground below members that can reach each other, counted from the top.
    Sheet(usize),
    /// Whether a sheet has a majority.
    Verdict(usize),
    Divider,
    Title(Axis),
    /// A number on an axis.
    Number(Axis, i64),
    /// A fold on an axis, by its first number.
    Span(Axis, i64),

    Member,
    Crown,
    /// What a step says about a member, and about the whole stage.
    /// Each kind of remark has a number, so that none slides across a card to become another.
    Remark(usize),
    Sign,
    Timer,
    VoteLease,
    Term,
    Role,
    /// What else there is to say about a member, beside its circle.
    Note,

    /// Two entries at one index are different elements.
    Entry {
        index: Index,
        term: Term,
    },
    /// The word below the first entry that isn't applied.
    PendingCaption,
    Entries {
        from: Index,
    },
    /// The entries that a member lacks.
    Missing,
    /// Why a log or a store is blank.
    Blank(Axis),

    Key(Bytes),
    Generation {
        key: Bytes,
        created: i64,
    },
    /// The word beside a value that another member has replaced.
    Stale(Bytes),
    MoreKeys,
    MoreWatchers,
    /// A put or a tombstone.
    Change {
        key: Bytes,
        revision: i64,
    },
    Changes {
        key: Bytes,
        from: i64,
    },
    Compacted,
    Value(Bytes),

    /// Something to press or to drag, or what that leads to.
    Grip(HandleId),
    /// Something that only the ring has.
    Ring(Ring),
    /// Something of a store that is drawn large.
    Store(StorePart),
    /// Something of the inside of a member. The rows have a few of these too.
    Inner(Inner),
    /// Something in a close-up, and which one it is of those with that name.
    Detail {
        layer: Layer,
        name: String,
        nth: usize,
    },

    /// The followed request, by the moment at which it began.
    Request(MomentId),
    /// The second of its kind at a member: a part of another request's tally, or a repeated entry.
    Second(Box<ElementKind>),
    /// The cable from the client's card to the member that has its request.
    Thread,
    /// The read index, and the line that leads down from it.
    Flag,
    Pole,
    Tally(Topic),
    /// The place for a yes.
    Socket(Topic, usize),
    /// A voter's yes in a tally.
    Yes(Topic, MachineId),

    /// The way of a message that stands still.
    Track(PacketId),
    /// The way that a message of the followed request has taken.
    Trail {
        from: MachineId,
        to: MachineId,
    },
    Lost {
        from: MachineId,
        to: MachineId,
    },
    Cut {
        from: MachineId,
        to: MachineId,
    },
    CutMark {
        from: MachineId,
        to: MachineId,
    },
    /// The number of cut links, if there are too many to draw.
    Cuts,
}

/// The handles, and what they lead to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum HandleId {
    Plug,
    /// The cable from the client's card to the plug.
    Cord,
    /// The place at which the network is cut or reconnected.
    Seam(usize),
    /// Fills an empty part.
    Offer(Verb),
    /// The handle at the chosen revision, and its line.
    Revision(Verb),
    Line,
    /// An earlier answer, by the moment of its request.
    Reply(MomentId),
    /// A key's lease.
    Clock(LeaseId, Bytes),
    /// The outline of a copy or a target.
    Halo(usize),
    /// What is being dragged, and its command.
    Ghost,
    Code,
}

impl HandleId {
    pub fn of(self, member: MachineId) -> Id {
        ElementKind::Grip(self).of(member)
    }

    pub fn shared(self) -> Id {
        ElementKind::Grip(self).shared()
    }

    fn layer(&self) -> Layer {
        use HandleId::*;
        match self {
            Cord | Line => Layer::Lines,
            Offer(_) | Revision(_) | Reply(_) => Layer::Elements,
            Plug | Seam(_) | Clock(..) | Halo(_) | Ghost | Code => Layer::Handles,
        }
    }
}

/// The elements of the ring.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Ring {
    /// The mark around what's selected.
    Halo,
    /// The ground around a circle, and the empty track of its election timer.
    Rim,
    /// The cross at a member that is down.
    Down,
    Card,
    Shadow,
    /// The sign for a member's store, the word above it, and the line to its large drawing.
    Drum,
    DrumName,
    Tether,
    /// The line between the sides of a cut.
    Rift,
    /// The copy of an entry that travels into the drum.
    Applied(Index),
    /// An entry that has left its log, and the line through it.
    Dropped,
    /// Your figure, where the page has no card for you.
    You,

    /// A link as a control, its line, and the mark of its cut.
    Link(Peer, Peer),
    Wire(Peer, Peer),
    Tear(Peer, Peer),
    /// The word for a link that's slow or lossy.
    Quality(Peer, Peer),
    /// The number of messages that aren't drawn.
    Pile(Peer, Peer),
    /// A message. Unlike one between the rows, it passes above the cards.
    Packet(PacketId),
    /// The way that it has come, while it stands still.
    Tail(PacketId),

    /// The dot at which a cable meets its member.
    CableEnd,
    /// The tags at a member: a client, a client's faulty link, and its own nth trouble.
    Client(ClientId),
    ClientLink(ClientId),
    Trouble(usize),
    /// In a figure, another client's wire, and what it has received.
    ClientWire(ClientId),
    Bubble(ClientId),
    /// The number of tags that have no room.
    MoreTags,
}

impl Ring {
    pub fn of(self, member: MachineId) -> Id {
        ElementKind::Ring(self).of(member)
    }

    pub fn shared(self) -> Id {
        ElementKind::Ring(self).shared()
    }

    fn layer(self) -> Layer {
        use Ring::*;
        match self {
            Down | CableEnd => Layer::Badges,
            Card | Shadow | Halo | Rim | Link(..) | Wire(..) | Tail(_) | Tether | Rift
            | Applied(_) | ClientWire(_) => Layer::Lines,
            Drum | DrumName | Dropped | You | Client(_) | ClientLink(_) | Trouble(_) | MoreTags
            | Bubble(_) => Layer::Elements,
            Tear(..) | Quality(..) | Pile(..) | Packet(_) => Layer::Losses,
        }
    }
}

/// The elements of a large store, besides those that it shares with the rows.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum StorePart {
    Card,
    /// The edge of another member's store, counted from the front.
    Behind(usize),
    Icon,
    Name,
    /// What it says of the other members.
    Others,
    /// The line at the compacted revision, and its word.
    Wall,
    WallName,
    /// A change that a compaction has removed.
    Removed(i64),
    /// The words and the bar at the end of a key's line.
    Note(Bytes),
    Track(Bytes),
    Level(Bytes),
    /// The flag of a watcher or of a read, and the line up to its revision.
    Watcher(WatcherId),
    Reader,
    Stem(Option<WatcherId>),
    /// The line of any other flag.
    StemOf(Box<ElementKind>),
}

impl StorePart {
    pub fn of(self, member: MachineId) -> Id {
        ElementKind::Store(self).of(member)
    }

    fn layer(&self) -> Layer {
        use StorePart::*;
        match self {
            Card | Behind(_) => Layer::Ground,
            Wall | Stem(_) | StemOf(_) => Layer::Ways,
            Icon | Name | Others | WallName | Removed(_) | Note(_) | Track(_) | Watcher(_)
            | Reader => Layer::Elements,
            Level(_) => Layer::Badges,
        }
    }
}

/// The elements inside a member.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Inner {
    /// The grounds, and their names.
    Memory,
    Disk,
    MemoryName,
    DiskName,

    /// A part as a button, its name, and a few words on its state.
    Zone(MemberPart),
    Name(MemberPart),
    Summary(MemberPart),
    /// The sheet of a part on the disk, and the place there of what has yet to be written.
    File(MemberPart),
    Vacant(MemberPart),

    Link(Link),
    LinkName(Link),
    /// The message that a step is about, in its sender's name and by the number of the step.
    Errand(usize),

    Record {
        index: Index,
        term: Term,
    },
    Records {
        from: Index,
    },
    /// A file of the WAL, or several from this one on.
    Segment(u64),
    Snapshot,

    /// The rows of a revision. They're the same element in the batch and in the file.
    Row(i64),
    Rows {
        from: i64,
    },

    Watcher(WatcherId),
    /// A change on its way to a client. It's the same element in the buffer and at the client.
    Event(WatcherId, i64),
    Lease(LeaseId),
    /// A lease's whole bar, and its filled part.
    Track(LeaseId),
    Level(LeaseId),
}

/// A way that data takes inside a member, or between it and the others.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Link {
    /// To the leader.
    Forward,
    /// Into the log, and from there to the followers and to the WAL.
    Append,
    Send,
    Persist,
    /// The leader's word that an entry is committed.
    Commit,
    /// From the log to the batch and to the key index, and from the batch to the database.
    Apply,
    Index,
    Flush,
    /// A read's way to its revision, and from there to its row.
    Lookup,
    Fetch,
    /// After a restart: from the WAL into memory, and from the database to the key index.
    Replay,
    Restore,
}

impl Inner {
    pub fn of(self, member: MachineId) -> Id {
        ElementKind::Inner(self).of(member)
    }

    fn layer(&self) -> Layer {
        use Inner::*;
        match self {
            Memory | Disk | Zone(_) => Layer::Ground,
            File(_) | Segment(_) | Lease(_) => Layer::Frames,
            Link(_) => Layer::Ways,
            MemoryName
            | DiskName
            | Name(_)
            | Summary(_)
            | Vacant(_)
            | LinkName(_)
            | Record { .. }
            | Records { .. }
            | Snapshot
            | Row(_)
            | Rows { .. }
            | Watcher(_)
            | Track(_) => Layer::Elements,
            Errand(_) | Event(..) | Level(_) => Layer::Badges,
        }
    }
}

/// What lies above what among the elements of one member, from the bottom up.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Layer {
    Ground,
    /// Lines, hatching and messages. They may cross each other, and pass behind what you want to read.
    Lines,
    /// What holds other elements. No two of these overlap.
    Frames,
    /// What lies on a frame: a generation's coloured stretches, and the arrow to a row.
    Ways,
    /// No two of these overlap either, unless one is in flight.
    Elements,
    /// What is pinned to an element.
    Badges,
    /// The crosses where messages were lost.
    Losses,
    Handles,
}

impl ElementKind {
    pub fn of(self, member: MachineId) -> Id {
        Id { member: Some(member), kind: self }
    }

    /// Returns the identity of an element that belongs to no member.
    pub fn shared(self) -> Id {
        Id { member: None, kind: self }
    }

    pub fn layer(&self) -> Layer {
        use ElementKind::*;
        match self {
            Inner(inner) => inner.layer(),
            Ring(part) => part.layer(),
            Store(part) => part.layer(),
            Grip(grip) => grip.layer(),
            Detail { layer, .. } => *layer,
            Second(part) => part.layer(),
            Sheet(_) => Layer::Ground,
            Divider | Timer | Compacted | Thread | Pole | Trail { .. } | Cut { .. } | Track(_) => {
                Layer::Lines
            }
            Generation { .. } | Tally(_) => Layer::Frames,
            Verdict(_)
            | Title(_)
            | Number(..)
            | Span(..)
            | Member
            | Role
            | Note
            | Entry { .. }
            | PendingCaption
            | Entries { .. }
            | Missing
            | MoreKeys
            | MoreWatchers
            | Blank(_)
            | Key(_)
            | Stale(_)
            | Change { .. }
            | Changes { .. }
            | Value(_)
            | Request(_)
            | Flag
            | Socket(..)
            | Cuts => Layer::Elements,
            Crown | VoteLease | Term | Yes(..) | Remark(_) | Sign => Layer::Badges,
            Lost { .. } | CutMark { .. } => Layer::Losses,
        }
    }

    /// Returns true if the element's place along its row is what it says. It then moves in its own beat.
    pub(super) fn is_marker(&self) -> bool {
        use ElementKind::*;
        matches!(self, Generation { .. } | Compacted)
            || matches!(self, Inner(self::Inner::Watcher(_) | self::Inner::Level(_)))
    }

    pub(super) fn lies_on_band(&self) -> bool {
        use ElementKind::*;
        matches!(self, Value(_) | Change { .. })
    }

    pub fn is_tally(&self) -> bool {
        matches!(self.of_any_request(), ElementKind::Tally(_))
    }

    pub(super) fn is_yes(&self) -> bool {
        matches!(self.of_any_request(), ElementKind::Yes(..))
    }

    fn of_any_request(&self) -> &ElementKind {
        if let ElementKind::Second(part) = self { part } else { self }
    }

    /// Returns the element's place on an axis, if it has one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other element may simply fade")]
    pub(super) fn number(&self) -> Option<(Axis, i64)> {
        match *self {
            ElementKind::Number(axis, number) => Some((axis, number)),
            ElementKind::Entry { index, .. } => Some((Axis::Index, index as i64)),
            ElementKind::Change { revision, .. } | ElementKind::Inner(Inner::Row(revision)) => {
                Some((Axis::Revision, revision))
            }
            _ => None,
        }
    }
}
