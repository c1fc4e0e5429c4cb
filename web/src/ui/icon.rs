//! Icons as paths, so that they look the same on every system. They're decoration: each button also has a name.

use yew::prelude::*;

fn icon(d: &'static str, filled: bool) -> Html {
    html! {
        <svg class={if filled { "glyph filled" } else { "glyph" }} viewBox="0 0 20 20" aria-hidden="true">
            <path {d} />
        </svg>
    }
}

/// A button that shows only an icon. Its name is also its tooltip.
pub fn button(name: &'static str, icon: Html, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="quiet icon" aria-label={name} title={name} {onclick}>{ icon }</button> }
}

/// Declares a function for each icon, with its path in a square of 20 by 20.
macro_rules! icons {
    ($filled:literal: $($name:ident $d:literal)*) => {
        $( pub fn $name() -> Html { icon($d, $filled) } )*
    };
}

icons! { true:
    play "M6 4L16 10L6 16Z"
    pause "M5.5 4H8.5V16H5.5Z M11.5 4H14.5V16H11.5Z"
}

icons! { false:
    back "M12 5L7 10L12 15"
    forward "M8 5L13 10L8 15"
    expand "M3 8V3H8M12 3H17V8M17 12V17H12M8 17H3V12"
    shrink "M8 3V8H3M17 8H12V3M12 17V12H17M3 12H8V17"
    menu "M3.5 5.5H16.5M3.5 10H16.5M3.5 14.5H16.5"
    flag "M5.5 17V3.5M5.5 4H15L12.5 7.5L15 11H5.5"
    circle "M10 5A5 5 0 1 0 10.01 5Z"
    plus "M10 4V16M4 10H16"
    minus "M4 10H16"
    left "M12 5L7 10L12 15"
    right "M8 5L13 10L8 15"
    clock "M10 3A7 7 0 1 0 10.01 3Z M10 6V10L12.5 12"
    arrow "M4 10H16M11.5 5.5L16 10L11.5 14.5"
    cross "M5 5L15 15M15 5L5 15"
    again "M4.5 7.5A6.3 6.3 0 1 1 3.7 11.5M4.5 3.5V7.5H8.5"
    undo "M7 4L3.5 7.5L7 11M3.5 7.5H12A4.25 4.25 0 0 1 12 16H8"
    tick "M4 10.5L8 14.5L16 6"
    warning "M10 3L18 16.5H2Z M10 8V12 M10 14V14.5"
    more "M4 9.4a.6 .6 0 1 0 .01 0 M10 9.4a.6 .6 0 1 0 .01 0 M16 9.4a.6 .6 0 1 0 .01 0"
}

pub fn terminal() -> Html {
    icon("M2 4H18V16H2Z M5.5 7.5L8 10L5.5 12.5 M10 12.5H14", false)
}

/// 中文 as a drawing. Otherwise the page would load a font with thousands of characters for these two, because not every system has
/// one.
pub fn chinese() -> Html {
    html! {
        <svg class="glyph chinese" viewBox="0 0 36 20" aria-hidden="true">
            <path d="M3 6H15V12.5H3Z M9 2.5V17.5 M27 2.5V5 M20 6H34 M31 6C29.5 11.5 26 15.5 20.5 17.5 M23 6C24.5 11.5 28 15.5 33.5 17.5" />
        </svg>
    }
}

pub fn chevron() -> Html {
    html! {
        <svg class="glyph chevron" viewBox="0 0 12 12" aria-hidden="true">
            <path d="M2 4L6 8L10 4" />
        </svg>
    }
}

/// The page's logo: three members on a ring.
pub fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 32 32" aria-hidden="true">
            <circle class="ring" cx="16" cy="16" r="11" />
            <circle cx="16" cy="5" r="4.6" />
            <circle cx="6.5" cy="21.5" r="3.8" />
            <circle cx="25.5" cy="21.5" r="3.8" />
        </svg>
    }
}
