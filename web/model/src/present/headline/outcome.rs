//! What became of your last action: it's done, it waits, or it was refused or ignored.

use super::{
    Headline, Situation,
    campaign::Campaign,
    change::{Change, change},
    effect::FOLLOWED_MOMENTS,
    explanation::Explanation,
    failure::Failure,
    offline::Offline,
    queue::Queued,
    request::{Program, Waiting, is_program},
    watcher::{self, Watcher, WatcherState},
};
use crate::state::lab::own_acts;
use account::{
    decisions::command::ended_commands, request::obstacle::Obstacle, survey::recent_acts,
};
use engine::{
    base::{Index, MachineId, Text},
    lab::script::{TERMINAL, syntax::print},
    sim::{Action, ClientId, Meaning, MomentId, RequestId, timeline::Act},
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// The moment of the action.
    pub action: MomentId,
    /// The moment since which the report is final, or `None` while something is awaited.
    pub settled: Option<MomentId>,
    /// The moment of the decision that explains it.
    pub decided: MomentId,
    pub report: Report,
    /// The command, if you've given another one since that could be taken for it.
    pub earlier: Option<String>,
    /// Two entries that were applied for the same request.
    pub duplicates: Option<(Index, Index)>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Report {
    /// The lab couldn't carry out the command, for this reason.
    Impossible(Text),
    Change(Change),
    Campaign(MachineId, Campaign),
    Waiting(Waiting),
    Answered(Explanation),
    Failed(Failure),
    Watcher(Watcher),
    Program(Program),
    Queued(Queued),
    Offline(Offline),
}

impl Outcome {
    /// Returns an outcome that the action itself has decided.
    pub(super) fn at_once(action: MomentId, report: Report) -> Outcome {
        Outcome {
            action,
            settled: Some(action),
            decided: action,
            report,
            earlier: None,
            duplicates: None,
        }
    }
}

impl Report {
    /// Returns true if the action didn't simply do what it's for.
    pub(super) fn is_trouble(&self) -> bool {
        match self {
            Report::Impossible(_) | Report::Failed(_) => true,
            Report::Campaign(_, campaign) => !matches!(campaign, Campaign::Asking | Campaign::Won),
            Report::Waiting(it) => it.is_late || it.obstacle.is_some() || it.write.is_lost(),
            Report::Watcher(watcher) => {
                !matches!(watcher.state, WatcherState::Synced { .. } | WatcherState::FromNow { .. })
            }
            Report::Change(change) => change.kind.is_fault(),
            Report::Answered(answer) => matches!(answer, Explanation::Stale { .. }),
            Report::Program(_) | Report::Queued(_) | Report::Offline(_) => false,
        }
    }
}

impl<'a> Situation<'a> {
    /// Returns the visitor's last action. The requests in a live cluster are those of their programs.
    pub(super) fn last_action(&self) -> Option<&'a Act> {
        let is_of_program = |act: &Act| {
            self.lab.is_live() && act.action.client().is_some_and(|client| client != TERMINAL)
        };
        own_acts(self.timeline).find(|act| !is_of_program(act))
    }

    pub(super) fn outcome(&self, state: &Headline) -> Option<Outcome> {
        let last = self.last_action();
        let outcome = last.and_then(|act| self.newest_outcome(act, state));
        let Some((moment, why)) = &self.lab.terminals.impossible else { return outcome };
        if !(last.map_or(0, |act| act.moment)..=self.frame.moment).contains(moment) {
            return outcome;
        }

        // an answer from before the command that didn't run mustn't come back above its error
        let is_news = self.is_news(*moment);
        match outcome {
            Some(outcome) if outcome.settled.map_or(!is_news, |settled| settled > *moment) => {
                Some(self.with_command(outcome))
            }
            _ => is_news.then(|| Outcome::at_once(*moment, Report::Impossible(why.clone()))),
        }
    }

    /// Returns the outcome of the last action, or of a request that has outlasted it.
    fn newest_outcome(&self, act: &Act, state: &Headline) -> Option<Outcome> {
        let mut outcome = self.outcome_of(act, state)?;
        if act.action.client().is_none() || matches!(act.action, Action::Cancel { .. }) {
            outcome = self.interrupted_request(act).unwrap_or(outcome);
        } else if act.action.client() != Some(TERMINAL)
            && matches!(outcome.report, Report::Answered(_))
        {
            // the picture follows your request, so “your write is safe” would be taken for that one
            outcome = self.your_lost_write().unwrap_or(outcome);
        }

        let is_unread = matches!(outcome.report, Report::Change(_) | Report::Campaign(..))
            && !self.has_been_read(act.moment);
        if is_unread {
            return Some(outcome);
        }
        Some(self.late_answer(&outcome).unwrap_or(outcome))
    }

    /// Returns the outcome of your command that has ended last, if that was after `newer`. Its
    /// answer is the one at the end of the terminal.
    fn late_answer(&self, newer: &Outcome) -> Option<Outcome> {
        let since = (newer.settled? + 1..=self.frame.moment).take(FOLLOWED_MOMENTS as usize);
        let ended = since.filter_map(|id| self.timeline.moment(id)).flat_map(ended_commands);
        let ended = ended
            .filter(|((client, _), _)| *client == TERMINAL)
            .filter_map(|(id, _)| self.act_of(id));
        let act = ended
            .filter(|act| act.action.request().is_some() && !is_program(&act.action))
            .last()?;
        Some(self.with_command(self.request(act)?))
    }

    /// Returns the recent action that began a client's request or command.
    pub(super) fn act_of(&self, request: (ClientId, RequestId)) -> Option<&'a Act> {
        let begun = |act: &Act| self.timeline.moment(act.moment)?.event.request();
        recent_acts(self.timeline).find(|act| begun(act) == Some(request))
    }

    /// Names the command, because “your write” would be taken for the last one.
    fn with_command(&self, outcome: Outcome) -> Outcome {
        let act = recent_acts(self.timeline).find(|act| act.moment == outcome.action);
        Outcome { earlier: act.map(|act| print::readable(&act.action)), ..outcome }
    }

    /// Returns the outcome of the command that has ended at a moment.
    pub(super) fn answer_at(&self, moment: MomentId, state: &Headline) -> Option<Outcome> {
        let act = self.ended_at(moment)?;
        let outcome = self.outcome_of(act, state)?;
        let has_newer = self.actions_since(act).any(|it| it.request().is_some());
        Some(if has_newer { self.with_command(outcome) } else { outcome })
    }

    pub(super) fn outcome_of(&self, act: &Act, state: &Headline) -> Option<Outcome> {
        if let Action::Campaign { member } = act.action {
            return self.campaign(act, member, state);
        }
        if let Action::PauseClient { client } | Action::ResumeClient { client } = act.action
            && let Some(watcher) = watcher::of_client(self.world, client)
        {
            return Some(Outcome::at_once(act.moment, Report::Watcher(watcher)));
        }

        match change(self, act) {
            Some(change) => Some(Outcome::at_once(act.moment, Report::Change(change))),
            None => self.request(act),
        }
    }

    fn your_last_request(&self) -> Option<&'a Act> {
        recent_acts(self.timeline)
            .find(|act| act.action.client() == Some(TERMINAL) && act.action.request().is_some())
    }

    /// Returns the outcome of your last request, if that's a write which still waits and will never commit.
    fn your_lost_write(&self) -> Option<Outcome> {
        let outcome = self.request(self.your_last_request()?)?;
        matches!(&outcome.report, Report::Waiting(it) if it.write.is_lost()).then_some(outcome)
    }

    /// Returns the outcome of your request that was under way during a later action, once that says more than the action.
    fn interrupted_request(&self, later: &Act) -> Option<Outcome> {
        let act = self.your_last_request()?;
        if act.action.request()?.is_stream() {
            return None; // it's always under way
        }
        let outcome = self.request(act)?;

        let is_fault = matches!(later.action.meaning(), Meaning::Fault | Meaning::Crash(_));
        let is_due = match (&outcome.report, outcome.settled) {
            (Report::Waiting(Waiting { obstacle: Some(Obstacle::Behind { .. }), .. }), _) => true,
            (_, None) => self.has_been_read(later.moment),
            (_, Some(settled)) => {
                settled >= later.moment && (!is_fault || self.has_been_read(later.moment))
            }
        };
        let has_newer = self.actions_since(act).any(|it| it.request().is_some());
        is_due.then(|| if has_newer { self.with_command(outcome) } else { outcome })
    }
}
