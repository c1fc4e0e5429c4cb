//! The log with its terms. The colour of a box shows the term, its fill how far the entry has come. The log is also available as
//! a table.

use super::{PanelProps, content, heading, log_window};
use crate::{
    present::{
        entry::EntryContent,
        inspect::Options,
        raft::{LogEntry, RaftView, Reached},
    },
    stage::member::term_class,
    text::Words,
    ui::table::scrolling,
    ui::{icon, set},
};
use yew::prelude::*;

#[component]
pub(super) fn Entries(props: &PanelProps<RaftView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let words = *words;
    let looked_at = use_state(|| None::<u64>);
    let chosen = view.log.iter().find(|e| Some(e.index) == *looked_at).or(view.log.last());
    html! {
        <>
            { heading(words, words.raft.log, options, go) }
            if view.log.is_empty() {
                <p class="empty">{ words.raft.empty_log }</p>
            } else if options.tables {
                { table(words, view) }
            } else {
                <ol class="log-cells" aria-label={words.raft.log}>
                    { for compacted(words, view) }
                    { for view.log.iter().map(|entry| cell(words, view, entry, chosen, &looked_at)) }
                </ol>
                { legend(words) }
                if let Some(entry) = chosen {
                    <p class={classes!("picked", term_class(entry.term))}>
                        <b>{ sentence(words, view, entry) }</b>{ " " }
                        { content::entry_code(words, &entry.content) }
                        <small class="aside">{ " " }{ purpose(words, entry) }</small>
                    </p>
                }
            }
            { window(words, view, options, go) }
            { snapshot(words, view) }
        </>
    }
}

/// The number of entries that were compacted, in front of the first entry that is left.
fn compacted(words: Words, view: &RaftView) -> Option<Html> {
    let gone = view.first - 1;
    if gone == 0 || view.log.first().is_none_or(|entry| entry.index > view.first) {
        return None;
    }
    Some(html! { <li key="compacted" class="compacted">{ words.raft.compacted(gone) }</li> })
}

/// The snapshot that replaces the beginning of the log, and one that is on its way to this member.
fn snapshot(words: Words, view: &RaftView) -> Html {
    let (text, at) = (&words.raft, view.snapshot);
    html! {
        <>
            if at.index > 0 {
                <p class="remark">
                    { icon::snapshot() }{ " " }{ text.snapshot_at(at.index, at.term) }
                </p>
            }
            if view.restoring > 0 {
                <p class="remark careful">{ text.restoring(view.restoring) }</p>
            }
        </>
    }
}

fn reached_class(reached: Reached) -> &'static str {
    match reached {
        Reached::Applied => "applied",
        Reached::Committed => "committed",
        Reached::Saved => "saved",
        Reached::Volatile => "volatile",
    }
}

fn sentence(words: Words, view: &RaftView, entry: &LogEntry) -> String {
    let state = words.raft.reached(view.reached(entry.index));
    words.raft.entry(entry.index, entry.term, state)
}

fn cell(
    words: Words,
    view: &RaftView,
    entry: &LogEntry,
    chosen: Option<&LogEntry>,
    looked_at: &UseStateHandle<Option<u64>>,
) -> Html {
    let index = entry.index;
    let onclick = set(looked_at, Some(index));
    // the visible text comes first, so that people who use voice control can say what they see
    let state = words.raft.reached(view.reached(index));
    let (term, what) = (words.raft.term_short(entry.term), content::entry(words, &entry.content));
    let label = match entry.revision {
        Some(revision) => words.raft.entry_label_of(index, entry.term, revision, &what, state),
        None => words.raft.entry_label(index, entry.term, &what, state),
    };
    let class = classes!("log-cell", term_class(entry.term), reached_class(view.reached(index)),);
    let pressed = (chosen == Some(entry)).to_string();
    html! {
        <li key={index}>
            <button {class} {onclick} title={what} data-verbatim="title" aria-label={label}
                aria-pressed={pressed}>
                <b>{ index }</b>{ " " }<small>
                    { term }
                    if index == view.snapshot.index { { icon::snapshot() } }
                </small>
                if let Some(revision) = entry.revision {
                    { " " }<small class="rev" title={words.raft.revision_hint}>{ words.raft.revision(revision) }</small>
                }
            </button>
        </li>
    }
}

/// Explains what an entry is for, because clients didn't ask for most of the first ones.
fn purpose(words: Words, entry: &LogEntry) -> String {
    let text = &words.raft;
    match (&entry.content, entry.revision) {
        (EntryContent::Command(_), Some(revision)) => text.made(revision),
        (EntryContent::Command(_) | EntryContent::Unreadable(_), _) => String::new(),
        (EntryContent::Empty, _) => text.empty_why.to_string(),
        (EntryContent::Publish(_), _) => text.publish_why.to_string(),
        (EntryContent::Version(_), _) => text.version_why.to_string(),
        (EntryContent::Change { .. } | EntryContent::LeaveJoint, _) => text.change_why.to_string(),
    }
}

fn legend(words: Words) -> Html {
    let all = [Reached::Applied, Reached::Committed, Reached::Saved, Reached::Volatile];
    let items = all.into_iter().map(|reached| {
        html! {
            <li>
                <span class={classes!("log-key", reached_class(reached))} aria-hidden="true"></span>
                { words.raft.reached(reached) }
            </li>
        }
    });
    html! { <ul class="legend">{ for items }</ul> }
}

fn table(words: Words, view: &RaftView) -> Html {
    let text = &words.raft;
    let rows = view.log.iter().rev().map(|entry| {
        html! {
            <tr class={term_class(entry.term)}>
                <th scope="row" class="number">{ entry.index }</th>
                <td class="number term-ink">{ entry.term }</td>
                <td>{ text.reached(view.reached(entry.index)) }</td>
                <td>{ content::entry_code(words, &entry.content) }</td>
            </tr>
        }
    });
    let columns =
        [text.index.into(), words.inspect.term.into(), text.state.into(), text.content.into()];
    scrolling(text.log, "figures", &columns, rows)
}

fn window(words: Words, view: &RaftView, options: &Options, go: &Callback<Options>) -> Html {
    let (Some(from), Some(to)) = (view.log.first(), view.log.last()) else {
        return Html::default();
    };
    let to_index = |log_to| Options { log_to, ..options.clone() };
    log_window(words, from.index..=to.index, view.first..=view.last, to_index, go)
}
