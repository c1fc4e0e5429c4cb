//! What a client has printed or a member has logged, as evidence below the picture of a lesson's step.

use crate::state::{demo::deck::Slide, lab::Lab, stage::Stage};
use account::{
    decisions::command::{ended_commands, ended_requests},
    survey::recent_acts,
};
use engine::{
    base::MachineId,
    etcd::{
        etcdctl::Printed,
        server::{Request, Response},
    },
    lab::{
        insight::journal::{
            Level, Setting,
            read::{Filter, newest},
        },
        script::{TERMINAL, syntax::print},
    },
    sim::{
        Action, ClientId, MomentId, Peer,
        timeline::{Act, Timeline},
    },
};
use figures::{
    read::entry::{content as entry, content::short},
    text::bidi::isolate,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quote {
    pub speaker: Peer,
    /// A client's command.
    pub command: Option<String>,
    pub text: String,
    pub is_error: bool,
}

impl Quote {
    /// Returns the newest output or log line up to the playhead that contains `part`.
    pub fn find(timeline: &Timeline, speaker: Peer, part: &str) -> Option<Quote> {
        match speaker {
            Peer::Client(client) => Quote::of_client(timeline, client, part),
            Peer::Member(member) => Quote::of_member(timeline, member, part),
        }
    }

    /// Returns the command that began at the moment `followed`, or else one that has ended in the
    /// current step, or else the newest. It has its output so far.
    pub fn newest(lab: &Lab, followed: Option<MomentId>) -> Option<Quote> {
        let timeline = lab.timeline();
        let newest = recent_acts(timeline).next()?;
        let followed = recent_acts(timeline).find(|act| Some(act.moment) == followed);
        let since = newest.moment.max(lab.nearby_steps().current().moment);
        let act = followed.or_else(|| last_ended(timeline, since)).unwrap_or(newest);

        let client = act.action.client().unwrap_or(TERMINAL);
        let (text, is_error) = answer(timeline, act).unwrap_or_default();
        // a request that doesn't block its terminal reads like any other command
        let mut command = command(&act.action);
        if let Some(rest) = command.strip_prefix(&format!("request c{client} ")) {
            command = if client == TERMINAL { rest.into() } else { format!("c{client}: {rest}") };
        }
        Some(Quote {
            speaker: Peer::Client(client),
            command: Some(short(&command, COMMAND_MAX)),
            text: short(&text, TEXT_MAX),
            is_error,
        })
    }

    /// Returns the command that a demo's slide is about.
    pub fn of_slide(stage: &Stage) -> Option<Quote> {
        let lab = &stage.lab;
        let wait =
            stage.guide.played_slide().and_then(|slide| Quote::of_wait(lab.timeline(), slide));
        if wait.is_some() || lab.nearby_steps().has_lease_expired() {
            wait
        } else {
            Quote::newest(lab, None)
        }
    }

    /// Returns the `run` of a slide that is a wait, until a command ends in it.
    fn of_wait(timeline: &Timeline, slide: &Slide) -> Option<Quote> {
        let start = slide.end()?.1.since(slide.wait?);
        let first = timeline.moments().partition_point(|moment| moment.at <= start) as MomentId;
        if last_ended(timeline, first).is_some() {
            return None;
        }
        Some(Quote {
            speaker: Peer::Client(TERMINAL),
            command: slide.wait_command(),
            text: String::new(),
            is_error: false,
        })
    }

    fn of_client(timeline: &Timeline, client: ClientId, part: &str) -> Option<Quote> {
        let (act, printed) = recent_acts(timeline).find_map(|act| {
            let (by, printed) = output(timeline, act)?;
            (by == client && printed.text().contains(part)).then_some((act, printed))
        })?;
        let text = printed.text();
        // of a long output, only the lines in question fit
        let is_long = text.len() > WHOLE_MAX;
        let lines =
            text.lines().filter(|line| !line.is_empty() && (!is_long || line.contains(part)));
        let command = command(&act.action);
        let words = command.split(' ').filter(|word| !is_noise(word, client));
        Some(Quote {
            speaker: Peer::Client(client),
            command: Some(short(&words.collect::<Vec<_>>().join(" "), COMMAND_MAX)),
            text: short(&in_one_line(lines), TEXT_MAX),
            is_error: printed.code != 0,
        })
    }

    fn of_member(timeline: &Timeline, member: MachineId, part: &str) -> Option<Quote> {
        let world = timeline.world();
        let filter = Filter { member: Some(member), level: Level::Debug, text: part.into() };
        let setting = Setting::new(world);
        let mut found =
            newest(timeline.moments(), timeline.cursor(), &setting, &filter, (1, REACH));
        let line = found.lines.pop()?.said;
        let fields = line.fields.iter().map(|(name, value)| format!(" {name}={value}"));
        let mut text = line.msg + &fields.filter(|field| field.contains(part)).collect::<String>();
        // the picture calls members by their names
        for machine in world.machines() {
            text = text
                .replace(&format!("{:x}", world.member_at(machine.id)), &machine.id.to_string());
        }
        Some(Quote {
            speaker: Peer::Member(member),
            command: None,
            text: short(&text, TEXT_MAX),
            is_error: line.level > Level::Warn,
        })
    }
}

/// Returns the command that has ended last, between a moment and the playhead.
fn last_ended(timeline: &Timeline, since: MomentId) -> Option<&Act> {
    let moments =
        (since..=timeline.cursor()).rev().take(REACH).filter_map(|id| timeline.moment(id));
    let mut ended = moments.flat_map(|moment| {
        ended_requests(moment).map(|(id, _)| id).chain(ended_commands(moment).map(|(id, _)| id))
    });
    ended.find_map(|id| {
        recent_acts(timeline)
            .find(|act| timeline.moment(act.moment).and_then(|it| it.event.request()) == Some(id))
    })
}

/// Returns a command's answer so far in one line, and true if it's an error.
fn answer(timeline: &Timeline, act: &Act) -> Option<(String, bool)> {
    if !matches!(act.action, Action::Request { .. }) {
        let (_, printed) = output(timeline, act)?;
        let (text, is_error) = (printed.text(), printed.code != 0);
        let lines: Vec<&str> = text.lines().filter(|line| !line.is_empty()).collect();
        // an error comes after the client's own warnings
        return Some((
            if is_error { lines.last()?.to_string() } else { in_one_line(lines) },
            is_error,
        ));
    }

    // such a request has no etcdctl that would print its answer
    let (client, id) = timeline.moment(act.moment)?.event.request()?;
    let outcome = timeline.outcome(client, id)?;
    let text = match outcome {
        Ok(Response::Range(found)) => {
            let words = found.kvs.iter().take(TEXT_MAX).flat_map(|kv| [&kv.key, &kv.value]);
            words.map(|it| entry::text(it, TEXT_MAX)).collect::<Vec<_>>().join(" ")
        }
        Ok(Response::Txn(txn)) => if txn.succeeded { "SUCCESS" } else { "FAILURE" }.into(),
        Ok(_) => "OK".into(),
        Err(error) => format!("Error: {error}"),
    };
    Some((text, outcome.is_err()))
}

/// Joins lines of output. A key stays before its value, even if both run from right to left.
fn in_one_line<'a>(lines: impl IntoIterator<Item = &'a str>) -> String {
    Vec::from_iter(lines.into_iter().map(|line| isolate(line.into()))).join(" ")
}

/// Returns a command in one line. Of a transaction, that's its comparisons and what it does if they hold.
fn command(action: &Action) -> String {
    let (Action::Call { call, .. }, Some(Request::Txn(_))) = (action, action.request()) else {
        return print::readable(action);
    };
    let input = String::from_utf8_lossy(&call.input()).replace('"', "");
    let parts: Vec<&str> = input.split("\n\n").take(2).collect();
    format!("txn {}", parts.join(" → ").replace('\n', "; "))
}

/// Returns the client of a command, and what the command has printed so far.
fn output<'a>(timeline: &'a Timeline, act: &Act) -> Option<(ClientId, &'a Printed)> {
    let (id, command) = timeline.moment(act.moment)?.event.request()?;
    let client = timeline.world().client(id)?;
    let running = client.commands().find(|(number, _)| *number == command);
    Some((id, running.and_then(|(_, it)| it.printed()).or(client.printed(command))?))
}

/// Returns true for the words of a command that a quote has no room for.
fn is_noise(word: &str, client: ClientId) -> bool {
    word == format!("c{client}:") || word.starts_with("--endpoints=")
}

/// Lengths in characters.
const WHOLE_MAX: usize = 80;
const TEXT_MAX: usize = 130;
const COMMAND_MAX: usize = 64;
/// The most moments that are searched for a log line or an answer.
const REACH: usize = 2000;
