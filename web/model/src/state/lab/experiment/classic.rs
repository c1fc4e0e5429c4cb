//! The classic experiments of the Faults menu. Each is a few ordinary commands, and the headline's [`Shortcut`](super::Shortcut)
//! leads on from there.

use super::{figure_7, shortcut::FILLED_MAX};
use crate::state::lab::{
    Lab,
    composer::{Composer, TTL, Verb},
    newest,
    scrollback::FIRST,
    survey::{foremost, is_removed, needs_login, servers},
    wait::leader,
};
use crate::state::ui::{
    Sight,
    level::{Level, Part},
};
use engine::{
    base::MachineId,
    etcd::server::Response,
    lab::script::{Command, TERMINAL},
    sim::{Machine, ReadMode, Scenario, World},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Classic {
    SplitVote,
    LaggingFollower,
    SlowWatcher,
    LeaseFailover,
    SegmentEnd,
    Snapshot,
    Figure7,
}

impl Classic {
    pub const ALL: [Classic; 7] = [
        Classic::SplitVote,
        Classic::LaggingFollower,
        Classic::SlowWatcher,
        Classic::LeaseFailover,
        Classic::SegmentEnd,
        Classic::Snapshot,
        Classic::Figure7,
    ];

    fn level(self) -> Level {
        match self {
            Classic::SplitVote => Level::Cluster,
            Classic::LaggingFollower | Classic::LeaseFailover | Classic::Snapshot => Level::Rows,
            Classic::SlowWatcher => Level::Member,
            Classic::SegmentEnd => Level::Part(Part::Wal),
            Classic::Figure7 => Level::Terms,
        }
    }

    /// Returns true if it can't be done in this run, because of its settings or its faults.
    pub fn needs_new_cluster(self, lab: &Lab) -> bool {
        let world = lab.timeline.world();
        let scenario = world.scenario();
        let has_spare_voter = voters(world).len() >= VOTERS_MIN;
        let is_fitting = match self {
            Classic::SplitVote | Classic::LeaseFailover => has_spare_voter,
            Classic::LaggingFollower => has_spare_voter && world.reads() == ReadMode::ReadIndex,
            Classic::SlowWatcher => true,
            Classic::Figure7 => false,
            Classic::SegmentEnd => scenario.segment_bytes <= FILLED_MAX,
            Classic::Snapshot => {
                has_spare_voter
                    && scenario.snapshot_count <= SNAPSHOT_COUNT
                    && scenario.catch_up_entries <= CATCH_UP_ENTRIES
            }
        };
        !is_fitting || !is_healthy(world) || lab.is_live()
    }
}

impl Lab {
    /// Sets up an experiment, in a new cluster with this seed if it needs one. Returns the picture that shows it.
    pub fn set_up(&mut self, classic: Classic, seed: u64) -> Sight {
        if classic == Classic::Figure7 {
            self.run_to_end(figure_7::SCRIPT);
            self.stop_here();
            return Sight { level: classic.level(), member: None };
        }

        self.play();
        self.finish_earlier_requests();
        if classic.needs_new_cluster(self) {
            let mut scenario =
                newest(voters(self.timeline.world()).len().max(VOTERS_MIN) as u64, seed);
            if classic == Classic::Snapshot {
                scenario = Scenario {
                    snapshot_count: SNAPSHOT_COUNT,
                    catch_up_entries: CATCH_UP_ENTRIES,
                    ..scenario
                };
            }
            self.run(Command::Cluster(scenario));
        }
        let world = self.timeline.world();
        if leader(world).is_none() || world.machines().any(|it| it.is_up() && !it.serves()) {
            self.run_to_end("run until leader; run 500ms");
        }

        let Some(leader) = leader(self.timeline.world()).map(|it| it.id) else {
            return Sight::default();
        };
        let followers: Vec<MachineId> =
            voters(self.timeline.world()).into_iter().filter(|id| *id != leader).collect();
        let key = match classic {
            // these would overwrite the visitor's key, and the lease would even delete it
            Classic::LaggingFollower | Classic::SlowWatcher | Classic::LeaseFailover => {
                self.composer.new_key(&self.timeline)
            }
            Classic::SplitVote | Classic::SegmentEnd | Classic::Snapshot | Classic::Figure7 => {
                self.composer.key(&self.timeline)
            }
        };
        self.composer = Composer { key: Some(key), ..Composer::default() };
        self.play();

        match classic {
            Classic::SplitVote => self.split_vote(leader, &followers),
            Classic::LaggingFollower => self.lagging_follower(leader, followers[0]),
            Classic::SlowWatcher => self.slow_watcher(leader),
            Classic::LeaseFailover => self.lease_failover(),
            Classic::SegmentEnd => self.fill_segment(leader),
            Classic::Snapshot => self.snapshot(followers[0]),
            // its script has done everything
            Classic::Figure7 => {}
        }
        let level = classic.level();
        Sight { level, member: level.has_member().then_some(leader) }
    }

    fn put_at(&mut self, member: MachineId) {
        let put = self.composer.with_verb(Verb::Put).at_member(Some(member));
        self.run_to_end(&put.command(&self.timeline));
    }

    /// Every follower votes for itself before it's asked by another.
    fn split_vote(&mut self, leader: MachineId, followers: &[MachineId]) {
        // a last heartbeat would make a candidate a follower again
        self.run_to_end(&format!("crash {leader}; run 50ms"));
        for member in followers {
            self.run_to_end(&format!("campaign {member}"));
        }
        // a candidate that a majority has rejected is a follower again
        self.run_to_end("run until vote-rejected --limit=1s");
        self.stop_here();
    }

    fn lagging_follower(&mut self, leader: MachineId, follower: MachineId) {
        self.put_at(leader);
        self.run_to_end(&format!("run 100ms; cut {leader} -> {follower}"));
        self.put_at(leader);

        self.composer = Composer {
            is_serializable: true,
            ..self.composer.with_verb(Verb::Get).at_member(Some(follower))
        };
        self.run_to_end(&self.composer.command(&self.timeline));
        // in a second, the follower would give up its leader
        self.stop_here();
    }

    fn slow_watcher(&mut self, member: MachineId) {
        let start = foremost(self.timeline.world()).map_or(1, |it| it.store().revision()) + 1;
        self.put_at(member);
        self.put_at(member);

        let watch = self.composer.at_revision(Verb::Watch, start).at_member(Some(member));
        self.type_line(FIRST, &watch.command(&self.timeline));
        self.run_to_end(&format!("run until watcher-created {member} --limit=1s"));
        // the picture gives the watchers their room while the card is about a watch
        self.composer = self.composer.with_verb(Verb::Watch);
        self.stop_here();
    }

    fn lease_failover(&mut self) {
        self.run_to_end(&format!("lease grant {TTL}"));
        let granted = self.timeline.world().client(TERMINAL).and_then(|client| client.last());
        let Some((_, Ok(Response::LeaseGrant(lease)))) = granted else { return };

        let put = Composer { lease: Some(lease.id), ..self.composer.with_verb(Verb::Put) }
            .command(&self.timeline);
        self.run_to_end(&format!("{put}; run {}s", TTL * 2 / 3));
    }

    fn snapshot(&mut self, follower: MachineId) {
        self.run_to_end(&format!(
            "crash {follower}; load 100/s put --keys=3 --for=500ms; restart {follower}"
        ));
    }
}

fn voters(world: &World) -> Vec<MachineId> {
    let informed = servers(world).max_by_key(|server| server.applied());
    let votes = |it: &&Machine| {
        informed.is_none_or(|server| !server.cluster().is_learner(it.member()))
            && !is_removed(world, it.id)
    };
    world.machines().filter(votes).map(|machine| machine.id).collect()
}

/// Returns true if nothing would get in the way of an experiment's commands.
fn is_healthy(world: &World) -> bool {
    let network = world.network();
    let is_well = |it: &Machine| it.is_up() && !it.is_paused() && it.keeps_time() && !it.full;
    world.machines().all(|it| is_well(it) || is_removed(world, it.id))
        && world.running_clusters().len() == 1
        && world.awaited().is_none()
        && network.cuts().chain(network.holds()).next().is_none()
        && network.loss_per_mille == 0
        && world.client(TERMINAL).is_none_or(|client| !client.is_paused())
        && !needs_login(world)
}

/// With fewer, the cluster stops when one fails.
const VOTERS_MIN: usize = 3;
/// With these settings, a few dozen writes are enough for a follower to need a snapshot.
const SNAPSHOT_COUNT: u64 = 20;
const CATCH_UP_ENTRIES: u64 = 2;
