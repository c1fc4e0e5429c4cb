//! The members as the stage shows them: those of the configuration, those that still have to be
//! started, and those that were removed.

use super::frame::{EntryState, EntryView, Held, MemberView, Role, Standing};
use crate::{
    present::pictures::parts::Label,
    state::{
        guide::following::has_story,
        lab::survey::{best_informed, cluster_of, foremost_peer, is_removed},
    },
};
use engine::{
    base::{Index, MachineId, NodeId},
    etcd::server::{EtcdServer, Request, RequestOp, TxnRequest},
    lab::{
        insight::{kubernetes, path::begun_at},
        script::TERMINAL,
    },
    sim::{
        Machine, MomentId, RequestId, What, World,
        timeline::{Act, Timeline},
        trace::Client,
    },
};

/// Returns all members, sorted by ID.
pub(crate) fn all(timeline: &Timeline) -> Vec<MemberView> {
    let world = timeline.world();
    let key = requests(timeline).find_map(|(act, _)| written_key(act.action.request()?));
    let awaited = world.awaited();
    let awaited = awaited
        .map(|(machine, member)| absent(machine, member.id, Standing::Awaited, member.is_learner));
    let view = |machine: &Machine| {
        let window_end = window_end(world, machine.id);
        MemberView {
            held: key.and_then(|key| held(world, machine, key)),
            log: machine.server.as_ref().map_or(Vec::new(), |server| log_end(server, window_end)),
            window_end,
            ..member(world, machine)
        }
    };
    let views = world.machines().map(view).chain(awaited);
    views.map(|view| MemberView { cluster: cluster_of(world, view.id), ..view }).collect()
}

/// Returns your requests up to the playhead, newest first.
fn requests(timeline: &Timeline) -> impl Iterator<Item = (&Act, RequestId)> {
    let acts = timeline.acts();
    let past = &acts[..acts.partition_point(|act| act.moment <= timeline.cursor())];
    past.iter().rev().filter_map(|act| {
        let (client, number) = timeline.moment(act.moment)?.event.request()?;
        (client == TERMINAL).then_some((act, number))
    })
}

/// Returns the key that a request writes, unless it deletes a range.
fn written_key(request: &Request) -> Option<&[u8]> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "only these write keys")]
    let (key, end) = match request {
        Request::Put(put) => (&*put.key, &[][..]),
        Request::DeleteRange(del) => (&*del.key, &*del.range_end),
        Request::Txn(txn) => first_write(txn)?,
        _ => return None,
    };
    end.is_empty().then_some(key)
}

/// Returns the key and the range's end of the first write in a transaction.
fn first_write(txn: &TxnRequest) -> Option<(&[u8], &[u8])> {
    txn.success.iter().chain(&txn.failure).find_map(|op| match op {
        RequestOp::Put(put) => Some((&*put.key, &[][..])),
        RequestOp::DeleteRange(del) => Some((&*del.key, &*del.range_end)),
        RequestOp::Txn(txn) => first_write(txn),
        RequestOp::Range(_) | RequestOp::Nothing => None,
    })
}

/// Returns the moment of your newest request that has a story, and the member that it was last sent to.
pub(crate) fn newest_request(timeline: &Timeline) -> Option<(MomentId, MachineId)> {
    let (act, number) = requests(timeline).find(|(act, _)| {
        act.action.request().is_some_and(has_story) && begun_at(timeline, act.moment).is_some()
    })?;
    let mut taker = None;
    let moments = (act.moment..=timeline.cursor()).take(LOOKED_AHEAD);
    for trace in moments.filter_map(|id| timeline.moment(id)).flat_map(|moment| &moment.traces) {
        if let What::Client(Client::RequestSent { client: TERMINAL, request, member }) = trace.what
            && request == number
        {
            taker = Some((act.moment, member));
        }
        if matches!(trace.what, What::Client(Client::RequestEnded { client: TERMINAL, request, .. }) if request == number)
        {
            break;
        }
    }
    taker
}

/// How many moments after a request are searched for its member. This happens for every frame.
const LOOKED_AHEAD: usize = 2000;

fn held(world: &World, machine: &Machine, key: &[u8]) -> Option<Held> {
    let changed = |server: &EtcdServer| {
        let store = server.store();
        store.key_index(key).filter(|index| index.is_live()).map(|index| index.modified())
    };
    let server = machine.server.as_ref()?;
    let foremost = foremost_peer(world, machine.id)?;
    let row = changed(server).and_then(|revision| server.store().row(revision));
    let newest = row.is_some() && changed(server) == changed(foremost);
    let label = Label::of_put(&key.into(), row.as_ref().map(|row| &row.kv.value));
    let revision = changed(server).map_or(0, |it| it.main);
    Some(Held {
        label,
        revision,
        index: changed(server).and_then(|it| server.index_of_revision(it.main)),
        other_keys: server.store().tree().len()
            - usize::from(server.store().key_index(key).is_some()),
        key: text(key),
        value: row.map(|row| text(&row.kv.value)),
        newest,
    })
}

/// Returns the beginning of a key or a value.
fn text(bytes: &[u8]) -> String {
    let bytes = &*kubernetes::shown(bytes);
    match bytes.get(..60).filter(|_| bytes.len() > 60) {
        Some(first) => format!("{}…", String::from_utf8_lossy(first)),
        None if bytes.is_empty() => "\"\"".to_string(),
        None => String::from_utf8_lossy(bytes).into_owned(),
    }
}

/// Returns whether a machine belongs to the cluster.
pub fn standing(world: &World, machine: &Machine) -> Standing {
    if is_removed(world, machine.id) { Standing::Removed } else { Standing::Member }
}

fn is_learner(world: &World, machine: &Machine) -> bool {
    let id = machine.member();
    let config = best_informed(world, machine.id).map(|it| &it.raft().raft.tracker.config);
    config.is_some_and(|config| config.learners.contains(id) && !config.voters.contains(id))
}

/// Describes a member without a process.
fn absent(id: MachineId, member: NodeId, standing: Standing, learner: bool) -> MemberView {
    MemberView { id, member, standing, learner, ..MemberView::default() }
}

fn member(world: &World, machine: &Machine) -> MemberView {
    let (id, member, standing) = (machine.id, machine.member(), standing(world, machine));
    let learner = is_learner(world, machine);
    let Some(server) = &machine.server else {
        let crash = machine.died.clone();
        return MemberView { crash, ..absent(id, member, standing, learner) };
    };
    let raft = &server.raft().raft;
    let timeout = u64::from(raft.randomized_election_timeout);
    let role = Role::from_raft(raft.role);
    let mut others =
        world.machines().filter(|other| self::standing(world, other) == Standing::Member);
    let is_mixed = others.any(|other| other.release() != machine.release());
    MemberView {
        id,
        member,
        cluster: None,
        standing,
        learner,
        paused: machine.is_paused(),
        alarm: None,
        release: is_mixed.then_some(machine.release().version),
        role,
        term: raft.term,
        vote: world.name(raft.vote),
        lead: world.name(raft.lead),
        commit: raft.raft_log.committed,
        applied: server.applied(),
        last: raft.raft_log.last_index(),
        crash: None,
        timer: (role != Role::Leader).then(|| (u64::from(raft.election_elapsed), timeout)),
        log: Vec::new(),
        window_end: 0,
        revision: Some(server.store().revision()),
        held: None,
    }
}

/// Returns the last index that the strips of a cluster show. A long tail that can't be committed mustn't push out what is.
fn window_end(world: &World, cluster_of: MachineId) -> Index {
    let peers = || world.machines().filter(|it| world.is_same_cluster(it.id, cluster_of));
    let logs = || peers().filter_map(|it| Some(&it.server.as_ref()?.raft().raft.raft_log));
    let last = logs().map(|log| log.last_index()).max().unwrap_or(0);
    last.min(logs().map(|log| log.committed).max().unwrap_or(0) + LOG_SHOWN / 2)
}

fn log_end(server: &EtcdServer, window_end: Index) -> Vec<EntryView> {
    let log = &server.raft().raft.raft_log;
    let (last, stable) = (log.last_index(), server.stable_index());
    let first = window_end.saturating_sub(LOG_SHOWN - 1).max(log.first_index());
    let state = |index: Index| match index {
        index if index > stable => EntryState::Volatile,
        index if index > log.committed => EntryState::Durable,
        _ => EntryState::Committed,
    };
    (first..=last.min(window_end))
        .map(|index| EntryView { index, term: log.term_or_zero(index), state: state(index) })
        .collect()
}

/// How many entries a member's log strip has.
const LOG_SHOWN: Index = 8;

#[cfg(test)]
mod tests {
    use crate::present::cluster::{
        frame,
        frame::{Role, Standing},
    };
    use engine::{
        base::MachineId,
        lab::script,
        sim::{Scenario, timeline::Timeline},
    };

    fn run(timeline: &mut Timeline, lines: &str) -> String {
        let answers = lines.lines().map(|line| {
            let line = &script::with_ids(timeline.world(), line);
            let command = script::parse(line).expect(line).expect(line);
            script::run::run(timeline, &command).text.to_string()
        });
        answers.collect()
    }

    #[test]
    fn a_learner_is_shown_as_awaited_started_promoted_and_removed() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        run(
            &mut timeline,
            "run until leader\nrun 6s\nmember add n4 --learner --peer-urls=http://127.0.0.1:23804",
        );
        let of =
            |timeline: &Timeline, id| frame(timeline).member(id).cloned().expect("it is there");
        let view = of(&timeline, MachineId(4));
        assert_eq!((view.standing, view.learner), (Standing::Awaited, true));
        assert_eq!(frame(&timeline).ids(true), [MachineId(4)]);
        run(&mut timeline, "start n4\nrun 3s");
        let view = of(&timeline, MachineId(4));
        assert_eq!((view.standing, view.learner, view.commit > 0), (Standing::Member, true, true));
        let output = run(&mut timeline, "member promote <n4>\nrun 1s");
        assert!(!of(&timeline, MachineId(4)).learner, "{output}");
        assert_eq!((frame(&timeline).ids(false).len(), frame(&timeline).next), (4, MachineId(5)));
        let output = run(&mut timeline, "run 6s\nmember remove <n4>\nrun 5s");
        assert_eq!(of(&timeline, MachineId(4)).standing, Standing::Removed, "{output}");
        assert_eq!(frame(&timeline).seats().len(), 3, "it has stopped: it stands there no more");
        assert_eq!(frame(&timeline).links.len(), 3);
    }

    #[test]
    fn a_partition_leaves_one_side_with_an_older_value() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        let values = |timeline: &Timeline| {
            let held = frame(timeline).members.into_iter().filter_map(|view| view.held);
            let shown = held.map(|it| format!("{}={:?}/{}", it.key, it.value, it.newest));
            shown.collect::<Vec<_>>().join(" ").replace(['"', '(', ')'], "").replace("Some", "")
        };
        run(&mut timeline, "run until leader\nget a");
        assert_eq!(values(&timeline), "");
        run(&mut timeline, "put a 1 --endpoints=n3\nrun 1s");
        let (first, then) = (frame(&timeline).request, timeline.cursor());
        assert_eq!(first, Some((timeline.acts()[1].moment, MachineId(3))));
        run(&mut timeline, "isolate n1\nrun 5s\nput a 2 --endpoints=n2\nrun 1s");
        assert_eq!(values(&timeline), "a=1/false a=2/true a=2/true");
        run(&mut timeline, "put b 3 --endpoints=n2\nrun 1s\nget a --endpoints=n3");
        assert_eq!(values(&timeline), "b=None/false b=3/true b=3/true");
        assert_eq!(
            frame(&timeline).request,
            timeline.acts().last().map(|get| (get.moment, MachineId(3)))
        );
        run(&mut timeline, "del a --endpoints=n2\nrun 1s\ncrash n3");
        assert_eq!(values(&timeline), "a=1/false a=None/false");
        timeline.seek(then);
        assert_eq!(values(&timeline), "a=1/true a=1/true a=1/true");
        assert_eq!(frame(&timeline).request, first);
    }

    #[test]
    fn a_paused_process_is_shown_as_paused_until_it_resumes() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        run(&mut timeline, "run until leader\npause n2");
        let paused = |timeline: &Timeline| {
            frame(timeline).member(MachineId(2)).map(|view| (view.paused, view.role))
        };
        assert_eq!(paused(&timeline), Some((true, Role::Follower)));
        run(&mut timeline, "resume n2");
        assert_eq!(paused(&timeline), Some((false, Role::Follower)));
    }
}
