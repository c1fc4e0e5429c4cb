//! What a lost disk had promised, and where its member broke that promise.
//!
//! Raft's promises depend on disks that keep what was written. A member that comes back with an empty disk may vote a second time
//! in a term, vote for a candidate that lacks an entry it had, or follow a leader whose term it had already left. Each case is
//! noted when it happens. The proof of a broken property names the cases that led to a leader, and leaves out those without
//! consequences. If a property breaks without any of them, that's raft's own fault.

use super::{kept::Kept, logs::Logs};
use crate::{
    base::{NodeId, Term, Text},
    etcd::{raft::log::EntryId, server::EtcdServer},
    sim::{Machine, MomentId, World},
};

/// The disks that were lost.
#[derive(Clone, Debug, Default)]
pub(crate) struct Forgotten {
    lost: Vec<Lost>,
    broken: Vec<Broken>,
}

#[derive(Clone, Debug)]
struct Lost {
    moment: MomentId,
    kept: Kept,
    /// What the member has done since, when it was last looked at.
    now: Actions,
}

/// What a member does in a term.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
struct Actions {
    term: Term,
    vote: NodeId,
    lead: NodeId,
}

/// A promise that was broken.
#[derive(Clone, Debug)]
struct Broken {
    /// The broken promise matters if one of these terms had this leader, or any leader if `leader` is `None`.
    terms: (Term, Term),
    leader: Option<NodeId>,
    text: Text,
}

impl Forgotten {
    /// Notes that a machine has lost its disk.
    pub(crate) fn lose(&mut self, machine: &Machine, kept: Kept) {
        if let Some(moment) = machine.forgot {
            self.lost.push(Lost { moment, kept, now: Actions::default() });
        }
    }

    /// Looks at one member.
    pub(crate) fn observe(&mut self, world: &World, server: &EtcdServer, moment: MomentId) {
        let raft = &server.raft().raft;
        let now = Actions { term: raft.term, vote: raft.vote, lead: raft.lead };
        for lost in self.lost.iter_mut().filter(|lost| lost.kept.member == server.id()) {
            let before = std::mem::replace(&mut lost.now, now);
            let told = |did: Text, had: Text| {
                let (member, wiped) = (world.name(server.id()), lost.moment);
                text!(
                    "{} {} at moment {}, but its disk, which was wiped at moment {}, {}",
                    member,
                    did,
                    moment,
                    wiped,
                    had
                )
            };
            let Actions { term, vote, lead } = now;
            if vote != 0
                && (term, vote) != (before.term, before.vote)
                && let Some(had) = against(world, &lost.kept, term, vote)
            {
                let did = text!("voted for {} in term {}", world.name(vote), term);
                let text = told(did, had);
                self.broken.push(Broken { terms: (term, term), leader: Some(vote), text });
            }
            let promised = lost.kept.state.term;
            if lead != 0 && term < promised && (term, lead) != (before.term, before.lead) {
                let did = text!("followed {}, the leader of term {},", world.name(lead), term);
                let text = told(did, text!("had promised term {}", promised));
                self.broken.push(Broken { terms: (term + 1, promised), leader: None, text });
            }
        }
    }

    /// Finds a member's last lost disk for which `had` is true, and returns when it was wiped.
    pub(crate) fn had(&self, member: NodeId, had: impl Fn(&Kept) -> bool) -> Option<MomentId> {
        let mut lost = self.lost.iter().rev().filter(|lost| lost.kept.member == member);
        lost.find(|lost| had(&lost.kept)).map(|lost| lost.moment)
    }

    /// Lists the broken promises that led to a leader, as the end of a proof.
    pub(crate) fn mattered(&self, logs: &Logs) -> Vec<Text> {
        let led_to_leader = |broken: &&Broken| {
            (broken.terms.0..=broken.terms.1).any(|term| match broken.leader {
                Some(id) => logs.led(term, id),
                None => logs.leader_of(term).is_some(),
            })
        };
        self.broken.iter().filter(led_to_leader).map(|broken| broken.text.clone()).collect()
    }
}

/// Returns what on a lost disk forbids this vote.
fn against(world: &World, kept: &Kept, term: Term, vote: NodeId) -> Option<Text> {
    let promised = kept.state;
    if term < promised.term {
        return Some(text!("had promised term {}", promised.term));
    }
    if term == promised.term && promised.vote != 0 && promised.vote != vote {
        return Some(text!("had its vote for {} in that term", world.name(promised.vote)));
    }
    let candidate = world.server_at(world.machine_of(vote)?)?;
    let (had, theirs) = (kept.last_id(), campaigned_with(candidate, term));
    (had.term, had.index).gt(&(theirs.term, theirs.index)).then(|| {
        let name = world.name(vote);
        text!(
            "had entry {} of term {}, and the log of {} ended with {} of term {}",
            had.index,
            had.term,
            name,
            theirs.index,
            theirs.term
        )
    })
}

/// The last entry that a candidate had when it asked for votes. Entries that it made as the leader came later.
fn campaigned_with(candidate: &EtcdServer, term: Term) -> EntryId {
    let log = &candidate.raft().raft.raft_log;
    let mut last = log.last_id();
    while last.term >= term && last.index > 0 {
        let index = last.index - 1;
        last = EntryId { term: log.term_or_zero(index), index };
    }
    last
}
