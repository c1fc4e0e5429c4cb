//! Finds what a member began and didn't finish: a start, an election or a defragmentation. etcd logs no warning for these.
//!
//! An excerpt may simply lack the last line, so these findings say what's missing and claim no cause.

use super::{Cause, Finding, Incident, Kind, Line, order::Outage, shifted};
use crate::lab::insight::{journal::Level, spans::MemberState};

/// What a member's last process has done so far. Lines are given by their indexes.
#[derive(Default)]
struct Process {
    /// The first line of its start.
    start: Option<usize>,
    is_ready: bool,
    signal: Option<usize>,
    /// True if a line shows that it ends.
    has_ended: bool,
    /// The last line of the process before it, if no line shows that one's end.
    vanished: Option<usize>,
    /// The last line that shows it without a leader, unless it has found one since.
    leaderless: Option<usize>,
    defrag: Option<usize>,
    /// Its last line before it ended.
    last: usize,
}

impl Process {
    fn read(&mut self, lines: &[Line], at: usize) {
        let line = &lines[at];
        // a log of only warnings has some of a start, but never its end
        if line.kind == Kind::Started && line.level == Level::Info {
            let is_repeated = self.start.is_some_and(|first| {
                lines[first].message == line.message && shifted(lines[first].at, 1) < line.at
            });
            let is_next = self.is_ready || is_repeated;
            if is_next || self.has_ended || self.start.is_none() {
                let vanished = (is_next && !self.has_ended).then_some(self.last);
                *self = Process { start: Some(at), vanished, ..Process::default() };
            }
        }
        match (line.kind, line.rule.unwrap_or_default()) {
            (Kind::Signal, _) if !self.has_ended => {
                self.signal = Some(at);
                self.has_ended = true;
            }
            (Kind::Fatal | Kind::Removed, _) => {
                *self = Process { has_ended: true, ..Process::default() }
            }
            _ if self.has_ended => {}
            (Kind::Stopped, _) => self.has_ended = true,
            (Kind::Published, _) | (_, "ReadyToServe") => {
                self.is_ready = true;
                self.leaderless = None;
            }
            (Kind::Elected | Kind::Became(MemberState::Leader), _) => self.leaderless = None,
            (Kind::Became(MemberState::PreCandidate | MemberState::Candidate), _)
            | (_, "ProposalWithoutLeader" | "ReadWithoutLeader" | "ElectionStarted") => {
                self.leaderless = Some(at);
            }
            (_, "DefragStarted") => self.defrag = Some(at),
            (_, "DefragFinished") => self.defrag = None,
            _ => {}
        }
        if !self.has_ended {
            self.last = at;
        }
    }

    fn finding(&self, incident: &Incident, member: usize) -> Option<(Finding, Outage)> {
        let name = incident.members[member].name.as_str();
        let quoted = |at: usize| incident.lines[at].quoted();
        let unready = self.start.filter(|_| !self.is_ready);
        let (sentence, mut evidence) = if let Some((start, signal)) = unready.zip(self.signal) {
            let sentence = text!(
                "{} was asked to shut down, and no line shows that it had finished its start. A probe or a timeout may have sent the signal.",
                name
            );
            (sentence, vec![start, self.last, signal])
        } else if let Some((last, start)) = self.vanished.zip(self.start) {
            let sentence = text!(
                "{} started again, and no line shows why it had ended. If no lines were left out, it was killed or it crashed. Check its memory limit and its probes.",
                name
            );
            (sentence, vec![last, start])
        } else if let Some(start) = unready {
            let sentence = text!(
                "The start of {} doesn't finish in these lines: it never gets ready to serve clients. It hangs, it has ended, or the log stops too early. It got as far as: {}.",
                name,
                quoted(self.last)
            );
            (sentence, vec![start, self.last])
        } else if self.has_ended {
            return None;
        } else if let Some(at) = self.leaderless {
            (
                text!("{} had no leader, and no later line shows one: {}.", name, quoted(at)),
                vec![at],
            )
        } else {
            let sentence = text!(
                "The defragmentation of {} doesn't finish in these lines. Its requests wait until then.",
                name
            );
            (sentence, vec![self.defrag?])
        };
        evidence.dedup();
        let finding =
            Finding::new(Cause::Warned, Some(member), sentence, &incident.lines, evidence);
        let is_shown = self.leaderless.is_some() && !self.has_ended;
        Some((finding, if is_shown { Outage::Member } else { Outage::Suspected }))
    }
}

/// Returns at most one finding for each member.
pub(super) fn findings(incident: &Incident) -> Vec<(Finding, Outage)> {
    let mut processes: Vec<_> = incident.members.iter().map(|_| Process::default()).collect();
    for (at, line) in incident.lines.iter().enumerate() {
        processes[line.member].read(&incident.lines, at);
    }
    for finding in &incident.findings {
        let Some(process) = finding.member.map(|at| &mut processes[at]) else { continue };
        // these findings say the same, with more evidence
        process.vanished.take_if(|_| finding.cause == Cause::ProcessEnded);
        process.leaderless.take_if(|_| finding.cause == Cause::NoQuorum);
    }
    processes.iter().enumerate().filter_map(|(member, it)| it.finding(incident, member)).collect()
}
