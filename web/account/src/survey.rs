//! Questions about a run that both the state and the pictures ask. What “reaches” and “a majority”
//! mean is defined here, for the whole page.

use engine::{
    base::{Bytes, Index, MachineId, NodeId, Time},
    etcd::{
        etcdctl::watching::One,
        lease::LeaseId,
        mvcc::{KeyIndex, Revision, Store},
        raft::tracker::quorum::{Joint, VoteResult},
        server::{EtcdServer, Request},
        snap,
    },
    sim::{
        Client, ClientId, Machine, Outstanding, Peer, World,
        timeline::{Act, Timeline},
    },
};

/// Returns the members that are running.
pub fn servers(world: &World) -> impl Iterator<Item = &EtcdServer> {
    world.machines().filter_map(|machine| machine.server.as_ref())
}

/// Returns the running member with the highest revision.
pub fn foremost(world: &World) -> Option<&EtcdServer> {
    servers(world).max_by_key(|server| server.store().revision())
}

/// Does the same among those that share a member's history.
pub fn foremost_peer(world: &World, member: MachineId) -> Option<&EtcdServer> {
    let peers = world.machines().filter(|it| world.is_same_history(it.id, member));
    peers.filter_map(|it| it.server.as_ref()).max_by_key(|server| server.store().revision())
}

/// Returns the cluster in which a machine counts, named by its first running machine. If nothing of
/// its own cluster runs, that's one which waits for it or has removed it.
pub fn cluster_of(world: &World, id: MachineId) -> Option<MachineId> {
    let running = || world.machines().filter(|it| it.is_up()).map(|it| it.id);
    let knows_it = |server: &EtcdServer| {
        let cluster = server.cluster();
        cluster.is_removed(world.member_at(id))
            || cluster.members().any(|member| member.machine() == Some(id))
    };
    running()
        .find(|other| world.is_same_cluster(*other, id))
        .or_else(|| running().find(|other| world.most_applied(*other).is_some_and(knows_it)))
}

/// Returns the member that has the newest configuration of that cluster.
pub fn best_informed(world: &World, id: MachineId) -> Option<&EtcdServer> {
    world.most_applied(cluster_of(world, id)?)
}

/// Returns true if a machine's member was removed from that cluster.
pub fn is_removed(world: &World, id: MachineId) -> bool {
    best_informed(world, id).is_some_and(|it| it.cluster().is_removed(world.member_at(id)))
        || world.machine(id).is_some_and(|machine| world.was_removed(machine))
}

/// Returns true if a machine's process is up and isn't frozen.
pub fn runs(machine: &Machine) -> bool {
    machine.is_up() && !machine.is_paused()
}

/// Returns true if a member runs and votes. Only such a member can campaign, or take a write.
pub fn is_running_voter(world: &World, id: MachineId) -> bool {
    let Some(machine) = world.machine(id).filter(|it| runs(it)) else { return false };
    let is_learner = |server: &EtcdServer| server.cluster().is_learner(machine.member());
    !is_removed(world, id) && !best_informed(world, id).is_some_and(is_learner)
}

/// Ten times the usual. The others commit without such a member, and no election timer runs out.
pub const SLOW_FSYNC: Time = Time::from_ms(100);

pub fn has_slow_disk(machine: &Machine) -> bool {
    machine.fsync.is_some_and(|(least, _)| least >= SLOW_FSYNC)
}

/// Returns true if messages pass a link in this direction.
pub fn is_open(world: &World, from: Peer, to: Peer) -> bool {
    let network = world.network();
    let loses_all = network.loss(from, to) >= 1000;
    from == to || !(network.is_cut(from, to) || network.is_held(from, to) || loses_all)
}

/// Returns true if all links of a client are cut.
pub fn is_isolated(world: &World, client: ClientId) -> bool {
    let (network, client) = (world.network(), Peer::Client(client));
    world
        .machine_ids()
        .map(Peer::Member)
        .all(|it| network.is_cut(client, it) && network.is_cut(it, client))
}

/// Returns true if a member gets the messages of another one.
pub fn hears(world: &World, member: &Machine, sender: &Machine) -> bool {
    runs(member) && runs(sender) && is_open(world, Peer::Member(sender.id), Peer::Member(member.id))
}

/// Returns true if a member can ask another one and get its answer. If it runs, it reaches itself.
pub fn reaches(world: &World, member: &Machine, other: &Machine) -> bool {
    hears(world, member, other) && hears(world, other, member)
}

pub fn reaches_majority(world: &World, member: &Machine) -> bool {
    is_majority(world, member.id, |other| reaches(world, member, other))
}

/// Returns true if only heartbeats are to be expected: every running member follows one leader and
/// reaches it without losses, and no client, lease or disk is waiting for anything.
pub fn is_at_rest(world: &World) -> bool {
    let Some(leader) = world.leader().and_then(|id| world.machine(id)) else { return false };
    let follows = |machine: &Machine| {
        let Some(server) = &machine.server else { return true };
        server.leader() == Some(leader.member())
            && server.lessor().is_empty()
            && machine.serves()
            && machine.keeps_time()
            && !has_slow_disk(machine)
            && reaches(world, machine, leader)
    };
    let is_idle =
        |client: &Client| client.requests.is_empty() && client.commands().next().is_none();
    !world.network().is_lossy()
        && world.machines().all(follows)
        && world.clients().all(is_idle)
        && reaches_majority(world, leader)
}

/// Returns the size of a majority, for showing it. A joint configuration has one for each half.
pub fn quorum_size(voters: usize) -> usize {
    voters / 2 + 1
}

/// Returns true if the voters that count are a majority, of both halves if there are two.
pub fn is_quorum(voters: &Joint, counts: impl Fn(NodeId) -> bool) -> bool {
    voters.vote_result(|voter| Some(counts(voter))) == VoteResult::Won
}

/// Returns true if the machines that count are a majority of a member's cluster.
pub fn is_majority(world: &World, member: MachineId, counts: impl Fn(&Machine) -> bool) -> bool {
    let Some(server) = world.most_applied(member) else { return false };
    let peers = || world.machines().filter(|it| world.is_same_cluster(it.id, member));
    let voters = &server.raft().raft.tracker.config.voters;
    is_quorum(voters, |voter| peers().any(|it| it.member() == voter && counts(it)))
}

/// Returns true if the network has several sides, and a member's side has no majority even if all there run.
pub fn is_cut_off(world: &World, sides: &[Vec<MachineId>], member: MachineId) -> bool {
    let own = sides.iter().find(|side| sides.len() > 1 && side.contains(&member));
    own.is_some_and(|side| !is_majority(world, member, |other| side.contains(&other.id)))
}

/// Returns true unless a restore or `--force-new-cluster` has given an index a second meaning.
pub fn has_one_history(world: &World) -> bool {
    world.begun() == 0 && world.machine_ids().all(|id| world.is_same_history(id, MachineId(1)))
}

/// Returns the revision that the applied entry at an index has made, in a member's history.
pub fn revision_of(timeline: &Timeline, member: MachineId, index: Index) -> Option<i64> {
    if has_one_history(timeline.world()) {
        return timeline.revision_of(index);
    }

    let server = foremost_peer(timeline.world(), member)?;
    let mut recent = (1..=server.store().revision()).rev().take(RECENT_REVISIONS);
    recent.find(|revision| server.index_of_revision(*revision) == Some(index))
}

/// Returns true if requests need a user.
pub fn needs_login(world: &World) -> bool {
    servers(world).any(|server| server.auth_store().is_enabled())
}

/// Returns the actions of all branches.
pub fn all_acts(timeline: &Timeline) -> impl Iterator<Item = &Act> {
    (0..timeline.branches().len()).flat_map(|branch| timeline.own_acts(branch))
}

/// Returns true if any branch has messages of real programs, which may contain secrets.
pub fn has_real_messages(timeline: &Timeline) -> bool {
    all_acts(timeline).any(|act| act.action.relayed().is_some())
}

/// Returns true if nothing of a run may get into the browser's storage.
pub fn is_private(timeline: &Timeline) -> bool {
    timeline.has_files() || has_real_messages(timeline)
}

/// Returns the last actions up to the playhead, the newest first.
pub fn recent_acts(timeline: &Timeline) -> impl Iterator<Item = &Act> + Clone {
    let acts = timeline.acts();
    acts[..acts.partition_point(|act| act.moment <= timeline.cursor())]
        .iter()
        .rev()
        .take(RECENT_ACTS)
}

/// Returns the client that keeps a lease alive, with its stream.
pub fn renewer(world: &World, lease: LeaseId) -> Option<(&Client, &Outstanding)> {
    let renews = |open: &&Outstanding| matches!(&open.request, Request::LeaseKeepAlive(it) if it.id == lease);
    world.clients().find_map(|client| Some((client, client.requests.values().find(renews)?)))
}

/// Returns a stream's watch if the stream was opened more than once, and knows where to continue.
/// A watch with `--rev` knows that even before its first connection.
pub fn resumed_watch(open: &Outstanding) -> Option<&One> {
    if open.attempts <= 1 {
        return None;
    }
    open.stream.watches().iter().find(|watch| watch.heard.is_some())
}

/// Returns a client that doesn't exist yet. A program that has one to itself can be paused alone.
pub fn new_client(world: &World) -> ClientId {
    world.clients().map(|client| client.id).fold(1, ClientId::max) + 1
}

/// Every picture asks, so older actions and revisions aren't looked at.
const RECENT_ACTS: usize = 50;
const RECENT_REVISIONS: usize = 200;

/// Returns true if every packet between two members takes longer than on a usual link.
pub fn is_slow(world: &World, a: MachineId, b: MachineId) -> bool {
    let network = world.network();
    network.latency_between(a, b).0 > network.latency.1
}

/// Returns the revision of a key's value, if it has one.
pub fn last_put(store: &Store, key: &[u8]) -> Option<Revision> {
    store.key_index(key).filter(|index| index.is_live()).map(KeyIndex::modified)
}

/// Returns true if a copy of the world may run ahead. It would repeat a snapshot or a defrag.
pub fn can_run_twice(world: &World) -> bool {
    largest_database(world) < TOO_LARGE_TO_REPEAT
}

/// Returns the size of the largest database file, in bytes.
pub fn largest_database(world: &World) -> u64 {
    world.machines().map(|machine| machine.disk.written(snap::DB)).max().unwrap_or(0)
}

const TOO_LARGE_TO_REPEAT: u64 = 4 << 20;

/// Returns a leader that can commit.
pub fn leader(world: &World) -> Option<&Machine> {
    world.running_clusters().into_iter().find_map(|cluster| {
        let leaders = cluster.into_iter().filter_map(|id| {
            let server = world.machine(id)?.server.as_ref()?;
            server.is_leader().then_some((server.term(), id))
        });
        let (_, newest) = leaders.max()?;
        world.machine(newest).filter(|machine| reaches_majority(world, machine))
    })
}

/// Returns true for the requests that a member's map can show from start to end.
pub fn has_story(request: &Request) -> bool {
    use Request::{Compact, DeleteRange, LeaseGrant, LeaseRevoke, Put, Range, Txn};
    matches!(
        request,
        Put(_) | Range(_) | DeleteRange(_) | Txn(_) | Compact(_) | LeaseGrant(_) | LeaseRevoke(_)
    )
}

/// Returns the key of a request that is about a single one.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other request may be about any key")]
pub fn key_of(request: &Request) -> Option<Bytes> {
    match request {
        Request::Put(put) => Some(put.key.clone()),
        Request::Range(range) if range.range_end.is_empty() => Some(range.key.clone()),
        Request::DeleteRange(del) if del.range_end.is_empty() => Some(del.key.clone()),
        Request::Txn(txn)
            if let [only] = &txn.compare[..]
                && only.range_end.is_empty() =>
        {
            Some(only.key.clone())
        }
        _ => None,
    }
}

/// Returns the member whose store stands for the cluster's: the leader, unless another one is ahead.
pub fn shown_member(world: &World) -> Option<(&Machine, &EtcdServer)> {
    let servers = world.machines().filter_map(|it| Some((it, it.server.as_ref()?)));
    servers.max_by_key(|(_, it)| (it.store().revision(), it.term(), it.is_leader()))
}
