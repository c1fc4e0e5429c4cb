//! One member's store: a line for each key, on an axis of revisions.
//!
//! ```text
//! ▣ n1’s store                        Still at revision 6: n2.   mod.rs, others.rs
//! revision    2    3    4  ┃  5     6     7
//! pet        cat  dog   ×  ┃( fox        owl   >
//! timeout                  ┃     ( 10          >  ▬▭ 7 s left
//!             compacted     (your watcher · unsynced)            flags.rs
//! ```

mod flags;
mod others;

use super::{FreeSpace, KeyLine, LeaseGauge, Marks, Numbers, Painter, Wall};
use crate::{
    read::store::{
        Change, History, Keys,
        view::{COUNTED_KEYS, Medium, StoreView},
    },
    scene::{
        Anchor, Axis, Element, ElementKind, Em, Id, Origin, Point, Rect, Scale, Scene, Shape,
        StorePart, Style, Text, Theme, Tone,
    },
};
pub use flags::watcher_flag;

/// The widest column, for short values and for long ones.
const SHORT_PITCH: Em = Em(6.6);
const LONG_PITCH: Em = Em(12.0);
const SHORT_VALUE_BYTES: usize = 7;
/// The names of the keys, and the notes after their lines, each get at most this part of the width.
const SIDE_PERCENT: i32 = 27;
const LEASE_WIDTH: Em = Em(12.0);
/// The stores behind this one show their edges.
const MAX_BEHIND: usize = 2;

#[derive(Clone, Copy)]
pub struct Store<'a, 'b> {
    pub view: &'a StoreView,
    pub labels: &'b StoreLabels,
    pub size: StoreSize,
    /// It lies on a card, whose corner compares the members. Without one, it stands in the middle of its frame.
    pub has_card: bool,
}

/// The heights of a store's parts.
#[derive(Clone, Copy)]
pub struct StoreSize {
    pub theme: Theme,
    pub header: i32,
    pub line: i32,
    pub footer: i32,
}

impl StoreSize {
    pub fn roomy(theme: Theme) -> StoreSize {
        let [header, line, footer] = [2.2, 3.0, 2.2].map(|it| theme.px(Em(it)));
        StoreSize { theme, header, line, footer }
    }

    pub fn tight(theme: Theme) -> StoreSize {
        let [header, line, footer] = [1.85, 2.4, 1.85].map(|it| theme.px(Em(it)));
        StoreSize { theme, header, line, footer }
    }

    /// Returns the height of a store with so many keys.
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
    /// What it's called, if that isn't after its member.
    pub title: Option<Text>,
    /// The wordings of each key's name and of a note after its line, if they aren't the usual ones.
    pub names: Vec<Vec<Text>>,
    pub notes: Vec<Vec<Text>>,

    pub omits_revisions: bool,
    /// The element from which a new change arrives.
    pub source: Option<Id>,
}

/// Where a store has its parts.
pub struct StoreFrames<'a> {
    pub card: Rect,
    /// What the title leaves of the first line.
    pub header: Rect,
    pub axis: Rect,
    pub scale: Scale<'a>,
    /// The lines of all keys.
    pub body: Rect,
    /// The line below them, and the room that the flags leave there.
    pub footer: Rect,
    pub space: FreeSpace,
    /// Where a living generation ends, and where the notes after the lines begin.
    pub end_x: i32,
    notes_x: i32,
    line_height: i32,
}

impl StoreFrames<'_> {
    /// Returns the place of a key's line, counted from the top.
    pub fn line(&self, position: usize) -> Rect {
        let top = self.body.top + position as i32 * self.line_height;
        Rect { top, bottom: top + self.line_height, ..self.body }
    }
}

impl<'a> Store<'a, '_> {
    /// Draws it into a frame of the height that its size asks for.
    pub fn draw(&self, painter: &Painter, scene: &mut Scene, frame: Rect) -> StoreFrames<'a> {
        let (painter, view) = (&painter.with_theme(self.size.theme), self.view);
        let mut frames = self.frames(painter, frame);
        self.title(painter, scene, &mut frames.header);

        // what has no room in the corner goes below the keys
        let mut overflow = Vec::new();
        if self.has_card {
            self.cards(painter, scene, frames.card);
            overflow = others::wordings(painter.words, view);
            if self
                .write(
                    painter,
                    scene,
                    StorePart::Others,
                    overflow.clone(),
                    frames.header,
                    Anchor::End,
                )
                .width()
                > 0
            {
                overflow.clear();
            }
        }

        let reason = match &view.keys {
            Ok(keys) if view.medium != Medium::Unloaded => {
                self.axis(painter, scene, &frames, keys);
                let wall = Wall {
                    member: view.member,
                    compacted: keys.compacted,
                    scale: frames.scale,
                    is_shaded: true,
                };
                let past = wall.draw(painter, scene, frames.body);
                for (position, history) in keys.histories.iter().enumerate() {
                    self.key(painter, scene, &frames, position, history);
                }
                self.flags(painter, scene, &mut frames, keys);
                self.legends(painter, scene, &mut frames, past, overflow);
                return frames;
            }
            Ok(_) => painter.words.store.unloaded,
            Err(blank) => painter.why_blank(*blank),
        };
        let text = painter.theme.fit([Text::note(reason)], frames.body.width());
        let id = ElementKind::Blank(Axis::Revision).of(view.member);
        scene.add(painter.theme.label(id, &text, frames.body, Anchor::Middle));
        frames
    }

    /// Returns the line of a key, as it's drawn in these frames.
    pub fn key_line(&self, frames: &StoreFrames<'a>, history: &'a History) -> KeyLine<'a> {
        let lit = self.view.lit.iter().filter(|(key, _)| *key == history.key);
        KeyLine {
            member: self.view.member,
            history,
            scale: frames.scale,
            marks: Marks::Values,
            end_x: frames.end_x,
            lit: lit.map(|(_, revision)| *revision).collect(),
            removed: &self.view.removed,
            origin: self.labels.source.clone().map_or(Origin::InPlace, Origin::Copy),
        }
    }

    fn frames(&self, painter: &Painter, frame: Rect) -> StoreFrames<'a> {
        let (theme, Store { view, labels, size, has_card }) = (&painter.theme, *self);
        let card = Rect { bottom: frame.bottom - MAX_BEHIND as i32 * theme.gap, ..frame };
        let whole = card.shrink_x(if has_card {
            theme.margin.min(card.width() / 30)
        } else {
            theme.stroke
        });

        let histories = || view.keys.iter().flat_map(|keys| &keys.histories);
        let most = whole.width() * SIDE_PERCENT / 100;
        let width = |wordings: Vec<Text>| theme.width(&theme.fit(wordings, most));
        let names =
            histories().enumerate().map(|(at, history)| self.key_names(painter, at, history));
        let title = painter.words.store.revision.iter().map(|it| Text::note(*it)).collect();
        let names = names.chain([title]).map(width).max().unwrap_or(0) + theme.padding;
        let lease =
            histories().any(|it| it.lease.is_some()).then(|| theme.px(LEASE_WIDTH).min(most));
        let notes = labels.notes.iter().cloned().map(width).chain(lease).max().unwrap_or(0);
        let tail = theme.margin + theme.padding + notes;

        let is_long =
            |change: &Change| matches!(change, Change::Put(it) if it.len() > SHORT_VALUE_BYTES);
        let has_long = histories().flat_map(|it| &it.changes).any(|(_, change)| is_long(change));
        let count = view.column_count.max(view.columns.len()).max(1);
        let pitch = theme
            .px(if has_long { LONG_PITCH } else { SHORT_PITCH })
            .min((whole.width() - names - tail) / count as i32);
        let needed = names + pitch * count as i32 + tail;

        let mut body =
            if has_card { whole } else { whole.align(needed, whole.height(), Anchor::Middle) };
        let mut header = Rect { right: whole.right, ..body.take_top(size.header) };
        header.take_top(if has_card { theme.gap } else { 0 });
        let (axis, footer) =
            (body.take_top(theme.button_height), body.take_bottom(size.footer).with_x_of(whole));
        let columns = Rect { left: body.left + names, right: body.left + needed - tail, ..body };
        let scale = Scale::new(&view.columns, count, columns);
        let newest = view.keys.iter().flat_map(|keys| keys.pieces.last()).next();
        let end_x =
            newest.map_or(scale.left, |piece| scale.piece(*piece, body).right) + theme.margin;
        let notes_x = columns.right + theme.margin + theme.padding;
        let space = FreeSpace::new(footer);
        StoreFrames {
            card,
            header,
            axis,
            scale,
            body,
            footer,
            space,
            end_x,
            notes_x,
            line_height: size.line,
        }
    }

    /// Returns the wordings of the name of the key in a line.
    fn key_names(&self, painter: &Painter, line: usize, history: &History) -> Vec<Text> {
        let own = self.labels.names.get(line).into_iter().flatten().cloned();
        own.chain(painter.key_wordings(&history.key)).map(Text::bold).collect()
    }

    /// Writes the first wording that fits, and returns its place.
    fn write(
        &self,
        painter: &Painter,
        scene: &mut Scene,
        part: StorePart,
        wordings: Vec<Text>,
        frame: Rect,
        anchor: Anchor,
    ) -> Rect {
        let text = painter.theme.fit(wordings, frame.width());
        let label = painter.theme.label(part.of(self.view.member), &text, frame, anchor);
        let rect = label.rect;
        scene.add(label);
        rect
    }

    /// Draws its card on those of the other members, because each has a store of its own.
    fn cards(&self, painter: &Painter, scene: &mut Scene, card: Rect) {
        let (theme, member) = (&painter.theme, self.view.member);
        let shape = Shape::Box(theme.margin);
        for depth in (1..=self.view.others.len().min(MAX_BEHIND)).rev() {
            let step = depth as i32;
            let rect =
                card.shrink_x(step * theme.padding).translate(Point { x: 0, y: step * theme.gap });
            scene.add(Element::new(
                StorePart::Behind(depth).of(member),
                rect,
                shape.clone(),
                Style::Card,
            ));
        }
        scene.add(Element::new(StorePart::Card.of(member), card, shape, Style::Card));
    }

    /// Takes its room from the start of a line.
    fn title(&self, painter: &Painter, scene: &mut Scene, line: &mut Rect) {
        let (theme, text, view) = (&painter.theme, &painter.words.store, self.view);
        let icon = line
            .take_left(theme.line_height)
            .with_height((theme.line_height + theme.stroke).min(line.height()));
        scene.add(
            Element::new(StorePart::Icon.of(view.member), icon, Shape::Drum, Style::Solid)
                .classes("drum"),
        );
        line.take_left(theme.padding);

        let name = self
            .labels
            .title
            .clone()
            .unwrap_or_else(|| Text::words(text.title(view.member)))
            .bold();
        let medium = Text::words(if view.medium == Medium::File { text.in_file } else { "" })
            .tone(Tone::Alarm);
        let hidden = Text::note(match view.hidden_keys {
            0 => String::new(),
            COUNTED_KEYS => text.countless_keys.into(),
            count => text.more_keys(count),
        });
        let short = Text::literal(view.member).bold();
        let wordings = vec![
            name.clone() + medium + hidden.clone(),
            name.clone() + hidden.clone(),
            short + hidden,
            name,
        ];
        line.left =
            self.write(painter, scene, StorePart::Name, wordings, *line, Anchor::Start).right
                + theme.margin;
    }

    fn axis(&self, painter: &Painter, scene: &mut Scene, frames: &StoreFrames, keys: &Keys) {
        if self.labels.omits_revisions {
            return;
        }
        let (theme, member) = (&painter.theme, self.view.member);
        let frame = Rect { right: frames.scale.left, ..frames.axis };
        let title =
            theme.fit(painter.words.store.revision.iter().map(|it| Text::note(*it)), frame.width());
        scene.add(theme.label(
            ElementKind::Title(Axis::Revision).of(member),
            &title,
            frame,
            Anchor::Start,
        ));

        let yours = self.view.lit.iter().map(|(_, revision)| *revision).collect();
        let (axis, scale, member) = (Axis::Revision, frames.scale, Some(member));
        Numbers { axis, scale, member, last: keys.revision, yours, conflict: None }.draw(
            painter,
            scene,
            frames.axis,
        );
    }

    /// Draws a key's name, its line, and after that a picture's note above its lease.
    fn key(
        &self,
        painter: &Painter,
        scene: &mut Scene,
        frames: &StoreFrames<'a>,
        position: usize,
        history: &'a History,
    ) {
        let (theme, member, key) = (&painter.theme, self.view.member, &history.key);
        let line = frames.line(position);
        let frame = Rect { right: frames.scale.left - theme.gap, ..line };
        let name = theme.fit(self.key_names(painter, position, history), frame.width());
        scene.add(painter.key_name(Some(member), key, &name, frame, Anchor::Start));
        self.key_line(frames, history).draw(
            painter,
            scene,
            line.with_height(line.height() * 8 / 9),
        );

        let mut after = Rect { left: frames.notes_x, ..line };
        if let Some(note) = self.labels.notes.get(position).filter(|it| !it.is_empty()) {
            // a low line has no room for the lease below it
            let has_both = history.lease.is_some() && painter.holds_two_lines(after);
            let frame = after.take_top(after.height() / if has_both { 2 } else { 1 });
            self.write(
                painter,
                scene,
                StorePart::Note(key.clone()),
                note.clone(),
                frame,
                Anchor::Start,
            );
        }
        if let Some(lease) = history.lease.as_ref().filter(|_| after.height() > 0) {
            let timekeeper = self.view.timekeeper.filter(|leader| *leader != member);
            let after = after.align(
                after.width().min(theme.px(LEASE_WIDTH)),
                after.height(),
                Anchor::Start,
            );
            LeaseGauge { member, lease, key: Some(key), timekeeper }.draw(painter, scene, after);
        }
    }
}
