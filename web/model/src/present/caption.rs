//! The caption that tells the run of an article's figure. It names the clients as the figure draws them.

use super::headline::change::ChangeKind;
use crate::state::{
    lab::Lab,
    lesson::{
        figure::FigureRun,
        session::{LessonSession, Phase},
    },
    stage::{Stage, figure::Control},
    ui::level::Level,
};
use account::{
    answer::{Answer, ReadResult, Success},
    steps::{Step, StepKind},
    survey::recent_acts,
};
use engine::{
    base::{ClientId, MachineId, Name},
    etcd::{
        etcdctl::{Task, send_to::SendTo},
        server::{Request, Response, WatchSay},
    },
    lab::{
        lesson::{CaptionStart, Playback, View, WrittenCaption},
        script::{TERMINAL, syntax::parse::parse_for_any},
    },
    sim::{
        Action, Peer, Reach, World,
        timeline::{Act, Timeline},
    },
};
use figures::{omitted::Omitted, read::entry::label};
use std::{borrow::Cow, cell::LazyCell};

/// The line below a figure's picture.
#[derive(Clone, PartialEq, Debug)]
pub enum Caption<'a> {
    Empty,
    /// A sentence from the lesson's file.
    Written(&'a str),
    /// The commands that the button is going to play.
    Commands(String),
    Step(&'a Step),
    /// What a client asks for, and the value, the key or the number in its request.
    Asks(ClientId, Errand, String),
    /// Your own request, because the figure draws you and has no name for you.
    YouSend(MachineId),
    /// What a client gets, and the pet that it has read.
    Gets(ClientId, Reply, &'static str),
    /// What a client's request has done to the member list.
    Listed(ListChange, Name),
    /// A fault or a repair at one member or client.
    Change(ChangeKind, Peer),
    /// A write's steps in a picture without indexes, and in one without revisions.
    Appended(MachineId),
    AppendedAndSent(MachineId),
    Applied(MachineId),
    /// An only member needs no majority.
    Saved(MachineId),
    /// The headline of the story's open step.
    StoryStep,
    /// A task's clock waits for the reader.
    Stopped,
    /// The run is the reader's, so Play's headline tells it.
    Headline,
}

/// The requests that a caption has words for. Any other is shown as its command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Errand {
    Write,
    Read,
    Delete,
    Watch,
    WatchPast,
    Unwatch,
    Compact,
    Lease,
    KeepAlive,
    AddMember,
    RemoveMember,
    Promote,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ListChange {
    Added,
    AddedLearner,
    Promoted,
    Removed,
}

/// The sentences that a caption has for an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reply {
    Ok,
    Value,
    Timeout,
    Error,
    /// What has become of a transaction's comparison.
    Held,
    NotHeld,
    Other,
}

impl<'a> Caption<'a> {
    pub fn new(stage: &'a Stage, control: &Control) -> Caption<'a> {
        let (Some(session), lab) = (stage.guide.session(), &stage.lab) else {
            return Caption::Empty;
        };
        if session.answers.has_acted {
            return Caption::Headline;
        }
        if let Some(text) = written(session, lab, control).filter(|_| !stage.ui.is_chosen) {
            return Caption::Written(text);
        }
        if stage.waits_for_reader() && session.phase() == Phase::AtTask && control.stops.is_empty()
        {
            return Caption::Stopped;
        }
        let has_story = session.story_cursor.as_ref().is_some_and(|cursor| cursor.done > 0);
        if has_story && stage.ui.level == Level::Member {
            return Caption::StoryStep;
        }

        // the steps before the slider's first stop are told by the text, or by an earlier section
        let start = session.span(lab).map_or(lab.timeline().cursor(), |span| span.start().0);
        let step = lab.playhead().said_step();
        let is_waiting = control.stop == 0 && !control.is_playing;
        if step.moment > start && !is_waiting {
            Caption::of_step(
                step,
                lab.timeline(),
                crate::present::stage::omitted(stage),
                session.shows(View::Store),
            )
        } else if control.run == Some(FigureRun::Commands) {
            Caption::of_commands(played_commands(session))
        } else {
            Caption::Empty
        }
    }

    /// A line that only someone who knows the shell can read is left out.
    fn of_commands(line: String) -> Caption<'a> {
        let needs_shell = ["$", "<<", "`", "; do "].iter().any(|sign| line.contains(sign));
        if needs_shell { Caption::Empty } else { Caption::Commands(line) }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step keeps its headline")]
    fn of_step(
        step: &'a Step,
        timeline: &Timeline,
        omitted: Omitted,
        is_store: bool,
    ) -> Caption<'a> {
        if let Some(line) = step.kind.command() {
            let act = timeline.acts().iter().rfind(|act| act.moment == step.moment);
            let told = act.and_then(|act| Caption::of_action(act, timeline));
            return told.unwrap_or_else(|| Caption::of_commands(line.into()));
        }

        match step.kind {
            StepKind::Sent { client: TERMINAL } => Caption::YouSend(step.member),
            StepKind::Answered { client }
                if let Some((change, member)) = ListChange::of_answer(timeline, client) =>
            {
                Caption::Listed(change, member)
            }
            StepKind::Answered { client } | StepKind::Failed { client } => {
                let last = timeline.world().client(client).and_then(|it| it.last());
                let (reply, pet) = last.map_or((Reply::Other, ""), |(_, outcome)| {
                    Reply::of(&Answer::new(timeline.world(), None, outcome))
                });
                // a command may fail without a request, or in spite of its last one
                let has_failed = matches!(step.kind, StepKind::Failed { .. });
                Caption::Gets(
                    client,
                    if has_failed && reply != Reply::Timeout { Reply::Error } else { reply },
                    pet,
                )
            }
            StepKind::Appended { .. } if omitted.indexes && step.is_only_voter => {
                Caption::Appended(step.member)
            }
            StepKind::Appended { .. } if omitted.indexes => Caption::AppendedAndSent(step.member),
            StepKind::Committed { .. } if is_store => Caption::Applied(step.member),
            StepKind::Committed { .. } if step.is_only_voter && omitted.indexes => {
                Caption::Saved(step.member)
            }
            StepKind::Applied { revision: Some(_), .. } if omitted.revisions => {
                Caption::Applied(step.member)
            }
            _ => Caption::Step(step),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other action is shown as its command")]
    fn of_action(act: &Act, timeline: &Timeline) -> Option<Caption<'a>> {
        let action = &act.action;
        if let Action::Cancel { client, .. } = *action {
            let own = recent_acts(timeline)
                .filter(|it| it.moment < act.moment && it.action.client() == Some(client));
            if let Some(Request::Watch(_)) = own.filter_map(|it| it.action.request()).next() {
                return Some(Caption::Asks(client, Errand::Unwatch, String::new()));
            }
        }
        // a lock begins with a lease, but that isn't what its client wants
        if let Action::Call { call, .. } = action
            && (call.how != SendTo::Once
                || !matches!(call.task, None | Some(Task::Watch { .. } | Task::KeepAlive { .. })))
        {
            return None;
        }
        if let Some((client, request)) = action.client().zip(action.request()) {
            let (errand, object) = Errand::of_request(request, timeline.world())?;
            return Some(Caption::Asks(client, errand, object));
        }

        let kind = match action {
            Action::Isolate { .. } => ChangeKind::Isolated,
            Action::Pause { .. } | Action::PauseClient { .. } => ChangeKind::Paused,
            Action::Resume { .. } | Action::ResumeClient { .. } => ChangeKind::Resumed,
            Action::Start { .. } => ChangeKind::Joined,
            Action::Cancel { .. } => ChangeKind::Cancelled,
            _ => return None,
        };
        let Reach::One(peer) = action.reach() else { return None };
        Some(Caption::Change(kind, peer))
    }
}

impl Errand {
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other request is shown as its command")]
    fn of_request(request: &Request, world: &World) -> Option<(Errand, String)> {
        Some(match request {
            Request::Put(put) if !put.ignore_value => {
                // a pet has its face in the picture, and any other value needs its key
                let is_pet = label::pet(&put.value).is_some();
                let object = if is_pet { label::value(&put.value) } else { label::key(&put.key) };
                (Errand::Write, object)
            }
            Request::Range(get)
                if get.range_end.is_empty() && get.revision == 0 && !get.serializable =>
            {
                (Errand::Read, label::key(&get.key))
            }
            Request::DeleteRange(delete) if delete.range_end.is_empty() => {
                (Errand::Delete, label::key(&delete.key))
            }
            Request::Watch(stream)
                if let [WatchSay::Create(watch)] = &stream.says[..]
                    && watch.range_end.is_empty() =>
            {
                match watch.start_revision {
                    0 => (Errand::Watch, label::key(&watch.key)),
                    start => (Errand::WatchPast, start.to_string()),
                }
            }
            Request::Compact(compaction) => (Errand::Compact, compaction.revision.to_string()),
            Request::LeaseGrant(grant) => (Errand::Lease, grant.ttl.to_string()),
            Request::LeaseKeepAlive(_) => (Errand::KeepAlive, String::new()),
            Request::MemberAdd(_) => (Errand::AddMember, String::new()),
            Request::MemberRemove(it) => (Errand::RemoveMember, world.name(it.id).to_string()),
            Request::MemberPromote(it) => (Errand::Promote, world.name(it.id).to_string()),
            _ => return None,
        })
    }
}

impl ListChange {
    /// Returns the change that a client's last answer confirms, and its member.
    fn of_answer(timeline: &Timeline, client: ClientId) -> Option<(ListChange, Name)> {
        let world = timeline.world();
        let (_, outcome) = world.client(client)?.last()?;
        let own = recent_acts(timeline).filter(|act| act.action.client() == Some(client));
        let request = own.filter_map(|act| act.action.request()).next()?;
        let (change, member) = match (request, outcome.as_ref().ok()?) {
            (Request::MemberAdd(asked), Response::MemberAdd(added)) => {
                let change =
                    if asked.is_learner { ListChange::AddedLearner } else { ListChange::Added };
                (change, added.member.id)
            }
            (Request::MemberPromote(it), Response::MemberPromote(_)) => {
                (ListChange::Promoted, it.id)
            }
            (Request::MemberRemove(it), Response::MemberRemove(_)) => (ListChange::Removed, it.id),
            _ => return None,
        };
        Some((change, world.name(member)))
    }
}

impl Reply {
    /// Returns the sentence for an answer, and the pet in it.
    fn of(answer: &Answer) -> (Reply, &'static str) {
        match answer {
            Answer::Ok(Success::Written { .. }) => (Reply::Ok, ""),
            Answer::Ok(Success::Held { .. }) => (Reply::Held, ""),
            Answer::Failure { .. } => (Reply::NotHeld, ""),
            Answer::Found { result: ReadResult::Value(value), .. }
                if let Some(pet) = label::pet(value) =>
            {
                (Reply::Value, pet)
            }
            Answer::Ok(_) | Answer::Found { .. } => (Reply::Other, ""),
            Answer::Failed { error, .. } if error.is_timeout() => (Reply::Timeout, ""),
            Answer::Failed { .. } => (Reply::Error, ""),
        }
    }
}

/// Returns the last of the author's captions that applies to the slider's place.
fn written<'a>(session: &'a LessonSession, lab: &Lab, control: &Control) -> Option<&'a str> {
    let has_result = session.is_after();
    // the slider of a result also goes back to what led to the question
    let lead_in = session
        .figure_of(false)
        .captions
        .iter()
        .filter(|it| has_result && it.from != CaptionStart::End);
    let is_last = !control.is_playing && control.stop + 1 >= control.stops.len();
    let story = session.story_cursor.as_ref();
    let story_step = story.and_then(|it| it.story.steps[..it.done].last()).map(|it| it.kind.name());

    // while the clock holds for a moment's turns, the picture has yet to show what's true after it
    let shown = LazyCell::new(|| {
        let mut timeline = Cow::Borrowed(lab.timeline());
        if lab.shown_moment() < timeline.cursor() {
            timeline.to_mut().seek(lab.shown_moment());
        }
        timeline
    });

    let applies = |caption: &&WrittenCaption| match &caption.from {
        CaptionStart::Start => control.stop == 0,
        CaptionStart::Clause(clause) => clause.holds(&shown, session.answers.began.unwrap_or(0)),
        CaptionStart::StoryStep(name) => story_step.as_deref() == Some(name),
        CaptionStart::End => is_last,
    };
    lead_in.chain(&session.figure().captions).rfind(applies).map(|it| it.text.as_str())
}

/// Returns the step's actions that its button plays, or else its waits.
fn played_commands(session: &LessonSession) -> String {
    let lines = Vec::from_iter(session.step().lab.iter().map(String::as_str));
    let is_action =
        |line: &&str| parse_for_any(line).is_ok_and(|it| it.is_some_and(|it| it.is_action()));
    let actions = Vec::from_iter(lines.iter().copied().filter(is_action));

    let playback = session.playback().or(session.written().figure.playback);
    match actions.last() {
        // a recorded line has its time in front, and nobody would type it
        None if lines.iter().any(|line| line.starts_with('@')) => String::new(),
        None => lines.join("; "),
        Some(last) if playback == Some(Playback::LastAction) => (*last).into(),
        Some(_) => actions.join("; "),
    }
}
