//! An example opens untouched and plays on. A run in which you've acted is kept among your earlier
//! clusters, and a reload returns to it. That's the same for a file and for a story.

use crate::support::tab::{Tab, Window};
use engine::lab::script::parse;
use model::state::{
    address::link::share_text,
    learn::LearnMsg,
    msg::{GestureMsg, LessonMsg, Msg},
    stage::example::NextUp,
    storage::device::{Device, NotStored, Shelf},
    ui::{level::Level, notice::Noticed},
};
use serde_json::Value;

const EXAMPLES: [&str; 5] = [
    "lesson=two-minutes.2",
    "lesson=partition.3",
    "lesson=experiments.1",
    "story=put.n1.2",
    "story=purge.n1.2",
];
const COMMAND: &str = "put mine zebra";

/// A browser's storage after the release 288e8e1d had these visits.
const RELEASED: &str = include_str!("examples-288e8e1d.json");

fn taken_over(address: &str, is_storage_full: bool) -> Tab {
    let mut tab = Tab::open(address);
    tab.window.profile.is_only_lasting_refused.set(true);
    tab.window.profile.refusal.set(is_storage_full.then_some(NotStored::Full));
    tab.type_line(COMMAND);
    tab.wait(500.0);
    tab
}

fn shows_command(tab: &Tab) -> bool {
    share_text(tab.state.stage.lab.timeline()).expect("a text").contains(COMMAND)
}

/// Returns the number of kept runs that have the command.
fn copies(tab: &Tab) -> usize {
    let texts = tab.state.storage.runs.all.iter().filter_map(|kept| kept.text());
    texts.filter(|text| text.contains(COMMAND)).count()
}

/// Lets the open example play to its end, and returns the address there.
#[track_caller]
fn play_through(tab: &mut Tab) -> String {
    assert!(!shows_command(tab), "#{} isn't untouched", tab.address());
    for _ in 0..180 {
        if !matches!(tab.state.example().expect("an example").next, NextUp::Step(_)) {
            return tab.address();
        }
        assert!(tab.state.stage.is_playing(), "#{} has stopped", tab.address());
        tab.wait(1000.0);
    }
    panic!("#{} doesn't end", tab.address());
}

#[track_caller]
fn bring_back_only_run(tab: &mut Tab) {
    let [run] = &tab.earlier_runs()[..] else { panic!("{:?}", tab.earlier()) };
    tab.send(Msg::BringBack(Some(run.id)));
    assert!(shows_command(tab) && tab.state.stage.mode().is_free_play(), "#{}", tab.address());
}

fn watch_again(tab: &Tab) -> Msg {
    let example = tab.state.example().and_then(|it| it.example).expect("an example");
    Msg::Learn(LearnMsg::Open(example))
}

#[test]
fn a_new_visit_plays_the_example_from_its_step_and_offers_your_run() {
    for address in EXAMPLES {
        let mut later = taken_over(address, false).beside(address);
        assert_eq!(later.address(), address);
        assert_eq!(later.offered(), Some(later.earlier_runs()[0].id));

        assert_eq!(play_through(&mut later), play_through(&mut Tab::open(address)));
        bring_back_only_run(&mut later);
    }
}

#[test]
fn learn_and_watch_it_again_play_the_whole_example() {
    for address in EXAMPLES {
        let mut tab = taken_over(address, false);
        let open = watch_again(&tab);
        let mut later = tab.beside("learn");

        for tab in [&mut later, &mut tab] {
            tab.send(open.clone());
            assert_eq!(play_through(tab), play_through(&mut Tab::open(address)));
            assert_eq!((copies(tab), tab.earlier().len()), (1, 1), "{address}");
        }
    }
}

#[test]
fn every_way_out_keeps_your_run_and_back_opens_the_example_untouched() {
    let ways_out: [fn(&Tab) -> Msg; 4] = [
        |tab| tab.state.remote(true).expect("PageDown leads on"),
        |tab| tab.state.example().expect("an example").close,
        |_| Msg::Learn(LearnMsg::Play),
        |_| Msg::Lesson(LessonMsg::Visit("06-reading".into(), 0)),
    ];
    for address in EXAMPLES {
        for (way_out, is_full) in ways_out.iter().flat_map(|it| [(it, false), (it, true)]) {
            let mut tab = taken_over(address, is_full);
            tab.send(way_out(&tab));
            assert_eq!(tab.offered(), None, "{address}: it hasn't replaced your run");

            tab.back();
            assert_eq!(tab.address(), address);
            assert!(!shows_command(&tab) && tab.state.stage.is_playing(), "{address}");

            tab.reload();
            assert!(!shows_command(&tab) && tab.state.stage.is_playing(), "{address}");
            assert_eq!(tab.is_fleeting(), is_full, "{address}");
            bring_back_only_run(&mut tab);
        }
    }
}

#[test]
fn a_reload_returns_to_your_run_and_going_on_makes_no_copy() {
    for (address, is_full) in EXAMPLES.iter().flat_map(|it| [(it, false), (it, true)]) {
        let mut tab = taken_over(address, is_full);
        for level in [Level::Member, Level::Cluster] {
            tab.send(Msg::Show(level));
            tab.send(Msg::Pause);
            let before = tab.screen();
            tab.reload();
            assert_eq!(tab.screen(), before);
            assert!(tab.terminal().iter().any(|line| line.contains(COMMAND)), "{address}");
            assert_eq!(tab.notice(), is_full.then_some(Noticed::NotKept), "{address}");
            assert_eq!((tab.offered(), tab.earlier()), (None, vec![]), "{address}");
            tab.type_line("isolate n2");
        }

        let actions = tab.state.stage.lab.timeline().acts_in_all();
        tab.window.profile.refusal.set(None);
        tab.send(Msg::Remember);
        assert_eq!(tab.beside("").earlier(), [actions], "{address}");
    }
}

#[test]
fn a_gesture_and_a_script_are_kept_like_a_typed_command() {
    for address in &EXAMPLES[..4] {
        let mut tab = Tab::open(address);
        tab.send(Msg::Gesture(GestureMsg::Run(Vec::from_iter(parse(COMMAND).expect("a put")))));
        tab.reload();
        assert!(shows_command(&tab), "{address}");
        bring_back_only_run(&mut tab.beside(""));

        let mut tab = Tab::open(address);
        tab.script(COMMAND);
        tab.reload();
        assert!(shows_command(&tab), "{address}");
        bring_back_only_run(&mut tab.beside(""));
    }
}

#[test]
fn a_new_cluster_keeps_your_run_and_not_the_untouched_example() {
    for address in EXAMPLES {
        let mut tab = Tab::open(address);
        tab.type_line("cluster 3");
        assert_eq!(tab.earlier().len(), 0, "{address}");

        let mut tab = taken_over(address, false);
        tab.type_line("cluster 3");
        bring_back_only_run(&mut tab);
    }
}

#[test]
fn an_example_waits_for_the_remote_in_a_presentation_and_in_a_frame() {
    for address in EXAMPLES.iter().flat_map(|it| [format!("{it}&hall"), format!("{it}&embed")]) {
        let mut tab = Tab::open(&address);
        tab.wait(60_000.0);
        assert_eq!(tab.address(), address);
    }
}

#[test]
fn a_paused_example_stays_paused_through_a_reload_and_an_address_plays_again() {
    for address in EXAMPLES {
        let mut tab = Tab::open(address);
        tab.send(Msg::Pause);
        tab.reload();
        assert!(!tab.state.stage.is_playing(), "{address}");

        tab.visit("lesson=06-reading.1");
        tab.visit(address);
        play_through(&mut tab);
    }
}

#[test]
fn a_frame_without_storage_does_not_hold_up_its_page_for_an_example() {
    let mut tab = Tab::open("lesson=partition.3&embed");
    tab.window.profile.refusal.set(Some(NotStored::Forbidden));
    tab.script(COMMAND);
    assert!(shows_command(&tab) && !tab.is_fleeting());
}

/// Returns a window whose browser has what the released page stored during one of its visits.
fn released(visit: &str) -> Window {
    let window = Window::default();
    let visits: Value = RELEASED.parse().expect("JSON");
    for (name, text) in visits[visit].as_object().expect(visit) {
        let shelf = if name.contains("-visit-") { Shelf::Tab } else { Shelf::Lasting };
        window.set(shelf, name, text.as_str().expect("a text")).expect("there's room");
    }
    window
}

fn has_stored_work(tab: &Tab) -> bool {
    tab.window.names(Shelf::Lasting).iter().any(|name| name.starts_with("etcdscope-work-"))
}

#[test]
fn released_work_on_an_example_joins_the_earlier_clusters() {
    for visit in ["typed in step 2", "watched again"] {
        let first = Tab::open_in(released(visit), "");
        assert_eq!((copies(&first), has_stored_work(&first)), (1, false), "{visit}");

        let mut tab = first.beside("lesson=two-minutes.1");
        assert_eq!(play_through(&mut tab), "lesson=two-minutes.6&figure=2");
        bring_back_only_run(&mut tab);
        tab.script("put more 1");
        assert_eq!(copies(&tab.beside("")), 1, "{visit}");
    }
}

#[test]
fn released_work_stays_where_it_is_while_the_storage_is_full() {
    let window = released("typed in step 2");
    window.profile.is_only_lasting_refused.set(true);
    window.profile.refusal.set(Some(NotStored::Full));
    let mut tab = Tab::open_in(window, "lesson=two-minutes.1");
    assert_eq!(play_through(&mut tab), "lesson=two-minutes.6&figure=2");
    tab.lesson(LessonMsg::Forget);
    assert!(has_stored_work(&tab) && !tab.is_fleeting());
    bring_back_only_run(&mut tab.beside(""));

    tab.window.profile.refusal.set(None);
    let mut later = tab.beside("");
    assert!(!has_stored_work(&later));
    bring_back_only_run(&mut later);
}

#[test]
fn a_tab_of_the_released_page_reloads_into_its_run() {
    for visit in ["typed in step 2", "typed with full storage"] {
        let mut tab = Tab::reopen(released(visit), "lesson=two-minutes.2");
        assert!(shows_command(&tab), "{visit}");
        tab.type_line("isolate n2");
        tab.lesson(LessonMsg::Leave);
        bring_back_only_run(&mut tab.beside(""));
    }
}

const OWN_EXAMPLE: &str = "---\ntitle: Mine\nminutes: 1\ncluster: 3 --seed=7\nkind: example\n---\n\
    ## One\nlab: run until leader; put a 1\n";

#[test]
fn released_work_on_a_teachers_example_joins_them_when_its_step_opens() {
    let mut tab = Tab::open_in(released("typed in a teacher's example"), "");
    tab.lesson(LessonMsg::File("mine.md".into(), OWN_EXAMPLE.into()));
    play_through(&mut tab);
    assert!(!has_stored_work(&tab));
    bring_back_only_run(&mut tab.beside(""));
}
