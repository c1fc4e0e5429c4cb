//! Knobs and side figures: in an article, in links, and on slides.

use crate::support::tab::Tab;
use engine::sim::timeline::Timeline;
use model::state::{
    lesson::session::Phase,
    msg::{ArticleMsg, LessonMsg, Msg},
};

/// The first lesson's knob for the power cut, and its task in a side figure.
const POWER: &str = "lesson=build-etcd.2&figure=2";
const WATCH: &str = "lesson=build-etcd.13&figure=2";

fn digest(tab: &Tab) -> u64 {
    tab.state.stage.lab.timeline().world().digest()
}

fn place(tab: &Tab) -> (String, Option<usize>) {
    (tab.session().number(), tab.session().position_index())
}

fn press_remote(tab: &mut Tab, is_forward: bool) {
    let msg = tab.state.remote(is_forward).expect("the remote does something");
    tab.send(msg);
}

#[test]
fn a_position_shows_at_once_what_its_commands_do_when_typed() {
    let mut tab = Tab::open(POWER);
    for (position, ms) in [(4, 60), (0, 4), (9, 160), (4, 60)] {
        tab.lesson(LessonMsg::Knob(position));
        let mut typed = Timeline::new(tab.session().lesson.cluster.clone());
        let lines = format!(
            "run until leader; run 1s; put pet cat; run 200ms; request c1 put pet dog --command-timeout=1s; run {ms}ms; crash n1; run 1s"
        );
        engine::lab::script::run_line(&mut typed, &lines);

        assert_eq!(digest(&tab), typed.world().digest(), "{ms} ms");
        assert!(
            !tab.state.stage.is_playing()
                && tab.state.stage.figure_control().is_some_and(|it| it.run.is_none())
        );
    }
    assert_eq!(tab.earlier(), [0; 0], "no position is the reader's own run");
}

#[test]
fn the_address_a_link_and_a_reload_remember_the_position() {
    let mut tab = Tab::open(POWER);
    tab.lesson(LessonMsg::Knob(3));
    assert_eq!(tab.address(), format!("{POWER}&knob=4"));
    assert_eq!(tab.window.past.borrow().len(), 1);

    let shown = (place(&tab), digest(&tab));
    let other = Tab::open(&tab.share());
    tab.reload();
    assert_eq!(
        [(place(&tab), digest(&tab)), (place(&other), digest(&other))],
        [shown.clone(), shown]
    );
}

#[test]
fn a_link_to_a_figure_or_a_position_that_is_gone_opens_what_is_nearest() {
    for (address, number, position) in [
        ("lesson=build-etcd.2&figure=9&knob=3", "2", None),
        ("lesson=build-etcd.2&figure=2&knob=99", "2-2", Some(9)),
        ("lesson=build-etcd.2&figure=2&knob=x", "2-2", Some(0)),
    ] {
        assert_eq!(place(&Tab::open(address)), (number.into(), position), "{address}");
    }
}

#[test]
fn a_knob_keeps_its_position_while_another_figure_is_in_use_and_no_step_notices() {
    let mut tab = Tab::open(POWER);
    let knob = tab.state.stage.figure_in_use().expect("a figure");
    tab.lesson(LessonMsg::Knob(5));
    let shown = digest(&tab);

    tab.send(Msg::Article(ArticleMsg::Use(knob + 1)));
    assert_eq!(digest(&tab), digest(&Tab::open("lesson=build-etcd.3")));
    let still = tab.state.still(knob).expect("a still");
    assert_eq!(still.stage.lab.timeline().world().digest(), shown);

    tab.send(Msg::Article(ArticleMsg::Use(knob)));
    assert_eq!((place(&tab), digest(&tab)), (("2-2".into(), Some(5)), shown));
    tab.lesson(LessonMsg::Knob(0));
    assert_eq!(digest(&tab), digest(&Tab::open(POWER)));
}

#[test]
fn a_command_in_a_knobs_figure_takes_its_sentence_away_until_reset() {
    let mut tab = Tab::open(&format!("{POWER}&knob=4"));
    let shown = digest(&tab);
    tab.type_line("restart n1");
    assert!(tab.session().position().is_none());

    let other = Tab::open(&tab.share());
    assert!(other.session().position().is_none() && other.session().side == 1);

    tab.send(Msg::Article(ArticleMsg::Reset));
    assert!(tab.session().position().is_some_and(|it| it.value == "40"));
    assert_eq!(digest(&tab), shown);
}

#[test]
fn a_remote_goes_through_the_side_figures_and_every_position() {
    let mut tab = Tab::open("lesson=build-etcd.3&hall");
    let mut seen = vec![place(&tab)];
    while tab.session().side > 0 || tab.session().step == 2 {
        press_remote(&mut tab, false);
        seen.push(place(&tab));
    }
    let positions = (0..10).rev().map(|it| ("2-2".to_string(), Some(it)));
    let expected = [("3".into(), None)].into_iter().chain(positions).chain([("2".into(), None)]);
    assert_eq!(seen, Vec::from_iter(expected));

    let mut tab = Tab::open(&format!("{POWER}&knob=9&hall"));
    press_remote(&mut tab, true);
    assert_eq!(tab.address(), format!("{POWER}&knob=10&hall"));
    press_remote(&mut tab, true);
    assert_eq!(tab.address(), "lesson=build-etcd.3&hall");
}

#[test]
fn a_task_in_a_side_figure_has_its_own_work_and_its_own_answer() {
    let mut tab = Tab::open(WATCH);
    assert_eq!(tab.state.stage.prompt().composed(), "c3: watch pet --endpoints=n2");
    tab.type_line("watch pet --rev=5");
    tab.wait(30_000.0);
    assert_eq!(tab.session().phase(), Phase::Solved);
    assert!(tab.state.library.progress.solved.contains_key("build-etcd.13-2"));

    let teacher = Tab::open(&tab.share());
    assert_eq!(
        (place(&teacher), teacher.session().phase()),
        (("13-2".into(), None), Phase::Solved)
    );

    tab.visit("lesson=build-etcd.13");
    assert!(!tab.session().answers.has_acted);
    assert_eq!(tab.beside(WATCH).session().phase(), Phase::Solved);
}
