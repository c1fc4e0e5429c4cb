//! The network: which links are cut or held, how long packets take, and which ones are lost.
//!
//! Every pair of ends has two links, one per direction. A link keeps its packets in order, as a TCP stream does, because etcd's
//! rafthttp sends each peer's messages on one stream. Raft itself needs neither that order nor that a message arrives only once.
//! Duplicated and reordered packets show this.

pub(crate) mod certificate;
pub(crate) mod connections;
pub(crate) mod inbox;
pub(crate) mod packet;
pub(crate) mod peers;
pub(crate) mod prober;
pub(crate) mod transport;

use super::{Action, ClientId, PacketId, Peer, Scenario, action::actions};
use crate::{
    base::{MachineId, Rng, SmallMap, SmallSet, Time},
    etcd::server::snapshot_time,
};
use certificate::Certificate;
use packet::Packet;
use std::collections::BTreeMap;

/// All links of a world.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Network {
    seed: u64,
    is_reseeded: bool,
    /// The latency between members, one way: shortest and longest.
    pub latency: (Time, Time),
    /// The latency between a client and a member, one way.
    pub client_latency: (Time, Time),
    /// Of 1000 packets between members, how many are lost.
    loss_per_mille: u32,
    /// The pairs of members whose loss has been set on its own.
    pair_loss: SmallMap<(Peer, Peer), u32>,
    /// Of 1000 packets between members, how many arrive twice.
    pub duplicate_per_mille: u32,
    /// Of 1000 packets between members, how many may overtake others or be overtaken.
    pub reorder_per_mille: u32,
    /// Links by the numbers of both ends, because one word is faster to look up than two pairs.
    links: BTreeMap<u64, Link>,
    cut: SmallSet<(Peer, Peer)>,
    holding: SmallSet<(Peer, Peer)>,
    /// Peers whose processes are paused, so that nothing reads from their sockets.
    paused: SmallSet<Peer>,
    /// How much longer packets take from and to these clients, one way.
    slow: SmallMap<ClientId, Time>,
    groups: Option<Vec<Vec<MachineId>>>,
    /// The latencies of pairs of members that differ from `latency`.
    far: SmallMap<(Peer, Peer), (Time, Time)>,
    /// The certificates that aren't valid, and the links between members that can't be opened because of them.
    certificates: SmallMap<Peer, Certificate>,
    rejected: SmallSet<(Peer, Peer)>,
    /// Packets that wait on a held link or for a paused process, and stream messages on a cut link, in the order in which they
    /// would have arrived.
    pub held: Vec<Packet>,
}

/// One direction of one connection.
#[derive(Clone, PartialEq, Hash, Debug)]
struct Link {
    rng: Rng,
    /// When the last packet on the link was sent, and when it arrives. Later packets can't overtake it.
    last_sent: Time,
    last_due: Time,
}

impl Network {
    /// Creates a network without any cuts.
    pub(crate) fn new(scenario: &Scenario) -> Network {
        Network {
            seed: scenario.seed,
            is_reseeded: false,
            latency: scenario.timings.latency,
            client_latency: scenario.timings.client_latency,
            loss_per_mille: 0,
            pair_loss: SmallMap::new(),
            duplicate_per_mille: 0,
            reorder_per_mille: 0,
            links: BTreeMap::new(),
            cut: SmallSet::new(),
            holding: SmallSet::new(),
            paused: SmallSet::new(),
            slow: SmallMap::new(),
            groups: None,
            far: SmallMap::new(),
            certificates: SmallMap::new(),
            rejected: SmallSet::new(),
            held: Vec::new(),
        }
    }

    /// Returns when a packet that's sent now arrives. A reordered packet neither waits for those before it nor delays those after
    /// it.
    pub(crate) fn due(&mut self, from: Peer, to: Peer, now: Time, packet: PacketId) -> Time {
        let (min, max) = self.usual_latency(from, to);
        let own_way = self.chance(from, to, self.reorder_per_mille);
        let slower = self.slower(from) + self.slower(to);
        let mut own = self.is_reseeded.then(|| self.luck_of(packet));
        let link = self.link(from, to);
        let due =
            now + slower + Time(own.as_mut().unwrap_or(&mut link.rng).between(min.us(), max.us()));
        if own_way {
            return due;
        }
        // packets that are sent at the same time are written together and arrive together
        let in_one = link.last_sent == now && link.last_due > now;
        link.last_sent = now;
        if in_one && between_members(from, to) {
            return link.last_due;
        }
        link.last_due = link.last_due.max(due);
        link.last_due
    }

    /// Returns when `bytes` arrive that are sent now on a separate connection between members.
    pub(crate) fn due_apart(&mut self, from: Peer, to: Peer, now: Time, bytes: u64) -> Time {
        let (min, max) = self.latency_of(from, to);
        now + Time(self.link(from, to).rng.between(min.us(), max.us())) + snapshot_time(bytes)
    }

    /// Returns the shortest and the longest time that a packet takes from one member to another.
    pub fn latency_between(&self, from: MachineId, to: MachineId) -> (Time, Time) {
        self.latency_of(Peer::Member(from), Peer::Member(to))
    }

    /// Returns the shortest and the longest time that a packet takes, unless a client is slowed down.
    pub(super) fn usual_latency(&self, from: Peer, to: Peer) -> (Time, Time) {
        if between_members(from, to) { self.latency_of(from, to) } else { self.client_latency }
    }

    /// Takes all random numbers from another seed.
    pub(super) fn reseed(&mut self, seed: u64) {
        (self.seed, self.is_reseeded) = (seed, true);
        for (ends, link) in &mut self.links {
            link.rng = Rng::stream(seed, "link", *ends);
        }
    }

    /// Returns a packet's own random numbers, such as its latency after a `reseed`. They don't depend on the moment of that action, so the odds
    /// at two moments differ only by what happened in between, and hardly by chance.
    pub(super) fn luck_of(&self, packet: PacketId) -> Rng {
        Rng::stream(self.seed, "latency", packet)
    }

    /// Notes that a packet arrives at another time, so that later packets don't overtake it.
    pub(super) fn moved(&mut self, (from, to): (Peer, Peer), was: Time, is: Time) {
        let link = self.link(from, to);
        link.last_due = if link.last_due == was { is } else { link.last_due.max(is) };
    }

    fn latency_of(&self, from: Peer, to: Peer) -> (Time, Time) {
        self.far.get(&(from, to)).copied().unwrap_or(self.latency)
    }

    /// Returns the state of a member's or a client's certificate.
    pub fn certificate(&self, peer: Peer) -> Certificate {
        self.certificates.get(&peer).copied().unwrap_or_default()
    }

    /// Returns true if this packet is lost by chance.
    pub(crate) fn loses(&mut self, from: Peer, to: Peer) -> bool {
        self.chance(from, to, self.loss(from, to))
    }

    /// Returns how many of 1000 packets this link loses by chance. A client's link loses none.
    pub fn loss(&self, from: Peer, to: Peer) -> u32 {
        let usual = if between_members(from, to) { self.loss_per_mille } else { 0 };
        self.pair_loss.get(&(from, to)).copied().unwrap_or(usual)
    }

    /// Returns true if any link loses packets by chance.
    pub fn is_lossy(&self) -> bool {
        self.is_lossy_everywhere() || self.lossy_pairs().next().is_some()
    }

    /// Returns true if a loss has been set for all links.
    pub(crate) fn is_lossy_everywhere(&self) -> bool {
        self.loss_per_mille > 0
    }

    /// The links that have a loss of their own, one direction each.
    pub(crate) fn lossy_pairs(&self) -> impl Iterator<Item = (Peer, Peer)> + '_ {
        self.pair_loss.iter().filter(|(_, per_mille)| **per_mille > 0).map(|(link, _)| *link)
    }

    /// Returns true if this packet arrives twice by chance.
    pub(crate) fn duplicates(&mut self, from: Peer, to: Peer) -> bool {
        self.chance(from, to, self.duplicate_per_mille)
    }

    /// Decides by chance, for packets between members only. Draws no random number if the chance is 0.
    fn chance(&mut self, from: Peer, to: Peer, per_mille: u32) -> bool {
        per_mille > 0 && between_members(from, to) && self.link(from, to).rng.chance(per_mille)
    }

    fn link(&mut self, from: Peer, to: Peer) -> &mut Link {
        let (seed, ends) = (self.seed, number(from) << 32 | number(to));
        self.links.entry(ends).or_insert_with(|| Link {
            rng: Rng::stream(seed, "link", ends),
            last_sent: Time(0),
            last_due: Time(0),
        })
    }

    /// Returns true if the link from `from` to `to` is cut.
    pub fn is_cut(&self, from: Peer, to: Peer) -> bool {
        self.cut.contains(&(from, to)) || self.rejected.contains(&(from, to))
    }

    /// Returns true if packets from `from` to `to` are held.
    pub fn is_held(&self, from: Peer, to: Peer) -> bool {
        self.holding.contains(&(from, to))
    }

    /// Returns true if this packet waits at the end of its way. That happens if its link is held, if its receiver is paused, or
    /// if its link is cut and TCP will send it again.
    pub(crate) fn keeps_back(&self, packet: &Packet) -> bool {
        let (from, to) = (packet.from, packet.to);
        let stream = packet.is_of_stream();
        self.is_held(from, to) || self.reads_nothing(to) || stream && self.is_cut(from, to)
    }

    fn reads_nothing(&self, peer: Peer) -> bool {
        self.paused.contains(&peer)
    }

    /// How much longer packets take from or to this peer, one way.
    pub fn slower(&self, peer: Peer) -> Time {
        match peer {
            Peer::Client(client) => self.slow.get(&client).copied().unwrap_or_default(),
            Peer::Member(_) => Time(0),
        }
    }

    /// The members whose processes are paused.
    pub(crate) fn paused(&self) -> impl Iterator<Item = MachineId> + '_ {
        self.paused.iter().filter_map(|peer| pick!(*peer, Peer::Member(member) => member))
    }

    /// Returns true if packets pass between two members in both directions and neither is paused.
    pub fn is_open(&self, a: MachineId, b: MachineId) -> bool {
        let (one, other) = (Peer::Member(a), Peer::Member(b));
        let cut = self.is_cut(one, other) || self.is_cut(other, one);
        !cut && !self.reads_nothing(one) && !self.reads_nothing(other)
    }

    /// The groups of the current partition.
    pub fn groups(&self) -> Option<&[Vec<MachineId>]> {
        self.groups.as_deref()
    }

    /// The links that are cut, one direction each.
    pub fn cuts(&self) -> impl Iterator<Item = (Peer, Peer)> + '_ {
        let only_rejected = self.rejected.iter().filter(|link| !self.cut.contains(*link));
        self.cut.iter().chain(only_rejected).copied()
    }

    /// The links whose packets are held.
    pub fn holds(&self) -> impl Iterator<Item = (Peer, Peer)> + '_ {
        self.holding.iter().copied()
    }

    /// Applies an action to the links. Only this function changes them: the world calls it for its own network, and
    /// `insight::faults` for one in which no packet ever travels. Machines are numbered from 1 to `machines`. Returns the packets
    /// that no longer have to wait, in their order. The caller has to send them on.
    pub(crate) fn act(&mut self, action: &Action, machines: u64) -> Vec<Packet> {
        match action {
            Action::Cut { from, to } => _ = self.cut.insert((*from, *to)),
            Action::Mend { from, to } => self.mend(*from, *to),
            Action::Isolate { member } => self.isolate(*member, machines),
            Action::Partition { groups } => self.partition(groups.clone(), machines),
            Action::Heal => self.heal(),
            Action::Hold { from, to } => _ = self.holding.insert((*from, *to)),
            Action::Release { from, to } => _ = self.holding.remove(&(*from, *to)),
            Action::Pause { member } => _ = self.paused.insert(Peer::Member(*member)),
            Action::PauseClient { client } => _ = self.paused.insert(Peer::Client(*client)),
            Action::ResumeClient { client } => _ = self.paused.remove(&Peer::Client(*client)),
            Action::SlowClient { client, by: Time(0) } => _ = self.slow.remove(client),
            Action::SlowClient { client, by } => _ = self.slow.insert(*client, *by),
            // a process that has ended is no longer paused
            Action::Resume { member } | Action::Crash { member } | Action::Tear { member, .. } => {
                self.paused.remove(&Peer::Member(*member));
            }
            Action::Loss { per_mille } => self.set_loss(*per_mille),
            Action::LinkLoss { ends, per_mille } => {
                let [a, b] = ends.map(Peer::Member);
                self.pair_loss.extend([((a, b), *per_mille), ((b, a), *per_mille)]);
            }
            Action::Duplicate { per_mille } => self.duplicate_per_mille = *per_mille,
            Action::Reorder { per_mille } => self.reorder_per_mille = *per_mille,
            Action::Latency { min, max } => {
                (self.latency, self.far) = ((*min, *max), SmallMap::new())
            }
            Action::ZoneLatency { zones, min, max } => {
                let zones = if zones.len() == 1 {
                    with_rest(zones.clone(), machines)
                } else {
                    zones.clone()
                };
                self.far.extend(links_across(&zones).into_iter().map(|link| (link, (*min, *max))));
            }
            Action::Certificate { peer, certificate } => {
                _ = self.certificates.insert(*peer, *certificate)
            }
            actions!(requests)
            | Action::Shutdown { .. }
            | actions!(starts)
            | actions!(raft)
            | actions!(packets)
            | actions!(disks)
            | Action::ClockRate { .. }
            | Action::Reseed { .. } => {}
        }
        self.reject_certificates(machines);
        self.take_unheld()
    }

    /// Gives all links between members the same loss.
    fn set_loss(&mut self, per_mille: u32) {
        self.loss_per_mille = per_mille;
        self.pair_loss.clear();
    }

    /// Mends one direction. A partition with a mended link no longer counts as a partition.
    fn mend(&mut self, from: Peer, to: Peer) {
        if self.cut.remove(&(from, to)) {
            self.groups = None;
        }
    }

    /// Cuts one member off from all others. Its clients can still reach it.
    fn isolate(&mut self, member: MachineId, machines: u64) {
        let me = Peer::Member(member);
        for other in MachineId::first(machines).filter(|id| *id != member).map(Peer::Member) {
            self.cut.extend([(me, other), (other, me)]);
        }
    }

    /// Splits the members into groups. Members that aren't named form one more group. Earlier cuts between members end.
    fn partition(&mut self, groups: Vec<Vec<MachineId>>, machines: u64) {
        let groups = with_rest(groups, machines);
        self.cut.retain(|link| !between_members(link.0, link.1));
        self.cut.extend(links_across(&groups));
        self.groups = Some(groups);
    }

    /// Works out which links can't be opened because of a member's certificate.
    fn reject_certificates(&mut self, machines: u64) {
        self.certificates.retain(|_, certificate| *certificate != Certificate::Valid);
        self.rejected.clear();
        for member in
            self.certificates.keys().filter_map(|peer| pick!(*peer, Peer::Member(member) => member))
        {
            self.rejected.extend(links_across(&with_rest(vec![vec![member]], machines)));
        }
    }

    /// Ends cuts, partitions, loss, duplicates, reordering, holds, slow client links and bad certificates.
    fn heal(&mut self) {
        self.cut.clear();
        self.groups = None;
        self.set_loss(0);
        self.duplicate_per_mille = 0;
        self.reorder_per_mille = 0;
        self.holding.clear();
        self.slow.clear();
        self.certificates.clear();
    }

    /// Takes the packets that no longer have to wait, in their order.
    fn take_unheld(&mut self) -> Vec<Packet> {
        let held = std::mem::take(&mut self.held);
        let (kept, free) = held.into_iter().partition(|packet| self.keeps_back(packet));
        self.held = kept;
        free
    }
}

/// Adds a group for the members that aren't in any.
fn with_rest(mut groups: Vec<Vec<MachineId>>, machines: u64) -> Vec<Vec<MachineId>> {
    let named = |id: &MachineId| groups.iter().any(|group| group.contains(id));
    let rest: Vec<MachineId> = MachineId::first(machines).filter(|id| !named(id)).collect();
    if !rest.is_empty() {
        groups.push(rest);
    }
    groups
}

/// Returns the links between members of different groups.
fn links_across(groups: &[Vec<MachineId>]) -> Vec<(Peer, Peer)> {
    let mut links = Vec::new();
    for (at, group) in groups.iter().enumerate() {
        for other in groups[..at].iter().chain(&groups[at + 1..]).flatten() {
            links.extend(group.iter().map(|from| (Peer::Member(*from), Peer::Member(*other))));
        }
    }
    links
}

fn between_members(from: Peer, to: Peer) -> bool {
    matches!((from, to), (Peer::Member(_), Peer::Member(_)))
}

fn number(peer: Peer) -> u64 {
    match peer {
        Peer::Member(id) => id.0,
        Peer::Client(id) => id | 1 << 24,
    }
}

#[cfg(test)]
mod tests {
    use super::{super::World, *};

    /// The packets between members that are in flight after 5 s, in order of arrival: ID, when sent, when due.
    fn arrivals(faults: &[Action]) -> Vec<(u64, Time, Time)> {
        let (mut world, _) = World::new(&Scenario::new(3, 1), false);
        for fault in faults {
            world.act(Time(0), fault.clone()).expect("a fault is possible at any time");
        }
        while world.advance(Time::from_ms(5_000)).is_some() {}
        let there = world.packets().filter(|p| between_members(p.from, p.to));
        there.map(|p| (p.id, p.sent, p.due)).collect()
    }

    #[test]
    fn a_link_keeps_its_order_and_loses_nothing_unless_told() {
        let mut network = Network::new(&Scenario::new(3, 1));
        let ends = (Peer::Member(MachineId(1)), Peer::Member(MachineId(2)));
        let dues: Vec<Time> = (0..50).map(|at| network.due(ends.0, ends.1, Time(at), at)).collect();
        assert!(dues.is_sorted());
        assert!(!network.loses(ends.0, ends.1) && !network.duplicates(ends.0, ends.1));
        network.reorder_per_mille = 1000;
        let dues: Vec<Time> = (0..50).map(|at| network.due(ends.0, ends.1, Time(at), at)).collect();
        assert!(!dues.is_sorted());
    }

    #[test]
    fn a_copy_is_a_packet_of_its_own() {
        let twice = arrivals(&[Action::Duplicate { per_mille: 1000 }]);
        let once = arrivals(&[]);
        assert!(!once.is_empty() && twice.len() >= 2 * once.len());
        let mut ids: Vec<u64> = twice.iter().map(|(id, ..)| *id).collect();
        ids.sort_unstable();
        ids.dedup();
        assert_eq!(ids.len(), twice.len());
    }

    #[test]
    fn a_fast_clock_ticks_more_often_until_all_is_healed() {
        let (mut world, _) = World::new(&Scenario::new(3, 1), false);
        let ticks = |world: &mut World, seconds: u64| {
            let until = world.now() + Time::from_ms(1000 * seconds);
            let moments = std::iter::from_fn(|| world.advance(until));
            let of_n1 = |m: &super::super::Moment| {
                m.event == super::super::Event::Tick { member: MachineId(1) }
            };
            moments.filter(of_n1).count()
        };
        assert_eq!(ticks(&mut world, 2), 20);
        let now = world.now();
        let fast = Action::ClockRate { member: MachineId(1), per_mille: 2000 };
        world.act(now, fast).expect("n1 is there");
        assert!((39..=41).contains(&ticks(&mut world, 2)));
        let now = world.now();
        world.act(now, Action::Heal).expect("always");
        assert!((19..=21).contains(&ticks(&mut world, 2)));
    }
}
