//! The member list as the cluster has it: who votes, who is there to do so, and each one's newest write.

use super::{
    Contents, Rows, Source,
    disks::Disks,
    entry::label::{Label, Purpose},
    log::{self, Entry, Safety},
};
use account::{
    cluster::frame::{Frame, MemberView, Standing},
    survey::{is_quorum, quorum_size},
};
use engine::{
    base::{MachineId, NOWHERE, NodeId, stable_sort::Order},
    etcd::{
        mvcc::Revision,
        raft::tracker::{GroupConfig, quorum::Joint},
    },
    sim::{World, timeline::Timeline},
};

/// So many of a log's last entries are searched for a write.
const SEARCHED_ENTRIES: usize = 50;

#[derive(Clone, PartialEq, Debug)]
pub struct MemberList {
    /// A majority, then the other voters, then the learners. In each, those that are present come first.
    pub members: Vec<ListedMember>,
    pub voters: usize,
    /// So many of the first members can decide together.
    pub majority: usize,
    /// The configuration is joint, so a decision needs a majority of both the old and the new voters.
    pub is_joint: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct ListedMember {
    /// Its `id` is `NOWHERE` if no machine has its address.
    pub view: MemberView,
    /// It runs, on the side of the network that has the most voters.
    pub is_present: bool,
    pub write: Option<(Entry, Safety)>,
}

impl MemberList {
    pub fn read(source: &Source, rows: &Rows, disks: &mut Disks) -> MemberList {
        let (timeline, frame, reveal) = (source.timeline, source.frame, rows.reveal.as_ref());
        let world = timeline.world();
        let before = source.world_before(None, reveal);
        let all = Contents::all(source, None, reveal, before.as_deref(), disks);

        let mut members: Vec<ListedMember> = Vec::new();
        for (member, learner) in listed(world, frame) {
            let is_free = |id: &MachineId| members.iter().all(|it| it.view.id != *id);
            let id = world.machine_of(member).filter(is_free).unwrap_or(NOWHERE);
            // after a restore, its machine may still have the disk of another member
            let own = all.iter().find(|it| (it.view.id, it.view.member) == (id, member));
            let awaited = MemberView { id, standing: Standing::Awaited, ..MemberView::default() };
            let view = own.map_or(awaited, Contents::shown_view);
            members.push(ListedMember {
                is_present: view.runs(),
                view: MemberView { member, learner, ..view },
                write: own.and_then(|own| newest_write(timeline, own, &all)),
            });
        }

        let main_side = frame.groups.iter().max_by_key(|group| {
            let voters = members.iter().filter(|it| it.is_present && !it.view.learner);
            let has_leader = world.leader().is_some_and(|it| group.members.contains(&it));
            (voters.filter(|it| group.members.contains(&it.view.id)).count(), has_leader)
        });
        for member in &mut members {
            member.is_present &= main_side.is_none_or(|it| it.members.contains(&member.view.id));
        }
        members.order_by_key(|it| (it.view.learner, !it.is_present, it.view.id));

        // In a joint configuration, it matters which voters agree, and not only how many.
        let voters = members.iter().filter(|it| !it.view.learner).count();
        let joint = configuration(world).map(|it| &it.voters).filter(|it| it.is_joint());
        let mut majority = quorum_size(voters).min(voters);
        if let Some(joint) = joint {
            let quorum = smallest_quorum(joint, &members[..voters]);
            members.order_by_key(|it| !quorum.contains(&it.view.member));
            majority = quorum.len();
        }
        MemberList { members, voters, majority, is_joint: joint.is_some() }
    }

    /// Returns how many more voters a majority would need.
    pub fn missing(&self) -> usize {
        self.members[..self.majority].iter().filter(|it| !it.is_present).count()
    }
}

/// Returns the configuration that the leader has applied, or else the newest one.
fn configuration(world: &World) -> Option<&GroupConfig> {
    let leader = world.leader().and_then(|id| world.machine(id)?.server.as_ref());
    let applied = leader.map(|server| &server.raft().raft.tracker.config);
    applied.or(world.later_configuration()).or(world.last_configuration())
}

/// Returns the members, each with whether it's a learner.
fn listed(world: &World, frame: &Frame) -> Vec<(NodeId, bool)> {
    // the founders know each other before they've applied anything
    let Some(config) = configuration(world) else {
        return frame.members.iter().map(|view| (view.member, view.learner)).collect();
    };
    let voters = config.voters.ids();
    let learners = config.learners.ids().iter().map(|id| (*id, true));
    voters.ids().iter().map(|id| (*id, false)).chain(learners).collect()
}

/// Returns voters that are just enough for both halves, with as few absent ones as possible.
fn smallest_quorum(joint: &Joint, voters: &[ListedMember]) -> Vec<NodeId> {
    // a voter in both halves counts twice, so it's given up later
    let is_in_both = |id| joint.incoming.contains(id) && joint.outgoing.contains(id);
    let mut preferred = Vec::from_iter(voters);
    preferred.order_by_key(|it| (!it.is_present, !is_in_both(it.view.member)));

    let mut quorum = Vec::from_iter(preferred.iter().map(|it| it.view.member));
    for nth in (0..quorum.len()).rev() {
        if is_quorum(joint, |id| id != quorum[nth] && quorum.contains(&id)) {
            quorum.remove(nth);
        }
    }
    quorum
}

/// Returns the last write in a member's log. After a snapshot or a restore, only its store has that.
fn newest_write(
    timeline: &Timeline,
    member: &Contents,
    all: &[Contents],
) -> Option<(Entry, Safety)> {
    let (log, names) = (member.log(), timeline.world().names());
    let indexes = (log.first()..=log.last()).rev().take(SEARCHED_ENTRIES);
    let entries = indexes.filter_map(|index| log.entry(index));
    let mut entries = entries.map(|it| Entry::new(it, &names, false).with_result(timeline, it));
    let is_write = |entry: &Entry| {
        let Label { purpose, top, .. } = &entry.label;
        (*purpose == Purpose::Put || top == "del" || top == "txn")
            && !(entry.is_refused || entry.changed_nothing)
    };
    if let Some(entry) = entries.find(is_write) {
        // a disk's commit index lags behind
        let is_down = member.server().is_none();
        let committed =
            if is_down { log::committed_by_any(member, all) } else { member.committed() };
        let safety = Safety::within(log, committed, entry.index);
        return Some((entry, safety));
    }

    let store = member.store()?;
    let row = store.row(Revision { main: store.revision(), sub: 0 })?;
    let entry = Entry { term: member.view.term, ..Entry::unlogged(Label::of_row(&row)) };
    Some((entry, Safety::Committed))
}
