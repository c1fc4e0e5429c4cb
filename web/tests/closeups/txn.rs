//! Transactions: the composer's three, and what the close-up says about any other.

use super::{chosen, following, layer, offers::Visitor, shows};
use crate::{
    checks::legible::faults,
    support::{
        tab::Tab,
        words::{EN, fill_gap},
    },
};
use account::Part;
use engine::{
    base::{MachineId, Rng},
    lab::lesson::CloseUpLayer,
};
use figures::{gesture::Verb, options::Choice, read::closeup::txn::Txn};
use model::{
    present::offers::OfferKind,
    state::{
        lab::composer::{Composer, Condition},
        msg::Msg,
        ui::level::Level,
    },
};
use std::collections::BTreeSet;

fn send(tab: &mut Tab, key: &str, condition: Condition) -> String {
    let composer =
        Composer { verb: Some(Verb::Txn), key: Some(key.into()), condition, ..Composer::default() };
    tab.script(&composer.command(tab.state.stage.lab.timeline()))
}

#[test]
fn each_condition_holds_only_once_for_any_key() {
    for key in ["pet", "then", "-x", "a b", "it's"] {
        let mut tab = Tab::playing("run 1ms");
        for condition in [Condition::Missing, Condition::Unchanged(2)] {
            assert!(send(&mut tab, key, condition).starts_with("SUCCESS"), "{key}");
            assert!(send(&mut tab, key, condition).starts_with("FAILURE"), "{key}");
        }
    }
}

#[test]
fn of_two_that_race_one_writes_and_the_other_changes_nothing() {
    let mut visitor = Visitor::open(Part::Txn);
    visitor.click(OfferKind::Race, &[]);
    visitor.sees(&[
        "SUCCESS",
        "FAILURE",
        EN.closeup.found_nothing,
        &EN.closeup.found_create(2),
        EN.closeup.no_revision,
    ]);
    visitor.click(OfferKind::RaceAgain, &[&EN.closeup.found_create(4)]);
}

#[test]
fn your_transaction_opens_its_close_up_once() {
    let mut tab = Tab::playing("put score 8");
    tab.send(Msg::Show(Level::Member));
    tab.type_line("only-if value score = 12 then put score 13");
    assert_eq!(tab.state.stage.ui.level, Level::Part(Part::Txn));
    tab.send(Msg::Show(Level::Member));
    tab.wait(5000.0);
    assert_eq!(tab.state.stage.ui.level, Level::Member);
}

#[test]
fn what_is_found_is_what_the_store_had_before_the_entry() {
    let (mut rng, mut tab) = (Rng::stream(1, "txn", 0), Tab::playing("run 1ms"));
    let mut answers = BTreeSet::new();
    for _ in 0..sweep::size(60, 600) {
        let mut one = |of: &[&'static str]| of[rng.below(of.len() as u64) as usize];
        let key = one(&["a", "b"]);
        let (target, sign, operand) =
            (one(&["value", "version"]), one(&["=", "!="]), one(&["0", "1", "2"]));
        let requests = [
            "put a 1",
            "put b 2",
            "put a 2 and put b 1",
            "del a",
            "del b",
            "get a",
            "get b",
            "get c",
        ];
        let line = format!(
            "only-if {target} {key} {sign} {operand} then {} else {} --endpoints=n1",
            one(&requests),
            one(&requests)
        );

        let fields = tab.script(&format!("get {key} -w fields"));
        let field = |name| fields.lines().find_map(|it| it.strip_prefix(&format!("\"{name}\" : ")));
        let found = match (target, field("Value"), field("Version")) {
            ("value", Some(value), _) => EN.closeup.found_value(value.trim_matches('"')),
            (_, _, Some(version)) => fill_gap(EN.closeup.found_version, "version", version),
            _ => EN.closeup.found_nothing.into(),
        };
        let response = tab.script(&line);
        let close_up = following(&tab.state.stage.lab, MachineId(1), Part::Txn);
        shows(&close_up, &[&found, response.lines().next().unwrap()]);
        assert_eq!(
            close_up.answer == EN.closeup.took_then,
            response.starts_with("SUCCESS"),
            "{line}"
        );
        assert_eq!(faults(&close_up.scene), [""; 0]);
        let branches =
            chosen(&tab.state.stage.lab, MachineId(1), Part::Txn, &layer(CloseUpLayer::Branches));
        shows(&branches, &[&found]);
        let is_logged =
            tab.state.stage.lab.timeline().world().machine(MachineId(1)).and_then(|machine| {
                let (lab, choice) = (&tab.state.stage.lab, &Choice::default());
                Txn::read(lab.timeline(), lab.steps(), machine, choice).last()?.index
            });
        answers.insert((close_up.answer.clone(), is_logged.is_some()));
    }
    assert_eq!(answers.len(), 4, "both branches, with and without an entry: {answers:?}");
}

#[test]
fn a_comparison_after_a_false_one_is_not_evaluated() {
    let mut tab =
        Tab::playing("put a 1; only-if mod a = 2 and value a = 5 and version a = 1 then del a");
    let picture = |tab: &Tab| {
        chosen(&tab.state.stage.lab, MachineId(2), Part::Txn, &layer(CloseUpLayer::Branches))
    };
    shows(
        &picture(&tab),
        &[&EN.closeup.found_mod(2), &EN.closeup.found_value("1"), EN.closeup.found_skipped],
    );
    tab.script("put a 2; compaction 3; run 200ms");
    shows(&picture(&tab), &[EN.closeup.found_compacted, &EN.closeup.found_value("1")]);
}
