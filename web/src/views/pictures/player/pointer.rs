//! Turns the pointer and the keys into [`Gestures`]. Halos and drags are drawn above the scene, without a message to the page.

use super::nodes::Nodes;
use crate::browser::dom;
use figures::{
    gesture::{Drag, Gesture, Gestures},
    scene::{Clock, ElementKind, Id, Point, Scene, Transition},
};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use web_sys::{Event, EventTarget, KeyboardEvent, PointerEvent};
use yew::Callback;

pub(super) struct PointerInput {
    svg: web_sys::Element,
    nodes: Rc<RefCell<Option<Nodes>>>,
    scene: Rc<Scene>,
    gestures: Rc<Gestures>,
    pointed: Option<Id>,
    /// Where the pointer rests in the scene. The scissors near it are shown.
    hover: Option<Point>,
    press: Option<Press>,
    /// The pointer has left the place at which it was pressed, so letting go isn't a click.
    has_moved: bool,
    overlay: Option<(web_sys::Element, Nodes)>,
}

struct Press {
    pointer: i32,
    drag: Drag,
    revert: Option<Gesture>,
    previewed: Option<Gesture>,
}

type Handler = fn(&mut PointerInput, &Event) -> Option<Gesture>;

impl PointerInput {
    pub fn new(svg: web_sys::Element, nodes: Rc<RefCell<Option<Nodes>>>) -> PointerInput {
        let (scene, gestures) = Default::default();
        PointerInput {
            svg,
            nodes,
            scene,
            gestures,
            pointed: None,
            hover: None,
            press: None,
            has_moved: false,
            overlay: None,
        }
    }

    /// Listens at the window for whatever Yew must not see first.
    pub fn listen(input: &Rc<RefCell<PointerInput>>, on: &Callback<Gesture>) -> Vec<EventListener> {
        let svg = input.borrow().svg.clone();
        let window = dom::window();
        let handlers: [(&EventTarget, &str, Handler); 14] = [
            (&svg, "pointerdown", PointerInput::on_press),
            (&window, "pointermove", PointerInput::on_drag),
            (&window, "pointerup", PointerInput::on_release),
            (&window, "pointercancel", |input, _| input.cancel()),
            (&window, "keydown", PointerInput::escape),
            (&svg, "touchmove", PointerInput::keep_from_scrolling),
            (&window, "click", PointerInput::click),
            (&window, "keydown", PointerInput::key),
            (&svg, "pointermove", PointerInput::on_move),
            (&svg, "pointerleave", PointerInput::on_move),
            (&svg, "pointerover", PointerInput::on_hover_or_focus),
            (&svg, "pointerout", PointerInput::on_hover_or_focus),
            // an SVG that listens for the focus would take it
            (&window, "focusin", PointerInput::on_hover_or_focus),
            (&window, "focusout", PointerInput::on_hover_or_focus),
        ];
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let listeners = handlers.map(|(target, name, handler)| {
            let input = input.clone();
            let on = on.clone();
            EventListener::new_with_options(target, name, options, move |event| {
                let msg = handler(&mut input.borrow_mut(), event);
                msg.into_iter().for_each(|msg| on.emit(msg));
            })
        });
        listeners.into()
    }

    pub fn show(&mut self, scene: &Rc<Scene>, gestures: &Rc<Gestures>) {
        self.scene = scene.clone();
        self.gestures = gestures.clone();
        self.draw();
        // scissors may have appeared or moved under a pointer that rests
        self.show_scissors();
    }

    fn show_scissors(&self) {
        if let Some(nodes) = &*self.nodes.borrow() {
            nodes.mark_near(self.hover);
        }
    }

    fn draw(&mut self) {
        let elements = match self.press.as_ref().filter(|_| self.has_moved) {
            Some(press) => self.gestures.preview(&self.scene, &press.drag),
            None => self.gestures.halos(&self.scene, self.pointed.as_ref()),
        };
        if elements.is_empty() {
            return self.overlay.take().into_iter().for_each(|(group, _)| group.remove());
        }
        let (_, nodes) = self.overlay.get_or_insert_with(|| {
            let group = dom::svg("g");
            dom::put(&self.svg, group.clone());
            (group.clone(), Nodes::new(group, "data-member"))
        });
        let Transition { actors } = Transition::at_rest(&Scene { elements, ..Scene::default() });
        nodes.update(&actors, Clock::default(), 0.0);
    }

    fn element_at(&self, event: &Event) -> Option<Id> {
        let nodes = self.nodes.borrow();
        Some(nodes.as_ref()?.element_at(event.target()?.dyn_ref()?)?.id.clone())
    }

    /// Returns where the pointer is in the scene, which grows with the window.
    fn place(&self, event: &PointerEvent) -> Point {
        let frame = self.svg.get_bounding_client_rect();
        let scale = f64::from(self.scene.width) / frame.width().max(1.0);
        let within = |at: i32, edge: f64| ((f64::from(at) - edge) * scale).clamp(-FAR, FAR) as i32;
        Point {
            x: within(event.client_x(), frame.left()),
            y: within(event.client_y(), frame.top()),
        }
    }

    fn on_hover_or_focus(&mut self, event: &Event) -> Option<Gesture> {
        self.pointed = if event.type_().ends_with("out") { None } else { self.element_at(event) };
        // the focus stays on a member after its menu, where its links would look like a fault
        self.pointed.take_if(|id| event.type_() == "focusin" && id.kind == ElementKind::Member);
        self.draw();
        None
    }

    fn on_move(&mut self, event: &Event) -> Option<Gesture> {
        let event: &PointerEvent = event.dyn_ref()?;
        let is_pressed = event.buttons() != 0;
        // scissors that hid between the press and the release would lose their click
        if is_pressed && !(self.press.is_some() && self.has_moved) {
            return None;
        }

        // this also hears the pointer leave each element, such as a message that flies on
        let has_left =
            event.type_() == "pointerleave" && event.target().as_ref() == Some(&**self.svg);
        self.hover = (!has_left && !is_pressed).then(|| self.place(event));
        self.show_scissors();
        None
    }

    fn on_press(&mut self, event: &Event) -> Option<Gesture> {
        let event: &PointerEvent = event.dyn_ref()?;
        // a second finger wants to zoom
        if !event.is_primary() || event.button() != 0 {
            return self.cancel();
        }
        self.has_moved = false;
        let drag = self.gestures.grab(self.element_at(event).as_ref(), self.place(event))?;
        let revert = self.gestures.revert.clone();
        self.press = Some(Press { pointer: event.pointer_id(), drag, revert, previewed: None });
        None
    }

    fn on_drag(&mut self, event: &Event) -> Option<Gesture> {
        let pointer = self.press.as_ref()?.pointer;
        let to =
            self.place(event.dyn_ref().filter(|it: &&PointerEvent| it.pointer_id() == pointer)?);
        let drag = &mut self.press.as_mut()?.drag;
        drag.to = to;
        if !self.has_moved && drag.from.manhattan_distance(to) < DRAG_THRESHOLD {
            return None;
        }
        self.has_moved = true;
        _ = self.svg.set_pointer_capture(pointer);
        self.draw();
        let press = self.press.as_mut()?;
        let msg =
            self.gestures.target(&self.scene, &press.drag).filter(|it| it.is_previewed)?.msg?;
        (press.previewed.replace(msg.clone()).as_ref() != Some(&msg)).then_some(msg)
    }

    fn on_release(&mut self, event: &Event) -> Option<Gesture> {
        // another finger may have touched the page beside the picture
        if event.dyn_ref::<PointerEvent>()?.pointer_id() != self.press.as_ref()?.pointer {
            return None;
        }

        let target = self
            .gestures
            .target(&self.scene, &self.press.as_ref()?.drag)
            .filter(|_| self.has_moved);
        let back = self.cancel();
        target.and_then(|target| target.msg).or(back)
    }

    /// Ends the drag, and returns the message that takes its preview back.
    fn cancel(&mut self) -> Option<Gesture> {
        let Press { revert, previewed, .. } = self.press.take()?;
        self.draw();
        previewed.and(revert)
    }

    fn escape(&mut self, event: &Event) -> Option<Gesture> {
        event
            .dyn_ref::<KeyboardEvent>()
            .filter(|it| self.press.is_some() && it.key() == "Escape")?;
        event.prevent_default();
        self.cancel()
    }

    /// Browsers ignore `touch-action` on the parts of an SVG.
    fn keep_from_scrolling(&mut self, event: &Event) -> Option<Gesture> {
        if self.press.is_some() && event.cancelable() {
            event.prevent_default();
        }
        None
    }

    fn click(&mut self, event: &Event) -> Option<Gesture> {
        let msg = self.gestures.handles.get(&self.element_at(event)?)?.tap.clone()?;
        event.prevent_default();
        Some(msg)
    }

    fn key(&mut self, event: &Event) -> Option<Gesture> {
        let pressed =
            event.dyn_ref::<KeyboardEvent>().filter(|it| !it.alt_key() && !it.meta_key())?.key();
        if matches!(pressed.as_str(), "Enter" | " ") {
            return self.click(event);
        }
        let handle = self.gestures.handles.get(&self.element_at(event)?)?;
        let (_, msg) = handle.keys.iter().find(|(key, _)| *key == pressed)?;
        event.prevent_default();
        Some(msg.clone())
    }
}

/// A click may move this many pixels.
const DRAG_THRESHOLD: i32 = 10;
/// No scene is larger, and products of such distances still fit their type.
const FAR: f64 = 10_000.0;
