//! Shows a [`Scene`] as SVG, and plays the way to the next one.
//!
//! Yew draws a thing's shape and texts when they change, but only its first pose. The player writes every later pose straight into
//! the element. The browser may paint between the two, so a pose from Yew would show a thing at its goal before it sets out. If
//! nothing moves, the player asks for no frame.

use crate::{
    browser::dom::{self, NextFrame},
    scene::{
        Actor, Anchor, Caption, Clock, Control, Id, Inner, Layer, Pace, Pose, Rect, Scene, Shape,
        Thing, Tone, Transition, What,
    },
    state::look::level::MapPart,
};
use engine::base::{MachineId, Time};
use std::{collections::BTreeMap, rc::Rc};
use web_sys::Element;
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
    fn clock(self, real_ms: f64) -> Clock {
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
    #[prop_or_default]
    pub choose: Callback<Id>,
}

pub struct Player {
    transition: Transition,
    /// One for each actor.
    nodes: Vec<Node>,
    /// The time of the last frame.
    clock: Clock,
    /// The callback of the first properties. With a new one, every thing would be drawn again.
    choose: Callback<Id>,
    frame: Option<NextFrame>,
}

/// The element of a thing.
struct Node {
    name: AttrValue,
    element: NodeRef,
    first: Pose,
    /// The element stands still at this place.
    rests_at: Option<Rect>,
}

pub enum PlayerMsg {
    Frame,
    Chosen(Id),
}

impl Component for Player {
    type Message = PlayerMsg;
    type Properties = PlayerProps;

    fn create(ctx: &Context<Player>) -> Player {
        let PlayerProps { scene, opening, timing, .. } = ctx.props();
        let mut player = Player {
            transition: Transition::default(),
            nodes: Vec::new(),
            clock: timing.clock(timing.real_ms),
            choose: ctx.link().callback(PlayerMsg::Chosen),
            frame: None,
        };
        player.play(match opening {
            Some(opening) => {
                Transition::at_rest(opening).towards(scene, Pace::Unroll, player.clock)
            }
            None => Transition::at_rest(scene),
        });
        player
    }

    fn changed(&mut self, ctx: &Context<Player>, old: &PlayerProps) -> bool {
        let PlayerProps { scene, pace, timing, name, .. } = ctx.props();
        self.clock = timing.clock(dom::clock_ms());
        if *scene != old.scene {
            self.play(self.transition.towards(scene, *pace, self.clock));
            return true;
        }
        self.pose(ctx);
        *name != old.name || ctx.props().percent != old.percent
    }

    fn update(&mut self, ctx: &Context<Player>, msg: PlayerMsg) -> bool {
        if let PlayerMsg::Chosen(id) = msg {
            ctx.props().choose.emit(id);
            return false;
        }
        self.frame = None;
        self.clock = ctx.props().timing.clock(dom::clock_ms());
        if self.clock.real_ms >= self.transition.next_swap_ms() {
            self.play(self.transition.at(self.clock.real_ms));
            return true;
        }
        self.pose(ctx);
        false
    }

    fn rendered(&mut self, ctx: &Context<Player>, _first: bool) {
        self.pose(ctx);
    }

    fn view(&self, ctx: &Context<Player>) -> Html {
        let PlayerProps { scene, name, pace, percent, .. } = ctx.props();
        let mut all: Vec<(&Actor, &Node)> =
            self.transition.actors.iter().zip(&self.nodes).collect();
        all.sort_by_key(|(actor, _)| actor.thing.id.what.layer());
        let mut below = Vec::new();
        let mut rows: BTreeMap<MachineId, Vec<Html>> = BTreeMap::new();
        let mut above = Vec::new();
        for (actor, Node { name, element, first, .. }) in all {
            let group = match &actor.thing.id {
                Id { what, .. } if what.layer() == Layer::Ground => &mut below,
                Id { member: Some(member), .. } => rows.entry(*member).or_default(),
                Id { what, .. } if what.layer() <= Layer::Lines => &mut below,
                Id { .. } => &mut above,
            };
            group.push(html! {
                <ThingView key={name.as_str()} thing={actor.look(self.clock).clone()} name={name.clone()}
                    first={*first} element={element.clone()} choose={self.choose.clone()} />
            });
        }
        let rows = rows.into_iter().map(|(member, things)| {
            html! { <g key={member.0} data-row={member.to_string()}>{ for things }</g> }
        });
        let Scene { width, height, .. } = **scene;
        html! {
            <svg class={classes!("scene", (*pace != Pace::Snap).then_some("eases"))} role="group"
                aria-label={name.clone()} width={(width * percent / 100).to_string()} height={(height * percent / 100).to_string()}
                viewBox={format!("0 0 {width} {height}")}>
                <g>{ for below }</g>
                <g>{ for rows }</g>
                <g>{ for above }</g>
            </svg>
        }
    }
}

impl Player {
    /// Takes a new transition. Things that stay keep their elements.
    fn play(&mut self, next: Transition) {
        let ids = self.transition.actors.iter().map(|actor| &actor.thing.id);
        let mut known: BTreeMap<&Id, Node> = ids.zip(self.nodes.drain(..)).collect();
        let nodes = next.actors.iter().map(|actor| {
            known.remove(&actor.thing.id).unwrap_or_else(|| Node {
                name: actor.thing.id.to_string().into(),
                element: NodeRef::default(),
                first: actor.pose(self.clock),
                rests_at: None,
            })
        });
        self.nodes = nodes.collect();
        self.transition = next;
    }

    /// Puts what moves in its place, and asks for the next frame if that will differ.
    fn pose(&mut self, ctx: &Context<Player>) {
        let is_time_running = ctx.props().timing.rate > 0.0;
        let mut needs_frame = false;
        for (actor, node) in self.transition.actors.iter().zip(&mut self.nodes) {
            let flies = is_time_running && actor.thing.flight().is_some() && !actor.is_leaving;
            let moves = flies || actor.is_leaving || self.clock.real_ms < actor.end_ms();
            let rests_at = (!moves).then_some(actor.thing.rect);
            if moves || node.rests_at != rests_at {
                node.rests_at = rests_at;
                let element = node.element.cast::<Element>();
                element.and_then(|it| place(&it, actor.look(self.clock), actor.pose(self.clock)));
            }
            needs_frame |= moves;
        }
        if needs_frame && self.frame.is_none() {
            let link = ctx.link().clone();
            self.frame = NextFrame::new(move || link.send_message(PlayerMsg::Frame));
        }
    }
}

fn place(element: &Element, thing: &Thing, pose: Pose) -> Option<()> {
    set(element, "transform", &transform(pose))?;
    set(element, "opacity", &opacity(pose))?;
    if matches!(thing.shape, Shape::None | Shape::Sign(_) | Shape::Curve(_) | Shape::Arrow(_)) {
        return Some(());
    }
    set(&element.first_element_child()?, "d", &thing.shape.outline(pose.width, pose.height))
}

/// Sets an attribute if it differs, because the browser would paint again for the same value too.
fn set(element: &Element, name: &str, value: &str) -> Option<()> {
    if element.get_attribute(name).as_deref() != Some(value) {
        element.set_attribute(name, value).ok()?;
    }
    Some(())
}

fn transform(Pose { x, y, tilt, .. }: Pose) -> String {
    format!("translate({x:.1} {y:.1}) rotate({tilt:.0})")
}

fn opacity(pose: Pose) -> String {
    format!("{:.2}", pose.opacity)
}

#[derive(Properties, PartialEq)]
struct ThingProps {
    thing: Rc<Thing>,
    name: AttrValue,
    first: Pose,
    element: NodeRef,
    choose: Callback<Id>,
}

#[component]
fn ThingView(ThingProps { thing, name, first, element, choose }: &ThingProps) -> Html {
    let pose = Pose::of(thing.rect);
    let label = label(thing);
    let is_button = label.is_some();
    let is_control = thing.control != Control::None;
    let id = thing.id.clone();
    let chosen = choose.reform(move |()| id.clone());
    let onclick = is_control.then(|| chosen.reform(drop));
    let is_handle = matches!(thing.control, Control::Handle(_));
    let onpointerover = is_handle.then(|| {
        let dragged =
            chosen.filter_reform(|event: PointerEvent| (event.buttons() == 1).then_some(()));
        move |event| _ = dragged.emit(event)
    });
    let onkeydown = is_button.then_some(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            chosen.emit(());
        }
    });
    // a button's lines are separate words, as in its name
    let texts = thing.captions.iter().enumerate().map(|(at, text)| {
        html! { <>if is_button && at > 0 { { " " } }{ caption(text, thing.tone_of(text)) }</> }
    });
    html! {
        <g ref={element} class={classes!(thing.hue.class(), is_control.then_some("control"))}
            transform={transform(*first)} opacity={opacity(*first)} data-thing={name.clone()}
            data-tally={matches!(thing.id.what, What::Tally(_)).then_some("")}
            data-part={part(&thing.id.what)}
            role={is_button.then_some("button")} tabindex={is_button.then_some("0")}
            aria-label={label} data-verbatim={is_button.then_some("aria-label")}
            aria-hidden={(!is_button).then_some("true")} {onclick} {onkeydown} {onpointerover}
            onpointerdown={is_handle.then_some(release)}>
            if thing.shape != Shape::None {
                <path class={thing.style.class()} d={thing.shape.outline(pose.width, pose.height)} />
            }
            { for texts }
        </g>
    }
}

/// A finger is bound to the place that it touched first, and would never be over another one.
fn release(event: PointerEvent) {
    _ = event.target_unchecked_into::<Element>().release_pointer_capture(event.pointer_id());
}

/// Returns the name by which a lesson's term finds a part of a member.
fn part(what: &What) -> Option<&'static str> {
    let What::Inner(Inner::Zone(zone)) = what else { return None };
    MapPart::opening(zone.level()).map(|part| part.name)
}

/// Returns a button's name. It contains the visible text, because that's what someone with voice control says.
fn label(thing: &Thing) -> Option<String> {
    let (Control::Button(label) | Control::Handle(label)) = &thing.control else { return None };
    let texts: Vec<&str> = thing.captions.iter().map(|caption| caption.text.as_str()).collect();
    let visible = texts.join(" ");
    // only whole words count: "n2" doesn't say "2"
    let has_it = visible.is_empty()
        || format!(" {} ", label.replace([',', '，', ':', '：'], " "))
            .contains(&format!(" {visible} "));
    Some(if has_it { label.clone() } else { format!("{visible}: {label}") })
}

fn caption(Caption { text, x, y, anchor, font, .. }: &Caption, tone: Tone) -> Html {
    let anchor = match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    html! {
        <text class={classes!(font.class(), tone.class())} x={x.to_string()} y={(y + BASELINE).to_string()}
            text-anchor={anchor} translate={font.is_verbatim().then_some("no")}>{ text }</text>
    }
}

/// How far a text's baseline is below its middle.
const BASELINE: i32 = 4;
