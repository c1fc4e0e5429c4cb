//! The safety rules that can be switched off, to show what each of them is for.
//!
//! Etcd has a flag only for the first rule, and the others are always on. Some rules are enforced by raft (`raft::Config`), one
//! by the order of two steps in `raft_loop`, others by the lessor, the watch service or a client (`etcdctl::program`).

use crate::{base::Release, etcd::raft};

/// Declares each rule once: its variant, its switch and its name.
macro_rules! rules {
    ($( $(#[$doc:meta])* $rule:ident($switch:ident) = $name:literal, )*) => {
        /// One safety rule.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Rule {
            $( $(#[$doc])* $rule, )*
        }

        impl Rule {
            /// All rules.
            pub const ALL: [Rule; 9] = [$( Rule::$rule ),*];

            /// Returns the name of the rule, as used for the flag of `cluster` and after `rule`.
            pub fn name(self) -> &'static str {
                [$( $name ),*][self as usize]
            }

            /// Returns the rule with this name.
            pub fn named(name: &str) -> Option<Rule> {
                Rule::ALL.into_iter().find(|rule| rule.name() == name)
            }
        }

        /// The rules that are on.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub struct Rules {
            $( $(#[$doc])* pub $switch: bool, )*
        }

        impl Default for Rules {
            fn default() -> Rules {
                Rules { $( $switch: true ),* }
            }
        }

        impl Rules {
            fn switch(&mut self, rule: Rule) -> &mut bool {
                match rule { $( Rule::$rule => &mut self.$switch ),* }
            }
        }
    };
}

rules! {
    /// A member asks for votes before it raises its term (etcd `--pre-vote`; thesis 9.6).
    PreVote(pre_vote) = "pre-vote",
    /// A leader steps down if it doesn't hear from a quorum (thesis 6.2).
    CheckQuorum(check_quorum) = "check-quorum",
    /// A member ignores candidates while it hears from a live leader (thesis 4.2.3).
    VoteLease(vote_lease) = "vote-lease",
    /// A leader counts replicas only for entries of its own term (thesis 3.6.2).
    CommitCurrentTerm(commit_current_term) = "commit-current-term",
    /// A follower answers only after its fsync (thesis 3.8).
    PersistBeforeAnswer(persist_before_answer) = "persist-before-answer",
    /// A leader confirms with a quorum that it's still the leader before it answers a read (thesis 6.4).
    ReadIndex(read_index) = "read-index",
    /// A new leader renews all leases for their full TTL (etcd `lessor.Promote`).
    LeaseFullTtl(lease_full_ttl) = "lease-full-ttl",
    /// A watcher that starts in the past catches up before it gets new events (etcd `watchableStore`).
    WatchCatchUp(watch_catch_up) = "watch-catch-up",
    /// A write under a lock fails if the client no longer holds the lock (clientv3 `Mutex.IsOwner`).
    LockFencing(lock_fencing) = "lock-fencing",
}

impl Rules {
    /// Switches one rule on or off.
    pub(crate) fn set(&mut self, rule: Rule, on: bool) {
        *self.switch(rule) = on;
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
    pub(crate) fn of_raft(&self, release: &Release) -> raft::Rules {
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
