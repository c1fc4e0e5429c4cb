//! Connects the page to the browser: keys, pasted and dropped files, the stage's size, the theme, the language, the address and
//! the clipboard.

pub mod dom;
pub(crate) mod embed;
pub mod files;
pub mod js;
pub(crate) mod kept;
pub mod language;
pub(crate) mod loaded;
pub mod panic;
pub(crate) mod shell_module;
pub mod workers;

use crate::{
    browser::files::Given,
    present::tools::journal::whole,
    state::{
        files::FilesMsg,
        lab::{Lab, Selection, link},
        look::{
            Dialog, Room, Theme,
            level::Level,
            notice::{Notice, Noticed},
            options::JournalOptions,
            panes::Pane,
        },
        msg::{Keep, Msg},
    },
    text::Words,
    views::{files::only_text, lesson::LessonMsg, member::following::StoryMsg},
};
use engine::{
    etcd::etcdctl::parse::value::node,
    lab::{insight::journal::form::Form, script::commands::dump::dump},
    sim::timeline::Timeline,
};
use gloo_events::EventListener;
use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};
use wasm_bindgen::{JsCast, prelude::Closure};
use yew::prelude::*;

/// Listens to the browser's events. The keys work everywhere except where the visitor is typing.
pub fn listen(on: &Callback<Msg>) -> Vec<EventListener> {
    let keys = on.clone();
    let on_key = intercept("keydown", move |event| {
        let Some(event) = event.dyn_ref::<web_sys::KeyboardEvent>() else { return };
        if let Some(msg) = key(event) {
            event.prevent_default();
            keys.emit(msg);
        } else if !event.default_prevented() && !is_typing(event) {
            pass_on(event);
        }
    });
    let fragment = on.clone();
    let on_fragment = EventListener::new(&dom::window(), "hashchange", move |_| {
        fragment.emit(Msg::Fragment);
    });
    let [moved, keyed] =
        [("pointermove", true), ("keydown", false)].map(|(name, is)| pointing(name, is));
    vec![on_key, on_fragment, over(), dropped(on), pasted(on), pressed(), twice(), moved, keyed]
}

/// Marks whether the visitor is using the pointer. In the hall, one that was left at the edge mustn't keep the menus open.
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

/// Asks before the page closes if that would lose a run that the browser can't keep. Everything else is saved before the page
/// closes.
pub fn ask_before_leaving(lab: &Rc<RefCell<Lab>>, on: &Callback<Msg>) -> [EventListener; 2] {
    let (lab, on) = (lab.clone(), on.clone());
    let asks = intercept("beforeunload", move |event| {
        if lab.try_borrow().is_ok_and(|lab| lab.is_fleeting()) {
            event.prevent_default();
        }
    });
    let goes = EventListener::new(&dom::window(), "pagehide", move |_| on.emit(Msg::Remember));
    [asks, goes]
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
    let options = gloo_events::EventListenerOptions {
        phase: gloo_events::EventListenerPhase::Capture,
        passive: false,
    };
    EventListener::new_with_options(&dom::window(), "paste", options, move |event| {
        let data = event.dyn_ref::<web_sys::ClipboardEvent>().and_then(|it| it.clipboard_data());
        let Some(data) = data else { return };
        let whole = data.get_data("text").unwrap_or_default();
        let is_field = event.target().is_some_and(|it| it.has_type::<web_sys::HtmlInputElement>());
        if data.files().is_some_and(|files| files.length() > 0) {
            let on = on.clone();
            files::read_dropped(&data, move |given| on.emit(opened(given)));
        } else if let Some(text) = link::pasted(&whole) {
            on.emit(Msg::Load(String::new(), text));
        } else if (!is_field || whole.trim().contains(['\n', '\r']))
            && engine::lab::incident::is_log(whole.as_bytes())
        {
            on.emit(crate::state::msg::pasted(&whole));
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
                && let Some(text) = only_text(file)
            {
                return Msg::Load(file.0.clone(), text);
            }
            Msg::Files(FilesMsg::Chosen(files))
        }
    }
}

fn key(event: &web_sys::KeyboardEvent) -> Option<Msg> {
    let is_modified = event.ctrl_key() || event.alt_key() || event.meta_key();
    if is_modified || event.default_prevented() || dom::find("dialog[open]").is_some() {
        return None;
    }
    if event.key() == "Escape" {
        return Some(Msg::Escape);
    }
    // a presentation remote also works after a command, while the prompt still has the focus
    if matches!(event.key().as_str(), "PageDown" | "PageUp") {
        let is_free = !is_typing(event) || dom::find("input:focus").is_some();
        return clicked(event.key() == "PageDown").filter(|_| is_free);
    }
    if is_typing(event) {
        return (event.key() == " " && dom::find(EMPTY_PROMPT).is_some()).then_some(Msg::Toggle);
    }
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    if let Some(msg) = in_lesson(&event.key(), target.as_ref()) {
        return Some(Msg::Lesson(msg));
    }
    // elements that scroll or have their own keys get the arrows and Space while they have the focus
    let owned =
        target.as_ref().is_some_and(|target| target.closest(OWNERS).is_ok_and(|it| it.is_some()));
    let name =
        target.as_ref().map(|target| target.tag_name().to_ascii_lowercase()).unwrap_or_default();
    match event.key().as_str() {
        " " | "ArrowLeft" | "ArrowRight" if owned => None,
        " " if !matches!(name.as_str(), "button" | "summary" | "a") => Some(Msg::Toggle),
        "ArrowLeft" => Some(Msg::Back),
        "ArrowRight" => Some(Msg::Forward),
        "?" => Some(Msg::Dialog(Some(Dialog::Help))),
        "/" => Some(Msg::Prompt),
        "t" => Some(Msg::Pane(Pane::Terminal)),
        "l" => Some(Msg::Pane(Pane::Lanes)),
        "i" if dom::find(".at-cluster").is_some() => Some(Msg::Show(Level::Member)),
        "i" => Some(Msg::Show(Level::Cluster)),
        key => node(&format!("n{key}")).ok().map(|id| Msg::Select(Selection::Member(id))),
    }
}

/// Returns what a presentation remote does. In a lecture hall it starts the stories, too.
fn clicked(is_forward: bool) -> Option<Msg> {
    // the hall shows its menus for as long as they have the focus
    if dom::find("[data-present] :is(header.top, .transport) :focus").is_some() {
        dom::focus(".say, .lesson-text");
    }
    if dom::find(".lesson").is_some() {
        return Some(Msg::Lesson(LessonMsg::Click { is_forward }));
    }
    dom::find(".story, .stories, [data-present]")
        .map(|_| Msg::Story(StoryMsg::Click { is_forward }))
}

/// The keys of a lesson. The arrows only work while the lesson has the focus.
fn in_lesson(key: &str, target: Option<&web_sys::Element>) -> Option<LessonMsg> {
    dom::find(".lesson")?;
    let reads = target.is_some_and(|target| target.closest(".lesson").is_ok_and(|it| it.is_some()));
    match key {
        "n" => Some(LessonMsg::Text),
        "Home" => Some(LessonMsg::Again),
        "ArrowRight" if reads => Some(LessonMsg::On),
        "ArrowLeft" if reads => Some(LessonMsg::Back),
        _ => None,
    }
}

/// Reports the size of the stage and where the prompt touches it, whenever one of them changes.
pub fn watch_stage(canvas: &NodeRef, on: &Callback<Msg>) -> Option<SizeObserver> {
    let (on, place) = (on.clone(), canvas.clone());
    let watch = watch(canvas, move |width, height| {
        let canvas = place.cast::<web_sys::Element>();
        let prompt = canvas.and_then(|canvas| prompt_beside(&canvas));
        on.emit(Msg::Resize(Room { width, height, prompt }));
    })?;
    // a new answer or another pane moves the prompt
    dom::find("#terminal").iter().for_each(|terminal| watch.observer.observe(terminal));
    Some(watch)
}

/// Returns the point on the prompt's edge from which requests leave, or `None` if the prompt isn't at the edge of the stage.
fn prompt_beside(canvas: &web_sys::Element) -> Option<(i32, i32)> {
    let prompt = dom::find("#terminal .prompt")?.get_bounding_client_rect();
    let (stage, scale) = (canvas.get_bounding_client_rect(), dom::scale(canvas));
    let middle = prompt.top() + prompt.height() / 2.0;
    let is_beside = prompt.right() <= stage.left() + 1.0;
    let (x, y) = match () {
        () if prompt.width() == 0.0 || stage.width() == 0.0 => return None,
        // beside the lanes, which are below the stage
        () if is_beside && middle > stage.bottom() => return None,
        () if is_beside => (prompt.right(), middle),
        () if prompt.top() >= stage.bottom() - 1.0 => (prompt.left() + PROMPT_SIGN, prompt.top()),
        () => return None,
    };
    Some((((x - stage.left()) / scale) as i32, ((y - stage.top()) / scale).ceil() as i32))
}

/// The distance from the prompt's left edge to its `$`, in CSS pixels.
const PROMPT_SIGN: f64 = 26.0;

/// Reports an element's size whenever it changes, until this is dropped.
pub struct SizeObserver {
    observer: web_sys::ResizeObserver,
    /// The ID of the last requested animation frame.
    frame: Rc<Cell<i32>>,
    _called: [Closure<dyn FnMut()>; 2],
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
        let _ = dom::window().cancel_animation_frame(self.frame.get());
    }
}

/// Reports an element's inner width and height in CSS pixels; both are 0 while it's hidden. The report waits for the next frame,
/// because an immediate redraw may change the size again, which Firefox reports as an error.
pub fn watch(place: &NodeRef, on: impl Fn(u32, u32) + 'static) -> Option<SizeObserver> {
    let element = place.cast::<web_sys::Element>()?;
    let watched = element.clone();
    let on_resize = Closure::<dyn FnMut()>::new(move || {
        on(watched.client_width().unsigned_abs(), watched.client_height().unsigned_abs());
    });
    let (callback, frame) = (on_resize.as_ref().clone(), Rc::new(Cell::new(0)));
    let next_frame = frame.clone();
    let soon = Closure::<dyn FnMut()>::new(move || {
        next_frame
            .set(dom::window().request_animation_frame(callback.unchecked_ref()).unwrap_or(0));
    });
    let observer = web_sys::ResizeObserver::new(soon.as_ref().unchecked_ref()).ok()?;
    observer.observe(&element);
    Some(SizeObserver { observer, frame, _called: [on_resize, soon] })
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
                on.emit(Msg::Speak(words));
            }
            None => on.emit(no_words()),
        }
    });
}

/// Loads the words of the panels. They arrive as [`Msg::Speak`], or a notice reports the failure.
pub fn load_all_words(on: &Callback<Msg>) {
    let on = on.clone();
    wasm_bindgen_futures::spawn_local(async move {
        let words = language::whole_english().await;
        on.emit(words.map_or_else(no_words, Msg::Speak));
    });
}

/// Reports that words didn't load. If a newer build is the reason, the page has a line of its own for that.
fn no_words() -> Msg {
    match crate::browser::loaded::is_outdated() {
        true => Msg::Refresh,
        false => Msg::Notify(Notice { what: Noticed::NoWords, bad: true }),
    }
}

/// Saves the licences of the libraries in the page.
pub fn save_licenses(on: &Callback<Msg>) {
    let on = on.clone();
    wasm_bindgen_futures::spawn_local(async move {
        match crate::browser::loaded::text("licenses", "txt").await {
            Some(text) => _ = dom::save("licenses.txt", &text, "text/plain"),
            None => on.emit(no_words()),
        }
    });
}

/// Sets the language of the document and of the panic message, which works without the application.
pub fn speak(words: Words) {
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

/// Returns the page's address with another fragment.
pub fn address(fragment: &str) -> Option<String> {
    let href = dom::window().location().href().ok()?;
    Some(format!("{}#{fragment}", href.split('#').next().unwrap_or_default()))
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

/// Copies a link with this fragment, and puts the fragment into the address bar. If the browser doesn't allow copying, the link
/// is shown.
pub fn share(fragment: &str, on: &Callback<Msg>) {
    let on = on.clone();
    let url = address(fragment).unwrap_or_default();
    dom::set_fragment(fragment);
    dom::copy(&url.clone(), move |copied| {
        let what = match copied {
            true if url.starts_with("file:") => Noticed::SharedHere,
            true => Noticed::Shared,
            false => Noticed::ByHand(url),
        };
        on.emit(Msg::Notify(Notice { what, bad: !copied }));
    });
}

/// Copies the HTML of a frame that shows this page, at this fragment, in another page.
pub fn share_frame(fragment: &str, words: Words, on: &Callback<Msg>) {
    let on = on.clone();
    let url = address(&format!("{fragment}&{}", embed::EMBED)).unwrap_or_default();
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

/// Parts of the page with keys of their own.
const OWNERS: &str =
    "[tabindex='0']:not([role=button], [role=link], [role=tab]), [role=tablist], .menu[open]";
/// Keys that presentation remotes send, and that this page doesn't use outside of lessons.
const CLICKER: [&str; 4] = ["PageDown", "PageUp", ".", "b"];
const THEME_KEY: &str = "etcdscope-theme";

/// Saves the whole run as a file.
pub fn save(text: &str) {
    let _ = dom::save("cluster.etcdscope", text, "text/plain");
}

/// Saves the run as a lesson whose text is still to be written.
pub fn save_lesson(words: Words, timeline: &Timeline) {
    let page = &words.page;
    let text = engine::lab::lesson::write(timeline, page.lesson_title, page.lesson_text);
    let _ = dom::save("lesson.md", &text, "text/markdown");
}
