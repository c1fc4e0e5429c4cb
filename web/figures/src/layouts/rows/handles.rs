//! Where the rows have their handles for members, faults and revisions.

use super::Drawing;
use crate::{
    gesture::{Gesture, Target, Verb},
    handles::{HandleBuilder, SCISSORS, Socket, sign},
    options::HandleVisibility,
    scene::{Anchor, HandleId, Point, Rect, Scene},
};

impl Drawing<'_> {
    pub(super) fn handles(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        self.member_handles(scene, handles);
        for position in 1..self.layout.rows.len() {
            self.seam(scene, handles, position);
        }

        if handles.visibility == HandleVisibility::Shown && !self.rows.omitted.revisions {
            self.store_handles(scene, handles);
        }
        handles.subjects(scene);
    }

    /// Lets the members and the plug be dragged. The targets that aren't rows lie on the header.
    fn member_handles(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let mut cut_off =
            Rect { left: self.sizes.log.left, ..self.sizes.titles.union(self.sizes.axes) };
        let remove = cut_off.take_right(cut_off.width() / 2);
        let sides = self.rows.network.sheets.iter().map(|sheet| sheet.members[0]);
        let sides: Vec<_> = sides.zip(self.layout.sheets.iter().copied()).collect();

        let mut sockets = Vec::new();
        for (row, frames) in self.placed_rows() {
            let cut_off = Target {
                rect: cut_off,
                name: self.painter.words.handles.cut_off,
                ..Target::default()
            };
            handles.movable(&row.member, remove, &sides, cut_off);
            let at = frames.circle.expand(self.theme.gap).left_center();
            sockets.push(Socket { member: frames.member, at, area: frames.whole });
        }
        handles.plug(scene, sockets, self.hints.prompt);
    }

    /// Adds the scissors above a row, or *Reconnect* in a tear. Both are one element, which keeps the focus.
    fn seam(&self, scene: &mut Scene, handles: &mut HandleBuilder, position: usize) {
        let words = self.painter.words;
        let (above, below) = (&self.layout.rows[position - 1], &self.layout.rows[position]);
        let sides = &handles.frame.sides;
        let id = HandleId::Seam(position).shared();

        if let Some(tear) = self.layout.tear_between(above, below) {
            let [one, other] =
                [above, below].map(|row| self.rows.network.sheets[row.sheet].members[0]);
            let Some(commands) = sides.join(one, other) else { return };
            let frame = self.reconnect_frame(tear);
            let button = self.theme.button(id, words.stage.mend, frame);
            handles.button(scene, button, words.stage.mend, Gesture::Run(commands));
            return;
        }

        let upper = self.layout.rows[..position].iter().filter(|row| row.sheet == below.sheet);
        if sides.side_of(below.member).is_some()
            && let Some(commands) = sides.cut(&Vec::from_iter(upper.map(|row| row.member)))
        {
            let x =
                (self.sizes.gutter.right - 2 * self.theme.margin).max(self.theme.button_height / 2);
            let center = Point { x, y: above.card.bottom.midpoint(below.card.top) };
            let scissors = sign(id, center, self.theme.button_height, SCISSORS).classes("scissors");
            handles.button(
                scene,
                scissors,
                &words.handles.cut_between(above.member, below.member),
                Gesture::Run(commands),
            );
        }
    }

    /// Returns the place of the button that closes a tear.
    fn reconnect_frame(&self, tear: Rect) -> Rect {
        let theme = &self.theme;
        let width = theme.button_width(self.painter.words.stage.mend);
        tear.shrink_x(theme.stroke).align(width, theme.button_height, Anchor::End)
    }

    fn store_handles(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        if self.rows.revisions.is_empty() && !self.hints.has_clients {
            let (theme, name) = (&self.theme, self.painter.words.handles.add_key);
            let card = self.layout.rows.first().map_or(self.sizes.axes, |row| row.card);
            let Point { x, y } = card.with_x_of(self.sizes.store).center();
            let frame = Rect::around(x, y, theme.button_width(name), theme.button_height);
            let button = theme.button(HandleId::Offer(Verb::Put).shared(), name, frame);
            handles.button(scene, button, name, Gesture::Send(Verb::Put, None));
        }

        let line = self.sizes.titles.with_x_of(self.sizes.store);
        self.painter.revision_handle(
            scene,
            handles,
            self.rows,
            self.revisions,
            line,
            self.layout.bottom(),
        );
    }
}
