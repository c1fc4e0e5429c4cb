//! Creates the terminals and the inspector from the lab's values.

use crate::{
    inspect::{About, Answer, Inspector, Panel, Seen, TABS},
    lab::Lab,
    look::Look,
    msg::{Msg, Pane},
    panes::Width,
    present::{
        frame::{Frame, Standing},
        inspect::{Header, Options, Read},
        suggest,
        versions::VersionsView,
    },
    terminal::{Completion, Terminals},
};
use engine::script::complete;
use std::{
    cell::{Cell, RefCell, RefMut},
    rc::Rc,
};
use yew::prelude::*;

/// What the terminals and the inspector need again and again. The callbacks are created only once, because new ones would cause a
/// redraw.
pub struct Slots {
    complete: Callback<String, Completion>,
    /// Changes the options of the inspector.
    go: Callback<Options>,
    on: Callback<Msg>,
    /// The data that was read for the inspector's last panel.
    read: RefCell<Read>,
    /// The lab's `record_id` when that was read.
    record_id: Cell<u32>,
}

impl Slots {
    pub fn new(lab: &Rc<RefCell<Lab>>, on: &Callback<Msg>) -> Slots {
        let lab = lab.clone();
        Slots {
            complete: Callback::from(move |line: String| completion(&lab.borrow(), &line)),
            go: on.reform(Msg::InspectAt),
            on: on.clone(),
            read: RefCell::default(),
            record_id: Cell::default(),
        }
    }

    /// Returns what was read from the lab's recording.
    fn read(&self, lab: &Lab) -> RefMut<'_, Read> {
        if self.record_id.replace(lab.record_id) != lab.record_id {
            self.read.take();
        }
        self.read.borrow_mut()
    }

    /// The releases and the next step, during a rehearsal.
    pub fn rehearsal(&self, lab: &Lab, look: &Look) -> Option<Rc<VersionsView>> {
        let is_shown = look.rehearses && look.words.is_whole();
        is_shown.then(|| self.read(lab).versions.view(lab.timeline()))
    }

    /// The terminals. An `advised` command replaces the usual suggestion.
    pub fn terminal(&self, lab: &Lab, advised: Option<String>) -> Html {
        let suggestion = advised.unwrap_or_else(|| suggest::command(&lab.scrollback.commands()));
        html! {
            <Terminals words={lab.words} {suggestion} open={lab.terminals.clone()} back={lab.scrollback.clone()} paused={!lab.playback.playing}
                playhead={lab.timeline().in_the_past().then(|| lab.timeline().cursor())}
                pending={lab.owed()} complete={self.complete.clone()}
                on={self.on.clone()} />
        }
    }

    /// The inspector for the chosen member, or else for the leader.
    pub fn inspector(&self, lab: &Lab, look: &Look, frame: &Frame) -> Html {
        let chosen = look.member.and_then(|id| frame.member(id));
        // a member that was never started has nothing to show yet
        let chosen = chosen.filter(|view| view.standing != Standing::Awaited);
        let member = chosen.or_else(|| frame.leader());
        let member = member.or_else(|| frame.members.first());
        let header = member.map(|view| Header {
            id: view.id,
            member: view.member,
            role: view.role,
            term: view.term,
        });
        let (timeline, marks, study) = (lab.timeline(), lab.marks(), lab.session.study.as_ref());
        let seen = member.filter(|_| look.panes.is_seen(Pane::Inside, Width::now()));
        let alerts = seen.map(|_| self.read(lab).monitor(timeline).alerts(timeline.now()));
        let alerts = alerts.as_deref().unwrap_or_default();
        let seen = seen.and_then(|member| {
            let machine = timeline.world().machine(member.id)?;
            Some(Seen {
                words: lab.words,
                timeline,
                frame,
                marks: &marks,
                alerts,
                member,
                machine,
                study,
            })
        });
        let answers = TABS.iter().map(|(tab, _)| seen.as_ref()?.answer(*tab));
        let answers: Vec<Option<Answer>> = answers.collect();
        let event = answers.iter().flatten().find_map(|answer| match answer.about {
            About::Moment(moment) => Some(moment),
            About::Member | About::Cluster | About::Command => None,
        });
        let panel = seen.and_then(|seen| {
            let read = &mut *self.read(lab);
            Panel::new(timeline, seen.member.id, look.tab, &look.options, (event, study), read)
        });
        html! {
            <Inspector words={lab.words} {header} tab={look.tab} {panel}
                {answers} members={frame.ids(false)} options={look.options.clone()}
                go={self.go.clone()} on={self.on.clone()} />
        }
    }
}

fn completion(lab: &Lab, line: &str) -> Completion {
    let world = lab.timeline().world();
    let names = complete::Names {
        members: world
            .machines()
            .map(|machine| machine.id)
            .chain(world.awaited().map(|(machine, _)| machine))
            .collect(),
        ids: world.cluster().into_iter().flat_map(|all| all.members()).map(|m| m.id).collect(),
        clients: world.clients().map(|client| client.id).collect(),
        etcdctl: world.etcdctl_release(),
    };
    let complete::Completion { start, candidates } = complete::complete(line, &names);
    Completion { replaces: start..line.len(), candidates }
}
