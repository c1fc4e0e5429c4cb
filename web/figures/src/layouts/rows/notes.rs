//! The words that come and go at a member: its requests, its tally, its role and term, its watchers, and what a step says about
//! it. Each takes the first free place at its card, and is left out if there's none.

use super::{Drawing, RowFrames, store::KeyLines};
use crate::{
    handles::HandleBuilder,
    options::HandleVisibility,
    read::{
        Row,
        narration::Remark,
        reply::{at_member, replies},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Hue, Id, Layer, Point, Rect, Ring, Scene, Shape,
        Style, Text, Tone,
    },
    widgets::{DroppedEntries, FreeSpace, Painter, TallyBox, member::label, store::watcher_flag},
};
use account::{
    answer::Answer,
    cluster::{
        frame::Role,
        tally::{Tally, Topic},
    },
    request::{Progress, Request, Wait},
};
use engine::{
    base::MachineId,
    lab::{insight::story::Kind, script::TERMINAL},
};

/// In less room, a tally would only be dots.
const MIN_TALLY_WIDTH: Em = Em(9.0);
/// In this room, it has all its words.
const WHOLE_TALLY_WIDTH: Em = Em(19.0);
const MAX_EARLIER: usize = 3;
const MAX_DROPPED: usize = 3;
const MAX_WATCHERS: usize = 3;

/// A scene, and the room that is left in it.
struct Notes<'a> {
    scene: &'a mut Scene,
    space: FreeSpace,
}

impl Drawing<'_> {
    /// `earlier` has your earlier answers, each with its member.
    pub(super) fn notes(&self, scene: &mut Scene, earlier: Vec<(MachineId, Element)>) {
        let notes = &mut Notes { space: FreeSpace::in_scene(scene), scene };

        // in this order, the more important note gets its room first
        for (row, frames) in self.placed_rows() {
            self.requests(notes, frames);
            self.tallies(notes, row, frames);
            self.wanted_entry(notes, row, frames);
            self.dropped(notes, row, frames);
            self.watchers(notes, row, frames);
        }
        for (row, frames) in self.placed_rows() {
            self.standing(notes, row, frames);
            // the member's role says that already
            if let Some(remark) =
                row.remark.filter(|it| *it != Remark::Crashed && !self.rows.omitted.details)
            {
                let remark = self.small().remark(self.rows, row, remark).shape(Shape::Round);
                self.place(notes, frames, Element { style: Style::Soft, ..remark });
            }
        }
        for (member, answer) in earlier {
            if let Some(frames) = self.layout.row(member) {
                self.place(notes, frames, answer);
            }
        }

        if let Some(sign) =
            self.painter.sign(&self.rows.narration).filter(|_| !self.rows.omitted.details)
        {
            let places = notes.space.along(self.corner(), sign.rect, 0);
            notes.space.place(notes.scene, sign, places);
        }
    }

    /// Returns your last answers at each member, if there's another side to compare it with, or if it's bad.
    pub(super) fn earlier_answers(&self, handles: &HandleBuilder) -> Vec<(MachineId, Element)> {
        if handles.visibility != HandleVisibility::Shown || self.hints.has_clients {
            return Vec::new();
        }
        let mut all = replies(handles.timeline, handles.since);
        all.retain(|reply| self.layout.sheets.len() > 1 || !reply.has_succeeded());
        all.retain(|reply| {
            reply.answer.is_some() && self.rows.requests().all(|it| it.began != reply.began)
        });
        let newest =
            self.layout.rows.iter().flat_map(|frames| at_member(&all, frames.member, MAX_EARLIER));
        newest.map(|reply| (reply.member, handles.reply(reply, self.sizes.log.width()))).collect()
    }

    /// Returns the painter for what stands between two cards.
    fn small(&self) -> Painter<'_> {
        self.painter.with_theme(self.theme.with_type_size(self.theme.type_size - 1))
    }

    /// Returns the lines that a note of some height may stand in: on the card after the log, where
    /// no entry of the action will come, and at the card's lower edge.
    fn lines(&self, frames: &RowFrames, height: i32) -> [Rect; 2] {
        let (theme, log, store) = (&self.theme, self.sizes.log, self.sizes.store);
        let end = self.indexes.map_or(log.left, |it| it.column(self.rows.index_count, log).left);
        let on_card =
            Rect { left: end + theme.padding, right: store.left - theme.gap, ..frames.entries };

        // on the next card, it would seem to be about that member
        let room =
            frames.whole.bottom - frames.entries.bottom + (frames.entries.top - frames.card.top);
        let top = (frames.entries.bottom + theme.stroke).max(frames.whole.bottom - height);
        let right = if height < room { store.right } else { log.left };
        [on_card, Rect { left: log.left, right, top, bottom: top + height }]
    }

    /// Returns the room before the headings.
    fn corner(&self) -> Rect {
        Rect {
            left: 0,
            right: self.sizes.log.left - self.theme.gap,
            ..self.sizes.titles.union(self.sizes.axes)
        }
    }

    /// Returns what the store leaves of a card.
    fn end_of_part(&self, notes: &Notes, frames: &RowFrames) -> Rect {
        let own =
            notes.scene.elements.iter().filter(|it| {
                it.id.kind.layer() > Layer::Ground && it.rect.intersects(frames.entries)
            });
        let left =
            own.map(|it| it.rect.right).fold(frames.entries.left, i32::max) + self.theme.padding;
        Rect {
            left: left.min(self.sizes.store.right),
            right: self.sizes.store.right,
            ..frames.entries
        }
    }

    fn places(&self, notes: &Notes, lines: &[Rect], size: Rect) -> Vec<Rect> {
        lines.iter().flat_map(|line| notes.space.along(*line, size, self.theme.padding)).collect()
    }

    fn place(&self, notes: &mut Notes, frames: &RowFrames, note: Element) -> Option<Rect> {
        let [on_card, below] = self.lines(frames, note.rect.height());
        let places =
            self.places(notes, &[on_card, below, self.end_of_part(notes, frames)], note.rect);
        notes.space.place(notes.scene, note, places)
    }

    /// Returns words on a ground of their own, which may lie across a card's edge.
    fn chip(&self, id: Id, text: Text, hue: Hue) -> Element {
        let theme = self.small().theme;
        let frame = Rect::from_size(
            self.sizes.store.right - self.sizes.log.left,
            theme.line_height + theme.stroke,
        );
        let text = theme.fit([text], frame.width() - 2 * theme.padding);
        theme.chip(id, text, Style::Soft, frame, Anchor::Start).shape(Shape::Round).hue(hue)
    }

    /// Notes what has become of the requests at a member. Without a figure for its client, a request also says what it asks.
    fn requests(&self, notes: &mut Notes, frames: &RowFrames) {
        if self.hints.has_clients {
            let requests = self.rows.clients.iter().flat_map(|client| &client.request);
            for request in requests.filter(|it| it.member == frames.member) {
                if let Some(request) = self.rows.as_told(request) {
                    self.place(notes, frames, self.status(&request));
                }
            }
            return;
        }

        let here = self
            .rows
            .requests()
            .filter(|it| it.member == frames.member && !matches!(it.progress, Progress::Sent(_)));
        for request in here.filter_map(|request| self.rows.as_told(request)) {
            if request.client == TERMINAL
                && self.options.omits_your_command
                && (!request.is_notable() || self.is_in_vain(frames))
            {
                continue;
            }
            for height in [self.theme.chip_height, self.theme.line_height + self.theme.stroke] {
                let frame = Rect::from_size(self.sizes.store.right - self.sizes.log.left, height);
                let note = self.small().request(&request, self.rows.script.as_ref(), frame);
                if self
                    .place(
                        notes,
                        frames,
                        Element { style: Style::Soft, shape: Shape::Round, ..note },
                    )
                    .is_some()
                {
                    break;
                }
            }
        }
    }

    /// Returns true if your write waits at a member and will never commit, and your card has its command.
    fn is_in_vain(&self, frames: &RowFrames) -> bool {
        let told = self.rows.request.as_ref().and_then(|it| self.rows.as_told(it));
        self.options.omits_your_command
            && told.is_some_and(|it| {
                (it.client, it.member, it.progress)
                    == (TERMINAL, frames.member, Progress::Waiting(Wait::InVain))
            })
    }

    /// Returns why a request waits, or why it has failed.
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
        self.chip(id, text.map(Text::words).unwrap_or_default(), hue)
    }

    /// Says in a story which entry the leader can't send any more.
    fn wanted_entry(&self, notes: &mut Notes, row: &Row, frames: &RowFrames) {
        let script = self
            .rows
            .script
            .as_ref()
            .filter(|it| it.member == frames.member && it.step.kind == Kind::Needed);
        if let (Some(_), Ok(log)) = (script, &row.log) {
            let text =
                Text::words(self.painter.words.inside.wanted(log.last + 1)).tone(Tone::Alarm);
            self.place(
                notes,
                frames,
                self.chip(ElementKind::Note.of(frames.member), text, Hue::Alarm),
            );
        }
    }

    fn tallies(&self, notes: &mut Notes, row: &Row, frames: &RowFrames) {
        let second = self.rows.second_request.as_ref().and_then(|it| it.tally.as_ref());
        for (tally, is_second) in
            [(row.tally.as_ref(), false), (second.filter(|it| it.member == frames.member), true)]
        {
            let is_drawn = |tally: &&Tally| match tally.topic {
                // a pre-vote is tried again and again, so only a step that tells it has its tally
                Topic::PreVotes => self.rows.narration.step.is_some() && !self.rows.omitted.details,
                Topic::Votes => !self.rows.omitted.details,
                Topic::OnDisk | Topic::Confirmed | Topic::StillLeader => {
                    !is_second || !self.hints.has_clients
                }
            };
            if let Some(tally) = tally.filter(is_drawn) {
                self.tally(
                    notes,
                    frames,
                    TallyBox { is_second, ..TallyBox::new(tally, row.member.term) },
                );
            }
        }
    }

    fn tally(&self, notes: &mut Notes, frames: &RowFrames, boxed: TallyBox) {
        // where the cards are close, it's as small as it can be
        let is_close = self.sizes.pitch - self.sizes.tile
            <= self.small().theme.chip_height + self.theme.stroke;
        let painter = if is_close {
            self.painter.with_theme(self.theme.with_type_size(0))
        } else {
            self.small()
        };
        let height = painter.theme.chip_height + if is_close { 0 } else { painter.theme.stroke };
        let [on_card, below] = self.lines(frames, height);
        // on a phone, the words of messages need its start
        let indent = if self.sizes.is_phone { self.sizes.tile } else { 0 };
        // copies of the entry fly between the logs, so it prefers the room after them
        let after = Rect { left: on_card.left, ..below };
        let lines = [
            if after.width() >= self.theme.px(WHOLE_TALLY_WIDTH) { after } else { Rect::default() },
            Rect { left: below.left + indent, ..below },
            // in a tear, a button may take the end of the line
            Rect { right: self.sizes.log.right.min(below.right), ..below },
            self.end_of_part(notes, frames).with_height(height),
            on_card.with_height(height.min(on_card.height())),
            self.corner(),
        ];
        for line in lines.into_iter().filter(|it| it.width() >= self.theme.px(MIN_TALLY_WIDTH)) {
            let size = painter.tally(&mut Scene::default(), boxed, line, Anchor::Start);
            let places = self.places(notes, &[line], size);
            if let Some(rect) = notes.space.take(places) {
                painter.tally(notes.scene, boxed, rect, Anchor::Start);
                return;
            }
        }
    }

    /// Writes a member's term, role and troubles, and what its side can do. A crown says the leader's role, and a follower needs no word.
    fn standing(&self, notes: &mut Notes, row: &Row, frames: &RowFrames) {
        let (words, rows, view) = (self.painter.words, self.rows, &row.member);
        let side = || {
            self.placed_rows()
                .filter(|(_, it)| it.sheet == frames.sheet)
                .map(|(row, _)| &row.member)
        };

        let mut all = Vec::new();
        if view.role != Role::Crashed
            && !(rows.omitted.terms || rows.omitted.details)
            && rows.names_term(view, side())
        {
            all.push((ElementKind::Term.of(view.id), Text::note(words.stage.term(view.term))));
        }
        // the circle shows any role but a pause
        let is_drawn = !view.paused && (view.role == Role::Leader || rows.omitted.details);
        if let Some(role) = label(words, view).filter(|_| !is_drawn) {
            let tone = if view.is_down() { Tone::Alarm } else { Tone::Ink };
            all.push((ElementKind::Role.of(view.id), Text::words(role).tone(tone)));
        }
        for (nth, (text, hue)) in self.painter.troubles(row).enumerate() {
            let tone = if hue == Hue::Alarm { Tone::Alarm } else { Tone::Muted };
            all.push((Ring::Trouble(nth).of(view.id), text.tone(tone)));
        }

        let sheet = &rows.network.sheets[frames.sheet];
        let speaks =
            side().min_by_key(|it| it.role != Role::Leader).is_some_and(|it| it.id == view.id);
        let is_stranded = sheet.verdict.is_some_and(|verdict| !verdict.is_majority);
        if let Some(request) = rows.request.as_ref().filter(|_| self.is_in_vain(frames)) {
            let text = Text::words(words.rows.will_not_commit).bold().tone(Tone::Alarm);
            all.push((ElementKind::Request(request.began).shared(), text));
        } else if speaks && (is_stranded || sheet.cluster.is_some()) && !rows.omitted.details {
            let tone = if is_stranded { Tone::Alarm } else { Tone::Ink };
            let [on_card, _] = self.lines(frames, 0);
            let room = on_card.width().max(self.theme.px(MIN_TALLY_WIDTH));
            let text = self.small().theme.fit(self.painter.verdicts(sheet).map(Text::bold), room);
            all.push((ElementKind::Verdict(frames.sheet).shared(), text.tone(tone)));
        }

        let count = all.len();
        for (nth, (id, text)) in all.into_iter().enumerate() {
            self.place_words(notes, frames, id, text, (count > 1).then_some(nth % 2));
        }
    }

    /// Writes bare words on a card or beside its circle, or else as a chip. `line` is the upper or the lower of two.
    fn place_words(
        &self,
        notes: &mut Notes,
        frames: &RowFrames,
        id: Id,
        text: Text,
        line: Option<usize>,
    ) {
        let theme = self.small().theme;
        let label =
            theme.label(id.clone(), &text, Rect::from_size(0, theme.line_height), Anchor::Start);
        let label =
            Element { rect: label.rect.with_height(theme.line_height), ..label.beat(Beat::Win) };
        let (width, height) = label.rect.size();

        let [mut on_card, _] = self.lines(frames, height);
        if let Some(line) = line.filter(|_| frames.card.height() >= 2 * height) {
            on_card = on_card.with_height(2 * height).row(line, 2);
        }
        let mut places = self.places(notes, &[on_card], label.rect);
        // a wire ends at the middle of the circle
        if self.hints.has_clients && self.sizes.pitch >= 2 * (height + theme.gap) {
            let (right, step) = (frames.circle.left - theme.margin, height / 2 + theme.stroke);
            places.extend([-step, step].map(|down| {
                Rect::between(right - width, right, frames.circle.center_y() + down, height)
            }));
        }
        if notes.space.place(notes.scene, label, places).is_none() {
            self.place(notes, frames, self.chip(id, text, Hue::Grey).beat(Beat::Win));
        }
    }

    /// Lays the first entries that a member has dropped at its card, struck out.
    fn dropped(&self, notes: &mut Notes, row: &Row, frames: &RowFrames) {
        let (Some(dropped), Some(scale)) = (&row.dropped, self.indexes) else { return };
        if self
            .rows
            .reveal
            .as_ref()
            .is_some_and(|it| it.is_about(frames.member) && it.struck().is_some())
        {
            return;
        }
        let entries = DroppedEntries { member: frames.member, dropped, named: MAX_DROPPED };
        let size = entries.size(&self.painter, self.theme.chip_height.min(self.sizes.tile));
        let [on_card, below] = self.lines(frames, size.height());
        let below_column =
            Rect { left: scale.around(dropped.index as i64, below).unwrap_or(below).left, ..below };
        let places = self.places(notes, &[below_column, on_card, below], size);
        if let Some(rect) = notes.space.take(places) {
            entries.draw(&self.painter, notes.scene, rect);
        }
    }

    /// Hangs a member's watchers below its store. A client's bubble stands for one whose store has no revisions.
    fn watchers(&self, notes: &mut Notes, row: &Row, frames: &RowFrames) {
        let (rows, painter) = (self.rows, &self.painter.with_theme(self.theme.with_type_size(0)));
        if rows.omitted.revisions || row.store.is_err() {
            return;
        }
        let (lines, [_, below]) =
            (KeyLines::new(&self.sizes, rows), self.lines(frames, painter.theme.chip_height));
        let (keys, mut hidden) = (lines.of(row), row.watchers.count());

        let shown =
            row.watchers.cursors.iter().filter(|cursor| rows.omitted.shows_client(cursor.client));
        for cursor in shown.take(MAX_WATCHERS) {
            let (flag, key) = watcher_flag(painter, frames.member, cursor, &keys, None);
            let y = key.map_or(frames.card.bottom, |key| lines.band(frames.card, key).bottom);
            let top = Point { x: self.revisions.start_of(cursor.next), y };
            if flag.hang(painter, notes.scene, &mut notes.space, top, below).is_some() {
                hidden -= 1;
            }
        }
        if hidden > 0 && self.source.figure.cast.clients.is_none() {
            let text = Text::note(painter.words.store.more_watchers(hidden));
            self.place(
                notes,
                frames,
                self.chip(ElementKind::MoreWatchers.of(frames.member), text, Hue::Grey),
            );
        }
    }
}
