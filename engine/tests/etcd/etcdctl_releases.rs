//! Which release of etcdctl runs a command, and what recordings can't show of it.

use engine::{
    base::Time,
    lab::script::{run_line, share},
    sim::{Scenario, timeline::Timeline},
};

fn started(version: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    let line = format!("cluster 3 --version={version}; run until leader; run 1s");
    assert!(run_line(&mut timeline, &line).ok);
    timeline
}

#[test]
fn etcdctl_has_the_newest_release_of_the_members_unless_you_choose() {
    let mut timeline = started("3.5");
    for (line, version) in [
        ("run 1ms", "3.5.36"),
        ("crash n1; restart n1 --version=3.6", "3.6.17"),
        ("etcdctl-version 3.5.16", "3.5.16"),
        ("etcdctl-version auto", "3.6.17"),
    ] {
        assert!(run_line(&mut timeline, line).ok, "{line}");
        let said = run_line(&mut timeline, "version").text;
        assert!(said.starts_with(&format!("etcdctl version: {version}\n")), "{line}: {said}");
    }
}

#[test]
fn a_command_in_a_link_uses_the_etcdctl_release_of_its_moment() {
    let text = "etcdscope 4\ncluster 3\n@1 1 get a --stream\n@2 1 etcdctl-version 3.6\n@3 1 get a --stream\nseek 3 1\nend 3";
    let mut timeline = started("3.7");
    let mut errors = Vec::new();
    for act in share::from_text(text).expect("it can be read").actions {
        let command = timeline.act(act.action).expect("it's possible").request;
        run_line(&mut timeline, "run 1s");
        errors
            .extend(command.and_then(|it| Some(timeline.world().client(1)?.printed(it)?.stderr())));
    }
    assert_eq!(errors, ["", "Error: unknown flag: --stream\n"]);
}

#[test]
fn since_3_6_a_range_is_only_deleted_after_two_seconds() {
    for (version, line, waits) in
        [("3.5", "del a z", false), ("3.6", "del a z", true), ("3.6", "del a z --range", false)]
    {
        let mut timeline = started(version);
        let before = timeline.now();
        assert!(run_line(&mut timeline, &format!("{line} --command-timeout=1s")).ok);
        assert_eq!(timeline.now().since(before) >= Time::from_ms(2000), waits, "{version}: {line}");
    }
}

#[test]
fn the_client_refuses_messages_above_its_limits() {
    let mut timeline = started("3.6");
    let sent = run_line(&mut timeline, "put a 12345 --max-request-bytes=5").text;
    assert!(sent.ends_with("trying to send message larger than max (10 vs. 5)"), "{sent}");
    let received = run_line(&mut timeline, "get a --max-recv-bytes=5").text;
    assert!(received.contains("received message larger than max"), "{received}");
}
