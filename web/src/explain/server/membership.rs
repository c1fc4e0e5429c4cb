//! Explains decisions about membership changes at the server: the rule, the values behind it, and the sources.

use crate::explain::compare::{Operand, each, one, request, two, who};
use crate::explain::rule::{Parts, by_rule};
use Membership::*;
use engine::{raft::ConfChangeType, server::trace::Membership};

pub(super) fn explain(trace: &Membership) -> Parts {
    let mut rule = trace.variant();
    let compared = match trace {
        ConfChangeProposed { request_id, kind, member } => vec![
            request(*request_id),
            who(Operand::Member, *member),
            one(Operand::Change, format!("{kind:?}")),
        ],
        ConfChangeV2Proposed { change } => {
            let changes = change.changes.iter();
            let all = changes.map(|c| (c.node_id, format!("{:?}", c.change_type)));
            vec![each(Operand::Change, all.collect())]
        }
        NotEnoughStarted { member, started, quorum, .. } => vec![
            two(Operand::MembersStarted, started, "<", quorum, Operand::Quorum),
            who(Operand::Member, *member),
        ],
        Unhealthy { member, active, needed, .. } => vec![
            two(Operand::MembersConnected, active, "<", needed, Operand::Needed),
            who(Operand::Member, *member),
        ],
        LearnerMeasured { member, matched, leader, ready } => {
            rule = if *ready { "LearnerReady" } else { "LearnerNotReady" };
            vec![
                two(
                    Operand::MatchIndex,
                    matched,
                    if *ready { "≥" } else { "<" },
                    format!("90 % · {leader}"),
                    Operand::NineTenths,
                ),
                who(Operand::Member, *member),
            ]
        }
        AppliedConfChange { index, kind, member, promoted, .. } => {
            rule = applied(*kind, *promoted);
            vec![
                one(Operand::Index, index),
                who(Operand::Member, *member),
                one(Operand::Change, format!("{kind:?}")),
            ]
        }
        ConfChangeInvalid { index, member, error } => vec![
            one(Operand::Index, index),
            who(Operand::Member, *member),
            one(Operand::Reason, error),
        ],
        AppliedConfChangeV2 { index, config } => {
            rule = if config.voters.is_joint() { "JointEntered" } else { "ConfigurationChanged" };
            vec![one(Operand::Index, index), one(Operand::Members, config)]
        }
        ConfChangeV2Rejected { index, error } => {
            let reason = error.as_ref().map(|error| one(Operand::Reason, error));
            [one(Operand::Index, index)].into_iter().chain(reason).collect()
        }
        RemovedSelf { index } => vec![one(Operand::Index, index)],
        RejectedRemoved { from, kind } => {
            vec![who(Operand::Member, *from), one(Operand::Message, kind)]
        }
        ToldRemoved { from } => vec![who(Operand::Member, *from)],
    };
    by_rule(rule, compared)
}

fn applied(kind: ConfChangeType, promoted: bool) -> &'static str {
    match kind {
        ConfChangeType::AddLearnerNode => "LearnerAdded",
        ConfChangeType::AddNode if promoted => "LearnerPromoted",
        ConfChangeType::RemoveNode => "MemberRemoved",
        ConfChangeType::AddNode | ConfChangeType::UpdateNode => "MemberChanged",
    }
}
