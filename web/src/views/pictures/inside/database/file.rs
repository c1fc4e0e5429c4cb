//! The database file as a row of pages, with its sizes.

use crate::views::pictures::inside::closeup::CloseUpBuilder;
use account::{cluster, steps::StepKind};
use engine::etcd::{
    backend::Bucket,
    bolt::{PageKind, PageView},
    server::Request,
};
use figures::{
    options::Choice,
    scene::{Anchor, Beat, CubicBezier, Element, Em, Hue, Layer, Rect, Shape, Style, Text, Tone},
    text::size,
    widgets::blue_if,
};
use model::{
    present::pictures::closeup::pages::{CrashState, Database, PageUse},
    stable_sort::Order,
};
use std::cmp::Reverse;

const PAGE_WIDTH: Em = Em(6.0);
/// A quota that is more than this many times the file's size isn't worth a word.
const FAR_QUOTA: u64 = 8;

pub(super) fn is_near(db: &Database, quota: u64) -> bool {
    quota / FAR_QUOTA <= db.size
}

pub(super) fn draw(out: &mut CloseUpBuilder, db: &Database, quota: Option<u64>, frame: Rect) {
    let theme = out.theme;
    let [mut title, strip, captions] = frame.bands([
        (theme.chip_height, 3),
        (theme.line_height + theme.gap, 3),
        (theme.line_height, 1),
    ]);
    if !out.source.is_narrow() {
        let count = out.words.pages.pages(db.pages.len() as u64);
        out.heading("file", title.take_left(title.width() / 4), out.words.closeup.file, &count, "");
    }
    sizes(out, db, quota, title);
    pages(out, db, scaled(out, db, db.size, strip), captions, false);
}

/// Draws the file by itself, for a compaction or a defragmentation.
pub(super) fn enlarged(out: &mut CloseUpBuilder, db: &Database, quota: Option<u64>) {
    let (theme, words, text) = (out.theme, out.words, &out.words.closeup);
    let mut body = out.main_sheet(
        out.stage,
        text.file,
        &words.pages.pages(db.pages.len() as u64),
        words.inside.disk,
    );
    let link = body.take_bottom(theme.button_height);
    out.link(
        &format!("‹ {}", text.b_tree),
        link,
        Anchor::Start,
        Choice { key: Some(Bucket::Key.name().into()), ..Choice::default() },
    );
    let (line, gap) = ((theme.axis_height(), 0), (0, 1));
    let [_, title, strip, captions, _, below, _] = body.bands([
        gap,
        (theme.tile_height, 0),
        (theme.request_height, 1),
        line,
        gap,
        (theme.request_height, 0),
        gap,
    ]);
    sizes(out, db, quota, title);
    let file = scaled(out, db, db.size, strip);
    pages(out, db, file, captions, true);

    let old_size = old_size(out, db);
    let sentence = if let CrashState::Defrag { size: new } = db.state {
        let rows = out
            .source
            .machine
            .server
            .as_ref()
            .map_or(0, |it| it.store().backend().count(Bucket::Key));
        let lines = [
            Text::words(text.new_file).bold() + Text::literal(size(new)),
            Text::words(text.gets_rows(rows)),
        ];
        let copy = out.tile("", &lines, Style::Dashed, scaled(out, db, new, below));
        let source = file.column(db.pages.iter().position(has_rows).unwrap_or(0), db.pages.len());
        let arrow = CubicBezier::vertical(
            captions.with_x_of(source).center_bottom(),
            copy.rect.expand(theme.gap).center_top(),
        );
        out.add(out.line("copying", Shape::Arrow(arrow), Style::Line).hue(Hue::You));
        return out.add(Element { id: out.id(Layer::Frames, "new file"), ..copy }.hue(Hue::You));
    } else if old_size > db.size {
        let shape = Shape::Box(theme.padding);
        let place = file.expand(theme.gap);
        out.add(out.shape(Layer::Frames, "new file", place, shape, Style::Line).hue(Hue::You));
        let freed = Rect { left: file.right + theme.padding, ..scaled(out, db, old_size, strip) };
        let words = Text::words(text.given_back(&size(old_size - db.size))).bold().tone(Tone::Hue);
        let tile = out.tile("given back", &[words], Style::Veil, freed);
        out.add(tile.hue(Hue::You).beat(Beat::Store));
        text.file_replaced
    } else if matches!(out.source.focus.request, Some(Request::Compact(_))) {
        if out.source.focus.is_pending { text.compaction_removes } else { text.compaction_frees }
    } else {
        text.defrag_copies
    };
    out.paragraph("what happens", sentence, below);
}

/// Returns the file's size from before the last action, if that was a defragmentation.
fn old_size(out: &CloseUpBuilder, db: &Database) -> u64 {
    let own = out.source.focus.steps.iter().filter(|step| step.member == out.source.machine.id);
    own.filter_map(|it| {
        if let StepKind::Defragmented { old_size, .. } = it.kind { Some(old_size) } else { None }
    })
    .fold(db.size, u64::max)
}

/// Returns the place of a file. A defragmentation keeps the old scale, so that the file is seen to shrink.
fn scaled(out: &CloseUpBuilder, db: &Database, bytes: u64, mut line: Rect) -> Rect {
    let whole = old_size(out, db).max(bytes);
    let pages = db.pages.len() as u64 * whole / db.size;
    let width = (line.width() as u64).min(out.theme.px(PAGE_WIDTH) as u64 * pages);
    line.take_left((width * bytes / whole) as i32)
}

/// Draws the cluster's alarm if there's one, and takes its room from the end of a line.
pub(super) fn alarm(out: &mut CloseUpBuilder, title: &mut Rect) {
    if let Some(alarm) =
        cluster::frame(out.source.timeline).members.iter().find_map(|member| member.alarm)
    {
        let pill =
            out.pill("alarm", Text::literal(alarm.name()), Style::Solid, title.right, *title);
        title.right = pill.rect.left - out.theme.margin;
        out.add(pill.hue(Hue::Alarm));
    }
}

fn sizes(out: &mut CloseUpBuilder, db: &Database, quota: Option<u64>, mut title: Rect) {
    let (theme, words) = (out.theme, out.words);
    alarm(out, &mut title);
    let sizes = [
        (words.pages.file, Some(db.size)),
        (words.pages.in_use, Some(db.in_use)),
        (words.pages.quota, quota.filter(|it| is_near(db, *it))),
    ];
    let mut line = title;
    for (name, bytes) in sizes {
        let Some(bytes) = bytes else { continue };
        let wordings = [Text::note(name) + Text::literal(size(bytes)).bold()];
        let label = out.label(format!("size {name}"), wordings, line, Anchor::Start);
        line.left = label.rect.right + theme.line_height;
        out.add(label);
    }
}

/// If there are many pages, neighbours share a box, which shows the most telling one.
fn pages(out: &mut CloseUpBuilder, db: &Database, strip: Rect, captions: Rect, is_large: bool) {
    let total = db.pages.len();
    // By itself, the file is about what's needed, and not about the last commit. Replaced pages
    // aren't drawn as free, because etcd still counts them as in use.
    let use_of = |page| match db.use_of(page) {
        PageUse::Written if is_large => PageUse::Kept,
        usage @ (PageUse::Written
        | PageUse::Meta
        | PageUse::Kept
        | PageUse::Replaced
        | PageUse::Free) => usage,
    };
    let each = total.div_ceil((strip.width() / out.theme.margin).max(1) as usize).max(1);
    let boxes = (0..total)
        .step_by(each)
        .filter_map(|first| (first..total.min(first + each)).map(use_of).min());
    let boxes = Vec::from_iter(boxes.enumerate());
    for &(at, usage) in &boxes {
        let is_new_meta =
            !is_large && each == 1 && db.metas.iter().any(|it| it.page == at && it.txid == db.txid);
        let (style, tone) = match usage {
            PageUse::Meta if is_new_meta => (Style::Outlined, Tone::Hue),
            PageUse::Kept
                if is_large && each == 1 && is_compacting(out) && has_rows(&db.pages[at]) =>
            {
                (Style::Wash, Tone::Hue)
            }
            PageUse::Meta if !is_large => (Style::Folded, Tone::Muted),
            PageUse::Written => (Style::Outlined, Tone::Hue),
            PageUse::Meta | PageUse::Kept => (Style::Band, Tone::Ink),
            PageUse::Replaced => (Style::Folded, Tone::Muted),
            PageUse::Free => (Style::Hollow, Tone::Muted),
        };
        let mut number = Vec::from_iter((each == 1).then(|| Text::literal(at).tone(tone)));
        if is_large && each == 1 {
            number.push(content(out, &db.pages[at]).tone(tone));
        }
        let place = strip.column(at, boxes.len());
        let name = format!("file page {at}");
        let tile = out.tile(name, &number, style, place);
        out.add(
            tile.hue(if style == Style::Wash {
                Hue::Alarm
            } else {
                blue_if(style == Style::Outlined)
            })
            .changes(if is_large { Beat::Store } else { Beat::Room }),
        );
    }

    name_uses(out, &boxes, strip, captions);
}

/// Names each use once, below its longest run. A new page is always named.
fn name_uses(out: &mut CloseUpBuilder, boxes: &[(usize, PageUse)], strip: Rect, captions: Rect) {
    let mut runs = Vec::from_iter(boxes.chunk_by(|one, next| one.1 == next.1));
    runs.order_by_key(|run| (run[0].1, Reverse(run.len())));
    runs.dedup_by(|run, longer| run[0].1 == longer[0].1 && run[0].1 != PageUse::Written);
    for run in runs {
        let (usage, span) = (
            run[0].1,
            strip
                .column(run[0].0, boxes.len())
                .union(strip.column(run[run.len() - 1].0, boxes.len())),
        );
        let (text, tone) =
            (&out.words.closeup, if usage == PageUse::Written { Tone::Hue } else { Tone::Muted });
        let wordings =
            [text.page_use_long(usage), text.page_use(usage)].map(|it| Text::words(it).tone(tone));
        let name = format!("{usage:?} from {}", run[0].0);
        out.add(out.label(name, wordings, captions.with_x_of(span), Anchor::Middle).hue(Hue::You));
    }
}

fn has_rows(page: &PageView) -> bool {
    page.kind == PageKind::Leaf && *page.bucket == *Bucket::Key.name().as_bytes()
}

fn is_compacting(out: &CloseUpBuilder) -> bool {
    out.source
        .machine
        .server
        .as_ref()
        .is_some_and(|it| out.source.focus.coming_compaction(it.store()).is_some())
}

fn content(out: &CloseUpBuilder, page: &PageView) -> Text {
    if has_rows(page) {
        Text::words(out.words.inside.rows(page.count as usize)).bold()
    } else if page.kind == PageKind::Pending {
        Text::words(out.words.closeup.freed)
    } else {
        Text::words(out.words.pages.kinds(page.kind))
    }
}
