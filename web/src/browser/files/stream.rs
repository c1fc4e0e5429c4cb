//! Reads files piece by piece with the browser's streams, and unpacks them.

use js_sys::{Array, ArrayBuffer, Function, Object, Promise, Reflect, Uint8Array};
use model::state::ui::notice::Refusal;
use wasm_bindgen::{JsCast, JsValue, prelude::wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, ReadableStream};

#[wasm_bindgen]
extern "C" {
    /// `web_sys` has this type only among its unstable interfaces.
    type DecompressionStream;
    #[wasm_bindgen(constructor, catch)]
    fn new(format: &str) -> Result<DecompressionStream, JsValue>;
}

/// The most bytes that are read at a time.
pub const PIECE: u64 = 4 << 20;

pub async fn starts_with(file: &Blob, magic: &[u8]) -> bool {
    let Ok(start) = file.slice_with_i32_and_i32(0, magic.len() as i32) else { return false };
    let start = JsFuture::from(start.array_buffer()).await;
    start.is_ok_and(|start| Uint8Array::new(&start).to_vec() == magic)
}

/// Unpacks a stream. `format` is one of the browser's names: `gzip`, or `deflate-raw` for a file in a zip archive.
pub fn unpacked(stream: &ReadableStream, format: &str) -> Result<ReadableStream, JsValue> {
    let pair = DecompressionStream::new(format)?;
    Ok(stream.pipe_through(pair.unchecked_ref()))
}

/// Unpacks bytes that are already in memory. Stops as soon as there are more than `most`.
pub async fn inflated(packed: &[u8], format: &str, most: u64) -> Result<Vec<u8>, JsValue> {
    let blob = Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(packed)))?;
    let reader = reader(&unpacked(&blob.stream(), format)?)?;
    let (mut bytes, mut buffer) = (Vec::new(), ArrayBuffer::new(PIECE as u32));
    while let Some(piece) = next(&reader, &buffer).await? {
        make_room(&mut bytes, piece.length() as usize);
        bytes.extend(piece.to_vec());
        if bytes.len() as u64 > most {
            break;
        }
        buffer = piece.buffer();
    }
    Ok(bytes)
}

/// Lets a list grow by an eighth at a time. Doubling a large one would take more memory than a page can have.
pub fn make_room(bytes: &mut Vec<u8>, more: usize) {
    if bytes.capacity() - bytes.len() < more {
        bytes.reserve_exact(more.max(bytes.len() / 8));
    }
}

/// Returns a reader that fills the same buffer again and again, if the stream supports it. The other kind of reader allocates a
/// new buffer for every piece.
pub fn reader(stream: &ReadableStream) -> Result<Object, JsValue> {
    let (get, options) = (Reflect::get(stream, &"getReader".into())?, Object::new());
    let get: Function = get.dyn_into()?;
    Reflect::set(&options, &"mode".into(), &"byob".into())?;
    get.call1(stream, &options).or_else(|_| get.call0(stream))?.dyn_into()
}

/// Returns the next piece, if possible in the buffer's memory, or `None` at the end.
pub async fn next(reader: &Object, buffer: &ArrayBuffer) -> Result<Option<Uint8Array>, JsValue> {
    let read: Function = Reflect::get(reader, &"read".into())?.dyn_into()?;
    let piece: Promise = read.call1(reader, &Uint8Array::new(buffer))?.dyn_into()?;
    let piece = JsFuture::from(piece).await?;
    let piece = Reflect::get(&piece, &"value".into())?.dyn_into::<Uint8Array>().ok();
    Ok(piece.filter(|piece| piece.length() > 0))
}

/// Returns the browser's own explanation of an error.
pub fn reason(error: JsValue) -> Refusal {
    let message = error.dyn_ref::<js_sys::Error>().map(|error| String::from(error.message()));
    Refusal::Engine(message.unwrap_or_default().into())
}
