//! The first screen: a real run with a leader and a cat that is given.

use crate::support::tab::{Tab, Window};
use engine::lab::script::TERMINAL;
use model::{
    present::deck,
    state::{
        lab::{GIVEN_ENDPOINT, HOME_SEED, newest},
        msg::{GestureMsg, Msg},
    },
    text::Words,
};

fn pet(tab: &mut Tab) -> String {
    tab.script("get pet --print-value-only").trim().into()
}

#[test]
fn the_page_opens_with_a_leader_and_a_cat_in_every_store() {
    for address in ["", "lang=zh"] {
        let tab = Tab::open(address);
        let (stage, world) = (&tab.state.stage, tab.state.stage.lab.timeline().world());
        let revisions = world.machines().map(|it| it.server.as_ref().unwrap().store().revision());
        assert_eq!(Vec::from_iter(revisions), [2; 5]);
        assert!(world.leader().is_some() && stage.lab.is_at_opening() && stage.is_playing());
        assert_eq!(stage.prompt().composed(), "put pet dog");
        assert_eq!(tab.terminal(), [""; 0]);
    }
}

#[test]
fn your_first_request_takes_the_wire_that_is_drawn() {
    for (wait_ms, line) in [(0.0, "put pet dog"), (20_000.0, "get pet")] {
        let mut tab = Tab::open("");
        tab.wait(wait_ms);
        tab.script(line);
        let you = tab.state.stage.lab.timeline().world().client(TERMINAL).unwrap();
        assert_eq!(you.last_member(), Some(GIVEN_ENDPOINT), "{line}");
    }
}

#[test]
fn the_election_is_in_its_past() {
    let mut tab = Tab::open("");
    tab.send(Msg::Seek(0));
    assert_eq!(tab.state.stage.lab.timeline().world().leader(), None);
    assert!(!tab.state.stage.lab.is_at_opening());
}

#[test]
fn the_cat_is_not_the_visitors_work() {
    let mut tab = Tab::open("");
    tab.wait(5000.0);
    tab.reload();
    assert!(!tab.state.stage.lab.is_worth_keeping() && tab.state.stage.offers_ways_to_begin());
    assert_eq!(tab.beside("").offered(), None);
    tab.script("cluster 3");
    assert_eq!(tab.earlier(), [0; 0]);

    let mut tab = Tab::open("");
    tab.script("put pet dog; cluster 3");
    assert_eq!(tab.earlier(), [1]);
}

#[test]
fn a_demo_begins_with_your_own_first_action() {
    let mut tab = Tab::open("");
    tab.script("get pet");
    let deck = deck::of_run(&mut tab.state.stage, "Demo", |it| Words::EN.caption(it)).unwrap();
    assert_eq!(deck.shown().count(), 1);
    assert!(deck.actions().any(|line| line.contains("put pet cat")));
}

#[test]
fn undo_leaves_the_cat_also_after_a_reload_and_in_a_link() {
    let mut tab = Tab::open("");
    tab.script("put pet dog");
    let linked = Tab::open(&tab.share());
    tab.reload();
    for mut tab in [tab, linked] {
        for _ in 0..2 {
            tab.send(Msg::Gesture(GestureMsg::Undo));
            tab.type_line("undo");
        }
        assert_eq!(pet(&mut tab), "cat");
    }

    // Undo takes finished reads back together with the change before them
    let mut tab = Tab::open("");
    pet(&mut tab);
    tab.send(Msg::Gesture(GestureMsg::Undo));
    assert_eq!(pet(&mut tab), "cat");
}

#[test]
fn links_frames_and_a_live_cluster_begin_without_it() {
    let framed = || Window { is_framed: true, ..Window::default() };
    let live = Window { has_live_cluster: true, ..Window::default() };
    for (window, address, seed) in [
        (Window::default(), "view=rows", 1),
        (Window::default(), "lang=zh&hall", 1),
        (framed(), "lang=zh", 1),
        (framed(), "embed", 1),
        (framed(), "", HOME_SEED),
        (live, "", HOME_SEED),
    ] {
        let tab = Tab::open_in(window, address);
        let timeline = tab.state.stage.lab.timeline();
        assert_eq!(*timeline.scenario(), newest(5, seed), "{address}");
        assert!(timeline.acts().is_empty() && timeline.world().leader().is_none(), "{address}");
    }
}
