//! The sentence that says what a version of a program does, for a reader who skips its code.

use super::{ProgramsBuilder, id};
use crate::{
    read::programs::ProgramView,
    scene::{Anchor, Element, Layer, Rect, Text},
};
use engine::etcd::etcdctl::example::Example;

/// Returns a version's sentence as one label for each line, in the middle of a frame's height.
pub(super) fn labels(
    out: &ProgramsBuilder,
    version: Example,
    frame: Rect,
    anchor: Anchor,
) -> Vec<Element> {
    let (theme, letter) = (out.theme, version.side_name().to_ascii_uppercase());
    let (wrong, right) = out.words.programs.behaviour(version.recipe);
    let sentence = format!("{letter} · {}", if version.is_wrong() { wrong } else { right });
    let lines = theme.wrap(&sentence, frame.width());
    let block = frame.with_height(theme.line_height * lines.len() as i32);
    Vec::from_iter(lines.iter().enumerate().map(|(at, line)| {
        let id = id(Layer::Elements, format!("{version:?} does {at}"));
        theme.label(id, &Text::note(line), block.row(at, lines.len()), anchor)
    }))
}

/// Writes all sentences into the last lines of a stage, if it can spare them. Returns whether it has.
pub(super) fn draw_below(out: &mut ProgramsBuilder, stage: &mut Rect, spare: i32) -> bool {
    let mut versions = Vec::new();
    for version in out.view.shown.iter().filter_map(ProgramView::version) {
        if !versions.contains(&version) {
            versions.push(version);
        }
    }
    let height = |version: &Example| {
        out.theme.line_height * labels(out, *version, *stage, Anchor::Middle).len() as i32
    };
    let heights = Vec::from_iter(versions.iter().map(height));
    let needed = heights.iter().sum();
    if versions.is_empty() || spare < needed {
        return false;
    }

    let mut block = stage.take_bottom(needed);
    for (version, height) in versions.into_iter().zip(heights) {
        for label in labels(out, version, block.take_top(height), Anchor::Middle) {
            out.scene.add(label);
        }
    }
    true
}
