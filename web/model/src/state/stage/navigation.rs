//! A place that has been asked for. The stage stays as it is until the lessons have arrived and the
//! run is replayed.

use super::Stage;
use crate::state::{
    address::{Activity, Address, OWN},
    learn::library::Library,
    msg::{LessonMsg, Msg},
    storage::visit::LastSeen,
    ui::notice::{Noticed, Source},
};
use engine::lab::script::share::open::Opening;

/// Any page may post messages, and only its newest ones matter.
const POSTED_MAX: usize = 16;

/// A place that is being opened.
pub(crate) struct Navigation {
    pub address: Address,
    pub run: Option<(Source, Opening)>,
    pub cause: Cause,
    /// What the page around a frame has asked for in the meantime.
    pub posted: Vec<Msg>,
    /// It began in the page, so the browser's history doesn't have it yet.
    pub needs_entry: bool,
}

impl Navigation {
    pub fn new(address: Address, run: Option<(Source, Opening)>, cause: Cause) -> Navigation {
        Navigation { address, run, cause, posted: Vec::new(), needs_entry: false }
    }

    /// Returns false while it waits for the lessons.
    pub fn is_ready(&self, library: &Library) -> bool {
        let needs_lessons =
            matches!(&self.address.place.activity, Activity::Lesson { name, .. } if name != OWN);
        !needs_lessons || library.course.is_some()
    }
}

pub(crate) enum Cause {
    /// An address that is new to this visit.
    Link,
    /// The browser's Back or Forward button.
    History,
    Reload(Box<LastSeen>),
    /// The visitor has opened a file or an earlier run.
    Choice,
}

impl Stage {
    /// Returns true until the place that was asked for is open.
    pub fn is_navigating(&self) -> bool {
        self.navigation.is_some()
    }

    /// Gives up the place that is being opened. The address then follows the stage again.
    pub(crate) fn cancel_navigation(&mut self) {
        if self.navigation.take().is_some() {
            self.ui.notice.take_if(|notice| matches!(notice.what, Noticed::Opening { .. }));
        }
    }

    /// Holds a message of the outer page back until the frame's place is open, because that would
    /// undo it. Returns any other message.
    pub(crate) fn hold_back_posted(&mut self, msg: Msg) -> Option<Msg> {
        let is_posted = matches!(
            msg,
            Msg::Lesson(LessonMsg::Posted(_)) | Msg::Seek(_) | Msg::Play | Msg::Pause
        );
        match &mut self.navigation {
            Some(navigation) if is_posted && self.ui.is_embedded => {
                if navigation.posted.len() == POSTED_MAX {
                    navigation.posted.remove(0);
                }
                navigation.posted.push(msg);
                None
            }
            Some(_) | None => Some(msg),
        }
    }
}
