//! What each message does to the lab and to the page.

use super::App;
use crate::{
    browser::{self, dom},
    present::{cluster::frame::Standing, tools::why::Because},
    state::{
        lab::{
            self, Lab, Selection,
            playback::{DEFAULT_SPEED, REAL_TIME},
            scrollback::LineKind,
        },
        look::{
            Dialog, Look,
            level::Level,
            notice::{Notice, Noticed, Source},
            panes::{Pane, Width},
        },
        msg::Msg,
    },
    views::{
        files::{self, is_lesson},
        lesson::{self, LessonMsg, Lessons},
        member::following,
        tour,
    },
};
use engine::{
    base::MachineId,
    lab::{
        insight::rehearsal::Setup,
        script::{Command, with_ids},
    },
};
use gloo_timers::callback::Timeout;
use std::rc::Rc;

impl App {
    pub(super) fn change(&mut self, msg: Msg) {
        if matches!(msg, Msg::Remember) {
            return self.save_now(); // it borrows the lab itself
        }
        let lab = self.lab.clone();
        if matches!(msg, Msg::Run(_) | Msg::Type(..)) {
            lesson::acted(&mut lab.borrow_mut(), &mut self.look);
        }
        let (from, member) = (self.look.level, self.look.shown(&self.frame).map(|view| view.id));
        let (had_why, had_twin) = (self.look.shows_why, self.twin.is_some());
        let navigates = matches!(
            msg,
            Msg::Show(_)
                | Msg::Select(_)
                | Msg::Escape
                | Msg::Follow(_)
                | Msg::Why(_)
                | Msg::Because(..)
                | Msg::Explain(_)
        );
        let (record, moves) = (lab.borrow().record_id, moves_on(&msg));
        if matches!(msg, Msg::Show(_) | Msg::Escape) && from.has_member() {
            self.look.member = member; // the next level is about the same member
        }
        let msg = following::take(msg, &mut lab.borrow_mut(), &mut self.look, &self.on);
        msg.into_iter().for_each(|msg| self.handle(msg, &mut lab.borrow_mut()));
        if moves || !self.look.shows_why || lab.borrow().record_id != record {
            self.look.options.because = None;
        }
        for (block, question) in std::mem::take(&mut lab.borrow_mut().questions) {
            Lessons::look_up(self.look.words, block, question, &self.on);
        }
        if !had_twin && lab.borrow().session.twin.is_some() {
            self.look.show(Level::Cluster); // only this level has room for both runs
        }
        if navigates && dom::find("#terminal input:focus").is_none() {
            self.focus = next_focus(&self.look, from, member, had_why);
        }
    }

    fn handle(&mut self, msg: Msg, lab: &mut Lab) {
        match msg {
            Msg::Wake | Msg::Refresh | Msg::Remember | Msg::Worker(_) => {}
            Msg::Toggle if lab.playback.playing => lab.pause(),
            Msg::Toggle | Msg::Play => lab.play(),
            Msg::ToAnswer(block) => lab.run_to_answer(block),
            Msg::Pause => lab.pause(),
            Msg::Back => lab.back(),
            Msg::Forward => lab.forward(),
            Msg::Tour(msg) => tour::change(msg, lab, &mut self.look),
            Msg::Lesson(msg) => lesson::change(msg, lab, &mut self.look, &self.on),
            Msg::Explain(moment) => {
                lab.seek(moment);
                self.look.explain();
            }
            Msg::Story(msg) => following::change(msg, lab, &mut self.look, &self.on),
            Msg::Seek(moment) => lab.seek(moment),
            Msg::SeekTime(at) => lab.seek_time(at),
            Msg::Speed(speed) => lab.set_speed(speed),
            Msg::PauseWhen(when) => lab.playback.pause_when = when,
            Msg::Run(command) => lab.run(command),
            Msg::Type(terminal, line) => {
                if lab::is_help(&line) {
                    self.look.panes.show(Pane::Terminal); // the list is too long for the room below the prompt
                }
                lab.type_line(terminal, &line);
            }
            Msg::Found(block, found) if lab.scrollback.has(block) => {
                lab.scrollback.answer(block, LineKind::Found(found), "", None);
            }
            Msg::Found(..) => {}
            Msg::Clear(terminal) => lab.scrollback.clear(terminal),
            Msg::OpenTerminal => lab.open_terminal(),
            Msg::CloseTerminal(terminal) => lab.close_terminal(terminal),
            Msg::Cancel(block) => lab.cancel(block),
            Msg::OpenRun(moment, seed) => {
                lab.open_run(moment, seed);
                self.look.show(Level::Cluster);
            }
            Msg::ShowJump => {
                lab.show_jump();
                self.look.show(Level::Cluster);
            }
            Msg::Live(msg) => _ = self.change_live(msg, lab),
            Msg::CancelStudy => lab.cancel_study(),
            Msg::Escape => escape(lab, &mut self.look),
            Msg::Prompt => to_prompt(&mut self.look),
            Msg::NewCluster(members) => {
                self.look.show_cluster();
                self.look.rehearses = false;
                lab.run(Command::Cluster(lab::newest(members, dom::seed())));
            }
            Msg::Rehearse(setup) => rehearse(setup, lab, &mut self.look),
            Msg::Select(selection) => select(selection, lab, &mut self.look),
            Msg::Language(code) => browser::load_language(code, &self.on),
            Msg::Speak(words) => {
                let is_other = words.code() != self.look.words.code();
                (lab.words, self.look.words) = (words, words);
                if is_other {
                    browser::speak(words);
                    lesson::change(LessonMsg::Retell, lab, &mut self.look, &self.on);
                }
            }
            Msg::Begin(at) => files::begin(at, lab, &mut self.look),
            Msg::Restore(client, path) => files::restore(client, &path, lab, &mut self.look),
            Msg::Follow(moment) => following::follow(moment, lab, &mut self.look, &self.on),
            Msg::Show(level) => self.look.show(level),
            Msg::Why(true) => self.look.explain(),
            Msg::Because(sentence, headline) => {
                let because = Because::new(lab.timeline(), &lab.marks(), sentence, &headline);
                self.look.options.because = Some(Rc::new(because));
                self.look.explain();
            }
            Msg::Why(false) => self.look.shows_why = false,
            Msg::Tools(is_open) => self.look.shows_tools = is_open,
            Msg::InspectAt(options) => self.look.options = options,
            Msg::Pane(pane) => self.look.toggle(pane),
            Msg::AsTable => self.look.as_table = !self.look.as_table,
            Msg::Lanes(msg) => self.look.lanes.change(msg),
            Msg::Theme(theme) => self.look.change_theme(theme),
            Msg::Present => self.look.presenting = !self.look.presenting,
            Msg::Dialog(dialog) => self.look.dialog = dialog,
            Msg::Resize(room) => self.look.room = room,
            Msg::ResizeStage(width, height) => self.look.stage = (width, height),
            Msg::Dismiss => {
                self.look.notice = None;
                self.opening = None;
            }
            Msg::Fade(old) => {
                self.look.notice = self.look.notice.take().filter(|notice| *notice != old)
            }
            Msg::Notify(notice) => self.look.notice = Some(notice),
            Msg::BringBack(None) => lab.runs.offered = None,
            Msg::BringBack(Some(id)) => {
                self.look.dialog = None;
                match lab.bring_back(id) {
                    Some(text) => self.open(Source::Before(id), &text),
                    None => lesson::close(lab, &mut self.look),
                }
            }
            Msg::RemoveRun(id) => self.remove_run(id, lab),
            Msg::Save => match lab.to_share() {
                Err(why) => self.look.notice = Some(Notice { what: why, bad: true }),
                Ok(text) => {
                    browser::save(&text);
                    warn_of_secrets(lab, &mut self.look);
                }
            },
            Msg::Share | Msg::Embed => match lab.to_link().map(|link| link + &self.look.place()) {
                Err(why) => self.look.notice = Some(Notice { what: why, bad: true }),
                Ok(link) if matches!(msg, Msg::Embed) => {
                    browser::share_frame(&link, self.look.words, &self.on)
                }
                Ok(link) => browser::share(&link, &self.on),
            },
            Msg::SaveLesson => {
                browser::save_lesson(self.look.words, lab.timeline());
                warn_of_secrets(lab, &mut self.look);
            }
            Msg::Keep(keep) => {
                browser::keep(keep, lab.timeline(), &self.look.options.journal, &self.on);
            }
            Msg::Choose { folder } => browser::choose(folder, &self.on),
            Msg::Files(msg) => {
                self.look.dialog = Some(Dialog::Files);
                self.look.files = files::change(
                    self.look.words,
                    msg,
                    lab.timeline().world(),
                    self.look.files.take(),
                );
            }
            Msg::Load(name, text) => {
                self.look.dialog = None;
                if is_lesson(&name, &text) {
                    self.on.emit(Msg::Lesson(LessonMsg::Own(name, text)));
                } else {
                    self.open(Source::File(name), &text);
                }
            }
            Msg::Fragment => self.load_fragment(lab),
        }
    }
}

/// Returns true if Why is about the playhead after this message, and no longer about a headline.
fn moves_on(msg: &Msg) -> bool {
    matches!(
        msg,
        Msg::Seek(_)
            | Msg::SeekTime(_)
            | Msg::Back
            | Msg::Forward
            | Msg::Explain(_)
            | Msg::Why(_)
            | Msg::Tour(_)
            | Msg::Lesson(_)
            | Msg::Run(_)
            | Msg::Type(..)
            | Msg::Language(_)
    )
}

/// Returns the selector of the element that gets the focus after the visitor went to another level, or opened or closed Why.
fn next_focus(
    look: &Look,
    from: Level,
    member: Option<MachineId>,
    had_why: bool,
) -> Option<String> {
    Some(match look.level {
        _ if look.shows_why && !had_why => ".why-place .panel-body".into(),
        level if level == from => {
            (had_why && !look.shows_why).then_some(".say, .lesson-text")?.into()
        }
        // only for the keyboard: after a click, Space must still play and pause
        Level::Cluster => {
            dom::find(":focus-visible")?;
            format!(".middle .member[data-member={}] .halo", member?)
        }
        Level::Member | Level::Part(_) | Level::Tool(_) => ".crumbs [aria-current]".into(),
    })
}

/// Says so if the file that was just saved may have passwords in it.
fn warn_of_secrets(lab: &Lab, look: &mut Look) {
    if crate::state::lab::link::has_real_messages(lab) {
        look.notice = Some(Notice { what: Noticed::SavedSecrets, bad: true });
    }
}

/// Begins or ends a rehearsal. It has no packets to watch, so it runs in real time.
fn rehearse(setup: Option<Setup>, lab: &mut Lab, look: &mut Look) {
    look.rehearses = setup.is_some();
    lab.set_speed(if look.rehearses { REAL_TIME } else { DEFAULT_SPEED });
    let Some(setup) = setup else { return };
    lesson::close(lab, look);
    look.tour = None;
    for line in setup.lines() {
        lab.run_to_end(&with_ids(lab.timeline().world(), &line));
    }
    lab.play();
}

/// Handles a click on the stage. A click on a member opens it, unless it answers the tour's question.
fn select(selection: Selection, lab: &mut Lab, look: &mut Look) {
    if let Selection::Member(id) = selection {
        if tour::guess(id, lab, look) {
            return;
        }
        match lab.frame().member(id).map(|view| view.standing) {
            None => return,
            // there's nothing inside yet, so the cluster offers to start it
            Some(Standing::Awaited) => look.show(Level::Cluster),
            Some(Standing::Member | Standing::Removed) => {
                lab.selection = Selection::Nothing;
                return look.show_member(id);
            }
        }
    }
    lab.selection = selection;
}

/// Moves the focus to the prompt: at once, or as soon as nothing covers it.
fn to_prompt(look: &mut Look) {
    look.panes.uncover();
    dom::focus("#terminal input");
    Timeout::new(0, || _ = dom::focus("#terminal input")).forget();
}

/// Closes whatever was opened last, or else goes up a level, when Esc is pressed.
fn escape(lab: &mut Lab, look: &mut Look) {
    let opens = |notice: &mut Notice| matches!(notice.what, Noticed::Opening { .. });
    if look.lessons.term.take().is_some() || look.notice.take_if(|it| !opens(it)).is_some() {
        return;
    }
    if Width::now() == Width::Narrow && look.panes.front().is_some() {
        look.panes.uncover();
    } else if look.level == Level::Cluster && lab.selection != Selection::Nothing {
        lab.selection = Selection::Nothing;
    } else if !std::mem::take(&mut look.shows_why) {
        look.show(look.level.up());
    }
}
