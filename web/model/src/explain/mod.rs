//! Why things happened: the rule behind each decision of the engine, the values that were compared,
//! and where the paper and etcd's source describe the rule.
//!
//! A decision is a typed value of the engine. Each subject has an exhaustive match that gives every
//! decision its values, so a new decision doesn't compile until it has them. Its rule has the decision's own name, unless its
//! arm chooses another. This module holds only what doesn't depend on a language; `text/en/rules.txt` has the title and the
//! sentence of every rule, and `sources.txt` its sources. `steps.txt` has the sources of the stories' steps.

pub mod alike;
pub mod compare;
pub mod raft;
pub mod rule;
pub mod server;
pub mod storage;
pub mod world;

use compare::Compared;
use engine::{
    base::{MachineId, NOWHERE},
    lab::{
        insight::{
            difference::Difference,
            journal::{self, LogLine, Setting},
            path,
        },
        script::Clause,
    },
    sim::{MomentId, Trace, What},
};
use rule::{Parts, Rule, Source};

/// One decision, explained.
#[derive(Clone, PartialEq, Debug)]
pub struct Decision {
    /// The member that made the decision; `NOWHERE` for the world around the members.
    pub member: MachineId,
    pub rule: Rule,
    pub compared: Vec<Compared>,
    /// The lines that etcd writes to the member's log.
    pub log: Vec<LogLine>,
    /// The sources, as they are in the member's release.
    pub cites: Vec<Source>,
    /// The breakpoint that stops at the next decision like this one.
    pub again: Clause,
}

/// Explains a decision: its rule, values and sources.
pub fn explain(setting: &Setting, moment: MomentId, trace: &Trace) -> Decision {
    let (rule, compared, cited) = parts(&trace.what);
    // the world around the members has no release, so it takes that of the first machine
    let machine = if trace.member == NOWHERE { MachineId(1) } else { trace.member };
    let cites = rule::sources(cited, setting.release_at(machine, moment));
    let log = journal::log_lines(setting, moment, trace);
    Decision { member: trace.member, rule, compared, log, cites, again: Clause::like(trace) }
}

/// Returns only the rule behind a decision.
pub fn rule(trace: &Trace) -> Rule {
    parts(&trace.what).0
}

/// Returns the member and the rule of a path's step that is only a decision.
pub fn rule_of_link(step: &path::StepKind) -> Option<(MachineId, Rule)> {
    if let path::StepKind::Link { trace } = step {
        return Some(attributed(trace));
    }
    None
}

/// Returns who has decided, or `NOWHERE`, and by which rule.
pub fn attributed(trace: &Trace) -> (MachineId, Rule) {
    (trace.member, rule(trace))
}

/// Returns the same for the first decision in which two runs differ.
pub fn rule_of_difference(first: &Difference) -> (MachineId, Rule) {
    attributed(&first.trace)
}

fn parts(what: &What) -> Parts {
    match what {
        What::Server(trace) => server::explain(trace),
        What::Client(trace) => world::client(trace),
        What::Network(trace) => world::network(trace),
        What::Machine(trace) => world::machine(trace),
    }
}
