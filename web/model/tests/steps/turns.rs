//! Cause, then effect: what the picture shows at a deciding moment, and for how long.

use super::pace::{cluster, headline};
use crate::support::{
    tab::Tab,
    words::{EN, N1, N4, fill_gap},
};
use account::{
    Account,
    cluster::frame,
    steps::{StepKind, Turn, Zoom},
};
use engine::{base::MachineId, lab::lesson::Figure};
use figures::{
    options::{Opened, Options},
    read::{Capacity, Row, Rows, Source, disks::Disks, narration::Remark, turn::Reveal},
    scene::Theme,
};
use model::{
    present::headline::{change::ChangeKind, claim},
    state::msg::{LessonMsg, Msg},
    text::Words,
};

const LOOK_MS: f64 = 20.0;
/// Less than this can't be told from the change before it.
const MIN_SEEN_MS: f64 = 480.0;
const CAPACITY: Capacity = Capacity { indexes: 6, revisions: 6, fold_step: 1, has_one_key: true };

/// Reads the picture with one member opened.
pub(super) fn rows(tab: &Tab, member: MachineId) -> Rows {
    let (lab, frame) = (&tab.state.stage.lab, frame(tab.state.stage.lab.timeline()));
    let opened = Some(Opened { member, story: None });
    let options = Options { opened, ..Options::new(Words::EN.pictures(), Theme::estimated()) };
    let account =
        Account { timeline: lab.timeline(), frame: &frame, playhead: Some(lab.playhead()) };
    let figure = Figure::default();
    let source = Source::new(account, &figure, &options);
    Rows::read(&source, CAPACITY, &mut Disks::default())
}

/// Types a line, and returns each look of a member in the next seconds. All but the first have to last.
fn looks(
    tab: &mut Tab,
    line: &str,
    member: u64,
    look: impl Fn(&Rows, &Row) -> String,
) -> Vec<String> {
    tab.type_line(line);
    let mut seen: Vec<(String, f64)> = Vec::new();
    for _ in 0..1100 {
        let rows = rows(tab, MachineId(member));
        let now = look(&rows, rows.row(MachineId(member)).expect("it has a row"));
        match seen.last_mut() {
            Some((last, shown_ms)) if *last == now => *shown_ms += LOOK_MS,
            _ => seen.push((now, LOOK_MS)),
        }
        tab.wait(LOOK_MS);
    }

    assert!(seen.iter().skip(1).all(|(_, shown_ms)| *shown_ms >= MIN_SEEN_MS), "{seen:?}");
    seen.into_iter().map(|(look, _)| look).collect()
}

fn value(row: &Row) -> String {
    let value = row.first_history().and_then(|it| it.value.as_deref()).unwrap_or_default();
    String::from_utf8_lossy(value).into()
}

fn committed(row: &Row) -> u64 {
    row.log.as_ref().map_or(0, |log| log.committed)
}

fn is_answered(rows: &Rows) -> bool {
    rows.request.as_ref().is_some_and(|it| it.given_answer().is_some())
}

#[test]
fn a_write_shows_its_tally_its_commit_its_value_and_its_answer_in_turn() {
    let look = |rows: &Rows, row: &Row| {
        let yeses = row.tally.as_ref().map_or(0, |it| it.yes.len()).max(1);
        format!("{yeses} {} {} {}", committed(row), value(row), is_answered(rows))
    };
    assert_eq!(
        looks(&mut cluster(7), "put pet dog --endpoints=n4", 4, look),
        [
            "1 13 cat false",
            "2 13 cat false",
            "3 13 cat false",
            "3 14 cat false",
            "3 14 dog false",
            "3 14 dog true"
        ]
    );
}

#[test]
fn a_candidate_has_a_full_tally_before_it_leads() {
    // the yeses before the last one come too quickly to be counted one by one
    let look = |_: &Rows, row: &Row| {
        let tally = row.tally.as_ref().map(|it| (it.topic, it.is_full()));
        format!("{:?}, {tally:?}", row.member.role)
    };
    let seen = looks(&mut cluster(7), "crash n4", 3, look);
    let expected = [
        "PreCandidate, Some((PreVotes, false))",
        "PreCandidate, Some((PreVotes, true))",
        "Candidate, Some((Votes, false))",
        "Candidate, Some((Votes, true))",
        "Leader, Some((Votes, true))",
    ];
    assert!(seen.ends_with(&expected.map(String::from)), "{seen:?}");
}

#[test]
fn a_read_compares_its_indexes_before_it_is_answered() {
    for member in [1, 4] {
        let look = |rows: &Rows, row: &Row| {
            format!("{} {}", row.remark == Some(Remark::UpToDate), is_answered(rows))
        };
        let seen = looks(&mut cluster(7), &format!("get pet --endpoints=n{member}"), member, look);
        assert_eq!(seen[..2], ["false false", "true false"]);
    }
}

#[test]
fn each_member_strikes_its_entry_out_before_it_replaces_it() {
    for member in [1, 4] {
        let mut tab = cluster(7);
        tab.script("partition n4 n1 | n2 n3 n5; request c2 put pet fox --endpoints=n4; run 6s");
        tab.script("put pet owl --endpoints=n2; run 300ms");
        let look = |rows: &Rows, row: &Row| {
            let own = rows.reveal.as_ref().filter(|it| it.is_about(row.member.id));
            format!("{:?} {} {}", own.and_then(Reveal::struck), committed(row), value(row))
        };
        let seen = looks(&mut tab, "heal", member, look);
        assert_eq!(seen[..3], ["None 13 cat", "Some(14) 13 cat", "None 15 cat"]);
    }
}

#[test]
fn the_reason_for_a_read_and_for_a_lost_entry_stays_at_the_end() {
    for seed in 1..=6 {
        let mut tab = cluster(seed);
        let leader = tab.state.stage.lab.timeline().world().leader().expect("a leader");
        let last_remark = |tab: &mut Tab, line| {
            tab.type_line(line);
            tab.wait(20_000.0);
            Some(Words::EN.ring.remark(rows(tab, leader).row(leader)?.remark?).to_string())
        };
        let read = format!("get pet --endpoints={leader}");
        assert_eq!(
            last_remark(&mut tab, &read),
            Some(EN.ring.remark(Remark::UpToDate).to_string())
        );

        tab.script(&format!("isolate {leader}; request c2 put pet fox --endpoints={leader}"));
        tab.script("run 6s");
        assert_eq!(last_remark(&mut tab, "heal"), Some(EN.ring.remark(Remark::Uncommitted).into()));
    }
}

#[test]
fn members_that_get_the_leaders_entries_together_strike_their_own_out_together() {
    let mut together = 0;
    for seed in 1..=8 {
        let mut tab = cluster(seed);
        let leader = tab.state.stage.lab.timeline().world().leader().expect("a leader");
        let follower = MachineId(leader.0 % 5 + 1);
        let others = (1..=5).map(MachineId).filter(|it| ![leader, follower].contains(it));
        let others = String::from_iter(others.map(|it| format!(" {it}")));
        tab.script(&format!("partition {leader} {follower} |{others}"));
        tab.script(&format!("request c2 put pet fox --endpoints={leader}; run 6s"));
        tab.type_line("heal");

        let mut struck_ms = [0.0; 2];
        for _ in 0..750 {
            if let Some(reveal) = rows(&tab, leader).reveal.filter(|it| it.struck().is_some()) {
                struck_ms[usize::from(reveal.is_about(leader) && reveal.is_about(follower))] +=
                    LOOK_MS;
            }
            tab.wait(LOOK_MS);
        }
        let steps = tab.state.stage.lab.nearby_steps().of_action().iter();
        let times = Vec::from_iter(
            steps.filter(|it| matches!(it.kind, StepKind::Dropped { .. })).map(|it| it.at),
        );
        if times[1].since(times[0]).us() <= 10_000 {
            assert!(
                struck_ms[0] == 0.0 && struck_ms[1] >= MIN_SEEN_MS,
                "seed {seed}: {struck_ms:?}"
            );
            together += 1;
        }
    }
    assert!(together > 2);
}

#[test]
fn followers_compact_together() {
    for seed in 1..=6 {
        let mut tab = cluster(seed);
        let leader = tab.state.stage.lab.timeline().world().leader().expect("a leader");
        let asked = if leader == MachineId(1) { "n2" } else { "n1" };
        tab.script("put pet dog; run 300ms");
        tab.type_line(&format!("compaction 3 --endpoints={asked}"));

        let mut apart_ms = 0.0;
        for _ in 0..750 {
            let followers =
                tab.state.stage.lab.timeline().world().machines().filter(|it| it.id != leader);
            let stores = followers.flat_map(|it| &it.server).map(|it| it.store());
            if (1..4).contains(&stores.filter(|it| it.compact_revision() == 3).count()) {
                apart_ms += LOOK_MS;
            }
            tab.wait(LOOK_MS);
        }
        assert!(apart_ms <= 200.0, "seed {seed}: {apart_ms} ms");
    }
}

/// The put is in n1's WAL and known to be committed, but not yet in its database.
fn crashed_before_its_batch() -> Tab {
    let mut tab = cluster(7);
    tab.script("put pet dog --endpoints=n1; put other 1 --endpoints=n4; crash n1");
    tab
}

#[test]
fn a_restart_loads_the_database_reads_the_wal_applies_the_rest_and_rejoins() {
    let mut tab = crashed_before_its_batch();
    tab.type_line("restart n1");
    let mut told = vec![headline(&tab)];
    for _ in 0..4 {
        tab.send(Msg::Forward);
        told.push(headline(&tab));
    }
    assert_eq!(
        told,
        [
            EN.change.title(ChangeKind::Restarted, "n1", ""),
            fill_gap(EN.steps.database_loaded[1], "member", N1),
            fill_gap(EN.steps.wal_read[1], "member", N1),
            EN.steps.follows(N1, N4)[1].clone(),
            fill_gap(EN.steps.reapplied[1], "member", N1),
        ]
    );
    for expected in told.iter().rev().skip(1) {
        tab.send(Msg::Back);
        assert_eq!(headline(&tab), *expected);
    }

    let look = |rows: &Rows, _: &Row| {
        let inside = rows.inside.as_ref().expect("it's open");
        format!("{} {}", inside.has_key_index, inside.has_log)
    };
    let seen = looks(&mut crashed_before_its_batch(), "restart n1", 1, look);
    assert_eq!(seen, ["false false", "true false", "true true"]);
}

#[test]
fn in_a_challenge_a_put_during_a_handover_gets_its_reason() {
    let mut dropped = 0;
    for wait_ms in (1..400).step_by(50) {
        let mut tab = Tab::open("#lesson=challenges.3");
        assert!(!tab.state.stage.mode().tells_action);

        // a handover of your own client would finish before your put is sent
        let successor = tab.state.stage.lab.timeline().world().member_at(MachineId(2));
        tab.script(&format!(
            "request c2 move-leader {successor:x} --endpoints=n1; run {wait_ms}ms"
        ));
        tab.type_line("put size 7 --endpoints=n3");
        tab.wait(30_000.0);

        let lab = &tab.state.stage.lab;
        if !lab.owed().is_empty() {
            let said = Words::EN.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0));
            assert!(tab.state.stage.mode().tells_action);
            assert!(
                said.reason.contains(&EN.steps.discarded_in_handover(N1)[1]),
                "{wait_ms}: {said:?}"
            );
            dropped += 1;
        }
    }
    assert!(dropped > 0);
}

#[test]
fn the_first_sentences_of_a_visit_explain_their_words_and_agree_with_the_picture() {
    let mut tab = Tab::empty();
    let mut said = String::new();
    for line in ["", "put pet cat", "put pet dog"] {
        tab.type_line(line);
        for _ in 0..150 {
            tab.wait(100.0);
            let lab = &tab.state.stage.lab;
            let now = claim(lab, &frame(lab.timeline()), &Default::default(), 0);
            let sentences = Words::EN.claim(&now);
            let reason = if now.step.is_none() { sentences.reason } else { String::new() };
            said += &format!("{} {reason}\n", sentences.title);
        }
    }

    for word in ["generation", "voter", "term", "WAL", "n4 and n5"] {
        assert!(!said.contains(word), "{word}: {said}");
    }
    for (word, explained) in [
        ("index", "index 13, after etcd’s own setup"),
        ("revision", "revision 2."),
        ("version", "version 2."),
    ] {
        let first = said.to_lowercase().find(word).map(|at| said[at..].starts_with(explained));
        assert_eq!(first, Some(true), "{word}: {said}");
    }
    assert!(said.contains("etcd numbers every change, and calls this one revision 2."));
}

#[test]
fn a_question_on_an_ok_shows_its_majority_although_an_earlier_request_got_one_too() {
    for address in ["lesson=build-etcd.4", "lesson=how-etcd-works.2"] {
        let mut tab = Tab::open(address);
        tab.wait(5000.0);
        tab.lesson(LessonMsg::See);

        let mut counted_ms = 0.0;
        for _ in 0..750 {
            let reveal = rows(&tab, MachineId(1)).reveal;
            if reveal.is_some_and(|it| it.turn == Some(Turn::Tally)) {
                counted_ms += LOOK_MS;
            }
            tab.wait(LOOK_MS);
        }
        assert!(counted_ms >= MIN_SEEN_MS, "{address}: {counted_ms} ms");
    }
}

#[test]
fn no_cross_is_left_on_the_way_to_a_member_that_has_restarted() {
    let mut tab = cluster(7);
    tab.script("crash n1; put pet dog --endpoints=n4; run 1s");
    assert!(!rows(&tab, MachineId(1)).network.lost.is_empty());

    tab.type_line("restart n1");
    assert_eq!(rows(&tab, MachineId(1)).network.lost, []);
}

#[test]
fn no_release_skips_a_turn_of_a_request() {
    for release in ["3.4", "3.5", "3.6", "3.7"] {
        for (line, member) in [1, 4].into_iter().flat_map(|it| [("put a 1", it), ("get a", it)]) {
            let mut tab = Tab::open("");
            tab.script(&format!(
                "cluster 5 --seed=7 --version={release}; run until leader; run 6s"
            ));
            tab.type_line(&format!("{line} --endpoints=n{member}"));

            let mut seen = Vec::new();
            for _ in 0..150 {
                let turn = tab.state.stage.lab.nearby_steps().turn();
                seen.extend(turn.map(|(step, turn)| (step.moment, turn)));
                tab.wait(100.0);
            }
            seen.dedup();

            let steps = tab.state.stage.lab.nearby_steps().of_action();
            let told = steps.iter().filter(|it| it.is_told(Zoom::Cluster));
            let turns = told.flat_map(|it| it.turns.iter().map(|turn| (it.moment, *turn)));
            assert_eq!(seen, Vec::from_iter(turns), "{release}: {line} at n{member}");
        }
    }
}
