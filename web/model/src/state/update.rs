//! Routes each message to the type that owns its concern.

use super::{
    State,
    demo::DeckMsg,
    guide::Guide,
    lab::Lab,
    msg::{ArticleMsg, LessonMsg, Msg, StoryMsg},
    ui::{Why, level::Level, notice::Noticed, panes::Width},
};
use figures::options::Selection;

impl State {
    /// Handles a message when the real clock says `now_ms`.
    pub fn update(&mut self, msg: Msg, now_ms: f64) {
        let Some(msg) = self.stage.hold_back_posted(msg) else { return };
        self.stage.lab.catch_up(now_ms);
        let cursor = self.stage.lab.timeline().cursor();
        // reading on in an article adds nothing to the browser's history
        let is_move = !matches!(msg, Msg::Article(ArticleMsg::Scrolled(_) | ArticleMsg::Use(_)));

        self.route(msg);

        if self.stage.lab.timeline().cursor() != cursor {
            self.stage.ui.leave_headline();
        }
        self.editor().note_slide_view();
        self.navigator().keep_up();
        self.router().write_address(is_move);
    }

    #[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
    fn route(&mut self, msg: Msg) {
        let State { stage, storage, .. } = self;
        match msg {
            Msg::Play if stage.is_between_scenes() => self.reader().play_next_scene(),
            Msg::Toggle if stage.is_between_scenes() && !stage.is_playing() => {
                self.reader().play_next_scene()
            }
            Msg::Forward if stage.is_between_scenes() && !stage.shows_story() => {
                self.reader().update_lesson(LessonMsg::On)
            }
            Msg::Toggle => stage.player().toggle(),
            Msg::Play => stage.player().play(),
            Msg::Pause => stage.player().pause(),
            Msg::Back => stage.player().step(false),
            Msg::Forward => stage.player().step(true),
            Msg::Seek(moment) => stage.player().seek(moment),
            Msg::Explain(moment) => stage.player().explain(moment),
            Msg::MomentBack => stage.lab.back(),
            Msg::MomentForward => stage.lab.forward(),
            Msg::GoToStep(moment, at) => stage.lab.go_to_step((moment, at)),
            Msg::SeekTime(at) => stage.lab.seek_time(at),
            Msg::Speed(speed) => stage.lab.clock.set_speed(speed),
            Msg::PauseWhen(when) => stage.lab.clock.playback.pause_when = when,
            Msg::ToAnswer(block) => stage.without_story().skip_to_answer(block),

            Msg::Lesson(msg) => self.reader().update_lesson(msg),
            Msg::Article(msg) => self.reader().update_article(msg),
            Msg::Speak(language) => self.reader().speak(language),
            Msg::Present if stage.has_editor() && stage.ui.presenting => {
                self.editor().update_deck(DeckMsg::Edit)
            }
            Msg::Present => self.reader().toggle_presentation(),
            Msg::Deck(msg) => self.editor().update_deck(msg),

            Msg::Learn(msg) => self.navigator().update_learn(msg),
            Msg::Story(msg) => self.navigator().update_story(msg),
            Msg::Follow(moment) => self.navigator().follow(moment),
            Msg::Rehearse(Some(setup)) => self.navigator().rehearse(setup),
            Msg::Rehearse(None) => self.navigator().go_home(),
            Msg::NewCluster(members) => self.navigator().new_cluster(members),

            Msg::Run(command) => self.input().run(command),
            Msg::Gesture(msg) => self.input().handle_gesture(msg),
            Msg::Type(terminal, line) => self.input().type_line(terminal, &line),
            Msg::RunLine(terminal, line) => self.input().run_line(terminal, &line),
            Msg::Submit { advised } => self.input().submit(advised),
            Msg::Cancel(block) => self.input().act(|lab| lab.cancel(block)),
            Msg::OpenRun(moment, seed) => {
                self.input().act_in_ring(|lab| lab.open_run(moment, seed))
            }
            Msg::ShowJump => self.input().act_in_ring(Lab::show_jump),

            Msg::CancelStudy => stage.lab.cancel_study(),
            Msg::Found(block, found) => stage.lab.terminals.scrollback.add_found(block, found),
            Msg::Clear(terminal) => stage.lab.terminals.scrollback.clear(terminal),
            Msg::OpenTerminal => stage.without_story().terminals.open_another(),
            Msg::CloseTerminal(terminal) => stage.without_story().close_terminal(terminal),

            Msg::Select(selection) => stage.select(selection),
            Msg::Show(level) => stage.show(level),
            Msg::Overview => stage.show_overview(),
            Msg::Prompt => stage.show_prompt(),
            Msg::Lanes(msg) => stage.update_lanes(msg),
            Msg::Export(msg) => stage.update_export(msg),
            Msg::Draft(text) => stage.ui.draft.edit(text),
            Msg::MemberMenu(member) => stage.ui.show_menu(member),
            Msg::Why(true) => stage.ui.explain(Why::Moment),
            Msg::Why(false) => stage.ui.why = None,
            Msg::Because(_) => stage.ui.explain(Why::Headline),
            Msg::InspectAt(options) => stage.ui.inspect(options),
            Msg::AsTable => stage.ui.toggle_table(),
            Msg::Theme(theme) => stage.ui.theme = theme,
            // a hidden ring keeps its size, so that it is there at once for the focus
            Msg::Resize(room) if room.width == 0 => {}
            Msg::Resize(room) => stage.ui.room = room,
            Msg::ResizeStage(room) => stage.ui.stage = room,
            Msg::Notify(notice) => stage.ui.notice = Some(notice),
            Msg::Fade(old) => _ = stage.ui.notice.take_if(|notice| *notice == old),
            Msg::Escape => self.escape(),

            Msg::Navigate(entry) => self.router().navigate(&entry),
            Msg::Load(name, bytes) => self.router().load(name, &bytes),
            Msg::BringBack(Some(id)) => self.router().bring_back(id),

            Msg::ToggleTerminal => storage.toggle_terminal(stage),
            Msg::Dialog(dialog) => storage.show_dialog(stage, dialog),
            Msg::Dismiss => storage.dismiss(stage),
            Msg::BringBack(None) => {
                storage.decline_offer(stage);
                self.save();
            }
            Msg::RemoveRun(id) => {
                storage.runs.remove(id);
                self.save();
            }
            Msg::Remember => self.save(),

            Msg::Wake | Msg::Refresh => {}
            // these need the browser, so the application handles them
            Msg::Worker(_)
            | Msg::Live(_)
            | Msg::ResizeWindow
            | Msg::MakeStill
            | Msg::Language(_)
            | Msg::Keep(_)
            | Msg::Share
            | Msg::ShareWork
            | Msg::Embed
            | Msg::Save
            | Msg::EmbedPlaying
            | Msg::MakeDemo
            | Msg::SaveDemo
            | Msg::Choose { .. }
            | Msg::Files(_)
            | Msg::Begin(_)
            | Msg::Restore(..) => {}
        }
    }

    /// Closes whatever was opened last. Pressed often enough, Esc leads to free play.
    fn escape(&mut self) {
        let has_editor = self.stage.has_editor();
        let is_example = self.stage.guide.is_example();
        let is_taken = self.stage.guide.detour().is_some();
        let is_article = self.stage.is_article();
        let card = self.stage.mode().card;
        let has_options = self.stage.ui.shows_options && card.has_composer && !card.is_complete;
        let ui = &mut self.stage.ui;
        let is_story = self.stage.guide.story_session().is_some();
        if ui.dialog.is_some() {
            self.storage.show_dialog(&mut self.stage, None);
        } else if ui.learn.is_some() {
            self.navigator().close_learn();
        } else if ui.member_menu.is_some() {
            ui.member_menu = None;
        } else if self.library.term.is_some() {
            self.library.term = None;
        } else if ui.notice.as_ref().is_some_and(|it| !matches!(it.what, Noticed::Opening { .. })) {
            self.storage.close_notice(&mut self.stage);
        } else if ui.width == Width::Narrow && ui.shows_terminal() {
            ui.terminal.uncover();
        } else if ui.level == Level::Cluster && self.stage.lab.selection != Selection::Nothing {
            self.stage.lab.selection = Selection::Nothing;
        } else if ui.level == Level::Lanes && ui.lanes.chosen.is_some() {
            ui.lanes.chosen = None;
        } else if ui.pointed.is_some() {
            ui.pointed = None;
        } else if self.stage.lab.composer.revision(self.stage.lab.timeline().world()).is_some() {
            self.stage.lab.composer.verb = None;
            self.stage.lab.composer.revision = None;
            ui.shows_options = false;
        } else if has_options {
            ui.shows_options = false;
        } else if ui.why.is_some() {
            ui.why = None;
        } else if matches!(ui.level, Level::Rows | Level::Terms | Level::Member)
            && ui.options.choice.at.is_some()
        {
            ui.options.choice.at = None;
        } else if is_article && ui.is_chosen {
            self.stage.show_viewpoint(None);
        } else if is_article {
            self.reader().update_lesson(LessonMsg::Leave);
        } else if has_editor && self.stage.guide.detour().is_some() {
            self.reader().return_to_step();
        } else if has_editor && (ui.presenting || ui.is_chosen) {
            self.editor().update_deck(DeckMsg::Edit);
        } else if has_editor {
            self.navigator().go_home();
        } else if is_story && (ui.level == Level::Member || is_example && is_taken) {
            self.navigator().update_story(StoryMsg::Close);
        } else if is_example && !is_story && !ui.is_chosen && !ui.is_embedded {
            self.reader().update_lesson(LessonMsg::Leave);
        } else if is_story {
            self.stage.show(Level::Member);
        } else if let Level::Member | Level::Programs | Level::Tool(_) = ui.level {
            self.stage.show(self.stage.ui.overview);
        } else if ui.level != Level::Cluster {
            self.stage.show(self.stage.ui.level.up());
        } else if ui.is_embedded {
            // a frame has no menu that would lead back to its lesson
        } else if let Guide::Lesson { .. } = self.stage.guide {
            self.reader().update_lesson(LessonMsg::Leave);
        } else {
            self.navigator().go_home();
        }
    }
}
