//! The page's memory is limited to 4 GB, or less on a small device. If it runs out, the whole page stops. So code that copies
//! something large asks here first.

use engine::{
    etcd::{server::Request, snap},
    lab::script::{Command, member_action::MemberAction, run::Output},
    sim::{Action, World},
};
use std::hint::black_box;

/// Returns true if this much memory is available in one piece, with some to spare for everything else.
fn has_room(bytes: u64) -> bool {
    let mut probe = Vec::<u8>::new();
    let reserved =
        usize::try_from(bytes + SPARE).is_ok_and(|bytes| probe.try_reserve_exact(bytes).is_ok());
    // otherwise the compiler would remove the unused allocation
    black_box(&probe);
    reserved
}

/// Returns an error for the terminal if a command would copy more than there's room for.
pub fn refuse(command: &Command, world: &World) -> Option<Output> {
    let bytes = copied_by(command, world);
    (bytes > 0 && !has_room(bytes)).then(|| {
        Output::failed(engine::text!(
            "this takes {} MB, and the page's memory is nearly full. Save the disk that you need with `export n1`, then \
             reload the page",
            bytes >> 20
        ))
    })
}

/// Returns true if a member can start from a database of this size.
pub fn can_start(database: u64) -> bool {
    database < LARGE || has_room(COPIES_OF_START * database)
}

/// Returns how many bytes a command needs at its peak. Small databases count as 0.
fn copied_by(command: &Command, world: &World) -> u64 {
    let copies = copies(command);
    if copies == 0 {
        return 0;
    }
    let largest = world.machines().map(|machine| machine.disk.written(snap::DB)).max().unwrap_or(0);
    if largest < LARGE { 0 } else { copies * largest }
}

/// Returns how many copies of a database a command makes.
fn copies(command: &Command) -> u64 {
    if let Command::Call { call, .. } = command {
        if let Request::Defragment(_) = call.request {
            return 4;
        }
        return if let Request::Snapshot(_) = call.request { 3 } else { 0 };
    }
    let restarts = matches!(
        command,
        Command::Act(Action::Restart { .. })
            | Command::Member { action: MemberAction::Restart, .. }
    );
    if restarts { COPIES_OF_START } else { 0 }
}

/// How many copies of a database a start needs: its file, pages, rows, and what the timeline keeps of them. Measured with a
/// database of 64 MB.
const COPIES_OF_START: u64 = 5;
/// Smaller databases aren't checked. Most are smaller, and asking for memory takes time.
const LARGE: u64 = 1 << 20;
const SPARE: u64 = 32 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn restarting_all_members_needs_room_like_restarting_one() {
        let copies_of = |line| copies(&engine::lab::script::parse(line).unwrap().unwrap());
        assert_eq!(["restart n1", "restart all", "crash all"].map(copies_of), [5, 5, 0]);
    }
}
