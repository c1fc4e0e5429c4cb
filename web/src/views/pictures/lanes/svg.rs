//! The diagram as a standalone SVG file. Its styles are those of the page with the light theme's colours, and it has a legend at
//! the bottom.

use super::{
    picture::{Geometry, Picture, Shape, breadth, draw},
    symbols::legend,
};
use crate::ui::save::Drawn;
use engine::sim::Peer;
use model::{
    present::pictures::lanes::LanesView,
    text::{Exact, Words},
};
use std::fmt::Write;

/// The visible window as an SVG file.
pub fn file(view: &LanesView, width: f64, words: Words) -> Drawn {
    let lanes = view.lanes.len();
    let at = Geometry::new(width, lanes as f64 * LANE, lanes, view.window);
    let picture = draw(view, &at, None, words);
    let (keys, below) = keys(picture.width, words);
    let text = &words.lanes;
    let title = text.file_title(Exact(view.window.from), Exact(view.window.to));
    let members = view.lanes.iter().filter(|lane| matches!(lane.peer, Peer::Member(_))).count();
    let desc = text.file_desc(members, view.lines.len(), view.moment);
    let (width, top, height) = (picture.width, picture.height, picture.height + below);
    let mut out = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <svg xmlns=\"http://www.w3.org/2000/svg\" class=\"lanes-picture\" role=\"img\" \
         width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">\n\
         <title>{}</title>\n<desc>{}</desc>\n<style>{}</style>\n\
         <rect class=\"paper\" width=\"{width}\" height=\"{height}\"/>\n",
        escape(&title),
        escape(&desc),
        escape(&style()),
    );
    write_picture(&picture, &mut out);
    let _ =
        writeln!(out, "<g class=\"legend\" transform=\"translate(0 {top})\">\n{keys}</g>\n</svg>");
    Drawn { text: out, width, height }
}

/// The name for the saved file.
pub fn file_name(view: &LanesView) -> String {
    format!("etcdscope-{}-{}.svg", view.window.from.us() / 1000, view.window.to.us() / 1000)
}

fn write_picture(picture: &Picture, out: &mut String) {
    for layer in &picture.layers {
        let _ = writeln!(out, "<g class=\"{}\">", layer.class);
        layer.shapes.iter().for_each(|shape| write_shape(shape, out));
        out.push_str("</g>\n");
    }
}

fn write_shape(shape: &Shape, out: &mut String) {
    let _ = match shape {
        Shape::Rect { class, x, y, width, height, title } => writeln!(
            out,
            "<rect class=\"{class}\" x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" \
             height=\"{height:.1}\"><title>{}</title></rect>",
            escape(title)
        ),
        Shape::Path { class, d } => writeln!(out, "<path class=\"{class}\" d=\"{d}\"/>"),
        Shape::Text { class, x, y, text, .. } => {
            writeln!(
                out,
                "<text class=\"{class}\" x=\"{x:.1}\" y=\"{y:.1}\">{}</text>",
                escape(text)
            )
        }
    };
}

/// Returns the legend in rows, and its height.
fn keys(width: f64, words: Words) -> (String, f64) {
    let mut out = String::new();
    let (mut x, mut y) = (10.0, 4.0);
    for (shapes, word) in legend(words) {
        let wide = 36.0 + breadth(word) + 14.0;
        if x + wide > width && x > 10.0 {
            (x, y) = (10.0, y + 20.0);
        }
        let _ = writeln!(out, "<g transform=\"translate({x:.1} {y:.1})\">");
        shapes.iter().for_each(|shape| write_shape(shape, &mut out));
        let _ = writeln!(out, "<text class=\"word\" x=\"36\" y=\"11\">{}</text></g>", escape(word));
        x += wide;
    }
    (out, y + 26.0)
}

/// The page's rules, with each token replaced by its value in the light theme.
fn style() -> String {
    let mut out = String::with_capacity(RULES.len());
    let mut rest = RULES;
    while let Some((before, after)) = rest.split_once("var(--") {
        let Some((name, after)) = after.split_once(')') else { break };
        out.push_str(before);
        out.push_str(light(name).unwrap_or("currentcolor"));
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Returns a token's value in the light theme. A file has no fonts of its own, so it only names their kind.
fn light(token: &str) -> Option<&'static str> {
    match token {
        "sans" => return Some("sans-serif"),
        "mono" => return Some("monospace"),
        _ => {}
    }
    let (_, value) = TOKENS.split_once(&format!("--{token}: "))?;
    let value = value.split(';').next()?;
    Some(value.strip_prefix("light-dark(").and_then(|both| both.split(',').next()).unwrap_or(value))
}

/// Escapes the characters that have a meaning in XML, and replaces those that XML can't contain.
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&apos;"),
            '\t' | '\n' | '\r' => out.push(' '),
            c if c < ' ' || matches!(c, '\u{fffe}' | '\u{ffff}') => out.push('\u{fffd}'),
            c => out.push(c),
        }
    }
    out
}

const RULES: &str = include_str!("../../../../../static/styles/lanes.css");
const TOKENS: &str = include_str!("../../../../../static/styles/tokens.css");
/// The height of a lane in a file.
const LANE: f64 = 34.0;
