//! Finds the words for the engine's values: what happened, and what is still pending.

use super::Words;
use crate::present::tools::why::Happened;
use engine::{
    base::Time,
    lab::{insight::causes::Silence, script::syntax::print},
    sim::{Event, Loss, PacketKind, Peer},
};
use figures::{
    read::entry::content as entry,
    text::{Exact, bidi},
};

impl Words {
    /// Says what happened, in a sentence.
    pub fn happened(&self, happened: &Happened) -> String {
        let text = &self.events;
        let client = |id: u64| Peer::Client(id).to_string();
        match happened.event {
            Event::Start => text.start.to_string(),
            Event::Tick { member } => text.tick(member),
            Event::Deliver { from, to, kind, .. } => {
                text.deliver(&to.to_string(), &self.kind(kind), &from.to_string())
            }
            Event::Lost { from, to, kind, why, .. } => {
                let (kind, why) = (self.kind(kind), self.loss(why));
                text.lost(&kind, &from.to_string(), &to.to_string(), why)
            }
            Event::Unreachable { member, .. } => text.unreachable(member, happened.peer),
            Event::SnapshotStatus { member, failed: true, .. } => {
                text.snapshot_lost(member, happened.peer)
            }
            Event::SnapshotStatus { member, failed: false, .. } => {
                text.snapshot_arrived(member, happened.peer)
            }
            Event::Timer { member } => text.timer(member),
            Event::Boot { member } => text.boot(member),
            Event::DiskDone { member } => text.disk_done(member),
            Event::DatabaseDone { member } => text.database_done(member),
            Event::Timeout { client: id, .. } => text.timeout(&client(id)),
            Event::Retry { client: id, .. } => text.retry(&client(id)),
            Event::Load { client: id, .. } => text.load(&client(id)),
            Event::Wake { client: id, .. } => text.wake(&client(id)),
            Event::Dial { client: id, member } => text.dial(&client(id), member),
            Event::Act { .. } => {
                let command = happened.action.as_ref().map(print::readable).unwrap_or_default();
                text.act(&bidi::isolate_arguments(&entry::short(&command, COMMAND_MAX)))
            }
        }
    }

    /// Says which messages a member stopped receiving.
    pub fn silence(&self, silence: &Silence) -> String {
        let Silence { member, of, .. } = *silence;
        self.why.silence(member, of)
    }

    /// Says why a packet was lost.
    pub fn loss(&self, why: Loss) -> &'static str {
        self.events.loss(why)
    }

    /// Names a message as its receiver does.
    fn kind(&self, kind: PacketKind) -> String {
        let text = &self.events;
        let sentence = match kind {
            PacketKind::Raft(kind) => return kind.to_string(),
            PacketKind::Request => text.request,
            PacketKind::Reply => text.reply,
            PacketKind::Push => text.push,
            PacketKind::Refused => text.refused,
            PacketKind::Gone => text.gone,
            PacketKind::Connect => text.connect,
            PacketKind::Connected => text.connected,
            PacketKind::ConnectionRefused => text.connection_refused,
            PacketKind::Closed => text.closed,
            PacketKind::Window => text.window,
            PacketKind::Cancel => text.cancel,
        };
        sentence.to_string()
    }

    /// Formats a time to the microsecond: `123.456 ms`, `1.234567 s`.
    pub fn at(&self, at: Time) -> String {
        Exact(at).to_string()
    }
}

/// Longer commands are cut to this many characters.
const COMMAND_MAX: usize = 120;
