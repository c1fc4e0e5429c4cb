//! A command as data. Lines of the terminal, of goldens, of lessons and of share texts all become commands.

use super::{Clause, MemberAction, WhatIf, Who, commands::logs::Logs, member_action};
use crate::{
    base::{Index, MachineId, Text, Time},
    etcd::{
        etcdctl::Call,
        server::{MemberAddRequest, Request, peer_url},
    },
    sim::{Action, ClientId, Load, MomentId, Peer, Scenario, World},
};

/// One line of the command language.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// `cluster 5 --seed 7`: starts a new world.
    Cluster(Scenario),
    /// `put a 1`, `c2: get a`: a command of etcdctl.
    Call { client: ClientId, call: Box<Call> },
    /// `load 50/s put --for=10s`
    Load { client: ClientId, load: Load },
    /// `cut n1 n2`, `hold n1 -> n2`: an action on a link.
    Link { action: LinkAction, from: Peer, to: Peer, both: bool },
    /// `crash leader`, `restart all`: an action on the members that the word stands for.
    Member { action: MemberAction, who: Who },
    /// Any other action, but never an etcdctl command or an action on a link.
    Act(Action),
    /// `run 500ms`
    Run(Time),
    /// `run until leader`
    RunUntil { goal: Goal, limit: Time },
    /// `pause when leader n3`: while you're watching time pass, it stops whenever this clause begins to hold. `None`
    /// means never.
    PauseWhen(Option<Clause>),
    /// `step 3`
    Step(u32),
    /// `seek 120`
    SeekMoment(MomentId),
    /// `seek 1200ms`
    SeekTime(Time),
    /// `status`
    Status,
    /// `log n1`
    Log(MachineId),
    /// `metrics n1`, `metrics n1 fsync`: without a text to search for, the buckets of histograms are left out.
    Metrics(MachineId, Option<String>),
    /// `alerts`
    Alerts,
    /// `wal n1`
    Wal { member: MachineId, dump: bool },
    /// `export n1 --for=3.4`: the files of a member's data directory, which the page saves. If `older` is true, an
    /// older server can start from them.
    Export { member: MachineId, older: bool },
    /// `journal n1 --level=warn`: what a member would have logged.
    Logs(Logs),
    /// `expect leader n3`: checks whether a clause holds.
    Expect(Clause),
    /// `why`, `why entry 5`: what hasn't happened yet, and why.
    Why(Why),
    /// `path`: the steps of a request, of events or of a lease's end.
    Path(Which),
    /// `jobs`: the commands that are still running, with their output.
    Jobs(Option<ClientId>),
    /// `branches`, `compare 2`, `odds leader n1` and the other questions about what could have happened.
    WhatIf(WhatIf),
    /// `help`, `help put`
    Help(Option<String>),
    /// `etcdctl help`, `put -h`, `member`: etcdctl's usage of the command that these words name.
    Usage(Vec<String>),
    /// `version`, `etcdutl version`, `options`: the program describes itself.
    About(&'static str),
}

/// A question that `why` answers about the current world.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Why {
    /// `why`: everything that is pending.
    Pending,
    /// `why no-leader`
    NoLeader,
    /// `why n2 not-leader`
    NotLeader(MachineId),
    /// `why entry 5`, `why entry 5 n1`: why an entry isn't committed, at the leader or at a member that believes it's
    /// the leader.
    Entry { index: Index, leader: Option<MachineId> },
    /// `why read`, `why read c2`: why a client's reads are waiting.
    Read(ClientId),
    /// `why txn`: why the last transaction took one branch and not the other.
    Txn,
}

/// What `path` follows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Which {
    /// `path`: the last request.
    Newest,
    /// `path c2`: the last request of a client.
    Of(ClientId),
    /// `path 120`: what began at this moment.
    SentAt(MomentId),
    /// `path events`: the last events that watchers received.
    Events,
    /// `path lease`: the last lease that expired.
    Lease,
}

/// An action on a link.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LinkAction {
    Cut,
    Mend,
    Hold,
    Release,
}

impl LinkAction {
    /// All actions.
    pub(crate) const ALL: [LinkAction; 4] =
        [LinkAction::Cut, LinkAction::Mend, LinkAction::Hold, LinkAction::Release];

    /// Returns the action's name.
    pub(crate) fn name(self) -> &'static str {
        ["cut", "mend", "hold", "release"][self as usize]
    }

    /// Returns the action for one direction.
    pub(crate) fn action(self, from: Peer, to: Peer) -> Action {
        match self {
            LinkAction::Cut => Action::Cut { from, to },
            LinkAction::Mend => Action::Mend { from, to },
            LinkAction::Hold => Action::Hold { from, to },
            LinkAction::Release => Action::Release { from, to },
        }
    }
}

/// What `run until` waits for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Goal {
    /// A member is the leader, and a quorum follows it.
    Leader,
    /// No client is waiting for an answer, and every running member has applied all committed entries.
    Idle,
    /// The highest commit index in the cluster grows.
    Commit,
    /// A decision with this name is made, by this member if one is given.
    Trace { name: String, member: Option<MachineId> },
    /// A clause holds, as in `run until commit >= 9 on n2`.
    Holds(Clause),
}

impl Goal {
    /// The goals that aren't decisions, with their names.
    pub(crate) const NAMED: [(&'static str, Goal); 3] =
        [("leader", Goal::Leader), ("idle", Goal::Idle), ("commit", Goal::Commit)];

    /// How long `run until` waits by default.
    pub(crate) const LIMIT: Time = Time::from_ms(60_000);
}

/// The client behind the terminal.
pub const TERMINAL: ClientId = 1;

impl Command {
    /// Returns the command that sends this request from the terminal's client, with etcdctl's defaults.
    pub fn send(request: Request) -> Command {
        Command::Call { client: TERMINAL, call: Box::new(Call::new(request)) }
    }

    /// Returns the command that adds a new member.
    pub fn add_member(id: MachineId, is_learner: bool) -> Command {
        let peer_urls = vec![peer_url(id)];
        Command::send(Request::MemberAdd(MemberAddRequest { peer_urls, is_learner }))
    }

    /// Returns the command for an action on both directions of a link.
    pub fn link(action: LinkAction, from: Peer, to: Peer) -> Command {
        Command::Link { action, from, to, both: true }
    }

    /// Returns true if the command acts on the world, other than by letting time pass.
    pub fn is_action(&self) -> bool {
        matches!(
            self,
            Command::Call { .. }
                | Command::Load { .. }
                | Command::Link { .. }
                | Command::Member { .. }
                | Command::Act(_)
        )
    }

    /// Returns the command's actions in this world, where `crash leader` means a certain member.
    ///
    /// # Errors
    /// The command names no member there.
    pub fn actions_in(&self, world: &World) -> Result<Vec<Action>, Text> {
        if let Command::Member { action, who } = self {
            return member_action::actions(world, *action, *who);
        }
        if let Command::Act(Action::Start { member }) = self {
            return Ok(vec![member_action::again(world, MemberAction::Start, *member)]);
        }
        Ok(self.actions().into_iter().map(|it| world.without_own_directory(it)).collect())
    }

    /// Returns the command's actions. There are none if the command changes nothing or only lets time pass. There are
    /// also none for commands such as `crash leader`: see [`Command::actions_in`].
    pub fn actions(&self) -> Vec<Action> {
        match self {
            Command::Call { client, call } => {
                vec![Action::Call { client: *client, call: call.clone() }]
            }
            Command::Load { client, load } => vec![Action::Load { client: *client, load: *load }],
            Command::Link { action, from, to, both } => {
                let back = both.then(|| action.action(*to, *from));
                [action.action(*from, *to)].into_iter().chain(back).collect()
            }
            Command::Act(action) => vec![action.clone()],
            Command::Cluster(_)
            | Command::Member { .. }
            | Command::Run(_)
            | Command::RunUntil { .. }
            | Command::PauseWhen(_)
            | Command::Step(_)
            | Command::SeekMoment(_)
            | Command::SeekTime(_)
            | Command::Status
            | Command::Log(_)
            | Command::Metrics(..)
            | Command::Alerts
            | Command::Wal { .. }
            | Command::Export { .. }
            | Command::Logs(_)
            | Command::Expect(_)
            | Command::Why(_)
            | Command::Path(_)
            | Command::Jobs(_)
            | Command::WhatIf(_)
            | Command::Help(_)
            | Command::Usage(_)
            | Command::About(_) => Vec::new(),
        }
    }
}

impl From<&Action> for Command {
    #[expect(clippy::wildcard_enum_match_arm, reason = "`Command::Act` can hold every action")]
    fn from(action: &Action) -> Command {
        let link = |action, from: &Peer, to: &Peer| Command::Link {
            action,
            from: *from,
            to: *to,
            both: false,
        };
        match action {
            Action::Call { client, call } => Command::Call { client: *client, call: call.clone() },
            Action::Load { client, load } => Command::Load { client: *client, load: *load },
            Action::Cut { from, to } => link(LinkAction::Cut, from, to),
            Action::Mend { from, to } => link(LinkAction::Mend, from, to),
            Action::Hold { from, to } => link(LinkAction::Hold, from, to),
            Action::Release { from, to } => link(LinkAction::Release, from, to),
            other => Command::Act(other.clone()),
        }
    }
}
