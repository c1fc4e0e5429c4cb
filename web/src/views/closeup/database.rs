//! The database: what's in the file, and what does a commit change? The batch, the way down the B+ tree, and all pages.

use super::{
    Source,
    sheet::{Cell, LEFT, Sheet},
};
use crate::{
    present::{
        closeup::pages::{CrashState, Database, Level, MetaState, Row},
        entry,
    },
    scene::{Anchor, Rect},
    state::look::options::Choice,
    text::{Words, measure::text_width, size},
};
use engine::{base::Index, etcd::bolt::PageKind};

pub(super) fn draw(sheet: &mut Sheet, source: &Source) {
    let (words, machine) = (source.words, source.machine);
    let text = &words.closeup;
    let Some(db) = Database::read(machine, source.choice) else {
        sheet.set_answer(words.pages.none, "");
        sheet.disk();
        return sheet.only(words.pages.none);
    };
    let quota =
        source.timeline.world().quota_at(source.machine.id, source.timeline.cursor()).bytes();
    let answer = match (db.state, quota) {
        (_, Some(quota)) if db.size > quota => text.over_quota(&size(db.size)),
        _ if db.pending > 0 => text.not_in_file(db.pending),
        (CrashState::Pages { txid, .. } | CrashState::Meta { txid }, _) => text.writing(txid),
        _ => text.in_use(&size(db.in_use), &size(db.size)),
    };
    let is_near = |quota: &u64| *quota / 8 <= db.size;
    let quota_hint = quota.filter(is_near).map(|_| words.pages.quota_hint.to_string());
    sheet.set_answer(answer, quota_hint.unwrap_or(after_a_crash(words, db.state)));
    let pitch = if sheet.height < 440 { 30 } else { 38 };
    // on a low stage, a deep tree leaves out its middle
    let most = ((sheet.height - 200) / pitch) as usize;
    let skipped = (db.levels.len() + 1).saturating_sub(most);
    let heights = [24, (db.levels.len() + 1 - skipped) as i32 * pitch, 88];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], words.map.batch, text.batch_more);
    if db.batch.is_empty() {
        sheet.text(LEFT, top + 10, Anchor::Start, words.map.empty, "note");
    } else {
        let at = (db.batch.len() - 1, db.batch.len());
        sheet.row((LEFT, top + 11, 150), at, &|n| (line(&db.batch[n]), "pending", None));
    }
    sheet.disk();
    let top = sheet.band(heights[1], text.b_tree, text.b_tree_more) + 12;
    sheet.text(LEFT, top, Anchor::Start, "meta", "number note");
    let counts = db.metas.iter().position(|it| it.state == MetaState::Counts).unwrap_or(0);
    let mut above = sheet.row((START, top, 104), (counts, db.metas.len()), &|n| {
        let class = match db.metas[n].state {
            MetaState::Counts => "plain strong",
            MetaState::Writing => "pending",
            MetaState::Older => "released",
        };
        (format!("txid {}", db.metas[n].txid), class, None)
    });
    let levels = db.levels.iter().take(1).chain(db.levels.iter().skip(1 + skipped));
    for (n, level) in levels.enumerate() {
        let y = top + pitch * (n as i32 + 1);
        let (from, next) = (above, self::level(sheet, &db, level, y));
        // a bracket says that the whole row is inside the cell above
        let (end, bracket) =
            (sheet.shapes.iter().rev().take(2).map(|it| it.rect.right).max(), y - 15);
        sheet.link((from.x(), from.bottom), (from.x(), bracket), "ground");
        sheet.link((START, bracket), (end.unwrap_or(0).max(from.x()), bracket), "ground");
        above = next;
    }
    let top = sheet.band(heights[2], text.file, &words.pages.pages(db.pages.len() as u64));
    pages(sheet, &db, top);
    sizes(sheet, &db, quota, quota.filter(is_near), top);
}

/// Draws bars for the space in use, the file, and the quota if that is `near`.
fn sizes(sheet: &mut Sheet, db: &Database, quota: Option<u64>, near: Option<u64>, top: i32) {
    let words = sheet.words;
    let scale = near.map_or(db.size, |quota| quota.max(db.size));
    let bars = [(words.pages.in_use, db.in_use, "ink"), (words.pages.file, db.size, "plain")];
    let bars = bars.into_iter().chain(quota.map(|quota| (words.pages.quota, quota, "gone")));
    for ((name, bytes, class), y) in bars.zip([top + 47, top + 63, top + 79]) {
        sheet.text(LEFT, y, Anchor::Start, name, "note");
        let room = (sheet.right() - START - 84) as u64;
        let right = START + (room * bytes.min(scale) / scale.max(1)).max(1) as i32;
        // a quota that's far away is only a number
        if bytes <= scale {
            sheet.boxed(Rect::between(START, right, y, 10), 2, class);
        }
        let left = if bytes <= scale { right + 6 } else { START };
        sheet.text(left, y, Anchor::Start, &size(bytes), "number");
    }
}

/// Draws what one page holds, and returns the place of the item that leads on.
fn level(sheet: &mut Sheet, db: &Database, level: &Level, y: i32) -> Rect {
    let words = sheet.words;
    let name = level.page.map_or(words.closeup.inline.into(), |page| words.pages.leads_to(page));
    let is_new = |page: Option<u64>| page.is_some_and(|page| db.copied.contains(&page));
    let class = if is_new(level.page) { "bold yours" } else { "note" };
    if !sheet.fit(LEFT, y, START, &name, class) {
        sheet.fit(LEFT, y, START, &level.page.unwrap_or(0).to_string(), "number note");
    }
    if level.rows.is_empty() {
        return sheet.text(START, y, Anchor::Start, words.map.empty, "note");
    }
    let cell = |n: usize| -> Cell {
        let row = &level.rows[n];
        let class = match () {
            () if is_new(row.page) => "you",
            () if Some(n) == level.chosen => "plain strong",
            () => "plain",
        };
        let to = |key: &str, at| Some(Choice { key: Some(key.as_bytes().into()), at, of: None });
        match (&row.value, row.page) {
            _ if row.name.is_empty() => (row.bucket.clone(), class, to(&row.bucket, None)),
            (_, Some(page)) => (page.to_string(), class, to(&row.bucket, Some(page as i64))),
            _ => (line(row), class, None),
        }
    };
    let pitch = match &level.rows[0] {
        first if first.name.is_empty() => 76,
        first if first.page.is_some() => 52,
        _ => 150,
    };
    let at = level.chosen.unwrap_or(level.rows.len() - 1);
    let rect = sheet.row((START, y, pitch), (at, level.rows.len()), &cell);
    if level.chosen.is_some() {
        sheet.light(rect.grown(2));
    }
    rect
}

/// A row of a bucket in one line.
fn line(row: &Row) -> String {
    format!("{} {}", row.name, entry::short(row.value.as_deref().unwrap_or("✕"), 40))
}

/// Draws the pages of the file from left to right. If there are many, neighbours share a square, which shows the most telling one.
fn pages(sheet: &mut Sheet, db: &Database, top: i32) {
    let kinds = ["you", "plain", "fold strong", "gone"];
    let kind = |page: usize| match db.pages[page].kind {
        _ if db.copied.contains(&(page as u64)) => 0,
        PageKind::Pending => 2,
        PageKind::Free => 3,
        PageKind::Meta
        | PageKind::Freelist
        | PageKind::Branch
        | PageKind::Leaf
        | PageKind::Overflow => 1,
    };
    let (all, room) = (db.pages.len(), sheet.right() - LEFT);
    let each = all.div_ceil(room as usize / 6);
    let pitch = (room / all.div_ceil(each) as i32).min(28);
    for (n, first) in (0..all).step_by(each).enumerate() {
        let left = LEFT + pitch * n as i32;
        let rect = Rect::between(left, left + pitch - 2, top + 9, 18);
        let class = kinds[(first..all.min(first + each)).map(kind).min().unwrap_or(1)];
        let name = Some(first.to_string()).filter(|it| each == 1 && text_width(it, "") < pitch - 2);
        sheet.plate(rect, 2, class, &name.unwrap_or_default(), super::sheet::number_on(class));
    }
    let names = sheet.words.closeup.page_marks.iter().copied();
    sheet.legend(top + 29, &kinds.into_iter().zip(names).collect::<Vec<_>>());
}

/// Says what would be left after a crash now.
pub(super) fn after_a_crash(words: Words, state: CrashState) -> String {
    let text = &words.pages;
    let entries =
        |from: Index, to| if from >= to { text.entry(to) } else { text.entries(from, to) };
    match state {
        CrashState::Safe => words.closeup.copies.into(),
        CrashState::Behind { from, to } => text.behind(&entries(from, to)),
        CrashState::Pages { txid, from, to } => text.writing_pages(txid, &entries(from, to)),
        CrashState::Meta { txid } => text.writing_meta(txid),
        CrashState::Defrag { size: new } => text.defrag(&size(new)),
        CrashState::Down { consistent } => text.down(consistent + 1),
    }
}

/// Where the rows of the tree and the bars begin, after their names.
const START: i32 = 78;
