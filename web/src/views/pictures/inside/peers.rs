//! The line above the cards: the opened member's role, and a bar with the end of each other member's log.
//! A partition is a gap in that bar.

use super::Drawing;
use engine::base::MachineId;
use figures::{
    layouts::FormFactor,
    read::{Piece, Row, staging::CardId},
    scene::{
        Anchor, Beat, CubicBezier, Element, ElementKind, Em, Flight, Hue, Inner, MotionPath,
        Origin, Rect, Scale, Scene, Shape, Style, Text, Tone,
    },
    widgets::{Faces, Log, Member, member::state_word, message::dot},
};
use model::stable_sort::Order;

/// The room for the opened member's role and term.
const OWN_WIDTH: Em = Em(11.5);
/// On a narrow stage, the switch between the halves lies at the end of the line.
const SWITCH_WIDTH: Em = Em(8.0);
/// With this much room beside its circle, a peer says that its squares are a log.
const NAMED_PEER_WIDTH: Em = Em(10.0);
/// How many of the newest columns a peer shows.
const PEER_COLUMNS: usize = 3;

impl Drawing<'_> {
    pub(super) fn peers(&self, scene: &mut Scene) {
        let (theme, circle, mut line) = (&self.theme, self.circle(), self.layout.peers);
        let has_crown = self.rows.has_roles() && !self.layout.is_narrow;
        Member { has_crown, ..Member::button(self.painter.words, self.row) }.draw(
            &self.painter,
            scene,
            circle,
        );
        if self.hints.omitted.any_card() || line.height() == 0 {
            return;
        }

        if self.layout.is_narrow {
            line.left = circle.right + theme.padding;
        } else {
            self.own(scene, line.take_left(theme.px(OWN_WIDTH)));
        }
        if self.layout.form_factor != FormFactor::Wide {
            line.take_right(theme.px(SWITCH_WIDTH));
        }

        // its own side comes first
        let member = self.inside.member;
        let mut sides: Vec<_> = self.rows.network.sheets.iter().collect();
        sides.order_by_key(|side| !side.members.contains(&member));
        let gaps = theme.padding * (sides.len() as i32 - 1);
        let width = (line.width() - gaps) / (self.rows.rows.len() as i32 - 1).max(1);

        for (number, side) in sides.into_iter().enumerate() {
            let peers: Vec<&Row> = side
                .members
                .iter()
                .filter(|id| **id != member)
                .filter_map(|id| self.rows.row(*id))
                .collect();
            let mut bar = line.take_left(width * peers.len() as i32);
            line.take_left(theme.padding);
            if !peers.is_empty() {
                let style = if side.verdict.is_some_and(|it| !it.is_majority) {
                    Style::Stranded
                } else {
                    Style::Sheet
                };
                scene.add(Element::new(
                    ElementKind::Inner(Inner::Peers(number)).shared(),
                    bar,
                    Shape::Round,
                    style,
                ));
            }
            for peer in peers {
                self.peer(scene, peer, bar.take_left(width));
            }
        }
    }

    fn own(&self, scene: &mut Scene, mut frame: Rect) {
        let (theme, words, view) = (&self.theme, self.painter.words, &self.row.member);
        let role = match view.alarm {
            Some(alarm) => Text::literal(alarm.name()).tone(Tone::Alarm),
            None => Text::words(state_word(words, view)),
        };
        let term = if !self.inside.is_running {
            Text::default()
        } else {
            Text::note(words.inside.term(view.term))
        };
        for (kind, text) in [(ElementKind::Role, role.bold()), (ElementKind::Term, term)] {
            let text = theme.fit([text], frame.width());
            scene.add(theme.label(kind.of(view.id), &text, frame, Anchor::Start));
            frame.take_left(theme.width(&text) + theme.padding);
        }
    }

    /// Draws a circle, and with room for them its newest entries and its revision.
    fn peer(&self, scene: &mut Scene, row: &Row, mut frame: Rect) {
        let (theme, member) = (&self.theme, row.member.id);
        let place = frame.take_left(frame.height().min(frame.width()));
        let side = (theme.button_height + theme.stroke).min(place.width() - 2 * theme.stroke);
        let peer = Member { has_crown: false, ..Member::button(self.painter.words, row) };
        peer.draw(&self.painter, scene, Rect::square(place.center(), side));
        frame.take_left(theme.gap);

        let width = (theme.line_height + theme.stroke) * PEER_COLUMNS as i32;
        if frame.width() < width {
            return;
        }
        let name = Text::note(self.painter.words.inside.peer_log);
        if frame.width() >= theme.px(NAMED_PEER_WIDTH) {
            let place = frame.take_left(theme.width(&name) + theme.gap);
            scene.add(theme.label(ElementKind::Note.of(member), &name, place, Anchor::Start));
        }

        let skipped = self.rows.indexes.len().saturating_sub(PEER_COLUMNS);
        let strip = frame.take_left(width).with_height(theme.type_size);
        let scale = Scale::new(&self.rows.indexes[skipped..], PEER_COLUMNS, strip);
        for cell in row.log.iter().flat_map(|log| &log.cells) {
            let Some((column, entry)) =
                cell.piece.column.checked_sub(skipped).zip(cell.entry.as_ref())
            else {
                continue;
            };
            let rect = self.painter.in_column(scale.piece(Piece { column, ..cell.piece }, strip));
            let square = Log { rows: self.rows, row, scale, faces: Faces::Values }.entry(
                &self.painter,
                entry,
                cell.safety,
                rect,
            );
            let origin =
                if square.hue.is_yours() { square.origin.clone() } else { Origin::InPlace };
            scene.add(Element { captions: Vec::new(), origin, ..square });
        }

        self.entries_in_flight(scene, member, scale, strip);

        frame.left = scale.start_of(i64::MAX);
        let Ok(store) = &row.store else { return };
        let frame = frame.shrink_x(theme.gap);
        let wordings = [
            Text::words(self.painter.words.stage.revision(store.revision)),
            Text::literal(format!("rev {}", store.revision)),
        ];
        let text = theme.fit(wordings, frame.width()).tone(Tone::Muted);
        scene.add(
            theme
                .label(ElementKind::Revision.of(member), &text, frame, Anchor::Start)
                .beat(Beat::Store),
        );
    }

    /// Draws the entries that the opened member is sending to a peer.
    fn entries_in_flight(&self, scene: &mut Scene, member: MachineId, scale: Scale, strip: Rect) {
        // a step holds the clock as an entry leaves, so it shows where the entry is going
        for message in self.rows.network.messages.iter().filter(|it| {
            it.from == self.inside.member && it.to == member && !it.is_doomed && !it.packet.held
        }) {
            for entry in &message.entries {
                let Some(rect) = scale.around(entry.index as i64, strip) else { continue };
                let kind = ElementKind::Entry { index: entry.index, term: entry.term };
                let copy = Element {
                    rect: self.painter.in_column(rect),
                    ..dot(&self.painter, kind.of(member))
                };
                let start =
                    self.layout.card(CardId::Log).map_or(self.layout.memory, |card| card.body);
                let way = MotionPath::CubicBezier(CubicBezier::vertical(
                    start.right_center(),
                    rect.center(),
                ));
                let flight = Flight { way, sent: message.packet.sent, due: message.packet.due };
                let copy = copy
                    .hue(if entry.is_followed { Hue::You } else { Hue::Term(entry.term) })
                    .beat(Beat::Send);
                scene.add(if self.cues.has_one_subject {
                    copy.origin(Origin::Flight(flight))
                } else {
                    copy.flying(flight, self.rows.now)
                });
            }
        }
    }
}
