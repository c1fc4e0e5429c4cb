//! The B-tree of keys. On each level, the node on the search path is open between its siblings.

use crate::{
    layouts::closeup::CloseUpBuilder,
    options::Choice,
    read::{closeup::key_read::TreeNode, entry::label},
    scene::{Beat, CubicBezier, Element, Em, Hue, Layer, Point, Rect, Shape, Style, Text},
    text::measure::count,
};
use engine::base::Bytes;
use std::ops::Range;

const MAX_LEVELS: usize = 3;
const MAX_KEYS: usize = 5;
const KEY_WIDTH: Em = Em(10.5);
const FOLD_WIDTH: Em = Em(5.2);
const NODE_HEIGHT: Em = Em(2.9);

/// Returns the numbers of up to `room` keys around the place of the search.
fn window(node: &TreeNode, room: usize) -> Range<usize> {
    let (Ok(at) | Err(at)) = node.place;
    let count = room.min(node.keys.len());
    let first = at.saturating_sub(count / 2).min(node.keys.len() - count);
    first..first + count
}

pub(super) fn drawn_keys<'a>(node: &'a TreeNode) -> impl Iterator<Item = &'a Bytes> {
    node.keys[window(node, MAX_KEYS)].iter().copied()
}

/// Draws the last levels of a search, and returns the place of its key.
pub(super) fn draw(out: &mut CloseUpBuilder, path: &[TreeNode], frame: Rect) -> Rect {
    let theme = out.theme;
    let room = ((frame.height() / theme.px(NODE_HEIGHT)) as usize).clamp(2, MAX_LEVELS);
    let path = &path[path.len().saturating_sub(room)..];
    let (mut parent, mut found) = (None, None);
    for (level, node) in path.iter().enumerate() {
        let row = frame.row(level, path.len());
        let mut line = row.with_height(
            (row.height() - theme.padding)
                .clamp(theme.button_height + theme.gap, theme.px(NODE_HEIGHT)),
        );
        if path.len() > 1 {
            // the edges get the spare room
            let top = frame.top
                + (frame.height() - line.height()) * level as i32 / (path.len() as i32 - 1);
            line = line.translate(Point { x: 0, y: top - line.top });
        }
        if !node.siblings.is_empty() {
            siblings(out, node, level, parent, &mut line);
        }

        let (rect, key) = open_node(out, node, level, line);
        if let Some(parent) = parent.replace(rect) {
            let (style, hue) =
                if found.is_none() { (Style::Line, Hue::You) } else { (Style::Thin, Hue::Grey) };
            let edge = CubicBezier::vertical(
                parent.center_bottom(),
                key.unwrap_or(rect).with_height(rect.height()).center_top(),
            );
            out.add(out.line(format!("edge {level}"), Shape::Arrow(edge), style).hue(hue));
        }
        found = found.or(key.map(|key| rect.with_x_of(key)));
    }
    found.unwrap_or(frame)
}

fn choose(out: &mut CloseUpBuilder, element: Element, key: &Bytes) {
    out.choice(element, label::key(key), Choice { key: Some(key.clone()), ..*out.source.choice });
}

/// Draws the nodes before and after the open one, and takes their room from both ends of a line.
fn siblings(
    out: &mut CloseUpBuilder,
    node: &TreeNode,
    level: usize,
    parent: Option<Rect>,
    line: &mut Rect,
) {
    let theme = out.theme;
    let (width, gap) = if out.source.is_narrow() {
        (theme.tile_height, 0)
    } else {
        (line.width() / 6, theme.line_height)
    };
    let (before, after) = (&node.siblings[..node.at], &node.siblings[node.at + 1..]);
    let room = |nodes: &[&Bytes]| {
        if nodes.is_empty() {
            0
        } else if before.is_empty() || after.is_empty() {
            2 * width
        } else {
            width
        }
    };
    let sides = [
        ("before", before.len(), before.last(), line.take_left(room(before))),
        ("after", after.len(), after.first(), line.take_right(room(after))),
    ];
    *line = line.shrink_x(gap);

    for (side, nodes, nearest, cell) in sides {
        let Some(nearest) = nearest else { continue };
        let cell = cell.at_most(theme.px(KEY_WIDTH), cell.height());
        let text =
            out.fit([out.words.closeup.nodes(nodes), count(nodes as i64)].map(Text::note), cell);
        let tile = out.tile(format!("nodes {side} {level}"), &[text], Style::Band, cell);
        choose(out, tile, nearest);
        if let Some(parent) = parent {
            let from = Point {
                x: cell.center_x().clamp(parent.left + theme.margin, parent.right - theme.margin),
                y: parent.bottom,
            };
            let shape = Shape::Curve(CubicBezier::vertical(from, cell.center_top()));
            out.add(out.line(format!("edge {side} {level}"), shape, Style::Thin).hue(Hue::Grey));
        }
    }
}

/// Returns the places of the node, and of the key if it has that.
fn open_node(
    out: &mut CloseUpBuilder,
    node: &TreeNode,
    level: usize,

    line: Rect,
) -> (Rect, Option<Rect>) {
    let theme = out.theme;
    let names = drawn_keys(node).filter_map(|key| out.painter.key_wordings(key).next());
    let longest = names.map(|name| theme.heading().width(&name.bold())).max().unwrap_or(0);
    let fold_width = if out.source.is_narrow() { theme.tile_height } else { theme.px(FOLD_WIDTH) };
    let key_width = (longest + theme.chip_height).clamp(
        theme.px(FOLD_WIDTH),
        theme.px(KEY_WIDTH) + if out.source.is_narrow() { 0 } else { theme.chip_height },
    );
    let is_whole = key_width * node.keys.len() as i32 + theme.gap <= line.width()
        && node.keys.len() <= MAX_KEYS;
    let room = if is_whole {
        MAX_KEYS
    } else {
        (((line.width() - 2 * fold_width - theme.gap) / key_width) as usize).clamp(1, MAX_KEYS)
    };

    let shown = window(node, room);
    let before = (shown.start > 0).then(|| (shown.start - 1, shown.start));
    let after = (shown.end < node.keys.len()).then(|| (shown.end, node.keys.len() - shown.end));
    let cells = Vec::from_iter(before.into_iter().chain(shown.map(|at| (at, 0))).chain(after));
    let width = |folded: usize| if folded > 0 { fold_width } else { key_width };
    let rect = line.at_most(
        cells.iter().map(|(_, folded)| width(*folded)).sum::<i32>() + theme.gap,
        line.height(),
    );
    let shape = Shape::Box(theme.padding);
    out.add(out.shape(Layer::Frames, format!("node {level}"), rect, shape, Style::Band));

    let mut rest = rect
        .shrink_x(theme.stroke)
        .with_height((rect.height() - theme.padding).max(theme.button_height));
    let mut found = None;
    for (at, folded) in cells {
        let (cell, key) = (rest.take_left(width(folded)), node.keys[at]);
        let name = format!("key {key:?}");
        let tile = if folded > 0 {
            out.tile(
                name,
                &[out.fit(
                    [out.words.closeup.more(folded), count(folded as i64)].map(Text::note),
                    cell,
                )],
                Style::Clear,
                cell,
            )
        } else if node.place == Ok(at) {
            found = Some(cell);
            let text = out.fit(out.painter.key_wordings(key).map(Text::bold), cell);
            out.tile(name, &[text], Style::Solid, cell)
                .hue(Hue::You)
                .changes(Beat::Commit)
                .aliases([label::key(key)])
        } else {
            out.tile(name, &[out.fit(out.painter.key_wordings(key), cell)], Style::Sheet, cell)
                .aliases([label::key(key)])
        };
        choose(out, tile, key);
    }
    (rect, found)
}
