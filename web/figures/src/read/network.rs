//! Who can reach whom, and the messages between the rows.

use super::{Row, log::Entry, script::Script};
use account::{
    cluster::{
        frame::{Frame, PacketView},
        sides::Sides,
    },
    request::{Lost, Request},
    survey::is_majority,
};
use engine::{
    base::{MachineId, Time},
    etcd::raft::MessageType,
    sim::{Body, Machine, Peer, World, timeline::Timeline},
};

#[derive(Clone, PartialEq, Debug)]
pub struct Network {
    /// Sorted by their side's first member.
    pub sheets: Vec<Sheet>,
    /// The cut links within sheets.
    pub cuts: Vec<Cut>,
    pub messages: Vec<Message>,
    pub lost: Vec<Lost>,
}

/// Members of one cluster that are joined by links which work in at least one direction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sheet {
    pub members: Vec<MachineId>,
    /// Its cluster, counted from 1, if there are several.
    pub cluster: Option<usize>,
    /// `None` if it's the only sheet, or if a cut within it leaves open who can reach a majority.
    pub verdict: Option<Verdict>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The sheet's running voters, and all voters of the cluster.
    pub running: usize,
    pub voters: usize,
    pub is_majority: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cut {
    pub from: MachineId,
    pub to: MachineId,
    pub is_one_way: bool,
}

/// A message between two members.
#[derive(Clone, PartialEq, Debug)]
pub struct Message {
    pub packet: PacketView,
    pub from: MachineId,
    pub to: MachineId,
    pub is_followed: bool,
    /// Its link is cut, so it won't arrive unless that changes.
    pub is_doomed: bool,
    /// The entries that it carries and that have a column, if the receiver doesn't have them yet.
    pub entries: Vec<Entry>,
}

impl Network {
    pub(super) fn read(
        timeline: &Timeline,
        frame: &Frame,
        rows: &[Row],
        request: Option<&Request>,
        script: Option<&Script>,
    ) -> Network {
        let (world, is_flood) = (timeline.world(), super::is_flood(timeline));
        let groups = groups(world, rows);
        let cuts: Vec<Cut> = groups.iter().flat_map(|(_, members)| cuts(world, members)).collect();
        let clusters = distinct(groups.iter().map(|(cluster, _)| *cluster));
        let sheets = groups.iter().map(|(cluster, members)| {
            let number = clusters.iter().take_while(|other| *other != cluster).count() + 1;
            // if a cluster is down beside a running one, no process knows its voters
            let is_known = cluster.is_some() || clusters.len() == 1;
            let is_clear = groups.len() > 1 && !cuts.iter().any(|cut| members.contains(&cut.from));
            Sheet {
                members: members.clone(),
                cluster: (clusters.len() > 1).then_some(number),
                verdict: (is_known && is_clear).then(|| verdict(world, frame, *cluster, members)),
            }
        });
        let sheets = sheets.collect();

        let mut lost = request.map_or(Vec::new(), |request| request.lost.clone());
        for view in frame.lost.iter().filter(|_| !is_flood) {
            if let (Peer::Member(from), Peer::Member(to)) = (view.from, view.to)
                && !lost.iter().any(|known| known.from == from && known.to == to)
            {
                let is_lost_at_receiver = view.at_door;
                lost.push(Lost { from, to, is_lost_at_receiver, is_followed: false });
            }
        }
        let messages = if is_flood { Vec::new() } else { messages(world, frame, rows, request) };
        let mut network = Network { sheets, cuts, messages, lost };
        if let Some(script) = script {
            network.keep_to(script, timeline.now());
        }
        network
    }

    /// Leaves out the messages that a story isn't about, and those that a later step sends.
    fn keep_to(&mut self, script: &Script, now: Time) {
        self.lost.retain(|lost| lost.is_followed);
        self.messages.retain(|message| {
            let is_early = script.is_before_sending() && message.packet.sent == now;
            !is_early
                && (message.is_followed || message.entries.iter().any(|entry| entry.is_followed))
        });
    }
}

fn is_cut(world: &World, from: MachineId, to: MachineId) -> bool {
    world.network().is_cut(Peer::Member(from), Peer::Member(to))
}

/// Returns the members of each cluster on each side of the network.
fn groups(world: &World, rows: &[Row]) -> Vec<(Option<MachineId>, Vec<MachineId>)> {
    let ids = rows.iter().map(|row| row.member.id);
    let mut sides = Sides::new(world, ids.clone()).groups;
    // a member that hasn't started has no links yet, so it waits where `Sides::start` will put it
    if let Some(last) = sides.last_mut() {
        last.extend(ids.filter(|id| world.machine(*id).is_none()));
    }

    let mut groups = Vec::new();
    for side in sides {
        let views = rows.iter().map(|row| &row.member).filter(|view| side.contains(&view.id));
        for cluster in distinct(views.clone().map(|view| view.cluster)) {
            let members = views.clone().filter(|view| view.cluster == cluster);
            groups.push((cluster, members.map(|view| view.id).collect()));
        }
    }
    groups
}

/// Returns each item once, in the order in which they first appear.
fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut seen = Vec::new();
    for item in items {
        if !seen.contains(&item) {
            seen.push(item);
        }
    }
    seen
}

fn cuts(world: &World, group: &[MachineId]) -> Vec<Cut> {
    let pairs = group.iter().flat_map(|from| group.iter().map(move |to| (*from, *to)));
    let cuts = pairs.filter(|(from, to)| is_cut(world, *from, *to));
    let cuts = cuts.map(|(from, to)| Cut { from, to, is_one_way: !is_cut(world, to, from) });
    cuts.filter(|cut| cut.is_one_way || cut.from < cut.to).collect()
}

fn verdict(
    world: &World,
    frame: &Frame,
    cluster: Option<MachineId>,
    members: &[MachineId],
) -> Verdict {
    let informed = cluster.and_then(|cluster| world.most_applied(cluster));
    let voters = informed.map(|server| server.raft().raft.tracker.config.voters.ids());
    let counts = |machine: &Machine| {
        let votes = voters.as_ref().is_none_or(|voters| voters.contains(machine.member()));
        votes && machine.is_up() && !machine.is_paused() && members.contains(&machine.id)
    };
    Verdict {
        running: world.machines().filter(|machine| counts(machine)).count(),
        voters: voters.as_ref().map_or(frame.ids(false).len(), |voters| voters.len()),
        is_majority: cluster.is_some_and(|cluster| is_majority(world, cluster, counts)),
    }
}

fn messages(world: &World, frame: &Frame, rows: &[Row], request: Option<&Request>) -> Vec<Message> {
    let mut messages: Vec<Message> = Vec::new();
    for packet in world.packets().chain(world.held()) {
        let (Peer::Member(from), Peer::Member(to)) = (packet.from, packet.to) else { continue };
        let Some(view) = frame.packet(packet.id) else { continue };
        let mut entries = Vec::new();
        if let Body::Raft(message) = &packet.body
            && message.msg_type == MessageType::App
        {
            let earlier = messages.iter().filter(|message| message.to == to);
            let coming = earlier.flat_map(|message| &message.entries);
            let known: Vec<&Entry> = shown(rows, to).chain(coming).collect();
            let is_same = |entry: &Entry, index, term| entry.index == index && entry.term == term;
            let carried = shown(rows, from).filter(|entry| {
                message.entries.iter().any(|it| is_same(entry, it.index, it.term))
                    && !known.iter().any(|it| is_same(entry, it.index, it.term))
            });
            entries = carried.cloned().collect();
        }
        messages.push(Message {
            packet: view.clone(),
            from,
            to,
            is_followed: request.is_some_and(|request| request.packets.contains(&packet.id)),
            is_doomed: is_cut(world, from, to),
            entries,
        });
    }
    messages
}

/// Returns the entries that a member's row shows.
fn shown(rows: &[Row], member: MachineId) -> impl Iterator<Item = &Entry> {
    let logs = rows.iter().filter(move |row| row.member.id == member).flat_map(|row| &row.log);
    logs.flat_map(|log| &log.cells).flat_map(|cell| &cell.entry)
}
