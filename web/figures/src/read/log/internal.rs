//! Runs of etcd's own entries: members join and publish their names, and a leader begins its term.
//! Each run takes one narrow column, wherever it stands.
//!
//! ```text
//! indexes  1 … 4   5     6     7 … 14   15
//! slots      1     2     3       4       5
//!          [ … ] [cat] [dog]   [ … ]   [fox]
//! ```

use crate::{
    omitted::Omitted,
    read::{
        Contents, Pins, Source,
        entry::label::{Label, Purpose},
    },
    scene::columns::Column,
};
use account::survey::recent_acts;
use engine::{
    base::{Index, Names, Term},
    etcd::{raft::EntryType, server::Request},
};
use std::ops::RangeInclusive;

/// Older entries are in the first fold anyway.
const SEARCHED: Index = 24;
/// Nine members set themselves up with about twenty entries.
const SETUP_MAX: Index = 40;

/// The runs, from the oldest on. An axis is laid out in slots, of which each run takes one.
#[derive(Default)]
pub(crate) struct InternalRuns(Vec<RangeInclusive<i64>>);

impl InternalRuns {
    /// Finds the runs up to an index. A `kept` entry belongs to none.
    pub fn find(members: &[Contents], setup_end: Index, last: Index, kept: &[i64]) -> InternalRuns {
        let Some(log) = members.iter().map(Contents::log).max_by_key(|log| log.last()) else {
            return InternalRuns::default();
        };
        let names = Names::default();
        let recent = last.saturating_sub(SEARCHED).max(setup_end) + 1..=last;
        let recent = recent.filter(|index| {
            log.entry(*index).is_some_and(|it| Label::of_entry(&names, it).purpose.is_internal())
        });

        let mut runs: Vec<RangeInclusive<i64>> = Vec::new();
        let indexes = (1..=setup_end).chain(recent).map(|index| index as i64);
        for index in indexes.filter(|index| !kept.contains(index)) {
            match runs.last_mut() {
                Some(run) if run.end() + 1 == index => *run = *run.start()..=index,
                _ => runs.push(index..=index),
            }
        }
        InternalRuns(runs)
    }

    pub fn slot(&self, index: i64) -> i64 {
        let saved = self.0.iter().map(|run| (index.min(*run.end()) - run.start()).max(0));
        index - saved.sum::<i64>()
    }

    /// Turns columns of slots into columns of indexes. A run right after a fold joins it.
    pub fn columns(&self, slots: Vec<Column>) -> Vec<Column> {
        let mut columns: Vec<Column> = Vec::new();
        for Column { from, to, .. } in slots {
            let (from, to) = (self.last_index(from - 1) + 1, self.last_index(to));
            let is_internal = self.0.contains(&(from..=to));
            match columns.last_mut() {
                Some(fold) if is_internal && fold.is_fold() => fold.to = to,
                _ => columns.push(Column { from, to, is_internal }),
            }
        }
        columns
    }

    fn last_index(&self, slot: i64) -> i64 {
        let earlier = self.0.iter().filter(|run| self.slot(*run.start()) <= slot);
        slot + earlier.map(|run| run.end() - run.start()).sum::<i64>()
    }
}

/// Returns those of etcd's own recent entries that a figure draws as tiles: the starts of terms once
/// its lesson has come to terms, and the changes of members if its section makes one.
pub(crate) fn told_in_figure(source: &Source, members: &[Contents]) -> Vec<i64> {
    let Some(log) = members.iter().map(Contents::log).max_by_key(|log| log.last()) else {
        return Vec::new();
    };
    let acts = recent_acts(source.timeline).take_while(|it| Some(it.moment) > source.section.start);
    let changes_members = acts.filter_map(|act| act.action.request()).any(|request| {
        matches!(
            request,
            Request::MemberAdd(_) | Request::MemberRemove(_) | Request::MemberPromote(_)
        )
    });

    let recent = log.last().saturating_sub(SEARCHED).max(setup_end(members)) + 1..=log.last();
    let (mut told, mut has_terms) = (Vec::new(), !source.omitted.terms);
    for entry in recent.rev().filter_map(|index| log.entry(index)) {
        let is_change = entry.entry_type != EntryType::Normal;
        let is_term_start = !is_change && entry.data.is_empty();
        if is_change && changes_members || is_term_start && has_terms {
            told.push(entry.index as i64);
        }
        // the terms of a cluster with other members would crowd out the values
        has_terms &= !is_change;
    }
    told
}

/// Returns true for an entry that changes no key, and begins no term that the lesson tells.
pub(crate) fn is_housekeeping(omitted: Omitted, label: &Label, term: Term) -> bool {
    label.purpose == Purpose::Setup
        || label.purpose == Purpose::NewLeader && omitted.is_early_term(term)
}

/// Folds all housekeeping if the picture leaves it out, whatever a step says about it.
pub(crate) fn hide_housekeeping(source: &Source, members: &[Contents], pins: &mut Pins) {
    if !source.omitted.housekeeping {
        return;
    }
    let names = Names::default();
    let is_drawn = |index: &i64| {
        let mut entries = members.iter().filter_map(|it| it.log().entry(*index as Index));
        entries.any(|it| !is_housekeeping(source.omitted, &Label::of_entry(&names, it), it.term))
    };
    pins.indexes.retain(is_drawn);
    pins.unfolded.retain(is_drawn);
    pins.folds_internal = true;
    // the entries that are yet to come may be housekeeping too, so no room is kept for them
    pins.last_index = 0;
}

/// Returns the last of the entries with which a new cluster sets itself up. No client has asked for those.
pub(crate) fn setup_end(members: &[Contents]) -> Index {
    let Some(log) = members.iter().map(Contents::log).max_by_key(|log| log.last()) else {
        return 0;
    };
    let names = Names::default();
    let first = (1..=SETUP_MAX).map_while(|index| log.entry(index));
    let purposes = first.map(|entry| (entry.index, Label::of_entry(&names, entry).purpose));
    let own = purposes.take_while(|(_, it)| it.is_internal());
    own.filter(|(_, purpose)| *purpose == Purpose::Setup).last().map_or(0, |(index, _)| index)
}
