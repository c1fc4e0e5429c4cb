//! The window of appends that one follower hasn't answered yet, after etcd's tracker/inflights.go.

use crate::base::Index;
use std::collections::VecDeque;

/// The unanswered appends, oldest first.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Inflights {
    /// The last index of each message and the size of its entries in bytes.
    window: VecDeque<(Index, u64)>,
    bytes: u64,
    max_msgs: u32,
    max_bytes: u64,
}

impl Inflights {
    /// Creates an empty window for at most `max_msgs` messages and `max_bytes` bytes. 0 bytes means no limit.
    pub fn new(max_msgs: u32, max_bytes: u64) -> Inflights {
        Inflights { window: VecDeque::new(), bytes: 0, max_msgs, max_bytes }
    }

    /// Adds a message with entries up to `last`. The window must not be full.
    pub fn add(&mut self, last: Index, bytes: u64) {
        assert!(!self.is_full(), "cannot add into a full window of {} messages", self.count());
        self.window.push_back((last, bytes));
        self.bytes += bytes;
    }

    /// Removes the messages up to `index`, because the follower has their entries.
    pub fn free_to(&mut self, index: Index) {
        while let Some((last, bytes)) = self.window.front()
            && *last <= index
        {
            self.bytes -= bytes;
            self.window.pop_front();
        }
        debug_assert!(self.bytes == 0 || !self.window.is_empty(), "bytes without a message");
    }

    /// Removes all messages.
    pub fn reset(&mut self) {
        self.window.clear();
        self.bytes = 0;
    }

    /// Returns true if no more messages may be sent.
    pub fn is_full(&self) -> bool {
        self.count() >= self.max_msgs || (self.max_bytes != 0 && self.bytes >= self.max_bytes)
    }

    /// Returns the number of unanswered messages.
    pub fn count(&self) -> u32 {
        self.window.len() as u32
    }

    /// Returns the last index of each unanswered message, oldest first.
    pub fn indexes(&self) -> impl Iterator<Item = Index> + '_ {
        self.window.iter().map(|(last, _)| *last)
    }
}
