//! Turns the classes of a scene into plain SVG attributes, because other programs know little CSS. The browser works them out
//! on a hidden element, so the colours stay in the stylesheets.

use super::tags::Tag;
use crate::browser::dom;
use std::collections::BTreeMap;

type Attributes = Vec<(&'static str, String)>;

/// The properties besides the colours, each with the value that needn't be written.
const SHAPE_PROPERTIES: [(&str, &str); 6] = [
    ("stroke-width", "1"),
    ("stroke-dasharray", "none"),
    ("stroke-linecap", "butt"),
    ("stroke-linejoin", "miter"),
    ("opacity", "1"),
    ("fill-rule", "nonzero"),
];
const TEXT_PROPERTIES: [(&str, &str); 4] = [
    ("font-family", ""),
    ("font-weight", "400"),
    ("letter-spacing", "normal"),
    ("paint-order", "normal"),
];

/// The attributes that were looked up so far, by all that the styles select by.
#[derive(Default)]
pub struct PlainStyles(BTreeMap<String, Attributes>);

impl PlainStyles {
    /// Replaces the class of a tag in a group. `view_class` is that of the view around the scene.
    pub(super) fn inline(&mut self, view_class: &str, group: &Tag, tag: &mut Tag) {
        let selectable = |tag: &Tag| {
            let mut attributes = tag.attributes.clone();
            attributes.retain(|(name, _)| is_for_styles(name));
            Tag { attributes, ..Tag::new(tag.name) }
        };
        let probe = selectable(group).markup(&selectable(tag).markup(""));
        let probe = format!("<div class=\"{view_class}\"><svg class=\"scene\">{probe}</svg></div>");
        let attributes =
            self.0.entry(probe).or_insert_with_key(|probe| look_up(probe).unwrap_or_default());

        tag.attributes.retain(|(name, _)| !is_for_styles(name));
        tag.attributes.extend_from_slice(attributes);
    }
}

pub(super) fn is_for_styles(attribute: &str) -> bool {
    matches!(attribute, "class" | "data-tally")
}

fn look_up(markup: &str) -> Option<Attributes> {
    let probe = dom::document().create_element("div").ok()?;
    probe.set_class_name("style-probe");
    probe.set_inner_html(markup);
    let target = probe.query_selector("g > *").ok()??;
    dom::document().body()?.append_child(&probe).ok()?;
    let attributes = computed_attributes(&target);
    probe.remove();
    attributes
}

fn computed_attributes(target: &web_sys::Element) -> Option<Attributes> {
    let style = dom::window().get_computed_style(target).ok()??;
    let value_of = |name| style.get_property_value(name).unwrap_or_default();

    let mut attributes = Vec::new();
    for (paint, paint_opacity) in [("fill", "fill-opacity"), ("stroke", "stroke-opacity")] {
        let (colour, alpha) = parse_colour(&value_of(paint)).unwrap_or(("none".into(), 1.0));
        attributes.push((paint, colour));
        let opacity = alpha * value_of(paint_opacity).parse().unwrap_or(1.0);
        if opacity < 1.0 {
            attributes.push((paint_opacity, format!("{opacity:.3}")));
        }
    }

    let of_text = if target.local_name() == "text" { &TEXT_PROPERTIES[..] } else { &[] };
    for (name, initial) in SHAPE_PROPERTIES.iter().chain(of_text) {
        let value = value_of(name).replace("px", "").replace('"', "'");
        if value != *initial {
            attributes.push((name, value));
        }
    }
    Some(attributes)
}

/// Returns a computed colour as `#rrggbb`, and its alpha. A mixed one comes as `color(srgb …)`, with channels from 0 to 1.
fn parse_colour(computed: &str) -> Option<(String, f64)> {
    let scale = if computed.starts_with("color(srgb ") { 255.0 } else { 1.0 };
    let mut numbers = computed.split(['(', ')', ',', ' ']).filter_map(|it| it.parse::<f64>().ok());
    let [red, green, blue] =
        [numbers.next()?, numbers.next()?, numbers.next()?].map(|it| (it * scale).round() as u8);
    Some((format!("#{red:02x}{green:02x}{blue:02x}"), numbers.next().unwrap_or(1.0)))
}

#[cfg(test)]
mod tests {
    use super::parse_colour;

    #[test]
    fn each_form_of_a_computed_colour_becomes_hex() {
        assert_eq!(parse_colour("rgb(0, 122, 88)"), Some(("#007a58".into(), 1.0)));
        assert_eq!(parse_colour("rgba(0, 0, 0, 0)"), Some(("#000000".into(), 0.0)));
        assert_eq!(parse_colour("color(srgb 1 0.5 0 / 0.26)"), Some(("#ff8000".into(), 0.26)));
        assert_eq!(parse_colour("none"), None);
    }
}
