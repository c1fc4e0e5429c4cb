//! Icons as paths, so that they look the same on every system. They're decoration: each button also has a name.

use model::{present::cluster::frame::Role, state::ui::panes::Pane};
use yew::prelude::*;

fn icon(d: &'static str, filled: bool) -> Html {
    html! {
        <svg class={if filled { "glyph filled" } else { "glyph" }} viewBox="0 0 20 20" width="18"
            height="18" aria-hidden="true">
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
    back "M14 5L8 10L14 15Z M5 5V15"
    forward "M6 5L12 10L6 15Z M15 5V15"
    expand "M3 8V3H8M12 3H17V8M17 12V17H12M8 17H3V12"
    shrink "M8 3V8H3M17 8H12V3M12 17V12H17M3 12H8V17"
    plus "M10 4V16M4 10H16"
    minus "M4 10H16"
    left "M12 5L7 10L12 15"
    right "M8 5L13 10L8 15"
    clock "M10 3A7 7 0 1 0 10.01 3Z M10 6V10L12.5 12"
    arrow "M4 10H16M11.5 5.5L16 10L11.5 14.5"
    enter "M16 5V11H5M8.5 7.5L5 11L8.5 14.5"
    cross "M5 5L15 15M15 5L5 15"
    share "M10 12V3M6.5 6L10 2.5L13.5 6M5 9H4V17H16V9H15"
    bolt "M11.5 2.5L5 11.5H9.5L8.5 17.5L15 8.5H10.5Z"
    nodes "M10 3A2.5 2.5 0 1 0 10.01 3Z M4.5 12A2.5 2.5 0 1 0 4.51 12Z M15.5 12A2.5 2.5 0 1 0 15.51 12Z M8.7 7.8L6 12.1 M11.3 7.8L14 12.1 M7 14.5H13"
    book "M10 5C8 3.5 5.5 3.5 3 4V15.5C5.5 15 8 15 10 16.5C12 15 14.5 15 17 15.5V4C14.5 3.5 12 3.5 10 5ZM10 5V16.5"
    again "M4.5 7.5A6.3 6.3 0 1 1 3.7 11.5M4.5 3.5V7.5H8.5"
    undo "M7 4L3.5 7.5L7 11M3.5 7.5H12A4.25 4.25 0 0 1 12 16H8"
    tick "M4 10.5L8 14.5L16 6"
    warning "M10 3L18 16.5H2Z M10 8V12 M10 14V14.5"
    more "M4.5 9.9V10.1 M10 9.9V10.1 M15.5 9.9V10.1"
    help "M7.3 7.3A2.8 2.8 0 1 1 10 10.6V12 M10 14.6V15"
}

/// The icon of a pane, which shows its place next to or below the cluster.
pub fn pane(pane: Pane) -> Html {
    match pane {
        Pane::Terminal => icon("M3 4H17V16H3Z M8 4V16", false),
        Pane::Lanes => icon("M3 4H17V16H3Z M3 11.5H17", false),
    }
}

/// The symbol of a role, next to the role's name or colour.
pub fn role(role: Role) -> Html {
    let (d, class) = match role {
        Role::Leader => (CROWN, "sign filled"),
        Role::Follower => ("M-6 0A6 6 0 1 0 6 0A6 6 0 1 0 -6 0", "sign"),
        Role::PreCandidate => ("M-6 0A6 6 0 1 0 6 0A6 6 0 1 0 -6 0", "sign dotted"),
        Role::Candidate => ("M0 -6L6.5 5H-6.5Z", "sign"),
        Role::Crashed => ("M-5 -5L5 5M5 -5L-5 5", "sign"),
    };
    sign(d, class)
}

/// The symbol of a snapshot, which replaces the beginning of a log.
pub fn snapshot() -> Html {
    sign("M-3.5 -6H3.5L7 0L3.5 6H-3.5L-7 0Z", "sign")
}

/// A small icon within a text.
fn sign(d: &'static str, class: &'static str) -> Html {
    html! {
        <svg class={classes!("glyph", class)} viewBox="-10 -10 20 20" width="12" height="12" aria-hidden="true">
            <path {d} />
        </svg>
    }
}

/// 中文 as a drawing. Otherwise the page would load a font with thousands of characters for these two, because not every system has
/// one.
pub fn chinese() -> Html {
    html! {
        <svg class="glyph" viewBox="0 0 36 20" width="32" height="18" aria-hidden="true">
            <path d="M3 6H15V12.5H3Z M9 2.5V17.5 M27 2.5V5 M20 6H34 M31 6C29.5 11.5 26 15.5 20.5 17.5 M23 6C24.5 11.5 28 15.5 33.5 17.5" />
        </svg>
    }
}

pub fn chevron() -> Html {
    html! {
        <svg class="glyph chevron" viewBox="0 0 12 12" width="10" height="10" aria-hidden="true">
            <path d="M2 4L6 8L10 4" />
        </svg>
    }
}

/// The page's logo: three members on a ring.
pub fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 32 32" width="26" height="26" aria-hidden="true">
            <circle class="ring" cx="16" cy="16" r="11" />
            <circle cx="16" cy="5" r="4.6" />
            <circle cx="6.5" cy="21.5" r="3.8" />
            <circle cx="25.5" cy="21.5" r="3.8" />
        </svg>
    }
}

/// A crown, 18 wide and 11 high, around the origin.
pub const CROWN: &str = "M-9 4.5 L-9 -4 L-4.4 -0.6 L0 -6.5 L4.4 -0.6 L9 -4 L9 4.5 Z";
