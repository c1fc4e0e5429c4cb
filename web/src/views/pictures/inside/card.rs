//! What all cards have: a ground, a name, and their state in a few words. A card without room for
//! its contents still has those, so folded never looks like empty.

use super::{
    Drawing,
    layout::{CardFrames, Detail},
};
use figures::{
    read::{Blank, staging::CardId},
    scene::{
        Anchor, Beat, Control, Element, ElementKind, Hue, Inner, Rect, Scale, Scene, Shape, Style,
        Text, Tone,
    },
};
use model::state::ui::level::Level;

impl Drawing<'_> {
    /// Draws the memory and the disk, on which the cards lie.
    pub(super) fn machine(&self, scene: &mut Scene) {
        let theme = &self.theme;
        let (memory, disk) = (self.layout.memory, self.layout.disk);
        let (style, hue) = if self.inside.is_running {
            (Style::Memory, Hue::Term(self.row.member.term))
        } else {
            (Style::Solid, Hue::Grey)
        };

        // these belong to no member, so they stay when another one opens
        let ground = |inner, rect, style| {
            Element::new(
                ElementKind::Inner(inner).shared(),
                rect,
                Shape::Box(theme.card_radius),
                style,
            )
        };
        scene.add(ground(Inner::Outline, memory.union(disk), style).hue(hue).classes("memory"));
        scene.add(ground(Inner::Disk, disk, Style::Disk));
    }

    /// Names the memory and the disk.
    pub(super) fn side_names(&self, scene: &mut Scene) {
        let (theme, text, layout) = (&self.theme, &self.painter.words.inside, self.layout);
        let upright = |inner, name: &str, section: Rect| {
            let name = Text::note(name);
            let rect = section.with_x_of(layout.margin).with_height(theme.width(&name));
            Element { is_vertical: true, ..theme.tile(self.id(inner), &[name], Style::Clear, rect) }
        };

        // without cards on the log's side, the memory has room for a heading
        let mut line = layout.memory.expand(-theme.padding).take_top(theme.chip_pitch());
        line.left = layout.margin.right + theme.gap;
        let heading =
            |name: Text| theme.label(self.id(Inner::MemoryName), &name, line, Anchor::Start);
        let below_circle = Rect { top: self.circle().bottom + theme.gap, ..layout.memory };
        if !self.inside.is_running {
            scene.add(heading(Text::words(text.memory_gone).bold().tone(Tone::Inverse)));
        } else if layout.needs.is_bare {
            scene.add(heading(Text::note(text.memory)));
        } else if theme.width(&Text::note(text.memory)) <= below_circle.height() {
            scene.add(upright(Inner::MemoryName, text.memory, below_circle));
        }

        let name = Text::note(text.disk);
        scene.add(if theme.width(&name) + theme.padding < layout.margin.width() {
            let corner = layout.disk.with_x_of(layout.margin).take_bottom(theme.tile_height);
            theme.label(self.id(Inner::DiskName), &name, corner, Anchor::Middle)
        } else {
            upright(Inner::DiskName, text.disk, layout.disk)
        });
    }

    pub(super) fn card(&self, scene: &mut Scene, frames: &CardFrames) {
        let (theme, words, card_id) = (&self.theme, self.words, frames.card_id);
        let facts = self
            .facts(scene, card_id)
            .unwrap_or_else(|blank| vec![self.painter.why_blank(blank).into()]);

        let is_dark = !self.inside.is_running && !card_id.is_on_disk();
        let style = if is_dark || self.layout.needs.is_bare {
            Style::Clear
        } else if self.layout.subjects.contains(&card_id) {
            Style::Lit
        } else if frames.detail == Detail::Summary
            || self.cues.has_one_subject
            || self.is_gone(card_id)
        {
            Style::Idle
        } else {
            Style::Card
        };
        let action = if let Level::Part(part) = Level::of_card(card_id) {
            words.inside.open(words.inspect.part(part))
        } else {
            words.rows.name.into()
        };
        let spoken = words.inside.spoken(self.name(card_id), &facts.join(" · "), &action);
        let ground = Element::new(
            self.id(Inner::Zone(card_id)),
            frames.whole,
            Shape::Box(theme.card_radius),
            style,
        );
        let outline = Element { id: self.id(Inner::Subject(card_id)), ..ground.clone() };
        scene.add(ground.control(Control::Button(spoken)));
        if style == Style::Lit && self.cues.has_one_subject && self.layout.subjects[0] == card_id {
            scene.add(Element { style: Style::Line, ..outline }.hue(Hue::You));
        }

        if !is_dark {
            let tone =
                if matches!(style, Style::Lit | Style::Card) { Tone::Ink } else { Tone::Muted };
            self.title(scene, frames, &facts, tone);
        }
    }

    fn title(&self, scene: &mut Scene, frames: &CardFrames, facts: &[String], tone: Tone) {
        let (theme, card_id) = (&self.theme.heading(), frames.card_id);
        let facts = if frames.detail == Detail::Summary || self.is_gone(card_id) {
            facts
        } else {
            self.beyond_contents(card_id, facts)
        };

        // in a summary, your request stands in the place of the words
        let mut frame = self.summary_frame(frames);
        let request = scene.elements.iter().find(|it| {
            matches!(it.id.kind, ElementKind::Request(_))
                && it.flight().is_none()
                && it.rect.intersects(frame)
        });
        if let Some(request) = request {
            frame = request.rect;
        } else {
            let summary = self.summary(
                card_id,
                facts,
                frame,
                if frame.top < frames.body.top { Anchor::End } else { Anchor::Start },
            );
            frame = summary.rect;
            scene.add(summary);
        }

        let name = Text::words(self.name(card_id)).bold().tone(tone);
        let right = if frame.intersects(frames.title) {
            frame.left - theme.margin
        } else {
            frames.title.right
        };
        let name = theme.label(self.id(Inner::Name(card_id)), &name, frames.title, Anchor::Start);
        let rest = Rect { left: name.rect.right + theme.gap, right, ..frames.title };
        scene.add(name);

        // a lesson that leaves cards out hasn't come to etcd's source yet
        let has_room = frames.detail > Detail::Summary && !self.layout.is_narrow;
        if has_room && !self.hints.omitted.any_card() {
            let (theme, id) = (&self.hints.theme, self.id(Inner::SourceName(card_id)));
            let name = theme.fit([Text::literal(name_in_etcd(card_id))], rest.width());
            scene.add(theme.label(id, &name.tone(Tone::Muted), rest, Anchor::Start));
        }
    }

    fn name(&self, card_id: CardId) -> &'static str {
        let words = self.painter.words;
        if card_id == CardId::Keys && self.has_newest_changes() {
            words.inside.newest_changes
        } else {
            words.inside.card_name(card_id)
        }
    }

    /// Returns the facts that an open card's contents don't show.
    fn beyond_contents<'f>(&self, card_id: CardId, facts: &'f [String]) -> &'f [String] {
        let shows_all = match card_id {
            CardId::Requests => self.row.waiting.is_empty(),
            CardId::Log => self.row.log.is_ok(),
            CardId::Watchers => self.row.watchers.count() <= 1 && facts.len() == 1,
            CardId::Leases => self.inside.leases.count <= 1,
            CardId::Wal | CardId::Database => self.rows.omitted.indexes,
            CardId::Keys => self.rows.omitted.revisions,
            // the arrow would cross the words
            CardId::Batch => self.points_at_row(),
        };
        if shows_all { &[] } else { facts }
    }

    /// Returns the place of a card's state: beside its name, or below that if nothing else is there.
    pub(super) fn summary_frame(&self, frames: &CardFrames) -> Rect {
        let theme = &self.theme;
        let CardFrames { mut title, mut body, .. } = *frames;
        if frames.detail == Detail::Summary && body.height() >= theme.line_height {
            return body.take_top(body.height().min(theme.chip_height));
        }
        title.take_left(
            theme.heading().width(&Text::words(self.name(frames.card_id)).bold()) + theme.gap,
        );
        title.with_height(theme.chip_height)
    }

    fn summary(&self, card_id: CardId, facts: &[String], frame: Rect, anchor: Anchor) -> Element {
        let theme = &self.theme;
        let id = self.id(Inner::Summary(card_id));
        let decision = self.decision(card_id).map(Text::words);
        let decision = theme.fit(decision, frame.width() - theme.padding);
        if !decision.is_empty() {
            return theme
                .chip(id, decision, Style::Solid, frame, anchor)
                .hue(Hue::You)
                .changes(Beat::Apply);
        }

        if card_id == CardId::Database
            && self.shows_saved_index()
            && let Ok(backend) = &self.inside.backend
        {
            return self
                .painter
                .saved_index(id, backend.index, frame, anchor)
                .changes(Beat::Notify);
        }

        // it changes with the elements that it's about
        let beat = match card_id {
            CardId::Requests => Beat::Request,
            CardId::Wal => Beat::Send,
            CardId::Log => Beat::Commit,
            CardId::Keys | CardId::Leases => Beat::Apply,
            CardId::Watchers | CardId::Batch | CardId::Database => Beat::Notify,
        };
        let joined = (1..=facts.len()).rev().map(|count| facts[..count].join(" · "));
        let text = theme.fit(joined.chain(facts.iter().cloned()).map(Text::note), frame.width());
        theme.label(id, &text, frame, anchor).changes(beat)
    }

    /// Returns true if the disk shows which of the WAL's entries the database has.
    pub(super) fn shows_saved_index(&self) -> bool {
        self.hints.options.has_client && !self.rows.omitted.indexes
    }

    /// Returns what there is to say about a card, the most important first.
    fn facts(&self, scene: &Scene, card_id: CardId) -> Result<Vec<String>, Blank> {
        match card_id {
            _ if self.is_gone(card_id) => Ok(vec![self.painter.words.inside.gone.into()]),
            CardId::Requests => Ok(self.request_facts()),
            CardId::Log => self.log_facts(),
            CardId::Wal => self.wal_facts(),
            CardId::Watchers => Ok(self.watcher_facts()),
            CardId::Leases => Ok(vec![self.in_all(self.inside.leases.count)]),
            CardId::Keys => self.key_facts(scene),
            CardId::Batch => self.batch_facts(),
            CardId::Database => self.database_facts(),
        }
    }

    pub(super) fn in_all(&self, count: usize) -> String {
        let text = &self.painter.words.inside;
        if count == 0 { text.none.into() } else { text.in_all(count) }
    }

    /// Names a line, to the left of its scale.
    pub(super) fn line_name(
        &self,
        scene: &mut Scene,
        inner: Inner,
        name: &str,
        scale: Scale,
        line: Rect,
    ) {
        let frame = Rect { right: scale.left - self.theme.padding, ..line };
        let name = self.theme.fit([Text::words(name)], frame.width());
        scene.add(self.theme.label(self.id(inner), &name, frame, Anchor::End));
    }

    /// Says what an empty card is for.
    pub(super) fn purpose(&self, scene: &mut Scene, card_id: CardId, frame: Rect) {
        // in a story, it would compete with the step
        if self.layout.needs.is_bare || self.cues.has_one_subject {
            return;
        }
        let theme = &self.hints.theme;
        let text =
            theme.fit([Text::note(self.painter.words.inside.purpose(card_id))], frame.width());
        scene.add(theme.label(self.id(Inner::Hint(card_id)), &text, frame, Anchor::Middle));
    }

    /// Outlines the columns from `first` on, which are still free.
    pub(super) fn vacant_columns(
        &self,
        scene: &mut Scene,
        card_id: CardId,
        scale: Scale,
        first: usize,
        line: Rect,
    ) {
        if !self.cues.has_spare_room && first > 0 || self.layout.needs.is_bare {
            return;
        }
        for position in first..scale.capacity {
            let rect = self.painter.in_column(scale.column(position, line));
            scene.add(self.theme.tile(
                self.id(Inner::Vacant(card_id, position)),
                &[],
                Style::Hollow,
                rect,
            ));
        }
    }
}

/// Returns what to look for in etcd's source.
fn name_in_etcd(card_id: CardId) -> &'static str {
    match card_id {
        CardId::Requests => "gRPC",
        CardId::Log => "raft node",
        CardId::Wal => "write-ahead log",
        CardId::Watchers => "mvcc",
        CardId::Leases => "lessor",
        CardId::Keys => "treeIndex",
        CardId::Batch => "batchTx",
        CardId::Database => "BoltDB",
    }
}
