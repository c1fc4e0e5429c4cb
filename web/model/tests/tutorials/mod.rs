//! Tutorials, typed and pasted into the page as they're printed.

mod drill;
mod first_lines;
mod machines;
mod order;
mod passwords;
mod pastes;
mod recorded;
mod starts;
mod txn;

use crate::support::tab::Tab;
use engine::lab::script::syntax::print;
use model::state::msg::Msg;

/// Opens a cluster of three in which n1 leads, with the clock running.
fn start() -> Tab {
    let mut tab = Tab::open("");
    tab.script("cluster 3 --seed=7 --version=3.7; run until leader; run 6s");
    tab.send(Msg::Play);
    tab
}

/// Types a text, and waits for its answers. Returns what the terminal has gained.
fn enter(tab: &mut Tab, text: &str) -> String {
    let before = tab.state.stage.lab.terminals.scrollback.lines().iter().map(|line| line.id).max();
    tab.type_line(text);
    let is_over = (0..2000).any(|_| {
        tab.wait(200.0);
        tab.state.stage.lab.owed().iter().all(|owed| owed.reads.is_some())
    });
    assert!(is_over, "{text} doesn't end: {:?}", tab.terminal());

    let lines = tab
        .state
        .stage
        .lab
        .terminals
        .scrollback
        .lines()
        .iter()
        .filter(|line| Some(line.id) > before);
    lines.map(|line| format!("{}\n", line.text)).collect()
}

/// Returns all keys and values, with spaces between them.
fn store(tab: &mut Tab) -> String {
    tab.script("get '' --prefix").replace('\n', " ")
}

/// Returns the actions as a kept run has them.
fn actions(tab: &Tab) -> Vec<String> {
    tab.state.stage.lab.timeline().acts().iter().map(|act| print::action(&act.action)).collect()
}
