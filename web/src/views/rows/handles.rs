//! Where the rows have their handles for members and faults, the answers that stay in the lanes, and the offers of empty parts.

use super::{Drawing, geometry::Span, stack::Band};
use crate::views::hands::{Hands, JOIN, Presence, SCISSORS, Socket, pill, sign};
use engine::lab::script::TERMINAL;
use model::{
    present::{
        cluster::tally::Topic,
        member::staging::Zone,
        play::reply::{at_member, replies},
        rows::request::Request,
    },
    scene::{Grip, Hue, Layer, Point, Rect, Scene, Style, Target, Thing, What},
    state::{lab::composer::Verb, msg::HandMsg},
};

/// The height of the targets below the rows, during a drag.
const TARGET_HEIGHT: i32 = 32;

impl Drawing<'_> {
    pub(super) fn handles(&self, scene: &mut Scene, hands: &mut Hands) {
        let bands = &self.stack.bands;
        let sheets = bands
            .iter()
            .filter(|band| band.is_first)
            .map(|it| (it.member, self.stack.sheets[it.sheet]));
        let sheets: Vec<_> = sheets.collect();
        let bottom = (self.stack.bottom() + TARGET_HEIGHT).min(scene.height);
        // on a low stage the targets lie over the last row, whose member is a target too
        let left = self.geometry.lane.left;
        let away = Rect { left, top: bottom - TARGET_HEIGHT, right: scene.width * 2 / 3, bottom };
        let bin = Rect { left: away.right + 8, right: scene.width, ..away };
        let mut sockets = Vec::new();
        for &band in bands {
            let Some(row) = self.rows.row(band.member) else { continue };
            let circle = self.circle(band);
            // a small circle has its crown beside it
            let crown = scene.find(&What::Crown.of(band.member)).map_or(circle, |it| it.rect);
            let x = (circle.left.min(crown.left) - 6).max(7);
            let area = Rect::between(0, scene.width, band.y(), band.height);
            sockets.push(Socket { member: band.member, at: Point { x, y: circle.y() }, area });
            let away = Target { rect: away, name: self.words.play.cut_off, ..Target::default() };
            hands.movable(&row.member, bin, &sheets, away);
        }
        hands.plug(scene, sockets, self.prompt);
        (1..bands.len()).for_each(|at| _ = self.seam(scene, hands, at));
        if hands.presence == Presence::Shown {
            self.cord(scene, hands);
            self.replies(scene, hands);
            self.offers(scene, hands);
            self.revisions(scene, hands);
        }
        hands.subjects(scene);
    }

    /// Adds the scissors above a row, or *Reconnect* if there's a gap. Both are one thing, which keeps the focus.
    fn seam(&self, scene: &mut Scene, hands: &mut Hands, at: usize) -> Option<()> {
        let above = self.stack.bands[at - 1];
        let below = self.stack.bands[at];
        let sides = &hands.frame.sides;
        let id = Grip::Seam(at).shared();
        let is_roomy = above.height.min(below.height) >= 90;
        let x = if is_roomy { self.geometry.circle.x() } else { self.geometry.lane.left + 2 };
        if let Some(y) = self.stack.gap(above, below) {
            let name = self.words.stage.mend;
            let button = if self.stack.has_headings {
                pill(id, Point { x: scene.width - 48, y }, name)
            } else {
                sign(id, Point { x, y }, 28, JOIN).hue(Hue::Ink)
            };
            let first = |band: Band| self.rows.network.sheets[band.sheet].members[0];
            hands.button(
                scene,
                button,
                name,
                HandMsg::Run(sides.join(first(above), first(below))?),
            );
        } else {
            let side = &sides.groups[sides.side_of(below.member)?];
            let commands = sides.cut(&side[..side.partition_point(|id| *id < below.member)])?;
            let scissors = sign(id, Point { x, y: below.top }, 24, SCISSORS).keywords("scissors");
            let name = self.words.play.cut_between(above.member, below.member);
            hands.button(scene, scissors, &name, HandMsg::Run(commands));
        }
        Some(())
    }

    /// Draws the thread to the plug, unless a request has drawn it.
    fn cord(&self, scene: &mut Scene, hands: &Hands) -> Option<()> {
        let asked = self.rows.request.as_ref().map(|request| request.member);
        let circle = self.circle(self.stack.band(hands.endpoint.filter(|it| Some(*it) != asked)?)?);
        let way =
            super::lane::thread(self.prompt?, circle, Point { x: circle.left, y: circle.y() });
        scene.add(Thing::curve(Grip::Cord.shared(), way, Style::Faint).hue(Hue::You));
        Some(())
    }

    /// Writes each member's last answers into the free lines of its lane.
    fn replies(&self, scene: &mut Scene, hands: &Hands) {
        let mut all = replies(hands.timeline);
        all.retain(|reply| scene.find(&What::Request(reply.began).shared()).is_none());
        let lane = self.geometry.lane.inset(3);
        for band in
            self.stack.bands.iter().filter(|band| all.iter().any(|it| it.member == band.member))
        {
            // these chips say more than the one that counts your waiting requests
            if self
                .rows
                .row(band.member)
                .is_some_and(|row| row.waiting.iter().all(|client| *client == TERMINAL))
            {
                scene.things.retain(|thing| thing.id != What::Waiting.of(band.member));
            }
            let band = self.part(*band, Zone::Requests);
            let mut lines = free_lines(scene, lane, band);
            if lines.is_empty() {
                scene
                    .things
                    .retain(|it| it.id.member != Some(band.member) || !self.gives_way(&it.id.what));
                lines = free_lines(scene, lane, band);
            }
            for (reply, line) in
                at_member(&all, band.member, lines.len().min(3)).into_iter().zip(lines)
            {
                let chip = hands.reply(reply, lane.width());
                scene.add(Thing {
                    rect: Rect::between(line.left, line.left + chip.rect.width(), line.y(), 16),
                    ..chip
                });
            }
        }
    }

    /// Returns true for the things of a full lane that say less than an answer.
    fn gives_way(&self, what: &What) -> bool {
        let (What::Tally(topic) | What::Socket(topic, _) | What::Yes(topic, _)) = what else {
            return *what == What::Note;
        };
        let has_ended = self.rows.request.as_ref().is_some_and(Request::has_ended);
        *topic == Topic::PreVotes || *topic != Topic::Votes && has_ended
    }

    /// Lets each empty part of the opened row offer to fill itself.
    fn offers(&self, scene: &mut Scene, hands: &mut Hands) -> Option<()> {
        let text = &self.words.play;
        let inside =
            self.rows.inside.as_ref().filter(|it| it.is_running && self.rows.script.is_none())?;
        let parts = [
            (Zone::Keys, self.rows.keys.len(), Verb::Put, text.add_key),
            (Zone::Watchers, inside.watchers.count(), Verb::Watch, text.add_watcher),
            (Zone::Leases, inside.leases.count, Verb::Lease, text.add_lease),
        ];
        for (zone, _, verb, name) in parts.into_iter().filter(|(_, count, ..)| *count == 0) {
            let Some(room) = self.floor.as_ref()?.zones.get(&zone).filter(|it| it.height() >= 26)
            else {
                continue;
            };
            let button = pill(
                Grip::Offer(verb).shared(),
                Point { x: room.right - 60, y: room.top + 14 },
                name,
            );
            if is_free(scene, button.rect) {
                let request = hands.composer.with_verb(verb).at_member(Some(inside.member));
                hands.button(scene, button, name, HandMsg::Send(request));
            }
        }
        Some(())
    }
}

fn free_lines(scene: &Scene, lane: Span, band: Band) -> Vec<Rect> {
    let mut lines: Vec<Rect> = Vec::new();
    for y in (band.top + 10..=band.top + band.height - 9).step_by(2) {
        let line = lane.rect(y, 17);
        if lines.last().is_none_or(|last| !last.meets(line)) && is_free(scene, line) {
            lines.push(line);
        }
    }
    lines
}

/// Returns true if nothing that rests is in this place.
pub(super) fn is_free(scene: &Scene, place: Rect) -> bool {
    let mut things = scene.things.iter().filter(|it| it.flight().is_none());
    !things.any(|thing| {
        let is_solid =
            matches!(thing.id.what.layer(), Layer::Frames | Layer::Things | Layer::Badges);
        let is_near = thing.rect.top < place.bottom && place.top < thing.rect.bottom;
        is_solid
            && is_near
            && (thing.rect.meets(place) || thing.text_places().any(|text| text.meets(place)))
    })
}
