//! Measures elements whenever their size changes.

use super::dom;
use model::state::ui::Room;
use std::{cell::Cell, rc::Rc};
use wasm_bindgen::{JsCast, prelude::Closure};
use yew::prelude::*;

thread_local! {
    static CHANGES: Cell<u64> = const { Cell::new(0) };
}

/// Returns how often a new size was noticed or reported. The layout is at rest after a frame in
/// which this stays the same.
pub(super) fn changes() -> u64 {
    CHANGES.get()
}

/// Reports the size of the stage and where the prompt touches it, whenever one of them changes.
pub fn watch_stage(canvas: &NodeRef, on: Callback<Room>) -> Option<SizeObserver> {
    let element = canvas.cast::<web_sys::Element>()?;
    let (width, height) = size(&element);
    let report =
        move |width, height| on.emit(Room { width, height, prompt: prompt_beside(&element) });
    // the first picture doesn't wait for a frame
    report(width, height);

    let watch = watch(canvas, report)?;
    // these move the prompt
    for element in dom::all(".words, .client-card") {
        watch.observer.observe(&element);
    }
    Some(watch)
}

/// Returns the point on the prompt's edge from which requests leave, or `None` if the prompt isn't at the edge of the stage.
fn prompt_beside(canvas: &web_sys::Element) -> Option<(i32, i32)> {
    let prompt = dom::find("#terminal .prompt")?.get_bounding_client_rect();
    let card = dom::find("#terminal")?.get_bounding_client_rect();
    let stage = canvas.get_bounding_client_rect();
    let scale = dom::scale();
    let middle = prompt.top() + prompt.height() / 2.0;
    let is_beside = card.right() <= stage.left() + 1.0;
    let (x, y) = match () {
        () if prompt.width() == 0.0 || stage.width() == 0.0 => return None,
        // beside the terminals, which are below the stage
        () if is_beside && middle > stage.bottom() => return None,
        () if is_beside => (card.right(), middle),
        () if prompt.top() >= stage.bottom() - 1.0 => (prompt.left() + PROMPT_SIGN, card.top()),
        () => return None,
    };
    Some((((x - stage.left()) / scale) as i32, ((y - stage.top()) / scale).ceil() as i32))
}

/// The distance from the prompt's left edge to where its requests leave, in CSS pixels.
const PROMPT_SIGN: f64 = 26.0;

/// Reports an element's size whenever it changes, until this is dropped.
pub struct SizeObserver {
    observer: web_sys::ResizeObserver,
    /// The ID of the last requested animation frame.
    frame: Rc<Cell<i32>>,
    _called: [Closure<dyn FnMut()>; 2],
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
        let _ = dom::window().cancel_animation_frame(self.frame.get());
    }
}

/// Reports an element's inner width and height in the units of a scene; both are 0 while it's hidden. The report waits for the next frame,
/// because an immediate redraw may change the size again, which Firefox reports as an error.
pub fn watch(place: &NodeRef, on: impl Fn(u32, u32) + 'static) -> Option<SizeObserver> {
    let element = place.cast::<web_sys::Element>()?;
    let watched = element.clone();
    let on_resize = Closure::<dyn FnMut()>::new(move || {
        CHANGES.set(changes() + 1);
        let (width, height) = size(&watched);
        on(width, height);
        // A new width brings a new player, which is empty until Yew has run its effect.
        super::render::finish_then(|| ());
    });
    let (callback, frame) = (on_resize.as_ref().clone(), Rc::new(Cell::new(0)));
    let next_frame = frame.clone();
    let soon = Closure::<dyn FnMut()>::new(move || {
        CHANGES.set(changes() + 1);
        next_frame
            .set(dom::window().request_animation_frame(callback.unchecked_ref()).unwrap_or(0));
    });
    let observer = web_sys::ResizeObserver::new(soon.as_ref().unchecked_ref()).ok()?;
    observer.observe(&element);
    Some(SizeObserver { observer, frame, _called: [on_resize, soon] })
}

fn size(element: &web_sys::Element) -> (u32, u32) {
    let scale = dom::scale();
    let units = |pixels: i32| (f64::from(pixels) / scale) as u32;
    (units(element.client_width()), units(element.client_height()))
}
