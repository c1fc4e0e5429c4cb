//! The story that is open, and the step that it's at. A position in a story is a moment and a step, because several steps can
//! share a moment.

use super::reader::Reader;
use crate::{
    present::cluster::path::chosen,
    state::{
        ideas::{self, Idea, Own},
        lab::Lab,
        look::{Look, level::Level},
        msg::Msg,
    },
};
use engine::{
    lab::insight::{path::begun_at, story::Story},
    sim::MomentId,
};
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use yew::Callback;

/// What the visitor does with a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoryMsg {
    /// Make a story happen, and show its first step.
    Begin(Idea),
    /// Go to a step, counted from 0.
    Go(usize),
    Next,
    Back,
    /// A key of a presentation remote. At either end of a story, it goes on to the story next to it in the menu.
    Click {
        is_forward: bool,
    },
    /// The story has rested long enough on its step.
    Tick,
    /// Open or close the reason for the step.
    Why,
    Close,
}

/// The state of an opened member.
#[derive(Default)]
pub struct Inside {
    pub story: Option<Following>,
    pub shows_why: bool,
    /// The story that was opened last, if it's one of the menu.
    pub idea: Option<Idea>,
    pub reader: RefCell<Reader>,
    pub drawn: RefCell<Option<super::Drawn>>,
    /// The story plays by itself.
    timer: Option<Timeout>,
}

/// An open story.
pub struct Following {
    pub story: Story,
    /// The number of steps that have happened.
    pub done: usize,
    /// Why it has a cluster of its own.
    pub own: Option<Own>,
    /// The recording and its last moment, when the story was worked out.
    record_id: u32,
    head: MomentId,
    /// When the story is closed, time jumps to the end of the recording and continues.
    resumes: bool,
}

impl Inside {
    pub fn is_playing(&self) -> bool {
        self.timer.is_some()
    }

    /// The first and the last moment of the open story.
    pub fn moments(&self) -> Option<(MomentId, MomentId)> {
        let steps = &self.story.as_ref()?.story.steps;
        Some((steps.first()?.moment, steps.last()?.moment))
    }

    /// The part of a link that opens this step: the story's moment and the step's number.
    pub fn to_link(&self) -> String {
        let step = self.story.as_ref().map(|it| format!("&{LINK}{}.{}", it.story.id, it.done));
        step.unwrap_or_default()
    }
}

/// Opens the step that a link names.
pub fn open_link(link: &str, lab: &mut Lab, look: &mut Look) -> Option<()> {
    let (id, step) = link.split('&').find_map(|part| part.strip_prefix(LINK))?.split_once('.')?;
    let step: usize = step.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()?;
    let level = look.level;
    open(Story::at(lab.timeline(), id.parse().ok()?)?, false, lab, look);
    look.level = if level.has_member() { level } else { Level::Member };
    let (here, step) = (lab.timeline().cursor(), step.checked_sub(1)?);
    go(step, lab, look);
    // time may have gone on after that step
    if look.inside.story.as_ref()?.story.step_at(here) == Some(step) {
        lab.seek(here);
    }
    Some(())
}

pub fn change(msg: StoryMsg, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) {
    let was_playing = msg != StoryMsg::Why && look.inside.timer.take().is_some();
    let done = look.inside.story.as_ref().map_or(0, |it| it.done);
    match msg {
        StoryMsg::Begin(idea) => {
            let Some(member) = look.shown(&lab.frame()).map(|view| view.id) else { return };
            close(lab, look);
            let resumes = lab.playback.playing;
            let Some((story, own)) = ideas::make(lab, idea, member) else { return };
            open(story, resumes, lab, look).own = own;
            look.inside.idea = Some(idea);
            go(0, lab, look);
        }
        StoryMsg::Go(step) => go(step, lab, look),
        StoryMsg::Next => go(done, lab, look),
        StoryMsg::Back => go(done.saturating_sub(2), lab, look),
        StoryMsg::Click { is_forward } => {
            go(if is_forward { done } else { done.saturating_sub(2) }, lab, look);
            let is_at_end = look.inside.story.as_ref().is_none_or(|it| it.done == done);
            let next = ideas::beside(look.inside.idea, is_forward);
            if let Some(idea) = next.filter(|_| is_at_end && look.tour.is_none()) {
                change(StoryMsg::Begin(idea), lab, look, on);
            }
        }
        StoryMsg::Tick if was_playing => {
            go(done, lab, look);
            play(look, on);
        }
        StoryMsg::Tick => {}
        StoryMsg::Why => look.inside.shows_why ^= true,
        StoryMsg::Close => close(lab, look),
    }
}

/// Opens the story that began at a moment at its first step, and plays it.
pub fn follow(moment: MomentId, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) {
    let resumes = lab.playback.playing || look.inside.story.as_ref().is_some_and(|it| it.resumes);
    if let Some(story) = lab.run_story(moment) {
        open(story, resumes, lab, look);
        go(0, lab, look);
        play(look, on);
    }
}

/// Gives a message another meaning while a member is open. Returns it if the page has to handle it as usual.
pub fn take(msg: Msg, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) -> Option<Msg> {
    let is_free = look.lessons.open.is_none() && look.tour.is_none();
    if let Msg::Type(terminal, line) = &msg
        && is_free
        && look.level == Level::Member
        && is_followed(line)
    {
        // the prompt talks to the member that is open, and the map shows what it does with the request
        let member = look
            .member
            .filter(|id| lab.timeline().world().machine(*id).is_some_and(|it| it.is_up()));
        let member = member.filter(|_| !line.contains("--endpoints"));
        lab.adopt();
        if look.inside.story.is_some() {
            lab.seek(lab.timeline().head());
        }
        let moment = lab.timeline().cursor() + 1;
        lab.type_line(
            *terminal,
            &member.map_or(line.clone(), |id| format!("{} --endpoints={id}", line.trim())),
        );
        if lab.is_live() {
            lab.live.follow_last();
        } else if lab.timeline().cursor() == moment && begun_at(lab.timeline(), moment).is_some() {
            follow(moment, lab, look, on);
        }
        return None;
    }
    let Some(open) = look.inside.story.as_ref().filter(|_| look.level != Level::Cluster) else {
        return Some(msg);
    };
    let is_at_end = open.done == open.story.steps.len();
    if matches!(msg, Msg::Forward | Msg::Back) {
        change(
            if matches!(msg, Msg::Forward) { StoryMsg::Next } else { StoryMsg::Back },
            lab,
            look,
            on,
        );
    } else if matches!(msg, Msg::Toggle) && look.inside.is_playing() {
        look.inside.timer = None;
    } else if matches!(msg, Msg::Toggle) && is_free && is_at_end {
        close(lab, look);
        lab.play();
    } else if matches!(msg, Msg::Toggle) && is_free && !lab.playback.playing {
        look.inside.timer = Some(tick(0, on));
    } else {
        if matches!(
            msg,
            Msg::Pause
                | Msg::Seek(_)
                | Msg::SeekTime(_)
                | Msg::Run(_)
                | Msg::Type(..)
                | Msg::Show(_)
                | Msg::Explain(_)
        ) {
            look.inside.timer = None;
        }
        return Some(msg);
    }
    None
}

/// Returns true for a single, simple request that has a story.
fn is_followed(line: &str) -> bool {
    let verbs = ["put ", "get ", "del ", "compaction ", "lease grant ", "lease revoke "];
    let is_simple =
        !line.contains(['\n', ';', '|', '&', '$', '<', '>', '#', '`']) && !line.contains(" -- ");
    is_simple && verbs.iter().any(|verb| line.trim_start().starts_with(verb))
}

/// Keeps the story in line with what the page shows, with the recording and with the playhead.
pub fn look_around(lab: &mut Lab, look: &mut Look) {
    let is_guided = look.lessons.open.is_some() || look.tour.is_some();
    let (timeline, open) = (lab.timeline(), look.inside.story.as_ref());
    let (record_id, head) = (lab.record_id, timeline.head());
    let wanted = look
        .follows
        .then(|| look.options.followed.or_else(|| Some(chosen(timeline, &look.options)?.id)));
    let wanted = wanted.flatten();
    if let Some(open) = open.filter(|_| !is_guided) {
        let is_left =
            look.member != Some(open.story.member) || matches!(look.level, Level::Cluster);
        if is_left || open.record_id != record_id || wanted.is_none() {
            return close(lab, look);
        }
    }
    let is_known = open.is_some_and(|open| {
        Some(open.story.id) == wanted
            && open.record_id == record_id
            && (open.head == head || open.story.over)
    });
    if !is_known {
        let old = look.inside.story.take();
        let (own, resumes, done) = old.map_or((None, false, 0), |it| (it.own, it.resumes, it.done));
        // a lesson's step that names a member isn't about an earlier request to another one
        let named = look.step_view.and_then(|(_, member)| member);
        let story = wanted.and_then(|id| Story::at(timeline, id));
        let story = story.filter(|story| named.is_none_or(|named| named == story.member));
        look.inside.story =
            story.map(|story| Following { story, done, own, record_id, head, resumes });
        if let Some(open) = look.inside.story.as_ref().filter(|it| !it.story.steps.is_empty()) {
            look.member = Some(open.story.member);
        }
    }
    // if the playhead was moved, the story is at the last step of its moment
    if let Some(Following { story, done, .. }) = &mut look.inside.story {
        let step = done.checked_sub(1).and_then(|at| story.steps.get(at));
        if step.is_none_or(|step| step.moment != timeline.cursor()) {
            *done = story.step_at(timeline.cursor()).map_or(0, |at| at + 1);
        }
    }
}

fn open<'a>(story: Story, resumes: bool, lab: &Lab, look: &'a mut Look) -> &'a mut Following {
    look.show_named("path", Some(story.member));
    (look.options.followed, look.inside.idea) = (Some(story.id), None);
    let (record_id, head) = (lab.record_id, lab.timeline().head());
    look.inside.story.insert(Following { story, done: 0, own: None, record_id, head, resumes })
}

/// Opens a story for a lesson, which decides what the playhead does.
pub fn pin(story: Story, lab: &Lab, look: &mut Look) {
    open(story, false, lab, look);
}

/// Goes to a step. If it hasn't happened yet, time runs until it does.
pub fn go(step: usize, lab: &mut Lab, look: &mut Look) {
    let Some(open) = &mut look.inside.story else { return };
    if step >= open.story.steps.len() && !open.story.over {
        let here = lab.timeline().cursor();
        open.story = lab.run_story(open.story.id).unwrap_or_else(|| open.story.clone());
        open.head = lab.timeline().head();
        lab.seek(here);
    }
    if let Some(next) = open.story.steps.get(step) {
        lab.seek(next.moment);
        open.done = step + 1;
    }
}

fn play(look: &mut Look, on: &Callback<Msg>) {
    let has_more = look.inside.story.as_ref().is_some_and(|it| it.done < it.story.steps.len());
    look.inside.timer = has_more.then(|| tick(REST_MS, on));
}

fn tick(ms: u32, on: &Callback<Msg>) -> Timeout {
    let on = on.clone();
    Timeout::new(ms, move || on.emit(Msg::Story(StoryMsg::Tick)))
}

/// Closes the story, and returns to the present of the visitor's own run.
pub fn close(lab: &mut Lab, look: &mut Look) {
    (look.follows, look.options.followed) = (false, None);
    (look.inside.timer, look.inside.shows_why) = (None, false);
    let Some(open) = look.inside.story.take().filter(|open| open.record_id == lab.record_id) else {
        return;
    };
    lab.come_back();
    if look.lessons.open.is_none() {
        lab.seek(lab.timeline().head());
    }
    if open.resumes && lab.is_live() {
        lab.go_live();
    } else if open.resumes {
        lab.play();
    }
}

/// How long a story rests on each step while it plays, in milliseconds.
const REST_MS: u32 = 3000;
const LINK: &str = "step=";
