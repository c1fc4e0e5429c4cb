//! The words of the Programs panel.

use crate::words;
use engine::etcd::etcdctl::example::Recipe;

words! {
    /// Two versions of a program, and what they believe.
    pub struct ProgramsWords {
        none: "no program is running";
        agree: "what the programs believe is true";
        mistaken(client: u64, letter: &str): "what program {letter} on c{client} believes isn’t true";
        program(letter: &str): "Program {letter}";
        name(Recipe): {
            Discovery => "Discovery",
            Cache => "Cache",
            Election => "Election",
            Lock => "Lock",
            Queue => "Queue",
            Transfer => "Transfer",
        };
        /// Beside the wrong version, and beside the right one.
        verdict(Recipe): {
            Discovery => ("wrong: it registers once", "right: it registers again"),
            Cache => ("wrong: it lists once", "right: it lists again"),
            Election => ("wrong: it ignores its session", "right: it stops with its session"),
            Lock => ("wrong: it trusts its lock", "right: etcd checks its lock"),
            Queue => ("wrong: it only deletes", "right: it claims the job"),
            Transfer => ("wrong: it doesn’t compare", "right: it compares and retries"),
        };
        set_up: "1. Set it up";
        fault(Recipe): {
            Discovery => "2. Cut c2 off for 8 s",
            Cache => "2. Cut c2 off, and compact",
            Election => "2. Cut c2 off for 9 s",
            Lock => "2. Pause a holder for 8 s",
            Queue => "2. Start two workers at once",
            Transfer => "2. Start two transfers at once",
        };
        all_lines: "all lines";
        believes(client: u64): "c{client} believes";
        caller(client: u64): "c{client} calls the services";
        holds: "In etcd";
        axis: "What the programs believe over time. Red means that it isn’t true.";
        fault_lane: "Fault";
        copy(letter: &str, client: u64): "{letter} on c{client}";
        lease: "lease left";
        lease_gone: "lease gone";
        killed: "killed";
        compaction: "compaction";
        now: "now";
    }
}
