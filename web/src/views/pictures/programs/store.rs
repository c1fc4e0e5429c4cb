//! etcd as one store. A few plain keys each have a band with their past. Otherwise each key is a
//! tile, with its lease and its place in a queue.

use super::{
    Canvas, Target, id,
    wordings::{cut, seconds},
};
use crate::views::pictures::parts::blue_if;
use engine::{base::Bytes, lab::script::TERMINAL};
use model::{
    present::pictures::{
        parts::label,
        programs::store::{Health, KeyView, LeaseTime},
    },
    scene::{Anchor, Element, Em, Layer, Point, Rect, Shape, Style, Text, Tone},
    stable_sort::Order,
    text::{Words, names},
};

const MAX_TILE_WIDTH: Em = Em(21.0);
const NAME_WIDTH: Em = Em(12.5);
const NARROW_NAME_WIDTH: Em = Em(3.5);
const MIN_COLUMN_WIDTH: Em = Em(7.0);
/// A band has room for this many changes from the start, so that the first ones stay in place.
const MIN_COLUMNS: usize = 3;

/// Where cables meet a key.
pub(super) struct KeyAnchor<'a> {
    pub key: &'a Bytes,
    /// In a band, each change has its own point.
    pub revision: Option<i64>,
    /// A cable may end anywhere on this piece of the key's upper edge.
    pub edge: Rect,
}

/// Returns true for a key in which Kubernetes keeps an object.
pub(super) fn is_object(key: &[u8]) -> bool {
    key.starts_with(b"/registry/")
}

/// Returns how the members are doing, the worst first.
pub(super) fn health(words: Words, health: &Health) -> Vec<String> {
    let text = &words.programs;
    let Health { down, out_of_reach, .. } = health;
    let lines = [
        (!health.has_majority).then(|| text.no_majority.into()),
        (!down.is_empty()).then(|| text.down(&names(words, down))),
        (!out_of_reach.is_empty()).then(|| text.out_of_reach(&names(words, out_of_reach))),
        health.is_well().then(|| text.members(health.members)),
    ];
    lines.into_iter().flatten().collect()
}

impl<'a> Canvas<'a> {
    pub(super) fn store(&mut self) -> Vec<KeyAnchor<'a>> {
        let (store, text) = (&self.view.store, &self.words.programs);
        let style = if store.health.has_majority { Style::Card } else { Style::Stranded };
        self.button(self.sheet("store", self.layout.store, style), text.open_ring, Target::Ring);

        let (title, keys) = self.layout.store_frames();
        self.store_title(title);
        if store.keys.is_empty() {
            let note = if store.revision.is_some() { text.no_keys } else { text.no_member };
            self.label(self.theme, "no keys", [Text::note(note)], keys, Anchor::Middle);
            Vec::new()
        } else if self.layout.has_bands {
            self.bands(keys)
        } else {
            self.tiles(keys)
        }
    }

    /// Writes the title in a column beside the keys, or on a narrow stage in a line below them.
    fn store_title(&mut self, mut frame: Rect) {
        let (theme, store, text) = (self.theme, &self.view.store, &self.words.programs);
        let tone = if store.health.is_well() { Tone::Muted } else { Tone::Alarm };
        let health =
            health(*self.words, &store.health).into_iter().map(|it| Text::words(it).tone(tone));
        let hidden = (store.hidden_keys > 0).then(|| Text::note(text.more_keys(store.hidden_keys)));
        let revision = store.revision.map(|revision| Text::note(text.revision(revision)));

        let leader = store.health.leader.filter(|_| !store.health.is_well());
        let leader = leader.map(|it| Text::note(text.leader(&it.to_string())));

        let old_copy = store.old_copy_of.map(|it| Text::words(text.old_copy(it)).tone(Tone::Alarm));

        let lines = [Text::literal("etcd").bold()].into_iter().chain(old_copy).chain(health);
        let lines = lines.chain(hidden).chain(revision).chain(leader);
        for (at, line) in lines.enumerate() {
            let theme_of_line = if at == 0 { self.layout.title } else { theme };
            let is_wide = self.layout.is_wide;
            if is_wide && frame.height() + self.layout.padding < theme_of_line.line_height {
                break;
            }
            let place = if is_wide { frame.take_top(theme_of_line.line_height + 1) } else { frame };
            let written =
                self.label(theme_of_line, format!("store {at}"), [line], place, Anchor::Start);
            if !is_wide {
                frame.left = written.right + theme.margin;
            }
        }
    }

    fn tiles(&mut self, frame: Rect) -> Vec<KeyAnchor<'a>> {
        let (theme, keys) = (self.theme, &self.view.store.keys);
        let width = theme.px(MAX_TILE_WIDTH) * keys.len() as i32;
        let frame = frame.at_most(width, frame.height()).shrink_x(-theme.gap);
        let mut anchors = Vec::new();
        for (at, view) in keys.iter().enumerate() {
            let mut rect = frame.column(at, keys.len()).shrink_x(theme.gap);
            let mut line = rect.take_top(theme.line_height + theme.gap);
            let right = rect.right - rect.width() / 5;
            line.right = right - theme.padding;

            let prefix = |view: &'a KeyView| view.place.as_ref().map(|place| &place.prefix);
            let wordings: Vec<Text> = match prefix(view) {
                Some(_) if at > 0 && prefix(&keys[at - 1]) == prefix(view) => Vec::new(),
                Some(prefix) => {
                    let names = cut(&label::key(prefix)).map(|it| Text::literal(it).bold());
                    let order = Text::note(self.words.programs.oldest_first);
                    [Text::literal(label::key(prefix)).bold() + order]
                        .into_iter()
                        .chain(names)
                        .collect()
                }
                None => self.key_names(&view.key).map(Text::bold).collect(),
            };
            let name = format!("key {}", label::key(&view.key));
            let written = self.label(theme, format!("{name} name"), wordings, line, Anchor::Start);
            self.tile(view, &name, rect);

            // cables arrive beside the name
            let left = (written.right + theme.margin).min(right);
            let edge = Rect { left, right, ..rect };
            anchors.push(KeyAnchor { key: &view.key, revision: None, edge });
        }
        anchors
    }

    fn key_names(&self, key: &Bytes) -> impl Iterator<Item = Text> + use<> {
        let short = Vec::from_iter(self.painter.key_wordings(key));
        [Text::literal(label::key(key))].into_iter().chain(short)
    }

    fn tile(&mut self, view: &KeyView, name: &str, rect: Rect) {
        let (theme, text) = (self.theme, &self.words.programs);
        let is_waiting = view.place.as_ref().is_some_and(|place| !place.is_first);
        let style = match view.value() {
            None => Style::Hollow,
            Some(_) if is_waiting => Style::Folded,
            Some(_) => Style::Band,
        };
        let tile = Element::new(id(Layer::Frames, name), rect, Shape::Box(theme.radius), style);
        let aliases =
            [label::key(&view.key)].into_iter().chain(view.value().map(|it| label::value(it)));
        self.scene.add(Element { hint: label::key(&view.key), ..tile.aliases(aliases) });

        let mut body = rect.shrink_x(self.layout.inset.min(rect.width() / 12));
        let has_foot = view.lease.is_some() || view.lease_end.is_some();
        if has_foot {
            body.take_bottom(self.layout.padding / 2);
            let foot = body.take_bottom(body.height() * 2 / 5);
            if let Some(end) = view.lease_end {
                let wordings = if end.has_expired {
                    [text.expired_at(&seconds(end.at)), text.expired.into()]
                } else {
                    [text.revoked_at(&seconds(end.at)), text.revoked.into()]
                };
                let wordings = wordings.map(|it| Text::words(it).tone(Tone::Alarm));
                self.label(theme, format!("{name} end"), wordings, foot, Anchor::Start);
            }
            if let Some(lease) = view.lease {
                self.lease(lease, name, foot);
            }
        }

        let is_large = view.place.is_none() && view.value().is_some() && !has_foot;
        let line_theme = if is_large { self.layout.large } else { theme.heading() };
        let wordings = self.contents(view);
        let place = self.label(line_theme, format!("{name} value"), wordings, body, Anchor::Start);
        if is_large {
            body.left = place.right + theme.padding;
            let earlier = view.changes.iter().rev().nth(1).and_then(|(_, value)| value.as_ref());
            let earlier = earlier.map(|value| text.was(&label::value(value)));
            let writer = view.client.map(|client| text.written_by(client));
            let both = earlier.as_ref().zip(writer.as_ref()).map(|(a, b)| format!("{a} · {b}"));
            let wordings = [both, earlier, writer].into_iter().flatten().map(Text::note);
            self.label(theme, format!("{name} past"), wordings, body, Anchor::Start);
        }
    }

    /// Returns the wordings of a tile's first line.
    fn contents(&self, view: &KeyView) -> Vec<Text> {
        let text = &self.words.programs;
        let Some(place) = &view.place else {
            return match view.value() {
                Some(value) if value.is_empty() => vec![Text::literal("\"\"").bold()],
                Some(value) => {
                    cut(&label::value(value)).map(|it| Text::literal(it).bold()).collect()
                }
                None => vec![Text::note(text.gone)],
            };
        };

        // a key that was put there by hand has no lease, and its name says more than its writer
        let is_by_hand = view.value().is_some() && view.lease.is_none();
        let owners = match view.client.filter(|_| !is_by_hand) {
            Some(client) => {
                vec![Text::words(text.key_of(client)), Text::literal(format!("c{client}"))]
            }
            None => self.key_names(&view.key).collect(),
        };
        let states: &[&str] = match (view.value(), place.is_first, place.is_election) {
            (None, ..) => &[text.is_gone, text.gone],
            (Some(_), true, false) => text.holds,
            (Some(_), true, true) => text.leads,
            (Some(_), false, _) => &[text.waits],
        };
        let tone = if view.value().is_some() { Tone::Ink } else { Tone::Muted };
        let with_state = owners.iter().flat_map(|owner| {
            states.iter().map(move |state| owner.clone().bold() + Text::words(*state))
        });
        with_state.chain(owners.clone()).map(|it| it.emphasis(tone)).collect()
    }

    fn lease(&mut self, LeaseTime { ttl, left }: LeaseTime, name: &str, mut line: Rect) {
        let (theme, text) = (self.theme, &self.words.programs);
        let Some(left) = left else {
            let wordings = [text.not_counted, text.lease].map(Text::note);
            self.label(theme, format!("{name} lease"), wordings, line, Anchor::Start);
            return;
        };

        // the bar mustn't change its length with the digits
        let widest = Text::words(text.seconds(&format!("{}.0", ttl + 1)));
        let time = line.take_right(theme.width(&widest) + theme.padding);
        let number = Text::words(text.seconds(&seconds(left)));
        self.label(theme, format!("{name} time"), [number], time, Anchor::End);
        let word = Rect { right: line.center_x(), ..line };
        let word = self.label(
            theme,
            format!("{name} lease"),
            [Text::note(text.lease)],
            word,
            Anchor::Start,
        );
        line.left = word.right + theme.gap;

        let ids = [
            id(Layer::Elements, format!("{name} track")),
            id(Layer::Badges, format!("{name} level")),
        ];
        let whole = ttl.unsigned_abs().saturating_mul(1_000_000);
        self.painter.bar(&mut self.scene, ids, line, left.us(), whole);
    }

    fn bands(&mut self, mut frame: Rect) -> Vec<KeyAnchor<'a>> {
        let (theme, store, text) = (self.theme, &self.view.store, &self.words.programs);
        // a single object has its long name below, and leaves the whole width to its past
        let is_single =
            self.layout.is_wide && matches!(&store.keys[..], [only] if is_object(&only.key));
        let name_width = match (is_single, self.layout.is_wide) {
            (true, _) => 0,
            (false, true) => theme.px(NAME_WIDTH),
            (false, false) => theme.px(NARROW_NAME_WIDTH),
        };
        let room = ((frame.width() - name_width) / theme.px(MIN_COLUMN_WIDTH)).max(1) as usize;
        let changes = store.keys.iter().flat_map(|key| &key.changes);
        let mut revisions = Vec::from_iter(changes.map(|(revision, _)| *revision));
        revisions.order_by_key(|revision| *revision);
        revisions.dedup();
        revisions.drain(..revisions.len().saturating_sub(room));
        let count = revisions.len().max(MIN_COLUMNS.min(room));
        let columns = self.columns(Rect { left: frame.left + name_width, ..frame }, count);

        let mut anchors = Vec::new();
        for view in &store.keys {
            let mut row = frame.take_top(self.layout.band_height());
            frame.take_top(theme.gap);
            if !is_single {
                self.band_name(&view.key, row.take_left(name_width));
            }
            anchors.extend(self.key_band(view, row, &revisions, &columns));
        }

        self.revisions(&revisions, &columns, frame.take_top(theme.line_height + theme.gap));
        if is_single {
            let names = self.key_names(&store.keys[0].key).map(Text::bold);
            frame.left = self.label(theme, "key name", names, frame, Anchor::Start).right;
            frame.left += theme.margin;
        }
        if store.keys.iter().any(|view| is_object(&view.key)) {
            let wordings = text.resource_version.iter().map(|it| Text::note(*it));
            self.label(theme, "resourceVersion", wordings, frame, Anchor::Start);
        }
        anchors
    }

    /// Returns the left edge of each column. If it can, a column has its dot right below a card.
    fn columns(&self, frame: Rect, count: usize) -> Vec<i32> {
        let half = self.layout.band_height() / 2;
        let cards = self.layout.cards.iter().map(|card| (card.center_x() - half).max(frame.left));
        let mut edges = Vec::from_iter(cards.chain([frame.right]));
        edges[0] = frame.left;
        let is_roomy = edges.windows(2).all(|it| it[1] - it[0] >= self.theme.px(MIN_COLUMN_WIDTH));
        if edges.len() == count + 1 && is_roomy {
            edges
        } else {
            (0..count).map(|at| frame.column(at, count).left).collect()
        }
    }

    /// Writes each revision below its dot. Without room for the axis' name, each has that name.
    fn revisions(&mut self, revisions: &[i64], columns: &[i32], line: Rect) {
        let (theme, text) = (self.theme, &self.words.programs);
        let axis = Rect { right: columns[0], ..line };
        self.label(theme, "axis", [Text::note(text.axis)], axis, Anchor::Start);

        for (revision, left) in revisions.iter().zip(columns) {
            let dot = self.dot_in(Rect { left: *left, ..line });
            let (number, place, anchor) = if axis.width() > 0 {
                let place = Rect::around(dot.x, dot.y, theme.px(MIN_COLUMN_WIDTH), 0);
                (Text::literal(revision), place, Anchor::Middle)
            } else {
                let place = Rect { left: dot.x - theme.gap, ..line };
                (Text::words(text.revision(*revision)), place, Anchor::Start)
            };
            let is_newest = Some(*revision) == self.view.store.revision;
            let number = if is_newest { number.bold() } else { number };
            self.label(theme, format!("revision {revision}"), [number], place, anchor);
        }
    }

    /// Writes a key's name, with its folder in a line above if it's too long for one.
    fn band_name(&mut self, key: &Bytes, frame: Rect) {
        let (theme, whole) = (self.theme, label::key(key));
        let mut frame = Rect { right: frame.right - theme.gap, ..frame };
        let (folder, last) = whole.split_at(whole.rfind('/').map_or(0, |at| at + 1));
        let fits = |text: &str| theme.heading().width(&Text::literal(text).bold()) <= frame.width();
        let folder = Text::literal(folder).tone(Tone::Muted);
        let mut names = Vec::from_iter(self.key_names(key));
        if !fits(&whole) && fits(last) && theme.width(&folder) <= frame.width() {
            frame = frame.with_height(2 * theme.line_height);
            let line = frame.take_top(theme.line_height);
            self.label(theme, format!("key {whole} folder"), [folder], line, Anchor::Start);
            names = vec![Text::literal(last)];
        }
        let names = names.into_iter().map(Text::bold);
        self.label(theme.heading(), format!("key {whole} name"), names, frame, Anchor::Start);
    }

    fn dot_in(&self, column: Rect) -> Point {
        Point { x: column.left + self.layout.band_height() / 2, y: column.center_y() }
    }

    /// Draws each change of a key as a dot with its value, on a band that lasts as long as the value.
    fn key_band(
        &mut self,
        view: &'a KeyView,
        row: Rect,
        revisions: &[i64],
        columns: &[i32],
    ) -> Vec<KeyAnchor<'a>> {
        let (theme, name) = (self.theme, format!("key {}", label::key(&view.key)));
        // of the changes before the first column, the last one still shows
        let left_of = |revision| columns[revisions.partition_point(|it| *it < revision)];
        let first = view.changes.iter().rposition(|(it, _)| *it <= revisions[0]).unwrap_or(0);
        let changes = &view.changes[first..];

        let mut anchors = Vec::new();
        let mut start = None;
        for (at, (revision, value)) in changes.iter().enumerate() {
            let column = Rect { left: left_of(*revision), ..row };
            let next = changes.get(at + 1);
            let right = next.map_or(row.right, |(it, _)| left_of(*it));
            let dot = self.dot_in(column);
            let is_shown = revisions.contains(revision);
            let hue = blue_if(next.is_none() && view.client == Some(TERMINAL));
            let name = format!("{name} {revision}");
            if is_shown {
                let (shape, style) = if value.is_some() {
                    (Shape::Round, Style::Solid)
                } else {
                    (Shape::Cross, Style::Line)
                };
                let rect = Rect::square(dot, theme.dot + theme.stroke);
                self.scene.add(Element::new(id(Layer::Badges, &name), rect, shape, style).hue(hue));
            }
            let edge = Rect { left: dot.x, right: dot.x, ..row };
            anchors.push(KeyAnchor { key: &view.key, revision: Some(*revision), edge });

            let Some(value) = value else { continue };
            let (left, is_start_open) = *start.get_or_insert((column.left, !is_shown));
            if next.is_none_or(|(_, next)| next.is_none()) {
                let shape = Shape::Capsule { is_start_open, is_end_open: next.is_none() };
                let id = id(Layer::Frames, format!("key {} from {left}", label::key(&view.key)));
                self.scene.add(Element::new(id, Rect { left, right, ..row }, shape, Style::Band));
                start = None;
            }

            let frame = Rect { left: dot.x + theme.margin, right, ..row };
            let wordings = cut(&label::value(value)).map(Text::literal);
            let wordings =
                wordings.map(|it| if next.is_none() { it.bold().tone(Tone::Hue) } else { it });
            let is_roomy = self.layout.title.width(&Text::literal(label::value(value)).bold())
                <= frame.width();
            let large = if is_roomy { self.layout.title } else { theme };
            let text = large.fit(wordings, frame.width());
            let label = large.label(id(Layer::Elements, name), &text, frame, Anchor::Start);
            self.scene.add(label.hue(hue).aliases([label::key(&view.key), label::value(value)]));
        }
        anchors
    }
}
