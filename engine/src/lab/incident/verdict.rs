//! The verdict on a cluster's logs. Without a finding, it's only "nothing found" if every line that may be etcd's was understood.

use super::{Finding, Incident, ongoing::worrying};
use crate::{
    base::{Outcome, Text, Verdict},
    lab::insight::journal::Level,
};
use std::collections::BTreeMap;

impl Incident {
    /// Says what happened, and what that rests on.
    pub fn verdict(&self) -> Verdict {
        let (outcome, sentence) = match (self.findings.first(), self.doubt()) {
            (Some(finding), _) => (Outcome::Problem, finding.sentence.clone()),
            (None, Some(doubt)) => (Outcome::CantTell, text!("Can't tell. {}", doubt)),
            (None, None) => (
                Outcome::NothingFound,
                text!(
                    "Nothing found in these lines: no lost leader, no slow disk and no warning that matters."
                ),
            ),
        };
        let checked = texts![
            "lost leaders",
            "crashes",
            "starts that don't finish",
            "signs of an alarm",
            "slow disks",
            "peers out of reach",
            "certificates",
            "all other warnings and errors"
        ];
        Verdict::new(outcome, sentence, checked, self.unchecked())
    }

    /// Returns the entry in the table of known messages that says what to do about a finding.
    pub fn entry_of(&self, finding: &Finding) -> Option<usize> {
        let lines = finding.evidence.iter().map(|at| &self.lines[*at]);
        let signs = lines.filter(|it| it.is_worrying());
        signs.max_by_key(|it| super::trouble::cause(it.kind) == Some(finding.cause))?.entry
    }

    /// Returns the reason why logs without a finding may still hide one.
    fn doubt(&self) -> Option<Text> {
        let cut = self.cut();
        if let Some((message, count)) = self.unknown().into_iter().max_by_key(|(_, count)| *count) {
            Some(text!(
                "These logs have warnings that I don't know. The most frequent one: {} ({}×).",
                message,
                count
            ))
        } else if let Some((line, _)) = &self.stray {
            Some(text!("A line that isn't in a form of etcd's says: {}", line.clone()))
        } else if cut > 0 {
            Some(text!("Lines that are cut or damaged: {}. The rest shows no fault.", cut))
        } else if self.lines.iter().all(|line| line.entry.is_none()) {
            Some(text!("No line has a message that I know."))
        } else if self.skipped > self.lines.len() as u64 || !self.shortened.is_empty() {
            Some(text!("Much of this wasn't read. The rest shows no fault."))
        } else {
            None
        }
    }

    /// Counts the warnings and errors that aren't in the table, by their text.
    fn unknown(&self) -> BTreeMap<String, u64> {
        let mut counts = BTreeMap::new();
        for line in worrying(self).into_iter().map(|at| &self.lines[at]) {
            if line.entry.is_none() && counts.len() < UNKNOWN_MAX {
                *counts.entry(line.quoted()).or_default() += 1;
            }
        }
        counts
    }

    fn cut(&self) -> u64 {
        self.damaged + self.lines.iter().filter(|line| line.is_cut).count() as u64
    }

    fn unchecked(&self) -> Vec<Text> {
        let mut absent: Vec<&str> = Vec::new();
        for line in &self.lines {
            let peer = line
                .leader()
                .unwrap_or_else(|| if line.fields.is_empty() { "" } else { line.peer() });
            let is_new =
                !peer.is_empty() && self.member_with(peer).is_none() && !absent.contains(&peer);
            if is_new && absent.len() < ABSENT_MAX {
                absent.push(peer);
            }
        }
        let count = |count: u64, what: Text| (count > 0).then(|| text!("{} ({})", what, count));
        let has_info = self.lines.iter().any(|line| line.level < Level::Warn);
        let gaps = [
            (!absent.is_empty()).then(|| text!("the logs of {}", absent.join(", "))),
            count(self.skipped - self.damaged, text!("lines of other programs")),
            count(self.cut(), text!("the missing parts of lines")),
            count(self.unknown().values().sum(), text!("warnings that I don't know")),
            (!self.shortened.is_empty())
                .then(|| text!("the start of {}", self.shortened.join(", "))),
            (!has_info).then(|| text!("elections, which etcd logs at the level info")),
            Some(text!("alarms, which 3.6 and later may not log: run `etcdctl alarm list`")),
            Some(text!("the time before and after these lines")),
        ];
        gaps.into_iter().flatten().collect()
    }
}

const UNKNOWN_MAX: usize = 200;
const ABSENT_MAX: usize = 9;
