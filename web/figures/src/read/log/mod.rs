//! The members' logs: which entries get a column, what each member has there, and where the logs disagree.

pub mod dropped;
pub(super) mod internal;

use super::{
    Blank, Capacity, Contents, Piece, Pins, Source, columns_after, columns_up_to,
    entry::{
        content::EntryContent,
        label::{Label, Purpose},
    },
    fold_end, pieces,
    staging::Facet,
};
use crate::{options::Choice, scene::columns::Column};
use account::survey::{has_one_history, revision_of};
use engine::{
    base::{Index, MachineId, Names, Term},
    etcd::{raft, server::api::codec::written_id},
    lab::insight::{member_log::MemberLog, story::Focus},
    sim::{Machine, timeline::Timeline},
};
use internal::InternalRuns;
use std::cell::RefCell;

/// One member's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Log {
    pub cells: Vec<Cell>,
    pub last: Index,
    pub committed: Index,
    /// The last entry with which the cluster has set itself up.
    pub setup_end: Index,
    /// How many committed entries of its cluster it lacks.
    pub behind: u64,
    /// `None` while the member is down.
    pub applied: Option<Index>,
    /// Its database is ahead of its commit index, which wasn't synced before a crash.
    pub has_forgotten_commit: bool,
}

/// An entry, or folded entries that are all equally safe.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    pub piece: Piece,
    pub safety: Safety,
    /// That of its last entry.
    pub term: Term,
    /// `None` in a fold, and if the log is cut here.
    pub entry: Option<Entry>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    pub index: Index,
    pub term: Term,
    pub label: Label,
    pub is_followed: bool,
    /// It's a put that was applied, but made no revision.
    pub is_refused: bool,
    /// It's a delete or a transaction that was applied, but made no revision.
    pub changed_nothing: bool,
}

impl Entry {
    pub fn new(entry: &raft::Entry, names: &Names, is_followed: bool) -> Entry {
        let label = Label::of_entry(names, entry);
        Entry { index: entry.index, term: entry.term, is_followed, ..Entry::unlogged(label) }
    }

    /// Returns the entry that a request will become.
    pub fn unlogged(label: Label) -> Entry {
        Entry {
            index: 0,
            term: 0,
            label,
            is_followed: false,
            is_refused: false,
            changed_nothing: false,
        }
    }

    pub fn with_result(self, timeline: &Timeline, entry: &raft::Entry) -> Entry {
        let is_applied_anywhere = has_one_history(timeline.world())
            && written_id(entry).and_then(|id| timeline.carried_out(id)) == Some(entry.index);
        // entries in imported files were applied before the recording began, and after a broken
        // rule, two entries can make the same revision
        let knows_revisions = !timeline.has_files() && timeline.violations().is_empty();
        let is_put = self.label.purpose == Purpose::Put && self.label.value.is_some();
        let may_write = self.label.purpose == Purpose::Request
            && ["del", "txn"].contains(&self.label.top.as_str());
        let has_no_revision =
            is_applied_anywhere && knows_revisions && timeline.revision_of(entry.index).is_none();
        Entry {
            is_refused: has_no_revision && is_put,
            changed_nothing: has_no_revision && may_write,
            ..self
        }
    }
}

/// Returns the same function, which describes an entry only once. Most members have the same ones.
pub(super) fn memoized(describe: impl Fn(&raft::Entry) -> Entry) -> impl Fn(&raft::Entry) -> Entry {
    let known = RefCell::new(Vec::<(raft::Entry, Entry)>::new());
    move |entry| {
        let mut known = known.borrow_mut();
        if let Some((_, described)) = known.iter().find(|(other, _)| other == entry) {
            return described.clone();
        }
        let described = describe(entry);
        known.push((entry.clone(), described.clone()));
        described
    }
}

/// How safe an entry is at one member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Safety {
    Committed,
    /// It's on disk, but the member doesn't know it to be committed.
    Stored,
    NotOnDisk,
    /// A majority has it, but this member's own disk doesn't yet.
    CommittedElsewhere,
    /// A snapshot has taken its place.
    Cut,
}

impl Safety {
    pub fn of(log: &MemberLog, index: Index) -> Safety {
        Safety::within(log, log.committed(), index)
    }

    pub(crate) fn within(log: &MemberLog, committed: Index, index: Index) -> Safety {
        if index < log.first() {
            Safety::Cut
        } else if index > on_disk(log) {
            if index <= committed { Safety::CommittedElsewhere } else { Safety::NotOnDisk }
        } else if index <= committed {
            Safety::Committed
        } else {
            Safety::Stored
        }
    }
}

/// Returns an entry, unless a snapshot has taken its place. Raft's storage keeps those until the snapshot is on disk.
pub(crate) fn entry<'a>(log: &'a MemberLog, index: Index) -> Option<&'a raft::Entry> {
    log.entry(index).filter(|_| index >= log.first())
}

pub(crate) fn on_disk(log: &MemberLog) -> Index {
    if let MemberLog::Live(server) = log { server.stable_index() } else { log.last() }
}

impl Log {
    pub(super) fn read(
        source: &Source,
        member: &Contents,
        members: &[Contents],
        columns: &[Column],
        setup_end: Index,
        describe: &dyn Fn(&raft::Entry) -> Entry,
    ) -> Result<Log, Blank> {
        let log = member.log();
        if member.server().is_none() && !member.machine.is_some_and(Machine::has_log) {
            return Err(Blank::NoFile);
        }
        if let MemberLog::Unread = log {
            return Err(Blank::Unread);
        }
        let applied = member.at(Facet::Applied).server().map(|server| server.applied());
        // A disk's commit index lags behind, so a crash would seem to take a commit back. Only the
        // inside of a member or a lesson with indexes can explain that.
        let is_exact = source.section.shows_forgotten_commits
            || source.opened.is_some_and(|it| it.member == member.view.id);
        let own = member.committed();
        let (committed, decided) = match member.at(Facet::Committed).server() {
            Some(_) if is_exact => (own, own),
            Some(server) => (own, own.max(server.consistent_index())),
            None if source.omitted.indexes => [committed_by_any(member, members); 2].into(),
            None if is_exact => (own, own),
            None => (own, committed_by_any(member, members)),
        };
        let ends = [log.first() - 1, applied.unwrap_or(0), decided, on_disk(log)];
        let cells = pieces(columns, &ends.map(|end| end as i64), log.last() as i64);
        let cells = cells.into_iter().map(|piece| {
            let entry = entry(log, piece.to as Index);
            Cell {
                piece,
                safety: Safety::within(log, decided, piece.to as Index),
                term: entry.map_or(0, |entry| entry.term),
                entry: entry.filter(|_| !piece.is_folded).map(describe),
            }
        });

        let peers = members.iter().filter(|peer| peer.shares_history(member));
        let behind = peers.map(Contents::committed).max().unwrap_or(0).saturating_sub(log.last());
        let has_forgotten_commit =
            member.server().is_some_and(|it| it.consistent_index() > committed);
        Ok(Log {
            cells: cells.collect(),
            last: log.last(),
            committed,
            setup_end,
            behind,
            applied,
            has_forgotten_commit,
        })
    }
}

/// Returns the last of a member's entries that it or another member knows to be committed.
pub(crate) fn committed_by_any(member: &Contents, members: &[Contents]) -> Index {
    let peers = members.iter().filter(|peer| peer.shares_history(member));
    let known = peers.map(|peer| {
        let shared = first_difference(member, peer).map_or(member.log().last(), |index| index - 1);
        peer.committed().min(shared)
    });
    known.fold(member.committed(), Index::max)
}

/// How far the logs agree.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Agreement {
    /// The logs come from separate clusters, so they can't be compared.
    Separate,
    /// Two logs have different entries, from this index on.
    Differ(Index),
    /// This member's log is the shortest.
    Shorter {
        member: MachineId,
        entries: u64,
    },
    /// All logs are the same, but end with this many entries that no member knows to be committed.
    Uncommitted(u64),
    Equal,
    /// Those that can be read are the same.
    KnownEqual,
}

impl Agreement {
    pub fn conflict(self) -> Option<Index> {
        if let Agreement::Differ(index) = self { Some(index) } else { None }
    }
}

pub(super) fn agreement(members: &[Contents]) -> Agreement {
    let started = || members.iter().filter(|member| member.machine.is_some());
    let known: Vec<_> = started().filter(|it| !matches!(it.log(), MemberLog::Unread)).collect();
    let present: Vec<_> = known.iter().filter(|member| !member.is_former()).collect();
    if present.iter().any(|member| !member.shares_history(present[0])) {
        return Agreement::Separate;
    }

    let differences = known
        .iter()
        .enumerate()
        .flat_map(|(at, one)| known[..at].iter().filter_map(|other| first_difference(one, other)));
    if let Some(index) = differences.min() {
        return Agreement::Differ(index);
    }
    let last = known.iter().map(|member| member.log().last()).max().unwrap_or(0);
    let committed = known.iter().map(|member| member.committed()).max().unwrap_or(0);
    let shortest = known.iter().map(|member| (last - member.log().last(), member.view.id)).max();
    match shortest {
        Some((entries @ 1.., member)) => Agreement::Shorter { member, entries },
        _ if committed < last => Agreement::Uncommitted(last - committed),
        _ if known.len() < started().count() => Agreement::KnownEqual,
        _ => Agreement::Equal,
    }
}

/// Returns the first index at which two logs have different entries, among the last `COMPARED` that both have.
pub(super) fn first_difference(one: &Contents, other: &Contents) -> Option<Index> {
    let (one, other) = (one.log(), other.log());
    let last = one.last().min(other.last());
    let differs =
        |index: &Index| one.entry(*index).zip(other.entry(*index)).is_some_and(|(a, b)| a != b);

    // In Raft, if two logs have the same entry, all entries before it are the same too. But two
    // clusters may have the same entry by chance, and `--force-new-cluster` breaks that rule in one.
    let mut first = None;
    for index in (last.saturating_sub(COMPARED)..=last).rev() {
        if differs(&index) {
            first = Some(index);
        } else if first.unwrap_or(last + 1) - index > EQUAL_BY_CHANCE {
            break;
        }
    }
    first
}

/// Returns the columns: the chosen entry, the followed one and the first disagreement, and then the newest.
pub(super) fn axis(
    members: &[Contents],
    choice: &Choice,
    pins: &Pins,
    focus: &Focus,
    agreement: Agreement,
    setup_end: Index,
    capacity: Capacity,
) -> (Vec<Column>, usize) {
    let others = [focus.index, agreement.conflict()].map(|index| index.map(|index| index as i64));
    let wanted: Vec<i64> =
        choice.at.iter().chain(&pins.indexes).chain(others.iter().flatten()).copied().collect();
    let last = members.iter().map(|member| member.log().last()).max().unwrap_or(0);

    // a visitor who looks into a fold gets the entries around theirs, and logs that differ keep their words
    let is_looked_into = choice.at.is_some_and(|at| at <= setup_end as i64);
    let agreed = match agreement {
        Agreement::Differ(index) => index - 1,
        Agreement::Separate => setup_end,
        Agreement::Shorter { .. }
        | Agreement::Uncommitted(_)
        | Agreement::Equal
        | Agreement::KnownEqual => last,
    };
    let runs = if is_looked_into || !pins.folds_internal {
        InternalRuns::default()
    } else {
        let kept = Vec::from_iter(wanted.iter().chain(&pins.unfolded).copied());
        InternalRuns::find(members, setup_end.min(agreed), agreed, &kept)
    };

    let end = runs.slot((last as i64).max(pins.last_index));
    let wanted = Vec::from_iter(wanted.iter().map(|index| runs.slot(*index)));
    let folded = if is_looked_into {
        0
    } else {
        fold_end(runs.slot(setup_end as i64), end, capacity.indexes - 1, capacity.fold_step)
    };
    let slots = columns_after(1, folded, end, &wanted, capacity.indexes);
    columns_up_to(runs.columns(slots), last as i64)
}

/// An entry at the chosen index.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chosen {
    pub index: Index,
    pub term: Term,
    pub members: Vec<MachineId>,
    pub content: EntryContent,
    /// The revision that it made.
    pub revision: Option<i64>,
}

pub(super) fn chosen(
    members: &[Contents],
    choice: &Choice,
    timeline: &Timeline,
    agreement: Agreement,
) -> Vec<Chosen> {
    let Some(index) = choice.at.map(|at| at as Index) else { return Vec::new() };
    // where logs differ, the index alone doesn't say which entry made a revision
    let is_agreed = agreement.conflict().is_none_or(|conflict| index < conflict);
    let mut all: Vec<(&raft::Entry, Vec<MachineId>)> = Vec::new();
    for member in members {
        let Some(entry) = member.log().entry(index) else { continue };
        match all.iter_mut().find(|(known, _)| *known == entry) {
            Some((_, holders)) => holders.push(member.view.id),
            None => all.push((entry, vec![member.view.id])),
        }
    }
    let all = all.into_iter().map(|(entry, members)| Chosen {
        index,
        term: entry.term,
        revision: if is_agreed { revision_of(timeline, members[0], index) } else { None },
        members,
        content: EntryContent::new(&timeline.world().names(), entry),
    });
    all.collect()
}

/// The most entries of two logs that are compared.
const COMPARED: Index = 100_000;
/// The most entries in a row that two logs have in common after they have parted.
const EQUAL_BY_CHANCE: Index = 10;
