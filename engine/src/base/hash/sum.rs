//! Checksums of etcd's files: CRC-32C for WAL and snapshots, FNV-1a for the database.

use std::sync::LazyLock;

/// CRC-32C (Castagnoli, reflected) of `data`, continued from `crc`, as Go's `crc32.Update` does.
pub fn crc32c(crc: u32, data: &[u8]) -> u32 {
    let (mut crc, tables) = (!crc, &*TABLES);
    let mut words = data.chunks_exact(8);
    for word in &mut words {
        let low = crc ^ u32::from_le_bytes([word[0], word[1], word[2], word[3]]);
        crc = tables[7][(low & 0xff) as usize]
            ^ tables[6][(low >> 8 & 0xff) as usize]
            ^ tables[5][(low >> 16 & 0xff) as usize]
            ^ tables[4][(low >> 24) as usize]
            ^ tables[3][word[4] as usize]
            ^ tables[2][word[5] as usize]
            ^ tables[1][word[6] as usize]
            ^ tables[0][word[7] as usize];
    }
    for byte in words.remainder() {
        crc = (crc >> 8) ^ tables[0][((crc ^ u32::from(*byte)) & 0xff) as usize];
    }
    !crc
}

/// FNV-1a of 64 bits.
pub fn fnv1a(data: &[u8]) -> u64 {
    data.iter().fold(0xcbf2_9ce4_8422_2325, |sum, byte| {
        (sum ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Tables for slicing by eight: table `k` advances a byte past `k` further bytes. They are computed when they are first needed,
/// because otherwise the page would have to download eight kilobytes that can't be compressed.
static TABLES: LazyLock<[[u32; 256]; 8]> = LazyLock::new(tables);

fn tables() -> [[u32; 256]; 8] {
    let shift = |crc: u32| if crc & 1 == 1 { (crc >> 1) ^ 0x82f6_3b78 } else { crc >> 1 };
    let mut tables = [[0; 256]; 8];
    for (byte, crc) in (0..).zip(&mut tables[0]) {
        *crc = (0..8).fold(byte, |crc, _| shift(crc));
    }
    for k in 1..8 {
        for i in 0..256 {
            let before = tables[k - 1][i];
            tables[k][i] = (before >> 8) ^ tables[0][(before & 0xff) as usize];
        }
    }
    tables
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
