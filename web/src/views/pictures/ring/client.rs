//! A client: a card that shows what the client waits for or which answer it got last, and a wire to its endpoint. You are client
//! 1. If the prompt is next to the stage, it replaces your card.

use super::drawing::Drawing;
use crate::views::pictures::parts::content::answer_text;
use engine::sim::Peer;
use model::{
    present::cluster::frame::{Answer, ClientView},
    scene::{
        Anchor, Caption, Control, Element, ElementKind, Font, Hue, Rect, Ring, Scene, Shape, Style,
        Tone,
    },
    state::lab::Selection,
    text::{Words, measure::text_width},
};

impl Drawing<'_> {
    pub(super) fn client(&self, scene: &mut Scene, view: &ClientView) {
        let me = Peer::Client(view.id);
        // a client is connected to no member until it has sent a request
        let has_request = view.waits.is_some() || view.last.is_some();
        let wire = self
            .layout
            .way(me, Peer::Member(view.endpoint))
            .filter(|_| has_request)
            .map(|way| way.path());
        if self.layout.has_prompt(view.id) {
            scene.elements.extend(wire.map(|path| {
                Element::path(ElementKind::Thread.shared(), path, Style::Line).hue(Hue::You)
            }));
            return;
        }
        let Some(at) = self.layout.place(me) else { return };
        let style = if view.waits.is_some() { Style::Broken } else { Style::Thin };
        scene.elements.extend(wire.map(|path| {
            Element::path(Ring::Endpoint(view.id).shared(), path, style).hue(Hue::Grey)
        }));
        let rect = at.rect(2.0 * self.layout.card.0, 2.0 * self.layout.card.1);
        let state = state(self.words, view);
        let name = format!("{}: {state}", self.words.stage.client(view.id));
        let card = Element { hint: name.clone(), ..self.card(view, rect) };
        scene.add(card.classes("client").control(Control::Button(name)));
        scene.add(self.card_text(view, rect, &state));
    }

    /// The outline shows the client's state, because the smallest cards have no room to say it.
    fn card(&self, view: &ClientView, rect: Rect) -> Element {
        let card = |style| Element::new(Ring::Card(view.id).shared(), rect, Shape::Box(8), style);
        if self.selection == Selection::Client(view.id) {
            card(Style::Bold).hue(Hue::You)
        } else if view.paused {
            card(Style::Dashed).hue(Hue::Grey)
        } else if view.waits.is_some() {
            card(Style::Outlined)
        } else if is_refused(view) {
            card(Style::Dashed).hue(Hue::Alarm)
        } else {
            card(Style::Plain)
        }
    }

    fn card_text(&self, view: &ClientView, rect: Rect, state: &str) -> Element {
        let text = Element::new(Ring::CardText(view.id).shared(), rect, Shape::None, Style::Plain)
            .hue(Hue::Alarm);
        if rect.width() < 80 {
            return text.caption(
                0,
                &Peer::Client(view.id).to_string(),
                Font::BoldLiteral,
                Tone::Ink,
            );
        }
        let lines = fitted(state, rect.width() - 20);
        // text that is too long is a command or an ID, which isn't translated
        let is_cut = lines.concat().replace(' ', "") != state.replace(' ', "");
        let font = if is_cut { Font::Literal } else { Font::Word };
        let tone = if is_refused(view) { Tone::Hue } else { Tone::Muted };
        let heights = if lines.len() > 1 { &[-14, 0, 14][..] } else { &[-8, 9] };
        let line = |text, y, font, tone| Caption {
            text,
            x: 12 - rect.width() / 2,
            y,
            anchor: Anchor::Start,
            font,
            tone,
        };
        let mut captions =
            vec![line(self.words.stage.client(view.id), heights[0], Font::BoldWord, Tone::Ink)];
        captions.extend(
            lines.into_iter().zip(&heights[1..]).map(|(text, y)| line(text, *y, font, tone)),
        );
        Element { captions, ..text }
    }
}

fn is_refused(view: &ClientView) -> bool {
    !view.paused && view.waits.is_none() && matches!(view.last, Some(Answer::Refused(_)))
}

/// Says what a client waits for, or which answer it got last.
fn state(words: Words, view: &ClientView) -> String {
    match (&view.waits, &view.last) {
        _ if view.paused => words.stage.paused.into(),
        (Some(request), _) => words.stage.asks(request),
        (None, Some(answer)) => answer_text(words, answer),
        (None, None) => words.stage.asks_any.into(),
    }
}

/// Splits text into one or two lines of at most `room` pixels, also if its letters are wide.
fn fitted(text: &str, room: i32) -> Vec<String> {
    let fits = |lines: &Vec<String>| lines.iter().all(|line| text_width(line, "") <= room);
    (1..=room as usize / 7).rev().map(|most| fold(text, most)).find(fits).unwrap_or_default()
}

/// Splits text into one or two lines of at most `most` characters, between words if possible.
fn fold(text: &str, most: usize) -> Vec<String> {
    let Some((end, _)) = text.char_indices().nth(most) else { return vec![text.to_string()] };
    // a space right after the line may end it too
    let to = text[end..].chars().next().map_or(end, |next| end + next.len_utf8());
    let at = text[..to].rfind(' ').filter(|at| *at > 0).unwrap_or(end);
    vec![text[..at].to_string(), shorten(text[at..].trim_start(), most)]
}

/// Cuts text to at most `most` characters.
pub(super) fn shorten(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        None => text.to_string(),
        Some((at, _)) => {
            let at = text[..at].char_indices().next_back().map_or(0, |(at, _)| at);
            format!("{}…", text[..at].trim_end())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{fitted, fold, shorten};

    #[test]
    fn wide_letters_stay_within_the_card() {
        assert_eq!(fitted("context deadline exceeded", 148), ["context deadline", "exceeded"]);
        assert_eq!(fitted("一二三四五六七八九十", 104), ["一二三四五六七八", "九十"]);
    }

    #[test]
    fn long_text_wraps_onto_a_second_line() {
        assert_eq!(fold("put a 1 …", 22), ["put a 1 …"]);
        assert_eq!(fold("context deadline exceeded", 22), ["context deadline", "exceeded"]);
        assert_eq!(fold("context deadline exceeded", 16), ["context deadline", "exceeded"]);
        assert_eq!(fold("context deadline exceeded", 13), ["context", "deadline exc…"]);
        assert_eq!(fold("一二三四五六七", 3), ["一二三", "四五…"]);
        let error = "etcdserver: request timed out, possibly due to previous leader failure";
        assert_eq!(fold(error, 22), ["etcdserver: request", "timed out, possibly d…"]);
    }

    #[test]
    fn long_text_ends_in_dots() {
        assert_eq!(shorten("put a 1", 7), "put a 1");
        assert_eq!(shorten("put color blue", 8), "put col…");
        assert_eq!(shorten("键键键键", 3), "键键…");
        assert_eq!(shorten("abc", 0), "…");
    }
}
