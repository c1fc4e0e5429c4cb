//! Turns the page's state into the values that a picture is drawn from.

use super::compaction::Preview;
use crate::state::{
    lab::{GIVEN_ENDPOINT, Lab},
    lesson::session::{LessonSession, Phase},
    stage::{Stage, mode::Narrator},
    ui::{Room, level::Level, options::Options as UiOptions},
};
use account::{Account, Part, cluster::frame::Frame, survey::recent_acts};
use engine::lab::{
    lesson::{Figure, PicturePart, View},
    script::Clause,
};
use figures::{
    gesture::Verb,
    omitted::{Diagram, Omitted},
    options::{Choice, HandleOptions, HandleVisibility, Opened, Options, Section, Selection},
    read::{
        entry::short_names::ShortNames,
        lanes::{LanesView, Recording},
    },
    scene::{Point, Theme},
    text::Words,
};

/// On a slide, a figure's type grows up to this size.
const MAX_SLIDE_TYPE_SIZE: i32 = 16;

pub fn account<'a>(stage: &'a Stage, frame: &'a Frame) -> Account<'a> {
    Account { timeline: stage.lab.timeline(), frame, playhead: Some(stage.lab.playhead()) }
}

pub fn recording(lab: &Lab) -> Recording<'_> {
    let (timeline, spans, playhead) = (lab.timeline(), lab.spans(), lab.playhead());
    Recording { timeline, spans, playhead, is_playing: lab.clock.playback.playing }
}

/// Returns the lanes as the open lesson draws them, if there's one.
pub fn lanes(stage: &Stage) -> LanesView<'_> {
    let clients = stage.guide.director().map_or(&[][..], |it| &it.lesson.client_names);
    let view = LanesView::new(recording(&stage.lab), &stage.ui.lanes.choice());
    LanesView { names: ShortNames::default().with_clients(clients), ..view }.without(omitted(stage))
}

/// Returns what the stage draws. A view that the reader has chosen shows everything.
pub fn figure(stage: &Stage) -> Figure {
    let Stage { ui, guide, .. } = stage;
    let view = match ui.level {
        Level::Rows => View::Rows,
        Level::Terms => View::Terms,
        Level::Member => View::Inside,
        Level::Cluster | Level::Lanes | Level::Programs | Level::Part(_) | Level::Tool(_) => {
            View::Ring
        }
    };
    let Some(session) = guide.director() else { return Figure { view, ..Figure::default() } };
    let lights = session.figure().lights.clone();
    if ui.is_chosen {
        return Figure { view, lights, ..Figure::default() };
    }

    let mut figure = Figure { lights, ..figure_of_step(session, session.is_after()) };
    // no level stands for these views
    let is_store = figure.view == View::Store && ui.level == Level::Cluster;
    if !is_store && Diagram::of_view(figure.view).is_none() {
        figure.view = view;
    }
    // the reader's own fault may be all about votes and heartbeats
    if session.is_taken_over() && ui.level.is_overview() {
        figure.without.retain(|part| *part != PicturePart::Details);
    }
    figure
}

/// Returns the view of a step's first picture or of its result, and who and what is in it.
pub fn figure_of_step(session: &LessonSession, is_result: bool) -> Figure {
    let Figure { cast, without, .. } = session.figure_of(is_result);
    Figure {
        view: session.view_of(is_result).0,
        member: session.viewpoint().member,
        cast: cast.clone(),
        without: without.clone(),
        ..Figure::default()
    }
}

/// Returns what the stage leaves out.
pub fn omitted(stage: &Stage) -> Omitted {
    let first_term = stage.guide.director().and_then(|it| it.lesson.first_colored_term);
    Omitted::new(&figure(stage), first_term)
}

/// Returns the member whose inside is shown, with the story that plays there.
pub fn opened(stage: &Stage) -> Option<Opened<'_>> {
    if !matches!(stage.ui.level, Level::Member | Level::Part(_)) {
        return None;
    }
    let member = stage.member()?;
    let story = stage
        .mode()
        .story
        .filter(|it| it.story.member == member && stage.ui.level == Level::Member);
    Some(Opened { member, story: story.map(|it| (&it.story, it.done)) })
}

/// Returns true if a story or a lesson shows one moment at a time.
pub fn is_guided(stage: &Stage, figure: &Figure) -> bool {
    let mode = stage.mode();
    mode.is_staged()
        || mode.is_figure && stage.ui.presenting
        || mode.step.directs_picture && !Omitted::new(figure, None).is_empty()
}

/// Returns true if the stage is seen from the back of a room, or will be.
pub fn is_slide(stage: &Stage) -> bool {
    let mode = stage.mode();
    mode.is_slide || mode.narrator == Narrator::Editor
}

/// Returns what the visitor has chosen for a picture in this room.
pub fn options<'a>(
    words: Words,
    theme: Theme,
    stage: &'a Stage,
    figure: &Figure,
    room: Room,
) -> Options<'a> {
    let (Stage { lab, ui, .. }, mode) = (stage, stage.mode());
    let UiOptions { half, unfolded, .. } = &ui.options;
    let (world, composer) = (lab.timeline().world(), &lab.composer);
    let prompt = room.prompt.filter(|(x, _)| *x <= 0).map(|(x, y)| Point { x, y });
    let (is_guided, is_slide) = (is_guided(stage, figure), is_slide(stage));
    let is_opening = ui.level == Level::Cluster && lab.is_at_opening();
    let last_action = recent_acts(lab.timeline()).next().map(|act| act.moment);

    // a class shouldn't see the handles until the teacher points there
    let visibility = if mode.is_slide {
        mode.handles.and(Some(HandleVisibility::OnHover))
    } else {
        mode.handles
    };
    Options {
        section: Section {
            hides_fate: is_guided,
            hides_routine: is_guided,
            names_roles: is_guided,
            names_signs: is_opening,
            ..section(stage, figure.view)
        },
        choice: choice(stage),
        selection: ui.member_menu.map_or(lab.selection, Selection::Member),
        half: *half,
        opened: opened(stage),
        followed: mode.followed(),
        prompt,
        endpoint: stage.prompt().endpoint().or(is_opening.then_some(GIVEN_ENDPOINT)),
        pending: composer.verb.zip(composer.revision(world)),
        compaction: Preview::new(world, composer).filter(|it| !it.is_too_old()).map(|it| it.at),
        handles: visibility.map(|visibility| HandleOptions {
            visibility,
            plugged: composer.member,
            chosen: ui.pointed.map(|pointed| pointed.subject),
            since: mode.scene_set_at,
        }),
        // the next action is to be seen, so it closes the fold
        unfolded: unfolded.filter(|(_, action)| *action == last_action).map(|(last, _)| last),
        has_clients: prompt.is_none() && (mode.is_figure || is_slide),
        omits_your_command: (prompt.is_some() || is_slide) && !is_guided,
        max_type_size: if is_slide && mode.is_figure {
            MAX_SLIDE_TYPE_SIZE
        } else {
            theme.type_size
        },
        ..Options::new(words, theme)
    }
}

/// Returns what the visitor has clicked. Until then, a picture is about the request that they're writing.
fn choice(Stage { lab, ui, .. }: &Stage) -> Choice {
    let (chosen, composer) = (ui.options.choice.clone(), &lab.composer);
    let key = || chosen.key.clone().or(composer.key.clone());
    match ui.level.part() {
        None => Choice { key: key(), ..chosen },
        Some(Part::KeyIndex) => {
            let asked = composer.revision.filter(|_| composer.verb == Some(Verb::Get));
            Choice { key: key(), at: chosen.at.or(asked), ..chosen }
        }
        Some(Part::Leases) => Choice { at: chosen.at.or(composer.lease), ..chosen },
        Some(Part::Raft | Part::Wal | Part::Database | Part::Watchers | Part::Txn) => chosen,
    }
}

/// Returns what the open lesson or story needs of its picture.
fn section(stage: &Stage, view: View) -> Section<'_> {
    let has_story = opened(stage).is_some_and(|it| it.story.is_some());
    let start = stage.mode().section_start;
    let Some(session) = stage.guide.director() else {
        // an example directs no picture, but its programs have its names
        let file = stage.mode().file.filter(|_| stage.ui.level == Level::Programs);
        return Section {
            start,
            client_names: file.map_or(&[], |it| &it.client_names),
            band: file.and_then(|it| it.band.as_ref()),
            hides_future: has_story,
            hides_steps: has_story,
            ..Section::default()
        };
    };

    // these views have no room for anything older than the step, or than its run
    let began = session.answers.began.unwrap_or(0);
    let start = if view == View::Store {
        Some(began)
    } else if Diagram::of_view(view).is_some() {
        let run = session.span(&stage.lab).filter(|it| it.start().0 < it.end().0);
        Some(run.map_or(began, |it| it.start().0))
    } else {
        start
    };

    let is_scripted = has_story || !session.answers.has_acted;
    let is_playing = matches!(session.phase(), Phase::BeforeTrouble | Phase::ShowingResult);
    let mut choices = session.step().predict.iter().flat_map(|it| &it.choices);
    Section {
        start,
        // in a challenge, you haven't seen the requests that led to it
        hides_requests_until: if session.challenge.is_some() { session.answers.since } else { 0 },
        hides_future: is_scripted,
        hides_steps: is_scripted && (has_story || !is_playing) && !session.is_narrating(),
        keeps_answer: true,
        shows_forgotten_commits: true,
        prefers_lights: !session.needs_prompt(),
        is_at_rest: session.is_at_rest(&stage.lab),
        proven: session.proven(),
        has_versions: choices.any(|choice| matches!(choice.clause, Clause::Version { .. })),
        client_names: &session.lesson.client_names,
        band: session.lesson.band.as_ref(),
        first_term: session.lesson.first_colored_term,
        ..Section::default()
    }
}
