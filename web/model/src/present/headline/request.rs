//! What became of a request or a command of etcdctl.

use super::{
    Outcome, Report, Situation, USUAL,
    effect::{FOLLOWED_MOMENTS, WriteStatus},
    explanation::{self, Explanation},
    failure::Failure,
    offline::Offline,
    queue::Queued,
    watcher::{self, Watcher, WatcherState},
};
use account::{
    decisions::command::{Record, ended_commands},
    request::obstacle::{self, Obstacle},
    steps::{Step, StepKind},
    survey::{is_removed, recent_acts},
};
use engine::{
    base::{MachineId, NOWHERE},
    etcd::{
        etcdctl::{Task, send_to::SendTo},
        server::{Request, RpcError},
    },
    sim::{Action, Client, ClientError, ClientId, MomentId, RequestId, timeline::Act},
};

/// What a sentence calls a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Asked {
    Write,
    Read,
    Watch,
    Other,
}

impl Asked {
    /// A program or a health check isn't named after its first request.
    fn of_action(action: &Action, request: &Request) -> Asked {
        if (is_program(action) || is_per_endpoint(action)) && !request.is_stream() {
            Asked::Other
        } else {
            Asked::new(request)
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other request is just a request")]
    fn new(request: &Request) -> Asked {
        match request {
            Request::Txn(txn) if txn.is_read_only() => Asked::Read,
            Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_) => Asked::Write,
            Request::Range(_) => Asked::Read,
            Request::Watch(_) => Asked::Watch,
            _ => Asked::Other,
        }
    }
}

pub(super) fn is_program(action: &Action) -> bool {
    matches!(action, Action::Call { call, .. } if call.task.is_some())
}

fn renews_once(action: &Action) -> bool {
    let task = if let Action::Call { call, .. } = action { call.task.as_ref() } else { None };
    matches!(task, Some(Task::KeepAlive { once: true, .. }))
}

fn is_per_endpoint(action: &Action) -> bool {
    matches!(action, Action::Call { call, .. } if matches!(call.how, SendTo::Each { .. }))
}

/// A request without an answer yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Waiting {
    pub asked: Asked,
    pub is_late: bool,
    /// It's a read that the leader confirms with a majority.
    pub is_confirmed: bool,
    /// A read and a write of the client are both waiting at one member.
    pub has_company: bool,
    pub obstacle: Option<Obstacle>,
    pub write: WriteStatus,
}

/// A command that keeps running, or that has ended without one answer to tell.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Program {
    pub client: ClientId,
    pub state: ProgramState,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProgramState {
    Running,
    Renewing,
    /// `lease keep-alive --once` has succeeded.
    Renewed,
    Loading,
    LoadEnded,
    LoadFailed,
    Finished,
    Exited,
    WatchRefused,
    /// The watch was refused for its negative revision.
    WatchNegative,
}

/// How a request has ended, as far as that can't change any more.
#[derive(Clone)]
pub(super) struct Ending {
    settled: MomentId,
    decided: MomentId,
    report: Report,
}

impl Situation<'_> {
    pub(super) fn request(&self, act: &Act) -> Option<Outcome> {
        let (client, id) = self.timeline.moment(act.moment)?.event.request()?;
        let state = self.world.client(client)?;
        let duplicates = self.duplicates(act);
        if state.is_running(id) || state.requests.contains_key(&id) {
            let report = self.under_way(act, state, id);
            let settled = if let Report::Queued(_) = report {
                self.last_answer(act)
            } else {
                (!matches!(report, Report::Waiting(_))).then_some(act.moment)
            };
            return Some(Outcome { settled, duplicates, ..Outcome::at_once(act.moment, report) });
        }

        let ending = self.cache.ending.get(act.moment, || self.ending(act, client));
        let Ending { mut settled, decided, mut report } = ending?;
        if let Report::Answered(Explanation::Put { revision, on_disk, .. }) = &mut report {
            if self.has_history_of(act) {
                *on_disk = explanation::on_disk(self, *revision);
            }
        } else if let Report::Failed(failure) = &mut report
            && failure.has_no_verdict()
        {
            let request = act.action.request()?;
            failure.obstacle = match failure.member {
                Some(member) if !failure.is_per_endpoint => {
                    obstacle::in_the_way(self.world, client, request, &[member])
                }
                Some(member) => obstacle::of_unsent(self.world, client, request, &[member]),
                None => obstacle::of_unsent(self.world, client, request, &self.endpoints(act)),
            };
            failure.write = self.write_status(act);
            // what's in the way now may only have come after the write was lost
            if failure.write.is_lost() && self.actions_since(act).any(|it| it.client().is_none()) {
                failure.obstacle = None;
            }
            if let Some(effect) = &failure.write.effect {
                settled = settled.max(effect.moment);
            }
        } else if let Report::Failed(failure) = &mut report
            && (duplicates.is_some() || !self.is_sound())
        {
            // In older releases, only the member that answers checks a transaction's reads. If one
            // of those fails, the other members still write. So may a second copy of the request.
            failure.write = self.write_status(act);
        }
        Some(Outcome {
            settled: Some(settled),
            decided,
            duplicates,
            ..Outcome::at_once(act.moment, report)
        })
    }

    /// Returns when a command that keeps running got its last answer. It may have waited for a leader.
    fn last_answer(&self, act: &Act) -> Option<MomentId> {
        let until = self.frame.moment.min(act.moment + FOLLOWED_MOMENTS);
        let exchanges = Record::read(self.timeline, act, until)?.exchanges;
        let ends = exchanges.iter().filter_map(|it| it.end.as_ref()).map(|(moment, _)| *moment);
        ends.max().or(Some(act.moment))
    }

    fn under_way(&self, act: &Act, client: &Client, id: RequestId) -> Report {
        let program = |state| Report::Program(Program { client: client.id, state });
        let Some(request) = act.action.request() else { return program(ProgramState::Loading) };
        if let Request::Watch(watch) = request
            && let Some(watcher) = watcher::of_client(self.world, client.id)
            && client.requests_of(id).all(|stream| stream.member == watcher.member)
        {
            return Report::Watcher(watcher.asked_for(self.lab, act.moment, watch));
        }

        let task =
            if let Action::Call { call, .. } = &act.action { call.task.as_ref() } else { None };
        let mut open = client.requests.get(&id).into_iter().chain(client.requests_of(id));
        let open = open.find(|it| !it.request.is_stream() || it.stream.got() == 0);
        let obstacle =
            open.and_then(|it| obstacle::of_open(self.world, client.id, it, &self.endpoints(act)));
        match task {
            Some(Task::KeepAlive { .. }) if open.is_none() => {
                return program(ProgramState::Renewing);
            }
            Some(Task::Lock { .. } | Task::Campaign { .. }) if open.is_none() => {
                let queued = Queued::new(self.world, client, id);
                return queued.map_or(program(ProgramState::Running), Report::Queued);
            }
            Some(Task::Watch { .. } | Task::KeepAlive { .. }) | None => {}
            Some(_) if obstacle.is_none() => return program(ProgramState::Running),
            Some(_) => {}
        }

        let asked = Asked::of_action(&act.action, request);
        let is_late = self.frame.now.since(act.at) > USUAL;
        let is_stuck = is_late || obstacle.is_some();
        let has_company = is_stuck
            && open.is_some_and(|open| {
                client.requests.values().any(|other| {
                    let both = [asked, Asked::new(&other.request)];
                    other.member == open.member
                        && both.contains(&Asked::Write)
                        && both.contains(&Asked::Read)
                })
            });
        let is_confirmed = explanation::is_confirmed(self, act);
        // on its usual way, a write is applied before its answer arrives, and that's no news
        let write = self.write_status(act);
        let write = if is_stuck || write.is_lost() { write } else { WriteStatus::default() };
        Report::Waiting(Waiting { asked, is_late, is_confirmed, has_company, obstacle, write })
    }

    /// Returns the members that an action's request may go to.
    fn endpoints(&self, act: &Act) -> Vec<MachineId> {
        let named = if let Action::Call { call, .. } = &act.action {
            &call.endpoints[..]
        } else if let Action::Request { endpoints, .. } = &act.action {
            &endpoints[..]
        } else if let Action::Relay { relayed, .. } = &act.action {
            std::slice::from_ref(&relayed.member)
        } else {
            &[]
        };
        if named.is_empty() {
            self.world.machine_ids().filter(|id| !is_removed(self.world, *id)).collect()
        } else {
            named.to_vec()
        }
    }

    fn ending(&self, act: &Act, client: ClientId) -> Option<Ending> {
        let record = Record::read(self.timeline, act, self.frame.moment)?;
        let (ended, decided) = (record.ended, record.decided());
        let (exchanges, code) = (&record.exchanges, record.code);
        let ending = |settled, report| Some(Ending { settled, decided, report });
        let program = |state| Report::Program(Program { client, state });

        let Some(request) = act.action.request() else {
            let has_failed = exchanges.iter().any(|it| matches!(it.end, Some((_, Some(_)))));
            let state = if has_failed { ProgramState::LoadFailed } else { ProgramState::LoadEnded };
            // a load is no reason to wait with what it has caused
            return ending(act.moment, program(state));
        };
        if let Some(watcher) = self.cancelled_watcher(act, client).filter(|_| request.is_stream()) {
            return ending(ended, Report::Watcher(watcher));
        }

        if let Request::Watch(_) = request
            && !self.was_interrupted(act, ended)
            // any other error has its own sentence
            && let Some((member, ClientError::Canceled)) = record.error()
            && let Some(is_negative) = record.refused_watch(member)
        {
            let state =
                if is_negative { ProgramState::WatchNegative } else { ProgramState::WatchRefused };
            return ending(ended, program(state));
        }
        if let Some(failure) = self.failure(&record, request, ended) {
            return ending(ended, Report::Failed(failure));
        }

        // a command may log in first, or ask more afterwards
        let answers = exchanges.iter().filter_map(|it| {
            Some((it.member, self.timeline.outcome(client, it.id)?.as_ref().ok()?))
        });
        let kind = request.name().trim_end_matches("Request");
        let answer = answers
            .max_by_key(|(_, response)| response.name().trim_end_matches("Response") == kind);
        // etcdctl also fails if it can't print the answer, but the write has happened
        let is_done = code.is_none_or(|code| code == 0) || Asked::new(request) == Asked::Write;
        let report = match answer {
            Some((member, response))
                if !is_program(&act.action) && is_done
                    || request.is_stream() && !matches!(request, Request::Watch(_)) =>
            {
                Report::Answered(explanation::new(self, &record, member, response))
            }
            _ if code == Some(0) && renews_once(&act.action) => program(ProgramState::Renewed),
            _ if code == Some(0) => {
                Offline::of(&act.action).map_or(program(ProgramState::Finished), Report::Offline)
            }
            _ => program(ProgramState::Exited),
        };
        ending(ended, report)
    }

    fn failure(&self, record: &Record, request: &Request, ended: MomentId) -> Option<Failure> {
        let (act, (sent_to, error)) = (record.act, record.error()?);
        // a program that ends by itself cancels its streams
        if *error == ClientError::Canceled
            && is_program(&act.action)
            && !self.was_interrupted(act, ended)
        {
            return None;
        }

        let is_per_endpoint = is_per_endpoint(&act.action);
        let mut member = (sent_to != NOWHERE).then_some(sent_to);
        if is_per_endpoint && member.is_none() {
            let is_unasked = |id: &MachineId| {
                self.world.machine(*id).is_some()
                    && record.exchanges.iter().all(|it| it.member != *id)
            };
            member = self.endpoints(act).into_iter().find(is_unasked);
        }

        // the quota only complains after the request was carried out
        let is_over_quota = *error == ClientError::Rpc(RpcError::NoSpace);
        let grounds =
            if let ClientError::Rpc(error) = error { record.grounds(sent_to, error) } else { None };
        Some(Failure {
            asked: Asked::of_action(&act.action, request),
            member,
            error: error.clone(),
            grounds,
            is_too_soon: self.is_too_soon(sent_to, grounds),
            obstacle: None,
            write: if is_over_quota { self.write_status(act) } else { WriteStatus::default() },
            is_per_endpoint,
            was_repeated: request.is_repeatable()
                && record.exchanges.iter().any(|it| it.attempts > 1),
        })
    }

    /// Returns true if the visitor cancelled something of a command's client while it ran.
    fn was_interrupted(&self, act: &Act, ended: MomentId) -> bool {
        recent_acts(self.timeline).any(|later| {
            matches!(later.action, Action::Cancel { .. })
                && later.action.client() == act.action.client()
                && (act.moment..=ended).contains(&later.moment)
        })
    }

    /// Returns the actions after `act` that have sent this kind of request.
    pub(super) fn asked_since(&self, act: &Act, asked: Asked) -> impl Iterator<Item = &Action> {
        self.actions_since(act).filter(move |it| it.request().map(Asked::new) == Some(asked))
    }

    /// Returns the recent action whose command has ended at a moment.
    pub(super) fn ended_at(&self, moment: MomentId) -> Option<&Act> {
        ended_commands(self.timeline.moment(moment)?).find_map(|(id, _)| self.act_of(id))
    }

    fn cancelled_watcher(&self, act: &Act, own: ClientId) -> Option<Watcher> {
        let mut later = self.steps.iter().rev().take_while(|step| step.moment > act.moment);
        later.find_map(|step| {
            let Step {
                member, kind: StepKind::WatcherCancelled { client, compact_revision }, ..
            } = *step
            else {
                return None;
            };
            // the client may have other watches
            let is_other = self.ended_at(step.moment).is_some_and(|it| it.moment != act.moment);
            (client == own && !is_other).then_some(Watcher {
                client,
                member,
                state: WatcherState::Cancelled { compact_revision, is_earlier: false },
            })
        })
    }
}
