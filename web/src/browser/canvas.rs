//! Lets the browser turn an SVG file into pixels.

use super::dom;
use js_sys::Promise;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

pub struct Canvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Canvas {
    pub fn new(width: u16, height: u16) -> Result<Canvas, JsValue> {
        let element: HtmlCanvasElement = dom::document().create_element("canvas")?.dyn_into()?;
        element.set_width(width.into());
        element.set_height(height.into());
        // otherwise each frame would be fetched from the graphics card
        let options = dom::object(&[("willReadFrequently", true.into())]);
        let context = element.get_context_with_context_options("2d", &options)?;
        Ok(Canvas { element, context: context.ok_or(JsValue::NULL)?.dyn_into()? })
    }

    /// Fills the canvas with a picture.
    pub async fn draw(&self, svg: &str) -> Result<(), JsValue> {
        let image = HtmlImageElement::new()?;
        let loaded = Promise::new(&mut |resolve, reject| {
            image.set_onload(Some(&resolve));
            image.set_onerror(Some(&reject));
        });
        // the page's policy allows no images from blobs
        image.set_src(&format!(
            "data:image/svg+xml,{}",
            String::from(js_sys::encode_uri_component(svg))
        ));
        JsFuture::from(loaded).await?;

        let (width, height) = self.size();
        self.context
            .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
    }

    /// Returns red, green, blue and alpha for each pixel.
    pub fn pixels(&self) -> Result<Vec<u8>, JsValue> {
        let (width, height) = self.size();
        Ok(self.context.get_image_data(0.0, 0.0, width, height)?.data().0)
    }

    pub fn png_url(&self) -> Result<String, JsValue> {
        self.element.to_data_url_with_type("image/png")
    }

    fn size(&self) -> (f64, f64) {
        (self.element.width().into(), self.element.height().into())
    }
}
