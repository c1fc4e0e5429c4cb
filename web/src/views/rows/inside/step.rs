//! What a step adds to an opened row: the revision that it makes or looks for, the sources of its copies, and its arrows.

use super::Map;
use engine::lab::insight::story::Kind;
use model::{
    present::{
        member::staging::{Stop, Zone, staging},
        rows::{
            request::{Answer, Progress, Wait},
            script::Script,
        },
    },
    scene::{
        Beat, Font, Hue, Id, Inner, Origin, Point, Rect, Route, Scene, Shape, Style, Thing, Tone,
        What,
    },
    text::measure::tail,
};

impl Map<'_> {
    pub(super) fn step(&self, scene: &mut Scene) -> Option<()> {
        let script = self.script?;
        scene.things.extend(self.probe(scene, script));
        scene.things.extend(self.errand(scene, script));
        for at in 0..scene.things.len() {
            if let Some(source) = self.source_in_step(scene, script.step.kind, &scene.things[at]) {
                scene.things[at].origin = Origin::Copy(source);
            }
        }
        for (at, &(start, end)) in staging(script.step.kind).ways.iter().enumerate() {
            let Some((from, to)) = self.stop(scene, start).zip(self.stop(scene, end)) else {
                continue;
            };
            let route = self.route(start, end, from.rect.grown(1), to.rect.grown(3));
            let way = self.thing(
                Inner::Way(script.done, at),
                Rect::default(),
                Shape::Arrow(route),
                Style::Line,
            );
            scene.add(way.hue(Hue::You).beat(to.beat.max(Beat::Append)));
        }
        Some(())
    }

    /// Returns the way of an arrow. One that crosses the network goes around the disk's contents, because it doesn't pass them.
    fn route(&self, start: Stop, end: Stop, from: Rect, to: Rect) -> Route {
        let left = |rect: Rect| Point { x: rect.left, y: rect.y() };
        let right = |rect: Rect| Point { x: rect.right, y: rect.y() };
        let margin = self.all.geometry.lane.left - 24;
        let (from, x, to) = match (start, end) {
            (Stop::Leader, _) => (right(from), margin, left(to)),
            (_, Stop::Errand) => (left(from), margin, left(to)),
            (Stop::LeaderEntry, _) => (right(from), to.right + 24, right(to)),
            // a value goes straight to the answer, so its way stays clear of the log
            (Stop::Found, _) => {
                let corner = Point { x: from.right + 30, y: to.bottom - 8 };
                return Route {
                    from: right(from),
                    controls: [corner; 2],
                    to: Point { x: to.right, ..corner },
                };
            }
            // newer entries stand to its right, so the way leaves at the top
            (Stop::Entry, Stop::Change) => {
                let [from, to] = [from, to].map(|rect| Point { x: rect.x(), y: rect.top });
                let y = from.y.min(to.y) - 40;
                return Route { from, controls: [Point { y, ..from }, Point { y, ..to }], to };
            }
            _ => return Route::joining(from, to),
        };
        Route { from, controls: [Point { x, ..from }, Point { x, ..to }], to }
    }

    /// Returns the followed thing of a kind, or else the newest.
    fn stop<'s>(&self, scene: &'s Scene, stop: Stop) -> Option<&'s Thing> {
        let focus = &self.all.rows.focus;
        let is_leaders = matches!(stop, Stop::Leader | Stop::LeaderEntry | Stop::LeaderValue);
        let leader = self.row.member.lead.machine.filter(|leader| *leader != self.inside.member);
        let member = if is_leaders { leader? } else { self.inside.member };
        let is_it = |thing: &&Thing| match (stop, &thing.id.what) {
            (Stop::Request, What::Request(_)) => true,
            (Stop::Above, What::Entry { .. }) => {
                thing.hue == Hue::You && thing.rect.top < self.floor.band.top
            }
            _ if thing.id.member != Some(member) => false,
            (Stop::Entry | Stop::LeaderEntry, What::Entry { index, .. })
            | (Stop::Record, What::Inner(Inner::Record { index, .. })) => {
                // while a segment fills, the entry that the story is about doesn't exist yet
                self.is_at(Kind::Filling) || focus.index.is_none_or(|it| it == *index)
            }
            (Stop::Found, What::Inner(Inner::Row(_))) => self.has_passed(Kind::Fetch),
            (Stop::Key, What::Key(key)) => focus.keys.first() == Some(key),
            (Stop::Lease, What::Inner(Inner::Lease(id))) => focus.lease == Some(*id),
            (Stop::Leader, What::Member)
            | (Stop::LeaderValue, What::Value(_))
            | (Stop::Change, What::Change { .. })
            | (Stop::Errand, What::Inner(Inner::Errand(_)))
            | (Stop::Snapshot, What::Inner(Inner::Snapshot))
            | (Stop::Probe, What::Inner(Inner::Probe))
            | (Stop::Row, What::Inner(Inner::Row(_)))
            | (Stop::Watcher, What::Inner(Inner::Watcher(_)))
            | (Stop::Event, What::Inner(Inner::Event(_))) => true,
            _ => false,
        };
        scene
            .things
            .iter()
            .filter(is_it)
            .max_by_key(|thing| (thing.hue == Hue::You, thing.rect.left, thing.rect.top))
    }

    /// Returns the message between this member and the leader that has just arrived.
    fn errand(&self, scene: &Scene, script: &Script) -> Option<Thing> {
        let leader = self.all.stack.band(self.stop(scene, Stop::Leader)?.id.member?)?;
        let request = self.all.rows.request.as_ref()?;
        if script.step.kind == Kind::Trusted {
            let id = Inner::Errand(script.done).of(self.inside.member);
            let pill = self.all.pill(scene, id, leader, self.words.map.asks_no_one, Font::Word)?;
            return Some(pill.hue(Hue::Alarm).beat(Beat::Send));
        }
        let (text, source) = match (script.step.kind, &request.progress) {
            (Kind::ReadIndex, _) => ("ReadIndex?".into(), Stop::Request),
            (Kind::PassedOn, _) => (request.label.top.clone(), Stop::Request),
            (Kind::IndexKnown | Kind::Behind, _) => {
                (format!("index {}", script.focus.index?), Stop::Leader)
            }
            (Kind::Learned, _) => (format!("commit {}", script.focus.index?), Stop::Leader),
            (Kind::HandedBack, Progress::Waiting(Wait::Step(Answer::Found { result, .. }))) => {
                (self.all.words.rows.found(result), Stop::LeaderValue)
            }
            _ => return None,
        };
        let to = if source == Stop::Request { leader } else { self.floor.band };
        let pill = self.all.pill(
            scene,
            Inner::Errand(script.done).of(self.inside.member),
            to,
            &text,
            Font::BoldData,
        )?;
        let source = self.stop(scene, source).or(self.stop(scene, Stop::Leader))?;
        Some(pill.origin(Origin::Copy(source.id.clone())).beat(Beat::Send))
    }

    /// Returns the revision that an entry has just become, or a ring around what a read or a watcher has got to.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step moves things that stay")]
    fn probe(&self, scene: &Scene, script: &Script) -> Option<Thing> {
        let revision = script.focus.revision?;
        let at = self.all.rows.revisions.iter().position(|column| revision <= column.to)?;
        let column = self.all.geometry.store?.column(at).inset(1);
        let y = self
            .stop(scene, Stop::Key)
            .map_or(self.floor.room(Zone::Keys)?.y(), |key| key.rect.y());
        let ring =
            |rect: Rect| self.thing(Inner::Probe, rect, Shape::Box(8), Style::Line).hue(Hue::You);
        let pill = |text: String| {
            let pill = Thing { style: Style::Solid, ..ring(column.rect(y, 20)) };
            pill.caption(0, &tail(&text, column.width()), Font::Data, Tone::Inverse)
        };
        let (probe, source) = match script.step.kind {
            Kind::Applied if script.focus.changes > 1 => {
                (pill(format!("{revision}.0–{}", script.focus.changes - 1)), Stop::Entry)
            }
            Kind::Applied if revision < 100 => (pill(format!("rev {revision}")), Stop::Entry),
            Kind::Applied => (pill(revision.to_string()), Stop::Entry),
            Kind::TooOld => (pill(format!("{revision}?")).hue(Hue::Alarm), Stop::Request),
            Kind::Lookup => (ring(Rect::around(column.x(), y, 28, 28)), Stop::Request),
            Kind::Fetch => (
                ring(scene.find(&Inner::Row(revision).of(self.inside.member))?.rect.grown(3)),
                Stop::Change,
            ),
            Kind::Scan => {
                let is_read = |it: &&Thing| {
                    matches!(it.id.what, What::Inner(Inner::Row(_) | Inner::Rows { .. }))
                        && it.rect.right > column.left
                };
                (
                    ring(
                        scene
                            .things
                            .iter()
                            .filter(is_read)
                            .map(|row| row.rect)
                            .reduce(Rect::join)?
                            .grown(3),
                    ),
                    Stop::Watcher,
                )
            }
            _ => return None,
        };
        let is_covering = probe
            .text_places()
            .any(|own| scene.things.iter().flat_map(Thing::text_places).any(|it| it.meets(own)));
        let probe = if is_covering { ring(probe.rect).hue(probe.hue) } else { probe };
        let origin =
            self.stop(scene, source).map_or(Origin::InPlace, |it| Origin::Copy(it.id.clone()));
        Some(probe.origin(origin).beat(Beat::Apply))
    }

    /// Returns where a thing comes from in this step, if that isn't where it usually does.
    fn source_in_step(&self, scene: &Scene, kind: Kind, thing: &Thing) -> Option<Id> {
        let member = thing.id.member.filter(|member| *member == self.inside.member)?;
        let inner = match (kind, &thing.id.what) {
            (Kind::Put | Kind::Deleted, What::Change { .. } | What::Inner(Inner::Row(_))) => {
                Inner::Probe
            }
            (Kind::Replayed, &What::Entry { index, term }) => Inner::Record { index, term },
            (Kind::Restored | Kind::Installed, What::Change { revision, .. })
            | (Kind::Missed, What::Inner(Inner::Event(revision))) => Inner::Row(*revision),
            (Kind::Installed, What::Inner(Inner::Row(_) | Inner::Rows { .. })) => Inner::Snapshot,
            (Kind::Granted, What::Inner(Inner::Lease(_))) => {
                return Some(self.stop(scene, Stop::Entry)?.id.clone());
            }
            (Kind::Appended, What::Entry { .. }) if self.has_passed(Kind::Expired) => {
                Inner::Lease(self.all.rows.focus.lease?)
            }
            _ => return None,
        };
        Some(inner.of(member))
    }
}
