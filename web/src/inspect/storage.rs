//! The Storage panel: the revision lattice, the store as it was at one revision, and the tree that finds a key's revisions.

use super::{Answer, PanelProps, Seen, heading, lattice, tree, window};
use crate::{
    present::{
        inspect::Options,
        storage::{REVISIONS, StorageView},
    },
    text::Words,
    ui::{icon, save::Save, table::scrolling},
};
use engine::{base::order::sort_by_key, server::EtcdServer};
use yew::prelude::*;

pub(super) fn answer(seen: &Seen, server: &EtcdServer) -> Answer {
    let store = server.store();
    Answer::calm(seen.words.answers.keys(store.tree().len(), store.revision()))
}

#[component]
pub(super) fn StoragePanel(props: &PanelProps<StorageView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let words = *words;
    let text = &words.storage;
    if view.keys_total == 0 {
        return html! { <p class="empty">{ text.empty }</p> };
    }
    html! {
        <>
            { heading(words, text.lattice, options, go) }
            if !options.tables { <Save title={text.save} of=".lattice-scroll .lattice" name="revisions" /> }
            if options.tables {
                { table(words, view) }
            } else {
                <lattice::Lattice ..props.clone() />
            }
            { windows(words, view, options, go) }
            { found(words, view) }
            if let Some(root) = &view.tree {
                <h3>{ text.tree }</h3>
                { tree::draw(words, root, options.tables) }
                <p class="remark">{ text.tree_remark }</p>
            }
        </>
    }
}

fn windows(words: Words, view: &StorageView, options: &Options, go: &Callback<Options>) -> Html {
    let text = &words.storage;
    let label = text.revisions(view.from, view.to, view.current);
    let older = (view.from > 1)
        .then(|| Options { revision_to: Some((view.from - 1).max(REVISIONS)), ..options.clone() });
    let newer = (view.to < view.current).then(|| {
        let next = view.to + REVISIONS;
        Options { revision_to: (next < view.current).then_some(next), ..options.clone() }
    });
    let shown = view.keys.len();
    let all = view.keys_listed == view.keys_total;
    let (from, to) = (view.keys_before + 1, view.keys_before + shown);
    let keys = match all {
        true => text.keys(from, to, view.keys_total),
        false => text.keys_changed(from, to, view.keys_listed, view.keys_total),
    };
    let back = (view.keys_before > 0).then(|| Options {
        keys_before: view.keys_before.saturating_sub(crate::present::storage::KEYS),
        ..options.clone()
    });
    let on = (view.keys_before + shown < view.keys_listed)
        .then(|| Options { keys_before: view.keys_before + shown, ..options.clone() });
    html! {
        <div class="pagers">
            { window(words, label, older, newer, go) }
            { window(words, keys.clone(), back, on, go) }
            if !all && view.keys_listed <= shown { <span class="pager">{ keys }</span> }
        </div>
    }
}

fn found(words: Words, view: &StorageView) -> Html {
    let text = &words.storage;
    let now = view.at == view.current;
    let title = if now { text.read_now(view.at) } else { text.read_at(view.at) };
    if view.at < view.compacted {
        return html! {
            <>
                <h3>{ title }</h3>
                <p class="remark at-risk" translate="no">
                    { "etcdserver: mvcc: required revision has been compacted" }
                </p>
            </>
        };
    }
    let rows = view.found.iter().map(|kv| {
        html! {
            <tr>
                <th scope="row">{ long(&kv.key) }</th>
                <td>{ long(&kv.value) }</td>
                <td class="number">{ kv.create }</td>
                <td class="number">{ kv.modified }</td>
                <td class="number">{ kv.version }</td>
            </tr>
        }
    });
    let more = view.found_total - view.found.len().min(view.found_total);
    let unread = view.keys_total > view.found_among;
    let columns = [
        text.key.into(),
        text.value.into(),
        (text.create, text.create_hint).into(),
        (text.modified, text.mod_hint).into(),
        (text.version, text.version_hint).into(),
    ];
    html! {
        <>
            <h3 aria-live="polite">{ title.clone() }</h3>
            if view.found.is_empty() {
                <p class="remark">{ text.nothing_then }</p>
            } else {
                { scrolling(&title, "figures", &columns, rows) }
                if more > 0 {
                    <p class="remark">{ text.more_keys(more) }</p>
                }
            }
            if unread {
                <p class="remark">{ text.not_all_keys(view.found_among) }</p>
            }
        </>
    }
}

fn table(words: Words, view: &StorageView) -> Html {
    let text = &words.storage;
    let writes = view.keys.iter().flat_map(|row| {
        let generations = row.generations.iter().enumerate();
        generations.flat_map(move |(at, generation)| {
            generation.writes.iter().map(move |write| (row, at, write))
        })
    });
    let mut writes: Vec<_> = writes.collect();
    sort_by_key(&mut writes, |(_, _, write)| std::cmp::Reverse((write.main, write.sub)));
    let rows = writes.into_iter().map(|(row, generation, write)| {
        html! {
            <tr>
                <th scope="row" class="number">{ format!("{}.{}", write.main, write.sub) }</th>
                <td>{ long(&row.key) }</td>
                <td class="number">{ generation + 1 }</td>
                <td>
                    if write.tombstone { { icon::cross() }{ text.tombstone } }
                    else { { long(&write.value) } }
                </td>
                <td class="number">
                    if !write.tombstone { { format!("{} / {}", write.create, write.version) } }
                </td>
            </tr>
        }
    });
    let columns = [
        text.revision.into(),
        text.key.into(),
        (text.generation, text.generation_hint).into(),
        text.value.into(),
        text.create_version.into(),
    ];
    scrolling(text.lattice, "figures", &columns, rows)
}

/// A key or a value. The middle of a long one is left out, so that the columns after it stay visible.
fn long(text: &str) -> Html {
    let count = text.chars().count();
    let shown = match count > LONG {
        false => text.to_string(),
        true => {
            let half = LONG / 2;
            let start: String = text.chars().take(half).collect();
            let end: String = text.chars().skip(count - half).collect();
            format!("{start}…{end}")
        }
    };
    let whole = (count > LONG).then(|| text.to_string());
    html! { <code translate="no" title={whole} data-verbatim="title">{ shown }</code> }
}

/// How many characters of a key or value a table shows.
const LONG: usize = 24;
