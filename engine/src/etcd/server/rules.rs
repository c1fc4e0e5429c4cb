//! The safety rules that can be switched off, to show what each of them is for.
//!
//! Etcd has a flag only for the first rule, and the others are always on. Some rules are enforced by raft (`raft::Config`), one
//! by the order of two steps in `raft_loop`, others by the lessor, the watch service or a client (`client::program`).

use crate::{base::Release, etcd::raft};

/// One safety rule.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Rule {
    /// A member asks for votes before it raises its term (etcd `--pre-vote`; thesis 9.6).
    PreVote,
    /// A leader steps down if it doesn't hear from a quorum (thesis 6.2).
    CheckQuorum,
    /// A member ignores candidates while it hears from a live leader (thesis 4.2.3).
    VoteLease,
    /// A leader counts replicas only for entries of its own term (thesis 3.6.2).
    CommitCurrentTerm,
    /// A follower answers only after its fsync (thesis 3.8).
    PersistBeforeAnswer,
    /// A leader confirms with a quorum that it's still the leader before it answers a read (thesis 6.4).
    ReadIndex,
    /// A new leader renews all leases for their full TTL (etcd `lessor.Promote`).
    LeaseFullTtl,
    /// A watcher that starts in the past catches up before it gets new events (etcd `watchableStore`).
    WatchCatchUp,
    /// A write under a lock fails if the client no longer holds the lock (clientv3 `Mutex.IsOwner`).
    LockFencing,
}

impl Rule {
    /// All rules.
    pub const ALL: [Rule; 9] = [
        Rule::PreVote,
        Rule::CheckQuorum,
        Rule::VoteLease,
        Rule::CommitCurrentTerm,
        Rule::PersistBeforeAnswer,
        Rule::ReadIndex,
        Rule::LeaseFullTtl,
        Rule::WatchCatchUp,
        Rule::LockFencing,
    ];

    /// Returns the name of the rule, as used for the flag of `cluster` and after `rule`.
    pub fn name(self) -> &'static str {
        [
            "pre-vote",
            "check-quorum",
            "vote-lease",
            "commit-current-term",
            "persist-before-answer",
            "read-index",
            "lease-full-ttl",
            "watch-catch-up",
            "lock-fencing",
        ][self as usize]
    }

    /// Returns the rule with this name.
    pub fn named(name: &str) -> Option<Rule> {
        Rule::ALL.into_iter().find(|rule| rule.name() == name)
    }
}

/// The rules that are on.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rules {
    pub pre_vote: bool,
    pub check_quorum: bool,
    pub vote_lease: bool,
    pub commit_current_term: bool,
    pub persist_before_answer: bool,
    pub read_index: bool,
    pub lease_full_ttl: bool,
    pub watch_catch_up: bool,
    pub lock_fencing: bool,
}

impl Default for Rules {
    fn default() -> Rules {
        Rules {
            pre_vote: true,
            check_quorum: true,
            vote_lease: true,
            commit_current_term: true,
            persist_before_answer: true,
            read_index: true,
            lease_full_ttl: true,
            watch_catch_up: true,
            lock_fencing: true,
        }
    }
}

impl Rules {
    /// Switches one rule on or off.
    pub fn set(&mut self, rule: Rule, on: bool) {
        *self.switch(rule) = on;
    }

    fn switch(&mut self, rule: Rule) -> &mut bool {
        match rule {
            Rule::PreVote => &mut self.pre_vote,
            Rule::CheckQuorum => &mut self.check_quorum,
            Rule::VoteLease => &mut self.vote_lease,
            Rule::CommitCurrentTerm => &mut self.commit_current_term,
            Rule::PersistBeforeAnswer => &mut self.persist_before_answer,
            Rule::ReadIndex => &mut self.read_index,
            Rule::LeaseFullTtl => &mut self.lease_full_ttl,
            Rule::WatchCatchUp => &mut self.watch_catch_up,
            Rule::LockFencing => &mut self.lock_fencing,
        }
    }

    /// Returns true if a rule is on.
    pub fn is_on(&self, rule: Rule) -> bool {
        let mut rules = *self;
        *rules.switch(rule)
    }

    /// Returns the rules that are off.
    pub fn off(&self) -> impl Iterator<Item = Rule> + use<> {
        let rules = *self;
        Rule::ALL.into_iter().filter(move |rule| !rules.is_on(*rule))
    }

    /// Returns those of raft's rules that have no flag in etcd.
    pub fn of_raft(&self, release: &Release) -> raft::Rules {
        raft::Rules {
            vote_lease: self.vote_lease,
            commit_current_term_only: self.commit_current_term,
            read_index_quorum: self.read_index,
            unique_read_numbers: release.renumbers_read_index(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_rule_is_switched_by_itself() {
        for rule in Rule::ALL {
            let mut rules = Rules::default();
            assert_eq!(rules.off().count(), 0);
            rules.set(rule, false);
            assert_eq!(rules.off().collect::<Vec<_>>(), [rule]);
            assert_eq!(Rule::named(rule.name()), Some(rule));
            rules.set(rule, true);
            assert_eq!(rules, Rules::default());
        }
    }
}
