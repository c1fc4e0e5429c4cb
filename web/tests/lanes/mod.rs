//! The lanes: what they fit, what they say, and what a visitor can choose in them.

mod history;
mod random;
mod spans;

use crate::support::{
    tab::Tab,
    words::{EN, has_phrase},
};
use account::{cluster::frame, steps::StepKind};
use engine::{
    base::{MachineId, Time},
    lab::insight::spans::MemberState,
    sim::{Loss, Peer},
};
use figures::{
    layouts::lanes::scene,
    read::{
        intent::Phrase,
        lanes::{
            Activity, LanesView, Scope, Wait,
            episode::EpisodeKind,
            message::{End, Gist},
        },
        narration::Remark,
    },
    scene::{Element, Rect, Scene, Theme},
};
use model::{
    present::stage,
    state::{lab::composer::unused_lease, msg::Msg, ui::lanes::LanesMsg},
    text::Words,
};
use std::collections::BTreeSet;
use web::views::pictures::lanes;

const DESKTOP: (i32, i32) = (966, 510);
const PHONE: (i32, i32) = (374, 336);
const PARTITION: &str =
    "partition n4 n1; request c1 put pet fox --endpoints=n4; run 3400ms; heal; run 250ms";

/// Returns the lanes of five members, of which n4 leads, after these commands.
fn after(lines: &str) -> Tab {
    let mut tab = Tab::open("view=lanes");
    tab.script("cluster 5 --seed=7; run until leader; run 1s; put pet cat; del pet; put pet dog; run 300ms");
    assert_eq!(tab.state.stage.lab.timeline().world().leader(), Some(MachineId(4)));
    tab.script(lines);
    tab.send(Msg::Pause);
    tab
}

fn view(tab: &Tab) -> LanesView<'_> {
    stage::lanes(&tab.state.stage)
}

fn draw(words: Words, view: &LanesView, size: (i32, i32)) -> Scene {
    scene(words.pictures(), Theme::estimated(), view, &frame(view.run.timeline), size)
}

fn texts(scene: &Scene) -> Vec<&str> {
    scene.elements.iter().flat_map(Element::texts).collect()
}

#[track_caller]
fn assert_says(tab: &Tab, wanted: &[&str]) {
    let scene = draw(Words::EN, &view(tab), DESKTOP);
    let texts = texts(&scene);
    for words in wanted {
        assert!(texts.iter().any(|it| has_phrase(it, words)), "{words}: {texts:?}");
    }
}

#[track_caller]
fn assert_legible(scene: &Scene, context: &str) {
    let places =
        Vec::from_iter(scene.elements.iter().flat_map(|it| it.texts().zip(it.text_places())));
    for (at, (text, rect)) in places.iter().enumerate() {
        assert!(
            Rect::from_size(scene.width, scene.height).contains_rect(*rect),
            "{context}: {text} is outside"
        );
        assert_eq!(
            places[..at].iter().find(|it| it.1.intersects(*rect)),
            None,
            "{context}: {text} at {rect:?}"
        );
    }
    let ids = BTreeSet::from_iter(scene.elements.iter().map(|it| &it.id));
    assert_eq!(ids.len(), scene.elements.len(), "{context}: two elements are the same one");
}

#[test]
fn a_read_has_four_numbered_hops_and_names_each_wait() {
    let tab = after(
        "cut n4 -> n1; put pet owl --endpoints=n4; request c1 get pet --endpoints=n1; run 25ms; heal; run 5s",
    );
    assert_says(
        &tab,
        &[
            "get pet",
            "owl",
            EN.lanes.for_read_index,
            EN.lanes.for_majority,
            &EN.lanes.for_entry(16),
        ],
    );

    let scene = draw(Words::EN, &view(&tab), DESKTOP);
    // n1 and n2 make the majority, and lie on either side of the leader
    let (ask, yes) = (EN.ring.phrase(Phrase::StillLeader), EN.ring.phrase(Phrase::Yes));
    let index = EN.rows.read_index(16);
    let hops = [EN.lanes.how_far, "1", ask, "2", "2", yes, "3", yes, "3", &index, "4"];
    assert!(texts(&scene).windows(hops.len()).any(|it| it == hops), "{:?}", texts(&scene));
}

#[test]
fn a_read_is_compared_with_the_other_kind_in_one_picture() {
    let mut tab = after("get pet --endpoints=n1");
    let (_, compare) =
        lanes::compare_reads(Words::EN, &tab.state.stage.lab).expect("it was a read");
    tab.send(compare);
    tab.script("run 1s");
    assert_says(
        &tab,
        &[
            EN.lanes.linearizable,
            EN.lanes.serializable,
            EN.ring.remark(Remark::Unchecked),
            EN.ring.phrase(Phrase::StillLeader),
        ],
    );
    assert!(lanes::compare_reads(Words::EN, &tab.state.stage.lab).is_none());
}

#[test]
fn three_ways_to_read_share_one_picture() {
    let reads = "get pet --endpoints=n1 --consistency=s; get pet --endpoints=n1; reads log; get pet --endpoints=n1";
    let tab = after(reads);
    assert_says(
        &tab,
        &[
            EN.ring.remark(Remark::Unchecked),
            EN.rows.read_index,
            EN.lanes.through_log,
            EN.lanes.proposal,
        ],
    );
    assert_eq!(view(&tab).requests.len(), 3);

    // a read that's served like the one before it gets a picture of its own
    let tab = after(&format!("{reads}; get pet --endpoints=n1"));
    assert_eq!(view(&tab).requests.len(), 1);
}

#[test]
fn a_put_at_a_slow_leader_waits_for_that_disk() {
    let tab = after("fsync n4 200ms; put pet owl --endpoints=n4");
    assert_says(&tab, &[&EN.lanes.for_disk("200 ms"), EN.ring.phrase(Phrase::Stored)]);

    let tab = after("fsync n2 200ms; put pet owl --endpoints=n4");
    assert!(view(&tab).bars.iter().all(|it| it.activity != Activity::Wait(Wait::Disk)));
}

#[test]
fn a_repair_is_shown_with_its_fault_and_quiet_time_is_folded() {
    let tab = after(PARTITION);
    assert_says(
        &tab,
        &[
            "put pet fox",
            EN.lanes.cut,
            &EN.lanes.votes(2),
            EN.lanes.steps_down,
            &EN.lanes.replaced("fox"),
            &EN.lanes.passes("{time}s"),
        ],
    );
    assert_eq!(view(&tab).lanes[1..3], [4, 1].map(|id| Peer::Member(MachineId(id))));

    assert_says(
        &after("crash n4; run 3s; restart n4; run 1s"),
        &[EN.lanes.down, &EN.lanes.votes(2), &EN.lanes.entry(16)],
    );
}

#[test]
fn the_picture_grows_on_an_axis_that_stands_still() {
    for line in ["put pet owl --endpoints=n1", "get pet --endpoints=n2", "crash n4"] {
        let mut tab = after("run 1s");
        tab.type_line(line);
        let LanesView { scale, lanes, .. } = view(&tab);
        let mut counts = Vec::new();
        while tab.state.stage.lab.timeline().now() < scale.window.to {
            tab.script("run 10ms");
            let later = view(&tab);
            assert_eq!((&later.scale, &later.lanes), (&scale, &lanes), "{line}");
            counts.push(later.messages.iter().filter(|it| it.ended().is_some()).count());
        }
        assert!(
            counts.is_sorted() && counts[0] < 3 && counts.last() > Some(&8),
            "{line}: {counts:?}"
        );
    }
}

#[test]
fn going_to_a_message_keeps_the_picture_until_the_next_action() {
    let mut tab = after(PARTITION);
    let messages = view(&tab).messages;
    let first = messages[0];
    tab.send(Msg::Lanes(LanesMsg::Choose(view(&tab).choice(&first))));
    assert_eq!(tab.state.stage.lab.timeline().cursor(), first.cause);
    assert_eq!((view(&tab).chosen, view(&tab).messages), (Some(first), messages));

    tab.script("get pet --consistency=s");
    tab.send(Msg::Pause);
    assert_eq!((view(&tab).chosen, view(&tab).episode.kind), (None, EpisodeKind::Request));
}

#[test]
fn zooming_in_ends_the_thinning_and_zooming_out_returns() {
    let mut tab = after("run 60s");
    tab.send(Msg::Lanes(LanesMsg::ZoomOut));
    tab.send(Msg::Lanes(LanesMsg::ToggleOthers));
    let whole = view(&tab).scale;
    assert!(view(&tab).is_thinned && whole.window.span() > Time::from_ms(60_000));

    for _ in 0..6 {
        tab.send(Msg::Lanes(LanesMsg::ZoomIn(view(&tab).scale.zoomed(None).unwrap())));
    }
    assert!(!view(&tab).is_thinned && view(&tab).messages.len() > 50);
    for _ in 0..6 {
        tab.send(Msg::Lanes(LanesMsg::ZoomOut));
    }
    assert_eq!(view(&tab).scale, whole);
}

#[test]
fn under_a_load_only_one_request_is_drawn() {
    let load = "cluster 9 --seed=7; run until leader; run 1s; request c2 load 500/s put --for=10s; run 1050ms";
    for lines in [load, &format!("{load}; put pet owl")] {
        let tab = after(lines);
        assert_says(&tab, &["entr", EN.ring.phrase(Phrase::Stored), "majority"]);
        assert!(view(&tab).messages.len() < 30, "{lines}");
        assert_legible(&draw(Words::EN, &view(&tab), PHONE), lines);
    }
}

#[test]
fn a_put_is_followed_to_its_watcher() {
    assert_says(
        &after("c2: watch pet --endpoints=n2; run 1s; put pet owl --endpoints=n4; run 1s"),
        &["c2", "event"],
    );
}

#[test]
fn held_and_dropped_messages_keep_their_ends() {
    let mut tab = after("hold n4 -> n1; put pet owl --endpoints=n4; run 400ms");
    let held =
        *view(&tab).messages.iter().find(|it| it.end == End::Held).expect("the append to n1");
    let scope = view(&tab).episode.scope;
    tab.script(&format!("drop {}", held.packet));
    tab.send(Msg::Pause);
    tab.send(Msg::Lanes(LanesMsg::Fit(scope)));
    assert!(view(&tab).messages.iter().any(
        |it| it.packet == held.packet && matches!(it.end, End::Lost { why: Loss::Dropped, .. })
    ));
}

#[test]
fn the_tables_have_messages_waits_faults_and_roles() {
    let mut tab = after(&format!(
        "{PARTITION}; run 6s; member add n6 --learner --peer-urls=http://127.0.0.1:23806; start n6; run 2s"
    ));
    tab.send(Msg::Lanes(LanesMsg::Fit(Scope::WholeRun)));
    let tables = format!("{:?}", lanes::table::tables(Words::EN, &view(&tab)));
    for cell in [
        "MsgVote",
        "put pet fox",
        &EN.lanes.for_copies(16),
        "partition n4 n1",
        "\"learner\"",
        EN.lanes.state(MemberState::PreCandidate),
    ] {
        assert!(tables.contains(cell), "{cell}: {tables}");
    }
}

#[test]
fn after_a_zoom_and_a_chosen_message_the_picture_follows_the_playhead_again() {
    let mut tab = after("put a 1");
    let (earlier, scale) = (tab.state.stage.lab.timeline().cursor(), view(&tab).scale);
    tab.script("run 1s; put b 2");
    tab.send(Msg::Pause);
    tab.send(Msg::Lanes(LanesMsg::ZoomIn(view(&tab).scale.zoomed(None).unwrap())));
    tab.send(Msg::Lanes(LanesMsg::Choose(view(&tab).choice(&view(&tab).messages[0]))));
    tab.send(Msg::Escape);
    tab.send(Msg::Seek(earlier));
    assert_eq!(view(&tab).scale, scale);
}

#[test]
fn a_fault_at_the_time_of_another_has_its_own_picture() {
    for lines in ["isolate n2; run 3s; heal; crash n1", "loss 10%; crash n1"] {
        assert_eq!(view(&after(lines)).episode.first.kind, StepKind::Crashed, "{lines}");
    }
}

#[test]
fn the_answer_of_a_later_term_is_no_yes() {
    let mut tab = after(
        "hold n4 n1; hold n4 n2; hold n4 n3; hold n4 n5; request c1 put a 1 --endpoints=n4; run until became-leader; run 100ms; heal",
    );
    for _ in 0..10 {
        tab.script("run 10ms");
        let view = view(&tab);
        assert!(view.messages.iter().any(|it| it.request.is_some()));
        assert!(view.messages.iter().all(|it| view.gist(it) != Some(Gist::Phrase(Phrase::Stored))));
    }
}

#[test]
fn a_failover_shows_each_step_as_it_happens() {
    let mut tab = after("crash n4; run 100ms");
    assert_says(&tab, &[EN.lanes.down]);
    tab.script("run until vote-ignored");
    assert_says(&tab, &[EN.ring.remark(Remark::AsksFirst), EN.ring.remark(Remark::TrustsLeader)]);

    // a third vote is still on its way
    tab.script("run until became-leader");
    assert_says(&tab, &[&EN.lanes.votes(2)]);
}

#[test]
fn a_leader_that_ignores_a_candidate_doesnt_expect_a_leader() {
    let tab = after("isolate n2; mend n2 n4; campaign n2; run 100ms");
    assert_says(&tab, &[EN.ring.remark(Remark::StillLeads)]);
}

#[test]
fn a_stream_is_only_open_until_its_command_ends() {
    assert_says(&after("watch pet; run 300ms"), &[EN.lanes.stream]);

    let mut tab = after("lease grant 60");
    let lease = unused_lease(tab.state.stage.lab.timeline().world()).expect("the lease");
    tab.script(&format!("lease keep-alive --once {lease:x}; run 1s"));
    assert_says(&tab, &[EN.lanes.stream_ended]);
}
