//! The parts that a lesson leaves out of a picture, because its text hasn't introduced them.

use crate::read::{staging::MemberPart, store::KEYS};
use account::steps::StepKind;
use engine::{
    base::{ClientId, MachineId, Term},
    lab::lesson::{Cast, Figure, PicturePart, View},
};

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Omitted {
    /// Entries keep the colours of their terms.
    pub terms: bool,
    /// The columns still line up. The mark of the applied entries goes too, because it's an index.
    pub indexes: bool,
    pub revisions: bool,
    /// The links to a close-up's other layers. In the rows and the ring, all that isn't about a
    /// request or an entry.
    pub details: bool,
    /// The picture has nothing but one member's store.
    pub lone_store: Option<LoneStore>,
    /// The picture is one that only lessons have.
    pub diagram: Option<Diagram>,
    /// One bit for each [`MemberPart`].
    member_parts: u8,
    /// The members' stores, and their logs, in the ring and in the rows.
    pub store: bool,
    pub log: bool,
    /// The entries that change no key and begin no term.
    pub housekeeping: bool,
    /// The term that gets the first colour. Earlier terms share it.
    pub first_term: Option<Term>,
    /// One bit for each member or client that is drawn, if the lesson lists them.
    members: Option<u64>,
    clients: Option<u64>,
}

impl Omitted {
    /// The term whose colour stands for all, where terms are left out. A new cluster starts in
    /// term 1, and then elects its leader.
    pub const ANY_TERM: Term = 2;

    /// `first_term` is the term that gets the first colour.
    pub fn new(Figure { view, cast, without, .. }: &Figure, first_term: Option<Term>) -> Omitted {
        let bits = |ids: &mut dyn Iterator<Item = u64>| ids.fold(0, |bits, id| bits | bit(id));
        Omitted {
            lone_store: (*view == View::Store).then(|| LoneStore::new(cast)),
            diagram: Diagram::of_view(*view),
            first_term,
            members: cast.members.as_ref().map(|list| bits(&mut list.iter().map(|id| id.0))),
            clients: cast.clients.as_ref().map(|list| bits(&mut list.iter().copied())),
            ..Omitted::of_parts(without)
        }
    }

    fn of_parts(parts: &[PicturePart]) -> Omitted {
        let member_parts = [
            (PicturePart::Requests, MemberPart::Requests),
            (PicturePart::Log, MemberPart::Log),
            (PicturePart::Wal, MemberPart::Wal),
            (PicturePart::Watchers, MemberPart::Watchers),
            (PicturePart::Leases, MemberPart::Leases),
            (PicturePart::KeyIndex, MemberPart::Keys),
            (PicturePart::Batch, MemberPart::Batch),
            (PicturePart::Database, MemberPart::Database),
        ];
        let member_parts = member_parts.into_iter().filter(|(part, _)| parts.contains(part));
        let store = parts.contains(&PicturePart::Store);
        Omitted {
            store,
            log: parts.contains(&PicturePart::MemberLogs),
            housekeeping: parts.contains(&PicturePart::Housekeeping),
            terms: parts.contains(&PicturePart::Terms),
            indexes: parts.contains(&PicturePart::Indexes),
            revisions: store || parts.contains(&PicturePart::Revisions),
            details: parts.contains(&PicturePart::Details),
            member_parts: member_parts.map(|(_, part)| 1 << part as u8).sum(),
            ..Omitted::default()
        }
    }

    pub fn shows_member(self, member: MachineId) -> bool {
        self.members.is_none_or(|bits| bits & bit(member.0) != 0)
    }

    pub fn shows_client(self, client: ClientId) -> bool {
        self.clients.is_none_or(|bits| bits & bit(client) != 0)
    }

    pub fn shows_any_client(self) -> bool {
        self.clients != Some(0)
    }

    /// Returns how many of so many members are drawn. A list that names none of them doesn't count.
    pub fn shown_members(self, count: usize) -> usize {
        let shown = (1..=count as u64).filter(|id| self.shows_member(MachineId(*id))).count();
        if shown == 0 { count } else { shown }
    }

    /// Leaves out all other members too.
    pub fn with_only(self, member: MachineId) -> Omitted {
        Omitted { members: Some(bit(member.0)), ..self }
    }

    pub fn without_stores(self) -> Omitted {
        Omitted { store: true, revisions: true, ..self }
    }

    /// Returns the term that lends a term its colour.
    pub fn color_of(self, term: Term) -> Term {
        let Some(first) = self.first_term else { return term };
        term.saturating_sub(first.max(Omitted::ANY_TERM)) + Omitted::ANY_TERM
    }

    /// Returns true for a term that began before the lesson came to terms.
    pub fn is_early_term(self, term: Term) -> bool {
        self.terms || Some(term) <= self.first_term
    }

    pub fn part(self, part: MemberPart) -> bool {
        self.member_parts & 1 << part as u8 != 0
    }

    /// Returns true if a step is named after something that's left out.
    pub fn hides(self, kind: &StepKind) -> bool {
        self.terms && kind.is_election()
            || self.indexes && kind.index().is_some()
            || self.revisions && kind.revision().is_some()
    }

    pub fn any_part(self) -> bool {
        self.member_parts != 0
    }

    pub fn is_empty(self) -> bool {
        Omitted { first_term: None, ..self } == Omitted::default()
    }
}

/// All IDs from 63 on share the last bit.
fn bit(id: u64) -> u64 {
    1 << id.min(63)
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Diagram {
    /// A box for each of Raft's roles. It stands in for the ring.
    Roles,
    /// The member list with its majority. It stands in for the ring.
    Members,
    /// The parts of etcd's source in one member. It stands in for that member's inside.
    Modules,
}

impl Diagram {
    /// Returns `None` for any other view.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a view is no diagram unless it's listed")]
    pub fn of_view(view: View) -> Option<Diagram> {
        match view {
            View::Roles => Some(Diagram::Roles),
            View::Members => Some(Diagram::Members),
            View::Modules => Some(Diagram::Modules),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LoneStore {
    /// The number of its lines.
    pub keys: u8,
    pub has_clients: bool,
}

impl LoneStore {
    fn new(cast: &Cast) -> LoneStore {
        LoneStore {
            keys: cast.keys.as_ref().map_or(1, |keys| keys.len().clamp(1, KEYS)) as u8,
            has_clients: cast.clients.as_ref().is_none_or(|clients| !clients.is_empty()),
        }
    }
}
