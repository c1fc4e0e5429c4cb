//! Draws a table as `olekukonko/tablewriter` 0.0.5 does for etcdctl. The head is centered and in capitals, cells are
//! aligned to the right, and texts wider than [`WRAPPED`] take several lines. etcdctl 3.7 has version 1 of that
//! library, which draws boxes and wraps nothing.

use crate::base::Release;

/// Draws a table with a head and rows.
pub(crate) fn table(release: &Release, head: &[&str], rows: &[Vec<String>]) -> String {
    let is_box = release.draws_boxes();
    let head: Vec<String> = head.iter().map(|cell| cell.to_ascii_uppercase()).collect();
    let lines = |cell: &String| if is_box { vec![cell.trim().to_string()] } else { wrap(cell) };
    let rows: Vec<Vec<Vec<String>>> =
        rows.iter().map(|row| row.iter().map(lines).collect()).collect();
    let widths: Vec<usize> = (0..head.len())
        .map(|at| {
            let cells = rows.iter().flat_map(|row| &row[at]).map(|line| width(line));
            // a wrapped text takes the whole width, even if none of its lines does
            let wrapped = rows.iter().any(|row| row[at].len() > 1);
            cells.chain([width(&head[at]), if wrapped { WRAPPED } else { 0 }]).max().unwrap_or(0)
        })
        .collect();
    let (dash, wall) = if is_box { ("─", '│') } else { ("-", '|') };
    let bar = |corners: [&str; 3]| {
        let [left, middle, right] = if is_box { corners } else { ["+"; 3] };
        let dashes: Vec<String> = widths.iter().map(|w| dash.repeat(w + 2)).collect();
        format!("{left}{}{right}\n", dashes.join(middle))
    };
    let mut out = bar(["┌", "┬", "┐"]);
    for (cell, w) in head.iter().zip(&widths) {
        // if the number of spaces is odd, the extra one is on the right
        out += &format!("{wall} {cell:^w$} ");
    }
    out += &format!("{wall}\n");
    if !(is_box && rows.is_empty()) {
        out += &bar(["├", "┼", "┤"]);
    }
    for row in &rows {
        let height = row.iter().map(Vec::len).max().unwrap_or(0);
        for line in 0..height {
            for (cell, w) in row.iter().zip(&widths) {
                let text = cell.get(line).map(String::as_str).unwrap_or_default();
                out += &format!("{wall} {text:>w$} ");
            }
            out += &format!("{wall}\n");
        }
    }
    out + &bar(["└", "┴", "┘"])
}

fn width(text: &str) -> usize {
    text.chars().count()
}

/// Breaks a text between words so that its lines are as even as possible: it minimizes the sum of the squares of the
/// free space in all lines but the last.
fn wrap(text: &str) -> Vec<String> {
    if width(text) <= WRAPPED {
        return vec![text.to_string()];
    }
    let words: Vec<&str> = text.split(' ').collect();
    let room = words.iter().map(|word| width(word)).fold(WRAPPED, usize::max);
    let line = |from: usize, to: usize| words[from..to].join(" ");
    // from the last word to the first: the cost of the remaining text, and where its first line ends
    let mut best = vec![(0usize, words.len()); words.len() + 1];
    for from in (0..words.len()).rev() {
        best[from] = match width(&line(from, words.len())) {
            rest if rest <= room => (0, words.len()),
            _ => (from + 1..words.len())
                .map(|to| (width(&line(from, to)), to))
                .take_while(|(taken, _)| *taken <= room)
                .map(|(taken, to)| ((room - taken).pow(2) + best[to].0, to))
                .min_by_key(|(cost, _)| *cost)
                .unwrap_or((0, from + 1)),
        };
    }
    let mut lines = Vec::new();
    let mut from = 0;
    while from < words.len() {
        let to = best[from].1;
        lines.push(line(from, to));
        from = to;
    }
    lines
}

/// Texts wider than this are wrapped.
const WRAPPED: usize = 30;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{V3_5_16, V3_7_4};

    #[test]
    fn a_long_text_is_wrapped_and_takes_the_whole_width() {
        let rows = [
            vec!["a".to_string(), "etcdserver: rpc not supported for learner".to_string()],
            vec!["bb".to_string(), String::new()],
        ];
        let drawn = "\
+----+--------------------------------+
| ID |             ERROR              |
+----+--------------------------------+
|  a |  etcdserver: rpc not supported |
|    |                    for learner |
| bb |                                |
+----+--------------------------------+
";
        assert_eq!(table(&V3_5_16, &["id", "error"], &rows), drawn);
    }

    #[test]
    fn an_empty_box_ends_under_its_head() {
        assert_eq!(table(&V3_7_4, &["id", "a"], &[]), "┌────┬───┐\n│ ID │ A │\n└────┴───┘\n");
    }

    #[test]
    fn a_word_wider_than_a_line_stays_whole() {
        let url = "http://127.0.0.1:33804,http://localhost:33814";
        assert_eq!(wrap(url), [url]);
        assert_eq!(wrap(&format!("a {url} b")).join(" "), format!("a {url} b"));
    }
}
