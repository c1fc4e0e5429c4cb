//! The streams from a member to its watching clients, and the responses on them.

use super::Event;
use super::watcher::{StreamId, WatchStream, Watcher, WatcherResponse};
use std::collections::BTreeMap;
use std::rc::Rc;

/// All streams at one member.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(super) struct WatchStreams {
    pub all: BTreeMap<StreamId, WatchStream>,
    /// The streams that have something to send. A stream may be in the list more than once.
    pub ready: Vec<StreamId>,
}

impl WatchStreams {
    /// Sends events to a watcher. Returns false if there's no room. Returns true if the watcher wants none of the events.
    pub fn tell(&mut self, watcher: &Watcher, events: &Rc<Vec<Event>>, revision: i64) -> bool {
        let events = watcher.wanted(events);
        if events.is_empty() {
            return true;
        }
        let told =
            WatcherResponse { watch_id: watcher.watch_id, events, revision, compact_revision: 0 };
        self.say(watcher.stream, told)
    }

    /// Adds a response to a stream. Returns false if there's no room.
    pub fn say(&mut self, id: StreamId, told: WatcherResponse) -> bool {
        let Some(stream) = self.all.get_mut(&id) else { return true };
        let said = stream.say(told);
        if said && self.ready.last() != Some(&id) {
            self.ready.push(id);
        }
        said
    }
}
