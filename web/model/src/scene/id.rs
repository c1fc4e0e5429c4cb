//! Identities. A thing with the same one in two scenes is the same thing, and moves from its old place to its new one.

use crate::{
    present::{
        cluster::tally::Topic,
        member::staging::{Module, Zone},
    },
    state::lab::composer::Verb,
};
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
    pub what: What,
}

impl Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(member) = self.member {
            write!(f, "{member}/")?;
        }
        if let What::Inner(inner) = &self.what {
            write!(f, "{inner:?}")
        } else if let What::Ring(part) = &self.what {
            write!(f, "{part:?}")
        } else {
            write!(f, "{:?}", self.what)
        }
    }
}

/// The two kinds of numbers that things are lined up by.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Axis {
    Index,
    Revision,
}

/// What a thing stands for.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum What {
    /// The ground below members that can reach each other, counted from the top.
    Sheet(usize),
    Verdict(usize),
    Divider,
    Title(Axis),
    ValueTitle,
    /// A number on an axis.
    Number(Axis, i64),
    /// A fold on an axis, by its first number.
    Span(Axis, i64),

    Member,
    Crown,
    Timer,
    Term,
    Role,
    /// What else there is to say about a member, beside its circle.
    Note,
    /// The requests of other clients.
    Waiting,

    /// Two entries at one index are different things.
    Entry {
        index: Index,
        term: Term,
    },
    EntryTerm {
        index: Index,
    },
    Entries {
        from: Index,
    },
    Missing,
    /// The first index at which the logs differ.
    Conflict,
    Committed,
    Applied,
    AppliedCaption,
    /// Why a log or a store is blank.
    Blank(Axis),

    Key(Bytes),
    Generation {
        key: Bytes,
        created: i64,
    },
    GenerationCaption {
        key: Bytes,
        created: i64,
    },
    /// A put or a tombstone.
    Change {
        key: Bytes,
        revision: i64,
    },
    ChangeCaption {
        key: Bytes,
        revision: i64,
    },
    Changes {
        key: Bytes,
        from: i64,
    },
    Compacted,
    Value(Bytes),
    Revision,

    /// Something that is only there while you can play.
    Grip(Grip),
    /// Something that only the ring has.
    Ring(Ring),
    /// Something that only an opened row has.
    Inner(Inner),
    /// Something in a close-up, and which one it is of those with that name.
    Detail {
        layer: Layer,
        name: String,
        nth: usize,
    },

    /// The followed request, by the moment at which it began.
    Request(MomentId),
    /// What that request waits for, or what its answer doesn't tell.
    Status(MomentId),
    Thread,
    Flag,
    Pole,
    Tally(Topic),
    Socket(Topic, usize),
    /// A voter's yes in a tally.
    Yes(Topic, MachineId),

    Message(PacketId),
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
    Arrowhead {
        from: MachineId,
        to: MachineId,
    },
    /// The number of cut links, if there are too many to draw.
    Cuts,
    /// The number of rows that an opened one leaves no room for.
    MoreRows,
}

/// The handles, and what they lead to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Grip {
    Plug,
    /// The thread to the plug.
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
    /// A watcher and a key's lease in a closed row.
    Watcher(WatcherId),
    Clock(LeaseId, Bytes),
    /// The outline of a copy or a target.
    Halo(usize),
    /// What is being dragged, and its command.
    Ghost,
    Code,
}

impl Grip {
    pub fn of(self, member: MachineId) -> Id {
        What::Grip(self).of(member)
    }

    pub fn shared(self) -> Id {
        What::Grip(self).shared()
    }

    fn layer(&self) -> Layer {
        use Grip::*;
        match self {
            Cord | Line => Layer::Lines,
            Offer(_) | Revision(_) | Reply(_) | Watcher(_) => Layer::Things,
            Plug | Seam(_) | Clock(..) | Halo(_) | Ghost | Code => Layer::Handles,
        }
    }
}

/// The things of the ring.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Ring {
    /// The mark around what's selected.
    Halo,
    /// The whole of an election timer, or the leader's second outline.
    Rim,
    /// A member's value of your key.
    Held,
    Alarm,
    /// An index at which a member has no entry.
    Hole(Index),

    /// A link as a control, its line, and the mark of its cut.
    Link(Peer, Peer),
    Wire(Peer, Peer),
    Tear(Peer, Peer),
    /// The connection of a snapshot, and what it carries.
    Pipeline(Peer, Peer),
    Cargo(Peer, Peer),
    /// The number of messages that aren't drawn.
    Pile(Peer, Peer),
    Loss(Peer, Peer),

    /// A client's card, its text, and its line to a member.
    Card(ClientId),
    CardText(ClientId),
    Endpoint(ClientId),
}

impl Ring {
    pub fn of(self, member: MachineId) -> Id {
        What::Ring(self).of(member)
    }

    pub fn shared(self) -> Id {
        What::Ring(self).shared()
    }

    fn layer(self) -> Layer {
        use Ring::*;
        match self {
            Halo | Rim | Link(..) | Wire(..) | Tear(..) | Pipeline(..) | Endpoint(_) | Loss(..) => {
                Layer::Lines
            }
            Hole(_) | Card(_) => Layer::Things,
            Held | Alarm | CardText(_) | Pile(..) | Cargo(..) => Layer::Badges,
        }
    }
}

/// The things of an opened row.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Inner {
    Disk,
    Outline,
    MemoryName,
    DiskName,
    /// A part as a button, its name, and its state in a few words.
    Zone(Zone),
    Name(Zone),
    Summary(Zone),
    Module(Module),
    /// An arrow, by the number of its step and its own.
    Way(usize, usize),
    /// The revision that is being made or looked for.
    Probe,
    /// The message that a step is about, by the number of the step.
    Errand(usize),
    Mark(Mark),

    Record {
        index: Index,
        term: Term,
    },
    Records {
        from: Index,
    },
    /// The record of an entry that was replaced.
    Replaced,
    /// A file of the WAL, or several from this one on.
    Segment(u64),
    /// A file's older records.
    Contents(u64),
    Snapshot,

    /// The rows of a revision. They're the same thing in the batch and in the file.
    Row(i64),
    Rows {
        from: i64,
    },
    LeaseRows(Zone),
    Page(u64),

    Lane(usize),
    LaneName(usize),
    Watcher(WatcherId),
    Stem(WatcherId),
    Cancelled,
    Recipient,
    Event(i64),

    Lease(LeaseId),
    TimeLeft(LeaseId),
    /// The line from a key to its lease.
    Tie(Bytes),

    Track(Gauge),
    Level(Gauge),
}

/// What a story points out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Mark {
    /// What a step finds or decides.
    Decision,
    /// The revision that a read asks for.
    Asked,
    /// The event that a victim keeps.
    Kept,
    /// The client behind a buffer.
    Reader,
}

/// What a bar measures.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Gauge {
    Segment(u64),
    Lease(LeaseId),
    Buffer,
    Pages,
}

impl Inner {
    pub fn of(self, member: MachineId) -> Id {
        What::Inner(self).of(member)
    }

    fn layer(&self) -> Layer {
        use Inner::*;
        match self {
            Disk | Outline | Zone(_) => Layer::Ground,
            Stem(_) | Tie(_) | Lane(_) => Layer::Lines,
            Segment(_) | Lease(_) => Layer::Frames,
            Way(..) => Layer::Ways,
            MemoryName
            | DiskName
            | Name(_)
            | Summary(_)
            | Module(_)
            | Record { .. }
            | Records { .. }
            | Replaced
            | Snapshot
            | Row(_)
            | Rows { .. }
            | LeaseRows(_)
            | Page(_)
            | LaneName(_)
            | Watcher(_)
            | Cancelled
            | Recipient
            | Event(_)
            | Contents(_)
            | TimeLeft(_)
            | Mark(_)
            | Track(_) => Layer::Things,
            Probe | Errand(_) | Level(_) => Layer::Badges,
        }
    }
}

/// What lies above what, from the bottom up.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Layer {
    Ground,
    /// Lines, hatching and messages. They may cross each other, and pass behind what you want to read.
    Lines,
    /// What holds other things. No two of these overlap.
    Frames,
    /// The arrows of a step.
    Ways,
    /// No two of these overlap either, unless one is in flight.
    Things,
    /// What is pinned to a thing.
    Badges,
    Losses,
    Handles,
}

impl What {
    pub fn of(self, member: MachineId) -> Id {
        Id { member: Some(member), what: self }
    }

    /// Returns the identity of a thing that belongs to no member.
    pub fn shared(self) -> Id {
        Id { member: None, what: self }
    }

    pub fn layer(&self) -> Layer {
        use What::*;
        match self {
            Inner(inner) => inner.layer(),
            Ring(part) => part.layer(),
            Grip(grip) => grip.layer(),
            Detail { layer, .. } => *layer,
            Sheet(_) => Layer::Ground,
            Divider
            | Timer
            | Committed
            | Compacted
            | Thread
            | Pole
            | Conflict
            | Trail { .. }
            | Cut { .. }
            | Message(_) => Layer::Lines,
            Generation { .. } | Tally(_) => Layer::Frames,
            Verdict(_)
            | Title(_)
            | ValueTitle
            | Number(..)
            | Span(..)
            | Member
            | Role
            | Note
            | Waiting
            | Entry { .. }
            | EntryTerm { .. }
            | Entries { .. }
            | Missing
            | Applied
            | AppliedCaption
            | Blank(_)
            | Key(_)
            | GenerationCaption { .. }
            | Change { .. }
            | ChangeCaption { .. }
            | Changes { .. }
            | Value(_)
            | Revision
            | Request(_)
            | Status(_)
            | Flag
            | Socket(..)
            | MoreRows
            | Cuts => Layer::Things,
            Crown | Term | Yes(..) => Layer::Badges,
            Lost { .. } | CutMark { .. } | Arrowhead { .. } => Layer::Losses,
        }
    }

    /// Returns true if the thing's place along its row is what it says. It then moves in its own beat.
    pub(super) fn is_marker(&self) -> bool {
        use What::*;
        matches!(self, Committed | Applied | AppliedCaption | Generation { .. } | Compacted)
            || matches!(
                self,
                Inner(self::Inner::Watcher(_) | self::Inner::Stem(_) | self::Inner::Level(_))
            )
    }

    /// Returns true if a new style means that the thing has gone to another part. It then travels there in its own beat.
    pub(super) fn is_traveller(&self) -> bool {
        matches!(self, What::Inner(Inner::Row(_) | Inner::Watcher(_)))
    }

    /// Returns the thing's place on an axis, if it has one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other thing may simply fade")]
    pub(super) fn number(&self) -> Option<(Axis, i64)> {
        match *self {
            What::Number(axis, number) => Some((axis, number)),
            What::Entry { index, .. } => Some((Axis::Index, index as i64)),
            What::Change { revision, .. } | What::Inner(Inner::Row(revision)) => {
                Some((Axis::Revision, revision))
            }
            _ => None,
        }
    }
}
