//! What can be done with a thing of the cluster, and the bar that offers it for a link, a message or
//! a client. Each action is a command of the command language.

use crate::ui::{icon, send, translatable};
use account::cluster::{
    frame::{Frame, MemberView, PacketView, Role, Standing},
    sides,
};
use engine::{
    base::{MachineId, Time},
    etcd::server::ClusterState,
    lab::script::{Command, LinkAction},
    sim::{Action, Peer},
};
use figures::{
    layouts::ring::link_quality,
    options::Selection,
    text::{Span, answer_text, size},
    widgets::member::state_word,
};
use model::{
    present::menus::{toggle_link_loss, toggle_slowness},
    state::msg::{GestureMsg, Msg},
    text::Words,
};
use yew::prelude::*;

/// One action: the button's label and its command.
#[derive(Clone, PartialEq, Debug)]
pub struct ActionButton {
    pub label: String,
    /// The command as you would type it.
    pub line: String,
    pub msg: Msg,
    /// Few visitors need it, so a menu folds it away.
    pub is_rare: bool,
}

impl ActionButton {
    fn new(label: &str, command: Command) -> ActionButton {
        ActionButton {
            label: label.into(),
            line: command.to_string(),
            msg: Msg::Run(command),
            is_rare: false,
        }
    }

    fn rare(self) -> ActionButton {
        ActionButton { is_rare: true, ..self }
    }

    /// Returns a button that does what a gesture does.
    fn gesture(label: &'static str, commands: Vec<Command>) -> ActionButton {
        ActionButton {
            label: label.into(),
            line: sides::line(&commands),
            msg: Msg::Gesture(GestureMsg::Run(commands)),
            is_rare: false,
        }
    }

    pub fn view(&self, class: &'static str, on: &Callback<Msg>) -> Html {
        html! {
            <button key={self.line.clone()} {class} title={self.line.clone()} data-verbatim="title"
                onclick={send(on, self.msg.clone())}>{ &self.label }</button>
        }
    }
}

/// The selected thing in words, and the actions for it.
#[derive(Clone, PartialEq, Debug)]
pub struct Offer {
    pub title: String,
    /// A member's ID as etcdctl expects it. Empty for anything else.
    pub id: String,
    pub detail: String,
    pub actions: Vec<ActionButton>,
}

/// Returns the actions for a selection, or `None` if nothing is selected.
pub fn offer(words: Words, frame: &Frame, selection: Selection) -> Option<Offer> {
    match selection {
        Selection::Nothing => None,
        Selection::Member(id) => frame.member(id).map(|view| of_member(words, frame, view)),
        Selection::Link(a, b) => of_link(words, frame, a, b),
        Selection::Packet(id) => {
            let fate =
                if frame.dropped.contains(&id) { words.stage.dropped } else { words.stage.gone };
            let gone = Offer {
                title: String::new(),
                id: String::new(),
                detail: fate.to_string(),
                actions: Vec::new(),
            };
            Some(frame.packet(id).map_or(gone, |packet| of_packet(words, frame, packet)))
        }
        Selection::Client(id) => {
            let client = frame.clients.iter().find(|client| client.id == id)?;
            let title = words.stage.client(id);
            let mut detail = match (&client.waits, &client.last) {
                (None, None) => words.stage.asks_any.to_string(),
                _ => words.stage.endpoint(client.endpoint),
            };
            if let Some(request) = &client.waits {
                detail = format!("{detail} · {}", words.stage.asks(request));
            } else if let Some(answer) = &client.last {
                detail = format!("{detail} · {}", answer_text(words.pictures(), answer));
            }
            let (me, member) = (Peer::Client(id), Peer::Member(client.endpoint));
            let (label, action) = match client.paused {
                true => (words.stage.resume, Action::ResumeClient { client: id }),
                false => (words.stage.pause, Action::PauseClient { client: id }),
            };
            let mut actions = vec![ActionButton::new(label, Command::Act(action))];
            // a client that's still looking for a member has no link
            if frame.member(client.endpoint).is_some() {
                actions.extend(link_actions(words, frame, me, member));
            }
            Some(Offer { title, id: String::new(), detail, actions })
        }
    }
}

fn of_member(words: Words, frame: &Frame, view: &MemberView) -> Offer {
    let member = view.id;
    let act = |label, action| ActionButton::new(label, Command::Act(action));
    let (stage, changes) = (&words.stage, &frame.changes);
    let up = view.role != Role::Crashed;
    let link = if frame.is_isolated(member) {
        Some(act(stage.heal_all, Action::Heal))
    } else {
        let has_peers = frame.sides.groups.iter().flatten().any(|id| *id != member);
        has_peers.then(|| act(stage.isolate, Action::Isolate { member }))
    };
    let crash = Some(act(stage.crash, Action::Crash { member }));
    let wipe = Some(act(stage.wipe, Action::Wipe { member, state: ClusterState::Existing }).rare());
    let of_process = match view.standing {
        Standing::Awaited => {
            vec![Some(ActionButton::gesture(stage.start, frame.sides.start(member)))]
        }
        Standing::Member | Standing::Removed if view.paused => {
            vec![Some(act(stage.resume, Action::Resume { member })), crash]
        }
        Standing::Member | Standing::Removed if up => vec![crash, link],
        Standing::Member => vec![Some(act(stage.restart, Action::restart(member))), link, wipe],
        // with this disk, its process would only learn of its removal, and end again
        Standing::Removed => vec![wipe],
    };
    let mut actions = Vec::from_iter(of_process.into_iter().flatten());

    let is_voter = view.standing == Standing::Member && !view.learner;
    if is_voter && view.runs() && view.role != Role::Leader {
        actions.push(act(stage.campaign, Action::Campaign { member }));
    }
    actions.extend(changes.move_leader(view).map(|it| ActionButton::new(stage.lead, it)));
    if frame.sides.groups.len() > 1
        && let Some(commands) = frame.sides.shift(member, 1)
    {
        actions.push(ActionButton::gesture(words.play.other_side, commands));
    }
    actions.extend(changes.promote(view).map(|it| ActionButton::new(stage.promote, it)));
    actions.extend(changes.remove(view).map(|it| ActionButton::new(stage.remove, it).rare()));

    let detail = match (&view.crash, up) {
        (Some(crash), _) => crash.clone(),
        (None, false) => state_word(words.pictures(), view).to_string(),
        (None, true) => {
            let term = stage.term(view.term);
            format!("{} · {term}", state_word(words.pictures(), view))
        }
    };
    Offer { title: view.id.to_string(), id: format!("{:x}", view.member), detail, actions }
}

fn of_link(words: Words, frame: &Frame, a: Peer, b: Peer) -> Option<Offer> {
    let link = frame.link(a, b)?;
    let (from, to) = (link.a.to_string(), link.b.to_string());
    let state = match (link.cut_ab, link.cut_ba, link.held) {
        (true, true, _) => words.stage.cut_state.to_string(),
        (true, false, _) => words.stage.cut_one_way(&from, &to),
        (false, true, _) => words.stage.cut_one_way(&to, &from),
        (false, false, true) => words.stage.held_state.to_string(),
        (false, false, false) => link_quality(words.pictures(), link).unwrap_or_default().into(),
    };
    let mut actions = link_actions(words, frame, link.a, link.b);
    if let (Peer::Member(a), Peer::Member(b)) = (link.a, link.b) {
        let label = if link.is_slow { words.stage.speed_up } else { words.stage.slow_down };
        actions.extend(toggle_slowness(frame, a, b).map(|it| ActionButton::new(label, it)));
        let label = if link.is_lossy { words.stage.make_reliable } else { words.stage.make_lossy };
        actions.extend(toggle_link_loss(frame, a, b).map(|it| ActionButton::new(label, it)));
    }
    actions.extend(
        [(link.a, link.b), (link.b, link.a)]
            .into_iter()
            .filter_map(|(from, to)| cut_direction(words, frame, from, to)),
    );
    Some(Offer { title: format!("{from} – {to}"), id: String::new(), detail: state, actions })
}

/// Returns the line of a member's menu that makes its link to another one slow, or fast again.
pub fn link_speed(
    words: Words,
    frame: &Frame,
    from: MachineId,
    to: MachineId,
) -> Option<ActionButton> {
    let is_slow = frame.link(Peer::Member(from), Peer::Member(to))?.is_slow;
    let label = if is_slow { words.stage.speed_up_to(to) } else { words.stage.slow_down_to(to) };
    Some(ActionButton::new(&label, toggle_slowness(frame, from, to)?))
}

/// Returns the button that cuts one direction of a link, while that works.
pub fn cut_direction(words: Words, frame: &Frame, from: Peer, to: Peer) -> Option<ActionButton> {
    let link = frame.link(from, to)?;
    let is_cut = if link.a == from { link.cut_ab } else { link.cut_ba };
    let label = words.stage.cut_direction(&from.to_string(), &to.to_string());
    (!is_cut).then(|| ActionButton::new(&label, Command::from(&Action::Cut { from, to })))
}

fn link_actions(words: Words, frame: &Frame, a: Peer, b: Peer) -> Vec<ActionButton> {
    let link = frame.link(a, b);
    let action = |label, what| ActionButton::new(label, Command::link(what, a, b));
    let cut = link.is_some_and(|link| link.cut_ab || link.cut_ba);
    let held = link.is_some_and(|link| link.held);
    let stage = &words.stage;
    vec![
        if cut { action(stage.mend, LinkAction::Mend) } else { action(stage.cut, LinkAction::Cut) },
        if held {
            action(stage.release, LinkAction::Release)
        } else {
            action(stage.hold, LinkAction::Hold)
        },
    ]
}

fn of_packet(words: Words, frame: &Frame, packet: &PacketView) -> Offer {
    let (from, to) = (packet.from.to_string(), packet.to.to_string());
    let left = packet.due.since(frame.now);
    let (paper, meaning) = words.signs.message(packet.class);
    let mut detail = format!("{paper}: {meaning} · {from} → {to}");
    if packet.held {
        detail = format!("{detail} · {}", words.stage.held_state);
    } else {
        detail = format!("{detail} · {}", words.stage.arrives_in(Span(left)));
    }
    if packet.carries > 0 {
        let arrived = words.stage.arrived(&size(packet.arrived(frame.now)), &size(packet.carries));
        detail = format!("{detail} · {arrived}");
    }
    let (drop, delay) =
        (Action::Drop { packet: packet.id }, Action::Delay { packet: packet.id, by: DELAY });
    let mut actions = vec![ActionButton::new(words.stage.drop, Command::Act(drop))];
    // a held packet has no time of arrival to put off
    if !packet.held {
        actions.push(ActionButton::new(words.stage.delay, Command::Act(delay)));
    }
    let title = format!("{} {}", packet.name, packet.brief).trim().to_string();
    Offer { title, id: String::new(), detail, actions }
}

/// How much a click delays a packet.
const DELAY: Time = Time::from_ms(50);

#[derive(Properties, PartialEq)]
pub struct ActionBarProps {
    pub words: Words,
    pub offer: Offer,
    pub on: Callback<Msg>,
}

#[component]
pub fn ActionBar(props: &ActionBarProps) -> Html {
    let ActionBarProps { words, offer, on } = props;
    let buttons = offer.actions.iter().map(|action| action.view("action", on));
    let let_go = send(on, Msg::Select(Selection::Nothing));
    let label = words.stage.actions(&offer.title);
    translatable(html! {
        <div class="actions" role="toolbar" aria-label={label}>
            <span class="what"><b translate="no">{ &offer.title }</b>{ " " }<span>{ &offer.detail }</span>
            </span>
            <span class="parts">{ for buttons }</span>
            { icon::button(words.stage.deselect, icon::cross(), let_go) }
        </div>
    })
}

/// A button that runs a command. Its tooltip shows the command as you would type it.
pub fn command_button(
    class: &'static str,
    label: Html,
    command: Command,
    on: &Callback<Msg>,
) -> Html {
    let (title, onclick) = (command.to_string(), send(on, Msg::Run(command)));
    html! { <button {class} {title} data-verbatim="title" {onclick}>{ label }</button> }
}

/// The action bar for the selection.
pub fn bar(words: Words, frame: &Frame, selection: Selection, on: &Callback<Msg>) -> Html {
    let offer = offer(words, frame, selection);
    offer.map_or_else(Html::default, |offer| html! { <ActionBar {words} {offer} {on} /> })
}
