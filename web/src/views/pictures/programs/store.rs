//! The store below the programs. It's the large drawing of the ring, with what each key means to them.

use super::{
    Canvas, Target,
    wordings::{cut, seconds},
};
use figures::{
    read::entry::label,
    scene::{Anchor, Control, StorePart, Style, Text, Tone},
    text::names,
    widgets::store::{Store, StoreFrames, StoreLabels},
};
use model::{
    present::pictures::programs::store::{Etcd, Health, KeyView},
    text::Words,
};

/// Returns how the members are doing, the worst first.
pub(super) fn health(words: Words, health: &Health) -> Vec<String> {
    let text = &words.programs;
    let Health { down, out_of_reach, .. } = health;
    let lines = [
        (!health.has_majority).then(|| text.no_majority.into()),
        (!down.is_empty()).then(|| text.down(&names(words.pictures(), down))),
        (!out_of_reach.is_empty())
            .then(|| text.out_of_reach(&names(words.pictures(), out_of_reach))),
        health.is_well().then(|| text.members(health.members)),
    ];
    lines.into_iter().flatten().collect()
}

impl<'a> Canvas<'a> {
    /// Draws the store, and returns its frames unless it's left out or no member is running.
    pub(super) fn store(&mut self) -> Option<StoreFrames<'a>> {
        let (etcd, text, rect) = (&self.view.etcd, &self.words.programs, self.layout.store);
        let style = if etcd.health.has_majority { Style::Card } else { Style::Stranded };
        let Some(store) = etcd.store.as_ref().filter(|_| !self.view.omitted.store) else {
            self.button(self.sheet("store", rect, style), text.open_ring, Target::Ring);
            let state = if etcd.store.is_some() {
                self.corner(etcd)
            } else {
                vec![Text::note(text.no_member)]
            };
            self.label(self.theme, "no member", state, rect, Anchor::Middle);
            return None;
        };

        // Kubernetes has its own word for a revision
        let has_object = etcd.keys.iter().any(|it| it.key.starts_with(b"/registry/"));
        let footnotes = text.resource_version.iter().filter(|_| has_object);
        let labels = StoreLabels {
            source: None,
            corner: self.corner(etcd),
            names: etcd.keys.iter().map(|it| self.key_names(it)).collect(),
            notes: etcd.keys.iter().map(|it| self.key_note(it)).collect(),
            footnote: footnotes.map(|it| Text::note(*it)).collect(),
            omits_revisions: self.view.omitted.revisions,
        };
        let frames =
            Store { view: store, labels: &labels, size: self.layout.store_size, has_card: true }
                .draw(&self.painter, &mut self.scene, rect);

        let id = StorePart::Card.of(store.member);
        if let Some(card) = self.scene.elements.iter_mut().find(|it| it.id == id) {
            card.style = style;
            card.control = Control::Button(text.open_ring.into());
        }
        self.targets.insert(id, Target::Ring);
        Some(frames)
    }

    /// Returns the wordings of how etcd is doing. A shorter one leaves out what matters least.
    fn corner(&self, etcd: &Etcd) -> Vec<Text> {
        let text = &self.words.programs;
        let is_well = etcd.health.is_well();
        let old_copy = etcd.old_copy_of.map(|member| text.old_copy(member));
        let leader = etcd.health.leader.filter(|_| !is_well).map(|it| text.leader(&it.to_string()));
        let facts = Vec::from_iter(
            old_copy.into_iter().chain(health(*self.words, &etcd.health)).chain(leader),
        );

        let tone = if is_well && etcd.old_copy_of.is_none() { Tone::Muted } else { Tone::Alarm };
        let joined = (1..=facts.len()).rev().map(|count| facts[..count].join(" · "));
        let wordings = joined.flat_map(|it| [text.state(&it), it]);
        wordings.map(|it| Text::words(it).tone(tone)).collect()
    }

    /// A key in a queue is named after its client, unless it was put there by hand.
    fn key_names(&self, view: &KeyView) -> Vec<Text> {
        let whole = Text::literal(label::key(&view.key));
        match view.place.as_ref().zip(view.client).filter(|_| !self.is_by_hand(view)) {
            Some((place, client)) => {
                let owner = Text::words(self.words.programs.key_of(client));
                let queue =
                    cut(&label::key(&place.prefix)).next().map(Text::literal).unwrap_or_default();
                vec![queue + owner.clone(), owner, Text::literal(format!("c{client}"))]
            }
            None => vec![whole],
        }
    }

    fn is_by_hand(&self, view: &KeyView) -> bool {
        let histories =
            self.view.etcd.store.iter().flat_map(|it| &it.keys).flat_map(|it| &it.histories);
        let mut own = histories.filter(|history| history.key == view.key);
        view.value.is_some() && own.all(|history| history.lease.is_none())
    }

    /// Returns the wordings of a key's place in its queue, or of the lease's end that has deleted it.
    fn key_note(&self, view: &KeyView) -> Vec<Text> {
        let text = &self.words.programs;
        if let Some(end) = view.lease_end {
            let wordings = if end.has_expired {
                [text.expired_at(&seconds(end.at)), text.expired.into()]
            } else {
                [text.revoked_at(&seconds(end.at)), text.revoked.into()]
            };
            return wordings.map(|it| Text::words(it).tone(Tone::Alarm)).into();
        }

        let Some(place) = view.place.as_ref().filter(|_| view.value.is_some()) else {
            return Vec::new();
        };
        let states: &[&str] = match (place.is_first, place.is_election) {
            (true, false) => text.holds,
            (true, true) => text.leads,
            (false, _) => &[text.waits],
        };
        states.iter().map(|state| Text::words(*state).bold()).collect()
    }
}
