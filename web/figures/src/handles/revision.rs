//! The handle at the revision that the composed request reads, watches from or compacts at.

use super::HandleBuilder;
use crate::{
    gesture::{Gesture, Handle, Target, Verb},
    read::Rows,
    scene::{Anchor, Element, HandleId, Hue, Point, Rect, Scale, Scene, Shape, Style, Text},
    widgets::Painter,
};

/// A handle can be dropped at the start, the middle and the end of a fold.
const TARGETS_IN_FOLD: i64 = 3;

impl Painter<'_> {
    /// Draws the handle into the line above an axis, with a line down to `bottom`.
    pub fn revision_handle(
        &self,
        scene: &mut Scene,
        handles: &mut HandleBuilder,
        rows: &Rows,
        scale: Scale,
        line: Rect,
        bottom: i32,
    ) {
        let (theme, text) = (&self.theme, &self.words.handles);
        let Some((verb, revision)) = handles.pending else {
            return;
        };
        let Some(handle) = handle(scale, Rect { bottom, ..line }, verb, revision) else {
            return;
        };

        let is_compacted =
            rows.rows.iter().flat_map(|row| &row.store).any(|it| it.compacted >= revision);
        let (name, hue) = match verb {
            Verb::Compact => (text.compact_at, if is_compacted { Hue::Grey } else { Hue::Alarm }),
            Verb::Watch => (text.watch_from, Hue::You),
            Verb::Put | Verb::Get | Verb::Delete | Verb::Txn | Verb::Lease => {
                (text.read_at, Hue::You)
            }
        };

        // a read includes its revision, and the other two begin with it
        let x = scale.start_of(revision + i64::from(verb == Verb::Get)) - theme.stroke;
        let name = Text::words(format!("{name} {revision}"));
        let mut knob =
            theme.chip(HandleId::Revision(verb).shared(), name, Style::Solid, line, Anchor::Middle);
        // the line of a read is next to the following number, so its name hangs back over its own
        let stem_x =
            if verb == Verb::Get { knob.rect.right - theme.margin } else { line.center_x() };
        knob.rect = knob.rect.translate(Point { x: x - stem_x, y: 0 }).clamp_x(line);
        scene.remove_labels_at(knob.rect);

        let stem = Rect { left: x, top: knob.rect.bottom, right: x + theme.stroke, bottom };
        scene.add(Element::new(HandleId::Line.shared(), stem, Shape::Round, Style::Solid).hue(hue));
        handles.add(scene, knob.shape(Shape::Round).hue(hue), text.move_handle, handle);
    }
}

fn handle(scale: Scale, area: Rect, verb: Verb, revision: i64) -> Option<Handle> {
    let first = scale.columns.first()?.from;
    let last = scale.columns.last()?.to;
    let choose = |revision: i64| Gesture::ChooseRevision(verb, revision.clamp(first, last));
    let code = if verb == Verb::Compact { "compaction " } else { "--rev=" };

    let mut targets = Vec::new();
    for (position, column) in scale.columns.iter().enumerate() {
        let mut rest = scale.column(position, area);
        let parts = (column.to - column.from + 1).min(TARGETS_IN_FOLD);
        for part in 0..parts {
            let revision = column.from + (column.to - column.from) * part / (parts - 1).max(1);
            targets.push(Target {
                rect: rest.take_left(rest.width() / (parts - part) as i32),
                msg: Some(choose(revision)),
                code: format!("{code}{revision}"),
                // a fold opens at the revision that is chosen, so its preview waits for the drop
                is_previewed: !column.is_fold(),
                ..Target::default()
            });
        }
    }

    Some(Handle {
        tap: Some(choose(if revision > first { revision - 1 } else { last })),
        keys: vec![("ArrowLeft", choose(revision - 1)), ("ArrowRight", choose(revision + 1))],
        targets,
    })
}
