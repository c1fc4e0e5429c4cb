//! One record of the WAL as bytes, with the name and the value of each field below them.

use crate::{
    layouts::closeup::CloseUpBuilder,
    read::closeup::records::{Field, FieldValue, OpenRecord, Record, RecordContent},
    scene::{Anchor, Beat, Em, Hue, Layer, Rect, Style, Text, Theme, Tone},
};
use account::survey::recent_acts;
use engine::sim::{Action, DiskFile};

/// If the line is too short, these are left out, one after the other. The table has all.
const MINOR_FIELDS: [&str; 8] =
    ["data", "entry type", "padding", "type", "length", "term", "vote", "index"];
/// A longer field shows its first and its last bytes.
const WHOLE_BYTES: usize = 6;
const VALUE_WIDTH: Em = Em(13.0);
/// A byte is two digits and a space.
const BYTE_WIDTH: Em = Em(1.8);

pub(super) fn draw(out: &mut CloseUpBuilder, record: &Record, open: &OpenRecord, frame: Rect) {
    let theme = out.theme;
    let [mut line, names, values] =
        frame.bands([(theme.button_height, 2), (theme.chip_height, 1), (theme.line_height, 0)]);
    if let RecordContent::Damaged(error) = &record.content {
        damaged_bytes(out, open, line);
        let wordings = [error.as_str(), error.split(": expected").next().unwrap_or_default()]
            .map(|it| Text::literal(it).bold().tone(Tone::Alarm));
        out.note("damage means", out.words.closeup.not_as_written, names, Anchor::Middle);
        // etcd only finds that when it starts
        if out.source.machine.died.is_some() {
            out.add(out.label("damage", wordings, values, Anchor::Middle).beat(Beat::Answer));
        }
        return;
    }

    let fields = open.fields.iter().filter(|field| field.depth < 2 && !field.bytes.is_empty());
    let mut fields = Vec::from_iter(fields.map(|field| {
        let value = value(out, record, field);
        let bytes = if field.bytes.len() <= WHOLE_BYTES
            && !out.source.is_narrow()
            && field.name != "padding"
        {
            field.bytes.len()
        } else {
            WHOLE_BYTES / 2
        };
        let width = (bytes as i32 * theme.px(BYTE_WIDTH))
            .max(theme.width(&value))
            .max(theme.width(&Text::literal(field.name)));
        let is_request = matches!(field.value, FieldValue::Entry(_)) && !out.source.is_narrow();
        (field, value, theme.margin + if is_request { theme.px(VALUE_WIDTH) } else { width })
    }));
    let needed =
        |fields: &[(&Field, Text, i32)]| fields.iter().map(|(.., width)| width).sum::<i32>();
    for minor in MINOR_FIELDS {
        if needed(&fields) > frame.width() {
            fields.retain(|(field, ..)| field.name != minor);
        }
    }

    let needed = needed(&fields);
    for (field, value, width) in fields {
        let (cell, name) = (line.take_left(width * frame.width() / needed), field.name);
        let (style, hue, tone) = look(record, name);
        let bytes = [hex(&theme, &open.bytes[field.bytes.clone()], cell.width())];
        out.add(
            theme
                .tile(
                    out.id(Layer::Elements, format!("bytes of {name}")),
                    &bytes,
                    style,
                    cell.shrink_x(theme.stroke),
                )
                .hue(hue),
        );
        let wordings = [Text::literal(name).tone(Tone::Muted)];
        let own_name = format!("field {name}");
        out.add(out.label(own_name, wordings, names.with_x_of(cell), Anchor::Middle));

        let name = format!("value of {name}");
        let place = values.with_x_of(cell);
        out.add(out.label(name, [value.tone(tone)], place, Anchor::Middle).hue(hue));
    }
}

/// What only frames the content stays in the background.
fn look(record: &Record, field: &str) -> (Style, Hue, Tone) {
    match (&record.content, field) {
        (RecordContent::Entry { term, .. }, "term" | "index" | "entry data") => {
            (Style::Tinted, Hue::Term(*term), Tone::Ink)
        }
        (_, "length" | "type" | "data" | "entry type" | "padding") => {
            (Style::Idle, Hue::Ink, Tone::Muted)
        }
        _ => (Style::Card, Hue::Ink, Tone::Ink),
    }
}

/// Draws the bytes of a damaged record. If you've flipped a bit in it, that byte stands out.
fn damaged_bytes(out: &mut CloseUpBuilder, open: &OpenRecord, mut line: Rect) {
    let (theme, source) = (out.theme, out.source);
    let mut flips = recent_acts(source.timeline).filter_map(|act| {
        let Action::Flip { member, file: DiskFile::Wal, offset } = act.action else { return None };
        (member == source.machine.id).then_some(offset.checked_sub(open.offset)? as usize)
    });
    let mut rest = &open.bytes[..];
    if let Some(at) = flips.next()
        && let Some(byte) = open.bytes.get(at)
        && source.choice.of.is_none()
    {
        let (before, flipped) =
            (line.take_left(line.width() / 3), line.take_left(line.width() / 2));
        let lines = [hex(&theme, &rest[..at], before.width())];
        out.add(out.tile("before flip", &lines, Style::Idle, before));
        let change = Text::mono(format!("{:02x} → {byte:02x}", byte ^ 1));
        let text = out
            .fit([Text::words(out.words.closeup.flipped).bold() + change.clone(), change], flipped);
        out.add(out.tile("flip", &[text], Style::Solid, flipped).hue(Hue::Alarm));
        rest = &rest[at + 1..];
    }
    out.add(out.tile("bytes", &[hex(&theme, rest, line.width())], Style::Idle, line));
}

fn value(out: &CloseUpBuilder, record: &Record, field: &Field) -> Text {
    let mut wordings = match &field.value {
        FieldValue::Entry(_) => {
            record.label().map_or(Vec::new(), |it| out.painter.label_wordings(it))
        }
        FieldValue::Plain(value) => vec![Text::literal(value)],
        FieldValue::Bytes(count) => vec![Text::literal(format!("{count} B"))],
    };
    wordings.push(Text::literal("…"));
    let is_minor = look(record, field.name).0 == Style::Idle;
    out.theme.fit(
        wordings.into_iter().map(|it| if is_minor { it } else { it.bold() }),
        out.theme.px(VALUE_WIDTH),
    )
}

/// Returns as many bytes from both ends as fit.
fn hex(theme: &Theme, bytes: &[u8], width: i32) -> Text {
    let digits =
        |bytes: &[u8]| Vec::from_iter(bytes.iter().map(|byte| format!("{byte:02x}"))).join(" ");
    let room = ((width - theme.padding) / theme.px(BYTE_WIDTH)).max(1) as usize;
    if bytes.len() <= room {
        return Text::mono(digits(bytes));
    }
    Text::mono(format!(
        "{} … {}",
        digits(&bytes[..room / 2]),
        digits(&bytes[bytes.len() - (room - 1) / 2..])
    ))
}
