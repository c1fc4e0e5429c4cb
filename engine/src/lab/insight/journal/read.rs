//! Finds the newest lines of a recorded world, from its end backwards. It reads no more moments than it needs, and never more
//! than a limit, however long the history is.

use super::{Level, Line, Setting, form::Form, lines};
use crate::{
    base::MachineId,
    sim::{Moment, MomentId},
};
use std::collections::VecDeque;

/// Says which lines are wanted.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Filter {
    /// Only lines of this member.
    pub member: Option<MachineId>,
    /// Only lines of at least this level.
    pub level: Level,
    /// Only lines whose JSON form contains this text, in upper or lower case.
    pub text: String,
}

impl Filter {
    /// Returns true if the filter accepts this line.
    pub fn takes(&self, line: &Line) -> bool {
        self.member.is_none_or(|member| line.member == member)
            && line.said.level >= self.level
            && (self.text.is_empty() || contains(&line.text(Form::Json), &self.text))
    }
}

fn contains(line: &str, text: &str) -> bool {
    line.to_ascii_lowercase().contains(&text.to_ascii_lowercase())
}

/// The newest lines up to a moment.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Newest {
    /// The lines, the oldest first.
    pub lines: Vec<Line>,
    /// The first moment that was read. All accepted lines since then are in `lines`.
    pub from: MomentId,
    /// Why there aren't more lines.
    pub end: End,
}

/// Why the search ended.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum End {
    /// It reached the start of the world.
    #[default]
    Start,
    /// It found as many lines as were asked for. There may be more.
    Enough,
    /// It read as many moments as it may. There may be more lines.
    Far,
}

/// Returns the newest lines up to the moment `upto`. Stops after the moment that completes `count` lines, or after `reach`
/// moments.
pub fn newest(
    moments: &[Moment],
    upto: MomentId,
    setting: &Setting,
    filter: &Filter,
    (count, reach): (usize, usize),
) -> Newest {
    let upto = (upto as usize + 1).min(moments.len());
    let (mut found, mut from, mut end) = (VecDeque::new(), upto, End::Start);
    while from > 0 {
        if found.len() >= count {
            end = End::Enough;
            break;
        }
        if upto - from >= reach {
            end = End::Far;
            break;
        }
        from -= 1;
        let all = lines(setting, from as MomentId, &moments[from]);
        all.into_iter().rev().filter(|line| filter.takes(line)).for_each(|l| found.push_front(l));
    }
    Newest { lines: found.into(), from: from as MomentId, end }
}
