//! A small cluster within the text. It has its own engine, which runs only while the figure is visible. A click on a line cuts or
//! mends it, a click on a member crashes or restarts it.

use crate::{
    browser::{dom, measure},
    ui::translatable,
    views::pictures::{pace::Playing, player::Player, stage::other_ring},
};
use account::cluster::{
    self,
    frame::{Frame, Role},
};
use engine::{
    lab::{
        lesson::{Demo as Script, Lesson, play},
        script::{Command, LinkAction},
    },
    sim::Action,
};
use figures::{
    layouts::ring,
    options::{Options, Selection},
    read::disks::Disks,
};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use model::{state::lab::Lab, text::Words};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::{JsCast, prelude::Closure};
use web_sys::{IntersectionObserver, IntersectionObserverEntry};
use yew::prelude::*;

/// A figure next to a text should cost little. Events at nearly the same time share one picture.
const REST_MS: f64 = 100.0;
/// The size of a figure in CSS pixels.
const SIZE: (i32, i32) = (340, 210);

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
    timer: Option<Timeout>,
    watch: Option<VisibilityObserver>,
    _visibility: Option<EventListener>,
}

struct Figure {
    lab: Lab,
    frame: Frame,
    disks: RefCell<Disks>,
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
        let next = if dom::document().hidden() { None } else { next };
        self.timer = next.map(|ms| Timeout::new(ms.max(REST_MS) as u32, again));
        figure.frame = cluster::frame(figure.lab.timeline());
        true
    }

    fn rendered(&mut self, ctx: &Context<Demo>, first: bool) {
        if first {
            let link = ctx.link().clone();
            self._visibility = Some(dom::on_visibility(move || link.send_message(Happened::Wake)));
            self.watch =
                VisibilityObserver::new(&self.place, ctx.link().callback(Happened::Visible));
        }
    }

    fn view(&self, ctx: &Context<Demo>) -> Html {
        let words = ctx.props().words;
        let picture = self.figure.as_ref().map(|Figure { lab, frame, disks }| {
            let options =
                Options { is_bare: true, ..Options::new(words.pictures(), measure::theme()) };
            let scene = other_ring(
                lab.timeline(),
                frame,
                SIZE,
                &options,
                disks.borrow_mut().of_record(lab.record_id),
            );
            let Playing { scene, pace, timing, .. } = Playing::new(scene, lab);
            let choose = ctx.link().callback(|id| Happened::Clicked(ring::selection(id)));
            html! { <Player {scene} name={words.stage.title} {pace} {timing} {choose} /> }
        });
        translatable(html! {
            <div class="stage demo" ref={self.place.clone()}>{ picture }</div>
        })
    }
}

impl Figure {
    fn new(props: &DemoProps) -> Figure {
        let lab = Lab::paused(play::demo(&props.lesson, &props.script));
        let frame = cluster::frame(lab.timeline());
        Figure { lab, frame, disks: RefCell::default() }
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
                    true => Action::restart(member),
                    false => Action::Crash { member },
                })
            }
            Selection::Nothing | Selection::Packet(_) | Selection::Client(_) => return,
        };
        self.lab.run(command);
    }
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
