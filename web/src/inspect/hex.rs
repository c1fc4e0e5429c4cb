//! An opened record: its fields on one side, its bytes on the other. Choosing a field marks its bytes.

use super::{content, wal::kind_class};
use crate::{
    present::wal::{FieldValue, OpenRecord, RecordKind},
    text::Words,
    ui::set,
};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct OpenProps {
    pub words: Words,
    pub record: Rc<OpenRecord>,
    pub kind: Option<RecordKind>,
}

/// Bytes per row of the dump.
const ROW: usize = 8;
/// How many bytes of a long record are shown.
const BYTES_MAX: usize = 512;

#[component]
pub(super) fn OpenPanel(props: &OpenProps) -> Html {
    let OpenProps { words, record, kind } = props;
    let text = &words.wal;
    let chosen = use_state(|| 0_usize);
    let field = record.fields.get(*chosen).or(record.fields.first());
    let marked = field.map_or(0..0, |field| field.bytes.clone());
    let shown = &record.bytes[..record.bytes.len().min(BYTES_MAX)];
    let more = match record.bytes.len() - shown.len() {
        0 => String::new(),
        more => text.more_bytes(more),
    };
    let title = text.opened(record.number, record.offset, record.bytes.len());
    let [before, after] = [record.crc_before, record.crc].map(|crc| format!("{crc:08x}"));
    let chain = if before == after { text.chain_kept(&after) } else { text.chain(&before, &after) };
    html! {
        <section class={classes!("opened", kind.map(kind_class))} aria-label={title.clone()}>
            <h3>{ title }</h3>
            <div class="side-by-side">
                { fields(*words, record, field.map(|f| &f.bytes), &chosen) }
                { dump(text.bytes, record.offset as usize, shown, marked, &more) }
            </div>
            <p class="remark chain">{ chain }</p>
        </section>
    }
}

fn fields(
    words: Words,
    record: &OpenRecord,
    marked: Option<&std::ops::Range<usize>>,
    chosen: &UseStateHandle<usize>,
) -> Html {
    let rows = record.fields.iter().enumerate().map(|(at, field)| {
        let pressed = (marked == Some(&field.bytes) && **chosen == at).to_string();
        html! {
            <li>
                <button class="field" style={format!("--depth:{}", field.depth)}
                    aria-pressed={pressed} onclick={set(chosen, at)}
                    onmouseenter={set(chosen, at)} onfocus={set(chosen, at)}>
                    <span translate="no">{ field.name }</span>{ value(words, &field.value) }
                </button>
            </li>
        }
    });
    html! { <ul class="fields" aria-label={words.wal.fields}>{ for rows }</ul> }
}

fn value(words: Words, value: &FieldValue) -> Html {
    match value {
        FieldValue::Plain(value) => html! { <code translate="no">{ value }</code> },
        FieldValue::Bytes(count) => html! { <code>{ words.wal.byte_count(*count) }</code> },
        FieldValue::Entry(content) => content::entry_code(words, content),
    }
}

/// Bytes as a hex dump. `offset` is where they begin in the file, `marked` is highlighted, and `more` says what isn't shown.
pub(super) fn dump(
    label: &str,
    offset: usize,
    bytes: &[u8],
    marked: std::ops::Range<usize>,
    more: &str,
) -> Html {
    let rows = bytes.chunks(ROW).enumerate().map(|(row, bytes)| {
        let start = row * ROW;
        let cells = bytes.iter().enumerate().map(|(at, byte)| {
            let class = marked.contains(&(start + at)).then_some("marked");
            html! { <span class={classes!("byte", class)}>{ format!("{byte:02x}") }</span> }
        });
        let letters: String = bytes.iter().map(|b| letter(*b)).collect();
        html! {
            <div class="hex-row" translate="no">
                <span class="address">{ format!("{:04x}", offset + start) }</span>
                <span class="bytes">{ for cells }</span>
                <span class="letters">{ letters }</span>
            </div>
        }
    });
    html! {
        <div class="hex scroll" tabindex="0" role="group" aria-label={label.to_string()}>
            { for rows }
            if !more.is_empty() { <div class="remark">{ more.to_string() }</div> }
        </div>
    }
}

fn letter(byte: u8) -> char {
    if byte.is_ascii_graphic() || byte == b' ' { char::from(byte) } else { '·' }
}
