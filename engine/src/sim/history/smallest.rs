//! Cuts a history without a linearization down to the part that proves it.
//!
//! Leaving out any operation would be too easy: without its write, every read looks wrong. So a write only goes if none of the
//! remaining operations can have seen it. Then the part can't have an order unless the whole history has one. One write
//! of each value that's read also stays, because a stale read makes no sense without it.

use super::{Kind, Operation, instants, order};

/// Returns a part that has no linearization. The whole history must have none.
pub(super) fn part(operations: &[Operation], steps: u64) -> Vec<Operation> {
    let fails = |part: &[Operation]| matches!(order::find(part, steps), Ok(None));
    let times = instants(operations);
    let first = times.partition_point(|time| !fails(&until(operations, *time)));
    let mut part = times.get(first).map_or(operations.to_vec(), |time| until(operations, *time));
    let mut chunk = part.len();
    while chunk > 0 {
        let (before, mut at) = (part.len(), 0);
        while at < part.len() {
            let mut rest = part.clone();
            let gone: Vec<Operation> = rest.drain(at..part.len().min(at + chunk)).collect();
            if gone.iter().all(|gone| is_unseen(gone, &rest) && !is_last_source(gone, &rest))
                && fails(&rest)
            {
                part = rest;
            } else {
                at += chunk;
            }
        }
        if chunk > 1 || part.len() == before {
            chunk /= 2;
        }
    }
    part
}

/// Returns the history as it was known at a time.
fn until(operations: &[Operation], time: u64) -> Vec<Operation> {
    let begun = operations.iter().filter(|it| it.begin <= time);
    let known = begun.map(|it| Operation { end: it.end.filter(|end| *end <= time), ..it.clone() });
    known.filter(|it| it.end.is_some() || it.kind.written().is_some()).collect()
}

/// Returns true if none of the other operations can have seen what this one wrote.
fn is_unseen(write: &Operation, others: &[Operation]) -> bool {
    let Some(value) = write.kind.written() else { return true };
    let precedes =
        |one: &Operation, other: &Operation| one.end.is_some_and(|end| end < other.begin);
    let writes = others.iter().filter(|it| it.kind.written().is_some() && precedes(write, it));
    let overwritten = writes.filter_map(|it| it.end).min();
    let mut readers = others.iter().filter(|it| it.kind.looks() && it.kind.fits(value));
    readers.all(|reader| precedes(reader, write) || overwritten.is_some_and(|at| at < reader.begin))
}

/// Returns true if another operation saw this one's value, and no other write of that value came early enough.
fn is_last_source(write: &Operation, others: &[Operation]) -> bool {
    let Some(value) = write.kind.written().filter(|value| value.is_some()) else { return false };
    let feeds = |write: &Operation, reader: &Operation| {
        write.kind.written() == Some(value) && Some(write.begin) <= reader.end
    };
    let mut readers = others.iter().filter(
        |it| matches!(&it.kind, Kind::Read(seen) | Kind::Swap { from: seen, .. } if seen == value),
    );
    readers.any(|reader| feeds(write, reader) && !others.iter().any(|other| feeds(other, reader)))
}
