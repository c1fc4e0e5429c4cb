//! The handle at the chosen revision, the preview of its request, and the watchers and leases of closed rows.

use super::{
    Drawing,
    geometry::{NUMBERS, Ruler, TITLES},
    handles::is_free,
    stack::Band,
};
use crate::views::hands::{CLOCK, Hands, pill, sign};
use engine::etcd::{mvcc::watcher::Watcher, server::EtcdServer};
use model::{
    present::{
        play::compaction::Preview,
        rows::inside::watchers::{Cursor, is_watched},
    },
    scene::{
        Font, Grip, Handle, Hue, Inner, Point, Rect, Scene, Shape, Style, Target, Thing, Tone, What,
    },
    state::{lab::composer::Verb, msg::HandMsg},
    text::measure::tail,
};

impl Drawing<'_> {
    pub(super) fn revisions(&self, scene: &mut Scene, hands: &mut Hands) {
        let text = &self.words.play;
        let world = hands.timeline.world();
        for &band in self.stack.bands.iter().filter(|band| self.floor_of(**band).is_none()) {
            if let Some(server) = world.machine(band.member).and_then(|it| it.server.as_ref()) {
                self.clocks(scene, server, band);
                self.cursors(scene, server, band);
            }
        }

        let Some(ruler) = self.geometry.store else { return };
        if self.rows.revisions.is_empty() && self.floor.is_none() {
            let at = Point { x: ruler.span.x(), y: NUMBERS };
            let button = pill(Grip::Offer(Verb::Put).shared(), at, text.add_key);
            let put = HandMsg::Send(hands.composer.with_verb(Verb::Put));
            hands.button(scene, button, text.add_key, put);
        }
        if let Some((verb, revision)) = hands.composer.verb.zip(hands.composer.revision(world))
            && let Some(handle) = self.handle(hands, ruler, verb, revision)
        {
            let marker = self.marker(scene, ruler, verb, revision);
            hands.add(scene, marker, text.move_handle, handle);
        }
        if let Some(preview) = Preview::new(world, hands.composer) {
            scene.things.iter_mut().for_each(|thing| mark_if_removed(thing, &preview));
        }
    }

    /// Returns the handle above the chosen revision, and draws its line through the rows.
    fn marker(&self, scene: &mut Scene, ruler: Ruler, verb: Verb, revision: i64) -> Thing {
        let text = &self.words.play;
        // a read includes its revision, and the other two begin with it
        let x = self.before(ruler, revision + i64::from(verb == Verb::Get));
        let is_done = self
            .rows
            .rows
            .iter()
            .flat_map(|row| &row.store)
            .any(|store| store.compacted >= revision);
        let (name, hue) = match verb {
            Verb::Compact => (text.compact_at, if is_done { Hue::Grey } else { Hue::Alarm }),
            Verb::Watch => (text.watch_from, Hue::You),
            Verb::Put | Verb::Get | Verb::Delete | Verb::Lease => (text.read_at, Hue::You),
        };
        let name = format!("{name} {revision}");
        let width = Font::Word.width(&name) + 12;
        let rect = Rect::around(x.min(scene.width - width / 2 - 1), TITLES, width, 22);
        scene.things.retain(|it| {
            !matches!(it.id.what, What::Title(_) | What::Flag) || !it.rect.meets(rect)
        });
        let line =
            Rect { left: x - 1, top: rect.bottom, right: x + 1, bottom: self.stack.bottom() };
        scene.add(Thing::new(Grip::Line.shared(), line, Shape::Box(0), Style::Solid).hue(hue));
        let handle = Thing::new(Grip::Revision(verb).shared(), rect, Shape::Round, Style::Solid);
        handle.hue(hue).caption(0, &name, Font::Word, Tone::Inverse)
    }

    fn handle(&self, hands: &Hands, ruler: Ruler, verb: Verb, revision: i64) -> Option<Handle> {
        let columns = &self.rows.revisions;
        let first = columns.first()?.from;
        let last = columns.last()?.to;
        let set = |revision: i64| {
            HandMsg::Compose(hands.composer.at_revision(verb, revision.clamp(first, last)))
        };
        let mut targets = Vec::new();
        for (at, column) in columns.iter().enumerate() {
            let span = ruler.column(at);
            // a fold opens at the revision that is chosen, so its preview waits for the drop
            let count = (column.to - column.from + 1).min(3) as i32;
            for part in 0..count {
                let revision = column.from
                    + (column.to - column.from) * i64::from(part) / i64::from(count - 1).max(1);
                let edge = |part: i32| span.left + span.width() * part / count;
                targets.push(Target {
                    rect: Rect {
                        left: edge(part),
                        top: 0,
                        right: edge(part + 1),
                        bottom: self.stack.bottom(),
                    },
                    msg: Some(set(revision)),
                    code: format!(
                        "{}{revision}",
                        if verb == Verb::Compact { "compaction " } else { "--rev=" }
                    ),
                    is_previewed: !column.is_fold(),
                    ..Target::default()
                });
            }
        }
        let earlier = revision - 1;
        let tap = Some(set(if earlier < first { last } else { earlier }));
        Some(Handle {
            tap,
            keys: vec![("ArrowLeft", set(earlier)), ("ArrowRight", set(revision + 1))],
            targets,
        })
    }

    /// Returns where a revision begins on the axis. Within a fold, that's its middle.
    pub(super) fn before(&self, ruler: Ruler, revision: i64) -> i32 {
        let columns = &self.rows.revisions;
        match columns.iter().position(|column| revision <= column.to) {
            Some(at) if revision > columns[at].from => ruler.column(at).x(),
            at => ruler.column(at.unwrap_or(columns.len())).left,
        }
    }

    /// Pins a clock to the value of each key that has a lease.
    fn clocks(&self, scene: &mut Scene, server: &EtcdServer, band: Band) {
        let store = server.store();
        for key in self.rows.keys.iter().filter(|_| !server.lessor().is_empty()) {
            let row = store.key_index(key).and_then(|index| store.row(index.modified()));
            let plate =
                scene.find(&What::Value(key.clone()).of(band.member)).map(|plate| plate.rect);
            if let Some((lease, plate)) =
                row.map(|row| row.kv.lease).filter(|lease| *lease != 0).zip(plate)
            {
                let id = Grip::Clock(lease, key.clone()).of(band.member);
                scene.add(
                    sign(id, Point { x: plate.right - 1, y: plate.y() }, 24, CLOCK).hue(Hue::You),
                );
            }
        }
    }

    /// Draws the first watchers, each on a stem before its next revision. One that is behind is hollow.
    fn cursors(&self, scene: &mut Scene, server: &EtcdServer, band: Band) -> Option<()> {
        let ruler = self.geometry.store?;
        let all = server.watches().watchable();
        let ids =
            all.victims().keys().copied().chain(all.unsynced().iter()).chain(all.synced().iter());
        for cursor in ids.take(3).filter_map(|id| Cursor::new(server, id)) {
            let x = self.before(ruler, cursor.next);
            mark_given(scene, band, all.watcher(cursor.id)?);
            let names = [
                self.words.play.watches(cursor.client, &tail(&cursor.key, 58)),
                format!("c{}", cursor.client),
            ];
            let (name, rect) = names.iter().find_map(|name| {
                let width = Font::Word.width(name) + 6;
                let heights = [band.top + 8, band.top + band.height - 8, band.top];
                let places = heights
                    .map(|y| [x - width, x].map(|left| Rect::between(left, left + width, y, 14)));
                Some((
                    name,
                    *places
                        .as_flattened()
                        .iter()
                        .find(|it| it.right <= scene.width && is_free(scene, **it))?,
                ))
            })?;
            let is_synced = all.synced().contains(cursor.id);
            let (style, tone) = if is_synced {
                (Style::Solid, Tone::Inverse)
            } else {
                (Style::Outlined, Tone::Hue)
            };
            let flag =
                Thing::new(Grip::Watcher(cursor.id).of(band.member), rect, Shape::Box(4), style);
            scene.add(flag.hue(Hue::You).caption(0, name, Font::Number, tone));
            let stem = Rect::around(x, band.y(), 2, band.height - 4);
            scene.add(
                Thing::new(
                    Inner::Stem(cursor.id).of(band.member),
                    stem,
                    Shape::Box(0),
                    Style::Solid,
                )
                .hue(Hue::You),
            );
        }
        Some(())
    }
}

/// Turns the changes blue that a watcher has been given.
fn mark_given(scene: &mut Scene, band: Band, watcher: &Watcher) {
    for thing in scene.things.iter_mut().filter(|thing| thing.id.member == Some(band.member)) {
        if let What::Change { key, revision } = &thing.id.what
            && is_watched(watcher, key)
            && (watcher.first_revision.0..watcher.min_revision).contains(revision)
        {
            thing.hue = Hue::You;
        }
    }
}

/// Turns what a compaction would remove red and hollow. A fold says how many of its changes go.
#[expect(clippy::wildcard_enum_match_arm, reason = "a compaction removes nothing else")]
fn mark_if_removed(thing: &mut Thing, preview: &Preview) {
    let numbers = thing.takes.as_ref().map(|takes| takes.numbers.clone());
    let folded = preview
        .rows
        .iter()
        .filter(|row| numbers.as_ref().is_some_and(|it| it.contains(&row.revision.main)));
    let count = match &thing.id.what {
        What::Change { key, revision } | What::ChangeCaption { key, revision } => {
            usize::from(preview.removes(key, *revision))
        }
        What::Changes { key, .. } => folded.filter(|row| row.kv.key == *key).count(),
        What::Inner(Inner::Rows { .. }) => folded.count(),
        What::Inner(Inner::Row(revision)) => {
            preview.rows.iter().filter(|row| row.revision.main == *revision).count()
        }
        _ => 0,
    };
    if count == 0 {
        return;
    }
    thing.hue = Hue::Alarm;
    thing.style = if thing.shape == Shape::Cross { Style::Thin } else { Style::Dashed };
    for caption in &mut thing.captions {
        caption.tone = Tone::Hue;
        if numbers.is_some() {
            caption.text = if preview.is_whole && count < 100 {
                format!("−{count}")
            } else {
                "−…".into()
            };
        }
    }
}
