//! The picture of the members: the ring, the rows, or one of them from the inside. All three are drawn
//! from the same values and share their elements, so what you follow travels from one to the other.

mod ring_table;
mod ring_view;
mod table;
mod view;

use super::{inside, modules};
use account::{Account, cluster::frame::Frame};
use engine::{
    base::MachineId,
    lab::lesson::{Figure, View},
    sim::World,
};
use figures::{
    Picture,
    gesture::Verb,
    handles::HandleBuilder,
    layouts::{LayoutHints, rows::is_machine},
    options::{Opened, Options},
    read::{
        Source,
        disks::Disks,
        log::Agreement,
        staging::{CardId, is_between_members, stays_inside},
    },
    scene::{Em, Theme},
};
use model::{
    present::stage::{self, opened},
    state::{
        State,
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
    state: &State,
    frame: &Frame,
    disks: &mut Disks,
) -> Picture {
    // beside a second run, the ring has only half of the stage
    let room = if state.ui.level == Level::Cluster { state.ui.ring_room() } else { state.ui.stage };
    let options = stage::options(words.pictures(), theme, state, &stage::figure(state), room);
    picture_with(words, state, frame, room, &options, disks)
}

/// The same in any room, and with any options.
pub fn picture_with(
    words: Words,
    state: &State,
    frame: &Frame,
    room: Room,
    options: &Options,
    disks: &mut Disks,
) -> Picture {
    let (account, figure) = (stage::account(state, frame), stage::figure(state));
    let is_ring = matches!(state.ui.level, Level::Cluster | Level::Tool(_));
    let min_width = if is_ring { 0 } else { options.theme.px(MIN_WIDTH) };
    let size = ((room.width as i32).max(min_width), room.height as i32);

    let subjects: &[CardId] = match options.opened {
        Some(opened) if state.mode().step.directs_picture => {
            subjects_of_lesson(account.timeline.world(), opened.member)
        }
        _ if state.lab.composer.verb == Some(Verb::Watch) => &[CardId::Watchers],
        _ => &[],
    };
    let mode = state.mode();
    let inside = inside::Options {
        words,
        subjects,
        has_subject: stage::is_guided(state, &figure),
        has_client: mode.is_figure,
        fills_stage: stage::is_slide(state),
    };
    draw(account, &figure, size, options, inside, disks.of_record(state.lab.record_id))
}

/// Draws a member's cards and its modules, and leaves any other figure to [`figures::draw`].
pub fn draw(
    account: Account,
    figure: &Figure,
    size: (i32, i32),
    options: &Options,
    inside: inside::Options,
    disks: &mut Disks,
) -> Picture {
    let source = &Source::new(account, figure, options);
    let hints = || LayoutHints::new(source, size, options);
    let has_cards =
        |it: &Opened| shows_cards(it) && (it.story.is_some() || !is_machine(source.omitted));

    if figure.view == View::Modules {
        let (rows, scene) = modules::draw(inside.words, source, &hints(), disks);
        Picture::new(source, rows, scene, None)
    } else if let Some(opened) = source.opened.filter(has_cards) {
        let hints = inside::Hints { layout: hints(), options: inside };
        inside::draw(source, opened, &hints, disks, HandleBuilder::new(account, options))
    } else {
        figures::draw(account, figure, size, options, disks)
    }
}

/// Returns the level that is on the stage. A member's story is in the rows while it's between members.
pub fn shown_level(state: &State) -> Level {
    let has_cards = model::present::stage::omitted(state).diagram.is_none();
    if has_cards && opened(state).is_some_and(|opened| !shows_cards(&opened)) {
        Level::Rows
    } else {
        state.ui.level
    }
}

fn shows_cards(opened: &Opened) -> bool {
    opened.story.is_none_or(|(story, done)| {
        !is_between_members(story, done) || opened.prefers_cards && stays_inside(story, done)
    })
}

/// Returns the cards that a lesson opens a member for, if it tells no story. For the logs it would
/// show the rows, and it only sets up watchers or leases in order to talk about them.
fn subjects_of_lesson(world: &World, member: MachineId) -> &'static [CardId] {
    let Some(server) = world.machine(member).and_then(|machine| machine.server.as_ref()) else {
        return &[CardId::Database, CardId::Wal];
    };
    if server.watches().watchable().watchers().next().is_some() {
        &[CardId::Watchers, CardId::Database]
    } else if !server.lessor().is_empty() {
        &[CardId::Leases, CardId::Keys]
    } else {
        &[CardId::Keys, CardId::Database]
    }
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
