//! A request at its member: what it asks, and what it waits for or was answered.

use super::{Painter, whole_or_cut, wording::verb};
use crate::{
    read::{entry::label::Label, script::Script},
    scene::{Anchor, Beat, Control, Element, ElementKind, Hue, Rect, Shape, Style, Text, Tone},
};
use account::{
    answer::Answer,
    request::{Flag, Progress, Request, Wait},
};
use engine::lab::{
    insight::{fate::Fate, story::Kind},
    script::TERMINAL,
};

impl Painter<'_> {
    /// Returns a request at the start of a frame, in two lines if that's high enough.
    pub fn request(&self, request: &Request, script: Option<&Script>, frame: Rect) -> Element {
        let theme = &self.theme;
        let width = frame.width() - 2 * theme.padding;
        let statuses = self.statuses(request, script);
        let lines = if self.holds_two_lines(frame) {
            vec![self.request_title(request, width), theme.fit(statuses, width)]
        } else {
            // the answer matters more than the question, which keeps its verb
            let verb = theme.width(&Text::literal(verb(&Label::of_request(&request.asked))).bold());
            let status = theme.fit(statuses, width - verb - theme.gap);
            vec![self.request_title(request, width - theme.width(&status) - theme.gap) + status]
        };

        let widest = lines.iter().map(|line| theme.width(line)).max().unwrap_or(0);
        let rect = frame.align(widest + 2 * theme.padding, frame.height(), Anchor::Start);
        let id = ElementKind::Request(request.began).shared();
        let mut card = Element::new(id, rect, Shape::Box(theme.padding), Style::Outlined);
        let pitch = (rect.height() / lines.len() as i32).min(theme.line_height + theme.gap);
        let mut block = rect.shrink_x(theme.padding).with_height(pitch * lines.len() as i32);
        for line in &lines {
            card = theme.write(card, line, block.take_top(pitch), Anchor::Start);
        }
        self.with_state(card, request)
    }

    /// Gives the element of a request its colour, its beat and its button.
    pub fn with_state(&self, element: Element, request: &Request) -> Element {
        let answer = request.given_answer();
        let hue = if matches!(answer, Some(Answer::Failed { .. })) { Hue::Alarm } else { Hue::You };
        // an answer that you didn't see being asked still comes after its causes
        let beat = if answer.is_some() { Beat::Answer } else { Beat::Request };
        let aliases = answer.map_or_else(
            || Label::of_request(&request.asked).aliases(),
            |it| vec![self.words.rows.answer(it)],
        );
        let name = self.words.stage.see_inside(request.member);
        element.hue(hue).beat(beat).aliases(aliases).control(Control::Button(name))
    }

    /// Returns `put pet cat`, or as much of it as fits.
    pub(super) fn request_title(&self, request: &Request, width: i32) -> Text {
        let label = &Label::of_request(&request.asked);
        let verb = verb(label);
        let mut titles = Vec::new();
        if let Some(key) = &label.key {
            let keys = self.names.key(key);
            let value = label.value.as_ref().and_then(|value| self.names.value(key, value).first());
            titles.extend(
                keys.first().zip(value).map(|(key, value)| format!("{verb} {key} {value}")),
            );
            let has_whole_words = |key: &&String| !key.trim_end_matches(" …").contains('…');
            let keys = keys.iter().filter(has_whole_words);
            titles.extend(keys.map(|key| format!("{verb} {key}{}", label.range_mark())));
        } else {
            titles.push(label.line());
        }
        if request.client != TERMINAL
            && let Some(best) = titles.first()
        {
            titles.insert(0, format!("{}: {best}", self.name_or_id(request.client)));
        }
        let titles = titles.into_iter().map(Text::literal).chain(whole_or_cut(verb));
        self.theme.fit(titles.map(Text::bold), width).tone(Tone::Hue)
    }

    /// Returns the wordings of a request's state.
    fn statuses(&self, request: &Request, script: Option<&Script>) -> Vec<Text> {
        let text = &self.words.rows;
        match &request.progress {
            Progress::Sent(_) => vec![Text::note(text.on_its_way)],
            Progress::Waiting(wait) => {
                let reason = self.reason_to_wait(request, wait, script);
                reason
                    .into_iter()
                    .chain([self.words.inside.waiting.into()])
                    .map(Text::words)
                    .collect()
            }
            Progress::Returning(_, answer) | Progress::Ended(answer) => {
                let results: Vec<Text> = match request.key.as_ref().zip(request.found_value()) {
                    Some((key, value)) => self.value_wordings(key, value).collect(),
                    None if matches!(answer, Answer::Ok(_) | Answer::Failure { .. }) => {
                        vec![Text::literal(text.answer(answer))]
                    }
                    None => vec![Text::words(text.answer(answer))],
                };
                let long = |result: Text| match (self.caveat(request, answer), answer) {
                    // without its revision, a value from the past would look stale
                    (_, Answer::Found { .. }) if let Some(revision) = request.reads_at => {
                        result + Text::note(text.at_revision(revision))
                    }
                    (Some(caveat), _) => result + Text::note(caveat),
                    (None, _) if let Some(reason) = answer.reason() => {
                        result + Text::literal(&reason)
                    }
                    (None, Answer::Failed { .. }) => result,
                    (None, _) => Text::words(text.answered) + result,
                };
                results.into_iter().map(Text::bold).flat_map(|it| [long(it.clone()), it]).collect()
            }
        }
    }

    /// Says what a request waits for, if no tally shows that.
    pub fn reason_to_wait(
        &self,
        request: &Request,
        wait: &Wait,
        script: Option<&Script>,
    ) -> Option<String> {
        let text = &self.words.rows;
        let step = script.map(|script| script.step.kind);
        Some(match wait {
            Wait::Connection => text.connecting.into(),
            _ if request.is_serializable => text.serializable.into(),
            Wait::InVain => text.will_not_commit.into(),
            Wait::Leader => text.waits_for_leader.into(),
            Wait::Apply(index) => text.waits_to_apply(*index),
            Wait::Step(_) if matches!(step, Some(Kind::IndexKnown | Kind::CaughtUp)) => {
                text.is_applied(script?.focus.index?)
            }
            _ if matches!(step, Some(Kind::ReadIndex | Kind::Heartbeats | Kind::Confirmed)) => {
                text.waits_for_index.into()
            }
            _ if step == Some(Kind::Arrives) => {
                let last_digits = request.id? as u16;
                text.waits_as(&format!("{last_digits:04x}"))
            }
            Wait::ReadIndex(leader) => text.asked_for_index(*leader),
            Wait::Step(_) | Wait::Other => text.at_revision(request.reads_at?),
        })
    }

    /// Says what an answer doesn't tell its client.
    fn caveat(&self, request: &Request, answer: &Answer) -> Option<&'static str> {
        let text = &self.words.rows;
        Some(match answer {
            Answer::Found { is_old: true, .. } if request.is_serializable => text.old_serializable,
            Answer::Found { .. } if request.is_serializable => text.serializable,
            Answer::Found { is_old: true, .. } => text.old_answer,
            Answer::Failed { fate: Some(Fate::UnderWay | Fate::Open { .. }), .. } => {
                text.may_commit
            }
            Answer::Failed { fate: Some(Fate::Committed { .. }), .. } => text.did_commit,
            Answer::Failed { fate: Some(Fate::Doomed { .. } | Fate::Lost { .. }), .. } => {
                text.will_not_commit
            }
            Answer::Ok(_)
            | Answer::Failure { .. }
            | Answer::Found { .. }
            | Answer::Failed { .. } => {
                return None;
            }
        })
    }

    /// Returns the flag of a read index, at the end of a frame. It's hollow until a majority has
    /// confirmed the leader.
    pub fn flag(&self, flag: Flag, frame: Rect) -> Element {
        let (text, style) = if flag.is_confirmed {
            (self.words.rows.read_index(flag.index), Style::Solid)
        } else {
            (self.words.rows.read_index_open(flag.index), Style::Outlined)
        };
        let text = Text::words(text).bold().tone(Tone::Hue);
        let chip = self.theme.chip(ElementKind::Flag.shared(), text, style, frame, Anchor::End);
        chip.hue(Hue::You).beat(Beat::Append).changes(Beat::Commit)
    }
}
