//! The database file as one bar, for a lesson about the quota. The scale only depends on the quota,
//! so the bar is seen to grow, to empty and to shrink.
//!
//! ```text
//! The file 128.0 KiB                      NOSPACE
//!                     quota 100.0 KiB
//! ███▒▒▒▒▒▒▒▒▒░░░░░░░░░░░░│░░░░░░
//!                         │ puts are refused
//! ```

use super::file;
use crate::views::pictures::inside::closeup::{CloseUp, CloseUpBuilder, Source};
use figures::{
    read::entry::short_names::ShortNames,
    scene::{Anchor, Em, Hue, Layer, Rect, Shape, Style, Text, Theme, Tone},
    text::size,
};
use model::present::pictures::closeup::pages::{Database, PageUse};

/// A lesson can fill a file up to this many bytes. Beside a larger quota, its file would be a sliver.
const MAX_QUOTA: u64 = 4 << 20;
/// The scale ends at this many quotas, because the last batches take a file beyond its quota.
const QUOTAS: u64 = 2;
const BAR_HEIGHT: Em = Em(4.2);
const TYPE_SIZE: i32 = 18;
const NARROW_TYPE_SIZE: i32 = 14;

pub(super) fn is_in_reach(quota: u64) -> bool {
    quota <= MAX_QUOTA
}

pub(super) fn draw(source: &Source, db: &Database, quota: u64) -> CloseUp {
    let type_size = if source.is_narrow() { NARROW_TYPE_SIZE } else { TYPE_SIZE };
    let theme = source.theme.with_type_size(type_size);
    let (source, names) = (&Source { theme, ..*source }, ShortNames::default());
    let (mut out, text) = (CloseUpBuilder::new(source, &names), &source.words.closeup);

    let body = out.ground("main", out.stage);
    let (line, space) = ((theme.chip_pitch(), 0), (0, 1));
    let [_, mut title, above, bar, below, _, legend, _] = body.bands([
        space,
        line,
        line,
        (theme.px(BAR_HEIGHT), 0),
        line,
        space,
        (3 * theme.chip_pitch(), 0),
        space,
    ]);
    file::alarm(&mut out, &mut title);
    let name = Text::words(text.file) + Text::literal(size(db.size)).bold();
    out.add(out.label("file size", [name], title, Anchor::Start));

    let whole = (QUOTAS * quota).max(db.size);
    let x = |bytes: u64| bar.left + (bar.width() as u64 * bytes / whole) as i32;
    limit(&mut out, quota, Rect { left: x(quota), ..bar.union(below) }, above);
    let mut end = 0;
    for (at, (usage, bytes, style)) in parts(db).into_iter().enumerate() {
        let rect = Rect { left: x(end), right: x(end + bytes), ..bar };
        end += bytes;
        out.add(
            out.shape(Layer::Elements, format!("{usage:?}"), rect, Shape::Box(0), style)
                .hue(hue(usage)),
        );
        explain(&mut out, (usage, bytes, style), legend.row(at, 3));
    }
    let rect = Rect { right: x(db.size), ..bar };
    out.add(out.shape(Layer::Badges, "file", rect, Shape::Box(0), Style::Line).hue(Hue::Ink));

    let answer = if db.size > quota {
        text.over_quota(&size(db.size))
    } else {
        text.in_use(&size(db.in_use), &size(db.size))
    };
    out.finish(answer, source.words.pages.quota_hint)
}

/// Returns the file's bytes by their use. etcd counts the replaced pages as in use until its next commit.
fn parts(db: &Database) -> [(PageUse, u64, Style); 3] {
    let pages = db.pages.len();
    let replaced = (0..pages).filter(|page| db.use_of(*page) == PageUse::Replaced).count();
    let replaced = (db.size * replaced as u64 / pages as u64).min(db.in_use);
    [
        (PageUse::Kept, db.in_use - replaced, Style::Solid),
        (PageUse::Replaced, replaced, Style::Tinted),
        (PageUse::Free, db.size - db.in_use, Style::Outlined),
    ]
}

fn hue(usage: PageUse) -> Hue {
    if usage == PageUse::Free { Hue::Grey } else { Hue::You }
}

/// Draws the quota as a line, and the `zone` beyond it.
fn limit(out: &mut CloseUpBuilder, quota: u64, zone: Rect, above: Rect) {
    let (theme, words) = (out.theme, out.words);
    out.add(out.shape(Layer::Lines, "beyond", zone, Shape::Box(0), Style::Veil).hue(Hue::Alarm));
    let rule = Rect::around(zone.left, zone.center_y(), theme.gap, zone.height());
    out.add(out.shape(Layer::Losses, "quota", rule, Shape::Box(0), Style::Solid).hue(Hue::Alarm));

    let name = Text::words(words.pages.quota) + Text::literal(size(quota)).bold();
    let place = Rect::around(zone.left, above.center_y(), theme.width(&name), above.height());
    let name = name.tone(Tone::Alarm);
    out.add(theme.label(out.id(Layer::Elements, "quota size"), &name, place, Anchor::Middle));
    let note = Text::words(words.closeup.beyond_quota).tone(Tone::Alarm);
    let line = Rect { top: zone.bottom - theme.chip_pitch(), ..zone };
    out.add(out.label("refused", [note], line, Anchor::Middle));
}

/// Draws a line of the legend.
fn explain(out: &mut CloseUpBuilder, (usage, bytes, style): (PageUse, u64, Style), mut line: Rect) {
    let (Theme { line_height, padding, .. }, text) = (out.theme, &out.words.closeup);
    let sample = line.take_left(line_height).with_height(line_height);
    line.take_left(padding);
    let name = format!("{usage:?} sample");
    out.add(out.shape(Layer::Elements, name, sample, Shape::Box(0), style).hue(hue(usage)));
    let wordings = [text.page_use_long(usage), text.page_use(usage)]
        .map(|it| Text::literal(size(bytes)).bold() + Text::words(it));
    out.add(out.label(format!("{usage:?} size"), wordings, line, Anchor::Start));
}
