//! The database file as pages, beside its quota. The scale depends on the quota or on the file's old
//! size, so the file is seen to grow, to empty and to shrink.
//!
//! ```text
//!  The file 128.0 KiB       quota 100.0 KiB            NOSPACE
//!  │ ▮▮▮▮▯▯▯▯▯▯┆┆┆┆┆┆┆┆┆┆┆┆┃┆┆┆┆ │
//!                           ┃ puts are refused
//! ```

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    read::{
        closeup::pages::{CrashState, Database, PageUse},
        entry::short_names::ShortNames,
    },
    scene::{Anchor, Beat, Em, Hue, Layer, Point, Rect, Shape, Style, Text, Tone},
    text::size,
    widgets::{File, FileState, Floors},
};
use account::steps::StepKind;
use engine::lab::lesson::CloseUpLayer;

const HEIGHT: Em = Em(19.0);
/// A lesson can fill a file up to this many bytes. Beside a larger quota, its file would be a sliver.
const MAX_QUOTA: u64 = 4 << 20;
/// The scale ends at this many quotas, because the last batches take a file beyond its quota.
const QUOTAS: u64 = 2;
const MAX_PAGE_WIDTH: Em = Em(3.6);
const USES: [PageUse; 3] = [PageUse::Kept, PageUse::Replaced, PageUse::Free];

pub(super) fn is_in_reach(quota: u64) -> bool {
    quota <= MAX_QUOTA
}

pub(super) fn draw(source: &PartSource, db: &Database, quota: Option<u64>) -> CloseUp {
    let (source, names) = (&source.sized(HEIGHT), ShortNames::default());
    let (mut out, theme, text) =
        (CloseUpBuilder::new(source, &names, HEIGHT), source.theme, &source.words.closeup);
    let disk = out.stage;
    Floors { memory: None, disk, is_running: true, corner: Anchor::End }
        .draw(&out.painter, &mut out.result.scene);
    let line = (theme.chip_pitch(), 0);
    let [mut title, above, bar, below, _, legend] = disk.expand(-theme.margin).bands([
        line,
        line,
        (theme.request_height, 2),
        line,
        (theme.gap, 1),
        (3 * theme.chip_height, 0),
    ]);

    if let Some(alarm) = source.read.frame.members.iter().find_map(|member| member.alarm) {
        let pill = out.pill("alarm", Text::literal(alarm.name()), Style::Solid, title.right, title);
        title.right = pill.rect.left;
        out.add(pill.hue(Hue::Alarm));
    }
    let name = Text::words(text.file) + Text::literal(size(db.size)).bold();
    out.add(out.label("file size", [name], title, Anchor::Start));

    let (old_size, pages) = (old_size(source, db), db.pages.len() as u64);
    let whole = quota.map_or(0, |quota| QUOTAS * quota).max(old_size);
    let width = (bar.width() as u64).min(theme.px(MAX_PAGE_WIDTH) as u64 * pages * whole / db.size);
    let up_to = |bytes: u64| Rect { right: bar.left + (width * bytes / whole) as i32, ..bar };
    let file = Rect { right: up_to(db.size).right.max(bar.left + theme.chip_height), ..bar };
    out.add(
        File { state: FileState::InUse }
            .element(&out.painter, out.id(Layer::Frames, "file"), &[], file)
            .changes(Beat::Store),
    );
    let mut inner = file.expand(-theme.gap);
    inner.take_top(theme.margin);
    self::pages(&mut out, db, inner);

    if old_size > db.size {
        let freed = Rect { left: file.right + theme.gap, ..up_to(old_size) };
        let words = out.fit([Text::note(text.given_back(&size(old_size - db.size))).bold()], freed);
        out.add(out.tile("given back", &[words], Style::Hollow, freed).beat(Beat::Store));
    }
    if let Some(quota) = quota {
        limit(&mut out, quota, Rect { left: up_to(quota).right, ..bar.union(below) }, above);
    }
    if let CrashState::Defrag { size: new } = db.state {
        new_file(&mut out, new, file, legend);
    } else {
        for (at, (usage, bytes)) in USES.into_iter().zip(parts(db)).enumerate() {
            explain(&mut out, usage, bytes, legend.row(at, USES.len()));
        }
    }
    super::links(&mut out, CloseUpLayer::File);
    out.result
}

/// Returns the file's size from before the last action, if that was a defragmentation.
fn old_size(source: &PartSource, db: &Database) -> u64 {
    let (cursor, member) = (source.timeline.cursor(), source.machine.id);
    let own = source
        .steps
        .of_action(cursor)
        .iter()
        .filter(|it| it.member == member && it.moment <= cursor);
    let sizes = own.filter_map(|step| {
        if let StepKind::Defragmented { old_size, .. } = step.kind { Some(old_size) } else { None }
    });
    sizes.fold(db.size, u64::max)
}

fn look(usage: PageUse) -> (Style, Hue) {
    match usage {
        PageUse::Kept => (Style::Solid, Hue::Ink),
        PageUse::Replaced => (Style::Tinted, Hue::Grey),
        PageUse::Free => (Style::Hollow, Hue::Grey),
    }
}

/// If there are many pages, neighbours share a box, which shows the use that most of them have.
fn pages(out: &mut CloseUpBuilder, db: &Database, strip: Rect) {
    let (total, theme) = (db.pages.len(), out.theme);
    let each = total.div_ceil((strip.width() / theme.padding).max(1) as usize).max(1);
    for (at, first) in (0..total).step_by(each).enumerate() {
        let count = |usage| {
            (first..total.min(first + each)).filter(|page| db.use_of(*page) == usage).count()
        };
        let usage =
            USES.into_iter().rev().max_by_key(|usage| count(*usage)).unwrap_or(PageUse::Kept);
        let ((style, hue), place) =
            (look(usage), strip.column(at, total.div_ceil(each)).shrink_x(1));
        let page = out.shape(
            Layer::Elements,
            format!("pages {at}"),
            place,
            Shape::Box(theme.stroke),
            style,
        );
        out.add(page.hue(hue).changes(Beat::Store));
    }
}

/// Returns the file's bytes by their use. etcd counts the replaced pages as in use until its next commit.
fn parts(db: &Database) -> [u64; 3] {
    let pages = db.pages.len();
    let replaced = (0..pages).filter(|page| db.use_of(*page) == PageUse::Replaced).count();
    let replaced = (db.size * replaced as u64 / pages as u64).min(db.in_use);
    [db.in_use - replaced, replaced, db.size - db.in_use]
}

/// Draws the quota as a line, and the `zone` beyond it.
fn limit(out: &mut CloseUpBuilder, quota: u64, zone: Rect, above: Rect) {
    let (theme, text) = (out.theme, &out.words.closeup);
    out.add(out.shape(Layer::Lines, "beyond", zone, Shape::Box(0), Style::Veil).hue(Hue::Alarm));
    out.add(out.rule("quota", zone.left, zone).hue(Hue::Alarm));

    let name = (Text::words(text.quota) + Text::literal(size(quota)).bold()).tone(Tone::Alarm);
    let place = Rect::around(zone.left, above.center_y(), theme.width(&name), above.height())
        .clamp_x(above);
    out.add(theme.label(out.id(Layer::Elements, "quota size"), &name, place, Anchor::Middle));
    let line = Rect { top: zone.bottom - theme.chip_pitch(), ..zone };
    out.add(out.label(
        "refused",
        [Text::words(text.beyond_quota).tone(Tone::Alarm)],
        line,
        Anchor::Middle,
    ));
}

/// Draws a line of the legend.
fn explain(out: &mut CloseUpBuilder, usage: PageUse, bytes: u64, mut line: Rect) {
    let (theme, text, (style, hue)) = (out.theme, &out.words.closeup, look(usage));
    let sample = line.take_left(theme.margin).with_height(theme.line_height);
    line.take_left(theme.padding);
    out.add(
        out.shape(
            Layer::Elements,
            format!("{usage:?} sample"),
            sample,
            Shape::Box(theme.stroke),
            style,
        )
        .hue(hue),
    );
    let wordings = [text.page_use_long(usage), text.page_use(usage)]
        .map(|it| Text::literal(size(bytes)).bold() + Text::words(it));
    out.add(out.label(format!("{usage:?} size"), wordings, line, Anchor::Start));
}

/// Draws the file that a defragmentation is copying into, in the legend's place.
fn new_file(out: &mut CloseUpBuilder, new: u64, file: Rect, legend: Rect) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let lines = [Text::words(text.new_file).bold(), Text::literal(size(new))];
    let place = legend.align(
        theme.width(&lines[0]).max(theme.width(&lines[1])) + theme.tile_height,
        legend.height() - theme.gap,
        Anchor::Start,
    );
    let copy = File { state: FileState::InUse }.element(
        &out.painter,
        out.id(Layer::Frames, "new file"),
        &lines,
        place,
    );
    out.add(copy.classes("unsaved"));
    out.add(
        out.arrow(
            "copying",
            [file.bottom + theme.gap, place.top]
                .map(|y| Point { x: file.left + theme.margin, y })
                .into(),
            Hue::You,
        ),
    );
}
