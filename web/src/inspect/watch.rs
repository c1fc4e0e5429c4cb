//! The Watch panel: each watcher's position among the revisions, and the tree of watched ranges.

use super::{Answer, PanelProps, Seen, heading};
use crate::{
    present::entry::short,
    present::watch::{Group, RangeNode, WatchView, WatcherRow},
    text::{Words, names},
    ui::table::scrolling,
};
use engine::{base::MachineId, server::EtcdServer, sim::Machine};
use yew::prelude::*;

pub(super) fn answer(seen: &Seen, server: &EtcdServer) -> Answer {
    let text = &seen.words.answers;
    let watchers = |server: &EtcdServer| server.watches().watchable().watchers().count();
    let here = watchers(server);
    if here > 0 {
        return Answer::calm(text.watchers(here));
    }
    let has_watchers =
        |machine: &&Machine| machine.server.as_ref().is_some_and(|server| watchers(server) > 0);
    let machines = seen.timeline.world().machines().filter(has_watchers);
    let elsewhere: Vec<MachineId> = machines.map(|machine| machine.id).collect();
    match elsewhere.is_empty() {
        true => Answer::calm(text.no_watchers),
        false => Answer::calm(text.watched_at(&names(seen.words, &elsewhere))),
    }
}

#[component]
pub(super) fn WatchPanel(props: &PanelProps<WatchView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let words = *words;
    let text = &words.watch;
    if view.watchers.is_empty() {
        return html! { <p class="empty">{ text.empty }</p> };
    }
    html! {
        <>
            { heading(words, text.title, options, go) }
            if !options.tables {
                { axis(words, view) }
                <p class="remark">{ text.about }</p>
            }
            { table(words, view) }
            if view.hidden > 0 { <p class="remark">{ text.more(view.hidden) }</p> }
            if let Some(root) = &view.ranges {
                <h3>{ text.tree }</h3>
                <ul class="ranges">{ range(words, root) }</ul>
                <p class="remark">{ text.tree_remark }</p>
            }
        </>
    }
}

const LEFT: i64 = 120;
const STEP: i64 = 24;
const TOP: i64 = 24;
const ROW: i64 = 24;

/// A row for each watcher, with a line up to the revision that it has reached. A vertical line marks the store's revision.
fn axis(words: Words, view: &WatchView) -> Html {
    let text = &words.watch;
    let last = view.watchers.iter().map(|watcher| watcher.next - 1).max().unwrap_or(view.current);
    let last = last.clamp(view.current, view.current + 3);
    let x = |revision: i64| LEFT + (revision.clamp(view.from, last) - view.from) * STEP + STEP / 2;
    let width = x(last) + STEP;
    let bottom = TOP + view.watchers.len() as i64 * ROW;
    let numbers = (view.from..=last).map(|revision| {
        html! {
            <text class="axis-number" x={x(revision).to_string()} y="14" text-anchor="middle">
                { revision }
            </text>
        }
    });
    let rows = view.watchers.iter().enumerate().map(|(at, watcher)| {
        let (y, at) = (TOP + at as i64 * ROW + ROW / 2, x(watcher.next - 1));
        let label = text.place(&watcher.client, watcher.watch_id, &watcher.keys, watcher.next);
        html! {
            <g class={classes!("watcher", class(watcher.group))} key={label.clone()}>
                <title>{ label.clone() }</title>
                <text x="0" y={(y + 4).to_string()} translate="no">
                    { format!("{} {}", watcher.client, short(&watcher.keys, 11)) }
                </text>
                <line x1={LEFT.to_string()} x2={at.to_string()} y1={y.to_string()}
                    y2={y.to_string()} />
                { sign(watcher.group, at, y) }
            </g>
        }
    });
    let store = x(view.current);
    html! {
        <div class="scroll" tabindex="0" role="group" aria-label={text.title}>
            <svg class="watch-axis" width={width.to_string()} height={(bottom + 20).to_string()}
                aria-hidden="true">
                { for numbers }
                <line class="store-line" x1={store.to_string()} x2={store.to_string()}
                    y1={(TOP - 4).to_string()} y2={bottom.to_string()} />
                <text class="store-line" x={store.to_string()} y={(bottom + 15).to_string()}
                    text-anchor="end">{ text.store_at(view.current) }</text>
                <g>{ for rows }</g>
            </svg>
        </div>
    }
}

/// Each group has its own shape, because colour alone isn't enough.
fn sign(group: Group, x: i64, y: i64) -> Html {
    let d = match group {
        Group::Synced => format!("M{} {y} a6 6 0 1 0 12 0 a6 6 0 1 0 -12 0", x - 6),
        Group::Unsynced => format!("M{} {} l12 7 l-12 7z", x - 6, y - 7),
        Group::Victim => format!("M{} {} h11 v11 h-11z", x - 6, y - 6),
    };
    html! { <path {d} /> }
}

fn class(group: Group) -> &'static str {
    match group {
        Group::Synced => "synced",
        Group::Unsynced => "unsynced",
        Group::Victim => "victim",
    }
}

fn table(words: Words, view: &WatchView) -> Html {
    let text = &words.watch;
    let row = |watcher: &WatcherRow| {
        let group = watcher.group;
        html! {
            <tr>
                <th scope="row" translate="no">{ watcher.client.clone() }</th>
                <td class="number">{ watcher.watch_id }</td>
                <td><code translate="no">{ watcher.keys.clone() }</code></td>
                <td title={text.group_hint(group)}>
                    <svg class={classes!("group-sign", class(group))} width="14" height="14"
                        aria-hidden="true">{ sign(group, 7, 7) }</svg>
                    { text.group_name(group) }
                </td>
                <td class="number">{ watcher.next }</td>
                <td class="number">{ watcher.queued }</td>
            </tr>
        }
    };
    let columns = [
        text.client.into(),
        (text.id, text.id_hint).into(),
        text.keys.into(),
        text.group.into(),
        (text.next, text.next_hint).into(),
        (text.queued, text.queued_hint).into(),
    ];
    scrolling(text.title, "figures", &columns, view.watchers.iter().map(row))
}

fn range(words: Words, node: &RangeNode) -> Html {
    let text = &words.watch;
    html! {
        <li>
            <code translate="no">{ node.range.clone() }</code>
            { " · " }{ text.watchers(node.watchers) }
            <span class="aside">{ " · " }{ text.farthest(&node.farthest) }</span>
            if !node.children.is_empty() {
                <ul>{ for node.children.iter().map(|child| range(words, child)) }</ul>
            }
        </li>
    }
}
