//! The recorded messages of a stretch of time, and what each of them has said.

#![expect(clippy::wildcard_enum_match_arm, reason = "it picks messages out of all events")]

use super::Recording;
use crate::{read::intent::Phrase, scene::TimeScale};
use account::cluster::message::Class;
use engine::{
    base::{Index, Term, Time},
    etcd::{
        raft::{self, MessageType},
        server::{
            self, Request,
            trace::{Propose, Read},
        },
    },
    lab::insight::spans::FLIGHT,
    sim::{
        Body, Event, Loss, Moment, MomentId, Packet, PacketId, PacketKind, Peer, What, World,
        timeline::Timeline, trace::Network,
    },
};
use std::{collections::BTreeMap, ops::RangeInclusive};

/// The most moments that are read for one picture.
pub(super) const MAX_MOMENTS: usize = 16_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Message {
    pub packet: PacketId,
    pub from: Peer,
    pub to: Peer,
    pub kind: PacketKind,
    /// The moment at which it was sent, and its time.
    pub cause: MomentId,
    pub sent: Time,
    pub end: End,
    pub emphasis: Emphasis,
    /// The request that it belongs to, as an index into the picture's requests.
    pub request: Option<usize>,
}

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
    /// Until its link is released.
    Held,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Emphasis {
    Unrelated,
    /// It belongs to the action, but the outcome doesn't hang on it.
    Minor,
    Major,
}

/// What a message between members says.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gist {
    Phrase(Phrase),
    Proposal,
    Entries {
        first: Index,
        last: Index,
    },
    Committed(Index),
    /// An append that its receiver rejects, because it doesn't have this entry of the leader.
    Probe(Index),
    ReadIndex(Index),
    HigherTerm(Term),
}

impl Message {
    /// Returns the message that arrives or is lost at a moment.
    pub fn ending_at(timeline: &Timeline, id: MomentId) -> Option<Message> {
        let moment = timeline.moment(id)?;
        let new = |packet, from, to, kind, cause, end| {
            let sent = timeline.moment(cause)?.at;
            Some(Message {
                packet,
                from,
                to,
                kind,
                cause,
                sent,
                end,
                emphasis: Emphasis::Unrelated,
                request: None,
            })
        };
        let lost = |why| End::Lost { moment: id, at: moment.at, why };
        match moment.event {
            Event::Deliver { packet, from, to, kind } => new(
                packet,
                from,
                to,
                kind,
                moment.cause,
                End::Arrived { moment: id, at: moment.at },
            ),
            Event::Lost { packet, from, to, kind, why } => {
                new(packet, from, to, kind, moment.cause, lost(why))
            }
            Event::Act { .. } => moment.traces.iter().find_map(|trace| match trace.what {
                What::Network(Network::PacketDropped { packet, from, to, kind, sent }) => {
                    new(packet, from, to, kind, sent, lost(Loss::Dropped))
                }
                _ => None,
            }),
            _ => None,
        }
    }

    fn under_way(packet: &Packet, end: End) -> Message {
        let Packet { id, from, to, sent, cause, .. } = *packet;
        Message {
            packet: id,
            from,
            to,
            kind: packet.kind(),
            cause,
            sent,
            end,
            emphasis: Emphasis::Unrelated,
            request: None,
        }
    }

    pub fn class(&self) -> Class {
        Class::for_kind(self.kind)
    }

    /// Returns the moment at which it arrived or was lost.
    pub fn ended(&self) -> Option<MomentId> {
        match self.end {
            End::Arrived { moment, .. } | End::Lost { moment, .. } => Some(moment),
            End::Flying { .. } | End::Held => None,
        }
    }

    pub fn end_time(&self) -> Option<Time> {
        match self.end {
            End::Arrived { at, .. } | End::Lost { at, .. } | End::Flying { due: at } => Some(at),
            End::Held => None,
        }
    }

    /// Returns the whole packet, if it's on its way in this world.
    pub fn packet_in<'a>(&self, world: &'a World) -> Option<&'a Packet> {
        world.packets().chain(world.held()).find(|it| it.id == self.packet)
    }

    /// Returns an empty write or an empty read, for a request that has arrived. The recording doesn't
    /// say what a load or a program has asked, but its receiver's decision tells which it was.
    pub(super) fn kind_of_request(&self, timeline: &Timeline) -> Option<Request> {
        timeline.moment(self.ended()?)?.traces.iter().find_map(|trace| match trace.what {
            What::Server(server::Trace::Propose(Propose::Proposed { .. })) => {
                Some(Request::Put(Default::default()))
            }
            What::Server(server::Trace::Read(
                Read::ReadIndexAsked { .. } | Read::ReadQueued { .. },
            )) => Some(Request::Range(Default::default())),
            _ => None,
        })
    }

    /// A recording has no bodies. So what a past message said is read from its receiver's decisions,
    /// and stays unknown if there are none.
    pub fn gist(&self, timeline: &Timeline) -> Option<Gist> {
        let PacketKind::Raft(kind) = self.kind else { return None };
        let phrase = match kind {
            MessageType::Prop => return Some(Gist::Proposal),
            MessageType::ReadIndex => Phrase::AskReadIndex,
            MessageType::Vote => Phrase::Vote,
            MessageType::PreVote => Phrase::PreVote,
            MessageType::Snap => Phrase::Snapshot,
            MessageType::TimeoutNow => Phrase::TakeOver,
            _ if let Some(ended) = self.ended() => {
                return gist_on_arrival(kind, timeline.moment(ended)?);
            }
            _ => return gist_of_body(&self.packet_in(timeline.world())?.body),
        };
        Some(Gist::Phrase(phrase))
    }
}

fn gist_on_arrival(kind: MessageType, moment: &Moment) -> Option<Gist> {
    use raft::{
        Trace,
        trace::{Append, Election, Log, Read, Role},
    };

    let mut gist = None;
    for decision in moment.traces.iter().filter_map(|it| it.raft()) {
        match (kind, decision) {
            (MessageType::App, &Trace::Append(Append::AppendAccepted { prev, last, .. }))
                if last > prev.index =>
            {
                return Some(Gist::Entries { first: prev.index + 1, last });
            }
            (MessageType::App, Trace::Append(Append::AppendRejected { prev, .. })) => {
                return Some(Gist::Probe(prev.index));
            }
            (MessageType::AppResp, Trace::Append(Append::AppendRejectionReceived { .. })) => {
                return Some(Gist::Phrase(Phrase::Mismatch));
            }
            (MessageType::ReadIndexResp, &Trace::Read(Read::ReadAnswered { index, .. })) => {
                return Some(Gist::ReadIndex(index));
            }
            (_, &Trace::Election(Election::VoteReceived { granted, id, from, .. }))
                if id != from =>
            {
                return Some(yes_or_no(granted));
            }
            (MessageType::HeartbeatResp, Trace::Read(Read::ReadAcknowledged { .. })) => {
                return Some(yes_or_no(true));
            }
            (_, &Trace::Role(Role::HigherTerm { theirs, .. })) => {
                gist = Some(Gist::HigherTerm(theirs))
            }
            (_, &Trace::Log(Log::CommitLearned { to, .. })) => {
                gist = gist.or(Some(Gist::Committed(to)))
            }
            _ => {}
        }
    }
    gist
}

fn gist_of_body(body: &Body) -> Option<Gist> {
    let Body::Raft(message) = body else { return None };
    Some(match (message.msg_type, message.entries.first().zip(message.entries.last())) {
        (MessageType::App, Some((first, last))) => {
            Gist::Entries { first: first.index, last: last.index }
        }
        (MessageType::App, None) => Gist::Committed(message.commit),
        (MessageType::AppResp, _) if message.reject => Gist::Phrase(Phrase::Mismatch),
        (MessageType::ReadIndexResp, _) => Gist::ReadIndex(message.index),
        (MessageType::VoteResp | MessageType::PreVoteResp, _) => yes_or_no(!message.reject),
        _ => return None,
    })
}

fn yes_or_no(is_yes: bool) -> Gist {
    Gist::Phrase(if is_yes { Phrase::Yes } else { Phrase::No })
}

/// The messages that a picture may draw, as they were at the moment `until`.
pub(super) struct Messages<'a> {
    pub timeline: &'a Timeline,
    pub until: MomentId,
    pub all: BTreeMap<PacketId, Message>,
    /// Only one in this many moments was read.
    pub stride: usize,
}

impl<'a> Messages<'a> {
    /// Reads only the unfolded time, so a long recording costs no more than a short one.
    pub fn read(run: Recording<'a>, scale: &TimeScale, until: MomentId) -> Messages<'a> {
        let timeline = run.timeline;
        let moments = &timeline.moments()[..=until as usize];
        let ranges = Vec::from_iter(scale.unfolded().map(|window| {
            moments.partition_point(|it| it.at < window.from)
                ..moments.partition_point(|it| it.at <= window.to + FLIGHT)
        }));
        let stride = ranges
            .iter()
            .map(|it| it.len())
            .sum::<usize>()
            .div_ceil(MAX_MOMENTS)
            .next_power_of_two();
        let sampled = ranges.into_iter().flat_map(|it| it.step_by(stride)).map(|it| it as MomentId);

        let slow = run.spans.slow();
        let slow =
            slow[slow.partition_point(|it| it.at < scale.window.from)..].iter().take(MAX_MOMENTS);
        let ends = sampled.chain(
            slow.filter(|it| it.moment <= until && it.sent < scale.window.to).map(|it| it.moment),
        );

        let world = timeline.world();
        let flying = world.packets().map(|it| Message::under_way(it, End::Flying { due: it.due }));
        let held = world.held().iter().map(|it| Message::under_way(it, End::Held));
        // a recorded end comes last, and replaces the flight
        let all = flying.chain(held).chain(ends.filter_map(|id| Message::ending_at(timeline, id)));
        let is_shown =
            |it: &Message| scale.unfolded().any(|window| window.overlaps(it.sent, it.end_time()));
        Messages {
            timeline,
            until,
            all: all.filter(is_shown).map(|it| (it.packet, it)).collect(),
            stride,
        }
    }

    /// Emphasizes the last `count` messages in the chain of causes that ends a range of moments.
    pub fn mark_causes(
        &mut self,
        moments: RangeInclusive<MomentId>,
        count: usize,
        emphasis: Emphasis,
        request: Option<usize>,
    ) {
        let (since, mut id) = moments.into_inner();
        for _ in 0..count {
            let Some(found) = self.trigger(id).filter(|it| it.cause >= since && id <= self.until)
            else {
                return;
            };
            let message = self.all.entry(found.packet).or_insert(found);
            if emphasis > message.emphasis {
                *message = Message { emphasis, request, ..found };
            }
            id = found.cause;
        }
    }

    /// Emphasizes the messages that are still unrelated, if `belongs` agrees.
    pub fn mark(
        &mut self,
        emphasis: Emphasis,
        request: Option<usize>,
        belongs: impl Fn(&Message) -> bool,
    ) {
        for message in self.all.values_mut() {
            if message.emphasis == Emphasis::Unrelated && belongs(message) {
                *message = Message { emphasis, request, ..*message };
            }
        }
    }

    /// Returns the message that has led to a moment, at once or through an fsync.
    pub fn trigger(&self, id: MomentId) -> Option<Message> {
        let moment = self.timeline.moment(id)?;
        let is_fsync = matches!(moment.event, Event::DiskDone { .. });
        Message::ending_at(self.timeline, if is_fsync { moment.cause } else { id })
    }
}
