//! Lights the things that a lesson's step is about: what the right answer's clause speaks of, and the labels that the step names.

use engine::{
    base::MachineId,
    lab::script::{Clause, TERMINAL, clause::Figure},
    sim::World,
};
use model::{
    scene::{
        Anchor, Axis, Font, Hue, Id, Inner, Layer, Point, Ring, Scene, Shape, Style, Thing, Tone,
        What,
    },
    state::guide::reading::Reading,
    text::Words,
};

/// Puts a glow around each of those things.
pub fn add(words: Words, scene: &mut Scene, reading: &Reading, world: &World) {
    let stage = Stage { scene, world, member: reading.sight().member };
    let mut lit = reading.proven().map_or(Vec::new(), |clause| stage.about(clause));
    // without a word, an old entry that is lit would look new
    let is_old = reading.proven().is_some_and(|clause| {
        matches!(clause, Clause::Figure { figure: Figure::Last, .. })
            && reading.step().expect.contains(clause)
    });
    let notes: Vec<Thing> = lit
        .iter()
        .filter(|_| is_old)
        .filter_map(|entry| note(scene, entry, words.rows.nothing_new))
        .collect();
    for (member, label) in &reading.picture().lights {
        lit.extend(stage.labelled(*member, label));
    }
    lit.sort_by_key(|thing| &thing.id);
    lit.dedup();
    let glows: Vec<Thing> = lit.into_iter().enumerate().map(glow).collect();
    scene.things.extend(glows.into_iter().chain(notes));
}

fn glow((at, thing): (usize, &Thing)) -> Thing {
    let shape =
        if let Shape::Box(radius) = thing.shape { Shape::Box(radius + 2) } else { Shape::Round };
    // a circle's term lies on its rim
    let (member, layer) = if thing.id.what == What::Member {
        (thing.id.member, Layer::Lines)
    } else {
        (None, Layer::Losses)
    };
    let id = Id { member, what: What::Detail { layer, name: "glow".into(), nth: at } };
    let margin = if thing.shape == Shape::None { 5 } else { 2 };
    Thing::new(id, thing.rect.grown(margin), shape, Style::Glow).hue(Hue::You)
}

/// Returns words beside, above or below a thing, if there's room.
fn note(scene: &Scene, thing: &Thing, text: &str) -> Option<Thing> {
    let rect = thing.rect.grown(8);
    let id =
        Id { what: What::Detail { layer: Layer::Badges, name: "note".into(), nth: 0 }, ..thing.id };
    let places =
        [(rect.y(), Anchor::Start), (rect.top - 4, Anchor::End), (rect.bottom + 14, Anchor::End)];
    let notes = places.map(|(y, anchor)| {
        Thing::text(id.clone(), Point { x: rect.right, y }, anchor, text, Font::BoldWord, Tone::Hue)
    });
    let is_free = |note: &Thing| {
        let mut others = scene.things.iter().filter(|it| it.id.what.layer() > Layer::Lines);
        note.rect.right <= scene.width
            && note.rect.bottom <= scene.height
            && others.all(|it| !it.rect.meets(note.rect))
    };
    notes.into_iter().find(is_free).map(|note| note.hue(Hue::You))
}

/// A scene, with what it shows.
pub struct Stage<'a> {
    pub scene: &'a Scene,
    pub world: &'a World,
    /// The member of a close-up, whose things don't name it.
    pub member: Option<MachineId>,
}

impl<'a> Stage<'a> {
    /// Returns the things with this label, at one member or at any.
    pub fn labelled(&self, member: Option<MachineId>, label: &str) -> Vec<&'a Thing> {
        // these only repeat what's beside them
        let is_aside = |what: &What| {
            matches!(what, What::ChangeCaption { .. } | What::Inner(Inner::Recipient))
        };
        self.at(member, |thing| says(thing, label) && !is_aside(&thing.id.what))
    }

    /// Returns the things that show what a clause is about. A fold shows nothing, and if one of its members is missing, none count.
    pub fn about(&self, clause: &Clause) -> Vec<&'a Thing> {
        let circle = |member: Option<MachineId>| {
            self.at(member, |thing| member.is_some() && thing.id.what == What::Member)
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
            Clause::Happened { member, .. } => circle(*member),
            Clause::Figure { figure, value, on, .. } => self.figure(*figure, *value, on),
            Clause::Key { key, value, at } => {
                let mut all = self.at(*at, |thing| is_value(thing, key, value.as_deref()));
                // a close-up also has older rows with the same value
                if all.iter().all(|thing| is_detail(thing)) {
                    Vec::from_iter(all.pop())
                } else {
                    all
                }
            }
            Clause::Version { version, at, .. } => {
                self.at(*at, |thing| thing.hue == Hue::You && says(thing, &format!("v{version}")))
            }
            Clause::Answer(_) | Clause::Says(_) => self.at(None, |thing| {
                matches!(thing.id.what, What::Request(_) | What::Ring(Ring::Card(TERMINAL)))
            }),
            Clause::Prints { text, .. } => self.at(None, |thing| is_printed(thing, text)),
            // no scene has one thing for these
            Clause::NoLeader
            | Clause::Leaders(_)
            | Clause::Split(_)
            | Clause::Broken(_)
            | Clause::Logged(_)
            | Clause::Changed(_)
            | Clause::Answered
            | Clause::Fails { .. } => Vec::new(),
        }
    }

    fn figure(&self, figure: Figure, value: u64, on: &[MachineId]) -> Vec<&'a Thing> {
        let is_it = |thing: &Thing| match figure {
            Figure::Term => thing.id.what == What::Term,
            Figure::Commit => thing.id.what == What::Committed,
            Figure::Applied | Figure::Last => {
                matches!(thing.id.what, What::Entry { index, .. } if index == value)
                    || is_detail(thing) && says(thing, &format!("entry {value}"))
            }
            Figure::Revision => {
                thing.id.what == What::Number(Axis::Revision, value as i64)
                    || is_detail(thing) && says(thing, &format!("{value}.0"))
            }
        };
        if on.is_empty() {
            return self.at(None, is_it);
        }
        let each: Vec<_> = on.iter().map(|member| self.at(Some(*member), is_it)).collect();
        if each.iter().any(Vec::is_empty) { Vec::new() } else { each.concat() }
    }

    fn at(&self, member: Option<MachineId>, is_it: impl Fn(&Thing) -> bool) -> Vec<&'a Thing> {
        let is_there = |thing: &Thing| {
            member
                .zip(thing.id.member.or(self.member))
                .is_none_or(|(wanted, owner)| wanted == owner)
        };
        let resting = self.scene.things.iter().filter(|thing| thing.flight().is_none());
        resting.filter(|thing| is_there(thing) && is_it(thing)).collect()
    }
}

/// Returns true if a thing's label has these whole words.
fn says(thing: &Thing, words: &str) -> bool {
    let label: Vec<&str> = thing.captions.iter().map(|caption| caption.text.as_str()).collect();
    format!(" {} ", label.join(" ").replace(['=', ':', ',', '，', '：'], " "))
        .contains(&format!(" {words} "))
}

fn is_detail(thing: &Thing) -> bool {
    matches!(thing.id.what, What::Detail { .. })
}

/// Returns true if a thing shows a key's value, or that it has none.
fn is_value(thing: &Thing, key: &str, value: Option<&str>) -> bool {
    if let What::Value(shown) = &thing.id.what {
        return **shown == *key.as_bytes();
    }
    let is_stored = is_detail(thing)
        || matches!(thing.id.what, What::Ring(Ring::Held) | What::Inner(Inner::Row(_)));
    is_stored && says(thing, key) && value.is_some_and(|value| says(thing, value))
}

/// Returns true for an answer or an event that has a line of a client's output.
fn is_printed(thing: &Thing, output: &str) -> bool {
    let is_answer = matches!(thing.id.what, What::Request(_) | What::Inner(Inner::Event(_)));
    is_answer && thing.style == Style::Solid && output.lines().any(|line| says(thing, line))
}
