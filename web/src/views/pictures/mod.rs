//! The pictures of a cluster, and what they share.
//!
//! ```text
//! stage                                     chooses a picture, and puts it on the page
//! ring   rows   lanes   inside   programs   each draws values
//! roles   members   modules                 the same, but only in lessons
//! parts   handles   menus   spotlight       what looks and works the same in all of them
//! pace   player                             show a scene, and the way to the next one
//! ```
//!
//! # From a cluster to the screen
//!
//! `Picture::new` in `views/pictures/stage/mod.rs` does the first four steps for the ring, the rows
//! and the inside of a member. `docs/layout.svg` names the boxes of the last two.
//!
//! 1. **Divide the width.** The view's `layout.rs` says how many indexes and revisions get a
//!    column.
//! 2. **Read.** `web/model/src/present/pictures/rows/` reads that much of each member into plain
//!    values, and counts the rest. `ShortNames` shortens keys and values, and `Omitted` says what a
//!    lesson leaves out.
//! 3. **Place.** The view gives each row or card as much `Detail` as fits. `Flex` places the boxes
//!    with `taffy`, and a `Scale` places the columns in a box. The ring places its messages last,
//!    clear of all labels.
//! 4. **Draw.** `views/pictures/parts/` draws entries, members and other shared parts into a
//!    `Scene`. A text comes in several wordings, and the first that fits is drawn. An icon within a
//!    text is a `Glyph`, and keeps the word that it stands for.
//! 5. **Compare.** `web/model/src/scene/transition.rs` compares the scene with the last one, and
//!    `motion.rs` beside it chooses the animations. A copied entry, for example, travels from its
//!    source.
//! 6. **Play.** `views/pictures/player/` draws the elements as SVG, at the pace that
//!    `views/pictures/pace.rs` chooses. It hands each movement to the browser once, as keyframes of
//!    transforms and opacity, so it plays without a script.
//!
//! Sizes come from `Theme`, which measures text with the browser, or with a table in tests and on
//! paper. So only playing needs a browser. The charts of metrics and odds aren't scenes.

pub mod content;
pub mod details;
pub mod inside;
pub mod lanes;
pub mod legend;
pub mod menus;
pub mod modules;
pub mod pace;
pub mod player;
pub mod programs;
pub mod spotlight;
pub mod stage;
