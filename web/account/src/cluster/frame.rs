//! The members, links, packets and clients at one moment, as values. The headline, the menus and
//! the pictures all start from a [`Frame`].

use super::{changes::Changes, message::Class, sides::Sides};
use crate::answer::Answer;
use engine::{
    base::{Index, MachineId, Name, NodeId, Term, Time},
    etcd::{raft, server::AlarmType},
    sim::{ClientId, MomentId, PacketId, Peer, ReadMode, Rules},
};

/// The cluster at one moment.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Frame {
    pub moment: MomentId,
    pub head: MomentId,
    pub now: Time,
    /// Sorted by ID.
    pub members: Vec<MemberView>,
    /// A link for each pair of members, and the cut or held links between clients and members.
    pub links: Vec<LinkView>,
    /// The shortest and the longest time that a packet takes on a link that has no latency of its own.
    pub latency: (Time, Time),
    pub packets: Vec<PacketView>,
    /// Directions with more packets than are drawn: the sender, the receiver, and how many more there are.
    pub piles: Vec<(Peer, Peer, usize)>,
    /// Packets lost a short while ago.
    pub lost: Vec<LostView>,
    /// The packets that your last commands have dropped.
    pub dropped: Vec<PacketId>,
    pub clients: Vec<ClientView>,
    /// Empty, unless some running members can't reach each other, or aren't one cluster.
    pub groups: Vec<GroupView>,
    /// The same by the links alone, whether the members run or not.
    pub sides: Sides,
    pub changes: Changes,
    /// The ID of the next new machine.
    pub next: MachineId,
    /// The safety rules in force, and how linearizable reads are served.
    pub rules: Rules,
    pub reads: ReadMode,
    /// Files that clients have saved.
    pub saved: Vec<(ClientId, String)>,
    /// The alarms that are raised, each with the member that it names.
    pub alarms: Vec<(AlarmType, Name)>,
    /// The moment of your newest request, and the member that took it.
    pub request: Option<(MomentId, MachineId)>,
}

impl Frame {
    /// Returns the voters of the configuration, or its learners.
    pub fn ids(&self, learners: bool) -> Vec<MachineId> {
        let counts =
            |view: &&MemberView| view.standing != Standing::Removed && view.learner == learners;
        self.members.iter().filter(counts).map(|view| view.id).collect()
    }

    /// Does the same without a member that was never started, which no fault can reach.
    pub fn started(&self, learners: bool) -> Vec<MachineId> {
        let mut ids = self.ids(learners);
        ids.retain(|id| self.member(*id).is_some_and(|it| it.standing == Standing::Member));
        ids
    }

    /// Returns the leader. If several members think that they lead, returns the one with the highest term.
    pub fn leader(&self) -> Option<&MemberView> {
        let leaders = self.members.iter().filter(|member| member.role == Role::Leader);
        leaders.max_by_key(|member| member.term)
    }

    pub fn member(&self, id: MachineId) -> Option<&MemberView> {
        self.members.iter().find(|member| member.id == id)
    }

    pub fn packet(&self, id: PacketId) -> Option<&PacketView> {
        self.packets.iter().find(|packet| packet.id == id)
    }

    /// Returns true if any link is cut, even in one direction only.
    pub fn is_split(&self) -> bool {
        self.links.iter().any(|link| link.cut_ab || link.cut_ba)
    }

    /// Returns true if there are several members, and all of them are down.
    pub fn is_without_power(&self) -> bool {
        self.members.iter().all(|member| member.role == Role::Crashed)
            && self.members.iter().filter(|member| member.is_down()).count() > 1
    }

    /// Returns true if a member is cut off from all others.
    pub fn is_isolated(&self, member: MachineId) -> bool {
        let is_member = |peer: &Peer| matches!(peer, Peer::Member(_));
        let ends = |link: &LinkView| [link.a, link.b];
        let mine = self.links.iter().filter(|link| {
            ends(link).contains(&Peer::Member(member)) && ends(link).iter().all(is_member)
        });
        let mut mine = mine.peekable();
        mine.peek().is_some() && mine.all(|link| link.cut_ab && link.cut_ba)
    }

    /// Returns the link between two ends, in either order.
    pub fn link(&self, one: Peer, other: Peer) -> Option<&LinkView> {
        self.links
            .iter()
            .find(|link| (link.a, link.b) == (one, other) || (link.a, link.b) == (other, one))
    }
}

/// Whether a machine belongs to the cluster.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Standing {
    #[default]
    Member,
    /// The member was added, but its machine was never started.
    Awaited,
    /// The member was removed for good.
    Removed,
}

/// A member's role, which decides its shape on the stage.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
    /// The member's process isn't running.
    #[default]
    Crashed,
}

impl Role {
    /// Converts a role of the Raft module.
    pub fn from_raft(role: raft::Role) -> Role {
        match role {
            raft::Role::Follower => Role::Follower,
            raft::Role::PreCandidate => Role::PreCandidate,
            raft::Role::Candidate => Role::Candidate,
            raft::Role::Leader => Role::Leader,
        }
    }
}

/// One member.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct MemberView {
    pub id: MachineId,
    /// The member's ID in etcd, while `id` is its machine's.
    pub member: NodeId,
    /// The first running machine of its cluster. After a restore, there may be several clusters.
    pub cluster: Option<MachineId>,
    pub standing: Standing,
    /// A learner receives the log but doesn't vote.
    pub learner: bool,
    /// The process is paused. It can continue where it stopped.
    pub paused: bool,
    /// An alarm that names this member.
    pub alarm: Option<AlarmType>,
    /// The member's release, while not all members have the same.
    pub release: Option<&'static str>,
    pub role: Role,
    pub term: Term,
    pub vote: Name,
    pub lead: Name,
    pub commit: Index,
    pub applied: Index,
    pub last: Index,
    /// Why the process ended by itself, if it did.
    pub crash: Option<String>,
    /// The election timer: ticks passed, and the number of ticks at which it runs out. None for a leader.
    pub timer: Option<(u64, u64)>,
    /// A follower ignores candidates for one election timeout after it has heard its leader. This
    /// is what's left of that time, and all of it.
    pub vote_lease: Option<(Time, Time)>,
    /// The revision of the member's store, while it's running.
    pub revision: Option<i64>,
}

impl MemberView {
    pub fn has_seat(&self) -> bool {
        self.standing != Standing::Removed || self.role != Role::Crashed
    }

    /// Returns true if its process is up and isn't frozen.
    pub fn runs(&self) -> bool {
        self.role != Role::Crashed && !self.paused
    }

    /// True for a member whose process isn't running. A member that was never started isn't down.
    pub fn is_down(&self) -> bool {
        self.role == Role::Crashed && self.standing == Standing::Member
    }
}

/// A link between two ends, with both directions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LinkView {
    pub a: Peer,
    pub b: Peer,
    /// Nothing passes from `a` to `b`.
    pub cut_ab: bool,
    /// Nothing passes from `b` to `a`.
    pub cut_ba: bool,
    pub held: bool,
    /// Every packet takes longer here than on a usual link.
    pub is_slow: bool,
    /// Some packets are lost by chance. That's so on all links between members, or on none.
    pub is_lossy: bool,
}

/// One message on its way.
#[derive(Clone, PartialEq, Debug)]
pub struct PacketView {
    pub id: PacketId,
    pub from: Peer,
    pub to: Peer,
    pub sent: Time,
    pub due: Time,
    pub class: Class,
    /// The message is a refusal.
    pub refuses: bool,
    /// The message is a heartbeat that carries a read's context, or the answer to one.
    pub reads: bool,
    /// The message opens a connection, or answers that.
    pub is_dial: bool,
    /// The sender's term, if the message carries one.
    pub term: Option<Term>,
    /// The protocol's name for the message.
    pub name: String,
    /// What the message is about, in a few characters.
    pub brief: String,
    /// The message is held back until its link is released.
    pub held: bool,
    /// The size of the database in a snapshot, in bytes; 0 for all other messages.
    pub carries: u64,
}

impl PacketView {
    /// Returns how many bytes of the database have arrived.
    pub fn arrived(&self, now: Time) -> u64 {
        let (passed, whole) = (now.since(self.sent).us(), self.due.since(self.sent).us());
        self.carries * passed.min(whole) / whole.max(1)
    }
}

/// A packet that was lost.
#[derive(Clone, PartialEq, Debug)]
pub struct LostView {
    pub from: Peer,
    pub to: Peer,
    /// The packet reached its receiver, but no process accepted it there.
    pub at_door: bool,
}

/// One client.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientView {
    pub id: ClientId,
    /// The member that the client talks to.
    pub endpoint: MachineId,
    /// The client's programs are paused.
    pub paused: bool,
    /// The request or command that the client waits for.
    pub waits: Option<String>,
    /// The last answer that the client got.
    pub last: Option<Answer>,
}

/// Running members that can reach each other, while others can't reach them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupView {
    pub members: Vec<MachineId>,
    /// They're a majority of their cluster's voters, so they can elect a leader and write.
    pub quorum: bool,
}
