//! The revision lattice: a row for each key, a column for each revision. A capsule is one generation of a key, a dot a put, a
//! cross a tombstone. Everything left of the compaction line is gone. The cursor marks the revision to read at.

use super::PanelProps;
use crate::{
    present::{
        inspect::Options,
        storage::{Generation, KeyRow, StorageView, Write},
    },
    text::Words,
    ui::{send, set, use_element},
};
use engine::base::small::SmallMap;
use yew::prelude::*;

/// The width of the key names. They stay in place when the rest is scrolled.
const NAMES: i64 = 86;
const LEFT: i64 = 8;
const STEP: i64 = 28;
const TOP: i64 = 26;
const ROW: i64 = 30;
/// The approximate width of a digit.
const DIGIT: i64 = 8;

/// Converts revisions and rows to pixels.
struct LatticeArea {
    from: i64,
    to: i64,
    rows: i64,
}

impl LatticeArea {
    fn x(&self, revision: i64) -> i64 {
        LEFT + (revision.clamp(self.from - 1, self.to + 1) - self.from) * STEP + STEP / 2
    }
    fn width(&self) -> i64 {
        LEFT + (self.to - self.from + 1) * STEP + 6
    }
    fn bottom(&self) -> i64 {
        TOP + self.rows * ROW
    }
    fn height(&self) -> i64 {
        self.bottom() + 38
    }
}

/// The lattice, and a description of what was written at the cursor.
#[component]
pub fn Lattice(props: &PanelProps<StorageView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let words = *words;
    let text = &words.storage;
    let at_write = use_state(|| None::<(usize, i64, i64)>);
    // on a narrow screen, keep the cursor's revision visible
    let scroller = use_element((view.at, view.from), |scroller, (at, from)| {
        let x = i32::try_from(LEFT + (at - from).max(0) * STEP).unwrap_or(0);
        let (width, left) = (scroller.client_width() - NAMES as i32, scroller.scroll_left());
        if x + 40 > left + width || x < left {
            scroller.set_scroll_left(x + 60 - width);
        }
    });
    let place = LatticeArea { from: view.from, to: view.to, rows: view.keys.len() as i64 };
    let onkeydown = cursor_keys(props);
    let pick = {
        let options = options.clone();
        go.reform(move |revision| Options { read_at: Some(revision), ..options.clone() })
    };
    let value = text.cursor_value(view.at);
    let columns = columns(props, &place);
    let rows = view
        .keys
        .iter()
        .enumerate()
        .map(|(at, row)| key_row(words, &place, at, row, &at_write, &pick));
    let names = view.keys.iter().enumerate().map(|(at, row)| {
        let y = TOP + at as i64 * ROW + ROW / 2 + 4;
        html! {
            <text class="key-name" translate="no" x="0" y={y.to_string()}>
                { shortened(&row.key) }<title>{ row.key.clone() }</title>
            </text>
        }
    });
    html! {
        <>
            <div class="scroll lattice-scroll" ref={scroller} tabindex="0" role="slider"
                aria-label={text.cursor} aria-valuemin="1"
                aria-valuemax={view.current.to_string()} aria-valuenow={view.at.to_string()}
                aria-valuetext={value} {onkeydown}>
                <svg class="lattice names" width={NAMES.to_string()}
                    height={place.height().to_string()} aria-hidden="true">{ for names }</svg>
                <svg class="lattice" width={place.width().to_string()}
                    height={place.height().to_string()} aria-hidden="true">
                    { for columns }
                    { compacted(words, view, &place) }
                    <g>{ for rows }</g>
                    { watchers(words, view, &place) }
                    { cursor(words, view, &place) }
                </svg>
            </div>
            { remark(words, view, *at_write) }
        </>
    }
}

/// A column for each revision. A click reads the store at that revision.
fn columns(props: &PanelProps<StorageView>, place: &LatticeArea) -> Vec<Html> {
    let PanelProps { view, options, go, .. } = props;
    // long numbers take up several columns, so only some are shown; the chosen one always is
    let apart = (view.to.to_string().len() as i64 * DIGIT + 6 + STEP - 1) / STEP;
    let columns = (view.from..=view.to).map(|revision| {
        let onclick = send(go, Options { read_at: Some(revision), ..options.clone() });
        let (x, chosen) = (place.x(revision), revision == view.at);
        html! {
            <g class={classes!("column", chosen.then_some("chosen"))} {onclick}>
                <rect class="reach" x={(x - STEP / 2).to_string()} y="0" width={STEP.to_string()}
                    height={place.bottom().to_string()} />
                <line x1={x.to_string()} x2={x.to_string()} y1={(TOP - 4).to_string()}
                    y2={place.bottom().to_string()} />
                if (view.at - revision) % apart == 0 {
                    <text x={x.to_string()} y="15" text-anchor="middle">{ revision }</text>
                }
            </g>
        }
    });
    columns.collect()
}

/// Moves the cursor: left and right by one revision, Home and End to the first and last one shown.
fn cursor_keys(props: &PanelProps<StorageView>) -> Callback<KeyboardEvent> {
    let PanelProps { view, options, go, .. } = props;
    let (at, from, to, current) = (view.at, view.from, view.to, view.current);
    let (options, go) = (options.clone(), go.clone());
    Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowLeft" => at - 1,
            "ArrowRight" => at + 1,
            "Home" => from,
            "End" => to,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        let next = next.clamp(1, current);
        let mut options = Options { read_at: Some(next), ..options.clone() };
        if next < from || next > to {
            let shift = crate::present::storage::REVISIONS / 2;
            options.revision_to = (next + shift < current).then_some(next + shift);
        }
        go.emit(options);
    })
}

fn compacted(words: Words, view: &StorageView, place: &LatticeArea) -> Html {
    if view.compacted <= view.from {
        return Html::default();
    }
    let x = place.x(view.compacted) - STEP / 2;
    html! {
        <g class="compacted">
            <rect x={LEFT.to_string()} y={(TOP - 4).to_string()} width={(x - LEFT).to_string()}
                height={(place.bottom() - TOP + 4).to_string()} />
            <line x1={x.to_string()} x2={x.to_string()} y1={(TOP - 4).to_string()}
                y2={place.bottom().to_string()} />
            <text x={(x - 4).to_string()} y={(place.bottom() + 30).to_string()}
                text-anchor="end">{ words.storage.compacted }</text>
        </g>
    }
}

/// Marks each watcher at the revision that it has reached.
fn watchers(words: Words, view: &StorageView, place: &LatticeArea) -> Html {
    let mut at: SmallMap<i64, Vec<&str>> = Default::default();
    for (name, heard) in &view.watchers {
        at.get_or_default((*heard).clamp(place.from, place.to)).push(name);
    }
    let marks = at.into_iter().map(|(revision, names)| {
        let x = place.x(revision);
        html! {
            <g class="watcher-here">
                <circle cx={x.to_string()} cy={(TOP - 4).to_string()} r="3.5" />
                <title>{ words.storage.watchers(&names.join(", "), revision) }</title>
            </g>
        }
    });
    html! { <>{ for marks }</> }
}

fn cursor(words: Words, view: &StorageView, place: &LatticeArea) -> Html {
    if view.at < view.from || view.at > view.to {
        return Html::default();
    }
    let (x, y) = (place.x(view.at), place.bottom());
    let anchor = if view.at - view.from < 3 { "start" } else { "end" };
    let label = words.storage.cursor_label(view.at);
    let gap = if anchor == "start" { 9 } else { -9 };
    html! {
        <g class="cursor">
            <path d={format!("M{x} {} l-5 9 h10z", y + 4)} />
            <text x={(x + gap).to_string()} y={(y + 15).to_string()} text-anchor={anchor}>
                { label }
            </text>
        </g>
    }
}

fn key_row(
    words: Words,
    place: &LatticeArea,
    at: usize,
    row: &KeyRow,
    at_write: &UseStateHandle<Option<(usize, i64, i64)>>,
    pick: &Callback<i64>,
) -> Html {
    let y = TOP + at as i64 * ROW + ROW / 2;
    let marks = row.generations.iter().map(|generation| {
        html! {
            <>
                { capsule(place, y, generation) }
                { for generation.writes.iter().map(|write| {
                    let over = set(at_write, Some((at, write.main, write.sub)));
                    let onclick = send(pick, write.main);
                    mark(place, y, write, describe(words, &row.key, write), [over, onclick])
                }) }
            </>
        }
    });
    html! {
        <g class="key-row" key={row.key.clone()}>
            { for marks }
        </g>
    }
}

fn capsule(place: &LatticeArea, y: i64, generation: &Generation) -> Html {
    let open_left = generation.created < place.from;
    let ends_inside = generation.ended.is_some_and(|end| end <= place.to);
    let left = if open_left { LEFT - 4 } else { place.x(generation.created) - 10 };
    let right = match generation.ended {
        Some(end) if ends_inside => place.x(end) + 10,
        _ => place.width() - 2,
    };
    html! {
        <rect class={classes!("capsule", generation.ended.is_some().then_some("ended"))}
            x={left.to_string()} y={(y - 10).to_string()} width={(right - left).max(20).to_string()}
            height="20" rx="10" />
    }
}

fn mark(
    place: &LatticeArea,
    y: i64,
    write: &Write,
    label: String,
    [over, onclick]: [Callback<MouseEvent>; 2],
) -> Html {
    // writes of one transaction share the main revision and are drawn side by side
    let x = place.x(write.main) + write.sub.min(2) * 4;
    html! {
        <g class={if write.tombstone { "mark tombstone" } else { "mark put" }}
            onmouseenter={over} {onclick}>
            if write.tombstone {
                <path d={format!("M{} {} l9 9 m0 -9 l-9 9", x - 4, y - 4)} />
            } else {
                <circle cx={x.to_string()} cy={y.to_string()} r="5" />
            }
            <title>{ label }</title>
        </g>
    }
}

/// Describes one write, with its revisions and its version.
fn describe(words: Words, key: &str, write: &Write) -> String {
    let Write { main, sub, create, version, .. } = *write;
    let text = &words.storage;
    match write.tombstone {
        true => text.deleted(key, main, sub),
        false => text.written(key, &write.value, main, sub, create, version),
    }
}

/// Describes the write under the pointer, or else those at the cursor.
fn remark(words: Words, view: &StorageView, at_write: Option<(usize, i64, i64)>) -> Html {
    let all = view.keys.iter().enumerate().flat_map(|(at, row)| {
        let writes = row.generations.iter().flat_map(|generation| &generation.writes);
        writes.map(move |write| (at, row, write))
    });
    let pointed = all.clone().find(|(at, _, w)| Some((*at, w.main, w.sub)) == at_write);
    let lines: Vec<String> = match pointed {
        Some((_, row, write)) => vec![describe(words, &row.key, write)],
        None => all
            .filter(|(_, _, write)| write.main == view.at)
            .map(|(_, row, write)| describe(words, &row.key, write))
            .collect(),
    };
    html! {
        <div class="lattice-remark" aria-live="polite">
            { for lines.iter().take(3).map(|line| html! { <p>{ line.clone() }</p> }) }
            if lines.is_empty() { <p class="remark">{ words.storage.lattice_hint }</p> }
        </div>
    }
}

fn shortened(key: &str) -> String {
    if key.chars().count() <= 11 {
        return key.to_string();
    }
    let tail: String = key.chars().skip(key.chars().count() - 10).collect();
    format!("…{tail}")
}
