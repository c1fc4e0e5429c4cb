//! A wait is a slide, in which a class sees a lease run down.

use super::{PLAYED_MS, captions, line};
use crate::support::{tab::Tab, words::EN};
use account::Part;
use engine::base::Time;
use model::state::{
    State,
    demo::{DeckMsg, deck::Slide},
    export::{ExportScope, Slideshow},
    lab::composer::unused_lease,
    msg::{LessonMsg, Msg},
    ui::level::Level,
};

const SEVEN_SECONDS: Time = Time::from_ms(7000);

fn typed(lines: &[&str]) -> Tab {
    let mut tab = Tab::led();
    tab.make_demo();
    for line in lines {
        tab.type_line(line);
    }
    tab
}

/// A lease of ten seconds, a put with it as the prompt suggests, and a wait of seven.
fn with_lease() -> Tab {
    let mut tab = typed(&["lease grant 10"]);
    let lease = unused_lease(tab.state.stage.lab.timeline().world()).expect("a lease");
    let put = tab.state.stage.prompt().composed();
    assert_eq!(put, format!("put pet cat --lease={lease:x}"));
    tab.type_line(&put);
    tab.type_line("run 7s");
    tab
}

/// Returns what the lease has left by the leader's clock, in seconds as the chart rounds them.
fn seconds_left(state: &State) -> f64 {
    let timeline = state.stage.lab.timeline();
    let world = timeline.world();
    let leader = world.leader().and_then(|id| world.machine(id)).expect("a leader");
    let expiry = leader.server.as_ref().and_then(|it| it.lessor().leases()[0].expiry);
    let left = expiry.expect("a countdown").since(leader.clock(timeline.now()));
    left.us().div_ceil(100_000) as f64 / 10.0
}

/// Returns the command and the tick of each wait.
fn waits(tab: &Tab) -> Vec<(String, bool)> {
    let describe = |slide: &Slide| Some((slide.wait_command()?, slide.is_shown));
    tab.deck().slides.iter().filter_map(describe).collect()
}

#[test]
fn a_typed_wait_is_a_slide_that_says_what_the_lease_has_left() {
    let tab = with_lease();
    let left = seconds_left(&tab.state);
    assert!((2.5..3.0).contains(&left), "{left}");
    assert_eq!(captions(&tab)[2..], [EN.deck.lease_left("7", EN.deck.lease, &left.to_string())]);
    assert_eq!(
        (&*line(&tab.state), tab.state.stage.ui.level),
        ("run 7s", Level::Part(Part::Leases))
    );
}

#[test]
fn a_class_sees_the_lease_run_down_from_a_link_or_a_file() {
    let mut tab = with_lease();
    tab.type_line("crash leader");
    let mut from_file = Tab::open("");
    from_file.lesson(LessonMsg::File("demo.md".into(), tab.deck().to_string().into()));
    let from_link = Tab::open(&tab.share());
    tab.reload();

    for mut class in [from_file, from_link] {
        assert_eq!((class.deck(), class.notice()), (tab.deck(), None));
        class.edit(DeckMsg::Present);
        class.lesson(LessonMsg::Go(2));
        let start = class.state.stage.lab.timeline().now();
        let mut seen = Vec::new();
        for _ in 0..20 {
            seen.push(seconds_left(&class.state).ceil() as i64);
            assert_eq!(line(&class.state), "run 7s");
            class.wait(250.0);
        }
        seen.dedup();
        assert_eq!(seen, [10, 9, 8, 7, 6, 5, 4, 3]);
        assert_eq!(class.state.stage.lab.timeline().now().since(start), SEVEN_SECONDS);

        class.type_line("get pet");
        class.wait(PLAYED_MS);
        let what_if = "get pet --endpoints=n1 pet cat";
        assert_eq!(line(&class.state), what_if, "a what-if has its own line");
    }
}

#[test]
fn an_export_plays_the_wait() {
    let tab = with_lease();
    let mut show = Slideshow::new(&tab.state, ExportScope::OpenStep).expect("a slide");
    assert!(show.open_next_step());
    let start = show.state.stage.lab.timeline().now();
    show.finish_step();
    assert_eq!(show.state.stage.lab.timeline().now().since(start), SEVEN_SECONDS);
    assert_eq!(line(&show.state), "run 7s");
}

#[test]
fn each_typed_wait_is_one_slide_whatever_happens_in_it() {
    let all_down = ["crash n1", "crash n2", "crash n3"];
    for before in [&[][..], &["put pet dog"], &["isolate n1"], &all_down[..2], &all_down] {
        let mut tab = typed(before);
        for wait in ["run 2s", "run 0.5s", "run 2s"] {
            let (count, start) = (captions(&tab).len(), tab.state.stage.lab.timeline().now());
            tab.type_line(wait);
            assert_eq!((captions(&tab).len(), &*line(&tab.state)), (count + 1, wait), "{before:?}");
            assert!(tab.state.stage.lab.timeline().now() > start);
        }

        let deck = tab.deck();
        tab.type_line("isolate n2");
        assert!(tab.deck().slides.starts_with(&deck.slides), "{before:?}");
        assert_eq!((waits(&tab).len(), tab.notice()), (3, None), "{before:?}");
    }
}

#[test]
fn a_caption_names_only_the_leases_that_there_are() {
    assert_eq!(captions(&typed(&["put pet dog", "run 2s"]))[1], EN.deck.time_passes("2"));
    let tab = typed(&["lease grant 60", "lease grant 10", "run 2s"]);
    assert_eq!(captions(&tab)[2], EN.deck.lease_left("2", EN.deck.next_lease, "8"));
}

#[test]
fn a_request_that_ends_in_a_wait_keeps_its_answer() {
    let tab = typed(&["isolate n1", "request c2 put pet dog --endpoints=n1", "run 9s"]);
    let line = line(&tab.state);
    assert!(line.contains("put pet dog") && line.contains("Error"), "{line}");
}

#[test]
fn the_waits_of_a_run_are_offered_and_ticked_while_a_lease_runs_down() {
    let mut tab = Tab::led();
    tab.script("run 2s; put pet dog; run 2s; lease grant 10; run 300ms; get pet; run 7s");
    tab.make_demo();
    assert_eq!(waits(&tab), [("run 2s".into(), false), ("run 7s".into(), true)]);

    let first = tab.deck().slides.iter().position(|it| it.wait.is_some()).expect("a wait");
    tab.edit(DeckMsg::Toggle(first));
    assert_eq!(captions(&tab)[1], EN.deck.time_passes("2"));
}

#[test]
fn a_playhead_in_a_wait_ends_a_slide_there() {
    let mut tab = Tab::led();
    tab.script("lease grant 10; run 7s");
    let timeline = tab.state.stage.lab.timeline();
    let playhead = timeline.now().since(Time::from_ms(4000));
    tab.script(&format!("seek {playhead}"));
    tab.make_demo();
    assert_eq!(waits(&tab), [("run 3s".into(), true), ("run 4s".into(), true)]);
}

#[test]
fn a_wait_begins_at_the_end_of_the_last_slide_whatever_the_clock_does() {
    for was_stopped_by_page in [false, true] {
        let mut tab = with_lease();
        tab.lesson(LessonMsg::Again);
        tab.wait(500.0);
        tab.state.stage.lab.clock.playback.resumes = was_stopped_by_page;
        tab.type_line("run 1s");
        assert_eq!(waits(&tab), [("run 7s".into(), true), ("run 1s".into(), true)]);
    }
}

#[test]
fn a_wait_follows_one_that_was_left_out_at_the_end() {
    let mut tab = typed(&["put pet dog", "run 9s"]);
    tab.edit(DeckMsg::Toggle(tab.deck().slides.len() - 1));
    tab.type_line("run 2s");
    assert_eq!(waits(&tab), [("run 9s".into(), false), ("run 2s".into(), true)]);
}

#[test]
fn unchecked_slides_at_the_end_stay_with_their_captions() {
    let mut tab = typed(&["put a 1", "put b 2", "put c 3"]);
    tab.edit(DeckMsg::Caption("Mine".into()));
    for slide in Vec::from_iter(tab.deck().shown().skip(1)) {
        tab.edit(DeckMsg::Toggle(slide));
    }
    let before = tab.deck();
    tab.type_line("get c");

    assert!(tab.deck().slides.starts_with(&before.slides));
    assert_eq!(Vec::from_iter(tab.deck().shown()).len(), 2);
    assert_eq!(tab.script("get c").trim_end(), "c\n3", "they still happen");
}

#[test]
fn a_command_that_became_a_slide_leaves_no_earlier_run() {
    let tab = typed(&["put a 1", "put b 2", "put c 3"]);
    assert!(tab.earlier_runs().iter().all(|run| run.step.is_none()));
}

#[test]
fn a_wait_at_an_earlier_slide_or_in_class_is_a_detour() {
    for msg in [DeckMsg::Open(0), DeckMsg::Present] {
        let mut tab = with_lease();
        let deck = tab.deck();
        tab.send(Msg::Deck(msg));
        tab.type_line("run 2s");
        assert_eq!(tab.deck(), deck);
    }
}
