//! Puts the messages of a stream back into the order in which they were sent, as TCP does.

use std::collections::BTreeMap;

/// Puts messages in order. They're numbered from 0.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) struct InOrder<T> {
    /// How many messages were delivered, which is also the number of the next one.
    pub delivered: u64,
    /// Messages that overtook an earlier one, by number.
    early: BTreeMap<u64, T>,
}

impl<T> Default for InOrder<T> {
    fn default() -> Self {
        InOrder { delivered: 0, early: BTreeMap::new() }
    }
}

impl<T> InOrder<T> {
    /// Takes a message and returns those that can be delivered now: one, none, or several if it filled a gap.
    pub(crate) fn arrive(&mut self, number: u64, message: T) -> Vec<T> {
        self.early.insert(number, message);
        let ready: Vec<T> = (self.delivered..).map_while(|next| self.early.remove(&next)).collect();
        self.delivered += ready.len() as u64;
        ready
    }
}
