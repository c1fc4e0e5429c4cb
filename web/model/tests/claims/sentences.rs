//! States in which the obvious sentence would be false.

use super::{said, three, true_claim};
use crate::support::words::{ANY, EN, N1, N2, N3, N4, fill_gap, has_phrase};
use account::survey::{leader, servers};
use engine::{
    base::{MachineId, Name},
    etcd::server::RpcError,
};
use model::{
    explain::rule::Rule,
    present::{
        headline::{
            change::ChangeKind,
            explanation::Plain,
            request::{Asked, ProgramState},
        },
        tools::because::Because,
    },
    state::lab::{Lab, clock::wait::Wait, composer::unused_lease, terminal::scrollback::FIRST},
    text::Words,
};

const START: &str = "cluster 3 --seed=7; run until leader; run 6s";

/// Three members after these commands, some of which may fail.
fn after(lines: &str) -> Lab {
    let mut lab = three();
    for line in lines.split("; ") {
        let lease = unused_lease(lab.timeline().world()).unwrap_or_default();
        lab.run_to_end(&line.replace("LEASE", &format!("{lease:x}")));
    }
    lab
}

#[track_caller]
fn says(lines: &str, expected: &str) {
    let said = said(&after(lines));
    assert!(has_phrase(&said, expected), "no `{expected}` in: {said}");
}

#[test]
fn a_write_without_an_answer_is_told_by_what_it_did() {
    says(
        "cut n1 -> n2; put a 1 --endpoints=n2",
        &[EN.outcome.after_all, &EN.outcome.made_revision(9, 2)].join(" "),
    );
    says(
        "put a 1; cut n1 -> n2; only-if mod a = 9 then put a 3 --endpoints=n2",
        EN.outcome.unwritten,
    );
    says(
        "cut n1 -> n2; only-if mod a = 9 then put a 3 else put b 1 --endpoints=n2",
        EN.outcome.else_after_all,
    );
    says(
        "cut n1 -> n2; put a 1 --lease=7b --endpoints=n2",
        &[EN.outcome.refused_entry, &EN.refusal.reason(&RpcError::LeaseNotFound)].join(" "),
    );
    says("cut n1 -> n2; del a --endpoints=n2", EN.outcome.unwritten);
    says("put a 1; cut n1 -> n2; del a --endpoints=n2", EN.outcome.after_all);
}

#[test]
fn a_transaction_that_only_its_own_member_refused_has_happened() {
    let txn = r"txn --endpoints=n2 <<<$'\nput a 1\nget a --rev=99\n\n\n'";
    let old = format!("cluster 3 --seed=7 --version=3.5; run until leader; run 6s; {txn}");
    says(&old, EN.outcome.after_all);
    assert_eq!(after(&old).run_to_end("get a --endpoints=n1").to_string(), "a\n1");

    says(txn, &EN.outcome.refused(Asked::Write, "n2"));
    assert_eq!(after(txn).run_to_end("get a --endpoints=n1").to_string(), "");
}

#[test]
fn a_failed_read_at_the_leader_is_not_the_last_word_on_a_transaction() {
    let start = "cluster 3 --seed=7 --version=3.5; run until leader; run 6s";
    let txn = r"txn --endpoints=n1 <<<$'\nput b 2\nget a --rev=99\n\n\n'";
    says(&format!("{start}; {txn}"), EN.outcome.others_may_write);

    let mut lab = after(&format!(
        "{start}; put a 0; latency 300ms 300ms; request c1 {txn}; run 500ms; cut n1 -> c1; \
         hold n1 -> n2; hold n1 -> n3; pause n2; pause n3; run 8s"
    ));
    let said = said(&lab);
    assert!(
        said.contains(EN.outcome.others_may_write) && !said.contains(EN.outcome.unwritten),
        "{said}"
    );
    lab.run_to_end("heal; resume n2; resume n3; run 8s");
    assert!(servers(lab.timeline().world()).any(|server| server.store().revision() == 3));
}

#[test]
fn a_duplicated_write_is_told_with_both_entries() {
    says("duplicate 100%; put a 1 --endpoints=n2; run 1s", &EN.outcome.duplicated(9, 10));
    says(
        "cluster 3 --seed=7; run until leader; run 6s; reseed 1; duplicate 100%; reorder 100%; \
         cut n1 -> n2; request c2 put a 1 --endpoints=n2; request c1 del a --endpoints=n2; \
         run 5100ms",
        EN.outcome.after_all,
    );
}

#[test]
fn a_write_that_a_new_cluster_has_discarded_is_not_safe() {
    says(
        "isolate n3; hold n1 -> c1; request c1 put a 1 --endpoints=n1; run 200ms; crash all; \
         restart n3 --force-new-cluster; c2: put b 2; heal; run 100ms",
        &[EN.outcome.confirmed, EN.outcome.earlier].join(" "),
    );
}

#[test]
fn a_read_is_not_confirmed_by_a_later_setting() {
    says(
        "put a 1; run 1s; reads lease; slow c1 300ms; request c1 get a --endpoints=n1; run 400ms; \
         reads read-index; run 1s",
        &[EN.outcome.returned(N1, "1"), EN.outcome.read_unchecked(2)].join(" "),
    );
}

#[test]
fn a_command_that_the_shell_refuses_ends_the_headline_before_it() {
    says("put a 1; ptu a $HOME", EN.change.impossible);
}

#[test]
fn a_refused_retry_says_nothing_about_the_first_try() {
    says(
        "lease grant 60; cut n1 -> n2; request c1 lease revoke LEASE --endpoints=n2; run 200ms; \
         crash n2; restart n2; heal; run 3s",
        EN.outcome.earlier_try,
    );
}

#[test]
fn a_dropped_write_is_not_taken_for_its_retry() {
    let first = format!("{START}; isolate n1; put a 1 --endpoints=n1");
    says(
        &format!("{first}; put a 1 --endpoints=n2; heal; run 1s"),
        &[EN.headline.dropped_earlier, &EN.headline.dropped_earlier_more("put a 1", N1)].join(" "),
    );
    says(&format!("{first}; get a --endpoints=n2; heal; run 1s"), EN.headline.dropped_yours);
}

#[test]
fn a_blocked_change_of_members_may_have_happened() {
    says(
        "cut n1 -> n2; member add n4 --learner --peer-urls=http://127.0.0.1:23804 --endpoints=n2",
        EN.outcome.deadline_more,
    );
}

#[test]
fn a_leader_that_has_become_a_learner_keeps_its_majority() {
    says("propose-conf-change n1 l1; run 1s; put a 1; run 6s", EN.outcome.written);
}

#[test]
fn a_voter_without_a_machine_is_counted() {
    let added = format!("{START}; propose-conf-change n1 v4 v5; run 1s");
    says(
        &format!("{added}; crash n3; run 200ms"),
        &[EN.headline.too_few("two", "five"), EN.headline.too_few_more("three")].join(" "),
    );
    says(
        &format!("{START}; crash n3; propose-conf-change n1 v4 v5; run 10s"),
        &EN.headline.joint_more(ANY, "n1, n2, n3, n4 and n5"),
    );
}

#[test]
fn a_removed_member_is_not_counted_as_a_candidate() {
    let lab = after(
        "isolate n3; member remove 3760a4ec3b84f7fa --endpoints=n1; run 1s; campaign n3; run 100ms",
    );
    let claim = true_claim(&lab);
    assert_eq!((claim.voters, claim.outcome), (2, None));
}

#[test]
fn a_write_that_arrives_after_its_timeout_is_not_lost() {
    says("slow c1 300ms; put a 1 --command-timeout=700ms; run 2s", EN.outcome.after_all);
    says(
        "hold c1 -> n2; request c1 put a 1 --endpoints=n2; run 9s; heal; run 1s",
        EN.outcome.after_all,
    );
}

#[test]
fn a_write_has_happened_even_if_its_answer_cannot_be_printed() {
    says("put a 1 -w table", EN.outcome.written);
}

#[test]
fn a_login_does_not_decide_the_outcome_of_the_write_behind_it() {
    says("put a 1 --user=ann:secret", EN.outcome.written);
    says(
        "fsync n1 700ms; put a 1 --user=ann:secret --endpoints=n2 --command-timeout=500ms; run 2s",
        EN.outcome.after_all,
    );
    says(
        "user add root:secret; user grant-role root root; user add ann:secret; auth enable; \
         put a 1 --user=ann:wrong",
        &EN.refusal.reason(&RpcError::AuthFailed),
    );
}

#[test]
fn a_command_that_did_not_run_ends_the_headline_before_it() {
    says("put pet cat; put pet", &[EN.change.impossible, "`put pet` has a mistake"].join(" "));
    says("put pet cat; put pet; run 20s", &EN.headline.leads(N1));
    says("crash n3; run 1s; crash n3; undo; put a 1", EN.outcome.written);
}

#[test]
fn a_crash_of_etcdctl_is_not_your_mistake() {
    says("txn <<<$'lease(\"a\") = \"0\"\\n\\n\\n\\n'", "etcdctl crashed on `txn");
}

#[test]
fn a_learner_that_cannot_continue_alone_is_told_why() {
    let learner = "member add n4 --learner --peer-urls=http://127.0.0.1:23804; start n4; run 3s";
    for (version, stop) in [("3.5.16", "crash all"), ("3.7", "crash all"), ("3.7", "crash n4")] {
        let start =
            format!("cluster 3 --version={version}; run 8s; {learner}; put a 1; run 1s; {stop}");
        says(
            &format!("{start}; restart n4 --force-new-cluster; run 200ms"),
            &EN.change.reason(ChangeKind::LearnerNotStarted, ANY),
        );
    }
}

#[test]
fn a_start_with_a_name_is_told_as_that_start() {
    let add = "run 6s; member add spare --peer-urls=http://127.0.0.1:23804";
    says(&format!("{add}; start n4 --name=spare"), &EN.change.title(ChangeKind::Joined, "n4", ""));
    says(
        "crash all; restart n1 --name=a --force-new-cluster",
        &EN.change.title(ChangeKind::StartedAlone, "n1", ""),
    );
}

#[test]
fn a_watcher_is_only_as_far_as_its_member() {
    says(
        "cut n1 n2; put a 1 --endpoints=n1; c2: watch a --rev=2 --endpoints=n2; run 300ms",
        &EN.outcome.stranded_more(N2, 1),
    );
    says(
        "isolate n2; put a 1 --endpoints=n1; put a 2 --endpoints=n1; c2: watch a --rev=3 \
         --endpoints=n2",
        &EN.outcome.stranded_more(N2, 1),
    );
    says(
        "c2: watch a --endpoints=n2; pause n2; put a 1 --endpoints=n1; pause c2; resume c2",
        &EN.outcome.frozen_more(N2, 1),
    );
}

#[test]
fn a_watch_says_where_it_begins() {
    says(
        "put a 1; put a 2; run 500ms; watch a --rev=0; run 300ms",
        &fill_gap(EN.outcome.no_past_more, "start", 4),
    );
    says(
        "put a 1; put a 2; compaction 3; run 500ms; watch a; run 300ms",
        &EN.outcome.no_past_more(4, 3),
    );
    says("watch a --rev=-1; run 300ms", EN.outcome.program_more(ProgramState::WatchNegative));
}

#[test]
fn a_cancelled_watch_is_not_taken_for_a_newer_one() {
    let compacted = format!("{START}; put a 1; put a 2; compaction 3");
    let earlier = EN.outcome.earlier_watcher_cancelled(1);
    for (watches, expected) in [
        ("watch a --rev=1; watch a --rev=3", earlier.as_str()),
        ("watch a --rev=3; watch a --rev=1", EN.steps.yours_cancelled),
        ("watch a --rev=1; c2: watch a --rev=3", EN.steps.yours_cancelled),
    ] {
        says(&format!("{compacted}; {watches}; run 300ms"), expected);
    }
    says(
        "put a 1; put a 2; compaction 3; run 1s; hold n2 -> c1; watch a --rev=1 --endpoints=n2; \
         run 300ms; watch a --rev=3 --endpoints=n1; run 300ms; heal; run 20s",
        &earlier,
    );
}

#[test]
fn a_change_of_leader_is_told_as_it_happened() {
    says("rule pre-vote off; campaign n2; run 350ms", &EN.outcome.deposes(N2, N1));
    says("shutdown n1; run 300ms", &fill_gap(EN.headline.handed_over, "from", N1));
    says("move-leader bdae9bbc11dd390d --endpoints=n1", EN.outcome.plain(Plain::LeaderStayed).0);
}

#[test]
fn a_lost_election_is_told_with_its_votes() {
    let down = "cluster 5 --seed=7 --pre-vote=false --vote-lease=false; run until leader; run 1s; \
        crash n4; run 50ms";
    let text = &EN.headline;
    let far = format!("{down}; latency n1 n3 | n2 n5 60ms 60ms; campaign n1");
    says(
        &format!("{far}; campaign n2; run 200ms"),
        &[text.have_votes(2, "n1 and n2"), text.one_down("n4"), text.split_vote_more(3, 3)]
            .join(" "),
    );
    says(
        &format!("{far}; campaign n2; campaign n5; run 200ms"),
        &[text.has_votes(2, "n1"), text.have_votes(1, "n2 and n5"), text.one_down("n4")].join(" "),
    );
    says(
        &format!(
            "{down}; cut n1 n2; cut n2 n3; campaign n1; run until vote-cast; run 15ms; \
            mend n2 n3; hold n1 -> n3; hold n1 -> n5; campaign n2; run 100ms"
        ),
        &EN.steps.voted_for(N3, N2, Name { machine: Some(N1), ..Name::default() })[1],
    );
}

#[test]
fn the_only_voter_asks_no_one() {
    let lone = "cluster 1 --seed=7; run until leader; run 1s";
    says(&format!("{lone}; get a"), EN.outcome.read_alone);
    says("cluster 1 --seed=7; run until became-candidate", &EN.headline.elects_itself(N1));
    says(&format!("{lone}; run 9s"), &[&EN.headline.leads(N1), EN.headline.alone_more].join(" "));
}

#[test]
fn the_first_of_the_dropped_entries_is_named() {
    for puts in [1, 3] {
        let puts = "request c2 put a 1 --endpoints=n1; ".repeat(puts);
        says(&format!("isolate n1; {puts}run 9s; heal; run 1s"), &EN.steps.dropped(N1, 9)[1]);
    }
}

#[test]
fn input_that_only_looks_special_is_told_so() {
    let (same, now) = (&EN.outcome.same_value("a", 3, 2), EN.outcome.revision_zero);
    says("put a 1; put a 1", same);
    says("put a 1; put a --ignore-value", same);
    says("put a 1; put a 2", &EN.outcome.updated("a", 3, 2));
    says("put a 1; del a; put a 1", &EN.outcome.recreated("a", 4));

    for flag in ["--rev 0", "--rev=0", "--rev=-1"] {
        says(&format!("put a 1; get a {flag}"), now);
    }
    for lines in ["put a 1; get a --rev=0; get a", "put a 1; get a --rev=2"] {
        assert!(!said(&after(lines)).contains(now), "{lines}");
    }
}

#[test]
fn a_lease_has_only_expired_once_it_is_revoked() {
    says(
        "lease grant 3; run 2500ms; crash n2; crash n3; run 1200ms",
        &EN.headline.one_runs("three"),
    );
    says("lease grant 3; run 4s", &EN.steps.lease_expired(N1)[1]);
}

#[test]
fn a_link_is_told_with_all_its_faults() {
    let cut_off = EN.change.title(ChangeKind::ClientIsolated, "c1", "");
    let still_blocked = |from, to| EN.change.title(ChangeKind::StillBlocked, from, to);
    says("isolate c1", &cut_off);
    says("isolate c1; run 6s", &cut_off);
    says("hold n1 -> n2; mend n1 n2", &still_blocked("n1", "n2"));
    says("cut n1 n2; mend n1 -> n2", &still_blocked("n2", "n1"));
    says("hold n1 -> n2; cut n1 n2; release n1 -> n2", &still_blocked("n1", "n2"));
    says("cut n1 n2; mend n1 n2", &EN.change.reason(ChangeKind::Mended, ""));
    says("loss 100%; run 9s", EN.headline.no_majority);
}

#[test]
fn a_joint_configuration_names_both_majorities() {
    says(
        "cluster 5 --seed=7; run until leader; run 6s; crash n1; crash n2; \
         propose-conf-change n4 r3 r5; run 300ms; put a 1 --endpoints=n4 \
         --command-timeout=300ms",
        &EN.headline.joint_more(ANY, "n1, n2 and n4"),
    );
    says(
        "cluster 5 --seed=7; run until leader; run 6s; crash n1; crash n2; \
         propose-conf-change n4 r3 r5; run 300ms; run 10s; campaign n4",
        &[&EN.outcome.unheard(N4), EN.headline.joint_more].join(" "),
    );
}

#[test]
fn a_request_that_reached_no_member_says_why() {
    says("get a --endpoints=localhost:4001", EN.outcome.no_listener);
    says("cert c1 missing; put a 1", &EN.outcome.bad_certificate("c1"));
    says("crash n3; endpoint health", &[EN.outcome.failed_at(N3), EN.outcome.down(N3)].join(" "));
}

#[test]
fn an_answer_is_told_with_its_surprise() {
    says("put a 1; get a --min-mod-rev=9", EN.outcome.none_matched);
    says(
        "put a 1; put ab 1; get a --prefix --limit=1",
        &fill_gap(&fill_gap(EN.outcome.returned_some, "returned", 1), "count", 2),
    );
    says(
        "put score 8; only-if value score \"<\" 12 then put score 12",
        &[&EN.outcome.mismatch(ANY, "its value is \"8\""), EN.outcome.as_bytes].join(" "),
    );
    says("lease grant 600; put a 1 --lease=LEASE; put a 2", EN.outcome.left_lease);
    says("downgrade enable 3.6; downgrade cancel", EN.outcome.plain(Plain::DowngradeCancelled).0);
    says(
        "user add root:secret; user grant-role root root; user add ann:secret; auth enable; \
         user list --user=ann:secret",
        &EN.refusal.reason(&RpcError::PermissionDenied),
    );
}

#[test]
fn a_write_over_the_quota_is_only_called_refused_if_it_was_not_written() {
    let mut outcomes = Vec::new();
    let put = format!("request c2 put a {}", "x".repeat(30_000));
    for wait_ms in (0..400).step_by(20) {
        let lab = after(&format!(
            "cluster 3 --quota-backend-bytes=80000; run until leader; run 1s; \
             {put}; run {wait_ms}ms; put b {}",
            "x".repeat(30_000)
        ));
        let is_written =
            servers(lab.timeline().world()).any(|it| it.store().key_index(b"b").is_some());
        let said = said(&lab);
        assert_eq!(said.contains("refused"), !is_written, "{said}");
        outcomes.push(said);
    }
    assert!(outcomes.iter().any(|it| it.contains(EN.outcome.over_quota)), "{outcomes:#?}");
}

#[test]
fn the_late_error_of_an_earlier_write_gets_its_own_headline() {
    let mut lab = after("isolate n2");
    lab.play();
    lab.type_line(FIRST, "put a 1 --endpoints=n2");
    lab.type_line(FIRST, "put b 2 --endpoints=n1");
    lab.run_to_end("run 1s");
    assert!(said(&lab).starts_with(EN.outcome.written));

    lab.run_to_end("run 4100ms");
    let title = EN.outcome.earlier_title(EN.outcome.timed_out(Asked::Write));
    assert!(said(&lab).starts_with(&[title, EN.outcome.earlier("put a 1")].join(" ")));
}

#[test]
fn a_leader_whose_links_are_held_has_no_majority_anywhere_on_the_page() {
    let lab = after("hold n1 -> n2; hold n3 -> n1");
    assert!(said(&lab).contains(&EN.headline.stranded(N1)));
    assert!(leader(lab.timeline().world()).is_none());
    assert_eq!(Wait::of(lab.timeline()), Some(Wait::Election));
}

#[test]
fn why_explains_a_restart_first() {
    let lab = after("crash n2; restart n2");
    let because = Because::new(lab.timeline(), lab.steps().all(), String::new(), &true_claim(&lab));
    assert_eq!(because.event.expect("the restart").decisions[0].rule, Rule::Of("Restarted"));
}

#[test]
fn why_and_path_name_the_disk_that_holds_up_a_read() {
    let mut lab = after("fsync n2 800ms 800ms; put k 2 --endpoints=n1");
    lab.type_line(FIRST, "get k --endpoints=n2");
    lab.run_to_end("run 250ms");
    let why = lab.run_to_end("why").to_string();
    assert!(
        why.contains("n2: its disk is still writing") && !why.contains("next heartbeat"),
        "{why}"
    );

    lab.run_to_end("run 2s");
    let path = lab.run_to_end("path").to_string();
    assert!(path.contains("n2: saved"), "{path}");
}

#[test]
fn the_way_inside_only_says_it_below_the_headline_of_that_request() {
    for (lines, label) in
        [("put a 1", EN.stage.see_inside(N1)), ("put a 1; heal", EN.stage.see_last_inside(N1))]
    {
        let lab = after(lines);
        let began = lab
            .timeline()
            .acts()
            .iter()
            .rfind(|act| act.action.request().is_some())
            .map(|act| act.moment)
            .expect("the put");
        assert_eq!(Words::EN.see_inside(&true_claim(&lab), began, MachineId(1)), label);
    }
}

#[test]
fn a_leader_that_was_replaced_only_thinks_that_it_leads() {
    let lab = after("pause n1; run 3s; resume n1; run 100ms");
    let titles = Vec::from_iter(lab.steps().all().iter().map(|it| Words::EN.step_headline(it)));
    let ([_, thinks, _], [_, trusts, _]) =
        (EN.steps.still_leads(N1, N2), EN.steps.trusts_leader(N1, N2));
    let ignoring = titles.into_iter().find(|title| *title == thinks || *title == trusts);
    assert_eq!(ignoring, Some(thinks));
}

#[test]
fn the_voters_are_not_counted_by_the_list_of_a_removed_member() {
    says(
        "isolate n3; run 6s; member remove 3760a4ec3b84f7fa --endpoints=n1; run 1s; \
         crash n1; crash n2; run 3s",
        EN.headline.none_runs,
    );
}
