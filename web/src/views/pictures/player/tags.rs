//! An element as SVG tags. The player puts them into the page, a symbol hands them to Yew, and paper or a slide has them as text.

use super::{
    faces,
    styles::{PlainStyles, is_for_styles},
};
use crate::{browser::dom, ui::prose::escape};
use engine::base::MachineId;
use figures::scene::{
    Anchor, Caption, Clock, Control, Element, ElementKind, Font, Glyph, Id, Inner, Layer, Pose,
    Scene, Shape, Style, Transition,
};
use model::{stable_sort::Order, state::ui::level::Level};
use yew::{prelude::*, virtual_dom::VTag};

const MIN_HIT_RADIUS: f64 = 12.0;

/// An element without children.
#[derive(PartialEq)]
pub(super) struct Tag {
    pub name: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub text: String,
}

impl Tag {
    pub fn new(name: &'static str) -> Tag {
        Tag { name, attributes: Vec::new(), text: String::new() }
    }

    fn with(mut self, name: &'static str, value: impl ToString) -> Tag {
        self.attributes.push((name, value.to_string()));
        self
    }

    fn with_if(self, is_wanted: bool, name: &'static str, value: &str) -> Tag {
        if is_wanted { self.with(name, value) } else { self }
    }

    /// Returns the element as text, around the markup of its children.
    pub fn markup(&self, children: &str) -> String {
        let mut text = format!("<{}", self.name);
        for (name, value) in &self.attributes {
            text += &format!(" {name}=\"{}\"", escape(value));
        }
        format!("{text}>{}{children}</{}>", escape(&self.text), self.name)
    }

    fn html(self) -> Html {
        let mut tag = VTag::new(self.name);
        for (name, value) in self.attributes {
            tag.add_attribute(name, value);
        }
        tag.add_child(self.text.into());
        tag.into()
    }
}

/// The groups of a picture, from the bottom up. A member's elements stay together, so a screen reader reads them together.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ZGroup {
    Below,
    Member(MachineId),
    Above,
}

/// Returns what elements are sorted by.
pub(super) fn depth(id: &Id) -> (ZGroup, Layer) {
    let layer = id.kind.layer();
    let z_group = match id.member {
        _ if layer == Layer::Ground => ZGroup::Below,
        Some(member) => ZGroup::Member(member),
        None if layer == Layer::Lines => ZGroup::Below,
        None => ZGroup::Above,
    };
    (z_group, layer)
}

/// Returns the group that holds an element, without its pose.
pub(super) fn group(element: &Element) -> Tag {
    let control = if element.control == Control::None { "" } else { "control" };
    let class = [&element.hue.class(), control, &element.classes].join(" ");
    let mut tag = Tag::new("g").with("class", class).with("font-size", element.type_size).with_if(
        element.id.kind.is_tally(),
        "data-tally",
        "",
    );
    tag.attributes.extend(part(&element.id.kind).map(|name| ("data-part", name.into())));
    let tag = match label(element) {
        Some(label) => tag.with("role", "button").with("tabindex", 0).with("aria-label", label),
        None if element.has_face() => tag.with("role", "img").with("aria-label", words(element)),
        None => return tag.with("aria-hidden", true),
    };
    tag.with("data-verbatim", "aria-label")
}

/// Returns an element's texts, with a word for each glyph.
fn words(element: &Element) -> String {
    Vec::from_iter(element.texts()).join(" ")
}

/// Returns the words that the pointer gets for an element's glyphs. A client's name says enough.
fn glyph_words(element: &Element) -> impl Iterator<Item = &str> {
    let needs_word = |font| matches!(font, Font::Glyph(glyph, _) if glyph != Glyph::Person);
    element.captions.iter().filter(move |it| needs_word(it.font)).map(|it| it.text.as_str())
}

/// Returns what's in an element's group. Its outline comes first.
pub(super) fn contents(element: &Element, pose: Pose) -> Vec<Tag> {
    let mut tags = outline(element, pose);
    // a sign is too small to be hit
    if element.control != Control::None && matches!(element.shape, Shape::Sign(_)) {
        tags.push(
            Tag::new("circle")
                .with("r", (pose.width / 2.0).max(MIN_HIT_RADIUS))
                .with("fill", "none"),
        );
    }
    // and a message's line is too thin
    if element.control == Control::Pointer
        && element.style != Style::Reach
        && let Shape::Arrow(route) | Shape::Curve(route) = element.shape
    {
        tags.push(
            Tag::new("path")
                .with("class", Style::Reach.class())
                .with("d", Shape::Curve(route).outline(0.0, 0.0)),
        );
    }
    for (at, text) in element.captions.iter().enumerate() {
        let mut tag = caption(element, text);
        // a button's lines are separate words, as in its name
        if at > 0 && element.control.name().is_some() && tag.name == "text" {
            tag.text.insert(0, ' ');
        }
        tags.push(tag);
    }

    let hints = glyph_words(element).chain([element.hint.as_str()]);
    let hint = Vec::from_iter(hints.filter(|it| !it.is_empty())).join(" · ");
    if !hint.is_empty() {
        let gap =
            if element.control.name().is_some() && !element.captions.is_empty() { " " } else { "" };
        tags.push(Tag { text: format!("{gap}{hint}"), ..Tag::new("title") });
    }
    tags
}

fn outline(element: &Element, Pose { width, height, .. }: Pose) -> Vec<Tag> {
    if element.shape == Shape::None {
        return Vec::new();
    }
    let path = |class, data| Tag::new("path").with("class", class).with("d", data);
    let mut tags = vec![path(element.style.class(), element.shape.outline(width, height))];
    tags.extend(element.shape.point(width, height).map(|point| path("point", point)));
    tags
}

pub(super) fn transform(Pose { x, y, tilt, .. }: Pose) -> String {
    let turn = if tilt == 0.0 { String::new() } else { format!(" rotate({tilt:.0})") };
    format!("translate({x:.1} {y:.1}){turn}")
}

/// Returns a scene as SVG text, for a figure on paper.
pub fn markup(scene: &Scene, name: &str) -> String {
    let Scene { width, height, .. } = scene;
    let groups = groups(&Transition::at_rest(scene), Clock::default(), |_, _| {});
    let svg = Tag::new("svg").with("class", "scene").with("role", "img").with("aria-label", name);
    svg.with("width", width)
        .with("height", height)
        .with("viewBox", format!("0 0 {width} {height}"))
        .markup(&groups)
}

/// Returns one frame of a transition as SVG groups that need no styles. `view_class` is that of the view around the scene.
pub fn plain_markup(
    transition: &Transition,
    clock: Clock,
    view_class: &str,
    styles: &mut PlainStyles,
) -> String {
    groups(transition, clock, |group, tags| {
        for tag in tags {
            styles.inline(view_class, group, tag);
        }
        group.attributes.retain(|(name, _)| !is_for_styles(name));
    })
}

/// Returns what can be seen of each element at a time. `restyle` may change its group and the tags in that.
fn groups(
    transition: &Transition,
    clock: Clock,
    mut restyle: impl FnMut(&mut Tag, &mut [Tag]),
) -> String {
    let mut actors = Vec::from_iter(&transition.actors);
    actors.order_by_key(|actor| depth(&actor.element.id));

    let mut text = String::new();
    for actor in actors {
        let (element, pose) = (actor.look(clock), actor.pose(clock));
        if pose.opacity == 0.0 || element.style == Style::Reach {
            continue;
        }
        let mut group = Tag::new("g")
            .with("class", format!("{} {}", element.hue.class(), element.classes))
            .with_if(element.id.kind.is_tally(), "data-tally", "")
            .with("font-size", element.type_size)
            .with("transform", transform(pose))
            .with_if(pose.opacity < 1.0, "opacity", &format!("{:.2}", pose.opacity));
        let mut tags = outline(element, pose);
        tags.extend(element.captions.iter().map(|it| caption(element, it)));
        restyle(&mut group, &mut tags);
        text += &group.markup(&tags.iter().map(|tag| tag.markup("")).collect::<String>());
    }
    text
}

/// Draws elements that lie around the origin as a symbol beside a text.
pub fn symbol(elements: &[Element], size: i32) -> Html {
    let corner = -size / 2;
    html! {
        <svg class="symbol" aria-hidden="true" style={dom::scaled_size(size, size)}
            viewBox={format!("{corner} {corner} {size} {size}")}>{ for elements.iter().map(resting) }</svg>
    }
}

/// Draws a scene that doesn't move, as an illustration.
pub fn illustration(scene: &Scene) -> Html {
    html! {
        <svg class="symbol" aria-hidden="true" style={dom::scaled_size(scene.width, scene.height)}
            viewBox={format!("0 0 {} {}", scene.width, scene.height)}>{ for scene.elements.iter().map(resting) }</svg>
    }
}

fn resting(element: &Element) -> Html {
    let pose = Pose::of(element.rect);
    html! {
        <g class={format!("{} {}", element.hue.class(), element.classes)} font-size={element.type_size.to_string()} transform={transform(pose)}>
            { for contents(element, pose).into_iter().map(Tag::html) }
        </g>
    }
}

/// Returns the name by which a lesson's term finds a part of a member.
fn part(kind: &ElementKind) -> Option<&'static str> {
    let ElementKind::Inner(Inner::Zone(part)) = kind else { return None };
    Level::of_part(*part).part().map(|part| part.name())
}

/// Returns a button's name. It contains the visible text, because that's what someone with voice control says.
fn label(element: &Element) -> Option<String> {
    let name = element.control.name()?;
    let written = element.captions.iter().filter(|it| !matches!(it.font, Font::Glyph(..)));
    let written = written.map(|it| it.text.as_str());
    let visible = Vec::from_iter(written.chain(glyph_words(element))).join(" ");
    // only whole words count: "n2" doesn't say "2"
    let has_it = visible.is_empty()
        || format!(" {} ", name.replace([',', '，', ':', '：'], " "))
            .contains(&format!(" {visible} "));
    Some(if has_it { name.into() } else { format!("{visible}: {name}") })
}

fn glyph(caption: &Caption, glyph: Glyph, side: i32) -> Tag {
    let left = caption.anchor.left(caption.x, side);
    let Some((shape, percent)) = glyph.shape() else {
        return Tag::new("image")
            .with("x", left)
            .with("y", caption.y - side / 2)
            .with("width", side)
            .with("height", side)
            .with("href", faces::url(&caption.text).unwrap_or_default());
    };
    let size = f64::from(side * percent / 100);
    Tag::new("path")
        .with("class", [glyph.class(), caption.tone.class()].join(" "))
        .with("transform", format!("translate({} {})", left + side / 2, caption.y))
        .with("d", shape.outline(size, size))
}

fn caption(element: &Element, caption: &Caption) -> Tag {
    if let Font::Glyph(picture, side) = caption.font {
        return glyph(caption, picture, side);
    }

    let anchor = match caption.anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    // a capital letter is about two thirds of its type size high
    let half_cap_height = element.type_size / 3;
    let baseline = caption.y + if element.is_vertical { 0 } else { half_cap_height };
    Tag { text: caption.text.clone(), ..Tag::new("text") }
        .with("class", [caption.font.class(), caption.tone.class()].join(" "))
        .with("x", caption.x)
        .with("y", baseline)
        .with("text-anchor", anchor)
        .with_if(element.is_vertical, "writing-mode", "vertical-rl")
        .with_if(caption.font.is_verbatim(), "translate", "no")
}
