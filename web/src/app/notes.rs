//! The presenter's second window: the open step's notes, and what comes next. It has no script of
//! its own, so it also works from the single file. A remote works in both windows.

use super::App;
use crate::browser::dom;
use engine::lab::lesson::{Paragraph, Piece};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Interval;
use model::{
    state::{State, lesson::session::LessonSession, msg::Msg},
    text::Words,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Document, KeyboardEvent, Window};

const WINDOW_NAME: &str = "etcdscope-notes";
const FEATURES: &str = "popup,width=560,height=640";
/// A reload of that window sends no event to this one, so the page looks this often.
const LOOK_MS: u32 = 500;

// The page's policy also holds there, and it only allows styles in attributes.
const BODY: &str = "margin: 0; padding: 12px 28px; font: 22px/1.45 system-ui, sans-serif; \
    overflow-wrap: anywhere; background: #f5f2eb; color: #1a2130";
const LABEL: &str = "margin: 24px 0 0; font-size: 16px; color: #525a68";
const HEADING: &str = "margin: 4px 0 16px; font-size: 28px; line-height: 1.2";
const PARAGRAPH: &str = "margin: 4px 0 12px";

pub(super) struct NotesWindow {
    window: Window,
    /// A reload replaces the document, and takes the notes and the listeners with it.
    document: Option<Document>,
    /// The tag, the style and the text of each element that it has.
    lines: Vec<Line>,
    _listeners: [EventListener; 2],
    _reloads: Interval,
}

type Line = (&'static str, &'static str, String);

impl App {
    /// Opens the window or brings it to the front. Returns false if the browser refuses.
    pub(super) fn open_notes(&mut self) -> bool {
        let opened = dom::window().open_with_url_and_target_and_features("", WINDOW_NAME, FEATURES);
        let Ok(Some(window)) = opened else { return false };
        let _ = window.focus();
        self.attach_notes(window);
        true
    }

    fn attach_notes(&mut self, window: Window) {
        let (state, on) = (self.state.clone(), self.on.clone());
        let options = EventListenerOptions::enable_prevent_default();
        let keys = EventListener::new_with_options(&window, "keydown", options, move |event| {
            // another window's events aren't instances of this one's classes
            let msg = match event.unchecked_ref::<KeyboardEvent>().key().as_str() {
                "PageDown" | "ArrowRight" => state.borrow().remote(true),
                "PageUp" | "ArrowLeft" => state.borrow().remote(false),
                _ => None,
            };
            if let Some(msg) = msg {
                event.prevent_default();
                on.emit(msg);
            }
        });
        let orphan = window.clone();
        let closes = EventListener::new(&dom::window(), "pagehide", move |_| _ = orphan.close());

        let document = document_of(&window);
        let (watched, known, on) = (window.clone(), document.clone(), self.on.clone());
        let reloads = Interval::new(LOOK_MS, move || {
            if is_reloaded(&watched, known.as_ref()) {
                // a message at once would drop this timer while it runs
                let on = on.clone();
                spawn_local(async move { on.emit(Msg::Refresh) });
            }
        });

        self.notes = Some(NotesWindow {
            window,
            document,
            lines: Vec::new(),
            _listeners: [keys, closes],
            _reloads: reloads,
        });
    }

    pub(super) fn update_notes(&mut self, state: &State) {
        self.notes.take_if(|notes| notes.window.closed() != Ok(false));
        if let Some(old) = self.notes.take_if(|it| is_reloaded(&it.window, it.document.as_ref())) {
            self.attach_notes(old.window);
        }
        let Some(notes) = &mut self.notes else { return };
        let Some(session) = state.stage.file_session() else {
            let _ = notes.window.close();
            return;
        };

        let lines = lines(self.words, session);
        if lines != notes.lines && fill(&notes.window, self.words, &lines).is_ok() {
            notes.lines = lines;
        }
    }
}

fn lines(words: Words, session: &LessonSession) -> Vec<Line> {
    let (text, lesson, step) = (&words.deck, &session.lesson, session.step());
    let label = |label: &str| ("p", LABEL, label.to_string());
    let paragraph = |pieces: &Paragraph| ("p", PARAGRAPH, pieces.iter().map(Piece::text).collect());

    let place = words.lesson.place(session.step + 1, lesson.steps.len());
    let mut lines = vec![
        label(&format!("{} · {place}", lesson.title)),
        ("h1", HEADING, session.title().into()),
    ];
    lines.extend(step.text.iter().map(paragraph));
    if step.text.is_empty() {
        lines.push(label(text.no_notes));
    }

    for choice in step.predict.iter().flat_map(|it| &it.choices).filter(|it| it.right) {
        lines.extend([label(text.right_answer), paragraph(&choice.text), paragraph(&choice.after)]);
    }
    if let Some(it) = &step.real_life {
        lines.push(label(words.lesson.real_life));
        lines.extend([&it.symptom, &it.command, &it.fix].map(paragraph));
    }

    match session.next_figure() {
        Some(next) => lines.extend([label(text.coming), ("p", PARAGRAPH, next.title().into())]),
        None => lines.push(label(text.last)),
    }
    lines
}

/// Returns `None` if the presenter has gone to another site in that window.
fn document_of(window: &Window) -> Option<Document> {
    let document = js_sys::Reflect::get(window, &"document".into()).ok()?;
    document.is_object().then(|| document.unchecked_into())
}

fn is_reloaded(window: &Window, known: Option<&Document>) -> bool {
    document_of(window).is_some_and(|new| Some(&new) != known && new.body().is_some())
}

fn fill(window: &Window, words: Words, lines: &[Line]) -> Result<(), JsValue> {
    let document = document_of(window).ok_or(JsValue::NULL)?;
    let body = document.body().ok_or(JsValue::NULL)?;
    document.set_title(words.deck.notes);
    body.set_attribute("lang", words.code())?;
    body.set_attribute("style", BODY)?;
    body.set_text_content(None);

    for (tag, style, text) in lines {
        let element = document.create_element(tag)?;
        element.set_attribute("style", style)?;
        element.set_attribute("dir", "auto")?;
        element.set_text_content(Some(text));
        body.append_child(&element)?;
    }
    window.scroll_to_with_x_and_y(0.0, 0.0);
    Ok(())
}
