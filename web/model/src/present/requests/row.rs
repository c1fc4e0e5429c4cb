//! One request, with its outcome at the playhead.

use super::{Call, Requests, between, message};
use account::answer::{Answer, Success};
use engine::{
    base::{MachineId, Time},
    etcd::{
        etcdctl,
        server::{RangeRequest, Request, Response, WatchSay},
    },
    lab::{
        insight::{kubernetes, path::begun_at},
        script::syntax::print,
    },
    sim::{ClientError, ClientId, MomentId, World, timeline::Timeline},
};
use figures::read::entry::content as entry;
use std::{fmt::Display, rc::Rc};

#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub began: MomentId,
    pub client: ClientId,
    pub command: Rc<str>,
    pub member: MachineId,
    pub outcome: Outcome,
    /// The time until its first answer, or until it ended without one.
    pub took: Option<Time>,
    /// The moment to follow. For a watch, that's when its newest events were sent.
    pub path: MomentId,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Outcome {
    /// It's sent after the playhead.
    Later,
    Waiting,
    /// See [`super::List::is_complete`].
    Unread,
    Canceled,
    Failed(String),
    /// It has succeeded, and there's no short way to say more.
    Done,
    Events {
        count: usize,
        is_over: bool,
    },
    Answered(Answer),
}

impl Outcome {
    pub(super) fn of_response(world: &World, response: &Response) -> Outcome {
        match Answer::of_response(world, None, response) {
            Answer::Ok(Success::Other(_) | Success::Events { .. }) => Outcome::Done,
            answer @ (Answer::Ok(_)
            | Answer::Failure { .. }
            | Answer::Found { .. }
            | Answer::Failed { .. }) => Outcome::Answered(answer),
        }
    }
}

impl Requests {
    pub(super) fn row(
        &mut self,
        timeline: &Timeline,
        client: ClientId,
        index: usize,
    ) -> Option<Row> {
        let cursor = timeline.cursor();
        let call = self.programs.get_mut(&client)?.calls.get_mut(index)?;
        if call.command.is_none() {
            call.command =
                Some(entry::short(&command(message(timeline, call.began)?.0), TEXT_MAX).into());
        }
        if let Some((ended, None)) = call.end
            && ended <= cursor
            && call.answer.is_none()
        {
            let read = |world: &World| {
                let response = world.client(client)?.outcome(call.id)?.as_ref().ok()?;
                Some((ended, Outcome::of_response(world, response)))
            };
            call.answer = read(timeline.world()).or_else(|| {
                read(self.answer_replay.world_at(timeline, ended)?).or(Some((ended, Outcome::Done)))
            });
        }
        let unread_from = self.pushes.front().map_or(MomentId::MAX, |(moment, _)| *moment);
        let is_unread =
            call.is_stream && call.answer.is_none() && unread_from.max(call.began) <= cursor;
        let answered = call.answer.as_ref().map(|it| it.0).or(call.end.as_ref().map(|it| it.0));
        let answered = answered.filter(|moment| *moment <= cursor && !is_unread);
        let sent =
            call.events(cursor).and_then(|(arrived, _)| Some(timeline.moment(arrived)?.cause));
        Some(Row {
            began: call.began,
            client,
            command: call.command.clone()?,
            member: call.member,
            outcome: if is_unread { Outcome::Unread } else { call.outcome(cursor) },
            took: answered.map(|moment| between(timeline, call.began, moment)),
            path: sent.filter(|sent| begun_at(timeline, *sent).is_some()).unwrap_or(call.began),
        })
    }
}

impl Call {
    fn outcome(&self, cursor: MomentId) -> Outcome {
        if self.began > cursor {
            return Outcome::Later;
        }
        if let Some(error) = self.error(cursor) {
            return Outcome::Failed(error.to_string());
        }
        let end = by(&self.end, cursor);
        match (by(&self.answer, cursor), &self.watch, end) {
            (Some(_), Some(watch), _) => Outcome::Events {
                count: self.events(cursor).map_or(0, |(_, count)| count),
                is_over: end.is_some() || by(&watch.canceled, cursor).is_some(),
            },
            (Some(answer), None, _) => answer.clone(),
            (None, _, Some(Some(_))) => Outcome::Canceled,
            (None, _, Some(None)) => Outcome::Unread,
            (None, _, None) => Outcome::Waiting,
        }
    }

    /// Returns why it has failed. A stream that breaks only takes its running watches and its unanswered calls with it.
    pub(super) fn error(&self, cursor: MomentId) -> Option<&dyn Display> {
        if let Some(reason) = self.watch.as_ref().and_then(|watch| by(&watch.canceled, cursor)) {
            return Some(reason.as_ref()?);
        }
        let error = by(&self.end, cursor)?.as_ref()?;
        let was_open = self.answer.is_none() || self.watch.is_some();
        (was_open && *error != ClientError::Canceled).then_some(error)
    }

    /// Returns when a watch last got events, and how many it has got in all.
    fn events(&self, cursor: MomentId) -> Option<(MomentId, usize)> {
        let events = &self.watch.as_ref()?.events;
        events[..events.partition_point(|(moment, _)| *moment <= cursor)].last().copied()
    }
}

/// Returns a value if its moment has come.
fn by<T>(dated: &Option<(MomentId, T)>, cursor: MomentId) -> Option<&T> {
    dated.as_ref().filter(|(moment, _)| *moment <= cursor).map(|(_, value)| value)
}

/// Returns a request as one line, in etcdctl's words where it has them.
fn command(request: &Request) -> String {
    if let Request::Watch(watch) = request
        && let Some(say) = watch.says.first()
    {
        return watch_command(say);
    }
    let line = print::request(request);
    if let Request::LeaseKeepAlive(renewal) = request {
        return format!("{line} {:x}", renewal.id);
    }
    if let Request::Txn(_) = request {
        let input = etcdctl::Call::new(kubernetes::readable(request)).input();
        return txn_command(&String::from_utf8_lossy(&input));
    }
    line
}

/// Joins the three paragraphs that `etcdctl txn` reads.
fn txn_command(input: &str) -> String {
    let lines: Vec<&str> = input.lines().collect();
    let paragraphs = lines.split(|line| line.is_empty()).zip(["if", "then", "else"]);
    let filled = paragraphs.filter(|(lines, _)| !lines.is_empty());
    filled.fold("txn".into(), |text, (lines, word)| format!("{text} {word} {}", lines.join("; ")))
}

fn watch_command(say: &WatchSay) -> String {
    match say {
        WatchSay::Cancel { watch_id } => format!("cancel watch {watch_id}"),
        WatchSay::Progress => "progress".into(),
        WatchSay::Create(create) => {
            // a watch names its keys and its revision as a get does
            let get = RangeRequest {
                key: create.key.clone(),
                range_end: create.range_end.clone(),
                revision: create.start_revision,
                ..RangeRequest::default()
            };
            print::request(&Request::Range(get)).replacen("get", "watch", 1)
        }
    }
}

/// The most characters of a command or a value.
pub const TEXT_MAX: usize = 300;
