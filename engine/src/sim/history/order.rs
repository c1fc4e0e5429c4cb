//! Searches for a linearization, depth first, and never enters a state twice (Wing and Gong 1993, Lowe 2017).
//!
//! A state is the key's value and the set of operations that have a place. Three rules keep the search small:
//!
//! - An operation that only looks, and that fits now, gets its place at once. It changes nothing, so waiting can't help.
//! - A write without an answer is pointless if another write follows it directly.
//! - Of equal operations without an answer, the earliest one is as good as any.

use super::{Operation, Value};
use crate::base::Rng;
use crate::base::stable_sort::Order;
use std::collections::BTreeSet;

/// The search was given up.
pub(super) struct TooLong;

/// Returns an order that explains every answer, or `None` if there's none.
pub(super) fn find(operations: &[Operation], steps: u64) -> Result<Option<Vec<usize>>, TooLong> {
    let mut search = Search::new(operations);
    let mut path = vec![search.state(None, &None, 0)];
    for _ in 0..steps {
        let Some(here) = path.last_mut() else { return Ok(None) };
        if here.first_open == search.answered.len() {
            return Ok(Some(path.iter().filter_map(|state| state.last).collect()));
        }
        let Some(next) = here.choices.pop() else {
            here.last.into_iter().for_each(|last| search.flip(last));
            path.pop();
            continue;
        };
        let (value, first_open) =
            (operations[next].kind.written().unwrap_or(here.value), here.first_open);
        search.flip(next);
        if search.seen.insert((search.fingerprint, value)) {
            path.push(search.state(Some(next), value, first_open));
        } else {
            search.flip(next);
        }
    }
    Err(TooLong)
}

struct Search<'a> {
    operations: &'a [Operation],
    /// The operations with an answer, and those without one that could matter, in the order of their calls.
    answered: Vec<usize>,
    unanswered: Vec<usize>,
    is_placed: Vec<bool>,
    /// A random number for each operation. The XOR of those that have a place stands for the set.
    numbers: Vec<u128>,
    fingerprint: u128,
    seen: BTreeSet<(u128, &'a Value)>,
}

/// One step of the order that's being tried.
struct State<'a> {
    last: Option<usize>,
    value: &'a Value,
    /// The index in `answered` of the first operation without a place.
    first_open: usize,
    /// The operations that could come next and haven't been tried, the most likely one last.
    choices: Vec<usize>,
}

impl<'a> Search<'a> {
    fn new(operations: &'a [Operation]) -> Search<'a> {
        let mut all: Vec<usize> = (0..operations.len()).collect();
        all.order_by_key(|at| operations[*at].begin);
        let is_seen = |value| operations.iter().any(|it| it.kind.looks() && it.kind.fits(value));
        let matters = |at: &usize| {
            operations[*at].end.is_none() && operations[*at].kind.written().is_some_and(is_seen)
        };
        let mut rng = Rng::stream(0, "history", 0);
        Search {
            operations,
            answered: all.iter().copied().filter(|at| operations[*at].end.is_some()).collect(),
            unanswered: all.iter().copied().filter(matters).collect(),
            is_placed: vec![false; operations.len()],
            numbers: all
                .iter()
                .map(|_| u128::from(rng.next_u64()) << 64 | u128::from(rng.next_u64()))
                .collect(),
            fingerprint: 0,
            seen: BTreeSet::new(),
        }
    }

    /// Gives an operation a place, or takes it away again.
    fn flip(&mut self, operation: usize) {
        self.is_placed[operation] ^= true;
        self.fingerprint ^= self.numbers[operation];
    }

    fn state(&self, last: Option<usize>, value: &'a Value, first_open: usize) -> State<'a> {
        let placed = self.answered[first_open..].iter().take_while(|at| self.is_placed[**at]);
        let first_open = first_open + placed.count();
        State { last, value, first_open, choices: self.choices(last, value, first_open) }
    }

    fn choices(&self, last: Option<usize>, value: &Value, first_open: usize) -> Vec<usize> {
        let all = self.operations;
        // no operation can come before one that had returned when it was called
        let (mut due, mut choices) = (u64::MAX, Vec::new());
        for at in self.answered[first_open..].iter().copied().filter(|at| !self.is_placed[*at]) {
            if all[at].begin > due {
                break;
            }
            due = due.min(all[at].end.unwrap_or(due));
            choices.push(at);
        }
        choices.retain(|at| all[*at].kind.fits(value));
        if let Some(at) = choices.iter().find(|at| all[**at].kind.written().is_none()) {
            return vec![*at];
        }
        choices.order_by_key(|at| all[*at].end);
        let answered = choices.len();
        for at in self.unanswered.iter().copied().take_while(|at| all[*at].begin <= due) {
            let kind = &all[at].kind;
            let is_new = || choices[answered..].iter().all(|other| all[*other].kind != *kind);
            if !self.is_placed[at] && kind.fits(value) && kind.written() != Some(value) && is_new()
            {
                choices.push(at);
            }
        }
        if last.is_some_and(|last| all[last].end.is_none()) {
            choices.retain(|at| all[*at].kind.looks());
        }
        choices.reverse();
        choices
    }
}
