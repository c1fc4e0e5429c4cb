//! The words that come and go at a member: its role, its term, its tally, and what a step says about
//! it. Each takes the first free place at its card, and is left out if there's none.

use super::{Figure, store::key_lines};
use crate::{
    layouts::rows::layout::RowFrames,
    read::{
        Row,
        narration::Remark,
        request::{Progress, Request},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Hue, Id, Point, Rect, Ring, Scene, Shape, Style,
        Text,
    },
    widgets::{Painter, TallyBox, member::label},
};
use account::{
    answer::Answer,
    cluster::{frame::Role, tally::Topic},
};

/// In less room, a tally would only be dots.
const MIN_TALLY_WIDTH: Em = Em(9.0);
/// In this room, it has all its words.
const WHOLE_TALLY_WIDTH: Em = Em(19.0);
const MAX_DROPPED: usize = 3;

impl Figure<'_> {
    pub(super) fn notes(&self, scene: &mut Scene) {
        // in this order, the more important note gets its room first
        for (row, frames) in self.placed_rows() {
            let requests = self.rows.clients.iter().flat_map(|client| &client.request);
            for request in requests.filter(|it| it.member == frames.member) {
                self.place(scene, frames, self.status(request));
            }
            self.tally(scene, row, frames);
            self.dropped(scene, row, frames);
        }
        for (row, frames) in self.placed_rows() {
            self.standing(scene, row, frames);
            // the member's role says that already
            if let Some(remark) =
                row.remark.filter(|it| *it != Remark::Crashed && !self.rows.omitted.details)
            {
                let remark = self.small().remark(self.rows, row, remark).shape(Shape::Round);
                self.place(scene, frames, Element { style: Style::Soft, ..remark });
            }
            self.other_keys(scene, row, frames);
        }
    }

    /// Returns the painter for what stands between two cards.
    fn small(&self) -> Painter<'_> {
        Painter { theme: self.theme.with_type_size(self.theme.type_size - 1), ..self.painter }
    }

    /// Returns the lines that a note of some height may stand in: on the card after the log, where
    /// no entry of the action will come, and at the card's lower edge.
    fn lines(&self, frames: &RowFrames, height: i32) -> [Rect; 2] {
        let (theme, log) = (&self.theme, self.sizes.log);
        let end = self.indexes.map_or(log.left, |it| it.column(self.rows.index_count, log).left);
        let on_card = Rect { left: end + theme.gap, ..frames.entries.with_x_of(log) };
        let below = frames.entries.below(theme.stroke).below(height);
        // on the next card, it would seem to be about that member
        let right = if height < self.sizes.between { self.sizes.store.right } else { log.left };
        [on_card, Rect { left: log.left, right, ..below }]
    }

    /// Returns the first place for a size in these lines at which it covers nothing.
    fn find_place(&self, scene: &Scene, lines: &[Rect], size: Rect) -> Option<Rect> {
        lines.iter().find_map(|line| {
            let rect = self.first_gap(scene, *line, size)?;
            (rect.right <= line.right && self.hints.stage.contains_rect(rect)).then_some(rect)
        })
    }

    fn place(&self, scene: &mut Scene, frames: &RowFrames, note: Element) {
        self.place_in(scene, &self.lines(frames, note.rect.height()), note);
    }

    fn place_in(&self, scene: &mut Scene, lines: &[Rect], note: Element) {
        if !note.captions.is_empty()
            && let Some(rect) = self.find_place(scene, lines, note.rect)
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
        let is_election = matches!(tally.topic, Topic::PreVotes | Topic::Votes);
        let omitted = self.rows.omitted;
        if omitted.details && is_election || self.hints.is_slide && omitted.log {
            return;
        }

        let painter = self.small();
        let boxed = TallyBox::new(tally, row.member.term);
        let height = painter.theme.chip_height + painter.theme.stroke;
        let [on_card, below] = self.lines(frames, height);
        // in a tear, a button may take the end of the line below
        let shorter = Rect { right: self.sizes.log.right.min(below.right), ..below };
        // on a phone, the words of messages need its start
        let indent = if self.sizes.is_phone { self.sizes.tile } else { 0 };
        // copies of the entry fly between the logs, so it prefers the room after them
        let after = Rect { left: on_card.left, ..below };
        let has_room = after.width() >= self.theme.px(WHOLE_TALLY_WIDTH);
        let lines = [
            if has_room { after } else { Rect::default() },
            Rect { left: below.left + indent, ..below },
            shorter,
            on_card.with_height(height.min(on_card.height())),
        ];
        for line in lines.into_iter().filter(|it| it.width() >= self.theme.px(MIN_TALLY_WIDTH)) {
            let size = painter.tally(&mut Scene::default(), boxed, line, Anchor::Start);
            if let Some(rect) = self.find_place(scene, &[line], size) {
                painter.tally(scene, boxed, rect, Anchor::Start);
                return;
            }
        }
    }

    /// Writes a member's term, role and troubles. A crown says the leader's role, and a follower needs no word.
    fn standing(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (words, rows, view) = (self.painter.words, self.rows, &row.member);
        let peers = self.placed_rows().filter(|(row, it)| {
            it.sheet == frames.sheet
                && row.member.term == view.term
                && row.member.role != Role::Crashed
        });
        let named = peers.map(|(row, _)| &row.member).min_by_key(|it| it.role != Role::Leader);
        let has_term = view.role != Role::Crashed
            && !(rows.omitted.terms || rows.omitted.details)
            && (rows.names_each_term || named.is_some_and(|it| it.id == view.id));
        let term = has_term.then(|| Text::words(words.stage.term(view.term)));

        // the circle shows any role but a pause
        let is_drawn = !view.paused && (view.role == Role::Leader || rows.omitted.details);
        let role = label(words, view).filter(|_| !is_drawn).map(Text::words);
        let hue = if view.is_down() { Hue::Alarm } else { Hue::Term(view.term) };
        self.place_beside(scene, frames, self.note(ElementKind::Role.of(view.id), role, hue), 1);
        self.place_beside(scene, frames, self.note(ElementKind::Term.of(view.id), term, hue), -1);
        for (nth, (text, hue)) in self.painter.troubles(row).enumerate() {
            self.place_beside(
                scene,
                frames,
                self.note(Ring::Trouble(nth).of(view.id), [text], hue),
                1,
            );
        }
    }

    /// Prefers a place beside the circle: above its wire for a `side` of -1, and below that for 1.
    fn place_beside(&self, scene: &mut Scene, frames: &RowFrames, note: Element, side: i32) {
        let (theme, (width, height)) = (&self.theme, note.rect.size());
        let right = frames.circle.left - theme.padding;
        let y = frames.circle.center_y() + side * (height / 2 + theme.stroke);
        let [on_card, below] = self.lines(frames, height);
        let lines = [Rect::between(right - width, right, y, height), on_card, below];
        let is_low = frames.whole.height() < 2 * (height + theme.gap);
        self.place_in(scene, &lines[usize::from(is_low)..], note.beat(Beat::Win));
    }

    /// Returns why a request waits, or why it has failed. What its client can't know is left out.
    fn status(&self, request: &Request) -> Element {
        let id = ElementKind::Second(Box::new(ElementKind::Request(request.began))).shared();
        let is_counting = request.tally.as_ref().is_some_and(|it| it.member == request.member);
        let (text, hue) = match &request.progress {
            Progress::Waiting(wait) if request.has_arrived && !is_counting => {
                (self.painter.reason_to_wait(request, wait, self.rows.script.as_ref()), Hue::You)
            }
            Progress::Ended(answer) if let Some(reason) = answer.reason() => {
                (Some(reason), Hue::Alarm)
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

    /// Lays the first entries that a member has dropped at its card, struck out.
    fn dropped(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let reveal = self.rows.reveal.as_ref().filter(|it| it.is_about(frames.member));
        if reveal.is_some_and(|it| it.struck().is_some()) || self.indexes.is_none() {
            return;
        }
        let side = self.theme.chip_height.min(self.sizes.tile);
        let [on_card, below] = self.lines(frames, side);
        let column =
            row.dropped.as_ref().and_then(|it| self.indexes?.around(it.index as i64, below));
        let below_column = Rect { left: column.unwrap_or(below).left, ..below };
        let lines = [below_column, on_card, below];
        self.painter.dropped_entries(scene, row, (MAX_DROPPED, side), |scene, size| {
            self.find_place(scene, &lines, size)
        });
    }

    /// Counts the keys that have no line, once for all members.
    fn other_keys(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let Ok(store) = &row.store else { return };
        let lines = store.histories.iter().take(key_lines(&self.sizes, self.rows).0);
        let count = store.count.saturating_sub(lines.filter(|it| it.modified > 0).count());
        let is_said = scene.elements.iter().any(|it| it.id.kind == ElementKind::MoreKeys);
        if count == 0 || is_said || self.rows.omitted.store || self.lists_keys {
            return;
        }

        let text = Text::note(self.painter.words.rows.other_keys(count));
        let note = self.note(ElementKind::MoreKeys.of(frames.member), [text], Hue::Grey);
        let [_, below] = self.lines(frames, note.rect.height());
        let line = below.with_x_of(self.sizes.store).translate(Point { x: 0, y: self.theme.gap });
        self.place_in(scene, &[line], note);
    }
}
