//! The room that a file has after its pages (`db.go`: `mmapSize`, `allocate`, `grow`).
//!
//! The process sees the file through a memory map that is larger than the file. If a transaction needs pages after the end, the
//! file grows first. It becomes as long as the map or, once the map is larger than [`STEP`], [`STEP`] longer than needed. So most
//! transactions don't change the length, and a full disk shows at once.

/// The lengths of the file and of its map, in bytes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub(super) struct Room {
    /// 0 until the file is made longer, because bbolt doesn't check how long an existing file is.
    pub file: u64,
    map: u64,
}

impl Room {
    /// Returns the room of a file that is opened. `file` is 0, or the length of the file if it's new. `map` is the least size of
    /// its map.
    pub(crate) fn new(file: u64, map: u64) -> Room {
        Room { file, map: map_size(map) }
    }

    /// Makes the map larger if needed, because a page was added after the last one. `end` is where the pages end now.
    pub(crate) fn reach(&mut self, end: u64) {
        if end >= self.map {
            self.map = map_size(end.max(self.file));
        }
    }

    /// Returns the new length of the file, if it must grow because a transaction has added pages. `end` is where the pages end
    /// now.
    pub(crate) fn grow(&mut self, end: u64) -> Option<u64> {
        if end <= self.file {
            return None;
        }
        self.file = if self.map <= STEP { self.map } else { end + STEP };
        Some(self.file)
    }
}

/// Returns the size of a map: it doubles up to 1 GiB, and then grows by 1 GiB.
fn map_size(least: u64) -> u64 {
    match least {
        0..=MAP_STEP => least.max(MAP_LEAST).next_power_of_two(),
        _ => least.next_multiple_of(MAP_STEP),
    }
}

/// bbolt's `DefaultAllocSize`.
const STEP: u64 = 16 << 20;
const MAP_LEAST: u64 = 32 << 10;
/// bbolt's `maxMmapStep`.
const MAP_STEP: u64 = 1 << 30;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_map_doubles_up_to_a_gibibyte() {
        let sizes = [0, 32 << 10, (32 << 10) + 1, 1 << 30, (1 << 30) + 1, 10 << 30];
        assert_eq!(sizes.map(map_size), [32 << 10, 32 << 10, 64 << 10, 1 << 30, 2 << 30, 10 << 30]);
    }
}
