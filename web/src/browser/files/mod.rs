//! Reads the files that a visitor chooses, drops or pastes. A large file is read piece by piece, so that the page can show its
//! progress and stop it, and the file is in memory only once.

pub mod archive;
mod dropped;
mod stream;
pub mod text;
mod unpack;
mod zip;

use crate::browser::{dom, files::archive::Named};
pub use dropped::read_dropped;
use gloo_events::EventListener;
use js_sys::{ArrayBuffer, Reflect};
use model::state::{files::Progress, ui::notice::Refusal};
use stream::{next, reader, reason, unpacked};
use unpack::{GZIP, unpack};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

/// The state or the result of reading files.
pub enum Given {
    /// Large files are still being read.
    Reading(Progress),
    Refused(Refusal),
    /// All files, unpacked, each with its path.
    Read(Vec<Named>),
}

/// The most bytes that are read at once. Three members with five segments each fit, but a database at etcd's default quota of 2 GB
/// doesn't.
const BYTES_MAX: u64 = 3 << 29;

/// Lets the visitor choose files or a folder, and reads them.
pub fn choose(folder: bool, on: impl Fn(Given) + 'static) -> Option<()> {
    let input: web_sys::HtmlInputElement =
        dom::document().create_element("input").ok()?.dyn_into().ok()?;
    input.set_type("file");
    input.set_multiple(true);
    if folder {
        input.set_attribute("webkitdirectory", "").ok()?;
    }
    let chosen = input.clone();
    let listener = EventListener::once(&input, "change", move |_| {
        if let Some(files) = chosen.files() {
            read(&files, on);
        }
    });
    listener.forget();
    input.click();
    Some(())
}

fn read(files: &web_sys::FileList, on: impl Fn(Given) + 'static) {
    let files = (0..files.length()).filter_map(|at| files.get(at));
    let files: Vec<(String, File)> = files.map(|file| (path(&file), file)).collect();
    spawn_local(async move { read_all(files, &on).await });
}

/// Returns a file's path within the chosen folder, or else its name.
fn path(file: &File) -> String {
    let path = Reflect::get(file, &"webkitRelativePath".into()).ok();
    let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
    path.unwrap_or_else(|| file.name())
}

async fn read_all(mut files: Vec<(String, File)>, on: &impl Fn(Given)) {
    files.retain(|(path, _)| !archive::is_left_over(path));
    let size = files.iter().map(|(_, file)| file.size() as u64).sum();
    if size > BYTES_MAX {
        return on(Given::Refused(Refusal::TooLarge));
    }
    let mut progress = Progress { size: Some(size), ..Progress::default() };
    let mut read = Vec::new();
    for (path, file) in files {
        let (before, is_gzip) = (progress.read, stream::starts_with(&file, &GZIP).await);
        let mut one = read_one(path.clone(), &file, is_gzip, &mut progress, on).await;
        if is_gzip && matches!(one, Err(Refusal::Engine(_))) {
            // browsers only read plain gzip, so `unpack` gets the bytes as they are
            progress.read = before;
            one = read_one(path, &file, false, &mut progress, on).await;
        }
        let unpacked = match one {
            Ok(_) if progress.stopped.get() => return,
            Ok(one) => unpack(one, BYTES_MAX).await,
            Err(why) => Err(why),
        };
        match unpacked {
            Ok(files) => read.extend(files),
            Err(why) => return on(Given::Refused(why)),
        }
    }
    on(Given::Read(read));
}

/// Reads one file, or only its beginning if the visitor stops. A gzip file is unpacked while it's read.
async fn read_one(
    mut path: String,
    file: &File,
    is_gzip: bool,
    progress: &mut Progress,
    on: &impl Fn(Given),
) -> Result<Named, Refusal> {
    let (mut bytes, mut stream) = (Vec::new(), file.stream());
    if is_gzip {
        progress.size = None;
        stream = unpacked(&stream, "gzip").map_err(reason)?;
        path.truncate(path.trim_end_matches(".gz").len());
    } else {
        bytes.reserve_exact(file.size() as usize);
    }
    let reader = reader(&stream).map_err(reason)?;
    let mut buffer = ArrayBuffer::new(stream::PIECE as u32);
    while let Some(piece) = next(&reader, &buffer).await.map_err(reason)? {
        let before = progress.read / stream::PIECE;
        progress.read += u64::from(piece.length());
        // a few compressed bytes can become any number of bytes
        if progress.read > BYTES_MAX {
            return Err(Refusal::TooLarge);
        }
        if progress.stopped.get() {
            break;
        }
        let at = bytes.len();
        stream::make_room(&mut bytes, piece.length() as usize);
        bytes.resize(at + piece.length() as usize, 0);
        piece.copy_to(&mut bytes[at..]);
        if progress.read / stream::PIECE > before {
            on(Given::Reading(progress.clone()));
        }
        buffer = piece.buffer();
    }
    Ok((path, bytes))
}
