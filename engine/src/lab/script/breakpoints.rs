//! Breakpoints: clauses that stop time when they become true.

use super::Clause;
use crate::{base::Text, sim::timeline::Timeline};

/// Clauses that stop time.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Breakpoints(Vec<Breakpoint>);

#[derive(Clone, PartialEq, Eq, Debug)]
struct Breakpoint {
    clause: Clause,
    /// True if it held at the last check.
    held: bool,
}

impl Breakpoints {
    /// Returns the clauses, the oldest first.
    pub fn clauses(&self) -> impl Iterator<Item = &Clause> {
        self.0.iter().map(|it| &it.clause)
    }

    pub(super) fn add(&mut self, clause: &Clause) {
        if self.clauses().all(|known| known != clause) {
            self.0.push(Breakpoint { clause: clause.clone(), held: false });
        }
    }

    /// Removes one breakpoint, or all of them.
    pub(super) fn remove(&mut self, which: Option<usize>) -> Result<(), Text> {
        match which {
            None => self.0.clear(),
            Some(at) if at < self.0.len() => _ = self.0.remove(at),
            Some(at) => {
                return Err(text!("there's no breakpoint {}; breakpoint lists them", at + 1));
            }
        }
        Ok(())
    }

    /// Looks at the moment at the playhead. Returns the first clause whose event is in it, or whose state has begun.
    pub fn hit(&mut self, timeline: &Timeline) -> Option<Clause> {
        let mut hit = None;
        for Breakpoint { clause, held } in &mut self.0 {
            let before = std::mem::replace(held, clause.holds(timeline, timeline.cursor()));
            if *held && (!before || clause.is_event()) {
                hit = hit.or_else(|| Some(clause.clone()));
            }
        }
        hit
    }

    /// Returns the numbered list.
    pub(super) fn list(&self) -> Text {
        let row = |(clause, number): (_, u64)| format!("{number}  {clause}").into();
        match self.0.is_empty() {
            true => text!("there are no breakpoints"),
            false => Text::join(self.clauses().zip(1..).map(row).collect(), "\n"),
        }
    }
}
