//! Unpacks archives, including archives within archives.

use super::{stream::inflated, zip};
use crate::browser::files::archive::{self, Named, damaged, is_left_over};
use model::state::ui::notice::Refusal;

/// The first bytes of a gzip file.
pub const GZIP: [u8; 2] = [0x1f, 0x8b];
/// How deep archives may be nested. An archive that contains itself would never end.
const DEPTH_MAX: usize = 5;

/// Returns the files in an archive, or the file itself if it isn't one. Together, they may have at most `bytes_max` bytes.
pub async fn unpack(file: Named, bytes_max: u64) -> Result<Vec<Named>, Refusal> {
    let (mut left, mut files, mut room) = (vec![(file, 0)], Vec::new(), bytes_max);
    while let Some(((name, bytes), depth)) = left.pop() {
        let Some(inside) = inside(&name, &bytes, room).await?.filter(|_| depth < DEPTH_MAX) else {
            files.push((name, bytes));
            continue;
        };
        let size: u64 = inside.iter().map(|(_, bytes)| bytes.len() as u64).sum();
        room = room.checked_sub(size).ok_or(Refusal::TooLarge)?;
        let inside = inside.into_iter().filter(|(path, _)| !is_left_over(path));
        let inside = inside.map(|(path, bytes)| ((in_folder(&name, path), bytes), depth + 1));
        left.extend(inside.collect::<Vec<_>>().into_iter().rev());
    }
    Ok(files)
}

/// Puts a data directory that was packed without its folder into a folder with the archive's name, so that several directories
/// don't mix.
fn in_folder(archive: &str, path: String) -> String {
    let name = archive.rsplit('/').next().unwrap_or_default();
    match path.starts_with("member/") {
        true => format!("{}/{path}", name.split('.').next().unwrap_or_default()),
        false => path,
    }
}

/// Returns the files in an archive, or `None` if the file isn't one.
async fn inside(name: &str, bytes: &[u8], room: u64) -> Result<Option<Vec<Named>>, Refusal> {
    if bytes.starts_with(&GZIP) {
        let unpacked = gunzip(bytes, room).await.ok_or_else(damaged)?;
        return Ok(Some(vec![(name.trim_end_matches(".gz").into(), unpacked)]));
    }
    if !zip::is_zip(bytes) {
        return archive::unpack(bytes);
    }
    let entries = zip::entries(bytes).ok_or_else(damaged)?;
    if entries.iter().map(|entry| entry.size).sum::<u64>() > room {
        return Err(Refusal::TooLarge);
    }
    let mut files = Vec::new();
    for entry in entries {
        let content = match entry.is_packed {
            true => inflated(entry.packed, "deflate-raw", entry.size).await,
            false => Ok(entry.packed.to_vec()),
        };
        files.push((entry.path, content.map_err(|_| damaged())?));
    }
    Ok(Some(files))
}

/// Unpacks gzip as `gzip -d` does: it may have several parts, and zeros at its end. A browser takes exactly one part, and checks
/// its sum. So each place at which a part may end is tried.
async fn gunzip(mut packed: &[u8], room: u64) -> Option<Vec<u8>> {
    let (mut all, mut failures) = (Vec::new(), 0);
    'parts: while packed.iter().any(|byte| *byte != 0) && all.len() as u64 <= room {
        let starts =
            (1..packed.len()).filter(|at| packed[*at..].starts_with(&[GZIP[0], GZIP[1], DEFLATE]));
        // a part ends with its size, which has zeros of its own
        let last = packed.iter().rposition(|byte| *byte != 0)? + 1;
        let ends = [1, 2, 0, 3, 4]
            .map(|zeros| last + zeros)
            .into_iter()
            .filter(|end| *end <= packed.len());
        for end in starts.chain(ends) {
            if let Ok(part) = inflated(&packed[..end], "gzip", room - all.len() as u64).await {
                if all.is_empty() {
                    all = part
                } else {
                    all.extend(part)
                }
                packed = &packed[end..];
                continue 'parts;
            }
            failures += 1;
            if failures > FAILURES_MAX {
                break;
            }
        }
        return None;
    }
    Some(all)
}

/// The third byte of every gzip file.
const DEFLATE: u8 = 8;
/// The first bytes of a part may also occur by chance, about once in 16 MB.
const FAILURES_MAX: usize = 40;
