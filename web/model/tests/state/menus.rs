//! A menu offers only what can work.

use crate::support::{tab::Tab, words::EN};
use account::cluster::frame;
use engine::{base::MachineId, lab::script::Command};
use model::{
    present::{
        headline::{change::ChangeKind, claim},
        menus::{ClusterAction, additions, faults, toggle_link_loss, toggle_slowness},
        prepared::Label,
        suggest::alternatives,
    },
    state::{
        lab::{Lab, terminal::scrollback::LineKind},
        msg::{GestureMsg, Msg},
    },
    text::Words,
};

const ADD: &str = "member add n4 --peer-urls=http://127.0.0.1:23804";

fn choose(tab: &mut Tab, entry: ClusterAction) {
    let frame = frame(tab.state.stage.lab.timeline());
    let mut all = additions(&frame).into_iter().chain(faults(&frame));
    tab.send(all.find(|it| it.label == Label::Cluster(entry)).expect("it's in the menu").msg);
}

fn awaited(tab: &Tab) -> Option<MachineId> {
    tab.state.stage.lab.timeline().world().awaited().map(|(machine, _)| machine)
}

/// Returns what the header, the suggestions and the members' menus offer.
fn offered(lab: &Lab) -> Vec<Command> {
    let frame = frame(lab.timeline());
    let changes = &frame.changes;
    let of_members = frame.members.iter().flat_map(|member| {
        [changes.move_leader(member), changes.promote(member), changes.remove(member)]
    });
    let prepared = [additions(&frame), faults(&frame), alternatives(&frame)].concat();
    prepared.iter().filter_map(|it| it.command().cloned()).chain(of_members.flatten()).collect()
}

#[test]
fn a_fresh_cluster_ages_and_accepts_a_member_and_then_a_running_follower_crashes() {
    // before the first election, and after it
    for arrival_ms in [0.0, 15_000.0] {
        let mut tab = Tab::open("");
        tab.wait(arrival_ms);
        choose(&mut tab, ClusterAction::AddMember);
        tab.wait(20_000.0);
        assert_eq!(awaited(&tab), Some(MachineId(6)), "{:#?}", tab.terminal());

        choose(&mut tab, ClusterAction::CrashFollower);
        let world = tab.state.stage.lab.timeline().world();
        assert_eq!(world.machines().filter(|it| !it.is_up()).count(), 1);
    }
}

#[test]
fn only_a_young_cluster_ages_and_only_for_a_click() {
    let mut tab = Tab::led();
    let began = tab.state.stage.lab.timeline().now();
    tab.type_line(ADD);
    assert_eq!(tab.state.stage.lab.timeline().now(), began);

    tab.script("run 6s");
    let began = tab.state.stage.lab.timeline().now();
    choose(&mut tab, ClusterAction::AddLearner);
    assert_eq!(tab.state.stage.lab.timeline().now(), began);
}

#[test]
fn aging_repeats_nothing_that_was_undone() {
    let mut tab = Tab::led();
    tab.script("put a 1; run 100ms");
    tab.send(Msg::Gesture(GestureMsg::Undo));
    choose(&mut tab, ClusterAction::AddMember);
    tab.script("run 1s");
    assert_eq!((awaited(&tab), tab.script("get a")), (Some(MachineId(4)), String::new()));
}

#[test]
fn a_member_that_has_not_started_is_not_denied() {
    let mut tab = Tab::led();
    tab.script(&format!("run 6s; {ADD}; run 100ms"));
    for line in ["crash n4", "isolate n4", "cut n1 n4", "get a --endpoints=n4"] {
        assert_eq!(tab.script(line), "Error: n4 was added, but it hasn't started yet: `start n4`");
    }
    assert!(tab.script("crash n5").contains("there's no member n5"));
}

#[test]
fn every_entry_works_whatever_state_the_members_are_in() {
    // of three, n1 leads. The number says how many commands are on offer
    for (members, lines, count) in [
        (1, "run 1s".to_string(), 5),
        (3, "run 1s".into(), 19),
        (3, "crash n3".into(), 14),
        (3, "pause n3".into(), 14),
        (3, "pause n1".into(), 12),
        (3, "crash n2; crash n3; run 3s".into(), 3),
        (3, "crash all".into(), 3),
        (3, "isolate n3; run 6s".into(), 14),
        (3, "run 6s; crash n3; run 1s; restart n3; run 200ms".into(), 19),
        (3, format!("run 6s; {ADD}; run 200ms"), 19),
        (3, format!("run 6s; {ADD} --learner; run 200ms"), 19),
        (3, format!("run 6s; {ADD} --learner; start n4; run 200ms"), 20),
        (3, format!("run 6s; {ADD} --learner; start n4; run 1s; crash n4"), 19),
        (3, "run 6s; member remove <n3>; run 3s".into(), 16),
        (3, "user add root:a; user grant-role root root; auth enable".into(), 12),
        (5, "crash n5; run 6s".into(), 22),
        (5, "partition n1 n2 | n3 n4 n5; run 6s".into(), 16),
    ] {
        let mut tab = Tab::open("");
        tab.script(&format!(
            "cluster {members} --seed=7 --version=3.7; run until leader; run 300ms"
        ));
        for line in lines.split("; ") {
            tab.script(&engine::lab::script::with_ids(
                tab.state.stage.lab.timeline().world(),
                line,
            ));
        }

        let commands = offered(&tab.state.stage.lab);
        assert_eq!(commands.len(), count, "{lines}: {commands:?}");
        for command in commands {
            let mut lab = Lab::paused(tab.state.stage.lab.timeline().clone());
            lab.click(command.clone());
            lab.pass_to_answers();
            let has_failed = lab.terminals.scrollback.lines().iter().any(|line| {
                matches!(line.kind, LineKind::Error | LineKind::Printed { exit: 1.., .. })
            });
            assert!(!has_failed && lab.owed().is_empty(), "{lines}: {command}");
        }
    }
}

/// Takes the suggestion that repairs something.
fn repair(tab: &mut Tab, entry: ClusterAction) {
    let mut all = alternatives(&frame(tab.state.stage.lab.timeline())).into_iter();
    tab.send(all.find(|it| it.label == Label::Cluster(entry)).expect("it's suggested").msg);
}

fn title(tab: &Tab) -> String {
    let lab = &tab.state.stage.lab;
    Words::EN.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0)).title
}

fn running(tab: &Tab) -> usize {
    tab.state.stage.lab.timeline().world().machines().filter(|it| it.is_up()).count()
}

fn slow_links(tab: &Tab) -> Vec<String> {
    let links = frame(tab.state.stage.lab.timeline()).links.into_iter();
    links.filter(|it| it.is_slow).map(|it| format!("{} {}", it.a, it.b)).collect()
}

#[test]
fn one_entry_cuts_the_power_and_a_suggestion_brings_it_back_with_the_key() {
    let mut tab = Tab::led();
    tab.script("put pet cat");
    choose(&mut tab, ClusterAction::PowerOff);
    assert_eq!(running(&tab), 0);
    tab.wait(10_000.0);
    assert_eq!(title(&tab), EN.change.title(ChangeKind::PowerOff, "", ""));
    tab.send(Msg::Gesture(GestureMsg::Undo));
    assert_eq!(running(&tab), 3);

    choose(&mut tab, ClusterAction::PowerOff);
    repair(&mut tab, ClusterAction::PowerOn);
    assert_eq!(running(&tab), 3);
    tab.script("run until leader");
    assert_eq!(tab.script("get pet --print-value-only").trim(), "cat");
}

#[test]
fn a_slow_link_keeps_the_leader_is_shared_and_has_three_ways_back() {
    let mut tab = Tab::led();
    let leader =
        |tab: &Tab| frame(tab.state.stage.lab.timeline()).leader().map(|it| (it.id, it.term));
    let before = leader(&tab);
    choose(&mut tab, ClusterAction::SlowLink);
    assert_eq!(title(&tab), EN.change.title(ChangeKind::LinkSlow, "n1", "n3"));
    tab.script("run 5s");
    assert_eq!((slow_links(&tab), leader(&tab)), (vec!["n1 n3".into()], before));
    let link = tab.share();
    assert_eq!(slow_links(&Tab::open(&link)), ["n1 n3"]);

    repair(&mut tab, ClusterAction::EndSlowness);
    assert_eq!(slow_links(&tab), [""; 0]);

    choose(&mut tab, ClusterAction::SlowLink);
    let own = toggle_slowness(&frame(tab.state.stage.lab.timeline()), MachineId(3), MachineId(1));
    tab.send(Msg::Run(own.expect("the link's own button")));
    assert_eq!(slow_links(&tab), [""; 0]);

    choose(&mut tab, ClusterAction::SlowLink);
    tab.send(Msg::Gesture(GestureMsg::Undo));
    assert_eq!(slow_links(&tab), [""; 0]);
}

#[test]
fn one_link_is_made_lossy_from_its_menu_and_stays_so_in_a_link() {
    let mut tab = Tab::led();
    let lossy = |tab: &Tab| -> Vec<String> {
        let links = frame(tab.state.stage.lab.timeline()).links;
        links.iter().filter(|it| it.is_lossy).map(|it| format!("{} {}", it.a, it.b)).collect()
    };
    let press = |tab: &mut Tab| {
        let own =
            toggle_link_loss(&frame(tab.state.stage.lab.timeline()), MachineId(1), MachineId(3));
        tab.send(Msg::Run(own.expect("the link's own button")));
    };
    press(&mut tab);
    assert_eq!(title(&tab), EN.change.title(ChangeKind::LinkLossy, "n1", "n3"));
    assert_eq!(lossy(&tab), ["n1 n3"]);
    assert_eq!(lossy(&Tab::open(&tab.share())), ["n1 n3"]);

    press(&mut tab);
    assert_eq!(lossy(&tab), [""; 0]);

    press(&mut tab);
    repair(&mut tab, ClusterAction::EndLoss);
    assert_eq!(lossy(&tab), [""; 0]);
}

#[test]
fn loss_marks_all_links_until_it_is_stopped() {
    let mut tab = Tab::led();
    let lossy = |tab: &Tab| {
        frame(tab.state.stage.lab.timeline()).links.iter().filter(|link| link.is_lossy).count()
    };
    choose(&mut tab, ClusterAction::StartLoss);
    assert_eq!(lossy(&tab), 3);
    repair(&mut tab, ClusterAction::EndLoss);
    assert_eq!(lossy(&tab), 0);
}
