//! The database: what's in the file, and what does a commit change? The batch, the way down the B+ tree, and all pages.

use super::{
    Source,
    bolt_tree::{self, line},
    canvas::{Mark, Pen},
    sheet::{LEFT, Sheet},
    tree::{Cell, Cells},
};
use engine::{base::Index, etcd::bolt::PageKind};
use model::{
    present::{
        cluster::frame,
        pictures::closeup::pages::{CrashState, Database},
    },
    scene::{Anchor, Font, Rect},
    text::{Words, size},
};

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
    // on a low stage, a deep tree leaves out its middle
    let room = sheet.height - 196;
    let most = (room / 35) as usize;
    let skipped = (db.levels.len() + 1).saturating_sub(most);
    let lines = (db.levels.len() - skipped) as i32;
    let pitch = ((room - 28) / lines).min(76);
    let heights = [24, lines * pitch + 28, 88];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], words.inside.batch, text.batch_more);
    if db.batch.is_empty() {
        sheet.text(LEFT, top + 10, Anchor::Start, words.inside.empty, Pen::NOTE);
    } else {
        let count = db.batch.len();
        let cell = |at: usize| Cell {
            key: None,
            text: line(&db.batch[at]),
            mark: Mark::PENDING,
            to: None,
        };
        let cells = Cells { count, at: count - 1, pitch: 150, keeps_start: true, cell: &cell };
        sheet.row(Rect::between(LEFT, sheet.right(), top + 11, 22), &cells);
    }
    sheet.disk();
    let note = if db.copied.is_empty() { "" } else { text.b_tree_more };
    let top = sheet.band(heights[1], text.b_tree, note) + 12;
    bolt_tree::draw(sheet, &db, top, pitch, skipped);
    let top = sheet.band(heights[2], text.file, &words.pages.pages(db.pages.len() as u64));
    if let Some(alarm) = frame(source.timeline).members.iter().find_map(|member| member.alarm) {
        let rect = Rect::between(sheet.right() - 76, sheet.right(), top - 12, 18);
        sheet.plate(rect, 4, Mark::DAMAGED, alarm.name(), Font::BoldLiteral);
    }
    pages(sheet, &db, top);
    sizes(sheet, &db, quota, quota.filter(is_near), top);
}

/// Draws bars for the space in use, the file, and the quota if that is `near`.
fn sizes(sheet: &mut Sheet, db: &Database, quota: Option<u64>, near: Option<u64>, top: i32) {
    let words = sheet.words;
    let scale = near.map_or(db.size, |quota| quota.max(db.size));
    let bars =
        [(words.pages.in_use, db.in_use, Mark::SOLID), (words.pages.file, db.size, Mark::PLAIN)];
    let bars = bars.into_iter().chain(quota.map(|quota| (words.pages.quota, quota, Mark::GONE)));
    for ((name, bytes, mark), y) in bars.zip([top + 47, top + 63, top + 79]) {
        sheet.text(LEFT, y, Anchor::Start, name, Pen::NOTE);
        let room = (sheet.right() - START - 84) as u64;
        let right = START + (room * bytes.min(scale) / scale.max(1)).max(1) as i32;
        // a quota that's far away is only a number
        if bytes <= scale {
            sheet.boxed(name, Rect::between(START, right, y, 10), 2, mark);
        }
        let left = if bytes <= scale { right + 6 } else { START };
        sheet.text(left, y, Anchor::Start, &size(bytes), Pen::NUMBER);
    }
}

/// Draws the pages of the file from left to right. If there are many, neighbours share a square, which shows the most telling one.
fn pages(sheet: &mut Sheet, db: &Database, top: i32) {
    let kinds = [Mark::FOUND, Mark::PLAIN, Mark::OLD, Mark::GONE];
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
        let mark = kinds[(first..all.min(first + each)).map(kind).min().unwrap_or(1)];
        let name =
            Some(first.to_string()).filter(|it| each == 1 && Font::Word.width(it) < pitch - 2);
        sheet.plate(rect, 2, mark, &name.unwrap_or_default(), Font::Literal);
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

/// Where the bars begin, after their names.
const START: i32 = 78;
