//! What each member has answered and why: beside its log, and as a table.

use super::{Drawing, RowFrames};
use crate::{
    read::{
        Row, Rows,
        terms::{Exchange, Repair},
    },
    scene::{
        Anchor, Beat, CubicBezier, Element, Em, Hue, Layer, Point, Rect, Scene, Shape, Style, Text,
        Tone,
    },
    text::Words,
    widgets::{TallyBox, detail_id, member::label},
};
use account::steps::rounds::{Decision, ProbeResult};

/// Yes and no are equally wide, so their reasons line up.
const VERDICT_WIDTH: Em = Em(3.3);

/// The words at one member.
struct Answer {
    /// A word in a pill.
    verdict: Option<&'static str>,
    /// Its wordings, the longest first.
    reason: Vec<String>,
    /// What has followed from it.
    effect: String,
    tone: Tone,
}

impl Answer {
    fn new(words: Words, rows: &Rows, exchange: &Exchange, row: &Row) -> Answer {
        let (text, view) = (&words.rows, &row.member);
        let plain = |reason: String, tone| Answer {
            verdict: None,
            reason: vec![reason],
            effect: String::new(),
            tone,
        };

        if let Some(vote) = exchange.vote(view.id) {
            let decision = vote.reason.decision();
            let tone = if decision == Decision::Yes { Tone::Ink } else { Tone::Alarm };
            let mut answer = Answer {
                verdict: Some(text.decision(decision)),
                ..plain(text.reason(vote.reason).into(), tone)
            };
            if let Some((own, theirs)) =
                vote.last.zip(exchange.round.as_ref().and_then(|it| it.last))
                && own.term != theirs.term
            {
                let sign = if own.term < theirs.term { '<' } else { '>' };
                answer.reason.insert(
                    0,
                    text.with_terms(text.reason(vote.reason), own.term, sign, theirs.term),
                );
            }
            return answer;
        }
        if let Some(repair) = exchange.repairs.get(&view.id) {
            return Answer::of_repair(words, repair);
        }
        if let Some(tally) = exchange.tally.as_ref().filter(|it| it.member == view.id) {
            return if exchange.is_lost {
                Answer {
                    verdict: Some(text.lost),
                    ..plain(text.out_of_reach(tally.needed), Tone::Alarm)
                }
            } else {
                plain(text.outcome(tally), Tone::Ink)
            };
        }

        let state = label(words, view).unwrap_or_default();
        let sheet = rows.network.sheets.iter().find(|it| it.members.contains(&view.id));
        let is_stranded = sheet.and_then(|it| it.verdict).is_some_and(|it| !it.is_majority);
        let note = match exchange.subject {
            _ if view.is_down() || view.paused || view.learner => state.into(),
            Some(subject) if exchange.cut_off.contains(&view.id) => text.cut_from(subject),
            _ if exchange.round.is_some() => text.no_answer.into(),
            _ if is_stranded => text.in_minority.into(),
            _ => state.into(),
        };
        plain(note, Tone::Muted)
    }

    fn of_repair(words: Words, repair: &Repair) -> Answer {
        let text = &words.rows;
        let found = Vec::from_iter(repair.probes.iter().map(|probe| match probe.result {
            ProbeResult::Missing => text.probe_missing(probe.index),
            ProbeResult::Differs => text.probe_differs(probe.index),
            ProbeResult::Matches { .. } => text.probe_matches(probe.index),
            ProbeResult::Snapshot => text.got_snapshot(probe.index),
        }));
        let newest = repair.probes.last();
        let effect = match newest.map(|it| (it.index, it.result)) {
            _ if let Some(index) = repair.coming => text.goes_back(index),
            Some((_, ProbeResult::Matches { conflict: Some(index), .. })) => {
                text.replaced_from(index)
            }
            Some((index, ProbeResult::Matches { last, .. })) if last > index => {
                text.copied_from(index + 1)
            }
            _ => String::new(),
        };
        Answer {
            verdict: None,
            reason: (0..found.len()).map(|skipped| found[skipped..].join(" → ")).collect(),
            effect,
            tone: if newest.is_some_and(|it| it.result.is_rejection()) {
                Tone::Alarm
            } else {
                Tone::Ink
            },
        }
    }
}

/// Returns what the members are answering, if anything.
pub fn title(words: Words, exchange: &Exchange) -> Option<String> {
    let (text, subject) = (&words.rows, exchange.subject?);
    match &exchange.round {
        Some(round) if round.is_pre_vote => Some(text.pre_vote_for(subject)),
        Some(_) => Some(text.vote_for(subject)),
        None => (!exchange.repairs.is_empty()).then(|| text.probes_of(subject)),
    }
}

/// Returns a line for each member: its name, its terms, its last index and its answer.
pub fn table(words: Words, rows: &Rows, exchange: &Exchange) -> Vec<Vec<String>> {
    let lines = rows.rows.iter().map(|row| {
        let Answer { verdict, reason, effect, .. } = Answer::new(words, rows, exchange, row);
        let mut answer =
            Vec::from_iter(verdict.into_iter().chain(reason.first().map(String::as_str)));
        answer.extend((!effect.is_empty()).then_some(effect.as_str()));

        let cells = row.log.iter().flat_map(|log| &log.cells);
        let terms =
            cells.map(|it| it.entry.as_ref().map_or("…".into(), |it| it.term.to_string()));
        let last = row.log.as_ref().map_or("–".into(), |log| log.last.to_string());
        vec![row.member.id.to_string(), Vec::from_iter(terms).join(" "), last, answer.join(" · ")]
    });
    lines.collect()
}

impl Drawing<'_> {
    pub(super) fn answer(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (theme, mut frame) = (&self.theme, frames.answer);
        let line_height = theme.axis_height().min(frame.height() - theme.stroke);
        if let Some(tally) = &self.exchange.tally
            && tally.member == frames.member
            && !self.exchange.is_lost
        {
            let boxed = TallyBox { style: Style::Clear, ..TallyBox::new(tally, row.member.term) };
            self.painter.tally(scene, boxed, frame.with_height(line_height), Anchor::Start);
            return;
        }

        let Answer { verdict, reason, effect, tone } =
            Answer::new(self.painter.words, self.rows, self.exchange, row);
        let id = |name| detail_id(Layer::Elements, name, 0).of(frames.member);
        if let Some(verdict) = verdict {
            let text = Text::words(verdict).bold().tone(tone);
            let width = (theme.width(&text) + theme.margin).max(theme.px(VERDICT_WIDTH));
            let rect = frame.take_left(width).with_height(line_height.min(theme.button_height));
            let style = if self.exchange.subject == Some(frames.member) {
                Style::Solid
            } else {
                Style::Outlined
            };
            let hue = if tone == Tone::Alarm { Hue::Alarm } else { Hue::Ink };
            scene.add(
                theme
                    .tile(id("verdict"), &[text], style, rect)
                    .shape(Shape::Round)
                    .hue(hue)
                    .beat(Beat::Vote),
            );
            frame.take_left(theme.padding);
            self.dotted_line(scene, row, frames);
        }

        // the second line keeps its room, so the first one stays in place
        if self.exchange.repairs.contains_key(&frames.member) && self.painter.holds_two_lines(frame)
        {
            frame = frame.with_height(2 * theme.line_height + theme.gap);
            let text = theme.fit([Text::note(effect)], frame.width());
            scene.add(theme.label(
                id("effect"),
                &text,
                frame.take_bottom(theme.line_height),
                Anchor::Start,
            ));
        }
        let text =
            theme.fit(reason.into_iter().map(|it| Text::words(it).tone(tone)), frame.width());
        scene.add(theme.label(id("reason"), &text, frame, Anchor::Start).beat(Beat::Vote));
    }

    /// Leads the eye from the end of a log to its answer.
    fn dotted_line(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let last = row
            .log
            .as_ref()
            .ok()
            .and_then(|log| self.scale.around(log.last as i64, frames.entries));
        let Some(last) = last else { return };
        let gap = Rect { left: last.right, right: frames.answer.left, ..last };
        if gap.width() > self.theme.button_height {
            let [from, to] = [gap.left + self.theme.padding, gap.right - self.theme.padding]
                .map(|x| Point { x, y: gap.center_y() });
            let id = detail_id(Layer::Lines, "dots", 0).of(frames.member);
            scene.add(
                Element::curve(id, CubicBezier::straight(from, to), Style::Hollow).beat(Beat::Vote),
            );
        }
    }
}
