//! Lays out every section of every lesson as a figure, on a small laptop and on a phone.

use crate::support::tab::{LESSONS, Tab};
use account::{
    cluster::{self, frame::Role},
    request::Request,
};
use engine::lab::lesson::{LessonKind, Piece, play};
use figures::{Picture, read::disks::Disks, scene::Theme};
use model::{
    present::{caption::Caption, figure::FigurePlan, highlight::Highlight},
    state::{
        State,
        lesson::{figure::FigureRun, session::Phase},
        msg::{ArticleMsg, LessonMsg, Msg},
        ui::level::Level,
    },
    text::Words,
};
use web::views::{
    figure::FigurePainter,
    lesson::article::{caption_text, size},
    pictures::inside::view::visible_room,
};

/// A window, and the heights that `static/styles/article.css` gives a caption there: with no quote, with one, and with several.
struct Window {
    width: i32,
    height: i32,
    captions: [i32; 3],
}

const WINDOWS: [Window; 2] = [
    Window { width: 1366, height: 657, captions: [44, 72, 72] },
    Window { width: 390, height: 664, captions: [44, 88, 132] },
];
/// The other heights of that file. A browser checks their sum in a sample.
const HEADER: i32 = 46;
const TIME_AXIS: i32 = 61;
const CONTROL: i32 = 48;
const STACKED_CONTROL: i32 = 90;

/// Calls `check` with each section's figure as it opens, and fails with all that it has found.
fn check_sections(check: impl Fn(&mut State, &FigurePlan) -> Result<(), String>) {
    let names: Vec<String> = LESSONS.with(|all| {
        let lessons = all.lessons.iter().filter(|it| it.kind == LessonKind::Lesson);
        lessons.map(|lesson| lesson.name.clone()).collect()
    });

    let (mut sections, mut faults) = (0, Vec::new());
    for name in names {
        let tab = Tab::open(&format!("lesson={name}"));
        for (at, plan) in FigurePlan::of_lesson(tab.session()).iter().enumerate() {
            let mut still = tab.state.still(at).expect("a still");
            let fault = check(&mut still, plan).err();
            let address = still.stage.guide.session().expect("a lesson").address();
            faults.extend(fault.map(|fault| format!("{address}: {fault}")));
            sections += 1;
        }
    }
    assert!(sections > 230, "only {sections} sections");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn send(state: &mut State, msg: ArticleMsg) {
    state.update(Msg::Article(msg), 0.0);
    state.advance(0.0, || false);
}

/// Calls `check` at each stop of the figure's slider. A sample has its ends and every third stop.
fn at_stops(
    state: &mut State,
    check: impl Fn(&mut State) -> Result<(), String>,
) -> Result<(), String> {
    check(state)?;
    let count = state.stage.figure_control().expect("a figure").stops.len();
    for stop in (0..count).filter(|it| it % sweep::size(3, 1) == 0 || it + 1 == count) {
        send(state, ArticleMsg::Slide(stop));
        check(state).map_err(|fault| format!("stop {stop}: {fault}"))?;
    }
    Ok(())
}

/// Checks that the picture needs no more room than the figure had before anything played.
fn check_size(state: &mut State, plan: &FigurePlan) -> Result<(), String> {
    let members = state.stage.lab.timeline().world().machines().count();
    if members > plan.members {
        return Err(format!("{members} members, and the plan has {}", plan.members));
    }

    for window in &WINDOWS {
        let width = size::width(window.width);
        size::fit_stage(&mut state.stage, plan, width);
        let stage = state.stage.ui.stage.size();
        if stage != (width as u32, size::height(plan, None, width) as u32) {
            return Err(format!("the stage has become {stage:?}"));
        }

        // these two have a line above their picture
        let room = match state.stage.ui.level {
            Level::Part(_) if model::present::stage::omitted(&state.stage).details => {
                (stage.0 as i32, stage.1 as i32)
            }
            Level::Part(_) | Level::Lanes => visible_room(stage).0,
            _ => (stage.0 as i32, stage.1 as i32),
        };
        // a tool has no scene, and its lists scroll
        let scene = FigurePainter::new(Words::EN, Theme::estimated()).scene(&state.stage, room);
        if let Some(scene) = scene.filter(|it| it.width > room.0 || it.height > room.1) {
            let (level, size) = (state.stage.ui.level, (scene.width, scene.height));
            return Err(format!("{level:?} needs {size:?}, and has {room:?}"));
        }
    }
    Ok(())
}

#[test]
fn every_figure_fits_the_window_with_its_control() {
    check_sections(|_, plan| {
        for window in &WINDOWS {
            let picture = size::height(plan, None, size::width(window.width));
            let caption = window.captions[plan.quotes.min(2)];
            let axis = if plan.has_time_axis { TIME_AXIS } else { 0 };
            let is_stacked = size::stacks_control(plan, size::width(window.width));
            let control = if is_stacked { STACKED_CONTROL } else { CONTROL };
            let needed = HEADER + picture + axis + caption + control;
            if needed > window.height {
                return Err(format!("it needs {needed} px of {}", window.height));
            }
        }
        Ok(())
    });
}

#[test]
fn every_figure_keeps_its_height_from_start_to_end() {
    check_sections(|state, plan| {
        let check = |state: &mut State| {
            let control = state.stage.figure_control().expect("a figure");
            if !plan.has_control && (control.run.is_some() || control.stops.len() > 1) {
                return Err("its control has no room".into());
            }
            check_size(state, plan)
        };
        at_stops(state, check)?;

        let session = state.stage.guide.session().expect("a lesson").clone();
        for position in 0..session.knob().map_or(0, |knob| knob.positions.len()) {
            state.update(Msg::Lesson(LessonMsg::Knob(position)), 0.0);
            check(state).map_err(|fault| format!("position {position}: {fault}"))?;
        }
        let step = session.step();
        if step.predict.is_some() {
            send(state, ArticleMsg::Guess(None));
            at_stops(state, check).map_err(|fault| format!("the result, {fault}"))?;
        }
        if step.goal.is_some() {
            state.update(Msg::Lesson(LessonMsg::Solve), 0.0);
            at_stops(state, check).map_err(|fault| format!("the solution, {fault}"))?;
        }
        Ok(())
    });
}

#[test]
fn no_figure_opens_with_a_tag_or_a_tally_of_the_step_before() {
    check_sections(|state, plan| {
        // the lanes are about what has happened, and a story follows one request through several sections
        let has_members =
            matches!(state.stage.ui.level, Level::Cluster | Level::Rows | Level::Member);
        if !has_members || state.stage.guide.story_cursor().is_some() {
            return Ok(());
        }

        size::fit_stage(&mut state.stage, plan, size::width(WINDOWS[0].width));
        let frame = cluster::frame(state.stage.lab.timeline());
        let Picture { rows, scene, .. } = web::views::pictures::stage::picture(
            Words::EN,
            Theme::estimated(),
            &state.stage,
            &frame,
            &mut Disks::default(),
        );
        let began = state.stage.guide.session().and_then(|it| it.answers.began).expect("its start");
        let before = state.stage.lab.timeline().world_at(began);
        let was_waiting = |request: &Request| {
            before
                .client(request.client)
                .is_some_and(|it| it.requests.contains_key(&request.number))
        };
        if let Some(old) = rows.requests().find(|it| it.began <= began && !was_waiting(it)) {
            return Err(format!(
                "it has the answer to {}",
                figures::read::entry::label::Label::of_request(&old.asked).line()
            ));
        }

        // a request or an election that goes on is still being counted
        let is_counting = rows.requests().any(Request::is_waiting)
            || frame
                .members
                .iter()
                .any(|it| matches!(it.role, Role::Candidate | Role::PreCandidate));
        let has_tally = scene.elements.iter().any(|it| it.id.kind.is_tally());
        if has_tally && !is_counting && state.stage.lab.timeline().cursor() == began {
            return Err("it has a tally".into());
        }
        Ok(())
    });
}

#[test]
fn an_open_questions_figure_and_caption_give_nothing_away() {
    check_sections(|state, _| {
        let session = state.stage.guide.session().expect("a lesson").clone();
        let Some(predict) = &session.step().predict else { return Ok(()) };
        let (asked, _) =
            play::scene_after(&session.lesson, session.earlier_steps(), session.step());
        let right = predict.choices.iter().find(|it| it.right).expect("a right answer");
        let right = String::from_iter(right.text.iter().map(Piece::text));

        // the button mustn't run on into the result
        if session.figure_run() == Some(FigureRun::Commands) {
            send(state, ArticleMsg::Press);
            for second in 1..60 {
                state.advance(f64::from(second) * 1000.0, || false);
            }
        }
        at_stops(state, |state| {
            let (timeline, control) =
                (state.stage.lab.timeline(), state.stage.figure_control().expect("one"));
            let caption = caption_text(Words::EN, state, Caption::new(&state.stage, &control), "");
            let is_lit = Highlight::of_step(&state.stage).is_some_and(|it| it.proven.is_some());
            let has_run_on = timeline.acts().len() > asked.acts().len()
                || session.figure().until.is_none() && timeline.cursor() > asked.cursor();
            let is_told = caption.contains(right.trim_end_matches('.'));
            if !state.stage.mode().step.hides_outcome || is_lit || has_run_on || is_told {
                return Err(format!("lit {is_lit}, run on {has_run_on}, caption {caption:?}"));
            }
            Ok(())
        })
    });
}

#[test]
fn the_request_that_a_task_prepares_never_solves_it_alone() {
    check_sections(|state, _| {
        if !state.stage.mode().step.has_task {
            return Ok(());
        }
        let line = state.stage.prompt().composed();
        state.update(Msg::Submit { advised: None }, 0.0);
        state.input().run_script("run 2s");
        state.advance(0.0, || false);
        let is_solved = state.stage.guide.session().is_some_and(|it| it.phase() == Phase::Solved);
        if is_solved { Err(format!("`{line}` solves it")) } else { Ok(()) }
    });
}
