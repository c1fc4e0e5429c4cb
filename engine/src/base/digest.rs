//! The fingerprint of a state. It's the same in a native build (64 bits) and in WebAssembly (32 bits).

use std::hash::{Hash, Hasher};

/// A hasher after FNV-1a with 64 bits that takes a word at a time, for use with `#[derive(Hash)]`. Lengths and discriminants are
/// widened to 64 bits, and integers are little-endian, so the word size of the machine makes no difference.
pub struct Digest(u64);

impl Digest {
    /// Returns the fingerprint of a value.
    pub fn fingerprint<T: Hash + ?Sized>(value: &T) -> u64 {
        let mut digest = Digest(0xcbf2_9ce4_8422_2325);
        value.hash(&mut digest);
        digest.finish()
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word));
        }
        for byte in rest {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(PRIME);
        }
    }

    fn write_u16(&mut self, n: u16) {
        self.write(&n.to_le_bytes());
    }

    fn write_u32(&mut self, n: u32) {
        self.write(&n.to_le_bytes());
    }

    fn write_u64(&mut self, n: u64) {
        // One round per word instead of one per byte is good enough for a comparison.
        self.0 = (self.0 ^ n).wrapping_mul(PRIME).rotate_left(29);
    }

    fn write_usize(&mut self, n: usize) {
        self.write_u64(n as u64);
    }

    fn write_isize(&mut self, n: isize) {
        self.write_u64(n as i64 as u64);
    }
}

/// FNV's prime of 64 bits.
const PRIME: u64 = 0x0000_0100_0000_01b3;

#[cfg(test)]
mod tests {
    use super::Digest;

    #[test]
    fn order_and_length_count() {
        assert_ne!(Digest::fingerprint(&[1u64, 2]), Digest::fingerprint(&[2u64, 1]));
        assert_ne!(Digest::fingerprint(&("a", "bc")), Digest::fingerprint(&("ab", "c")));
        assert_eq!(Digest::fingerprint(&vec![1u8, 2]), Digest::fingerprint(&[1u8, 2][..]));
    }
}
