//! The answer of each panel, in one line.

use engine::base::MachineId;
use figures::words;

words! {
    /// The answer of each panel, in one line.
    pub struct AnswersWords {
        no_event: "no decision yet";
        not_running(member: MachineId): "{member} isn’t running";
    }
}
