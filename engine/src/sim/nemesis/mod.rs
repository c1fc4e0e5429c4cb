//! Random faults and load from a seed, for test runs and for visitors in a destructive mood.

mod admin;
mod store;

use super::{Action, ClientId, Machine, Peer, World};
use crate::{
    base::{Bytes, MachineId, NodeId, Rng, Time},
    etcd::{
        clientv3::load::{Load, LoadKind},
        etcdctl::Call,
        server::{
            ClusterState, DeleteRangeRequest, Failpoint, MemberAddRequest, MemberPromoteRequest,
            MemberRemoveRequest, MoveLeaderRequest, PutRequest, RangeRequest, Request, peer_url,
        },
    },
};

/// A source of random actions. The same seed and world give the same actions.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Nemesis {
    pub(super) rng: Rng,
    /// Packets are lost on single links, instead of on all at once. That's so for every fourth seed.
    loses_by_link: bool,
}

impl Nemesis {
    /// Creates the source of actions for `seed`.
    pub fn new(seed: u64) -> Nemesis {
        Nemesis { rng: Rng::stream(seed, "nemesis", 0), loses_by_link: seed.is_multiple_of(4) }
    }

    /// How long to wait before the next action.
    pub fn pause(&mut self) -> Time {
        Time(self.rng.between(1_000, 250_000))
    }

    /// Returns the next action: mostly requests, sometimes a fault or its repair.
    pub fn next(&mut self, world: &World) -> Action {
        match self.rng.below(53) {
            0 => self.crash(world),
            1 => self.tear(world),
            2..=4 => self.restart(world),
            5 => self.partition(world),
            6 => Action::Isolate { member: self.member(world) },
            7 | 8 => self.on_link(world, |from, to| Action::Cut { from, to }),
            9 => self.on_link(world, |from, to| Action::Mend { from, to }),
            10 => self.on_link(world, |from, to| Action::Hold { from, to }),
            11 => self.on_link(world, |from, to| Action::Release { from, to }),
            12 | 13 => self.on_packet(world),
            14 => self.loss(world),
            15 => Action::Duplicate { per_mille: self.pick(&[0, 50, 300]) },
            16 => Action::Reorder { per_mille: self.pick(&[0, 50, 500]) },
            17 => self.latency(),
            18 => self.slow_disk(world),
            19 => self.drift(world),
            20 => Action::Campaign { member: self.member(world) },
            21 | 22 => Action::Heal,
            23 => self.move_leader(world),
            24..=26 => self.change_members(world),
            27 => self.propose_conf_change(world),
            28 => self.pause_or_resume(world),
            29 => self.command(world),
            30 => self.stand_still(world),
            31..=33 => self.replace(world),
            34 => self.load(),
            35..=40 => self.use_store(world),
            _ => self.request(world),
        }
    }

    /// Returns the actions that repair a world. Removed members stay away.
    pub fn mend(world: &World) -> Vec<Action> {
        let paused = world.machines().filter(|machine| machine.is_paused());
        let (min, max) = world.scenario().timings.fsync;
        let mut actions = vec![Action::Heal];
        actions.extend(world.machine_ids().map(|member| Action::Fsync { member, min, max }));
        actions.extend(world.machine_ids().map(|member| Action::DiskFull { member, full: false }));
        actions.extend(paused.map(|machine| Action::Resume { member: machine.id }));
        actions.extend(Nemesis::start_missing(world));
        actions
    }

    /// Returns what an operator would do: give every member a process, on its own disk or on an empty one.
    pub(crate) fn start_missing(world: &World) -> Vec<Action> {
        // a process that was started too early believes it's the previous member at this address, and waits in vain
        let is_stale = |machine: &&Machine| machine.is_up() && Nemesis::is_replaced(world, machine);
        let stale = world.machines().filter(is_stale);
        let mut actions: Vec<_> =
            stale.map(|machine| Action::Crash { member: machine.id }).collect();
        for machine in world.machines().filter(|machine| !machine.is_up()) {
            let member = machine.id;
            let is_replaced = Nemesis::is_replaced(world, machine);
            if is_replaced && machine.disk.paths("member/").next().is_some() {
                actions.push(Action::Wipe { member, state: ClusterState::Existing });
            }
            let unknown = machine.has_to_join() && world.known_at(member).is_none();
            if is_replaced || !unknown && !world.is_removed(machine.member()) {
                actions.push(Nemesis::start_again(world, machine));
            }
        }
        actions.extend(world.awaited().map(|(member, _)| Action::Start { member }));
        actions
    }

    /// Returns true if another member was added at the addresses of this machine's last member.
    fn is_replaced(world: &World, machine: &Machine) -> bool {
        world.known_at(machine.id).is_some_and(|known| known.id != machine.member())
    }

    /// Takes the next step in replacing a lost disk: a removed member is added again at its address, and then starts on an empty
    /// disk.
    fn replace(&mut self, world: &World) -> Action {
        let mut down = world.machines().filter(|machine| !machine.is_up());
        let Some(machine) = down.next() else { return self.change_members(world) };
        let member = machine.id;
        let has_disk = machine.disk.paths("member/").next().is_some();
        if has_disk && Nemesis::is_replaced(world, machine) {
            return Action::Wipe { member, state: ClusterState::Existing };
        }
        let members = world.cluster().map_or(0, |cluster| cluster.members().count());
        if world.known_at(member).is_some() || members >= MEMBERS_MOST {
            return Action::restart(member);
        }
        let (url, is_learner) = (peer_url(member), self.rng.chance(300));
        let add = Request::MemberAdd(MemberAddRequest { peer_urls: vec![url], is_learner });
        let asked = self.member(world);
        self.ask(add, asked)
    }

    /// Sometimes replaces a disk although its member wasn't removed, so that everything the member had promised is lost.
    pub(crate) fn lose_disk(&mut self, world: &World) -> Option<Action> {
        if !self.rng.chance(60) {
            return None;
        }
        let down = world.machines().find(|machine| !machine.is_up())?;
        let state = self.pick(&[ClusterState::New, ClusterState::Existing]);
        Some(Action::Wipe { member: down.id, state })
    }

    /// Sends requests at a steady rate for up to two seconds.
    fn load(&mut self) -> Action {
        let load = Load {
            per_second: self.pick(&[5, 20, 60]),
            kind: self.pick(&[LoadKind::Put, LoadKind::Get, LoadKind::Mix]),
            clients: self.pick(&[1, 3]),
            keys: 5,
            size: 0,
            span: Time::from_ms(self.rng.between(100, 2_000)),
        };
        Action::Load { client: 1 + self.rng.below(3), load }
    }

    pub(super) fn member(&mut self, world: &World) -> MachineId {
        MachineId(1 + self.rng.below(world.members()))
    }

    fn crash(&mut self, world: &World) -> Action {
        let member = self.member(world);
        match world.machine(member) {
            Some(machine) if machine.is_up() && self.rng.chance(500) => Action::Crash { member },
            Some(machine) if machine.is_up() => {
                let (_, at) = self.pick(&Failpoint::NAMED);
                Action::Failpoint { member, at: Some(at) }
            }
            _ => Action::restart(member),
        }
    }

    /// Pauses a process, or resumes one that's paused.
    fn pause_or_resume(&mut self, world: &World) -> Action {
        match world.machines().find(|machine| machine.is_paused()).map(|machine| machine.id) {
            Some(member) => Action::Resume { member },
            None => Action::Pause { member: self.member(world) },
        }
    }

    /// Stops a clock, or sets it right again.
    fn stand_still(&mut self, world: &World) -> Action {
        Action::ClockRate { member: self.member(world), per_mille: self.pick(&[0, 1000]) }
    }

    /// Runs an etcdctl command with all members as endpoints, and with a timeout that may be too short.
    fn command(&mut self, world: &World) -> Action {
        let Action::Request { client, request, .. } = self.request(world) else {
            unreachable!("a request is one")
        };
        let timeout = self.pick(&[None, Some(Time::from_ms(40)), Some(Time::from_ms(400))]);
        Action::Call { client, call: Box::new(Call { timeout, ..Call::new(request) }) }
    }

    /// Cuts the power while the disk is writing.
    fn tear(&mut self, world: &World) -> Action {
        let member = self.member(world);
        let dirty = world.machine(member).map_or(0, |machine| machine.disk.dirty_sectors());
        Action::Tear { member, sectors: self.rng.between(0, dirty) }
    }

    fn restart(&mut self, world: &World) -> Action {
        match world.machines().find(|machine| !machine.is_up()) {
            Some(down) => Action::restart(down.id),
            None => self.request(world),
        }
    }

    fn partition(&mut self, world: &World) -> Action {
        let mut groups = [Vec::new(), Vec::new()];
        for id in world.machine_ids() {
            groups[self.rng.below(2) as usize].push(id);
        }
        let groups: Vec<Vec<MachineId>> = groups.into_iter().filter(|g| !g.is_empty()).collect();
        Action::Partition { groups }
    }

    fn on_link(&mut self, world: &World, action: fn(Peer, Peer) -> Action) -> Action {
        let [from, to] = self.two_members(world).map(Peer::Member);
        action(from, to)
    }

    fn two_members(&mut self, world: &World) -> [MachineId; 2] {
        let first = self.member(world);
        let step = 1 + self.rng.below(world.members() - 1);
        [first, MachineId(1 + (first.0 - 1 + step) % world.members())]
    }

    fn loss(&mut self, world: &World) -> Action {
        if self.loses_by_link {
            let per_mille = self.pick(&[0, 200, 500]);
            Action::LinkLoss { ends: self.two_members(world), per_mille }
        } else {
            Action::Loss { per_mille: self.pick(&[0, 0, 20, 200]) }
        }
    }

    fn on_packet(&mut self, world: &World) -> Action {
        let flying: Vec<u64> = world.packets().map(|packet| packet.id).collect();
        if flying.is_empty() {
            return self.request(world);
        }
        let packet = self.pick(&flying);
        if self.rng.chance(500) {
            Action::Drop { packet }
        } else {
            Action::Delay { packet, by: Time(self.rng.between(1_000, 3_000_000)) }
        }
    }

    /// Asks the leader to hand over to another member.
    fn move_leader(&mut self, world: &World) -> Action {
        let target = self.member(world);
        let asked = world.leader().unwrap_or(target);
        let target_id = world.member_at(target);
        self.ask(Request::MoveLeader(MoveLeaderRequest { target_id }), asked)
    }

    /// Adds, starts, promotes or removes a member. The removed one may be the leader.
    fn change_members(&mut self, world: &World) -> Action {
        let Some(config) = world.configuration() else { return self.request(world) };
        if let Some((member, _)) = world.awaited() {
            return Action::Start { member };
        }
        let (voters, learners) = (config.voters.ids(), config.learners.clone());
        let asked = self.member(world);
        let request = match self.rng.below(4) {
            0 if voters.len() > MEMBERS_MIN => {
                let leader = world.leader().filter(|_| self.rng.chance(300));
                let id = leader.map_or_else(|| self.pick(voters.ids()), |at| world.member_at(at));
                Request::MemberRemove(MemberRemoveRequest { id })
            }
            1 | 2 if !learners.is_empty() => {
                let id = self.pick(learners.ids());
                Request::MemberPromote(MemberPromoteRequest { id })
            }
            _ if voters.len() + learners.len() < MEMBERS_MOST => {
                let (url, is_learner) = (peer_url(world.next_machine()), self.rng.chance(700));
                Request::MemberAdd(MemberAddRequest { peer_urls: vec![url], is_learner })
            }
            _ => return self.request(world),
        };
        self.ask(request, asked)
    }

    /// Proposes several changes at once with a joint configuration, or leaves one.
    fn propose_conf_change(&mut self, world: &World) -> Action {
        use crate::etcd::raft::{ConfChangeTransition as Transition, ConfChangeType as Change};
        let Some(config) = world.configuration() else { return self.request(world) };
        let member = world.leader().unwrap_or_else(|| self.member(world));
        let (voters, learners) = (config.voters.ids(), config.learners.clone());
        let mut changes = Vec::new();
        if !config.voters.is_joint() {
            if !learners.is_empty() {
                changes.push((Change::AddNode, self.place(world, learners.ids())));
            }
            if voters.len() > MEMBERS_MIN || !changes.is_empty() {
                let change = self.pick(&[Change::RemoveNode, Change::AddLearnerNode]);
                changes.push((change, self.place(world, voters.ids())));
            }
            if changes.is_empty() {
                return self.request(world);
            }
        }
        let transition =
            self.pick(&[Transition::Auto, Transition::JointImplicit, Transition::JointExplicit]);
        Action::ProposeConfChange { member, changes, transition }
    }

    /// Picks one of these members and returns its machine.
    fn place(&mut self, world: &World, among: &[NodeId]) -> MachineId {
        let member = self.pick(among);
        world.machine_of(member).unwrap_or_default()
    }

    fn ask(&mut self, request: Request, member: MachineId) -> Action {
        let client = 1 + self.rng.below(3);
        Action::Request { client, request, endpoints: vec![member], timeout: None }
    }

    fn slow_disk(&mut self, world: &World) -> Action {
        let (member, slow) = (self.member(world), self.rng.chance(300));
        if self.rng.chance(200) {
            return Action::DiskFull { member, full: self.rng.chance(700) };
        }
        let ms = if slow { (50, 400) } else { (1, 10) };
        Action::Fsync { member, min: Time::from_ms(ms.0), max: Time::from_ms(ms.1) }
    }

    /// Sets a latency that varies enough for packets to overtake each other, or the usual one.
    fn latency(&mut self) -> Action {
        let (min, max) = self.pick(&[(14, 22), (14, 22), (1, 60), (1, 5)]);
        Action::Latency { min: Time::from_ms(min), max: Time::from_ms(max) }
    }

    fn drift(&mut self, world: &World) -> Action {
        let member = self.member(world);
        Action::ClockRate { member, per_mille: self.pick(&[500, 800, 950, 1000, 1050, 1250, 2000]) }
    }

    pub(super) fn pick<T: Copy>(&mut self, among: &[T]) -> T {
        among[self.rng.below(among.len() as u64) as usize]
    }

    fn request(&mut self, world: &World) -> Action {
        let client: ClientId = 1 + self.rng.below(3);
        let key = self.key();
        let request = match self.rng.below(7) {
            0 => Request::DeleteRange(DeleteRangeRequest { key, ..Default::default() }),
            1 | 2 => Request::Range(RangeRequest {
                key,
                range_end: Bytes::from(self.pick(&["", "", "", "z"])),
                serializable: self.rng.chance(200),
                ..Default::default()
            }),
            _ => {
                let value = Bytes::from(self.rng.below(1000).to_string().as_str());
                Request::Put(PutRequest { key, value, ..Default::default() })
            }
        };
        Action::Request { client, request, endpoints: vec![self.member(world)], timeout: None }
    }
}

/// The nemesis removes no voters if only this many are left.
const MEMBERS_MIN: usize = 3;
/// The nemesis adds no members beyond this number, including learners.
const MEMBERS_MOST: usize = 8;
