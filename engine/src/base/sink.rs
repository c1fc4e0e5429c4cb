//! Collects reasons. Every part of the engine uses this to say why it did something.

use std::hash::{Hash, Hasher};

/// Collects reasons if they are wanted. A sink isn't part of the state of its owner, so any two sinks are equal, and a sink adds
/// nothing to a hash.
#[derive(Clone, Debug)]
pub struct Sink<T> {
    /// If false, reasons aren't even created.
    pub on: bool,
    /// The reasons since they were last taken.
    pub list: Vec<T>,
}

impl<T> Sink<T> {
    /// Returns an empty sink.
    pub const fn new(on: bool) -> Sink<T> {
        Sink { on, list: Vec::new() }
    }

    /// Returns a sink that collects nothing.
    pub const fn off() -> Sink<T> {
        Sink::new(false)
    }

    /// Creates the reason and keeps it, if reasons are wanted. The reason of a subject is converted into one of the whole.
    pub(crate) fn push<U: Into<T>>(&mut self, make: impl FnOnce() -> U) {
        if self.on {
            self.keep(make);
        }
    }

    /// Apart from `push`, so that a reason that isn't wanted costs no call.
    fn keep<U: Into<T>>(&mut self, make: impl FnOnce() -> U) {
        self.list.push(make().into());
    }

    /// Lends `work` a sink for the reasons of one subject, and then takes them.
    pub(crate) fn lend<U: Into<T>, R>(&mut self, work: impl FnOnce(&mut Sink<U>) -> R) -> R {
        let mut reasons = Sink::new(self.on);
        let result = work(&mut reasons);
        self.give(&mut reasons);
        result
    }

    /// Takes all reasons so far.
    pub(crate) fn take(&mut self) -> Vec<T> {
        std::mem::take(&mut self.list)
    }

    /// Takes all reasons of another sink. The other sink keeps its memory for the next ones.
    pub(crate) fn give<U: Into<T>>(&mut self, from: &mut Sink<U>) {
        if !from.list.is_empty() {
            let all = from.list.drain(..);
            if self.on {
                self.list.extend(all.map(Into::into));
            }
        }
    }
}

impl<T> Default for Sink<T> {
    fn default() -> Sink<T> {
        Sink::off()
    }
}

impl<T> Hash for Sink<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<T> PartialEq for Sink<T> {
    fn eq(&self, _: &Sink<T>) -> bool {
        true
    }
}

impl<T> Eq for Sink<T> {}

#[cfg(test)]
mod tests {
    use super::Sink;
    use crate::base::Digest;

    #[test]
    fn a_reason_is_made_only_if_it_is_wanted() {
        let mut off: Sink<u64> = Sink::off();
        off.push(|| -> u64 { unreachable!("nobody wants it") });
        assert!(off.take().is_empty());
        let mut on: Sink<u64> = Sink::new(true);
        on.push(|| 1u32);
        on.push(|| 2u64);
        assert_eq!(on.take(), [1, 2]);
        assert!(on.list.is_empty());
    }

    #[test]
    fn reasons_go_on_to_a_larger_subject() {
        let mut part: Sink<u32> = Sink::new(true);
        part.push(|| 7u32);
        let mut whole: Sink<u64> = Sink::new(true);
        whole.give(&mut part);
        assert_eq!((whole.list, part.list), (vec![7], vec![]));
    }

    #[test]
    fn reasons_are_no_part_of_the_state() {
        let mut said: Sink<u8> = Sink::new(true);
        said.push(|| 1u8);
        assert_eq!(said, Sink::off());
        assert_eq!(Digest::fingerprint(&said), Digest::fingerprint(&Sink::<u8>::off()));
    }
}
