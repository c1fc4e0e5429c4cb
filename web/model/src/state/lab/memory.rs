//! The page's memory is limited to 4 GB, or less on a small device. If it runs out, the whole page stops. So code that copies
//! something large asks here first.

use account::survey::largest_database;
use engine::{
    base::encoding::message,
    etcd::server::Request,
    lab::script::{Command, member_action::MemberAction, run::Output},
    sim::{Action, World, timeline::Timeline},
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

/// Returns true if there's room to write a run down as text and to store that. The page does so after every command.
pub fn can_write_down(timeline: &Timeline) -> bool {
    let bytes = request_bytes(timeline);
    bytes < LARGE || has_room(COPIES_OF_TEXT * bytes)
}

/// Returns the size of the requests in all branches. Only they can make a run's text large.
fn request_bytes(timeline: &Timeline) -> u64 {
    let acts = (0..timeline.branches().len()).flat_map(|branch| timeline.own_acts(branch));
    let requests = acts.filter_map(|act| act.action.request());
    requests.map(|request| message::size(request.message()) as u64).sum()
}

/// Returns how many bytes a command needs at its peak. Small databases count as 0.
fn copied_by(command: &Command, world: &World) -> u64 {
    let copies = copies(command);
    if copies == 0 {
        return 0;
    }
    let largest = largest_database(world);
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
/// A text doubles its buffer as it grows. It's then kept for the list of runs and for a panic, compressed, and encoded.
const COPIES_OF_TEXT: u64 = 6;
/// Smaller databases and runs aren't checked. Most are smaller, and asking for memory takes time.
const LARGE: u64 = 1 << 20;
const SPARE: u64 = 32 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_size_of_a_runs_text_is_known_before_it_is_written() {
        let mut lab = crate::state::lab::Lab::new(engine::sim::Scenario::new(1, 7));
        let put = format!("put a {}", "x".repeat(1 << 20));
        lab.run_to_end("run until leader");
        let start = lab.timeline().cursor();
        for _ in 0..2 {
            lab.seek(start);
            assert!(lab.run_to_end(&format!("{put}{}", lab.timeline().head())).ok);
        }
        let text = engine::lab::script::share::open::write(lab.timeline()).unwrap();
        assert_eq!([request_bytes(lab.timeline()) >> 20, text.len() as u64 >> 20], [2, 2]);
    }

    #[test]
    fn restarting_all_members_needs_room_like_restarting_one() {
        let copies_of = |line| copies(&engine::lab::script::parse(line).unwrap().unwrap());
        assert_eq!(["restart n1", "restart all", "crash all"].map(copies_of), [5, 5, 0]);
    }
}
