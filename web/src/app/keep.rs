//! Keeps the run in the browser's storage and in the panic message.

use super::App;
use crate::{
    kept,
    lab::runs::Run,
    msg::Msg,
    panic,
    present::notice::{Notice, Noticed},
};
use engine::script::share::BYTES_MAX;
use gloo_timers::callback::Timeout;

impl App {
    /// Saves the run in the browser's storage and in the panic message. Saving a long run takes time, so it's done at most once a
    /// second.
    pub(super) fn save(&mut self) {
        let is_long = self.lab.borrow().timeline().acts().len() > LONG;
        if is_long {
            let on = self.on.clone();
            self.saving.get_or_insert_with(|| Timeout::new(1000, move || on.emit(Msg::Remember)));
        } else {
            self.save_now();
        }
    }

    pub(super) fn save_now(&mut self) {
        self.saving = None;
        let mut lab = self.lab.borrow_mut();
        let kept = lab.to_keep();
        let has_room = kept.as_ref().is_none_or(|run| kept::keep(run, true));
        let text = match kept.map(|kept| kept.run) {
            Some(Run::Text(text)) => text,
            _ => lab.to_share().unwrap_or_default().into(),
        };
        panic::remember(&text);
        let warning = match () {
            () if !has_room => Some(Noticed::NotKept),
            () if text.len() > BYTES_MAX / 5 * 4 => Some(Noticed::NearlyTooLong),
            () => None,
        };
        // show each warning only once
        if let Some(what) = warning.clone().filter(|_| lab.runs.warning != warning) {
            self.look.notice = Some(Notice { what, bad: true });
        }
        lab.runs.warning = warning;
    }
}

/// Runs with more actions than this take some time to write down.
const LONG: usize = 500;
