//! A client: a figure with its name, and a bubble with what it asks or has received.

use super::{
    Painter,
    member::{MARK_SIZE, Mark},
    whole_or_cut,
    wording::verb,
};
use crate::{
    read::{Rows, clients::Client, entry::label::Label},
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Glyph, Hue, Id, Inner, Point, Polyline, Rect, Ring,
        Scene, Shape, Style, Text, Theme, Tone,
    },
};
use account::{
    answer::Answer,
    request::{Progress, Request, Wait},
};
use engine::{
    etcd::server::RpcError,
    lab::script::TERMINAL,
    sim::{ClientError, ClientId, Peer},
};

/// You're blue, another client is dark, and one that is frozen is grey.
#[derive(Clone, Copy)]
pub struct ClientFigure {
    pub id: ClientId,
    pub is_paused: bool,
}

impl ClientFigure {
    pub const YOU: ClientFigure = ClientFigure { id: TERMINAL, is_paused: false };

    pub fn of(client: &Client) -> ClientFigure {
        ClientFigure { id: client.id, is_paused: client.is_paused }
    }

    /// Returns the identity of a client's figure.
    pub fn id(client: ClientId) -> Id {
        if client == TERMINAL { Ring::You } else { Ring::Client(client) }.shared()
    }

    pub fn hue(self) -> Hue {
        match self {
            ClientFigure { is_paused: true, .. } => Hue::Grey,
            ClientFigure { id: TERMINAL, .. } => Hue::You,
            ClientFigure { .. } => Hue::Ink,
        }
    }

    /// Returns the wire to its member, with corners of this radius.
    pub fn wire(self, way: &Polyline, radius: i32) -> Element {
        let kind = if self.id == TERMINAL {
            ElementKind::Thread
        } else {
            ElementKind::Ring(Ring::ClientWire(self.id))
        };
        Element::path(kind.shared(), way.rounded_path(radius.into()), Style::Faint).hue(self.hue())
    }

    pub fn name(self, painter: &Painter, width: i32) -> Text {
        let name = match painter.names.client(self.id) {
            Some(name) => painter.theme.fit(whole_or_cut(name).map(Text::bold), width),
            None if self.id == TERMINAL => Text::words(painter.words.ring.you),
            None => Text::literal(Peer::Client(self.id)),
        };
        name.bold().tone(Tone::Hue)
    }

    /// Draws the figure. Its name stands as near to it as its `room` allows.
    pub fn draw(self, painter: &Painter, scene: &mut Scene, figure: Rect, room: Option<Rect>) {
        let (theme, mut element) = (&painter.theme, self.element(Rect::default()));
        let name = room.map(|room| {
            let text = self.name(painter, room.width());
            let place = Rect::around(figure.center_x(), room.center_y(), theme.width(&text), 0);
            (text, room.with_x_of(place.clamp_x(room)))
        });
        element.rect = name.as_ref().map_or(figure, |(_, place)| figure.union(*place));
        element =
            theme.write(element, &self.person(painter, figure.width()), figure, Anchor::Middle);
        if let Some((text, place)) = name {
            element = theme.write(element, &text, place, Anchor::Middle);
        }
        scene.add(element);

        if self.is_paused && figure.width() >= 2 * MARK_SIZE {
            let corner = Point { x: figure.right - theme.gap, y: figure.top + MARK_SIZE / 2 };
            Mark::Paused.draw(scene, None, self.id as usize, corner);
        }
    }

    /// Returns a small figure in one line with its name and the first of these states that fits.
    pub fn in_line(self, painter: &Painter, states: Vec<Text>, line: Rect) -> Element {
        let theme = &painter.theme;
        let name = self.person(painter, line.height() - theme.stroke)
            + self.name(painter, line.width() - line.height() - 2 * theme.gap);
        let text = theme.fit(
            states.into_iter().map(|state| name.clone() + state).chain([name.clone()]),
            line.width() - theme.gap,
        );
        let rect = line.align(theme.width(&text) + theme.gap, line.height(), Anchor::Start);
        theme.write(self.element(rect).shape(Shape::Round), &text, rect, Anchor::Middle)
    }

    fn person(self, painter: &Painter, side: i32) -> Text {
        let word =
            if self.id == TERMINAL { painter.words.ring.you } else { painter.words.ring.client };
        Text::glyph(Glyph::Person, side, word).tone(Tone::Hue)
    }

    fn element(self, rect: Rect) -> Element {
        let element = Element::new(ClientFigure::id(self.id), rect, Shape::None, Style::Clear)
            .hue(self.hue());
        element.classes("client").aliases([Peer::Client(self.id).to_string()])
    }
}

/// The frames of one client.
pub struct ClientFrames {
    pub figure: Rect,
    /// The room for its name, which stands as near to the figure as this allows.
    pub name: Rect,
    pub bubble: Rect,
    /// Where its wire begins.
    pub outlet: Point,
}

impl ClientFrames {
    /// Draws a client and its bubble.
    pub fn draw(&self, painter: &Painter, scene: &mut Scene, bubble: Bubble) {
        ClientFigure::of(bubble.client).draw(painter, scene, self.figure, Some(self.name));
        let Some(mut bubble) = bubble.element(painter, self.bubble.width()) else { return };

        let (width, height) = (bubble.rect.width(), self.bubble.height());
        bubble.rect = self.bubble.align(width, height, Anchor::Start);
        if self.bubble.bottom <= self.figure.top {
            let x = self.figure.center_x();
            bubble.rect =
                Rect::around(x, self.bubble.center_y(), width, height).clamp_x(self.bubble);
            bubble.shape = Shape::Callout { radius: height / 2, tip_x: x - bubble.rect.center_x() };
        }
        scene.add(bubble);
    }

    /// With its bubble above and its name below.
    pub const TALL_HEIGHT: Em = Em(8.0);

    pub fn tall(theme: &Theme, mut frame: Rect) -> ClientFrames {
        let bubble = frame.take_top(theme.button_height + theme.gap);
        frame.take_bottom(theme.gap);
        let name = frame.take_bottom(theme.line_height);
        frame.take_top(theme.padding - theme.stroke);
        let x = frame.left + theme.request_height;
        let figure = Rect::square(Point { x, y: frame.center_y() }, frame.height());
        let bubble = bubble.shrink_x(theme.stroke);
        ClientFrames { figure, name, bubble, outlet: figure.right_center() }
    }
}

/// What a client asks, or has received.
#[derive(Clone, Copy)]
pub struct Bubble<'a> {
    pub rows: &'a Rows,
    pub client: &'a Client,
}

impl Bubble<'_> {
    /// Returns the bubble around the origin, unless there's nothing to say.
    pub fn element(self, painter: &Painter, width: i32) -> Option<Element> {
        let (Bubble { rows, client }, width) = (self, width - 2 * painter.theme.padding);

        // a client that watches its own write learns more from the event than from the OK
        let newest = client.events.as_ref().and_then(|events| events.last());
        let bubble = match &client.request {
            Some(request)
                if request.has_ended() && newest == Some(&Label::of_request(&request.asked)) =>
            {
                self.received(painter, width)
            }
            // on its way, it's a message on the wire
            Some(Request { progress: Progress::Sent(_), .. })
                if rows.script.is_none() && !client.is_paused =>
            {
                return None;
            }
            Some(request) if !client.is_paused || request.has_ended() => {
                painter.request_bubble(&rows.as_told(request)?, width)
            }
            Some(_) | None => self.received(painter, width),
        };
        (!bubble.captions.is_empty()).then_some(bubble)
    }

    /// Returns the bubble of a client that watches, or that is paused.
    fn received(self, painter: &Painter, width: i32) -> Element {
        let (Bubble { rows, client }, words) = (self, painter.words);
        let events = client.events.as_deref().unwrap_or_default();
        let mut wordings = Vec::new();
        if client.is_paused {
            wordings.push(Text::note(words.stage.paused));
        }
        wordings.extend((0..events.len()).map(|first| painter.events(&events[first..], width)));
        wordings.extend(client.events.as_ref().map(|_| Text::note(words.rows.watches)));
        let text = painter.theme.fit(wordings.into_iter().map(Text::bold), width);

        // its menu is that of its watcher
        let row = client.member.and_then(|member| rows.row(member));
        let cursor =
            row.and_then(|row| row.watchers.cursors.iter().find(|it| it.client == client.id));
        let id = match row.zip(cursor) {
            Some((row, cursor)) => Inner::Watcher(cursor.id).of(row.member.id),
            None => Ring::Bubble(client.id).shared(),
        };
        let bubble = painter.pill(id, text, Style::Outlined).hue(ClientFigure::of(client).hue());
        let group = cursor.map(|it| format!("{:?}", it.group).to_lowercase()).unwrap_or_default();
        let aliases = events.iter().flat_map(|event| event.aliases());
        bubble.aliases(aliases).classes(&group).beat(Beat::Request).changes(Beat::Answer)
    }
}

impl Painter<'_> {
    /// Returns the bubble of a request, which has the answer once that has arrived.
    pub fn request_bubble(&self, request: &Request, width: i32) -> Element {
        let (theme, id) = (&self.theme, ElementKind::Request(request.began).shared());
        let Progress::Ended(answer) = &request.progress else {
            let wordings =
                self.label_wordings(&Label::of_request(&request.asked)).into_iter().map(Text::bold);
            let bubble = self.pill(id, theme.fit(wordings, width).tone(Tone::Hue), Style::Dashed);
            // an answer that is on its way isn't the client's yet
            let waiting = Request { progress: Progress::Waiting(Wait::Other), ..request.clone() };
            return self.with_state(bubble, &waiting);
        };

        let word = Text::literal(self.words.rows.answer(answer));
        let mut wordings = match (answer, request.key.as_ref().zip(request.found_value())) {
            (Answer::Found { .. }, Some((key, value))) => self.value_wordings(key, value).collect(),
            (Answer::Failed { error, .. }, _) if let Some(reason) = answer.reason() => {
                let is_compacted = *error == ClientError::Rpc(RpcError::Compacted);
                let short = is_compacted.then(|| Text::words(self.words.store.compacted));
                [Text::literal(&reason)].into_iter().chain(short).chain([word.clone()]).collect()
            }
            _ => vec![word.clone()],
        };
        if let Some(face) = wordings.first().filter(|it| it.is_pictorial()) {
            wordings.insert(0, face.clone() + word);
        }
        // a write's entry is in the picture, but nothing else says that this was a read
        if answer.is_timeout() && verb(&Label::of_request(&request.asked)) == "get" {
            wordings.insert(0, Text::literal("get:") + wordings[0].clone());
        }
        let text = theme.fit(wordings.into_iter().map(Text::bold), width).tone(Tone::Hue);
        self.with_state(self.pill(id, text, Style::Outlined), request)
    }
}
