//! The page gives the answers of a real etcd 3.7.4. In a recording, `! ` marks the standard error,
//! and `# page:` says what was done to the cluster.

use super::{actions, enter, start};
use engine::etcd::etcdctl::Stream;
use model::state::{
    lab::terminal::scrollback::{FIRST, LineKind},
    msg::Msg,
};
use regex_lite::Regex;

const COMPARISONS: &str = include_str!("eight-is-not-less-than-twelve.txt");
const WATCHES: &str = include_str!("a-watch-from-revision-zero.txt");
const MVCC: &str = include_str!("a-first-look-at-mvcc.txt");
const CLEAN_STOP: &str = include_str!("stopping-the-leader-cleanly.txt");

/// Removes what differs between two real runs, and the indentation, which is jq's here.
fn comparable(text: &str) -> String {
    let varying = r#"(?m)(cluster_id|member_id|raft_term|ClusterID|MemberID|RaftTerm)"[ :]+\d+|took = .*|^ +"#;
    Regex::new(varying).expect("a pattern").replace_all(text, "$1").trim_end().into()
}

/// Pastes each command with its recorded output, and compares the page's output with that.
fn replay(recording: &str) {
    // the recorded members had other ports
    let text =
        recording.replace("24080", "2379").replace("24082", "22379").replace("24084", "32379");
    // the real etcdctl only knew the first member
    let text = text.replace("endpoint health", "endpoint health --endpoints=127.0.0.1:2379");

    let mut tab = start();
    for step in text.split("\n$ ").skip(1) {
        tab.send(Msg::Clear(FIRST));
        enter(&mut tab, &format!("$ {step}"));

        let mut printed = String::new();
        for line in tab.state.stage.lab.terminals.scrollback.lines() {
            assert_ne!(line.kind, LineKind::Error, "{step}: {}", line.text);
            if let LineKind::Printed { parts, .. } = &line.kind {
                let parts = parts.iter().filter(|it| matches!(it.0, Stream::Out | Stream::Err));
                printed.extend(parts.map(|(_, text)| text.to_string()));
            }
        }
        let output = step.lines().skip(1).filter(|line| !line.starts_with(['>', '#']));
        let output: Vec<&str> = output.map(|line| line.trim_start_matches("! ")).collect();
        assert_eq!(comparable(&printed), comparable(&output.join("\n")), "{step}");

        for line in step.lines().filter_map(|line| line.strip_prefix("# page: ")) {
            enter(&mut tab, &line.replace(";;", ";"));
        }
    }
}

#[test]
fn values_are_compared_as_bytes() {
    replay(COMPARISONS);
}

#[test]
fn a_watch_from_revision_zero_shows_nothing_old() {
    replay(WATCHES);
}

#[test]
fn old_values_stay_readable() {
    replay(MVCC);
}

#[test]
fn a_put_right_after_docker_stop_needs_no_election_timeout() {
    replay(CLEAN_STOP);
}

#[test]
fn a_whole_recording_can_be_pasted_at_once() {
    let mut tab = start();
    let shown = enter(&mut tab, MVCC);
    let requests = actions(&tab).into_iter().filter(|it| !it.starts_with("cancel"));
    assert_eq!(requests.count(), MVCC.matches("\n$ ").count(), "{shown}");
    assert!(!shown.contains("no program"), "{shown}");
}
