//! Actions on a member, with the words that people try for them: `kill n1`, `crash leader`, `restart all`.

use super::{
    Command, LinkAction, ParseError, TERMINAL,
    clause::goal,
    syntax::{
        parse::{Args, MEMBER},
        value::{client, lookup, number, peer},
    },
    verbs::SHARE,
};
use crate::{
    base::{MachineId, Text, quote::go},
    etcd::{
        etcdctl::{Call, Flag, Takes, Wrong, flag, node},
        server::ClusterState,
    },
    sim::{Action, ClientId, Machine, Peer, World},
};
use std::fmt;

const PEER: &str = "PEER";

/// An action on one member, or the same action on several.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MemberAction {
    Crash,
    Shutdown,
    Wipe(ClusterState),
    Restart,
    Start,
    Pause,
    Resume,
    Isolate,
    Campaign,
}

/// The members that an action is for if it doesn't name one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Who {
    /// The current leader.
    Leader,
    /// All members for which the action makes sense at the moment.
    All,
    /// Only for `isolate`: the links between this client and every member.
    Client(ClientId),
}

impl MemberAction {
    /// All actions with their names.
    pub(crate) const NAMED: [(&'static str, MemberAction); 11] = [
        ("crash", MemberAction::Crash),
        ("shutdown", MemberAction::Shutdown),
        ("wipe", MemberAction::Wipe(ClusterState::Existing)),
        ("restart", MemberAction::Restart),
        ("start", MemberAction::Start),
        ("pause", MemberAction::Pause),
        ("resume", MemberAction::Resume),
        ("isolate", MemberAction::Isolate),
        ("campaign", MemberAction::Campaign),
        // other words that people try
        ("kill", MemberAction::Crash),
        ("stop", MemberAction::Crash),
    ];

    /// Returns the action with this name.
    pub(crate) fn named(name: &str) -> Option<MemberAction> {
        lookup(&MemberAction::NAMED, name)
    }

    /// Returns the action's own name.
    pub(crate) fn name(self) -> &'static str {
        let same =
            |action: &MemberAction| std::mem::discriminant(action) == std::mem::discriminant(&self);
        MemberAction::NAMED.iter().find(|(_, action)| same(action)).map_or("", |(name, _)| name)
    }

    /// Returns the action on this member.
    pub(crate) fn action(self, member: MachineId) -> Action {
        match self {
            MemberAction::Crash => Action::Crash { member },
            MemberAction::Shutdown => Action::Shutdown { member },
            MemberAction::Wipe(state) => Action::Wipe { member, state },
            MemberAction::Restart => Action::restart(member),
            MemberAction::Start => Action::Start { member },
            MemberAction::Pause => Action::Pause { member },
            MemberAction::Resume => Action::Resume { member },
            MemberAction::Isolate => Action::Isolate { member },
            MemberAction::Campaign => Action::Campaign { member },
        }
    }

    fn makes_sense(self, machine: &Machine) -> bool {
        match self {
            MemberAction::Crash | MemberAction::Isolate => machine.is_up(),
            MemberAction::Wipe(_) | MemberAction::Restart | MemberAction::Start => !machine.is_up(),
            MemberAction::Pause | MemberAction::Campaign | MemberAction::Shutdown => {
                machine.is_up() && !machine.is_paused()
            }
            MemberAction::Resume => machine.is_paused(),
        }
    }
}

impl Who {
    /// The words that can be written in place of a member.
    pub(crate) const NAMED: [(&'static str, Who); 2] = [("leader", Who::Leader), ("all", Who::All)];

    /// Returns the value that this word stands for.
    pub(crate) fn named(name: &str) -> Option<Who> {
        lookup(&Who::NAMED, name)
    }
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Who::Leader => f.write_str("leader"),
            Who::All => f.write_str("all"),
            Who::Client(client) => write!(f, "c{client}"),
        }
    }
}

/// Returns the command for an action and the word after it.
pub(crate) fn command(action: MemberAction, text: &str) -> Result<Command, Wrong> {
    let who = match (action, client(text)) {
        (MemberAction::Pause, Ok(client)) => {
            return Ok(Command::Act(Action::PauseClient { client }));
        }
        (MemberAction::Resume, Ok(client)) => {
            return Ok(Command::Act(Action::ResumeClient { client }));
        }
        (MemberAction::Isolate, Ok(client)) => Some(Who::Client(client)),
        _ => Who::named(text),
    };
    match who {
        Some(who) => Ok(Command::Member { action, who }),
        None => node(text).map(|member| Command::Act(action.action(member))),
    }
}

/// The flags of `wipe`.
pub(crate) const WIPE: &[Flag] = &[flag("state", Takes::OneOf(&ClusterState::NAMES))];

fn cluster_state(text: &str) -> Result<ClusterState, Wrong> {
    ClusterState::named(text).ok_or_else(|| {
        let message = text!("there's no cluster state called {}", go(text.as_bytes()));
        (message, text!("write new or existing, as with --initial-cluster-state"))
    })
}

impl Args<'_> {
    /// `wipe n1`, `wipe n1 --state=new`
    pub(super) fn wipe(&mut self) -> Result<Command, ParseError> {
        let words = self.words(WIPE)?;
        let state = self.flag(&words, "state", cluster_state)?.unwrap_or(ClusterState::Existing);
        self.at_most(1, &words)?;
        let (at, member) = words.words.first().ok_or_else(|| self.missing(MEMBER))?;
        self.read(*at, member, |text| command(MemberAction::Wipe(state), text))
    }

    /// `request c2 put a 1`: sends the request of an etcdctl command, without the flags that say how etcdctl prints
    /// the answer.
    pub(super) fn request(&mut self) -> Result<Command, ParseError> {
        let client = self.take("CLIENT", client)?;
        if self.text() == "load" {
            let load = self.load(client)?.actions().into_iter().next();
            return load.map(Command::Act).ok_or_else(|| self.missing("RATE"));
        }
        let command = self.call(client)?;
        let Command::Call { call, .. } = command else { return Ok(command) };
        if call.task.is_some() || call.credentials.is_some() {
            let verb = call.request.command();
            let message = text!("{} makes more than one request", verb);
            let remedy = text!("run it as a command of the client: c{}: {} …", client, verb);
            return Err(self.refuse(message, remedy));
        }
        let Call { request, endpoints, timeout, .. } = *call;
        Ok(Command::Act(Action::Request { client, request, endpoints, timeout }))
    }

    /// `n1 n2 | n3`
    pub(super) fn groups(&mut self) -> Result<Vec<Vec<MachineId>>, ParseError> {
        let mut groups = vec![Vec::new()];
        while !self.is_done() {
            if self.skip("|") {
                groups.push(Vec::new());
                continue;
            }
            let member = self.take(MEMBER, node)?;
            if groups.iter().any(|group| group.contains(&member)) {
                self.at -= 1;
                let remedy = text!("a member can only be in one group");
                return Err(self.wrong((text!("{} appears twice", member), remedy)));
            }
            groups.last_mut().into_iter().for_each(|group| group.push(member));
        }
        if groups.iter().any(|group| group.is_empty()) {
            let remedy = text!("write partition n1 n2 | n3 n4 n5");
            return Err(self.refuse(text!("one group has no members"), remedy));
        }
        Ok(groups)
    }

    /// `latency 10ms`, `latency n1 n2 30ms 40ms`, `latency n1 n2 | n3 30ms`, `latency n3 30ms`
    pub(super) fn latency(&mut self) -> Result<Action, ParseError> {
        let mut zones: Vec<Vec<MachineId>> = vec![Vec::new()];
        loop {
            match (node(&self.text()), zones.last_mut()) {
                (Ok(member), Some(zone)) => zone.push(member),
                _ if self.text() == "|" => zones.push(Vec::new()),
                _ => break,
            }
            self.at += 1;
        }
        let (min, max) = self.spans()?;
        if let [pair] = &zones[..]
            && pair.len() == 2
        {
            zones = pair.iter().map(|member| vec![*member]).collect();
        }
        zones.retain(|zone| !zone.is_empty());
        Ok(if zones.is_empty() {
            Action::Latency { min, max }
        } else {
            Action::ZoneLatency { zones, min, max }
        })
    }

    /// `10%`, `n1 n2 10%`
    pub(super) fn loss(&mut self) -> Result<Action, ParseError> {
        if !self.text().starts_with('n') {
            return Ok(Action::Loss { per_mille: self.argument(&SHARE)? });
        }
        let ends = [self.take(MEMBER, node)?, self.take(MEMBER, node)?];
        Ok(Action::LinkLoss { ends, per_mille: self.argument(&SHARE)? })
    }

    /// `n1 -> n2`
    pub(super) fn link(&mut self, action: LinkAction) -> Result<Command, ParseError> {
        let from = self.take(PEER, peer)?;
        let one_way = self.skip("->");
        if !one_way {
            self.skip("<->");
        }
        let to = self.take(PEER, peer)?;
        let clients = matches!((from, to), (Peer::Client(_), Peer::Client(_)));
        if from == to || clients {
            self.at -= 1;
            let message = text!("there's no such link");
            let remedy = text!("a link connects two members, or a client and a member");
            return Err(self.wrong((message, remedy)));
        }
        Ok(Command::Link { action, from, to, both: !one_way })
    }

    /// `cancel`, `cancel c2`, `cancel c2 5`
    pub(super) fn cancel(&mut self) -> Result<Command, ParseError> {
        let client = self.optional(client)?.unwrap_or(TERMINAL);
        let command = self.optional(number)?;
        Ok(Command::Act(Action::Cancel { client, command }))
    }
}

/// Returns the actions that `crash leader` or `restart all` stands for in this world, or an error if there is no such
/// member.
pub(crate) fn actions(world: &World, action: MemberAction, who: Who) -> Result<Vec<Action>, Text> {
    let members: Vec<MachineId> = match who {
        Who::Leader => goal::leader(world).or(world.leader()).into_iter().collect(),
        Who::Client(client) => {
            let link = |it: &Machine| {
                Command::link(LinkAction::Cut, Peer::Client(client), Peer::Member(it.id))
            };
            return Ok(world.machines().flat_map(|machine| link(machine).actions()).collect());
        }
        Who::All => {
            let members = world.serving_machines().filter(|it| !world.was_removed(it));
            members.filter(|it| action.makes_sense(it)).map(|it| it.id).collect()
        }
    };
    match (who, members.is_empty()) {
        (Who::Leader, true) => Err(text!("there's no leader right now: `why no-leader`")),
        (Who::All, true) => Err(text!("there's no member to {} right now", action.name())),
        _ => Ok(members.into_iter().map(|member| again(world, action, member)).collect()),
    }
}

/// Returns the action on this member. If a member is started whose machine has run before, that's a restart.
pub(crate) fn again(world: &World, action: MemberAction, member: MachineId) -> Action {
    let was_there = world.machine(member).is_some_and(|machine| !machine.is_up());
    let is_restart = action == MemberAction::Start && was_there;
    if is_restart { Action::restart(member) } else { action.action(member) }
}
