//! States in which the obvious sentence would be false.

use super::{said, three, true_claim};
use engine::base::MachineId;
use model::{
    explain::rule::Rule,
    present::tools::because::Because,
    state::lab::{
        Lab,
        clock::wait::{Wait, leader},
        composer::unused_lease,
        survey::servers,
        terminal::scrollback::FIRST,
    },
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
    assert!(said.contains(expected), "{said}");
}

#[test]
fn a_write_without_an_answer_is_told_by_what_it_did() {
    says(
        "cut n1 -> n2; put a 1 --endpoints=n2",
        "went through after all. It was applied as entry 9, and made revision 2.",
    );
    says(
        "put a 1; cut n1 -> n2; only-if mod a = 9 then put a 3 --endpoints=n2",
        "Your write changed nothing.",
    );
    says(
        "cut n1 -> n2; only-if mod a = 9 then put a 3 else put b 1 --endpoints=n2",
        "Your transaction took its second branch.",
    );
    says(
        "cut n1 -> n2; put a 1 --lease=7b --endpoints=n2",
        "refused when that was applied. There’s no such lease.",
    );
    says("cut n1 -> n2; del a --endpoints=n2", "Your write changed nothing.");
    says("put a 1; cut n1 -> n2; del a --endpoints=n2", "went through after all");
}

#[test]
fn a_transaction_that_only_its_own_member_refused_has_happened() {
    let txn = r"txn --endpoints=n2 <<<$'\nput a 1\nget a --rev=99\n\n\n'";
    let old = format!("cluster 3 --seed=7 --version=3.5; run until leader; run 6s; {txn}");
    says(&old, "went through after all");
    assert_eq!(after(&old).run_to_end("get a --endpoints=n1").to_string(), "a\n1");

    says(txn, "n2 refused your write.");
    assert_eq!(after(txn).run_to_end("get a --endpoints=n1").to_string(), "");
}

#[test]
fn a_failed_read_at_the_leader_is_not_the_last_word_on_a_transaction() {
    let start = "cluster 3 --seed=7 --version=3.5; run until leader; run 6s";
    let txn = r"txn --endpoints=n1 <<<$'\nput b 2\nget a --rev=99\n\n\n'";
    says(&format!("{start}; {txn}"), "may still write");

    let mut lab = after(&format!(
        "{start}; put a 0; latency 300ms 300ms; request c1 {txn}; run 500ms; cut n1 -> c1; \
         hold n1 -> n2; hold n1 -> n3; pause n2; pause n3; run 8s"
    ));
    let said = said(&lab);
    assert!(said.contains("may still write") && !said.contains("changed nothing"), "{said}");
    lab.run_to_end("heal; resume n2; resume n3; run 8s");
    assert!(servers(lab.timeline().world()).any(|server| server.store().revision() == 3));
}

#[test]
fn a_duplicated_write_is_told_with_both_entries() {
    says("duplicate 100%; put a 1 --endpoints=n2; run 1s", "entries 9 and 10 were both applied");
    says(
        "cluster 3 --seed=7; run until leader; run 6s; reseed 1; duplicate 100%; reorder 100%; \
         cut n1 -> n2; request c2 put a 1 --endpoints=n2; request c1 del a --endpoints=n2; \
         run 5100ms",
        "went through after all",
    );
}

#[test]
fn a_write_that_a_new_cluster_has_discarded_is_not_safe() {
    says(
        "isolate n3; hold n1 -> c1; request c1 put a 1 --endpoints=n1; run 200ms; crash all; \
         restart n3 --force-new-cluster; c2: put b 2; heal; run 100ms",
        "Your write got its OK. That’s your earlier",
    );
}

#[test]
fn a_read_is_not_confirmed_by_a_later_setting() {
    says(
        "put a 1; run 1s; reads lease; slow c1 300ms; request c1 get a --endpoints=n1; run 400ms; \
         reads read-index; run 1s",
        "n1 returned `1`. The store was at revision 2.",
    );
}

#[test]
fn a_command_that_the_shell_refuses_ends_the_headline_before_it() {
    says("put a 1; ptu a $HOME", "That command didn’t run.");
}

#[test]
fn a_refused_retry_says_nothing_about_the_first_try() {
    says(
        "lease grant 60; cut n1 -> n2; request c1 lease revoke LEASE --endpoints=n2; run 200ms; \
         crash n2; restart n2; heal; run 3s",
        "An earlier try may have worked.",
    );
}

#[test]
fn a_dropped_write_is_not_taken_for_its_retry() {
    let first = format!("{START}; isolate n1; put a 1 --endpoints=n1");
    says(
        &format!("{first}; put a 1 --endpoints=n2; heal; run 1s"),
        "Your earlier write was dropped. That try of `put a 1` was never committed",
    );
    says(&format!("{first}; get a --endpoints=n2; heal; run 1s"), "Your write was dropped.");
}

#[test]
fn a_blocked_change_of_members_may_have_happened() {
    says(
        "cut n1 -> n2; member add n4 --learner --peer-urls=http://127.0.0.1:23804 --endpoints=n2",
        "That doesn’t tell it what the cluster has done.",
    );
}

#[test]
fn a_leader_that_has_become_a_learner_keeps_its_majority() {
    says("propose-conf-change n1 l1; run 1s; put a 1; run 6s", "Your write is safe.");
}

#[test]
fn a_voter_without_a_machine_is_counted() {
    let added = format!("{START}; propose-conf-change n1 v4 v5; run 1s");
    says(
        &format!("{added}; crash n3; run 200ms"),
        "two of five voters are running. It takes three",
    );
    says(
        &format!("{START}; crash n3; propose-conf-change n1 v4 v5; run 10s"),
        "and of the new ones (n1, n2, n3, n4 and n5)",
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
    says("slow c1 300ms; put a 1 --command-timeout=700ms; run 2s", "went through after all");
    says(
        "hold c1 -> n2; request c1 put a 1 --endpoints=n2; run 9s; heal; run 1s",
        "went through after all",
    );
}

#[test]
fn a_write_has_happened_even_if_its_answer_cannot_be_printed() {
    says("put a 1 -w table", "Your write is safe.");
}

#[test]
fn a_login_does_not_decide_the_outcome_of_the_write_behind_it() {
    says("put a 1 --user=ann:secret", "Your write is safe.");
    says(
        "fsync n1 700ms; put a 1 --user=ann:secret --endpoints=n2 --command-timeout=500ms; run 2s",
        "went through after all",
    );
    says(
        "user add root:secret; user grant-role root root; user add ann:secret; auth enable; \
         put a 1 --user=ann:wrong",
        "the password is wrong",
    );
}

#[test]
fn a_command_that_did_not_run_ends_the_headline_before_it() {
    says("put pet cat; put pet", "That command didn’t run. `put pet` has a mistake");
    says("put pet cat; put pet; run 20s", "n1 is the leader.");
    says("crash n3; run 1s; crash n3; undo; put a 1", "Your write is safe.");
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
        says(&format!("{start}; restart n4 --force-new-cluster; run 200ms"), "learner has no vote");
    }
}

#[test]
fn a_start_with_a_name_is_told_as_that_start() {
    let add = "run 6s; member add spare --peer-urls=http://127.0.0.1:23804";
    says(&format!("{add}; start n4 --name=spare"), "n4 has started.");
    says(
        "crash all; restart n1 --name=a --force-new-cluster",
        "n1 has started as a cluster of one.",
    );
}

#[test]
fn a_watcher_is_only_as_far_as_its_member() {
    says(
        "cut n1 n2; put a 1 --endpoints=n1; c2: watch a --rev=2 --endpoints=n2; run 300ms",
        "n2 doesn’t hear the leader, and its store is only at revision 1.",
    );
    says(
        "isolate n2; put a 1 --endpoints=n1; put a 2 --endpoints=n1; c2: watch a --rev=3 \
         --endpoints=n2",
        "n2 doesn’t hear the leader",
    );
    says(
        "c2: watch a --endpoints=n2; pause n2; put a 1 --endpoints=n1; pause c2; resume c2",
        "n2 is frozen",
    );
}

#[test]
fn a_watch_says_where_it_begins() {
    says("put a 1; put a 2; run 500ms; watch a --rev=0; run 300ms", "It begins at revision 4,");
    says("put a 1; put a 2; compaction 3; run 500ms; watch a; run 300ms", "use `--rev=3`");
    says("watch a --rev=-1; run 300ms", "A watch can’t begin at a negative revision.");
}

#[test]
fn a_cancelled_watch_is_not_taken_for_a_newer_one() {
    let compacted = format!("{START}; put a 1; put a 2; compaction 3");
    for (watches, expected) in [
        ("watch a --rev=1; watch a --rev=3", "An earlier watcher of c1 was cancelled."),
        ("watch a --rev=3; watch a --rev=1", "Your watcher was cancelled."),
        ("watch a --rev=1; c2: watch a --rev=3", "Your watcher was cancelled."),
    ] {
        says(&format!("{compacted}; {watches}; run 300ms"), expected);
    }
    says(
        "put a 1; put a 2; compaction 3; run 1s; hold n2 -> c1; watch a --rev=1 --endpoints=n2; \
         run 300ms; watch a --rev=3 --endpoints=n1; run 300ms; heal; run 20s",
        "An earlier watcher of c1 was cancelled.",
    );
}

#[test]
fn a_change_of_leader_is_told_as_it_happened() {
    says("rule pre-vote off; campaign n2; run 350ms", "n2’s election has deposed n1.");
    says("shutdown n1; run 300ms", "n1 has handed over to");
    says("move-leader bdae9bbc11dd390d --endpoints=n1", "The leadership hasn’t moved.");
}

#[test]
fn a_lost_election_is_told_with_its_votes() {
    let down = "cluster 5 --seed=7 --pre-vote=false --vote-lease=false; run until leader; run 1s; \
        crash n4; run 50ms";
    let far = format!("{down}; latency n1 n3 | n2 n5 60ms 60ms; campaign n1");
    says(
        &format!("{far}; campaign n2; run 200ms"),
        "n1 and n2 have 2 votes each. n4 is down. So no candidate can get 3 votes in term 3.",
    );
    says(
        &format!("{far}; campaign n2; campaign n5; run 200ms"),
        "n1 has 2 votes. n2 and n5 only have their own votes. n4 is down.",
    );
    says(
        &format!(
            "{down}; cut n1 n2; cut n2 n3; campaign n1; run until vote-cast; run 15ms; \
            mend n2 n3; hold n1 -> n3; hold n1 -> n5; campaign n2; run 100ms"
        ),
        "n3 refuses n2, because it has voted for n1.",
    );
}

#[test]
fn the_only_voter_asks_no_one() {
    let lone = "cluster 1 --seed=7; run until leader; run 1s";
    says(&format!("{lone}; get a"), "It’s the only voter, so the answer was up to date.");
    says("cluster 1 --seed=7; run until became-candidate", "n1 is electing itself.");
    says(&format!("{lone}; run 9s"), "n1 is the leader. It’s a majority by itself");
}

#[test]
fn the_first_of_the_dropped_entries_is_named() {
    for puts in [1, 3] {
        let puts = "request c2 put a 1 --endpoints=n1; ".repeat(puts);
        says(
            &format!("isolate n1; {puts}run 9s; heal; run 1s"),
            "n1 replaces its entry 9 with the leader’s.",
        );
    }
}

#[test]
fn input_that_only_looks_special_is_told_so() {
    let (same, now) = ("The value is the same, but revision 3 stores all of it", "means “now”");
    says("put a 1; put a 1", same);
    says("put a 1; put a --ignore-value", same);
    says(
        "put a 1; put a 2",
        "Revision 3 gives `a` a new value. Counted from its creation, that’s version 2.",
    );
    says("put a 1; del a; put a 1", "in a new generation");

    for flag in ["--rev 0", "--rev=0", "--rev=-1"] {
        says(&format!("put a 1; get a {flag}"), now);
    }
    for lines in ["put a 1; get a --rev=0; get a", "put a 1; get a --rev=2"] {
        assert!(!said(&after(lines)).contains(now), "{lines}");
    }
}

#[test]
fn a_lease_has_only_expired_once_it_is_revoked() {
    says("lease grant 3; run 2500ms; crash n2; crash n3; run 1200ms", "Only one of three voters");
    says("lease grant 3; run 4s", "A lease has expired.");
}

#[test]
fn a_link_is_told_with_all_its_faults() {
    says("isolate c1", "c1 is cut off.");
    says("isolate c1; run 6s", "c1 is cut off.");
    says("hold n1 -> n2; mend n1 n2", "Still nothing gets from n1 to n2.");
    says("cut n1 n2; mend n1 -> n2", "Still nothing gets from n2 to n1.");
    says("hold n1 -> n2; cut n1 n2; release n1 -> n2", "Still nothing gets from n1 to n2.");
    says("cut n1 n2; mend n1 n2", "open in both directions");
    says("loss 100%; run 9s", "No voter reaches a majority.");
}

#[test]
fn a_joint_configuration_names_both_majorities() {
    says(
        "cluster 5 --seed=7; run until leader; run 6s; crash n1; crash n2; \
         propose-conf-change n4 r3 r5; run 300ms; put a 1 --endpoints=n4 \
         --command-timeout=300ms",
        "and of the new ones (n1, n2 and n4)",
    );
    says(
        "cluster 5 --seed=7; run until leader; run 6s; crash n1; crash n2; \
         propose-conf-change n4 r3 r5; run 300ms; run 10s; campaign n4",
        "reaches too few voters to win. A decision needs two majorities",
    );
}

#[test]
fn a_request_that_reached_no_member_says_why() {
    says("get a --endpoints=localhost:4001", "No member serves that endpoint.");
    says("cert c1 missing; put a 1", "c1 has no valid certificate");
    says("crash n3; endpoint health", "no answer from n3. n3 isn’t running.");
}

#[test]
fn an_answer_is_told_with_its_surprise() {
    says("put a 1; get a --min-mod-rev=9", "matched your filters");
    says("put a 1; put ab 1; get a --prefix --limit=1", "returned 1 of 2 keys");
    says(
        "put score 8; only-if value score \"<\" 12 then put score 12",
        "was false: its value is \"8\". Values are compared as bytes",
    );
    says("lease grant 600; put a 1 --lease=LEASE; put a 2", "the key has left the one that it had");
    says("downgrade enable 3.6; downgrade cancel", "cancel the downgrade");
    says(
        "user add root:secret; user grant-role root root; user add ann:secret; auth enable; \
         user list --user=ann:secret",
        "needs the root role",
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
    assert!(outcomes.iter().any(|it| it.contains("only then reported")), "{outcomes:#?}");
}

#[test]
fn the_late_error_of_an_earlier_write_gets_its_own_headline() {
    let mut lab = after("isolate n2");
    lab.play();
    lab.type_line(FIRST, "put a 1 --endpoints=n2");
    lab.type_line(FIRST, "put b 2 --endpoints=n1");
    lab.run_to_end("run 1s");
    assert!(said(&lab).starts_with("Your write is safe."));

    lab.run_to_end("run 4100ms");
    assert!(
        said(&lab)
            .starts_with("From earlier: Your write has timed out. That’s your earlier `put a 1`.")
    );
}

#[test]
fn a_leader_whose_links_are_held_has_no_majority_anywhere_on_the_page() {
    let lab = after("hold n1 -> n2; hold n3 -> n1");
    assert!(said(&lab).contains("n1 has lost its majority."));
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
        [("put a 1", "See it inside n1"), ("put a 1; heal", "See your last request inside n1")]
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
    let ignoring = titles.iter().find(|title| title.starts_with("n1 ignores"));
    assert_eq!(ignoring.expect("it does"), "n1 ignores n2, because it thinks that it still leads.");
}

#[test]
fn the_voters_are_not_counted_by_the_list_of_a_removed_member() {
    says(
        "isolate n3; run 6s; member remove 3760a4ec3b84f7fa --endpoints=n1; run 1s; \
         crash n1; crash n2; run 3s",
        "No voting member is running.",
    );
}
