//! Where the ring has its handles: the members, the plug, the drums, a revision, and the buttons in the tear.

use super::{Drawing, seating::Outward};
use crate::{
    gesture::{Gesture, Handle, Target},
    handles::{HandleBuilder, Socket},
    options::HandleVisibility,
    scene::{Control, ElementKind, Em, HandleId, Rect, Ring, Scene},
    widgets::store::StoreFrames,
};
use engine::base::stable_sort::Order;

/// The corner into which a member is dragged to remove it.
const BIN_WIDTH: Em = Em(5.8);
const PHONE_WIDTH: Em = Em(34.0);

impl Drawing<'_> {
    pub(super) fn handles(
        &self,
        scene: &mut Scene,
        handles: &mut HandleBuilder,
        stores: &[StoreFrames],
    ) {
        // on a phone, a finger that moves across a text's picture wants to scroll
        if handles.visibility == HandleVisibility::Shown
            || self.hints.stage.width() > self.theme.px(PHONE_WIDTH)
        {
            handles.gestures.sides = Some(self.frame.sides.clone());
            self.member_handles(handles);
        }
        if handles.visibility == HandleVisibility::Unseen {
            return;
        }

        handles.subjects(scene);
        let sockets = self.layout.seats.iter().map(|seat| Socket {
            member: seat.member,
            at: self.socket(seat),
            area: self.layout.extent(seat).expand(self.theme.gap),
        });
        let mut sockets = Vec::from_iter(sockets);
        sockets.order_by_key(|socket| socket.member);
        handles.plug(scene, sockets, self.hints.prompt);
        self.reconnect_buttons(scene, handles);

        if let Some(store) = stores.first() {
            self.drum_buttons(scene, handles);
            let (line, bottom) = (store.header, store.body.bottom);
            self.painter.revision_handle(scene, handles, self.rows, store.scale, line, bottom);
        }
    }

    fn drum_buttons(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let drums =
            scene.elements.iter_mut().filter(|it| it.id.kind == ElementKind::Ring(Ring::Drum));
        for drum in drums {
            let Some(member) = drum.id.member else { continue };
            drum.hint = self.painter.words.store.show(member);
            drum.control = Control::Button(drum.hint.clone());
            let handle = Handle { tap: Some(Gesture::ShowStore(member)), ..Handle::default() };
            handles.gestures.handles.insert(drum.id.clone(), handle);
        }
    }

    /// Lets each member be dragged to another side, away from its own, or into the bin.
    fn member_handles(&self, handles: &mut HandleBuilder) {
        let (theme, layout, stage) = (&self.theme, &self.layout, self.hints.stage);
        let bin = Rect {
            left: stage.right - theme.px(BIN_WIDTH),
            top: stage.bottom - theme.tile_height,
            ..stage
        };
        for (row, seat) in self.seated_rows() {
            let own_side = layout.seats.iter().filter(|other| other.sheet == seat.sheet);
            let other_sides =
                layout.sheets.iter().filter(|sheet| !sheet.members.contains(&seat.member));
            let places = own_side
                .map(|other| (other.member, layout.disc(other).expand(theme.margin)))
                .chain(other_sides.map(|sheet| (sheet.members[0], sheet.rect)));
            handles.movable(
                &row.member,
                bin,
                &Vec::from_iter(places),
                Target { rect: stage, ..Target::default() },
            );
        }
    }

    fn reconnect_buttons(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let name = self.painter.words.stage.mend;
        for (position, (sheet, rect)) in self.seams().enumerate() {
            let opposite = self
                .layout
                .sheets
                .iter()
                .find(|it| it.half == Outward::Right && it.rect.bottom > rect.top);
            let Some(commands) =
                opposite.and_then(|it| self.frame.sides.join(sheet.members[0], it.members[0]))
            else {
                continue;
            };
            let button = self.theme.button(HandleId::Seam(position).shared(), name, rect);
            handles.button(scene, button, name, Gesture::Run(commands));
        }
    }
}
