//! Keeps the run in the browser's storage and in the panic message.

use super::App;
use crate::{
    browser::{dom, kept, panic},
    state::{
        lab::Lab,
        look::notice::{Notice, Noticed},
        msg::Msg,
    },
};
use engine::lab::script::share::BYTES_MAX;
use gloo_timers::callback::Timeout;

impl App {
    /// Saves the run in the browser's storage and in the panic message. Saving a long run takes time, so it's done at most once a
    /// second.
    pub(super) fn save(&mut self) {
        if self.lab.borrow().is_live() {
            return; // its program has the recording
        }
        let is_long = self.lab.borrow().timeline().acts_in_all() > LONG;
        if is_long {
            let on = self.on.clone();
            self.saving.get_or_insert_with(|| Timeout::new(1000, move || on.emit(Msg::Remember)));
        } else {
            self.save_now();
        }
    }

    /// Saves if the run is another one or has another action. A typed command may run long after its message.
    pub(super) fn save_changes(&mut self) {
        if self.saved != state(&self.lab.borrow()) {
            self.save();
        }
    }

    pub(super) fn save_now(&mut self) {
        let mut lab = self.lab.borrow_mut();
        (self.saving, self.saved) = (None, state(&lab));
        let text = lab.note_run();
        panic::remember(text.as_deref().unwrap_or_default());
        let (now, mut is_refused) = (lab.runs.now, false);
        for run in lab.runs.all.iter_mut().filter(|run| !run.is_stored && run.text().is_some()) {
            kept::keep(run, Some(run.id) == now);
            is_refused |= run.is_fleeting();
        }
        let warning = match text {
            Err(Noticed::TooLong) => Some(Noticed::TooLong),
            _ if is_refused && dom::storage().is_none() => Some(Noticed::NoStorage),
            _ if is_refused => Some(Noticed::NotKept),
            Ok(text) if text.len() > BYTES_MAX / 5 * 4 => Some(Noticed::NearlyTooLong),
            Ok(_) | Err(_) => None,
        };
        // show each warning only once, and only as long as it's true
        if lab.runs.warning != warning {
            let old = std::mem::replace(&mut lab.runs.warning, warning.clone());
            let other = self.look.notice.take().filter(|it| Some(&it.what) != old.as_ref());
            self.look.notice = warning.map(|what| Notice { what, bad: true }).or(other);
        }
    }

    /// Removes an earlier run, if the visitor says so a second time.
    pub(super) fn remove_run(&self, id: u32, lab: &mut Lab) {
        if dom::window().confirm_with_message(self.look.words.files.remove_run_ask) == Ok(true) {
            lab.runs.remove(id).iter().for_each(kept::remove);
        }
    }
}

fn state(lab: &Lab) -> (u32, usize) {
    (lab.record_id, lab.timeline().acts().len())
}

/// Runs with more actions than this take some time to write down.
const LONG: usize = 500;
