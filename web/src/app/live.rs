//! The page's connection to the program that has served it, if that's `cargo xtask cluster`. It asks for the cluster's new actions
//! several times a second, and posts the visitor's commands. `cluster/src/net/page.rs` has the other end.

use super::App;
use crate::browser::{device, dom, loaded};
use engine::lab::script::share;
use gloo_timers::callback::Timeout;
use model::state::{
    State,
    msg::{LiveMsg, Msg},
    storage::device::Device,
    ui::notice::Noticed,
};
use wasm_bindgen_futures::spawn_local;

/// The live cluster.
#[derive(Default)]
pub struct Link {
    /// Which run of the program it is, and the addresses of its members.
    run: String,
    pub endpoints: String,
    /// Why nothing more will be fed.
    end: Option<Noticed>,
    timer: Option<Timeout>,
    is_asking: bool,
    /// How many questions in a row have got no answer.
    misses: u32,
    /// The cluster was reset. The page joins its new run as soon as the visitor wants the present.
    pub has_new_run: bool,
}

impl Link {
    /// Takes the answer about the actions after the first `from`.
    fn receive(&mut self, from: Option<usize>, text: Option<&str>, state: &mut State) {
        self.is_asking = false;
        self.misses = if text.is_some() { 0 } else { self.misses + 1 };
        let had_new_run = std::mem::take(&mut self.has_new_run);
        let head = text.and_then(|text| {
            let (status, rest) = text.lines().next()?.split_once(' ')?;
            Some((status, rest.split_once(' ')?))
        });
        match (head, text.and_then(|text| share::from_text(text).ok())) {
            (Some((_, (run, _))), _) if from.is_some() && run != self.run => {
                self.has_new_run = true
            }
            // the visitor has opened another run meanwhile
            (Some(_), Some(_)) if from.is_some() && from != state.stage.lab.timeline().fed() => {}
            (Some((status, (run, endpoints))), Some(part)) => {
                self.run = run.into();
                self.endpoints = endpoints.into();
                self.end = (status == "full").then_some(Noticed::LiveFull);
                if from.is_some() {
                    return state.stage.lab.feed(part);
                }
                state.navigator().join_live(part);
                if had_new_run {
                    state.stage.ui.inform(Noticed::LiveReset);
                }
            }
            // a reload aborts the question that is on its way, and the page must be saved as live
            _ if state.stage.lab.is_live() && (1..MISSES_MAX).contains(&self.misses) => {}
            _ if state.stage.lab.is_live() => self.end = Some(Noticed::LiveGone),
            _ => state.stage.ui.warn(Noticed::LiveGone),
        }
    }
}

impl App {
    /// Looks whether there's a live cluster, and joins it unless the address leads somewhere else.
    pub(super) fn find_live(&mut self) {
        self.live = device::Browser.has_live_cluster().then(Link::default);
        if self.live.is_some() && self.state.borrow().bar.wants_live {
            self.ask_live(None);
        }
    }

    pub(super) fn change_live(&mut self, msg: LiveMsg, state: &mut State) -> Option<()> {
        let link = self.live.as_mut()?;
        match msg {
            LiveMsg::Join => {
                state.navigator().go_home();
                state.stage.ui.notice = None;
                if state.stage.lab.is_live() {
                    state.stage.lab.go_live();
                } else {
                    self.ask_live(None);
                }
            }
            LiveMsg::Leave => state.stage.lab.leave_live(),
            LiveMsg::Ask => {
                link.timer = None;
                self.ask_live(Some(state.stage.lab.timeline().fed()?));
            }
            LiveMsg::Ran(number, answer) => state.stage.own_run_mut().ran_live(number, answer),
            LiveMsg::Fed(from, text) => link.receive(from, text.as_deref(), state),
        }
        Some(())
    }

    fn ask_live(&mut self, from: Option<usize>) {
        self.live.iter_mut().for_each(|link| link.is_asking = true);
        let on = self.on.clone();
        spawn_local(async move {
            let text = loaded::fetched(&format!("live?{}", from.unwrap_or(0)), None).await.ok();
            on.emit(Msg::Live(LiveMsg::Fed(from, text)));
        });
    }

    /// Posts the visitor's commands, and asks for more actions soon. Once the last of them has been shown, the run is an ordinary one.
    pub(super) fn keep_up_with_live(&mut self, state: &mut State) -> Option<()> {
        let link = self.live.as_mut()?;
        let lab = &mut state.stage.lab;
        for (number, line) in std::mem::take(&mut lab.live.outbox) {
            let on = self.on.clone();
            spawn_local(async move {
                let answer = loaded::fetched("begin", Some(&line)).await.map(drop);
                on.emit(Msg::Live(LiveMsg::Ran(number, answer)));
                on.emit(Msg::Live(LiveMsg::Ask));
            });
        }
        lab.timeline().fed()?;
        if link.has_new_run {
            if lab.clock.playback.is_live && !link.is_asking {
                self.ask_live(None);
            }
        } else if let Some(what) = link.end.take_if(|_| lab.timeline().is_full()) {
            lab.leave_live();
            state.stage.ui.warn(what);
        } else if link.end.is_none() && !link.is_asking && !dom::document().hidden() {
            let on = self.on.clone();
            link.timer.get_or_insert_with(|| {
                Timeout::new(ASK_MS, move || on.emit(Msg::Live(LiveMsg::Ask)))
            });
        }
        Some(())
    }
}

/// The pause between two questions to the live cluster.
const ASK_MS: u32 = 100;
/// After this many questions without an answer, the live cluster is gone.
const MISSES_MAX: u32 = 5;
