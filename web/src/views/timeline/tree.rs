//! The branches as a tree above the slider. Time runs from left to right.

use crate::ui::{prose::in_order, send};
use engine::{
    base::Time,
    lab::script::{Command, Other, WhatIf},
};
use model::{
    present::branches::{BranchesView, Row, RunName},
    state::msg::Msg,
    text::Words,
};
use yew::prelude::*;

/// Draws the tree, folded into one line so that the picture keeps its room. A click on a branch
/// switches to it.
pub fn tree(words: Words, view: &BranchesView, on: &Callback<Msg>) -> Html {
    html! {
        <details class="branches">
            <summary>{ words.time.open_branch(view.open + 1, view.count) }</summary>
            <ul aria-label={words.time.branches}>{ for view.rows.iter().map(|it| row(words, view, it, on)) }</ul>
        </details>
    }
}

fn row(words: Words, view: &BranchesView, row: &Row, on: &Callback<Msg>) -> Html {
    let text = &words.time;
    let share = |at: Time| format!("{:.1}%", 100.0 * at.us() as f64 / view.end.us().max(1) as f64);
    let run = |what_if: WhatIf| send(on, Msg::Run(Command::WhatIf(what_if)));
    let branch = if let RunName::Branch(at, _) = row.name { Some(at) } else { None };
    let other = branch.filter(|_| !row.is_compared).map(Other::Branch);
    let style = format!(
        "--from: {}; --to: {}; --rise: {}",
        share(row.span.0),
        share(row.span.1),
        row.below_parent
    );
    html! {
        <li>
            <button class="branch" aria-current={row.is_open.then_some("true")} disabled={branch.is_none()}
                onclick={branch.map(|at| run(WhatIf::Branch(at)))}>
                <span class="run-name">{ name(words, &row.name) }</span>
                <span class="course" {style}>
                    if let Some(at) = row.difference { <i class="parting" style={format!("left: {}", share(at))}></i> }
                    if row.is_open { <i class="here" style={format!("left: {}", share(view.now))}></i> }
                </span>
            </button>
            if !row.is_open {
                <button class="quiet small compare" aria-pressed={row.is_compared.to_string()}
                    onclick={run(WhatIf::Compare(other))}>{ text.compare }</button>
            }
        </li>
    }
}

/// The name of a run.
pub fn name(words: Words, name: &RunName) -> Html {
    match name {
        RunName::Branch(at, None) => {
            html! { <><b>{ at + 1 }</b>{ " " }{ words.time.first_run }</> }
        }
        RunName::Branch(at, Some(line)) => {
            html! { <><b>{ at + 1 }</b>{ " " }<code translate="no">{ in_order(line) }</code></> }
        }
        RunName::Flags(flags) => html! { <code translate="no">{ flags }</code> },
    }
}
