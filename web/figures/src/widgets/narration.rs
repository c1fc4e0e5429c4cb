//! The words that steps put into a picture: on a message, at a member, and on time that hurries.

use super::Painter;
use crate::{
    read::{
        Row, Rows,
        entry::label::{Label, Purpose},
        intent::{Intent, Phrase},
        narration::{Narration, Remark},
    },
    scene::{Element, ElementKind, Em, Glyph, Hue, Id, Rect, Shape, Style, Text, Tone},
};
use account::steps::StepKind;
use engine::base::Time;
use std::cmp::Ordering;

const EVENT_WIDTH: Em = Em(4.0);

impl Painter<'_> {
    /// Returns the wordings of a message, the longest first.
    pub fn intent_wordings(&self, intent: &Intent) -> Vec<Text> {
        let words = self.words;
        let word = |label: &Label| self.label_word(label, self.theme.px(EVENT_WIDTH));
        let crown = || Text::glyph(Glyph::Crown, self.theme.glyph, words.rows.begins);
        match intent {
            Intent::Request(label) => self.label_wordings(label),
            Intent::Watch { label, start } => {
                let from = Text::words(words.ring.watch_from(*start));
                let named = self.label_wordings(label).into_iter().take(1);
                let wordings = named.chain([Text::literal("watch")]).map(|it| it + from.clone());
                wordings.chain([Text::literal("watch")]).collect()
            }
            Intent::Events(labels) => {
                let all =
                    (labels.len() > 1).then(|| self.events(labels, self.theme.px(EVENT_WIDTH)));
                let last = labels.last().into_iter().flat_map(|label| self.label_wordings(label));
                let wordings = all.into_iter().chain(last);
                let named = |it: Text| {
                    if it.is_pictorial() { it } else { Text::words(words.ring.event) + it }
                };
                wordings.map(named).collect()
            }
            Intent::Answer(answer) => vec![self.answer(answer)],
            Intent::Entries(count, labels) => {
                let sign = |label: &Label| {
                    if label.purpose == Purpose::NewLeader { crown() } else { word(label) }
                };
                let signs = labels.iter().map(sign);
                let has_signs = signs.clone().all(|it| it.is_pictorial() && !it.is_empty());
                let signs = signs.reduce(|earlier, next| earlier + next).filter(|_| has_signs);
                signs.into_iter().chain([Text::words(words.ring.entries(*count))]).collect()
            }
            Intent::NewTerm(term) => {
                let name = Text::words(words.inside.term(*term));
                vec![crown() + name.clone(), name]
            }
            Intent::ReadIndex(index) => {
                vec![Text::words(words.rows.read_index(*index)), Text::literal(index)]
            }
            // on a short link, a question that isn't seen would get an answer from nowhere
            Intent::Phrase(phrase @ (Phrase::PreVote | Phrase::Vote | Phrase::StillLeader)) => {
                vec![Text::words(words.ring.phrase(*phrase)), Text::literal("?")]
            }
            Intent::Phrase(phrase) => vec![Text::words(words.ring.phrase(*phrase))],
        }
    }

    /// Returns events in a row. A dot parts those that are words.
    pub(super) fn events(&self, events: &[Label], width: i32) -> Text {
        let signs = events.iter().map(|event| self.label_word(event, width));
        let join = |earlier, next: Text| {
            if next.is_pictorial() { earlier + next } else { earlier + Text::literal("·") + next }
        };
        signs.reduce(join).unwrap_or_default()
    }

    /// Returns a remark that has yet to be placed.
    pub fn remark(&self, rows: &Rows, row: &Row, remark: Remark) -> Element {
        let (words, left) =
            (&self.words.ring, row.member.vote_lease.map(|(left, _)| seconds(left)));
        let mut text = Text::words(match (remark, left) {
            (Remark::NoHeartbeat, Some(left)) => words.silent_for(&left),
            (Remark::TrustsLeader, Some(left)) => words.ignores_for(&left),
            _ => words.remark(remark).into(),
        });
        if let (Remark::Replaced, Some(label)) =
            (remark, row.dropped.as_ref().and_then(|it| it.labels.first()))
        {
            text = self.theme.fit(self.label_wordings(label), self.theme.width(&text)) + text;
        }
        let index = rows.request.as_ref().and_then(|it| it.flag).map(|flag| flag.index);
        if let (Remark::UpToDate | Remark::Behind, Some(index), Ok(log)) = (remark, index, &row.log)
        {
            let applied = log.applied.unwrap_or(0);
            let sign = match applied.cmp(&index) {
                Ordering::Less => '<',
                Ordering::Equal => '=',
                Ordering::Greater => '>',
            };
            text = Text::words(self.words.ring.compared(applied, sign, index)) + text;
        }

        let (hue, tone) =
            if remark.is_trouble() { (Hue::Alarm, Tone::Hue) } else { (Hue::Grey, Tone::Ink) };
        self.pill(
            ElementKind::Remark(remark as usize).of(row.member.id),
            text.tone(tone),
            Style::Tinted,
        )
        .shape(Shape::Box(self.theme.radius))
        .hue(hue)
    }

    /// Returns the sign for what concerns the whole stage, which has yet to be placed.
    pub fn sign(&self, narration: &Narration) -> Option<Element> {
        let text = match narration.wait {
            Some(span) => self.hurry(span),
            None if narration.step.as_ref()?.kind == StepKind::Reconnected => {
                Text::words(self.words.ring.reconnected)
            }
            None => return None,
        };
        let painter = Painter { theme: self.theme.heading(), ..*self };
        Some(painter.pill(ElementKind::Sign.shared(), text, Style::Outlined).hue(Hue::Grey))
    }

    pub fn hurry(&self, span: Time) -> Text {
        Text::literal("▸▸") + Text::words(self.words.rows.passing(&seconds(span)))
    }

    /// Returns bold words in a round outline, around the origin.
    pub fn pill(&self, id: Id, text: Text, style: Style) -> Element {
        let (theme, text) = (&self.theme, text.bold());
        let width = (theme.width(&text) / 2 + theme.padding) * 2;
        theme
            .tile(id, &[text], style, Rect::around(0, 0, width, theme.chip_height))
            .shape(Shape::Round)
    }
}

/// Rounds up, so that what's left is never nothing.
fn seconds(span: Time) -> String {
    let tenths = span.us().div_ceil(100_000);
    format!("{}.{}", tenths / 10, tenths % 10)
}
