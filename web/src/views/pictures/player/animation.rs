//! Hands keyframes to the browser's Web Animations API. Only transforms and opacity change, so the
//! browser can usually draw a frame without the page's main thread.

use crate::browser::dom;
use figures::scene::{Keyframes, Pose};
use js_sys::{Array, Object};
use wasm_bindgen::prelude::*;

/// The curve of `ease` in `web/figures/src/scene/actor.rs`.
const EASING: &str = "cubic-bezier(0.333, 0, 0.667, 1)";

// web-sys only has these behind its flag for unstable interfaces
#[wasm_bindgen]
extern "C" {
    type Animatable;
    #[wasm_bindgen(method, catch)]
    fn animate(this: &Animatable, frames: &Object, timing: &Object) -> Result<Handle, JsValue>;

    type Handle;
    #[wasm_bindgen(method, setter = startTime)]
    fn set_start_time(this: &Handle, ms: f64);
    #[wasm_bindgen(method)]
    fn cancel(this: &Handle);
}

/// Dropping it puts its target back where its attributes say.
pub(super) struct Animation(Handle);

impl Animation {
    /// Moves and fades a group, as far as its poses differ from the one at which it rests.
    pub fn of_group(
        group: &web_sys::Element,
        keyframes: &Keyframes,
        rest: Pose,
    ) -> Option<Animation> {
        let poses = || keyframes.poses.iter().map(|(_, pose)| pose);
        let mut properties = Vec::new();
        if poses().any(|pose| (pose.x, pose.y, pose.tilt) != (rest.x, rest.y, rest.tilt)) {
            let transforms = poses().map(|Pose { x, y, tilt, .. }| {
                format!("translate({x:.1}px, {y:.1}px) rotate({tilt:.0}deg)")
            });
            properties.push(("transform", array(transforms)));
        }
        if poses().any(|pose| pose.opacity != rest.opacity) {
            properties.push(("opacity", array(poses().map(|pose| pose.opacity))));
        }
        Animation::start(group, keyframes, properties)
    }

    /// Stretches an outline from the size in which it's drawn. Its texts keep theirs.
    pub fn of_outline(
        outline: &web_sys::Element,
        keyframes: &Keyframes,
        drawn: Pose,
    ) -> Option<Animation> {
        let scale = |length: f64, drawn: f64| if drawn > 0.0 { length / drawn } else { 1.0 };
        let poses = keyframes.poses.iter();
        let scales =
            poses.map(|(_, it)| (scale(it.width, drawn.width), scale(it.height, drawn.height)));
        if scales.clone().all(|scale| scale == (1.0, 1.0)) {
            return None;
        }

        let transforms = scales.map(|(x, y)| format!("scale({x:.3}, {y:.3})"));
        Animation::start(outline, keyframes, vec![("transform", array(transforms))])
    }

    fn start(
        target: &web_sys::Element,
        keyframes: &Keyframes,
        mut properties: Vec<(&str, JsValue)>,
    ) -> Option<Animation> {
        if properties.is_empty() {
            return None;
        }

        properties.push(("offset", array(keyframes.poses.iter().map(|(offset, _)| *offset))));
        if keyframes.is_eased {
            properties.push(("easing", EASING.into()));
        }
        let timing = [("duration", keyframes.duration_ms.into()), ("fill", "backwards".into())];
        let target: &Animatable = target.unchecked_ref();
        let handle = target.animate(&dom::object(&properties), &dom::object(&timing)).ok()?;
        // otherwise it would start with the next frame, and lag behind the engine's time
        handle.set_start_time(keyframes.start_ms);
        Some(Animation(handle))
    }
}

impl Drop for Animation {
    fn drop(&mut self) {
        self.0.cancel();
    }
}

fn array(values: impl Iterator<Item = impl Into<JsValue>>) -> JsValue {
    values.map(Into::into).collect::<Array>().into()
}
