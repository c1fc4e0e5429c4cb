//! The picture of the members: the ring, the rows, or one of them from the inside. All three are drawn
//! from the same values and share their elements, so what you follow travels from one to the other.

mod ring_table;
mod ring_view;
mod table;
mod view;

use super::inside::view::HEAD;
use account::cluster::frame::Frame;
use figures::{
    Picture,
    options::Options,
    read::{disks::Disks, log::Agreement, staging::Scope},
    scene::{Em, Theme},
};
use model::{
    present::stage::{self, opened},
    state::{
        stage::Stage,
        ui::{Room, level::Level},
    },
    text::Words,
};
pub use ring_view::{other_ring, ring};
pub use table::{tables, terms_tables};
pub use view::stage;

/// A narrower stage scrolls, unless it has the ring.
const MIN_WIDTH: Em = Em(26.0);

/// Returns the picture that the page's state asks for.
pub fn picture(
    words: Words,
    theme: Theme,
    stage: &Stage,
    frame: &Frame,
    disks: &mut Disks,
) -> Picture {
    // beside a second run, the ring has only half of the stage
    let mut room =
        if stage.ui.level == Level::Cluster { stage.ui.ring_room() } else { stage.ui.stage };
    if has_tabs(stage) {
        room.height = room.height.saturating_sub(HEAD as u32);
        room.prompt = room.prompt.map(|(x, y)| (x, y - HEAD));
    }
    let options = stage::options(words.pictures(), theme, stage, &stage::figure(stage), room);
    picture_with(stage, frame, room, &options, disks)
}

/// The same in any room, and with any options.
pub fn picture_with(
    stage: &Stage,
    frame: &Frame,
    room: Room,
    options: &Options,
    disks: &mut Disks,
) -> Picture {
    let (account, figure) = (stage::account(stage, frame), stage::figure(stage));
    let is_ring = matches!(stage.ui.level, Level::Cluster | Level::Tool(_));
    let min_width = if is_ring { 0 } else { options.theme.px(MIN_WIDTH) };
    let size = ((room.width as i32).max(min_width), room.height as i32);

    figures::draw(account, &figure, size, options, disks.of_record(stage.lab.record_id))
}

/// Returns the level that is on the stage. A member's story is in the rows while it's between members.
pub fn shown_level(stage: &Stage) -> Level {
    let is_between = opened(stage).is_some_and(|opened| opened.scope() == Scope::Between);
    if is_between && stage::omitted(stage).diagram.is_none() { Level::Rows } else { stage.ui.level }
}

/// Returns true if the tabs of a member's close-ups stand above the picture. A text or a story leads the way itself.
fn has_tabs(stage: &Stage) -> bool {
    let mode = stage.mode();
    stage.ui.level == Level::Member && !mode.has_text() && !mode.is_figure && mode.story.is_none()
}

/// Returns in one sentence how far the logs agree.
pub fn summary(words: Words, agreement: Agreement) -> String {
    let text = &words.rows;
    match agreement {
        Agreement::Separate => text.separate.into(),
        Agreement::Differ(index) => text.logs_differ(index),
        Agreement::Shorter { member, entries } => text.shorter(entries, member),
        Agreement::Uncommitted(entries) => text.uncommitted(entries),
        Agreement::Equal => text.logs_equal.into(),
        Agreement::KnownEqual => text.known_equal.into(),
    }
}
