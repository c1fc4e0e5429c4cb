//! The Pages panel: the database file as a map of its pages, the two meta pages and which one is valid, the writes that aren't in
//! the file yet, and one opened page.

use super::{Answer, PanelProps, Seen, heading, hex, window};
use crate::{
    present::{
        inspect::Options,
        pages::{Cell, CrashState, MetaState, OpenPage, PAGES, PagesView, Row},
    },
    text::{Words, size},
    ui::{
        send,
        table::{plain, scrolling},
    },
};
use engine::{base::Index, bolt::PageKind, server::EtcdServer};
use yew::prelude::*;

pub(super) fn answer(seen: &Seen, server: &EtcdServer) -> Answer {
    match server.store().backend().pending() {
        0 => Answer::calm(seen.words.answers.file_complete),
        changes => Answer::calm(seen.words.answers.not_in_file(changes)),
    }
}

#[component]
pub(super) fn PagesPanel(props: &PanelProps<PagesView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let words = *words;
    let text = &words.pages;
    html! {
        <>
            { heading(words, text.title, options, go) }
            <p class="file"><code translate="no">{ "db" }</code>
                { text.pages(view.total) }</p>
            { sizes(words, view) }
            { metas(words, view) }
            if options.tables {
                { table(words, view, options, go) }
            } else {
                <ol class="page-map" aria-label={text.title}>
                    { for view.cells.iter().map(|cell| page(words, cell, options, go)) }
                </ol>
                { legend(words, view) }
            }
            { pager(words, view, options, go) }
            { verdict(words, view.state) }
            { batch(words, view) }
            if let Some(open) = &view.open {
                { opened(words, open, options, go) }
            } else {
                <p class="remark">{ text.open_hint }</p>
            }
        </>
    }
}

/// The space in use, the size of the file, and the quota.
fn sizes(words: Words, view: &PagesView) -> Html {
    let text = &words.pages;
    // a quota that's far larger than the file doesn't fit on the same scale
    let is_near = |quota: &u64| *quota / 8 <= view.size;
    let scale = view.quota.filter(is_near).map_or(view.size, |quota| quota.max(view.size));
    let bar = |class: &'static str, name: &'static str, value: u64| {
        let width = format!("width:{}%", value * 40 / scale.max(1));
        html! { <li><span>{ name }</span><i {class} style={width} /><small translate="no">{ size(value) }</small></li> }
    };
    html! {
        <section class="sizes">
            <ul>
                { bar("in-use", text.in_use, view.in_use) }
                { bar("whole", text.file, view.size) }
                if let Some(quota) = view.quota {
                    if is_near(&quota) {
                        { bar("limit", text.quota, quota) }
                    } else {
                        <li><span>{ text.quota }</span><i class="quota" />{ text.quota_size(&size(quota)) }</li>
                    }
                }
            </ul>
            <p class="remark">{ text.quota_hint }</p>
        </section>
    }
}

/// The meta pages, and which one has the current root.
fn metas(words: Words, view: &PagesView) -> Html {
    let text = &words.pages;
    let card = view.metas.iter().map(|meta| {
        let class = match meta.state {
            MetaState::Counts => "counts",
            MetaState::Writing => "writing",
            MetaState::Older => "older",
        };
        html! {
            <li {class}>
                { text.meta(meta.page, meta.txid, meta.root) }
                <small>{ text.meta_state(meta.state) }</small>
            </li>
        }
    });
    html! { <ul class="metas">{ for card }</ul> }
}

fn kind_class(kind: PageKind) -> &'static str {
    match kind {
        PageKind::Meta => "pg-meta",
        PageKind::Freelist => "pg-list",
        PageKind::Branch => "pg-branch",
        PageKind::Leaf => "pg-leaf",
        PageKind::Overflow => "pg-leaf pg-more",
        PageKind::Pending => "pg-pending",
        PageKind::Free => "pg-free",
    }
}

/// Describes a page.
fn label(words: Words, cell: &Cell) -> String {
    let text = &words.pages;
    let mut parts = vec![text.page(cell.id, text.kinds(cell.kind))];
    match cell.kind {
        PageKind::Branch | PageKind::Leaf if cell.bucket.is_empty() => {
            parts.push(text.of_root.into())
        }
        PageKind::Branch | PageKind::Leaf | PageKind::Overflow => {
            parts.push(text.of_bucket(&cell.bucket))
        }
        PageKind::Meta | PageKind::Freelist | PageKind::Pending | PageKind::Free => {}
    }
    if cell.count > 0 {
        parts.push(text.items(cell.count));
    }
    if cell.is_new {
        parts.push(text.new.into());
    }
    parts.join(words.inspect.comma)
}

fn choosing(id: u64, options: &Options, go: &Callback<Options>) -> Callback<MouseEvent> {
    let page = Some(id).filter(|id| options.page != Some(*id));
    send(go, Options { page, ..options.clone() })
}

fn page(words: Words, cell: &Cell, options: &Options, go: &Callback<Options>) -> Html {
    let (title, kind) = (label(words, cell), words.pages.kinds(cell.kind));
    // the visible text comes first, so that people who use voice control can say what they see
    let name = format!("{} {kind} {}", cell.id, cell.bucket);
    let name = format!("{}: {title}", name.trim_end());
    let class = classes!("page", kind_class(cell.kind), cell.is_new.then_some("new"));
    html! {
        <li>
            <button {class} {title} aria-label={name}
                aria-pressed={(options.page == Some(cell.id)).to_string()}
                onclick={choosing(cell.id, options, go)}>
                <b>{ cell.id }</b>{ " " }{ kind }
                if !cell.bucket.is_empty() {
                    { " " }<small translate="no">{ cell.bucket.clone() }</small>
                }
            </button>
        </li>
    }
}

fn legend(words: Words, view: &PagesView) -> Html {
    let text = &words.pages;
    let all = [
        PageKind::Meta,
        PageKind::Freelist,
        PageKind::Branch,
        PageKind::Leaf,
        PageKind::Overflow,
        PageKind::Pending,
        PageKind::Free,
    ];
    let is_there = |kind: &PageKind| view.cells.iter().any(|cell| cell.kind == *kind);
    let item = |kind| {
        html! {
            <li>
                <span class={classes!("rec-key", kind_class(kind))} aria-hidden="true"></span>
                { text.kinds(kind) }{ ": " }{ text.kinds_hint(kind) }
            </li>
        }
    };
    html! { <ul class="legend">{ for all.into_iter().filter(is_there).map(item) }</ul> }
}

fn table(words: Words, view: &PagesView, options: &Options, go: &Callback<Options>) -> Html {
    let text = &words.pages;
    let rows = view.cells.iter().map(|cell| {
        let chosen = options.page == Some(cell.id);
        html! {
            <tr class={classes!(chosen.then_some("chosen"))}>
                <td class="number">{ cell.id }</td>
                <th scope="row">
                    <button class="link" aria-pressed={chosen.to_string()}
                        onclick={choosing(cell.id, options, go)}>{ text.kinds(cell.kind) }</button>
                </th>
                <td><code translate="no">{ cell.bucket.clone() }</code></td>
                <td class="number">if cell.count > 0 { { cell.count } }</td>
                <td>{ if cell.is_new { text.new } else { "" } }</td>
            </tr>
        }
    });
    let columns = [text.number, text.kind, text.bucket, text.count, text.state];
    scrolling(text.title, "figures", &plain(&columns), rows)
}

fn pager(words: Words, view: &PagesView, options: &Options, go: &Callback<Options>) -> Html {
    let end = view.first + view.cells.len() as u64;
    let to = |pages_from: u64| Options { pages_from, ..options.clone() };
    let older = (view.first > 0).then(|| to(view.first.saturating_sub(PAGES)));
    let newer = (end < view.total).then(|| to(end));
    window(
        words,
        words.pages.window(view.first, end.saturating_sub(1), view.total),
        older,
        newer,
        go,
    )
}

fn entries(words: Words, from: Index, to: Index) -> String {
    match from == to {
        true => words.pages.entry(to),
        false => words.pages.entries(from, to),
    }
}

/// What would be left after a crash now.
fn verdict(words: Words, state: CrashState) -> Html {
    let text = &words.pages;
    let (class, told) = match state {
        CrashState::Safe => ("remark safe", text.safe.to_string()),
        CrashState::Behind { from, to } => {
            ("remark careful", text.behind(&entries(words, from, to)))
        }
        CrashState::Pages { txid, from, to } => {
            ("remark careful", text.writing_pages(txid, &entries(words, from, to)))
        }
        CrashState::Meta { txid } => ("remark careful", text.writing_meta(txid)),
        CrashState::Defrag { size: new } => ("remark careful", text.defrag(&size(new))),
        CrashState::Down { consistent } => ("remark", text.down(consistent + 1)),
    };
    html! { <p {class}>{ told }</p> }
}

fn batch(words: Words, view: &PagesView) -> Html {
    let text = &words.pages;
    let more = view.pending - view.batch.len().min(view.pending);
    html! {
        <>
            <h3>{ text.batch }</h3>
            if view.pending == 0 {
                <p class="remark">{ text.batch_empty }</p>
            } else {
                <p class="remark">{ text.batch_waits(view.pending) }</p>
                { rows(words, text.batch, &view.batch, None) }
                if more > 0 { <p class="remark">{ text.batch_more(more) }</p> }
            }
        </>
    }
}

/// The rows of a leaf page, or the links of a branch page.
fn rows(
    words: Words,
    name: &str,
    rows: &[Row],
    go: Option<(&Options, &Callback<Options>)>,
) -> Html {
    let text = &words.pages;
    let cells = rows.iter().map(|row| {
        html! {
            <tr>
                <td><code translate="no">{ row.bucket.clone() }</code></td>
                <th scope="row"><code translate="no">{ row.name.clone() }</code></th>
                <td>
                    if let Some(value) = &row.value {
                        <code translate="no">{ value.clone() }</code>
                    } else if let Some((page, (options, go))) = row.page.zip(go) {
                        <button class="link" onclick={choosing(page, options, go)}>
                            { text.leads_to(page) }
                        </button>
                    } else {
                        { text.deleted }
                    }
                </td>
            </tr>
        }
    });
    let columns = [text.bucket, text.row, text.value];
    scrolling(name, "figures", &plain(&columns), cells)
}

fn opened(words: Words, open: &OpenPage, options: &Options, go: &Callback<Options>) -> Html {
    let text = &words.pages;
    let name = label(words, &open.cell);
    let at = open.cell.id as usize * 4096;
    html! {
        <section class="opened" aria-label={name.clone()}>
            <h3>{ name.clone() }</h3>
            if open.rows.is_empty() {
                <p class="remark">{ text.nothing_on }</p>
            } else {
                { rows(words, &name, &open.rows, Some((options, go))) }
                if open.more > 0 { <p class="remark">{ text.more_rows(open.more) }</p> }
            }
            if !open.empty.is_empty() {
                <p class="remark">{ text.without_rows(&open.empty.join(words.inspect.comma)) }</p>
            }
            { hex::dump(text.bytes, at, &open.bytes, 0..0, "") }
        </section>
    }
}
