//! *Run* sends what the state holds. Nothing is drawn between these messages.

use crate::support::tab::Tab;
use figures::gesture::Verb;
use model::state::{
    lab::terminal::scrollback::FIRST,
    msg::{GestureMsg, Msg},
};

impl Tab {
    fn click_verb(&mut self, verb: Verb) {
        self.send(Msg::Gesture(GestureMsg::ChooseVerb(
            self.state.stage.lab.composer.with_verb(verb),
        )));
    }

    /// Returns the newest command of the terminal.
    fn click_run(&mut self) -> String {
        self.send(Msg::Submit { advised: None });
        self.state.stage.lab.terminals.scrollback.commands().last().expect("a command").to_string()
    }
}

fn with_a_key() -> Tab {
    let mut tab = Tab::led();
    tab.script("put a 1");
    tab
}

#[test]
fn run_sends_the_verb_that_was_clicked_last() {
    let mut tab = with_a_key();
    tab.send(Msg::Draft("put b".into()));
    tab.click_verb(Verb::Delete);
    tab.click_verb(Verb::Get);
    assert_eq!(tab.click_run(), "get a");
    assert_eq!(tab.state.stage.ui.draft.text(), "");
}

#[test]
fn a_composed_command_follows_the_composer_until_it_is_edited() {
    let plug = |tab: &mut Tab, member| {
        let composer =
            tab.state.stage.lab.composer.at_member(Some(engine::base::MachineId(member)));
        tab.send(Msg::Gesture(GestureMsg::Adjust(composer)));
    };
    let mut tab = with_a_key();
    tab.click_verb(Verb::Get);
    plug(&mut tab, 2);
    assert_eq!(tab.click_run(), "get a --endpoints=n2");

    tab.click_verb(Verb::Get);
    tab.send(Msg::Draft("get b --endpoints=n2".into()));
    plug(&mut tab, 3);
    assert_eq!(tab.click_run(), "get b --endpoints=n2");
}

#[test]
fn a_typed_text_survives_a_reload() {
    let mut tab = with_a_key();
    tab.send(Msg::Draft("put b 2".into()));
    tab.reload();
    assert_eq!(tab.click_run(), "put b 2");
}

#[test]
fn pasted_empty_lines_run_no_suggestion() {
    let mut tab = with_a_key();
    let before = tab.state.stage.lab.timeline().acts_in_all();
    tab.send(Msg::Draft("␊␊".into()));
    tab.click_run();
    assert_eq!(tab.state.stage.lab.timeline().acts_in_all(), before);
}

#[test]
fn a_transaction_takes_empty_lines_but_no_suggestion_and_no_clicked_command() {
    let mut tab = with_a_key();
    for line in ["etcdctl txn -i", "", "put left 1", "put right 2", "", ""] {
        tab.send(Msg::RunLine(FIRST, "status".into()));
        tab.send(Msg::Draft(line.into()));
        tab.click_run();
    }

    tab.script("run 1s");
    assert_eq!(tab.script("get '' --prefix"), "a\n1\nleft\n1\nright\n2");
    assert_eq!(tab.script("get right --rev=3"), "right\n2");
}

#[test]
fn a_failed_transaction_is_tried_again_with_the_value_that_a_task_asks_for() {
    let mut tab = Tab::open("lesson=31-kubectl-apply.3");
    let mut request = tab.state.stage.lab.composer.with_verb(Verb::Txn);
    request.key = Some("/registry/pods/default/web".into());
    request.value = Some("node-a".into());
    tab.send(Msg::Gesture(GestureMsg::Compose(request)));

    for _ in 0..2 {
        let command = tab.click_run();
        assert!(command.contains("put /registry/pods/default/web node-a"), "{command}");
    }
}

#[test]
fn the_options_of_a_verb_are_open_from_its_choice_until_run_or_escape() {
    let mut tab = with_a_key();
    assert!(!tab.state.stage.ui.shows_options);
    tab.click_verb(Verb::Get);
    assert!(tab.state.stage.ui.shows_options);
    tab.click_run();
    assert!(!tab.state.stage.ui.shows_options);

    tab.click_verb(Verb::Delete);
    tab.send(Msg::Escape);
    assert!(!tab.state.stage.ui.shows_options);
    assert_eq!(tab.click_run(), "del a");
}

#[test]
fn the_ways_to_begin_leave_after_two_actions_and_undo_does_not_bring_them_back() {
    let mut tab = Tab::led();
    for is_offered in [true, false] {
        tab.click_run();
        tab.wait(30_000.0);
        assert_eq!(tab.state.stage.offers_ways_to_begin(), is_offered);
    }
    tab.send(Msg::Gesture(GestureMsg::Undo));
    assert!(!tab.state.stage.offers_ways_to_begin());
}

#[test]
fn a_typed_cluster_keeps_the_open_release_and_a_script_gets_3_5_16() {
    let release = |tab: &Tab| tab.state.stage.lab.timeline().scenario().release.version;
    let mut tab = Tab::open("");
    for (line, expected) in [
        ("cluster 3", "3.7.4"),
        ("cluster 3 --version 3.6", "3.6.17"),
        ("cluster 5 --seed=2 # not --version=3.5", "3.6.17"),
        ("cluster 3 --version=3.5.16", "3.5.16"),
        ("cluster 1 --version=3.7; cluster 3", "3.7.4"),
    ] {
        tab.type_line(line);
        assert_eq!(release(&tab), expected, "{line}");
    }

    let link = tab.share();
    assert_eq!(release(&Tab::open(&link)), "3.7.4");
    tab.script("cluster 3");
    assert_eq!(release(&tab), "3.5.16");
}
