//! Everything that one picture of the map is drawn from, and the picture itself as shapes.

use super::{
    canvas::{Canvas, Form, Shape, Tag},
    geometry::{Area, Geometry, Half, Y},
    kinds::staging,
    light::{self, Light},
    log_half, store_half,
};
use crate::{
    present::{
        cluster::frame::Role,
        entry,
        member::{Contents, Plan, axis::Column},
    },
    scene::{Anchor, Rect},
    text::{Words, measure::text_width},
};
use engine::{
    base::MachineId,
    lab::insight::story::{Kind, Step},
};

/// A member at one moment, or at one step of a story.
pub struct Scene<'a> {
    pub words: Words,
    pub plan: &'a Plan,
    pub contents: Contents,
    /// The steps of the story, if one is followed.
    pub steps: &'a [Step],
    /// How many of them have happened.
    pub done: usize,
}

/// The map, ready to be shown.
#[derive(Clone, PartialEq, Debug)]
pub struct Picture {
    pub geometry: Geometry,
    /// The store's revision, or 0 if the member isn't running.
    pub revision: i64,
    pub shapes: Vec<Shape>,
    /// The areas that the story hasn't reached.
    pub faded: Vec<Area>,
    pub light: Light,
}

impl Scene<'_> {
    pub fn draw(&self, geometry: Geometry) -> Picture {
        let mut canvas = Canvas::new(geometry);
        self.frame(&mut canvas);
        log_half::draw(&mut canvas, self);
        store_half::draw(&mut canvas, self);
        let light = light::of_step(&mut canvas, self);
        let areas = Area::OF.iter().flat_map(|(_, areas)| areas.iter().copied());
        let faded =
            areas.filter(|area| self.step().is_some() && !self.has_reached(*area)).collect();
        Picture { geometry, revision: self.contents.revision, shapes: canvas.shapes, faded, light }
    }

    /// The member's outline, with its name and the names of the halves and the bands.
    fn frame(&self, canvas: &mut Canvas) {
        let Geometry { width, height, log, store, is_full, .. } = canvas.geometry;
        let (wall, ground, text) = (canvas.y(Y::Wall), canvas.y(Y::Ground), &self.words.map);
        let whole = Rect { left: 1, top: wall, right: width - 1, bottom: height - 1 };
        let class = if self.is_running() { "memory" } else { "memory off" };
        canvas.of_term(self.contents.term);
        canvas.boxed(whole, 16, "disk");
        canvas.boxed(Rect { bottom: ground, ..whole }, 16, class);
        canvas.boxed(Rect { top: ground - 16, bottom: ground, ..whole }, 0, class);
        canvas.add(Rect::between(1, width - 1, ground, 0), Form::Line, "ground");
        canvas.boxed(whole, 16, if self.is_running() { "outline" } else { "outline off" });
        let (name, role) =
            (self.plan.member.to_string(), self.words.stage.role(self.contents.role));
        let x = log.gutter + 12 + text_width(&name, "title") + 6;
        let leads = self.contents.role == Role::Leader;
        let badge = Rect::between(log.gutter, x + text_width(role, "") + 12, wall, 26);
        canvas.boxed(badge, 13, if leads { "full" } else { "open" });
        canvas.text(
            log.gutter + 12,
            wall,
            Anchor::Start,
            &name,
            if leads { "number title on" } else { "number title" },
        );
        canvas.text(x, wall, Anchor::Start, role, if leads { "on" } else { "note" });
        for (name, y) in text.bands.iter().zip([wall - 10, ground - 9, ground + 11]) {
            canvas.text(store.gutter - 5, y, Anchor::End, name, "band");
        }
        for (half, (title, more)) in [log, store].iter().zip(text.halves).filter(|_| is_full) {
            let title =
                canvas.text(half.gutter, canvas.y(Y::Titles), Anchor::Start, title, "title");
            let end = if *half == log { store.gutter - 8 } else { width };
            if title.right + 4 + text_width(more, "note") <= end {
                canvas.text(title.right + 4, title.y(), Anchor::Start, more, "note");
            }
        }
        for half in [log, store].iter().filter(|_| !self.is_running()) {
            let x = (half.gutter + half.end) / 2;
            canvas.text(
                x,
                (wall + ground) / 2,
                Anchor::Middle,
                text.memory_gone[usize::from(*half == store)],
                "note",
            );
        }
    }

    pub fn is_running(&self) -> bool {
        self.contents.role != Role::Crashed
    }

    /// The step that is shown.
    pub fn step(&self) -> Option<&Step> {
        self.steps[..self.done].last()
    }

    /// The index of the followed entry.
    pub fn index(&self) -> Option<i64> {
        self.plan.focus.index.map(|index| index as i64)
    }

    /// The entry that the member is waiting for, if the step is about that.
    pub fn missing(&self) -> Option<i64> {
        let index = self.index().filter(|_| self.is_at(Kind::Behind) || self.is_at(Kind::Needed));
        let index = index? + i64::from(self.is_at(Kind::Needed));
        (index > self.contents.log.1 as i64).then_some(index)
    }

    pub fn acks(&self) -> &[MachineId] {
        self.step().map_or(&[], |step| &step.acks)
    }

    /// Returns true if the step that is shown is of this kind.
    pub fn is_at(&self, kind: Kind) -> bool {
        self.step().is_some_and(|step| step.kind == kind)
    }

    /// The last entry in the WAL. A snapshot from the leader moves the WAL's end, but brings no entries.
    pub fn written(&self) -> i64 {
        let is_skipped = self.steps.first().is_some_and(|step| step.kind == Kind::Needed)
            && self.contents.log.0 > self.contents.log.1;
        self.index().filter(|_| is_skipped).unwrap_or(self.contents.wal.0 as i64)
    }

    /// Returns true if a step so far has been about this area.
    pub fn has_reached(&self, area: Area) -> bool {
        is_about(&self.steps[..self.done], area)
    }

    /// Returns false for an area that the story will never reach. Such an area is only a name.
    pub fn has_details(&self, area: Area) -> bool {
        self.step().is_none() || is_about(self.steps, area)
    }

    /// Returns true for the rows that a compaction is about, or that a watcher still needs.
    pub fn is_in_span(&self, column: &Column) -> bool {
        let revision = self.plan.focus.revision.unwrap_or(0);
        match self.step().map(|step| step.kind) {
            Some(Kind::Scan) => column.to >= revision,
            Some(Kind::Swept) => column.from < revision,
            _ => false,
        }
    }

    /// The followed request as a command, and whether it's still waiting.
    pub fn request(&self) -> Option<(String, &'static str)> {
        let text = &self.words.map;
        let mut state = None;
        for kind in self.steps[..self.done].iter().map(|step| step.kind) {
            if matches!(kind, Kind::Answered | Kind::Renewed) {
                state = Some(text.answered);
            } else if kind == Kind::GaveUp {
                // without an earlier step, the request never got here
                state = state.and(Some(text.no_answer));
            } else if kind == Kind::Refused {
                state = Some(text.failed);
            } else if kind != Kind::Countdown {
                state = state.or(Some(text.waiting));
            }
        }
        let command = entry::request(self.plan.focus.request.clone()?);
        Some((if command.starts_with("txn") { "txn".into() } else { command }, state?))
    }

    /// Where the rows of requests and leases end. If there's room, they leave the followed entry's column free for its ways.
    pub fn requests_end(&self, half: Half) -> i32 {
        let at = self.plan.entries.iter().position(|column| column.is(self.index()));
        at.filter(|at| *at >= 4).map_or(half.end - 2, |at| half.x(at) - half.pitch / 2 - 6)
    }
}

/// Returns true if one of the steps lights this area, or one that belongs to it.
fn is_about(steps: &[Step], area: Area) -> bool {
    let lit = steps.iter().flat_map(|step| staging(step.kind).lit);
    lit.into_iter().any(|(lit, tag)| match (*lit, area) {
        // a plain write reaches the database, but needs no look at what else is stored there
        (Area::Stored, Area::Stored) if *tag == Tag::Mine => {
            steps.iter().any(|it| matches!(it.kind, Kind::Granted | Kind::Revoked))
        }
        (Area::Keys | Area::Watchers, Area::Revisions) | (Area::Watchers, Area::Received) => true,
        (Area::Received, Area::Watchers) | (Area::Snapshot, Area::Segments) => true,
        (lit, area) => lit == area,
    })
}
