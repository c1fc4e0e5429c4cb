//! Runs that were recorded with the programs of 0.1.0, before the right election and the right lock were corrected.

use crate::support::tab::Tab;
use engine::base::Time;
use model::state::{address::link::to_fragment, ui::notice::Noticed};

fn open(name: &str) -> Tab {
    let mut runs = include_str!("earlier-programs.txt").split("=== ");
    let text = runs.find_map(|run| run.strip_prefix(name)).expect("a recorded run");
    Tab::open(&format!("#{}", to_fragment(text.trim_start())))
}

#[test]
fn a_run_that_a_corrected_program_changes_says_so_and_opens_at_its_end() {
    let mut tab = open("cut");
    let notice = tab.notice();
    assert!(
        matches!(notice, Some(Noticed::Drifted { has_corrected_program: true, .. })),
        "{notice:?}"
    );
    assert!(tab.state.stage.lab.timeline().now() > Time::from_ms(24_500));
    let notice = Tab::open(&tab.share()).notice();
    assert!(matches!(notice, Some(Noticed::Loaded(_))), "a new link is exact: {notice:?}");
}

#[test]
fn wrong_programs_and_right_ones_without_a_fault_run_as_they_did() {
    for name in ["wrong", "calm"] {
        let notice = open(name).notice();
        assert!(matches!(notice, Some(Noticed::Loaded(_))), "{name}: {notice:?}");
    }
}
