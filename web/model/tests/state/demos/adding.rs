//! A demo is made in its editor, one action after the other, and a class gets it without the notes.

use super::{PLAYED_MS, captions, line};
use crate::support::{
    tab::Tab,
    words::{EN, has_phrase},
};
use account::{
    Part,
    steps::{Step, StepKind},
};
use engine::{base::MachineId, lab::script::Command, sim::Action};
use model::{
    state::{
        demo::DeckMsg,
        msg::{GestureMsg, LessonMsg, Msg},
        ui::level::Level,
    },
    text::Words,
};

#[test]
fn each_action_after_the_last_slide_adds_one_and_keeps_the_edits() {
    for pause_ms in [0.0, 3000.0, PLAYED_MS] {
        let mut tab = Tab::led();
        tab.make_demo();
        assert!(tab.deck().is_empty());

        tab.type_line("put pet dog");
        tab.edit(DeckMsg::Caption("Mine".into()));
        for line in ["crash leader", "get pet"] {
            tab.wait(pause_ms);
            tab.type_line(line);
        }

        let [first, second, third] = captions(&tab)[..] else { panic!("{:?}", captions(&tab)) };
        assert_eq!(first, "Mine");
        assert!(has_phrase(second, EN.deck.elected) && third.ends_with("returned dog."));
        assert!(tab.state.stage.is_editing() && tab.state.stage.guide.detour().is_none());
    }
}

#[test]
fn an_action_at_an_earlier_slide_is_a_detour() {
    let mut tab = Tab::with_demo();
    let deck = tab.deck();
    tab.type_line("crash n2");
    assert!(tab.state.stage.guide.detour().is_some());
    assert_eq!(tab.deck(), deck);
}

#[test]
fn a_request_that_is_still_on_its_way_gets_its_answer() {
    let mut tab = Tab::led();
    tab.type_line("put pet dog");
    tab.make_demo();
    assert_eq!(captions(&tab), [EN.deck.put("pet", 2)]);
}

#[test]
fn a_view_opens_the_member_that_the_slide_is_about() {
    for (nth, part, member) in [(0, Part::Wal, 3), (0, Part::Raft, 1), (1, Part::Watchers, 2)] {
        let mut tab = Tab::led();
        tab.script(
            "put pet dog --endpoints=n3; run 300ms; c2: watch pet --endpoints=n2; run 300ms",
        );
        tab.make_demo();

        tab.edit(DeckMsg::Open(tab.deck().shown().nth(nth).expect("a slide")));
        tab.send(Msg::Show(Level::Part(part)));
        tab.wait(PLAYED_MS);
        assert_eq!(tab.state.stage.member(), Some(MachineId(member)), "{part:?}");
    }
}

#[test]
fn the_qr_code_has_no_notes() {
    let mut tab = Tab::with_demo();
    tab.edit(DeckMsg::Notes("Ask who leads.".into()));
    let phone = Tab::open(&tab.state.links().shortest_link().expect("a link"));
    assert_eq!(captions(&phone), captions(&tab));
    assert!(phone.session().lesson.steps.iter().all(|step| step.text.is_empty()));

    let presented = Tab::open("lesson=how-etcd-works.7&hall");
    let mut phone = Tab::open(&presented.state.links().shortest_link().expect("a link"));
    phone.turn_page(true);
    phone.reload();
    assert!(phone.state.stage.ui.hides_notes && !presented.state.stage.ui.hides_notes);
}

#[test]
fn a_lease_that_runs_out_gets_a_slide_with_the_wait_and_not_the_answer_before_it() {
    let mut tab = Tab::led();
    tab.make_demo();
    for line in ["lease grant 5", "get pet", "run 7s"] {
        tab.type_line(line);
        tab.wait(PLAYED_MS);
    }
    assert!(captions(&tab)[2..] == [EN.deck.expires], "{:?}", captions(&tab));
    assert_eq!(line(&tab.state), "run 7s");
}

#[test]
fn time_waits_for_a_write_at_a_leader_that_was_cut_off() {
    let mut tab = Tab::led();
    tab.make_demo();
    for line in ["isolate n1", "put pet dog --endpoints=n1"] {
        tab.type_line(line);
        tab.wait(PLAYED_MS);
    }
    let steps = tab.state.stage.lab.steps().all();
    let is_appended = |step: &Step| matches!(step.kind, StepKind::Appended { .. });
    assert!(steps.iter().any(|step| is_appended(step) && step.member == MachineId(1)));
    // the cut, the write in n1's log, the election and the timeout
    assert_eq!(captions(&tab).len(), 4);
}

#[test]
fn a_what_if_is_told_while_its_slide_is_still_playing() {
    let mut tab = Tab::led();
    tab.make_demo();
    for line in ["isolate n1", "put pet dog --endpoints=n1", "heal"] {
        tab.type_line(line);
    }
    tab.edit(DeckMsg::Present);
    for slide in 0..captions(&tab).len() {
        for waited_ms in [0.0, 1500.0, PLAYED_MS] {
            tab.lesson(LessonMsg::Go(slide));
            tab.wait(waited_ms);
            let crash = Command::Act(Action::Crash { member: MachineId(2) });
            tab.send(Msg::Gesture(GestureMsg::Run(vec![crash])));
            for _ in 0..3 {
                assert!(tab.state.stage.mode().tells_action, "slide {slide} after {waited_ms} ms");
                tab.wait(5000.0);
            }
            tab.turn_page(true);
        }
    }
}

#[test]
fn a_mistake_after_the_last_slide_is_no_detour() {
    let mut tab = Tab::led();
    tab.make_demo();
    tab.type_line("crsh n1");
    assert!(!tab.state.stage.mode().is_on_detour && tab.deck().is_empty());
}

#[test]
fn an_election_while_a_write_waits_is_a_slide_of_its_own() {
    let mut tab = Tab::led();
    tab.make_demo();
    for line in ["isolate n1", "put pet cat --endpoints=n1"] {
        tab.type_line(line);
    }
    let deck = tab.deck();
    let shown = Vec::from_iter(deck.slides.iter().filter(|it| it.is_shown));
    let is_election =
        |caption: &str| [2, 3].iter().any(|id| caption == Words::EN.deck.elected(MachineId(*id)));
    assert_eq!(
        Vec::from_iter(shown.iter().map(|it| is_election(&it.caption))),
        [false, false, true, false]
    );
}
