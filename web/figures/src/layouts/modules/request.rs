//! The client with its answer, and the request's tile on its way through the modules.

use super::{Drawing, layout::TILE_SIDE};
use crate::read::modules::{Cargo, Leg, Module};
use crate::{
    read::{
        entry::{
            label::Label,
            short_names::{Drawn, ShortNames, WrittenAt},
        },
        log::Entry,
    },
    scene::{
        Anchor, CubicBezier, Element, ElementKind, Hue, Layer, Origin, Rect, Scene, Shape, Style,
        Text, Tone,
    },
    widgets::{ClientFigure, EntryTile, Face},
};
use account::{answer::Answer, request::Request, survey::servers};
use engine::lab::script::TERMINAL;

pub(super) fn short_names(request: Option<&Request>) -> ShortNames {
    let mut drawn = Drawn::default();
    if let Some(request) = request
        && let Some(key) = &request.key
    {
        drawn.add(
            key,
            Label::of_request(&request.asked).value.as_ref().or(request.found_value()),
            WrittenAt::Unknown,
        );
    }
    ShortNames::new(&drawn)
}

impl Drawing<'_> {
    pub(super) fn client(&self, scene: &mut Scene, request: Option<&Request>) {
        let (painter, theme) = (&self.painter, &self.layout.theme);
        let id = request.map_or(TERMINAL, |it| it.client);
        let figure = self.layout.card(Module::Client);
        ClientFigure { id, is_paused: false }.draw(
            painter,
            scene,
            figure,
            Some(figure.below(theme.line_height).shrink_x(-theme.margin)),
        );

        let Some(request) = request.filter(|it| it.has_ended() && self.is_answered()) else {
            return;
        };
        let frame = Rect { right: self.layout.circle().left, ..self.layout.whole };
        let width = frame.width() - 2 * theme.padding;
        let mut bubble = painter.request_bubble(request, width);
        // the reason tells which module has refused it
        if let Some(reason) = request.given_answer().and_then(Answer::reason)
            && let reason = theme.fit([Text::literal(&reason).bold().tone(Tone::Hue)], width)
            && !reason.is_empty()
        {
            let id = ElementKind::Request(request.began).shared();
            bubble = painter.with_state(painter.pill(id, reason, Style::Outlined), request);
        }

        let (x, height) = (figure.center_x(), theme.button_height);
        let y = frame.top + theme.stroke + height / 2;
        bubble.rect = Rect::around(x, y, bubble.rect.width(), height).clamp_x(frame);
        bubble.shape = Shape::Callout { radius: height / 2, tip_x: x - bubble.rect.center_x() };
        scene.add(bubble);
    }

    fn is_answered(&self) -> bool {
        self.modules.legs.iter().any(|leg| leg.cargo == Cargo::Answer)
    }

    /// Draws the request at the module that has it, and the question that Raft asks for a read.
    pub(super) fn cargo(&self, scene: &mut Scene, request: &Request) {
        let legs = &self.modules.legs;
        if let Some(leg) = legs.last().filter(|leg| leg.cargo == Cargo::ReadIndex) {
            let id = self.id(Layer::Badges, "question", legs.len());
            let text = Text::literal("ReadIndex");
            scene.add(self.carried(self.painter.pill(id, text, Style::Solid).hue(Hue::You), leg));
        }

        let nth = legs.iter().rposition(|leg| leg.cargo == Cargo::Request);
        // only an entry outlasts its answer
        if self.is_answered() && self.modules.index.is_none() {
            return;
        }
        // each leg has a tile of its own, because only a new element can follow a curve
        let mut tile = self.tile(request, nth.map_or(0, |nth| nth + 1));
        scene.add(match nth {
            Some(nth) => self.carried(tile, &legs[nth]),
            None => {
                let above = self.layout.card(Module::Client).above(tile.rect.height());
                let (width, height) = tile.rect.size();
                tile.rect = above.align(width, height, Anchor::Middle).clamp(self.layout.whole);
                tile
            }
        });
    }

    /// Returns the request as a blue tile, or as its entry once this member's log has that.
    fn tile(&self, request: &Request, nth: usize) -> Element {
        let (painter, theme, label) =
            (&self.painter, &self.layout.theme, &Label::of_request(&request.asked));
        let (id, side) = (self.id(Layer::Badges, "request", nth), theme.px(TILE_SIDE));
        let most = self.layout.card(Module::Raft).width() / 2;
        let word = painter.label_word(label, most - theme.gap);
        let width = if word.is_pictorial() { side } else { theme.width(&word) + theme.margin };
        let rect = Rect::from_size(width.clamp(side, most.max(side)), side);

        let logs = servers(self.source.timeline.world()).map(|it| &it.raft().raft.raft_log);
        let mut entries = logs.filter_map(|log| log.entry(self.modules.index?).ok());
        if let Some(logged) = entries.find(|entry| request.is_in(entry)) {
            let entry =
                Entry { term: logged.term, is_followed: true, ..Entry::unlogged(label.clone()) };
            return EntryTile::new(&entry, self.modules.safety, Face::Value)
                .element(painter, id, rect);
        }
        let tile = theme.tile(id, &[word.tone(Tone::Hue)], Style::Outlined, rect);
        tile.hue(Hue::You).aliases(label.aliases())
    }

    /// Puts an element at the end of a leg's route, along which it comes.
    fn carried(&self, mut element: Element, leg: &Leg) -> Element {
        let size = element.rect.size();
        let dock = |module: &Module| self.layout.dock(*module, size);
        let [first, between @ .., last] = leg.route else { return element };
        element.rect = dock(last);

        let (from, to) = (dock(first).center(), element.rect.center());
        let mut corners = Vec::from_iter(between.iter().map(|module| dock(module).center()));
        if corners.is_empty() {
            let course = self.layout.course([*first, *last]);
            corners = course[1..course.len() - 1].into();
        }
        let controls = [corners.first().unwrap_or(&from), corners.last().unwrap_or(&to)];
        element.origin(Origin::Along(CubicBezier { from, controls: controls.map(|it| *it), to }))
    }
}
