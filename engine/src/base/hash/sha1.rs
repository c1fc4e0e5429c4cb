//! SHA-1 (FIPS 180-4). The IDs of etcd's members and clusters are the first bytes of such hashes.

use sha1::{Digest, Sha1};

/// Returns the first eight bytes of the hash of `data`, as one number.
pub(crate) fn first_u64(data: &[u8]) -> u64 {
    u64::from_be_bytes(*Sha1::digest(data).first_chunk().expect("a hash has 20 bytes"))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_number_is_the_start_of_the_published_hash() {
        assert_eq!(super::first_u64(b"abc"), 0xa999_3e36_4706_816a);
    }
}
