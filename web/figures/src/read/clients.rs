//! The clients of an article's figure: you, and the others that act or watch in its section.

use super::{Rows, Source, entry::label::Label, reply::endpoint};
use account::{
    request::Request,
    survey::{has_story, recent_acts},
};
use engine::{
    base::{MachineId, stable_sort::Order},
    etcd::server,
    lab::script::TERMINAL,
    sim::{
        Action, ClientId, MomentId,
        timeline::{Act, Timeline},
    },
};

/// A client keeps this many of the events that it has received.
const KEPT_EVENTS: usize = 4;
/// So many of a section's last actions are searched for their clients.
const SEARCHED_ACTS: usize = 30;

#[derive(Clone, PartialEq, Debug)]
pub struct Client {
    pub id: ClientId,
    /// The member that it talks to, if it has talked to any.
    pub member: Option<MachineId>,
    pub is_paused: bool,
    /// It does something in this section, now or later.
    pub acts: bool,
    /// Its newest request, unless that belongs to an earlier section.
    pub request: Option<Request>,
    /// The last events of its watch, the oldest first. `None` if it doesn't watch.
    pub events: Option<Vec<Label>>,
}

/// Returns the clients, you first.
pub(super) fn read(source: &Source, read: &Rows) -> Vec<Client> {
    let (rows, drawn) = (&read.rows, Vec::from_iter(read.requests()));
    if !source.has_clients && source.section.start.is_none() {
        return Vec::new();
    }
    let (timeline, start) = (source.timeline, source.section.start.unwrap_or(0));
    // a client that is about to act stands there already, so that no other has to make room
    let acts = &timeline.acts()[timeline.acts().partition_point(|act| act.moment <= start)..];
    let acts = || acts[acts.len().saturating_sub(SEARCHED_ACTS)..].iter();
    let watchers =
        || rows.iter().flat_map(|row| row.watchers.cursors.iter().map(move |it| (row, it)));

    let mut ids = vec![TERMINAL];
    ids.extend(drawn.iter().map(|request| request.client));
    ids.extend(acts().filter_map(|act| act.action.client()));
    ids.extend(watchers().map(|(_, cursor)| cursor.client));
    ids.retain(|id| source.omitted.shows_client(*id));
    ids.order();
    ids.dedup();

    let has_acted = acts().any(|act| act.moment <= timeline.cursor());
    let client = |id: ClientId| {
        let own = recent_acts(timeline).filter(|act| act.action.client() == Some(id));
        let last = own.clone().find(|act| act.action.request().is_some());
        // a story is about one request
        let newer_than = |moment| last.filter(|act| act.moment > moment && read.script.is_none());
        let request = match drawn.iter().find(|request| request.client == id) {
            Some(request) if !request.has_ended() || newer_than(request.began).is_none() => {
                Some((*request).clone())
            }
            _ => newer_than(0).and_then(|act| request_since(timeline, act, start)),
        };

        let watched = watchers().find(|(_, it)| it.client == id).map(|(row, _)| row.member.id);
        let view = source.frame.clients.iter().find(|view| view.id == id);
        let is_busy = watched.is_some() || view.is_some_and(|view| view.waits.is_some());
        let is_watch = |act: &&Act| matches!(act.action.request(), Some(server::Request::Watch(_)));
        let watch = own.clone().find(is_watch).filter(|act| is_busy || act.moment > start);

        let members = [
            request.as_ref().map(|request| request.member),
            watched,
            view.filter(|_| is_busy).map(|view| view.endpoint),
            last.filter(|act| act.moment > start).and_then(|act| endpoint(&act.action)),
            acts()
                .filter(|act| act.action.client() == Some(id))
                .find_map(|it| named_endpoint(&it.action)),
            if id == TERMINAL { usual_endpoint(read, has_acted) } else { None },
        ];
        let has_row = |member: &MachineId| rows.iter().any(|row| row.member.id == *member);
        // a wire to another member would be untrue
        let is_elsewhere =
            request.as_ref().is_some_and(|it| !source.omitted.shows_member(it.member));
        Client {
            id,
            member: members.into_iter().flatten().find(|it| has_row(it) && !is_elsewhere),
            is_paused: view.is_some_and(|view| view.paused),
            acts: acts().any(|act| act.action.client() == Some(id)),
            request,
            events: watch.map(|act| events(&printed(timeline, act), KEPT_EVENTS)),
        }
    };
    ids.into_iter().map(client).collect()
}

/// Returns the only member that a command or a `request` names.
fn named_endpoint(action: &Action) -> Option<MachineId> {
    if let Action::Request { endpoints, .. } = action
        && let [member] = endpoints[..]
    {
        return Some(member);
    }
    endpoint(action)
}

/// Returns where your wire is until you've asked: where the action's request will go, or else at the
/// leader with which the action began. So it holds still through an election.
fn usual_endpoint(Rows { rows, outlook, .. }: &Rows, has_acted: bool) -> Option<MachineId> {
    let coming = outlook.endpoint.filter(|it| has_acted && outlook.asked.first() == Some(it));
    let leader = outlook.leaders.get(usize::from(has_acted && outlook.has_election)).copied();
    let mut members = coming.into_iter().chain(leader).chain(rows.iter().map(|row| row.member.id));
    members.find(|member| rows.iter().any(|row| row.member.id == *member))
}

/// Returns the request of an action, unless it had ended by the `start`.
pub(super) fn request_since(timeline: &Timeline, act: &Act, start: MomentId) -> Option<Request> {
    let followed = if act.action.request().is_some_and(has_story) {
        Request::followed(timeline, Some(act.moment)).filter(|it| it.began == act.moment)
    } else {
        None
    };
    followed.or_else(|| Request::of_client(timeline, act)).filter(|it| !it.had_ended_by(start))
}

/// Returns what a watch has printed. Only its output outlives a change of member.
pub(super) fn printed(timeline: &Timeline, watch: &Act) -> String {
    let request = timeline.moment(watch.moment).and_then(|it| it.event.request());
    let printed = request.and_then(|(client, number)| {
        let client = timeline.world().client(client)?;
        let running = client.commands().find(|(own, _)| *own == number);
        running.and_then(|(_, command)| command.printed()).or(client.printed(number))
    });
    printed.map(|it| it.text()).unwrap_or_default()
}

/// Returns the last events in a watch's output.
pub(super) fn events(text: &str, most: usize) -> Vec<Label> {
    let lines = Vec::from_iter(text.lines());
    let events = lines.windows(3).rev().filter_map(|lines| {
        let [key, value] = [lines[1], lines[2]].map(|line| line.as_bytes().into());
        match lines[0] {
            "PUT" => Some(Label::of_put(&key, Some(&value))),
            "DELETE" => Some(Label::of_put(&key, None)),
            _ => None,
        }
    });
    let mut events = Vec::from_iter(events.take(most));
    events.reverse();
    events
}
