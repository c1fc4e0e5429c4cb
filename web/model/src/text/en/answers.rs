//! The answer of each panel, in one line.

use crate::words;
use engine::base::MachineId;

words! {
    /// The answer of each panel, in one line.
    pub struct AnswersWords {
        no_event: "no decision yet";
        not_running(member: MachineId): "{member} isn’t running";
    }
}
