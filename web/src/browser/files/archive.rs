//! Reads and writes tar archives, the form in which operators pass data directories on. [`crate::browser::files`] unpacks zip and gzip.

use engine::{etcd::data_dir::Files, text};
use model::state::ui::notice::Refusal;
use std::io::{self, Read};

/// A path and the content of its file.
pub type Named = (String, Vec<u8>);

/// Returns the files in a tar archive, or `None` if the file isn't one.
///
/// # Errors
/// The archive is damaged, or is compressed in a format that browsers can't unpack.
pub fn unpack(bytes: &[u8]) -> Result<Option<Vec<Named>>, Refusal> {
    if let Some((_, how)) = OTHERS.iter().find(|(begin, _)| bytes.starts_with(begin)) {
        return Err(Refusal::Engine(text!("it's packed with {}: unpack it first", how)));
    }
    // whatever the tar library reports, an archive that can't be read to its end was truncated
    let unreadable = |_: io::Error| damaged();
    if bytes.get(MAGIC_AT..MAGIC_AT + MAGIC.len()) != Some(MAGIC) {
        return Ok(None);
    }
    let mut files = Vec::new();
    for entry in tar::Archive::new(bytes).entries().map_err(unreadable)? {
        let mut entry = entry.map_err(unreadable)?;
        let path = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
        if entry.header().entry_type().is_file() && !is_left_over(&path) {
            let mut content = Vec::with_capacity(entry.size().min(bytes.len() as u64) as usize);
            entry.read_to_end(&mut content).map_err(unreadable)?;
            files.push((path.trim_start_matches("./").to_string(), content));
        }
    }
    Ok(Some(files))
}

/// Returns true for files that macOS adds to archives, and for the empty segment that etcd keeps ready.
pub fn is_left_over(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.starts_with("._") || [".DS_Store", "0.tmp", "1.tmp"].contains(&name)
}

/// Packs a data directory into an archive, in a folder with this name. Equal files give equal bytes.
pub fn pack(folder: &str, files: &Files) -> io::Result<Vec<u8>> {
    let mut archive = tar::Builder::new(Vec::new());
    let header = |kind, mode, size: usize| {
        let mut header = tar::Header::new_ustar();
        header.set_entry_type(kind);
        header.set_mode(mode);
        header.set_size(size as u64);
        header.set_mtime(0);
        header
    };
    // etcd warns about a data directory that others may read
    for inner in ["", "member/", "member/snap/", "member/wal/"] {
        let mut header = header(tar::EntryType::Directory, 0o700, 0);
        archive.append_data(&mut header, format!("{folder}/{inner}"), io::empty())?;
    }
    for (path, bytes) in files {
        let mut header = header(tar::EntryType::Regular, 0o600, bytes.len());
        archive.append_data(&mut header, format!("{folder}/{path}"), &bytes[..])?;
    }
    archive.into_inner()
}

pub fn damaged() -> Refusal {
    Refusal::Engine(text!("the archive is damaged or incomplete: copy it again"))
}

/// The formats that browsers can't unpack, by their first bytes.
const OTHERS: [(&[u8], &str); 5] = [
    (b"\xfd7zXZ", "xz"),
    (b"\x28\xb5\x2f\xfd", "zstd"),
    (b"BZh", "bzip2"),
    (b"7z\xbc\xaf", "7-Zip"),
    (b"Rar!", "RAR"),
];

const MAGIC: &[u8] = b"ustar";
const MAGIC_AT: usize = 257;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_survive_packing_and_unpacking() {
        let files: Files =
            [("member/snap/db", 5_000), ("member/wal/0000000000000000-0000000000000000.wal", 700)]
                .map(|(path, len)| (path.to_string(), vec![7; len]))
                .into();
        let packed = pack("n1.etcd", &files).expect("it goes to memory");
        assert_eq!(packed, pack("n1.etcd", &files).expect("it goes to memory"));
        let want: Vec<Named> =
            files.into_iter().map(|(path, bytes)| (format!("n1.etcd/{path}"), bytes)).collect();
        assert_eq!(unpack(&packed), Ok(Some(want)));
        assert_eq!(unpack(&packed[..packed.len() / 2]), Err(damaged()));
    }

    #[test]
    fn an_unsupported_archive_format_is_named() {
        let refused = unpack(b"\xfd7zXZ\0\0");
        let Err(Refusal::Engine(why)) = refused else { panic!("{refused:?}") };
        assert_eq!(why, "it's packed with xz: unpack it first");
    }

    #[test]
    fn a_file_that_is_no_archive_is_left_alone() {
        assert_eq!(unpack(&[1; 600]), Ok(None));
    }
}
