//! The page that lists the buckets, and below it the last rows of one bucket.

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    options::Choice,
    read::{
        closeup::pages::{Database, Row},
        disks::Disks,
    },
    scene::{Anchor, Em, Hue, Layer, Rect, Shape, Style, Text, Tone},
    widgets::Floors,
};
use engine::lab::lesson::CloseUpLayer;

const HEIGHT: Em = Em(21.0);
const ROW_WIDTH: Em = Em(14.0);
const MAX_ROWS: usize = 16;

pub(super) fn draw(source: &PartSource, db: &Database, disks: &mut Disks) -> CloseUp {
    let source = &source.sized(HEIGHT);
    let (theme, text) = (source.theme, &source.words.closeup);
    let leaf = db.levels[1..].last().map_or(&[][..], |level| &level.rows);
    let rows = &leaf[leaf.len().saturating_sub(MAX_ROWS)..];
    let names = source
        .rows(3, (&[], &[]), disks)
        .short_names_with(rows.iter().flat_map(|it| &it.label), []);
    let mut out = CloseUpBuilder::new(source, &names, HEIGHT);
    let disk = out.stage;
    Floors { memory: None, disk, is_running: true, corner: Anchor::End }
        .draw(&out.painter, &mut out.result.scene);

    let mut body = disk.expand(-theme.padding);
    let chosen = list(&mut out, db, &mut body);
    body.take_top(theme.chip_height);
    out.funnel("bucket", chosen, body, Hue::You);
    out.add(out.shape(Layer::Frames, "leaf", body, Shape::Box(theme.padding), Style::Card));

    body = body.shrink_x(theme.padding);
    let page = db
        .levels
        .last()
        .and_then(|level| level.page)
        .map_or(text.inline.into(), |it| text.page(it));
    let title = format!("{page} · {}", source.words.inside.rows(leaf.len()));
    out.note("rows", title, body.take_top(theme.chip_pitch()), Anchor::Start);
    let (across, pitch) =
        ((body.width() / theme.px(ROW_WIDTH)).max(1) as usize, theme.button_height + theme.gap);
    let room = across * (body.height() / pitch).max(0) as usize;
    for (line, chunk) in rows[rows.len().saturating_sub(room)..].chunks(across).enumerate() {
        let frame = body.take_top(pitch).take_top(theme.button_height);
        for (at, it) in chunk.iter().enumerate() {
            let cell = frame.column(at, across);
            out.add(out.tile(
                format!("row {line} {at}"),
                &[words(&out, it, cell)],
                Style::Band,
                cell,
            ));
        }
    }
    super::links(&mut out, CloseUpLayer::Buckets);
    out.result
}

/// Draws the buckets on their page, which takes its room from the top of a frame. Returns the place of the chosen one.
fn list(out: &mut CloseUpBuilder, db: &Database, frame: &mut Rect) -> Rect {
    let (theme, root, top) = (out.theme, &db.levels[0], frame.top);
    let pitch = theme.button_height + theme.gap;
    frame.take_top(theme.gap);
    let mut line = frame.take_top(pitch).shrink_x(theme.padding);
    line.left =
        out.note("buckets", out.words.closeup.buckets, line, Anchor::Start).right + theme.padding;

    let mut chosen = line;
    for (at, bucket) in root.rows.iter().enumerate() {
        let name = Text::literal(&bucket.bucket);
        let width = (theme.width(&name) + theme.margin).min(frame.width() - 2 * theme.padding);
        if width > line.width() {
            if frame.height() < 4 * pitch {
                break;
            }
            line = frame.take_top(pitch).shrink_x(theme.padding);
        }
        let (place, is_chosen) =
            (line.take_left(width).with_height(theme.button_height), root.chosen == Some(at));
        let tile = out.tile(
            format!("bucket {at}"),
            &[name],
            if is_chosen { Style::Solid } else { Style::Band },
            place,
        );
        let to = Choice {
            key: Some(bucket.bucket.as_bytes().into()),
            layer: CloseUpLayer::Buckets,
            ..Choice::default()
        };
        out.choice(tile.hue(Hue::You), &bucket.bucket, to);
        chosen = if is_chosen { place } else { chosen };
    }
    frame.take_top(theme.gap);
    let page = Rect { top, bottom: frame.top, ..*frame };
    out.add(out.shape(Layer::Frames, "buckets", page, Shape::Box(theme.padding), Style::Card));
    page.with_x_of(chosen)
}

fn words(out: &CloseUpBuilder, row: &Row, cell: Rect) -> Text {
    let contents = match &row.label {
        Some(label) => out.painter.label_wordings(label),
        None => vec![Text::literal(row.value.as_deref().unwrap_or("×"))],
    };
    let name = Text::literal(&row.name).tone(Tone::Muted);
    let wordings = contents.into_iter().map(|it| name.clone() + it);
    out.fit(wordings.chain([name.clone(), Text::literal("…")]), cell)
}
