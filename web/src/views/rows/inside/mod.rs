//! An opened row: the member's memory above its disk, on the columns that all rows share.
//!
//! Its log and its key index are drawn like those of a closed row, so they stay the same things while it opens.

mod backend;
mod floor;
mod leases;
mod marks;
mod step;
mod titles;
mod wal;
mod watchers;

use super::Drawing;
use engine::lab::insight::story::Kind;
pub(super) use floor::Floor;
pub use floor::wish;
use model::{
    present::rows::{Row, inside::Inside, script::Script},
    scene::{
        Anchor, Beat, Font, Gauge, Hue, Inner, Origin, Point, Rect, Scene, Shape, Style, Thing,
        Tone, What,
    },
    text::Words,
};

/// What the opened row is laid out from.
struct Map<'a> {
    all: &'a Drawing<'a>,
    words: Words,
    row: &'a Row,
    inside: &'a Inside,
    script: Option<&'a Script>,
    floor: &'a Floor,
}

impl Drawing<'_> {
    pub(super) fn inside(&self, scene: &mut Scene) -> Option<()> {
        let inside = self.rows.inside.as_ref()?;
        let map = Map {
            all: self,
            words: self.words,
            row: self.rows.row(inside.member)?,
            inside,
            script: self.rows.script.as_ref(),
            floor: self.floor.as_ref()?,
        };
        map.frame(scene);
        map.wal(scene);
        map.snapshot(scene);
        map.backend(scene);
        map.watchers(scene);
        map.leases(scene);
        map.marks(scene);
        map.titles(scene);
        map.step(scene)
    }
}

impl Map<'_> {
    fn frame(&self, scene: &mut Scene) {
        let Floor { band, ground, .. } = *self.floor;
        let whole = Rect {
            left: 1,
            top: band.top + 1,
            right: self.all.geometry.width - 1,
            bottom: band.top + band.height - 1,
        };
        let closed = Origin::Within(Rect::around(whole.x(), whole.y(), whole.width(), 0));
        // these belong to no row, so they glide over when another one opens
        let sheet = |inner, rect, style| {
            Thing::new(What::Inner(inner).shared(), rect, Shape::Box(10), style)
                .origin(closed.clone())
        };
        scene.add(sheet(Inner::Disk, Rect { top: ground, ..whole }, Style::Disk));
        let style = if self.inside.is_running { Style::Line } else { Style::Hollow };
        scene.add(sheet(Inner::Outline, whole, style).hue(Hue::Term(self.row.member.term)));
        for (at, (inner, y)) in [(Inner::MemoryName, ground - 10), (Inner::DiskName, ground + 12)]
            .into_iter()
            .enumerate()
        {
            let x = if self.all.geometry.lane.left >= 70 { 10 } else { 3 };
            scene.add(self.note(inner, Point { x, y }, self.words.map.bands[at]));
        }
    }

    fn thing(&self, inner: Inner, rect: Rect, shape: Shape, style: Style) -> Thing {
        Thing::new(inner.of(self.inside.member), rect, shape, style)
    }

    /// Returns muted words that begin at a point.
    fn note(&self, inner: Inner, at: Point, text: &str) -> Thing {
        Thing::text(inner.of(self.inside.member), at, Anchor::Start, text, Font::Word, Tone::Muted)
    }

    /// Draws a bar that is filled to `part` of `whole`.
    fn gauge(&self, scene: &mut Scene, gauge: Gauge, bar: Rect, part: u64, whole: u64) {
        let filled = (bar.width() as u64 * part.min(whole)).div_ceil(whole.max(1)) as i32;
        let level = Rect { right: bar.left + filled, ..bar };
        scene.add(
            self.thing(Inner::Track(gauge), bar, Shape::Round, Style::Folded).beat(Beat::Store),
        );
        scene.add(
            self.thing(Inner::Level(gauge), level, Shape::Round, Style::Solid).beat(Beat::Store),
        );
    }

    /// Returns true if the step that is shown is of this kind.
    fn is_at(&self, kind: Kind) -> bool {
        self.script.is_some_and(|script| script.step.kind == kind)
    }

    fn has_passed(&self, kind: Kind) -> bool {
        self.script.is_some_and(|script| script.has_passed(kind))
    }
}

/// Blue is for what you follow.
fn hue(is_followed: bool) -> Hue {
    if is_followed { Hue::You } else { Hue::Ink }
}
