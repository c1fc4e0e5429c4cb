//! Random numbers in labelled streams from one seed, so that a new draw in one place changes nothing elsewhere.

/// SplitMix64 (Steele, Lea, Flood 2014): small, splittable, the same on every machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Rng(u64);

impl Rng {
    /// Returns the stream with this `label` and `number` (a member's ID, a link's ends) in the world with this `seed`.
    pub fn stream(seed: u64, label: &str, number: u64) -> Rng {
        let mut state = Rng(seed ^ 0x9e37_79b9_7f4a_7c15);
        for byte in label.bytes() {
            state.0 ^= u64::from(byte);
            state.0 = state.next_u64();
        }
        state.0 ^= number;
        Rng(state.next_u64())
    }

    /// Returns a uniform 64-bit number.
    pub fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a uniform number in `0..n`. `n` must not be zero.
    pub fn below(&mut self, n: u64) -> u64 {
        assert!(n > 0, "below({n})");
        // Multiply-shift: the bias is below 2^-32 for every n in use here.
        ((u128::from(self.next_u64()) * u128::from(n)) >> 64) as u64
    }

    /// Returns a uniform number in `low..=high`.
    pub fn between(&mut self, low: u64, high: u64) -> u64 {
        assert!(low <= high, "between({low}, {high})");
        low + self.below(high - low + 1)
    }

    /// Returns a uniform number in `least..=high`. It's the one that `between(low, high)` would return, if that's large enough.
    pub(crate) fn at_least(&mut self, least: u64, (low, high): (u64, u64)) -> u64 {
        Some(self.between(low, high))
            .filter(|first| *first >= least)
            .unwrap_or_else(|| self.between(least, high))
    }

    /// Brings items into a random order (Fisher and Yates).
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.below(last as u64 + 1) as usize);
        }
    }

    /// Returns true in `per_mille` of a thousand draws. With zero, nothing is drawn from the stream.
    pub fn chance(&mut self, per_mille: u32) -> bool {
        per_mille > 0 && self.below(1000) < u64::from(per_mille)
    }
}

#[cfg(test)]
mod tests {
    use super::Rng;

    #[test]
    fn streams_are_apart_and_repeatable() {
        let draw = |label, n| Rng::stream(7, label, n).next_u64();
        assert_eq!(draw("net", 1), draw("net", 1));
        assert_ne!(draw("net", 1), draw("net", 2));
        assert_ne!(draw("net", 1), draw("disk", 1));
    }

    #[test]
    fn every_number_of_a_range_comes_and_no_other() {
        let mut rng = Rng::stream(1, "t", 0);
        let drawn: std::collections::BTreeSet<_> =
            (0..1000).map(|_| (rng.below(2), rng.between(4, 5))).collect();
        assert_eq!(drawn, [(0, 4), (0, 5), (1, 4), (1, 5)].into());
    }
}
