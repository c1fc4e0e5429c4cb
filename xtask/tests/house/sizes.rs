//! Checks the size of files and folders. Clippy checks that of functions.

use crate::source::{ALL, Facts};
use std::collections::BTreeMap;

const FILE_LINES: usize = 800;

/// Twenty Rust files and a `mod.rs`. A file is hard to find in a longer list.
const FOLDER_FILES: usize = 21;

/// Folders that are flat lists of files of one kind, each with its own limit.
const FLAT_LISTS: [(&str, usize); 1] = [
    // a file for each group of words, named like its translation
    ("web/model/src/text/en", 40),
];

/// Returns the folders with too many of these files.
fn large_folders<'a>(files: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (folder, _) in files.into_iter().filter_map(|file| file.rsplit_once('/')) {
        *counts.entry(folder).or_default() += 1;
    }
    let describe = |(folder, count)| {
        let own = FLAT_LISTS.iter().find(|(name, _)| *name == folder);
        let limit = own.map_or(FOLDER_FILES, |(_, limit)| *limit);
        (count > limit).then(|| format!("{folder}: {count} files, {limit} at most"))
    };
    counts.into_iter().filter_map(describe).collect()
}

#[test]
fn every_file_says_what_it_is_and_stays_short() {
    let mut wrong = vec![];
    for Facts { source, .. } in ALL.iter() {
        if !source.text.starts_with("//!") {
            wrong.push(format!("{}: does not open with //!", source.name));
        }
        let lines = source.text.lines().count();
        if lines > FILE_LINES {
            wrong.push(format!("{}: {lines} lines, {FILE_LINES} at most", source.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_folder_has_too_many_files() {
    let wrong = large_folders(ALL.iter().map(|facts| facts.source.name.as_str()));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_folder_is_counted_without_its_subfolders() {
    let mut files = vec!["a/b.rs"; FOLDER_FILES];
    files.push("a/c/d.rs");
    assert_eq!(large_folders(files.clone()), [""; 0]);
    files.push("a/e.rs");
    assert_eq!(large_folders(files), ["a: 22 files, 21 at most"]);
}
