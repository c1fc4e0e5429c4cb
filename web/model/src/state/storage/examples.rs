//! The examples in which earlier releases stored a visitor's run as work on a step.

/// The examples whose work a release has stored. It moves before the lessons are loaded, because
/// most visits never load them.
const RELEASED_EXAMPLES: [&str; 8] = [
    "a-pod",
    "election",
    "experiments",
    "minority-read",
    "no-majority",
    "partition",
    "repair",
    "two-minutes",
];

pub(crate) fn is_released_example(lesson: &str) -> bool {
    RELEASED_EXAMPLES.contains(&lesson)
}
