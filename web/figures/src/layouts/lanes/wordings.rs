//! What the lanes say. Where room may be short, there are several wordings, the best first.

use crate::{
    read::{
        entry::label::{self, Label},
        intent::Phrase,
        lanes::{
            Activity, Bar, LanesView, Wait,
            episode::EpisodeKind,
            message::{Gist, Message},
            request::RequestView,
        },
        narration::Remark,
    },
    scene::{Text, Tone},
    text::{Words, latency},
    widgets::answer_or_face,
};
use account::{
    cluster::message::Class,
    steps::{Step, StepKind, rounds::Reason},
};
use engine::{
    base::Time,
    etcd::server::Request,
    lab::{
        insight::{faults::Fault, spans::MemberState},
        script::{Command, TERMINAL},
    },
    sim::{Event, PacketKind},
};

/// A longer key is named by its last part.
const MAX_KEY_LETTERS: usize = 24;

pub fn duration(time: Time) -> String {
    if time < Time::from_ms(1000) {
        latency(time)
    } else {
        format!("{:.1} s", time.us() as f64 / 1e6)
    }
}

/// Returns the command that has caused a fault.
pub fn fault_line(fault: &Fault) -> String {
    let mut command = Command::from(&fault.action);
    if let Command::Link { both, .. } = &mut command {
        *both = fault.both;
    }
    command.to_string()
}

/// Returns a request without its flags.
pub fn of_request(request: &Request) -> [String; 2] {
    let label = Label::of_request(request);
    let Some(key) = label.key.as_deref().map(label::key) else { return [label.line(), label.top] };
    let short_key =
        if key.len() > MAX_KEY_LETTERS { key.rsplit('/').next().unwrap_or_default() } else { &key };
    let value =
        label.value.as_deref().map(|it| format!(" {}", label::value(it))).unwrap_or_default();
    [format!("{} {short_key}{}{value}", request.verb(), label.range_mark()), request.verb().into()]
}

pub(super) fn of_client(words: Words, view: &LanesView, request: &RequestView) -> Vec<Text> {
    let (text, sent) = (&words.lanes, request.sent);
    let is_stream = request.request.as_ref().is_some_and(Request::is_stream);
    let took = sent.end.map(|end| duration(end.at.since(sent.from))).unwrap_or_default();
    let whole = match sent.end {
        None if is_stream => Text::words(text.stream),
        Some(_) if is_stream => Text::words(text.stream_ended(&took)),
        None => Text::words(if sent.client == TERMINAL { text.you_wait } else { text.waits }),
        Some(end) if !end.ok => Text::words(text.gave_up(&took)),
        Some(_) if sent.client == TERMINAL => Text::words(text.you_waited(&took)),
        Some(_) => Text::literal(&took),
    };
    let kind = match &request.request {
        Some(Request::Range(read)) if read.serializable => text.serializable,
        Some(Request::Range(_)) if is_logged(view, request) => text.through_log,
        Some(Request::Range(_)) if view.episode.kind == EpisodeKind::Reads => text.linearizable,
        _ => "",
    };
    let (kind, took) = (Text::words(kind).bold(), Text::literal(took));
    [kind.clone() + whole, kind + took.clone(), took]
        .into_iter()
        .filter(|it| !it.is_empty())
        .map(|it| it.tone(Tone::Hue))
        .collect()
}

/// Returns true if a read waits for a commit, which only one that becomes an entry does.
fn is_logged(view: &LanesView, read: &RequestView) -> bool {
    let is_during = |at: Time| read.sent.from <= at && read.sent.end.is_none_or(|end| at <= end.at);
    view.episode.kind == EpisodeKind::Reads
        && view.bars.iter().any(|bar| {
            matches!(bar.activity, Activity::Wait(Wait::Commit | Wait::Majority(_)))
                && is_during(bar.from)
        })
}

pub fn wait(words: Words, wait: Wait, took: Time) -> Vec<String> {
    let text = &words.lanes;
    match wait {
        Wait::Leader => vec![text.for_leader.into()],
        Wait::NextRound => vec![text.for_round.into()],
        Wait::ReadIndex => vec![text.for_read_index.into()],
        Wait::FirstCommit => vec![text.for_first_commit.into()],
        Wait::Confirmation(index) => vec![text.for_confirmation(index), text.for_majority.into()],
        Wait::Entry(index) => vec![text.for_entry(index)],
        Wait::Commit => vec![text.for_commit.into()],
        Wait::Majority(index) => vec![text.for_copies(index), text.for_majority.into()],
        Wait::Disk => vec![text.for_disk(&duration(took)), text.for_disk_short.into()],
    }
}

pub fn of_bar(words: Words, view: &LanesView, bar: &Bar) -> Vec<Text> {
    let text = &words.lanes;
    let took = bar.to.map(|to| to.since(bar.from));
    let wordings = match bar.activity {
        Activity::Role(state @ MemberState::Leader, term) => {
            return vec![Text::words(text.leads(term)), Text::words(text.state(state))];
        }
        Activity::Role(MemberState::PreCandidate, _) => return vec![Text::words(text.pre_vote)],
        Activity::Role(state @ MemberState::Candidate, _) => {
            return vec![Text::words(text.state(state)), Text::words(text.vote)];
        }
        Activity::Role(MemberState::Crashed, _) => return vec![Text::note(text.down)],
        Activity::Role(state, _) => return vec![Text::note(text.state(state))],
        Activity::Wait(what) => {
            wait(words, what, took.unwrap_or_default()).into_iter().map(Text::words).collect()
        }

        Activity::Fsync(_) => {
            let timed = took
                .filter(|took| *took > view.episode.hop)
                .map(|took| Text::literal(format!("fsync {}", duration(took))));
            timed.into_iter().chain([Text::literal("fsync")]).collect()
        }
        Activity::Replaced(nth) => vec![Text::words(text.replaced(&entry_name(view, nth))).bold()],
    };
    wordings.into_iter().map(|it| it.tone(Tone::Hue)).collect()
}

/// Returns what the entry of the picture's `nth` request is called: its value, or else its verb.
fn entry_name(view: &LanesView, nth: usize) -> String {
    let label = view.requests[nth].request.as_ref().map(Label::of_request).unwrap_or_default();
    label.value.as_deref().map_or(label.top, label::value)
}

/// Returns the label of a round of messages, of which this is the first.
pub(super) fn of_message(
    words: Words,
    view: &LanesView,
    message: &Message,
    gist: Option<Gist>,
    senders: usize,
) -> Vec<Text> {
    let request = message.request.map(|nth| &view.requests[nth]);
    let is_last =
        request.and_then(|it| it.sent.end).is_some_and(|end| Some(end.moment) == message.ended());
    let wordings: Vec<Text> = if let Some(gist) = gist {
        let mut wordings = of_gist(words, gist);
        if senders > 1 {
            wordings.insert(0, format!("{} × {senders}", wordings[0]));
        }
        if gist == Gist::Phrase(Phrase::Yes) && message.class() == Class::VoteAnswer {
            wordings.insert(0, words.lanes.votes(senders));
        } else if gist == Gist::Phrase(Phrase::Stored) && senders == 1 {
            wordings.insert(0, words.lanes.has_it(&message.from.to_string()));
        }
        // the picture has two entries with that index
        if matches!(gist, Gist::Entries { .. })
            && request.is_none()
            && view.bars.iter().any(|it| matches!(it.activity, Activity::Replaced(_)))
        {
            wordings.insert(0, words.lanes.its_own(&message.from.to_string(), &wordings[0]));
        }
        wordings.into_iter().map(Text::words).collect()
    } else if message.kind == PacketKind::Request
        && let Some(request) = request.and_then(|it| it.request.as_ref())
    {
        of_request(request).map(Text::literal).into()
    } else if is_last && let Some(answer) = request.and_then(|it| it.answer.as_ref()) {
        vec![answer_or_face(words, answer)]
    } else if view.steps().any(|it| {
        Some(it.moment) == message.ended() && matches!(it.kind, StepKind::Received { .. })
    }) {
        vec![Text::words(words.ring.event)]
    } else if let PacketKind::Raft(kind) = message.kind {
        vec![Text::literal(kind)]
    } else {
        vec![Text::words(name(message.kind, words))]
    };
    wordings.into_iter().map(|it| it.bold().tone(Tone::Hue)).collect()
}

fn of_gist(words: Words, gist: Gist) -> Vec<String> {
    let text = &words.lanes;
    match gist {
        Gist::Phrase(phrase @ Phrase::AskReadIndex) => {
            vec![text.how_far.into(), words.ring.phrase(phrase).into()]
        }
        Gist::Phrase(phrase) => vec![words.ring.phrase(phrase).into()],
        Gist::Proposal => vec![text.proposal.into(), text.proposal_short.into()],
        Gist::Entries { first, last } if first == last => vec![text.entry(last)],
        Gist::Entries { first, last } => vec![text.entries(first, last)],
        Gist::Committed(index) => {
            vec![text.committed(index), words.ring.phrase(Phrase::Committed).into()]
        }
        Gist::Probe(index) => vec![text.probe(index)],
        Gist::ReadIndex(index) => vec![words.rows.read_index(index)],
        Gist::HigherTerm(term) => vec![words.stage.term(term)],
    }
}

/// Returns nothing for a step that an arrow or a bar tells.
#[expect(clippy::wildcard_enum_match_arm, reason = "most steps are arrows")]
pub(super) fn of_step(words: Words, view: &LanesView, step: &Step) -> Vec<Text> {
    let remark = |remark| Text::note(words.ring.remark(remark));
    let is_tick = view
        .run
        .timeline
        .moment(step.moment)
        .is_some_and(|it| matches!(it.event, Event::Tick { .. }));
    let has_bar = || {
        view.bars
            .iter()
            .any(|it| it.from == step.at && matches!(it.activity, Activity::Replaced(_)))
    };
    let only = match step.kind {
        StepKind::ServedLocally => {
            return [Text::words(words.lanes.own_store), remark(Remark::Unchecked)]
                .map(|it| it.bold().tone(Tone::Hue))
                .into();
        }
        StepKind::PreVote | StepKind::Candidate { .. } if is_tick => remark(Remark::AsksFirst),
        StepKind::SteppedDown | StepKind::Deposed { .. } => Text::note(words.lanes.steps_down),
        StepKind::Refused { vote, .. } if vote.reason == Reason::VoteLease => {
            remark(Remark::of_refusal(vote))
        }
        StepKind::Refused { vote, .. } => remark(Remark::of_refusal(vote)).tone(Tone::Alarm),
        StepKind::Dropped { index } if !has_bar() => {
            Text::words(words.lanes.replaced(&words.lanes.entry(index))).tone(Tone::Alarm)
        }
        StepKind::Restarted => remark(Remark::Restarted),
        StepKind::Trusted { .. } => remark(Remark::Unchecked),
        StepKind::LeaseExpired { .. } => remark(Remark::LeaseExpired),
        StepKind::LeaseRevoked { .. } => remark(Remark::LeaseRevoked),
        _ => return Vec::new(),
    };
    vec![only]
}

/// Returns etcd's name of a Raft message, or a word for any other message.
pub fn name(kind: PacketKind, words: Words) -> String {
    let text = &words.lanes;
    match kind {
        PacketKind::Raft(kind) => kind.to_string(),
        PacketKind::Request => text.request.to_string(),
        PacketKind::Reply => text.reply.to_string(),
        PacketKind::Push => text.push.to_string(),
        PacketKind::Refused => text.refused.to_string(),
        PacketKind::Gone => text.gone.to_string(),
        PacketKind::Connect => text.connect.to_string(),
        PacketKind::Connected => text.connected.to_string(),
        PacketKind::ConnectionRefused => text.connection_refused.to_string(),
        PacketKind::Closed => text.closed.to_string(),
        PacketKind::Window => text.window.to_string(),
        PacketKind::Cancel => text.cancel.to_string(),
    }
}
