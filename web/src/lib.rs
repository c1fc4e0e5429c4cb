//! The page's views and its application. The crate `model` has the state and the values to draw, and `account` says what has
//! happened in a run.
//!
//! These rules hold for all three.
//!
//! # State
//!
//! - **Views change nothing.** A view gets values and a `Callback<Msg>`. A click carries a
//!   `Command`, and the terminal echoes that command's own text.
//! - **Views ask `PageMode` what's shown and what's allowed**, and not whether a lesson or an
//!   example is open. Only the views of lessons and slides may read the open lesson itself.
//! - **The visitor's run has only their own actions.** A lesson or an example has a run of its own.
//! - **No run gets lost.** A new cluster always goes through `Lab::replace`, which keeps the old
//!   run if the visitor has acted in it.
//! - **Input doesn't depend on drawing.** *Run* sends the text that the state holds.
//!   `browser::render` finishes the drawing around each click and key, and only `browser::focus`
//!   moves the focus.
//!
//! # Design
//!
//! - **The first screen** is one sentence, one picture and one prompt.
//! - **A colour stands for a Raft term, for the visitor, or for an error.**
//!   `static/styles/tokens.css` has every colour, once for light and once for dark.
//! - **Nothing covers a control.** Notices are part of the page's flow.
//! - **Every view uses one grid and one unit.** `views/page/mod.rs` describes both.
//! - **A picture leaves things out before its font gets smaller.** It reads only a bounded part of
//!   a member, however large that is. For long histories, `web/figures/src/read/closeup/wal_index.rs`
//!   and `present/tools/journal_index.rs` remember what they've found.
//! - **An element keeps its identity while it moves.** `views/pictures/mod.rs` says how pictures
//!   are drawn.
//! - **The engine tells a member's stories.** `views/pictures/inside/` only draws their steps.
//!
//! # Markup
//!
//! - **A list with keys gets a parent of its own.** Otherwise Yew rebuilds every item when one is
//!   added.
//! - **A browser may translate any text**, so every component returns its markup through
//!   `ui::translatable`.
//! - **Every word is declared** in `web/model/src/text/`. Text that's the same in every language is
//!   marked `translate="no"`, or `data-verbatim` if it's a title with a command. The browser tests
//!   run the page in a pseudo-language to find the rest.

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
