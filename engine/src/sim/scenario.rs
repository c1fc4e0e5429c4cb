//! What a world starts from: a seed, the members and the timings. The same scenario and list of actions always give the same
//! world.

use crate::{
    base::{MachineId, Release, Time, V3_5_16},
    etcd::server::{ReadMode, Rules, Upkeep, WatchLimits},
};

/// The start of a world.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Scenario {
    /// Seeds every random stream.
    pub seed: u64,
    /// How many members there are, numbered from 1: `n1`, `n2`, … Between 1 and [`Scenario::MEMBERS_MAX`].
    pub members: u64,
    /// The release that the members begin with.
    pub release: &'static Release,
    /// How long things take.
    pub timings: Timings,
    /// Which of etcd's safety rules are on.
    pub rules: Rules,
    /// How linearizable reads are served.
    pub reads: ReadMode,
    /// `--snapshot-count`: after how many applied entries a member takes a snapshot.
    pub snapshot_count: u64,
    /// `--snapshot-catchup-entries`: how many entries raft keeps behind a snapshot.
    pub catch_up_entries: u64,
    /// The preallocated size of a segment of the write-ahead log, in bytes. When a segment is full, the next one begins. In etcd
    /// this is a constant, 64 MB (`wal.SegmentSizeBytes`). Here it's usually a thousandth of that, so that you can see new
    /// segments. At least 1.
    pub segment_bytes: u64,
    /// The most bytes of entries in one `MsgApp`, and being applied at a time (in etcd a constant, `maxSizePerMsg`). At least 1.
    pub max_size_per_msg: u64,
    /// The most `MsgApp`s with entries on their way to one follower (in etcd a constant, `maxInflightMsgs`). At least 1.
    pub max_inflight_msgs: u32,
    /// How much a watch's client may leave unread.
    pub watch_limits: WatchLimits,
    /// What the members do by themselves to maintain their stores.
    pub upkeep: Upkeep,
    /// Further flags of etcd for every member, such as `max-learners=2`.
    pub flags: Vec<String>,
}

impl Scenario {
    /// The largest cluster. Etcd recommends seven members at most.
    pub const MEMBERS_MAX: u64 = 9;

    /// Creates a scenario of `members` members with etcd's timings.
    pub fn new(members: u64, seed: u64) -> Scenario {
        Scenario {
            seed,
            members,
            release: &V3_5_16,
            timings: Timings::default(),
            rules: Rules::default(),
            reads: ReadMode::default(),
            snapshot_count: 10_000,
            catch_up_entries: 5_000,
            segment_bytes: 64_000,
            max_size_per_msg: 1 << 20,
            max_inflight_msgs: 512,
            watch_limits: WatchLimits::default(),
            upkeep: Upkeep::default(),
            flags: Vec::new(),
        }
    }

    /// The IDs of all members, ascending.
    pub fn ids(&self) -> impl Iterator<Item = MachineId> + use<> {
        MachineId::first(self.members)
    }
}

impl Default for Scenario {
    fn default() -> Scenario {
        Scenario::new(5, 1)
    }
}

/// How long things take. Where etcd has a default, this is the same. The network is that of three distant cities.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Timings {
    /// `--heartbeat-interval`: one raft tick.
    pub heartbeat: Time,
    /// `--election-timeout` in ticks; the random timeout is between this and twice this.
    pub election_ticks: u64,
    /// The latency between members, one way: shortest and longest.
    pub latency: (Time, Time),
    /// The latency between a client and a member, one way.
    pub client_latency: (Time, Time),
    /// How long an `fdatasync` takes, shortest and longest.
    pub fsync: (Time, Time),
    /// `etcdctl --command-timeout`.
    pub command_timeout: Time,
}

impl Default for Timings {
    fn default() -> Timings {
        let ms = Time::from_ms;
        Timings {
            heartbeat: ms(100),
            election_ticks: 10,
            latency: (ms(14), ms(22)),
            client_latency: (ms(8), ms(12)),
            fsync: (ms(6), ms(10)),
            command_timeout: ms(5000),
        }
    }
}
