//! Traces of settings that were switched from outside. Etcd has nothing like this.

use crate::{
    base::decisions,
    etcd::server::{ReadMode, Rule},
};

decisions! {
    /// A setting that was switched.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Switch {
        /// A safety rule was switched on or off.
        RuleSwitched { rule: Rule, on: bool } = format!("rule {} is {}", rule.name(), if *on { "on" } else { "off" }),
        /// The way to serve linearizable reads was changed.
        ReadModeSwitched { mode: ReadMode } = format!("linearizable reads by {}", mode.name()),
    }
}
