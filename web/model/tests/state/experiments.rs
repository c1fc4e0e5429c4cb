//! An experiment leaves the visitor's work alone, and one Undo takes back one click.

use crate::support::tab::Tab;
use engine::{base::MachineId, lab::script::syntax::print};
use model::{
    present::suggest::restarts,
    state::{
        lab::{
            experiment::{Classic, Shortcut},
            survey::{recent_acts, servers},
        },
        msg::{GestureMsg, LessonMsg, Msg},
    },
};

const TASK: &str = "lesson=07-taken-back.4";
const UNDO: Msg = Msg::Gesture(GestureMsg::Undo);

fn with_thesis() -> Tab {
    let mut tab = Tab::open("");
    tab.script("cluster 5 --version=3.7; run until leader; run 1s; put thesis precious");
    tab
}

/// Describes the actions up to the playhead.
fn actions(tab: &Tab) -> Vec<String> {
    let acts = recent_acts(tab.state.lab.timeline());
    acts.map(|act| format!("{} {}", act.moment, print::action(&act.action))).collect()
}

#[test]
fn an_experiment_neither_overwrites_nor_deletes_your_keys() {
    for classic in
        Classic::ALL.into_iter().filter(|it| ![Classic::Snapshot, Classic::Figure7].contains(it))
    {
        let mut tab = with_thesis();
        tab.script("put pet precious");
        tab.send(Msg::Classic(classic));
        tab.script("heal; run 15s");

        for key in ["thesis", "pet"] {
            let value = tab.script(&format!("get {key} --print-value-only"));
            assert_eq!(value.trim(), "precious", "{classic:?}");
        }
    }
}

#[test]
fn one_undo_takes_back_a_whole_experiment_and_a_later_command_has_its_own() {
    for classic in Classic::ALL {
        let mut tab = with_thesis();
        let before = (actions(&tab), tab.state.composed());
        tab.send(Msg::Classic(classic));
        tab.wait(500.0);
        let experiment = actions(&tab);
        tab.script("isolate n2");

        tab.send(UNDO);
        assert_eq!(actions(&tab), experiment, "{classic:?}");
        tab.send(UNDO);
        assert_eq!((actions(&tab), tab.state.composed()), before, "{classic:?}");
    }
}

#[test]
fn a_click_is_still_one_after_a_reload_but_not_on_a_branch_without_it() {
    let mut tab = with_thesis();
    let before = actions(&tab);
    tab.send(Msg::Classic(Classic::SplitVote));
    tab.reload();
    tab.send(UNDO);
    assert_eq!(actions(&tab), before);

    tab.script("crash n1; crash n2");
    tab.send(UNDO);
    assert_eq!(actions(&tab).len(), before.len() + 1);
}

#[test]
fn one_undo_takes_back_all_commands_of_a_shortcut() {
    let mut tab = Tab::led();
    tab.script("c2: watch pet --endpoints=n2; run 300ms; pause c2");
    let before = actions(&tab);
    for shortcut in
        [Shortcut::CampaignWithoutLease(MachineId(2)), Shortcut::FillBuffer(2, MachineId(2))]
    {
        tab.send(Msg::Gesture(GestureMsg::Shortcut(shortcut)));
        tab.wait(2000.0);
        assert!(actions(&tab).len() > before.len() + 1, "{shortcut:?}");

        tab.send(UNDO);
        assert_eq!(actions(&tab), before, "{shortcut:?}");
    }
}

#[test]
fn one_click_restarts_all_members_that_are_down_and_one_undo_takes_it_back() {
    let running = |tab: &Tab| servers(tab.state.lab.timeline().world()).count();
    let mut tab = Tab::led();
    tab.script("crash all");

    tab.send(Msg::Gesture(GestureMsg::Run(restarts(&[1, 2, 3].map(MachineId)))));
    assert_eq!(running(&tab), 3);
    tab.send(UNDO);
    assert_eq!(running(&tab), 0);
}

#[test]
fn in_a_lesson_an_experiment_is_a_detour() {
    // a task, a bet, and a last step with things to try
    for (address, work) in
        [(TASK, "put hw 1"), ("lesson=12-a-put.3", ""), ("lesson=half-an-hour.15", "put hw 1")]
    {
        for (classic, way_back) in [
            (Classic::LeaseFailover, GestureMsg::Return),
            (Classic::SplitVote, GestureMsg::Undo),
            (Classic::Snapshot, GestureMsg::Undo),
        ] {
            let context = format!("{address}: {classic:?}");
            let mut tab = with_thesis();
            tab.visit(address);
            tab.script(work);
            let before = actions(&tab);

            tab.send(Msg::Classic(classic));
            assert!(tab.state.guide.detour().is_some() && actions(&tab) != before, "{context}");
            assert_eq!(tab.state.own_run().timeline().acts_in_all(), 1, "{context}");

            tab.send(Msg::Gesture(way_back));
            assert_eq!((tab.address().as_str(), tab.state.guide.detour()), (address, None));
            assert_eq!(actions(&tab), before, "{context}");
        }
    }
}

#[test]
fn the_solution_during_an_experiment_offers_the_work_from_before_it() {
    let mut tab = Tab::open(TASK);
    tab.script("put hw 1");
    let before = actions(&tab);
    tab.send(Msg::Classic(Classic::SplitVote));
    tab.lesson(LessonMsg::Solve);

    tab.send(Msg::BringBack(tab.state.offered_run()));
    assert_eq!((actions(&tab), tab.address().as_str()), (before, TASK));
}
