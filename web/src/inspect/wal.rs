//! The WAL panel. It shows a segment as a ribbon of records, drawn to scale, with a line at the end of what an fsync has made
//! durable. The records can also be shown as a list, or their entries as `etcd-dump-logs` prints them. A record opens with its
//! fields next to its bytes.

use super::{Answer, PanelProps, Seen, content, form, hex::OpenPanel, start, window};
use crate::{
    msg::{Keep, Msg},
    present::{
        frame::EntryState,
        inspect::Options,
        wal::{Record, RecordContent, RecordKind, SegmentView, WalView},
    },
    text::Words,
    ui::table::{plain, scrolling},
    ui::{icon, send, use_element},
};
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn answer(seen: &Seen) -> Answer {
    let volatile = seen.member.log.iter().filter(|entry| entry.state == EntryState::Volatile);
    match volatile.count() {
        0 => Answer::calm(seen.words.answers.nothing_to_lose),
        entries => Answer::urgent(seen.words.answers.would_lose(entries)),
    }
}

#[component]
pub(super) fn WalPanel(props: &PanelProps<WalView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let words = *words;
    let text = &words.wal;
    if view.total == 0 {
        return html! { <p class="empty">{ text.empty }</p> };
    }
    let older = view.segments.len().saturating_sub(SEGMENTS);
    html! {
        <>
            { head(props) }
            if view.segments.len() > 1 {
                <ul class="segments" aria-label={text.segments}>
                    { for view.segments[older..].iter().map(|segment| chip(props, segment)) }
                </ul>
            }
            <p class="file"><code translate="no">{ view.segment.file.clone() }</code>
                { size(words, view) }</p>
            if let Some(dump) = &view.dump {
                <pre class="dump scroll" tabindex="0" role="group" aria-label={text.dump}
                    translate="no">{ dump }</pre>
            } else if options.tables {
                { list(props) }
            } else {
                <Ribbon ..props.clone() />
                { legend(words) }
            }
            { records_window(words, view, options, go) }
            { verdict(words, view) }
            { view.start.as_ref().map(|begun| start::last(words, begun)) }
            if view.dump.is_some() {
                // no record is chosen there
            } else if let Some(open) = &view.open {
                <OpenPanel {words} record={Rc::new(open.clone())}
                    kind={view.records.get(open.number.wrapping_sub(view.first)).map(Record::kind)} />
            } else {
                <p class="remark">{ text.open_hint }</p>
            }
        </>
    }
}

fn size(words: Words, view: &WalView) -> String {
    let SegmentView { written, len, .. } = view.segment;
    match len > written {
        true => words.wal.size_open(written, len, view.total),
        false => words.wal.size(written, view.total),
    }
}

/// A button that chooses a segment.
fn chip(props: &PanelProps<WalView>, segment: &SegmentView) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let text = &words.wal;
    let is_newest = view.segments.last() == Some(segment);
    let next = Options {
        segment: (!is_newest).then_some(segment.seq),
        record: None,
        wal_to: None,
        ..options.clone()
    };
    let title = match segment.released {
        true => text.segment_released(&segment.file),
        false => text.segment_title(&segment.file, segment.written),
    };
    html! {
        <li><button class={classes!("quiet", segment.released.then_some("released"))} {title}
            aria-pressed={(*segment == view.segment).to_string()}
            onclick={send(go, next)}>
            { text.segment_short(segment.seq, segment.index.max(1)) }</button></li>
    }
}

/// How many segments can be chosen here, the newest ones. `wal n1` prints all of them.
const SEGMENTS: usize = 30;

/// The heading and the buttons for the form. The tool's name is the same in every language.
fn head(props: &PanelProps<WalView>) -> Html {
    let PanelProps { words, view, options, go, on, .. } = props;
    let (text, dumped) = (&words.wal, options.wal_dump);
    let next = Options { wal_dump: !dumped, ..options.clone() };
    let (press, member) = (send(go, next), view.member);
    html! {
        <div class="part-head">
            <h3>{ text.segment }</h3>
            if dumped {
                <button class="quiet" id="wal-copy" title={text.copy_title}
                    onclick={send(on, Msg::Keep(Keep::CopyWal(member)))}>
                    { text.copy }
                </button>
            } else {
                { form(*words, options, go) }
            }
            <button class="quiet" id="wal-dump" title={text.dump} aria-pressed={dumped.to_string()}
                onclick={press}><span translate="no">{ "etcd-dump-logs" }</span></button>
        </div>
    }
}

/// What would be lost in a crash now.
fn verdict(words: Words, view: &WalView) -> Html {
    let text = &words.wal;
    let lost = view.segment.written.saturating_sub(view.segment.durable);
    let (class, told) = match (lost, view.syncing) {
        (0, _) => ("remark safe", text.all_safe.to_string()),
        (_, true) => ("remark at-risk", text.syncing(lost)),
        (_, false) => ("remark careful", text.not_synced(lost)),
    };
    html! { <p {class}>{ told }</p> }
}

pub(super) fn kind_class(kind: RecordKind) -> &'static str {
    match kind {
        RecordKind::Metadata => "rec-metadata",
        RecordKind::Entry => "rec-entry",
        RecordKind::State => "rec-state",
        RecordKind::Crc => "rec-crc",
        RecordKind::Snapshot => "rec-snapshot",
        RecordKind::Damaged => "rec-damaged",
    }
}

fn short(words: Words, record: &Record) -> String {
    if let RecordContent::Entry { index, .. } = record.content {
        return words.wal.entry_short(index);
    }
    words.wal.kinds_short(record.kind()).to_string()
}

fn label(words: Words, view: &WalView, record: &Record) -> String {
    let text = &words.wal;
    let safe = record.offset + record.len <= view.segment.durable;
    let (kind, state) = (text.kinds(record.kind()), if safe { text.safe } else { text.lost });
    let content = content::record(words, &record.content);
    text.record(kind, record.offset, record.len, state, &content)
}

/// Opens a record and stays with its segment, even when the next segment begins.
fn opening(props: &PanelProps<WalView>, number: usize) -> Callback<MouseEvent> {
    let PanelProps { view, options, go, .. } = props;
    let segment = Some(view.segment.seq);
    send(go, Options { segment, record: Some(number), ..options.clone() })
}

/// The width in pixels, and whether it was shortened. Records are drawn to scale until one would fill the panel.
fn width(record: &Record) -> (u64, bool) {
    let pixels = record.len * 13 / 8;
    (pixels.clamp(24, RECORD_WIDTH_MAX), pixels > RECORD_WIDTH_MAX)
}

const RECORD_WIDTH_MAX: u64 = 220;

#[component]
fn Ribbon(props: &PanelProps<WalView>) -> Html {
    let PanelProps { words, view, options, .. } = props;
    let words = *words;
    // the newest records and the fsync line are at the right end
    let place = use_element((view.segment.written, options.wal_to), |place, _| {
        place.set_scroll_left(place.scroll_width());
    });
    let first_lost = view.first_lost();
    let line = || html! { <li class="fsync-line" aria-label={words.wal.line}></li> };
    let records = view.records.iter().enumerate().map(|(at, record)| {
        let lost = first_lost.is_some_and(|lost| at >= lost);
        html! {
            <>
                if first_lost == Some(at) { { line() } }
                <li>{ ribbon_record(props, at, record, lost) }</li>
            </>
        }
    });
    html! {
        <div class="scroll ribbon-scroll" ref={place}>
            <ol class="ribbon" aria-label={words.wal.segment}>
                { for records }
                if first_lost.is_none() { { line() } }
                if view.is_at_end() { { free_space(words, view) } }
            </ol>
        </div>
    }
}

/// What follows the last record: the zeros in this file, and the next file.
fn free_space(words: Words, view: &WalView) -> Html {
    let (text, bytes) = (&words.wal, view.segment.len - view.segment.written);
    let ahead = view.ahead.iter().map(|file| {
        html! { <li class="room ahead" title={text.ahead_title} translate="no">{ file }</li> }
    });
    html! {
        <>
            if bytes > 0 {
                <li class="room" title={text.room_title}>{ text.room(bytes) }</li>
            }
            { for ahead }
        </>
    }
}

fn ribbon_record(props: &PanelProps<WalView>, at: usize, record: &Record, lost: bool) -> Html {
    let PanelProps { words, view, options, .. } = props;
    let number = view.first + at;
    let (pixels, cut) = width(record);
    let class = classes!(
        "record",
        kind_class(record.kind()),
        lost.then_some("unsafe"),
        cut.then_some("shortened"),
    );
    let (short, text) = (short(*words, record), label(*words, view, record));
    // the visible text comes first, so that people who use voice control can say what they see
    let name = format!("{short}: {text}");
    let open = (options.record == Some(number)).to_string();
    html! {
        <button {class} style={format!("width:{pixels}px")} title={text}
            aria-label={name} aria-pressed={open}
            onclick={opening(props, number)}>{ short }</button>
    }
}

fn legend(words: Words) -> Html {
    use RecordKind::*;
    let items = [Crc, Metadata, Snapshot, State, Entry].into_iter().map(|kind| {
        html! {
            <li>
                <span class={classes!("rec-key", kind_class(kind))} aria-hidden="true"></span>
                { words.wal.kinds(kind) }
            </li>
        }
    });
    html! {
        <ul class="legend">
            { for items }
            <li><span class="line-key" aria-hidden="true"></span>{ words.wal.line }</li>
        </ul>
    }
}

fn list(props: &PanelProps<WalView>) -> Html {
    let PanelProps { words, view, options, .. } = props;
    let words = *words;
    let text = &words.wal;
    let rows = view.records.iter().enumerate().rev().map(|(at, record)| {
        let number = view.first + at;
        let safe = record.offset + record.len <= view.segment.durable;
        let open = options.record == Some(number);
        html! {
            <tr class={classes!(open.then_some("chosen"), (!safe).then_some("unsafe"))}>
                <td class="number">{ record.offset }</td>
                <th scope="row">
                    <button class="link" aria-pressed={open.to_string()}
                        onclick={opening(props, number)}>
                        <span class={classes!("rec-key", kind_class(record.kind()))}
                            aria-hidden="true"></span>
                        { text.kinds(record.kind()) }
                    </button>
                </th>
                <td>{ content::record_code(words, &record.content) }</td>
                <td class="number" translate="no">
                    { if record.crc_ok() { icon::tick() } else { icon::cross() } }{ format!("{:08x}", record.crc) }
                </td>
                <td>{ if safe { text.safe } else { text.lost } }</td>
            </tr>
        }
    });
    let names = [text.offset, text.kind, text.content, text.crc, text.on_crash];
    scrolling(text.segment, "figures", &plain(&names), rows)
}

fn records_window(words: Words, view: &WalView, options: &Options, go: &Callback<Options>) -> Html {
    let length = view.records.len();
    let to = view.first + length;
    let label = words.wal.window(view.first, to.saturating_sub(1), view.total);
    let older =
        (view.first > 0).then(|| Options { wal_to: Some(view.first - 1), ..options.clone() });
    let newer = (to < view.total).then(|| {
        let next = to - 1 + length;
        Options { wal_to: (next + 1 < view.total).then_some(next), ..options.clone() }
    });
    window(words, label, older, newer, go)
}
