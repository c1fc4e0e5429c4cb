//! The second view of Raft in states that a quiet cluster doesn't have: a joint configuration, a learner, a snapshot in flight, a full
//! window, pending reads, a leader transfer.

use super::printed;
use crate::{
    render::has,
    support::words::{EN, N1, N2, has_phrase},
};
use engine::{
    base::{Bytes, MachineId, Name, Names, NodeId, Rng, encoding::message::decode},
    etcd::raft::{
        ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2, ConfState, Config,
        EntryType, HardState, MemoryStorage, Message, MessageType, ProgressState, RawNode,
        Snapshot, SnapshotMetadata,
    },
};
use model::text::Words;
use std::rc::Rc;
use web::views::pictures::inside::raft::of_raft;

/// A group of raft members without servers. Members in `cut` neither get nor send messages.
struct Group {
    nodes: Vec<RawNode>,
    cut: Vec<NodeId>,
    /// True if appends are lost.
    no_appends: bool,
}

impl Group {
    /// Makes `count` members whose logs begin after a snapshot at index 10. The voters are those in `conf_state`.
    fn new(count: u64, conf_state: ConfState, change: impl Fn(&mut Config)) -> Group {
        let node = |id| {
            let mut config = Config { id, applied: 10, ..Config::default() };
            change(&mut config);
            let metadata = SnapshotMetadata { conf_state: conf_state.clone(), index: 10, term: 1 };
            let snapshot = Snapshot { metadata, data: Bytes::new() };
            let mut storage = MemoryStorage::from_snapshot(snapshot);
            storage.set_hard_state(HardState { term: 1, vote: 0, commit: 10 });
            RawNode::new(config, storage, Rng::stream(7, "raft", id)).unwrap()
        };
        Group { nodes: (1..=count).map(node).collect(), cut: vec![], no_appends: false }
    }

    fn node(&mut self, id: NodeId) -> &mut RawNode {
        &mut self.nodes[id as usize - 1]
    }

    fn settle(&mut self) {
        for _ in 0..ROUNDS_MAX {
            let sent: Vec<Message> = self.nodes.iter_mut().flat_map(process).collect();
            if sent.is_empty() {
                return;
            }
            for message in sent {
                let lost = [message.from, message.to].iter().any(|id| self.cut.contains(id))
                    || self.no_appends && message.msg_type == MessageType::App;
                if !lost && message.to <= self.nodes.len() as u64 {
                    let to = message.to;
                    self.node(to).step(message).unwrap();
                }
            }
        }
        panic!("the group does not come to rest in {ROUNDS_MAX} rounds");
    }

    fn lead(&mut self, id: NodeId) {
        self.node(id).campaign().unwrap();
        self.settle();
        assert_eq!(self.node(id).raft.role, engine::etcd::raft::Role::Leader);
    }

    fn view(&self, id: NodeId) -> String {
        let names: Names = MachineId::first(9).map(|machine| (machine.0, machine)).collect();
        printed(&of_raft(Words::EN, &self.nodes[id as usize - 1].raft, &names))
    }
}

/// Enough rounds of messages for any of these groups to come to rest.
const ROUNDS_MAX: u32 = 1_000;

/// Handles everything that a member has ready, and returns its messages.
fn process(node: &mut RawNode) -> Vec<Message> {
    let mut sent = vec![];
    for times in 0.. {
        if !node.has_ready() {
            break;
        }
        assert!(times < ROUNDS_MAX, "it wants something done again and again");
        let ready = node.ready();
        if let Some(snapshot) = ready.snapshot {
            node.storage_mut().apply_snapshot((*snapshot).clone()).unwrap();
        }
        node.storage_mut().append(&ready.entries).unwrap();
        for entry in ready.committed_entries.iter().filter(|e| e.entry_type != EntryType::Normal) {
            let change = decode::<ConfChangeV2>(&entry.data).unwrap();
            node.apply_conf_change(&change).unwrap();
        }
        node.advance().unwrap();
        sent.extend(ready.messages);
    }
    sent
}

fn voters(ids: &[NodeId]) -> ConfState {
    ConfState { voters: ids.to_vec(), ..ConfState::default() }
}

fn changes(changes: &[(ConfChangeType, NodeId)], transition: ConfChangeTransition) -> ConfChangeV2 {
    let changes = changes.iter();
    let changes = changes
        .map(|(change_type, id)| ConfChangeSingle { change_type: *change_type, node_id: *id });
    ConfChangeV2 { transition, changes: changes.collect(), context: Bytes::new() }
}

/// Makes a group of four with the voters 1 2 3, on the way to 1 2 4, in which 3 becomes a learner.
fn joint(cut: &[NodeId], transition: ConfChangeTransition) -> Group {
    let mut group = Group::new(4, voters(&[1, 2, 3]), |_| {});
    group.lead(1);
    let change =
        changes(&[(ConfChangeType::AddNode, 4), (ConfChangeType::AddLearnerNode, 3)], transition);
    group.node(1).propose_conf_change_v2(&change).unwrap();
    group.cut = cut.to_vec();
    group.settle();
    group
}

#[test]
fn a_joint_configuration_shows_both_halves_with_their_quorums() {
    let mut group = joint(&[], ConfChangeTransition::JointExplicit);
    let page = group.view(1);
    let (text, quorum) = (&EN.raft, EN.raft.quorum_agreed(2, 3, 12));
    has(
        &page,
        &[
            &text.listed(&format!("{}, {quorum}", text.voters_incoming), "n1, n2, n4"),
            &text.listed(text.learners_next, "n3"),
            &text.listed(&format!("{}, {quorum}", text.voters_outgoing), "n1, n2, n3"),
            EN.closeup.joint_stays,
        ],
    );

    let leave = changes(&[], ConfChangeTransition::Auto);
    group.node(1).propose_conf_change_v2(&leave).unwrap();
    group.settle();
    let page = group.view(1);
    has(&page, &[&text.listed(text.learners, "n3")]);
    assert!(!page.contains(text.voters_incoming), "{page}");
}

#[test]
fn a_joint_configuration_that_is_left_by_itself_says_so() {
    let group = joint(&[], ConfChangeTransition::JointImplicit);
    assert!(!group.view(1).contains(EN.raft.voters_outgoing), "it has already left");
    // a member that hasn't received the end of the change still counts both halves
    let conf_state = ConfState {
        voters: vec![1, 2, 4],
        voters_outgoing: vec![1, 2, 3],
        auto_leave: true,
        ..ConfState::default()
    };
    let group = Group::new(4, conf_state, |config| config.pre_vote = true);
    let page = group.view(2);
    has(&page, &[EN.closeup.joint_leaves]);
    assert!(!has_phrase(&page, EN.raft.quorum_agreed), "a follower does not know what others have");
}

#[test]
fn votes_are_counted_in_each_half() {
    let conf_state =
        ConfState { voters: vec![1, 2, 4], voters_outgoing: vec![1, 2, 3], ..ConfState::default() };
    for pre in [true, false] {
        let mut group = Group::new(4, conf_state.clone(), |config| config.pre_vote = pre);
        group.cut = vec![2, 3, 4];
        group.node(1).campaign().unwrap();
        group.settle();
        let term = group.node(1).raft.term + u64::from(pre);
        let msg_type = if pre { MessageType::PreVoteResp } else { MessageType::VoteResp };
        let answer = Message { msg_type, to: 1, from: 4, term, ..Message::default() };
        group.node(1).step(answer).unwrap();
        let term = group.node(1).raft.term;
        let no = Message { msg_type, to: 1, from: 3, term, reject: true, ..Message::default() };
        group.node(1).step(no).unwrap();
        has(
            &group.view(1),
            &[
                if pre { EN.closeup.pre_votes } else { EN.closeup.votes },
                &(EN.raft.answered(EN.raft.voters_incoming, "n1, n4", 2) + "\n"),
                &(EN.raft.answered(EN.raft.voters_outgoing, "n1", 2) + "\n"),
            ],
        );
    }
}

#[test]
fn progress_says_why_nothing_is_sent() {
    let conf_state = ConfState { learners: vec![4], ..voters(&[1, 2, 3]) };
    let mut group = Group::new(4, conf_state, |config| config.max_inflight_msgs = 3);
    group.cut = vec![3];
    group.lead(1);
    for _ in 0..4 {
        group.node(1).propose(Bytes::from(*b"x")).unwrap();
        group.settle();
    }
    // the entries that n3 needs are compacted away, and n3 is connected again
    let applied = group.node(1).raft.raft_log.applied;
    let state = group.node(1).raft.tracker.conf_state();
    group.node(1).storage_mut().create_snapshot(applied, state, Bytes::new()).unwrap();
    group.node(1).storage_mut().compact(applied - 1).unwrap();
    group.node(1).raft.tracker.get_mut(3).unwrap().recent_active = true;
    let term = group.node(1).raft.term;
    let heard = Message {
        msg_type: MessageType::HeartbeatResp,
        to: 1,
        from: 3,
        term,
        ..Message::default()
    };
    group.node(1).step(heard).unwrap();
    group.no_appends = true;
    for _ in 0..5 {
        group.node(1).propose(Bytes::from(*b"y")).unwrap();
        group.settle();
    }
    let page = group.view(1);
    let is_full = EN.raft.paused(ProgressState::Replicate, 0);
    has(&page, &[&format!("n2 | Replicate | 15 | 19 | 3/3 | {is_full}")]);
    has(&page, &[&EN.raft.listed(EN.raft.learners, "n4")]);
    has(&page, &["n3 | Snapshot", &EN.raft.paused(ProgressState::Snapshot, applied)]);
}

#[test]
fn reads_show_who_has_answered_and_which_are_held() {
    let mut group = Group::new(3, voters(&[1, 2, 3]), |_| {});
    group.no_appends = true;
    group.lead(1);
    let read = |from, context: &[u8; 2]| {
        let entry = engine::etcd::raft::Entry { data: Bytes::from(*context), ..Default::default() };
        let (msg_type, entries) = (MessageType::ReadIndex, vec![entry]);
        Message { msg_type, to: 1, from, entries, ..Message::default() }
    };
    group.node(1).step(read(2, b"\x0a\x01")).unwrap();
    let name = |machine| Name { machine: Some(machine), ..Name::default() };
    has(&group.view(1), &[&EN.raft.read_held(name(N2))]);

    group.no_appends = false;
    group.node(1).tick();
    group.settle();
    assert!(!has_phrase(&group.view(1), EN.raft.read_held));
    group.cut = vec![2, 3];
    group.node(1).read_index(Bytes::from(*b"\xff\x02")).unwrap();
    has(
        &group.view(1),
        &[&EN.raft.read(2, name(N1), 11), &(EN.raft.answered(EN.raft.voters, "n1", 2) + "\n")],
    );
}

#[test]
fn a_hand_over_says_what_it_waits_for() {
    let mut group = Group::new(3, voters(&[1, 2, 3]), |_| {});
    group.lead(1);
    group.cut = vec![2];
    group.node(1).propose(Bytes::from(*b"x")).unwrap();
    group.settle();
    group.node(1).transfer_leader(2).unwrap();
    group.node(1).tick();
    has(&group.view(1), &["moving to n2. 1 of 10 ticks", "The log of n2 is at 11 of 12"]);
    group.node(1).raft.lead_transferee = 3;
    has(&group.view(1), &["n3 has the whole log"]);
}

#[test]
fn a_snapshot_that_is_being_saved_is_shown() {
    let mut group = Group::new(2, voters(&[1, 2]), |_| {});
    let metadata = SnapshotMetadata { conf_state: voters(&[1, 2]), index: 30, term: 2 };
    let snapshot = Some(Rc::new(Snapshot { metadata, data: Bytes::new() }));
    let (msg_type, term) = (MessageType::Snap, 2);
    let message = Message { msg_type, to: 2, from: 1, term, snapshot, ..Message::default() };
    group.node(2).step(message).unwrap();
    has(&group.view(2), &["A snapshot at 30 has arrived"]);
}
