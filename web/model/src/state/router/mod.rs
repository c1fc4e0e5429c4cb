//! The `Router` connects the stage to the browser's address: it opens the place that an address
//! names, and writes the visitor's place into the address and the history.

pub(super) mod links;
mod open;

use super::{
    address::{self, Place, link},
    article,
    editor::Editor,
    lab::Edition,
    learn::library::Library,
    navigator::Navigator,
    persistence::Storage,
    reader::Reader,
    stage::Stage,
};
use links::Links;

/// What the browser's address bar has.
#[derive(Default)]
pub struct AddressBar {
    pub(super) fragment: String,
    /// The place that it stands for.
    place: Place,
    /// What the rest of the address depends on.
    context: Option<Context>,
    /// An address has named the language, so even English stays in it.
    names_language: bool,
    /// The run in a frame's address. It stays there, because a frame may not be allowed to store anything.
    embedded_run: Option<String>,
    /// The page began without a run in its address, or beside a live cluster, so it joins one if there is one.
    pub wants_live: bool,
}

/// What an address depends on besides its place. A link in it is outdated once this changes.
#[derive(PartialEq)]
struct Context {
    run: Edition,
    language: &'static str,
    /// A link to a demo has its words.
    demo: Option<article::Edition>,
}

impl Context {
    fn of(stage: &Stage) -> Context {
        let demo = stage.guide.below_story().session().filter(|it| it.deck.is_some());
        Context {
            run: stage.lab.edition(),
            language: stage.ui.language,
            demo: demo.map(|session| article::Edition(session.lesson.clone())),
        }
    }
}

impl AddressBar {
    fn read(&mut self, fragment: String, is_embedded: bool) {
        self.names_language |= address::value(&fragment, "lang").is_some();
        if is_embedded {
            let run = link::from_fragment(&fragment).and_then(Result::ok);
            self.embedded_run = run.as_deref().map(link::to_fragment);
        }
        self.fragment = fragment;
    }

    fn language_part(&self, language: &str) -> String {
        let short = language.split('-').next().unwrap_or_default();
        if short != "en" || self.names_language { format!("&lang={short}") } else { String::new() }
    }
}

/// Reads and writes the address.
pub struct Router<'a> {
    pub(super) stage: &'a mut Stage,
    pub(super) storage: &'a mut Storage,
    pub(super) library: &'a mut Library,
    pub(super) bar: &'a mut AddressBar,
}

impl Router<'_> {
    fn navigator(&mut self) -> Navigator<'_> {
        Navigator { stage: self.stage, storage: self.storage, library: self.library }
    }

    fn editor(&mut self) -> Editor<'_> {
        Editor { stage: self.stage, storage: self.storage, library: self.library }
    }

    fn reader(&mut self) -> Reader<'_> {
        Reader { stage: self.stage, storage: self.storage, library: self.library }
    }

    fn links(&self) -> Links<'_> {
        Links { stage: self.stage, storage: self.storage, bar: self.bar }
    }

    /// Updates the address if the place or the run has changed. Until then, a link stays in it. Only the visitor's own moves add
    /// entries to the history, and a frame adds none to its host's.
    pub(crate) fn write_address(&mut self, is_move: bool) {
        if let Some(navigation) = &mut self.stage.navigation {
            // whatever becomes of it, the address no longer stands for the stage
            self.bar.context = None;
            if std::mem::take(&mut navigation.needs_entry) {
                let place = navigation.address.place.clone();
                self.bar.fragment = self.links().fragment(&place);
                self.put_entry(&self.bar.fragment, true);
            }
            return;
        }

        let place = self.stage.place();
        let is_current =
            self.bar.place == place && self.bar.context == Some(Context::of(self.stage));
        if is_current {
            return;
        }
        let is_new = is_move && !self.stage.ui.is_framed && !place.is_same_entry(&self.bar.place);
        let current = self.links().fragment(if is_new { &self.bar.place } else { &place });
        if current != self.bar.fragment {
            self.put_entry(&current, false);
        }
        let fragment = self.links().fragment(&place);
        if is_new {
            self.put_entry(&fragment, true);
        }
        self.note_address(fragment);
    }

    /// Puts a link to the current state into the address, until the visitor does something.
    pub fn show_link(&mut self, fragment: String) {
        self.put_entry(&fragment, false);
        self.note_address(fragment);
    }

    /// Puts an address into the history, as a new entry or in place of the current one.
    fn put_entry(&self, fragment: &str, is_new: bool) {
        let entry = self.storage.visit.entry(fragment);
        if is_new && !self.stage.ui.is_framed {
            self.storage.device.push_entry(entry);
        } else {
            self.storage.device.replace_entry(entry);
        }
    }

    fn note_address(&mut self, fragment: String) {
        self.bar.fragment = fragment;
        self.bar.place = self.stage.place();
        self.bar.context = Some(Context::of(self.stage));
    }
}
