//! Writes an animated GIF. A frame has only the rectangle that has changed, and what's the same within it is transparent.

use gif::{Encoder, EncodingError, Frame, Repeat};
use model::stable_sort::Order;
use std::{cmp::Reverse, collections::BTreeMap, ops::Range};

/// Red, green, blue and alpha.
type Pixel = [u8; 4];

/// The place of the transparent colour in each palette.
const TRANSPARENT: u8 = 0;
const MAX_COLOURS: usize = 255;
const DELAY_UNIT_MS: f64 = 10.0;

pub(super) struct GifWriter {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    shown: Vec<u8>,
    /// The newest frame waits here, because it lasts until the picture changes.
    pending: Option<Frame<'static>>,
}

/// Neighbours in a row that get the same colour, or with `None` keep theirs.
struct Run {
    colour: Option<u32>,
    length: usize,
}

impl GifWriter {
    pub fn new(width: u16, height: u16) -> Result<GifWriter, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        let shown = vec![0; usize::from(width) * usize::from(height) * size_of::<Pixel>()];
        Ok(GifWriter { encoder, width: width.into(), shown, pending: None })
    }

    /// Shows an opaque picture from now on.
    pub fn show(&mut self, pixels: Vec<u8>) -> Result<(), EncodingError> {
        let Some(frame) = difference(self.shown.as_chunks().0, pixels.as_chunks().0, self.width)
        else {
            return Ok(());
        };
        self.shown = pixels;
        self.pending.replace(frame).map_or(Ok(()), |done| self.encoder.write_frame(&done))
    }

    pub fn wait(&mut self, ms: f64) {
        if let Some(frame) = &mut self.pending {
            frame.delay += (ms / DELAY_UNIT_MS).round() as u16;
        }
    }

    pub fn finish(mut self) -> Result<Vec<u8>, EncodingError> {
        if let Some(frame) = &self.pending {
            self.encoder.write_frame(frame)?;
        }
        self.encoder.into_inner()
    }
}

/// Returns the frame that turns one picture into another, or `None` if they're the same.
fn difference(old: &[Pixel], new: &[Pixel], width: usize) -> Option<Frame<'static>> {
    let (columns, rows) = changed_area(old, new, width)?;
    let mut runs: Vec<Run> = Vec::new();
    for row in rows.clone() {
        for at in row * width + columns.start..row * width + columns.end {
            let colour = (new[at] != old[at]).then_some(u32::from_le_bytes(new[at]));
            match runs.last_mut() {
                Some(run) if run.colour == colour => run.length += 1,
                Some(_) | None => runs.push(Run { colour, length: 1 }),
            }
        }
    }

    let (palette, places) = choose_palette(&runs);
    let mut indexes = Vec::new();
    for Run { colour, length } in runs {
        indexes.resize(indexes.len() + length, colour.map_or(TRANSPARENT, |it| places[&it]));
    }
    let (width, height) = (columns.len() as u16, rows.len() as u16);
    let frame = Frame::from_palette_pixels(width, height, indexes, palette, Some(TRANSPARENT));
    Some(Frame { left: columns.start as u16, top: rows.start as u16, ..frame })
}

/// Returns the columns and the rows of the smallest rectangle around all changes.
fn changed_area(
    old: &[Pixel],
    new: &[Pixel],
    width: usize,
) -> Option<(Range<usize>, Range<usize>)> {
    let mut area = None;
    for (row, (old, new)) in old.chunks(width).zip(new.chunks(width)).enumerate() {
        let differs = |column: &usize| old[*column] != new[*column];
        let Some(first) = (0..width).find(differs) else { continue };
        let end = (first..width).rfind(differs).unwrap_or(first) + 1;
        let (columns, rows) = area.unwrap_or((first..end, row..row));
        area = Some((columns.start.min(first)..columns.end.max(end), rows.start..row + 1));
    }
    area
}

/// Returns a palette, and the place of each colour in it. The commonest colours are kept exactly, because a flat area shows the
/// smallest error.
fn choose_palette(runs: &[Run]) -> (Vec<u8>, BTreeMap<u32, u8>) {
    let mut counts = BTreeMap::<u32, usize>::new();
    for Run { colour, length } in runs {
        if let Some(colour) = colour {
            *counts.entry(*colour).or_default() += length;
        }
    }
    let mut kept: Vec<u32> = counts.keys().copied().collect();
    kept.order_by_key(|colour| Reverse(counts[colour]));
    kept.truncate(MAX_COLOURS);

    let nearest = |colour| {
        let places = kept.iter().zip(TRANSPARENT + 1..=u8::MAX);
        places.min_by_key(|(it, _)| distance(colour, **it)).map_or(TRANSPARENT, |(_, place)| place)
    };
    let places = counts.into_keys().map(|colour| (colour, nearest(colour))).collect();
    ([0].into_iter().chain(kept).flat_map(rgb).collect(), places)
}

fn rgb(colour: u32) -> [u8; 3] {
    let [red, green, blue, _] = colour.to_le_bytes();
    [red, green, blue]
}

fn distance(a: u32, b: u32) -> u32 {
    let (a, b) = (rgb(a), rgb(b));
    let square = |channel: usize| u32::from(a[channel].abs_diff(b[channel])).pow(2);
    square(0) + square(1) + square(2)
}

#[cfg(test)]
mod tests {
    use super::GifWriter;

    #[test]
    fn a_frame_has_only_what_has_changed_and_lasts_until_the_next_change() {
        // more colours than a palette holds
        let first: Vec<[u8; 4]> =
            (0..400_u16).map(|at| [at as u8, (at / 256) as u8, 0, 255]).collect();
        let mut second = first.clone();
        second[2 * 20 + 7] = [255; 4];
        second[3 * 20 + 5] = [255; 4];
        let mut writer = GifWriter::new(20, 20).unwrap();
        for picture in [&first, &second, &second] {
            writer.show(picture.concat()).unwrap();
            writer.wait(80.0);
        }

        let file = writer.finish().unwrap();
        let frames: Vec<_> = gif::Decoder::new(&file[..]).unwrap().into_iter().flatten().collect();
        let places: Vec<_> =
            frames.iter().map(|it| [it.left, it.top, it.width, it.height, it.delay]).collect();
        assert_eq!(places, [[0, 0, 20, 20, 8], [5, 2, 3, 2, 16]]);
        assert!(!frames[0].buffer.contains(&super::TRANSPARENT));
        assert_eq!(*frames[1].buffer, [0, 0, 1, 1, 0, 0]);
    }
}
