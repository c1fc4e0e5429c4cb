//! The handles inside a member: the plug, the chosen revision, and the offers of empty cards.

use super::{Drawing, layout::Detail};
use figures::{
    gesture::{Gesture, Verb},
    handles::{HandleBuilder, Socket},
    options::HandleVisibility,
    read::staging::CardId,
    scene::{Anchor, Element, ElementKind, HandleId, Hue, Inner, Scene, Style, Text, Tone},
};

impl Drawing<'_> {
    pub(super) fn handles(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let sockets = self.rows.rows.iter().filter_map(|row| {
            let member = row.member.id;
            if member == self.inside.member {
                return Some(Socket { member, at: self.socket()?, area: self.layout.memory });
            }
            let circle = scene.find(&ElementKind::Member.of(member))?.rect.expand(self.theme.gap);
            Some(Socket { member, at: circle.center_bottom(), area: circle })
        });
        let sockets = sockets.collect();
        handles.plug(scene, sockets, self.hints.prompt);

        if handles.visibility == HandleVisibility::Shown && self.inside.is_running {
            if handles.endpoint == Some(self.inside.member)
                && let Some((prompt, socket)) = self.hints.prompt.zip(self.socket())
            {
                scene.add(Element::cable(HandleId::Cord.shared(), prompt, socket, Style::Line));
            }
            if let Some(card) =
                self.layout.card(CardId::Keys).filter(|card| card.detail > Detail::Summary)
            {
                self.painter.revision_handle(
                    scene,
                    handles,
                    self.rows,
                    self.revision_scale(card.body),
                    card.title,
                    card.body.bottom,
                );
            }
            if !self.cues.has_one_subject {
                self.offers(scene, handles);
            }
        }
        handles.subjects(scene);
    }

    /// Lets each empty card offer to fill itself, in the place of its summary.
    fn offers(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let (theme, words) = (&self.theme, self.words);
        let cards = [
            (CardId::Keys, self.rows.revisions.len(), Verb::Put, words.handles.add_key),
            (CardId::Watchers, self.row.watchers.count(), Verb::Watch, words.play.add_watcher),
            (CardId::Leases, self.inside.leases.count, Verb::Lease, words.play.add_lease),
        ];
        for (card_id, _, verb, name) in cards.into_iter().filter(|(_, count, ..)| *count == 0) {
            let Some(card) = self.layout.card(card_id) else { continue };
            let mut frame = self.summary_frame(card);
            if let Some(title) =
                scene.find(&self.id(Inner::Name(card_id))).filter(|it| it.rect.intersects(frame))
            {
                frame.left = title.rect.right;
            }

            let text =
                theme.fit([words.inside.add, "+"].map(|it| Text::words(it).bold()), frame.width());
            let button = theme.chip(
                HandleId::Offer(verb).shared(),
                text.tone(Tone::Hue),
                Style::Clear,
                frame,
                Anchor::End,
            );
            scene.elements.retain(|element| element.id != self.id(Inner::Summary(card_id)));

            handles.button(
                scene,
                button.hue(Hue::You),
                name,
                Gesture::Send(verb, Some(self.inside.member)),
            );
        }
    }
}
