//! The tags at a member: its troubles, your earlier answers, its other clients, and the watchers and
//! leases that no large store shows.

use super::{
    Drawing,
    seating::Seat,
    space::{Prefer, Room},
};
use crate::{
    handles::HandleBuilder,
    options::{HandleVisibility, Selection},
    read::{
        Row,
        inside::{
            leases::Lease,
            watchers::{Cursor, Group},
        },
        intent::last_event,
        reply::{at_member, replies},
    },
    scene::{
        Anchor, Control, Element, ElementKind, Em, Hue, Id, Inner, Layer, Rect, Ring, Scene,
        StorePart, Style, Text, Tone,
    },
    text::answer_text,
    widgets::{ClientFigure, Flag, LeaseGauge, detail_id},
};
use account::{
    answer::Answer,
    cluster::frame::{ClientView, Role},
};
use engine::{
    base::{MachineId, stable_sort::Order},
    lab::script::TERMINAL,
    sim::{ClientId, Peer},
};

/// The widest tag beside a card, and on a narrow stage.
const WIDTH: Em = Em(19.0);
const NARROW_WIDTH: Em = Em(11.5);
const GAUGE_WIDTH: Em = Em(9.0);
/// The most tags of one kind at a member. The others are counted.
const MAX_OF_A_KIND: usize = 2;

impl Drawing<'_> {
    pub(super) fn tags(
        &self,
        scene: &mut Scene,
        space: &mut Room,
        handles: Option<&HandleBuilder>,
    ) {
        // an answer is worth keeping if there's another side to compare it with, or if it's bad
        let handles = handles.filter(|handles| handles.visibility == HandleVisibility::Shown);
        let mut earlier = handles.map(|it| replies(it.timeline, it.since)).unwrap_or_default();
        earlier.retain(|it| self.layout.sheets.len() > 1 || !it.has_succeeded());
        earlier.retain(|reply| self.rows.requests().all(|it| it.began != reply.began));

        for (row, seat) in self.seated_rows() {
            let watchers = &row.watchers.cursors[..row.watchers.cursors.len().min(MAX_OF_A_KIND)];
            let clients = self.other_clients(seat.member, watchers);
            let mut folded =
                row.watchers.count() - watchers.len() + clients.len().saturating_sub(MAX_OF_A_KIND);

            let mut tags = self.troubles(row);
            // your own watcher's events are on your card
            let is_told = |it: &Cursor| {
                it.client == TERMINAL
                    && scene.find(&StorePart::Watcher(it.id).of(seat.member)).is_some()
            };
            let tagged = watchers.iter().filter(|it| !is_told(it));
            tags.extend(tagged.map(|cursor| self.watcher(seat.member, cursor)));
            let answers = at_member(&earlier, seat.member, MAX_OF_A_KIND + 1).into_iter();
            tags.extend(
                answers.filter_map(|reply| Some(handles?.reply(reply, self.tag_frame().width()))),
            );
            tags.extend(clients.iter().take(MAX_OF_A_KIND).map(|client| self.client(client)));

            folded += self.leases(scene, space, row, seat);
            for tag in tags {
                match space.place(
                    seat,
                    tag.rect.with_height(self.theme.button_height),
                    Prefer::Below,
                ) {
                    Some(rect) => scene.add(Element { rect, ..tag }),
                    None => folded += 1,
                }
            }
            if folded > 0 {
                let count = Text::note(self.painter.words.stage.more(folded));
                let tag = self.tag(Ring::MoreTags.of(seat.member), [count], Style::Clear);
                scene.elements.extend(
                    space.place(seat, tag.rect, Prefer::Below).map(|rect| Element { rect, ..tag }),
                );
            }
        }
    }

    fn tag_frame(&self) -> Rect {
        let width = if self.measures.is_wide { WIDTH } else { NARROW_WIDTH };
        Rect::from_size(self.theme.px(width), self.theme.button_height)
    }

    fn tag(&self, id: Id, wordings: impl IntoIterator<Item = Text>, style: Style) -> Element {
        let (theme, frame) = (&self.theme, self.tag_frame());
        theme.chip(
            id,
            theme.fit(wordings, frame.width() - theme.padding),
            style,
            frame,
            Anchor::Start,
        )
    }

    /// Returns the tags for an alarm, a slow disk, a wrong clock, a release that differs, and each
    /// faulty link to a client.
    fn troubles(&self, row: &Row) -> Vec<Element> {
        let (words, view) = (self.painter.words, &row.member);
        let own = self.painter.troubles(row).enumerate();
        let own = own.map(|(nth, (text, hue))| {
            self.tag(Ring::Trouble(nth).of(view.id), [text], Style::Tinted).hue(hue)
        });

        let links = self.frame.links.iter().filter(|link| link.b == Peer::Member(view.id));
        let links = links.filter_map(|link| {
            let Peer::Client(client) = link.a else { return None };
            let state = if link.cut_ab || link.cut_ba {
                words.stage.cut_state
            } else {
                words.stage.held_state
            };
            let text = Text::literal(format!("{} – {}", link.a, link.b)) + Text::words(state);
            let tag = self.tag(Ring::ClientLink(client).of(view.id), [text], Style::Tinted);
            Some(tag.hue(Hue::Alarm).control(self.link_control(link)))
        });
        own.chain(links).collect()
    }

    fn watcher(&self, member: MachineId, cursor: &Cursor) -> Element {
        let words = self.painter.words;
        let event = if cursor.group == Group::Synced {
            last_event(self.world, member, cursor)
        } else {
            None
        };
        let event = event.map(|label| match label.bottom {
            Some(_) => self.painter.label_word(&label, self.tag_frame().width() / 2),
            // a cross would read as a failure here
            None => Text::literal("DELETE"),
        });
        let state = match event.filter(|word| !word.is_empty()) {
            Some(word) => Text::words(words.ring.got) + word.bold(),
            None => Text::words(words.inside.group(cursor.group)),
        };
        let flag = Flag::of_watcher(&self.painter, member, cursor, true, Some(state));
        let tag = flag.element(&self.painter, self.tag_frame(), Anchor::Start);
        Element { id: Inner::Watcher(cursor.id).of(member), ..tag }
    }

    /// Draws the leases that expire next, and returns how many are left out. Only a leader times them.
    /// Without one, they stand still at the first running member.
    fn leases(&self, scene: &mut Scene, space: &mut Room, row: &Row, seat: &Seat) -> usize {
        let theme = &self.theme;
        let machine = self.world.machine(seat.member);
        let server = machine.and_then(|machine| machine.server.as_ref());
        let first_running = self.frame.members.iter().find(|it| it.role != Role::Crashed);
        let stands_in = self.frame.leader().is_none() && first_running == Some(&row.member);
        let has_leases = row.member.role == Role::Leader || stands_in;
        let (true, Some(machine), Some(server)) = (has_leases, machine, server) else {
            return 0;
        };

        let stores = self.rows.stores.iter().flat_map(|it| &it.keys).flat_map(|it| &it.histories);
        let at_keys = Vec::from_iter(stores.filter_map(|history| Some(history.lease.as_ref()?.id)));
        let mut leases = server.lessor().leases();
        leases.retain(|lease| !at_keys.contains(&lease.id));

        let mut folded = leases.len();
        for lease in leases.into_iter().take(MAX_OF_A_KIND) {
            let Some(lease) = Lease::new(machine, lease.id, self.rows.now) else { continue };
            let name = Text::words(self.painter.words.ring.lease).bold();
            let size = Rect::from_size(
                theme.width(&name) + theme.padding + theme.px(GAUGE_WIDTH),
                theme.button_height,
            );
            let Some(mut line) = space.place(seat, size, Prefer::Below) else { continue };

            let id = detail_id(Layer::Elements, "lease", folded).of(seat.member);
            scene.add(theme.label(
                id,
                &name,
                line.take_left(theme.width(&name) + theme.padding),
                Anchor::Start,
            ));
            LeaseGauge { member: seat.member, lease: &lease, key: None, timekeeper: None }.draw(
                &self.painter,
                scene,
                line,
            );
            folded -= 1;
        }
        folded
    }

    /// Returns a member's clients that no note and no watcher stands for, the busy ones first.
    fn other_clients(&self, member: MachineId, watchers: &[Cursor]) -> Vec<&ClientView> {
        let is_drawn = |client: &ClientView| {
            client.id == TERMINAL
                || watchers.iter().any(|it| it.client == client.id)
                || self.rows.requests().any(|it| it.client == client.id && it.is_waiting())
        };
        // etcdctl exits once it has its answer
        let is_done = |client: &ClientView| {
            let is_running =
                self.world.client(client.id).is_some_and(|it| it.commands().next().is_some());
            let has_failed = matches!(client.last, Some(Answer::Failed { .. }));
            // an old failure has no part in the steps that are told
            !is_running
                && client.waits.is_none()
                && (!has_failed || self.rows.narration.step.is_some())
        };
        let own = self.frame.clients.iter().filter(|client| client.endpoint == member);
        let own = own.filter(|client| self.rows.omitted.shows_client(client.id));
        let mut clients: Vec<&ClientView> =
            own.filter(|client| client.paused || !is_drawn(client) && !is_done(client)).collect();
        clients.order_by_key(|client| client.waits.is_none());
        clients
    }

    /// Returns a client's tag. Its last answer may be long ago, so only a click shows that.
    fn client(&self, view: &ClientView) -> Element {
        let words = self.painter.words;
        let (state, wordings) = match (&view.waits, &view.last) {
            _ if view.paused => (words.stage.paused.into(), vec![Text::note(words.stage.paused)]),
            (Some(request), _) => {
                let verb = request.split(' ').next().unwrap_or_default();
                (
                    words.stage.asks(request),
                    [request, verb].map(|it| Text::literal(it).tone(Tone::Muted)).into(),
                )
            }
            (None, Some(answer @ Answer::Failed { .. })) => {
                (answer_text(words, answer), vec![Text::words(words.rows.failed).tone(Tone::Alarm)])
            }
            (None, Some(answer)) => (answer_text(words, answer), Vec::new()),
            (None, None) => (words.stage.asks_any.into(), Vec::new()),
        };

        let figure = ClientFigure { id: view.id, is_paused: view.paused };
        let tag = figure.in_line(&self.painter, wordings, self.tag_frame());
        let style = if self.options.selection == Selection::Client(view.id) {
            Style::Bold
        } else {
            Style::Clear
        };
        Element { style, ..tag }
            .control(Control::Button(format!("{}: {state}", words.stage.client(view.id))))
    }

    /// Returns where a client is drawn at a member: its tag, its watcher, its request, or the count
    /// that it is folded into.
    pub(super) fn place_of_client(
        &self,
        scene: &Scene,
        client: ClientId,
        member: MachineId,
    ) -> Option<Rect> {
        let watchers =
            self.rows.row(member)?.watchers.cursors.iter().filter(|it| it.client == client);
        let requests = self.rows.requests().filter(|it| it.client == client);
        let mut ids = watchers
            .map(|it| Inner::Watcher(it.id).of(member))
            .chain([Ring::Client(client).shared()])
            .chain(requests.map(|it| ElementKind::Request(it.began).shared()))
            .chain([Ring::MoreTags.of(member), Ring::Card.of(member)]);
        ids.find_map(|id| Some(scene.find(&id)?.rect))
    }
}
