//! Refuses the actions that make no sense in a world, before anything changes.

use crate::{
    base::{Bytes, MachineId, NOWHERE, Time},
    etcd::{
        clientv3::{client::Client, load::Load},
        raft::{
            ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2,
            tracker::confchange::Changer,
        },
        server::{EtcdServer, Member, ReadMode, Relayed, Request, Rule, peer_url},
    },
    sim::{
        Action, ActionError, Certificate, ClientId, DiskFile, Machine, PacketId, Peer, Replacement,
        Scenario, World, disk::foreign_files,
    },
};

/// A paused client can only be resumed, and only a paused client can be resumed. Its link can always be slowed down.
pub(crate) fn check_client(world: &World, action: &Action) -> Result<(), ActionError> {
    let Some(client) = action.client() else { return Ok(()) };
    let is_paused = world.client(client).is_some_and(Client::is_paused);
    match (action, is_paused) {
        (Action::ResumeClient { .. }, false) => Err(ActionError::ClientNotPaused { client }),
        (Action::SlowClient { .. } | Action::ResumeClient { .. }, true) | (_, false) => Ok(()),
        (_, true) => Err(ActionError::ClientIsPaused { client }),
    }
}

#[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
pub(crate) fn check_action(world: &World, action: &Action) -> Result<(), ActionError> {
    match action {
        Action::Relay { client, request, relayed } => {
            check_relayed(world, *client, request, relayed)
        }
        Action::Call { call, .. } => {
            check_request(world, &call.request, &call.members(), call.timeout)
        }
        Action::Request { request, endpoints, timeout, .. } => {
            check_request(world, request, endpoints, *timeout)
        }
        Action::Etcdctl { .. } | Action::Reseed { .. } => Ok(()),
        Action::Load { load, .. } => check_load(load),
        Action::Type { client, command, .. } => {
            let runs = world.client(*client).is_some_and(|c| c.is_running(*command));
            if runs { Ok(()) } else { Err(ActionError::NothingToCancel { client: *client }) }
        }
        Action::Cancel { client, command } => {
            let waits = world.client(*client).is_some_and(|client| match command {
                Some(id) => client.is_running(*id) || client.relayed(*id).is_some(),
                None => !client.requests.is_empty() || client.commands().next().is_some(),
            });
            if waits { Ok(()) } else { Err(ActionError::NothingToCancel { client: *client }) }
        }
        Action::Crash { member }
        | Action::Tear { member, .. }
        | Action::Failpoint { member, .. } => check_up(world, *member).map(|_| ()),
        Action::Campaign { member } | Action::Pause { member } | Action::Shutdown { member } => {
            check_awake(world, *member).map(|_| ())
        }
        Action::Resume { member } => match check_up(world, *member)?.is_paused() {
            true => Ok(()),
            false => Err(ActionError::NotPaused { member: *member }),
        },
        Action::Wipe { member, .. } => check_down(world, *member).map(|_| ()),
        Action::Restart { member, how } => check_restart(world, *member, how),
        Action::Start { member } => check_start(world, *member),
        Action::ProposeConfChange { member, changes, transition } => {
            check_conf_change(world, check_awake(world, *member)?, changes, *transition)
        }
        Action::Isolate { member } => check_member(world, *member),
        Action::Cut { from, to }
        | Action::Mend { from, to }
        | Action::Hold { from, to }
        | Action::Release { from, to } => check_link(world, *from, *to),
        Action::Partition { groups } => check_groups(world, groups),
        Action::Drop { packet } => {
            check_packet(world, *packet, world.held().iter().any(|held| held.id == *packet))
        }
        Action::Delay { packet, by } => {
            check_packet(world, *packet, false)?;
            check_span(*by)
        }
        Action::Loss { per_mille }
        | Action::Duplicate { per_mille }
        | Action::Reorder { per_mille } => check_share(*per_mille),
        Action::LinkLoss { ends: [a, b], per_mille } => {
            check_link(world, Peer::Member(*a), Peer::Member(*b))?;
            check_share(*per_mille)
        }
        Action::Heal | Action::PauseClient { .. } | Action::ResumeClient { .. } => Ok(()),
        Action::SlowClient { by, .. } => check_span(*by),
        Action::ClockRate { member, per_mille } => {
            check_member(world, *member)?;
            check_clock(*per_mille)
        }
        Action::Rule { rule: Rule::CheckQuorum, on: false } if world.reads == ReadMode::Lease => {
            Err(ActionError::CheckQuorumUnderLease)
        }
        Action::Reads { mode: ReadMode::Lease } if !world.rules.check_quorum => {
            Err(ActionError::LeaseWithoutCheckQuorum)
        }
        Action::Rule { .. } | Action::Reads { .. } => Ok(()),
        Action::Latency { min, max } => check_range(*min, *max),
        Action::ZoneLatency { zones, min, max } => {
            check_groups(world, zones).and(check_range(*min, *max))
        }
        Action::Certificate { peer, certificate } => match (peer, certificate) {
            (Peer::Member(_), Certificate::Missing) | (Peer::Client(_), Certificate::WrongName) => {
                Err(ActionError::NoSuchCertificate)
            }
            (Peer::Member(member), _) => check_member(world, *member),
            (Peer::Client(_), _) => Ok(()),
        },
        Action::Corrupt { member } => match check_down(world, *member)?.newest_value() {
            Some(_) => Ok(()),
            None => Err(ActionError::NoValue { member: *member }),
        },
        Action::FsyncFails { member } | Action::DiskFull { member, .. } => {
            check_member(world, *member)
        }
        Action::Flip { member, file, offset } => check_flip(world, *member, *file, *offset),
        Action::Fsync { member, min, max } => {
            check_member(world, *member)?;
            check_range(*min, *max)
        }
    }
}

fn check_request(
    world: &World,
    request: &Request,
    endpoints: &[MachineId],
    timeout: Option<Time>,
) -> Result<(), ActionError> {
    if matches!(request, Request::MemberAdd(_)) {
        check_members(world, 0)?;
    }
    // no process listens at `NOWHERE`, but clients may try it anyway
    let mut members = endpoints.iter().filter(|id| **id != NOWHERE);
    members.try_for_each(|id| check_member(world, *id))?;
    timeout.map_or(Ok(()), check_span)
}

/// A message can only continue a stream of its own kind.
fn check_relayed(
    world: &World,
    client: ClientId,
    request: &Request,
    relayed: &Relayed,
) -> Result<(), ActionError> {
    check_member(world, relayed.member)?;
    check_request(world, request, &[], relayed.timeout)?;
    let Some(stream) = relayed.stream else { return Ok(()) };
    let open = world.client(client).and_then(|it| it.relayed(stream));
    match open.is_some_and(|it| request.is_stream() && it.request.method() == request.method()) {
        true => Ok(()),
        false => Err(ActionError::NothingToCancel { client }),
    }
}

fn check_member(world: &World, member: MachineId) -> Result<(), ActionError> {
    find_machine(world, member).map(|_| ())
}

fn find_machine(world: &World, member: MachineId) -> Result<&Machine, ActionError> {
    world.machine(member).ok_or(ActionError::NoSuchMember { member, have: world.members() })
}

fn check_up(world: &World, member: MachineId) -> Result<&Machine, ActionError> {
    let machine = find_machine(world, member)?;
    if machine.is_up() { Ok(machine) } else { Err(ActionError::AlreadyDown { member }) }
}

/// Returns the server of a member that's up and isn't paused.
fn check_awake(world: &World, member: MachineId) -> Result<&EtcdServer, ActionError> {
    let machine = check_up(world, member)?;
    machine.server.as_ref().filter(|_| !machine.is_paused()).ok_or(ActionError::IsPaused { member })
}

fn check_down(world: &World, member: MachineId) -> Result<&Machine, ActionError> {
    let machine = find_machine(world, member)?;
    if machine.is_up() { Err(ActionError::AlreadyUp { member }) } else { Ok(machine) }
}

/// Checks that the configuration has room for one more member, in addition to `others` new ones.
fn check_members(world: &World, others: u64) -> Result<(), ActionError> {
    let members = world.cluster().map_or(0, |cluster| cluster.members().count() as u64);
    let room = members + others < Scenario::MEMBERS_MAX;
    if room { Ok(()) } else { Err(ActionError::TooManyMembers) }
}

fn check_restart(world: &World, member: MachineId, how: &Replacement) -> Result<(), ActionError> {
    if let Some(dir) = &how.data_dir {
        return check_directory(world, member, dir);
    }
    if how.force_new_cluster {
        return check_force_new_cluster(world, member);
    }
    match world.machine(member) {
        None if how.changes_setup() => check_start(world, member),
        Some(machine) if machine.is_up() && how.changes_setup() => {
            check_awake(world, member).map(|_| ())
        }
        _ => {
            let is_unknown =
                check_down(world, member)?.has_to_join() && world.known_at(member).is_none();
            if is_unknown { Err(ActionError::NotAdded { member }) } else { Ok(()) }
        }
    }
}

fn check_start(world: &World, member: MachineId) -> Result<(), ActionError> {
    let next = world.next_machine();
    if (MachineId(1)..next).contains(&member) {
        return Err(ActionError::StartedAlready { member });
    }
    if world.known_at(member).is_none() {
        return Err(ActionError::NotAdded { member });
    }
    if member != next {
        return Err(ActionError::NextMachine { next });
    }
    let room = member.0 <= World::MACHINES_MAX;
    if room { Ok(()) } else { Err(ActionError::TooManyMachines) }
}

/// Refuses changes that could never be valid. Raft itself refuses changes while another one is in progress.
fn check_conf_change(
    world: &World,
    server: &EtcdServer,
    changes: &[(ConfChangeType, MachineId)],
    transition: ConfChangeTransition,
) -> Result<(), ActionError> {
    let mut new = 0;
    for (change, member) in changes {
        let adds = matches!(change, ConfChangeType::AddNode | ConfChangeType::AddLearnerNode);
        let id = member_on(world, *member, *change).id;
        if adds && server.cluster().is_removed(id) {
            return Err(ActionError::WasRemoved { member: *member });
        }
        new += u64::from(adds && server.cluster().member(id).is_none());
    }
    if new > 0 {
        check_members(world, new - 1)?;
    }
    let raft = &server.raft().raft;
    if raft.tracker.config.voters.is_joint() {
        return Ok(());
    }
    let changer = Changer { tracker: &raft.tracker, last_index: raft.raft_log.last_index() };
    let change = conf_change(world, changes, transition);
    let changed = match change.enter_joint() {
        _ if change.leave_joint() => changer.leave_joint(),
        Some(auto_leave) => changer.enter_joint(auto_leave, &change.changes),
        None => changer.simple(&change.changes),
    };
    changed.map(|_| ()).map_err(|error| ActionError::NoSuchChange { error })
}

pub(crate) fn conf_change(
    world: &World,
    changes: &[(ConfChangeType, MachineId)],
    transition: ConfChangeTransition,
) -> ConfChangeV2 {
    let known = |machine| world.known_at(machine).is_some();
    let new = |(kind, machine): &(ConfChangeType, MachineId)| match kind {
        ConfChangeType::AddNode | ConfChangeType::AddLearnerNode => {
            (!known(*machine)).then(|| member_on(world, *machine, *kind))
        }
        ConfChangeType::RemoveNode | ConfChangeType::UpdateNode => None,
    };
    let new: Vec<Member> = changes.iter().filter_map(new).collect();
    let single = |(change_type, machine): &(ConfChangeType, MachineId)| ConfChangeSingle {
        change_type: *change_type,
        node_id: member_on(world, *machine, *change_type).id,
    };
    let changes = changes.iter().map(single).collect();
    let context = match new.as_slice() {
        [] => Bytes::new(),
        new => Bytes::from(Member::list_json(new).as_str()),
    };
    ConfChangeV2 { transition, changes, context }
}

/// Returns the member on a machine, or a new one if the cluster knows no member there yet.
fn member_on(world: &World, machine: MachineId, change: ConfChangeType) -> Member {
    let learner = change == ConfChangeType::AddLearnerNode;
    let new = || Member::added(vec![peer_url(machine)], learner, world.now);
    world.known_at(machine).cloned().unwrap_or_else(new)
}

fn check_link(world: &World, from: Peer, to: Peer) -> Result<(), ActionError> {
    let clients_only = matches!((from, to), (Peer::Client(_), Peer::Client(_)));
    if from == to || clients_only {
        return Err(ActionError::NoLinkToSelf);
    }
    let mut members = [from, to].into_iter().filter_map(|end| pick!(end, Peer::Member(id) => id));
    members.try_for_each(|id| check_member(world, id))
}

fn check_groups(world: &World, groups: &[Vec<MachineId>]) -> Result<(), ActionError> {
    let mut seen = Vec::new();
    for group in groups {
        if group.is_empty() {
            return Err(ActionError::EmptyGroup);
        }
        for id in group {
            check_member(world, *id)?;
            if seen.contains(id) {
                return Err(ActionError::MemberTwice { member: *id });
            }
            seen.push(*id);
        }
    }
    if groups.is_empty() { Err(ActionError::EmptyGroup) } else { Ok(()) }
}

fn check_packet(world: &World, packet: PacketId, also: bool) -> Result<(), ActionError> {
    let exists = also || world.packets().any(|flying| flying.id == packet);
    if exists { Ok(()) } else { Err(ActionError::NoSuchPacket { packet }) }
}

fn check_flip(
    world: &World,
    member: MachineId,
    file: DiskFile,
    offset: u64,
) -> Result<(), ActionError> {
    let machine = check_down(world, member)?;
    let len = file.path(&machine.disk).map_or(0, |path| machine.disk.len(&path));
    if offset < len { Ok(()) } else { Err(ActionError::NothingThere { member, offset, len }) }
}

/// Checks that a member is down and has a log, so that it can continue alone.
fn check_force_new_cluster(world: &World, member: MachineId) -> Result<(), ActionError> {
    let has_log = check_down(world, member)?.has_log();
    if has_log { Ok(()) } else { Err(ActionError::NoLog { member }) }
}

/// Checks that a member is down, and that a client has restored this directory.
fn check_directory(world: &World, member: MachineId, dir: &str) -> Result<(), ActionError> {
    check_down(world, member)?;
    let exists = !foreign_files::directory(world, dir).is_empty();
    if exists { Ok(()) } else { Err(ActionError::NoSuchDirectory { dir: dir.into() }) }
}

fn check_range(min: Time, max: Time) -> Result<(), ActionError> {
    check_span(max)?;
    if min > max { Err(ActionError::MinAboveMax { min, max }) } else { Ok(()) }
}

fn check_span(span: Time) -> Result<(), ActionError> {
    if span > SPAN_MAX { Err(ActionError::TooLong { span }) } else { Ok(()) }
}

fn check_load(load: &Load) -> Result<(), ActionError> {
    let requests = load.requests();
    if requests.saturating_mul(u64::from(load.size)) > Load::BYTES_MAX {
        return Err(ActionError::TooManyBytes);
    }
    let sound = load.per_second > 0 && load.clients > 0 && load.keys > 0;
    let bounded = requests <= Load::REQUESTS_MAX && load.clients <= Load::CLIENTS_MAX;
    if sound && bounded { Ok(()) } else { Err(ActionError::TooMuchLoad { requests }) }
}

fn check_share(per_mille: u32) -> Result<(), ActionError> {
    if per_mille > 1000 { Err(ActionError::AboveAll { per_mille }) } else { Ok(()) }
}

fn check_clock(per_mille: u32) -> Result<(), ActionError> {
    let known = per_mille == 0 || CLOCK_RATES.contains(&per_mille);
    if known { Ok(()) } else { Err(ActionError::NoSuchClock { per_mille }) }
}

/// The speeds at which a clock may run, in milliseconds per second: from half to double. Real clocks differ by far less, but here
/// the effect should be visible.
pub(crate) const CLOCK_RATES: std::ops::RangeInclusive<u32> = 500..=2000;
/// The longest latency, fsync or delay that an action may set.
const SPAN_MAX: Time = Time::from_ms(3_600_000);
