//! One message in full: what caused it, what happened to it, and what its receiver decided.

use engine::{
    base::{MachineId, Term},
    sim::{MomentId, PacketKind, timeline::Timeline},
};
use model::{
    explain,
    present::{
        pictures::lanes::{End, Line},
        tools::why::Happened,
    },
    text::{Exact, Words, span},
};

/// The chosen message.
#[derive(Clone, PartialEq, Debug)]
pub struct Detail {
    pub line: Line,
    pub name: String,
    pub term: Option<Term>,
    pub sent: String,
    /// What happened to the message, in words.
    pub end: String,
    /// How long the message took, or has been on its way so far.
    pub took: String,
    /// The moment that sent the message, and a sentence about it.
    pub cause: (MomentId, String),
    /// The moment at which the message arrived or was lost.
    pub ended: Option<MomentId>,
    pub decisions: Vec<Decided>,
}

/// A decision that was made when the message arrived.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decided {
    /// The member that decided; `NOWHERE` for the world around the members.
    pub member: MachineId,
    pub title: &'static str,
    /// The log line.
    pub log: String,
}

impl Detail {
    pub fn new(timeline: &Timeline, line: &Line, words: Words) -> Detail {
        let line = *line;
        let at = match line.end {
            End::Arrived { at, .. } | End::Lost { at, .. } => at,
            End::Flying { .. } | End::Held => timeline.now(),
        };
        let sentence = |id: MomentId| {
            let moment = timeline.moment(id);
            moment.map(|at| words.happened(&Happened::at(timeline, at))).unwrap_or_default()
        };
        let traces = line.ended().and_then(|id| timeline.moment(id)).map(|moment| &moment.traces);
        let decisions = traces.into_iter().flatten().map(|trace| Decided {
            member: trace.member,
            title: words.rule(explain::rule(trace)).title,
            log: trace.to_string(),
        });
        Detail {
            line,
            name: name(line.kind, words),
            term: line.term,
            sent: Exact(line.sent).to_string(),
            end: ended(&line, words),
            took: span(at.since(line.sent)),
            cause: (line.cause, sentence(line.cause)),
            ended: line.ended(),
            decisions: decisions.collect(),
        }
    }
}

/// Returns etcd's name of a Raft message, or a word for any other message.
pub fn name(kind: PacketKind, words: Words) -> String {
    let text = &words.lanes;
    match kind {
        PacketKind::Raft(kind) => kind.to_string(),
        PacketKind::Request => text.request.to_string(),
        PacketKind::Reply => text.reply.to_string(),
        PacketKind::Push => text.push.to_string(),
        PacketKind::Refused => text.refused.to_string(),
        PacketKind::Gone => text.gone.to_string(),
        PacketKind::Connect => text.connect.to_string(),
        PacketKind::Connected => text.connected.to_string(),
        PacketKind::ConnectionRefused => text.connection_refused.to_string(),
        PacketKind::Closed => text.closed.to_string(),
        PacketKind::Window => text.window.to_string(),
        PacketKind::Cancel => text.cancel.to_string(),
    }
}

/// Describes what happened to a message, in a few words.
pub fn ended(line: &Line, words: Words) -> String {
    let text = &words.lanes;
    match line.end {
        End::Arrived { at, .. } => text.arrived(Exact(at)),
        End::Lost { at, why, .. } => text.lost(Exact(at), words.loss(why)),
        End::Flying { due } => text.flying(Exact(due)),
        End::Held => text.held.to_string(),
    }
}
