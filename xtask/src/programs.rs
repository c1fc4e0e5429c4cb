//! The Go programs of the course: their code for the page, and `cargo xtask programs`, which runs them against a real etcd.

use crate::{
    releases,
    step::{root, run},
};
use anyhow::{Result, bail};
use fs_err as fs;

const FOLDER: &str = "static/programs";
const NAMES: [&str; 6] = ["Discovery", "Cache", "Election", "Lock", "Queue", "Transfer"];
/// A narrow stage keeps the lines with these pieces.
const MAIN: [&str; 9] =
    ["for ", "Grant(", "Put(", "KeepAlive(", "Get(", "Campaign(", "Lock(", "read(", "lead("];
/// A block of one statement is shown on one line if it then has at most this many characters.
const WIDTH: usize = 48;

/// Runs each pair with its fault. It needs Go and takes minutes, so it isn't part of `cargo xtask test`.
pub fn check() -> Result<()> {
    let (etcd, folder) = (releases::newest()?, root().join(FOLDER));
    run("go vet", releases::go(&folder).args(["vet", "."]))?;
    let mut tests = releases::go(&folder);
    tests.args(["test", "-v", "-count=1", "."]).env("ETCD", etcd).env("ETCD_CLIENT_DEBUG", "error");
    run("the wrong programs fail, and the right ones don't", &mut tests)
}

/// Returns the bodies of both versions of each program, with as many lines each. A line begins with `*` if the other version
/// doesn't have it, with `+` if both have it and it's one of the [`MAIN`] ones, and with a space otherwise.
pub fn text() -> Result<String> {
    let mut text = String::new();
    for name in NAMES {
        let file = name.to_lowercase();
        let path = root().join(FOLDER).join(format!("{file}.go"));
        let code = fs::read_to_string(&path)?;
        let [wrong, right] = ["Wrong", "Right"].map(|it| body(&code, &format!("{name}{it}")));
        if wrong.is_empty() || right.is_empty() {
            bail!("{} lacks {name}Wrong or {name}Right", path.display());
        }
        let [wrong, right] = beside(&wrong, &right);
        text += &format!("=== {file} wrong\n{wrong}=== {file} right\n{right}");
    }
    Ok(text)
}

/// Returns the lines of a function's body, with short blocks on one line.
fn body(code: &str, name: &str) -> Vec<String> {
    let lines = code.lines().skip_while(|line| !line.starts_with(&format!("func {name}(")));
    let mut body: Vec<String> = Vec::new();
    for line in lines.skip(1).take_while(|line| *line != "}") {
        body.push(line.replacen('\t', "", 1).replace('\t', "  "));
        let folded = match &body[..] {
            [.., open, close] if open.ends_with('{') && close.trim() == "}" => {
                Some((2, format!("{open}}}")))
            }
            [.., open, only, close]
                if open.trim().starts_with("if ") && open.ends_with('{') && close.trim() == "}" =>
            {
                Some((3, format!("{open} {} }}", only.trim())))
            }
            _ => None,
        };
        if let Some((count, line)) = folded.filter(|(_, line)| line.len() <= WIDTH) {
            body.truncate(body.len() - count);
            body.push(line);
        }
    }
    body
}

/// Returns two texts in which the lines that both have are at the same place.
fn beside(one: &[String], other: &[String]) -> [String; 2] {
    // a loop changes how an error is left, which isn't the point
    let gist = |line: &str| line.trim().replace("continue", "return");
    // the most lines that the rests have in common
    let mut common = vec![vec![0; other.len() + 1]; one.len() + 1];
    for (a, b) in (0..one.len()).rev().flat_map(|a| (0..other.len()).rev().map(move |b| (a, b))) {
        let is_same = gist(&one[a]) == gist(&other[b]);
        common[a][b] =
            if is_same { common[a + 1][b + 1] + 1 } else { common[a + 1][b].max(common[a][b + 1]) };
    }
    let (mut texts, mut a, mut b) = ([String::new(), String::new()], 0, 0);
    while a < one.len() || b < other.len() {
        let can_skip = |a_to: usize, b_to: usize| {
            common.get(a_to).and_then(|row| row.get(b_to)) == Some(&common[a][b])
        };
        let is_same = a < one.len() && b < other.len() && gist(&one[a]) == gist(&other[b]);
        let takes = match is_same || can_skip(a + 1, b + 1) {
            true => [true, true],
            false => [can_skip(a + 1, b), !can_skip(a + 1, b)],
        };
        for ((text, line), takes) in texts.iter_mut().zip([one.get(a), other.get(b)]).zip(takes) {
            let line = line.filter(|_| takes).map_or("", String::as_str);
            let differs = !is_same && !["", "}"].contains(&line.trim());
            let plain = if MAIN.iter().any(|piece| line.contains(piece)) { '+' } else { ' ' };
            *text += &format!("{}{line}\n", if differs { '*' } else { plain });
        }
        (a, b) = (a + usize::from(takes[0]), b + usize::from(takes[1]));
    }
    texts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_blocks_are_folded_and_common_lines_are_side_by_side() {
        let code = "func A() {\n\ta()\n\tif bad {\n\t\treturn\n\t}\n\tb()\n}\n\n\
            func B() {\n\tfor {\n\t\ta()\n\t\tif bad {\n\t\t\tcontinue\n\t\t}\n\t\tfor range c {\n\t\t}\n\t}\n}\n";
        let [one, other] = beside(&body(code, "A"), &body(code, "B"));
        assert_eq!(one, " \n a()\n if bad { return }\n*b()\n \n");
        assert_eq!(other, "*for {\n   a()\n   if bad { continue }\n*  for range c {}\n }\n");
    }

    #[test]
    fn every_program_fits_the_rows_of_the_page() {
        let text = text().expect("the programs are there");
        let lengths: Vec<usize> =
            text.split("=== ").skip(1).map(|it| it.lines().count() - 1).collect();
        assert!(
            lengths.len() == 12 && lengths.iter().all(|rows| (8..=20).contains(rows)),
            "{text}"
        );
    }
}
