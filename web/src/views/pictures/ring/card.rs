//! A member's card: the end of its log, and what it has of one key. All cards show the same indexes.
//!
//! ```text
//! log  [cat][…][del][dog][owl]    log  [cat][del][dog][owl]
//! pet  (● cat ×) (● dog >         pet = dog      revision 4
//! rev   2     3   4       old
//!                                 log  [][][][]    revision 4
//! leader of term 2
//! ```

use super::{
    Drawing,
    layout::CardFrame,
    seating::Seat,
    space::{FreeSpace, Prefer},
};
use crate::views::pictures::parts::member::label;
use engine::sim::Peer;
use model::{
    present::{
        cluster::{
            frame::{MemberView, Role},
            tally::Topic,
        },
        pictures::{
            parts::{Label, staging::Facet},
            rows::Row,
        },
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Hue, Layer, Origin, Point, Rect, Ring, Scene,
        Shape, Style, Text, Theme, Tone,
    },
};

/// The column of the words "log" and "rev".
pub(super) const LABEL_WIDTH: Em = Em(2.5);
pub(super) const TINY_WIDTH: Em = Em(5.9);
/// In place of a card, a narrow ring has only the newest entry.
pub(super) const ENTRY_WIDTH: Em = Em(4.8);

const MAX_COUNTED_KEYS: usize = 200;
const ENTRY_HEIGHT: Em = Em(2.0);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CardDetail {
    /// A full card away from its circle, with a header that names its member.
    Docked,
    /// The log, and the key's generations.
    Full,
    /// The log, and the key's value.
    Short,
    Line,
    /// On a narrow stage: the newest entry above the value.
    Tiny,
}

impl CardDetail {
    pub fn has_history(self) -> bool {
        matches!(self, CardDetail::Docked | CardDetail::Full)
    }

    pub fn height(self, theme: &Theme) -> i32 {
        let entry = theme.px(ENTRY_HEIGHT);
        match self {
            CardDetail::Docked => CardDetail::Full.height(theme) + theme.button_height,
            CardDetail::Full => {
                theme.padding + 2 * entry + theme.padding + theme.button_height + theme.stroke
            }
            CardDetail::Short => theme.dot + 2 * entry + theme.margin,
            CardDetail::Line => theme.chip_height + 2 * theme.padding,
            CardDetail::Tiny => theme.gap + 2 * theme.chip_height,
        }
    }
}

impl Drawing<'_> {
    pub(super) fn card(&self, scene: &mut Scene, space: &mut FreeSpace, row: &Row, seat: &Seat) {
        if !self.has_cards {
            return;
        }
        let theme = &self.theme;
        if self.has_only_entry(seat) {
            return self.lone_entry(scene, space, row, seat);
        }
        if self.layout.dock.is_some() && self.layout.cards.contains_key(&seat.member) {
            // with nothing at its circle, it would seem to be the only one without the entry
            let mut copy = Scene::default();
            self.lone_entry(&mut copy, space, row, seat);
            for element in copy.elements {
                scene.add(Element {
                    id: ElementKind::Second(Box::new(element.id.kind)).of(seat.member),
                    takes: None,
                    ..element
                });
            }
        }

        let tiny = || {
            let size = Rect::from_size(theme.px(TINY_WIDTH), CardDetail::Tiny.height(theme));
            let rect = space.place(seat, size, Prefer::Below)?;
            Some(CardFrame { detail: CardDetail::Tiny, rect, body: rect.shrink_x(theme.stroke) })
        };
        let Some(CardFrame { detail, rect, body }) =
            self.layout.cards.get(&seat.member).copied().or_else(tiny)
        else {
            return;
        };

        let radius = if detail == CardDetail::Tiny { theme.padding } else { theme.margin };
        let ground =
            Element::new(Ring::Card.of(seat.member), rect, Shape::Box(radius), Style::Raised)
                .origin(Origin::Within(self.layout.disc(seat)));
        let below =
            Rect { top: rect.top + theme.gap, bottom: rect.bottom + theme.stroke / 2, ..rect };
        scene.add(Element {
            id: Ring::Shadow.of(seat.member),
            rect: below,
            style: Style::Shadow,
            ..ground.clone()
        });
        scene.add(ground);
        match detail {
            CardDetail::Docked => self.docked_card(scene, row, body),
            CardDetail::Full => self.full_card(scene, row, body),
            CardDetail::Short => self.short_card(scene, row, body),
            CardDetail::Line => self.line_card(scene, row, body.with_height(theme.chip_height)),
            CardDetail::Tiny => self.tiny_card(scene, row, body),
        }
    }

    /// Returns true if a member has no card, and its value can go without saying. That isn't so where
    /// sides are compared, where a lesson may speak of it, or at the leader if no card has it.
    fn has_only_entry(&self, seat: &Seat) -> bool {
        let is_only_card =
            self.layout.cards.is_empty() && self.layout.sheets[seat.sheet].hub == Some(seat.member);
        let is_value_wanted = is_only_card || self.layout.sheets.len() > 1 || self.hints.is_guided;
        let has_room = seat.pitch > CardDetail::Tiny.height(&self.theme) + self.theme.gap;
        !(self.layout.cards.contains_key(&seat.member) || is_value_wanted && has_room)
    }

    fn lone_entry(&self, scene: &mut Scene, space: &mut FreeSpace, row: &Row, seat: &Seat) {
        let theme = &self.theme;
        let size = Rect::from_size(theme.px(ENTRY_WIDTH), theme.chip_height);
        if let Some(line) = space.place(seat, size, Prefer::Below) {
            let width = self.entry_widths.get(self.subject_column());
            self.narrow_log(
                scene,
                row,
                line,
                width.is_none_or(|it| it + theme.line_height <= line.width()),
            );
        }
    }

    fn docked_card(&self, scene: &mut Scene, row: &Row, mut body: Rect) {
        let view = &row.member;
        let header = &mut body
            .take_top(self.theme.button_height)
            .translate(Point { x: 0, y: self.theme.gap });
        for (kind, text) in [
            (ElementKind::Ring(Ring::CardName), Text::literal(view.id).bold()),
            (ElementKind::Role, self.role(view)),
            (ElementKind::Term, self.term(view)),
        ] {
            self.write(scene, row, kind, vec![text], header, Anchor::Start);
        }
        self.full_card(scene, row, body);
    }

    fn full_card(&self, scene: &mut Scene, row: &Row, mut body: Rect) {
        let theme = &self.theme;
        body.take_top(theme.padding);
        let is_unread =
            |facet| self.rows.reveal.as_ref().is_some_and(|it| it.is_unread(row.member.id, facet));
        let entries = body.take_top(theme.px(ENTRY_HEIGHT));
        if !is_unread(Facet::Log) {
            self.titled_log(scene, row, entries, false);
        }
        if is_unread(Facet::KeyIndex) {
            return;
        }

        body.take_top(theme.padding);
        let (bands, mut numbers) =
            (body.take_top(theme.px(ENTRY_HEIGHT)), body.take_top(theme.button_height));
        self.history(scene, row, bands, numbers);

        let drawn = scene
            .elements
            .iter()
            .filter(|it| it.id.kind.layer() > Layer::Lines && it.rect.intersects(numbers));
        numbers.left = drawn.map(|it| it.rect.right + theme.gap).fold(numbers.left, i32::max);
        self.write(scene, row, ElementKind::Note, self.store_notes(row), &mut numbers, Anchor::End);
    }

    /// Writes beside a full card what sets its member apart. A follower in its leader's term needs no word.
    pub(super) fn standing(
        &self,
        scene: &mut Scene,
        space: &mut FreeSpace,
        row: &Row,
        seat: &Seat,
    ) {
        if self.layout.cards.get(&seat.member).is_none_or(|it| it.detail != CardDetail::Full) {
            return;
        }
        let (theme, view) = (&self.theme, &row.member);
        // a tally names its candidate's role and term
        let is_counting = row.tally.as_ref().is_some_and(|it| {
            matches!(view.role, Role::Candidate | Role::PreCandidate)
                && matches!(it.topic, Topic::Votes | Topic::PreVotes)
        });
        let role = if label(self.painter.words, view).is_some() {
            self.role(view)
        } else {
            Text::default()
        };
        let term = if self.names_term(view) { self.term(view) } else { Text::default() };
        let width = theme.width(&role) + theme.width(&term);
        // where logs differ, the terms say why
        if width == 0 || is_counting && self.rows.agreement.conflict().is_none() {
            return;
        }

        let size = Rect::from_size(width + theme.padding, theme.line_height);
        let Some(mut line) = space.place_remark(seat, size) else { return };
        self.write(scene, row, ElementKind::Role, vec![role], &mut line, Anchor::Start);
        self.write(scene, row, ElementKind::Term, vec![term], &mut line, Anchor::Start);
    }

    /// Returns true if a member's term differs from its leader's, or it has no other leader.
    fn names_term(&self, view: &MemberView) -> bool {
        let leader =
            view.lead.machine.and_then(|id| self.frame.member(id)).filter(|it| it.id != view.id);
        // a lesson may speak of any member's term
        self.hints.is_guided || leader.is_none_or(|it| it.term != view.term)
    }

    fn short_card(&self, scene: &mut Scene, row: &Row, mut body: Rect) {
        let theme = &self.theme;
        body.take_top(theme.dot);
        self.titled_log(
            scene,
            row,
            body.take_top(theme.px(ENTRY_HEIGHT)),
            self.layout.dock.is_some(),
        );

        // the value leaves about half of the line to the member's state
        let half = Rect { right: body.center_x() + theme.line_height, ..body };
        let larger = if body.width() > theme.px(TINY_WIDTH) * 2 {
            theme.with_type_size(theme.type_size + theme.stroke)
        } else {
            *theme
        };
        if let Some(value) = self.value(&larger, row, half, Anchor::Start) {
            body.left = value.rect.right + theme.padding;
            scene.add(value);
        }
        self.state(scene, row, body, true);
    }

    fn line_card(&self, scene: &mut Scene, row: &Row, mut line: Rect) {
        let theme = &self.theme;
        if row.member.role == Role::Crashed {
            self.write(
                scene,
                row,
                ElementKind::Role,
                vec![self.role(&row.member).bold()],
                &mut line,
                Anchor::Start,
            );
            let behind = row.log.iter().filter(|log| log.behind > 1);
            let behind = behind.map(|log| {
                Text::words(self.painter.words.rows.behind(log.behind)).tone(Tone::Alarm)
            });
            return self.write(
                scene,
                row,
                ElementKind::Missing,
                behind.collect(),
                &mut line,
                Anchor::Start,
            );
        }

        let title = vec![Text::note(self.painter.words.ring.log)];
        self.write(scene, row, ElementKind::Title(Axis::Index), title, &mut line, Anchor::Start);
        let width = (self.measures.capacity.indexes as i32 - 1) * (theme.line_height + theme.gap);
        self.wordless_log(scene, row, line.take_left(width).with_height(theme.line_height));
        self.state(scene, row, line, false);
    }

    fn tiny_card(&self, scene: &mut Scene, row: &Row, mut body: Rect) {
        let theme = &self.theme;
        body.take_top(theme.gap);
        self.narrow_log(scene, row, body.take_top(theme.chip_height), false);
        match self.value(theme, row, body, Anchor::Middle) {
            Some(value) if !row.member.paused => scene.add(value),
            _ => self.state(scene, row, body.shrink_x(theme.gap), false),
        }
    }

    /// Writes the first wording that fits at one end of a line, and takes its room from that line.
    pub(super) fn write(
        &self,
        scene: &mut Scene,
        row: &Row,
        kind: ElementKind,
        wordings: Vec<Text>,
        line: &mut Rect,
        anchor: Anchor,
    ) {
        let theme = &self.theme;
        let text = theme.fit(wordings, line.width());
        if text.is_empty() {
            return;
        }
        let label = theme.label(kind.of(row.member.id), &text, *line, anchor);
        let width = label.rect.width() + theme.padding;
        if anchor == Anchor::End {
            line.take_right(width)
        } else {
            line.take_left(width)
        };
        scene.add(label.hue(Hue::Term(row.member.term)));
    }

    /// Fills a line from the right with what sets a member apart. A plain follower has its revision there.
    fn state(&self, scene: &mut Scene, row: &Row, mut line: Rect, has_value: bool) {
        let (words, view) = (self.painter.words, &row.member);
        let mut write =
            |kind, wordings| self.write(scene, row, kind, wordings, &mut line, Anchor::End);

        if self.names_term(view) {
            write(ElementKind::Term, vec![self.term(view)]);
        }
        if let Some(short) = label(words, view) {
            return write(ElementKind::Role, vec![self.role(view), Text::note(short)]);
        }

        let Some(revision) = view.revision else { return };
        let plain = [
            Text::note(words.stage.revision(revision)),
            Text::literal(format!("rev {revision}")).tone(Tone::Muted),
        ];
        if self.is_stale(row) {
            let wordings =
                [Text::words(words.ring.old_revision(revision))].into_iter().chain(plain);
            write(ElementKind::Revision, wordings.map(|it| it.tone(Tone::Alarm)).collect());
        } else {
            write(ElementKind::Revision, plain.into());
        }

        // beside one value, the other keys would seem to be gone
        if has_value && let Some(others @ 1..) = self.other_keys(row) {
            let count = vec![Text::note(words.rows.other_keys(others))];
            self.write(scene, row, ElementKind::MoreKeys, count, &mut line, Anchor::Start);
        }
    }

    /// Returns true if a member's value is old, and the newer one isn't just about to arrive. Every
    /// follower is a message behind its leader, and that's no reason for red.
    fn is_stale(&self, row: &Row) -> bool {
        let view = &row.member;
        let newest = self
            .frame
            .members
            .iter()
            .filter(|it| it.cluster == view.cluster)
            .max_by_key(|it| it.applied);
        let is_cut_off = newest.is_some_and(|it| {
            self.world.network().is_cut(Peer::Member(it.id), Peer::Member(view.id))
        });
        let lacks_entries = row.log.as_ref().is_ok_and(|log| {
            log.behind > 0 || self.rows.agreement.conflict() > Some(log.committed)
        });
        (lacks_entries || is_cut_off || view.paused)
            && row.first_history().is_some_and(|history| history.is_old)
    }

    /// Returns the wordings of the most notable fact about a store.
    fn store_notes(&self, row: &Row) -> Vec<Text> {
        let words = self.painter.words;
        let Ok(store) = &row.store else { return Vec::new() };
        if self.is_stale(row) {
            return [words.ring.store_is_old, words.rows.old]
                .map(|it| Text::words(it).tone(Tone::Alarm))
                .into();
        }

        let others = self.other_keys(row).unwrap_or(0);
        let compacted = (store.compacted > 0).then(|| words.ring.compacted(store.compacted));
        compacted
            .into_iter()
            .chain((others > 0).then(|| words.rows.other_keys(others)))
            .map(Text::note)
            .collect()
    }

    /// Counts the keys that exist besides the one on the card, unless there are too many for that.
    fn other_keys(&self, row: &Row) -> Option<usize> {
        let store = self.world.machine(row.member.id)?.server.as_ref()?.store();
        let others = store
            .key_indices()
            .filter(|(key, index)| index.is_live() && Some(*key) != self.rows.keys.first());
        (store.tree().len() <= MAX_COUNTED_KEYS).then(|| others.count())
    }

    /// Returns `pet = dog`, or as much of it as fits. A member that is down has no value to give, and its
    /// file may be behind its log.
    fn value(&self, theme: &Theme, row: &Row, frame: Rect, anchor: Anchor) -> Option<Element> {
        row.member.revision?;

        let history = row.first_history()?;
        let (key, value) = (&history.key, history.value.as_ref());
        let tone = if self.is_stale(row) { Tone::Alarm } else { Tone::Ink };
        let values: Vec<Text> = match value {
            Some(value) => self
                .painter
                .value_wordings(key, value)
                .map(|it| Text::literal("=") + it.bold().tone(tone))
                .collect(),
            None => {
                let words = self.painter.words;
                let why = if history.modified > 0 { words.ring.deleted } else { words.ring.absent };
                vec![Text::note(why), Text::note(words.rows.no_key)]
            }
        };

        // the value matters more than its key
        let name = self.painter.key_wordings(key).next().unwrap_or_default();
        let text = theme
            .fit(values.into_iter().flat_map(|it| [name.clone() + it.clone(), it]), frame.width());
        let label =
            theme.label(ElementKind::Value(key.clone()).of(row.member.id), &text, frame, anchor);
        let aliases = value.map(|value| Label::of_put(key, Some(value)).aliases());
        Some(label.aliases(aliases.unwrap_or_default()).beat(Beat::Store))
    }
}
