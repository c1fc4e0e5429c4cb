//! Opens runs from a link, a file or the visitor's last visit. Long runs are replayed in parts, so that the page stays
//! responsive.

use super::App;
use crate::{
    browser::{self, language},
    state::{
        address,
        lab::{Lab, link},
        look::{
            level::Level,
            notice::{Notice, Noticed, Source, Torn},
            panes::Panes,
        },
        msg::Msg,
    },
    views::{lesson, member::following},
};
use engine::{
    base::ToText,
    lab::script::share::open::{Drift, Opening},
};

impl App {
    /// Returns the shortest link to the current state: to the open step of a lesson, or to this run.
    pub(super) fn link(&self, lab: &Lab) -> Option<String> {
        let fragment = match self.look.lessons.step_link() {
            Some(step) => step + &language::place(self.look.words),
            None => lab.to_link().ok()? + &self.look.place(),
        };
        browser::address(&fragment)
    }

    pub(super) fn load_fragment(&mut self, lab: &mut Lab) {
        let hash = address::fragment();
        let language = language::in_link(&hash).filter(|code| *code != self.look.words.code());
        language.into_iter().for_each(|code| self.on.emit(Msg::Language(code)));
        self.look.presenting = address::has(address::HALL);
        if let Some(panes) = Panes::in_link(&hash) {
            self.look.panes = panes;
        }
        // the browser's Back button leads from `#inside=n2` to an address without a fragment
        self.linked = Level::in_link(&hash).or(hash.is_empty().then_some((Level::Cluster, None)));
        match link::from_fragment(&hash) {
            None if !address::is_known(&hash) => self.torn(Torn::Unknown),
            None => lesson::begin_at(&hash, lab, &mut self.look, &self.on),
            Some(Ok(text)) => self.open(Source::Link, &text),
            Some(Err(why)) => self.torn(why),
        }
    }

    /// Shows the level that the address names, as soon as its run and its lesson are open.
    pub(super) fn show_linked(&mut self) {
        let is_open = self.opening.is_none() && !self.look.lessons.is_awaited();
        if let Some((level, member)) = self.linked.take_if(|_| is_open) {
            self.look.show(level);
            self.look.member = member;
            following::open_link(&address::fragment(), &mut self.lab.borrow_mut(), &mut self.look);
        }
    }

    pub(super) fn open(&mut self, source: Source, text: &str) {
        match Opening::parse(text) {
            Ok(opening) => self.opening = Some((source, opening)),
            Err(error) => self.refuse(source, &error),
        }
    }

    fn torn(&mut self, why: Torn) {
        self.look.notice = Some(Notice { what: Noticed::Torn(why), bad: true });
    }

    pub(super) fn refuse(&mut self, source: Source, why: &dyn ToText) {
        self.look.notice =
            Some(Notice { what: Noticed::Refused(source, why.to_text()), bad: true });
    }

    /// Replays the next part of a link or file. Returns true while there is more to do.
    pub(super) fn continue_opening(&mut self) -> bool {
        let Some((source, mut opening)) = self.opening.take() else { return false };
        match opening.replay(OPEN_AT_ONCE) {
            Err(error) => self.refuse(source, &error),
            Ok(false) => {
                let (done, all) = opening.progress();
                let what = Noticed::Opening { source: source.clone(), done, all };
                self.look.notice = Some(Notice { what, bad: false });
                self.opening = Some((source, opening));
                self.wake_in(0);
                return true;
            }
            Ok(true) => {
                let mut lab = self.lab.borrow_mut();
                let (timeline, drift) = opening.finish();
                lab.put(timeline);
                lesson::close(&mut lab, &mut self.look);
                // a run that has lost actions doesn't replace the kept one
                lab.is_opened(match source {
                    Source::Before(id) => drift.skipped.is_empty().then_some(id),
                    Source::Link | Source::File(_) => None,
                });
                lab.recall();
                drop(lab);
                if source == Source::Link {
                    lesson::follow(&address::fragment(), &mut self.look, &self.on);
                }
                let what = match drift == Drift::default() {
                    true => Noticed::Loaded(source),
                    false => Noticed::Drifted(source, drift),
                };
                self.look.notice = Some(Notice { what, bad: false });
                self.save();
            }
        }
        false
    }
}

/// How many moments are replayed at a time.
const OPEN_AT_ONCE: u32 = 2000;
