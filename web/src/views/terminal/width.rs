//! The width of the terminal. Its edge can be dragged, and a button gives it the whole page, because etcdctl's tables are wider
//! than the column next to the stage.

use crate::{
    browser::dom,
    ui::{icon, set, splitter::Splitter, translatable},
};
use model::text::Words;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct WidthProps {
    pub words: Words,
}

#[component]
pub(super) fn Width(props: &WidthProps) -> Html {
    let text = &props.words.terminal;
    let whole = use_state(|| false);
    use_effect_with(*whole, |whole| dom::mark_root("data-terminal", whole.then_some("whole")));
    let toggle = set(&whole, !*whole);
    let (label, sign) = match *whole {
        false => (text.whole_room, icon::expand()),
        true => (text.less_room, icon::shrink()),
    };
    translatable(html! {
        <>
            <Splitter label={text.width} of=".terminal-place" property="--terminal-width"
                least={WIDTH_MIN} most={WIDTH_MAX} />
            <button class="whole icon quiet" aria-label={label} title={label}
                aria-pressed={(*whole).to_string()} onclick={toggle}>{ sign }</button>
        </>
    })
}

/// The limits in CSS pixels. The stage and the inspector always keep their minimum widths.
const WIDTH_MIN: i32 = 300;
const WIDTH_MAX: i32 = 1000;
