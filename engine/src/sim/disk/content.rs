//! The bytes of one file, cheap to clone: full chunks are shared, and only the last one is still written to.

use crate::base::{Bytes, Digest, SharedVec};
use std::{
    hash::{Hash, Hasher},
    rc::Rc,
    sync::OnceLock,
};

/// A file's bytes. A clone shares everything, and later writes copy only the chunks that they change.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Content {
    full: SharedVec<Rc<Chunk>>,
    tail: Rc<Vec<u8>>,
    /// How many zeros follow: preallocated space that was never written.
    hole: u64,
}

/// [`CHUNK`] bytes and their fingerprint, so that hashing a file doesn't read it all again.
#[derive(Eq, Debug)]
struct Chunk {
    sum: OnceLock<u64>,
    bytes: Bytes,
}

impl Chunk {
    fn new(bytes: Bytes) -> Rc<Chunk> {
        Rc::new(Chunk { sum: OnceLock::new(), bytes })
    }

    fn sum(&self) -> u64 {
        *self.sum.get_or_init(|| Digest::fingerprint(&self.bytes))
    }
}

impl PartialEq for Chunk {
    fn eq(&self, other: &Chunk) -> bool {
        self.bytes == other.bytes
    }
}

impl Hash for Chunk {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.sum());
    }
}

impl Content {
    /// The length in bytes.
    pub(crate) fn len(&self) -> u64 {
        self.written() + self.hole
    }

    /// The length without the preallocated space at the end.
    pub(crate) fn written(&self) -> u64 {
        self.full.len() as u64 * CHUNK + self.tail.len() as u64
    }

    /// Writes at the end.
    pub(crate) fn append(&mut self, data: &Bytes) {
        self.write(self.len(), data);
    }

    /// Writes at `offset`. A gap before it reads as zeros. Data that is exactly one chunk, like a database page, isn't copied.
    pub(crate) fn write(&mut self, offset: u64, data: &Bytes) {
        let (len, mut done) = (self.len(), 0);
        if offset > self.written() && !data.is_empty() {
            self.write(self.written(), &vec![0; (offset - self.written()) as usize].into());
        }
        while done < data.len() {
            let at = offset + done as u64;
            let (chunk, from) = ((at / CHUNK) as usize, (at % CHUNK) as usize);
            let part = &data[done..data.len().min(done + CHUNK as usize - from)];
            let whole = if part.len() == data.len() { data.clone() } else { part.into() };
            self.write_part(chunk, from, whole);
            done += part.len();
        }
        self.hole = len.saturating_sub(self.written());
    }

    /// Writes within one chunk, or at the end of what is written.
    fn write_part(&mut self, chunk: usize, from: usize, part: Bytes) {
        let is_whole = part.len() as u64 == CHUNK;
        if let Some(slot) = self.full.get_mut(chunk) {
            *slot = Chunk::new(if is_whole { part } else { overwritten(&slot.bytes, from, &part) });
            return;
        }
        let full = if is_whole {
            self.tail = Rc::default();
            part
        } else {
            let tail = Rc::make_mut(&mut self.tail);
            tail.resize(tail.len().max(from + part.len()), 0);
            tail[from..from + part.len()].copy_from_slice(&part);
            if (tail.len() as u64) < CHUNK {
                return;
            }
            std::mem::take(tail).into()
        };
        self.full.push(Chunk::new(full));
    }

    /// Keeps the first `len` bytes, or reserves space up to `len`, which reads as zeros.
    pub(crate) fn truncate(&mut self, len: u64) {
        self.hole = len.saturating_sub(self.written());
        if len >= self.written() {
            return;
        }
        let (chunks, rest) = ((len / CHUNK) as usize, (len % CHUNK) as usize);
        if let Some(last) = self.full.get(chunks) {
            self.tail = Rc::new(last.bytes[..rest].to_vec());
            self.full.truncate(chunks);
        } else {
            Rc::make_mut(&mut self.tail).truncate(rest);
        }
    }

    /// The fingerprints of the full chunks, in order.
    pub(crate) fn sums(&self) -> impl Iterator<Item = u64> {
        self.full.iter().map(|chunk| chunk.sum())
    }

    /// The bytes of `start..end`, as far as they exist.
    pub(crate) fn read(&self, start: u64, end: u64) -> Vec<u8> {
        let end = end.min(self.len());
        let mut out = Vec::with_capacity(end.saturating_sub(start) as usize);
        let (mut at, written) = (start, end.min(self.written()));
        while at < written {
            let bytes = self.full.get((at / CHUNK) as usize).map_or(&self.tail[..], |c| &c.bytes);
            let from = (at % CHUNK) as usize;
            let to = bytes.len().min(from + (written - at) as usize);
            out.extend_from_slice(&bytes[from..to]);
            at += (to - from) as u64;
        }
        out.resize(end.saturating_sub(start) as usize, 0);
        out
    }
}

fn overwritten(bytes: &[u8], from: usize, part: &[u8]) -> Bytes {
    let mut bytes = bytes.to_vec();
    bytes[from..from + part.len()].copy_from_slice(part);
    bytes.into()
}

/// The size of the chunks that are shared and fingerprinted, in bytes.
pub const CHUNK: u64 = 4 * 1024;

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[derive(Clone, Debug)]
    enum Step {
        Append(u16),
        Write(u32, u16),
        Truncate(u32),
    }

    fn steps() -> impl Strategy<Value = Step> {
        prop_oneof![
            (0..40_000u16).prop_map(Step::Append),
            (0..80_000u32, 0..20_000u16).prop_map(|(at, n)| Step::Write(at, n)),
            (0..80_000u32).prop_map(Step::Truncate),
        ]
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]
        #[test]
        fn it_is_a_byte_vector_that_clones_cheaply(
            steps in proptest::collection::vec(steps(), 1..12),
        ) {
            let (mut content, mut model, mut kept) = (Content::default(), Vec::new(), Vec::new());
            for (fill, step) in (1u8..).zip(steps) {
                kept.push((content.clone(), model.clone()));
                match step {
                    Step::Append(n) => {
                        let data = vec![fill; usize::from(n)];
                        content.append(&data.clone().into());
                        model.extend(data);
                    }
                    Step::Write(at, n) if n > 0 => {
                        let (at, data) = (at as usize, vec![fill; usize::from(n)]);
                        content.write(at as u64, &data.clone().into());
                        model.resize(model.len().max(at + data.len()), 0);
                        model[at..at + data.len()].copy_from_slice(&data);
                    }
                    Step::Write(..) => {}
                    Step::Truncate(len) => {
                        content.truncate(u64::from(len));
                        model.resize(len as usize, 0);
                    }
                }
            }
            kept.push((content, model));
            for (content, model) in kept {
                prop_assert_eq!(content.len(), model.len() as u64);
                prop_assert_eq!(content.read(0, u64::MAX), model.clone());
                prop_assert_eq!(content.read(100, 17_000), model.get(100..17_000.min(model.len()))
                    .unwrap_or(&[]).to_vec());
                let mut rebuilt = Content::default();
                rebuilt.append(&model[..content.written() as usize].into());
                prop_assert!(model[content.written() as usize..].iter().all(|byte| *byte == 0));
                rebuilt.truncate(content.len());
                prop_assert_eq!(Digest::fingerprint(&rebuilt), Digest::fingerprint(&content));
                prop_assert_eq!(rebuilt, content);
            }
        }
    }
}
