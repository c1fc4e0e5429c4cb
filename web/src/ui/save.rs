//! Saves drawings of the page as files: as a standalone SVG or as a PNG.

use crate::browser::dom;
use std::fmt::Write;
use wasm_bindgen::{JsCast, prelude::Closure};
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement};

/// Saves these elements as an SVG file.
pub fn as_svg(of: &str, name: &str) {
    if let Some(drawn) = drawn(of) {
        let _ = dom::save(&format!("{name}.svg"), &drawn.text, "image/svg+xml");
    }
}

/// Saves these elements as a PNG file.
pub fn as_png(of: &str, name: &'static str) {
    let _ = drawn(of).and_then(|drawn| save_png(name, &drawn));
}

/// A standalone drawing.
pub struct Drawn {
    pub text: String,
    pub width: f64,
    pub height: f64,
}

/// Draws these elements in the light colours, with the page's own styles.
fn drawn(of: &str) -> Option<Drawn> {
    let parts = dom::all(of);
    if parts.is_empty() {
        return None;
    }

    let boxes: Vec<_> = parts.iter().map(Element::get_bounding_client_rect).collect();
    let least = |of: fn(&web_sys::DomRect) -> f64| boxes.iter().map(of).fold(f64::MAX, f64::min);
    let most = |of: fn(&web_sys::DomRect) -> f64| boxes.iter().map(of).fold(f64::MIN, f64::max);
    let (left, top) = (least(|it| it.left()), least(|it| it.top()));
    let scale = dom::scale();
    let (width, height) =
        ((most(|it| it.right()) - left) / scale, (most(|it| it.bottom()) - top) / scale);
    let mut inside = String::new();
    for (part, at) in parts.iter().zip(&boxes) {
        let (x, y) = ((at.left() - left) / scale, (at.top() - top) / scale);
        let class = around(part);
        let (wide, high) = (at.width() / scale, at.height() / scale);
        let _ = write!(
            inside,
            "<g class=\"{class}\"><svg class=\"{}\" x=\"{x:.1}\" y=\"{y:.1}\" width=\"{wide:.1}\" height=\"{high:.1}\" viewBox=\"{}\">{}</svg></g>",
            part.get_attribute("class").unwrap_or_default(),
            part.get_attribute("viewBox").unwrap_or(format!("0 0 {wide:.1} {high:.1}")),
            as_xml(&still_copy(part)?.inner_html()),
        );
    }
    let text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" data-theme=\"light\" width=\"{width:.0}\" height=\"{height:.0}\">\
         <style>{}</style><rect width=\"100%\" height=\"100%\" style=\"fill:var(--paper)\"/>{inside}</svg>",
        styles().replace('&', "&amp;").replace('<', "&lt;"),
    );
    Some(Drawn { text, width, height })
}

/// Copies a drawing with everything where it is now. The attributes only say where it's going.
fn still_copy(part: &Element) -> Option<Element> {
    let copy: Element = part.clone_node_with_deep(true).ok()?.unchecked_into();
    let [originals, copies] = [part, &copy].map(|it| it.query_selector_all("[data-thing]").ok());
    let (originals, copies) = originals.zip(copies)?;
    for at in 0..originals.length() {
        let style =
            dom::window().get_computed_style(originals.item(at)?.unchecked_ref()).ok()??;
        let transform = style.get_property_value("transform").ok()?;
        if transform.starts_with("matrix(") {
            copies
                .item(at)?
                .unchecked_ref::<Element>()
                .set_attribute("transform", &transform)
                .ok()?;
        }
    }
    Some(copy)
}

/// Replaces what HTML allows and XML doesn't. With one such character, no program could open the picture.
fn as_xml(html: &str) -> String {
    let is_forbidden = |sign: char| {
        matches!(sign, '\u{fffe}' | '\u{ffff}') || sign < ' ' && !matches!(sign, '\t' | '\n' | '\r')
    };
    html.replace("&nbsp;", "\u{a0}").replace(is_forbidden, "\u{fffd}")
}

/// Returns the classes of the elements around a part, which give it its colours and fonts.
fn around(part: &Element) -> String {
    let parents = std::iter::successors(part.parent_element(), |parent| parent.parent_element());
    let inside = parents.take_while(|parent| parent.local_name() != "main");
    inside.map(|parent| parent.class_name()).collect::<Vec<_>>().join(" ")
}

/// Returns all CSS rules of the page.
fn styles() -> String {
    let sheets = dom::document().style_sheets();
    let sheets = (0..sheets.length())
        .filter_map(|at| sheets.get(at)?.dyn_into::<web_sys::CssStyleSheet>().ok());
    let rules = sheets.filter_map(|sheet| sheet.css_rules().ok()).flat_map(|rules| {
        (0..rules.length()).filter_map(move |at| rules.get(at)).map(|rule| rule.css_text())
    });
    rules.collect()
}

/// Saves a drawing as a PNG. It's twice as large as on the page, so that it's sharp on a projector.
fn save_png(name: &'static str, drawn: &Drawn) -> Option<()> {
    let image = HtmlImageElement::new().ok()?;
    let (width, height, source) = (drawn.width * 2.0, drawn.height * 2.0, image.clone());
    let on_load = Closure::once_into_js(move || {
        let _ = painted(name, &source, width, height);
    });
    image.set_onload(on_load.dyn_ref());
    image.set_src(&format!("data:image/svg+xml,{}", js_sys::encode_uri_component(&drawn.text)));
    Some(())
}

fn painted(name: &str, image: &HtmlImageElement, width: f64, height: f64) -> Option<()> {
    let canvas: HtmlCanvasElement =
        dom::document().create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context
        .draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width, height)
        .ok()?;
    dom::download(&format!("{name}.png"), &canvas.to_data_url_with_type("image/png").ok()?)
}
