//! The views of lessons: the open step, the catalogue, and the search.

mod catalogue;
mod challenge;
mod course;
mod demo;
mod editor;
pub mod handout;
mod light;
mod panel;
mod pieces;
pub(super) mod quotes;
mod results;
mod search;
mod table;
mod task;
mod time_axis;

pub use catalogue::catalogue;
pub use editor::{editor, export_items};
pub use panel::panel;
pub use quotes::quotes;
pub use search::look_up;
pub use table::Table;
pub use time_axis::time_axis;

use model::state::{
    msg::{LessonMsg, Msg},
    ui::Dialog,
};
use yew::prelude::*;

/// Opens a dialog that needs the lessons, and loads them.
pub fn library<Event>(on: &Callback<Msg>, dialog: Dialog) -> Callback<Event> {
    let on = on.clone();
    Callback::from(move |_| {
        on.emit(Msg::Lesson(LessonMsg::Load));
        on.emit(Msg::Dialog(Some(dialog)));
    })
}
