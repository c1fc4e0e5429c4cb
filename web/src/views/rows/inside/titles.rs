//! The line above each part of an opened row: its name, its state in a few words, and the modules that the request has passed there.
//! A part that has no room for more still has this line, so hidden never looks like empty.

use super::{Map, floor::TITLE};
use engine::{etcd::mvcc::watcher::QUEUE_MAX, lab::insight::story::Kind};
use model::{
    present::{
        member::staging::{Module, Zone, staging},
        rows::{Blank, request::Progress},
    },
    scene::{
        Anchor, Beat, Control, Font, Hue, Inner, Mark, Point, Rect, Scene, Shape, Style, Thing,
        Tone, What,
    },
    state::ui::level::Level,
};

impl Map<'_> {
    pub(super) fn titles(&self, scene: &mut Scene) {
        let text = &self.words.map;
        let subjects = self.script.map_or(&[][..], |script| staging(script.step.kind).subjects);
        for (&zone, &rect) in &self.floor.zones {
            let facts = self.facts(scene, zone).unwrap_or_else(|blank| match blank {
                Blank::NoFile => vec![self.words.rows.no_file.into()],
                Blank::Unread => vec![self.words.rows.unread.into()],
            });
            let action = if let Level::Part(part) = zone.level() {
                text.open(self.words.inspect.part(part))
            } else {
                self.words.rows.name.into()
            };
            let style = if subjects.contains(&zone) { Style::Lit } else { Style::Clear };
            let button = self.thing(Inner::Zone(zone), rect, Shape::Box(8), style);
            scene.add(button.control(Control::Button(text.spoken(
                text.zone(zone),
                &facts.join(" · "),
                &action,
            ))));

            let at = Point { x: rect.left + 6, y: rect.top + TITLE / 2 };
            let id = Inner::Name(zone).of(self.inside.member);
            let name =
                Thing::text(id, at, Anchor::Start, text.zone(zone), Font::BoldWord, Tone::Ink);
            let mut line = Rect { left: name.rect.right + 2, right: rect.right - 2, ..name.rect };
            scene.add(name);
            let first = facts.first().map_or(0, |fact| Font::Word.width(fact));
            self.modules(scene, zone, &mut line, first);
            let mut forms = (1..=facts.len()).rev().map(|count| facts[..count].join(" · "));
            let summary = forms.find(|it| Font::Word.width(it) <= line.width()).unwrap_or_default();
            let mut summary =
                self.note(Inner::Summary(zone), Point { x: line.left, ..at }, &summary);
            // its place doesn't depend on its words, so they're swapped and never slide
            summary.rect.right = line.left;
            summary.captions[0].x = 0;
            // it changes with the things that it's about
            let beat = match zone {
                Zone::Requests => Beat::Request,
                Zone::Wal | Zone::Snapshot => Beat::Send,
                Zone::Log if self.is_at(Kind::Replayed) => Beat::Room,
                Zone::Log => Beat::Commit,
                Zone::Batch if self.is_at(Kind::Batch) => Beat::Notify,
                Zone::Keys | Zone::Batch | Zone::Leases => Beat::Apply,
                Zone::Watchers if self.is_at(Kind::Resumes) => Beat::Room,
                Zone::Watchers | Zone::Database | Zone::Pages => Beat::Notify,
            };
            scene.add(summary.changes(beat));
        }
    }

    /// Takes the room for the modules from the end of a line. Those of earlier steps leave `reserved` pixels for the summary.
    fn modules(&self, scene: &mut Scene, zone: Zone, line: &mut Rect, reserved: i32) {
        let Some(script) = self.script else { return };
        let text = &self.words.map;
        let here: &[Module] = match zone {
            Zone::Requests => &[Module::Server],
            Zone::Log => &[Module::Transport, Module::RaftNode],
            Zone::Keys => &[Module::Appliers],
            Zone::Batch => &[Module::Backend],
            Zone::Leases
            | Zone::Wal
            | Zone::Snapshot
            | Zone::Watchers
            | Zone::Database
            | Zone::Pages => &[],
        };
        for &module in here {
            let passes = |kind: &Kind| staging(*kind).modules.contains(&module);
            let is_now = passes(&script.step.kind);
            let is_folded = self.floor.room(zone).is_none();
            let room = line.width() - 8 - if is_now && !is_folded { 0 } else { reserved };
            let long = (module == Module::Appliers && script.step.kind == Kind::Applied)
                .then_some(text.gates);
            let name = long
                .into_iter()
                .chain([text.module(module)])
                .find(|it| Font::Word.width(it) <= room);
            let Some(name) = name.filter(|_| script.past().iter().any(passes)) else { continue };
            let rect =
                Rect::between(line.right - Font::Word.width(name) - 6, line.right, line.y(), 16);
            line.right = rect.left - 2;
            let (style, tone) =
                if is_now { (Style::Tinted, Tone::Ink) } else { (Style::Sheet, Tone::Muted) };
            let label = self.thing(Inner::Module(module), rect, Shape::Round, style);
            scene.add(label.hue(Hue::You).caption(0, name, Font::Word, tone));
        }
    }

    /// Returns what there is to say about a part, the most important first.
    fn facts(&self, scene: &Scene, zone: Zone) -> Result<Vec<String>, Blank> {
        let text = &self.words.map;
        let inside = self.inside;
        let backend = inside.backend.as_ref().map_err(|blank| *blank);
        let counted = |count, words| if count == 0 { text.none.into() } else { words };
        let mut facts = match zone {
            _ if !zone.is_on_disk() && !inside.is_running => vec![text.gone.into()],
            Zone::Keys | Zone::Leases if !inside.has_key_index => vec![text.gone.into()],
            Zone::Requests => {
                let yours = self.all.rows.request.iter().filter(|request| {
                    request.member == inside.member
                        && request.has_arrived
                        && matches!(request.progress, Progress::Waiting(_))
                });
                vec![text.requests_waiting(self.row.waiting.len() + yours.count())]
            }
            Zone::Log => {
                let log = self.row.log.as_ref().map_err(|blank| *blank)?;
                let applied = log.applied.map(|index| text.applied_to(index));
                [text.committed_to(log.committed)].into_iter().chain(applied).collect()
            }
            Zone::Leases => vec![counted(inside.leases.count, text.in_all(inside.leases.count))],
            Zone::Wal => {
                let wal = inside.wal.as_ref().map_err(|blank| *blank)?;
                let syncing = (wal.written > wal.synced).then(|| text.syncing(wal.written));
                let slow = self.row.has_slow_disk.then(|| self.words.rows.slow_disk.into());
                [text.synced_to(wal.synced)].into_iter().chain(syncing).chain(slow).collect()
            }
            Zone::Snapshot => {
                vec![inside.snapshot.map_or(text.none.into(), |it| text.up_to(it.index))]
            }
            Zone::Watchers => self.about_watchers(),
            Zone::Keys => {
                let store = self.row.store.as_ref().map_err(|blank| *blank)?;
                let own = scene.things.iter().filter(|it| it.id.member == Some(inside.member));
                let shown = own.filter(|thing| matches!(thing.id.what, What::Key(_))).count();
                let more = (store.count > shown).then(|| text.more_keys(store.count - shown));
                more.into_iter().chain([self.words.stage.revision(store.revision)]).collect()
            }
            Zone::Batch => vec![match backend?.batch.iter().map(|tile| tile.count).sum() {
                Some(0) => text.no_revisions.into(),
                Some(rows) => text.rows(rows),
                None => text.many_rows.into(),
            }],
            Zone::Database => vec![text.up_to(backend?.index)],
            Zone::Pages => vec![text.pages_used(backend?.used_pages, backend?.free_pages)],
        };
        // a decision that has found no place in its part
        let is_marked = scene.find(&Inner::Mark(Mark::Decision).of(inside.member)).is_some();
        let step = self.script.map(|script| &script.step).filter(|_| !is_marked);
        let decision = step.filter(|step| matches!(step.kind, Kind::Compared | Kind::SnapshotDue));
        if let Some(step) = decision.filter(|step| staging(step.kind).subjects[0] == zone) {
            facts.insert(0, self.words.title(step).replace('`', ""));
        }
        Ok(facts)
    }

    fn about_watchers(&self) -> Vec<String> {
        let text = &self.words.map;
        let watchers = &self.inside.watchers;
        let mut facts = Vec::new();
        if let Some(stream) = &watchers.stream {
            facts.extend((stream.buffered > 0).then(|| text.buffer(stream.buffered, QUEUE_MAX)));
            if stream.is_unread {
                facts.push(text.not_reading(stream.client));
            } else if self.is_at(Kind::Resumes) {
                facts.insert(0, text.reading(stream.client));
            } else if stream.events.iter().any(|event| !event.has_arrived) {
                facts.push(text.on_its_way.into());
            } else if self.is_at(Kind::Received) {
                facts.push(text.received.into());
            }
        }
        facts.push(if watchers.count() == 0 {
            text.none.into()
        } else {
            text.in_all(watchers.count())
        });
        facts
    }
}
