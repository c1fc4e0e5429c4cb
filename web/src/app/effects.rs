//! What needs a browser: the messages that copy, save and load, and whatever the state has asked for.

use super::App;
use crate::{
    browser::{
        self, dom,
        embed::{self, LessonPlace},
        focus::{self, When},
        language, panic,
    },
    views::{files, learn},
};
use model::{
    present::{deck, tools::because::Because},
    state::{
        State,
        address::{AUTOPLAY, link::share_text},
        demo::DeckMsg,
        msg::{LessonMsg, Msg},
        ui::notice::{Notice, Noticed},
    },
    text::Words,
};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

impl App {
    /// Does the browser's part of a message, and returns the message for the state.
    pub(super) fn carry_out(&mut self, msg: Msg, state: &mut State) -> Msg {
        #[expect(
            clippy::wildcard_enum_match_arm,
            reason = "the state names every message, and says which are left to this"
        )]
        match msg {
            Msg::Live(msg) => {
                self.change_live(msg, state);
                return Msg::Refresh;
            }
            Msg::Files(msg) => {
                self.change_files(msg, state);
                return Msg::Refresh;
            }
            Msg::Restore(client, path) => {
                state.stage.ui.dialog = None;
                return super::files::restore(client, &path, &state.stage.lab);
            }
            Msg::RemoveRun(id) if !self.confirm_removal(id, state) => return Msg::Refresh,
            Msg::Export(msg) => self.export(msg, state),
            Msg::Begin(at) => self.begin(at, state),
            Msg::Choose { folder } => browser::choose(folder, &self.on),
            Msg::Share | Msg::ShareWork | Msg::Embed | Msg::EmbedPlaying => self.share(&msg, state),
            Msg::Save => save_run(state),
            Msg::MakeDemo => return make_demo(self.words, state),
            Msg::SaveDemo => save_demo(state),
            // if the browser refuses the window, the notes appear on the slide
            Msg::Lesson(LessonMsg::Text) if self.is_presented && self.open_notes() => {
                return Msg::Refresh;
            }
            Msg::Keep(keep) => browser::keep(
                keep,
                state.stage.lab.timeline(),
                &state.stage.ui.options.journal,
                &self.on,
            ),
            Msg::Remember => self.remember_for_panic(state),
            Msg::Theme(theme) => browser::apply_theme(theme),
            Msg::Language(code) => browser::load_language(code, &self.on),
            Msg::Speak(code) => browser::speak(language::known(code).unwrap_or_default()),
            // going back doesn't undo a change of the language
            Msg::Navigate(ref entry) if entry.visit.is_none() => {
                if let Some(code) = language::in_link(&entry.fragment)
                    .filter(|code| *code != state.stage.ui.language)
                {
                    browser::load_language(code, &self.on);
                }
            }
            Msg::Because(ref sentence) => {
                let because = Because::new(
                    state.stage.lab.timeline(),
                    state.stage.lab.steps().all(),
                    sentence.clone(),
                    &self.drawn.claim(state),
                );
                self.because = Some(Rc::new(because));
            }
            Msg::Prompt | Msg::CloseTerminal(_) => focus::request(focus::PROMPT, When::Always),
            // it may open below the window
            Msg::ToggleTerminal if state.stage.is_article() => {
                focus::request(focus::PROMPT, When::Always)
            }
            // visitors open another terminal to type in it
            Msg::OpenTerminal => {
                focus::request(".terminals .terminal:last-of-type input", When::Always);
            }
            _ => {}
        }
        msg
    }

    fn confirm_removal(&self, id: u32, state: &State) -> bool {
        let is_demo = state.storage.runs.get(id).is_some_and(|kept| kept.demo.is_some());
        let question =
            if is_demo { self.words.deck.remove_ask } else { self.words.files.remove_run_ask };
        dom::window().confirm_with_message(question) == Ok(true)
    }

    fn share(&self, msg: &Msg, state: &mut State) {
        let has_work = *msg == Msg::ShareWork;
        match if has_work { state.links().link_with_run() } else { state.links().link_to_share() } {
            Err(why) => state.stage.ui.warn(why),
            Ok(link) if *msg == Msg::EmbedPlaying => {
                browser::share_frame(&format!("{link}&{AUTOPLAY}"), self.words, &self.on)
            }
            Ok(link) if *msg == Msg::Embed => browser::share_frame(&link, self.words, &self.on),
            Ok(link) => {
                let is_section = !has_work && state.links().shares_section();
                let done = if is_section { Noticed::SharedSection } else { Noticed::Shared };
                browser::share(&link, done, &self.on);
                state.router().show_link(link);
            }
        }
    }

    /// Does what the state has asked for since the last picture.
    pub(super) fn serve(&mut self, state: &mut State) {
        if state.library.take_request() {
            let code = state.stage.ui.language;
            let on = self.on.clone();
            spawn_local(async move {
                let all = browser::lessons(code).await.map(Rc::new);
                on.emit(Msg::Lesson(LessonMsg::Loaded(code, all)));
            });
        }
        for question in std::mem::take(&mut state.stage.lab.terminals.questions) {
            learn::look_up(self.words, question, &self.on);
        }
        if let Some((member, older)) = state.stage.lab.exported.take() {
            files::save(files::disk(state.stage.lab.timeline().world(), member, older));
        }
        self.workers.feed(state.stage.studying_lab(), &self.on);
        self.keep_up_with_live(state);
        self.save_changes(state);
        self.fade(state);
        self.present(state);
        self.post_place(state);
        name_tab(state);
        self.update_notes(state);
    }

    /// Saves what has changed. A live run, a long one or a long demo is saved at most once a second, because that takes time.
    fn save_changes(&mut self, state: &mut State) {
        if !state.has_unsaved_changes() {
            return;
        }
        let actions = state
            .stage
            .lab
            .timeline()
            .acts_in_all()
            .max(state.stage.own_run().timeline().acts_in_all());
        let slides = state.stage.mode().demo.map_or(0, |deck| deck.slides.len());
        if actions.max(slides) <= LONG && !state.stage.lab.is_live() {
            self.remember_for_panic(state);
            state.save();
        } else if self.saving.is_none() {
            self.saving = Some(self.after(1000, Msg::Remember));
        }
    }

    fn remember_for_panic(&mut self, state: &State) {
        self.saving = None;
        // a live cluster's program has the recording
        if !state.stage.lab.is_live() {
            panic::remember(&share_text(state.stage.lab.timeline()).unwrap_or_default());
        }
    }

    /// Hides confirmations after a while. Errors stay.
    fn fade(&mut self, state: &State) {
        let shown = state.stage.ui.notice.as_ref().filter(|notice| notice.is_confirmation());
        if self.fading.as_ref().map(|(notice, _)| notice) != shown {
            self.fading = shown.map(|notice| {
                (notice.clone(), self.after(CONFIRMED_MS, Msg::Fade(notice.clone())))
            });
        }
    }

    fn present(&mut self, state: &State) {
        let is_presented = state.stage.is_slide();
        if std::mem::replace(&mut self.is_presented, is_presented) != is_presented {
            dom::mark_root("data-present", is_presented.then_some(""));
        }
        let is_reading = state.stage.is_article() && state.stage.ui.learn.is_none();
        if std::mem::replace(&mut self.is_reading, is_reading) != is_reading {
            dom::mark_root("data-article", is_reading.then_some(""));
        }
    }

    fn post_place(&mut self, state: &State) {
        // the cluster on the stage isn't the frame's yet
        if state.stage.is_navigating() {
            return;
        }
        let place = LessonPlace {
            lesson: state.reported_step(),
            moment: state.stage.lab.timeline().cursor(),
            last: state.stage.lab.timeline().head(),
        };
        if place != self.posted_place {
            embed::post_place(&place);
            self.posted_place = place;
        }
    }
}

/// Gives the tab the title of the open lesson, so that tabs and bookmarks can be told apart.
fn name_tab(state: &State) {
    let title =
        state.stage.open_title().map_or("etcdscope".into(), |it| format!("{it} · etcdscope"));
    if dom::document().title() != title {
        dom::document().set_title(&title);
    }
}

fn save_run(state: &mut State) {
    match share_text(state.stage.lab.timeline()) {
        Err(why) => state.stage.ui.warn(why),
        Ok(text) => {
            browser::save(&text);
            warn_of_secrets(state);
        }
    }
}

fn make_demo(words: Words, state: &mut State) -> Msg {
    if state.stage.has_demo() {
        return Msg::Deck(DeckMsg::Edit);
    }
    match deck::of_run(&mut state.stage, words.deck.new_title, |claim| words.caption(claim)) {
        Ok(deck) => Msg::Deck(DeckMsg::Made(Rc::new(deck))),
        Err(what) => Msg::Notify(Notice { what, bad: true }),
    }
}

fn save_demo(state: &mut State) {
    if let Some(deck) = state.stage.mode().demo {
        let _ = dom::save("demo.md", &deck.to_string(), "text/markdown");
        warn_of_secrets(state);
    }
}

/// Says so if the file that was just saved may have passwords in it.
fn warn_of_secrets(state: &mut State) {
    if state.stage.has_real_messages() {
        state.stage.ui.warn(Noticed::SavedSecrets);
    }
}

/// Runs with more actions than this, and demos with more slides, take some time to write down.
const LONG: usize = 500;
/// How long a confirmation is shown.
const CONFIRMED_MS: u32 = 6000;
