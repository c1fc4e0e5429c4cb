//! A stable sort that is compiled once. `slice::sort_by_key` is compiled again for every call, and each
//! copy adds to the download. The page uses it too, but it's no part of the engine's API.

use std::cmp::Ordering;

pub trait Order<T> {
    /// Gives the same order as `slice::sort_by_key`.
    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> Order<T> for [T] {
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        let mut compare = |one: usize, other: usize| key(&self[one]).cmp(&key(&self[other]));
        let sources = sorted_positions(self.len(), &mut compare);
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

fn sorted_positions(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut positions = Vec::from_iter(0..count);
    positions.sort_by(|one, other| compare(*one, *other));
    positions
}

/// Moves the item at `sources[at]` to `at`, one cycle after the other.
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut at = start;
        loop {
            let source = std::mem::replace(&mut sources[at], at);
            if source == start {
                break;
            }
            swap(at, source);
            at = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Order;

    #[test]
    fn every_short_list_gets_the_order_of_the_standard_sort() {
        for length in 0..=6 {
            for number in 0..4_u32.pow(length) {
                // equal keys differ in their first position
                let digits = (0..length).map(|at| (number / 4_u32.pow(at) % 4, at));
                let mut ours = Vec::from_iter(digits);
                let mut standard = ours.clone();
                ours.order_by_key(|(key, _)| *key);
                standard.sort_by_key(|(key, _)| *key);
                assert_eq!(ours, standard);
            }
        }
    }
}
