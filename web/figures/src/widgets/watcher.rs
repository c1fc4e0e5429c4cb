//! A watcher: a tag with its client and its group.

use super::{Painter, blue_if};
use crate::{
    read::{
        Row,
        entry::short_names::WHOLE_KEY_LETTERS,
        inside::watchers::{Cursor, Group},
    },
    scene::{Anchor, Beat, Element, ElementKind, Em, Inner, Rect, Scene, Style, Text, Tone},
};
use engine::{base::MachineId, sim::Peer};

/// Tags share a line as long as each has this width.
const TAG_WIDTH: Em = Em(7.5);

impl Painter<'_> {
    /// Draws a member's first watchers into a line, and counts the others.
    pub fn watchers(&self, scene: &mut Scene, row: &Row, mut line: Rect, anchor: Anchor) {
        let (theme, member) = (&self.theme, row.member.id);
        let room = (line.width() / theme.px(TAG_WIDTH)).max(1) as usize;
        let cursors = &row.watchers.cursors[..room.min(row.watchers.cursors.len())];
        if let others @ 1.. = row.watchers.count() - cursors.len() {
            let count = theme
                .fit([Text::literal(format!("+{others}")).tone(Tone::Muted)], line.width() / 2);
            let frame = line.take_right(theme.width(&count) + theme.gap);
            scene.add(theme.label(
                ElementKind::MoreWatchers.of(member),
                &count,
                frame,
                Anchor::End,
            ));
        }

        let share = line.width() / cursors.len().max(1) as i32;
        for cursor in cursors {
            let group = Text::words(self.words.inside.group(cursor.group));
            scene.add(self.watcher(
                member,
                cursor,
                group,
                self.in_column(line.take_left(share)),
                anchor,
            ));
        }
    }

    /// Returns a watcher's tag, with a word on its state. With room, it also names the keys.
    pub fn watcher(
        &self,
        member: MachineId,
        cursor: &Cursor,
        state: Text,
        frame: Rect,
        anchor: Anchor,
    ) -> Element {
        let theme = &self.theme;
        let client = self.client(cursor.client);
        let keys = Text::literal(format!("{} ·", last_segment(&cursor.key))) + state.clone();
        let details =
            [Text::words(self.words.rows.watches) + keys.clone(), keys, state, Text::default()];
        let bare = Text::literal(Peer::Client(cursor.client)).bold();
        let wordings = details.map(|it| [client.clone() + it.clone(), bare.clone() + it]);
        let text = theme.fit(wordings.into_iter().flatten(), frame.width() - theme.padding);

        let style = match cursor.group {
            // its lane says its group
            _ if cursor.is_followed => Style::Solid,
            Group::Synced => Style::Outlined,
            Group::Unsynced => Style::Dashed,
            Group::Victim => Style::Bold,
        };
        let tag = theme.chip(Inner::Watcher(cursor.id).of(member), text, style, frame, anchor);
        let aliases = [cursor.key.clone(), format!("next {}", cursor.next)];
        tag.hue(blue_if(cursor.is_followed))
            .classes(&format!("{:?}", cursor.group).to_lowercase())
            .aliases(aliases)
            .beat(Beat::Request)
            .changes(Beat::Answer)
    }
}

/// Returns `pods/*` for `/registry/pods/*`. A range and a short key stay whole.
pub fn last_segment(keys: &str) -> &str {
    match keys.trim_end_matches(['*', '/']).rfind('/') {
        Some(slash) if !keys.starts_with('[') && keys.chars().count() > WHOLE_KEY_LETTERS => {
            &keys[slash + 1..]
        }
        _ => keys,
    }
}
