//! Why an outsider can't do something right now, and what to do instead.

use crate::{
    base::{MachineId, Time, decisions},
    etcd::{clientv3::load::Load, raft::tracker::confchange::ConfChangeError, server::peer_url},
    sim::{CLOCK_RATES, ClientId, MomentId, PacketId, Scenario, World},
};

decisions! {
    /// Why an action can't be carried out. The world hasn't changed.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub enum ActionError {
        NoSuchMember { member: MachineId, have: u64 } =
            text!("there's no member {}: this cluster has n1 to n{}", member, have),
        AlreadyDown { member: MachineId } = text!("{} is already down: `restart {}`", member, member),
        AlreadyUp { member: MachineId } = text!("{} is already running: `crash {}`", member, member),
        IsPaused { member: MachineId } = text!("{} is paused: `resume {}`", member, member),
        NotPaused { member: MachineId } = text!("{} isn't paused: `pause {}`", member, member),
        ClientIsPaused { client: ClientId } = text!("c{} is paused: `resume c{}`", client, client),
        ClientNotPaused { client: ClientId } = text!("c{} isn't paused: `pause c{}`", client, client),
        NothingToCancel { client: ClientId } = text!("c{} has no such command running: see `jobs`", client),
        TooMuchLoad { requests: u64 } =
            text!("a load can send at most {} requests from at most {} clients, and this would be {}: use a lower rate or a \
                 shorter time", Load::REQUESTS_MAX, Load::CLIENTS_MAX, requests),
        NoSuchPacket { packet: PacketId } =
            text!("packet {} isn't in flight: it has arrived, was lost, or was never sent", packet),
        TooManyBytes = text!("a load can write at most {} bytes: use smaller values or a shorter time", Load::BYTES_MAX),
        EmptyGroup = text!("each group of a partition needs at least one member"),
        MemberTwice { member: MachineId } = text!("{} is in two groups: a member can only be on one side", member),
        NoLinkToSelf = text!("a link needs two different ends, and one must be a member"),
        MinAboveMax { min: Time, max: Time } = text!("the shortest time ({}) is longer than the longest ({})", min, max),
        TooLong { span: Time } = text!("{} is too long: use at most an hour", span),
        AboveAll { per_mille: u32 } = text!("{}.{}% is too much: use at most 100%", per_mille / 10, per_mille % 10),
        NoSuchClock { per_mille: u32 } =
            text!("a clock can't run at {}.{}% of its normal speed: use {}% to {}%, or 0", per_mille / 10, per_mille % 10,
                CLOCK_RATES.start() / 10, CLOCK_RATES.end() / 10),
        LeaseWithoutCheckQuorum = text!("lease reads need check-quorum: run `rule check-quorum on` first"),
        CheckQuorumUnderLease =
            text!("lease reads need check-quorum: run `reads read-index` first, then `rule check-quorum off`"),
        NotAdded { member: MachineId } =
            text!("{} isn't a member yet: run `member add {} --peer-urls={}` first, then `start {}`",
                member, member, peer_url(*member), member),
        NoLog { member: MachineId } = text!("{} has no log on its disk to start from: try another member", member),
        StartedAlready { member: MachineId } =
            text!("{} already has a machine: run `restart {}` if its process is down", member, member),
        NextMachine { next: MachineId } =
            text!("the next new machine is {}: run `member add {} --peer-urls={}`, then `start {}`",
                next, next, peer_url(*next), next),
        NoSuchCertificate = text!("only a member's certificate can have the wrong name, and only a client's can be missing"),
        NoValue { member: MachineId } = text!("{} has no value in its database yet: put a key first", member),
        NoSuchDirectory { dir: String } =
            text!("there's no data directory at {}: create it with `etcdutl snapshot restore FILE --data-dir={}`. \
                A member's own directory is /var/lib/etcd", dir, dir),
        TooManyMachines = text!("there have been {} machines already, and there's no room for more", World::MACHINES_MAX),
        TooManyMembers = text!("a cluster can have at most {} members: run `member remove` first", Scenario::MEMBERS_MAX),
        WasRemoved { member: MachineId } =
            text!("{} was removed, and its ID can't be used again: add a member with a new number", member),
        NoSuchChange { error: ConfChangeError } = text!("this change isn't possible: {}", error),
        NothingThere { member: MachineId, offset: u64, len: u64 } = match len {
            0 => text!("{} has no such file", member),
            len => text!("there's no byte {}: the file has {} {byte|bytes}", offset, len),
        },
        RecordIsFull { moments: MomentId } =
            text!("the recording is full, with {} moments. Go back in time and continue from there, or start again with \
                `cluster 3`", moments),
    }
}

impl std::error::Error for ActionError {}
