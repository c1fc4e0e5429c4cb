//! The line below the keys: a flag at the revision of a read or a watcher, and the names of the marks.

use super::StoreDrawing;
use crate::{
    read::{
        inside::watchers::{Cursor, Group, is_watched},
        store::Keys,
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Rect, Scene, Shape, StorePart, Style, Text, Tone,
    },
    widgets::watcher::last_segment,
};
use engine::{etcd::mvcc::watcher::WatcherId, lab::script::TERMINAL, sim::Peer};

/// Something that points at a revision.
struct Flag {
    /// Without a watcher, it's a read.
    watcher: Option<WatcherId>,
    revision: i64,
    /// The line of the key at which its stem ends.
    line: usize,
    wordings: Vec<Text>,
    style: Style,
    hue: Hue,
}

impl StoreDrawing<'_> {
    /// `overflow` has the wordings of a corner for which the first line had no room.
    pub(super) fn footer(&self, scene: &mut Scene, keys: &Keys, frame: Rect, overflow: &[Text]) {
        let (theme, text) = (&self.theme, &self.painter.words.store);
        let line = frame.with_height(theme.chip_height.min(frame.height()));
        let mut taken = Vec::new();

        // the count needs room too, if some watchers get no flag
        let count =
            |hidden| [Text::note(text.more_watchers(hidden)), Text::note(format!("+{hidden}"))];
        let mut rest = line;
        if self.view.watcher_count > usize::from(self.view.read_at.is_none()) {
            rest.take_right(theme.width(&count(self.view.watcher_count)[1]) + theme.gap);
        }

        if let Some(revision) = self.view.read_at.filter(|it| *it <= keys.revision) {
            let wordings = vec![
                Text::words(text.read_at(revision)),
                Text::literal(format!("--rev={revision}")),
            ];
            let (style, hue) = (Style::Solid, Hue::You);
            let flag = Flag { watcher: None, revision, line: 0, wordings, style, hue };
            self.flag(scene, keys, flag, rest, &mut taken);
        }

        let mut hidden = self.view.watcher_count;
        for cursor in &self.view.watchers {
            if let Some(tag) =
                self.flag(scene, keys, self.of_watcher(keys, cursor), rest, &mut taken)
            {
                let aliases = [cursor.key.clone(), format!("next {}", cursor.next)];
                scene.elements[tag].aliases.extend(aliases);
                scene.elements[tag].classes = format!("{:?}", cursor.group).to_lowercase();
                hidden -= 1;
            }
        }
        if hidden > 0 {
            let left = taken.iter().map(|it| it.right + theme.gap).fold(line.left, i32::max);
            let id = self.id(ElementKind::MoreWatchers);
            taken.push(self.write(scene, id, count(hidden), Rect { left, ..line }, Anchor::End));
        }
        self.legends(scene, keys, line, &taken, overflow);
    }

    fn of_watcher(&self, keys: &Keys, cursor: &Cursor) -> Flag {
        let (words, is_yours) = (self.painter.words, cursor.client == TERMINAL);
        let client = self.painter.client(cursor.client);
        let yours = Text::words(words.store.your_watcher(cursor.client));
        let is_named = self.painter.names.client(cursor.client).is_some();
        let name = if is_yours && !is_named { yours } else { client.clone() };
        let dot = || Text::literal("·");
        // its client still waits for the events that are on their way, although it's synced
        let sent = self.view.sent.iter();
        let sent =
            sent.filter(|(to, key, _)| *to == cursor.client && is_watched(&cursor.watched, key));
        let sent = sent.map(|(_, _, revision)| *revision).min();
        let group = Text::words(words.inside.group(cursor.group));
        let (group, state) = match (sent, cursor.group) {
            (Some(_), _) => (Text::words(words.store.sending), Text::default()),
            (None, Group::Synced) => {
                (group, dot() + Text::words(words.store.waits_for(cursor.next)))
            }
            (None, Group::Unsynced | Group::Victim) => {
                (group, dot() + Text::words(words.store.needs(cursor.next)))
            }
        };
        let revision = sent.unwrap_or(cursor.next);

        let lines = keys.histories.iter();
        let line = lines.clone().position(|it| is_watched(&cursor.watched, &it.key));
        let is_obvious =
            line.is_some_and(|at| keys.histories[at].key[..] == *cursor.key.as_bytes());
        let watched = if is_obvious && keys.histories.len() == 1 {
            Text::default()
        } else {
            dot() + Text::literal(last_segment(&cursor.key))
        };
        let mut wordings = Vec::new();
        // its stem shows the key and the revision, if the store has that key
        if !(self.labels.is_terse && is_obvious) {
            wordings.push(name.clone() + watched + dot() + group.clone() + state.clone());
            wordings.push(name.clone() + dot() + group.clone() + state);
        }
        wordings.extend([
            name + dot() + group.clone(),
            client.clone() + group,
            client,
            Text::literal(Peer::Client(cursor.client)).bold(),
        ]);
        let style = match cursor.group {
            _ if sent.is_some() => Style::Solid,
            Group::Synced => Style::Outlined,
            Group::Unsynced => Style::Dashed,
            Group::Victim => Style::Bold,
        };
        let hue = if is_yours || cursor.is_followed { Hue::You } else { Hue::Ink };
        let line = line.unwrap_or(keys.histories.len());
        Flag { watcher: Some(cursor.id), revision, line, wordings, style, hue }
    }

    /// Adds a flag in the first wording for which there's room at its revision, and returns its position in the scene.
    fn flag(
        &self,
        scene: &mut Scene,
        keys: &Keys,
        flag: Flag,
        line: Rect,
        taken: &mut Vec<Rect>,
    ) -> Option<usize> {
        let theme = &self.theme;
        let column =
            self.scale.around(flag.revision, line).filter(|_| flag.revision <= keys.revision);
        let is_early = self.view.columns.first().is_some_and(|it| flag.revision < it.from);
        let outside = if is_early { self.scale.left } else { self.present_x + theme.gap };
        let x = column.map_or(outside, Rect::center_x);

        // watchers that wait for the same revision stand side by side, at one stem
        let neighbour = taken.iter().rfind(|it| (it.left..it.right).contains(&x)).copied();
        let beside = taken.iter().copied().reduce(Rect::union).filter(|_| neighbour.is_some());
        let (text, rect) = flag.wordings.into_iter().map(Text::bold).find_map(|text| {
            let width = theme.width(&text) + 2 * theme.padding;
            let lefts = match beside {
                Some(others) => [others.right + theme.gap, others.left - theme.gap - width],
                None => [x - theme.line_height, x + theme.line_height - width],
            };
            let places = lefts.map(|left| Rect { left, right: left + width, ..line }.clamp_x(line));
            let is_free = |it: &Rect| {
                line.contains_rect(*it) && !taken.iter().any(|other| other.intersects(*it))
            };
            Some((text, places.into_iter().find(is_free)?))
        })?;
        taken.push(rect);

        if neighbour.is_none() {
            let key = self.line(flag.line);
            let top = if column.is_some() { key.bottom - theme.stroke } else { key.top };
            let stem = Rect { left: x - 1, right: x + 1, top: top.min(rect.top), bottom: rect.top };
            let id = self.part(StorePart::Stem(flag.watcher));
            scene.add(Element::new(id, stem, Shape::Round, Style::Solid).hue(flag.hue));
        }
        let id = self.part(flag.watcher.map_or(StorePart::Reader, StorePart::Watcher));
        let tag = theme.tile(id, &[text.tone(Tone::Hue)], flag.style, rect).shape(Shape::Round);
        scene.add(tag.hue(flag.hue).beat(Beat::Request).changes(Beat::Answer));
        Some(scene.elements.len() - 1)
    }

    /// Names the shaded revisions, and adds the footnote, where the flags leave room.
    fn legends(
        &self,
        scene: &mut Scene,
        keys: &Keys,
        line: Rect,
        taken: &[Rect],
        overflow: &[Text],
    ) {
        let (theme, words) = (&self.theme, self.painter.words);
        let up_to_flags = |frame: Rect| {
            let flags =
                taken.iter().filter(|it| it.right > frame.left).map(|it| it.left - theme.gap);
            Rect { right: flags.fold(frame.right, i32::min), ..frame }
        };

        let mut rest = line;
        if let Some(past) = self.past(keys) {
            let wordings = words.store.compacted.iter().map(|it| Text::note(*it));
            let frame = up_to_flags(Rect { right: past.right - theme.gap, ..line });
            self.write(scene, self.part(StorePart::WallName), wordings, frame, Anchor::End);
            rest.left = past.right + theme.margin;
        }

        let rest = up_to_flags(rest);
        if !overflow.is_empty() {
            self.write(
                scene,
                self.part(StorePart::Others),
                overflow.iter().cloned(),
                rest,
                Anchor::Start,
            );
            return;
        }
        let footnote = self.labels.footnote.iter().cloned();
        self.write(scene, self.part(StorePart::Footnote), footnote, rest, Anchor::Start);
    }
}
