//! What the browser stores for the visitor: their runs, and their own lesson.
//!
//! Each run has its own key, and a tab only writes keys that it made up. When it goes on with a run that it found, the run moves
//! to a new key. If another tab still works on the old one, that tab stores it again, and there are two runs.

use crate::{
    browser::dom,
    state::lab::{
        link::{pack_to_keep, unpack_kept},
        runs::{Kept, Run},
    },
};
use engine::base::order::sort_by_key;
use std::{cmp::Reverse, rc::Rc};
use web_sys::Storage;

/// Returns the runs of earlier visits, newest first. The run that was last open in this tab comes before them.
pub fn all() -> Vec<Kept> {
    let Some(storage) = dom::storage() else { return Vec::new() };
    let names = (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok().flatten());
    let mut kept: Vec<Kept> = names.filter_map(|name| read(&storage, name)).collect();
    let own = tab().and_then(|tab| tab.get_item(OWN).ok().flatten()).map(|id| format!("{RUN}{id}"));
    let is_own = |kept: &Kept| kept.found.as_ref().map(|(name, _)| name) == own.as_ref();
    sort_by_key(&mut kept, |kept| Reverse((is_own(kept), kept.at as u64)));
    kept
}

/// Stores a run, unless the browser has no room for it or keeps nothing at all.
pub fn keep(kept: &mut Kept, is_on_stage: bool) {
    let (Some(storage), Some(text)) = (dom::storage(), kept.text()) else { return };
    let text = format!("{} {}\n{}", kept.at, kept.actions, pack_to_keep(text));
    // the run contains the one that was found, and there may not be room for both
    let found = take_found(&storage, kept);
    kept.is_stored = storage.set_item(&format!("{RUN}{}", kept.id), &text).is_ok();
    if kept.is_stored {
        kept.found = None;
    } else if let Some(((name, _), stored)) = kept.found.as_ref().zip(found) {
        let _ = storage.set_item(name, &stored);
    }
    if let Some(tab) = tab().filter(|_| is_on_stage && kept.is_stored) {
        let _ = tab.set_item(OWN, &kept.id.to_string());
    }
}

/// Removes a run from the storage.
pub fn remove(kept: &Kept) {
    let Some(storage) = dom::storage() else { return };
    take_found(&storage, kept);
    let _ = storage.remove_item(&format!("{RUN}{}", kept.id));
}

/// Removes the run from where it was found, unless another tab has gone on with it since. Returns what was stored there.
fn take_found(storage: &Storage, kept: &Kept) -> Option<String> {
    let (name, text) = kept.found.as_ref()?;
    read(storage, name.clone()).filter(|now| now.text() == Some(text))?;
    let stored = storage.get_item(name).ok()?;
    storage.remove_item(name).ok().and(stored)
}

fn read(storage: &Storage, name: String) -> Option<Kept> {
    let stored = storage.get_item(&name).ok()??;
    let (at, actions, text) = if name == OLD {
        // an older version of the page kept only one run
        (0, stored.lines().filter(|line| line.starts_with('@')).count(), stored)
    } else {
        let (head, text) = stored.split_once('\n').filter(|_| name.starts_with(RUN))?;
        let (at, actions) = head.split_once(' ')?;
        // whole milliseconds
        (at.parse::<u64>().ok()?, actions.parse().ok()?, unpack_kept(text)?)
    };
    let text: Rc<str> = text.into();
    let kept = Kept::new(at as f64, actions, Run::Text(text.clone()));
    Some(Kept { found: Some((name, text)), is_stored: true, ..kept })
}

/// The storage of this tab, which survives a reload.
fn tab() -> Option<Storage> {
    dom::window().session_storage().ok().flatten()
}

/// Stores the lesson that the visitor opened from a file, with its step counted from 0. `None` removes it.
pub fn keep_lesson(lesson: Option<(&str, &str, usize)>) {
    let Some(tab) = tab() else { return };
    let _ = match lesson {
        Some((name, text, step)) => tab.set_item(LESSON, &format!("{step}\n{name}\n{text}")),
        None => tab.remove_item(LESSON),
    };
}

/// Returns the lesson that was open in this tab: name, text and step.
pub fn lesson() -> Option<(String, String, usize)> {
    let kept = tab()?.get_item(LESSON).ok()??;
    let mut parts = kept.splitn(3, '\n');
    let (step, name, text) = (parts.next()?.parse().ok()?, parts.next()?, parts.next()?);
    Some((name.into(), text.into(), step))
}

const RUN: &str = "etcdscope-run-";
const OLD: &str = "etcdscope-run";
const OWN: &str = "etcdscope-own-run";
const LESSON: &str = "etcdscope-own-lesson";
