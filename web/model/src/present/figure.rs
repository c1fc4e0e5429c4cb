//! What an article knows of a figure before it plays.

use super::stage::figure_of_step;
use crate::state::{lesson::session::LessonSession, ui::level::Level};
use engine::{
    lab::{
        lesson::{Step, View},
        script::{Command, syntax::parse::parse_for_any},
    },
    sim::Action,
};
use figures::omitted::Omitted;

/// What a figure's height follows from, besides the width.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FigurePlan {
    /// The first picture and the result's, each with what it leaves out.
    pub views: [(Level, Omitted); 2],
    /// The most members that the lesson's commands have made by the step's end.
    pub members: usize,
    /// The figure is the panel *Why*.
    pub explains: bool,
    /// The most answers and log lines that the caption quotes at once, when a run has ended.
    pub quotes: usize,
    pub has_time_axis: bool,
    /// It has a button or a slider before the reader has done anything.
    pub has_control: bool,
    /// The file names the button or the knob.
    pub has_label: bool,
}

impl FigurePlan {
    /// Returns the plan of each figure of a lesson. No command runs.
    pub fn of_lesson(any: &LessonSession) -> Vec<FigurePlan> {
        let lesson = &any.lesson;
        // the members before the step, and after it
        let (mut before, mut after) = (0, lesson.cluster.members);
        let plans = any.figures().map(|figure| {
            if figure.side == 0 {
                before = if lesson.apart { lesson.cluster.members } else { after };
            }
            let start = if figure.follows_its_step() { after } else { before };
            let (end, most) = count_members(start, figure.written().whole());
            if figure.side == 0 {
                after = end;
            }

            let positions = figure.knob().into_iter().flat_map(|knob| &knob.positions);
            let most = positions.map(|it| count_members(end, it.lab.iter()).1).fold(most, u64::max);
            FigurePlan::new(&figure, most as usize)
        });
        plans.collect()
    }

    fn new(session: &LessonSession, members: usize) -> FigurePlan {
        let Step { figure, result, .. } = session.written();
        let [first_view, result_view] = session.views();
        let omitted = |is_result| {
            Omitted::new(&figure_of_step(session, is_result), session.lesson.first_colored_term)
        };
        let quotes = figure.quotes.len().max(result.quotes.len());
        FigurePlan {
            views: [(first_view.level, omitted(false)), (result_view.level, omitted(true))],
            members,
            explains: session.shows(View::Why),
            // a task has its answers at the prompt, and a knob has its sentences
            quotes: if session.step().goal.is_none() && session.knob().is_none() {
                quotes
            } else {
                0
            },
            has_time_axis: session.has_time_axis(),
            has_control: session.figure_run().is_some()
                || session.knob().is_some()
                || session.step().tells_story()
                || session.follows_request(),
            has_label: session.button_label().is_some() || session.knob().is_some(),
        }
    }
}

/// Returns how many members there are after some lines, and the most that there were.
fn count_members<'a>(mut members: u64, lines: impl Iterator<Item = &'a String>) -> (u64, u64) {
    // the cluster from before is gone if the first line starts another
    let mut most = 0;
    for line in lines {
        members = members_after(members, line);
        most = most.max(members);
    }
    (members, most.max(members))
}

fn members_after(members: u64, line: &str) -> u64 {
    let Ok(Some(command)) = parse_for_any(line) else { return members };
    if let Command::Cluster(scenario) = &command {
        return scenario.members;
    }
    if let Command::Act(Action::Start { member }) = command {
        return members.max(member.0);
    }
    members
}
