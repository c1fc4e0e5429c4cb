//! The page's views and its application. The crate `model` has the state and the values to draw.
//!
//! These rules hold for both:
//!
//! - **Views change nothing.** A view gets values and a `Callback<Msg>`. A click carries a `Command`, and the terminal echoes that
//!   command's own text.
//! - **The visitor's run has only their own actions.** A lesson or an example has a run of its own.
//! - **Views don't know who's in charge.** `state::mode::PageMode` says what's shown and what's allowed.
//! - **Input doesn't depend on drawing.** *Run* sends what the state holds, `browser::render` finishes
//!   the drawing around each click and key, and only `browser::focus` moves the focus.
//! - **No run gets lost.** `Lab::replace` is the way to another cluster, and it keeps the run before.
//! - **The first screen** is one sentence, one picture and one prompt. A colour stands for a term, for the visitor, or for an
//!   error. `static/styles/tokens.css` has every colour, once for light and dark.
//! - **Nothing covers a control.** Notices are part of the page's flow.
//! - **One grid**: header, words, stage and time. The stage shows one `Level`, and the terminal opens below it.
//!   Only an article scrolls, and has a stage in each section.
//! - **One unit.** Lengths are in `rem`, which grows with the window. `browser::dom::scale` gives a scene's unit in pixels.
//! - **An element keeps its identity while it moves.** The rows or a close-up are a `scene::Scene`, a plain value. `scene::Transition` is the way
//!   from one scene to the next, and `views::pictures::player` is the only code that draws it.
//! - **The engine tells a member's stories.** `views::pictures::inside` only draws their steps.
//! - **The map folds, and its type never shrinks.** `present::pictures::rows` looks at a bounded part of a member, however large it is.
//! - **A list with keys gets a parent of its own.** Otherwise Yew rebuilds every item when one is added.
//! - **Pictures of long histories stay cheap.** `present::pictures::closeup::wal_index` and `present::tools::journal_index` remember what they've found, and
//!   look at a bounded part of the rest.
//! - **A browser may translate any text**, so every component returns its markup through `ui::translatable`.
//! - **Every word is declared** in `text`. Text that's the same in every language is marked `translate="no"`, or `data-verbatim`
//!   if it's a title with a command. The browser tests run the page in a pseudo-language to find the rest.

// a new variant must make the compiler ask what it means
#![cfg_attr(not(test), warn(clippy::wildcard_enum_match_arm))]

/// Which etcdscope this is: its version, and the commit that it was built from where that is known.
pub const VERSION: &str = match option_env!("ETCDSCOPE_BUILD") {
    Some(build) => build,
    None => env!("CARGO_PKG_VERSION"),
};

pub mod app;
pub mod browser;
pub mod ui;
pub mod views;
