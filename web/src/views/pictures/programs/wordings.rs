//! What a card and a message say about a request, an answer or an event. Each comes in several
//! wordings, the longest first.

use super::Canvas;
use account::answer::{Answer, ReadResult};
use engine::base::{Bytes, Time};
use figures::{
    read::entry::{content::short, label},
    scene::{Text, Tone},
};
use model::{
    present::pictures::programs::{
        ProgramView, Stream,
        traffic::{Condition, Operation, Traffic, TrafficKind},
    },
    text::Words,
};

/// A text that doesn't fit is cut to these numbers of characters.
const CUTS: [usize; 9] = [56, 44, 36, 28, 22, 17, 13, 9, 5];

/// Returns a text, and then ever shorter starts of it.
pub(super) fn cut(text: &str) -> impl Iterator<Item = String> + use<> {
    let cuts = CUTS.into_iter().filter(|most| *most < text.chars().count());
    let starts = Vec::from_iter(cuts.map(|most| short(text, most)));
    [text.to_string()].into_iter().chain(starts)
}

/// Returns a time in seconds, with one decimal.
pub(super) fn seconds(time: Time) -> String {
    format!("{}.{}", time.us() / 1_000_000, time.us() / 100_000 % 10)
}

/// Returns what a program believes, or else the last thing that it did or heard.
pub(super) fn statement(
    words: Words,
    program: &ProgramView,
    name_of: impl Fn(&Bytes) -> String,
) -> String {
    let text = &words.programs;
    if let Some(belief) = &program.belief {
        return text.quoted(&words.engine(&belief.sentence));
    } else if let Some((sent, all)) = program.load {
        return text.sent(sent, all);
    } else if program.is_cancelled {
        return text.stopped.into();
    }
    let Some(Traffic { kind, key, .. }) = &program.traffic else {
        return match program.stream {
            Some(Stream::Watch(..)) => text.watching,
            Some(Stream::KeepAlive) => text.renewing,
            None => text.idle,
        }
        .into();
    };

    let key = &key.as_ref().map(name_of).unwrap_or_default();
    match kind {
        TrafficKind::Event(Some(value)) => text.heard(key, &label::value(value)),
        TrafficKind::Event(None) => text.heard_delete(key),
        TrafficKind::Compacted => text.watch_ended.into(),
        TrafficKind::Request { operation, condition, answer, .. } => match (answer, operation) {
            (None, _) => text.waiting.into(),
            (Some(Answer::Ok(_)), Operation::Put(_)) if *condition == Condition::Missing => {
                text.created(key)
            }
            (Some(Answer::Ok(_)), Operation::Put(value)) => text.wrote(key, &label::value(value)),
            (Some(Answer::Ok(_)), Operation::Named(_)) => text.answered.into(),
            (Some(Answer::Failure { .. }), _) => text.refused.into(),
            (Some(Answer::Found { result: ReadResult::Value(value), .. }), _) => {
                text.read(&label::value(value))
            }
            (Some(Answer::Found { result: ReadResult::Keys(count), .. }), _) => text.found(*count),
            (Some(answer), _) if answer.is_timeout() => text.timed_out.into(),
            (Some(Answer::Failed { .. }), _) => text.failed.into(),
        },
    }
}

impl Canvas<'_> {
    pub(super) fn short_key(&self, key: &Bytes) -> String {
        self.painter.names.key(key).first().cloned().unwrap_or_else(|| label::key(key))
    }

    /// Returns the wordings of a card's small line: its line of Go, its plan, or its command.
    pub(super) fn small_line(&self, program: &ProgramView) -> Vec<Text> {
        let text = &self.words.programs;
        if let Some(read) = program.belief.as_ref().and_then(|it| it.work.as_ref()?.read) {
            return vec![Text::note(text.plan(read, read + 1))];
        }

        let has_heard =
            program.traffic.as_ref().is_some_and(|it| matches!(it.kind, TrafficKind::Event(_)));
        if has_heard && program.stream.is_none() && program.belief.is_none() {
            return [text.watch_over, text.no_watch].map(Text::note).into();
        }

        // a transaction's own line is too long, and hides its point
        let traffic = program.traffic.as_ref().filter(|_| program.belief.is_none());
        if let Some(Traffic {
            kind: TrafficKind::Request { condition, .. }, key: Some(key), ..
        }) = traffic.filter(|it| it.is_put())
        {
            let key = self.short_key(key);
            if let Condition::ModRevision(revision) = *condition {
                return [text.if_unchanged(&key, revision), text.still(revision)]
                    .map(Text::note)
                    .into();
            } else if *condition == Condition::Missing {
                return [text.if_missing(&key), text.is_missing.into()].map(Text::note).into();
            }
        }

        let without_flags =
            program.command.split(" <<<").flat_map(|it| it.split(" --")).next().unwrap_or_default();
        let without_folders = without_flags.split(' ').map(|word| {
            let folders = word.trim_end_matches('/').rfind('/').filter(|_| word.starts_with('/'));
            folders.map_or(word.into(), |end| format!("…{}", &word[end..]))
        });
        let shortest = Vec::from_iter(without_folders).join(" ");
        let lines =
            [program.command.clone(), without_flags.into()].into_iter().chain(cut(&shortest));
        lines.map(|line| Text::mono(line).tone(Tone::Muted)).collect()
    }

    /// Returns the wordings of a message.
    pub(super) fn message(&self, traffic: &Traffic, is_of_program: bool) -> Vec<Text> {
        let text = &self.words.programs;
        let key = traffic.key.as_ref().map(|key| self.short_key(key)).unwrap_or_default();
        let pair = |value: &Bytes| {
            let value = label::value(value);
            let whole = (!value.is_empty()).then(|| format!("{key} = {value}"));
            whole.into_iter().chain(cut(&value).filter(|it| !it.is_empty())).map(Text::literal)
        };

        let (operation, condition, answer) = match &traffic.kind {
            TrafficKind::Event(Some(value)) => {
                return pair(value).chain([Text::words(self.words.ring.event)]).collect();
            }
            TrafficKind::Event(None) => {
                return [text.is_deleted(&key), text.deleted.into()].map(Text::words).into();
            }
            TrafficKind::Compacted => {
                return [text.compacted_up_to(traffic.revision), text.compacted.into()]
                    .map(Text::words)
                    .into();
            }
            TrafficKind::Request { operation, condition, answer, .. } => {
                (operation, condition, answer)
            }
        };
        let question = match (condition, operation) {
            (Condition::ModRevision(revision), _) => vec![Text::words(text.still(*revision))],
            (Condition::Missing, _) if !is_of_program => vec![Text::words(text.is_missing)],
            (Condition::Missing, _) => vec![Text::literal("put")],
            (_, Operation::Put(value)) => pair(value).chain([Text::literal("put")]).collect(),
            (_, Operation::Named(name)) => {
                [format!("{name} {key}").trim(), name].map(Text::literal).into()
            }
        };

        let is_asked = matches!(condition, Condition::ModRevision(_))
            || *condition == Condition::Missing && !is_of_program;
        let reply = match answer {
            None => return question,
            Some(Answer::Found { result: ReadResult::Value(value), .. }) if !is_of_program => {
                let values = Vec::from_iter(cut(&label::value(value)).map(Text::literal));
                let Operation::Named(name) = operation else { return values };
                let whole = Text::literal(format!("{name} ·")) + values[0].clone();
                return [whole].into_iter().chain(values).collect();
            }
            Some(Answer::Ok(_)) if is_asked => Text::words(text.yes),
            Some(Answer::Failure { .. }) if is_asked => Text::words(text.no),
            Some(Answer::Failure { .. }) => Text::literal("·") + Text::words(text.not_written),
            Some(Answer::Found { .. }) => return question,
            Some(Answer::Ok(_)) => Text::literal("· OK"),
            Some(failed @ Answer::Failed { .. }) => {
                Text::literal("·") + Text::words(self.words.rows.answer(failed))
            }
        };
        let bare = answer.iter().map(|it| Text::literal(self.words.rows.answer(it)));
        question.into_iter().map(|it| it + reply.clone()).chain(bare).collect()
    }
}
