//! The keyboard. Its shortcuts work everywhere except where the visitor is typing. Those that are
//! letters need Shift, because any other letter begins a command.

use super::{dom, focus, intercept};
use engine::etcd::etcdctl::parse::value::node;
use figures::options::Selection;
use gloo_events::{EventListener, EventListenerOptions};
use model::state::{
    State,
    learn::LearnMsg,
    msg::{ArticleMsg, LessonMsg, Msg},
    ui::{Dialog, level::Level},
};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use yew::Callback;

pub(super) fn listen(state: &Rc<RefCell<State>>, on: &Callback<Msg>) -> EventListener {
    let state = state.clone();
    let on = on.clone();
    intercept("keydown", move |event| {
        let Some(event) = event.dyn_ref::<web_sys::KeyboardEvent>() else { return };
        let leaves_prompt = event.key() == "Escape"
            && !event.default_prevented()
            && dom::find(".prompt input:focus").is_some()
            && state.borrow().stage.mode().has_text();
        // here, the first Esc gives the keys back to the lesson, and doesn't end it
        if leaves_prompt && focus::move_to(focus::TEXT) {
            return;
        }
        if state.borrow().stage.is_article() && handle_in_article(event, &state, &on) {
            return;
        }
        let msg = key(event, &state.borrow());
        // only now, because the key's meaning depends on the focus
        if is_remote(event) && dom::find(COVERS_SLIDE).is_some() {
            focus::move_to(focus::TEXT);
        }
        if let Some(msg) = msg {
            event.prevent_default();
            on.emit(msg);
        } else if begins_command(event, &state.borrow()) {
            if state.borrow().stage.ui.draft.is_composed() {
                // The letter replaces the composer's command, or the two would run together.
                focus::select_in_prompt(0..u32::MAX);
            }
            // The prompt has the focus before the browser types the letter.
            on.emit(Msg::Prompt);
        } else if !event.default_prevented() && (!is_typing(event) || is_remote(event)) {
            pass_on(event);
        }
    })
}

/// A slide shows its menus, and the prompt in place of its answers, for as long as they have the focus.
const COVERS_SLIDE: &str = "[data-present] :is(header.top, .transport, \
    :is(.in-lesson, .in-example) .client-card) :focus";

/// Returns true if a key is used up or left to the browser. Any other is for the figure that's in sight.
fn handle_in_article(
    event: &web_sys::KeyboardEvent,
    state: &RefCell<State>,
    on: &Callback<Msg>,
) -> bool {
    let (key, figure) = (event.key(), state.borrow().stage.figure_in_sight().unwrap_or_default());
    if is_taken(event) || state.borrow().stage.ui.learn.is_some() {
        return false;
    }
    if key == "Tab" && !event.shift_key() {
        if main_button(figure).is_some_and(|button| focus::move_to(&button)) {
            event.prevent_default();
        }
        return true;
    }
    if is_typing(event) {
        return false;
    }

    let is_shortcut = key.chars().count() == 1 && key != " ";
    if is_shortcut && !dom::find(".in-use .figure").is_some_and(|it| dom::is_in_sight(&it)) {
        // the message would come too late for the rest of this key
        state.borrow_mut().update(Msg::Article(ArticleMsg::Use(figure)), dom::clock_ms());
        on.emit(Msg::Refresh);
    }
    !is_shortcut && key != "Escape"
}

/// Returns the selector of a section's button, if Tab should go straight there. That's the case
/// from its heading, and when the reader has scrolled away from the focus.
fn main_button(figure: usize) -> Option<String> {
    let focused = dom::document().active_element()?;
    let is_adrift = !dom::is_in_sight(&focused) || focused.matches(".section > h2") == Ok(true);
    let controls = ".go, .choice-row > button:enabled, input:enabled";
    is_adrift.then(|| format!(".section:nth-child({}) :is({controls})", figure + 1))
}

/// Keeps the keys of an input method from every other listener, while it's choosing characters.
pub(super) fn hide_composition() -> EventListener {
    let options = EventListenerOptions::run_in_capture_phase();
    EventListener::new_with_options(&dom::window(), "keydown", options, |event| {
        let key = event.dyn_ref::<web_sys::KeyboardEvent>();
        // Safari ends the composition before it sends the Enter that confirms it
        if key.is_some_and(|key| key.is_composing() || key.key_code() == INPUT_METHOD_KEY) {
            event.stop_immediate_propagation();
        }
    })
}

/// The `keyCode` of every key that an input method has handled.
const INPUT_METHOD_KEY: u32 = 229;

/// Returns true for a remote's two main keys. They also work after a command, while the prompt still has the focus.
fn is_remote(event: &web_sys::KeyboardEvent) -> bool {
    matches!(event.key().as_str(), "PageDown" | "PageUp")
        && (!is_typing(event) || dom::find("input:focus").is_some())
}

/// Passes keys that presentation remotes send to the page around this one. Otherwise, a frame in a slide would swallow them.
fn pass_on(event: &web_sys::KeyboardEvent) {
    if CLICKER.contains(&event.key().as_str()) {
        dom::post_to_parent(&[("etcdscope", "key".into()), ("key", event.key().into())]);
    }
}

/// The prompt, if it's empty and has the focus. No command begins with a space, so Space plays and pauses there too.
const EMPTY_PROMPT: &str = ".prompt input:focus:placeholder-shown";

fn is_typing(event: &web_sys::KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let name = target.map(|target| target.tag_name().to_ascii_lowercase()).unwrap_or_default();
    matches!(name.as_str(), "input" | "select" | "textarea")
}

/// Returns true if a key belongs to the browser, to a dialog, or to an element that has used it.
fn is_taken(event: &web_sys::KeyboardEvent) -> bool {
    let is_modified = event.ctrl_key() || event.alt_key() || event.meta_key();
    is_modified || event.default_prevented() || dom::find("dialog[open]").is_some()
}

/// Returns true for a letter that would be lost, because no field has the focus.
fn begins_command(event: &web_sys::KeyboardEvent, state: &State) -> bool {
    let key = event.key();
    let is_letter = key.parse().is_ok_and(char::is_alphabetic);
    if !is_letter || is_taken(event) || dom::find(FOCUSED_FIELD).is_some() {
        return false;
    }

    // A remote sends a letter to blank the screen, which mustn't open a prompt in front of a class.
    let may_have_remote = state.stage.ui.presenting || dom::parent().is_some();
    if may_have_remote && CLICKER.contains(&key.as_str()) {
        return false;
    }

    // *Learn* hides the prompt.
    state.stage.ui.learn.is_none()
}

/// An element that has the focus and a use for letters.
const FOCUSED_FIELD: &str =
    ":is(input:not([type=range], [type=checkbox], [type=radio]), select, textarea):focus";

fn key(event: &web_sys::KeyboardEvent, state: &State) -> Option<Msg> {
    if is_taken(event) {
        return None;
    }
    if event.key() == "Escape" {
        return Some(Msg::Escape);
    }
    if state.stage.ui.learn.is_some() {
        return in_learn(event);
    }
    if is_remote(event) {
        return state.remote(event.key() == "PageDown");
    }
    let is_in_lesson = state.stage.mode().step.is_open && !state.stage.is_article();
    if is_typing(event) {
        dom::find(EMPTY_PROMPT)?;
        return match event.key().as_str() {
            " " => Some(Msg::Toggle),
            // elsewhere, a slip of the finger would take a student's work off its step
            "Home" if is_in_lesson && state.stage.ui.presenting => {
                Some(Msg::Lesson(LessonMsg::Again))
            }
            _ => None,
        };
    }
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    if is_in_lesson && let Some(msg) = in_lesson(&shortcut(event), target.as_ref()) {
        return Some(Msg::Lesson(msg));
    }
    // elements that scroll or have their own keys get the arrows and Space while they have the focus
    let owned =
        target.as_ref().is_some_and(|target| target.closest(OWNERS).is_ok_and(|it| it.is_some()));
    let name =
        target.as_ref().map(|target| target.tag_name().to_ascii_lowercase()).unwrap_or_default();
    match shortcut(event).as_str() {
        " " | "ArrowLeft" | "ArrowRight" if owned => None,
        " " if !matches!(name.as_str(), "button" | "summary" | "a") => Some(Msg::Toggle),
        "ArrowLeft" if event.shift_key() => Some(Msg::MomentBack),
        "ArrowRight" if event.shift_key() => Some(Msg::MomentForward),
        "ArrowLeft" => Some(Msg::Back),
        "ArrowRight" => Some(Msg::Forward),
        "?" => Some(Msg::Dialog(Some(Dialog::Help))),
        "/" => Some(Msg::Prompt),
        "T" => Some(Msg::ToggleTerminal),
        "L" if state.stage.ui.level == Level::Lanes => Some(Msg::Show(Level::Cluster)),
        "L" => Some(Msg::Show(Level::Lanes)),
        "I" if state.stage.ui.level.is_overview() => Some(Msg::Show(Level::Member)),
        "I" => Some(Msg::Overview),
        "S" if matches!(state.stage.ui.level, Level::Rows | Level::Terms) => {
            Some(Msg::Show(Level::Cluster))
        }
        "S" => Some(Msg::Show(Level::Rows)),
        key => node(&format!("n{key}")).ok().map(|id| Msg::Select(Selection::Member(id))),
    }
}

/// Returns the key's name. A letter is a capital only with Shift, whatever Caps Lock says.
fn shortcut(event: &web_sys::KeyboardEvent) -> String {
    let key = event.key();
    match key.len() {
        1 if event.shift_key() => key.to_ascii_uppercase(),
        1 => key.to_ascii_lowercase(),
        _ => key,
    }
}

/// The stage is hidden there, so none of its keys work.
fn in_learn(event: &web_sys::KeyboardEvent) -> Option<Msg> {
    match event.key().as_str() {
        _ if is_typing(event) => None,
        "?" => Some(Msg::Dialog(Some(Dialog::Help))),
        "/" => Some(Msg::Learn(LearnMsg::Search(String::new()))),
        _ => None,
    }
}

/// The keys of a lesson. The arrows only work while the lesson has the focus.
fn in_lesson(key: &str, target: Option<&web_sys::Element>) -> Option<LessonMsg> {
    let reads = target.is_some_and(|target| target.closest(".lesson").is_ok_and(|it| it.is_some()));
    match key {
        "N" => Some(LessonMsg::Text),
        "Home" => Some(LessonMsg::Again),
        "ArrowRight" if reads => Some(LessonMsg::On),
        "ArrowLeft" if reads => Some(LessonMsg::Back),
        _ => None,
    }
}

/// Parts of the page with keys of their own.
const OWNERS: &str = "[tabindex='0']:not([role=button], [role=link], [role=tab]), [role=tablist], .menu[open], .popover";

/// Keys that presentation remotes send.
const CLICKER: [&str; 4] = ["PageDown", "PageUp", ".", "b"];
