//! A picture's second view: its facts as sentences and tables.

use crate::ui::table::{plain, scrolling};
use yew::prelude::*;

/// The most rows of a table.
pub const ROWS: usize = 60;

/// One block of the second view.
#[derive(Clone, PartialEq, Debug)]
pub enum Detail {
    Title(String),
    Line(String),
    /// The names of the columns, and the rows.
    Table(Vec<&'static str>, Vec<Vec<String>>),
    /// What a tool would print, or bytes.
    Printed(String),
}

/// The cells of a row, from anything that can be printed.
macro_rules! cells {
    ($($cell:expr),*) => { vec![$($cell.to_string()),*] };
}
pub(crate) use cells;

/// One block of a second view. `name` is what screen readers call its table.
pub fn detail(detail: &Detail, name: &str) -> Html {
    match detail {
        Detail::Title(title) => html! { <h3>{ title }</h3> },
        Detail::Line(line) => html! { <p>{ line }</p> },
        Detail::Printed(text) => html! { <pre translate="no">{ text }</pre> },
        Detail::Table(columns, rows) => {
            let cells =
                |row: &[String]| row.iter().map(|it| html! { <td>{ it }</td> }).collect::<Html>();
            let rows = rows.iter().map(|row| html! { <tr translate="no">{ cells(row) }</tr> });
            scrolling(name, "figures", &plain(columns), rows)
        }
    }
}

/// Returns the first bytes as a hex dump. `offset` is where they begin in their file.
pub fn hex(offset: u64, bytes: &[u8]) -> String {
    let lines = bytes.chunks(8).take(64).zip((offset..).step_by(8)).map(|(bytes, at)| {
        let digits: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        let letter = |byte: &u8| if byte.is_ascii_graphic() { char::from(*byte) } else { '·' };
        format!(
            "{at:04x}  {:23}  {}\n",
            digits.join(" "),
            bytes.iter().map(letter).collect::<String>()
        )
    });
    lines.collect()
}
