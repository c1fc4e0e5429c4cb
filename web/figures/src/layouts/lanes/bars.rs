//! What lasts on a lane: a role, a client's request, a wait, an fsync.

use super::{
    LanesBuilder,
    chart::{Spot, id},
    wordings,
};
use crate::{
    read::{
        entry::label::Label,
        lanes::{Activity, Bar, Wait, request::RequestView},
        log::{Entry, Safety},
    },
    scene::{Anchor, Element, Hue, Layer, Point, Rect, Shape, Style, Text, Tone},
    widgets::{EntryTile, Face},
};
use engine::{
    base::stable_sort::Order,
    lab::insight::spans::{MemberState, SentRequest},
    sim::{MomentId, Peer},
};

/// A bar whose words are written once the arrows are known.
pub(super) struct BarDraft {
    pub element: Element,
    wordings: Vec<Text>,
    /// If no wording fits on it, one stands beside it.
    needs_name: bool,
}

impl LanesBuilder<'_> {
    /// Returns the bars, the lowest first.
    pub(super) fn bars(&self) -> Vec<BarDraft> {
        let mut requests = Vec::from_iter(&self.view.requests);
        requests.order_by_key(|it| it.is_followed);
        let of_clients = requests.into_iter().filter_map(|it| self.request_bar(it));
        let of_members =
            self.view.bars.iter().enumerate().filter_map(|(nth, it)| self.member_bar(nth, it));
        of_clients.chain(of_members).collect()
    }

    fn request_bar(&self, request: &RequestView) -> Option<BarDraft> {
        let SentRequest { client, request: number, from, end, .. } = request.sent;
        let extent = self.extent(from, end.map(|it| it.at));
        let id = id(Layer::Frames, &format!("request c{client} {number}"), 0);
        let bar = self
            .chart
            .bar(id, extent, self.y(Peer::Client(client))?, Style::Soft)
            .classes("request");
        if !request.is_followed {
            return Some(BarDraft {
                element: bar.hue(Hue::Grey),
                wordings: Vec::new(),
                needs_name: false,
            });
        }

        let hue = if end.is_some_and(|it| !it.ok) { Hue::Alarm } else { Hue::You };
        Some(BarDraft {
            element: bar.hue(hue),
            wordings: wordings::of_client(self.words, self.view, request),
            needs_name: false,
        })
    }

    fn member_bar(&self, nth: usize, bar: &Bar) -> Option<BarDraft> {
        let view = self.view;
        let is_folded = |at| view.scale.folds.iter().any(|it| it.contains(at));
        let (style, hue) = match bar.activity {
            // its messages are folded away too
            Activity::Role(MemberState::PreCandidate, _) if is_folded(bar.from) => return None,
            Activity::Wait(Wait::Majority(_) | Wait::Confirmation(_))
                if view
                    .scale
                    .folds
                    .iter()
                    .any(|it| it.overlaps(bar.from, bar.to.or(Some(view.now)))) =>
            {
                return self.long_wait(nth, bar);
            }
            Activity::Role(MemberState::Follower, _) => return None,
            Activity::Role(MemberState::Leader, term) => (Style::Tinted, Hue::Term(term)),
            Activity::Role(MemberState::Candidate, term) => (Style::Soft, Hue::Term(term)),
            Activity::Role(MemberState::PreCandidate, _) => (Style::Band, Hue::Grey),
            Activity::Role(
                MemberState::Learner | MemberState::Crashed | MemberState::Removed,
                _,
            ) => (Style::Folded, Hue::Grey),
            Activity::Wait(Wait::ReadIndex | Wait::Commit) => (Style::Soft, Hue::You),
            Activity::Wait(_) => (Style::Solid, Hue::You),
            Activity::Fsync(request) if !view.episode.is_about_requests() => {
                return self.entry(nth, bar, request);
            }
            Activity::Fsync(_) => (Style::Outlined, Hue::You),
            Activity::Replaced(_) => (Style::Soft, Hue::Alarm),
        };

        let wordings = wordings::of_bar(self.words, self.view, bar);
        let (left, mut right) = self.extent(bar.from, bar.to);
        // it's a sign, which is as wide as its words
        if matches!(bar.activity, Activity::Replaced(_)) {
            right = (left + self.theme.width(&wordings[0]) + self.theme.margin)
                .min(self.chart.plot.right);
        }
        if left == right {
            return None;
        }

        // arrows pass behind the small ones
        let layer = if matches!(bar.activity, Activity::Fsync(_) | Activity::Wait(Wait::Disk)) {
            Layer::Elements
        } else {
            Layer::Frames
        };
        let element =
            self.chart.bar(id(layer, "bar", nth), (left, right), self.y(bar.peer)?, style).hue(hue);
        let is_wait = matches!(bar.activity, Activity::Wait(_) | Activity::Fsync(_));
        let is_down = matches!(bar.activity, Activity::Role(MemberState::Crashed, _));
        let needs_name =
            is_down || is_wait && view.episode.is_about_requests() || hue == Hue::Alarm;
        Some(BarDraft { element, wordings, needs_name })
    }

    /// In the picture of a fault, an fsync is too short to see, so its entry stands for it.
    fn entry(&self, nth: usize, fsync: &Bar, request: usize) -> Option<BarDraft> {
        let (view, Peer::Member(member)) = (self.view, fsync.peer) else { return None };
        let RequestView { request, sent, .. } = &view.requests[request];
        let label = request.as_ref().map(Label::of_request).unwrap_or_default();
        let moment =
            view.run.timeline.moments().partition_point(|it| it.at <= fsync.from) as MomentId - 1;
        let term = view.run.spans.member_at(member, moment.max(sent.moment))?.term;

        let (entry, painter) =
            (Entry { term, ..Entry::unlogged(label) }, self.chart.painter(&view.names));
        let tile = EntryTile::new(&entry, Safety::Stored, Face::Value);
        let (left, side) = (self.x(fsync.from), self.theme.button_height + self.theme.gap);
        let rect =
            Rect::between(left, left + tile.width(&painter, side), self.y(fsync.peer)?, side);
        let element =
            tile.element(&painter, id(Layer::Elements, "bar", nth), rect.clamp_x(self.chart.plot));
        Some(BarDraft { element, wordings: Vec::new(), needs_name: false })
    }

    /// A leader's wait that lasts would hide its leadership, so it only gets words, before the first fold.
    fn long_wait(&self, nth: usize, wait: &Bar) -> Option<BarDraft> {
        let fold = self.view.scale.folds.iter().find(|it| it.from > wait.from).map(|it| it.from);
        let bar = self.chart.bar(
            id(Layer::Frames, "bar", nth),
            self.extent(wait.from, fold.into_iter().chain(wait.to).min()),
            self.y(wait.peer)?,
            Style::Tinted,
        );
        let text = &self.words.lanes;
        let wordings = vec![Text::words(text.no_majority).bold().tone(Tone::Hue)];
        Some(BarDraft {
            element: Element { shape: Shape::None, ..bar.hue(Hue::You) },
            wordings,
            needs_name: false,
        })
    }

    /// Puts a crown at the start of each leader's bar, if that's long enough.
    fn crowns(&mut self, covers: &mut Vec<Rect>) {
        for (nth, bar) in self.view.bars.iter().enumerate() {
            let (Activity::Role(MemberState::Leader, term), Some(y)) =
                (bar.activity, self.y(bar.peer))
            else {
                continue;
            };
            let (left, right) = self.extent(bar.from, bar.to);
            let rect =
                Rect::square(Point { x: left + self.theme.line_height, y }, self.theme.chip_height);
            let is_busy = self.view.bars[nth + 1..]
                .iter()
                .any(|it| it.peer == bar.peer && self.x(it.from) < rect.right);
            if rect.right < right && !is_busy {
                let crown = Element::new(
                    id(Layer::Badges, "crown", nth),
                    rect.at_most(self.theme.line_height, self.theme.margin),
                    Shape::Crown,
                    Style::Solid,
                );
                self.chart.scene.add(crown.hue(Hue::Term(term)));
                covers.push(rect);
            }
        }
    }

    /// Writes on the bars where neither a fold nor another bar covers them, and adds them.
    pub(super) fn finish_bars(&mut self, mut bars: Vec<BarDraft>, mut covers: Vec<Rect>) {
        self.crowns(&mut covers);
        let mut unnamed = Vec::new();
        for bar in bars.iter_mut().rev() {
            let rect = bar.element.rect;
            let is_hidden = covers.iter().any(|it| it.contains_rect(rect));
            // an entry brings its words along, and a later one may lie on them
            if covers.iter().any(|it| it.intersects(rect)) {
                bar.element.captions.clear();
            }
            if !self.chart.write_on(&mut bar.element, &bar.wordings, &covers)
                && bar.needs_name
                && !is_hidden
            {
                unnamed.push((rect, bar.element.hue, bar.wordings.pop().unwrap_or_default()));
            }
            covers.push(rect);
        }
        for bar in bars {
            self.chart.occupy(bar.element);
        }

        // of several that look alike, one name is enough
        unnamed.order_by_key(|(rect, ..)| -rect.top);
        unnamed.dedup_by(|one, other| one.2 == other.2);
        for (nth, (rect, hue, name)) in unnamed.into_iter().enumerate() {
            let mut spots = self.chart.spots_around(rect.center());
            spots.push(Spot::new(rect.right + self.theme.line_height, rect.top, Anchor::Start));
            self.chart.label(
                id(Layer::Elements, "bar name", nth),
                self.theme,
                &[name],
                hue,
                &spots,
            );
        }
    }
}
