//! The page's scripting interface, `window.lab`. It's for pages that embed this one, for teachers, and for tests in a real
//! browser.
//!
//! Calls return their result immediately, while a message to the page would have to wait for its turn. So `run` and `seek` change
//! the lab directly, and the message that follows only makes the page redraw.

use account::cluster::{
    self,
    frame::{Role, Standing},
};
use engine::base::Name;
use model::state::{State, address::link::share_text, lab::Lab, msg::Msg};
use serde::Serialize;
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::{JsValue, prelude::Closure};
use yew::Callback;

/// What `lab.run(command)` returns.
#[derive(Serialize)]
struct Ran {
    ok: bool,
    text: String,
    exit: u8,
}

/// What `lab.state()` returns.
#[derive(Serialize)]
struct LabState {
    moment: u32,
    head: u32,
    time_us: u64,
    playing: bool,
    members: Vec<Member>,
    violations: Vec<Violation>,
}

#[derive(Serialize)]
struct Member {
    id: u64,
    /// The member's ID, as etcd prints it.
    member: String,
    alive: bool,
    learner: bool,
    standing: &'static str,
    role: &'static str,
    term: u64,
    vote: u64,
    lead: u64,
    commit: u64,
    applied: u64,
    last: u64,
    revision: i64,
}

#[derive(Serialize)]
struct Violation {
    moment: u32,
    property: String,
    proof: String,
}

/// Adds `lab` to the window.
pub fn install(state: &Rc<RefCell<State>>, on: &Callback<Msg>) {
    let face = js_sys::Object::new();
    let set = |name: &str, call: fn(&mut State, JsValue) -> JsValue, then: Option<Msg>| {
        let state = state.clone();
        let on = on.clone();
        let function = Closure::<dyn Fn(JsValue) -> JsValue>::new(move |argument| {
            let result = call(&mut state.borrow_mut(), argument);
            if let Some(msg) = then.clone() {
                on.emit(msg);
            }
            result
        });
        let _ = js_sys::Reflect::set(&face, &name.into(), &function.into_js_value());
    };
    set("run", run, Some(Msg::Refresh));
    set("seek", seek, Some(Msg::Refresh));
    set("state", |state, _| value(&summary(&state.stage.lab)), None);
    set("digest", |state, _| format!("{:016x}", state.stage.lab.timeline().digest()).into(), None);
    set("text", |state, _| share_text(state.stage.lab.timeline()).unwrap_or_default().into(), None);
    set("play", |_, _| JsValue::UNDEFINED, Some(Msg::Play));
    set("pause", |_, _| JsValue::UNDEFINED, Some(Msg::Pause));
    set("drawn", drawn, None);
    let _ = js_sys::Reflect::set(&crate::browser::dom::window(), &"lab".into(), &face);
}

fn run(state: &mut State, line: JsValue) -> JsValue {
    let line = line.as_string().unwrap_or_else(|| js_sys::Object::from(line).to_string().into());
    let output = state.input().run_script(&line);
    value(&Ran { ok: output.ok, text: output.to_string(), exit: output.exit() })
}

fn seek(state: &mut State, moment: JsValue) -> JsValue {
    // as elsewhere in JavaScript, a text may stand for a number
    state.stage.lab.seek(f64::try_from(&moment).unwrap_or_default() as u32);
    state.stage.lab.timeline().cursor().into()
}

fn drawn(_: &mut State, _: JsValue) -> JsValue {
    let promise = wasm_bindgen_futures::future_to_promise(async {
        super::render::drawn().await;
        Ok(JsValue::UNDEFINED)
    });
    promise.into()
}

fn value<T: Serialize>(value: &T) -> JsValue {
    serde_wasm_bindgen::to_value(value).unwrap_or(JsValue::NULL)
}

fn summary(lab: &Lab) -> LabState {
    let timeline = lab.timeline();
    let world = timeline.world();
    let frame = cluster::frame(timeline);
    let members = frame.members.iter().map(|view| {
        let server = world.machine(view.id).and_then(|machine| machine.server.as_ref());
        Member {
            id: view.id.0,
            member: format!("{:x}", view.member),
            alive: server.is_some(),
            learner: view.learner,
            standing: match view.standing {
                Standing::Member => "member",
                Standing::Awaited => "awaited",
                Standing::Removed => "removed",
            },
            role: role(view.role),
            term: view.term,
            vote: number(view.vote),
            lead: number(view.lead),
            commit: view.commit,
            applied: view.applied,
            last: view.last,
            revision: server.map_or(0, |server| server.store().revision()),
        }
    });
    let broken = timeline.violations().iter().filter(|v| v.moment <= timeline.cursor());
    LabState {
        moment: timeline.cursor(),
        head: timeline.head(),
        time_us: timeline.now().us(),
        playing: lab.clock.playback.playing,
        members: members.collect(),
        violations: broken
            .map(|violation| Violation {
                moment: violation.moment,
                property: violation.property.name().to_string(),
                proof: violation.proof.to_string(),
            })
            .collect(),
    }
}

/// Returns the number of a member's machine, or 0 for no member.
fn number(name: Name) -> u64 {
    name.machine.map_or(0, |machine| machine.0)
}

fn role(role: Role) -> &'static str {
    match role {
        Role::Leader => "leader",
        Role::Follower => "follower",
        Role::Candidate => "candidate",
        Role::PreCandidate => "pre-candidate",
        Role::Crashed => "down",
    }
}
