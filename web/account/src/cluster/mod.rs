//! Turns a timeline into the [`Frame`] that the stage is drawn from.

pub mod changes;
pub mod frame;
pub mod group;
pub mod members;
pub mod message;
pub mod sides;
pub mod tally;

use crate::{
    answer::{Answer, fields},
    survey::{is_majority, is_slow, recent_acts},
};
use engine::{
    base::{MachineId, Time, stable_sort::Order},
    etcd::{
        etcdctl::humanize_bytes,
        raft::message::Message,
        server::{Member, Response},
    },
    lab::{insight::monitor::alarms, script::syntax::print},
    sim::{
        Action, Body, Client, Event, Loss, Machine, Moment, Network, Outstanding, Packet, Peer,
        What, World, timeline::Timeline,
    },
};
use frame::{ClientView, Frame, GroupView, LinkView, LostView, PacketView, Standing};
use message::Class;
use sides::Sides;
use std::collections::BTreeMap;

/// Returns the cluster at the playhead.
pub fn frame(timeline: &Timeline) -> Frame {
    let world = timeline.world();
    let network = world.network();
    let groups = groups(world, network);
    let (packets, piles) = packets(world);
    let (mut members, alarms) = (members::all(world), alarms(world));
    for view in &mut members {
        view.alarm =
            alarms.iter().find(|(_, name)| name.id == view.member).map(|(alarm, _)| *alarm);
    }
    Frame {
        moment: timeline.cursor(),
        head: timeline.head(),
        now: timeline.now(),
        sides: Sides::new(world, members.iter().filter(|view| view.has_seat()).map(|view| view.id)),
        changes: changes::Changes::new(world, &members),
        members,
        alarms,
        request: members::newest_request(timeline),
        next: world.next_machine(),
        links: links(world, network),
        latency: network.latency,
        packets,
        piles,
        lost: lost(timeline),
        dropped: recent_acts(timeline)
            .filter_map(
                |act| if let Action::Drop { packet } = act.action { Some(packet) } else { None },
            )
            .collect(),
        clients: clients(world),
        saved: world
            .clients()
            .flat_map(|c| c.files.keys().map(|name| (c.id, name.clone())))
            .collect(),
        groups,
        rules: *world.rules(),
        reads: world.reads(),
    }
}

/// Returns the first packets of each direction between two ends, and how many more there are in
/// that direction. There may be a hundred thousand packets.
fn packets(world: &World) -> (Vec<PacketView>, Vec<(Peer, Peer, usize)>) {
    let (mut shown, mut ways) = (Vec::new(), BTreeMap::new());
    let in_flight = world.packets().map(|packet| (packet, false));
    for (packet, held) in in_flight.chain(world.held().iter().map(|packet| (packet, true))) {
        let count: &mut usize = ways.entry((packet.from, packet.to)).or_default();
        *count += 1;
        if *count <= SHOWN_MAX {
            shown.push(packet_view(world, packet, held));
        }
    }
    let more = ways.into_iter().filter(|(_, count)| *count > SHOWN_MAX);
    (shown, more.map(|((from, to), count)| (from, to, count - SHOWN_MAX)).collect())
}

/// The packets that are drawn per direction: those that arrive next.
const SHOWN_MAX: usize = 4;

/// Returns the groups of running members that can reach each other, or nothing if there's only one group.
fn groups(world: &World, network: &Network) -> Vec<GroupView> {
    let runs = |machine: &&Machine| {
        machine.is_up()
            && !machine.is_paused()
            && members::standing(world, machine) == Standing::Member
    };
    let mut left: Vec<MachineId> = world.machines().filter(runs).map(|it| it.id).collect();
    let mut groups = Vec::new();
    while let Some(first) = left.first().copied() {
        left.remove(0);
        let mut members = vec![first];
        let mut at = 0;
        while let Some(from) = members.get(at).copied() {
            let (from, mut reached) = (Peer::Member(from), Vec::new());
            left.retain(|id| {
                let to = Peer::Member(*id);
                let is_apart = network.is_cut(from, to)
                    || network.is_cut(to, from)
                    || !world.is_same_cluster(first, *id);
                reached.extend((!is_apart).then_some(*id));
                is_apart
            });
            members.extend(reached);
            at += 1;
        }
        members.order();
        let quorum = is_majority(world, first, |machine| members.contains(&machine.id));
        groups.push(GroupView { quorum, members });
    }
    if groups.len() > 1 { groups } else { Vec::new() }
}

fn links(world: &World, network: &Network) -> Vec<LinkView> {
    let view = |a: Peer, b: Peer| {
        let (cut_ab, cut_ba) = (network.is_cut(a, b), network.is_cut(b, a));
        let held = network.is_held(a, b) || network.is_held(b, a);
        let is_slow = matches!((a, b), (Peer::Member(a), Peer::Member(b)) if is_slow(world, a, b));
        let is_lossy = network.loss(a, b) > 0;
        LinkView { a, b, cut_ab, cut_ba, held, is_slow, is_lossy }
    };
    let here = world.machines().filter(|machine| {
        machine.is_up() || members::standing(world, machine) != Standing::Removed
    });
    let ids: Vec<MachineId> = here.map(|machine| machine.id).collect();
    let mut links = Vec::new();
    for (at, a) in ids.iter().enumerate() {
        for b in &ids[at + 1..] {
            links.push(view(Peer::Member(*a), Peer::Member(*b)));
        }
    }
    for client in world.clients() {
        let all = ids.iter().map(|id| view(Peer::Client(client.id), Peer::Member(*id)));
        links.extend(all.filter(|link| link.cut_ab || link.cut_ba || link.held));
    }
    links
}

fn clients(world: &World) -> Vec<ClientView> {
    let mut views: Vec<ClientView> = world.clients().map(|of| client(world, of)).collect();
    if !views.iter().any(|view| view.id == engine::lab::script::TERMINAL) {
        // the terminal is shown even before it has sent anything
        let (id, endpoint) = (engine::lab::script::TERMINAL, MachineId(1));
        let terminal = ClientView { id, endpoint, paused: false, waits: None, last: None };
        views.insert(0, terminal);
    }
    views
}

fn client(world: &World, client: &Client) -> ClientView {
    let waiting = client.requests.values().next_back();
    let endpoint = waiting.map(|waiting| waiting.member).or_else(|| client.last_member());
    ClientView {
        id: client.id,
        endpoint: endpoint.unwrap_or_default(),
        paused: client.is_paused(),
        waits: waiting.map(|waiting| request_line(client, waiting)),
        last: client.last().map(|(_, outcome)| Answer::new(world, None, outcome)),
    }
}

/// Returns a request as the visitor would type it. If it belongs to a command that is still
/// running, returns the command.
fn request_line(client: &Client, waiting: &Outstanding) -> String {
    let command = waiting.command.map(|(command, _)| command);
    let running = client.commands().find(|(number, _)| Some(*number) == command);
    match running.and_then(|(_, running)| running.call()).filter(|call| call.task.is_some()) {
        // the endpoints are left out because the stage draws a line to the member that was asked
        Some(call) => print::call(&call.without_endpoints().without_passwords()),
        None => print::request(&waiting.request),
    }
}

fn members(world: &World, members: &[Member]) -> String {
    members.iter().map(|member| world.name(member.id).to_string()).collect::<Vec<_>>().join(" ")
}

fn packet_view(world: &World, packet: &Packet, held: bool) -> PacketView {
    let class = Class::for_kind(packet.kind());
    let refusal = |name: &str| (true, name.to_string(), "✗".to_string(), None);
    let (refuses, name, brief, term) = match &packet.body {
        Body::Raft(message) | Body::Snapshot { message, .. } => {
            // a pre-vote carries a term that no member is in yet, so its colour comes from the
            // sender's own term
            let is_pre_vote = matches!(class, Class::PreVote | Class::PreVoteAnswer);
            let sender = || world.server_of(message.from).map(|server| server.term());
            let term =
                if is_pre_vote { sender() } else { Some(message.term) }.filter(|term| *term > 0);
            (message.reject, message.msg_type.to_string(), raft_brief(class, message), term)
        }
        Body::Request { request, .. } | Body::Say { request, .. } => {
            (false, request.name().to_string(), request.verb().to_string(), None)
        }
        Body::Reply { result: Ok(response), .. } | Body::Push { response, .. } => {
            (false, response.name().to_string(), response_brief(world, response), None)
        }
        Body::Reply { result: Err(_), .. } => refusal("error"),
        Body::Gone { .. } => refusal("410 Gone"),
        Body::Refused { .. } | Body::Connected { incarnation: None, .. } => {
            refusal("connection refused")
        }

        Body::Window { .. } => (false, "WINDOW_UPDATE".to_string(), "…".to_string(), None),
        Body::Closed { .. } => refusal("connection closed"),
        Body::Cancel { .. } => refusal("RST_STREAM"),
        Body::Connect { .. } => (false, "connect".to_string(), String::new(), None),
        Body::Connected { incarnation: Some(_), .. } => {
            (false, "connected".to_string(), String::new(), None)
        }
    };
    let Packet { id, from, to, sent, due, .. } = *packet;
    let carries = if let Body::Snapshot { db, .. } = &packet.body { db.len() as u64 } else { 0 };
    let reads = matches!(class, Class::Heartbeat | Class::HeartbeatAnswer) && !brief.is_empty();
    let is_dial = matches!(packet.body, Body::Connect { .. } | Body::Connected { .. });
    PacketView {
        is_dial,
        id,
        from,
        to,
        sent,
        due,
        class,
        refuses,
        reads,
        term,
        name,
        brief,
        held,
        carries,
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a new response shows its fields")]
pub fn response_brief(world: &World, response: &Response) -> String {
    match response {
        Response::Put(_) => "OK".to_string(),
        Response::Range(get) => format!("{}", get.count),
        Response::DeleteRange(del) => format!("{}", del.deleted),
        Response::MemberAdd(add) => world.name(add.member.id).to_string(),
        Response::MemberRemove(remove) => members(world, &remove.members),
        Response::MemberUpdate(update) => members(world, &update.members),
        Response::MemberPromote(promote) => members(world, &promote.members),
        Response::MemberList(list) => members(world, &list.members),
        Response::Status(status) => status.raft_index.to_string(),
        Response::HashKV(hash) => format!("{:08x}", hash.hash),
        Response::Snapshot(snapshot) => humanize_bytes(snapshot.blob.len() as i64),
        Response::Txn(txn) => if txn.succeeded { "✓" } else { "✗" }.to_string(),
        Response::LeaseGrant(lease) => format!("{}s", lease.ttl),
        Response::LeaseKeepAlive(lease) => format!("{}s", lease.ttl),
        Response::LeaseTimeToLive(lease) => format!("{}s", lease.ttl),
        Response::LeaseLeases(list) => list.leases.len().to_string(),
        Response::Watch(watch) if watch.events.is_empty() => "✓".to_string(),
        Response::Watch(watch) => format!("+{}", watch.events.len()),
        other => fields(other),
    }
}

/// Describes a Raft message with symbols that need no translation.
fn raft_brief(class: Class, message: &Message) -> String {
    let verdict = if message.reject { "✗" } else { "✓" };
    match class {
        Class::Append => match (message.entries.first(), message.entries.last()) {
            (Some(first), Some(last)) if first.index < last.index => {
                format!("+{}–{}", first.index, last.index)
            }
            (Some(only), _) => format!("+{}", only.index),
            _ => String::new(),
        },
        Class::AppendAnswer => format!("{verdict}{}", message.index),
        Class::Vote | Class::PreVote => "?".to_string(),
        Class::VoteAnswer | Class::PreVoteAnswer => verdict.to_string(),
        Class::Heartbeat | Class::HeartbeatAnswer => {
            message.read_number().map(|number| format!("ctx {number}")).unwrap_or_default()
        }
        Class::ReadIndexAnswer => message.index.to_string(),
        Class::ReadIndex => "ReadIndex".to_string(),
        Class::Proposal | Class::Snapshot | Class::Other => String::new(),
        Class::Request | Class::Reply | Class::Refusal => String::new(),
    }
}

/// Returns the packets lost within the last [`LOST_SHOWN`], newest first. A repaired link has no such marks,
/// and neither has a member that you've restarted.
fn lost(timeline: &Timeline) -> Vec<LostView> {
    let mut views = Vec::new();
    let (cursor, world) = (timeline.cursor(), timeline.world());
    let last_action = recent_acts(timeline).next().map(|act| act.moment);
    let is_up =
        |peer| matches!(peer, Peer::Member(id) if world.machine(id).is_some_and(Machine::is_up));
    for moment_id in (cursor.saturating_sub(LOOKED_BACK)..=cursor).rev() {
        let Some(moment) = timeline.moment(moment_id) else { break };
        if timeline.now().since(moment.at) > LOST_SHOWN {
            break;
        }
        if let Some((from, to, why)) = loss(moment)
            && (why != Loss::Cut || world.network().is_cut(from, to))
            && (why != Loss::Down || !is_up(to) || last_action < Some(moment_id))
        {
            let at_door = matches!(why, Loss::Down | Loss::OtherCluster);
            views.push(LostView { from, to, at_door });
        }
    }
    views
}

/// Returns the sender and the receiver of the packet that was lost or dropped at a moment.
fn loss(moment: &Moment) -> Option<(Peer, Peer, Loss)> {
    if let Event::Lost { from, to, why, .. } = moment.event {
        return Some((from, to, why));
    }
    moment.traces.iter().find_map(|trace| {
        let What::Network(engine::sim::trace::Network::PacketDropped { from, to, .. }) = trace.what
        else {
            return None;
        };
        Some((from, to, Loss::Dropped))
    })
}

const LOST_SHOWN: Time = Time::from_ms(80);
const LOOKED_BACK: u32 = 80;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::frame::Role;
    use engine::sim::Scenario;

    fn led(members: u64) -> Timeline {
        let mut timeline = Timeline::new(Scenario::new(members, 7));
        while frame(&timeline).leader().is_none() {
            timeline.step();
        }
        timeline
    }

    #[test]
    fn a_frame_shows_every_member_and_every_pair() {
        let view = frame(&led(5));
        assert_eq!(view.members.len(), 5);
        assert_eq!(view.links.len(), 10);
        let leader = view.leader().expect("somebody leads");
        assert!(leader.timer.is_none(), "a leader waits for no election");
        assert_eq!(view.clients.len(), 1, "the terminal stands there from the start");
    }

    #[test]
    fn a_partition_is_groups_and_not_ten_cuts() {
        let mut timeline = led(5);
        let groups = vec![[1, 2].map(MachineId).to_vec(), [3, 4, 5].map(MachineId).to_vec()];
        timeline.act(Action::Partition { groups }).unwrap();
        let view = frame(&timeline);
        assert_eq!(view.groups.iter().map(|group| group.quorum).collect::<Vec<_>>(), [false, true]);
        assert_eq!(view.links.iter().filter(|link| link.cut_ab && link.cut_ba).count(), 6);
    }

    #[test]
    fn a_group_counts_only_its_running_members() {
        let mut timeline = led(5);
        let groups = vec![[1, 2].map(MachineId).to_vec(), [3, 4, 5].map(MachineId).to_vec()];
        timeline.act(Action::Partition { groups }).unwrap();
        timeline.act(Action::Crash { member: MachineId(4) }).unwrap();
        let view = frame(&timeline);
        assert!(view.groups.iter().all(|group| !group.quorum), "{:?}", view.groups);
        assert_eq!(view.groups[1].members, [3, 5].map(MachineId));
    }

    #[test]
    fn a_crashed_member_has_no_memory() {
        let mut timeline = led(3);
        timeline.act(Action::Crash { member: MachineId(2) }).unwrap();
        let view = frame(&timeline);
        let down = view.member(MachineId(2)).unwrap();
        assert_eq!((down.role, down.revision), (Role::Crashed, None));
    }
}
