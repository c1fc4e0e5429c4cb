//! The Journal panel.

use engine::base::MachineId;
use figures::{text::Span, words};

words! {
    /// The Journal panel.
    pub struct JournalWords {
        lines: "The member’s log lines. Click one to go to its moment";
        filters: "Which lines";
        everybody: "all members";
        level: "Minimum level";
        text: "Contains";
        copy: "copy";
        copy_title: "Copy these lines, from the start up to now";
        save: "save";
        save_title: "Save these lines as a file, from the start up to now";
        none(from: u32): {
            0 => "No matching line so far.",
            _ => "No matching line since moment {from}. Look further back."
        };
        looked(from: u32): "since moment {from}";
        window(first: u32, last: u32): "moments {first}–{last}";
        newest: "newest";
        logged(member: MachineId, line: &str): "{member} logged “{line}”";
        calm(member: MachineId, back: Span): "{member} has logged no warning in the last {back}";
        calm_since_start(member: MachineId): "{member} has logged no warning after its start";
        look_up: "What does this mean?";
    }
}
