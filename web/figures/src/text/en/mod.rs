//! English, with one group of words per file. English declares the words that every other language must have.

mod handles;
mod inside;
mod ring;
mod rows;
mod stage;
mod store;

crate::groups! {
    /// The pictures' words, grouped by where they stand.
    pub struct Groups {
        handles: handles::HandleWords,
        inside: inside::InsideWords,
        ring: ring::RingWords,
        rows: rows::RowsWords,
        stage: stage::StageWords,
        store: store::StoreWords,
    }
}
