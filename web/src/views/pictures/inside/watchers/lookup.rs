//! How a changed key finds its synced watchers: in a map of keys, and in an interval tree of ranges.

use super::closeup::watched_wordings;
use crate::views::pictures::inside::closeup::CloseUpBuilder;
use engine::{
    base::Bytes,
    etcd::{
        mvcc::{Ids, interval_tree::Node, watcher::Watched},
        server::EtcdServer,
    },
};
use figures::{
    options::Choice,
    read::{entry::label, inside::watchers::is_watched},
    scene::{Anchor, CubicBezier, Em, Hue, Rect, Shape, Style, Text, Tone},
    text::measure::count,
};
use model::present::pictures::closeup::watch::{self, WatcherRow};

const CELL_WIDTH: Em = Em(10.0);
const NODE_WIDTH: Em = Em(17.0);
const NAMED_CLIENTS: usize = 2;

pub(super) fn draw(
    out: &mut CloseUpBuilder,
    server: &EtcdServer,
    all: &[WatcherRow],
    key: &Bytes,
    frame: Rect,
) {
    let (theme, text, synced) =
        (out.theme, &out.words.closeup, server.watches().watchable().synced());
    let name = out.painter.names.key(key).first();
    let body = out.sheet(
        "lookup",
        frame,
        &name.map_or(text.lookup.into(), |it| text.finds_watchers(it)),
        "",
        "",
    );
    let keys = Vec::from_iter(synced.keys().map(|(key, ids)| (Watched::Key(key.clone()), ids)));

    if out.source.choice.is_expanded {
        let [map_title, map, tree_title, tree] = body.bands([
            (theme.button_height, 0),
            (theme.tile_height, 0),
            (theme.tile_height, 0),
            (0, 1),
        ]);
        out.note("map", text.key_map, map_title, Anchor::Start);
        cells(out, "key", &keys, all, key, map);
        let title = Text::note(text.interval_tree);
        let wordings = [title.clone() + Text::note(text.interval_tree_more), title];
        out.add(out.label("ranges", wordings, tree_title, Anchor::Start));
        return match synced.ranges().root() {
            Some(root) => subtree(out, root, all, key, tree, None),
            None => out.placeholder("no ranges", out.words.inside.empty, tree),
        };
    }

    let ranges = ranges(synced.ranges().root());
    for (at, (title, items)) in
        [(text.key_map, &keys), (text.interval_tree, &ranges)].into_iter().enumerate()
    {
        let mut half = body.column(at, 2);
        half.left = out.note(title, title, half, Anchor::Start).right;
        let mut line = half.shrink_x(theme.margin);
        if items.first().is_some_and(|(it, _)| matches!(it, Watched::Range(..))) {
            let axis = Shape::Connector(vec![line.left_center(), line.right_center()]);
            out.add(out.line("keys", axis, Style::Thin).hue(Hue::Grey));
            out.note("keys", text.keys_sorted, line.below(0).above(theme.gap), Anchor::End);
            line = line.shrink_x(theme.tile_height);
        }
        cells(out, title, items, all, key, line);
    }
}

/// Returns the ranges of a subtree, in the order of their first keys.
fn ranges(node: Option<&Node<Ids>>) -> Vec<(Watched, &Ids)> {
    let Some(node) = node else { return Vec::new() };
    let [before, after] = node.children().map(ranges);
    [before, vec![(Watched::Range(node.from.clone(), node.to.clone()), &node.value)], after]
        .concat()
}

fn cell(
    out: &CloseUpBuilder,
    watched: &Watched,
    ids: &Ids,
    all: &[WatcherRow],
    frame: Rect,
) -> Text {
    let named = ids.iter().take(NAMED_CLIENTS).filter_map(|id| all.iter().find(|it| it.id == *id));
    let mut clients = Vec::from_iter(named.map(|it| it.client.clone()));
    clients.extend((ids.len() > NAMED_CLIENTS).then(|| count((ids.len() - NAMED_CLIENTS) as i64)));
    let targets =
        [clients.join(" "), format!("×{}", ids.len())].map(|it| Text::literal(format!("→ {it}")));
    out.fit(
        watched_wordings(out, watched)
            .into_iter()
            .chain([Text::literal("…")])
            .flat_map(|keys| targets.clone().map(|it| keys.clone() + it)),
        frame,
    )
}

fn look(watched: &Watched, key: &Bytes) -> (Style, Hue) {
    if is_watched(watched, key) { (Style::Outlined, Hue::You) } else { (Style::Folded, Hue::Ink) }
}

/// Draws the first that the key finds, and its neighbours.
fn cells(
    out: &mut CloseUpBuilder,
    name: &str,
    items: &[(Watched, &Ids)],
    all: &[WatcherRow],
    key: &Bytes,
    frame: Rect,
) {
    let theme = out.theme;
    let mut line = frame.at_most(frame.width(), theme.button_height + theme.margin);
    let room = ((line.width() - theme.tile_height) / theme.px(CELL_WIDTH)).max(1) as usize;
    let width = ((line.width() - theme.tile_height) / room as i32).min(theme.px(NODE_WIDTH));
    let found = items.iter().position(|(watched, _)| is_watched(watched, key)).unwrap_or(0);
    let first = found.saturating_sub((room - 1) / 2).min(items.len().saturating_sub(room));
    for (at, (watched, ids)) in items.iter().enumerate().skip(first).take(room) {
        let (rect, (style, hue)) = (line.take_left(width), look(watched, key));
        let tile = out
            .tile(
                format!("{name} {at}"),
                &[cell(out, watched, ids, all, rect).tone(Tone::Hue)],
                style,
                rect,
            )
            .hue(hue);
        if at == found
            && hue == Hue::You
            && !out.source.choice.is_expanded
            && matches!(watched, Watched::Range(..))
        {
            let pointer = rect.above(theme.line_height);
            let shape = Shape::Connector(vec![
                pointer.center_top(),
                pointer.expand(-theme.stroke).center_bottom(),
            ]);
            out.add(out.line("pointer", shape, Style::Line).hue(hue));
            let wordings = out.painter.key_wordings(key).map(|it| it.tone(Tone::Hue));
            let place = pointer.above(theme.line_height);
            out.add(out.label("pointer", wordings, place, Anchor::Middle).hue(hue));
        }

        match watched {
            Watched::Key(key) if out.source.choice.is_expanded => out.choice(
                tile,
                label::key(key),
                Choice { key: Some(key.clone()), ..*out.source.choice },
            ),
            Watched::Key(_) => out.add(tile),
            Watched::Range(from, to) => out.add(tile.aliases([watch::range(from, to)])),
        }
    }

    if items.is_empty() {
        let lines = [Text::note(out.words.inside.empty)];
        out.add(out.tile(format!("no {name}"), &lines, Style::Hollow, line.take_left(width)));
    } else if items.len() > room {
        out.note(
            format!("more {name}"),
            count((items.len() - room) as i64),
            line.row(0, 2),
            Anchor::Start,
        );
    }
}

/// Draws a node, and its children in the two halves below it. A line without a node says that the tree goes on.
fn subtree(
    out: &mut CloseUpBuilder,
    node: &Node<Ids>,
    all: &[WatcherRow],
    key: &Bytes,
    mut frame: Rect,
    parent: Option<Rect>,
) {
    let theme = out.theme;
    let fits = frame.width() >= theme.px(CELL_WIDTH)
        && frame.height() >= theme.tile_height + theme.button_height;
    let rect = frame.take_top(theme.tile_height).at_most(theme.px(NODE_WIDTH), theme.tile_height);
    let name = format!("node {:?}", node.value.first());
    if let Some(parent) = parent {
        let shape = Shape::Curve(CubicBezier::vertical(parent.center_bottom(), rect.center_top()));
        out.add(out.line(&name, shape, Style::Thin).hue(Hue::Grey));
    }
    if !fits {
        return;
    }

    let watched = Watched::Range(node.from.clone(), node.to.clone());
    let (style, hue) = look(&watched, key);
    let max = Text::literal(format!("max {}", watch::end(&node.max))).tone(Tone::Muted);
    let lines = [cell(out, &watched, &node.value, all, rect).tone(Tone::Hue), max];
    out.add(out.tile(name, &lines, style, rect).hue(hue));
    frame.take_top(theme.button_height);
    for (side, child) in node.children().into_iter().enumerate() {
        if let Some(child) = child {
            subtree(out, child, all, key, frame.column(side, 2), Some(rect));
        }
    }
}
