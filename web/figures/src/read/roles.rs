//! The change of role that has just happened.

use super::{Rows, Source};
use account::{cluster::frame::Role, decisions::member::roles_taken, survey::recent_acts};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RoleChange {
    pub from: Role,
    pub to: Role,
}

impl RoleChange {
    /// Returns the newest change that the rows show, unless it's older than the section or the last action.
    pub fn newest(source: &Source, rows: &Rows) -> Option<RoleChange> {
        let timeline = source.timeline;
        let acted = recent_acts(timeline).next().map_or(0, |act| act.moment);
        let start = acted.max(source.section.start.map_or(0, |start| start + 1));

        let mut roles = roles_taken(timeline).map(|(moment, member, role)| {
            (moment, member, role.map_or(Role::Crashed, Role::from_raft))
        });
        let mut started = Vec::new();
        loop {
            let (_, member, to) = roles.next().filter(|(moment, ..)| *moment >= start)?;
            // a process starts as a follower, whatever the one before it was
            if to == Role::Crashed {
                started.push(member);
            }
            let is_shown = rows.row(member).is_some_and(|row| row.member.role == to);
            if !is_shown || started.contains(&member) {
                continue;
            }
            let (.., from) = roles.clone().find(|(_, other, _)| *other == member)?;
            let from = if from == Role::Crashed { Role::Follower } else { from };
            if from != to {
                return Some(RoleChange { from, to });
            }
        }
    }
}
