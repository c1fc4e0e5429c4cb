//! What the clients talk to: a bar with etcd's members, or a lesson's band, and below that one store.

use super::{ProgramsBuilder, Target, id, wire};
use crate::{
    read::{
        entry::label,
        programs::{
            Band, ProgramView,
            store::KeyView,
            traffic::{Traffic, TrafficKind},
        },
    },
    scene::{Anchor, Element, Em, Hue, Layer, Point, Rect, Shape, Style, Text, Theme, Tone},
    widgets::{
        FreeSpace, Member, arrow,
        member::{Mark, Timer},
        store::{Store, StoreFrames, StoreLabels, StoreSize},
        whole_or_cut,
    },
};
use account::answer::Answer;

const BAR_HEIGHT: Em = Em(3.0);
/// Between the bar and the store's numbers.
const TITLE_HEIGHT: Em = Em(2.5);
const CIRCLE: Em = Em(2.0);
pub(super) const MIN_KEY_HEIGHT: Em = Em(2.1);
pub(super) const MAX_KEY_HEIGHT: Em = Em(3.5);

/// Returns the height of the bar and of the store's heading.
pub(super) fn height(theme: &Theme) -> i32 {
    theme.px(BAR_HEIGHT) + size(theme, 0).height(0)
}

fn size(theme: &Theme, line: i32) -> StoreSize {
    StoreSize { theme: *theme, header: theme.px(TITLE_HEIGHT), line, footer: 0 }
}

/// Draws all of it. A band ends at `bypass`.
pub(super) fn draw(
    out: &mut ProgramsBuilder,
    mut frame: Rect,
    key_height: i32,
    bypass: Option<i32>,
) {
    let (theme, view) = (out.theme, out.view);
    let whole = frame.take_top(theme.px(BAR_HEIGHT));
    let bar = Rect { right: bypass.map_or(whole.right, |left| left - theme.gap), ..whole };
    out.scene.add(Element::new(
        id(Layer::Ground, "bar"),
        bar,
        Shape::Box(theme.margin),
        Style::Card,
    ));

    let mut line = bar.shrink_x(theme.margin);
    let name = view.band.as_ref().map_or("etcd", |band| &band.name);
    line.left =
        out.label("bar name", whole_or_cut(name).map(Text::bold), line, Anchor::Start).right
            + theme.margin;
    let title = Rect { bottom: frame.top + theme.px(TITLE_HEIGHT), ..frame };
    match &view.band {
        Some(band) => {
            let (wordings, anchor) = out.verdict(band);
            out.label("bar note", wordings, line, anchor);
            // the members stand where a wire can reach them without the band
            if let Some(left) = bypass {
                members(out, Rect { left: left + theme.padding, ..whole }, Anchor::Start);
            } else if !view.etcd.health.is_well {
                members(out, Rect { left: title.center_x(), ..title }, Anchor::End);
            }
        }
        None => members(out, line, Anchor::Start),
    }
    out.store(frame, key_height, bar);
}

fn members_width(out: &ProgramsBuilder) -> i32 {
    out.view.etcd.health.members.len() as i32 * (out.theme.px(CIRCLE) + out.theme.padding)
}

/// Draws the members at one end of a line, as the button that opens the ring, and beside them what's amiss.
fn members(out: &mut ProgramsBuilder, mut line: Rect, end: Anchor) {
    let (theme, text, etcd) = (out.theme, &out.words.programs, &out.view.etcd);
    let width = members_width(out).min(line.width());
    let place = if end == Anchor::Start { line.take_left(width) } else { line.take_right(width) };
    let views = etcd.health.members.iter().filter_map(|id| out.source.frame.member(*id));
    let room = (width / (theme.px(CIRCLE) + theme.gap)) as usize;
    let count = etcd.health.members.len().min(room);
    for (at, view) in views.take(count).enumerate() {
        let center = place.column(at, count).center();
        let marks = Vec::from_iter(etcd.health.cut_off.contains(&view.id).then_some(Mark::CutOff));
        let member = Member { marks, timer: Timer::Never, ..Member::new(view) };
        member.draw(&out.painter, &mut out.scene, Rect::square(center, theme.px(CIRCLE)));
    }
    let button =
        Element::new(id(Layer::Handles, "members"), place, Shape::Box(theme.padding), Style::Clear);
    out.button(button, text.open_ring, Target::Ring);

    if !etcd.health.has_majority {
        let words = Text::words(text.no_majority).bold().tone(Tone::Alarm);
        let has_room = theme.width(&words) + 2 * theme.gap <= line.width();
        let line = if has_room { line.shrink_x(theme.gap) } else { place.below(theme.line_height) };
        out.label("health", [words], line, end);
    }
}

impl ProgramsBuilder<'_> {
    /// Returns what a band says: how a client's copy compares, or else its note.
    fn verdict(&self, band: &Band) -> (Vec<Text>, Anchor) {
        let text = &self.words.programs;
        let wordings = match band.update {
            Some(update) if update.held != update.found && update.is_written == Some(false) => {
                let whole = text.is_behind(update.held, update.found);
                [whole, format!("{} ≠ {}", update.held, update.found)]
                    .map(|it| Text::words(it).bold().tone(Tone::Alarm))
                    .into()
            }
            Some(update) if update.is_written != Some(true) => {
                vec![Text::note(text.was_current(update.held)).bold()]
            }
            // once it's written, that check is history
            Some(_) | None => {
                return (vec![Text::literal(&band.note).tone(Tone::Muted)], Anchor::End);
            }
        };
        (wordings, Anchor::Middle)
    }

    fn store(&mut self, mut frame: Rect, key_height: i32, bar: Rect) {
        let (theme, text, etcd) = (self.theme, &self.words.programs, &self.view.etcd);
        let Some(store) = etcd.store.as_ref().filter(|_| !self.source.omitted.store) else {
            if etcd.store.is_none() {
                frame.take_top(theme.px(TITLE_HEIGHT));
                self.label(
                    "no member",
                    [Text::note(text.no_member)],
                    frame.take_top(theme.tile_height),
                    Anchor::Middle,
                );
            }
            return;
        };
        let title = match etcd.old_copy_of {
            Some(member) => Some(Text::words(text.old_copy(member)).tone(Tone::Alarm)),
            None => self.view.band.as_ref().map(|_| Text::literal("etcd")),
        };
        let labels = StoreLabels {
            title,
            names: etcd.keys.iter().map(|it| self.key_names(it)).collect(),
            notes: etcd.keys.iter().map(|it| self.key_note(it)).collect(),
            omits_revisions: self.source.omitted.revisions,
            source: None,
        };
        let size = size(&theme, key_height);
        let place = frame.take_top(size.height(etcd.keys.len()));
        let frames = Store { view: store, labels: &labels, size, has_card: false }.draw(
            &self.painter,
            &mut self.scene,
            place,
        );
        self.access(&frames, bar);
    }

    /// Draws the newest request between the bar and its revision. So no client seems to have a line of its own to the store.
    fn access(&mut self, frames: &StoreFrames, bar: Rect) {
        let (theme, view) = (self.theme, self.view);
        let own = view.band.iter().flat_map(|band| &band.own);
        let senders =
            view.shown.iter().filter(|it| !it.bypasses_band && it.load.is_none()).chain(own);
        let requests = senders.filter_map(|it| Some((it, it.news_in(self.source)?)));
        let requests = requests.filter(|(_, it)| matches!(it.kind, TrafficKind::Request { .. }));
        let Some((program, traffic)) = requests.max_by_key(|(_, it)| it.at) else { return };
        let is_on_its_way = program.transit.as_ref().is_some_and(|it| !it.is_to_client);
        let has_failed = matches!(traffic.answer(), Some(Answer::Failed { .. }));
        let Some(column) =
            self.column_of(program, traffic, frames).filter(|_| !is_on_its_way && !has_failed)
        else {
            return;
        };

        let (x, hue) = (column.center_x(), wire::hue(program, traffic));
        let ends = [bar.bottom + theme.gap, frames.axis.top];
        let mut corners = ends.map(|y| Point { x, y }).to_vec();
        if x > bar.right - theme.margin {
            let (edge, y) = (bar.right - theme.margin, ends[0].midpoint(ends[1]));
            corners
                .splice(..1, [Point { x: edge, y: ends[0] }, Point { x: edge, y }, Point { x, y }]);
        }
        let line = Rect::between(
            x - theme.gap,
            x + theme.gap,
            ends[0].midpoint(ends[1]),
            ends[1] - ends[0],
        );
        let mut space = FreeSpace::in_scene(&self.scene);
        if space.is_taken(line) {
            return;
        }
        if wire::is_upward(traffic) {
            corners.reverse();
        }
        self.scene.add(arrow(id(Layer::Ways, "access"), corners, hue));

        // without a band, the client's own wire says it
        let wordings = view.band.iter().flat_map(|_| wire::wordings(&self.painter, traffic, false));
        Vec::from_iter(wordings).into_iter().find_map(|text| {
            let tone = if hue == Hue::Ink { Tone::Muted } else { Tone::Hue };
            let label = theme.label(
                id(Layer::Elements, "access name"),
                &text.bold().tone(tone),
                line,
                Anchor::Middle,
            );
            let aside = label.rect.width() / 2 + theme.padding;
            let places = [aside, -aside].map(|x| label.rect.translate(Point { x, y: 0 }));
            space.place(&mut self.scene, label.hue(hue), places)
        });
    }

    /// Returns the column of the change that a request has made or read, or else of its key's newest one.
    fn column_of(
        &self,
        program: &ProgramView,
        traffic: &Traffic,
        frames: &StoreFrames,
    ) -> Option<Rect> {
        let keys = self.view.etcd.store.as_ref()?.keys.as_ref().ok()?;
        let changes =
            &keys.histories.iter().find(|it| Some(&it.key) == traffic.key.as_ref())?.changes;
        let read = program.held.as_ref().filter(|held| held.read_at == Some(traffic.at));
        let revision = read.map_or(traffic.revision, |held| held.revision);
        let exact = changes.iter().find(|(piece, _)| piece.to == revision);
        Some(frames.scale.piece(exact.or(changes.last())?.0, frames.body))
    }

    /// A key in a queue is named after its client, unless it was put there by hand.
    fn key_names(&self, view: &KeyView) -> Vec<Text> {
        match view.place.as_ref().zip(view.client).filter(|_| !self.is_by_hand(view)) {
            Some((place, client)) => {
                let owner = Text::words(self.words.programs.key_of(client));
                let queue = Text::literal(label::key(&place.prefix));
                vec![queue + owner.clone(), owner, Text::literal(format!("c{client}"))]
            }
            None => Vec::new(),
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
            let words = if end.has_expired { text.expired } else { text.revoked };
            return vec![Text::words(words).tone(Tone::Alarm)];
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
