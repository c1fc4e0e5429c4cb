//! The log matrix.

use crate::words;
use engine::base::{Index, MachineId, Term};

words! {
    /// The log matrix.
    pub struct LogsWords {
        empty: "No log has an entry yet.";
        entry(index: Index, member: MachineId, term: Term): "Entry {index} of {member}, term {term}";
    }
}
