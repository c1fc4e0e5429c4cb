//! Checksums of etcd's files: CRC-32C for WAL and snapshots, FNV-1a for the database.

use crc::{CRC_32_ISCSI, Crc, Table};

static CASTAGNOLI: Crc<u32, Table<16>> = Crc::<u32, Table<16>>::new(&CRC_32_ISCSI);

/// CRC-32C (Castagnoli, reflected) of `data`, continued from `crc`, as Go's `crc32.Update` does.
pub fn crc32c(crc: u32, data: &[u8]) -> u32 {
    // the crate takes the register as it was before the result got reflected and inverted
    let mut digest = CASTAGNOLI.digest_with_initial(!crc.reverse_bits());
    digest.update(data);
    digest.finalize()
}

/// FNV-1a of 64 bits.
pub fn fnv1a(data: &[u8]) -> u64 {
    data.iter().fold(0xcbf2_9ce4_8422_2325, |sum, byte| {
        (sum ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use super::{crc32c, fnv1a};

    #[test]
    fn fnv_has_its_published_values() {
        assert_eq!(fnv1a(b""), 0xcbf2_9ce4_8422_2325);
        assert_eq!(fnv1a(b"a"), 0xaf63_dc4c_8601_ec8c);
        assert_eq!(fnv1a(b"foobar"), 0x8594_4171_f739_67e8);
    }

    #[test]
    fn check_value_and_continuation() {
        assert_eq!(crc32c(0, b"123456789"), 0xe306_9283);
        assert_eq!(crc32c(crc32c(0, b"1234"), b"56789"), 0xe306_9283);
        assert_eq!(crc32c(0, b"key"), 1_084_519_789);
    }
}
