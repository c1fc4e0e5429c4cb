//! What a step is about if no part holds it: a comparison, a snapshot that is due, an entry that is wanted, a client that doesn't
//! read. Each takes a free place in its part, and is left out if there is none.

use super::Map;
use engine::lab::insight::story::Kind;
use model::{
    present::{member::staging::Zone, rows::script::Script},
    scene::{
        Beat, Font, Hue, Inner, Layer, Mark, Origin, Point, Rect, Route, Scene, Shape, Style,
        Thing, Tone, What,
    },
    text::size,
};

impl Map<'_> {
    pub(super) fn marks(&self, scene: &mut Scene) {
        let Some(script) = self.script else { return };
        scene.things.extend(self.mark_of_step(scene, script));
        self.asked_revision(scene);
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step changes what a part holds")]
    fn mark_of_step(&self, scene: &Scene, script: &Script) -> Option<Thing> {
        let text = &self.words.map;
        let within = |zone, mark, words: &str, style| {
            let room = self.floor.room(zone)?;
            self.mark(scene, mark, words, style, room, Point { x: room.left, y: room.y() })
        };
        let entry = self.own(
            scene,
            |what| matches!(what, What::Entry { index, .. } if Some(*index) == script.focus.index),
        );
        let from_entry = entry.map_or(Origin::InPlace, |entry| Origin::Copy(entry.id.clone()));
        match script.step.kind {
            Kind::Compared => {
                let verdict = self.words.title(&script.step).replace('`', "");
                let room = self.floor.room(Zone::Keys)?;
                Some(
                    self.mark(scene, Mark::Decision, &verdict, Style::Solid, room, room.middle())?
                        .origin(from_entry)
                        .beat(Beat::Apply),
                )
            }
            Kind::SnapshotDue | Kind::Flushed => {
                let due = within(
                    Zone::Snapshot,
                    Mark::Decision,
                    &text.due(script.focus.index?),
                    Style::Dashed,
                )?;
                Some(due.origin(from_entry).beat(Beat::Request))
            }
            Kind::Needed => {
                let room = self.floor.room(Zone::Log)?;
                let wanted = text.wanted(script.focus.index? + 1);
                let mark =
                    self.mark(scene, Mark::Decision, &wanted, Style::Dashed, room, room.middle())?;
                Some(mark.hue(Hue::Alarm).beat(Beat::Request))
            }
            Kind::Victim | Kind::Resumes => {
                self.kept_event(scene, |it| matches!(it, What::Inner(Inner::Watcher(_))))
            }
            Kind::Retried => {
                self.kept_event(scene, |it| matches!(it, What::Inner(Inner::Event(_))))
            }
            Kind::Pages => {
                let bytes = size(self.inside.backend.as_ref().ok()?.bytes);
                within(Zone::Pages, Mark::Decision, &text.file_size(&bytes), Style::Outlined)
                    .map(|it| it.beat(Beat::Answer))
            }
            _ => None,
        }
    }

    /// Returns the event that a victim has kept, beside its watcher or beside the events that were sent.
    fn kept_event(&self, scene: &Scene, is_neighbour: fn(&What) -> bool) -> Option<Thing> {
        let neighbour = self.own(scene, is_neighbour)?.rect;
        let line = Rect { right: self.floor.room(Zone::Watchers)?.right, ..neighbour };
        let words = self.words.map.kept_event;
        Some(
            self.mark(scene, Mark::Kept, words, Style::Dashed, line, neighbour.middle())?
                .beat(Beat::Answer),
        )
    }

    fn own<'s>(&self, scene: &'s Scene, is_it: impl Fn(&What) -> bool) -> Option<&'s Thing> {
        scene
            .things
            .iter()
            .find(|it| it.id.member == Some(self.inside.member) && is_it(&it.id.what))
    }

    /// Draws the line up to which a read of the past looks, and greys what came later.
    fn asked_revision(&self, scene: &mut Scene) -> Option<()> {
        let request = self.all.rows.request.as_ref().filter(|_| self.has_passed(Kind::Lookup))?;
        let revision = request.reads_at?;
        let column = self
            .all
            .geometry
            .store?
            .column(self.all.rows.revisions.iter().position(|it| it.to == revision)?);
        let room = self.floor.room(Zone::Keys)?;
        let [top, bottom] = [room.top, room.bottom].map(|y| Point { x: column.right, y });
        let line = Thing::curve(
            Inner::Mark(Mark::Asked).of(self.inside.member),
            Route::straight(top, bottom),
            Style::Broken,
        );
        scene.add(line.hue(Hue::You));
        for thing in scene.things.iter_mut().filter(|it| it.id.member == Some(self.inside.member)) {
            if matches!(thing.id.what, What::Change { revision: later, .. } if later > revision) {
                thing.hue = Hue::Grey;
            }
        }
        Some(())
    }

    /// Returns words in a box, in the free place of a room that is nearest to a point.
    pub(super) fn mark(
        &self,
        scene: &Scene,
        mark: Mark,
        words: &str,
        style: Style,
        room: Rect,
        near: Point,
    ) -> Option<Thing> {
        let solid = scene
            .things
            .iter()
            .filter(|thing| thing.id.what.layer() > Layer::Lines && thing.flight().is_none());
        let taken: Vec<Rect> = solid
            .flat_map(|it| it.text_places().chain([it.rect]))
            .filter(|it| it.meets(room))
            .collect();
        let width = Font::Word.width(words) + 8;
        let lefts = (room.left + 2..room.right - width).step_by(4);
        let places = lefts.flat_map(|left| {
            (room.top..=room.bottom - HEIGHT).step_by(2).map(move |top| Rect {
                left,
                top,
                right: left + width,
                bottom: top + HEIGHT,
            })
        });
        let free = places.filter(|place| !taken.iter().any(|it| it.meets(place.grown(1))));
        let rect =
            free.min_by_key(|place| (place.x() - near.x).abs() + (place.y() - near.y).abs())?;
        let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Hue };
        Some(self.thing(Inner::Mark(mark), rect, Shape::Box(6), style).hue(Hue::You).caption(
            0,
            words,
            Font::Word,
            tone,
        ))
    }
}

const HEIGHT: i32 = 20;
