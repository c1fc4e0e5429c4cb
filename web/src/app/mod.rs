//! The application: the component that holds the page's state. A [`Msg`] comes in, the lab changes, and a [`View`] goes out.
//! Between two moments the application does nothing: packets move by themselves (see [`crate::views::cluster::packets`]), and a timer
//! wakes it when the next event is due.

pub mod live;

mod change;
mod hall;
mod keep;
mod open;

use crate::{
    browser::{
        self, dom,
        embed::{self, LessonPlace},
        js, kept, language, loaded,
        workers::Workers,
    },
    present::{
        branches::{BranchesView, TwinView},
        cluster::{frame::Frame, path},
    },
    state::{
        address,
        lab::{self, Lab, Selection, runs::Kept},
        look::{
            Dialog, Look,
            level::{Level, Tool},
            notice::{Notice, Source},
            panes::{Panes, Width},
        },
        msg::{Msg, Then},
    },
    text::Words,
    views::{
        cluster::{
            geometry::Layout,
            packets::{Clock, Packets},
        },
        files,
        lanes::{Lanes, LanesLook, Scene},
        lesson::{self, LessonMsg},
        member::{self, following},
        page::{self, Places, slots::Slots, view::View},
        tour,
    },
};
use engine::{
    base::MachineId,
    lab::script::share::open::Opening,
    sim::{MomentId, PacketId},
};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::{cell::RefCell, rc::Rc};
use yew::prelude::*;

/// The page's initial properties.
#[derive(Clone, Properties, PartialEq)]
pub struct AppProps {
    pub words: Words,
}

impl From<Words> for AppProps {
    fn from(words: Words) -> AppProps {
        AppProps { words }
    }
}

/// The page.
pub struct App {
    lab: Rc<RefCell<Lab>>,
    look: Look,
    frame: Rc<Frame>,
    /// The frame of the cluster's picture. It stands still while that's hidden, so nothing is drawn.
    drawn: Rc<Frame>,
    /// When the page was last drawn, by the real clock.
    drawn_at: f64,
    /// The space-time diagram, or `None` while it's hidden.
    scene: Option<Rc<Scene>>,
    layout: Rc<Layout>,
    places: Places,
    slots: Slots,
    packets: Packets,
    /// The run beside yours, and its packets.
    twin: Option<Rc<TwinView>>,
    twin_layout: Rc<Layout>,
    twin_packets: Packets,
    workers: Workers,
    on: Callback<Msg>,
    timer: Option<Timeout>,
    /// The run will be saved soon.
    saving: Option<Timeout>,
    /// The record that was last saved, and its number of actions.
    saved: (u32, usize),
    /// A confirmation that will disappear by itself.
    fading: Option<(Notice, Timeout)>,
    /// A link or file that is being replayed.
    opening: Option<(Source, Opening)>,
    hall: hall::Hall,
    live: Option<live::Link>,
    /// What the page around this one was last told.
    posted_place: LessonPlace,
    _listeners: Vec<EventListener>,
    _observers: [Option<browser::SizeObserver>; 2],
    /// The level and the member that the address names, until they're shown.
    linked: Option<(Level, Option<MachineId>)>,
    /// The selector of the element that gets the focus once it's drawn.
    focus: Option<String>,
    /// The words of the panels were already requested for what is open.
    asks_for_words: bool,
    /// They were requested ahead of time.
    has_prefetched: bool,
}

impl Component for App {
    type Message = Msg;
    type Properties = AppProps;

    fn create(ctx: &Context<App>) -> App {
        let words = ctx.props().words;
        let lab = Rc::new(RefCell::new(Lab::new(words, lab::newest(5, 1))));
        let link = ctx.link().clone();
        let on = Callback::from(move |msg| link.send_message(msg));
        js::install(&lab, &on);
        let slots = Slots::new(&lab, &on);
        let leaving = browser::ask_before_leaving(&lab, &on);
        let frame = Rc::new(lab.borrow().frame());
        let mut app = App {
            drawn: frame.clone(),
            frame,
            drawn_at: 0.0,
            scene: None,
            lab,
            look: Look::new(words),
            layout: Rc::default(),
            places: Places::default(),
            slots,
            packets: Packets::default(),
            twin: None,
            twin_layout: Rc::default(),
            twin_packets: Packets::default(),
            workers: Workers::default(),
            timer: None,
            fading: None,
            saving: None,
            saved: (0, 0),
            opening: None,
            hall: hall::Hall::default(),
            live: None,
            posted_place: LessonPlace::default(),
            _listeners: browser::listen(&on)
                .into_iter()
                .chain(embed::listen(&on))
                .chain(leaving)
                .collect(),
            _observers: [None, None],
            linked: None,
            focus: None,
            asks_for_words: false,
            has_prefetched: false,
            on,
        };
        browser::speak(words);
        browser::apply_theme(app.look.theme);
        {
            let mut lab = app.lab.borrow_mut();
            lab.runs.clock = Some(js_sys::Date::now);
            lab.runs.remember(kept::all());
        }
        app.save();
        let lab = app.lab.clone();
        app.load_fragment(&mut lab.borrow_mut());
        if Panes::take_stored_inside() && address::fragment().is_empty() {
            app.linked = Some((Level::Member, None));
        }
        if let Some((name, text, step)) = kept::lesson().filter(|_| address::fragment().is_empty())
        {
            app.on.emit(Msg::Lesson(LessonMsg::Own(name, text)));
            app.on.emit(Msg::Lesson(LessonMsg::Go(step)));
        }
        app.find_live();
        app.wake();
        app
    }

    fn update(&mut self, _ctx: &Context<App>, msg: Msg) -> bool {
        if matches!(msg, Msg::Wake) && self.advances_unseen() {
            return false;
        }
        if let Msg::Worker(msg) = msg {
            return self.workers.handle(msg, &mut self.lab.borrow_mut(), &self.on);
        }
        if matches!(msg, Msg::Live(crate::state::msg::LiveMsg::Ask)) {
            let lab = self.lab.clone();
            self.change_live(crate::state::msg::LiveMsg::Ask, &mut lab.borrow_mut());
            return false;
        }
        let (then, studies) = (msg.then(), self.lab.borrow().studies);
        if !matches!(msg, Msg::Wake) {
            self.lab.borrow_mut().catch_up(dom::clock_ms());
        }
        let was_playing = self.lab.borrow().playback.playing;
        let step = self.look.lessons.at();
        self.change(msg);
        if self.look.lessons.open.is_some() && self.look.lessons.at() != step {
            self.opening = None; // otherwise the opened run would replace the lesson's cluster
        }
        if self.lab.borrow().studies != studies {
            self.look.show(Level::Tool(Tool::Odds));
        }
        self.workers.feed(&mut self.lab.borrow_mut(), &self.on);
        let exported = self.lab.borrow_mut().exported.take();
        if let Some((member, older)) = exported {
            files::save(files::disk(self.lab.borrow().timeline().world(), member, older));
        }
        if then == Then::Keep {
            self.save();
        }
        match then {
            Then::Redraw => self.redraw(),
            Then::Wake | Then::Keep => self.wake(),
        }
        // any message may have started the clock, and only a timer keeps it going
        if self.lab.borrow().playback.playing && !was_playing && self.opening.is_none() {
            self.advance();
        }
        // closing a story may have brought the live cluster back
        self.keep_up_with_live();
        self.save_changes();
        self.fade();
        // load the words once each time that something opens; visitors who are offline see a notice and can try again
        let needs = !self.look.words.is_whole()
            && (self.twin.is_some() || self.look.shows_panels(self.lab.borrow().selection));
        // a visitor who has done something will soon open a member, and shouldn't wait then
        let may_need = !self.look.words.is_whole() && self.lab.borrow().has_actions();
        if needs && !self.asks_for_words {
            browser::load_all_words(&self.on);
        } else if may_need && !std::mem::replace(&mut self.has_prefetched, true) {
            wasm_bindgen_futures::spawn_local(async { _ = language::whole_english().await });
        }
        self.asks_for_words = needs;
        true
    }

    fn rendered(&mut self, _ctx: &Context<App>, first: bool) {
        if first {
            let on = self.on.clone();
            let resize = move |width, height| on.emit(Msg::ResizeStage(width, height));
            self._observers = [
                browser::watch_stage(&self.places.canvas, &self.on),
                browser::watch(&self.places.stage, resize),
            ];
        }
        if let Some(selector) = self.focus.take() {
            dom::focus(&selector);
        }
        if self.look.level != Level::Cluster {
            self.twin_packets = Packets::default();
            return;
        }
        let Some(layer) = self.places.layer.cast::<web_sys::Element>() else {
            self.packets = Packets::default(); // the stage is a table, so there are no packets to move
            return;
        };
        let lab = self.lab.borrow();
        let rate = if lab.playback.playing { lab.playback.rate() } else { 0.0 };
        // packets that arrive within a few frames aren't worth an animation
        let still = rate > 1.0 || dom::media("(prefers-reduced-motion: reduce)");
        let clock = Clock { now: self.frame.now, room: dom::clock_ms(), rate, still };
        self.packets.show(&layer, &self.frame, &self.layout, clock);
        self.packets.follow(&self.followed(&lab));
        let selected = if let Selection::Packet(id) = lab.selection { Some(id) } else { None };
        self.packets.select(selected);
        match self.twin.as_ref().zip(self.places.twin_layer.cast::<web_sys::Element>()) {
            Some((twin, layer)) => {
                self.twin_packets.show(&layer, &twin.frame, &self.twin_layout, clock)
            }
            None => self.twin_packets = Packets::default(),
        }
    }

    fn view(&self, _ctx: &Context<App>) -> Html {
        let lab = self.lab.borrow();
        let view = self.view_of(&lab);
        let advised = view.rehearsal.as_ref().map(|it| it.advice.command());
        let inside =
            || (self.look.level == Level::Member).then(|| member::suggestion(&lab, &self.look));
        let level = self.slots.level(&lab, &self.look, &self.frame);
        let terminal = self.slots.terminal(&lab, advised.or_else(inside).or(level.command.clone()));
        let LanesLook { size, table, .. } = self.look.lanes;
        let lanes = html! {
            <Lanes words={self.look.words} scene={self.scene.clone()} {size} {table}
                on={self.on.clone()} />
        };
        page::draw(&view, &self.places, [terminal, lanes], level, &self.on)
    }
}

impl App {
    /// Advances virtual time to now, and redraws.
    fn wake(&mut self) {
        if self.continue_opening() {
            return;
        }
        self.advance();
        self.keep_up_with_live();
        self.redraw();
    }

    /// Advances virtual time if the page was drawn just now. Returns true if it can wait for the next wake: because the cluster
    /// is behind, or because that comes soon and no packets have to move. A busy cluster then gets the time.
    fn advances_unseen(&mut self) -> bool {
        let soon = if self.look.level == Level::Cluster { 0.0 } else { lab::FRAME_MS };
        self.opening.is_none()
            && dom::clock_ms() - self.drawn_at < UNSEEN_MS
            && self.advance().is_some_and(|ms| ms <= soon)
    }

    /// Advances virtual time, and sets the timer for the next event. Returns the milliseconds until then.
    fn advance(&mut self) -> Option<f64> {
        let start = dom::clock_ms();
        let busy = || dom::clock_ms() - start > BUSY_MS;
        let next = self.lab.borrow_mut().wake(start, busy);
        self.timer = None;
        next.into_iter().for_each(|ms| self.wake_in(ms.min(MOST_MS) as u32));
        next
    }

    /// Hides confirmations after a while. Errors stay.
    fn fade(&mut self) {
        let shown = self.look.notice.as_ref().filter(|notice| notice.is_confirmation());
        if self.fading.as_ref().map(|(notice, _)| notice) == shown {
            return;
        }
        self.fading = shown.cloned().map(|notice| {
            let (on, old) = (self.on.clone(), notice.clone());
            (notice, Timeout::new(CONFIRMED_MS, move || on.emit(Msg::Fade(old))))
        });
    }

    fn wake_in(&mut self, ms: u32) {
        let on = self.on.clone();
        self.timer = Some(Timeout::new(ms, move || on.emit(Msg::Wake)));
    }

    fn redraw(&mut self) {
        self.drawn_at = dom::clock_ms();
        self.show_linked();
        tour::look_around(&mut self.lab.borrow_mut(), &mut self.look);
        lesson::look_around(&mut self.lab.borrow_mut(), &mut self.look);
        following::look_around(&mut self.lab.borrow_mut(), &mut self.look);
        lesson::rewind_story(&mut self.lab.borrow_mut(), &mut self.look);
        self.hall.fit(self.look.presenting);
        let frame = self.lab.borrow().frame();
        if *self.frame != frame {
            self.frame = Rc::new(frame);
        }
        self.look.keep_member(&self.frame);
        if self.look.level == Level::Cluster {
            self.drawn = self.frame.clone();
        }
        {
            let lab = self.lab.borrow();
            self.look.speak(&lab.news, lab.playback.playing, dom::clock_ms());
        }
        let room = self.look.room;
        let (seats, clients) = (self.frame.seats(), self.frame.clients.len());
        // before the stage is measured, and while it's hidden, its size is 0
        let is_there = room.width > 0 && room.height > 0;
        if is_there && !self.layout.is_for(room, &seats, clients) {
            self.layout = Rc::new(Layout::new(room, &seats, clients));
        }
        self.redraw_twin();
        self.scene = self.look.lanes.scene(&self.lab.borrow(), &self.look.options);
        let place = LessonPlace {
            lesson: self.look.lessons.at(),
            moment: self.frame.moment,
            last: self.frame.head,
        };
        if place.lesson != self.posted_place.lesson {
            lesson::write_address(self.posted_place.lesson.is_some(), &self.look);
            kept::keep_lesson(self.look.lessons.own());
        }
        if place != self.posted_place {
            embed::post_place(&place);
            self.posted_place = place;
        }
    }

    /// The second stage has the same room as the first, so the members sit in the same places.
    fn redraw_twin(&mut self) {
        let mut lab = self.lab.borrow_mut();
        lab.follow_with_twin();
        self.twin =
            lab.session.twin.as_ref().map(|twin| Rc::new(TwinView::new(lab.timeline(), twin)));
        let room = self.look.room;
        if let Some(twin) = self.twin.as_ref().filter(|_| room.width > 0 && room.height > 0) {
            let (seats, clients) = (twin.frame.seats(), twin.frame.clients.len());
            if !self.twin_layout.is_for(room, &seats, clients) {
                self.twin_layout = Rc::new(Layout::new(room, &seats, clients));
            }
        }
    }

    /// Returns the packets that belong to the followed request.
    fn followed(&self, lab: &Lab) -> Vec<PacketId> {
        if !self.look.follows {
            return Vec::new();
        }
        let path = path::path(lab.timeline(), &self.look.options);
        path.map_or(Vec::new(), |path| path.packets(lab.timeline()))
    }

    fn view_of(&self, lab: &Lab) -> View<'_> {
        let look = &self.look;
        let timeline = lab.timeline();
        let excused = match look.lessons.open.as_ref().is_some_and(|it| it.step().quiet) {
            true => MomentId::MAX,
            false => lab.excused,
        };
        let is_current = |moment| moment > excused && moment <= timeline.cursor();
        let violations =
            timeline.violations().iter().filter(|violation| is_current(violation.moment));
        View {
            words: look.words,
            look,
            frame: self.frame.clone(),
            drawn: self.drawn.clone(),
            layout: self.layout.clone(),
            selection: lab.selection,
            playback: lab.playback.or_playing(look.inside.is_playing()),
            marks: lab.marks(),
            violations: violations.cloned().collect(),
            broken: lab.broken(),
            link: (look.dialog == Some(Dialog::Qr)).then(|| self.link(lab)).flatten(),
            width: Width::now(),
            offered: lab.runs.offered,
            runs: lab.runs.list().map(Kept::entry).collect(),
            full: timeline.is_out_of_room(),
            live: self.live.as_ref().map(|link| lab.is_live().then(|| link.endpoints.clone())),
            outdated: loaded::is_outdated().then(|| lab.is_fleeting()),
            branches: BranchesView::new(timeline, lab.session.twin.as_ref()),
            twin: self.twin.clone().map(|twin| (twin, self.twin_layout.clone())),
            breakpoints: lab.session.breakpoints.clauses().map(ToString::to_string).collect(),
            claim: lab.claim(&self.frame, excused),
            has_real_messages: (look.notice.is_some() || look.dialog == Some(Dialog::Qr))
                && lab::link::has_real_messages(lab),
            fresh: !lab.has_actions(),
            rehearsal: self.slots.rehearsal(lab, look),
        }
    }
}

/// How long the page may compute without a pause for the browser.
const BUSY_MS: f64 = 6.0;
/// The longest time between two pictures of a busy cluster.
const UNSEEN_MS: f64 = 160.0;
/// The longest sleep, so that the time shown doesn't stand still.
const MOST_MS: f64 = 1000.0;
/// How long a confirmation is shown.
const CONFIRMED_MS: u32 = 6000;
