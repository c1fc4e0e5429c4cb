//! The space-time diagram as values: a lane for each member and client, with everything that
//! happens in one window of time. Only the moments of that window are read. What came before it is
//! taken from [`Spans`], so a recording of a million moments costs no more than one of a thousand.

use crate::{present::cluster::message::Class, state::ui::window::Window};
use engine::{
    base::{Term, Time},
    etcd::{
        raft::{self, trace::Log},
        server::{self, trace::Apply},
    },
    lab::{
        insight::{
            faults::Fault,
            path::Path,
            spans::{FLIGHT, MemberState, SentRequest, Spans},
        },
        script::{Command, TERMINAL, syntax::print},
    },
    sim::{
        Action, ClientId, Event, Loss, Moment, MomentId, Packet, PacketId, PacketKind, Peer, What,
        timeline::Timeline, trace::Network,
    },
};
use std::collections::BTreeSet;

/// Everything that happens in one window of time.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct LanesView {
    pub window: Window,
    pub moment: MomentId,
    /// The playhead.
    pub now: Time,
    /// The end of the recording.
    pub end: Time,
    /// Clients first, then members by id.
    pub lanes: Vec<Lane>,
    /// Sorted by the time they were sent.
    pub lines: Vec<Line>,
    pub faults: Vec<FaultSpan>,
    /// Only one in this many messages is shown; 1 means all of them.
    pub one_of: u32,
    /// Whether heartbeats and their answers are shown.
    pub heartbeats: bool,
    /// The messages of the request that the visitor follows. All others are drawn faintly.
    pub followed: Vec<PacketId>,
}

/// The lane of one member or client.
#[derive(Clone, PartialEq, Debug)]
pub struct Lane {
    pub peer: Peer,
    pub bands: Vec<Band>,
    pub requests: Vec<RequestSpan>,
    pub ticks: Vec<Tick>,
}

/// A span of one state in one term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Band {
    pub from: Time,
    pub to: Time,
    pub state: MemberState,
    pub term: Term,
}

/// A member advanced its commit index, or applied an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tick {
    pub at: Time,
    pub applied: bool,
}

/// One message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Line {
    pub packet: PacketId,
    pub from: Peer,
    pub to: Peer,
    pub kind: PacketKind,
    /// The moment at which the message was sent, and its time.
    pub cause: MomentId,
    pub sent: Time,
    pub end: End,
    /// The sender's term.
    pub term: Option<Term>,
}

/// What became of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    Arrived {
        moment: MomentId,
        at: Time,
    },
    Lost {
        moment: MomentId,
        at: Time,
        why: Loss,
    },
    Flying {
        due: Time,
    },
    /// The message is held back until its link is released.
    Held,
}

/// A client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestSpan {
    pub asked: SentRequest,
    /// The request as the visitor would type it, even if another client sent it.
    pub line: String,
}

/// A fault of the network or of a clock.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultSpan {
    pub fault: Fault,
    /// The command that caused the fault.
    pub line: String,
}

/// The window to show, and whether to include heartbeats.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Asks {
    pub window: Window,
    pub heartbeats: bool,
}

impl LanesView {
    /// Builds the view of one window of a timeline. `spans` must have seen the whole timeline.
    pub fn new(timeline: &Timeline, spans: &Spans, asks: Asks) -> LanesView {
        let window = asks.window;
        let end = timeline.moments().last().map_or(Time(0), |moment| moment.at);
        let end = end.max(timeline.now());
        let mut found = Collector { timeline, spans, asks, lines: Vec::new(), ticks: Vec::new() };
        let stride = found.read();
        found.flying(end);
        let (lines, thinned) = found.thin();
        let ticks = found.ticks;
        // the terminal is there from the start
        let clients: BTreeSet<ClientId> = spans.clients().chain([TERMINAL]).collect();
        let clients = clients.into_iter().map(Peer::Client);
        let members = spans.members().keys().map(|id| Peer::Member(*id));
        let lane = |peer| Lane {
            peer,
            bands: bands(spans, peer, window, end),
            requests: requests(timeline, spans, peer, window),
            ticks: ticks.iter().filter(|(of, _)| *of == peer).map(|(_, tick)| *tick).collect(),
        };
        let faults = spans.faults().found().iter();
        let is_in_window =
            |fault: &&Fault| fault.from <= window.to && fault.to.is_none_or(|to| to >= window.from);
        LanesView {
            window,
            moment: timeline.cursor(),
            now: timeline.now(),
            end,
            lanes: clients.chain(members).map(lane).collect(),
            lines,
            faults: faults.filter(is_in_window).map(FaultSpan::new).collect(),
            one_of: stride * thinned,
            heartbeats: asks.heartbeats,
            followed: Vec::new(),
        }
    }

    /// Marks the messages of a path. Not each of them is a step: a heartbeat belongs to a read because its answer does.
    pub fn follow(&mut self, timeline: &Timeline, path: &Path) {
        let flying = path.packets(timeline);
        let mut moments: Vec<MomentId> = path.steps.iter().map(|step| step.moment).collect();
        for line in self.lines.iter().rev().filter(|line| line.sent >= path.from) {
            if flying.contains(&line.packet) || line.ended().is_some_and(|it| moments.contains(&it))
            {
                self.followed.push(line.packet);
                moments.push(line.cause);
            }
        }
    }

    /// For each followed message that a member sends: its lane, when the path last arrived there, and when it leaves.
    pub fn stays(&self) -> Vec<(usize, Time, Time)> {
        let followed = || self.lines.iter().filter(|line| self.followed.contains(&line.packet));
        let stay = |line: &Line| {
            let arrivals = followed().filter_map(|it| match it.end {
                End::Arrived { at, .. } => (it.to == line.from && at <= line.sent).then_some(at),
                End::Lost { .. } | End::Flying { .. } | End::Held => None,
            });
            Some((self.lane(line.from)?, arrivals.max()?, line.sent))
        };
        followed().filter(|line| matches!(line.from, Peer::Member(_))).filter_map(stay).collect()
    }

    /// True if the visitor's own requests can be seen.
    pub fn has_requests(&self) -> bool {
        let own = self.lanes.iter().filter(|lane| lane.peer == Peer::Client(TERMINAL));
        own.flat_map(|lane| &lane.requests).next().is_some()
    }

    /// Returns the message with this packet ID.
    pub fn line(&self, packet: PacketId) -> Option<&Line> {
        self.lines.iter().find(|line| line.packet == packet)
    }

    /// Returns the position of a member's or client's lane.
    pub fn lane(&self, peer: Peer) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.peer == peer)
    }

    /// Returns the message that was sent `by` places after the given one (before it, if `by` is
    /// negative). Without a message, returns the last one that was sent up to the playhead.
    pub fn beside(&self, packet: Option<PacketId>, by: isize) -> Option<&Line> {
        let here = packet.and_then(|id| self.lines.iter().position(|line| line.packet == id));
        let at = match here {
            Some(at) => at.saturating_add_signed(by).min(self.lines.len().saturating_sub(1)),
            None => self.lines.partition_point(|line| line.sent <= self.now).saturating_sub(1),
        };
        self.lines.get(at)
    }

    /// Returns the message nearest in time whose sender is on the next lane, down or up, that has sent any.
    pub fn across(&self, packet: PacketId, down: bool) -> Option<&Line> {
        let here = self.line(packet)?;
        let lane = self.lane(here.from)?;
        let further = |line: &&Line| {
            self.lane(line.from).is_some_and(|at| if down { at > lane } else { at < lane })
        };
        self.lines.iter().filter(further).min_by_key(|line| {
            let aside = self.lane(line.from).unwrap_or_default().abs_diff(lane);
            (aside, line.sent.us().abs_diff(here.sent.us()))
        })
    }
}

impl FaultSpan {
    fn new(fault: &Fault) -> FaultSpan {
        let mut command = Command::from(&fault.action);
        if let Command::Link { both, .. } = &mut command {
            *both = fault.both;
        }
        FaultSpan { fault: fault.clone(), line: command.to_string() }
    }
}

impl Line {
    pub fn class(&self) -> Class {
        Class::for_kind(self.kind)
    }

    /// Returns the moment at which the message arrived or was lost.
    pub fn ended(&self) -> Option<MomentId> {
        match self.end {
            End::Arrived { moment, .. } | End::Lost { moment, .. } => Some(moment),
            End::Flying { .. } | End::Held => None,
        }
    }
}

/// Collects messages and ticks while the window is read.
struct Collector<'a> {
    timeline: &'a Timeline,
    spans: &'a Spans,
    asks: Asks,
    lines: Vec<Line>,
    ticks: Vec<(Peer, Tick)>,
}

impl Collector<'_> {
    /// Reads the moments of the window, or only every n-th of them if there are too many. Returns n.
    fn read(&mut self) -> u32 {
        let (moments, window) = (self.timeline.moments(), self.asks.window);
        let late = window.to + FLIGHT;
        let first = moments.partition_point(|moment| moment.at < window.from);
        let last = moments.partition_point(|moment| moment.at <= late);
        let stride = (last - first).div_ceil(READ_MAX).next_power_of_two().max(1);
        for id in (first.next_multiple_of(stride)..last).step_by(stride) {
            self.look_at(id as MomentId, &moments[id]);
        }
        // messages that were sent by the end of the window and arrived much later
        let slow = self.spans.slow();
        let begin = slow.partition_point(|slow| slow.at <= late);
        for slow in slow[begin..].iter().take(READ_MAX).filter(|slow| slow.sent <= window.to) {
            if let Some(moment) = moments.get(slow.moment as usize) {
                self.look_at(slow.moment, moment);
            }
        }
        stride as u32
    }

    fn look_at(&mut self, id: MomentId, moment: &Moment) {
        let at = moment.at;
        if let Some(line) = self.line(id, moment) {
            self.push(line);
        }
        if at > self.asks.window.to {
            return;
        }
        for trace in &moment.traces {
            let What::Server(what) = &trace.what else { continue };
            let applied = matches!(what, server::Trace::Apply(Apply::Applied { .. }));
            let committed = matches!(
                what,
                server::Trace::Raft(raft::Trace::Log(
                    Log::CommitAdvanced { .. } | Log::CommitLearned { .. }
                ))
            );
            if applied || committed {
                self.ticks.push((Peer::Member(trace.member), Tick { at, applied }));
            }
        }
    }

    fn line(&self, id: MomentId, moment: &Moment) -> Option<Line> {
        let at = moment.at;
        let line = |packet, from, to, kind, cause, end| {
            let sent = self.timeline.moment(cause)?.at;
            Some(Line { packet, from, to, kind, cause, sent, end, term: self.term(from, cause) })
        };
        let lost = |why| End::Lost { moment: id, at, why };
        if let Event::Deliver { packet, from, to, kind } = moment.event {
            return line(packet, from, to, kind, moment.cause, End::Arrived { moment: id, at });
        }
        if let Event::Lost { packet, from, to, kind, why } = moment.event {
            return line(packet, from, to, kind, moment.cause, lost(why));
        }
        let Event::Act { .. } = moment.event else { return None };
        moment.traces.iter().find_map(|trace| {
            let What::Network(dropped) = &trace.what else { return None };
            let Network::PacketDropped { packet, from, to, kind, sent } = *dropped else {
                return None;
            };
            line(packet, from, to, kind, sent, lost(Loss::Dropped))
        })
    }

    fn term(&self, from: Peer, cause: MomentId) -> Option<Term> {
        match from {
            Peer::Member(id) => {
                self.spans.member_at(id, cause).map(|then| then.term).filter(|term| *term > 0)
            }
            Peer::Client(_) => None,
        }
    }

    fn push(&mut self, line: Line) {
        let beat = matches!(line.class(), Class::Heartbeat | Class::HeartbeatAnswer);
        if line.sent <= self.asks.window.to && (self.asks.heartbeats || !beat) {
            self.lines.push(line);
        }
    }

    /// Adds the messages in flight at the playhead whose arrival isn't recorded.
    fn flying(&mut self, end: Time) {
        let world = self.timeline.world();
        let past = self.timeline.in_the_past();
        let drawn: BTreeSet<PacketId> = self.lines.iter().map(|line| line.packet).collect();
        let flying = world.packets().map(|packet| (packet, false));
        let held = world.held().iter().map(|packet| (packet, true));
        let all = flying.chain(held).filter(|(packet, held)| {
            let recorded = past && !held && packet.due <= end;
            !recorded && !drawn.contains(&packet.id)
        });
        let lines: Vec<Line> = all.map(|(packet, held)| self.in_flight(packet, held)).collect();
        lines.into_iter().for_each(|line| self.push(line));
    }

    fn in_flight(&self, packet: &Packet, held: bool) -> Line {
        let Packet { id, from, to, sent, due, cause, .. } = *packet;
        Line {
            packet: id,
            from,
            to,
            kind: packet.kind(),
            cause,
            sent,
            end: if held { End::Held } else { End::Flying { due } },
            term: self.term(from, cause),
        }
    }

    /// Returns the lines sorted by send time. If there are too many, only one in n is kept; n is returned too.
    fn thin(&mut self) -> (Vec<Line>, u32) {
        let mut lines = std::mem::take(&mut self.lines);
        let keep = lines.len().div_ceil(LINES_MAX).next_power_of_two().max(1) as u32;
        if keep > 1 {
            lines.retain(|line| line.packet.is_multiple_of(u64::from(keep)));
        }
        lines.sort_by_key(|line| (line.sent, line.packet));
        (lines, keep)
    }
}

fn bands(spans: &Spans, peer: Peer, window: Window, end: Time) -> Vec<Band> {
    let Peer::Member(id) = peer else { return Vec::new() };
    let Some(changes) = spans.members().get(&id) else { return Vec::new() };
    let first = changes.partition_point(|change| change.at <= window.from).saturating_sub(1);
    let shown = changes[first..].iter().take_while(|change| change.at <= window.to);
    // a band too narrow to be drawn takes over the state that comes next
    let least = window.span().us() / BANDS_MAX;
    let mut bands: Vec<Band> = Vec::new();
    for change in shown {
        if let Some(before) = bands.last_mut() {
            if change.at.since(before.from).us() < least && before.from > window.from {
                (before.state, before.term) = (change.state, change.term);
                continue;
            }
            before.to = change.at;
        }
        bands.push(Band { from: change.at, to: end, state: change.state, term: change.term });
    }
    bands
}

fn requests(timeline: &Timeline, spans: &Spans, peer: Peer, window: Window) -> Vec<RequestSpan> {
    let Peer::Client(client) = peer else { return Vec::new() };
    let all = spans.requests();
    let last = all.partition_point(|request| request.from <= window.to);
    // look only at the latest requests, because earlier ones are long over
    let near = all[..last].iter().rev().take(REQUESTS_MAX).filter(|request| {
        request.client == client && request.end.is_none_or(|end| end.at >= window.from)
    });
    let span = |sent: &SentRequest| RequestSpan { asked: *sent, line: line_of(timeline, sent) };
    let mut found: Vec<RequestSpan> = near.map(span).collect();
    found.reverse();
    found
}

/// The command of a request, without its client.
fn line_of(timeline: &Timeline, sent: &SentRequest) -> String {
    match timeline.acts().get(sent.act as usize).map(|act| &act.action) {
        Some(Action::Call { call, .. }) if call.relayed().is_none() => print::call(call),
        other => other.and_then(Action::request).map(print::request).unwrap_or_default(),
    }
}

/// The most moments that are read for one picture.
const READ_MAX: usize = 16_000;
/// The most messages that are drawn in one picture.
pub const LINES_MAX: usize = 1200;
/// The most bands that are drawn on one lane.
const BANDS_MAX: u64 = 1000;
/// The most requests that are looked at for one lane.
const REQUESTS_MAX: usize = 500;
