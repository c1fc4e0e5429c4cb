//! What *Learn* lists: the lessons, and their topics.

pub mod library;
pub mod topics;

use super::ui::learn::LearnPage;
use topics::Example;

#[derive(Clone, PartialEq, Debug)]
pub enum LearnMsg {
    Show(LearnPage),
    /// Show what the search finds for this text.
    Search(String),
    /// Return to the visitor's own run.
    Play,
    /// The same, with this command at the prompt.
    Prepare(String),
    /// Play an example from its beginning.
    Open(Example),
}
