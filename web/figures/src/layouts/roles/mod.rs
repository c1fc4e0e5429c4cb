//! A box for each of Raft's roles, with the members that have it. The arrow that was just taken is lit.
//!
//! ```text
//!         ╭───────╮ ╭───────────╮ ╭───────╮
//!  [ (n2)(n3) ] [               ] [  (n1)   ] [        ]  (n4)
//!  [ follower ] [ pre-candidate ] [candidate] [ leader ]  down
//!       ╰───────────────┴──────────────┴──────────╯
//! ```

mod layout;

use super::LayoutHints;
use crate::{
    read::{Row, Rows, Source, disks::Disks, roles::RoleChange},
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Font, Hue, Layer, Rect, Scene, Shape, Style, Text,
        Theme, Tone,
    },
    text::Words,
    widgets::{
        Member, Painter, detail_id,
        member::{MARK_SIZE, Mark},
    },
};
use account::{cluster::frame::Role, survey::is_cut_off};
pub use layout::height;
use layout::{Layout, ROLES};

const MAX_DIAMETER: Em = Em(3.4);
/// A member's place is at most this wide.
const MAX_PITCH: Em = Em(4.6);

struct Figure<'a> {
    painter: Painter<'a>,
    source: &'a Source<'a>,
    rows: &'a Rows,
    layout: Layout,
}

pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    disks: &mut Disks,
) -> (Rows, Scene) {
    let rows = Rows::read_members(source, disks);
    let seated = Vec::from_iter(rows.rows.iter().filter(|row| row.member.has_seat()));
    let has_down = seated.iter().any(|row| row.member.role == Role::Crashed);
    let layout = Layout::new(&hints.theme, hints.stage, seated.len(), rows.omitted, has_down);
    let painter = Painter { theme: layout.theme, words, names: &rows.short_names() };
    let figure = Figure { painter, source, rows: &rows, layout };

    let (width, height) = hints.stage.size();
    let mut scene = Scene { width, height, elements: Vec::new() };
    figure.arrows(&mut scene);
    figure.boxes(&mut scene, &seated);
    figure.legend(&mut scene, &seated);
    (rows, scene)
}

impl Figure<'_> {
    fn arrows(&self, scene: &mut Scene) {
        let (theme, text) = (&self.painter.theme, &self.painter.words.ring);
        let change = RoleChange::newest(self.source, self.rows);
        let label = |nth, words: &str, is_lit, frame, anchor| {
            let words =
                Text::words(words).bold().tone(if is_lit { Tone::Hue } else { Tone::Muted });
            let id = detail_id(Layer::Elements, "reason", nth).shared();
            theme.label(id, &words, frame, anchor).hue(Hue::You).changes(Beat::Win)
        };

        for (nth, arrow) in self.layout.arrows.iter().enumerate() {
            let is_lit = change.is_some_and(|it| (it.from, it.to) == (arrow.from, arrow.to));
            let line = |layer, hue| {
                let id = detail_id(layer, "arrow", nth).shared();
                Element::new(id, Rect::default(), arrow.shape.clone(), Style::Line).hue(hue)
            };
            // the ways back share their end, so the lit one lies above the others
            scene.add(line(Layer::Lines, Hue::Grey));
            if is_lit {
                scene.add(line(Layer::Ways, Hue::You).classes("taken").beat(Beat::Win));
            }
            if let Some((frame, anchor)) = arrow.label {
                scene.add(label(nth, text.role_reasons[nth], is_lit, frame, anchor));
            }
        }

        let is_lit = change.is_some_and(|it| it.to == Role::Follower);
        let footer = self.layout.footer;
        let lines = theme.wrap_in(Font::BoldWord, text.back_to_follower, footer.width());
        let mut block = footer.with_height(theme.line_height * lines.len() as i32);
        for (nth, line) in lines.iter().enumerate() {
            let (nth, frame) = (text.role_reasons.len() + nth, block.take_top(theme.line_height));
            scene.add(label(nth, line, is_lit, frame, Anchor::Middle));
        }
    }

    fn boxes(&self, scene: &mut Scene, seated: &[&Row]) {
        let (theme, words, is_column) =
            (&self.painter.theme, self.painter.words, self.layout.is_column);
        let having =
            |role| Vec::from_iter(seated.iter().copied().filter(|it| it.member.role == role));
        let large =
            theme.with_type_size(theme.type_size + if is_column { 0 } else { theme.stroke });

        for (nth, (role, frames)) in ROLES.into_iter().zip(&self.layout.boxes).enumerate() {
            let id = detail_id(Layer::Ground, "role", nth).shared();
            scene.add(Element::new(id, frames.rect, Shape::Box(theme.line_height), Style::Card));
            let name = Text::words(words.stage.role(role)).bold();
            let id = detail_id(Layer::Elements, "role", nth).shared();
            let anchor = if is_column { Anchor::Start } else { Anchor::Middle };
            scene.add(large.label(id, &name, frames.name, anchor));

            let has_terms = !self.rows.omitted.terms;
            self.seat(scene, &having(role), frames.seats, has_terms);
        }

        let (down, mut frame) = (having(Role::Crashed), self.layout.down);
        if !down.is_empty() {
            let most = theme.chip_pitch() + theme.px(MAX_PITCH) * down.len() as i32;
            frame = frame.at_most(frame.width(), most);
            let name = Text::note(words.stage.role(Role::Crashed)).bold();
            let id = detail_id(Layer::Elements, "role", ROLES.len()).shared();
            let line = frame.take_bottom(theme.line_height);
            scene.add(theme.label(id, &name, line, Anchor::Middle));
            self.seat(scene, &down, frame.shrink_x(theme.stroke), false);
        }
    }

    /// Draws members as large as a frame allows.
    fn seat(&self, scene: &mut Scene, members: &[&Row], frame: Rect, has_terms: bool) {
        let (painter, theme) = (&self.painter, &self.painter.theme);
        let small = theme.with_type_size(theme.type_size - theme.stroke);
        let note = if has_terms { small.line_height } else { 0 };

        for (row, place) in members.iter().zip(places(theme, frame, members.len(), note)) {
            let view = &row.member;
            let diameter = place.height() - note;
            let circle = Rect { bottom: place.bottom - note, ..place }.at_most(diameter, diameter);
            let circle = circle.expand(-theme.stroke);
            Member { marks: self.marks(row), ..Member::button(painter.words, row) }
                .draw(painter, scene, circle);

            if has_terms {
                let term = Text::words(painter.words.inside.term(view.term));
                let wordings = [term, Text::literal(view.term)].map(|it| it.tone(Tone::Muted));
                let term = small.fit(wordings, place.width() - theme.stroke);
                let (id, line) =
                    (ElementKind::Term.of(view.id), circle.expand(theme.stroke).below(note));
                scene.add(small.label(id, &term, line, Anchor::Middle).changes(Beat::Win));
            }
        }
    }

    fn marks(&self, row: &Row) -> Vec<Mark> {
        let (world, sides) = (self.source.timeline.world(), &self.source.frame.sides.groups);
        Mark::of(row, is_cut_off(world, sides, row.member.id))
    }

    /// Explains the marks that some member has.
    fn legend(&self, scene: &mut Scene, seated: &[&Row]) {
        let theme = self.painter.theme.with_type_size(self.painter.theme.type_size - 2);
        let is_used = |mark: &Mark| {
            seated.iter().any(|row| {
                self.marks(row).contains(mark) || row.member.paused && *mark == Mark::Paused
            })
        };
        for (mark, mut frame) in Mark::ALL.into_iter().filter(is_used).zip(self.layout.legend) {
            mark.draw(scene, None, 0, frame.take_left(MARK_SIZE).center());
            frame.take_left(theme.gap);
            let name = theme.fit([mark.name(self.painter.words)], frame.width());
            let id = detail_id(Layer::Elements, "legend", mark as usize).shared();
            scene.add(theme.label(id, &name, frame, Anchor::Start));
        }
    }
}

/// Returns the places of so many circles, each with a `note` below it, in the grid that makes them largest.
fn places(theme: &Theme, frame: Rect, count: usize, note: i32) -> Vec<Rect> {
    let diameter = |columns: usize| {
        let (across, down) =
            (frame.width() / columns as i32, frame.height() / count.div_ceil(columns) as i32);
        (across - theme.stroke).min(down - note).min(theme.px(MAX_DIAMETER) + theme.gap).max(0)
    };
    let Some(columns) = (1..=count).max_by_key(|it| diameter(*it)) else { return Vec::new() };
    let lines = count.div_ceil(columns);
    let pitch = (frame.width() / columns as i32).min(theme.px(MAX_PITCH));
    let height = diameter(columns) + note;
    let block = frame.at_most(frame.width(), (height + theme.padding) * lines as i32);

    let place = |at: usize| {
        let (line, column) = (at / columns, at % columns);
        let neighbours = columns.min(count - line * columns);
        let line = block.row(line, lines).align(pitch * neighbours as i32, height, Anchor::Middle);
        line.column(column, neighbours)
    };
    (0..count).map(place).collect()
}
