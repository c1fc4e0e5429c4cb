//! Reads files that were dropped on the page or pasted into it. Folders are read with everything in them.

use super::{Given, read, read_all, stream::reason};
use js_sys::{Array, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, File, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};

/// Reads the files and folders of a drop or a paste.
pub fn read_dropped(data: &DataTransfer, on: impl Fn(Given) + 'static) {
    let items = data.items();
    // the browser provides the entries only during the event
    let entries = (0..items.length()).filter_map(|at| items.get(at)?.webkit_get_as_entry().ok()?);
    let entries: Vec<FileSystemEntry> = entries.collect();
    match data.files() {
        Some(files) if !entries.iter().any(FileSystemEntry::is_directory) => read(&files, on),
        _ => spawn_local(async move {
            match files_in(entries).await {
                Ok(files) => read_all(files, &on).await,
                Err(error) => on(Given::Refused(reason(error))),
            }
        }),
    }
}

/// Returns all files in these folders, each with its path.
async fn files_in(mut entries: Vec<FileSystemEntry>) -> Result<Vec<(String, File)>, JsValue> {
    let mut files = Vec::new();
    while let Some(entry) = entries.pop() {
        let path = entry.full_path().trim_start_matches('/').to_string();
        if entry.is_directory() {
            let reader = entry.unchecked_into::<FileSystemDirectoryEntry>().create_reader();
            // each call returns some of the entries, and the last call none
            loop {
                let some = Promise::new(&mut |ok, no| {
                    let _ = reader.read_entries_with_callback_and_callback(&ok, &no);
                });
                let some: Array = JsFuture::from(some).await?.unchecked_into();
                if some.length() == 0 {
                    break;
                }
                entries.extend(some.iter().map(JsCast::unchecked_into::<FileSystemEntry>));
            }
        } else {
            let entry: FileSystemFileEntry = entry.unchecked_into();
            let file = Promise::new(&mut |ok, no| entry.file_with_callback_and_callback(&ok, &no));
            files.push((path, JsFuture::from(file).await?.unchecked_into()));
        }
    }
    Ok(files)
}
