//! Finds the call that each message of a stream belongs to. Many watches or renewals can share one stream.

use super::{Call, Outcome, Requests};
use engine::{
    etcd::server::{Request, Response, RpcError, WatchResponse, WatchSay},
    sim::{MomentId, World, timeline::Timeline},
};
use std::collections::{BTreeMap, VecDeque};

#[derive(Default)]
pub(super) struct Stream {
    /// How many messages were read.
    got: u64,
    /// The calls without an answer, oldest first.
    waiting: BTreeMap<Expected, VecDeque<usize>>,
    /// The call that has created each watcher.
    watchers: BTreeMap<i64, usize>,
}

/// The kind of response that answers a call.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Expected {
    Created,
    Canceled(i64),
    Progress,
    Next,
}

/// What a watcher has received.
#[derive(Default)]
pub(super) struct Watch {
    /// When events arrived, and how many there were by then.
    pub events: Vec<(MomentId, usize)>,
    /// When the member cancelled it, and why. There's no reason if the program asked for that.
    pub canceled: Option<(MomentId, Option<String>)>,
}

impl Requests {
    pub(super) fn read_streams(&mut self, timeline: &Timeline) {
        while let Some(&(moment, client)) = self.pushes.front()
            && let Some(program) = self.programs.get_mut(&client)
            && let Some(world) = self.stream_replay.world_at(timeline, moment)
        {
            self.pushes.pop_front();
            for open in world.client(client).into_iter().flat_map(|it| it.requests.values()) {
                let Some(stream) = program.streams.get_mut(&open.id) else { continue };
                if std::mem::replace(&mut stream.got, open.stream.got()) == open.stream.got() {
                    continue;
                }
                for response in open.stream.arrived() {
                    stream.receive(&mut program.calls, world, moment, response);
                }
            }
        }
    }
}

impl Stream {
    pub fn expect_answer(&mut self, call: usize, request: &Request) {
        let say = if let Request::Watch(watch) = request { watch.says.first() } else { None };
        let expected = match say {
            Some(WatchSay::Create(_)) => Expected::Created,
            Some(WatchSay::Cancel { watch_id }) => Expected::Canceled(*watch_id),
            Some(WatchSay::Progress) => Expected::Progress,
            None => Expected::Next,
        };
        self.waiting.entry(expected).or_default().push_back(call);
    }

    fn receive(
        &mut self,
        calls: &mut [Call],
        world: &World,
        moment: MomentId,
        response: &Response,
    ) {
        let answered = self.take_answered(calls, moment, response);
        if let Some(call) = answered {
            calls[call].answer = Some((moment, Outcome::of_response(world, response)));
        }
        let Response::Watch(response) = response else { return };
        if let Some(call) = answered.filter(|_| response.created) {
            self.watchers.insert(response.watch_id, call);
        }
        let Some(&call) = self.watchers.get(&response.watch_id) else { return };
        let watch = calls[call].watch.get_or_insert_default();
        if !response.events.is_empty() {
            let before = watch.events.last().map_or(0, |(_, count)| *count);
            watch.events.push((moment, before + response.events.len()));
        }
        if response.canceled {
            watch.canceled = Some((moment, cancel_reason(response)));
            self.watchers.remove(&response.watch_id);
        }
    }

    fn take_answered(
        &mut self,
        calls: &[Call],
        moment: MomentId,
        response: &Response,
    ) -> Option<usize> {
        let expected =
            if let Response::Watch(watch) = response { answers(watch)? } else { Expected::Next };
        let waiting = self.waiting.get_mut(&expected)?;
        let newest = waiting.partition_point(|call| calls[*call].began < moment).checked_sub(1)?;
        // etcd ignores a request for progress while a watcher is behind, so older ones may never get an answer
        waiting.remove(if expected == Expected::Progress { newest } else { 0 })
    }
}

fn answers(response: &WatchResponse) -> Option<Expected> {
    if response.created {
        Some(Expected::Created)
    } else if response.canceled {
        (response.compact_revision == 0).then_some(Expected::Canceled(response.watch_id))
    } else {
        (response.watch_id == ALL_WATCHERS).then_some(Expected::Progress)
    }
}

/// Returns the error that clientv3 makes of a response: `WatchResponse.Err`.
fn cancel_reason(response: &WatchResponse) -> Option<String> {
    if response.compact_revision > 0 {
        return Some(RpcError::Compacted.to_string());
    }
    Some(response.cancel_reason.clone()).filter(|reason| !reason.is_empty())
}

const ALL_WATCHERS: i64 = -1;
