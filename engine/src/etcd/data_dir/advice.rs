//! Answers an operator's questions about one member's files, in sentences: what to do now, and what the cluster has been doing.

use super::{Report, Start};
use crate::base::{Outcome, Text, Verdict};

impl Report {
    /// Says what to do with these files.
    pub fn advice(&self) -> Text {
        self.verdict(false).sentence().clone()
    }

    /// Says what to do with these files, and what that rests on. `differs` is true if their data isn't that of the other members.
    pub fn verdict(&self, differs: bool) -> Verdict {
        let sum = self.readable().map(|database| database.sum);
        let (outcome, sentence) = match (self.problem(differs), &self.start, sum) {
            (Some(problem), ..) => (Outcome::Problem, problem),
            (None, Some(_), Some(_)) => (
                Outcome::NothingFound,
                text!("As far as these checks show, these files need no repair."),
            ),
            (None, Some(_), None) => (
                Outcome::CantTell,
                text!(
                    "The database `member/snap/db` isn't here. If the member has one, open it together with the log."
                ),
            ),
            (None, None, Some(Some(_))) => (
                Outcome::NothingFound,
                text!(
                    "Restore it with `etcdutl snapshot restore`. Give each member its own `--name` and `--initial-advertise-peer-urls`, and all of them the same `--initial-cluster`, or each becomes a cluster of its own."
                ),
            ),
            (None, None, Some(None)) => (
                Outcome::CantTell,
                text!(
                    "Restore it with `etcdutl snapshot restore --skip-hash-check`. Writes that were only in the log will be missing. Give each member its own `--name` and `--initial-advertise-peer-urls`, and all of them the same `--initial-cluster`, or each becomes a cluster of its own."
                ),
            ),
            (None, None, None) => (
                Outcome::CantTell,
                text!("Open the whole data directory to see whether etcd starts from it."),
            ),
        };
        let checks = [
            (self.start.is_some(), text!("the log and the snapshots")),
            (sum.is_some(), text!("the database's pages and alarms")),
            (self.start.is_some() && sum.is_some(), text!("the list of members")),
            (sum.flatten().is_some(), text!("the checksum of a backup")),
        ];
        let those =
            |is_done: bool| checks.iter().filter(move |it| it.0 == is_done).map(|it| it.1.clone());
        let never = texts![
            "whether other members or backups have the same data",
            "your flags",
            "the patch release"
        ];
        // a member's own database has no checksum
        let left = those(false).take(if self.start.is_some() && sum.is_some() { 0 } else { 3 });
        let never = never.into_iter().skip(usize::from(differs));
        Verdict::new(outcome, sentence, those(true).collect(), left.chain(never).collect())
    }

    /// Returns the most serious thing that's wrong, with its remedy.
    fn problem(&self, differs: bool) -> Option<Text> {
        let database = self.readable();
        let has_alarm = |kind| database.is_some_and(|it| it.alarms.iter().any(|it| it.1 == kind));
        let replace = text!(
            "Check that the others are healthy, and keep a copy of this directory. Remove this member, add it again, and start it with an empty directory and `--initial-cluster-state=existing`."
        );
        Some(if self.can_rebuild() {
            text!(
                "The database is damaged, but the log still has every entry from the first one. Stop etcd and keep a copy of this directory. In the directory, run `mv member/snap/db db.damaged`, then start etcd as usual. It rebuilds the database from the log."
            )
        } else if let Some(Start::Refused(_)) = self.start {
            text!(
                "Don't repair the files by hand. If the other members are a majority, nothing is lost. {} Without a majority, restore from another member or from a backup.",
                replace
            )
        } else if matches!(self.database, Some(Err(_)))
            || database.is_some_and(|it| it.sum == Some(false))
        {
            text!("Don't restore from this file. Copy it again, or use another backup.")
        } else if self.is_empty() {
            text!(
                "This database has never applied an entry, so there's nothing to restore from it."
            )
        } else if differs {
            text!(
                "Its data differs from that of another member. Keep a copy, and find out which one is right before you change anything."
            )
        } else if has_alarm("CORRUPT") {
            text!(
                "Open the other members' files together with these to compare their hashes. Replace the member that differs, then run `etcdctl alarm disarm`."
            )
        } else if let Some(database) = database.filter(|_| has_alarm("NOSPACE")) {
            text!(
                "etcd refuses writes. Check that no client needs old revisions, and save a backup. Run `etcdctl compact {} --physical --command-timeout=10m`, and repeat `etcdctl endpoint status --cluster -w json` until no `dbSizeInUse` falls any more. Run `etcdctl defrag --endpoints=ONE --command-timeout=10m` for one member at a time, and stop if it times out. Then run `etcdctl alarm disarm`. If that frees too little, delete keys or raise `--quota-backend-bytes`.",
                database.revision
            )
        } else {
            self.disagreement()?
        })
    }

    /// Returns true for the database that etcd creates before it joins a cluster.
    pub(super) fn is_empty(&self) -> bool {
        let is_new = self.readable().is_some_and(|it| it.consistent.0 == 0 && it.revision <= 1);
        is_new && self.log.as_ref().is_none_or(|log| log.commit == 0)
    }

    /// Says whether the next version would start, how often the leader changed, whether authentication is on, and which alarms and learners there are.
    pub fn answers(&self) -> Vec<Text> {
        let mut answers = Vec::from_iter(self.upgrade());
        if let Some(log) = &self.log
            && let Some((term, index)) = log.terms.last()
        {
            answers.push(match log.leader_changes() {
                0 => text!("The leader didn't change in this log."),
                changes => text!(
                    "Leader changes in this log: {}. The last one began term {} at entry {}.",
                    changes,
                    term,
                    index
                ),
            });
        }
        let Some(Ok(database)) = &self.database else { return answers };
        answers.push(match database.is_auth_enabled {
            true => {
                text!("Authentication is on. Users: {}. Roles: {}.", database.users, database.roles)
            }
            false => text!("Authentication is off."),
        });
        if database.alarms.is_empty() {
            answers.push(text!("No alarm is raised."));
        }
        answers.extend(self.learners());
        answers
    }
}
