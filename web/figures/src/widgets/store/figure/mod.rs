//! A store as a lesson's whole picture. It has no card, and its clients stand below it.
//!
//! ```text
//! ▣ n2’s store
//! revision    5     6  ┃  7     8
//!      pet ( yak   hen ┃ cat   dog )
//!                 (unsynced)                    mod.rs
//!  (c2) hen                  (you) (OK)         clients.rs
//! ```

mod clients;

use super::{StoreDrawing, StoreLabels, StoreSize};
use crate::{
    layouts::LayoutHints,
    omitted::LoneStore,
    read::{
        Rows, Source,
        disks::Disks,
        inside::watchers::{Group, is_watched},
        store::{
            Change, Generation, History, Keys,
            alone::StoreFigure,
            view::{Medium, StoreView},
        },
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Hue, Id, Layer, Point, Rect, Scale, Scene, Shape,
        StorePart, Style, TYPE_SIZE, Text, Theme, Tone,
    },
    text::Words,
    widgets::Painter,
};
use std::ops::Deref;

/// The type follows the stage's width. On a slide, it's larger.
const WIDTH_IN_LETTERS: i32 = 48;
const SLIDE_WIDTH_IN_LETTERS: i32 = 37;
const MIN_TYPE_SIZE: i32 = 14;
const MAX_TYPE_SIZE: i32 = 26;
const PHONE_WIDTH: i32 = 560;

const LINE_HEIGHT: Em = Em(4.5);
const PHONE_LINE_HEIGHT: Em = Em(4.0);
const FOOTER_HEIGHT: Em = Em(3.0);
const PILL_HEIGHT: Em = Em(2.15);
const CLIENTS_HEIGHT: Em = Em(4.6);
const FACE: Em = Em(2.75);
const MAX_PITCH: Em = Em(5.5);
const LEASE_WIDTH: Em = Em(7.0);
/// The most columns of pets, and of values in letters.
const COLUMNS: [usize; 2] = [11, 7];
const PHONE_COLUMNS: [usize; 2] = [9, 5];

struct Figure<'a> {
    drawing: StoreDrawing<'a>,
    rows: &'a Rows,
    figure: &'a StoreFigure,
    /// The line below the keys, for flags and for the names of generations.
    footer: Rect,
}

impl<'a> Deref for Figure<'a> {
    type Target = StoreDrawing<'a>;

    fn deref(&self) -> &StoreDrawing<'a> {
        &self.drawing
    }
}

impl StoreSize {
    /// Returns the largest size in which a figure fits a stage that is so many `letters` wide.
    fn of_figure(
        base: &Theme,
        lone: LoneStore,
        (width, height): (i32, i32),
        letters: i32,
    ) -> StoreSize {
        let sized = |type_size| {
            let mut theme = base.with_type_size(type_size);
            (theme.chip_height, theme.glyph) = (theme.px(PILL_HEIGHT), theme.button_height);
            let line = theme.px(if width < PHONE_WIDTH { PHONE_LINE_HEIGHT } else { LINE_HEIGHT });
            let (header, footer) = (theme.line_height, theme.px(FOOTER_HEIGHT));
            StoreSize { theme, header, line, footer, is_figure: true }
        };
        let largest = (width / letters).clamp(MIN_TYPE_SIZE, MAX_TYPE_SIZE);
        let mut sizes = (TYPE_SIZE..=largest).rev().map(sized);
        sizes.find(|it| it.figure_height(lone) <= height).unwrap_or(sized(TYPE_SIZE))
    }

    fn figure_height(&self, lone: LoneStore) -> i32 {
        let clients = if lone.has_clients { self.theme.px(CLIENTS_HEIGHT) } else { 0 };
        let lines = self.line * i32::from(lone.keys);
        self.header + self.theme.button_height + lines + self.footer + clients
    }
}

/// Returns the height of the stage that the figure asks for.
pub fn height(theme: &Theme, lone: LoneStore, width: i32) -> i32 {
    StoreSize::of_figure(theme, lone, (width, i32::MAX), WIDTH_IN_LETTERS).figure_height(lone)
}

/// Reads the store, and draws it in the middle of the stage.
pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    lone: LoneStore,
    disks: &mut Disks,
) -> (Rows, Scene) {
    let stage = hints.stage;
    let is_phone = stage.width() < PHONE_WIDTH;
    let [of_pets, of_words] = if is_phone { PHONE_COLUMNS } else { COLUMNS };
    let (mut rows, mut figure) = StoreFigure::read(source, of_pets, disks);
    if rows.stores.iter().any(has_words) {
        (rows, figure) = StoreFigure::read(source, of_words, disks);
    }
    let mut scene = Scene { width: stage.width(), height: stage.height(), elements: Vec::new() };
    let Some(view) = rows.stores.first() else { return (rows, scene) };

    let letters = if hints.is_slide { SLIDE_WIDTH_IN_LETTERS } else { WIDTH_IN_LETTERS };
    let size = StoreSize::of_figure(&hints.theme, lone, stage.size(), letters);
    let (theme, names) = (size.theme, rows.short_names());
    let painter = Painter { theme, words, names: &names };
    let labels = StoreLabels { omits_revisions: rows.omitted.revisions, ..StoreLabels::default() };

    // a watcher that waits for the next revision stands in the tail of the capsule
    let tail = if is_phone { theme.padding } else { theme.line_height };
    let keys = rows.keys.iter().filter_map(|key| painter.key_wordings(key).next());
    let title = words.store.revision.get(usize::from(is_phone)).map(|it| Text::note(*it));
    let widths = keys.chain(title).map(|it| theme.width(&it.bold()) + theme.margin);
    let names_width = widths.max().unwrap_or(0).min(stage.width() / 4);
    let count = view.column_count.max(1);
    let pitch = (stage.width() - names_width - tail - theme.stroke) / count as i32;
    let columns_width = pitch.min(theme.px(MAX_PITCH)) * count as i32;

    let mut rest = stage.with_height(size.figure_height(lone));
    let header = rest.take_top(size.header);
    let axis = rest.take_top(theme.button_height);
    let lines = rest.take_top(size.line * i32::from(lone.keys));
    let footer = rest.take_top(size.footer);
    let body = lines.align(names_width + columns_width + tail, lines.height(), Anchor::Middle);
    let columns = Rect { left: body.left + names_width, right: body.right - tail, ..body };
    let scale = Scale::new(&view.columns, count, columns);
    let newest = view.keys.iter().flat_map(|keys| keys.pieces.last()).next();
    let present_x = newest.map_or(scale.left, |it| scale.piece(*it, body).right) + tail;

    let (labels, notes_x) = (&labels, stage.right);
    let drawing =
        StoreDrawing { painter, theme, view, labels, size, scale, body, present_x, notes_x };
    let drawing = Figure { drawing, rows: &rows, figure: &figure, footer };
    let header = if labels.omits_revisions { axis } else { header };
    drawing.store(&mut scene, header.with_x_of(body), axis.with_x_of(body));
    if lone.has_clients {
        // below a short history, the clients still need their room
        let width = body.width().max(stage.width() * 4 / 5);
        let line = if is_phone { rest } else { rest.align(width, rest.height(), Anchor::Middle) };
        drawing.clients(&mut scene, source, line);
    }
    (rows, scene)
}

/// Returns true if a value has no face, and so needs a wider column.
fn has_words(view: &StoreView) -> bool {
    let mut changes = view.keys.iter().flat_map(|it| &it.histories).flat_map(|it| &it.changes);
    changes.any(|(_, change)| matches!(change, Change::Put(it) if Text::face(it).is_none()))
}

impl Figure<'_> {
    /// Returns the identity of something that only this figure has.
    fn detail(&self, layer: Layer, name: String, nth: usize) -> Id {
        self.id(ElementKind::Detail { layer, name, nth })
    }

    fn store(&self, scene: &mut Scene, mut header: Rect, axis: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.store);
        let small = theme.with_type_size(theme.type_size * 7 / 8);
        StoreDrawing { theme: small, ..self.drawing }.title(scene, &mut header);
        let keys = match &self.view.keys {
            Ok(keys) if self.view.medium != Medium::Unloaded => keys,
            Ok(_) => return self.blank(scene, text.unloaded),
            Err(blank) => return self.blank(scene, self.painter.why_blank(*blank)),
        };

        self.axis(scene, keys, axis);
        self.unwritten_column(scene, keys, axis);
        self.wall(scene, keys);
        for (position, history) in keys.histories.iter().enumerate() {
            let line = self.line(position);
            self.key_name(scene, position, history, line);
            for generation in &history.generations {
                scene.add(self.capsule(history, generation, line));
            }
            let faces = line.with_height(theme.px(FACE) + theme.padding);
            self.changes(scene, history, faces);
            self.removed(scene, history, faces);
        }

        let mut taken = self.flags(scene, keys);
        self.versions(scene, &mut taken);
        self.generation_names(scene, keys, &mut taken);
        let Some(past) = self.past(keys) else { return };
        // right after the title, it would read as a part of that
        let name = Text::note(text.compacted[1]);
        let is_clear = past.right - small.width(&name) > header.left + theme.line_height;
        let line = if is_clear { header } else { self.below_keys() };
        let frame = Rect { right: past.right, ..line };
        let mut label = small.label(self.part(StorePart::WallName), &name, frame, Anchor::End);
        label.rect = label.rect.clamp_x(self.footer);
        if is_free(label.rect, &taken) {
            scene.add(label);
        }
    }

    /// Draws the place of a revision that a client has asked for too early.
    fn unwritten_column(&self, scene: &mut Scene, keys: &Keys, axis: Rect) {
        let Some(revision) = self.figure.unwritten else { return };
        let position = self.view.columns.len() + (revision - keys.revision - 1) as usize;
        if position >= self.view.column_count || self.labels.omits_revisions {
            return;
        }

        let id = |nth| self.detail(Layer::Elements, "unwritten".into(), nth);
        let number = Text::literal(revision.to_string()).bold().tone(Tone::Muted);
        scene.add(self.theme.label(
            id(0),
            &number,
            self.scale.column(position, axis),
            Anchor::Middle,
        ));

        // the capsule's tail reaches into the first free column
        let column = self.scale.column(position, self.body);
        let left = column.left.max(self.present_x + self.theme.gap);
        let place = Rect { left, right: column.right.max(self.body.right), ..column };
        let words = self.theme.fit([Text::note(self.painter.words.store.not_yet)], place.width());
        let place = place.with_height(place.height() - 2 * self.theme.gap);
        scene.add(self.theme.tile(id(1), &[words], Style::Hollow, place));
    }

    /// Returns the line of the words right below the keys.
    fn below_keys(&self) -> Rect {
        self.body.below(self.theme.button_height)
    }

    /// Returns a generation. It's white while it lives.
    fn capsule(&self, history: &History, life: &Generation, line: Rect) -> Element {
        let mut band =
            self.band(history, life, line.with_height(line.height() - 2 * self.theme.gap));
        // around a narrow column, a round end would cut the face
        let radius = (self.scale.column(0, line).width() / 2).min(band.rect.height() / 2);
        band.rect.left -= self.theme.stroke;
        if !life.is_live {
            band.rect.right += self.theme.stroke;
        }
        let style = if life.is_live { Style::Card } else { Style::Band };
        Element { style, ..band.shape(Shape::Box(radius)) }
    }

    /// Hangs your read, the watchers and the leases below the keys, and returns their places.
    fn flags(&self, scene: &mut Scene, keys: &Keys) -> Vec<Rect> {
        let (painter, theme, words) = (&self.painter, &self.theme, self.painter.words);
        let mut taken = Vec::new();
        let mut hang = |scene: &mut Scene, stem: Id, mut flag: Element, top: Point| {
            let (width, height) = flag.rect.size();
            let y = self.footer.bottom - theme.stroke - height / 2;
            let aside = width / 2 - theme.padding;
            let places = [0, -aside, aside].map(|it| Rect::around(top.x + it, y, width, height));
            let mut places = places.into_iter().map(|it| it.clamp_x(self.footer));
            flag.rect = places.find(|it| is_free(*it, &taken))?;
            taken.push(flag.rect);

            let half = theme.stroke * 3 / 4;
            let line = Rect { left: top.x - half, right: top.x + half, top: top.y, bottom: y };
            let stem = Element::new(stem, line, Shape::Round, Style::Solid);
            scene.add(stem.hue(flag.hue).classes(&flag.classes));
            scene.add(flag);
            taken.last().copied()
        };

        let requests = self.rows.clients.iter().flat_map(|client| &client.request);
        let read = requests.filter(|it| it.has_arrived).find_map(|it| it.reads_at);
        if let Some(column) = read.and_then(|it| self.scale.around(it, self.body)) {
            let text = Text::words(words.store.read_at(read.unwrap_or_default()));
            let flag = painter.pill(self.part(StorePart::Reader), text, Style::Solid);
            let top = Point { x: column.center_x(), y: column.bottom - theme.margin };
            hang(scene, self.part(StorePart::Stem(None)), flag.hue(Hue::You), top);
        }

        for cursor in &self.view.watchers {
            let is_drawn = self.rows.clients.iter().any(|client| client.id == cursor.client);
            if !is_drawn || !keys.histories.iter().any(|it| is_watched(&cursor.watched, &it.key)) {
                continue;
            }
            let client = Text::literal(painter.name_or_id(cursor.client)).bold();
            let text = client + Text::words(words.inside.group(cursor.group));
            let flag = painter.pill(self.part(StorePart::Watcher(cursor.id)), text, Style::Solid);
            let class = if cursor.group == Group::Synced { "synced" } else { "unsynced" };
            let flag = flag.classes(&format!("cursor {class}"));
            let top = Point { x: self.scale.start_of(cursor.next), y: self.body.top };
            let stem = self.part(StorePart::Stem(Some(cursor.id)));
            hang(scene, stem, flag.aliases([format!("next {}", cursor.next)]), top);
        }

        // this comes after the watchers, so that it waits until its own has moved on
        if let Some(start) = self.figure.watched_from
            && let Some(column) = self.scale.around(start, self.body)
        {
            let id = |layer| self.detail(layer, "start".into(), 0);
            let text = Text::words(words.store.watch_from(start));
            let flag = painter.pill(id(Layer::Elements), text, Style::Outlined).hue(Hue::Ink);
            let top = Point { x: column.center_x(), y: column.bottom - theme.margin };
            hang(scene, id(Layer::Lines), flag, top);
        }

        for (position, history) in keys.histories.iter().enumerate() {
            let column = self.scale.around(history.modified, self.line(position));
            let Some((lease, column)) = history.lease.as_ref().zip(column) else { continue };
            let rect = Rect::from_size(theme.px(LEASE_WIDTH), self.size.footer - theme.gap);
            let id = self.detail(Layer::Frames, "lease".into(), position);
            let card = Element::new(id, rect, Shape::Box(theme.radius), Style::Outlined);
            let top = Point { x: column.center_x(), y: column.bottom - theme.margin };
            let stem = self.detail(Layer::Lines, "lease".into(), position);
            if let Some(card) = hang(scene, stem, card.classes("cursor lease"), top) {
                self.lease(scene, &history.key, lease, card.shrink_x(theme.padding));
                let level = self.part(StorePart::Level(history.key.clone()));
                for bar in scene.elements.iter_mut().filter(|it| it.id == level) {
                    (bar.hue, bar.classes) = (Hue::Ink, "cursor lease".into());
                }
            }
        }
        taken
    }

    fn versions(&self, scene: &mut Scene, taken: &mut Vec<Rect>) {
        for &(revision, version) in &self.figure.versions {
            let Some(frame) = self.scale.around(revision, self.below_keys()) else { continue };
            let whole = Text::words(self.painter.words.store.version(version));
            let wordings = [whole, Text::literal(format!("v{version}"))].map(Text::bold);
            let text = self.theme.fit(wordings, frame.width());
            let id = self.detail(Layer::Elements, "version".into(), revision as usize);
            let label = self.theme.label(id, &text, frame, Anchor::Middle);
            if is_free(label.rect, taken) {
                taken.push(label.rect);
                scene.add(label.beat(Beat::Store));
            }
        }
    }

    /// Names the last key's generations if it has several, where the flags leave room.
    fn generation_names(&self, scene: &mut Scene, keys: &Keys, taken: &mut Vec<Rect>) {
        let (theme, text) = (&self.theme, &self.painter.words.store);
        let Some(history) = keys.histories.last().filter(|it| it.generations.len() > 1) else {
            return;
        };
        for life in &history.generations {
            let number = self.figure.generations.iter().position(|it| *it == life.created);
            let Some(number) = number else { continue };
            let band = self.capsule(history, life, self.body).rect;
            let names = [text.generations.get(number), text.ordinals.get(number)];
            let names = names.into_iter().flatten().map(|it| Text::note(*it).bold());
            let name = theme.fit(names, band.width() + 2 * theme.line_height);

            let frame = self.below_keys().with_x_of(band);
            let id = self.detail(Layer::Elements, "generation".into(), number);
            let mut label = theme.label(id, &name, frame, Anchor::Middle);
            label.rect = label.rect.clamp_x(self.footer);
            if is_free(label.rect, taken) {
                taken.push(label.rect);
                scene.add(label.beat(Beat::Store));
            }
        }
    }
}

fn is_free(rect: Rect, taken: &[Rect]) -> bool {
    !taken.iter().any(|other| other.intersects(rect))
}
