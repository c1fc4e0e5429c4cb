//! What a story's step adds to the cards: where new elements come from, the arrow from a revision to
//! its row, and a frame around what is being read.

use super::Drawing;
use engine::lab::insight::story::Kind;
use figures::{
    read::staging::{CardId, Facet, Link, staging},
    scene::{
        Anchor, Axis, Beat, CubicBezier, Element, ElementKind, Hue, Id, Inner, Origin, Point, Rect,
        Scene, Shape, Style, Text, Tone,
    },
    text::{names, size},
};

impl Drawing<'_> {
    pub(super) fn step(&self, scene: &mut Scene) {
        let Some(kind) = self.rows.staged_step() else { return };
        for element in &mut scene.elements {
            if let Some(source) = self.source(kind, &element.id) {
                element.origin = Origin::Copy(source);
                if kind == Kind::Applied {
                    element.beat = Beat::Apply;
                }
            } else if is_only_revealed(kind, &element.id.kind) {
                element.origin = Origin::InPlace;
                element.beat = Beat::Room;
            }
        }

        let Some(revision) = self.rows.focus.revision else { return };
        let change = scene.elements.iter().rfind(
            |it| matches!(it.id.kind, ElementKind::Change { revision: own, .. } if own == revision),
        );
        let row = scene.find(&self.id(Inner::Row(revision)));
        if self.points_at_row()
            && let Some((change, row)) = change.zip(row)
        {
            let target = row.rect.expand(self.theme.stroke);
            let x = change.rect.clamp_x(target.shrink_x(self.theme.gap)).center_x();
            let route =
                CubicBezier::vertical(change.rect.center_bottom(), Point { x, y: target.top });
            let arrow = Element::new(
                self.id(Inner::Pointer),
                Rect::default(),
                Shape::Arrow(route),
                Style::Line,
            );
            scene.add(arrow.hue(Hue::You).beat(Beat::Store));
        }

        let is_read = |element: &&Element| {
            let what = &element.id.kind;
            matches!(kind, Kind::Unsynced | Kind::Scan)
                && matches!(*what, ElementKind::Inner(Inner::Row(from) | Inner::Rows { from }) if from >= revision)
                || kind == Kind::TooOld && *what == ElementKind::Number(Axis::Revision, revision)
        };
        if let Some(rect) =
            scene.elements.iter().filter(is_read).map(|element| element.rect).reduce(Rect::union)
        {
            self.mark_read(scene, kind, rect.expand(self.theme.stroke));
        }
    }

    /// Returns true if the step has an arrow from a change down to its row.
    pub(super) fn points_at_row(&self) -> bool {
        let kind = self.rows.staged_step();
        matches!(kind, Some(Kind::Put | Kind::Deleted | Kind::Fetch | Kind::Reapplied))
    }

    /// Returns what a step finds or decides, if no card's contents show that.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step changes what a card holds")]
    pub(super) fn decision(&self, card_id: CardId) -> Option<String> {
        let words = self.words;
        let script = self.rows.script.as_ref()?;
        if script.step.kind == Kind::Ready && card_id == CardId::Log {
            return self.unseen_sending();
        }
        if self.layout.subjects.first() != Some(&card_id) {
            return None;
        }

        Some(match script.step.kind {
            Kind::Compared => words.title(&script.step).replace('`', ""),
            Kind::SnapshotDue => words.inside.due(script.focus.index?),
            Kind::Applied if script.focus.changes > 1 => {
                let revision = script.focus.revision?;
                format!("{revision}.0 – {revision}.{}", script.focus.changes - 1)
            }
            Kind::Pages => words.inside.file_size(&size(self.inside.backend.as_ref().ok()?.bytes)),
            Kind::Victim | Kind::Retried => words.inside.kept_event.into(),
            Kind::Resumes => words.inside.reading(script.focus.watcher?),
            _ => return None,
        })
    }

    /// Says where entries are going, if the picture has no peers to show that.
    fn unseen_sending(&self) -> Option<String> {
        let words = self.words;
        let own = self.rows.network.messages.iter().filter(|it| it.from == self.inside.member);
        let receivers = Vec::from_iter(own.filter(|it| !it.entries.is_empty()).map(|it| it.to));
        let is_unseen = self.hints.omitted.any_card() && !receivers.is_empty();
        is_unseen.then(|| words.inside.sending_to(&names(words.pictures(), &receivers)))
    }

    /// Frames what is being read. The rows that a watcher still has to read get a bracket and a word.
    fn mark_read(&self, scene: &mut Scene, kind: Kind, rect: Rect) {
        let (theme, id) = (&self.theme, self.id(Inner::Probe));
        if kind != Kind::Unsynced {
            let frame = Element::new(id, rect, Shape::Box(theme.padding), Style::Line);
            return scene.add(
                frame
                    .hue(if kind == Kind::TooOld { Hue::Alarm } else { Hue::You })
                    .beat(Beat::Apply),
            );
        }

        let Rect { left, right, bottom, .. } = rect.shrink_x(theme.gap);
        let bracket = format!("M{left} {bottom}v{}H{right}V{bottom}", theme.gap);
        scene.add(Element::path(id, bracket, Style::Line).hue(Hue::You).beat(Beat::Apply));

        let Some((card, client)) = self.layout.card(CardId::Database).zip(self.rows.focus.watcher)
        else {
            return;
        };
        let line = Rect {
            top: bottom + theme.gap,
            bottom: bottom + theme.gap + theme.chip_height,
            ..rect
        };
        let text = theme.fit(
            [Text::words(self.painter.words.inside.unseen(client)).bold().tone(Tone::Hue)],
            line.width(),
        );
        if line.bottom <= card.whole.bottom {
            scene.add(
                theme
                    .label(self.id(Inner::ProbeName), &text, line, Anchor::Middle)
                    .hue(Hue::You)
                    .beat(Beat::Apply),
            );
        }
    }

    /// Returns where an element comes from in this step, if that isn't where it usually does.
    fn source(&self, kind: Kind, id: &Id) -> Option<Id> {
        let member = self.inside.member;
        if id.member.is_some_and(|owner| owner != member) {
            return None;
        }

        let followed_entry = || {
            let mut entries =
                self.row.log.iter().flat_map(|log| &log.cells).flat_map(|cell| &cell.entry);
            let entry = entries.find(|entry| entry.is_followed)?;
            Some(ElementKind::Entry { index: entry.index, term: entry.term }.of(member))
        };
        match (kind, &id.kind) {
            (Kind::Applied, ElementKind::Number(Axis::Revision, revision))
                if self.rows.focus.revision == Some(*revision) =>
            {
                followed_entry()
            }
            (Kind::Reapplied, ElementKind::Change { .. })
                if self.hints.omitted.card(CardId::Log) =>
            {
                let mut entries =
                    self.row.log.iter().flat_map(|log| &log.cells).flat_map(|cell| &cell.entry);
                let entry =
                    entries.find(|entry| Some(entry.index) == self.rows.outlook.reapplied)?;
                Some(self.id(Inner::Record { index: entry.index, term: entry.term }))
            }
            (Kind::Granted, ElementKind::Inner(Inner::Lease(_))) => followed_entry(),
            (Kind::Replayed, &ElementKind::Entry { index, term }) => {
                Some(self.id(Inner::Record { index, term }))
            }
            (Kind::Restored | Kind::Installed, ElementKind::Change { revision, .. })
            | (Kind::Missed, ElementKind::Inner(Inner::Event(revision))) => {
                Some(self.id(Inner::Row(*revision)))
            }
            (Kind::Installed, ElementKind::Inner(Inner::Row(_) | Inner::Rows { .. })) => {
                Some(ElementKind::Member.of(self.row.member.lead.machine?))
            }
            (Kind::Appended, ElementKind::Entry { .. }) if self.rows.has_passed(Kind::Expired) => {
                Some(self.id(Inner::Lease(self.rows.focus.lease?)))
            }
            _ => None,
        }
    }
}

/// Returns true for what a step doesn't write. If it appears, its card has opened, and a flight from
/// the log would say that it's new.
#[expect(clippy::wildcard_enum_match_arm, reason = "nothing else flies in from the log")]
fn is_only_revealed(step: Kind, element: &ElementKind) -> bool {
    match element {
        ElementKind::Inner(Inner::Record { .. }) => !staging(step).changes.contains(&Facet::Wal),
        ElementKind::Inner(Inner::Row(_)) | ElementKind::Change { .. } => {
            !staging(step).links.contains(&Link::Write)
        }
        _ => false,
    }
}
