//! English, with one group of words per file. English declares the words that every other language must have.

mod closeup;
mod handles;
mod inside;
mod lanes;
mod modules;
mod programs;
mod ring;
mod rows;
mod stage;
mod store;

crate::groups! {
    /// The pictures' words, grouped by where they stand.
    pub struct Groups {
        closeup: closeup::CloseUpWords,
        handles: handles::HandleWords,
        inside: inside::InsideWords,
        lanes: lanes::LanesWords,
        modules: modules::ModulesWords,
        programs: programs::ProgramsWords,
        ring: ring::RingWords,
        rows: rows::RowsWords,
        stage: stage::StageWords,
        store: store::StoreWords,
    }
}
