//! The logs alone: every answer is the engine's, and Figure 7 is the paper's.

use super::{ROOMS, after, count, shows, texts};
use crate::{
    checks::{
        commands::random_fault_or_line,
        legible::{self, faults},
    },
    closeups::printed,
    drawing,
    support::{tab::Tab, words::EN},
};
use account::steps::rounds::{Decision, Probe, ProbeResult, Reason, Round, Vote};
use engine::{
    base::{MachineId, NONE, Rng},
    etcd::raft::{
        MessageType, Raft, Trace,
        trace::Election::{VoteCast, VoteIgnored, VoteRejected},
    },
    lab::lesson::View,
    sim::{Body, Event, MomentId, Peer, World, timeline::Timeline},
};
use figures::{
    Picture,
    options::Section,
    read::terms::Exchange,
    scene::{ElementKind, Scene},
};
use model::{
    state::{
        lab::{Lab, experiment::Shortcut, newest},
        msg::{GestureMsg, LessonMsg},
    },
    text::Words,
};
use std::collections::BTreeSet;
use web::views::pictures::stage::terms_tables;

fn draw(lab: &Lab, words: Words, (width, height): (i32, i32)) -> Picture {
    drawing::of_lab(
        lab,
        &drawing::figure(View::Terms, &[]),
        (width, height),
        &drawing::options(words),
    )
}

fn scene(lab: &Lab) -> Scene {
    draw(lab, Words::EN, ROOMS[0]).scene
}

fn raft(world: &World, member: MachineId) -> &Raft {
    &world.machine(member).and_then(|it| it.server.as_ref()).expect("it runs").raft().raft
}

fn figure_7() -> Tab {
    let mut tab = Tab::open("lesson=experiments.19");
    tab.lesson(LessonMsg::Skip);
    tab
}

fn choose(tab: &mut Tab, candidate: u64) {
    tab.hand(GestureMsg::Shortcut(Shortcut::CampaignInFigure7(MachineId(candidate))));
}

#[test]
fn figure_7_has_the_papers_logs_with_indexes_16_and_terms_1_higher() {
    let paper = [
        "1114455666",
        "111445566",
        "1114",
        "11144556666",
        "111445566677",
        "1114444",
        "11122233333",
    ];
    let tab = figure_7();
    let lab = &tab.state.stage.lab;
    assert!(lab.figure_7().is_some());
    let scenes = [ROOMS[0], ROOMS[2], ROOMS[7]].map(|room| draw(lab, Words::EN, room).scene);
    for (member, terms) in (1..).map(MachineId).zip(paper) {
        let raft = raft(lab.timeline().world(), member);
        assert_eq!((raft.term, raft.raft_log.last_index()), (7 + 1, terms.len() as u64 + 16));
        for (index, digit) in (1 + 16..).zip(terms.bytes()) {
            let id = ElementKind::Entry { index, term: u64::from(digit - b'0') + 1 }.of(member);
            assert!(scenes.iter().all(|scene| scene.find(&id).is_some()), "{id}");
        }
    }
    assert_eq!(Tab::led().state.stage.lab.figure_7(), None);
}

#[test]
fn each_candidate_in_figure_7_begins_with_the_same_logs() {
    let mut tab = figure_7();
    for candidate in [1, 2, 3, 4, 5, 6, 7, 7, 1] {
        choose(&mut tab, candidate);
        tab.script("run 500ms");
        let lab = &tab.state.stage.lab;
        let wins = [1, 2, 4, 5].contains(&candidate);
        assert_eq!(lab.timeline().world().leader(), wins.then_some(MachineId(candidate)));
        shows(&scene(lab), Some(candidate), &[if wins { "a majority ✓" } else { "lost" }]);
    }
}

#[test]
fn the_picture_and_the_table_say_why_a_candidate_lost() {
    let mut tab = figure_7();
    tab.reload();
    choose(&mut tab, 6);
    tab.wait(60_000.0);
    let Picture { rows, scene, .. } = draw(&tab.state.stage.lab, Words::EN, ROOMS[0]);
    shows(
        &scene,
        Some(1),
        &["no", &EN.rows.with_terms(EN.rows.reason(Reason::HigherLastTerm), 7, '>', 5)],
    );
    shows(&scene, Some(3), &["yes", EN.rows.reason(Reason::Shorter)]);
    shows(&scene, Some(6), &["lost", &EN.rows.out_of_reach(4)]);

    let table = printed(&terms_tables(Words::EN, &rows, &tab.state.stage.lab));
    let reason = EN.rows.reason(Reason::LongerButLower);
    assert!(
        table.contains(&format!("n7 | … 2 2 2 3 3 3 4 4 4 4 4 | 27 | yes · {reason}")),
        "{table}"
    );
}

#[test]
fn a_probe_goes_back_before_the_entries_come_and_no_column_moves() {
    let mut tab = figure_7();
    choose(&mut tab, 1);
    let (mut phases, mut places) = (Vec::new(), BTreeSet::new());
    for _ in 0..200 {
        tab.wait(100.0);
        let scene = scene(&tab.state.stage.lab);
        let signs =
            texts(&scene, Some(7)).into_iter().filter(|it| ["yes", "×", "?", "✓"].contains(it));
        phases.push(String::from_iter(signs));

        let entry = scene
            .find(&ElementKind::Entry { index: 20, term: 5 }.of(MachineId(1)))
            .expect("it has a column");
        places.insert(entry.rect.left);
        if texts(&scene, Some(7)).contains(&"?") {
            assert!(
                count(&scene, |it| it.flight().is_some() && it.rect.center_x() >= entry.rect.left)
                    > 0
            );
        }
    }
    phases.retain(|it| !it.is_empty());
    phases.dedup();
    assert_eq!(phases, ["yes", "×", "×?", "×✓"]);
    assert_eq!(places.len(), 1);
    shows(
        &scene(&tab.state.stage.lab),
        Some(7),
        &[
            &[EN.rows.probe_differs(26), EN.rows.probe_matches(19)].join(" → "),
            &EN.rows.replaced_from(20),
        ],
    );
}

#[test]
fn a_candidate_whose_term_is_over_has_lost() {
    let mut tab = figure_7();
    tab.script(
        "isolate n7; campaign n3; run 200ms; campaign n3; run 200ms; heal; campaign n7; run 200ms",
    );
    shows(&scene(&tab.state.stage.lab), Some(1), &["ignored", EN.rows.reason(Reason::LaterTerm)]);
    shows(&scene(&tab.state.stage.lab), Some(7), &["lost"]);
}

#[test]
fn a_yes_stands_when_a_late_copy_of_the_request_is_refused() {
    let mut tab = figure_7();
    tab.script("campaign n5; run until became-leader");
    let mut exchange = Exchange::new(tab.state.stage.lab.playhead(), Section::default());
    let votes = &mut exchange.round.as_mut().expect("its election").votes;
    let Vote { voter, moment, .. } = votes[0];
    votes.push(Vote {
        voter,
        moment: moment + 1,
        reason: Reason::HasLeader,
        last: None,
        ..votes[0]
    });
    assert_eq!(exchange.vote(voter).map(|it| it.moment), Some(moment));
}

#[test]
fn the_logs_alone_are_offered_for_a_conflict_but_not_for_a_write() {
    let is_offered = |lines| draw(&after(3, lines), Words::EN, ROOMS[0]).rows.logs_matter();
    assert!(is_offered("isolate n1; put a 1 --endpoints=n1"));
    assert!(!is_offered("request c1 put a 1 --endpoints=n1; run until entries-appended"));
}

/// Compares a vote with the request that arrived, and with the voter's state around it.
fn is_true_vote(timeline: &Timeline, round: &Round, vote: &Vote) -> bool {
    let [before, after] = [vote.moment - 1, vote.moment].map(|it| timeline.world_at(it));
    let Some(Event::Deliver { packet, .. }) = timeline.moment(vote.moment).map(|it| &it.event)
    else {
        return false;
    };
    let packet = before.packets().find(|it| it.id == *packet).expect("it was on its way");
    let Body::Raft(request) = &packet.body else { return false };

    let (old, new) = (raft(&before, vote.voter), raft(&after, vote.voter));
    let last = old.raft_log.last_id();
    let (term, index) = (last.term.cmp(&request.log_term), last.index.cmp(&request.index));
    let holds = match vote.reason {
        Reason::LowerLastTerm => term.is_lt(),
        Reason::LongerButLower => term.is_lt() && index.is_gt(),
        Reason::Shorter => term.is_eq() && index.is_lt(),
        Reason::SameLog => term.is_eq() && index.is_eq(),
        Reason::Longer => term.is_eq() && index.is_gt(),
        Reason::HigherLastTerm => term.is_gt(),
        Reason::HasVoted => old.term == request.term && old.vote != NONE,
        Reason::HasLeader => old.term == request.term && old.lead != NONE,
        Reason::LaterTerm | Reason::StaleRequest => old.term > request.term,
        Reason::VoteLease => old.lead != NONE && old.election_elapsed < old.config.election_tick,
    };
    let has_voted = new.term == request.term && new.vote == request.from;
    holds
        && (packet.from, request.term) == (Peer::Member(round.candidate), round.term)
        && round.is_pre_vote == (request.msg_type == MessageType::PreVote)
        && (round.is_pre_vote || has_voted == (vote.reason.decision() == Decision::Yes))
}

fn is_true_probe(timeline: &Timeline, leader: MachineId, probe: &Probe) -> bool {
    let before = timeline.world_at(probe.moment - 1);
    let [own, leaders] =
        [probe.follower, leader].map(|it| raft(&before, it).raft_log.term_or_zero(probe.index));
    match probe.result {
        ProbeResult::Missing => own == 0,
        ProbeResult::Differs => own != 0 && own != leaders,
        // the leader may have compacted its log since
        ProbeResult::Matches { .. } => own == leaders || leaders == 0,
        ProbeResult::Snapshot => raft(&before, probe.follower).raft_log.committed >= probe.index,
    }
}

/// Returns what's wrong with the picture at the playhead. `checked` has the moments of the answers so far.
fn mistakes(
    lab: &Lab,
    words: Words,
    room: (i32, i32),
    checked: &mut BTreeSet<MomentId>,
) -> Vec<String> {
    let (timeline, exchange) = (lab.timeline(), Exchange::new(lab.playhead(), Section::default()));
    let scene = draw(lab, words, room).scene;
    let mut wrong = [faults(&scene), legible::flaws(timeline, &scene)].concat();
    for member in timeline.world().machine_ids() {
        if let Some((round, vote)) = exchange.round.as_ref().zip(exchange.vote(member)) {
            let is_said = texts(&scene, Some(member.0))
                .iter()
                .any(|it| it.starts_with(words.rows.reason(vote.reason)));
            if !is_said
                || vote.moment > timeline.cursor()
                || checked.insert(vote.moment) && !is_true_vote(timeline, round, vote)
            {
                wrong.push(format!("{vote:?}, said: {is_said}"));
            }
        }
    }
    for probe in exchange.repairs.values().flat_map(|it| &it.probes) {
        if checked.insert(probe.moment)
            && !is_true_probe(timeline, exchange.subject.expect("a leader"), probe)
        {
            wrong.push(format!("{probe:?}"));
        }
    }
    wrong
}

#[test]
fn in_random_runs_every_answer_is_the_engines_and_no_label_covers_another() {
    let languages = [Words::EN, Words::chinese()];
    let (mut found, mut reasons) = (Vec::new(), BTreeSet::new());
    for seed in 0..sweep::size(9, 36) {
        let (mut rng, members) = (Rng::stream(seed, "terms", 0), 1 + seed % 9);
        let mut scenario = newest(members, seed);
        scenario.rules.pre_vote = seed % 2 == 0;
        scenario.rules.vote_lease = seed % 4 == 0;
        if seed % 5 == 1 {
            (scenario.snapshot_count, scenario.catch_up_entries) = (30, 2);
        }
        let mut lab = Lab::paused(Timeline::new(scenario));
        lab.run_to_end("run until leader");
        for _ in 0..24 {
            lab.run_to_end(&random_fault_or_line(&mut rng, members));
            let next = ["heal", "isolate leader", &format!("campaign n{}", 1 + rng.below(members))];
            lab.run_to_end(&format!(
                "run {}ms; {}; run {}ms",
                rng.below(200),
                next[rng.below(3) as usize],
                rng.below(1500)
            ));
        }

        let log = &lab.steps().rounds;
        let votes = log.rounds(lab.timeline().head()).iter().flat_map(|it| &it.votes);
        let voted = BTreeSet::from_iter(votes.map(|it| it.moment));
        for (id, moment) in (0..).zip(lab.timeline().moments()) {
            let is_vote = moment.traces.iter().filter_map(|it| it.raft()).any(|it| {
                matches!(
                    it,
                    Trace::Election(VoteCast { .. } | VoteRejected { .. } | VoteIgnored { .. })
                )
            });
            assert!(!is_vote || voted.contains(&id), "seed {seed}: no round has the vote at {id}");
        }

        let mut checked = BTreeSet::new();
        for moment in BTreeSet::from_iter(lab.steps().all().iter().map(|it| it.moment)) {
            lab.go_to_step((moment, lab.timeline().moments()[moment as usize].at));
            let (words, room) = (languages[rng.below(2) as usize], ROOMS[rng.below(8) as usize]);
            let wrong = mistakes(&lab, words, room, &mut checked).into_iter().take(1);
            found.extend(wrong.map(|it| format!("{it} (seed {seed}, moment {moment}, {room:?})")));
            reasons.extend(
                Exchange::new(lab.playhead(), Section::default())
                    .round
                    .iter()
                    .flat_map(|it| &it.votes)
                    .map(|it| it.reason),
            );
        }
    }
    assert!(found.is_empty(), "{}: {:#?}", found.len(), &found[..found.len().min(40)]);
    assert!(reasons.len() >= 8, "only {reasons:?}");
}

#[test]
fn nine_logs_stay_readable_under_a_load() {
    let mut lab = after(9, "isolate n9; load 1000/s put --keys=5 --for=1200ms; crash n1; heal");
    for _ in 0..12 {
        lab.step_forward();
        for room in ROOMS {
            assert_eq!(mistakes(&lab, Words::EN, room, &mut BTreeSet::new()), [""; 0], "{room:?}");
        }
    }
    assert_eq!(scene(&lab).height, ROOMS[0].1);
}

#[test]
fn figure_8_names_its_entries_in_every_room() {
    let tab = Tab::open("lesson=10-figure-8.1");
    for room in ROOMS {
        let scene = draw(&tab.state.stage.lab, Words::EN, room).scene;
        assert!(texts(&scene, Some(3)).iter().any(|it| it.contains("dog")), "{room:?}");
    }
}
