//! Callbacks and hooks that many views need. They're written once, because each closure is compiled on its own.

use web_sys::Element;
use yew::prelude::*;

/// Returns a callback that sends this value at every event.
pub fn send<Event, T: Clone + 'static>(on: &Callback<T>, value: T) -> Callback<Event> {
    let on = on.clone();
    Callback::from(move |_| on.emit(value.clone()))
}

/// Returns a callback that gives a state this value.
pub fn set<Event, T: Clone + 'static>(state: &UseStateHandle<T>, value: T) -> Callback<Event> {
    let state = state.clone();
    Callback::from(move |_| state.set(value.clone()))
}

/// Returns a reference for an element. `effect` gets the element once it's drawn, and again whenever `inputs` have changed.
#[hook]
pub fn use_element<T, F>(inputs: T, effect: F) -> NodeRef
where
    T: PartialEq + 'static,
    F: FnOnce(Element, &T) + 'static,
{
    let node = use_node_ref();
    let drawn = node.clone();
    use_effect_with(inputs, move |inputs| {
        if let Some(element) = drawn.cast() {
            effect(element, inputs);
        }
    });
    node
}
