//! Generates any command, action and scenario for the property tests.

use super::*;
use crate::sim::{DiskFile, Failpoint};

fn bytes() -> impl Strategy<Value = Vec<u8>> {
    prop_oneof![
        prop::collection::vec(any::<u8>(), 0..6),
        "[-a-z#|'\" \\\\\t中é]{0,5}".prop_map(String::into_bytes),
    ]
}

fn time() -> impl Strategy<Value = Time> {
    (0..=3_600_000_000u64).prop_map(Time)
}

fn times() -> impl Strategy<Value = (Time, Time)> {
    (time(), time()).prop_map(|(a, b)| (a.min(b), a.max(b)))
}

/// A key and a range end, as etcdctl can produce them.
fn range() -> impl Strategy<Value = (crate::base::Bytes, crate::base::Bytes)> {
    (bytes(), bytes(), 0..4).prop_map(|(key, end, kind)| match kind {
        0 => (key.into(), end.into()),
        1 if !key.is_empty() => (key.clone().into(), prefix_end(&key)),
        2 if !key.is_empty() => (key.into(), vec![0].into()),
        3 => (vec![0].into(), vec![0].into()),
        _ => (key.into(), Vec::new().into()),
    })
}

pub fn request() -> impl Strategy<Value = Request> {
    let number = || prop_oneof![Just(0), 1..i64::MAX];
    let put = (bytes(), bytes(), any::<i64>(), any::<[bool; 3]>()).prop_map(
        |(key, value, lease, [prev_kv, ignore_value, ignore_lease])| {
            let value = if ignore_value { Vec::new() } else { value };
            let (key, value) = (key.into(), value.into());
            Request::Put(PutRequest { key, value, lease, prev_kv, ignore_value, ignore_lease })
        },
    );
    let del = (range(), any::<bool>()).prop_map(|((key, range_end), prev_kv)| {
        Request::DeleteRange(DeleteRangeRequest { key, range_end, prev_kv })
    });
    let sort = (0..5, 0..3).prop_filter("the client drops it", |sort| *sort != (0, 1));
    let gets = (range(), any::<i64>(), number(), sort, any::<[bool; 3]>());
    let get = gets.prop_map(|((key, range_end), limit, revision, sort, flags)| {
        Request::Range(RangeRequest {
            key,
            range_end,
            limit,
            revision,
            sort_target: sort.0,
            sort_order: sort.1,
            serializable: flags[0],
            keys_only: flags[1],
            count_only: flags[2] && !flags[1],
            ..RangeRequest::default()
        })
    });
    let id = || prop_oneof![0..10u64, any::<u64>()];
    let urls = prop::collection::vec("http://[a-z]{1,3}:[0-9]{1,5}", 1..3);
    let urls = prop_oneof![urls, machine().prop_map(|id| vec![peer_url(id)])];
    let add = (urls, any::<bool>())
        .prop_map(|(peer_urls, is_learner)| MemberAddRequest { peer_urls, is_learner });
    prop_oneof![
        put,
        del,
        get,
        add.prop_map(Request::MemberAdd),
        id().prop_map(|id| Request::MemberRemove(MemberRemoveRequest { id })),
        id().prop_map(|id| Request::MemberPromote(MemberPromoteRequest { id })),
        Just(Request::MemberList(MemberListRequest { linearizable: true })),
        id().prop_map(|target_id| Request::MoveLeader(MoveLeaderRequest { target_id })),
        Just(Request::Status(StatusRequest {})),
        Just(Request::Alarm(AlarmRequest::default())),
        Just(Request::AuthUserList(AuthUserListRequest {})),
        Just(Request::AuthRoleList(AuthRoleListRequest {})),
    ]
}

fn machine() -> impl Strategy<Value = MachineId> {
    (1..10u64).prop_map(MachineId)
}

fn peers() -> impl Strategy<Value = (Peer, Peer)> {
    let peer = || {
        (1..10u64, any::<bool>()).prop_map(|(id, client)| match client {
            true => Peer::Client(id),
            false => Peer::Member(MachineId(id)),
        })
    };
    (peer(), peer()).prop_filter("no link", |(from, to)| {
        from != to && !matches!((from, to), (Peer::Client(_), Peer::Client(_)))
    })
}

pub fn action() -> impl Strategy<Value = Action> {
    let link = (peers(), 0..4usize)
        .prop_map(|((from, to), action)| LinkAction::ALL[action].action(from, to));
    let groups = (
        Just(MachineId::first(9).collect::<Vec<MachineId>>()).prop_shuffle(),
        1..4usize,
        1..9usize,
    );
    let partition = groups.prop_map(|(ids, size, most)| Action::Partition {
        groups: ids[..most].chunks(size).map(<[MachineId]>::to_vec).collect(),
    });
    let endpoints = prop::collection::vec(machine(), 0..3);
    let sent = (1..4u64, request(), endpoints, prop::option::of(time()));
    prop_oneof![
        sent.prop_map(|(client, request, endpoints, timeout)| Action::Request {
            client,
            request,
            endpoints,
            timeout
        }),
        link,
        partition,
        Just(Action::Heal),
        machine().prop_map(|member| Action::Crash { member }),
        (machine(), any::<u64>()).prop_map(|(member, sectors)| Action::Tear { member, sectors }),
        machine().prop_map(Action::restart),
        machine().prop_map(|member| Action::Start { member }),
        conf_change(),
        machine().prop_map(|member| Action::Isolate { member }),
        machine().prop_map(|member| Action::Campaign { member }),
        any::<u64>().prop_map(|packet| Action::Drop { packet }),
        (prop::sample::select(Rule::ALL.to_vec()), any::<bool>())
            .prop_map(|(rule, on)| Action::Rule { rule, on }),
        prop::sample::select(ReadMode::ALL.to_vec()).prop_map(|mode| Action::Reads { mode }),
        (any::<u64>(), time()).prop_map(|(packet, by)| Action::Delay { packet, by }),
        (0..=1000u32).prop_map(|per_mille| Action::Loss { per_mille }),
        (machine(), machine(), 0..=1000u32)
            .prop_map(|(a, b, per_mille)| Action::LinkLoss { ends: [a, b], per_mille }),
        (0..=1000u32).prop_map(|per_mille| Action::Duplicate { per_mille }),
        (0..=1000u32).prop_map(|per_mille| Action::Reorder { per_mille }),
        (machine(), 500..=2000u32)
            .prop_map(|(member, per_mille)| Action::ClockRate { member, per_mille }),
        machine().prop_map(|member| Action::FsyncFails { member }),
        machine().prop_map(|member| Action::Corrupt { member }),
        machine().prop_map(|member| Action::Shutdown { member }),
        restart(),
        (machine(), 0..3usize).prop_map(|(member, kind)| Action::Certificate {
            peer: crate::sim::Peer::Member(member),
            certificate: crate::sim::Certificate::NAMED[kind].1
        }),
        (machine(), prop::option::of(prop::sample::select(Failpoint::NAMED.to_vec())))
            .prop_map(|(member, at)| Action::Failpoint { member, at: at.map(|(_, at)| at) }),
        (machine(), any::<bool>()).prop_map(|(member, full)| Action::DiskFull { member, full }),
        (machine(), prop::sample::select(DiskFile::NAMED.to_vec()), any::<u64>())
            .prop_map(|(member, (_, file), offset)| Action::Flip { member, file, offset }),
        times().prop_map(|(min, max)| Action::Latency { min, max }),
        (machine(), times()).prop_map(|(member, (min, max))| Action::Fsync { member, min, max }),
    ]
}

fn restart() -> impl Strategy<Value = Action> {
    let how = (
        prop::option::of(prop::sample::select(crate::base::Release::ALL.to_vec())),
        prop::collection::vec("x[a-z]{1,4}(=[ -~]{0,5})?", 0..3),
        prop::collection::vec("[a-z]{1,4}", 0..3),
        any::<bool>(),
        prop::option::of("[a-z ]{1,8}"),
    );
    (machine(), how).prop_map(|(member, (release, flags, without, force_new_cluster, data_dir))| {
        let how = crate::sim::Replacement { release, flags, without, force_new_cluster, data_dir };
        Action::Restart { member, how }
    })
}

fn conf_change() -> impl Strategy<Value = Action> {
    use crate::etcd::raft::{ConfChangeTransition as Transition, ConfChangeType as Kind};
    let kinds = vec![Kind::AddNode, Kind::AddLearnerNode, Kind::RemoveNode];
    let changes = prop::collection::vec((prop::sample::select(kinds), machine()), 0..4);
    let ways = vec![Transition::Auto, Transition::JointImplicit, Transition::JointExplicit];
    (machine(), changes, prop::sample::select(ways)).prop_map(|(member, changes, transition)| {
        Action::ProposeConfChange { member, changes, transition }
    })
}

fn scenario() -> impl Strategy<Value = Scenario> {
    let timings = (1000..10_000_000u64, 2..1000u64, times(), times(), times(), time()).prop_map(
        |(heartbeat, election_ticks, latency, client_latency, fsync, command_timeout)| Timings {
            heartbeat: Time(heartbeat),
            election_ticks,
            latency,
            client_latency,
            fsync,
            command_timeout,
        },
    );
    let rules = any::<[bool; 8]>().prop_map(|on| {
        let mut rules = Rules::default();
        Rule::ALL.into_iter().zip(on).for_each(|(rule, on)| rules.set(rule, on));
        rules
    });
    let reads = prop::sample::select(ReadMode::ALL.to_vec());
    let snapshots = prop_oneof![Just((10_000, 5_000)), (1..=1_000_000u64, 0..=1_000_000u64)];
    let timings = prop_oneof![Just(Timings::default()), timings];
    let flow = prop_oneof![Just((1 << 20, 512)), (1..=1_000_000u64, 1..=1000u32)];
    (any::<u64>(), 1..=9u64, timings, rules, reads, snapshots, flow)
        .prop_map(|(seed, members, timings, rules, reads, snapshots, flow)| Scenario {
            release: crate::base::Release::ALL[seed as usize % 4],
            flags: match seed % 5 {
                0 => vec!["max-learners=2".into()],
                1 => vec![format!("max-wals={}", seed % 7)],
                _ => Vec::new(),
            },
            seed,
            members,
            timings,
            rules,
            reads,
            snapshot_count: snapshots.0,
            catch_up_entries: snapshots.1,
            segment_bytes: seed % 64_000_000 + 1,
            max_size_per_msg: flow.0,
            max_inflight_msgs: flow.1,
            watch_limits: crate::etcd::server::WatchLimits {
                window_bytes: seed % 65_535 + 1,
                buffer_responses: (seed % 128 + 1) as usize,
            },
            upkeep: Upkeep {
                limits: Default::default(),
                max_wals: Upkeep::default().max_wals,
                auto_compaction: match seed % 3 {
                    0 => AutoCompaction::Off,
                    1 => AutoCompaction::Periodic(Time(seed % 1_000_000_007 + 1)),
                    _ => AutoCompaction::Revision((seed % 1_000_003 + 1) as i64),
                },
                progress_interval: Time(seed % 1_000_000_009 + 1),
                lease_checkpoint: seed % 2 == 1,
                lease_checkpoint_persist: seed % 5 == 1,
                quota: crate::etcd::server::Quota((seed % 1_000_003) as i64),
                initial_corrupt_check: seed % 7 == 1,
                corrupt_check_time: (seed % 4 == 1)
                    .then_some(Time(seed % 1_000_000_021 + 1_000_000)),
                compact_hash_check_time: (seed % 6 == 1)
                    .then_some(Time(seed % 1_000_000_033 + 1_000_000)),
            },
        })
        .prop_filter("a lease needs check-quorum", |scenario| {
            scenario.reads != ReadMode::Lease || scenario.rules.check_quorum
        })
}

fn why() -> impl Strategy<Value = Why> {
    let entry = (any::<u64>(), prop::option::of(machine()));
    prop_oneof![
        Just(Why::Pending),
        Just(Why::NoLeader),
        Just(Why::Txn),
        machine().prop_map(Why::NotLeader),
        entry.prop_map(|(index, leader)| Why::Entry { index, leader }),
        (1..9u64).prop_map(Why::Read),
    ]
}

fn logs() -> impl Strategy<Value = Logs> {
    let filter = (prop::option::of(machine()), 0..6usize, "[-a-m \"']{0,9}")
        .prop_map(|(member, level, text)| Filter { member, level: Level::ALL[level], text });
    let form = prop_oneof![Just(Form::Console), Just(Form::Json)];
    (filter, prop::option::of(1..999u32), form).prop_map(|(filter, last, form)| Logs {
        filter,
        last,
        form,
    })
}

pub fn command() -> impl Strategy<Value = Command> {
    let show = (0..4usize, any::<bool>())
        .prop_map(|(format, hex)| format!("-w {} --hex={hex}", Format::ALL[format].name()));
    let endpoints = prop::collection::vec(machine(), 0..3);
    let call = (request(), show, endpoints, prop::option::of(time()));
    prop_oneof![
        action().prop_map(|action| Command::from(&action)),
        scenario().prop_map(Command::Cluster),
        call.prop_map(|(request, show, endpoints, timeout)| {
            let call = syntax::print::call(&Call { endpoints, timeout, ..Call::new(request) });
            ok(&format!("{show} {call}"))
        }),
        (peers(), 0..4usize).prop_map(|((from, to), action)| Command::Link {
            action: LinkAction::ALL[action],
            from,
            to,
            both: true
        }),
        time().prop_map(Command::Run),
        (0..3usize, time()).prop_map(|(goal, limit)| Command::RunUntil {
            goal: Goal::NAMED[goal].1.clone(),
            limit
        }),
        (1..9u64).prop_map(|id| {
            Command::PauseWhen((id < 8).then_some(Clause::Leader(Some(MachineId(id)))))
        }),
        any::<u32>().prop_map(Command::SeekMoment),
        why().prop_map(Command::Why),
        prop_oneof![
            Just(Which::Newest),
            Just(Which::Events),
            Just(Which::Lease),
            (1..9u64).prop_map(Which::Of),
            any::<u32>().prop_map(Which::SentAt)
        ]
        .prop_map(Command::Path),
        logs().prop_map(Command::Logs),
        (machine(), proptest::option::of("[a-z_]{1,12}"))
            .prop_map(|(id, part)| Command::Metrics(id, part)),
        Just(Command::Alerts),
        (machine(), any::<bool>()).prop_map(|(member, older)| Command::Export { member, older }),
        any::<u64>().prop_map(|us| Command::SeekTime(Time(us))),
    ]
}
