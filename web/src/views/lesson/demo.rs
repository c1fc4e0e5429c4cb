//! A small cluster within the text. It has its own engine, which runs only while the figure is visible. A click on a line cuts or
//! mends it, a click on a member crashes or restarts it.

use crate::{
    browser::dom,
    present::cluster::{
        self,
        frame::{Frame, Role},
    },
    state::{
        lab::{Lab, Selection},
        look::Room,
        msg::Msg,
    },
    text::Words,
    views::cluster::{
        StageProps,
        geometry::Layout,
        packets::{Clock, Packets},
        picture,
    },
};
use engine::{
    base::Time,
    lab::{
        lesson::{Demo as Script, Lesson, play},
        script::{Command, LinkAction},
    },
    sim::Action,
};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::{JsCast, prelude::Closure};
use web_sys::{IntersectionObserver, IntersectionObserverEntry};
use yew::prelude::*;

/// A figure next to a text should cost little. Events at nearly the same time share one picture, and a picture in which only the
/// timers have changed can wait.
const REST_MS: f64 = 100.0;
const TIMERS_MS: f64 = 700.0;
/// The size of a figure in CSS pixels.
const SIZE: (u32, u32) = (340, 210);

#[derive(Clone, Properties, PartialEq)]
pub struct DemoProps {
    pub words: Words,
    pub lesson: Rc<Lesson>,
    pub script: Script,
}

pub enum Happened {
    /// The next event is due.
    Wake,
    /// The figure came into view, or left it.
    Visible(bool),
    Clicked(Selection),
}

/// The place of a figure. Its cluster starts when the figure first comes into view, because readers begin at the top.
#[derive(Default)]
pub struct Demo {
    figure: Option<Figure>,
    place: NodeRef,
    layer: NodeRef,
    timer: Option<Timeout>,
    watch: Option<VisibilityObserver>,
}

struct Figure {
    lab: Lab,
    frame: Rc<Frame>,
    layout: Rc<Layout>,
    /// When the last picture was drawn, in real milliseconds.
    drawn: f64,
    packets: Packets,
}

impl Component for Demo {
    type Message = Happened;
    type Properties = DemoProps;

    fn create(_ctx: &Context<Demo>) -> Demo {
        Demo::default()
    }

    fn update(&mut self, ctx: &Context<Demo>, happened: Happened) -> bool {
        if let Happened::Visible(true) = happened {
            self.figure.get_or_insert_with(|| Figure::new(ctx.props()));
        }
        let Some(figure) = &mut self.figure else { return false };
        match happened {
            Happened::Wake => {}
            Happened::Visible(true) => figure.lab.play(),
            Happened::Visible(false) => figure.lab.pause(),
            Happened::Clicked(what) => figure.touch(what),
        }
        let next = figure.lab.wake(dom::clock_ms(), || false);
        if next.is_none() && figure.lab.timeline().is_full() {
            // the recording is full, so the figure starts again instead of standing still
            figure.lab.put(play::demo(&ctx.props().lesson, &ctx.props().script));
        }
        let link = ctx.link().clone();
        let again = move || link.send_message(Happened::Wake);
        self.timer = next.map(|ms| Timeout::new(ms.max(REST_MS) as u32, again));
        figure.redraw()
    }

    fn rendered(&mut self, ctx: &Context<Demo>, first: bool) {
        if first {
            self.watch =
                VisibilityObserver::new(&self.place, ctx.link().callback(Happened::Visible));
        }
        let Some(layer) = self.layer.cast::<web_sys::Element>() else { return };
        let Some(Figure { lab, frame, layout, packets, .. }) = &mut self.figure else { return };
        let rate = if lab.playback.playing { lab.playback.rate() } else { 0.0 };
        let still = dom::media("(prefers-reduced-motion: reduce)");
        let clock = Clock { now: frame.now, room: dom::clock_ms(), rate, still };
        packets.show(&layer, frame, layout, clock);
    }

    fn view(&self, ctx: &Context<Demo>) -> Html {
        let link = ctx.link().clone();
        let on = Callback::from(move |msg| {
            if let Msg::Select(what) = msg {
                link.send_message(Happened::Clicked(what));
            }
        });
        let stage = self.figure.as_ref().map(|Figure { frame, layout, .. }| {
            let figure = StageProps::figure(ctx.props().words, frame.clone(), layout.clone());
            StageProps { layer: self.layer.clone(), on, ..figure }
        });
        html! {
            <div class="stage demo" ref={self.place.clone()}>{ stage.as_ref().map(picture) }</div>
        }
    }
}

impl Figure {
    fn new(props: &DemoProps) -> Figure {
        let lab = Lab::paused(play::demo(&props.lesson, &props.script));
        let frame = Rc::new(cluster::frame(lab.timeline()));
        let layout = Rc::new(laid_out(&frame));
        Figure { lab, frame, layout, drawn: f64::NEG_INFINITY, packets: Packets::default() }
    }

    /// Takes the current picture if it differs from the last one. Returns true if it does.
    fn redraw(&mut self) -> bool {
        let frame = cluster::frame(self.lab.timeline());
        let now = dom::clock_ms();
        let is_new = untimed(&self.frame) != untimed(&frame) || now - self.drawn > TIMERS_MS;
        if is_new {
            self.drawn = now;
            if self.frame.seats() != frame.seats() {
                self.layout = Rc::new(laid_out(&frame));
            }
            self.frame = Rc::new(frame);
        }
        is_new
    }

    fn touch(&mut self, what: Selection) {
        let command = match what {
            Selection::Link(from, to) => {
                let is_cut = self.lab.timeline().world().network().is_cut(from, to);
                let action = if is_cut { LinkAction::Mend } else { LinkAction::Cut };
                Command::Link { action, from, to, both: true }
            }
            Selection::Member(member) => {
                let is_down = |role| role == Role::Crashed;
                let view = self.frame.members.iter().find(|view| view.id == member);
                Command::Act(match view.is_some_and(|view| is_down(view.role)) {
                    true => Action::Restart { member },
                    false => Action::Crash { member },
                })
            }
            Selection::Nothing | Selection::Packet(_) | Selection::Client(_) => return,
        };
        self.lab.run(command);
    }
}

/// Returns a frame without its times and timers, to compare what else is visible.
fn untimed(frame: &Frame) -> Frame {
    let mut frame = Frame { moment: 0, head: 0, now: Time(0), ..frame.clone() };
    frame.members.iter_mut().for_each(|member| member.timer = None);
    frame
}

/// The layout of a figure. Clients are left out because there is no room for them.
fn laid_out(frame: &Frame) -> Layout {
    Layout::new(Room::new(SIZE.0, SIZE.1), &frame.seats(), 0)
}

/// Reports when an element comes into view and when it leaves, until this is dropped.
struct VisibilityObserver {
    observer: IntersectionObserver,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

impl VisibilityObserver {
    fn new(place: &NodeRef, on: Callback<bool>) -> Option<VisibilityObserver> {
        let element = place.cast::<web_sys::Element>()?;
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let last = entries.iter().last();
            let last = last.and_then(|entry| entry.dyn_into::<IntersectionObserverEntry>().ok());
            last.iter().for_each(|entry| on.emit(entry.is_intersecting()));
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(VisibilityObserver { observer, _callback: callback })
    }
}
