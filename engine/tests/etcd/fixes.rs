//! `docs/fixes.md` is true. Each block is typed with the releases in the list below it. An output that an item quotes must come from
//! its release, and not from the other one.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

/// Types a block with another release in its first line, and returns the output.
fn output(block: &str, release: &str) -> String {
    let (start, rest) = block.split_once("--version=").expect("a block names its release");
    let rest = rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let mut timeline = Timeline::new(Scenario::default());
    let lines = format!("{start}--version={release}{rest}");
    lines.lines().map(|line| run_line(&mut timeline, line).to_string() + "\n").collect()
}

#[test]
fn each_fault_is_in_the_old_release_and_not_in_the_fixed_one() {
    let parts: Vec<&str> = include_str!("../../../docs/fixes.md").split("```\n").skip(1).collect();
    assert!(!parts.is_empty());
    for pair in parts.chunks(2) {
        let items = pair[1].trim_start().lines().map_while(|line| line.strip_prefix("- "));
        let items: Vec<(&str, &str)> = items.filter_map(|item| item.split_once(' ')).collect();
        let (block, quotes) = (pair[0], items.iter().filter(|(_, claim)| claim.contains('`')));
        assert!(items.len() == 2 && quotes.count() > 0, "{block}");
        assert!(block.contains(&format!("--version={}", items[0].0)), "{block}");
        for (release, _) in &items {
            let printed = output(block, release);
            for (of, claim) in &items {
                let Some(quoted) = claim.split('`').nth(1) else { continue };
                assert_eq!(
                    printed.contains(quoted),
                    of == release,
                    "{quoted} in {release}:\n{printed}"
                );
            }
        }
    }
}
