//! A machine and its disk. Both survive a crash; the process doesn't.

use crate::{
    base::{MachineId, NONE, NodeId, Release, Rng, Time},
    etcd::{
        clientv3::channel::ChannelId,
        server::{
            ClusterState, EtcdServer, Failpoint, Member, ServerConfig, TimerToken, cluster_id,
        },
        wal,
    },
    sim::{
        Action, Disk, Due, MomentId, Peer, Replacement, RequestId, Scenario,
        network::inbox::Inbox,
        queue::{Slot, Synced},
    },
};
use std::collections::{BTreeMap, VecDeque};

/// One computer that runs one etcd.
#[derive(Clone, Hash, Debug)]
pub struct Machine {
    pub id: MachineId,
    pub disk: Disk,
    /// The process, if it's running.
    pub server: Option<EtcdServer>,
    /// Why the process ended, if it ended by itself.
    pub died: Option<String>,
    /// When its clock ticks next.
    pub next_tick: Time,
    /// When the disk was replaced with an empty one. Everything that its member had promised is lost.
    pub forgot: Option<MomentId>,
    /// The disk's content isn't part of the cluster's history. It comes from a saved snapshot or from elsewhere, or its member
    /// continues alone.
    pub(crate) begins_new_history: bool,
    /// The members that have been here, each with its first moment. The last one is the current member.
    pub(crate) members: Vec<(MomentId, NodeId)>,
    /// The moment at which a process was last started here.
    pub started: MomentId,
    /// How often a process was started here. Events that were scheduled for an earlier process don't reach a later one.
    pub incarnation: u32,
    /// How many milliseconds the clock advances per second; [`RIGHT_CLOCK`] is correct. At 0, the process gets no more ticks, but
    /// everything else continues.
    pub clock_per_mille: u32,
    /// When the clock's speed was last set, and what the clock showed then.
    pub(crate) clock_set: (Time, Time),
    /// How long an `fdatasync` takes, shortest and longest; `None` if every one fails.
    pub fsync: Option<(Time, Time)>,
    /// The disk is full.
    pub full: bool,
    /// The point at which the machine's power will fail.
    pub failpoint: Option<Failpoint>,
    /// The queue slots of the timers that the process has set.
    pub(crate) timers: VecDeque<(TimerToken, Slot)>,
    /// Events that came due while the process is paused; `None` if it's running or down.
    pub(crate) owed: Option<Vec<Due>>,
    /// The streams from clients, with messages that arrived early.
    pub(crate) inboxes: BTreeMap<(Peer, RequestId), Inbox>,
    /// Client connections that the kernel has accepted, but no process yet.
    pub(crate) backlog: Vec<ChannelId>,
    pub(crate) config: ServerConfig,
    /// etcd's command line: see [`super::flags`].
    pub flags: Vec<String>,
    /// The releases that have been here, each with its first moment.
    pub releases: Vec<(MomentId, &'static Release)>,
    /// The flags that its processes have had, each list with its first moment.
    pub past_flags: Vec<(MomentId, Vec<String>)>,
    /// The changes for the next start.
    pub replacement: Option<Replacement>,
    /// For each [`Synced`]: the random numbers for how long fsyncs take, and when the last fsync that was started ends.
    pub(crate) fsyncs: [(Rng, Time); 2],
}

impl Machine {
    /// Notes where a timer is in the queue. Timers are sorted, and most end in the order in which they were set.
    pub(crate) fn set_timer(&mut self, token: TimerToken, slot: Slot) {
        match self.timers.iter().rposition(|(known, _)| *known <= token) {
            Some(at) if self.timers[at].0 == token => self.timers[at].1 = slot,
            before => self.timers.insert(before.map_or(0, |at| at + 1), (token, slot)),
        }
    }

    /// Forgets a timer, and returns where it is in the queue.
    pub(crate) fn take_timer(&mut self, token: TimerToken) -> Option<Slot> {
        let at = self.timers.binary_search_by_key(&token.number, |(it, _)| it.number).ok()?;
        self.timers.remove(at).map(|(_, slot)| slot)
    }

    /// The release of etcd that its process runs, or will run.
    pub fn release(&self) -> &'static Release {
        self.config.release
    }

    /// The cluster that the machine belongs to.
    pub fn cluster_id(&self) -> u64 {
        self.config.cluster_id
    }

    /// Creates a machine. With `join`, it joins a cluster instead of starting a new one.
    pub(crate) fn new(
        id: MachineId,
        scenario: &Scenario,
        release: &'static Release,
        join: bool,
    ) -> Machine {
        let mut rng = Rng::stream(scenario.seed, "machine", id.0);
        let initial: Vec<Member> = scenario.ids().map(Member::initial).collect();
        // a joining member learns its ID when it joins
        let member = if join { NONE } else { Member::initial(id).id };
        let heartbeat = scenario.timings.heartbeat;
        Machine {
            id,
            disk: Disk::default(),
            server: None,
            died: None,
            forgot: None,
            begins_new_history: false,
            // Machines aren't started at the same instant, so their clocks tick at different moments.
            next_tick: Time(1 + rng.below(heartbeat.us())),
            members: if join { Vec::new() } else { vec![(0, member)] },
            started: 0,
            incarnation: 0,
            clock_per_mille: RIGHT_CLOCK,
            clock_set: (Time(0), Time(0)),
            fsync: Some(scenario.timings.fsync),
            full: false,
            failpoint: None,
            timers: VecDeque::new(),
            owed: None,
            inboxes: BTreeMap::new(),
            backlog: Vec::new(),
            config: ServerConfig {
                id: member,
                machine: id,
                cluster_id: cluster_id(&initial),
                members: initial,
                state: if join { ClusterState::Existing } else { ClusterState::New },
                force_new_cluster: false,
                release,
                heartbeat,
                election_ticks: scenario.timings.election_ticks.min(ELECTION_TICKS_MAX) as u32,
                rules: scenario.rules,
                reads: scenario.reads,
                snapshot_count: scenario.snapshot_count,
                max_size_per_msg: scenario.max_size_per_msg.max(1),
                max_inflight_msgs: scenario.max_inflight_msgs.max(1),
                snapshot_catch_up_entries: scenario.catch_up_entries,
                segment_bytes: scenario.segment_bytes.max(1),
                watch_limits: scenario.watch_limits,
                upkeep: scenario.upkeep,
                max_learners: 1,
                enable_v2: false,
                checks_v2_keys: true,
            },
            flags: super::flags::of_scenario(scenario, release),
            past_flags: Vec::new(),
            releases: vec![(0, release)],
            replacement: None,
            fsyncs: [rng, Rng::stream(scenario.seed, "database", id.0)].map(|rng| (rng, Time(0))),
        }
    }

    /// Returns when an fsync that's called now ends. It waits for the previous one.
    pub(crate) fn fsync_ends(&mut self, file: Synced, now: Time) -> Time {
        let (shortest, longest) = self.fsync.unwrap_or_default();
        let (rng, free) = &mut self.fsyncs[file as usize];
        *free = (*free).max(now) + Time(rng.between(shortest.us(), longest.us()));
        *free
    }

    /// The random numbers of the process that starts now. A restart gets new ones, so it doesn't repeat the earlier timeouts.
    pub(crate) fn process_rng(&self, seed: u64) -> Rng {
        Rng::stream(seed, "raft", self.id.0 | u64::from(self.incarnation) << 32)
    }

    /// The time between two ticks. It depends on the speed of the machine's clock.
    pub(crate) fn tick_interval(&self) -> Time {
        self.span(self.config.heartbeat)
    }

    /// What the machine's clock shows. If the clock is stopped, only the ticks stop.
    pub fn clock(&self, now: Time) -> Time {
        let (since, shown) = self.clock_set;
        let rate = if self.clock_per_mille == 0 { RIGHT_CLOCK } else { self.clock_per_mille };
        shown + Time(now.since(since).us() * u64::from(rate) / 1000)
    }

    /// How long it takes until this much time has passed on the machine's clock.
    pub(crate) fn span(&self, time: Time) -> Time {
        // if the clock is stopped, only the ticks stop
        let rate = if self.clock_per_mille == 0 { RIGHT_CLOCK } else { self.clock_per_mille };
        Time((time.us() * 1000).div_ceil(u64::from(rate)))
    }

    /// Returns the `--snapshot-count` of the current or the last process.
    pub fn snapshot_count(&self) -> u64 {
        self.config.snapshot_count
    }

    /// Returns the `--max-wals` of the current or the last process.
    pub fn max_wals(&self) -> u64 {
        self.config.upkeep.max_wals
    }

    /// Returns true if the process is paused and can be resumed.
    pub fn is_paused(&self) -> bool {
        self.owed.is_some()
    }

    /// Returns true if the process does everything on time: it isn't paused, and its clock is right.
    pub fn keeps_time(&self) -> bool {
        !self.is_paused() && self.clock_per_mille == RIGHT_CLOCK
    }

    /// Returns true if the process has been asked to stop, and hasn't ended yet.
    pub fn is_stopping(&self) -> bool {
        self.server.as_ref().is_some_and(EtcdServer::is_stopping)
    }

    /// Returns true if the process accepts connections from clients.
    pub fn serves(&self) -> bool {
        !self.is_paused() && self.server.as_ref().is_some_and(EtcdServer::is_ready)
    }

    /// The member whose process runs here, or ran here last.
    pub fn member(&self) -> NodeId {
        self.config.id
    }

    /// The members that have been here, each with its first moment. The last one is the current member.
    pub(crate) fn members(&self) -> &[(MomentId, NodeId)] {
        &self.members
    }

    /// Replaces the disk with an empty one, and sets the configuration for the next start.
    pub(crate) fn wipe(&mut self, state: ClusterState, initial_cluster: Vec<Member>) {
        (self.disk, self.full, self.begins_new_history) = (Disk::default(), false, false);
        (self.config.state, self.config.members) = (state, initial_cluster);
    }

    /// Records that this member is on the machine from now on.
    pub(super) fn hosts(&mut self, member: NodeId, moment: MomentId) {
        if self.config.id != member || self.members.is_empty() {
            self.config.id = member;
            self.members.push((moment, member));
        }
    }

    /// Returns true if a process that starts here has to ask the other members for its ID.
    pub(crate) fn has_to_join(&self) -> bool {
        self.config.state == ClusterState::Existing && self.disk.paths("member/").next().is_none()
    }

    /// Returns true if the disk has a log that a process can continue from.
    pub fn has_log(&self) -> bool {
        self.disk.paths(wal::DIR).any(|path| path.ends_with(".wal"))
    }

    /// Returns true while the process is running.
    pub fn is_up(&self) -> bool {
        self.server.is_some()
    }
}

/// Returns the speed of `member`'s clock after an action.
pub(crate) fn clock_after(member: MachineId, per_mille: u32, action: &Action) -> u32 {
    if let Action::ClockRate { member: of, per_mille } = action
        && *of == member
    {
        return *per_mille;
    }
    if let Action::Heal = action { RIGHT_CLOCK } else { per_mille }
}

/// How many milliseconds a correct clock advances per second.
pub const RIGHT_CLOCK: u32 = 1000;

/// The highest number of election ticks. More would outlast any run.
const ELECTION_TICKS_MAX: u64 = 1000;
