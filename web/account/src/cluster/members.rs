//! The members as the stage shows them: those of the configuration, those that still have to be
//! started, and those that were removed.

use super::frame::{MemberView, Role, Standing};
use crate::{
    decisions::command::Record,
    survey::{best_informed, cluster_of, has_story, is_removed},
};
use engine::{
    base::{MachineId, NONE, NodeId, Time},
    etcd::raft::Raft,
    lab::{insight::path::begun_at, script::TERMINAL},
    sim::{
        Machine, MomentId, RequestId, World,
        timeline::{Act, Timeline},
    },
};

/// Returns all members, sorted by ID.
pub(crate) fn all(world: &World) -> Vec<MemberView> {
    let awaited = world.awaited();
    let awaited = awaited
        .map(|(machine, member)| absent(machine, member.id, Standing::Awaited, member.is_learner));
    let views = world.machines().map(|machine| member(world, machine)).chain(awaited);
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

/// Returns the moment of your newest request that has a story, and the member that it was last sent to.
pub(crate) fn newest_request(timeline: &Timeline) -> Option<(MomentId, MachineId)> {
    let (act, number) = requests(timeline).find(|(act, _)| {
        act.action.request().is_some_and(has_story) && begun_at(timeline, act.moment).is_some()
    })?;
    let until = timeline.cursor().min(act.moment + LOOKED_AHEAD);
    let exchanges = Record::read(timeline, act, until)?.exchanges;
    let sent = exchanges.iter().find(|it| it.id == number && it.attempts > 0)?;
    Some((act.moment, sent.member))
}

/// How many moments after a request are searched for its member. This happens for every frame.
const LOOKED_AHEAD: MomentId = 2000;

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
        vote_lease: vote_lease(world, raft),
        revision: Some(server.store().revision()),
    }
}

/// Follows the check in raft's `Step`, which counts in ticks.
fn vote_lease(world: &World, raft: &Raft) -> Option<(Time, Time)> {
    let config = &raft.config;
    let applies = config.check_quorum && config.rules.vote_lease && raft.lead != NONE;
    let left = config.election_tick.saturating_sub(raft.election_elapsed);
    let time = |ticks| Time(world.scenario().timings.heartbeat.us() * u64::from(ticks));
    (applies && raft.lead != raft.id && left > 0).then(|| (time(left), time(config.election_tick)))
}

#[cfg(test)]
mod tests {
    use crate::cluster::{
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
        assert!(!of(&timeline, MachineId(4)).has_seat(), "it has stopped");
        assert_eq!(frame(&timeline).links.len(), 3);
    }

    #[test]
    fn your_newest_request_is_the_one_at_the_playhead() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        run(&mut timeline, "run until leader\nget a");
        run(&mut timeline, "put a 1 --endpoints=n3\nrun 1s");
        let (first, then) = (frame(&timeline).request, timeline.cursor());
        assert_eq!(first, Some((timeline.acts()[1].moment, MachineId(3))));
        run(&mut timeline, "isolate n1\nrun 5s\nput a 2 --endpoints=n2\nrun 1s");
        run(&mut timeline, "put b 3 --endpoints=n2\nrun 1s\nget a --endpoints=n3");
        assert_eq!(
            frame(&timeline).request,
            timeline.acts().last().map(|get| (get.moment, MachineId(3)))
        );
        run(&mut timeline, "del a --endpoints=n2\nrun 1s\ncrash n3");
        timeline.seek(then);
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

    #[test]
    fn a_removed_member_stays_removed_through_a_power_cut() {
        let mut timeline = Timeline::new(Scenario::new(5, 7));
        let id = script::run_line(&mut timeline, "run until leader; run 6s")
            .ok
            .then(|| format!("{:x}", timeline.world().member_at(MachineId(1))));
        let removal = format!("member remove {}; run 3s; put pet dog", id.expect("a leader"));

        for line in [&*removal, "crash all", "restart all", "run 20ms", "run 3s"] {
            assert!(script::run_line(&mut timeline, line).ok, "{line}");
            let removed = &frame(&timeline).members[0];
            assert_eq!(
                (removed.standing, removed.role),
                (Standing::Removed, Role::Crashed),
                "{line}"
            );
        }
    }
}
