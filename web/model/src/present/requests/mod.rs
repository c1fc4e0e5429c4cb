//! The requests of real programs, as a list. It only depends on the timeline, so it's the same after a reload and in a saved run.
//!
//! The moments say when each request began and ended, and with which error. They don't have the answers, and a client only keeps its
//! last few. So `replay` repeats the moments in which answers arrived: for the rows that are shown, and for streams.

mod fold;
mod replay;
mod row;
mod stream;

pub use fold::{Fold, PAGE_ROWS, Page};
pub use row::{Outcome, Row, TEXT_MAX};

use account::decisions::command::ended_requests;
use engine::{
    base::{MachineId, Time},
    etcd::server::{Relayed, Request},
    sim::{
        Action, ClientError, ClientId, Event, Moment, MomentId, PacketKind, Peer, RequestId,
        timeline::Timeline,
    },
};
use replay::Replay;
use std::{
    collections::{BTreeMap, VecDeque},
    rc::Rc,
};
use stream::{Stream, Watch};

/// What was read from one recording so far.
#[derive(Default)]
pub struct Requests {
    programs: BTreeMap<ClientId, Program>,
    /// How many moments were read, and the last of them.
    read: usize,
    last: Option<Moment>,
    /// The moments in which a message of a stream arrived that isn't read yet.
    pushes: VecDeque<(MomentId, ClientId)>,
    stream_replay: Replay,
    answer_replay: Replay,
}

/// The rows and folds of all programs, oldest first.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct List {
    pub items: Vec<Item>,
    /// False if some outcomes were left for the next call, so that this frame stays short.
    pub is_complete: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Item {
    Row(Row),
    Fold(Fold),
}

#[derive(Default)]
struct Program {
    /// Oldest first. The other fields have indexes into this list.
    calls: Vec<Call>,
    /// The first call after each pause.
    bursts: Vec<usize>,
    /// The calls that end with a request: one, or all of a stream.
    open: BTreeMap<RequestId, Vec<usize>>,
    streams: BTreeMap<RequestId, Stream>,
}

/// A request, or a further message on a stream.
struct Call {
    began: MomentId,
    member: MachineId,
    id: RequestId,
    is_stream: bool,
    /// The command that it stands for, once it was shown.
    command: Option<Rc<str>>,
    /// The first response, once it was read.
    answer: Option<(MomentId, Outcome)>,
    end: Option<(MomentId, Option<ClientError>)>,
    watch: Option<Box<Watch>>,
}

impl Requests {
    /// Returns how many requests are recorded.
    pub fn count(&mut self, timeline: &Timeline) -> usize {
        self.update(timeline);
        self.programs.values().map(|program| program.calls.len()).sum()
    }

    /// Returns all recorded requests with their outcomes at the playhead. The fold that has `page` is unfolded there.
    pub fn list(&mut self, timeline: &Timeline, page: Option<Page>) -> List {
        self.update(timeline);
        self.stream_replay.begin_frame();
        self.answer_replay.begin_frame();
        self.read_streams(timeline);
        let parts = fold::parts(&self.programs).into_iter();
        let items = parts.filter_map(|part| self.item(timeline, part, page)).collect();
        List { items, is_complete: self.pushes.is_empty() && !self.answer_replay.has_refused }
    }

    fn update(&mut self, timeline: &Timeline) {
        let moments = timeline.moments();
        if self.read > 0 && moments.get(self.read - 1) != self.last.as_ref() {
            *self = Requests::default();
        }
        for (id, moment) in moments.iter().enumerate().skip(self.read) {
            self.begin(timeline, id as MomentId);
            if !self.programs.is_empty() {
                self.observe(id as MomentId, moment);
            }
        }
        self.read = moments.len();
        self.last = moments.last().cloned();
    }

    /// Adds the call that begins in this moment, if there is one.
    fn begin(&mut self, timeline: &Timeline, began: MomentId) -> Option<()> {
        let (client, id) = timeline.moment(began)?.event.request()?;
        let (request, relayed) = message(timeline, began)?;
        // an empty message only says that the program has stopped or resumed reading
        if relayed.stream.is_some() && matches!(request, Request::Watch(it) if it.says.is_empty()) {
            return None;
        }
        let program = self.programs.entry(client).or_default();
        let index = program.calls.len();
        if program.calls.last().is_none_or(|last| between(timeline, last.began, began) >= PAUSE) {
            program.bursts.push(index);
        }
        program.open.entry(id).or_default().push(index);
        if request.is_stream() {
            program.streams.entry(id).or_default().expect_answer(index, request);
        }
        program.calls.push(Call {
            began,
            member: relayed.member,
            id,
            is_stream: request.is_stream(),
            command: None,
            answer: None,
            end: None,
            watch: None,
        });
        Some(())
    }

    fn observe(&mut self, id: MomentId, moment: &Moment) {
        if let Event::Deliver { to: Peer::Client(client), kind: PacketKind::Push, .. } =
            moment.event
            && self.programs.contains_key(&client)
        {
            self.pushes.push_back((id, client));
        }
        for ((client, request), error) in ended_requests(moment) {
            if let Some(program) = self.programs.get_mut(&client) {
                for index in program.open.remove(&request).unwrap_or_default() {
                    program.calls[index].end = Some((id, error.cloned()));
                }
            }
        }
    }
}

/// Returns what a real program has sent in this moment.
fn message(timeline: &Timeline, moment: MomentId) -> Option<(&Request, &Relayed)> {
    let action = &replay::act_at(timeline, moment)?.action;
    if let Action::Relay { request, relayed, .. } = action {
        Some((request, relayed))
    } else {
        None
    }
}

fn between(timeline: &Timeline, first: MomentId, last: MomentId) -> Time {
    let moments = timeline.moments();
    moments[last as usize].at.since(moments[first as usize].at)
}

/// A pause this long ends a burst. The next program may have the same client number, and isn't part of an earlier flood.
const PAUSE: Time = Time::from_ms(500);
