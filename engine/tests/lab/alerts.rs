//! The counters of `metrics`, and etcd's alert rules: each fires for its trouble, at the right time, and names the right member.

use engine::{
    base::{MachineId, Time},
    etcd::server::{AlarmType, Quota},
    lab::{
        insight::monitor::{Alert, AlertRule, Monitor, Subject, alarms},
        script::{commands::metrics, run_line},
    },
    sim::{Event, Scenario, timeline::Timeline},
};

const N1: MachineId = MachineId(1);
const N2: MachineId = MachineId(2);

/// Runs commands on three members. n1 is the leader, and they begin at 4 s.
fn after(lines: &str) -> Timeline {
    with_quota(0, lines)
}

fn with_quota(bytes: i64, lines: &str) -> Timeline {
    let mut scenario = Scenario::new(3, 4);
    scenario.upkeep.quota = Quota(bytes);
    let mut timeline = Timeline::new(scenario);
    timeline.advance(Time::from_ms(4000));
    assert_eq!(timeline.world().leader(), Some(N1));
    run(&mut timeline, lines);
    timeline
}

/// Runs each command, even if the one before it has failed.
fn run(timeline: &mut Timeline, lines: &str) {
    lines.split("; ").for_each(|line| _ = run_line(timeline, line));
}

fn alerts(timeline: &Timeline) -> Vec<Alert> {
    Monitor::new(timeline).alerts(timeline.now())
}

fn fired(timeline: &Timeline, rule: AlertRule) -> Vec<Alert> {
    let all = alerts(timeline).into_iter();
    all.filter(|alert| alert.finding.rule == rule && alert.fired_at.is_some()).collect()
}

#[track_caller]
fn only(timeline: &Timeline, rule: AlertRule) -> Alert {
    let found = fired(timeline, rule);
    assert_eq!(found.len(), 1, "{}", metrics::alerts(timeline));
    found[0]
}

/// Returns the value of the one line that contains `name`.
#[track_caller]
fn value(timeline: &Timeline, member: MachineId, name: &str) -> String {
    let lines = metrics::metrics(timeline, member, Some(name)).expect("it runs").to_string();
    assert!(lines.lines().count() == 1 && !lines.starts_with('#'), "{lines}");
    lines.rsplit(' ').next().unwrap_or_default().to_string()
}

#[test]
fn a_healthy_cluster_has_no_alerts() {
    for seed in 0..10 {
        let mut timeline = Timeline::new(Scenario::new(3, seed));
        for _ in 0..10 {
            run(&mut timeline, "run 500ms");
            assert_eq!(alerts(&timeline), [], "seed {seed}");
        }
    }
    // with the default latency, a follower's linearizable reads take too long for etcd's rule
    let busy = after("latency 1ms 2ms; load 50/s mix --for=15s; get a --rev=9999; run 15s");
    assert_eq!(alerts(&busy), []);
}

#[test]
fn counters_count_since_the_process_started() {
    let mut timeline = after("put a 1 --endpoints=n2; put a 2 --endpoints=n2");
    run(&mut timeline, "get a --rev=9 --endpoints=n2");
    assert_eq!(value(&timeline, N2, "{grpc_code=\"OK\",grpc_method=\"Put\""), "2");
    let refused = "grpc_server_handled_total{grpc_code=\"OutOfRange\",grpc_method=\"Range\",\
        grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
    assert_eq!(value(&timeline, N2, refused), "1");
    assert_eq!(value(&timeline, N2, "handling_seconds_count{grpc_method=\"Put\""), "2");
    assert_eq!(value(&timeline, N2, "etcd_mvcc_put_total"), "2");
    assert_eq!(value(&timeline, N2, "leader_changes_seen_total"), "1");
    assert_eq!(value(&timeline, N2, "quota_backend_bytes"), "2.147483648e+09");
    run(&mut timeline, "run 1s; crash n2; restart n2; run 1s");
    assert_eq!(value(&timeline, N2, "etcd_mvcc_put_total"), "0");
    assert!(metrics::metrics(&timeline, N2, Some("grpc")).is_ok_and(|it| it.starts_with('#')));
}

#[test]
fn an_fsync_is_counted_in_its_bucket() {
    let timeline = after("fsync n2 600ms 600ms; put a 1 --endpoints=n1; run 2s");
    let below = |bound: &str| -> u64 {
        let name = format!("etcd_disk_wal_fsync_duration_seconds_bucket{{le=\"{bound}\"}}");
        value(&timeline, N2, &name).parse().expect("a count")
    };
    assert_eq!(below("1.024") - below("0.512"), 1);
    assert_eq!(below("+Inf").to_string(), value(&timeline, N2, "fsync_duration_seconds_count"));
    let all = |filter| metrics::metrics(&timeline, N2, filter).expect("it runs").to_string();
    assert!(!all(None).contains("_bucket"));
    assert!(all(Some("")).lines().all(|it| !it.contains('#') || it.starts_with("# TYPE ")));
    assert_eq!(all(Some("fsync_duration_seconds_bucket")).lines().count(), 15);
}

#[test]
fn a_followers_slow_disk_is_found_by_its_alerts() {
    let timeline = after("fsync n2 400ms 800ms; load 20/s put --for=15s");
    let fsync = only(&timeline, AlertRule::SlowFsync).finding;
    assert!(fsync.member == N2 && fsync.value > 500, "{fsync:?}");
    let moment = timeline.moment(fsync.moment).expect("it's recorded");
    assert_eq!(moment.event, Event::DiskDone { member: N2 });
    assert_eq!(only(&timeline, AlertRule::SlowCommit).finding.member, N2);
    assert!(alerts(&timeline).iter().all(|alert| alert.finding.member == N2));
    assert_eq!(fired(&timeline, AlertRule::SlowRequests).len(), 1, "its own clients wait");
    let faster = after("fsync n2 50ms 60ms; load 20/s put --for=15s");
    assert_eq!(fired(&faster, AlertRule::SlowFsync), []);
}

#[test]
fn a_member_must_be_down_for_ten_seconds() {
    assert_eq!(alerts(&after("crash n2; run 6s; restart n2; run 10s")), []);
    for lines in ["crash n2; run 12s; restart n2; run 5s", "pause n2; run 12s; resume n2; run 5s"] {
        let timeline = after(lines);
        let alert = only(&timeline, AlertRule::MembersDown);
        assert_eq!((alert.finding.member, alert.finding.value), (N2, 1));
        assert_eq!(alert.pending_since, Time::from_ms(4000));
        assert_eq!(alert.fired_at, Some(Time::from_ms(14_000)));
        assert!(alert.ended_at.is_some_and(|at| at >= Time::from_ms(16_000)), "{alert:?}");
        assert_eq!(fired(&timeline, AlertRule::InsufficientMembers), []);
    }
}

#[test]
fn a_removed_member_does_not_count_as_down() {
    let mut timeline = after("crash n2; run 6s");
    let id = timeline.world().id_at(N2);
    assert!(run_line(&mut timeline, &format!("member remove {id:x}")).ok);
    run(&mut timeline, "run 15s");
    assert_eq!(alerts(&timeline), []);
}

#[test]
fn an_isolated_member_has_no_leader_and_counts_as_down() {
    let timeline = after("isolate n2; run 13s");
    assert_eq!(only(&timeline, AlertRule::NoLeader).finding.member, N2);
    let down = only(&timeline, AlertRule::MembersDown).finding;
    assert_eq!((down.member, down.value), (N2, 0));
    let name = format!("sent_failures_total{{To=\"{:x}\"}}", timeline.world().id_at(N2));
    assert!(value(&timeline, N1, &name).parse::<u64>().is_ok_and(|count| count > 100));
}

#[test]
fn without_a_majority_proposals_fail() {
    let timeline = after("crash n2; crash n3; load 50/s put --for=30s");
    let alert = only(&timeline, AlertRule::InsufficientMembers);
    assert_eq!((alert.finding.value, alert.fired_at), (1, Some(Time::from_ms(7000))));
    assert_eq!(only(&timeline, AlertRule::FailedProposals).finding.member, N1);
    assert_eq!(only(&timeline, AlertRule::FailedRequests).finding.value, 100);
}

#[test]
fn four_leader_changes_are_too_many() {
    let changes = |count: usize| {
        let mut timeline = after("run 1ms");
        for to in [2, 1].into_iter().cycle().take(count) {
            let id = timeline.world().id_at(MachineId(to));
            assert!(run_line(&mut timeline, &format!("move-leader {id:x}; run 1s")).ok);
        }
        run(&mut timeline, "run 6s");
        fired(&timeline, AlertRule::LeaderChanges).first().map(|alert| alert.finding.value)
    };
    assert_eq!((changes(3), changes(4)), (None, Some(4)));
}

#[test]
fn a_slow_network_is_reported_for_each_pair() {
    let found = fired(&after("latency 80ms 80ms; run 12s"), AlertRule::SlowPeer);
    assert_eq!(found.len(), 6);
    // 160 ms is in the bucket from 102.4 ms to 204.8 ms
    assert!(found.iter().all(|alert| alert.finding.value == 203), "{found:?}");
    assert_eq!(alerts(&after("latency 40ms 40ms; run 12s")), []);
}

#[test]
fn a_full_database_raises_the_alarm_and_three_alerts() {
    let timeline = with_quota(300_000, "load 20/s put --size=4000 --for=20s");
    assert_eq!(alarms(timeline.world())[0].0, AlarmType::NoSpace);
    assert!(Monitor::new(&timeline).raised_at(AlarmType::NoSpace, timeline.cursor()).is_some());
    assert!(fired(&timeline, AlertRule::QuotaLowSpace)[0].finding.value >= 95);
    assert!(fired(&timeline, AlertRule::DatabaseGrowth)[0].finding.value > 50);
    let failed = fired(&timeline, AlertRule::FailedRequests)[0].finding;
    assert!(failed.is_critical && failed.value == 100, "{failed:?}");
    assert!(matches!(failed.subject, Subject::Method(method) if method.names().1 == "Put"));
    assert!(metrics::alerts(&timeline).starts_with("the alarm NOSPACE is raised for n"));
}

#[test]
fn a_monitor_follows_the_playhead_and_a_fork() {
    let mut timeline = after("crash n2");
    let mut monitor = Monitor::new(&timeline);
    let mut check = |timeline: &Timeline| {
        monitor.update(timeline);
        assert_eq!(monitor.alerts(timeline.now()), alerts(timeline));
        alerts(timeline).iter().any(Alert::is_firing)
    };
    for _ in 0..40 {
        run(&mut timeline, "run 300ms");
        check(&timeline);
    }
    assert!(check(&timeline));
    timeline.seek_time(Time::from_ms(8000));
    assert!(!check(&timeline));
    run(&mut timeline, "restart n2; run 20s");
    assert!(!check(&timeline));
    assert!(check(&after("crash n3; run 30s")));
}
