//! The Raft log: who has which entry? All logs side by side, by index. For a member that is down, it's the log on its disk.

use super::{
    Source,
    sheet::{LEFT, Sheet},
};
use crate::{
    present::{
        cluster::{frame::Standing, members::standing},
        entry::EntryContent,
        member::{
            Label,
            axis::{Column, columns},
        },
    },
    state::look::options::Choice,
    views::{
        member::{
            canvas::{Anchor, head},
            geometry::{Half, Rect},
        },
        tools::content,
    },
};
use engine::{
    base::{Index, MachineId},
    lab::insight::member_log::MemberLog,
    sim::{Machine, World},
};

pub(super) type Logs<'a> = Vec<(MachineId, MemberLog<'a>)>;

/// Returns the log of each machine that is a member or is still running. A former member's log only matters where it differs.
pub(super) fn all(world: &World) -> Logs<'_> {
    let logs: Vec<_> = world.machines().map(|it| (it, MemberLog::new(it))).collect();
    let counts =
        |machine: &Machine| machine.is_up() || standing(world, machine) == Standing::Member;
    let differs =
        |log| logs.iter().any(|(it, other)| counts(it) && first_difference(log, other).is_some());
    let shown: Vec<bool> = logs.iter().map(|(it, log)| counts(it) || differs(log)).collect();
    logs.into_iter().zip(shown).filter(|it| it.1).map(|((it, log), _)| (it.id, log)).collect()
}

/// Returns the first index at which two logs have different entries, among the last `COMPARED` that both have.
fn first_difference(one: &MemberLog, other: &MemberLog) -> Option<Index> {
    let last = one.last().min(other.last());
    let differs =
        |index: &Index| one.entry(*index).zip(other.entry(*index)).is_some_and(|(a, b)| a != b);
    // if two logs have the same entry, all entries before it are the same too
    (last.saturating_sub(COMPARED)..=last).rev().take_while(differs).last()
}

fn conflict(logs: &Logs) -> Option<Index> {
    let with = |(n, (_, one)): (usize, &(MachineId, MemberLog))| {
        logs[..n].iter().filter_map(|(_, other)| first_difference(one, other)).min()
    };
    logs.iter().enumerate().filter_map(with).min()
}

/// Returns what an index is in a log, as the class of its mark. `None` if the log ends before it.
pub(super) fn mark(log: &MemberLog, index: Index) -> Option<&'static str> {
    Some(match log {
        _ if index > log.last() => return None,
        _ if index < log.first() => "gone",
        MemberLog::Live(server) if index > server.stable_index() => "soon",
        _ if index <= log.committed() => "old",
        MemberLog::Live(_) | MemberLog::Disk(..) | MemberLog::Unread => "open",
    })
}

fn answer(source: &Source, logs: &Logs, conflict: Option<Index>) -> (String, &'static str) {
    let text = &source.words.closeup;
    let known = || logs.iter().filter(|(_, log)| !matches!(log, MemberLog::Unread));
    let last = known().map(|(_, log)| log.last()).max().unwrap_or(0);
    let shortest = known().map(|(id, log)| (last - log.last(), *id)).max();
    let committed = known().map(|(_, log)| log.committed()).max().unwrap_or(0);
    match (conflict, shortest) {
        (Some(index), _) => (text.logs_differ(index), text.logs_differ_more),
        (_, Some((0, _)) | None) if committed < last => {
            (text.uncommitted(last - committed), text.log_more)
        }
        (_, Some((0, _)) | None) if known().count() < logs.len() => {
            (text.known_equal.into(), text.log_more)
        }
        (_, Some((0, _)) | None) => (text.logs_equal.into(), text.log_more),
        (_, Some((entries, member))) => (text.shorter(entries, member), text.log_more),
    }
}

pub(super) fn draw(sheet: &mut Sheet, source: &Source) {
    let (text, world) = (&source.words.closeup, source.timeline.world());
    let (mut logs, me) = (all(world), source.machine.id);
    let conflict = conflict(&logs);
    let (answer, more) = answer(source, &logs, conflict);
    sheet.set_answer(answer, more);
    let last = logs.iter().map(|(_, log)| log.last()).max().unwrap_or(0) as i64;
    if last == 0 {
        return sheet.only(source.words.logs.empty);
    }
    logs.truncate(ROWS);
    let at = source.choice.at.or(conflict.map(|it| it as i64)).unwrap_or(last).clamp(1, last);
    let choose = |at: i64| Choice { at: Some(at.max(1)), ..Choice::default() };
    sheet.steps = Some([choose(at - 1), choose(at + 1)]);
    let (half, room) = sheet
        .columns(if sheet.is_narrow() { 58 } else { 76 }, if sheet.is_narrow() { 54 } else { 62 });
    let ends = logs.iter().map(|(_, log)| log.last() as i64);
    // the columns stay while the chosen entry moves within a page
    let page = (room as i64 - 4).max(1);
    let newest = last - (last - at) / page * page;
    let page = (0..page).map(|n| newest - n);
    let mut wanted: Vec<i64> = [at, last].into_iter().chain(conflict.map(|it| it as i64)).collect();
    wanted.extend(ends.chain(page));
    let columns = columns(1, last, &wanted, room);
    let pitch = ((sheet.height - 136) / logs.len() as i32).min(60);
    let heights = [48 + pitch * logs.len() as i32, 26];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], text.all_logs, text.all_logs_more);
    let bottom = top + 26 + pitch * logs.len() as i32;
    sheet.text(LEFT, top + 11, Anchor::Start, source.words.map.index, "note");
    for (n, column) in columns.iter().enumerate() {
        let rect = Rect::around(half.x(n), top + 11, half.cell(), 22);
        sheet.bead(rect, column, false, if column.has(at) { "you" } else { "plain" });
        let whole = Rect { bottom, ..rect.grown(2) };
        sheet.hit(whole, &source.words.pages.entry(column.to as Index), choose(column.to));
        if column.has(at) {
            sheet.light(whole);
        }
    }
    for (n, (id, log)) in logs.iter().enumerate() {
        let y = top + 26 + pitch * n as i32 + pitch / 2;
        row(sheet, source, (half, y, pitch - 5), (*id, log), (&columns, at), &logs[..n]);
    }
    let mine = logs.iter().filter(|(id, _)| *id == me).chain(&logs);
    let found = mine.filter_map(|(id, log)| Some((*id, log.entry(at as Index)?))).next();
    sheet.of_term(found.map_or(1, |it| it.1.term));
    let marks: Vec<_> =
        ["old", "open", "soon", "gone"].into_iter().zip(text.marks.iter().copied()).collect();
    sheet.legend(bottom + 14, &marks);
    let Some((id, entry)) = found else { return };
    let what = EntryContent::new(&world.names(), entry);
    let revision = source.timeline.revision_of(entry.index).filter(|_| conflict.is_none());
    let name = source.words.logs.entry(entry.index, id, entry.term);
    let top = sheet.band(heights[1], &name, "");
    let shown = head(&content::entry(source.words, &what), sheet.right() - LEFT);
    let (shown, right) = (sheet.text(LEFT, top + 8, Anchor::Start, &shown, "data"), sheet.right());
    if let Some(revision) = revision {
        sheet.fit(shown.right + 8, top + 8, right, &text.made(revision), "note");
    }
    if source.choice.at.is_some() {
        sheet.more = content::purpose(source.words, &what, revision).unwrap_or(more.into());
    }
}

/// Draws one member's log. The higher its cells are, the more they say.
fn row(
    sheet: &mut Sheet,
    source: &Source,
    (half, y, height): (Half, i32, i32),
    (id, log): (MachineId, &MemberLog),
    (columns, at): (&[Column], i64),
    above: &[(MachineId, MemberLog)],
) {
    let (words, names) = (source.words, source.timeline.world().names());
    let role = match log {
        MemberLog::Live(server) if server.is_leader() => words.map.leader,
        MemberLog::Live(_) => "",
        MemberLog::Disk(..) | MemberLog::Unread => words.closeup.down,
    };
    let has_role = height >= 26 && !role.is_empty();
    let class = if id == source.machine.id { "number bold yours" } else { "number bold" };
    sheet.text(LEFT, if has_role { y - 7 } else { y }, Anchor::Start, &id.to_string(), class);
    if has_role {
        sheet.fit(LEFT, y + 7, half.start, role, "note");
    }
    for (n, column) in columns.iter().enumerate() {
        let index = (column.to as Index).min(log.last());
        let Some(class) = mark(log, index).filter(|_| column.has(index as i64)) else { continue };
        let entry = log.entry(index).filter(|_| !column.is_fold());
        // an entry that the row above has too only shows its term, if it comes before the chosen one
        let is_repeated = above.last().is_some_and(|(_, above)| above.entry(index) == entry);
        let has_label = column.to >= at || !is_repeated;
        let class = match class {
            "old" if column.is_fold() => "fold",
            "old" if column.has(at) => "full",
            class => class,
        };
        sheet.of_term(log.entry(index).map_or(0, |entry| entry.term));
        let rect = Rect::around(half.x(n), y, half.cell() - 2, height);
        let (term, label) = (
            entry.map(|it| words.raft.term_short(it.term)),
            entry.map(|it| Label::of_entry(&names, it)),
        );
        match (height, term) {
            (52.., term) if has_label => sheet.cell(rect, class, term.as_deref(), label.as_ref()),
            (34.., _) if has_label => sheet.cell(rect, class, None, label.as_ref()),
            (_, term) => {
                let ink = if class == "full" { "on" } else { "note" };
                sheet.plate(rect, 3, class, &term.unwrap_or_default(), ink);
            }
        }
    }
    if let MemberLog::Unread = log {
        sheet.fit(half.start + 4, y, half.end, words.map.unread, "note halo");
    }
}

/// The most logs that are drawn, and the most entries of two logs that are compared.
const ROWS: usize = 11;
const COMPARED: Index = 100_000;
