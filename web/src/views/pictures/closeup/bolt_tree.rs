//! BoltDB's tree after a commit: the old root and the new one side by side, above the pages that they share.

use super::{
    canvas::{Mark, Pen},
    sheet::Sheet,
    tree::{Cell, Cells},
};
use model::{
    present::{
        entry,
        pictures::closeup::pages::{Database, Level, MetaState, Row},
    },
    scene::{Anchor, Font, Hue, Rect},
    state::ui::options::Choice,
};

/// The places of a page on the way down, and of the page that it's a copy of.
#[derive(Clone, Copy)]
struct Pair {
    new: Rect,
    old: Rect,
}

/// Draws the meta pages at the height `top`, and a level every `pitch` pixels below them. `skipped` levels below the root are left out.
pub(super) fn draw(sheet: &mut Sheet, db: &Database, top: i32, pitch: i32, skipped: usize) {
    let root = level(sheet, db, 0, top + pitch, None);
    metas(sheet, db, root, top);
    let mut above = root;
    for (at, line) in (1 + skipped..db.levels.len()).zip(2..) {
        above = level(sheet, db, at, top + pitch * line, Some(above));
    }
}

/// Draws the two meta pages, the older one first, each with a line to its root if that's still there.
fn metas(sheet: &mut Sheet, db: &Database, root: Pair, y: i32) {
    let mut metas = db.metas.clone();
    metas.sort_by_key(|meta| meta.txid);
    let first = &db.levels[0];
    for (meta, quarter) in metas.iter().zip([1, 3]) {
        let rect = Rect::around(sheet.width * quarter / 4, y, 136, 22);
        let mark = match meta.state {
            MetaState::Counts => Mark::STRONG,
            MetaState::Writing => Mark::PENDING,
            MetaState::Older => Mark::OLD,
        };
        sheet.plate(rect, 3, mark, &format!("meta, txid {}", meta.txid), Font::Mono);
        if first.replaces.as_ref().is_some_and(|old| old.page == meta.root) {
            sheet.edge(rect, root.old, Hue::Grey);
        } else if first.page == Some(meta.root) && meta.txid == db.txid {
            sheet.edge(rect, root.new, Hue::You);
        }
    }
}

/// Draws one level: the page on the way down, its siblings, the page that it replaces, and the lines from both of their parents.
fn level(sheet: &mut Sheet, db: &Database, at: usize, y: i32, above: Option<Pair>) -> Pair {
    let level = &db.levels[at];
    let parent = at.checked_sub(1).map(|at| &db.levels[at]);
    // a small bucket has no page, and is only a child if it's the chosen one
    let rows = parent.iter().flat_map(|parent| parent.rows.iter().enumerate());
    let chosen = parent.and_then(|parent| parent.chosen);
    let links: Vec<(usize, &Row)> =
        rows.filter(|(at, row)| row.page.is_some() || Some(*at) == chosen).collect();
    let siblings = Cells {
        count: links.len().max(1),
        at: links.iter().position(|(at, _)| Some(*at) == chosen).unwrap_or(0),
        pitch: if sheet.is_narrow() { 40 } else { 50 },
        keeps_start: true,
        cell: &|at| Cell {
            text: links[at].1.page.unwrap_or(0).to_string(),
            ..cell(db, links[at].1, false)
        },
    };
    let is_branch = at > 0 && level.chosen.is_some();
    let contents = Cells {
        count: if is_branch { 0 } else { level.rows.len() },
        at: level.chosen.unwrap_or(level.rows.len().saturating_sub(1)),
        pitch: if at == 0 { 76 } else { 150 },
        keeps_start: true,
        cell: &|at| cell(db, &level.rows[at], Some(at) == level.chosen),
    };
    let name = name(sheet, level);
    let before = Pen::BOLD.font.width(&name) + 8;
    let tier = sheet.tier(y, &siblings, level.replaces.is_some(), |room| {
        before + 4 + contents.width(room - before - 4)
    });
    let is_new = level.page.is_some_and(|page| db.copied.contains(&page));
    sheet.boxed("page", tier.open, 5, if is_new { Mark::PASSED } else { Mark::PLAIN });
    sheet.text(tier.open.left + 5, y, Anchor::Start, &name, Pen::BOLD);
    let cell = sheet.row(Rect::between(tier.open.left + before, tier.open.right, y, 22), &contents);
    if let Some(old) = &level.replaces {
        sheet.put(
            tier.first,
            Cell { key: None, text: old.page.to_string(), mark: Mark::OLD, to: None },
            0,
            true,
        );
    }
    if let Some((above, parent)) = above.zip(parent) {
        let was_linked = |page: Option<u64>| {
            parent.replaces.iter().any(|old| page.is_some_and(|it| old.children.contains(&it)))
        };
        let closed = tier.closed.iter().map(|(column, rect)| {
            (
                *rect,
                links[column.from as usize..=column.to as usize]
                    .iter()
                    .any(|it| was_linked(it.1.page)),
            )
        });
        for (child, is_shared) in closed.chain([(tier.open, was_linked(level.page))]) {
            sheet.edge(above.new, child, Hue::You);
            if is_shared {
                sheet.edge(above.old, child, Hue::Grey);
            }
        }
        if level.replaces.is_some() {
            sheet.edge(above.old, tier.first, Hue::Grey);
        }
    }
    // from the root, the way goes on at the chosen bucket
    let new = if at == 0 { cell.expand(3) } else { tier.open };
    Pair { new, old: tier.first }
}

fn name(sheet: &Sheet, level: &Level) -> String {
    match level.page {
        Some(page) => sheet.words.pages.leads_to(page),
        None if level.rows.is_empty() => sheet.words.inside.empty.into(),
        None => sheet.words.closeup.inline.into(),
    }
}

/// Returns a bucket, a link to a page, or a row.
fn cell(db: &Database, row: &Row, is_chosen: bool) -> Cell {
    let mark = match row.page {
        Some(page) if db.copied.contains(&page) => Mark::FOUND,
        _ if is_chosen => Mark::STRONG,
        _ => Mark::PLAIN,
    };
    let to = |at| Choice { key: Some(row.bucket.as_bytes().into()), at, of: None };
    if row.name.is_empty() {
        return Cell { key: None, text: row.bucket.clone(), mark, to: Some(to(None)) };
    }
    Cell { key: None, text: line(row), mark, to: row.page.map(|page| to(Some(page as i64))) }
}

/// A row of a bucket in one line.
pub(super) fn line(row: &Row) -> String {
    format!("{} {}", row.name, entry::short(row.value.as_deref().unwrap_or("✕"), 40))
}
