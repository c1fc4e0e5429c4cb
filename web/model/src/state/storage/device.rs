//! All that the state needs of a browser. `browser::device` is the real one, and the tests have their own.

use engine::base::Text;

/// Where a text is stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shelf {
    /// For all tabs and later visits.
    Lasting,
    /// For this tab, until it's closed.
    Tab,
}

/// Why a text wasn't stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotStored {
    Full,
    /// As in some private windows and frames.
    Forbidden,
}

/// An entry of the browser's history.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Entry {
    /// The address behind `#`.
    pub fragment: String,
    /// The visit that has been here. A link that was just opened has none.
    pub visit: Option<u32>,
}

/// A browser's storage, history, calendar, dice and language.
pub trait Device {
    fn get(&self, shelf: Shelf, name: &str) -> Option<String>;
    /// Stores a text.
    ///
    /// # Errors
    /// The browser refuses. What was stored under this name is then still there.
    fn set(&self, shelf: Shelf, name: &str, text: &str) -> Result<(), NotStored>;
    fn remove(&self, shelf: Shelf, name: &str);
    fn names(&self, shelf: Shelf) -> Vec<String>;
    /// Asks the browser not to clear the lasting shelf when it needs room. It may refuse.
    fn ask_to_persist(&self);
    /// Adds an entry to the history, after the current one.
    fn push_entry(&self, entry: Entry);
    fn replace_entry(&self, entry: Entry);
    /// Returns true if the page is in a frame of another page.
    fn is_framed(&self) -> bool;
    /// Returns true if a live cluster serves the page.
    fn has_live_cluster(&self) -> bool;
    /// Returns the milliseconds since 1970.
    fn date(&self) -> f64;
    fn random(&self) -> u32;
    /// Says a text of the engine in the page's language.
    fn translate(&self, text: &Text) -> String;
}
