//! What you can do beside the picture of programs, and what their two versions do.

use crate::present::programs::actions::{ClientAction, Work};
use engine::etcd::etcdctl::example::Recipe;
use figures::words;

words! {
    pub struct ProgramMenuWords {
        add_client: "Add a client that";
        work(Work): { Writes => "writes", Reads => "reads", Watch => "watches", Lock => "takes a lock", Service => "registers a service" };
        action(ClientAction): {
            Pause => "Pause",
            Resume => "Resume",
            SlowDown => "Slow down",
            SpeedUp => "Normal speed",
            CutOff => "Cut off",
            Reconnect => "Reconnect",
        };
        compare: "Compare two versions of";
        whole_code: "See the whole Go code";
        recipe(Recipe): {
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
        fault(Recipe): {
            Discovery => "Cut c2 off for 8 s",
            Cache => "Cut c2 off, and compact",
            Election => "Cut c2 off for 9 s",
            Lock => "Pause a holder for 8 s",
            Queue => "Start two workers at once",
            Transfer => "Start two transfers at once",
        };
        code: "Go code";
    }
}
