//! One member's store, drawn large. The ring and the picture of programs both have it, and `figure` shows it alone.
//!
//! ```text
//! ▣ n1’s store                        Still at revision 6: n2.   mod.rs, others.rs
//! revision    2    3    4  ┃  5     6     7
//! pet        cat  dog   ×  ┃( fox        owl   >                 lines.rs
//! timeout                  ┃     ( 10          >  lease: 7 s
//!             compacted      ╰ your watcher (c1) · unsynced      flags.rs
//! ```

pub mod figure;
mod flags;
mod lines;
mod others;

use super::{Painter, blue_if};
use crate::{
    read::store::{
        Change, History, Keys,
        view::{COUNTED_KEYS, Medium, StoreView},
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Exit, Hue, Id, Point, Rect, Scale, Scene,
        Shape, StorePart, Style, Text, Theme, Tone,
    },
};

/// The widest column, for short values and for long ones.
const SHORT_PITCH: Em = Em(7.0);
const LONG_PITCH: Em = Em(12.0);
const SHORT_VALUE_BYTES: usize = 7;
/// The names of the keys, and the notes after their lines, each get at most this part of the width.
const SIDE_PERCENT: i32 = 27;
const LEASE_WIDTH: Em = Em(11.0);
/// The stores behind this one show their edges.
const MAX_BEHIND: usize = 2;

/// The heights of a store's parts.
#[derive(Clone, Copy)]
pub struct StoreSize {
    pub theme: Theme,
    header: i32,
    line: i32,
    footer: i32,
    /// It's a lesson's whole picture.
    is_figure: bool,
}

impl StoreSize {
    pub fn roomy(theme: Theme) -> StoreSize {
        let [header, line, footer] = [2.2, 3.0, 2.2].map(|it| theme.px(Em(it)));
        StoreSize { theme, header, line, footer, is_figure: false }
    }

    pub fn tight(theme: Theme) -> StoreSize {
        let [header, line, footer] = [1.85, 2.4, 1.85].map(|it| theme.px(Em(it)));
        StoreSize { theme, header, line, footer, is_figure: false }
    }

    pub fn height(&self, lines: usize) -> i32 {
        let stack = MAX_BEHIND as i32 * self.theme.gap;
        self.header
            + self.theme.button_height
            + self.line * lines.max(1) as i32
            + self.footer
            + stack
    }
}

/// What a picture adds to a store.
#[derive(Default)]
pub struct StoreLabels {
    /// The wordings in the corner. Without any, it compares the members.
    pub corner: Vec<Text>,
    /// The wordings of each key's name and of a note after its line, if they aren't the usual ones.
    pub names: Vec<Vec<Text>>,
    pub notes: Vec<Vec<Text>>,
    /// The wordings of a line at the bottom.
    pub footnote: Vec<Text>,
    pub omits_revisions: bool,
    /// A watcher's flag only has its owner and its group, for readers at the back of a room.
    pub is_terse: bool,
    /// The element from which a new change arrives.
    pub source: Option<Id>,
}

/// Where a store has its parts.
pub struct StoreFrames<'a> {
    pub card: Rect,
    /// What the title leaves of the first line.
    pub header: Rect,
    pub icon: Rect,
    pub scale: Scale<'a>,
    /// The lines of all keys.
    pub body: Rect,
}

struct StoreDrawing<'a> {
    painter: Painter<'a>,
    theme: Theme,
    view: &'a StoreView,
    labels: &'a StoreLabels,
    size: StoreSize,
    scale: Scale<'a>,
    body: Rect,
    /// Where a living generation ends, and where the notes after the lines begin.
    present_x: i32,
    notes_x: i32,
}

impl Painter<'_> {
    /// Draws a store into a frame of the height that `size` asks for.
    pub fn store<'a>(
        &self,
        scene: &mut Scene,
        view: &'a StoreView,
        labels: &StoreLabels,
        size: StoreSize,
        frame: Rect,
    ) -> StoreFrames<'a> {
        let (painter, theme) = (Painter { theme: size.theme, ..*self }, size.theme);
        let card = Rect { bottom: frame.bottom - MAX_BEHIND as i32 * theme.gap, ..frame };
        let mut body = card.shrink_x(theme.margin.min(card.width() / 30));
        let mut header = body.take_top(size.header);
        header.take_top(theme.gap);
        let axis = body.take_top(theme.button_height);
        let footer = body.take_bottom(size.footer);

        let (columns, notes_x) = painter.store_columns(view, labels, body);
        let scale =
            Scale::new(&view.columns, view.column_count.max(view.columns.len()).max(1), columns);
        let newest = view.keys.iter().flat_map(|keys| keys.pieces.last()).next();
        let present_x = newest.map_or(scale.left, |it| scale.piece(*it, body).right) + theme.margin;
        let drawing =
            StoreDrawing { painter, theme, view, labels, size, scale, body, present_x, notes_x };

        drawing.cards(scene, card);
        let icon = drawing.title(scene, &mut header);
        let corner = drawing.corner();
        let fits = !drawing.theme.fit(corner.clone(), header.width()).is_empty();
        drawing.write(scene, drawing.part(StorePart::Others), corner.clone(), header, Anchor::End);
        match &view.keys {
            Ok(keys) if view.medium != Medium::Unloaded => {
                drawing.axis(scene, keys, axis);
                drawing.wall(scene, keys);
                drawing.lines(scene, keys);
                drawing.footer(scene, keys, footer, if fits { &[] } else { &corner });
            }
            Ok(_) => drawing.blank(scene, self.words.store.unloaded),
            Err(blank) => drawing.blank(scene, self.why_blank(*blank)),
        }
        let scale = Scale::new(&view.columns, scale.capacity, columns);
        StoreFrames { card, header, icon, scale, body }
    }

    /// Returns the room of the revisions, and where the notes after them begin.
    fn store_columns(&self, view: &StoreView, labels: &StoreLabels, mut body: Rect) -> (Rect, i32) {
        let theme = &self.theme;
        let histories = || view.keys.iter().flat_map(|keys| &keys.histories);
        let most = body.width() * SIDE_PERCENT / 100;
        let width = |wordings: Vec<Text>| theme.width(&theme.fit(wordings, most));

        let names = histories().enumerate().map(|(at, it)| self.store_key(labels, at, it));
        let title = self.words.store.revision.iter().map(|it| Text::note(*it)).collect();
        body.take_left(names.chain([title]).map(width).max().unwrap_or(0) + theme.margin);

        let lease =
            histories().any(|it| it.lease.is_some()).then(|| theme.px(LEASE_WIDTH).min(most));
        let notes = labels.notes.iter().cloned().map(width).chain(lease).max().unwrap_or(0);
        body.take_right(notes + 2 * theme.margin);

        let is_long =
            |change: &Change| matches!(change, Change::Put(it) if it.len() > SHORT_VALUE_BYTES);
        let has_long = histories().flat_map(|it| &it.changes).any(|(_, change)| is_long(change));
        let pitch = theme.px(if has_long { LONG_PITCH } else { SHORT_PITCH });
        let count = view.column_count.max(view.columns.len()).max(1) as i32;
        let columns = body.take_left(body.width().min(pitch * count));
        (columns, columns.right + 2 * theme.margin)
    }

    /// Returns the wordings of the name of the key in a line.
    fn store_key(&self, labels: &StoreLabels, line: usize, history: &History) -> Vec<Text> {
        let own = labels.names.get(line).into_iter().flatten().cloned();
        own.chain(self.key_wordings(&history.key)).map(Text::bold).collect()
    }
}

impl StoreDrawing<'_> {
    fn id(&self, kind: ElementKind) -> Id {
        kind.of(self.view.member)
    }

    fn part(&self, part: StorePart) -> Id {
        part.of(self.view.member)
    }

    /// Writes the first wording that fits, and returns its place.
    fn write(
        &self,
        scene: &mut Scene,
        id: Id,
        wordings: impl IntoIterator<Item = Text>,
        frame: Rect,
        anchor: Anchor,
    ) -> Rect {
        let label = self.theme.label(id, &self.theme.fit(wordings, frame.width()), frame, anchor);
        let rect = label.rect;
        scene.add(label);
        rect
    }

    /// Draws its card on those of the other members, because each has a store of its own.
    fn cards(&self, scene: &mut Scene, card: Rect) {
        let (theme, shape) = (&self.theme, Shape::Box(self.theme.margin));
        for depth in (1..=self.view.others.len().min(MAX_BEHIND)).rev() {
            let step = depth as i32;
            let rect =
                card.shrink_x(step * theme.padding).translate(Point { x: 0, y: step * theme.gap });
            let id = self.part(StorePart::Behind(depth));
            scene.add(Element::new(id, rect, shape.clone(), Style::Card));
        }
        scene.add(Element::new(self.part(StorePart::Card), card, shape, Style::Card));
    }

    /// Takes its room from the start of a line, and returns the place of its drum.
    fn title(&self, scene: &mut Scene, line: &mut Rect) -> Rect {
        let (theme, text) = (&self.theme, &self.painter.words.store);
        let icon = line.take_left(theme.line_height).with_height(theme.line_height + theme.stroke);
        let drum = Element::new(self.part(StorePart::Icon), icon, Shape::Drum, Style::Solid);
        scene.add(drum.classes("drum"));
        line.take_left(theme.padding);

        let tone = if self.size.is_figure { Tone::Muted } else { Tone::Ink };
        let name = Text::words(text.title(self.view.member)).bold().emphasis(tone);
        let medium = if self.view.medium == Medium::File { text.in_file } else { "" };
        let medium = Text::words(medium).tone(Tone::Alarm);
        let hidden = Text::note(match self.view.hidden_keys {
            0 => String::new(),
            COUNTED_KEYS => text.countless_keys.into(),
            count => text.more_keys(count),
        });
        let short = Text::literal(self.view.member).bold();
        let wordings = [
            name.clone() + medium + hidden.clone(),
            name.clone() + hidden.clone(),
            short + hidden,
            name,
        ];
        let place = self.write(scene, self.part(StorePart::Name), wordings, *line, Anchor::Start);
        line.left = place.right + theme.margin;
        icon
    }

    /// Returns the wordings of what the corner says.
    fn corner(&self) -> Vec<Text> {
        if self.labels.corner.is_empty() {
            others::wordings(self.painter.words, self.view)
        } else {
            self.labels.corner.clone()
        }
    }

    fn blank(&self, scene: &mut Scene, reason: &str) {
        let id = self.id(ElementKind::Blank(Axis::Revision));
        self.write(scene, id, [Text::note(reason)], self.body, Anchor::Middle);
    }

    /// Returns the place of the name before a line. In a figure, it ends at the line.
    fn name_frame(&self, line: Rect, gap: i32) -> (Rect, Anchor) {
        let (gap, anchor) = if self.size.is_figure {
            (self.theme.padding, Anchor::End)
        } else {
            (gap, Anchor::Start)
        };
        (Rect { right: self.scale.left - gap, ..line }, anchor)
    }

    /// Numbers the revisions that this store has.
    fn axis(&self, scene: &mut Scene, keys: &Keys, line: Rect) {
        if self.labels.omits_revisions {
            return;
        }
        let theme = &self.theme;
        let title = self.painter.words.store.revision.iter().map(|it| Text::note(*it));
        let (frame, anchor) = self.name_frame(line, 0);
        self.write(scene, self.id(ElementKind::Title(Axis::Revision)), title, frame, anchor);

        let columns = self.view.columns.iter().enumerate();
        for (position, column) in columns.filter(|(_, it)| it.from <= keys.revision) {
            let (frame, to) = (self.scale.column(position, line), column.to.min(keys.revision));
            let text = self.painter.range(column.from, to, frame.width() - theme.gap);
            let is_lit = !column.is_fold() && self.view.lit.iter().any(|(_, it)| *it == to);
            let text = if self.size.is_figure {
                let is_subject = !self.view.removed.is_empty() && self.view.read_at.is_none();
                let is_lit = is_lit || is_subject && column.is(Some(keys.compacted));
                let text = if column.is_fold() { text } else { text.bold() };
                text.tone(if is_lit { Tone::Hue } else { Tone::Muted })
            } else {
                text.tone(if is_lit { Tone::Hue } else { Tone::Ink })
            };
            let width = (theme.width(&text) + theme.padding).max(theme.button_height);
            let rect = frame.at_most(width, theme.button_height);

            let id = self.id(ElementKind::Number(Axis::Revision, to));
            let mut number = theme.tile(id, &[text], Style::Clear, rect).shape(Shape::Round);
            if column.is_fold() {
                number.id = self.id(ElementKind::Span(Axis::Revision, column.from));
                number = number.takes(Axis::Revision, column.from..=to, Exit::Folded);
            }
            scene.add(number.hue(Hue::You).beat(Beat::Apply));
        }
    }

    /// Shades the revisions that can't be read any more, up to a line.
    fn wall(&self, scene: &mut Scene, keys: &Keys) {
        let Some(past) = self.past(keys) else { return };
        let shade = Element::new(self.id(ElementKind::Compacted), past, Shape::Box(0), Style::Veil);
        let shade = shade.hue(Hue::Grey).takes(Axis::Revision, 0..=keys.compacted, Exit::Compacted);
        scene.add(shade.beat(Beat::Commit));

        let half = self.theme.stroke;
        let line = Rect { left: past.right - half, right: past.right + half, ..past };
        let wall = Element::new(self.part(StorePart::Wall), line, Shape::Round, Style::Solid);
        scene.add(wall.hue(blue_if(self.size.is_figure)).beat(Beat::Commit));
    }

    fn past(&self, keys: &Keys) -> Option<Rect> {
        let right = self.scale.start_of(keys.compacted);
        (keys.compacted > 0).then_some(Rect { left: self.scale.left, right, ..self.body })
    }
}
