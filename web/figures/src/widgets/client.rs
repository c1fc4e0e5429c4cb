//! A client in a lesson's figure: its person with its name, and the bubble of its request.

use super::{Painter, entry::verb, whole_or_cut};
use crate::{
    layouts::LayoutHints,
    read::{
        Rows,
        clients::Client,
        request::{Progress, Request, Wait},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Glyph, Hue, Inner, Point, Rect, Ring, Scene, Shape,
        Style, Text, Theme, Tone,
    },
};
use account::answer::Answer;
use engine::{
    etcd::server::RpcError,
    lab::script::TERMINAL,
    sim::{ClientError, Peer},
};

/// The frames of one client.
pub struct ClientFrames {
    pub figure: Rect,
    /// The room for its name, which stands as near to the figure as this allows.
    pub name: Rect,
    pub bubble: Rect,
    /// Where its wire begins.
    pub outlet: Point,
}

/// What a client's figure and its bubble are drawn from.
pub struct Portrait<'a> {
    pub painter: Painter<'a>,
    pub theme: Theme,
    pub rows: &'a Rows,
    pub hints: &'a LayoutHints,
}

/// Draws a client at the top of a frame, as a figure between its bubble and its name.
pub fn tall_client(
    painter: Painter,
    scene: &mut Scene,
    rows: &Rows,
    hints: &LayoutHints,
    client: &Client,
    mut frame: Rect,
) {
    let place =
        ClientFrames::tall(&hints.theme, frame.take_top(hints.theme.px(ClientFrames::TALL_HEIGHT)));
    Portrait { painter, theme: painter.theme, rows, hints }.client(scene, client, &place);
}

impl ClientFrames {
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

impl Portrait<'_> {
    pub fn client(&self, scene: &mut Scene, client: &Client, place: &ClientFrames) {
        let theme = &self.theme;
        scene.add(self.painter.client_figure(client, place.figure, place.name));

        let width = place.bubble.width() - 2 * theme.padding;
        // a client that watches its own write learns more from the event than from the OK
        let newest = client.events.as_ref().and_then(|events| events.last());
        let bubble = match &client.request {
            Some(request) if request.has_ended() && newest == Some(&request.label) => {
                self.received(client, width)
            }
            Some(request) if !client.is_paused || request.has_ended() => self.asked(request, width),
            _ => self.received(client, width),
        };
        let Some(mut bubble) = bubble.filter(|it| !it.captions.is_empty()) else { return };

        let is_above = place.bubble.bottom <= place.figure.top;
        let (width, height) = (bubble.rect.width(), place.bubble.height());
        bubble.rect = place.bubble.align(width, height, Anchor::Start);
        if is_above {
            let x = place.figure.center_x();
            bubble.rect =
                Rect::around(x, place.bubble.center_y(), width, height).clamp_x(place.bubble);
            bubble.shape = Shape::Callout { radius: height / 2, tip_x: x - bubble.rect.center_x() };
        }
        scene.add(bubble);
    }

    /// Returns the bubble of a request, which has the answer once that has arrived.
    fn asked(&self, request: &Request, width: i32) -> Option<Element> {
        // on its way, it's a message on the wire
        if matches!(request.progress, Progress::Sent(_)) && self.rows.script.is_none() {
            return None;
        }
        Some(self.painter.request_bubble(&self.hints.as_told(self.rows, request)?, width))
    }

    /// Returns the bubble of a client that watches, or that is paused.
    fn received(&self, client: &Client, width: i32) -> Option<Element> {
        let (painter, theme, words) = (&self.painter, &self.theme, self.painter.words);
        let events = client.events.as_deref().unwrap_or_default();
        let mut wordings = Vec::new();
        if client.is_paused {
            wordings.push(Text::note(words.stage.paused));
        }
        for first in 0..events.len() {
            let signs = events[first..].iter().map(|event| painter.label_word(event, width));
            let signs = signs.reduce(|earlier, next| {
                if next.is_pictorial() {
                    earlier + next
                } else {
                    earlier + Text::literal("·") + next
                }
            });
            wordings.extend(signs);
        }
        wordings.extend(client.events.as_ref().map(|_| Text::note(words.rows.watches)));
        let text = theme.fit(wordings.into_iter().map(Text::bold), width);

        // its menu is that of its watcher
        let row = client.member.and_then(|member| self.rows.row(member));
        let cursor =
            row.and_then(|row| row.watchers.cursors.iter().find(|it| it.client == client.id));
        let id = match row.zip(cursor) {
            Some((row, cursor)) => Inner::Watcher(cursor.id).of(row.member.id),
            None => Ring::Bubble(client.id).shared(),
        };
        let bubble = painter.pill(id, text, Style::Outlined).hue(client_hue(client));
        let aliases = events.iter().flat_map(|event| event.aliases());
        let group = cursor.map(|it| format!("{:?}", it.group).to_lowercase()).unwrap_or_default();
        Some(bubble.aliases(aliases).classes(&group).beat(Beat::Request).changes(Beat::Answer))
    }
}

impl Painter<'_> {
    pub fn client_name(&self, client: &Client, width: i32) -> Text {
        let name = match self.names.client(client.id) {
            Some(name) => self.theme.fit(whole_or_cut(name).map(Text::bold), width),
            None if client.id == TERMINAL => Text::words(self.words.ring.you),
            None => Text::literal(Peer::Client(client.id)),
        };
        name.bold().tone(Tone::Hue)
    }

    pub fn client_figure(&self, client: &Client, figure: Rect, room: Rect) -> Element {
        let (theme, words) = (&self.theme, self.words);
        let text = self.client_name(client, room.width());
        let place = Rect::around(figure.center_x(), room.center_y(), theme.width(&text), 0);
        let name = room.with_x_of(place.clamp_x(room));
        let kind = if client.id == TERMINAL { Ring::You } else { Ring::Client(client.id) };
        let word = if client.id == TERMINAL { words.ring.you } else { words.ring.client };
        let person = Text::glyph(Glyph::Person, figure.width(), word);
        let mut element =
            Element::new(kind.shared(), figure.union(name), Shape::None, Style::Clear);
        element = theme.write(element, &person.tone(Tone::Hue), figure, Anchor::Middle);
        element = theme.write(element, &text, name, Anchor::Middle);
        element
            .hue(client_hue(client))
            .classes("client")
            .aliases([Peer::Client(client.id).to_string()])
    }

    /// Returns the bubble of a request, which has the answer once that has arrived.
    pub fn request_bubble(&self, request: &Request, width: i32) -> Element {
        let (theme, id) = (&self.theme, ElementKind::Request(request.began).shared());
        let Progress::Ended(answer) = &request.progress else {
            let wordings = self.label_wordings(&request.label).into_iter().map(Text::bold);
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
                let short = is_compacted.then(|| Text::words(self.words.store.compacted[1]));
                [Text::literal(&reason)].into_iter().chain(short).chain([word.clone()]).collect()
            }
            _ => vec![word.clone()],
        };
        if let Some(face) = wordings.first().filter(|it| it.is_pictorial()) {
            wordings.insert(0, face.clone() + word);
        }
        // a write's entry is in the picture, but nothing else says that this was a read
        if answer.is_timeout() && verb(&request.label) == "get" {
            wordings.insert(0, Text::literal("get:") + wordings[0].clone());
        }
        let text = theme.fit(wordings.into_iter().map(Text::bold), width).tone(Tone::Hue);
        self.with_state(self.pill(id, text, Style::Outlined), request)
    }
}

pub fn client_hue(client: &Client) -> Hue {
    match client {
        Client { is_paused: true, .. } => Hue::Grey,
        Client { id: TERMINAL, .. } => Hue::You,
        Client { .. } => Hue::Ink,
    }
}
