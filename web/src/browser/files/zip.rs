//! Reads the list of files at the end of a zip archive. Windows and macOS make such archives from folders.

/// A file in an archive.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry<'a> {
    pub path: String,
    pub packed: &'a [u8],
    /// The file is compressed (`deflate`), not stored as it is.
    pub is_packed: bool,
    /// The file's size when unpacked, in bytes.
    pub size: u64,
}

/// Returns true if these are the first bytes of a zip archive.
pub fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04")
}

/// Returns the files of an archive, without folders, or `None` if it's damaged or uses a compression that browsers don't know.
pub fn entries(bytes: &[u8]) -> Option<Vec<Entry<'_>>> {
    // a comment of up to 64 KB may follow the end record
    let from = bytes.len().saturating_sub(END_MAX);
    let end = from + bytes[from..].windows(4).rposition(|sign| sign == b"PK\x05\x06")?;
    let (count, mut at) = (short(bytes, end + 10)?, long(bytes, end + 16)? as usize);
    let mut found = Vec::new();
    for _ in 0..count {
        if bytes.get(at..at + 4)? != b"PK\x01\x02" {
            return None;
        }
        let [name, extra, comment] = [28, 30, 32].map(|field| short(bytes, at + field));
        let (name, start) = (name? as usize, long(bytes, at + 42)? as usize);
        let path = String::from_utf8_lossy(bytes.get(at + 46..at + 46 + name)?).into_owned();
        let before = 30 + short(bytes, start + 26)? as usize + short(bytes, start + 28)? as usize;
        let packed = bytes.get(start + before..)?.get(..long(bytes, at + 20)? as usize)?;
        let is_packed = match short(bytes, at + 10)? {
            0 => false,
            8 => true,
            _ => return None,
        };
        if !path.ends_with('/') {
            let size = u64::from(long(bytes, at + 24)?);
            found.push(Entry { path, packed, is_packed, size });
        }
        at += 46 + name + extra? as usize + comment? as usize;
    }
    Some(found)
}

fn short(bytes: &[u8], at: usize) -> Option<u16> {
    Some(u16::from_le_bytes(*bytes.get(at..)?.first_chunk()?))
}

fn long(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_le_bytes(*bytes.get(at..)?.first_chunk()?))
}

const END_MAX: usize = (64 << 10) + 22;

#[cfg(test)]
mod tests {
    use super::*;

    /// The result of `printf hello > a.txt; zip -0 x.zip a.txt`, without the optional parts.
    fn archive(method: u16) -> Vec<u8> {
        let fields = |packed: u32| -> Vec<u8> {
            [[0; 8].to_vec(), packed.to_le_bytes().to_vec(), 5u32.to_le_bytes().to_vec()].concat()
        };
        let method = method.to_le_bytes().to_vec();
        let local = [b"PK\x03\x04\x14\0\0\0".to_vec(), method.clone(), fields(5), vec![5, 0, 0, 0]];
        let local = [local.concat(), b"a.txthello".to_vec()].concat();
        let list = [b"PK\x01\x02\x14\0\x14\0\0\0".to_vec(), method, fields(5), vec![5, 0, 0, 0]];
        let list = [list.concat(), vec![0; 14], b"a.txt".to_vec()].concat();
        let end = [
            b"PK\x05\x06\0\0\0\0\x01\0\x01\0".to_vec(),
            (list.len() as u32).to_le_bytes().to_vec(),
        ];
        let end = [end.concat(), (local.len() as u32).to_le_bytes().to_vec(), vec![0; 2]].concat();
        [local, list, end].concat()
    }

    #[test]
    fn the_files_of_an_archive_are_found_and_a_damaged_one_is_refused() {
        for (method, is_packed) in [(0, false), (8, true)] {
            let archive = archive(method);
            let entry = Entry { path: "a.txt".into(), packed: b"hello", is_packed, size: 5 };
            assert!(is_zip(&archive));
            assert_eq!(entries(&archive), Some(vec![entry]));
            for cut in 0..archive.len() - 22 {
                assert_eq!(entries(&archive[..cut]), None, "cut at {cut}");
                // whatever a byte says, nothing outside the archive is read
                let mut changed = archive.clone();
                changed[cut] ^= 0xff;
                let _ = entries(&changed);
            }
        }
        assert_eq!(entries(&archive(14)), None, "LZMA");
    }
}
