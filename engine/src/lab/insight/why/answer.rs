//! Questions about what hasn't happened yet, and their answers.
//!
//! The voters that count are those of raft's configuration, joint or not.

use super::{
    entry,
    leader::{self, Standing, is_campaigning, standing},
    lease, read,
    reason::Fact,
    voters::{Half, halves},
    watch,
};
use crate::base::stable_sort::Order;
use crate::{
    base::{Index, MachineId, Name, NodeId, Text},
    etcd::{
        lease::LeaseId,
        raft::tracker::quorum::Joint,
        server::{EtcdServer, Request},
    },
    sim::{ClientId, RequestId, World},
};

/// The questions that can be asked about the present world.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Question {
    /// Why is there no leader?
    Leader,
    /// Why can't this leader commit anything? It reaches no quorum, and no other member leads.
    Quorum { leader: MachineId },
    /// Why does this member ask for votes although there is a leader?
    Follows { member: MachineId },
    /// Why is this entry of this leader not committed?
    Entry { leader: MachineId, index: Index },
    /// Why does this client's read wait?
    Read { client: ClientId, id: RequestId, request: Request },
    /// Why does this watch get no events? `id` is the request whose stream carries the watch, and `number` is its number there.
    Watch { client: ClientId, id: RequestId, number: u64, keys: String },
    /// Why does this lease still exist?
    Lease(LeaseId),
    /// Why did the last transaction take its "else" branch? Has what was compared, and what was found. It's about the past:
    /// see [`txn`](crate::lab::insight::txn).
    Txn { compare: String, found: Text },
}

/// The answer to a question.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Answer {
    /// The members that are needed, with `true` for those that are there already.
    pub tally: Vec<(Name, bool)>,
    /// True if the tally counts running members, and enough of them are needed to elect a leader.
    pub of_running: bool,
    pub halves: Vec<Half>,
    /// The facts, the most important first.
    pub facts: Vec<Fact>,
}

/// Returns everything that can be asked now, the most pressing first.
pub fn questions(world: &World) -> Vec<Question> {
    let reads = world.clients().flat_map(|client| {
        let reads = client.requests.values().filter(|waiting| is_linearizable(&waiting.request));
        reads.map(|waiting| Question::Read {
            client: client.id,
            id: waiting.id,
            request: waiting.request.clone(),
        })
    });
    let mut all: Vec<Question> = reads.collect();
    // a leader that reaches no quorum doesn't count
    let leads = |server: &EtcdServer| {
        server.is_leader() && entry::lonely(world, &server.raft().raft).is_none()
    };
    if world.servers().any(leads) {
        let alone = world.servers_by_machine().filter(|(_, it)| is_campaigning(&it.raft().raft));
        all.extend(alone.map(|(member, _)| Question::Follows { member }));
    } else {
        all.push(world.leader().map_or(Question::Leader, |leader| Question::Quorum { leader }));
    }
    for (leader, server) in world.servers_by_machine().filter(|(_, server)| server.is_leader()) {
        let log = &server.raft().raft.raft_log;
        let open = log.committed + 1..=log.last_index();
        all.extend(open.take(ENTRIES).map(|index| Question::Entry { leader, index }));
    }
    // these aren't overdue, but a user who waits for them may wonder
    all.extend(watch::questions(world).take(ENTRIES));
    all.extend(lease::questions(world).take(ENTRIES));
    all
}

/// Answers a question from everything that an observer sees.
pub fn answer(world: &World, question: &Question) -> Answer {
    let server = |id: &MachineId| world.server_at(*id);
    match question {
        Question::Leader => leader::no_leader(world),
        Question::Quorum { leader } => {
            server(leader).map(|at| entry::unreached(world, at)).unwrap_or_default()
        }
        Question::Follows { member } => {
            pick!(standing(world, *member), Standing::Waits { answer, .. } => answer)
                .unwrap_or_default()
        }
        Question::Entry { leader, index } => {
            server(leader).map(|at| entry::uncommitted(world, at, *index)).unwrap_or_default()
        }
        Question::Watch { client, id, number, .. } => watch::hears(world, *client, *id, *number),
        Question::Lease(id) => lease::lives(world, *id),
        Question::Txn { compare, found } => {
            Answer::of(Fact::CompareFailed { compare: compare.clone(), found: found.clone() })
        }
        Question::Read { client, id, .. } => {
            world.client(*client).map(|client| read::waits(world, client, *id)).unwrap_or_default()
        }
    }
}

impl Answer {
    /// Returns an answer that consists of one fact.
    pub(super) fn of(fact: Fact) -> Answer {
        Answer { facts: vec![fact], ..Answer::default() }
    }

    /// Returns an answer with only a tally.
    pub(super) fn with_tally(
        world: &World,
        voters: &Joint,
        has: impl Fn(NodeId) -> bool,
    ) -> Answer {
        let all = voters.ids();
        let tally = all.ids().iter().map(|id| (world.name(*id), has(*id)));
        let mut tally: Vec<(Name, bool)> = tally.collect();
        tally.order();
        Answer { tally, halves: halves(voters, has), ..Answer::default() }
    }

    /// Takes the tally of the answer to a question that this one leads to, and adds its facts.
    pub(super) fn continue_with(&mut self, next: Answer) {
        (self.tally, self.halves) = (next.tally, next.halves);
        self.facts.extend(next.facts);
    }

    /// Returns how many more members are needed at least.
    pub fn short(&self) -> usize {
        self.halves.iter().map(|half| half.short()).max().unwrap_or_default()
    }

    /// Returns the members that are needed but not there.
    pub fn missing(&self) -> Vec<NodeId> {
        self.tally.iter().filter(|(_, has)| !has).map(|(name, _)| name.id).collect()
    }
}

/// Returns true if the request is a read that must not be stale, which is etcd's default.
pub fn is_linearizable(request: &Request) -> bool {
    matches!(request, Request::Range(range) if !range.serializable)
}

/// The number of entries per leader, of watches, and of leases that can be asked about.
const ENTRIES: usize = 3;
