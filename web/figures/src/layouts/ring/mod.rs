//! The ring: who says what to whom. The network is inside and each member's card is outside, so no
//! link crosses a word.
//!
//! ```text
//!  [ ▣ log ](n1) ──(dog)─▶     (n2)[ log ▢ ]
//!    ┊                            (n3)[ log ▢ ]
//!  [ ▢ log ](n5)               (n4)[ log ▢ ]
//!  [ n1’s store                              ]
//! ```
//!
//! `seating` places the circles and the sheet behind each side of a partition, and `layout` the
//! cards and the stores. Notes and tags come and go, so `space` finds room for them beside those.
//! The other files draw.
//!
//! The *drum* is the icon of a member's store (▣), a *sheet* is the ground behind one side of a
//! partition, and the *tear* is the zigzag between two sheets. Your *cable* ends in a *plug* at the
//! member that gets your requests.

mod cable;
mod card;
mod handles;

mod layout;
mod links;
mod log;
mod member;
mod messages;
mod notes;
mod seating;
mod sheets;
mod space;
mod stores;

mod tags;
mod triangle;

use super::LayoutHints;
use crate::{
    handles::HandleBuilder,
    options::{Choice, Options, Selection},
    read::{Row, Rows, Source, disks::Disks, is_flood},
    scene::{ElementKind, Em, Id, Rect, Ring, Scene, Theme},
    widgets::Painter,
};
use account::cluster::frame::Frame;
use engine::{
    base::MachineId,
    sim::{Peer, World},
};
use layout::Layout;
use layout::Measures;
pub use links::link_quality;
use seating::Seat;
use space::Room;
pub use triangle::{is_triangle, triangle_height};

struct Drawing<'a> {
    painter: Painter<'a>,
    theme: Theme,
    world: &'a World,
    frame: &'a Frame,
    rows: &'a Rows,
    hints: &'a LayoutHints,
    options: &'a Options<'a>,
    measures: Measures,
    layout: Layout,
    /// Until the first request, the logs and the stores have nothing to show.
    has_cards: bool,
    /// So much is happening that no one could follow it.
    is_flood: bool,
}

/// A smaller ring is cut off.
const MIN_SIZE: Em = Em(10.0);

/// Reads as much of the members as the ring holds, and draws it.
pub fn draw(
    source: &Source,
    hints: &LayoutHints,
    options: &Options,
    disks: &mut Disks,
    handles: Option<&mut HandleBuilder>,
) -> (Rows, Scene) {
    let least = hints.theme.px(MIN_SIZE);
    let mut hints =
        LayoutHints { stage: hints.stage.union(Rect::from_size(least, least)), ..*hints };
    if is_triangle(hints.omitted, source.frame.members.len()) {
        hints = hints.grown(|theme| triangle_height(theme, hints.stage.width()));
    }

    // only the rows can choose an index
    let source = &Source { choice: &Choice { at: None, ..source.choice.clone() }, ..*source };
    let measures = Measures::new(&hints, source.frame);
    let rows = if measures.is_triangle {
        Rows::read_figure(source, measures.capacity, disks)
    } else {
        Rows::read_with_stores(source, measures.capacity, measures.store_keys, disks)
    };
    let painter = Painter { theme: hints.theme, words: options.words, names: &rows.short_names() };

    let scene = scene(painter, source, &rows, &hints, (options, measures), handles);
    (rows, scene)
}

/// Draws the ring. The rows must have been read with the capacity of its [`Measures`].
fn scene(
    painter: Painter,
    source: &Source,
    rows: &Rows,
    hints: &LayoutHints,
    (options, measures): (&Options, Measures),
    handles: Option<&mut HandleBuilder>,
) -> Scene {
    let world = source.timeline.world();
    let has_request = world.clients().next().is_some() || !rows.keys.is_empty();
    let is_bare = hints.omitted.log && hints.omitted.store;
    let has_cards = has_request && !is_bare;
    let layout = if measures.is_triangle { Layout::triangle } else { Layout::new };
    let drawing = Drawing {
        painter,
        theme: painter.theme,
        world,
        frame: source.frame,
        rows,
        hints,
        options,
        measures,
        layout: layout(&painter, rows, hints, &measures, has_cards),
        has_cards,
        is_flood: is_flood(source.timeline),
    };

    // in this order, the more important element gets its room first
    let mut scene =
        Scene { width: hints.stage.width(), height: hints.stage.height(), elements: Vec::new() };
    let mut space = Room::new(&drawing.layout, hints);
    if measures.is_triangle {
        drawing.triangle(&mut scene, &mut space, handles);
        return scene;
    }
    drawing.sheets(&mut scene, &mut space, handles.is_some());
    let stores = drawing.stores(&mut scene, &mut space);
    drawing.cables(&mut scene, &mut space);
    drawing.losses(&mut scene, &space);
    for (row, seat) in drawing.seated_rows() {
        drawing.card(&mut scene, row, seat);
        drawing.circle(&mut scene, &mut space, row, seat);
    }
    for (row, seat) in drawing.seated_rows().filter(|(_, seat)| drawing.is_labelled(seat)) {
        drawing.indexes(&mut scene, &mut space, row, seat);
    }
    drawing.standings(&mut scene, &mut space);
    drawing.notes(&mut scene, &mut space);
    drawing.captions(&mut scene, &mut space);
    for (row, seat) in drawing.seated_rows() {
        drawing.dropped(&mut scene, &mut space, row, seat);
    }
    drawing.tags(&mut scene, &mut space, handles.as_deref());
    drawing.remarks(&mut scene, &mut space);

    drawing.qualities(&mut scene);
    if let Some(handles) = handles {
        drawing.handles(&mut scene, handles, &stores);
    }

    // a message keeps clear of all labels, so it comes after them
    drawing.messages(&mut scene);
    drawing.links(&mut scene);
    scene
}

impl Drawing<'_> {
    fn seated_rows(&self) -> impl Iterator<Item = (&Row, &Seat)> {
        self.layout.seats.iter().filter_map(|seat| Some((self.rows.row(seat.member)?, seat)))
    }

    fn seat(&self, member: MachineId) -> Option<&Seat> {
        self.layout.seats.iter().find(|seat| seat.member == member)
    }
}

/// Returns what a click on an element selects.
pub fn selection(Id { member, kind }: Id) -> Selection {
    match (kind, member) {
        (ElementKind::Ring(Ring::Link(one, other) | Ring::Tear(one, other)), _) => {
            Selection::Link(one, other)
        }
        (ElementKind::Ring(Ring::ClientLink(client)), Some(member)) => {
            Selection::Link(Peer::Client(client), Peer::Member(member))
        }
        (ElementKind::Ring(Ring::Client(client)), _) => Selection::Client(client),
        (ElementKind::Ring(Ring::Packet(packet)), _) => Selection::Packet(packet),
        _ => member.map_or(Selection::Nothing, Selection::Member),
    }
}
