//! The Go code of the example programs, from the files in `static/programs`.

use engine::etcd::etcdctl::example::{Example, Recipe, Side};

const INDENT: &str = "  ";

#[derive(Clone, PartialEq, Debug)]
pub struct CodeLine {
    pub text: String,
    /// The other version doesn't have it.
    pub differs: bool,
}

/// Returns the body of a version's function.
pub fn whole(example: Example) -> Vec<CodeLine> {
    let indented = |(depth, line): (usize, &str)| INDENT.repeat(depth) + line;
    let other = body(other_version(example));
    let lines = body(example).into_iter().map(|line| CodeLine {
        text: indented(line),
        differs: other.iter().all(|(_, it)| *it != line.1),
    });
    lines.collect()
}

/// Returns the few lines that make one version right and the other wrong.
pub fn deciding(example: Example) -> Vec<CodeLine> {
    let other = outline(other_version(example));
    let lines = outline(example).into_iter();
    lines.map(|text| CodeLine { differs: !other.contains(&text), text }).collect()
}

/// Returns the line that has a piece of code.
pub fn line_with(example: Example, piece: &str) -> Option<&'static str> {
    let mut lines = body(example).into_iter().map(|(_, line)| line);
    lines.find(|line| !piece.is_empty() && line.contains(piece))
}

fn outline(example: Example) -> Vec<String> {
    let pieces: &[&str] = match example.recipe {
        Recipe::Discovery => &["for ; ", "Grant(", "KeepAlive("],
        Recipe::Cache => &["for ; ", "Get(", "Watch("],
        Recipe::Election => &["case <-"],
        Recipe::Lock => &["OpPut(", "cli.Do(", "IsOwner(", "Commit("],
        Recipe::Queue => &["OpDelete(", "cli.Do(", "unchanged(", "Txn(", "Commit("],
        Recipe::Transfer => &["read(", ".If(", ".Then("],
    };

    let body = body(example);
    let mut lines = Vec::new();
    let mut is_in_loop = false;
    for (at, (_, line)) in body.iter().enumerate() {
        if !pieces.iter().any(|piece| line.contains(piece)) {
            continue;
        }
        let indent = if is_in_loop { INDENT } else { "" };
        is_in_loop |= line.starts_with("for ");
        // a case says nothing without its statement
        let statement = if line.starts_with("case ") { body[at + 1].1 } else { "" };
        lines.push(format!("{indent}{line} {statement}").trim_end().into());
    }
    lines
}

/// Returns the lines of a function, each with its depth.
fn body(example: Example) -> Vec<(usize, &'static str)> {
    let file = match example.recipe {
        Recipe::Discovery => include_str!("../../../../../static/programs/discovery.go"),
        Recipe::Cache => include_str!("../../../../../static/programs/cache.go"),
        Recipe::Election => include_str!("../../../../../static/programs/election.go"),
        Recipe::Lock => include_str!("../../../../../static/programs/lock.go"),
        Recipe::Queue => include_str!("../../../../../static/programs/queue.go"),
        Recipe::Transfer => include_str!("../../../../../static/programs/transfer.go"),
    };
    let end_of_name = if example.side == Side::Caller {
        "Caller(ctx"
    } else if example.is_wrong() {
        "Wrong(ctx"
    } else {
        "Right(ctx"
    };

    let lines =
        file.lines().skip_while(|it| !(it.starts_with("func ") && it.contains(end_of_name)));
    let lines = lines.skip(1).take_while(|line| *line != "}");
    lines.map(|line| (line.matches('\t').count().saturating_sub(1), line.trim())).collect()
}

fn other_version(example: Example) -> Example {
    Example { side: if example.side == Side::A { Side::B } else { Side::A }, ..example }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_versions_of_each_program_differ_in_a_few_lines() {
        for recipe in Recipe::ALL {
            let [a, b] = [Side::A, Side::B].map(|side| deciding(Example { recipe, side }));
            assert!([&a, &b].iter().all(|it| (2..=4).contains(&it.len())), "{a:?} {b:?}");
            assert!(a.iter().chain(&b).any(|line| line.differs), "{recipe:?}");
        }
    }

    #[test]
    fn the_right_cache_lists_inside_its_loop() {
        let lines = deciding(Example { recipe: Recipe::Cache, side: Side::A });
        assert_eq!(
            Vec::from_iter(lines.iter().map(|it| (&*it.text, it.differs))),
            [
                ("for ; ctx.Err() == nil; pause(ctx) {", false),
                ("  list, err := cli.Get(brief(ctx), dir, all)", true),
                ("  changes := cli.Watch(led, dir, all, next)", true),
            ]
        );
    }
}
