//! The key index's close-up: a read finds its key's revision in memory, and then that row on the disk.
//!
//! ```text
//!  memory                 (at 4)
//!  key index  pet ( 2   3 ←─╯   × )( 6   7 >
//!  disk             2   ↓   4   5    6   7
//!  database        cat dog red  ×   fox owl
//! ```

mod lookup;
mod tree;

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    read::{
        closeup::key_read::KeyRead,
        disks::Disks,
        entry::{label, short_names::ShortNames},
    },
    scene::{Anchor, Em, Hue, Origin, Rect, Scale},
    text::Words,
    widgets::{Floors, KeyBlock, Marks},
};
use account::survey::key_of;
use engine::{
    etcd::{
        mvcc::{Row, Store},
        server::{RangeRequest, Request},
    },
    lab::{lesson::CloseUpLayer, script::syntax::print},
};

const TREE_HEIGHT: Em = Em(19.0);
const COLUMN_WIDTH: Em = Em(4.6);

pub(super) fn draw(source: &PartSource, store: &Store, disks: &mut Disks) -> CloseUp {
    let (text, asked) = (&source.words.closeup, source.read.your_request());
    let Some(read) = &KeyRead::new(store, source.choice, asked) else {
        return source.draw_empty(
            text.no_keys(store.revision()),
            text.index_more,
            text.no_revisions,
        );
    };
    let (mut close_up, names) = if source.choice.layer == CloseUpLayer::Tree {
        with_tree(source, read, disks)
    } else {
        lookup::draw(source, read, disks)
    };

    let range =
        RangeRequest { key: read.key.clone(), revision: read.at, ..RangeRequest::default() };
    close_up.command = Some(print::request(&Request::Range(range)));
    let missing = asked.filter(|it| matches!(it, Request::Range(get) if get.range_end.is_empty()));
    (close_up.answer, close_up.more) = match missing.and_then(key_of) {
        Some(key) if store.key_index(&key).is_none() && source.choice.at.is_none() => {
            (text.not_in_index(&label::key(&key)), text.index_more.into())
        }
        _ => answer(
            source.words,
            read,
            &names,
            read.found.and_then(|it| store.row(it.modified)).as_ref(),
        ),
    };
    close_up
}

fn links(out: &mut CloseUpBuilder, open: CloseUpLayer) {
    use CloseUpLayer::{First, Tree, Versions};
    let text = &out.words.closeup;
    out.links(open, &[(First, text.a_read), (Tree, text.tree_of_keys), (Versions, text.versions)]);
}

/// Draws the B-tree, and below it the line of the key that a search finds.
fn with_tree(source: &PartSource, read: &KeyRead, disks: &mut Disks) -> (CloseUp, ShortNames) {
    let source = &source.sized(TREE_HEIGHT);
    let (theme, path, member) = (source.theme, read.path(), source.machine.id);
    let room = (source.size.0 * 2 / 3 / theme.px(COLUMN_WIDTH)) as usize;
    let rows = source.rows(room, (std::slice::from_ref(&read.key), &[]), disks);
    let names = rows.short_names_with([], path.iter().flat_map(tree::drawn_keys));
    let mut out = CloseUpBuilder::new(source, &names, TREE_HEIGHT);

    let memory = out.stage;
    Floors::memory_alone(&out.painter, &mut out.result.scene, memory);
    let [title, nodes, _, line] = memory.expand(-theme.padding).bands([
        (theme.line_height, 0),
        (2 * theme.tile_height, 3),
        (theme.chip_height, 1),
        (theme.tile_height + theme.padding, 0),
    ]);
    let words = source.words.closeup.tree_of(read.store.tree().len());
    out.note("tree", words, title.shrink_x(theme.gap), Anchor::End);
    let key = tree::draw(&mut out, &path, nodes);

    if let Some(keys) = rows.row(member).and_then(|row| row.store.as_ref().ok()) {
        let histories = &Vec::from_iter(keys.histories.iter().filter(|it| it.key == read.key));
        let names = KeyBlock::names_width(&out.painter, histories, line.width() / 4);
        let width = (theme.px(COLUMN_WIDTH) * rows.revisions.len() as i32)
            .min(line.width() - names - theme.margin);
        let line = Rect::around(
            key.center_x(),
            line.center_y(),
            names + width + theme.margin,
            line.height(),
        )
        .clamp_x(line);
        let frame = Rect { left: line.left + names, right: line.right - theme.margin, ..line };
        let scale = Scale::new(&rows.revisions, rows.revisions.len().max(1), frame);
        let origin = Origin::InPlace;
        KeyBlock { member, keys, histories, scale, marks: Marks::Revisions, lit: &[], origin }
            .draw(&out.painter, &mut out.result.scene, line);
        out.funnel("key", key, line, Hue::You);
    }
    links(&mut out, CloseUpLayer::Tree);
    (out.result, names)
}

fn answer(
    words: Words,
    read: &KeyRead,
    names: &ShortNames,
    found: Option<&Row>,
) -> (String, String) {
    let (text, at, compacted) = (&words.closeup, read.at, read.store.compact_revision());
    let key = names.key(&read.key).first().map_or("", String::as_str);
    match found {
        Some(Row { kv, .. }) => {
            let value = names
                .value(&kv.key, &kv.value)
                .first()
                .cloned()
                .unwrap_or_else(|| label::value(&kv.value));
            (
                if kv.value.is_empty() {
                    text.was_empty(at, key)
                } else {
                    text.was(at, key, &value)
                },
                text.last_change(kv.mod_revision),
            )
        }
        None if at < compacted => (text.too_old(at), text.too_old_more(compacted)),
        None => (text.was_not(at, key), text.index_more.into()),
    }
}
