//! Damages bytes at random from a seed: it flips bits, removes, repeats or replaces pieces, and writes extreme numbers. Checksums
//! can be corrected afterwards, so that the damage reaches the code behind them.

use engine::{
    base::{
        Rng,
        encoding::wire::{Fields, Value, put_bytes, put_uint, put_varint},
        hash::sum::{crc32c, fnv1a},
    },
    etcd::wal::{
        self,
        record::{FRAME, Record, frame_size, put_record},
    },
};

/// Damages `bytes` in a few ways. `other` is another piece of the same kind.
pub fn damage(rng: &mut Rng, bytes: &mut Vec<u8>, other: &[u8]) {
    // a text still makes sense if only its numbers change
    let only_numbers = bytes.is_ascii() && rng.chance(600);
    for _ in 0..=rng.below(3) {
        let at = below(rng, bytes.len());
        if only_numbers {
            digits(rng, bytes, at);
            continue;
        }
        let end = (at + below(rng, PIECE)).min(bytes.len());
        match rng.below(9) {
            0 | 1 => bytes.get_mut(at).into_iter().for_each(|byte| *byte ^= 1 << rng.below(8)),
            2 => bytes.truncate(at),
            3 => drop(bytes.drain(at..end)),
            4 => {
                let piece = bytes[at..end].repeat(1 + below(rng, REPEATED / (end - at).max(1)));
                drop(bytes.splice(at..at, piece));
            }
            5 => {
                let from = below(rng, other.len());
                let piece = &other[from..(from + below(rng, PIECE)).min(other.len())];
                drop(bytes.splice(at..end, piece.iter().copied()));
            }
            6 | 7 => extreme(rng, bytes, at),
            _ => digits(rng, bytes, at),
        }
    }
}

/// Returns a random number below `count`, or 0 if `count` is 0.
fn below(rng: &mut Rng, count: usize) -> usize {
    rng.below(count.max(1) as u64) as usize
}

/// Writes a number near the limit of a field, with one to eight bytes or as a varint.
fn extreme(rng: &mut Rng, bytes: &mut [u8], at: usize) {
    let number = 1u64 << rng.below(64);
    let number = number.wrapping_sub(rng.below(2)).wrapping_sub(rng.below(2));
    let mut written = number.to_le_bytes()[..1 << rng.below(4)].to_vec();
    if rng.chance(300) {
        written.clear();
        put_varint(&mut written, number);
    }
    // lengths are at aligned positions
    let at = if rng.chance(500) { at / 8 * 8 } else { at };
    bytes[at..].iter_mut().zip(written).for_each(|(old, new)| *old = new);
}

/// Replaces the next decimal number, if there is one.
fn digits(rng: &mut Rng, bytes: &mut Vec<u8>, at: usize) {
    let Some(start) = bytes[at..].iter().position(u8::is_ascii_digit) else { return };
    let start = at + start;
    let len = bytes[start..].iter().take_while(|byte| byte.is_ascii_digit()).count();
    let number = NUMBERS[below(rng, NUMBERS.len())];
    drop(bytes.splice(start..start + len, number.bytes()));
}

/// Corrects the checksums of a segment, as far as its records can be recognised.
pub fn mend_wal(bytes: &[u8]) -> Vec<u8> {
    let (mut out, mut rest, mut crc) = (Vec::with_capacity(bytes.len()), bytes, 0);
    // the segment begins with the checksum of the segments before it
    let first = wal::inspect(&bytes[..bytes.len().min(40)]).into_iter().next();
    crc = first
        .filter(|first| first.kind == Some(wal::RecordType::Crc))
        .map_or(crc, |first| first.crc);
    while let Some(length) = rest.first_chunk::<8>() {
        let (size, padding) = frame_size(u64::from_le_bytes(*length));
        let end = (FRAME + size + padding) as usize;
        let Some(frame) = rest.get(FRAME as usize..end).filter(|_| size > 0) else { break };
        let Ok(record) = Record::decode(&frame[..size as usize]) else { break };
        crc = put_record(&mut out, crc, record.kind, record.data);
        rest = &rest[end..];
    }
    out.extend_from_slice(rest);
    out
}

/// Corrects the checksum of a snapshot.
pub fn mend_snap(bytes: &[u8]) -> Vec<u8> {
    let data = Fields::new(bytes).flatten().find_map(|field| match field {
        (2, Value::Bytes(data)) => Some(data),
        _ => None,
    });
    let mut out = Vec::new();
    put_uint(&mut out, 1, u64::from(crc32c(0, data.unwrap_or_default())));
    put_bytes(&mut out, 2, data.unwrap_or_default());
    out
}

/// Corrects the checksums of both meta pages.
pub fn mend_db(bytes: &[u8]) -> Vec<u8> {
    let mut out = bytes.to_vec();
    for page in [0, 4096] {
        let Some(body) = out.get_mut(page + 16..page + 80) else { continue };
        let sum = fnv1a(&body[..56]);
        body[56..].copy_from_slice(&sum.to_le_bytes());
    }
    out
}

/// Removes the checksum of a share text, which is optional.
pub fn mend_text(bytes: &[u8]) -> Vec<u8> {
    let text = String::from_utf8_lossy(bytes);
    let text = text.trim_end();
    let sum = text.rfind(' ').filter(|at| text[..*at].contains("\nend "));
    text.as_bytes()[..sum.unwrap_or(text.len())].to_vec()
}

/// The largest piece that is removed or inserted, and the largest total of a repeated piece, in bytes.
const PIECE: usize = 200;
const REPEATED: usize = 4_000;
/// Replacements for a number.
const NUMBERS: [&str; 12] = [
    "0",
    "1",
    "-1",
    "255",
    "65536",
    "2147483648",
    "4294967295",
    "4294967296",
    "9223372036854775807",
    "18446744073709551615",
    "99999999999999999999999",
    "1e300",
];
