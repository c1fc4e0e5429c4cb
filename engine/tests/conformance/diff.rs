//! Shows how an output differs from the expected one, as a unified diff with a few hunks.

use similar::{Algorithm, DiffOp, capture_diff_slices, group_diff_ops};

/// The number of equal lines around a change.
const CONTEXT: usize = 3;
/// The most hunks to print.
const HUNKS: usize = 4;

/// Returns the diff, which is empty if the lines are equal. `begin` has the number of the first line on each side.
pub fn unified(expected: &str, actual: &str, begin: (usize, usize)) -> String {
    let [expected, actual] = [expected, actual].map(|text| text.lines().collect::<Vec<_>>());
    let hunks = group_diff_ops(capture_diff_slices(Algorithm::Myers, &expected, &actual), CONTEXT);
    let mut text = String::new();
    for hunk in hunks.iter().take(HUNKS) {
        text += &header(hunk, begin);
        for change in hunk.iter().flat_map(|op| op.iter_changes(&expected, &actual)) {
            text += &format!("  {}{}\n", change.tag(), change.value());
        }
    }
    if hunks.len() > HUNKS {
        text += &format!("  ({} more hunks)\n", hunks.len() - HUNKS);
    }
    text
}

fn header(hunk: &[DiffOp], begin: (usize, usize)) -> String {
    format!(
        "  @@ -{},{} +{},{} @@ expected, actual\n",
        begin.0 + hunk[0].old_range().start,
        hunk.iter().map(|op| op.old_range().len()).sum::<usize>(),
        begin.1 + hunk[0].new_range().start,
        hunk.iter().map(|op| op.new_range().len()).sum::<usize>(),
    )
}
