//! The notes at a member: the requests that it has got, and the answers that it's counting.

use super::{
    Drawing,
    log::FEW_MEMBERS,
    seating::Seat,
    space::{Prefer, Room},
};
use crate::{
    read::{Row, entry::label::Label, narration::Remark},
    scene::{Anchor, Element, Em, Origin, Point, Rect, Scene, Style, Text, Tone},
    widgets::{Painter, TallyBox, message::MAX_WORDS_WIDTH},
};
use account::{
    answer::Answer,
    cluster::{
        frame::Role,
        tally::{Tally, Topic},
    },
    request::{Progress, Request, Wait},
};
use engine::{base::stable_sort::Order, lab::script::TERMINAL};

/// The widths and heights that are tried, the largest first.
const TALLY_SIZES: [(Em, Em); 7] = [
    (Em(22.0), Em(2.2)),
    (Em(19.5), Em(3.5)),
    (Em(16.5), Em(3.5)),
    (Em(13.0), Em(2.9)),
    (Em(18.0), Em(1.8)),
    (Em(10.0), Em(1.8)),
    (Em(5.5), Em(1.4)),
];
/// So many of them have room for all words, and for those of a write.
const WORDED_TALLY_SIZES: usize = 2;
const WORDED_WRITE_SIZES: usize = 4;
const REQUEST_SIZES: [(Em, Em); 4] =
    [(Em(21.0), Em(2.3)), (Em(15.0), Em(3.1)), (Em(11.0), Em(3.1)), (Em(9.0), Em(1.9))];

const MAX_EQUAL_REMARKS: usize = 2;

impl Drawing<'_> {
    /// Your request gets its room first, so that an election doesn't push it aside.
    pub(super) fn notes(&self, scene: &mut Scene, space: &mut Room) {
        let request = self.rows.request.as_ref();
        let first =
            [request.map(|it| it.member), request.and_then(|it| Some(it.tally.as_ref()?.member))];
        let mut seated = Vec::from_iter(self.seated_rows());
        seated.order_by_key(|(_, seat)| first.map(|member| member != Some(seat.member)));
        for (row, seat) in seated {
            self.notes_at(scene, space, row, seat);
        }
    }

    /// Adds the steps' remarks, and the sign of a wait in the middle of the network.
    pub(super) fn remarks(&self, scene: &mut Scene, space: &mut Room) {
        for (row, seat) in self.seated_rows() {
            let Some(remark) = row.remark.filter(|it| self.is_spokesman(row, *it)) else {
                continue;
            };
            if matches!(remark, Remark::UpToDate | Remark::Behind) && self.hides_read_index() {
                continue;
            }
            // the watcher's flag says that
            if remark == Remark::Delivered && !self.rows.stores.is_empty() {
                continue;
            }

            let chip = self.painter.remark(self.rows, row, remark);
            let place = space.place_remark(seat, chip.rect);
            scene.elements.extend(place.map(|rect| Element { rect, ..chip }));
        }

        if let Some(sign) = self.painter.sign(&self.rows.narration) {
            let network =
                self.layout.seats.iter().map(|seat| self.layout.disc(seat)).reduce(Rect::union);
            let (middle, step) =
                (sign.rect.translate(network.unwrap_or_default().center()), sign.rect.height());
            let places =
                [0, -1, 1, -2, 2].map(|steps| middle.translate(Point { x: 0, y: steps * step }));
            let place = places.into_iter().find(|rect| space.is_free(*rect));
            scene.elements.extend(place.map(|rect| Element { rect, ..sign }));
        }
    }

    /// Returns false if several other members have the same remark, and one of them stands for all.
    fn is_spokesman(&self, row: &Row, remark: Remark) -> bool {
        let alike = self.rows.rows.iter().filter(|it| it.remark == Some(remark));
        let told = self.rows.narration.step.as_ref().map(|step| step.member);
        let rank = |it: &&Row| {
            let id = it.member.id;
            let has_store =
                remark.is_about_store() && self.rows.stores.iter().any(|it| it.member == id);
            (!has_store, Some(id) != told)
        };
        let is_first =
            alike.clone().min_by_key(rank).is_some_and(|it| it.member.id == row.member.id);
        // each member's wedge shows its own vote lease, and a failed try is too short for more words
        if matches!(remark, Remark::TrustsLeader | Remark::HasWaited) && self.has_cards {
            return is_first;
        }
        is_first
            || remark.is_trouble() && self.layout.seats.len() <= FEW_MEMBERS
            || alike.count() <= MAX_EQUAL_REMARKS
    }

    fn notes_at(&self, scene: &mut Scene, space: &mut Room, row: &Row, seat: &Seat) {
        let second = self.rows.second_request.as_ref();
        let second_tally =
            second.and_then(|it| it.tally.as_ref()).filter(|it| it.member == seat.member);
        for (request, tally, is_second) in
            [(self.rows.request.as_ref(), row.tally.as_ref(), false), (second, second_tally, true)]
        {
            // while it's on its way, the request is a message
            let mut here = request
                .filter(|it| it.member == seat.member && !matches!(it.progress, Progress::Sent(_)));
            // your card has your command, so a note that only repeats it goes

            let is_on_card =
                |it: &Request| it.client == TERMINAL && self.options.omits_your_command;
            here.take_if(|it| is_on_card(it) && !it.is_notable());
            // beside the tally of your request, an earlier one would compete with it
            let is_crowded = is_second && row.tally.is_some() && !self.options.section.names_roles;
            here.take_if(|it| is_crowded && it.client != TERMINAL && it.is_waiting());
            let is_counted = |it: &Request| {
                (it.is_waiting() || it.given_answer().is_some_and(Answer::is_ok)) && !is_on_card(it)
            };
            let counted =
                here.take_if(|it| is_counted(it) && tally.is_some() && it.tally.as_ref() == tally);
            // what your card says too can do with the room that a tally leaves
            let later = here.take_if(|it| is_on_card(it));
            if let Some(request) = here {
                self.request(scene, space, seat, request, false);
            }

            if let Some(tally) = tally.filter(|it| !self.omits_votes(row, it)) {
                let title = self.tally_title(row, tally, request);
                let boxed = TallyBox {
                    request: counted,
                    is_second,
                    title: Some(&title),
                    ..TallyBox::new(tally, row.member.term)
                };
                self.tally(scene, space, seat, boxed);
            }
            if let Some(request) = later {
                // your card has the answer too, so it's not worth lying on a link
                self.request(scene, space, seat, request, request.has_ended());
            }
        }

        // at the leader, the tally names the read index
        let flag = self.rows.request.as_ref().filter(|it| it.is_waiting()).and_then(|it| it.flag);
        let has_flag = row.tally.is_none() && !self.hides_read_index();
        if let Some(flag) = flag.filter(|it| it.member == seat.member && has_flag) {
            let chip = self.painter.flag(flag, self.hints.stage);
            let rect = space.place(seat, chip.rect, Prefer::Above);
            scene.elements.extend(rect.map(|rect| Element { rect, ..chip }));
        }
    }

    /// Returns true for a winner's votes on one side of a low stage. Only their dots would fit there, without its role and term.
    pub(super) fn omits_votes(&self, row: &Row, tally: &Tally) -> bool {
        let has_won = tally.topic == Topic::Votes && row.member.role == Role::Leader;
        has_won && self.measures.is_low && self.has_cards && self.layout.sheets.len() > 1
    }

    fn hides_read_index(&self) -> bool {
        self.rows.omitted.indexes && !self.measures.is_triangle
    }

    /// Returns true if one tally is all that a dock has to hold.
    fn has_one_note(&self) -> bool {
        let tallies = self.rows.rows.iter().flat_map(|row| &row.tally);
        let is_counted = |it: &Request| {
            it.is_waiting()
                && tallies
                    .clone()
                    .any(|tally| tally.member == it.member && it.tally.as_ref() == Some(tally))
        };
        tallies.clone().count() == 1
            && self.rows.second_request.is_none()
            && self.rows.requests().all(is_counted)
    }

    fn tally_title(&self, row: &Row, tally: &Tally, request: Option<&Request>) -> Text {
        let words = self.painter.words;
        let title = match tally.topic {
            // it's a candidate already, but these aren't its votes yet
            Topic::PreVotes if tally.is_full() => Some(Text::words(words.rows.topic(tally.topic))),
            Topic::Votes | Topic::PreVotes => {
                let name = if self.layout.dock.is_some() {
                    Text::literal(tally.member).bold()
                } else {
                    Text::default()
                };
                let title = name + self.role(&row.member);
                if self.rows.omitted.terms {
                    return title;
                }
                return title + Text::literal("·") + self.term(&row.member).tone(Tone::Ink);
            }
            Topic::StillLeader if self.hides_read_index() => None,
            Topic::StillLeader => request
                .and_then(|it| it.flag)
                .map(|it| Text::words(words.rows.read_index(it.index))),
            // a value such as “Failed” would be read together with “on disk”
            Topic::OnDisk | Topic::Confirmed => request.map(|it| {
                let word = self
                    .painter
                    .label_word(&Label::of_request(&it.asked), self.theme.px(MAX_WORDS_WIDTH));
                let index = it.index.filter(|_| !word.is_pictorial() && !self.rows.omitted.indexes);
                index.map_or(word, |index| Text::words(words.rows.entry_name(index)))
            }),
        };
        title.unwrap_or_default().bold().tone(Tone::Hue)
    }

    fn tally(&self, scene: &mut Scene, space: &mut Room, seat: &Seat, boxed: TallyBox) {
        // without cards, the election is the subject. With them, a pre-vote may be tried again and again
        let is_subject = !self.has_cards && self.measures.is_wide;
        let is_minor = boxed.tally.topic == Topic::PreVotes && self.layout.sheets.len() > 1;
        if is_minor && space.dock.is_some() {
            return;
        }
        let painter = Painter {
            theme: if is_subject {
                self.theme.enlarged()
            } else if self.measures.is_wide {
                self.theme.heading()
            } else {
                self.theme
            },
            ..self.painter
        };
        let boxed = if is_minor { TallyBox { title: None, ..boxed } } else { boxed };

        let frames = TALLY_SIZES.map(|(width, height)| {
            Rect::from_size(painter.theme.px(width), painter.theme.px(height))
        });
        // a title, the voters and an outcome are too much for one line
        let is_long = boxed.request.is_some() || boxed.tally.topic != Topic::OnDisk && !is_minor;
        let skipped = usize::from(is_long || space.dock.is_some());
        let frames = frames.into_iter().skip(skipped);
        let frames = frames.filter(|frame| !is_minor || !painter.holds_two_lines(*frame));
        let mut sizes =
            frames.map(|frame| painter.tally(&mut Scene::default(), boxed, frame, Anchor::Start));

        // a tally gets smaller before it lies on a link, as long as it keeps its words
        let worded = if is_minor {
            TALLY_SIZES.len()
        } else if is_long {
            WORDED_TALLY_SIZES
        } else {
            WORDED_WRITE_SIZES
        };
        let clear =
            sizes.clone().take(worded - skipped).find(|size| space.has_clear_place(seat, *size));
        let place = clear
            .into_iter()
            .chain(sizes.clone())
            .find_map(|size| space.place_note(seat, size, self.has_one_note()));
        let place = place.or_else(|| space.place_inside(seat, sizes.next_back()?));
        if let Some(place) = place {
            // without a ground, a link would strike its words out
            let style = if space.is_on_link(place) { Style::Soft } else { Style::Clear };
            let boxed = TallyBox { is_stretched: true, style, ..boxed };
            painter.tally(scene, boxed, place, Anchor::Start);
        }
    }

    /// Takes room above your figure for an answer that has reached you.
    fn bubble(&self, space: &mut Room, request: &Request, size: Rect) -> Option<Rect> {
        let is_yours = request.client == TERMINAL && request.has_ended() && space.dock.is_none();
        let figure = self.layout.you.filter(|_| is_yours)?;
        let rect = figure.expand(self.theme.gap).above(size.height());
        let rect = rect.align(size.width(), size.height(), Anchor::Start).clamp(self.hints.stage);
        space.is_free(rect).then(|| {
            space.reserve(rect);
            rect
        })
    }

    fn request(
        &self,
        scene: &mut Scene,
        space: &mut Room,
        seat: &Seat,
        request: &Request,
        avoids_links: bool,
    ) {
        let Some(mut request) = self.rows.as_told(request) else { return };
        if self.hides_read_index()
            && let Progress::Waiting(Wait::ReadIndex(_) | Wait::Apply(_)) = request.progress
        {
            request.progress = Progress::Waiting(Wait::Other);
        }
        let request = &request;

        // the dock is two lines high, and has to hold a tally too
        for (width, height) in REQUEST_SIZES.into_iter().skip(usize::from(space.dock.is_some())) {
            let frame = Rect::from_size(self.theme.px(width), self.theme.px(height));
            let mut note = self.painter.request(request, None, frame);
            let size = note.rect.shrink_x(-self.theme.gap);
            if avoids_links && space.dock.is_none() && !space.has_clear_place(seat, size) {
                continue;
            }
            let bubble = self.bubble(space, request, size);
            if let Some(rect) = bubble.or_else(|| space.place_note(seat, size, false)) {
                // captions count from the middle, but should stay on the left
                for caption in &mut note.captions {
                    caption.x += self.theme.gap - (rect.width() - note.rect.width()) / 2;
                }
                let origin =
                    Origin::Within(Rect::square(self.socket(seat), self.theme.chip_height));
                return scene.add(Element { rect, origin, style: Style::Soft, ..note });
            }
        }
    }
}
