//! A group of the engine's raft members in memory. Messages are delivered at once, entries are stored in memory, and committed
//! entries are only counted.

use engine::{
    base::{Bytes, NodeId, Rng},
    etcd::raft::{
        ConfState, Config, MemoryStorage, Message, RawNode, Role, Snapshot, SnapshotMetadata,
        config::NO_LIMIT,
    },
};

/// A group of members. The first one is the leader.
pub struct Group {
    members: Vec<RawNode>,
    /// For each member, the bytes of data that it has applied.
    applied: Vec<usize>,
    /// The messages of each `Ready`, unsorted, because delivering them isn't part of raft's work.
    inbox: Vec<Vec<Message>>,
}

impl Group {
    pub fn of(size: u64) -> Group {
        let members: Vec<RawNode> = (1..=size).map(|id| member(id, size)).collect();
        let mut group = Group { applied: vec![0; members.len()], members, inbox: vec![] };
        group.members[0].campaign().expect("a voter may campaign");
        group.settle();
        assert_eq!(group.members[0].raft.role, Role::Leader, "alone to campaign, it wins");
        group
    }

    /// Proposes this many entries one by one, then runs the group until nothing is left to do.
    pub fn commit(&mut self, batch: usize, data: &[u8]) {
        for _ in 0..batch {
            self.members[0].propose(Bytes::from(data)).expect("the leader takes proposals");
        }
        self.settle();
    }

    /// Ticks every member once.
    pub fn tick(&mut self) {
        self.members.iter_mut().for_each(RawNode::tick);
        self.settle();
    }

    /// Returns the number of bytes that the slowest member has applied.
    pub fn applied(&self) -> usize {
        self.applied.iter().copied().min().unwrap_or(0)
    }

    fn settle(&mut self) {
        loop {
            for (member, applied) in self.members.iter_mut().zip(&mut self.applied) {
                while member.has_ready() {
                    handle(member, applied, &mut self.inbox);
                }
            }
            if self.inbox.is_empty() {
                return;
            }
            for message in self.inbox.drain(..).flatten() {
                let to = message.to as usize - 1;
                self.members[to].step(message).expect("members know each other");
            }
        }
    }
}

/// Handles one `Ready` as etcd's server does, but without a disk.
fn handle(member: &mut RawNode, applied: &mut usize, outbox: &mut Vec<Vec<Message>>) {
    let ready = member.ready();
    let storage = member.storage_mut();
    storage.append(&ready.entries).expect("entries follow each other");
    if let Some(state) = ready.hard_state {
        storage.set_hard_state(state);
    }
    outbox.extend((!ready.messages.is_empty()).then_some(ready.messages));
    *applied += ready.committed_entries.iter().map(|e| e.data.len()).sum::<usize>();
    member.advance().expect("the work of a Ready was done");
}

fn member(id: NodeId, size: u64) -> RawNode {
    let conf_state = ConfState { voters: (1..=size).collect(), ..ConfState::default() };
    let metadata = SnapshotMetadata { conf_state, index: 1, term: 1 };
    let storage = MemoryStorage::from_snapshot(Snapshot { metadata, ..Snapshot::default() });
    let config = Config {
        id,
        applied: 1,
        max_size_per_msg: 1 << 20,
        max_committed_size_per_ready: NO_LIMIT,
        max_inflight_msgs: 512,
        check_quorum: true,
        pre_vote: true,
        ..Config::default()
    };
    RawNode::new(config, storage, Rng::stream(1, "bench", id)).expect("a valid configuration")
}
