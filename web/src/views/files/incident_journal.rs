//! The lines of the visitor's own logs, with the filters and the look of the Journal panel. A line opens to show its rule.

use super::incident::Shown;
use crate::{
    ui::pager::{PagerButton, pager},
    views::{
        learn::Table,
        tools::journal::{LEVELS, move_focus},
    },
};
use engine::{
    base::Release,
    lab::{incident::Line, insight::journal::Level},
};
use model::explain::rule::{Rule, sources};
use yew::prelude::*;

/// The filters, and one page of the lines that pass them.
pub(super) fn journal(shown: Shown<'_>) -> Html {
    let Shown { words, incident, ui, .. } = shown;
    let wanted = ui.text.to_ascii_lowercase();
    let has_text = |text: &str| wanted.is_empty() || text.to_ascii_lowercase().contains(&wanted);
    let passes = |line: &Line| {
        line.level >= ui.level
            && ui.member.is_none_or(|member| member == line.member)
            && (has_text(&line.message) || has_text(&line.fields))
    };
    let found: Vec<usize> =
        (0..incident.lines.len()).filter(|at| passes(&incident.lines[*at])).collect();
    let start = found.partition_point(|at| *at < ui.from);
    // if all matches are earlier, the last page shows them
    let start = if start == found.len() { start.saturating_sub(PAGE) } else { start };
    let page = &found[start..found.len().min(start + PAGE)];
    let to = |from: &usize| {
        let from = *from;
        shown.change(move |ui, ()| ui.from = from)
    };
    let text = &words.files;
    let earlier = found.get(start.saturating_sub(PAGE)).filter(|_| start > 0);
    let earlier = PagerButton { name: text.earlier, on: earlier.map(to) };
    let later = PagerButton { name: text.later_lines, on: found.get(start + PAGE).map(to) };
    html! {
        <>
            { tools(shown) }
            { pager(text.lines(start + 1, start + page.len(), found.len()), earlier, later) }
            <div>
                if let Some(first) = page.first() {
                    // a new key makes a new element, which is scrolled to its top
                    <div class="merged" key={*first}>{ list(shown, page, false) }</div>
                } else {
                    <p class="remark" role="status">{ text.no_line }</p>
                }
            </div>
        </>
    }
}

fn tools(shown: Shown<'_>) -> Html {
    let Shown { words, incident, ui, .. } = shown;
    let text = &words.journal;
    let names = incident.members.iter().map(|member| member.name.clone());
    let names = [text.everybody.to_string()].into_iter().chain(names).collect();
    let member = Some(ui.member.map_or(0, |member| member + 1));
    let levels = LEVELS.map(|level| level.name().to_string()).to_vec();
    let level = LEVELS.iter().position(|level| *level == ui.level);
    let oninput = shown.change(|ui, event: InputEvent| {
        ui.text = event.target_unchecked_into::<web_sys::HtmlInputElement>().value();
        ui.from = 0;
    });
    html! {
        <div class="journal-tools" role="group" aria-label={text.filters}>
            { shown.select(words.files.member, names, member, |ui, at| ui.member = at.checked_sub(1)) }
            { shown.select(text.level, levels, level, |ui, at| ui.level = LEVELS[at % LEVELS.len()]) }
            <input type="search" autocomplete="off" spellcheck="false" aria-label={text.text}
                placeholder={text.text} value={ui.text.clone()} {oninput} />
        </div>
    }
}

/// Lists lines by their indexes. With `moves`, a click on a line also moves the journal there.
pub(super) fn list(shown: Shown<'_>, lines: &[usize], moves: bool) -> Html {
    let onkeydown = Callback::from(|event: KeyboardEvent| _ = move_focus(&event));
    // the Tab key stops at one line only
    let stop = lines.iter().find(|at| **at == shown.ui.chosen).or(lines.first());
    html! {
        <ol class="journal" aria-label={shown.words.files.merged} {onkeydown}>
            { for lines.iter().map(|at| line(shown, *at, Some(at) == stop, moves)) }
        </ol>
    }
}

fn line(shown: Shown<'_>, at: usize, is_stop: bool, moves: bool) -> Html {
    let (words, line) = (shown.words, &shown.incident.lines[at]);
    let is_chosen = at == shown.ui.chosen;
    let is_open = is_chosen && shown.ui.is_explained;
    let rule = line.rule.map(|name| words.rule(Rule::Of(name)));
    // the release that wrote the line isn't known
    let cites = line.rule.filter(|_| is_open).map(|name| sources(name, Release::PREFERRED));
    html! {
        <li>
            <button class={classes!("entry", line.level.min(Level::Error).name())}
                onclick={shown.choose(at, moves)} tabindex={if is_stop { "0" } else { "-1" }}
                aria-current={is_chosen.then_some("true")} aria-expanded={is_open.to_string()}>
                <span translate="no">
                    <b>{ &shown.incident.members[line.member].name }</b>
                    <span class="aside">{ format!(" {}\t{}\t", line.timestamp(), line.level) }</span>
                    { &line.message }
                    if !line.fields.is_empty() {
                        <span class="aside">{ format!("\t{{{}}}", fields(line, is_open)) }</span>
                    }
                </span>
                if let Some(rule) = rule { { " " }<span class="rule-name">{ rule.title }</span> }
            </button>
            if is_open {
                <div class="line-rule">
                    if rule.is_some() || line.entry.is_none() { <p>{ rule.map_or(words.files.no_rule, |rule| rule.rule) }</p> }
                    { line.entry.and_then(|at| Some(Table::get(words)?.card(words, at, false, shown.on))) }
                    <p class="aside" translate="no">
                        { cites.unwrap_or_default().iter().map(ToString::to_string).collect::<Vec<_>>().join(", ") }
                    </p>
                </div>
            }
        </li>
    }
}

/// Returns a line's fields. Long ones are cut off until the line is opened.
fn fields(line: &Line, is_open: bool) -> String {
    match line.fields.char_indices().nth(FIELD_CHARS).filter(|_| !is_open) {
        Some((end, _)) => format!("{}…", &line.fields[..end]),
        None => line.fields.clone(),
    }
}

/// The number of lines on a page.
const PAGE: usize = 100;
const FIELD_CHARS: usize = 200;
