//! Pictures that leave the page. A [`Slide`] is a scene with its caption, and becomes an SVG, a PNG
//! or a printed page. A [`Film`] is a slide for each frame of a GIF.
//!
//! `views/figure.rs` draws any view without its controls, and this module adds the caption. The SVG
//! has no classes, because `views/pictures/player/styles.rs` asks the browser what each one means.
//!
//! For a GIF or for printed slides, `web/model/src/state/export.rs` plays the lesson or the story
//! in a second `State`, by a clock of its own. `app/export.rs` then paints and encodes the frames.

mod caption;
mod film;
mod slide;

use crate::ui::send;
pub use caption::SlideCaption;
pub use film::{Film, FilmFrame};
use model::{
    state::msg::{ExportMsg, Msg},
    text::Words,
};
pub use slide::{SLIDE_PIXELS, Slide};
use yew::prelude::*;

pub fn progress(words: Words, percent: u8, on: &Callback<Msg>) -> Html {
    let text = &words.export;
    html! {
        <div class="notice exporting">
            <span>{ text.drawing }</span>
            <progress max="100" value={percent.to_string()} aria-label={text.drawing} aria-live="off" />
            <button onclick={send(on, Msg::Export(ExportMsg::Cancel))}>{ text.cancel }</button>
        </div>
    }
}
