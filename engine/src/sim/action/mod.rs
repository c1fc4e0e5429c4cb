//! Everything that you can do to the cluster from outside. A world's history is its scenario and
//! its list of actions.
//!
//! # Adding a fault
//!
//! 1. Add the variant here. Check it in `sim/action/check.rs`, and carry it out in
//!    `sim/action/act.rs`. A fault of the network goes into `Network::act` and `Network::heal`
//!    instead. Also list that in `lab/insight/faults.rs`, and in `has_other_faults` of
//!    `web/account/src/cluster/sides.rs`.
//! 2. Add its command to `lab/script/verbs.rs`. If an argument isn't a single word, also parse and
//!    print it in `lab/script/syntax/`.
//! 3. Give it a headline in `web/model/src/present/headline/change.rs`, and a test case in
//!    `web/tests/headline/actions.txt`.
//! 4. Add it to the random faults in `sim/nemesis/mod.rs`, and to the property tests in
//!    `lab/script/tests/any.rs`. The compiler doesn't ask for these two.
//! 5. Offer it to the mouse in `web/model/src/present/menus.rs`, for one link in
//!    `web/src/views/pictures/menus/actions.rs`, or for a disk in `web/src/views/page/disks.rs`.
//!    List it in `docs/commands.md`.

pub(crate) mod act;
pub(crate) mod check;
pub mod error;

use super::{Certificate, ClientId, DiskFile, PacketId, Peer, RIGHT_CLOCK, Replacement, RequestId};
use crate::{
    base::{MachineId, Release, Time},
    etcd::{
        clientv3::load::Load,
        etcdctl::Call,
        raft::{ConfChangeTransition, ConfChangeType},
        server::{ClusterState, Failpoint, ReadMode, Relayed, Request, Rule},
    },
};

/// One action of an outsider.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// A client runs an etcdctl command. The command is one action, with all its requests, whether they're sent one by one or at
    /// once.
    Call { client: ClientId, call: Box<Call> },
    /// A program that's always connected sends a request to its endpoint. For this request, `endpoints` replaces the list of all
    /// members (as `etcdctl --endpoints` does), and `timeout` replaces the scenario's `--command-timeout`.
    Request { client: ClientId, request: Request, endpoints: Vec<MachineId>, timeout: Option<Time> },
    /// A real program sends a message to one member of a live cluster.
    Relay { client: ClientId, request: Request, relayed: Relayed },
    /// A client sends requests at a steady rate for a while.
    Load { client: ClientId, load: Load },
    /// A client cancels a command, or everything that it's waiting for (Ctrl+C). The members are notified.
    Cancel { client: ClientId, command: Option<RequestId> },
    /// A line is typed into a running command that reads its standard input.
    Type { client: ClientId, command: RequestId, line: String },
    /// All clients get this release of etcdctl. With `None` they have the newest one of the members.
    Etcdctl { release: Option<&'static Release> },
    /// The process dies. The disk keeps what was synced.
    Crash { member: MachineId },
    /// The process dies, and `sectors` of the written and unsynced sectors had already reached the disk.
    Tear { member: MachineId, sectors: u64 },
    /// The disk of a machine whose process is down is replaced with an empty one. Depending on `state`, the next start joins the
    /// cluster as the member that's known at the machine's address, or begins a new cluster.
    Wipe { member: MachineId, state: ClusterState },
    /// The process of a new machine starts, to join the cluster that it was added to. It has to be the machine with the next
    /// number.
    Start { member: MachineId },
    /// A member proposes to change several members at once (`ConfChangeV2`), which etcd's server never does. An empty list of
    /// changes leaves a joint configuration.
    ProposeConfChange {
        member: MachineId,
        changes: Vec<(ConfChangeType, MachineId)>,
        transition: ConfChangeTransition,
    },
    /// The process is paused (`SIGSTOP`). It doesn't tick, read or write.
    Pause { member: MachineId },
    /// The process continues (`SIGCONT`).
    Resume { member: MachineId },
    /// All programs of a client are paused. They don't read or write, but their timeouts keep running.
    PauseClient { client: ClientId },
    /// The client's programs continue.
    ResumeClient { client: ClientId },
    /// Packets between a client and the members take longer by `by`, one way, as over a long-distance line.
    SlowClient { client: ClientId, by: Time },
    /// The process starts again from its disk. With another release or other flags, one that's running is asked to stop first.
    Restart { member: MachineId, how: Replacement },
    /// The process is asked to stop (`SIGTERM`). A leader hands over first, and nothing is lost.
    Shutdown { member: MachineId },
    /// Nothing passes from `from` to `to` any more.
    Cut { from: Peer, to: Peer },
    /// A link that was cut works again.
    Mend { from: Peer, to: Peer },
    /// Members only reach others in their own group. Members that aren't named form one more group.
    Partition { groups: Vec<Vec<MachineId>> },
    /// One member is cut off from all other members.
    Isolate { member: MachineId },
    /// All links between members and to clients work again. Holds, loss, duplicates, reordering, slow client links and clock
    /// drift end too.
    Heal,
    /// Packets from `from` to `to` wait until they're released.
    Hold { from: Peer, to: Peer },
    /// Held packets continue.
    Release { from: Peer, to: Peer },
    /// One packet in flight is lost.
    Drop { packet: PacketId },
    /// One packet in flight is delayed by `by`.
    Delay { packet: PacketId, by: Time },
    /// Of 1000 packets between members, this many are lost, on every link.
    Loss { per_mille: u32 },
    /// Of 1000 packets between these two members, this many are lost, in each direction.
    LinkLoss { ends: [MachineId; 2], per_mille: u32 },
    /// Of 1000 packets between members, this many arrive twice.
    Duplicate { per_mille: u32 },
    /// Of 1000 packets between members, this many may overtake others or be overtaken.
    Reorder { per_mille: u32 },
    /// Sets the latency between members, one way.
    Latency { min: Time, max: Time },
    /// Sets the latency between members of different zones, one way. With one zone, the others form a second one.
    ZoneLatency { zones: Vec<Vec<MachineId>>, min: Time, max: Time },
    /// Replaces the certificate of a member or a client.
    Certificate { peer: Peer, certificate: Certificate },
    /// The newest value in a member's database changes. The process must be down.
    Corrupt { member: MachineId },
    /// Sets how long an `fdatasync` of this member takes.
    Fsync { member: MachineId, min: Time, max: Time },
    /// Every `fdatasync` of this member fails from now on. What was written is lost, and the process ends.
    FsyncFails { member: MachineId },
    /// Power fails the next time the member's process reaches this failpoint. `None` cancels that.
    Failpoint { member: MachineId, at: Option<Failpoint> },
    /// This member's disk is full, or has space again. Preallocated space can still be used.
    DiskFull { member: MachineId, full: bool },
    /// A bit of a file flips. The process must be down.
    Flip { member: MachineId, file: DiskFile, offset: u64 },
    /// Sets the speed of a member's clock, in milliseconds per second. The process counts its timeouts in ticks of this clock.
    ClockRate { member: MachineId, per_mille: u32 },
    /// The member starts an election now (`MsgHup`).
    Campaign { member: MachineId },
    /// A safety rule is switched off or on for every member.
    Rule { rule: Rule, on: bool },
    /// Changes how every member serves linearizable reads.
    Reads { mode: ReadMode },
    /// Everything that chance hasn't decided yet is drawn from another seed.
    Reseed { seed: u64 },
}

/// Patterns for all actions on one subject, so that a `match` about another subject doesn't have to list them.
macro_rules! actions {
    (requests) => {
        Action::Call { .. }
            | Action::Relay { .. }
            | Action::Request { .. }
            | Action::Load { .. }
            | Action::Cancel { .. }
            | Action::Type { .. }
            | Action::Etcdctl { .. }
    };
    (starts) => {
        Action::Wipe { .. } | Action::Start { .. } | Action::Restart { .. }
    };
    (raft) => {
        Action::ProposeConfChange { .. }
            | Action::Campaign { .. }
            | Action::Rule { .. }
            | Action::Reads { .. }
    };
    (packets) => {
        Action::Drop { .. } | Action::Delay { .. }
    };
    (links) => {
        Action::Cut { .. }
            | Action::Mend { .. }
            | Action::Partition { .. }
            | Action::Isolate { .. }
            | Action::Heal
            | Action::Hold { .. }
            | Action::Release { .. }
            | Action::Loss { .. }
            | Action::LinkLoss { .. }
            | Action::Duplicate { .. }
            | Action::Reorder { .. }
            | Action::Latency { .. }
            | Action::SlowClient { .. }
            | Action::ZoneLatency { .. }
            | Action::Certificate { .. }
    };
    (disks) => {
        Action::Fsync { .. }
            | Action::FsyncFails { .. }
            | Action::Failpoint { .. }
            | Action::DiskFull { .. }
            | Action::Flip { .. }
            | Action::Corrupt { .. }
    };
}
pub(crate) use actions;

/// The members and clients that something is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reach {
    All,
    One(Peer),
    Two(Peer, Peer),
}

/// What an action means for a member, or for the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Meaning {
    /// This machine's process ends.
    Crash(MachineId),
    /// This machine's process starts again.
    Restart(MachineId),
    /// Something gets worse.
    Fault,
    /// A request, a repair or a setting.
    Other,
}

impl Action {
    /// Starts a member's process again, as it was started before.
    pub fn restart(member: MachineId) -> Action {
        Action::Restart { member, how: Replacement::default() }
    }

    /// What the action means when you look back at a run.
    pub fn meaning(&self) -> Meaning {
        match self {
            Action::Crash { member }
            | Action::Shutdown { member }
            | Action::Tear { member, .. } => Meaning::Crash(*member),
            Action::Restart { member, .. } => Meaning::Restart(*member),
            Action::Loss { per_mille }
            | Action::LinkLoss { per_mille, .. }
            | Action::Duplicate { per_mille }
            | Action::Reorder { per_mille }
                if *per_mille == 0 =>
            {
                Meaning::Other
            }
            Action::ClockRate { per_mille: RIGHT_CLOCK, .. }
            | Action::SlowClient { by: Time(0), .. }
            | Action::Rule { on: true, .. }
            | Action::Certificate { certificate: Certificate::Valid, .. }
            | Action::Failpoint { at: None, .. }
            | Action::DiskFull { full: false, .. } => Meaning::Other,
            Action::Cut { .. }
            | Action::Partition { .. }
            | Action::Isolate { .. }
            | Action::Hold { .. }
            | Action::Loss { .. }
            | Action::LinkLoss { .. }
            | Action::Duplicate { .. }
            | Action::Reorder { .. }
            | Action::Pause { .. }
            | Action::PauseClient { .. }
            | Action::SlowClient { .. }
            | Action::ClockRate { .. }
            | Action::FsyncFails { .. }
            | Action::Failpoint { .. }
            | Action::DiskFull { .. }
            | Action::Flip { .. }
            | Action::Corrupt { .. }
            | Action::Rule { .. }
            | Action::Certificate { .. }
            | actions!(packets) => Meaning::Fault,
            Action::Mend { .. }
            | Action::Heal
            | Action::Release { .. }
            | Action::Resume { .. }
            | Action::ResumeClient { .. }
            | Action::Latency { .. }
            | Action::ZoneLatency { .. }
            | Action::Fsync { .. }
            | Action::Campaign { .. }
            | Action::ProposeConfChange { .. }
            | Action::Reads { .. }
            | Action::Reseed { .. }
            | Action::Wipe { .. }
            | Action::Start { .. }
            | actions!(requests) => Meaning::Other,
        }
    }

    /// The members and clients that the action is about.
    pub fn reach(&self) -> Reach {
        match self {
            Action::Call { client, .. }
            | Action::Relay { client, .. }
            | Action::Request { client, .. }
            | Action::Load { client, .. }
            | Action::Cancel { client, .. }
            | Action::Type { client, .. }
            | Action::PauseClient { client }
            | Action::ResumeClient { client }
            | Action::SlowClient { client, .. } => Reach::One(Peer::Client(*client)),
            Action::Crash { member }
            | Action::Tear { member, .. }
            | Action::Wipe { member, .. }
            | Action::Start { member }
            | Action::Restart { member, .. }
            | Action::Pause { member }
            | Action::Resume { member }
            | Action::Isolate { member }
            | Action::ProposeConfChange { member, .. }
            | Action::Campaign { member }
            | Action::ClockRate { member, .. }
            | Action::Fsync { member, .. }
            | Action::FsyncFails { member }
            | Action::Failpoint { member, .. }
            | Action::DiskFull { member, .. }
            | Action::Corrupt { member }
            | Action::Shutdown { member }
            | Action::Flip { member, .. } => Reach::One(Peer::Member(*member)),
            Action::Certificate { peer, .. } => Reach::One(*peer),
            Action::Cut { from, to }
            | Action::Mend { from, to }
            | Action::Hold { from, to }
            | Action::Release { from, to } => Reach::Two(*from, *to),
            Action::LinkLoss { ends: [a, b], .. } => Reach::Two(Peer::Member(*a), Peer::Member(*b)),
            Action::Partition { .. }
            | Action::Heal
            | Action::Loss { .. }
            | Action::Duplicate { .. }
            | Action::Reorder { .. }
            | Action::Latency { .. }
            | Action::ZoneLatency { .. }
            | Action::Rule { .. }
            | Action::Reads { .. }
            | Action::Reseed { .. }
            | Action::Etcdctl { .. }
            | actions!(packets) => Reach::All,
        }
    }

    /// The client that acts, or that the action affects.
    pub fn client(&self) -> Option<ClientId> {
        pick!(self.reach(), Reach::One(Peer::Client(client)) => client)
    }

    /// Returns true if the member `to` gets nothing more from `from` after this action.
    pub fn silences(&self, from: MachineId, to: MachineId) -> bool {
        match self {
            Action::Crash { member }
            | Action::Tear { member, .. }
            | Action::Wipe { member, .. }
            | Action::Pause { member }
            | Action::Failpoint { member, at: Some(_) }
            | Action::DiskFull { member, full: true }
            | Action::Shutdown { member }
            | Action::FsyncFails { member } => *member == from,
            Action::Restart { member, how } => *member == from && how.changes_setup(),
            Action::Isolate { member } => [from, to].contains(member),
            Action::Cut { from: a, to: b } | Action::Hold { from: a, to: b } => {
                (*a, *b) == (Peer::Member(from), Peer::Member(to))
            }
            Action::Partition { groups } => {
                let group = |id| groups.iter().position(|group| group.contains(&id));
                group(from) != group(to)
            }
            Action::Loss { per_mille } => *per_mille > 0,
            Action::LinkLoss { ends, per_mille } => {
                *per_mille > 0 && ends.contains(&from) && ends.contains(&to)
            }
            Action::Certificate { peer, certificate } => {
                *certificate != Certificate::Valid && [from, to].map(Peer::Member).contains(peer)
            }
            Action::Start { .. }
            | Action::ZoneLatency { .. }
            | Action::Resume { .. }
            | Action::PauseClient { .. }
            | Action::ResumeClient { .. }
            | Action::ClockRate { .. }
            | Action::Mend { .. }
            | Action::Heal
            | Action::Release { .. }
            | Action::Duplicate { .. }
            | Action::Reorder { .. }
            | Action::Latency { .. }
            | Action::SlowClient { .. }
            | Action::Fsync { .. }
            | Action::Failpoint { at: None, .. }
            | Action::DiskFull { full: false, .. }
            | Action::Flip { .. }
            | Action::Corrupt { .. }
            | Action::Reseed { .. }
            | actions!(requests)
            | actions!(raft)
            | actions!(packets) => false,
        }
    }

    /// The client and its request, if a real program sends one.
    pub fn relayed(&self) -> Option<(ClientId, &Request)> {
        pick!(self, Action::Relay { client, request, .. } => (*client, request))
    }

    /// The first request of the action, if a client sends one.
    pub fn request(&self) -> Option<&Request> {
        if let Action::Call { call, .. } = self {
            return Some(&call.request);
        }
        pick!(self, Action::Request { request, .. } | Action::Relay { request, .. } => request)
    }
}
