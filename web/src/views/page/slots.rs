//! Creates the terminals and the parts of the open level from the lab's values.

use super::{
    PageParts, composer,
    say::{self, Share},
    slide,
    view::View,
};
use crate::{
    browser::measure,
    ui::outlet::OutletHandle,
    views::{
        export::Slide,
        figure::FigurePainter,
        pictures::{
            content::why_down,
            inside::{self, Tables, view::Heading},
            lanes, menus,
            pace::Pacer,
            programs, stage,
        },
        story,
        terminal::{Card, CardProps, Completion, RequestList, Terminals, TerminalsProps},
        tools::{Inspector, Panel, Seen, Subject, begun, history, last_event},
    },
};
use account::Part;
use engine::{
    base::SmallSet,
    etcd::server::Request,
    lab::{insight, script::complete},
};
use figures::{gesture::Verb, read::disks::Disks};
use model::{
    present::{
        self,
        offers::offers,
        prepared::PreparedCommand,
        requests::{List, Page, Requests},
        tools::{
            inspect::{Header, Read},
            versions::VersionsView,
        },
    },
    state::{
        State,
        lab::{Lab, composer::requests},
        msg::{GestureMsg, Msg},
        stage::{
            Stage,
            mode::{CardMode, Narrator},
        },
        ui::{
            level::{Level, Tab, Tool},
            options::Options,
        },
    },
};
use std::{
    cell::{Cell, RefCell, RefMut},
    rc::Rc,
};
use yew::prelude::*;

/// What the open level adds to the page. At the cluster, most of it is empty.
#[derive(Default)]
pub struct LevelParts {
    pub headline: Html,
    /// The sentence below the headline of a close-up or a tool.
    pub about: String,
    pub stage: Html,
    /// The column below the prompt.
    pub column: Html,
    pub why: Html,
    /// What the prompt suggests.
    pub command: Option<String>,
    pub offers: Vec<PreparedCommand>,
}

/// What the terminals and the panels need again and again. The callbacks are created only once, because new ones would cause a
/// redraw.
pub struct Slots {
    complete: Callback<String, Completion>,
    requests: Rc<RefCell<ReadRequests>>,
    list_requests: Callback<Option<Page>, List>,
    /// Changes the options of the panels.
    go: Callback<Options>,
    on: Callback<Msg>,
    /// The data that was read for the last panels.
    read: RefCell<Read>,
    /// The lab's `record_id` when that was read.
    record_id: Cell<u32>,

    disks: RefCell<Disks>,
    pacer: RefCell<Pacer>,
    picture: OutletHandle,
}

/// The requests of real programs in the recording with this ID.
#[derive(Default)]
struct ReadRequests {
    record_id: u32,
    requests: Requests,
}

impl ReadRequests {
    fn of_lab(&mut self, lab: &Lab) -> &mut Requests {
        if std::mem::replace(&mut self.record_id, lab.record_id) != lab.record_id {
            self.requests = Requests::default();
        }
        &mut self.requests
    }
}

impl Slots {
    pub fn new(state: &Rc<RefCell<State>>, on: &Callback<Msg>) -> Slots {
        let state = state.clone();
        let requests = Rc::<RefCell<ReadRequests>>::default();
        let listed = state.clone();
        Slots {
            requests: requests.clone(),
            list_requests: Callback::from(move |page| {
                let lab = &listed.borrow().stage.lab;
                requests.borrow_mut().of_lab(lab).list(lab.timeline(), page)
            }),
            complete: Callback::from(move |line: String| {
                completion(&state.borrow().stage.lab, &line)
            }),
            go: on.reform(Msg::InspectAt),
            on: on.clone(),
            read: RefCell::default(),
            record_id: Cell::default(),

            disks: RefCell::default(),
            pacer: RefCell::default(),
            picture: OutletHandle::default(),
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
    pub fn rehearsal(&self, state: &State) -> Option<Rc<VersionsView>> {
        let (lab, is_shown) =
            (&state.stage.lab, state.stage.mode().narrator == Narrator::Rehearsal);
        is_shown.then(|| self.read(lab).versions.view(lab.timeline()))
    }

    /// Returns how many requests of real programs there are to list. A lesson shows its own in the terminal.
    pub fn request_count(&self, state: &State) -> usize {
        let (lab, mode) = (&state.stage.lab, state.stage.mode());
        if mode.file.is_some() || mode.has_text() {
            return 0;
        }
        self.requests.borrow_mut().of_lab(lab).count(lab.timeline())
    }

    fn terminals(&self, view: &View) -> TerminalsProps {
        let lab = &view.state.stage.lab;
        TerminalsProps {
            words: view.words,
            open: lab.terminals.open.clone(),
            back: lab.terminals.scrollback.clone(),
            pending: lab.owed(),
            paused: !lab.clock.playback.playing,
            playhead: lab.timeline().in_the_past().then(|| lab.timeline().cursor()),
            complete: self.complete.clone(),
            on: self.on.clone(),
        }
    }

    /// The client's card, and the pane of the terminals if that's open. An `advised` command replaces the usual suggestion.
    pub fn parts(&self, view: &View, advised: Option<String>) -> PageParts {
        let View { words, state, ui, mode, .. } = *view;
        let CardMode { has_composer, has_answers, is_quoting, .. } = mode.card;
        let advised = if has_composer { None } else { advised };
        let card = CardProps {
            terminals: self.terminals(view),
            suggestion: state.stage.prompt().suggestion(advised.clone()),
            quoted: if is_quoting { story::command(&state.stage) } else { None },
            advised,
            draft: ui.draft.clone(),
            shows_answers: has_answers,
            is_unfolded: ui.shows_options,
            is_on_slide: mode.is_slide,
            composer: has_composer.then(|| composer::composer(view, &self.on)),
        };
        if !view.has_large_card() {
            return PageParts { card: Some(html! { <Card ..card /> }), terminal: Html::default() };
        }

        let lab = &state.stage.lab;
        let terminal = html! {
            <div class="terminal-place">
                <Terminals ..card />
                if view.requests > 0 || lab.is_live() {
                    <RequestList {words} count={view.requests} cursor={lab.timeline().cursor()}
                        record_id={lab.record_id} read={self.list_requests.clone()} on={self.on.clone()} />
                }
            </div>
        };
        PageParts { card: None, terminal }
    }

    /// Everything that depends on the level.
    pub fn level(&self, view: &View) -> LevelParts {
        let ui = view.ui;
        self.mark_subjects(view);
        let mut parts = LevelParts::default();
        if matches!(ui.level, Level::Tool(_)) || ui.why.is_some() {
            parts = self.panels(view).unwrap_or_default();
        }
        match ui.level {
            Level::Cluster => parts.stage = self.picture.around(self.members(view)),
            Level::Rows | Level::Terms | Level::Lanes | Level::Member => {
                parts.stage = self.picture.around(self.members(view));
                self.story(view, &mut parts);
            }
            Level::Programs => self.programs(view, &mut parts),
            Level::Part(part) => self.close_up(part, view, &mut parts),
            Level::Tool(_) => drop(self.pacer.take()),
        }
        parts
    }

    /// Draws the ring, the rows, the lanes or a member again, and leaves the rest of the page as it is.
    pub fn redraw_picture(&self, view: &View) {
        self.picture.replace(self.members(view));
    }

    /// Lets the next picture appear at once, because it doesn't take the last one's place.
    pub fn forget_picture(&self) {
        self.pacer.take();
    }

    /// Returns the picture on the stage with its headline.
    pub fn slide(&self, view: &View, painter: FigurePainter) -> Slide {
        slide::of_stage(view, self.pacer.borrow().subjects.clone(), painter)
    }

    /// Has the picture mark what the headline names. A text that leads has its own marks.
    fn mark_subjects(&self, view: &View) {
        let is_told = !view.mode.has_text()
            && view.example.as_ref().is_none_or(|it| it.own_words.is_none())
            && say::share(view) == Share::Whole
            && view.twin.is_none()
            && view.ui.level.part().is_none()
            && view.ui.level != Level::Programs
            && (view.ui.level != Level::Lanes || view.claim.step.is_some());
        self.pacer.borrow_mut().subjects = if is_told { view.claim.subjects() } else { Vec::new() };
    }

    /// The ring, the rows, the lanes or a member.
    fn members(&self, View { words, state, frame, .. }: &View) -> Html {
        if state.stage.ui.level == Level::Lanes {
            return lanes::stage(
                *words,
                &state.stage,
                frame,
                &mut self.pacer.borrow_mut(),
                &self.on,
            );
        }
        let draw = if state.stage.ui.level == Level::Cluster { stage::ring } else { stage::stage };
        draw(
            *words,
            &state.stage,
            frame,
            &mut self.disks.borrow_mut(),
            &mut self.pacer.borrow_mut(),
            &self.on,
        )
    }

    fn story(&self, view: &View, parts: &mut LevelParts) {
        let View { words, state, .. } = *view;
        parts.headline = story::headline(words, &state.stage, &self.on);
        // a lesson's own buttons lead through the story that it tells
        if let Some(open) = view.mode.story
            && !view.mode.step.leads_story
        {
            parts.column = story::details(words, &state.stage, open, &self.on);
        }
    }

    /// A close-up: its picture or its tables, its answer, and what to try.
    fn close_up(&self, part: Part, view: &View, parts: &mut LevelParts) {
        let View { words, state, .. } = *view;
        let Stage { lab, ui, .. } = &state.stage;
        let Some(member) = state.stage.member().and_then(|id| view.frame.member(id)) else {
            return;
        };

        let (timeline, disks) = (lab.timeline(), &mut self.disks.borrow_mut());
        let omitted = present::stage::omitted(&state.stage);
        let heading = match view.mode.has_text() {
            true if view.mode.is_figure && omitted.details => Heading::None,
            true => Heading::Answer,
            false => Heading::Tabs,
        };
        let (size, percent) = inside::view::room(ui.stage.size(), heading);
        let figure = present::stage::figure(&state.stage);
        let options = &present::stage::options(
            words.pictures(),
            measure::theme(),
            &state.stage,
            &figure,
            ui.stage,
        );
        let drawn = inside::close_up(&state.stage, &view.frame, part, size, options, disks);
        let Some((mut close_up, machine)) = drawn.zip(timeline.world().machine(member.id)) else {
            return;
        };
        let tables =
            Tables { words, timeline, steps: lab.steps(), machine, choice: &options.choice };
        let details = ui.options.tables.then(|| tables.of_part(part, disks));

        let mut pacer = self.pacer.borrow_mut();
        let placement = inside::view::Placement {
            words,
            part,
            member,
            omitted,
            has_txn: matches!(requests(timeline).next(), Some(Request::Txn(_)))
                || state.stage.prompt().verb() == Verb::Txn,
            percent,
            heading,
            playing: pacer.show(words, std::mem::take(&mut close_up.scene), &state.stage),
            previous: pacer.previous.clone(),
            choose: self.on.reform(move |choice| Msg::Gesture(GestureMsg::Choose(part, choice))),
        };
        parts.stage = inside::view::stage(&close_up, &placement, details, &self.on);
        parts.headline = html! { <h1>{ close_up.answer }</h1> };
        let is_lost = close_up.more.is_empty() && !machine.is_up();
        parts.about = if is_lost {
            why_down(words, timeline.world(), member.id).into()
        } else {
            close_up.more
        };
        parts.command = close_up.command;
        if !view.mode.has_text() {
            parts.offers = offers(lab, machine, part, &options.choice, &mut disks.wal);
        }
    }

    /// The picture of programs, its answer, and the ways to start one.
    fn programs(&self, view: &View, parts: &mut LevelParts) {
        let View { words, state, mode, .. } = *view;
        let (width, height) = state.stage.ui.stage.size();
        if width == 0 {
            return;
        }
        let options = present::stage::options(
            words.pictures(),
            measure::theme(),
            &state.stage,
            &present::stage::figure(&state.stage),
            state.stage.ui.stage,
        );
        let world = state.stage.lab.timeline().world();
        let has_offers = mode.invites_play() && !mode.step.has_task;
        // a figure has no room for the code, so there it follows the offers
        let has_code = has_offers && !mode.is_figure && !insight::programs::all(world).is_empty();
        let size = (
            width as i32,
            height.saturating_sub(if has_code { programs::CODE_HEIGHT } else { 0 }) as i32,
        );
        let Some(picture) = programs::picture(
            words,
            &state.stage,
            &view.frame,
            size,
            &options,
            &mut self.disks.borrow_mut(),
        ) else {
            return;
        };

        parts.headline = html! { <h1>{ programs::answer(words, &picture.view) }</h1> };
        parts.about = words.programs.about.into();
        let code = |is_shown: bool| {
            if is_shown {
                programs::go_code(words, &picture.view, mode.step.hides_outcome)
            } else {
                Html::default()
            }
        };
        if has_offers {
            let offers = programs::offers(words, world, &picture.view, &self.on);
            parts.column = html! { <>{ offers }{ code(mode.is_figure) }</> };
        }
        let code = code(has_code);
        parts.stage = programs::stage(
            words,
            &state.stage,
            picture,
            code,
            &mut self.pacer.borrow_mut(),
            &self.on,
        );
    }

    /// The picture above the History panel.
    fn history(&self, view: &View) -> Html {
        let Stage { lab, ui, .. } = &view.state.stage;
        let width = (ui.stage.width as i32 - AXIS_MARGIN).max(240);
        let operations = self.read(lab).history.view(lab.timeline(), &ui.options.history_key);
        history::figure(view.words, operations, (width, ui.stage.height as i32 * 2 / 3), &self.on)
    }

    /// The tool, and Why.
    fn panels(&self, view: &View) -> Option<LevelParts> {
        let View { words, because, ref frame, .. } = *view;
        let Stage { lab, ui, .. } = &view.state.stage;
        let member = frame.member(view.state.stage.member()?)?;
        let (timeline, steps, study) =
            (lab.timeline(), lab.steps().all(), lab.session.study.as_ref());
        drop(self.read(lab)); // forgets what was read from another recording
        let machine = timeline.world().machine(member.id)?;
        let context =
            Seen { words, timeline, frame, steps, read: &self.read, member, machine, study };
        let draw = |tab, header: Option<Header>, has_first_line: bool| {
            let figure =
                if tab == Tab::Tool(Tool::History) { self.history(view) } else { Html::default() };
            let event =
                if tab == Tab::Why { last_event(&context).map(|step| step.moment) } else { None };
            let answer = has_first_line.then(|| begun(&context.answer(tab)));
            let options = ui.options.clone();
            let read = &mut *self.read(lab);
            let panel = Panel::new(
                timeline,
                member.id,
                tab,
                &options,
                Subject { event, because, study },
                read,
            );
            // Why may explain another moment, and then the panel itself says what happened
            let is_other = matches!(&panel, Some(Panel::Why(view)) if Some(view.moment) != event);
            let first_line = if is_other { None } else { answer };
            let member_buttons = html! { if header.is_some() { { menus::member::buttons(words, frame, member.id, &self.on) } } };
            html! {
                <Inspector {words} {header} {member_buttons} {tab} {panel} {figure} {options} go={self.go.clone()}
                    {first_line} on={self.on.clone()} />
            }
        };
        let mut parts = LevelParts::default();
        if let Level::Tool(tool) = ui.level {
            let tab = Tab::Tool(tool);
            let header = Header { role: member.role, term: member.term };
            // these have a headline of their own, so the answer goes above the picture
            let is_guided = view.mode.has_text()
                || view.example.as_ref().is_some_and(|it| it.own_words.is_some());
            parts.stage = draw(tab, ui.level.has_member().then_some(header), is_guided);
            parts.headline = html! { <h1>{ begun(&words.inspect.sentence(context.answer(tab).trim_end_matches(['.', '。']))) }</h1> };
            parts.about = words.inspect.about(tool).into();
        }
        if ui.why.is_some() {
            parts.why = draw(Tab::Why, None, because.is_none());
        }
        Some(parts)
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
    let complete::Completion { start, mut candidates } = complete::complete(line, &names);
    if takes_lease(&line[..start]) {
        let servers = world.machines().filter_map(|machine| machine.server.as_ref());
        let leases = servers.flat_map(|server| server.lessor().leases());
        let ids = SmallSet::from_iter(leases.map(|lease| format!("{:016x}", lease.id)));
        candidates.extend(ids.into_iter().filter(|id| id.starts_with(&line[start..])));
    }
    Completion { replaces: start..line.len(), candidates }
}

/// Returns true if a lease's ID comes after this text.
fn takes_lease(before: &str) -> bool {
    let command = before.rsplit(';').next().unwrap_or_default();
    let mut words = command.split_whitespace().filter(|word| !word.starts_with('-')).rev();
    let is_argument = matches!(
        (words.next(), words.next()),
        (Some("keep-alive" | "revoke" | "timetolive"), Some("lease"))
    );
    before.ends_with("--lease=") || is_argument && before.ends_with(' ')
}

/// The room beside the time axis, as in `static/styles/tools/panels.css`.
const AXIS_MARGIN: i32 = 34;

#[cfg(test)]
mod tests {
    use super::takes_lease;

    #[test]
    fn an_id_is_offered_wherever_a_command_takes_a_lease() {
        for before in ["put a 1 --lease=", "lease keep-alive --once ", "c2: lease revoke "] {
            assert!(takes_lease(before), "{before}");
        }
        for before in ["lease grant ", "lease revoke 7b ", "lease revoke --endpoints=", "revoke "] {
            assert!(!takes_lease(before), "{before}");
        }
    }
}
