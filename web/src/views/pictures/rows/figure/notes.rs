//! The words that come and go at a member: its role, its term, its tally, and what a step says about
//! it. Each takes the first free place at its card, and is left out if there's none.

use super::Figure;
use crate::views::pictures::{
    parts::{Painter, TallyBox, member::label},
    rows::layout::RowFrames,
};
use model::{
    present::{
        cluster::{
            frame::{MemberView, Role},
            tally::Topic,
        },
        pictures::rows::{
            Row,
            request::{Answer, Progress, Request},
        },
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Id, Point, Rect, Ring, Scene, Shape, Style, Text,
    },
};

impl Figure<'_> {
    pub(super) fn notes(&self, scene: &mut Scene) {
        // in this order, the more important note gets its room first
        for (row, frames) in self.placed_rows() {
            self.tally(scene, row, frames);
            self.dropped(scene, row, frames);
            self.standing(scene, &row.member, frames);
        }
        for (row, frames) in self.placed_rows() {
            let requests = self.rows.clients.iter().flat_map(|client| &client.request);
            for request in requests.filter(|it| it.member == frames.member) {
                self.place(scene, frames, self.status(request));
            }
            self.troubles(scene, row, frames);
            if let Some(remark) = row.remark {
                self.place(scene, frames, self.small().remark(self.rows, row, remark));
            }
            self.other_keys(scene, row, frames);
        }
    }

    /// Returns the painter for what stands between two cards.
    fn small(&self) -> Painter<'_> {
        Painter { theme: self.theme.with_type_size(self.theme.type_size - 1), ..self.painter }
    }

    /// Returns the lines that a note may stand in: on the card after the log, and at the card's lower edge.
    fn lines(&self, frames: &RowFrames) -> [Rect; 2] {
        let (theme, log) = (self.small().theme, self.sizes.log);
        let mut below = frames.entries.below(self.sizes.between);
        below.take_top(theme.stroke);
        let below = below.take_top(theme.chip_height);
        [frames.entries.with_x_of(log), Rect { left: log.left, ..below }]
    }

    fn place(&self, scene: &mut Scene, frames: &RowFrames, note: Element) {
        let [on_card, below] = self.lines(frames);
        // a note on the card would have to make room for the next entry
        let last =
            self.indexes.map_or(0, |it| it.column(self.rows.index_count.max(1) - 1, on_card).right);
        let on_card = Rect { left: last.max(on_card.left) + self.theme.gap, ..on_card };
        let mut places =
            [on_card, below].into_iter().filter_map(|it| self.first_gap(scene, it, note.rect));
        let is_inside = |rect: &Rect| self.hints.stage.contains_rect(*rect);
        if let Some(rect) =
            places.find(|it| is_inside(it) && (it.top >= below.top || it.right <= on_card.right))
            && !note.captions.is_empty()
        {
            scene.add(Element { rect, ..note });
        }
    }

    fn note(&self, id: Id, wordings: impl IntoIterator<Item = Text>, hue: Hue) -> Element {
        let theme = self.small().theme;
        let frame = Rect::from_size(
            self.sizes.store.right - self.sizes.log.left,
            theme.line_height + theme.stroke,
        );
        let text = theme.fit(wordings, frame.width() - 2 * theme.padding);
        theme.chip(id, text, Style::Soft, frame, Anchor::Start).shape(Shape::Round).hue(hue)
    }

    fn tally(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        // a pre-vote is tried again and again, so only a step that tells it has its tally
        let is_told = self.rows.narration.step.is_some();
        let Some(tally) = row.tally.as_ref().filter(|it| is_told || it.topic != Topic::PreVotes)
        else {
            return;
        };
        let painter = self.small();
        let boxed = TallyBox::new(tally, row.member.term);
        let [on_card, below] = self.lines(frames);
        let height = painter.theme.chip_height + painter.theme.stroke;
        for line in [below.with_height(height), on_card.with_height(height.min(on_card.height()))] {
            let size = painter.tally(&mut Scene::default(), boxed, line, Anchor::Start);
            if let Some(rect) = self.first_gap(scene, line, size)
                && self.hints.stage.contains_rect(rect)
            {
                painter.tally(scene, boxed, rect, Anchor::Start);
                return;
            }
        }
    }

    /// Writes a member's term and its role. A crown says the leader's, and a follower needs no word.
    fn standing(&self, scene: &mut Scene, view: &MemberView, frames: &RowFrames) {
        let (words, rows, theme) = (self.painter.words, self.rows, &self.theme);
        let peers = self.placed_rows().filter(|(row, it)| {
            it.sheet == frames.sheet
                && row.member.term == view.term
                && row.member.role != Role::Crashed
        });
        let named = peers.map(|(row, _)| &row.member).min_by_key(|it| it.role != Role::Leader);
        let has_term = view.role != Role::Crashed
            && !rows.omitted.terms
            && (rows.names_each_term || named.is_some_and(|it| it.id == view.id));
        let term = has_term.then(|| Text::words(words.stage.term(view.term)));

        let is_crowned = view.role == Role::Leader && !view.paused;
        let role = label(words, view).filter(|_| !is_crowned).map(Text::words);
        let hue = if view.is_down() { Hue::Alarm } else { Hue::Term(view.term) };
        let lane = Rect {
            left: self.sizes.clients.right - theme.margin,
            right: frames.circle.left - theme.gap,
            ..frames.circle
        };
        for (kind, text, side) in [(ElementKind::Term, term, -1), (ElementKind::Role, role, 1)] {
            let note = self.note(kind.of(view.id), text, hue).beat(Beat::Win);
            // your wire passes between the two
            let y = side * (note.rect.height() / 2 + theme.stroke);
            let rect = lane
                .align(note.rect.width(), note.rect.height(), Anchor::End)
                .translate(Point { x: 0, y });
            if !self.sizes.is_phone && !note.captions.is_empty() && self.is_free(scene, rect) {
                scene.add(Element { rect, ..note });
            } else {
                self.place(scene, frames, note);
            }
        }
    }

    fn is_free(&self, scene: &Scene, rect: Rect) -> bool {
        self.first_gap(scene, rect, rect).is_some()
    }

    /// Returns why a request waits, or why it has failed. What its client can't know is left out.
    fn status(&self, request: &Request) -> Element {
        let id = ElementKind::Second(Box::new(ElementKind::Request(request.began))).shared();
        let (text, hue) = match &request.progress {
            Progress::Waiting(wait) if request.has_arrived && request.tally.is_none() => {
                (self.painter.reason_to_wait(request, wait, self.rows.script.as_ref()), Hue::You)
            }
            Progress::Ended(Answer::Failed { is_timeout: false, reason, .. }) => {
                (Some(reason.clone()), Hue::Alarm)
            }
            Progress::Ended(Answer::Found { .. }) => {
                (request.reads_at.map(|it| self.painter.words.rows.at_revision(it)), Hue::You)
            }
            Progress::Sent(_)
            | Progress::Waiting(_)
            | Progress::Returning(..)
            | Progress::Ended(_) => (None, Hue::You),
        };
        self.note(id, text.map(Text::words), hue)
    }

    fn troubles(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        for (nth, (text, hue)) in self.painter.troubles(row).enumerate() {
            self.place(scene, frames, self.note(Ring::Trouble(nth).of(frames.member), [text], hue));
        }
    }

    /// Lays the first entry that a member has dropped at its card, struck out.
    fn dropped(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let reveal = self.rows.reveal.as_ref().filter(|it| it.is_about(frames.member));
        if reveal.is_some_and(|it| it.struck().is_some()) {
            return;
        }
        let side = self.theme.button_height.min(self.sizes.tile);
        self.painter.dropped_entry(scene, row, side, |scene, size| {
            let [on_card, below] = self.lines(frames);
            let below = Rect { bottom: below.top + side, ..below };
            let mut places =
                [below, on_card].into_iter().filter_map(|it| self.first_gap(scene, it, size));
            places.find(|rect| self.hints.stage.contains_rect(*rect))
        });
    }

    /// Counts the keys that have no line, once for all members.
    fn other_keys(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let Ok(store) = &row.store else { return };
        let has_line = |key| scene.find(&ElementKind::Value(key).of(frames.member)).is_some();
        let drawn = store.histories.iter().filter(|it| it.modified > 0 && has_line(it.key.clone()));
        let count = store.count.saturating_sub(drawn.count());
        let is_said = scene.elements.iter().any(|it| it.id.kind == ElementKind::MoreKeys);
        if count == 0 || is_said {
            return;
        }

        let text = Text::note(self.painter.words.rows.other_keys(count));
        let note = self.note(ElementKind::MoreKeys.of(frames.member), [text], Hue::Grey);
        let line = Rect { left: self.sizes.store.left, ..self.lines(frames)[1] };
        let line = line.translate(Point { x: 0, y: self.theme.gap });
        if let Some(rect) = self.first_gap(scene, line, note.rect) {
            scene.add(Element { rect, ..note });
        }
    }
}
