//! bcrypt, the hash that etcd stores in place of a password (Provos and Mazières, 1999). It's the real one, so a real etcd accepts
//! the passwords on an exported disk, and the users on a real disk can log in here.

use crate::base::encoding::base64::BCRYPT;
use std::sync::LazyLock;

/// The cost of our hashes. etcd's default is 10, which is 64 times as slow. This is its lowest `--bcrypt-cost`.
const COST: u32 = 4;
/// A hash from a stranger's disk could cost days. Above this cost, no password matches.
const COST_MAX: u32 = 14;
/// Blowfish's initial state. It's computed for the first password, because the page would have to download four kilobytes that
/// can't be compressed.
static PI: LazyLock<[u32; WORDS]> = LazyLock::new(fraction_of_pi);
/// 18 round keys, then four tables of 256 words.
const WORDS: usize = ROUND_KEYS + 4 * 256;
const ROUND_KEYS: usize = 18;

/// Returns the hash of a password, such as `$2a$04$…`.
pub fn hash(password: &[u8], salt: &[u8; 16]) -> String {
    format!("$2a${COST:02}${}", salt_and_digest(password, salt, COST))
}

/// Returns true if `hash` is a hash of this password.
pub fn matches(hash: &[u8], password: &[u8]) -> bool {
    let check = || {
        let mut parts = std::str::from_utf8(hash).ok()?.strip_prefix("$2")?.split('$').skip(1);
        let cost = parts.next()?.parse().ok().filter(|cost| *cost <= COST_MAX)?;
        let rest = parts.next()?;
        let salt = BCRYPT.decode(rest.get(..22)?).ok()?;
        Some(salt_and_digest(password, &salt, cost) == rest)
    };
    check().unwrap_or(false)
}

fn salt_and_digest(password: &[u8], salt: &[u8], cost: u32) -> String {
    let key = [password, &[0]].concat();
    let mut cipher = Blowfish(*PI);
    cipher.expand(&key, salt);
    for _ in 0..1u32 << cost {
        cipher.expand(&key, &[]);
        cipher.expand(salt, &[]);
    }
    let (mut text, mut digest) = (words(b"OrpheanBeholderScryDoubt"), Vec::new());
    for _ in 0..3 {
        let (left, right) = (0..64).fold((text(), text()), |block, _| cipher.encrypt(block));
        digest.extend([left, right].into_iter().flat_map(u32::to_be_bytes));
    }
    BCRYPT.encode(salt) + &BCRYPT.encode(&digest[..23])
}

/// Returns a function that reads the bytes as big-endian words, over and over. Without bytes, all words are zero.
fn words(bytes: &[u8]) -> impl FnMut() -> u32 {
    let mut bytes = bytes.iter().cycle();
    move || bytes.by_ref().take(4).fold(0, |word, byte| word << 8 | u32::from(*byte))
}

/// Returns the first words behind the point, by Gosper's series: π = 3 + 1/60 × (8 + 6/168 × (13 + …)).
fn fraction_of_pi() -> [u32; WORDS] {
    // the whole number, the words that are wanted, and two for the errors of rounding
    let mut words = [0_u64; WORDS + 3];
    // Nine terms give one word, so the inner terms need fewer words.
    for k in (1..9 * words.len() as u64).rev() {
        let (times, by, mut rest) = (k * (2 * k - 1), 3 * (3 * k + 1) * (3 * k + 2), 0);
        for word in &mut words[..WORDS + 3 - k as usize / 9] {
            let sum = (rest << 32) + *word * times;
            (*word, rest) = (sum / by, sum % by);
        }
        words[0] += 5 * k - 2;
    }
    for at in (1..words.len()).rev() {
        words[at - 1] += words[at] >> 32;
    }
    std::array::from_fn(|at| words[at + 1] as u32)
}

struct Blowfish([u32; WORDS]);

impl Blowfish {
    fn encrypt(&self, (mut left, mut right): (u32, u32)) -> (u32, u32) {
        let table = |number: usize, byte: u8| self.0[ROUND_KEYS + 256 * number + usize::from(byte)];
        for key in &self.0[..16] {
            left ^= key;
            let [a, b, c, d] = left.to_be_bytes();
            right ^=
                (table(0, a).wrapping_add(table(1, b)) ^ table(2, c)).wrapping_add(table(3, d));
            (left, right) = (right, left);
        }
        (right ^ self.0[17], left ^ self.0[16])
    }

    /// Mixes a key and a salt into the state.
    fn expand(&mut self, key: &[u8], salt: &[u8]) {
        let (mut key, mut salt, mut block) = (words(key), words(salt), (0, 0));
        self.0[..ROUND_KEYS].iter_mut().for_each(|word| *word ^= key());
        for at in (0..WORDS).step_by(2) {
            block = self.encrypt((block.0 ^ salt(), block.1 ^ salt()));
            (self.0[at], self.0[at + 1]) = block;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_initial_state_is_the_published_one() {
        assert_eq!([PI[0], PI[ROUND_KEYS], PI[WORDS - 1]], [0x243f_6a88, 0xd131_0ba6, 0x3ac3_72e6]);
    }

    #[test]
    fn a_published_hash_matches_its_password_only() {
        let published = b"$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW";
        assert!(matches(published, b"U*U"));
        assert!(!matches(published, b"U*U*"));
    }

    #[test]
    fn our_hash_matches_and_a_damaged_one_does_not() {
        let ours = hash(b"secret", &[7; 16]);
        assert!(matches(ours.as_bytes(), b"secret"));
        for damaged in ["", "$2a$", &ours[..40], &ours.replace("$04$", "$31$")] {
            assert!(!matches(damaged.as_bytes(), b"secret"), "{damaged}");
        }
    }
}
