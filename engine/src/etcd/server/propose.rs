//! Proposing entries for the log, after `server/etcdserver/v3_server.go`, `processInternalRaftRequestOnce`, and `server.go`,
//! `configure`.

use super::{
    Applied, AuthInfo, AuthenticateRequest, Cx, EtcdServer, Failure, Fatal, GiveUp, Limits,
    ReplyTo, Request, RpcError, Trace, Waiter,
    api::codec,
    bootstrap::REQUEST_BASE,
    failure::{refused, taken},
    lease::Leases,
    maintenance::upkeep::Compactor,
    membership::{Membership, server_proposals::ServerProposals},
    trace::{self, TimeoutReason},
};
use crate::{
    base::{Bytes, Index, MachineId, NONE, Time, encoding::message::encode},
    etcd::raft::{ConfChange, EntryType, RawNode, Role},
};
use std::collections::BTreeMap;

/// The proposals that haven't been applied yet.
#[derive(Clone, Default, Hash, Debug)]
pub(super) struct Proposals {
    /// The clients that are waiting for their entry to be applied, by request ID.
    waiting: BTreeMap<u64, Proposal>,
    /// The entries that are waiting for a leader, including the server's own.
    parked: Vec<Parked>,
}

/// A write or a configuration change that hasn't been answered yet.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Proposal {
    pub waiter: Waiter,
    /// The entry's index if this member appended it as the leader; 0 if the proposal went to another leader.
    pub index: Index,
    /// For a login: the revision of the auth store at which the password was checked, and the client's request.
    login: Option<Box<(u64, AuthenticateRequest)>>,
}

/// An entry that is waiting for a leader.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) struct Parked {
    pub request_id: u64,
    /// A write or a configuration change.
    pub entry_type: EntryType,
    pub data: Bytes,
}

impl Proposals {
    /// Removes the client that is waiting for this entry, stops its timer and returns it.
    pub(crate) fn end(&mut self, cx: &mut Cx<'_>, request_id: u64) -> Option<ReplyTo> {
        Some(self.waiting.remove(&request_id)?.waiter.end(cx))
    }

    pub(crate) fn remember_login(
        &mut self,
        request_id: u64,
        login: Box<(u64, AuthenticateRequest)>,
    ) {
        if let Some(proposal) = self.waiting.get_mut(&request_id) {
            proposal.login = Some(login);
        }
    }

    /// Returns a login whose password has to be checked again, because the auth store is no longer at the same revision.
    pub(crate) fn stale_login(
        &self,
        request_id: u64,
        revision: u64,
    ) -> Option<AuthenticateRequest> {
        let (checked, login) = self.waiting.get(&request_id)?.login.as_deref()?;
        (*checked != revision).then(|| login.clone())
    }

    /// Keeps an entry until there's a leader.
    pub(crate) fn park(&mut self, entry: Parked) {
        self.parked.push(entry);
    }

    /// Drops an entry that is waiting for a leader. Returns false if there's no such entry.
    pub(crate) fn unpark(&mut self, request_id: u64) -> bool {
        self.parked.extract_if(.., |parked| parked.request_id == request_id).count() > 0
    }
}

impl EtcdServer {
    /// Returns the writes that are waiting for their entry to be applied, by request ID.
    pub fn proposals(&self) -> &BTreeMap<u64, Proposal> {
        &self.proposals.waiting
    }

    /// Returns the writes that are waiting for a leader.
    pub(crate) fn parked(&self) -> &[Parked] {
        &self.proposals.parked
    }

    /// Lends out the parts that proposing needs.
    pub(super) fn proposer(&mut self) -> Proposer<'_> {
        Proposer {
            node: &mut self.node,
            applied: &mut self.applied,
            proposals: &mut self.proposals,
            own: &mut self.own,
            leases: &mut self.leases,
            compactor: &mut self.compactor,
            membership: &self.membership,
            limits: &self.limits,
            lead_elected: &self.lead_elected,
            machine: self.machine,
            name: self.name.as_deref(),
        }
    }
}

/// The parts of a process that put entries into the log, for clients and on the server's own account. It can't apply anything or
/// reach the disk, so a proposal has no effect until raft hands it back.
pub(crate) struct Proposer<'a> {
    pub(super) node: &'a mut RawNode,
    pub(super) applied: &'a mut Applied,
    pub(super) proposals: &'a mut Proposals,
    pub(super) own: &'a mut ServerProposals,
    /// These two learn at once if raft drops their proposal.
    pub(super) leases: &'a mut Leases,
    pub(super) compactor: &'a mut Compactor,
    membership: &'a Membership,
    limits: &'a Limits,
    lead_elected: &'a Option<Time>,
    pub(super) machine: MachineId,
    pub(super) name: Option<&'a str>,
}

impl Proposer<'_> {
    /// Proposes a request that goes through the log. Returns its ID, or the reason why it's refused.
    pub(super) fn propose(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
    ) -> Result<u64, Failure> {
        let committed = self.node.raft.raft_log.committed;
        if committed > self.applied.reported.index + MAX_GAP_BETWEEN_APPLY_AND_COMMIT {
            return Err(RpcError::TooManyRequests.into());
        }
        let request_id = cx.next_id();
        let is_login = matches!(request, Request::Authenticate(_));
        let sender = if is_login { AuthInfo::default() } else { self.applied.sender(cx, to)? };
        let data = codec::encode(request_id, &sender, request).ok_or(RpcError::NotCapable)?;
        self.limits.check_size(&data)?;
        let bytes = data.len() as u64;
        let entry = Parked { request_id, entry_type: EntryType::Normal, data };
        let proposed = match request.has_no_side_effect() {
            true => trace::Read::ReadProposed { request_id, bytes }.into(),
            false => trace::Propose::Proposed { request_id, bytes }.into(),
        };
        self.submit(cx, to, entry, proposed).map(|()| request_id)
    }

    /// Proposes a membership change (etcd `configure`).
    pub(super) fn configure(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        change: ConfChange,
    ) -> Result<(), Failure> {
        let (request_id, kind, member) = (cx.next_id(), change.change_type, change.node_id);
        let data = Bytes::from(encode(&ConfChange { id: request_id, ..change }));
        let entry = Parked { request_id, entry_type: EntryType::ConfChange, data };
        let proposed = trace::Membership::ConfChangeProposed { request_id, kind, member };
        self.submit(cx, to, entry, proposed.into())
    }

    /// Passes an entry to raft, or keeps it until there's a leader. The answer comes when the entry is applied.
    pub(super) fn submit(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        entry: Parked,
        proposed: Trace,
    ) -> Result<(), Failure> {
        let request_id = entry.request_id;
        // etcd's own limit only applies to writes; a configuration change waits until its client's deadline (`configure`)
        let most = (entry.entry_type == EntryType::Normal).then_some(cx.request_timeout);
        let waiter = cx.wait(to, most);
        self.proposals.waiting.insert(request_id, Proposal { waiter, index: 0, login: None });
        if self.node.raft.lead == NONE {
            cx.trace(|| trace::Propose::ProposalWaits { request_id });
            self.proposals.park(entry);
            return Ok(());
        }
        cx.trace(|| proposed);
        self.hand_to_raft(cx, entry)
    }

    fn hand_to_raft(&mut self, cx: &mut Cx<'_>, entry: Parked) -> Result<(), Failure> {
        let Parked { request_id, entry_type, data } = entry;
        if !taken(self.node.propose_entry(entry_type, data))? {
            if entry_type != EntryType::Normal {
                // etcd never learns that raft has dropped a membership change (`node.ProposeConfChange`)
                return Ok(());
            }
            self.proposals.end(cx, request_id);
            return Err(RpcError::ProposalDropped.into());
        }
        if self.node.raft.role == Role::Leader
            && let Some(proposal) = self.proposals.waiting.get_mut(&request_id)
        {
            proposal.index = self.node.raft.raft_log.last_index();
        }
        Ok(())
    }

    /// Proposes the entries that were waiting for a leader (etcd node.go: `propc` is nil without a leader).
    pub(super) fn propose_parked(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        for entry in std::mem::take(&mut self.proposals.parked) {
            if let Some(own) = self.own.get(entry.request_id) {
                self.hand_own_to_raft(cx, entry, own)?;
                continue;
            }
            let Some(proposal) = self.proposals.waiting.get(&entry.request_id) else { continue };
            let (reply_to, request_id) = (proposal.waiter.reply_to, entry.request_id);
            let bytes = entry.data.len() as u64;
            cx.trace(|| trace::Propose::Proposed { request_id, bytes });
            if let Err(error) = refused(self.hand_to_raft(cx, entry))? {
                cx.answer(reply_to, Err(error));
            }
        }
        Ok(())
    }

    /// Ends a client's wait for its entry. An entry that raft already has may still be applied, but no client gets the answer.
    /// Returns `None` if the waiter isn't here.
    pub(super) fn give_up(&mut self, cx: &mut Cx<'_>, end: GiveUp) -> Option<()> {
        let left = self.proposals.waiting.extract_if(.., |_, p| end.is_for(&p.waiter)).next();
        let (request_id, Proposal { waiter, .. }) = left?;
        let (since, why) = (waiter.since, self.reason_of_timeout(cx, waiter.since));
        let was_parked = self.proposals.unpark(request_id);
        cx.trace(|| match (was_parked, end) {
            (true, _) => trace::Propose::ProposalLeft { request_id },
            (false, GiveUp::TimedOut(_)) => {
                trace::Propose::RequestTimedOut { request_id, since, why }
            }
            (false, GiveUp::Cancelled(..)) => trace::Propose::ProposalForsaken { request_id },
        });
        end.end(cx, waiter, if was_parked { RpcError::DeadlineExceeded } else { why.error() });
        Some(())
    }

    /// Returns the reason why a proposal made at `since` hasn't come back, as far as this member can tell. Either a leader failed
    /// around that time, or the connection to the current leader was lost.
    pub(super) fn reason_of_timeout(&self, cx: &Cx<'_>, since: Time) -> TimeoutReason {
        let elections = cx.request_timeout.since(REQUEST_BASE);
        let about_then = |elected: &Time| since < *elected && *elected < since + elections;
        if let Some(elected) = self.lead_elected.filter(about_then) {
            return TimeoutReason::LeaderFailed { elected };
        }
        let (lead, cluster) = (self.node.raft.lead, &self.applied.cluster);
        let connected = lead == NONE || self.membership.reaches_leader(cx, cluster, lead, since);
        if connected { TimeoutReason::Unknown } else { TimeoutReason::ConnectionLost { lead } }
    }
}

/// etcd `maxGapBetweenApplyAndCommitIndex`.
const MAX_GAP_BETWEEN_APPLY_AND_COMMIT: Index = 5000;
