//! The values of the Journal panel: the newest lines up to a moment, and how far back the search for them went.

use super::journal_index::JournalIndex;
use crate::state::ui::options::JournalOptions;
use engine::{
    base::{MachineId, Time},
    lab::insight::journal::{
        Level, Line, Setting,
        read::{Filter, newest},
    },
    sim::{Machine, MomentId, timeline::Timeline},
};

/// The Journal panel.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct JournalView {
    /// The selected member.
    pub member: MachineId,
    /// Oldest first.
    pub lines: Vec<JournalLine>,
    /// The first moment that was searched; 0 is the start of the world.
    pub from: MomentId,
    /// The moment up to which older lines can be shown, if there are or may be any.
    pub older: Option<MomentId>,
    /// There may be later lines than those shown.
    pub is_old: bool,
}

/// A line of the journal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct JournalLine {
    pub moment: MomentId,
    pub at: Time,
    pub member: MachineId,
    pub level: Level,
    pub text: String,
    pub message: String,
    /// The line was written at the playhead's moment.
    pub is_now: bool,
}

impl JournalView {
    /// Finds the newest lines of a member, or of all members.
    pub fn new(
        timeline: &Timeline,
        member: MachineId,
        options: &JournalOptions,
        index: &mut JournalIndex,
    ) -> JournalView {
        let now = timeline.cursor();
        let upto = options.to.map_or(now, |to| to.min(now));
        let from = index.update(timeline, &options.filter(member), upto);
        let (found, more) = index.newest(timeline, upto, LINES);
        let first = found.first().map_or(from, |line| line.moment);
        let lines = found.into_iter().map(|line| JournalLine {
            moment: line.moment,
            at: line.at,
            member: line.member,
            level: line.said.level,
            text: line.text(options.form),
            is_now: line.moment == now,
            message: line.said.msg,
        });
        JournalView {
            member,
            lines: lines.collect(),
            from,
            older: (more || from > 0).then(|| first.saturating_sub(1)),
            is_old: upto < now,
        }
    }
}

/// Returns the newest of a member's most severe recent lines, if it has logged a warning or worse. Also returns how far back that
/// looked, or None if it's to the member's start. The warnings that every start prints don't count.
pub fn worst(
    timeline: &Timeline,
    machine: &Machine,
    index: &mut JournalIndex,
) -> (Option<Line>, Option<Time>) {
    let filter = Filter { member: Some(machine.id), level: Level::Warn, text: String::new() };
    let at = |id| timeline.moment(id).map_or(Time(0), |moment| moment.at);
    let read = at(index.update(timeline, &filter, timeline.cursor()));
    let since = timeline.now().since(RECENT).max(read);
    let lines = index.newest(timeline, timeline.cursor(), LINES).0.into_iter();
    let counts = |line: &Line| line.moment > machine.started || line.said.level > Level::Warn;
    let lines = lines.filter(|line| line.at >= since && counts(line));
    let back = (at(machine.started) < since).then(|| timeline.now().since(since));
    // of the lines of one instant, the first names the trouble, and the others add details
    (lines.rev().max_by_key(|line| (line.said.level, line.at)), back)
}

const RECENT: Time = Time::from_ms(10_000);

/// Returns all matching lines up to the playhead as the text of a file.
pub fn whole(timeline: &Timeline, member: MachineId, options: &JournalOptions) -> String {
    let (setting, filter) = (Setting::new(timeline.world()), options.filter(member));
    let all = (usize::MAX, usize::MAX);
    let found = newest(timeline.moments(), timeline.cursor(), &setting, &filter, all);
    let mut out = String::new();
    for line in found.lines {
        if options.everybody {
            out += &format!("{}\t", line.member);
        }
        out += &line.text(options.form);
        out.push('\n');
    }
    out
}

/// Lines in one picture. Lines of the same moment aren't separated, so there may be a few more.
const LINES: usize = 200;
