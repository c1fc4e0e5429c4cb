//! Changed copies of the page.

use crate::{dist, root};
use std::{fs, io, path::PathBuf};

/// Writes a changed copy of the page to a folder with this name in `target/`. `change` gets each file's name and content.
/// The copy has no service worker, which would refuse the changed files.
///
/// # Errors
/// If a file can't be read or written.
pub fn changed(to: &str, change: impl Fn(&str, Vec<u8>) -> Vec<u8>) -> io::Result<PathBuf> {
    let folder = root().join("target").join(to);
    fs::create_dir_all(&folder)?;
    for file in fs::read_dir(&folder)? {
        let path = file?.path();
        if path.is_file() {
            fs::remove_file(path)?; // of an earlier build
        }
    }
    for file in fs::read_dir(dist())? {
        let (path, name) = file.map(|file| (file.path(), file.file_name()))?;
        if path.is_file() {
            fs::write(folder.join(&name), change(&name.to_string_lossy(), fs::read(path)?))?;
        }
    }
    let index = folder.join("index.html");
    fs::write(&index, fs::read_to_string(&index)?.replace("\"deployment\"", "\"changed\""))?;
    folder.canonicalize()
}

/// Makes a copy whose program gets at most this many pages of memory, of 64 KB each.
///
/// # Errors
/// If a file can't be read or written.
pub fn with_memory(pages: u32) -> io::Result<PathBuf> {
    changed("small-dist", |name, bytes| match name.ends_with("_bg.wasm") {
        true => limited(&bytes, pages),
        false => bytes,
    })
}

/// Sets a limit on the memory of a WebAssembly program.
fn limited(program: &[u8], pages: u32) -> Vec<u8> {
    let (mut out, mut at) = (program[..8].to_vec(), 8);
    while let Some(&kind) = program.get(at) {
        let (size, start) = number(program, at + 1);
        let end = start + size as usize;
        if kind == MEMORY {
            // one memory without a limit: its count, a flag, and the number of pages that it starts with
            let (least, _) = number(program, start + 2);
            let limits = [vec![1, 1], written(least), written(pages)].concat();
            out.extend([vec![MEMORY], written(limits.len() as u32), limits].concat());
        } else {
            out.extend(&program[at..end]);
        }
        at = end;
    }
    out
}

const MEMORY: u8 = 5;

/// Reads a number in LEB128. Returns it with the offset of its end.
fn number(bytes: &[u8], mut at: usize) -> (u32, usize) {
    let (mut value, mut shift) = (0, 0);
    loop {
        value |= u32::from(bytes[at] & 0x7f) << shift;
        at += 1;
        if bytes[at - 1] < 0x80 {
            return (value, at);
        }
        shift += 7;
    }
}

fn written(mut value: u32) -> Vec<u8> {
    let mut out = Vec::new();
    while value >= 0x80 {
        out.push(value as u8 | 0x80);
        value >>= 7;
    }
    out.push(value as u8);
    out
}
