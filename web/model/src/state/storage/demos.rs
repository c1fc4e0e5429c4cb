//! Edited demos among the kept [runs](super::runs). An edit only replaces the version that it was
//! made in, so an older file, an older link or a second tab gives one more version.

use super::{
    device::Shelf,
    runs::{Kept, Run, Runs},
};
use crate::state::{demo::deck::Deck, lab::Keeping};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// What a kept run has if it's a demo.
#[derive(Clone, Debug)]
pub struct KeptDemo {
    pub deck: Rc<Deck>,
    /// The editor offers it while another version is open.
    pub is_offered: bool,
}

/// Edits that the lasting shelf has refused. The visit takes them through a reload.
#[derive(Serialize, Deserialize)]
pub struct RefusedDemo {
    text: String,
    /// The checksum of what that shelf still has of the demo.
    replaces: Option<u64>,
}

impl Runs {
    /// Returns the demos with their IDs, newest first.
    pub fn demos(&self) -> impl Iterator<Item = (u32, &KeptDemo)> {
        self.all.iter().filter_map(|kept| Some((kept.id, kept.demo.as_ref()?)))
    }

    /// Returns the ID of the demo with this lesson text.
    pub fn demo_with(&self, text: &str) -> Option<u32> {
        let has_text = |kept: &&Kept| kept.text().is_some_and(|known| **known == *text);
        self.all.iter().filter(|kept| kept.demo.is_some()).find(has_text).map(|kept| kept.id)
    }

    /// Writes down an edited demo, in place of the one with this ID.
    pub fn note_demo(&mut self, deck: Rc<Deck>, text: &str, id: Option<u32>) {
        let keeping = Keeping { id, ..Keeping::default() };
        self.note(Run::Text(text.into()), deck.actions().count(), keeping);
        self.all[0].demo = Some(KeptDemo { deck, is_offered: true });
        self.all[0].is_work = true;
    }

    /// Stops offering the other versions of the open demo, whose ID is `open`.
    pub fn withdraw_versions(&mut self, deck: &Deck, open: Option<u32>) {
        for kept in self.all.iter_mut().filter(|kept| Some(kept.id) != open) {
            if let Some(demo) = &mut kept.demo
                && demo.is_offered
                && deck.begins_like(&demo.deck)
            {
                demo.is_offered = false;
                kept.is_stored = false;
            }
        }
    }

    /// Handles the demos that another tab has changed or taken over. One that was edited here is
    /// stored again, and any other makes way for its newer version.
    pub(super) fn follow_moved_demos(&mut self) {
        let device = &self.device;
        self.all.retain_mut(|kept| {
            if kept.demo.is_none() || !kept.is_stored {
                return true;
            }

            // each edit has a new date, which comes first
            let date = format!("{} ", kept.at);
            let stored = device.get(Shelf::Lasting, &kept.stored_name());
            kept.is_stored = stored.is_some_and(|it| kept.at == 0.0 || it.starts_with(&date));
            kept.is_stored || kept.is_work
        });
    }

    /// Returns the demos that would be lost with the page, oldest first.
    pub fn refused_demos(&self) -> Vec<RefusedDemo> {
        let refused = self.all.iter().rev().filter(|it| it.demo.is_some() && it.is_fleeting());
        let refused = refused.filter(|kept| !kept.is_private_demo()).filter_map(|kept| {
            Some(RefusedDemo { text: kept.text()?.to_string(), replaces: self.stored_sum(kept) })
        });
        refused.collect()
    }

    /// Takes them back after a reload.
    pub fn restore_demos(&mut self, refused: Vec<RefusedDemo>) {
        for RefusedDemo { text, replaces } in refused {
            let id = self.stored_with(replaces);
            if let Some(deck) = Deck::parse(&text) {
                self.note_demo(Rc::new(deck), &text, id);
            }
        }
    }
}
