//! A flag hangs below a key, on a stem at one revision. A watcher stands where it waits, and a read where it reads.

use super::{FreeSpace, Painter, blue_if};
use crate::{
    read::{
        entry::short_names::WHOLE_KEY_LETTERS,
        inside::watchers::{Cursor, Group},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Id, Point, Rect, Scene, Shape, StorePart, Style,
        Text, Tone,
    },
};
use engine::{base::MachineId, lab::script::TERMINAL, sim::Peer};

pub struct Flag {
    id: Id,
    stem: Id,
    /// The best first.
    wordings: Vec<Text>,
    /// Only a watcher's flag is round.
    is_round: bool,
    style: Style,
    hue: Hue,
    class: &'static str,
    aliases: Vec<String>,
    hint: String,
}

impl Flag {
    /// Returns the flag of a read or a watch at a revision that it has asked for.
    pub fn of_request(member: MachineId, words: String, revision: i64, is_yours: bool) -> Flag {
        Flag {
            id: StorePart::Reader.of(member),
            stem: StorePart::Stem(None).of(member),
            wordings: vec![Text::words(words), Text::literal(format!("--rev={revision}"))],
            is_round: false,
            style: if is_yours { Style::Solid } else { Style::Outlined },
            hue: blue_if(is_yours),
            class: "",
            aliases: Vec::new(),
            hint: String::new(),
        }
    }

    /// Returns a watcher's flag.  `state` is said in place of its group.
    pub fn of_watcher(
        painter: &Painter,
        member: MachineId,
        cursor: &Cursor,
        names_key: bool,
        state: Option<Text>,
    ) -> Flag {
        let (words, is_yours) = (painter.words, cursor.client == TERMINAL);
        let client = Text::literal(painter.name_or_id(cursor.client));
        let is_named = painter.names.client(cursor.client).is_some();
        let name = if is_yours && !is_named {
            Text::words(words.store.your_watcher)
        } else {
            client.clone()
        };
        let (dot, key) = (Text::literal("·"), Text::literal(last_segment(&cursor.key)));
        let state = state.unwrap_or_else(|| Text::words(words.inside.group(cursor.group)));

        let mut wordings = Vec::new();
        if names_key {
            wordings.push(name.clone() + dot.clone() + key + dot.clone() + state.clone());
        }
        wordings.extend([
            name + dot + state.clone(),
            client.clone() + state,
            client,
            Text::literal(Peer::Client(cursor.client)),
        ]);

        let hint = if cursor.group == Group::Synced {
            words.store.waits_for(cursor.next)
        } else {
            words.store.needs(cursor.next)
        };
        Flag {
            id: StorePart::Watcher(cursor.id).of(member),
            stem: StorePart::Stem(Some(cursor.id)).of(member),
            aliases: vec![cursor.key.clone(), format!("next {}", cursor.next)],
            hint,
            ..Flag::of_group(
                member,
                cursor.group,
                blue_if(is_yours || cursor.is_followed),
                wordings,
            )
        }
    }

    /// Gives a watcher's flag other wordings, where its client and its key are in sight.
    pub fn with_wordings(self, wordings: Vec<Text>) -> Flag {
        Flag { wordings, ..self }
    }

    /// Returns a flag that only one picture has.
    pub fn of_detail(id: Id, wordings: Vec<Text>, style: Style, hue: Hue) -> Flag {
        let stem =
            Id { kind: ElementKind::Store(StorePart::StemOf(Box::new(id.kind.clone()))), ..id };
        Flag {
            id,
            stem,
            wordings,
            is_round: false,
            style,
            hue,
            class: "",
            aliases: Vec::new(),
            hint: String::new(),
        }
    }

    /// Returns a flag in the look of a group of watchers: filled if they're synced, and red for victims.
    pub fn of_group(member: MachineId, group: Group, hue: Hue, wordings: Vec<Text>) -> Flag {
        let (style, hue, class) = match group {
            Group::Synced => (Style::Solid, hue, "synced"),
            Group::Unsynced => (Style::Outlined, hue, "unsynced"),
            Group::Victim => (Style::Outlined, Hue::Alarm, "victim"),
        };
        let (id, stem) = (StorePart::Reader.of(member), StorePart::Stem(None).of(member));
        Flag {
            id,
            stem,
            wordings,
            is_round: true,
            style,
            hue,
            class,
            aliases: Vec::new(),
            hint: String::new(),
        }
    }

    /// Gives the flag and its stem other identities at the same member.
    pub fn with_id(self, flag: ElementKind, stem: ElementKind) -> Flag {
        Flag { id: Id { kind: flag, ..self.id }, stem: Id { kind: stem, ..self.stem }, ..self }
    }

    /// Returns the flag without a stem, in the best wording that fits a frame.
    pub fn element(&self, painter: &Painter, frame: Rect, anchor: Anchor) -> Element {
        let theme = &painter.theme;
        let text =
            theme.fit(self.wordings.iter().cloned().map(Text::bold), frame.width() - theme.padding);
        let flag = self.pill(painter, text);
        let (width, height) = flag.rect.size();
        Element {
            rect: frame.align(width.min(frame.width()), height.min(frame.height()), anchor),
            ..flag
        }
    }

    /// Hangs the flag into a line, below the `top` of its stem, in the best wording that has room. Returns its place.
    pub fn hang(
        &self,
        painter: &Painter,
        scene: &mut Scene,
        space: &mut FreeSpace,
        top: Point,
        line: Rect,
    ) -> Option<Rect> {
        let theme = &painter.theme;
        let rect = self.wordings.iter().find_map(|text| {
            let flag = self.pill(painter, text.clone());
            let (width, height) = flag.rect.size();
            let aside = (width / 2 - theme.margin).max(0);
            let on_stem = [0, -aside, aside]
                .map(|by| Rect::around(top.x + by, line.center_y(), width, height).clamp_x(line));

            // those that wait for the same revision stand side by side, at one stem
            let mut beside = space.along(line, flag.rect, theme.gap);
            beside.retain(|rect| rect.left > top.x);
            let before = (1..=width / theme.gap)
                .map(|step| on_stem[1].translate(Point { x: -step * 2 * theme.gap, y: 0 }));
            let places = on_stem
                .into_iter()
                .chain(beside)
                .chain(before)
                .filter(|rect| rect.left >= line.left && rect.right <= line.right);
            space.place(scene, flag, places)
        })?;

        if (rect.left..=rect.right).contains(&top.x) {
            let stem = Rect {
                left: top.x - 1,
                right: top.x + 1,
                top: top.y.min(rect.top),
                bottom: rect.center_y(),
            };
            scene.add(
                Element::new(self.stem.clone(), stem, Shape::Round, Style::Solid)
                    .hue(self.hue)
                    .classes(self.class),
            );
            // it may pass other keys, so a knob marks its own
            let id =
                Id { kind: ElementKind::Second(Box::new(self.stem.kind.clone())), ..self.stem };
            let knob = Rect::square(Point { y: stem.top, ..top }, theme.padding);
            scene.add(Element::new(id, knob, Shape::Round, Style::Solid).hue(self.hue));
        }
        Some(rect)
    }

    fn pill(&self, painter: &Painter, text: Text) -> Element {
        let pill = painter.pill(self.id.clone(), text.tone(Tone::Hue), self.style).hue(self.hue);
        let pill = if self.is_round { pill } else { pill.shape(Shape::Box(painter.theme.stroke)) };
        let pill = pill.classes(self.class).aliases(self.aliases.clone());
        Element { hint: self.hint.clone(), ..pill.beat(Beat::Request).changes(Beat::Answer) }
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
