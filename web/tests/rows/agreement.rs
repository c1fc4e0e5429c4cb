//! What the page says of the logs is true.

use super::Viewer;
use crate::{
    checks::truth::is_true_agreement,
    support::random_run::{at_moments_of_run, runs},
};
use engine::base::Rng;
use figures::read::Rows;
use std::mem::discriminant;

#[test]
fn the_sentence_above_the_rows_is_true_in_random_runs_with_faults() {
    let mut kinds = Vec::new();
    for number in 0..runs() {
        let mut rng = Rng::stream(number, "agreement", 0);
        at_moments_of_run(number, |lab| {
            if rng.chance(200) {
                let (Rows { agreement, .. }, _) = Viewer::default().look(lab);
                assert!(
                    is_true_agreement(lab.timeline(), agreement),
                    "run {number}: {agreement:?}"
                );
                kinds.extend(Some(discriminant(&agreement)).filter(|kind| !kinds.contains(kind)));
            }
        });
    }
    assert!(kinds.len() >= 4, "only {} kinds of sentences", kinds.len());
}
