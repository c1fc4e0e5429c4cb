//! A stable sort that is compiled once. `slice::sort_by_key` is compiled again for every call, and each
//! copy adds to the download. The page uses it too, but it's no part of the engine's API.

use std::cmp::Ordering;

/// Each method gives the same order as the slice's own, such as `sort_by` for `order_by`.
pub trait Order<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let sources =
            sorted_positions(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

/// Returns no positions if the items are in order already, as most are.
fn sorted_positions(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..count).all(|at| compare(at - 1, at).is_le()) {
        return Vec::new();
    }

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
