//! Answers an operator's questions about one member's files, in sentences: what to do now, and what the cluster has been doing.

use super::{Report, Start};
use crate::base::Text;

impl Report {
    /// Says what to do with these files.
    pub fn advice(&self) -> Text {
        let database = self.database.as_ref().and_then(|database| database.as_ref().ok());
        let has_alarm = |kind| database.is_some_and(|it| it.alarms.iter().any(|it| it.1 == kind));
        let replace = || {
            text!(
                "Remove this member, add it again, and start it with an empty directory and `--initial-cluster-state=existing`."
            )
        };
        if let Some(Start::Refused(_)) = self.start {
            return text!(
                "Don't repair the files by hand. If the other members are a majority, nothing is lost. {} Without a majority, restore from another member or from a backup.",
                replace()
            );
        }
        if matches!(self.database, Some(Err(_))) || database.is_some_and(|it| it.sum == Some(false))
        {
            return text!("Don't restore from this file. Copy it again, or use another backup.");
        }
        if has_alarm("CORRUPT") {
            return text!(
                "Open the other members' files together with these to compare their hashes. Replace the member that differs, then run `etcdctl alarm disarm`."
            );
        }
        if let Some(database) = database.filter(|_| has_alarm("NOSPACE")) {
            return text!(
                "etcd refuses writes. Run `etcdctl compact {}`, then `etcdctl defrag` on each member, then `etcdctl alarm disarm`. If that frees too little, delete keys or raise `--quota-backend-bytes`.",
                database.revision
            );
        }
        match (&self.start, database.map(|database| database.sum)) {
            (Some(_), _) => text!("These files need no repair."),
            (None, Some(Some(_))) => text!("Restore it with `etcdutl snapshot restore`."),
            (None, Some(None)) => text!(
                "Restore it with `etcdutl snapshot restore --skip-hash-check`. Writes that were only in the log will be missing."
            ),
            (None, None) => {
                text!("Open the whole data directory to see whether etcd starts from it.")
            }
        }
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
        let learners = database.members.iter().filter(|member| member.is_learner);
        let learners: Vec<String> = learners
            .map(|it| if it.name.is_empty() { format!("{:x}", it.id) } else { it.name.clone() })
            .collect();
        answers.push(match learners.is_empty() {
            true => text!("No member is a learner."),
            false => text!("Learners, which don't vote: {}.", learners.join(", ")),
        });
        answers
    }
}
