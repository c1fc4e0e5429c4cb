//! An entry is a tile in the colour of its term. It's pale until it's on the disk, and dashed until
//! its member knows of its commit. Then it's filled, and yours has a blue outline.

use super::{Painter, detail_id};
use crate::{
    read::{
        entry::label::{Label, Purpose},
        log::{Entry, Safety, dropped::Dropped},
    },
    scene::{
        Anchor, CubicBezier, Element, ElementKind, Em, Glyph, Hue, Id, Layer, Point, Rect, Ring,
        Scene, Shape, Style, Text, Tone,
    },
};
use engine::base::MachineId;
use std::ops::Add;

const MAX_GLYPH: Em = Em(2.4);
/// No entry is wider, however long its value.
const MAX_WIDTH: Em = Em(6.4);
/// From this width on, an entry has room for both its term and its value.
const TERM_AND_VALUE_WIDTH: Em = Em(3.4);
const LARGE_TERM_SIZE: Em = Em(1.6);

#[derive(Clone, Copy)]
pub struct EntryTile<'a> {
    pub entry: &'a Entry,
    pub safety: Safety,
    pub face: Face,
    /// Its member is down, so it's grey.
    pub is_down: bool,
}

/// What a tile says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Face {
    Value,
    KeyAndValue,
    /// Its term, and its value if that fits too.
    Term,
    /// The same in bold, or else its term in large type.
    LargeTerm,
}

impl<'a> EntryTile<'a> {
    pub fn new(entry: &'a Entry, safety: Safety, face: Face) -> EntryTile<'a> {
        EntryTile { entry, safety, face, is_down: false }
    }

    /// Returns the width that a tile of this height needs. It's at least square.
    pub fn width(&self, painter: &Painter, height: i32) -> i32 {
        let theme = &painter.theme;
        // the column for a term's first entry is kept free before anything is known of it
        if self.entry.label.purpose == Purpose::NewLeader
            && matches!(self.face, Face::Value | Face::KeyAndValue)
        {
            return height;
        }
        let most = theme.px(MAX_WIDTH);
        let lines = self.lines(painter, Rect::from_size(most - theme.padding, height));
        let words = lines.iter().filter(|line| !line.is_pictorial());
        words.map(|line| theme.width(line) + theme.padding).fold(height, i32::max)
    }

    pub fn element(&self, painter: &Painter, id: Id, frame: Rect) -> Element {
        let (theme, lines) = (&painter.theme, self.lines(painter, frame));
        if self.face == Face::LargeTerm && lines == [Text::literal(self.entry.term).bold()] {
            let large =
                theme.with_type_size(theme.px(LARGE_TERM_SIZE).min(frame.height() - theme.padding));
            if large.width(&lines[0]) + theme.gap <= frame.width() {
                return self.with_lines(&painter.with_theme(large), id, lines, frame);
            }
        }
        self.with_lines(painter, id, lines, frame)
    }

    /// Returns the tile with other lines than its own. A glyph gets as large as the frame allows.
    pub fn with_lines(&self, painter: &Painter, id: Id, lines: Vec<Text>, frame: Rect) -> Element {
        let (theme, EntryTile { entry, safety, is_down, .. }) = (&painter.theme, *self);
        let side = (frame.width().min(frame.height()) * 4 / 5).min(theme.px(MAX_GLYPH));
        let is_named_crown = entry.label.purpose == Purpose::NewLeader && lines.len() > 1;
        let side = if is_named_crown { side.min(theme.line_height) } else { side };
        let lines = Vec::from_iter(lines.into_iter().map(|line| line.with_glyph_size(side)));

        let is_committed =
            matches!(safety, Safety::Committed | Safety::CommittedElsewhere | Safety::Cut);
        let style = match is_committed {
            true if entry.is_refused || entry.changed_nothing => Style::Wash,
            true => Style::Tinted,
            false => Style::Dashed,
        };
        let hue = match is_down {
            true => Hue::Grey,
            // blue dashes would hide the term
            false if entry.is_followed && is_committed => Hue::Yours(entry.term),
            false => Hue::Term(entry.term),
        };

        let tile = theme.tile(id, &lines, style, frame).shape(outline(painter, frame)).hue(hue);
        let tile =
            tile.aliases(entry.label.aliases()).aliases([painter.words.inside.term(entry.term)]);
        Element {
            hint: painter.words.rows.safety(safety).into(),
            ..tile.classes(classes(safety, is_down))
        }
    }

    /// Returns what the entry does, and perhaps above that what it's about.
    pub fn lines(&self, painter: &Painter, frame: Rect) -> Vec<Text> {
        let (theme, text, Entry { label, term, .. }) =
            (&painter.theme, &painter.words.rows, self.entry);
        let (width, is_high) = (frame.width() - theme.gap, painter.holds_two_lines(frame));
        let bold = |line: Text| theme.fit([line.clone().bold(), line], width);
        let action = bold(match label.purpose {
            Purpose::NewLeader => {
                Text::glyph(Glyph::Crown, theme.line_height, painter.words.inside.term(*term))
                    .tone(Tone::Hue)
            }
            // its value never reached the store
            _ if self.entry.is_refused => theme.fit([text.refused, "×"].map(Text::words), width),
            Purpose::Put | Purpose::Request | Purpose::Setup => painter.label_word(label, width),
        });

        let names_key = self.face == Face::KeyAndValue && label.key.is_some();
        match self.face {
            Face::Term | Face::LargeTerm => self.term_lines(painter, action, frame),
            // alone, the crown would be taken for a value
            _ if label.purpose == Purpose::NewLeader && is_high => {
                let name = Text::words(painter.words.inside.term(*term));
                let name = theme.fit([name], frame.width() - theme.stroke);
                [action, name].into_iter().filter(|line| !line.is_empty()).collect()
            }
            _ if label.purpose == Purpose::NewLeader => vec![action],
            _ if is_high && self.entry.changed_nothing => {
                vec![
                    painter.label_word(label, width),
                    theme.fit([text.no_change, "–"].map(Text::words), width),
                ]
            }
            _ if is_high && (names_key || label.key.is_none()) => {
                let [above, below] = painter.label_lines(label, width);
                match label.key {
                    Some(_) => vec![above.tone(Tone::Muted), action],
                    None => vec![above, below],
                }
            }
            _ if names_key && !self.entry.is_refused => {
                vec![theme.fit(painter.label_wordings(label), width)]
            }
            Face::Value | Face::KeyAndValue => vec![action],
        }
    }

    fn term_lines(&self, painter: &Painter, action: Text, frame: Rect) -> Vec<Text> {
        let (theme, term) = (&painter.theme, self.entry.term);
        let emphasize = |text: Text| if self.face == Face::LargeTerm { text.bold() } else { text };
        let (number, width) = (emphasize(Text::literal(term)), frame.width() - theme.gap);

        let is_wide = frame.width() >= theme.px(TERM_AND_VALUE_WIDTH);
        if is_wide && frame.height() >= theme.tile_height {
            let name = emphasize(Text::words(painter.words.inside.term(term)));
            return vec![theme.fit([name, number], width), action];
        }
        let value = if is_wide && self.entry.label.value.is_some() {
            painter.label_word(&self.entry.label, width - theme.width(&number) - theme.gap)
        } else {
            Text::default()
        };
        vec![theme.fit([number + value, Text::literal(term)], frame.width())]
    }
}

pub(super) fn outline(painter: &Painter, frame: Rect) -> Shape {
    Shape::Box((frame.height() / 5).max(painter.theme.gap))
}

pub(super) fn classes(safety: Safety, is_down: bool) -> &'static str {
    match safety {
        _ if is_down => "entry faded",
        Safety::NotOnDisk | Safety::CommittedElsewhere => "entry unsaved",
        Safety::Committed | Safety::Stored | Safety::Cut => "entry",
    }
}

/// Returns the empty place of entries that a member lacks, with the first wording that fits.
pub fn missing_entry(painter: &Painter, id: Id, wordings: Vec<Text>, frame: Rect) -> Element {
    let text = painter.theme.fit(wordings, frame.width() - painter.theme.gap);
    painter.theme.tile(id, &[text], Style::Missing, frame).shape(outline(painter, frame))
}

/// Adds a tile in red, with a line through it. `nth` tells it from the member's other ones.
pub(super) fn add_struck(scene: &mut Scene, tile: Element, nth: usize) {
    let Rect { left, top, right, bottom } = tile.rect;
    let line = CubicBezier::straight(Point { x: left, y: bottom }, Point { x: right, y: top });
    let id = Id { kind: detail_id(Layer::Badges, "strike", nth), ..tile.id };
    scene.add(Element::curve(id, line, Style::Line).hue(Hue::Alarm));
    scene.add(Element { style: Style::Outlined, hue: Hue::Alarm, ..tile });
}

/// The entries that a member has dropped: one tile that is struck out, and its word.
pub struct DroppedEntries<'a> {
    pub member: MachineId,
    pub dropped: &'a Dropped,
    /// So many are named, and the others counted.
    pub named: usize,
}

impl DroppedEntries<'_> {
    pub fn size(&self, painter: &Painter, height: i32) -> Rect {
        let ([signs, name], theme) = (self.texts(painter), &painter.theme);
        let tile = (theme.width(&signs) + theme.padding).max(height);
        Rect::from_size(tile + theme.gap + theme.width(&name), height)
    }

    pub fn draw(&self, painter: &Painter, scene: &mut Scene, mut frame: Rect) {
        let ([signs, name], theme) = (self.texts(painter), &painter.theme);
        let id = ElementKind::Second(Box::new(ElementKind::PendingCaption)).of(self.member);
        scene.add(theme.label(id, &name, frame, Anchor::End));

        frame.take_right(theme.width(&name) + theme.gap);
        let tile = theme.tile(Ring::Dropped.of(self.member), &[signs], Style::Outlined, frame);
        let aliases = self.labels().iter().flat_map(Label::aliases).chain(["dropped".into()]);
        add_struck(scene, tile.aliases(aliases), 0);
    }

    fn labels(&self) -> &[Label] {
        &self.dropped.labels[..self.named.min(self.dropped.labels.len())]
    }

    fn texts(&self, painter: &Painter) -> [Text; 2] {
        let (theme, text) = (&painter.theme, &painter.words.rows);
        let sign = |label: &Label| match label.purpose {
            Purpose::NewLeader => Text::glyph(Glyph::Crown, theme.glyph, text.begins),
            Purpose::Put | Purpose::Request | Purpose::Setup => {
                painter.label_word(label, theme.px(MAX_WIDTH)).bold()
            }
        };
        let others = self.dropped.count - self.labels().len();
        let more = if others > 0 { Text::literal(format!("+{others}")) } else { Text::default() };
        [
            self.labels().iter().map(sign).fold(Text::default(), Text::add),
            (Text::words(text.dropped) + more).tone(Tone::Alarm),
        ]
    }
}
