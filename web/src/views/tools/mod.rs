//! The panels: the tools, and why things happened.
//!
//! This file lists the panels. Each panel has a file of its own, with its answer in one line and
//! its picture. A panel is drawn from a value and reports only where the visitor wants to go. The
//! values of larger panels are in `present`.
//!
//! # Adding a tool
//!
//! 1. Add it to `Tool` and `Tool::MENU` in `web/model/src/state/ui/level.rs`, and name it for
//!    lessons in `View` of `engine/src/lab/lesson/view.rs`. In the first file,
//!    `Tool::FOR_LEARNERS` and `Level::has_member` may need it too.
//! 2. List it here, and draw it in a new file of this folder.
//! 3. Declare its words in `web/model/src/text/en/`. `tools` and `purposes` in
//!    `web/model/src/text/en/inspect.rs` have the order of the menu.

mod alerts;
mod ask;
mod curve;
pub(crate) mod history;
mod inspector;
pub(crate) mod journal;
mod metrics;
mod metrics_chart;
mod odds;
mod users;
pub mod versions;
mod why;

use account::{
    cluster::frame::{Frame, MemberView},
    steps::Step,
};
pub(crate) use ask::answer;
use engine::{
    base::{MachineId, NOWHERE},
    lab::script::study::Study,
    sim::{Machine, MomentId, timeline::Timeline},
};
use figures::read::history::HistoryView;
pub use inspector::{Inspector, InspectorProps, begun};
use inspector::{breakpoint_button, command_button, window};
use model::{
    present::tools::{
        alerts::AlertsView,
        because::Because,
        inspect::Read,
        journal::JournalView,
        metrics::MetricsView,
        odds::OddsView,
        users::UsersView,
        versions::VersionsView,
        why::{WhyView, around, explained},
    },
    state::{
        msg::Msg,
        ui::{
            level::{Tab, Tool},
            options::Options,
        },
    },
    text::Words,
};
use std::{cell::RefCell, rc::Rc};
pub(crate) use why::card;
pub use why::last_event;
use yew::prelude::*;

/// What the chosen tab shows.
#[derive(Clone, PartialEq, Debug)]
pub enum Panel {
    Journal(Rc<JournalView>),
    Why(Rc<WhyView>),
    Metrics(Rc<MetricsView>),
    Alerts(Rc<AlertsView>),
    Users(Rc<UsersView>),
    Versions(Rc<VersionsView>),
    Odds(Rc<OddsView>),
    History(Rc<HistoryView>),
    /// The process is down. This tab would show its memory, which is gone.
    Down,
}

/// What Why and Odds are about.
#[derive(Clone, Copy, Default)]
pub struct Subject<'a> {
    /// For Why: the last event on the timeline.
    pub event: Option<MomentId>,
    /// For Why: the headline that the visitor asked about.
    pub because: Option<&'a Rc<Because>>,
    /// For Odds.
    pub study: Option<&'a Study>,
}

impl Panel {
    /// Returns what a tab shows of a member at the playhead, or None if there's no such member.
    pub fn new(
        timeline: &Timeline,
        member: MachineId,
        tab: Tab,
        options: &Options,
        subject: Subject,
        read: &mut Read,
    ) -> Option<Panel> {
        let world = timeline.world();
        let machine = world.machine(member)?;
        let server = machine.server.as_ref();
        Some(match tab {
            Tab::Tool(Tool::Journal) => {
                let (options, index) = (&options.journal, &mut read.journal);
                Panel::Journal(Rc::new(JournalView::new(timeline, member, options, index)))
            }
            Tab::Tool(Tool::Metrics) => {
                Panel::Metrics(Rc::new(MetricsView::new(timeline, member, options.stretch)))
            }
            Tab::Tool(Tool::Alerts) => {
                Panel::Alerts(Rc::new(AlertsView::new(timeline, read.monitor(timeline))))
            }
            Tab::Tool(Tool::Users) => server.map_or(Panel::Down, |server| {
                Panel::Users(Rc::new(UsersView::new(server, options)))
            }),
            Tab::Tool(Tool::Versions) => Panel::Versions(read.versions.view(timeline)),
            Tab::Tool(Tool::Odds) => Panel::Odds(Rc::new(OddsView::new(timeline, subject.study))),
            Tab::Tool(Tool::History) => {
                Panel::History(read.history.view(timeline, &options.history_key))
            }
            Tab::Why => {
                let member = if options.everybody { NOWHERE } else { member };
                let mut view = WhyView::new(timeline, explained(timeline, subject.event), member);
                (view.before, view.after) = around(timeline, timeline.cursor(), member);
                view.ask(timeline, options.ask.as_ref());
                view.because = subject.because.cloned();
                Panel::Why(Rc::new(view))
            }
        })
    }

    /// Draws the panel.
    fn draw(&self, props: &InspectorProps) -> Html {
        let words = props.words;
        match self {
            Panel::Why(view) => draw::<why::WhyPanel, _>(view, props),
            Panel::Journal(view) => draw::<journal::JournalPanel, _>(view, props),
            Panel::Metrics(view) => draw::<metrics::MetricsPanel, _>(view, props),
            Panel::Alerts(view) => draw::<alerts::AlertsPanel, _>(view, props),
            Panel::Users(view) => draw::<users::UsersPanel, _>(view, props),
            Panel::Versions(view) => draw::<versions::VersionsPanel, _>(view, props),
            Panel::Odds(view) => draw::<odds::OddsPanel, _>(view, props),
            Panel::History(view) => draw::<history::HistoryPanel, _>(view, props),
            Panel::Down => html! { <p class="empty">{ words.inspect.down }</p> },
        }
    }
}

/// What a panel is drawn from, and where the visitor can go from it.
#[derive(Clone, Properties, PartialEq)]
pub struct PanelProps<V: PartialEq> {
    pub words: Words,
    pub view: Rc<V>,
    pub options: Options,
    /// Changes what the visitor has chosen in the panels.
    pub go: Callback<Options>,
    pub on: Callback<Msg>,
}

fn draw<C, V>(view: &Rc<V>, props: &InspectorProps) -> Html
where
    C: BaseComponent<Properties = PanelProps<V>>,
    V: PartialEq + 'static,
{
    let props = PanelProps {
        words: props.words,
        view: view.clone(),
        options: props.options.clone(),
        go: props.go.clone(),
        on: props.on.clone(),
    };
    html! { <C ..props /> }
}

/// The selected member and its surroundings, in which panels find their answers.
pub struct Seen<'a> {
    pub words: Words,
    pub timeline: &'a Timeline,
    pub frame: &'a Frame,
    /// The steps of the run.
    pub steps: &'a [Step],
    /// What was read from the recording for earlier pictures.
    pub read: &'a RefCell<Read>,
    pub member: &'a MemberView,
    pub machine: &'a Machine,
    pub study: Option<&'a Study>,
}

impl Seen<'_> {
    /// Returns a panel in one line.
    pub fn answer(&self, tab: Tab) -> String {
        match tab {
            Tab::Why => why::answer(self),
            Tab::Tool(Tool::Journal) => journal::answer(self),
            Tab::Tool(Tool::Metrics) => metrics::answer(self),
            Tab::Tool(Tool::Alerts) => alerts::answer(self),
            Tab::Tool(Tool::Users) => users::answer(self),
            Tab::Tool(Tool::Versions) => versions::answer(self),
            Tab::Tool(Tool::Odds) => odds::answer(self),
            Tab::Tool(Tool::History) => history::answer(self),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::sim::Scenario;
    use model::state::lab::Lab;

    /// Returns a panel's answer for the leader, after these commands.
    fn after(lines: &str, tab: Tab) -> String {
        let scenario = Scenario { members: 5, seed: 7, ..Scenario::default() };
        let mut lab = Lab::new(scenario);
        let _ = lab.run_to_end("run until leader; run 1s");
        let _ = lab.run_to_end(lines);
        let (frame, steps, timeline) =
            (account::cluster::frame(lab.timeline()), lab.steps(), lab.timeline());
        let member = frame.leader().expect("there is a leader");
        let machine = timeline.world().machine(member.id).expect("it's a member");
        let read = &RefCell::default();
        let context = Seen {
            words: Words::EN,
            timeline,
            frame: &frame,
            steps: steps.all(),
            read,
            member,
            machine,
            study: None,
        };
        context.answer(tab)
    }

    #[test]
    fn each_panel_has_an_answer() {
        let (alerts, users) = (&Words::EN.alerts, &Words::EN.users);
        for (lines, tab, text) in [
            ("put a 1", Tab::Tool(Tool::Alerts), alerts.no_alerts),
            ("crash n1; run 5s", Tab::Tool(Tool::Alerts), &alerts.alert_pending("n1 is down")),
            ("crash n1; run 12s", Tab::Tool(Tool::Alerts), &alerts.alert_firing("n1 is down")),
            (
                "crash n1; run 12s; restart n1; run 5s",
                Tab::Tool(Tool::Alerts),
                &alerts.alert_over("n1 is down"),
            ),
            ("run 1s", Tab::Tool(Tool::Users), users.auth_off),
            ("user add root:a; auth enable; run 1s", Tab::Tool(Tool::Users), users.auth_on),
        ] {
            assert_eq!(after(lines, tab), text);
        }
        assert!(after("put a 1", Tab::Why).contains("leader"));
    }
}
