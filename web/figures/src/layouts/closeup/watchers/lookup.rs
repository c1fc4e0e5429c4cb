//! How a changed key finds its synced watchers: in a map of keys, and in an interval tree of ranges.

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    options::Choice,
    read::{
        Rows,
        disks::Disks,
        entry::{content, label},
        inside::watchers::{Cursor, is_watched},
    },
    scene::{Anchor, Beat, CubicBezier, Em, Hue, Rect, Shape, Style, Text, Tone},
    text::measure::count,
    widgets::{Floors, last_segment},
};
use engine::{
    base::Bytes,
    etcd::{
        mvcc::{
            Ids, Revision,
            interval_tree::{End, Node},
            watcher::Watched,
        },
        server::EtcdServer,
    },
    lab::lesson::CloseUpLayer,
};

const HEIGHT: Em = Em(19.6);
const CELL_WIDTH: Em = Em(9.0);
const NODE_WIDTH: Em = Em(15.0);
const NAMED_CLIENTS: usize = 2;
/// The letters of a range's end.
const END_LETTERS: usize = 12;

struct Lookup<'a> {
    server: &'a EtcdServer,
    /// The key that changed last, or the chosen one.
    key: Option<Bytes>,
}

pub(super) fn draw(source: &PartSource, server: &EtcdServer, disks: &mut Disks) -> (Rows, CloseUp) {
    let source = &source.sized(HEIGHT);
    let (theme, text, store) = (source.theme, &source.words.closeup, server.store());
    let newest = store.row(Revision { main: store.revision(), sub: 0 }).map(|row| row.kv.key);
    let lookup = Lookup { server, key: source.choice.key.clone().or(newest) };
    let rows = source.rows(3, (&[], &[]), disks);
    let names = rows.short_names_with([], &lookup.key);
    let mut out = CloseUpBuilder::new(source, &names, HEIGHT);

    let mut body = out.stage;
    Floors::memory_alone(&out.painter, &mut out.result.scene, body);
    body = body.shrink_x(theme.margin);
    body.take_top(theme.gap);
    let title = body.take_top(theme.chip_pitch()).shrink_x(theme.request_height);
    if let Some(key) = &lookup.key {
        let wordings = out.painter.key_wordings(key).map(|it| Text::words(text.changed_key) + it);
        let words = out.fit(wordings.map(Text::bold), title.shrink_x(theme.padding));
        out.add(out.pill("key", words, Style::Solid, title.center_x(), title).hue(Hue::You));
    }

    let line = theme.chip_height;
    let [map_title, map, _, tree_title, tree] = body.bands([
        (line, 0),
        (theme.button_height + theme.padding, 0),
        (theme.gap, 1),
        (line, 0),
        (2 * theme.tile_height + line, 6),
    ]);
    out.add(out.label("map", [Text::note(text.key_map).bold()], map_title, Anchor::Start));
    lookup.map(&mut out, map);
    out.add(out.label(
        "ranges",
        [Text::note(text.interval_tree).bold()],
        tree_title,
        Anchor::Start,
    ));
    match server.watches().watchable().synced().ranges().root() {
        Some(root) => lookup.subtree(&mut out, root, tree, None),
        None => _ = out.note("no ranges", source.words.inside.empty, tree, Anchor::Middle),
    }
    super::links(&mut out, CloseUpLayer::Lookup);
    let close_up = out.result;
    (rows, close_up)
}

impl Lookup<'_> {
    /// Returns what some watchers watch, and their clients.
    fn words(&self, out: &CloseUpBuilder, watched: &Watched, ids: &Ids, frame: Rect) -> Text {
        let named = ids.iter().take(NAMED_CLIENTS).filter_map(|id| Cursor::new(self.server, *id));
        let mut clients = Vec::from_iter(named.map(|cursor| out.painter.name_or_id(cursor.client)));
        clients
            .extend((ids.len() > NAMED_CLIENTS).then(|| count((ids.len() - NAMED_CLIENTS) as i64)));
        let targets = [clients.join(" "), format!("×{}", ids.len())]
            .map(|it| Text::literal(format!("→ {it}")).bold());

        let whole = label::watched(watched);
        let keys = [&whole, last_segment(&whole), "…"].map(Text::literal);
        out.fit(
            keys.into_iter().flat_map(|keys| targets.clone().map(|it| keys.clone() + it)),
            frame,
        )
        .tone(Tone::Hue)
    }

    fn look(&self, watched: &Watched) -> (Style, Hue) {
        let is_found = self.key.as_ref().is_some_and(|key| is_watched(watched, key));
        if is_found { (Style::Bold, Hue::You) } else { (Style::Card, Hue::Ink) }
    }

    /// Draws the key's own entry, and its neighbours.
    fn map(&self, out: &mut CloseUpBuilder, mut line: Rect) {
        let keys = Vec::from_iter(self.server.watches().watchable().synced().keys());
        let room =
            ((line.width() - out.theme.tile_height) / out.theme.px(CELL_WIDTH)).max(1) as usize;
        let found = keys.iter().position(|(key, _)| Some(*key) == self.key.as_ref()).unwrap_or(0);
        let first = found.saturating_sub((room - 1) / 2).min(keys.len().saturating_sub(room));
        for (key, ids) in keys.iter().skip(first).take(room) {
            let (watched, rect) =
                (Watched::Key((*key).clone()), line.take_left(out.theme.px(CELL_WIDTH)));
            let (style, hue) = self.look(&watched);
            let tile = out.tile(
                format!("key {key:?}"),
                &[self.words(out, &watched, ids, rect)],
                style,
                rect,
            );
            let to = Choice { key: Some((*key).clone()), ..*out.source.choice };
            out.choice(tile.hue(hue).changes(Beat::Notify), label::key(key), to);
        }
        if keys.is_empty() {
            out.note("no keys", out.words.inside.empty, line, Anchor::Start);
        } else if keys.len() > room {
            out.note("more keys", count((keys.len() - room) as i64), line, Anchor::Middle);
        }
    }

    /// Draws a node, and its children in the two halves below it. A line without a node says that the tree goes on.
    fn subtree(
        &self,
        out: &mut CloseUpBuilder,
        node: &Node<Ids>,
        mut frame: Rect,
        parent: Option<Rect>,
    ) {
        let theme = out.theme;
        let fits = frame.width() >= theme.px(CELL_WIDTH) && frame.height() >= theme.tile_height;
        let rect =
            frame.take_top(theme.tile_height).at_most(theme.px(NODE_WIDTH), theme.tile_height);
        let name = format!("node {:?}", node.value.first());
        if let Some(parent) = parent {
            let end = if fits {
                rect.center_top()
            } else {
                parent.below(theme.padding).with_x_of(rect.clamp_x(parent)).center_bottom()
            };
            let shape = Shape::Curve(CubicBezier::vertical(parent.center_bottom(), end));
            out.add(out.line(&name, shape, Style::Line).hue(Hue::Grey));
        }
        if !fits {
            return;
        }

        let watched = Watched::Range(node.from.clone(), node.to.clone());
        let end = if let End::Before(key) = &node.max {
            content::text(key, END_LETTERS)
        } else {
            "∞".into()
        };
        let lines = [
            self.words(out, &watched, &node.value, rect),
            Text::literal(format!("max {end}")).tone(Tone::Muted),
        ];
        let (style, hue) = self.look(&watched);
        out.add(out.tile(name, &lines, style, rect).hue(hue).changes(Beat::Notify));
        frame.take_top(theme.chip_height);
        for (side, child) in node.children().into_iter().enumerate() {
            if let Some(child) = child {
                self.subtree(out, child, frame.column(side, 2), Some(rect));
            }
        }
    }
}
