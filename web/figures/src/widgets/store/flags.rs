//! The line below the keys: a flag at the revision of a read or a watcher, and the names of the marks.

use super::{Store, StoreFrames};
use crate::{
    read::{
        inside::watchers::{Cursor, is_watched},
        store::{History, Keys},
    },
    scene::{Anchor, ElementKind, Point, Rect, Scene, StorePart, Text},
    widgets::{Flag, Painter},
};
use engine::{base::MachineId, lab::script::TERMINAL};

/// Returns a watcher's flag, and the first of some keys that it watches. The flag names its key unless its stem shows that.
pub fn watcher_flag(
    painter: &Painter,
    member: MachineId,
    cursor: &Cursor,
    keys: &[&History],
    state: Option<Text>,
) -> (Flag, Option<usize>) {
    let line = keys.iter().position(|history| is_watched(&cursor.watched, &history.key));
    let is_obvious = line.is_some_and(|at| keys[at].key[..] == *cursor.key.as_bytes());
    (Flag::of_watcher(painter, member, cursor, !is_obvious, state), line)
}

impl Store<'_, '_> {
    pub(super) fn flags(
        &self,
        painter: &Painter,
        scene: &mut Scene,
        frames: &mut StoreFrames,
        keys: &Keys,
    ) {
        let (theme, text, view) = (&painter.theme, &painter.words.store, self.view);
        let mut line = frames.footer;
        let line =
            line.take_bottom(theme.chip_height + theme.gap.min(line.height() - theme.chip_height));

        // the count needs room too, if some watchers get no flag
        let count = |hidden| [text.more_watchers(hidden), format!("+{hidden}")].map(Text::note);
        let mut rest = line;
        if view.watcher_count > usize::from(view.read_at.is_none()) {
            rest.take_right(theme.width(&count(view.watcher_count)[1]) + theme.gap);
        }

        if let Some((revision, client)) = view.read_at
            && revision <= keys.revision
            && let Some(column) = frames.scale.around(revision, frames.body)
        {
            let top = Point { x: column.center_x(), y: frames.line(0).bottom - theme.gap };
            let flag =
                Flag::of_request(view.member, text.read_at(revision), revision, client == TERMINAL);
            flag.hang(painter, scene, &mut frames.space, top, rest);
        }

        let mut hidden = view.watcher_count;
        for cursor in &view.watchers {
            // its client still waits for the events that are on their way, although it's synced
            let sent = view
                .sent
                .iter()
                .filter(|(to, key, _)| *to == cursor.client && is_watched(&cursor.watched, key));
            let sent = sent.map(|(_, _, revision)| *revision).min();
            let state = sent.map(|_| Text::words(text.sending));
            let (flag, key) =
                watcher_flag(painter, view.member, cursor, &Vec::from_iter(&keys.histories), state);

            let y = key.map_or(frames.body.bottom, |key| frames.line(key).bottom - theme.gap);
            let next = sent.unwrap_or(cursor.next);
            // on the wall, it would look as if it held the compaction back
            let aside = if next == keys.compacted { theme.padding } else { 0 };
            let top = Point { x: frames.scale.start_of(next) + aside, y };
            if flag.hang(painter, scene, &mut frames.space, top, rest).is_some() {
                hidden -= 1;
            }
        }

        if hidden > 0 {
            let id = ElementKind::MoreWatchers.of(view.member);
            count(hidden).into_iter().find_map(|text| {
                let label = theme.label(id.clone(), &text, line, Anchor::End);
                let place = label.rect;
                frames.space.place(scene, label, [place])
            });
        }
    }

    /// Names the shaded revisions, and adds the footnote or the corner's `overflow`, where the flags leave room.
    pub(super) fn legends(
        &self,
        painter: &Painter,
        scene: &mut Scene,
        frames: &mut StoreFrames,
        past: Option<Rect>,
        overflow: Vec<Text>,
    ) {
        let (theme, member) = (&painter.theme, self.view.member);
        let line = Rect { bottom: frames.footer.top + theme.button_height, ..frames.footer };

        if let Some(past) = past {
            let name = Text::note(painter.words.store.compacted);
            let label = theme.label(
                StorePart::WallName.of(member),
                &name,
                line.with_x_of(past),
                Anchor::Middle,
            );
            let at = |frame: Rect, end| frame.align(label.rect.width(), label.rect.height(), end);
            let band = line.with_x_of(past);
            let at_wall = at(band.shrink_x(theme.gap), Anchor::End);
            // below the keys' names, it could be taken for one of them, so that comes last
            let before = at(Rect { right: band.left - theme.gap, ..line }, Anchor::End);
            let places = [label.rect, at_wall, at(band, Anchor::Start), before];
            let places = places.into_iter().filter(|rect| rect.right <= past.right);
            frames.space.place(scene, label.aliases(["removed by the compaction".into()]), places);
        }

        let rest = Rect { left: past.map_or(line.left, |past| past.right + theme.margin), ..line };
        overflow.iter().find_map(|text| {
            let label = theme.label(StorePart::Others.of(member), text, rest, Anchor::Start);
            let places = frames.space.along(rest, label.rect, theme.padding);
            frames.space.place(scene, label, places)
        });
    }
}
