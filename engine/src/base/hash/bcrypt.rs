//! bcrypt, the hash that etcd stores in place of a password (Provos and Mazières, 1999). It's the real one, so a real etcd accepts
//! the passwords on an exported disk, and the users on a real disk can log in here.

use crate::base::encoding::base64::BCRYPT;

/// The cost of our hashes. etcd's default is 10, which is 64 times as slow. This is its lowest `--bcrypt-cost`.
const COST: u32 = 4;
/// A hash from a stranger's disk could cost days. Above this cost, no password matches.
const COST_MAX: u32 = 14;
/// bcrypt ignores the bytes of a key after these.
const KEY_BYTES_MAX: usize = 72;

/// Returns the hash of a password, such as `$2a$04$…`.
pub(crate) fn hash(password: &[u8], salt: &[u8; 16]) -> String {
    format!("$2a${COST:02}${}", salt_and_digest(password, salt, COST))
}

/// Returns true if `hash` is a hash of this password.
pub fn matches(hash: &[u8], password: &[u8]) -> bool {
    let check = || {
        let mut parts = std::str::from_utf8(hash).ok()?.strip_prefix("$2")?.split('$').skip(1);
        let cost = parts.next()?.parse().ok().filter(|cost| *cost <= COST_MAX)?;
        let rest = parts.next()?;
        let salt = BCRYPT.decode(rest.get(..22)?).ok()?.try_into().ok()?;
        Some(salt_and_digest(password, &salt, cost) == rest)
    };
    check().unwrap_or(false)
}

/// The crate's own functions for whole hashes would bring the system's randomness into the engine.
fn salt_and_digest(password: &[u8], salt: &[u8; 16], cost: u32) -> String {
    let mut key = [password, &[0]].concat();
    key.truncate(KEY_BYTES_MAX);
    let digest = bcrypt::bcrypt(cost, *salt, &key);
    BCRYPT.encode(salt) + &BCRYPT.encode(&digest[..23])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_72_bytes_count() {
        let long = hash(&[b'a'; 100], &[7; 16]);
        assert!(matches(long.as_bytes(), &[b'a'; 72]));
        assert!(!matches(long.as_bytes(), &[b'a'; 71]));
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
