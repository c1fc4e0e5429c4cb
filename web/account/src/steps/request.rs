//! The steps of the newest request, and the end of every request of the visitor.
//!
//! The engine's [`Walk`] follows the request. This picks those of its steps that show between members.

#![expect(clippy::wildcard_enum_match_arm, reason = "it picks some steps of a path")]

use super::{Discard, StepKind, reader::Findings};
use crate::decisions::member::applied_entries;
use engine::{
    base::{ClientId, Index, MachineId, NONE, NOWHERE, RequestId},
    etcd::{
        raft::{
            self,
            trace::{Proposal, Role},
        },
        server::{
            self, Request,
            trace::{Database, Forward, Fsync, Leader, Read},
        },
    },
    lab::{
        insight::path::{self, PathStep, Walk},
        script::TERMINAL,
    },
    sim::{
        Action, Moment, MomentId,
        timeline::Timeline,
        trace::{Client, Trace, What},
    },
};
use std::collections::BTreeSet;

#[derive(Clone, Default)]
pub(super) struct RequestReader {
    newest: Option<(ClientId, RequestId)>,
    walk: Option<Walk>,
    is_brief: bool,
    /// The member that it was last sent to.
    member: MachineId,
    /// Its entry, until that member has it in its WAL, and then in its database.
    unsynced: Option<Index>,
    unflushed: Option<Index>,
    /// The members that know a leader. A candidate drops a question for the read index without a word.
    led: BTreeSet<MachineId>,
    /// The open requests that belong to no command, so that no command's end reports them.
    bare: BTreeSet<(ClientId, RequestId)>,
}

impl RequestReader {
    pub fn begin(&mut self, id: MomentId, action: &Action, request: Option<(ClientId, RequestId)>) {
        let Some((client, number)) = request else { return };
        if matches!(action, Action::Request { .. }) {
            self.bare.insert((client, number));
        }

        // a load is one step
        self.newest = action.request().and(request);
        self.walk = action.request().map(|request| Walk::new(id, client, number, request));
        (self.member, self.unsynced, self.unflushed) = (NOWHERE, None, None);
        self.is_brief = !matches!(
            action.request(),
            Some(Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_) | Request::Range(_))
        );
    }

    /// Returns true if the newest request's way through Raft is only one step.
    pub fn is_brief(&self) -> bool {
        self.is_brief
    }

    pub fn read(
        &mut self,
        timeline: &Timeline,
        id: MomentId,
        moment: &Moment,
        found: &mut Findings,
    ) {
        for trace in &moment.traces {
            self.read_leader(trace);
            found.extend(self.read_client(trace).or_else(|| self.read_disk(trace)));
        }

        let steps = self.walk.as_mut().map_or(&[][..], |walk| walk.read(timeline, id, moment));
        for step in steps {
            let is_proposed = matches!(step.what, path::StepKind::Handed { .. })
                && !steps.iter().any(|it| matches!(it.what, path::StepKind::Link { .. }));
            if is_proposed && self.is_brief {
                found.push((self.member, StepKind::Proposed));
            }
            let Some((member, mut kind)) = told(&step.what, steps, moment) else { continue };
            match kind {
                StepKind::AsksReadIndex if !self.led.contains(&member) => kind = StepKind::NoLeader,
                StepKind::Appended { index } => self.unsynced = Some(index),
                StepKind::Applied { index, .. } => self.unflushed = Some(index),
                _ => {}
            }
            found.push((member, kind));
        }
    }

    fn read_leader(&mut self, trace: &Trace) {
        match trace.server() {
            Some(
                server::Trace::Boot(_)
                | server::Trace::Leader(Leader::LeaderChanged { lead: NONE, .. }),
            ) => _ = self.led.remove(&trace.member),
            Some(server::Trace::Leader(Leader::LeaderChanged { .. })) => {
                _ = self.led.insert(trace.member)
            }
            _ => {}
        }
    }

    fn read_client(&mut self, trace: &Trace) -> Option<(MachineId, StepKind)> {
        let What::Client(decision) = &trace.what else { return None };
        let (client, request, is_ok) = match *decision {
            Client::RequestSent { client, request, member }
                if self.newest == Some((client, request)) =>
            {
                (self.member, self.unsynced, self.unflushed) = (member, None, None);
                return Some((member, StepKind::Sent { client }));
            }
            Client::CommandEnded { client, command, code } => (client, command, code == 0),
            Client::RequestEnded { client, request, ref error }
                if self.bare.remove(&(client, request)) =>
            {
                (client, request, error.is_none())
            }
            _ => return None,
        };

        let is_newest = self.newest == Some((client, request));
        let member = if is_newest { self.member } else { NOWHERE };
        if !is_ok {
            return Some((member, StepKind::Failed { client }));
        }
        (is_newest || client == TERMINAL).then_some((member, StepKind::Answered { client }))
    }

    /// Finds the entry on the disk of the request's member. No answer waits for that, so it's no part of the path.
    fn read_disk(&mut self, trace: &Trace) -> Option<(MachineId, StepKind)> {
        let kind = match *trace.server()? {
            // from here on, its index may have another entry
            server::Trace::Raft(raft::Trace::Role(Role::BecameLeader { .. })) => {
                self.unsynced = None;
                return None;
            }
            _ if trace.member != self.member => return None,
            server::Trace::Boot(_) => {
                (self.unsynced, self.unflushed) = (None, None);
                return None;
            }
            server::Trace::Fsync(Fsync::ReleasedByFsync { stable, .. }) => {
                StepKind::Synced { index: self.unsynced.take_if(|index| *index <= stable)? }
            }
            server::Trace::Database(Database::BatchCommitted { index: last, .. }) => {
                StepKind::Flushed { index: self.unflushed.take_if(|index| *index <= last)? }
            }
            _ => return None,
        };
        Some((self.member, kind))
    }
}

/// Returns the step of the run for a step of the path. `all` are the path's steps in the same moment.
fn told(step: &path::StepKind, all: &[PathStep], moment: &Moment) -> Option<(MachineId, StepKind)> {
    use path::StepKind as Path;

    let applied = |index| applied_entries(moment).find(|it| it.index == index);
    Some(match *step {
        Path::Waits { member } | Path::NoLeader { member, .. } => (member, StepKind::NoLeader),
        Path::Handed { member, .. } | Path::Proposed { member } => {
            let is_forwarded = |it: &Trace| {
                it.member == member
                    && matches!(
                        it.raft(),
                        Some(raft::Trace::Proposal(Proposal::ProposalForwarded { .. }))
                    )
            };
            moment.traces.iter().any(is_forwarded).then_some((member, StepKind::Forwarded))?
        }
        Path::Appended { leader, index } => (leader, StepKind::Appended { index }),
        Path::Committed { leader, index, .. } => (leader, StepKind::Committed { index }),
        Path::Applied { member, index, .. } => {
            (member, StepKind::Applied { index, revision: applied(index)?.made })
        }

        // a leader decides about its own question at once
        Path::Asked { member, .. } if all.last().is_some_and(|last| last.what == *step) => {
            (member, StepKind::AsksReadIndex)
        }
        Path::Noted { leader, index, .. } => (leader, StepKind::Confirming { index }),
        Path::Confirmed { leader, index, .. } => (leader, StepKind::Confirmed { index }),
        Path::Trusted { leader, index } => (leader, StepKind::Trusted { index }),
        Path::Known { member, index, applied } if applied < index => {
            (member, StepKind::Behind { index })
        }
        // a read that goes through the log compares no indexes
        Path::Served { member, index, .. }
            if !all.iter().any(|it| matches!(it.what, Path::Applied { .. })) =>
        {
            (member, StepKind::Served { index })
        }

        Path::Link { ref trace } => (trace.member, of_decision(trace.server()?)?),
        _ => return None,
    })
}

fn of_decision(decision: &server::Trace) -> Option<StepKind> {
    Some(match decision {
        server::Trace::Forward(Forward::Forwarded { .. }) => StepKind::Forwarded,
        server::Trace::Read(Read::ReadServed { .. }) => StepKind::ServedLocally,
        server::Trace::Raft(raft::Trace::Proposal(proposal)) => {
            StepKind::Discarded(match proposal {
                Proposal::ProposalDuringTransfer { .. } => Discard::Handover,
                Proposal::ProposalWithoutLeader { .. } => Discard::NoLeader,
                Proposal::UncommittedTooLarge { .. } => Discard::TooLarge,
                _ => return None,
            })
        }
        _ => return None,
    })
}
