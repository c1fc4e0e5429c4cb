//! Compares a scene with the engine, which is asked in other ways than the rows ask it.

use account::{
    cluster::tally::{Tally, Topic},
    request::Request,
};
use engine::{
    base::{Bytes, Index, MachineId},
    etcd::{
        mvcc::{Revision, watcher::WatcherId},
        raft::Role,
        server::EtcdServer,
        wal::{self, Decoded},
    },
    lab::insight::member_log::MemberLog,
    sim::{Action, Event, Machine, Peer, World, timeline::Timeline},
};
use figures::{
    read::{Rows, log::Agreement},
    scene::{Axis, Element, ElementKind, HandleId, Inner, Ring, Scene, Shape, StorePart, Style},
};
use std::collections::BTreeSet;

/// Returns a sentence for each element that the engine contradicts, and for each entry that is missing.
pub fn lies(timeline: &Timeline, rows: &Rows, scene: &Scene) -> Vec<String> {
    let world = timeline.world();
    let mut lies = Vec::new();
    for element in &scene.elements {
        let machine = element.id.member.and_then(|id| world.machine(id));
        let is_true = match (&element.id.kind, machine) {
            (ElementKind::Lost { from, to }, _) => was_lost(timeline, *from, *to),
            (ElementKind::Ring(Ring::Packet(id)), _) => {
                world.packets().chain(world.held()).any(|it| it.id == *id)
            }
            (_, Some(machine)) if element.flight().is_none() => {
                is_true_of_member(element, machine, world)
            }
            _ => true,
        };
        lies.extend((!is_true).then(|| format!("{} is false: {element:?}", element.id)));
    }
    for row in &rows.rows {
        let id = row.member.id;
        let Some(server) = world.machine(id).and_then(|machine| machine.server.as_ref()) else {
            continue;
        };
        // where an index has its number, each member that has the entry shows it
        let is_numbered =
            |index: i64| scene.find(&ElementKind::Number(Axis::Index, index).shared()).is_some();
        let is_drawn = rows.inside.as_ref().is_none_or(|it| it.member == id);
        let own = rows
            .indexes
            .iter()
            .filter(|column| is_drawn && is_numbered(column.to) && !column.is_fold());
        let own = own.filter(|it| it.to as Index >= server.raft().raft.raft_log.first_index());
        for entry in own.filter_map(|it| server.raft().raft.raft_log.entry(it.to as Index).ok()) {
            let entry = ElementKind::Entry { index: entry.index, term: entry.term }.of(id);
            lies.extend(scene.find(&entry).is_none().then(|| format!("{entry} is missing")));
        }
        if !rows.omitted.revisions {
            lies.extend(hidden_tombstones(scene, id, server));
        }
        if row.store.as_ref().map(|store| store.revision) != Ok(server.store().revision()) {
            lies.push(format!("{id} has another revision"));
        }
        let second = rows.second_request.as_ref();
        let second_tally = second.and_then(|it| it.tally.as_ref()).filter(|it| it.member == id);
        for (tally, request) in
            [(row.tally.as_ref(), rows.request.as_ref()), (second_tally, second)]
        {
            if tally.is_some_and(|it| !is_true_tally(timeline, rows, request, it, server)) {
                lies.push(format!("{tally:?} is false"));
            }
        }
    }
    lies.extend(
        (!is_true_agreement(timeline, rows.agreement))
            .then(|| format!("{:?} is false", rows.agreement)),
    );
    lies
}

/// Returns true unless the element is a part of this member's log or store, and the engine contradicts it.
pub fn is_true_of_member(element: &Element, machine: &Machine, world: &World) -> bool {
    // the WAL keeps the entries that the log in memory has dropped
    if let (ElementKind::Inner(Inner::Record { index, term }), Some(server)) =
        (&element.id.kind, &machine.server)
        && *index < server.raft().raft.raft_log.first_index()
    {
        let records =
            machine.disk.paths(wal::DIR).flat_map(|path| wal::inspect(&machine.disk.read(path)));
        let terms = records.filter_map(|record| match record.decoded {
            Ok(Decoded::Entry(entry)) if entry.index == *index => Some(entry.term),
            Ok(_) | Err(_) => None,
        });
        return terms.last() == Some(*term) && !element.classes.contains("unsaved");
    }
    is_true_of_log(element, machine, world)
        && machine.server.as_ref().is_none_or(|it| is_true_of_store(element, it))
}

fn was_lost(timeline: &Timeline, sender: MachineId, receiver: MachineId) -> bool {
    let mut past = timeline.moments()[..=timeline.cursor() as usize].iter().rev();
    past.any(|moment| {
        matches!(moment.event, Event::Lost { from, to, .. } if from == Peer::Member(sender) && to == Peer::Member(receiver))
    })
}

fn is_true_of_log(element: &Element, machine: &Machine, world: &World) -> bool {
    let numbers = match (&element.id.kind, &element.takes) {
        (ElementKind::Entry { index, .. }, _) => *index..=*index,
        (ElementKind::Entries { .. }, Some(takes)) => {
            *takes.numbers.start() as Index..=*takes.numbers.end() as Index
        }
        _ => return true,
    };
    let log = MemberLog::up_to(machine, u64::MAX);
    let on_disk = machine.server.as_ref().map_or(log.last(), EtcdServer::stable_index);
    if let ElementKind::Entry { index, term } = element.id.kind
        && log.entry(index).map(|entry| entry.term) != Some(term)
    {
        return false;
    }
    // a fold is only dashed or pale if that holds for all its entries
    let (first, last) = numbers.into_inner();
    let is_pale = element.classes.contains("unsaved");
    match element.style {
        Style::Hollow => first < log.first(),
        _ if log.entry(last).is_none() => false,
        _ if is_pale != (first > on_disk) => false,
        Style::Dashed => first > log.committed(),
        _ => first <= log.committed() || was_committed(first, machine, world),
    }
}

/// Returns true for an entry whose commit a crash has made its member forget. Either its database
/// has the effect, or it's down and another member knows of the commit.
fn was_committed(index: Index, machine: &Machine, world: &World) -> bool {
    if let Some(server) = &machine.server {
        return index <= server.consistent_index();
    }
    let own = MemberLog::up_to(machine, u64::MAX);
    world.machines().map(|other| MemberLog::up_to(other, u64::MAX)).any(|log| {
        index <= log.committed() && log.entry(index).is_none_or(|it| Some(it) == own.entry(index))
    })
}

fn is_true_of_store(element: &Element, server: &EtcdServer) -> bool {
    let store = server.store();
    match &element.id.kind {
        ElementKind::Change { key, revision } => {
            let mut rows = (0..20).filter_map(|sub| store.row(Revision { main: *revision, sub }));
            rows.any(|row| row.kv.key == *key && row.tombstone == (element.shape == Shape::Cross))
        }
        ElementKind::Changes { .. } => element.takes.as_ref().is_some_and(|takes| {
            let is_compacted = |revision: &i64| *revision < store.compact_revision();
            takes.axis == Axis::Revision
                && is_compacted(takes.numbers.start()) == is_compacted(takes.numbers.end())
        }),
        ElementKind::Generation { key, created } => {
            let mut all = store.key_index(key).into_iter().flat_map(|index| index.generations());
            let is_pointed = matches!(element.shape, Shape::Capsule { is_end_open: true, .. });
            all.any(|it| it.created().main == *created && it.tombstone.is_none() == is_pointed)
        }
        &(ElementKind::Store(StorePart::Watcher(id)) | ElementKind::Inner(Inner::Watcher(id))) => {
            is_true_watcher(element, id, server)
        }
        ElementKind::Grip(HandleId::Clock(id, key)) => {
            let row = store.key_index(key).and_then(|index| store.row(index.modified()));
            let is_timed = element.style != Style::Band;
            row.is_some_and(|row| row.kv.lease == *id)
                && server.lessor().lookup(*id).is_some_and(|it| is_timed || it.expiry.is_none())
        }
        ElementKind::Inner(inner) => is_true_inside(inner, element, server),
        ElementKind::Value(key) => {
            store.key_index(key).is_some_and(|index| index.is_live()) != element.aliases.is_empty()
        }
        _ => true,
    }
}

/// Returns a sentence for each tombstone of a drawn key that has no cross, neither its own nor one in a fold.
fn hidden_tombstones(scene: &Scene, member: MachineId, server: &EtcdServer) -> Vec<String> {
    let own = || scene.elements.iter().filter(|it| it.id.member == Some(member));
    let has_cross = |key: &Bytes, at: i64| {
        own().any(|it| match &it.id.kind {
            ElementKind::Change { key: own, revision } => {
                (own, *revision) == (key, at) && it.shape == Shape::Cross
            }
            ElementKind::Changes { key: own, .. } => {
                own == key
                    && it.takes.as_ref().is_some_and(|takes| takes.numbers.contains(&at))
                    && it.texts().any(|text| text == "del")
            }
            _ => false,
        })
    };

    let keys = own().filter_map(|it| {
        if let ElementKind::Generation { key, .. } = &it.id.kind { Some(key) } else { None }
    });
    let mut hidden = Vec::new();
    for key in BTreeSet::from_iter(keys) {
        let ends = server
            .store()
            .key_index(key)
            .into_iter()
            .flat_map(|index| index.generations())
            .flat_map(|it| it.tombstone);
        hidden.extend(
            ends.filter(|end| !has_cross(key, end.main))
                .map(|end| format!("{member} hides the tombstone of {key:?} at {}", end.main)),
        );
    }
    hidden
}

fn is_true_watcher(element: &Element, id: WatcherId, server: &EtcdServer) -> bool {
    let all = server.watches().watchable();
    let Some(watcher) = all.watcher(id) else { return false };
    let (group, next) = if all.synced().contains(id) {
        ("synced", watcher.min_revision.max(server.store().revision() + 1))
    } else if all.victims().contains_key(&id) {
        ("victim", watcher.min_revision)
    } else {
        ("unsynced", watcher.min_revision)
    };
    let mut said = element.aliases.iter().filter_map(|it| it.strip_prefix("next "));
    element.classes.split(' ').any(|it| it == group) && said.all(|it| it == next.to_string())
}

fn is_true_inside(inner: &Inner, element: &Element, server: &EtcdServer) -> bool {
    let (store, style) = (server.store(), element.style);
    let is_in_memory = element.classes.contains("unsaved");
    match inner {
        Inner::Record { index, term } => {
            server.raft().raft.raft_log.term_or_zero(*index) == *term
                && is_in_memory == (*index > server.stable_index())
        }
        Inner::Records { from } => is_in_memory == (*from > server.stable_index()),
        Inner::Row(main) | Inner::Rows { from: main } if style == Style::Hollow => {
            *main <= store.compact_revision()
                && store.row(Revision { main: *main, sub: 0 }).is_none()
        }
        Inner::Row(main) | Inner::Rows { from: main } => {
            *main <= store.revision() && is_in_memory == (*main > server.revision_in_file())
        }
        Inner::Segment(seq) if style == Style::Idle => {
            server.wal().segments().iter().any(|it| it.seq == *seq && !it.locked)
        }
        Inner::Lease(id) => server.lessor().lookup(*id).is_some(),

        _ => true,
    }
}

fn is_true_tally(
    timeline: &Timeline,
    rows: &Rows,
    request: Option<&Request>,
    tally: &Tally,
    server: &EtcdServer,
) -> bool {
    let world = timeline.world();
    let raft = &server.raft().raft;
    let voters = &raft.tracker.config.voters;
    // a machine may have been restored as another member since it voted
    let voter_at = |id: &MachineId| {
        let listed = server.cluster().members().find(|it| it.machine() == Some(*id));
        listed.map_or(world.member_at(*id), |member| member.id)
    };
    let yes: BTreeSet<_> = tally.yes.iter().map(voter_at).collect();
    if tally.needed != voters.incoming.len() / 2 + 1 || !yes.iter().all(|id| voters.contains(*id)) {
        return false;
    }
    let is_all_of =
        |all: BTreeSet<u64>| yes.is_subset(&all) && yes.len() == all.len().min(tally.needed);
    match (tally.topic, raft.role) {
        (Topic::PreVotes, Role::PreCandidate) | (Topic::Votes, Role::Candidate) => {
            is_all_of(raft.tracker.votes.iter().filter(|it| it.1).map(|it| it.0).collect())
        }
        (Topic::Votes, Role::Leader) => tally.is_full(),
        (Topic::Votes | Topic::PreVotes, _) => false,
        (Topic::OnDisk | Topic::Confirmed, _) if request.is_none() => {
            let matched =
                raft.tracker.progress.iter().filter(|it| Some(it.1.matched) >= rows.focus.index);
            is_all_of(matched.map(|it| it.0).collect())
        }
        (Topic::OnDisk | Topic::Confirmed, _) => {
            let Some((request, index)) = request.and_then(|it| Some((it, it.index?))) else {
                return false;
            };
            let has_it = |member: &MachineId| {
                let log = MemberLog::up_to(world.machine(*member).expect("a voter"), u64::MAX);
                log.entry(index).map_or(index < log.first(), |entry| request.is_in(entry))
            };
            // an entry that got no majority may since have been replaced
            (raft.role != Role::Leader && !tally.is_full()) || tally.yes.iter().all(has_it)
        }
        (Topic::StillLeader, _) => {
            tally.is_full() == request.and_then(|it| it.flag).is_some_and(|flag| flag.is_confirmed)
        }
    }
}

/// Compares all logs entry by entry.
pub fn is_true_agreement(timeline: &Timeline, agreement: Agreement) -> bool {
    let world = timeline.world();
    let is_member = |machine: &&Machine| {
        let mut servers = world.machines().filter_map(|it| it.server.as_ref());
        let is_removed = servers.any(|it| it.cluster().is_removed(machine.member()))
            || world.was_removed(machine);
        machine.is_up() || agreement.conflict().is_some() || !is_removed
    };
    let logs = world.machines().filter(is_member).map(|it| (it.id, MemberLog::up_to(it, u64::MAX)));
    let logs: Vec<_> = logs.filter(|(_, log)| !matches!(log, MemberLog::Unread)).collect();
    let last = logs.iter().map(|(_, log)| log.last()).max().unwrap_or(0);
    let differs = (1..=last).find(|index| {
        let entries: Vec<_> = logs.iter().filter_map(|(_, log)| log.entry(*index)).collect();
        entries.windows(2).any(|pair| pair[0] != pair[1])
    });
    let is_level = differs.is_none() && logs.iter().all(|(_, log)| log.last() == last);
    match agreement {
        Agreement::Separate => timeline.acts().iter().any(|act| {
            matches!(&act.action, Action::Restart { how, .. } if how.force_new_cluster || how.data_dir.is_some())
        }),
        Agreement::Differ(index) => differs == Some(index),
        Agreement::Shorter { member, entries } => {
            differs.is_none()
                && logs.iter().any(|(id, log)| *id == member && log.last() + entries == last)
        }
        Agreement::Uncommitted(entries) => {
            is_level && logs.iter().all(|(_, log)| log.committed() + entries <= last)
        }
        Agreement::Equal | Agreement::KnownEqual => is_level,
    }
}
