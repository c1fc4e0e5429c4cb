//! The logs alone: each entry's term, and what each member answers a candidate or a leader.
//!
//! ```text
//!        1–16  17  18  19  20      Its vote for n2
//! (n2)    …     2   2   5          (n2)(n3) a majority ✓
//! (n3)    …     2   2  · · · · · · yes  its last term is lower
//! (n4)    …     2   2   5   5  · · no   same last term, but longer
//! ```

mod answers;
mod layout;
mod log;
mod messages;

use super::{FormFactor, LayoutHints};
use crate::{
    options::Half,
    read::{Row, Rows, Source, disks::Disks, terms::Exchange},
    scene::{
        Anchor, Axis, Element, ElementKind, Layer, Rect, Scale, Scene, Shape, Style, Text, Theme,
        Tone,
    },
    text::Words,
    widgets::{Member, Numbers, Painter, detail_id},
};
use account::cluster::frame::Role;
pub use answers::{table, title};
use layout::Columns;
use layout::{Layout, RowFrames};

struct Drawing<'a> {
    painter: Painter<'a>,
    theme: Theme,
    rows: &'a Rows,
    exchange: &'a Exchange,
    columns: &'a Columns,
    layout: Layout,
    scale: Scale<'a>,
}

/// Draws the logs. If they don't fit, the scene is higher than the stage.
fn scene(painter: Painter, rows: &Rows, exchange: &Exchange, columns: &Columns) -> Scene {
    let theme = painter.theme;
    let layout = Layout::new(&theme, rows, columns);
    let mut scene = Scene {
        width: columns.stage.width(),
        height: columns.stage.height().max(layout.sheet.bottom),
        elements: Vec::new(),
    };
    let corners = Shape::Box(theme.card_radius);
    scene.add(Element::new(
        ElementKind::Sheet(0).shared(),
        layout.sheet,
        corners.clone(),
        Style::Sheet,
    ));

    let scale = columns.scale(&theme, rows);
    let drawing = Drawing { painter, theme, rows, exchange, columns, layout, scale };
    drawing.titles(&mut scene);
    Numbers {
        yours: Vec::from_iter(rows.chosen.first().map(|it| it.index as i64)),
        conflict: None,
        ..Numbers::of_rows(rows, Axis::Index, scale)
    }
    .draw(&painter, &mut scene, drawing.layout.axis);
    for (row, frames) in rows.rows.iter().zip(&drawing.layout.rows) {
        if exchange.subject == Some(frames.member) {
            let id = detail_id(Layer::Ground, "subject", 0).shared();
            scene.add(Element::new(
                id,
                frames.whole.expand(-theme.stroke),
                corners.clone(),
                Style::Folded,
            ));
        }
        drawing.member(&mut scene, row, frames);
        drawing.log(&mut scene, row, frames);
        drawing.probes(&mut scene, frames);
        drawing.answer(&mut scene, row, frames);
    }
    drawing.messages(&mut scene);
    scene
}

impl Drawing<'_> {
    /// Draws a member, and its term to the left of it.
    fn member(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (theme, words, view) = (&self.theme, self.painter.words, &row.member);
        Member::button(words, row).draw(&self.painter, scene, frames.circle);
        if view.role != Role::Crashed {
            let frame = Rect {
                left: frames.whole.left + theme.gap,
                right: frames.circle.left - theme.padding,
                ..frames.circle
            };
            let wordings =
                [words.inside.term(view.term), words.rows.term_short(view.term)].map(Text::note);
            let term = theme.fit(
                wordings.into_iter().chain([Text::literal(view.term).tone(Tone::Muted)]),
                frame.width(),
            );
            scene.add(theme.label(ElementKind::Term.of(view.id), &term, frame, Anchor::End));
        }
    }

    fn titles(&self, scene: &mut Scene) {
        let (theme, words) = (self.theme.heading(), self.painter.words);
        let text = &words.rows;
        let question = answers::title(words, self.exchange).map(|it| Text::words(it).bold());
        let mut label = |kind: ElementKind, wordings: Vec<Text>, frame: Rect| {
            scene.add(theme.label(
                kind.shared(),
                &theme.fit(wordings, frame.width()),
                frame,
                Anchor::Start,
            ));
        };

        let name = Text::words(text.half(Half::Log)).bold();
        let mut wordings =
            Vec::from_iter(text.each_term.iter().map(|note| name.clone() + Text::note(*note)));
        if let Some(question) = question {
            if let Some(answers) = self.columns.answers {
                let term =
                    self.exchange.round.as_ref().map(|it| Text::note(text.for_term(it.term)));
                let wordings = vec![question.clone() + term.unwrap_or_default(), question];
                label(
                    detail_id(Layer::Elements, "question", 0),
                    wordings,
                    self.layout.titles.with_x_of(answers),
                );
            } else {
                wordings.insert(0, question);
            }
        }
        let frame = self.layout.titles.with_x_of(self.columns.title);
        label(ElementKind::Title(Axis::Index), wordings, frame);

        if let Some(mut sign) = self.painter.sign(&self.rows.narration) {
            let place = self.columns.answers.map_or(frame, |it| self.layout.axis.with_x_of(it));
            sign.rect = place.align(sign.rect.width(), sign.rect.height(), Anchor::Start);
            scene.remove_labels_at(sign.rect);
            scene.add(sign);
        }
    }
}

pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    disks: &mut Disks,
    form_factor: &mut FormFactor,
) -> (Rows, Scene) {
    let (exchange, columns) = (Exchange::of_source(source), Columns::new(hints));
    let rows = Rows::read_terms(source, &exchange, columns.capacity, disks);
    let painter = Painter { theme: hints.theme, words, names: &rows.short_names() };
    let scene = scene(painter, &rows, &exchange, &columns);
    *form_factor = columns.form_factor();
    (rows, scene)
}
