//! Shows a [`Scene`] as SVG, and plays the way to the next one.
//!
//! Yew draws the container, and the player writes the elements into it. Yew lets the browser paint
//! in the middle of its work, which would show new elements beside old ones that haven't moved yet.
//! The player starts each movement once, and the browser draws its frames.

mod animation;
mod faces;
mod nodes;
mod pointer;
mod styles;
mod tags;

use crate::{browser::dom, ui::translatable};
use engine::base::{MachineId, Time};
pub use faces::url as face_url;
use figures::{
    gesture::{Gesture, Gestures},
    scene::{Clock, Control, Element, ElementKind, Id, Pace, Scene, Transition},
};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use nodes::Nodes;
use pointer::PointerInput;
use std::{cell::RefCell, rc::Rc};
pub use styles::PlainStyles;
pub use tags::{illustration, markup, plain_markup, symbol};
use yew::prelude::*;

/// How the engine's time goes on from when the scene was read.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub struct Timing {
    pub now: Time,
    pub real_ms: f64,
    /// Virtual milliseconds in a real one. At 0, messages stand still.
    pub rate: f64,
}

impl Timing {
    pub fn clock(self, real_ms: f64) -> Clock {
        let passed_us = (real_ms - self.real_ms) * self.rate * 1000.0;
        Clock { real_ms, virtual_us: (self.rate > 0.0).then_some(self.now.us() as f64 + passed_us) }
    }
}

#[derive(Properties, PartialEq)]
pub struct PlayerProps {
    pub scene: Rc<Scene>,
    /// What screen readers call the picture.
    pub name: AttrValue,
    /// How the player gets from the scene before to this one.
    #[prop_or(Pace::Snap)]
    pub pace: Pace,
    /// The scene that a new player starts from.
    #[prop_or_default]
    pub opening: Option<Rc<Scene>>,
    #[prop_or_default]
    pub timing: Timing,
    /// How much the scene is enlarged.
    #[prop_or(100)]
    pub percent: i32,
    /// The attribute that names the member on the group of its elements.
    #[prop_or("data-member")]
    pub member_attribute: &'static str,
    /// A click on an element also has its default prevented, so that the ground around the picture can tell.
    #[prop_or_default]
    pub choose: Callback<Id>,
    /// A double click on a member.
    #[prop_or_default]
    pub open: Callback<MachineId>,
    #[prop_or_default]
    pub gestures: Rc<Gestures>,
    #[prop_or_default]
    pub on_gesture: Callback<Gesture>,
}

#[derive(Default)]
pub struct Player {
    transition: Transition,
    svg: NodeRef,
    /// The listeners share them, because they have to answer at once.
    nodes: Rc<RefCell<Option<Nodes>>>,
    next_swap: Option<Timeout>,
    input: Option<(Rc<RefCell<PointerInput>>, Vec<EventListener>)>,
}

pub enum PlayerMsg {
    /// An element changes its look, or is gone.
    Swap,
    Chosen(Id),
    Opened(MachineId),
    Gesture(Gesture),
}

impl Component for Player {
    type Message = PlayerMsg;
    type Properties = PlayerProps;

    fn create(_ctx: &Context<Player>) -> Player {
        Player::default()
    }

    fn changed(&mut self, ctx: &Context<Player>, old: &PlayerProps) -> bool {
        let PlayerProps { scene, pace, timing, name, percent, .. } = ctx.props();
        let clock = timing.clock(dom::clock_ms());
        let next = if *scene == old.scene {
            self.transition.at(clock.real_ms)
        } else {
            self.transition.towards(scene, *pace, clock)
        };
        self.play(ctx, next, clock);
        if let Some((input, _)) = &self.input {
            input.borrow_mut().show(scene, &ctx.props().gestures);
        }
        let is_resized = scene.width != old.scene.width
            || scene.height != old.scene.height
            || *percent != old.percent;
        is_resized || *name != old.name || *pace != old.pace
    }

    fn update(&mut self, ctx: &Context<Player>, msg: PlayerMsg) -> bool {
        match msg {
            PlayerMsg::Chosen(id) => ctx.props().choose.emit(id),
            PlayerMsg::Opened(member) => ctx.props().open.emit(member),
            PlayerMsg::Gesture(msg) => ctx.props().on_gesture.emit(msg),
            PlayerMsg::Swap => {
                let clock = ctx.props().timing.clock(dom::clock_ms());
                self.play(ctx, self.transition.at(clock.real_ms), clock);
            }
        }
        false
    }

    fn rendered(&mut self, ctx: &Context<Player>, first: bool) {
        let PlayerProps { scene, opening, timing, member_attribute, .. } = ctx.props();
        let Some(svg) = self.svg.cast::<web_sys::Element>().filter(|_| first) else { return };
        self.nodes.replace(Some(Nodes::new(svg.clone(), member_attribute)));
        let clock = timing.clock(dom::clock_ms());
        let transition = match opening {
            Some(opening) => Transition::at_rest(opening).towards(scene, Pace::Unroll, clock),
            None => Transition::at_rest(scene),
        };
        self.play(ctx, transition, clock);
        let input = Rc::new(RefCell::new(PointerInput::new(svg, self.nodes.clone())));
        input.borrow_mut().show(scene, &ctx.props().gestures);
        let listeners = PointerInput::listen(&input, &ctx.link().callback(PlayerMsg::Gesture));
        self.input = Some((input, listeners));
    }

    fn view(&self, ctx: &Context<Player>) -> Html {
        let PlayerProps { scene, name, pace, percent, .. } = ctx.props();
        let Scene { width, height, .. } = **scene;
        let onclick =
            self.listener(ctx, |_: &MouseEvent, element| element.control != Control::None);
        let onkeydown = self.listener(ctx, |event: &KeyboardEvent, _| {
            matches!(event.key().as_str(), "Enter" | " ")
        });
        let onpointerover = self.listener(ctx, |event: &PointerEvent, element| {
            event.buttons() == 1 && matches!(element.control, Control::Handle(_))
        });
        let nodes = self.nodes.clone();
        let ondblclick = ctx.link().batch_callback(move |event: MouseEvent| {
            let id = nodes.borrow().as_ref()?.element_at(&event.target_dyn_into()?)?.id.clone();
            if id.kind == ElementKind::Member { id.member.map(PlayerMsg::Opened) } else { None }
        });
        translatable(html! {
            <svg ref={self.svg.clone()} class={classes!("scene", (*pace == Pace::Step).then_some("fades-fill"))} role="group"
                aria-label={name.clone()} style={dom::scaled_size(width * percent / 100, height * percent / 100)}
                viewBox={format!("0 0 {width} {height}")} {onclick} {ondblclick} {onkeydown} {onpointerover} onpointerdown={release} />
        })
    }
}

impl Player {
    fn play(&mut self, ctx: &Context<Player>, transition: Transition, clock: Clock) {
        let Some(nodes) = &mut *self.nodes.borrow_mut() else { return };
        nodes.update(&transition.actors, clock, ctx.props().timing.rate);

        // while the clock runs, no look waits, and the next scene removes what has faded
        let wait_ms = transition.next_swap_ms() - clock.real_ms;
        let is_running =
            clock.virtual_us.is_some() && matches!(ctx.props().pace, Pace::Live | Pace::Slow);
        let link = ctx.link().clone();
        self.next_swap = (wait_ms.is_finite() && !is_running).then(|| {
            Timeout::new(wait_ms.ceil() as u32, move || link.send_message(PlayerMsg::Swap))
        });
        self.transition = transition;
    }

    /// Returns a listener that chooses the element at which an event happens, if `chooses` agrees.
    fn listener<E: AsRef<Event> + 'static>(
        &self,
        ctx: &Context<Player>,
        chooses: fn(&E, &Element) -> bool,
    ) -> Callback<E> {
        let nodes = self.nodes.clone();
        ctx.link().batch_callback(move |event: E| {
            let nodes = nodes.borrow();
            let element =
                nodes.as_ref()?.element_at(&event.target_dyn_into()?).filter(|element| {
                    chooses(&event, element) && !event.as_ref().default_prevented()
                })?;
            event.as_ref().prevent_default();
            Some(PlayerMsg::Chosen(element.id.clone()))
        })
    }
}

/// A finger is bound to the place that it touched first, and would never be over another one.
fn release(event: PointerEvent) {
    _ = event
        .target_unchecked_into::<web_sys::Element>()
        .release_pointer_capture(event.pointer_id());
}
