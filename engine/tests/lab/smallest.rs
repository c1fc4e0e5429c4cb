//! Each safety rule is there for a reason, and a short run shows it.

use engine::{
    etcd::server::Rule,
    lab::script::{share::open, study::Plan},
};

fn first_20_failures_shrink(rules: &[Rule]) {
    for rule in rules {
        let plans = (0..5_000).map(|seed| Plan::new(seed, Some(*rule)));
        let failures = plans.filter_map(|plan| Some((plan.play()?, plan.shrink()?))).take(20);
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
        assert!(
            actions.len() == 20 && actions[10] <= 10 && actions[19] <= 15,
            "{}: {actions:?}",
            rule.name()
        );
    }
}

// in two tests, so that they run side by side
#[test]
fn failures_without_a_rule_of_elections_shrink_to_few_actions() {
    first_20_failures_shrink(&Rule::ALL[..4]);
}

#[test]
fn failures_without_any_other_rule_shrink_to_few_actions() {
    first_20_failures_shrink(&Rule::ALL[4..]);
}

#[test]
fn with_all_rules_on_these_runs_break_no_promise() {
    assert_eq!(
        (0..500)
            .find_map(|seed| Plan::new(seed, None).play())
            .map(|it| it.violation.to_string() + &it.text()),
        None
    );
}
