//! Lights the elements that the words are about. In a lesson, that's what the right answer's clause speaks of, and the labels that
//! the step names. Otherwise it's what the headline names.

use engine::{
    base::MachineId,
    lab::script::{Clause, clause::Figure},
    sim::{Peer, World},
};
use figures::{
    read::{entry::label::mentions, inside::watchers::Cursor},
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Font, HandleId, Hue, Id, Inner, Layer, Point,
        Ring, Scene, Shape, StorePart, Style, Tone,
    },
};
use model::{
    present::{
        headline::{
            Subject,
            watcher::{Watcher, WatcherState},
        },
        highlight::Highlight,
    },
    stable_sort::Order,
    text::Words,
};

/// Puts a glow around each of those elements.
pub fn add(words: Words, scene: &mut Scene, highlight: &Highlight, world: &World) {
    let stage = LitScene { scene, world, member: highlight.member };
    let mut lit = highlight.proven.map_or(Vec::new(), |clause| stage.about(clause));
    // without a word, an old entry that is lit would look new
    let is_old = highlight.is_old_entry;

    let notes: Vec<Element> = lit
        .iter()
        .filter(|_| is_old)
        .filter_map(|entry| note(scene, entry, words.rows.nothing_new))
        .collect();
    for (member, label) in highlight.labels {
        lit.extend(stage.labelled(*member, label));
    }
    lit.order_by_key(|element| &element.id);
    lit.dedup();

    let glows: Vec<Element> =
        lit.into_iter().enumerate().map(|(at, it)| glow(scene, at, it)).collect();
    scene.elements.extend(glows.into_iter().chain(notes));
}

/// Puts a glow around what a headline names.
pub fn mark(words: Words, scene: &mut Scene, subjects: &[Subject], world: &World) {
    let stage = LitScene { scene, world, member: None };
    let mut lit: Vec<&Element> =
        subjects.iter().flat_map(|subject| stage.named(*subject)).collect();
    // in a large store, your revision is blue already
    lit.retain(|it| it.id.member.is_none() || !matches!(it.id.kind, ElementKind::Number(..)));
    lit.order_by_key(|element| &element.id);
    lit.dedup();

    // the watcher itself is gone
    let notes = subjects.iter().filter_map(|subject| {
        let Subject::Watcher(Watcher { client, member, state: WatcherState::Cancelled { .. } }) =
            *subject
        else {
            return None;
        };
        let text = words.outcome.watcher_cancelled_note(client);
        let places = lit.iter().copied().chain(scene.find(&ElementKind::Member.of(member)));
        let note = places.into_iter().find_map(|element| note(scene, element, &text))?;
        Some(note.hue(Hue::Alarm))
    });
    let marks: Vec<Element> =
        lit.iter().copied().enumerate().map(|(at, it)| glow(scene, at, it)).chain(notes).collect();
    scene.elements.extend(marks);
}

fn glow(scene: &Scene, at: usize, element: &Element) -> Element {
    let shape = if let Shape::Box(radius) | Shape::File(radius) = element.shape {
        Shape::Box(radius + 2)
    } else {
        Shape::Round
    };
    // a circle's term lies on its rim
    let (member, layer) = if element.id.kind == ElementKind::Member {
        (element.id.member, Layer::Lines)
    } else {
        (None, Layer::Losses)
    };
    let id = Id { member, kind: ElementKind::Detail { layer, name: "glow".into(), nth: at } };
    // on the ring, a circle has a rim, and blue would clash with its term
    if let Some(rim) = member.and_then(|member| scene.find(&Ring::Rim.of(member))) {
        return Element::new(id, rim.rect.expand(-2), rim.shape.clone(), Style::Glow)
            .hue(rim.hue)
            .classes("on-rim");
    }
    let margin = if element.shape == Shape::None { 5 } else { 2 };
    Element::new(id, element.rect.expand(margin), shape, Style::Glow).hue(Hue::You)
}

/// Returns words beside, above or below an element, if there's room.
fn note(scene: &Scene, element: &Element, text: &str) -> Option<Element> {
    let rect = element.rect.expand(8);
    let id = Id {
        kind: ElementKind::Detail { layer: Layer::Badges, name: "note".into(), nth: 0 },
        ..element.id
    };
    let places = [
        (rect.center_y(), Anchor::Start),
        (rect.top - 4, Anchor::End),
        (rect.bottom + 14, Anchor::End),
    ];
    let notes = places.map(|(y, anchor)| {
        Element::text(
            id.clone(),
            Point { x: rect.right, y },
            anchor,
            text,
            Font::BoldWord,
            Tone::Hue,
        )
    });
    let is_free = |note: &Element| {
        let mut others = scene.elements.iter().filter(|it| it.id.kind.layer() > Layer::Lines);
        note.rect.right <= scene.width
            && note.rect.bottom <= scene.height
            && others.all(|it| !it.rect.intersects(note.rect))
    };
    notes.into_iter().find(is_free).map(|note| note.hue(Hue::You))
}

/// A scene, with what it shows.
pub struct LitScene<'a> {
    pub scene: &'a Scene,
    pub world: &'a World,
    /// The member of a close-up, whose elements don't name it.
    pub member: Option<MachineId>,
}

impl<'a> LitScene<'a> {
    /// Returns the elements with this label, at one member or at any.
    pub fn labelled(&self, member: Option<MachineId>, label: &str) -> Vec<&'a Element> {
        // this only names members in passing
        let aside = ElementKind::Store(StorePart::Others);
        self.at(member, |element| says(element, label) && element.id.kind != aside)
    }

    /// Returns the elements that show what a clause is about. A fold shows nothing, and if one of its members is missing, none count.
    pub fn about(&self, clause: &Clause) -> Vec<&'a Element> {
        let circle = |member: Option<MachineId>| {
            self.at(member, |element| member.is_some() && element.id.kind == ElementKind::Member)
        };
        match clause {
            Clause::Leader(member) => circle(member.or(self.world.leader())),
            Clause::Role(member, _) | Clause::Runs(member, _) => circle(Some(*member)),
            Clause::Happened { name, member: None } if name == "became-leader" => {
                circle(self.world.leader())
            }
            Clause::Happened { name, member } if name == "alarm-raised" => {
                self.labelled(*member, "NOSPACE")
            }
            // a cancelled watcher has left the store, so the history that it asked for stands for it
            Clause::Happened { name, member: Some(member) }
                if name == "watcher-compacted" && circle(Some(*member)).is_empty() =>
            {
                self.at(Some(*member), |element| element.id.kind == ElementKind::Compacted)
            }
            // a store and the close-up of the watchers have no circles
            Clause::Happened { member, .. } if member.is_some() && circle(*member).is_empty() => {
                self.at(*member, |element| {
                    matches!(
                        element.id.kind,
                        ElementKind::Inner(Inner::Watcher(_))
                            | ElementKind::Store(StorePart::Watcher(_))
                    )
                })
            }
            Clause::Happened { member, .. } => circle(*member),
            Clause::Figure { figure, value, on, .. } => self.figure(*figure, *value, on),
            Clause::Key { key, value, at } => {
                let mut all = self.at(*at, |element| is_value(element, key, value.as_deref()));
                // a close-up also has older rows with the same value
                if all.iter().all(|element| is_detail(element)) {
                    Vec::from_iter(all.pop())
                } else {
                    all
                }
            }
            Clause::Version { key, version, at } => self.version(key, *version, *at),
            Clause::Answer(_) | Clause::Says(_) => {
                self.at(None, |element| matches!(element.id.kind, ElementKind::Request(_)))
            }
            Clause::Prints { text, .. } => self.printed(text),
            Clause::Logged(text) => self.logged(text),
            // no scene has one element for these
            Clause::NoLeader
            | Clause::Leaders(_)
            | Clause::Split(_)
            | Clause::Broken(_)
            | Clause::Changed(_)
            | Clause::Answered
            | Clause::Fails { .. } => Vec::new(),
        }
    }

    /// Returns the elements that show a subject. Where a picture has none, its member stands for it.
    fn named(&self, subject: Subject) -> Vec<&'a Element> {
        let circle =
            |member| self.at(Some(member), |element| element.id.kind == ElementKind::Member);
        let or_circle =
            |found: Vec<&'a Element>, member| if found.is_empty() { circle(member) } else { found };
        match subject {
            Subject::Member(member) => circle(member),
            Subject::Link(from, to) => {
                let ends = [from, to].into_iter().flat_map(|peer| match peer {
                    Peer::Member(member) => circle(member),
                    Peer::Client(_) => Vec::new(),
                });
                ends.collect()
            }
            Subject::Entry(member, wanted) => self.at(Some(member), |element| matches!(element.id.kind, ElementKind::Entry { index, .. } if index == wanted)),
            Subject::Revision(revision) => {
                self.at(None, |element| element.id.kind == ElementKind::Number(Axis::Revision, revision))
            }
            Subject::Compacted => self.at(None, |element| element.id.kind == ElementKind::Compacted),
            Subject::ReadIndex(member) => {
                or_circle(self.at(Some(member), |element| element.id.kind == ElementKind::Flag), member)
            }
            Subject::Lease(lease) => self.at(None, |element| {
                matches!(&element.id.kind, ElementKind::Inner(Inner::Lease(id)) | ElementKind::Grip(HandleId::Clock(id, _)) if *id == lease)
            }),
            Subject::Watcher(Watcher { member, state: WatcherState::Cancelled { .. }, .. }) => {
                or_circle(self.at(Some(member), |element| element.id.kind == ElementKind::Compacted), member)
            }
            Subject::Watcher(Watcher { client, member, .. }) => {
                let server = self.world.machine(member).and_then(|it| it.server.as_ref());
                let is_it = |element: &Element| {
                    let (ElementKind::Inner(Inner::Watcher(id))
                    | ElementKind::Store(StorePart::Watcher(id))) = element.id.kind
                    else {
                        return false;
                    };
                    server.and_then(|it| Cursor::new(it, id)).is_some_and(|it| it.client == client)
                };
                or_circle(self.at(Some(member), is_it), member)
            }
            Subject::Segment(member) => {
                let mut segments = self.at(Some(member), |element| matches!(element.id.kind, ElementKind::Inner(Inner::Segment(_))));
                segments.order_by_key(|element| &element.id);
                Vec::from_iter(segments.pop())
            }
        }
    }

    /// Returns the answer that has a client's output. Where a picture has none, what the output is about stands for it.
    fn printed(&self, output: &str) -> Vec<&'a Element> {
        let answers = self.at(None, |element| is_printed(element, output));
        if !answers.is_empty() {
            return answers;
        }
        let label = match output.strip_prefix("\"Version\" : ") {
            Some(version) => &format!("v{version}"),
            None if output == "DELETE" => "del",
            None => output,
        };
        Vec::from_iter(self.labelled(None, label).pop())
    }

    /// Returns what one of etcd's messages about its log has changed.
    fn logged(&self, message: &str) -> Vec<&'a Element> {
        let mut segments =
            self.at(None, |it| matches!(it.id.kind, ElementKind::Inner(Inner::Segment(_))));
        segments.order_by_key(|element| &element.id);
        if message.contains("new WAL segment") {
            Vec::from_iter(segments.pop())
        } else if message.starts_with("purged") {
            segments.into_iter().take(1).collect()
        } else if message.contains("compact-index") {
            self.at(None, |it| {
                matches!(it.id.kind, ElementKind::Entries { .. }) && it.style == Style::Hollow
            })
        } else {
            Vec::new()
        }
    }

    /// Returns a version's label. Where a picture has none, the key's newest value stands for it.
    fn version(&self, key: &str, version: i64, at: Option<MachineId>) -> Vec<&'a Element> {
        let labels = self.at(at, |it| it.hue == Hue::You && says(it, &format!("v{version}")));
        if !labels.is_empty() {
            return labels;
        }

        let is_row = |it: &Element| matches!(it.id.kind, ElementKind::Inner(Inner::Row(_)));
        let mut values = self.at(at, |it| is_value(it, key, None) || is_row(it) && says(it, key));
        Vec::from_iter(values.pop())
    }

    fn figure(&self, figure: Figure, value: u64, on: &[MachineId]) -> Vec<&'a Element> {
        let is_it = |element: &Element| match figure {
            Figure::Term => element.id.kind == ElementKind::Term,
            Figure::Commit | Figure::Applied | Figure::Last => {
                matches!(element.id.kind, ElementKind::Entry { index, .. } if index == value)
                    || matches!(element.id.kind, ElementKind::Inner(Inner::Record { index, .. }) if index == value)
                    || is_detail(element) && says(element, &format!("entry {value}"))
            }
            Figure::Revision => {
                element.id.kind == ElementKind::Number(Axis::Revision, value as i64)
                    || element.id.kind == ElementKind::Inner(Inner::Row(value as i64))
                    || is_detail(element) && says(element, &format!("{value}.0"))
            }
        };
        if on.is_empty() {
            return self.at(None, is_it);
        }
        let each: Vec<_> = on.iter().map(|member| self.at(Some(*member), is_it)).collect();
        if each.iter().any(Vec::is_empty) { Vec::new() } else { each.concat() }
    }

    fn at(&self, member: Option<MachineId>, is_it: impl Fn(&Element) -> bool) -> Vec<&'a Element> {
        let is_there = |element: &Element| {
            member
                .zip(element.id.member.or(self.member))
                .is_none_or(|(wanted, owner)| wanted == owner)
        };
        let resting = self.scene.elements.iter().filter(|element| element.flight().is_none());
        resting.filter(|element| is_there(element) && is_it(element)).collect()
    }
}

/// Returns true if an element's label has these whole words.
fn says(element: &Element, words: &str) -> bool {
    let label: Vec<&str> = element.captions.iter().map(|caption| caption.text.as_str()).collect();
    mentions(&label.join(" "), words) || element.aliases.iter().any(|alias| mentions(alias, words))
}

fn is_detail(element: &Element) -> bool {
    matches!(element.id.kind, ElementKind::Detail { .. })
}

/// Returns true if an element shows a key's value, or that it has none.
fn is_value(element: &Element, key: &str, value: Option<&str>) -> bool {
    if let ElementKind::Value(shown) = &element.id.kind {
        return **shown == *key.as_bytes();
    }
    // a large store has no dots, and its last change is the value
    if let ElementKind::Change { key: shown, .. } = &element.id.kind {
        return **shown == *key.as_bytes() && element.classes.split(' ').any(|it| it == "present");
    }
    let is_stored =
        is_detail(element) || matches!(element.id.kind, ElementKind::Inner(Inner::Row(_)));
    is_stored && says(element, key) && value.is_some_and(|value| says(element, value))
}

/// Returns true for an answer or an event that has a line of a client's output.
fn is_printed(element: &Element, output: &str) -> bool {
    let is_answer =
        matches!(element.id.kind, ElementKind::Request(_)) && element.beat == Beat::Answer;
    let is_event = matches!(element.id.kind, ElementKind::Inner(Inner::Event(..)))
        && element.beat == Beat::Answer;
    (is_answer || is_event) && output.lines().any(|line| says(element, line))
}
