//! Commands that need a leader, with and without one.

use engine::{
    lab::script::{parse, run::start, run_line, syntax::print},
    sim::{Scenario, timeline::Timeline},
};

const LOSE_LEADER: &str = "crash n2; crash n3; run 4s";

/// Returns three members that n3 leads.
fn led() -> Timeline {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    run_line(&mut timeline, "cluster 3 --version=3.7; run until leader; run 1s; put a 1; run 1s");
    timeline
}

#[test]
fn leader_is_an_endpoint_and_is_refused_at_once_without_one() {
    let mut timeline = led();
    for (line, recorded) in [
        ("put a leader --endpoints=leader", "put a leader --endpoints=n3"),
        ("get a --endpoints 'n1,leader'", "get a --endpoints n1,n3"),
        ("ETCDCTL_ENDPOINTS=leader get a", "get --endpoints=n3 a"),
        ("request c2 get a --endpoints=leader", "request c2 get a --endpoints=n3"),
        ("put -- a --endpoints=leader", "put -- a --endpoints=leader"),
    ] {
        assert!(run_line(&mut timeline, line).ok, "{line}");
        assert_eq!(print::action(&timeline.acts().last().expect(line).action), recorded);
    }

    run_line(&mut timeline, LOSE_LEADER);
    let before = timeline.now();
    assert!(run_line(&mut timeline, "get a --endpoints=leader").text.contains("no leader to ask"));
    assert_eq!(timeline.now(), before);
}

#[test]
fn with_hasleader_curl_gets_code_14_even_for_a_serializable_read() {
    let header = "-H 'Grpc-Metadata-hasleader: true'";
    let read = r#"curl n1/v3/kv/range -d '{"key":"YQ==","serializable":true}' -w %{http_code}"#;
    let mut timeline = led();
    let mut run = |line: &str| run_line(&mut timeline, line).text.to_string();
    assert!(run(&format!("{read} {header}")).ends_with("200"));

    run(LOSE_LEADER);
    let refusal = r#"{"code":14,"message":"etcdserver: no leader"}"#;
    assert_eq!(run(&format!("{read} {header}")), format!("{refusal}503"));
    let renewal = run(&format!(r#"curl n1/v3/lease/keepalive -d '{{"ID":1}}' {header}"#));
    assert!(renewal.contains(refusal), "{renewal}");
    assert!(run(read).ends_with("200"));
    assert!(run(&format!("curl n1/version {header}")).contains("3.7.4"));
}

#[test]
fn jobs_lists_a_command_that_waits_for_its_answer() {
    let mut timeline = led();
    run_line(&mut timeline, LOSE_LEADER);
    start(&mut timeline, &parse("lease timetolive 1").unwrap().unwrap());
    assert_eq!(run_line(&mut timeline, "run 1s; jobs").text, "[c1 2] lease timetolive 1");
}
