//! One Undo takes back one click.

use crate::support::tab::Tab;
use account::survey::{recent_acts, servers};
use engine::{base::MachineId, lab::script::syntax::print};
use model::{
    present::suggest::restarts,
    state::{
        lab::experiment::Shortcut,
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
    let acts = recent_acts(tab.state.stage.lab.timeline());
    acts.map(|act| format!("{} {}", act.moment, print::action(&act.action))).collect()
}

#[test]
fn a_click_is_still_one_after_a_reload_but_not_on_a_branch_without_it() {
    let mut tab = with_thesis();
    let before = actions(&tab);
    tab.send(Msg::Gesture(GestureMsg::Shortcut(Shortcut::CampaignWithoutLease(MachineId(2)))));
    assert_eq!(actions(&tab).len(), before.len() + 2);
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
    let running = |tab: &Tab| servers(tab.state.stage.lab.timeline().world()).count();
    let mut tab = Tab::led();
    tab.script("crash all");

    tab.send(Msg::Gesture(GestureMsg::Run(restarts(&[1, 2, 3].map(MachineId)))));
    assert_eq!(running(&tab), 3);
    tab.send(UNDO);
    assert_eq!(running(&tab), 0);
}

#[test]
fn the_solution_during_a_detour_offers_the_work_from_before_it() {
    let mut tab = Tab::open(TASK);
    tab.script("put hw 1");
    let before = actions(&tab);
    tab.send(Msg::NewCluster(3));
    tab.lesson(LessonMsg::Solve);

    tab.send(Msg::BringBack(tab.offered()));
    assert_eq!((actions(&tab), tab.address().as_str()), (before, TASK));
}
