//! Puts lines together at random, from forms that runbooks use and forms that are easy to get wrong. Each line must give the
//! output and the exit code of the real bash, or be refused. `SHELL_LINES` and `SHELL_SEED` choose other lines.

use crate::{bash::real, run};

const LINES: usize = 500;

/// Of 100 lines, at most this many are refused. Otherwise a shell that refuses everything would pass.
const REFUSED_MAX: usize = 5;

/// Each row is a name and its choices, with ` ¦ ` between them. `‹name›` stands for a choice of that row.
const GRAMMAR: &str = include_str!("grammar.txt");

struct Generator(u64);

impl Generator {
    fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as usize % count
    }

    /// No row leads back to itself, so this ends.
    fn text(&mut self, name: &str) -> String {
        let rows = GRAMMAR.lines().filter_map(|row| row.strip_prefix(name)?.strip_prefix(": "));
        let choices: Vec<&str> = rows.flat_map(|row| row.split(" ¦ ")).collect();
        let pieces = choices[self.below(choices.len())].split(['‹', '›']).enumerate();
        pieces
            .map(|(at, it)| if at % 2 == 0 { it.replace('⏎', "\n") } else { self.text(it) })
            .collect()
    }
}

#[test]
#[ignore = "needs bash and GNU's tools: cargo xtask test"]
fn generated_lines_do_what_bash_does_or_are_refused() {
    let setting = |name| std::env::var(name).ok()?.parse::<usize>().ok();
    let count = setting("SHELL_LINES").unwrap_or(LINES);
    let mut generator = Generator(setting("SHELL_SEED").unwrap_or(1) as u64);
    let (mut refused, mut different) = (0, Vec::new());
    for _ in 0..count {
        let line = generator.text("line");
        let ours = run(&line);
        if !ours.refusals.is_empty() {
            refused += 1;
            continue;
        }
        let (ours, real) = ((ours.stdout, ours.code), real(&line));
        if ours != real {
            different.push(format!("{line}\n  bash: {real:?}\n  ours: {ours:?}"));
        }
    }
    println!("{count} lines: {refused} refused, {} different", different.len());
    assert!(different.is_empty(), "{}", different.join("\n"));
    assert!(refused * 100 <= count * REFUSED_MAX, "{refused} of {count} lines are refused");
}
