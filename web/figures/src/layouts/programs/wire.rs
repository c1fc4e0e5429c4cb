//! A client's wire, and what it carries: a request with its answer, an event, or else its stream.

use super::{ProgramsBuilder, id, program_name};
use crate::{
    read::{
        entry::label,
        programs::{
            ProgramView, Stream,
            traffic::{Condition, Operation, Traffic, TrafficKind},
        },
    },
    scene::{
        Anchor, CubicBezier, Element, Flight, Hue, Layer, Point, Rect, Scene, Style, Text, Tone,
    },
    text::Span,
    widgets::{
        Painter, arrow,
        member::{MARK_SIZE, Mark},
    },
};
use account::answer::Answer;
use engine::{
    base::{Bytes, NOWHERE, Time},
    lab::script::TERMINAL,
};

/// The keys of Kubernetes' objects begin with this. An API server has its own names for a failed comparison.
const REGISTRY: &[u8] = b"/registry/";
const CONFLICT: &str = "409 Conflict";
const EXISTS: &str = "AlreadyExists";

/// What a wire says.
struct Message {
    wordings: Vec<Text>,
    hue: Hue,
    is_upward: bool,
    is_open: bool,
}

pub(super) fn hue(program: &ProgramView, traffic: &Traffic) -> Hue {
    let has_failed = traffic.kind == TrafficKind::Compacted
        || matches!(traffic.answer(), Some(Answer::Failed { .. } | Answer::Failure { .. }));
    if has_failed || program.is_wrong() && traffic.is_put() {
        Hue::Alarm
    } else if program.id.client == TERMINAL && program.belief.is_none() {
        Hue::You
    } else {
        Hue::Ink
    }
}

/// A write points at etcd. What a read or a watch brings comes from there.
pub(super) fn is_upward(traffic: &Traffic) -> bool {
    !matches!(traffic.kind, TrafficKind::Request { .. })
        || matches!(traffic.answer(), Some(Answer::Found { .. }))
}

/// Draws the wire from a point to the bottom of its `way`, and its message beside it.
pub(super) fn draw(out: &mut ProgramsBuilder, program: &ProgramView, from: Point, way: Rect) {
    let (theme, name) = (out.theme, program_name(program.id));
    let (to, wire) =
        (Point { y: way.bottom - theme.stroke, ..from }, id(Layer::Ways, format!("{name} wire")));
    let beside = if out.is_narrow {
        way.shrink_x(theme.stroke)
    } else {
        Rect { left: from.x + theme.margin, ..way }
    };
    // an old answer mustn't hide that its client is frozen
    let message = message(out, program)
        .filter(|it| !program.is_paused || it.is_open || program.transit.is_some());
    let Some(Message { wordings, hue, is_upward, is_open }) = message else {
        let (style, hue) = if program.is_cut_off {
            (Style::Broken, Hue::Alarm)
        } else {
            (Style::Faint, Hue::Grey)
        };
        out.scene.add(Element::curve(wire, CubicBezier::straight(from, to), style).hue(hue));
        let mut beside = Rect { left: from.x + theme.padding, ..way };
        if program.is_cut_off {
            let mut own = Scene::default();
            Mark::CutOff.draw(&mut own, None, 0, Point { y: way.center_y(), ..from });
            out.scene.add_copy(&name, own);
            beside.left = from.x + MARK_SIZE / 2 + theme.gap;
        }
        out.label(format!("{name} state"), state(out, program), beside, Anchor::Start);
        return;
    };
    out.scene.add(arrow(wire, if is_upward { vec![to, from] } else { vec![from, to] }, hue));

    // where a member is in trouble, it matters which one was asked
    let member = program
        .news()
        .map(|it| it.member)
        .filter(|it| *it != NOWHERE && !out.view.etcd.health.is_well);
    let named = member
        .zip(wordings.first())
        .map(|(member, first)| first.clone() + Text::literal(format!("· {member}")));
    let text = theme.fit(
        named.into_iter().chain(wordings).map(Text::bold),
        beside.width() - 2 * theme.padding - theme.stroke,
    );
    if text.is_empty() {
        return;
    }
    let style = if is_open { Style::Dashed } else { Style::Outlined };
    let mut pill = out
        .painter
        .pill(id(Layer::Losses, format!("{name} message")), text.tone(Tone::Hue), style)
        .hue(hue);
    let (width, height) = pill.rect.size();
    pill.rect =
        beside.align(width, height, if out.is_narrow { Anchor::Middle } else { Anchor::Start });
    if let Some(transit) = &program.transit {
        let mut ends =
            [from.y + height / 2, to.y - height / 2].map(|y| Point { x: pill.rect.center_x(), y });
        if transit.is_to_client {
            ends.reverse();
        }
        let flight = Flight { way: ends.into(), sent: transit.sent, due: transit.due };
        pill = pill.flying(flight, out.source.timeline.now());
    }
    out.scene.add(pill);
}

fn message(out: &ProgramsBuilder, program: &ProgramView) -> Option<Message> {
    let (text, band) =
        (&out.words.programs, out.view.band.as_ref().filter(|_| !program.bypasses_band));
    if let Some(update) = band.and_then(|it| it.update).filter(|it| it.client == program.id.client)
    {
        let (word, hue) = match update.is_written {
            None => (Text::words(text.update), Hue::Ink),
            Some(true) => (Text::literal("OK"), Hue::Ink),
            Some(false) => (Text::literal(CONFLICT), Hue::Alarm),
        };
        return Some(Message {
            wordings: [word]
                .into_iter()
                .chain((hue == Hue::Alarm).then(|| Text::literal(409)))
                .collect(),
            hue,
            is_upward: update.is_written.is_some(),
            is_open: update.is_written.is_none(),
        });
    }

    let traffic = program.news_in(out.source)?;
    let is_object =
        band.is_some() && traffic.key.as_ref().is_some_and(|key| key.starts_with(REGISTRY));
    let wordings = match &traffic.kind {
        TrafficKind::Request {
            condition: condition @ (Condition::Missing | Condition::ModRevision(_)),
            answer,
            ..
        } if is_object => {
            let is_creation = *condition == Condition::Missing;
            let verb = Text::words(if is_creation { text.create } else { text.update });
            match answer {
                None => vec![verb],
                Some(Answer::Failure { .. }) => vec![
                    Text::literal(if is_creation { EXISTS } else { CONFLICT }),
                    Text::literal(409),
                ],
                Some(Answer::Ok(_)) => vec![verb + Text::literal("· OK"), Text::literal("OK")],
                Some(other) => {
                    let word = Text::words(out.words.rows.answer(other));
                    vec![verb + Text::literal("·") + word.clone(), word]
                }
            }
        }
        TrafficKind::Request { .. } | TrafficKind::Event(_) | TrafficKind::Compacted => {
            wordings(&out.painter, traffic, program.belief.is_some())
        }
    };
    Some(Message {
        wordings,
        hue: hue(program, traffic),
        // an API server has an answer of its own
        is_upward: is_upward(traffic) || is_object && traffic.answer().is_some(),
        is_open: traffic.open_request().is_some(),
    })
}

/// Returns the wordings of what hinders a client, or else of its stream.
fn state(out: &ProgramsBuilder, program: &ProgramView) -> Vec<Text> {
    let text = &out.words.programs;
    let word = match &program.stream {
        _ if program.is_cut_off => return vec![Text::words(text.cut_off).bold().tone(Tone::Alarm)],
        _ if program.is_paused => return vec![Text::note(out.words.stage.paused).bold()],
        _ if program.slower > Time(0) => {
            return vec![Text::note(text.slower(Span(program.slower)))];
        }
        None => return Vec::new(),
        Some(Stream::KeepAlive) => Text::note(text.renews),
        Some(Stream::Watch(..)) => Text::note(text.watch),
    };
    let member = program.member.filter(|_| !out.view.etcd.health.is_well);
    let named = member.map(|member| word.clone() + Text::note(format!("· {member}")));
    let detail = match &program.stream {
        Some(Stream::Watch(key, _))
            if program.belief.as_ref().is_some_and(|it| it.own_key.is_some()) =>
        {
            let owner =
                out.view.etcd.keys.iter().find(|it| it.key == *key).and_then(|it| it.client);
            owner.map(|client| Text::note(text.watches_key(client)))
        }
        Some(Stream::Watch(_, Some(start))) if program.held.is_none() => {
            Some(Text::note(out.words.store.watch_from(*start)))
        }
        Some(Stream::Watch(..) | Stream::KeepAlive) | None => None,
    };
    named.into_iter().chain(detail).chain([word]).collect()
}

/// Returns the wordings of a message.
pub(super) fn wordings(painter: &Painter, traffic: &Traffic, is_of_program: bool) -> Vec<Text> {
    let text = &painter.words.programs;
    let key = traffic
        .key
        .as_ref()
        .map(|key| painter.names.key(key).first().cloned().unwrap_or_else(|| label::key(key)))
        .unwrap_or_default();
    let value = |value: &Bytes| {
        Vec::from_iter(traffic.key.iter().flat_map(|key| painter.value_wordings(key, value)))
            .into_iter()
    };

    let (operation, condition, answer) = match &traffic.kind {
        TrafficKind::Event(Some(_)) => {
            return vec![Text::words(painter.words.ring.event)];
        }
        TrafficKind::Event(None) => {
            return [text.is_deleted(&key), text.deleted.into()].map(Text::words).into();
        }
        TrafficKind::Compacted => {
            return [text.compacted_up_to(traffic.revision), text.compacted.into()]
                .map(Text::words)
                .into();
        }
        TrafficKind::Request { operation, condition, answer, .. } => (operation, condition, answer),
    };
    let question = match (condition, operation) {
        (Condition::ModRevision(revision), _) => {
            vec![Text::words(text.write_if(*revision)), Text::words(text.still(*revision))]
        }
        (Condition::Missing, _) if !is_of_program => vec![Text::words(text.is_missing)],
        (Condition::Missing, _) => vec![Text::literal("put")],
        (_, Operation::Put(put)) => {
            value(put).map(|it| Text::literal("put") + it).chain([Text::literal("put")]).collect()
        }
        (_, Operation::Named(name)) => {
            [format!("{name} {key}").trim(), name].map(Text::literal).into()
        }
    };

    let is_asked = matches!(condition, Condition::ModRevision(_))
        || *condition == Condition::Missing && !is_of_program;
    let reply = match answer {
        None => return question,
        Some(Answer::Ok(_)) if is_asked => Text::words(text.yes),
        Some(Answer::Failure { .. }) if is_asked => Text::words(text.no),
        Some(Answer::Failure { .. }) => Text::literal("·") + Text::words(text.not_written),
        Some(Answer::Found { .. }) => return question,
        Some(Answer::Ok(_)) => Text::literal("· OK"),
        Some(failed @ Answer::Failed { .. }) => {
            Text::literal("·") + Text::words(painter.words.rows.answer(failed))
        }
    };
    let bare = answer.iter().map(|it| Text::literal(painter.words.rows.answer(it)));
    question.into_iter().map(|it| it + reply.clone()).chain(bare).collect()
}
