//! What a lesson lights, and what steps are about. It's never folded.

use super::{
    Contents, Source,
    entry::label::{Label, mentions},
    outlook::Outlook,
    store,
};
use crate::omitted::Omitted;
use account::{answer::Answer, request::Request, steps::Step};
use engine::{
    base::{Bytes, MachineId},
    lab::script::{Clause, clause::Figure},
};

/// How many of the newest entries and revisions are searched for a label.
const SEARCHED: usize = 200;

#[derive(Default)]
pub(super) struct Pins {
    pub indexes: Vec<i64>,
    pub revisions: Vec<i64>,
    pub keys: Vec<Bytes>,
    /// The member at which a lesson looks for a key or a revision.
    pub member: Option<MachineId>,
    /// A lesson may light the term of any member.
    pub has_terms: bool,
    /// The axes have room up to these.
    pub last_index: i64,
    pub last_revision: i64,
    /// Runs of etcd's own entries get narrow columns, except for these entries.
    pub folds_internal: bool,
    pub unfolded: Vec<i64>,
}

impl Pins {
    /// Gives a column to each revision that a read has returned, and to the one that it asks for if a flag `marks` that.
    pub fn add_read(&mut self, request: Option<&Request>, marks: bool) {
        let Some(request) = request else { return };
        self.revisions.extend(request.reads_at.filter(|_| marks));
        self.revisions.extend(request.returned.iter().map(|(_, revision)| *revision));
    }

    /// Adds the subjects of all steps of the action. If they don't all fit, the current one does.
    pub fn add_steps(
        &mut self,
        outlook: &Outlook,
        told: Option<&Step>,
        is_story: bool,
        omitted: Omitted,
    ) {
        // a few large tiles have no room to spare for what will come
        self.last_index = if omitted.any_part() { 0 } else { outlook.indexes.last };
        self.last_revision = outlook.revisions.last;
        // a member's story has a focus of its own
        if is_story {
            return;
        }

        // a text that hasn't introduced terms or indexes doesn't speak of the entries that steps name
        if !omitted.terms {
            self.unfolded.extend(&outlook.term_starts);
        }
        if !omitted.indexes {
            self.indexes.extend(told.and_then(|it| it.kind.index()).map(|index| index as i64));
            self.indexes.extend(&outlook.indexes.subjects);
        }
        self.revisions.extend(told.and_then(|it| it.kind.revision()));
        self.revisions.extend(&outlook.revisions.subjects);
    }

    /// Returns true if a step lights other entries than that of a write which has succeeded. In blue,
    /// that write would look like the subject.
    pub fn outshine(&self, source: &Source, request: &Request) -> bool {
        let is_other_entry = request.index.is_some_and(|it| !self.indexes.contains(&(it as i64)));
        let is_answer_lit = source.section.proven.is_some()
            || source.figure.lights.iter().any(|(_, light)| light == "OK");
        request.given_answer().is_some_and(Answer::is_ok)
            && is_other_entry
            && !self.indexes.is_empty()
            && !is_answer_lit
    }

    /// On the ring, a member's name means its circle, and not an old entry that mentions it.
    pub fn find(source: &Source, members: &[Contents], is_ring: bool) -> Pins {
        let mut pins = Pins::default();

        if let Some(Clause::Key { key, at, .. }) = source.section.proven {
            pins.member = *at;
            pins.keys.push(key.as_bytes().into());
        }
        if let Some(Clause::Figure { figure, value, .. }) = source.section.proven {
            match figure {
                Figure::Commit | Figure::Applied | Figure::Last => pins.indexes.push(*value as i64),
                Figure::Revision => pins.revisions.push(*value as i64),
                Figure::Term => pins.has_terms = true,
            }
        }

        for (at, light) in &source.figure.lights {
            if is_ring && members.iter().any(|member| member.view.id.to_string() == *light) {
                continue;
            }
            let named = members.iter().filter(|member| at.is_none_or(|id| id == member.view.id));
            pins.has_terms |= named.clone().any(|it| mentions(light, &it.view.term.to_string()));
            let revisions = pins.revisions.len();
            pins.add_newest(&Vec::from_iter(named), light);
            if pins.revisions.len() > revisions {
                pins.member = pins.member.or(*at);
            }
        }
        pins
    }

    /// Adds the newest entry and the newest revision with a label that any of these members has.
    fn add_newest(&mut self, members: &[&Contents], light: &str) {
        let is_lit = |label: Label| label.aliases().iter().any(|alias| mentions(alias, light));

        let entries = members.iter().filter_map(|member| {
            let (log, names) = (member.log(), member.world.names());
            let mut newest =
                (1..=log.last()).rev().take(SEARCHED).map_while(|index| log.entry(index));
            newest.find(|entry| is_lit(Label::of_entry(&names, entry)))
        });
        self.indexes.extend(entries.map(|entry| entry.index as i64).max());

        let rows = members.iter().filter_map(|member| {
            store::newest_rows(member.store()?, SEARCHED).find(|row| is_lit(Label::of_row(row)))
        });
        if let Some(row) = rows.max_by_key(|row| row.revision) {
            self.revisions.push(row.revision.main);
            self.keys.push(row.kv.key);
        }
    }
}
