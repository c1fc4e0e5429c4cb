//! The steps that a lesson's figure doesn't tell, because it doesn't draw what they're about.

use super::{Step, StepKind, Zoom};
use engine::base::MachineId;

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Muted {
    /// The figure has no terms.
    pub elections: bool,
    /// The figure has no indexes.
    pub bookkeeping: bool,
    /// The figure only follows requests and entries.
    pub upkeep: bool,
    /// The figure is a store alone.
    pub members: bool,
    /// The figure only has this member's store, or its inside.
    pub lone_member: Option<MachineId>,
    /// It doesn't draw the other members either.
    pub peers: bool,
}

impl Muted {
    pub(super) fn has(self, step: &Step, zoom: Zoom) -> bool {
        let kind = &step.kind;
        // a figure of the cluster can't show what's loaded into which
        let is_bookkeeping =
            matches!(
                kind,
                StepKind::Proposed | StepKind::Mismatch { .. } | StepKind::Reconfigured { .. }
            ) || matches!(kind, StepKind::DatabaseLoaded { .. } | StepKind::WalRead { .. })
                && zoom == Zoom::Cluster;

        let is_upkeep = kind.is_unrest()
            || matches!(kind, StepKind::Follows { .. } | StepKind::Mismatch { .. });

        let is_local = kind.is_recovery() || matches!(kind, StepKind::Applied { .. });
        let is_of_client = kind.command().is_some()
            || matches!(
                kind,
                StepKind::Sent { .. } | StepKind::Answered { .. } | StepKind::Failed { .. }
            );
        let is_elsewhere = (is_local || self.peers && !is_of_client)
            && self.lone_member.is_some_and(|it| it != step.member);
        let names_peer = is_upkeep || matches!(kind, StepKind::Forwarded | StepKind::AsksReadIndex);

        is_elsewhere
            || self.peers && names_peer
            || self.upkeep && is_upkeep
            || self.elections && step.is_lone_election()
            || self.bookkeeping && is_bookkeeping
            || self.members
                && (kind.is_among_members()
                    || matches!(kind, StepKind::Applied { revision: None, .. }))
    }
}
