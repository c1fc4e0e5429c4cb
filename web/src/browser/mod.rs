//! Connects the page to the browser: keys, pasted and dropped files, the theme, the language, the
//! address and the clipboard.
//!
//! `js` has the scripting interface `window.lab`.

pub(crate) mod canvas;
pub mod device;
pub mod dom;
pub(crate) mod embed;
pub mod files;
pub mod first_screen;
pub mod focus;
pub mod js;
mod keys;
pub mod language;
pub(crate) mod loaded;
pub mod measure;
pub mod panic;
pub mod render;
pub mod saved_article;
pub(crate) mod shell_module;
mod size;
pub mod workers;

pub use size::{SizeObserver, watch, watch_stage};

use crate::browser::files::Given;
use engine::{
    lab::{insight::journal::form::Form, script::commands::dump::dump},
    sim::timeline::Timeline,
};
use gloo_events::{EventListener, EventListenerPhase};
use model::{
    present::tools::journal::whole,
    state::{
        State,
        address::link,
        files::FilesMsg,
        learn::library,
        msg::{Keep, Msg},
        ui::{
            Theme,
            notice::{Notice, Noticed},
            options::JournalOptions,
            panes::Width,
        },
    },
    text::Words,
};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Listens to the browser's events.
pub fn listen(state: &Rc<RefCell<State>>, on: &Callback<Msg>) -> Vec<EventListener> {
    let mut all = render::finish_at_input(EventListenerPhase::Capture);
    all.extend([
        keys::hide_composition(),
        keys::listen(state, on),
        over(),
        dropped(on),
        pasted(on),
        pressed(),
        twice(),
        pointing("pointermove", true),
        pointing("keydown", false),
    ]);
    all.extend(device::listen(on));
    all.push(before_leaving(state));
    all.extend(embed::listen(on));
    all.extend(render::finish_at_input(EventListenerPhase::Bubble));
    all
}

/// Marks whether the visitor is using the pointer. In a presentation, one that was left at the edge mustn't keep the menus open.
fn pointing(name: &'static str, is_pointing: bool) -> EventListener {
    EventListener::new(&dom::window(), name, move |_| {
        let root = dom::document().document_element();
        root.map(|root| root.toggle_attribute_with_force("data-pointing", is_pointing));
    })
}

/// Listens to an event of the window, with the right to prevent what the browser would do.
fn intercept(name: &'static str, handle: impl FnMut(&Event) + 'static) -> EventListener {
    let options = gloo_events::EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&dom::window(), name, options, handle)
}

/// Asks before the page closes if that would lose a run that the browser can't keep.
fn before_leaving(state: &Rc<RefCell<State>>) -> EventListener {
    let state = state.clone();
    intercept("beforeunload", move |event| {
        let Ok(mut state) = state.try_borrow_mut() else { return };
        // the last edits of a long demo may still be waiting for their timer
        if state.has_unsaved_changes() {
            state.save();
        }
        if state.storage.is_fleeting(&state.stage) {
            event.prevent_default();
        }
    })
}

/// Returns whether the panes fit next to the stage.
pub fn width() -> Width {
    if dom::media("(max-width: 719px), (max-width: 1279px) and (max-height: 599px)") {
        Width::Narrow
    } else {
        Width::Wide
    }
}

/// Loads all lessons of a language.
pub async fn lessons(code: &str) -> Option<library::Course> {
    let text = loaded::text(&format!("lessons-{}.md", language::short(code))).await?;
    Some(library::Course::read(&text))
}

/// Keeps the focus where it was when a button is clicked. Space then still plays and pauses, and doesn't repeat the click.
fn pressed() -> EventListener {
    intercept("mousedown", |event| {
        if button(event).is_some() {
            event.prevent_default();
        }
    })
}

/// Ignores the second half of a double click if the button under the pointer has changed in the meantime.
fn twice() -> EventListener {
    let options = gloo_events::EventListenerOptions::run_in_capture_phase();
    let pressed_label = std::cell::RefCell::new(None);
    EventListener::new_with_options(&dom::window(), "click", options, move |event| {
        let label = button(event).and_then(|button| button.text_content());
        let first = event.dyn_ref::<web_sys::UiEvent>().is_none_or(|event| event.detail() < 2);
        if first {
            pressed_label.replace(label);
        } else if label != *pressed_label.borrow() {
            event.stop_immediate_propagation();
        }
    })
}

/// Returns the button that an event is about.
fn button(event: &Event) -> Option<web_sys::Element> {
    event.target()?.dyn_into::<web_sys::Element>().ok()?.closest("button:not([role])").ok()?
}

/// Stops the browser from opening dropped files itself, which would replace this page.
fn over() -> EventListener {
    intercept("dragover", Event::prevent_default)
}

/// Opens files that were dropped on the page.
fn dropped(on: &Callback<Msg>) -> EventListener {
    let on = on.clone();
    intercept("drop", move |event| {
        event.prevent_default();
        let data =
            event.dyn_ref::<web_sys::DragEvent>().and_then(web_sys::DragEvent::data_transfer);
        // text that was dragged within the page has no files
        let has_files =
            |data: &web_sys::DataTransfer| data.files().is_some_and(|it| it.length() > 0);
        let Some(data) = data.filter(has_files) else { return };
        let on = on.clone();
        files::read_dropped(&data, move |given| on.emit(opened(given)));
    })
}

/// Opens files, links, runs, lessons and logs that are pasted anywhere on the page. Any other text goes to the field with the
/// focus, and so does a single line of a log.
fn pasted(on: &Callback<Msg>) -> EventListener {
    let on = on.clone();
    let options =
        gloo_events::EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&dom::window(), "paste", options, move |event| {
        let data = event.dyn_ref::<web_sys::ClipboardEvent>().and_then(|it| it.clipboard_data());
        let Some(data) = data else { return };
        let whole = data.get_data("text").unwrap_or_default();
        let is_field = event.target().is_some_and(|it| it.has_type::<web_sys::HtmlInputElement>());
        if data.files().is_some_and(|files| files.length() > 0) {
            let on = on.clone();
            files::read_dropped(&data, move |given| on.emit(opened(given)));
        } else if let Some(text) = link::pasted(&whole) {
            on.emit(files::text::open(&(String::new(), text.into_bytes())));
        } else if (!is_field || whole.trim().contains(['\n', '\r']))
            && engine::lab::incident::is_log(whole.as_bytes())
        {
            on.emit(model::state::msg::pasted(&whole));
        } else {
            return;
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// Lets the visitor choose files or a folder to open.
pub fn choose(folder: bool, on: &Callback<Msg>) {
    let on = on.clone();
    files::choose(folder, move |given| on.emit(opened(given)));
}

/// Returns the message for opened files. A single run or lesson is opened, and other files are listed.
fn opened(given: Given) -> Msg {
    match given {
        Given::Reading(progress) => Msg::Files(FilesMsg::Reading(progress)),
        Given::Refused(why) => Msg::Files(FilesMsg::Refused(why)),
        Given::Read(files) => {
            if let [file] = &files[..]
                && files::text::opens_alone(file)
            {
                return files::text::open(file);
            }
            Msg::Files(FilesMsg::Chosen(files))
        }
    }
}

/// Returns the theme that the visitor chose last time.
pub fn stored_theme() -> Theme {
    match dom::stored(THEME_KEY).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::System,
    }
}

/// Loads the language that the visitor chose. It arrives as [`Msg::Speak`].
pub fn load_language(code: &'static str, on: &Callback<Msg>) {
    let on = on.clone();
    wasm_bindgen_futures::spawn_local(async move {
        match language::load(code).await {
            Some(words) => {
                language::remember(words);
                on.emit(Msg::Speak(code));
            }
            None => on.emit(no_words()),
        }
    });
}

/// Reports that words didn't load. If a newer build is the reason, the page has a line of its own for that.
fn no_words() -> Msg {
    if loaded::is_outdated() {
        Msg::Refresh
    } else {
        Msg::Notify(Notice { what: Noticed::NoWords, bad: true })
    }
}

/// Saves the licences of the libraries in the page.
pub fn save_licenses(on: &Callback<Msg>) {
    let on = on.clone();
    wasm_bindgen_futures::spawn_local(async move {
        match crate::browser::loaded::text("licenses.txt").await {
            Some(text) => _ = dom::save("licenses.txt", &text, "text/plain"),
            None => on.emit(no_words()),
        }
    });
}

/// Sets the language of the document and of the panic message, which works without the application.
pub fn speak(words: Words) {
    language::SPOKEN.set(words);
    panic::speak(words);
    dom::mark_root("lang", Some(words.code()));
}

/// Applies a theme and remembers it.
pub fn apply_theme(theme: Theme) {
    let name = match theme {
        Theme::System => "",
        Theme::Light => "light",
        Theme::Dark => "dark",
    };
    dom::mark_root("data-theme", (!name.is_empty()).then_some(name));
    dom::store(THEME_KEY, name);
}

/// Copies the lines of a journal or of a WAL, or saves them.
pub fn keep(keep: Keep, timeline: &Timeline, options: &JournalOptions, on: &Callback<Msg>) {
    match keep {
        Keep::Copy(member) => copy(&whole(timeline, member, options), on),
        Keep::CopyWal(member) => {
            timeline.world().machine(member).into_iter().for_each(|at| copy(&dump(at), on));
        }
        Keep::Save(member) => {
            let name = if options.everybody { "all".into() } else { format!("{member}") };
            let end = if options.form == Form::Json { "jsonl" } else { "log" };
            let text = whole(timeline, member, options);
            let _ = dom::save(&format!("etcd-{name}.{end}"), &text, "text/plain");
        }
    }
}

fn copy(text: &str, on: &Callback<Msg>) {
    let on = on.clone();
    dom::copy(text, move |copied| {
        let what = if copied { Noticed::Copied } else { Noticed::CopyFailed };
        on.emit(Msg::Notify(Notice { what, bad: !copied }));
    });
}

/// Copies a link with this fragment. If the browser doesn't allow copying, the link
/// is shown.
pub fn share(fragment: &str, done: Noticed, on: &Callback<Msg>) {
    let on = on.clone();
    let url = device::address(fragment);
    dom::copy(&url.clone(), move |copied| {
        let what = match copied {
            true if url.starts_with("file:") => Noticed::SharedHere,
            true => done,
            false => Noticed::ByHand(url),
        };
        on.emit(Msg::Notify(Notice { what, bad: !copied }));
    });
}

/// Copies the HTML of a frame that shows this page, at this fragment, in another page.
pub fn share_frame(fragment: &str, words: Words, on: &Callback<Msg>) {
    let on = on.clone();
    let url = device::address(&format!("{fragment}&{}", model::state::address::EMBED));
    let title = words.page.tagline;
    let frame = format!(
        "<iframe src=\"{}\" title=\"etcdscope: {title}\" width=\"800\" height=\"580\" style=\"border:0\"></iframe>",
        url.replace('&', "&amp;")
    );
    dom::copy(&frame.clone(), move |copied| {
        let what = if copied { Noticed::SharedFrame } else { Noticed::ByHand(frame) };
        on.emit(Msg::Notify(Notice { what, bad: !copied }));
    });
}

const THEME_KEY: &str = "etcdscope-theme";

/// Saves the whole run as a file.
pub fn save(text: &str) {
    let _ = dom::save("cluster.etcdscope", text, "text/plain");
}
