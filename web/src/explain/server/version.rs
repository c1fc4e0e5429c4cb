//! Explains decisions about the cluster's version: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, one, several};
use crate::explain::rule::{Parts, by_rule};
use engine::{base::NodeId, server::trace::Version};

pub(super) fn explain(trace: &Version) -> Parts {
    use Version::*;
    let mut rule = trace.variant();
    let compared = match trace {
        Decided { decided, unknown, .. } => {
            let members: Vec<NodeId> = unknown.iter().map(|silent| silent.member).collect();
            let silent = several(Operand::NotHeardFrom, &members);
            match decided {
                Some(version) if unknown.is_empty() => vec![one(Operand::Version, version)],
                Some(version) => {
                    rule = "DecidedWithoutAll";
                    vec![one(Operand::Version, version), silent]
                }
                None => {
                    rule = "Unknown";
                    vec![silent]
                }
            }
        }
        Set { index, version, .. } => {
            vec![one(Operand::Index, index), one(Operand::Version, version)]
        }
        Updated { version } => vec![one(Operand::Version, version)],
    };
    by_rule(rule, compared)
}
