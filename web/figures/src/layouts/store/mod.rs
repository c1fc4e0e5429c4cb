//! A store as a lesson's whole picture. It has no card, and its clients stand below it.
//!
//! ```text
//! ▣ n2’s store
//! revision    5     6  ┃  7     8
//! pet      ( yak   hen ┃ cat   dog >
//!                 (c2 · unsynced)               mod.rs
//!  (c2) hen                  (you) (OK)         clients.rs
//! ```

mod clients;

use super::LayoutHints;
use crate::{
    omitted::LoneStore,
    read::{
        Rows, Source,
        disks::Disks,
        inside::watchers::is_watched,
        store::{Change, Keys, alone::StoreFigure, backup::Backup, view::StoreView},
    },
    scene::{Anchor, Beat, Em, Id, Layer, Point, Rect, Scene, Style, TYPE_SIZE, Text, Theme, Tone},
    text::Words,
    widgets::{
        File, FileState, Flag, Painter, detail_id,
        store::{Store, StoreFrames, StoreLabels, StoreSize},
        value_or_tombstone, whole_or_cut,
    },
};

/// The type follows the stage's width.
const WIDTH_IN_LETTERS: i32 = 48;
const MIN_TYPE_SIZE: i32 = 14;
const MAX_TYPE_SIZE: i32 = 26;
const PHONE_WIDTH: i32 = 560;
const LINE_HEIGHT: Em = Em(4.3);
const PHONE_LINE_HEIGHT: Em = Em(3.8);
const FOOTER_HEIGHT: Em = Em(3.4);
const PILL_HEIGHT: Em = Em(1.9);
const BACKUP_WIDTH: Em = Em(11.0);
const CLIENTS_HEIGHT: Em = Em(4.2);
/// The most columns of pets, and of values in letters.
const COLUMNS: [usize; 2] = [11, 7];
const PHONE_COLUMNS: [usize; 2] = [8, 5];

struct Drawing<'a> {
    painter: Painter<'a>,
    source: &'a Source<'a>,
    rows: &'a Rows,
    figure: &'a StoreFigure,
    store: Store<'a, 'a>,
    frames: StoreFrames<'a>,
}

/// Returns the largest size up to `type_size` in which a figure fits a stage.
fn size(base: &Theme, lone: LoneStore, (width, height): (i32, i32), type_size: i32) -> StoreSize {
    let sized = |type_size| {
        let mut theme = base.with_type_size(type_size);
        (theme.chip_height, theme.glyph) = (theme.px(PILL_HEIGHT), theme.button_height);
        let line = theme.px(if width < PHONE_WIDTH { PHONE_LINE_HEIGHT } else { LINE_HEIGHT });
        StoreSize { theme, header: theme.line_height, line, footer: theme.px(FOOTER_HEIGHT) }
    };
    let mut sizes = (TYPE_SIZE..=type_size.clamp(MIN_TYPE_SIZE, MAX_TYPE_SIZE)).rev().map(sized);
    sizes.find(|size| height_in(size, lone) <= height).unwrap_or(sized(TYPE_SIZE))
}

fn height_in(size: &StoreSize, lone: LoneStore) -> i32 {
    size.height(lone.keys.into()) + if lone.has_clients { size.theme.px(CLIENTS_HEIGHT) } else { 0 }
}

/// Returns the height of the stage that the figure asks for.
pub fn height(theme: &Theme, lone: LoneStore, width: i32) -> i32 {
    height_in(&size(theme, lone, (width, i32::MAX), width / WIDTH_IN_LETTERS), lone)
}

/// Reads the store, and draws it in the middle of the stage.
pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    lone: LoneStore,
    disks: &mut Disks,
) -> (Rows, Scene) {
    let (stage, is_phone) = (hints.stage, hints.stage.width() < PHONE_WIDTH);
    let [of_pets, of_words] = if is_phone { PHONE_COLUMNS } else { COLUMNS };
    let (mut rows, mut figure) = StoreFigure::read(source, of_pets, disks);
    if rows.stores.iter().any(has_words) {
        (rows, figure) = StoreFigure::read(source, of_words, disks);
    }
    let mut scene = Scene { width: stage.width(), height: stage.height(), elements: Vec::new() };
    let Some(view) = rows.stores.first() else { return (rows, scene) };
    let view = &as_told(view, &rows);

    let type_size = stage.width() * hints.max_type_size / (WIDTH_IN_LETTERS * TYPE_SIZE);
    let (size, names) = (size(&hints.theme, lone, stage.size(), type_size), rows.short_names());
    let painter = Painter { theme: size.theme, words, names: &names };
    let labels = &StoreLabels { omits_revisions: rows.omitted.revisions, ..StoreLabels::default() };
    let store = Store { view, labels, size, has_card: false };

    let mut rest = stage.with_height(height_in(&size, lone));
    let frames = store.draw(&painter, &mut scene, rest.take_top(size.height(lone.keys.into())));
    let mut drawing = Drawing { painter, source, rows: &rows, figure: &figure, store, frames };
    if let Ok(keys) = &view.keys {
        drawing.unwritten_column(&mut scene, keys);
        drawing.watch_start(&mut scene);
        drawing.versions(&mut scene);
        drawing.generation_names(&mut scene, keys);
    }
    if lone.has_clients {
        // below a short history, the clients still need their room
        let width = if is_phone {
            stage.width()
        } else {
            drawing.frames.body.width().max(stage.width() * 4 / 5)
        };
        let mut line = rest.align(width, rest.height(), Anchor::Middle);
        drawing.backup(&mut scene, &mut line);
        drawing.clients(&mut scene, line);
    }
    (rows, scene)
}

/// Returns the store with the reads and the watchers of the clients that are drawn, and without a count of its other keys.
fn as_told(view: &StoreView, rows: &Rows) -> StoreView {
    let mut view = view.clone();
    let keys =
        Vec::from_iter(view.keys.iter().flat_map(|keys| &keys.histories).map(|it| it.key.clone()));
    view.watchers.retain(|cursor| {
        rows.clients.iter().any(|client| client.id == cursor.client)
            && keys.iter().any(|key| is_watched(&cursor.watched, key))
    });
    let requests = rows.clients.iter().flat_map(|client| &client.request);
    let read_at = requests
        .filter(|request| request.has_arrived)
        .find_map(|request| Some((request.reads_at?, request.client)));
    StoreView {
        read_at,
        watcher_count: view.watchers.len(),
        hidden_keys: 0,
        sent: Vec::new(),
        ..view
    }
}

/// Returns true if a value has no face, and so needs a wider column.
fn has_words(view: &StoreView) -> bool {
    let mut changes = view.keys.iter().flat_map(|it| &it.histories).flat_map(|it| &it.changes);
    changes.any(|(_, change)| matches!(change, Change::Put(it) if Text::face(it).is_none()))
}

impl Drawing<'_> {
    /// Returns the identity of something that only this figure has.
    fn detail(&self, layer: Layer, name: &str, nth: usize) -> Id {
        detail_id(layer, name, nth).of(self.store.view.member)
    }

    /// Returns the line of the words right below the keys.
    fn below_keys(&self) -> Rect {
        self.frames.body.below(self.painter.theme.line_height + self.painter.theme.gap)
    }

    /// Draws the place of a revision that a client has asked for too early.
    fn unwritten_column(&self, scene: &mut Scene, keys: &Keys) {
        let (theme, view, frames) = (&self.painter.theme, self.store.view, &self.frames);
        let Some(revision) = self.figure.unwritten else { return };
        let position = view.columns.len() + (revision - keys.revision - 1) as usize;
        if position >= view.column_count || self.store.labels.omits_revisions {
            return;
        }
        let id = |nth| self.detail(Layer::Elements, "unwritten", nth);
        let number = Text::literal(revision).bold().tone(Tone::Muted);
        scene.add(theme.label(
            id(0),
            &number,
            frames.scale.column(position, frames.axis),
            Anchor::Middle,
        ));

        // the band's point reaches into the first free column
        let column = frames.scale.column(position, frames.body);
        let place = Rect {
            left: column.left.max(frames.end_x + theme.gap),
            right: column.right + theme.margin,
            ..column
        };
        let words = theme.fit([Text::note(self.painter.words.store.not_yet)], place.width());
        scene.add(theme.tile(
            id(1),
            &[words],
            Style::Missing,
            place.with_height(place.height() - 2 * theme.gap),
        ));
    }

    /// Hangs a flag at the revision that a watch has asked for. It waits until the watcher's own has moved on.
    fn watch_start(&mut self, scene: &mut Scene) {
        let (painter, frames) = (&self.painter, &mut self.frames);
        let Some(start) = self.figure.watched_from else { return };
        let Some(column) = frames.scale.around(start, frames.body) else { return };
        let flag = Flag::of_request(
            self.store.view.member,
            painter.words.store.watch_from(start),
            start,
            false,
        );
        let mut line = frames.footer;
        let line = line.take_bottom(painter.theme.chip_height + painter.theme.gap);

        let flag = flag
            .with_id(detail_id(Layer::Elements, "start", 0), detail_id(Layer::Ways, "start", 0));
        let pill = flag.element(painter, line, Anchor::Middle).rect;
        if frames.space.is_free(
            Rect::around(column.center_x(), line.center_y(), pill.width(), pill.height())
                .clamp_x(line),
        ) {
            let top = Point { x: column.center_x(), y: column.bottom - painter.theme.gap };
            flag.hang(painter, scene, &mut frames.space, top, line);
        }
    }

    fn versions(&mut self, scene: &mut Scene) {
        for &(revision, version) in &self.figure.versions {
            let Some(frame) = self.frames.scale.around(revision, self.below_keys()) else {
                continue;
            };
            let wordings = [
                Text::words(self.painter.words.store.version(version)),
                Text::literal(format!("v{version}")),
            ];
            let text = self.painter.theme.fit(wordings.map(Text::bold), frame.width());
            self.name_below(
                scene,
                self.detail(Layer::Elements, "version", revision as usize),
                &text,
                frame,
            );
        }
    }

    /// Names the last key's generations if it has several, where the flags leave room.
    fn generation_names(&mut self, scene: &mut Scene, keys: &Keys) {
        let (theme, text) = (self.painter.theme, &self.painter.words.store);
        let Some(history) = keys.histories.last().filter(|it| it.generations.len() > 1) else {
            return;
        };
        for generation in &history.generations {
            let Some(number) =
                self.figure.generations.iter().position(|it| *it == generation.created)
            else {
                continue;
            };
            let band = self
                .store
                .key_line(&self.frames, history)
                .band(&self.painter, generation, self.below_keys())
                .rect;
            let names = [text.generations.get(number), text.ordinals.get(number)];
            let name = theme.fit(
                names.into_iter().flatten().map(|it| Text::note(*it).bold()),
                band.width() + 2 * theme.line_height,
            );
            self.name_below(scene, self.detail(Layer::Elements, "generation", number), &name, band);
        }
    }

    /// Draws the last backup at the end of the clients' line, because it's on their side.
    fn backup(&self, scene: &mut Scene, line: &mut Rect) {
        let (painter, theme) = (&self.painter, &self.painter.theme);
        let Some(history) = self.store.view.keys.iter().flat_map(|keys| &keys.histories).next()
        else {
            return;
        };
        let Some(Backup { name, revision, value }) =
            Backup::read(self.source.timeline, &history.key)
        else {
            return;
        };

        let frame =
            line.take_right(theme.px(BACKUP_WIDTH).min(line.width() / 2)).expand(-theme.stroke);
        scene.add(File { state: FileState::InUse }.element(
            painter,
            self.detail(Layer::Frames, "backup", 0),
            &[],
            frame,
        ));
        let mut body = frame.expand(-theme.gap);
        let place = body.take_left(body.height().min(body.width() / 3));
        if let Some(value) = &value {
            let id = self.detail(Layer::Elements, "backup", 0);
            scene.add(value_or_tombstone(painter, id, &history.key, Some(value), place));
        }
        let name = theme.fit(whole_or_cut(&name).map(Text::bold), body.width());
        let revision =
            theme.fit([Text::note(painter.words.stage.revision(revision))], body.width());
        let lines = body.with_height(2 * theme.line_height);
        for (nth, text) in [name, revision].iter().enumerate() {
            scene.add(theme.label(
                self.detail(Layer::Elements, "backup", nth + 1),
                text,
                lines.row(nth, 2),
                Anchor::Start,
            ));
        }
    }

    fn name_below(&mut self, scene: &mut Scene, id: Id, text: &Text, frame: Rect) {
        let label = self.painter.theme.label(id, text, frame, Anchor::Middle).beat(Beat::Store);
        let place = label.rect.clamp_x(self.frames.footer);
        let lower = place.translate(Point {
            x: 0,
            y: self.frames.footer.bottom - self.painter.theme.gap - place.bottom,
        });
        self.frames.space.place(scene, label, [place, lower]);
    }
}
