//! Each safety rule is there for a reason, and a short run shows it.

use engine::{
    etcd::server::Rule,
    lab::script::{share::open, study::Plan},
};

fn first_failures_shrink(rules: &[Rule]) {
    let wanted = sweep::size(1, 20);
    for rule in rules {
        let plans = (0..5_000).map(|seed| Plan::new(seed, Some(*rule)));
        let failures = plans.filter_map(|plan| Some((plan.play()?, plan.shrink()?))).take(wanted);
        let mut actions = Vec::new();
        for (first, small) in failures {
            let property = first.violation.property;
            let opened = open::read(&small.text()).expect("the link opens");
            assert_eq!(
                opened.violations().first().map(|it| (it.property, it.moment)),
                Some((property, opened.cursor()))
            );
            actions.push(small.acts.len());
        }

        actions.sort();
        let found = format!("{}: {actions:?}", rule.name());
        assert!(actions.len() == wanted && actions[wanted - 1] <= 15, "{found}");
        // the sample is too small for a median
        if sweep::is_full() {
            assert!(actions[wanted / 2] <= 10, "{found}");
        }
    }
}

// in two tests, so that they run side by side
#[test]
fn failures_without_a_rule_of_elections_shrink_to_few_actions() {
    first_failures_shrink(&Rule::ALL[..4]);
}

#[test]
fn failures_without_any_other_rule_shrink_to_few_actions() {
    first_failures_shrink(&Rule::ALL[4..]);
}

#[test]
fn with_all_rules_on_these_runs_break_no_promise() {
    assert_eq!(
        (0..sweep::size(50, 500))
            .find_map(|seed| Plan::new(seed, None).play())
            .map(|it| it.violation.to_string() + &it.text()),
        None
    );
}
