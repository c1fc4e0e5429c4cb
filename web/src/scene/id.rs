//! Identities. A thing with the same one in two scenes is the same thing, and moves from its old place to its new one.

use crate::present::cluster::tally::Topic;
use engine::{
    base::{Bytes, Index, MachineId, Term},
    sim::{MomentId, PacketId},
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
        write!(f, "{:?}", self.what)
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
}

/// What lies above what, from the bottom up.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Layer {
    Ground,
    /// Lines, hatching and messages. They may cross each other, and pass behind what you want to read.
    Lines,
    /// What holds other things. No two of these overlap.
    Frames,
    /// No two of these overlap either, unless one is in flight.
    Things,
    /// What is pinned to a thing.
    Badges,
    Losses,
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
            Sheet(_) => Layer::Ground,
            Divider
            | Timer
            | Committed
            | Compacted
            | Thread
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
            | Cuts => Layer::Things,
            Crown | Term | Yes(..) | Pole => Layer::Badges,
            Lost { .. } | CutMark { .. } | Arrowhead { .. } => Layer::Losses,
        }
    }

    /// Returns true if the thing's place along its row is what it says. It then moves in its own beat.
    pub(super) fn is_marker(&self) -> bool {
        use What::*;
        matches!(self, Committed | Applied | AppliedCaption | Generation { .. } | Compacted)
    }

    /// Returns the thing's place on an axis, if it has one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other thing may simply fade")]
    pub(super) fn number(&self) -> Option<(Axis, i64)> {
        match *self {
            What::Number(axis, number) => Some((axis, number)),
            What::Entry { index, .. } => Some((Axis::Index, index as i64)),
            What::Change { revision, .. } => Some((Axis::Revision, revision)),
            _ => None,
        }
    }
}
