//! Reads what follows a lesson's head: its steps, and the side figures of each.

use super::{
    CloseUpLayer, Figure, Lesson, PicturePart, SideFigure, SideStart, Step, View,
    knob::Knob,
    read::{ITEMS_MAX, List, Mistake, STEPS_MAX, mistake, mistake_in_step},
};
use crate::{
    base::{MachineId, pasted::retyped_command},
    etcd::etcdctl::Wrong,
    lab::script::{Command, clause::condition::Condition},
};

const SIDE_FIGURE: &str = "side figure: ";

/// The lines of one figure, as far as they have been read.
#[derive(Default)]
struct Draft {
    step: Step,
    /// The `show:` line, which is for both of the step's figures.
    show: (View, Option<MachineId>),
    /// The `picture view:` lines, which replace it in the first figure and in the result.
    views: [Option<(View, Option<MachineId>)>; 2],
    conditions: Vec<Condition>,
    list: List,
    start: SideStart,
}

/// A step's own figure, and then its side figures.
struct Section {
    figures: Vec<Draft>,
    is_left_out: bool,
}

/// Reads the lines from index `first` on into a lesson that has its head.
pub(super) fn read(lines: &[&str], first: usize, lesson: &mut Lesson) -> Result<(), Mistake> {
    let mut sections: Vec<Section> = Vec::new();
    let mut figure_count = 0;
    // a heading has begun a side figure, whose own line is still to come
    let mut has_heading = false;

    for (at, line) in lines.iter().enumerate().skip(first) {
        if line.is_empty() || line.starts_with("```") {
            continue;
        }
        if let Some(title) = line.strip_prefix("## ") {
            let dropped = sections.last().filter(|it| it.is_left_out);
            figure_count -= dropped.map_or(0, |it| it.figures.len());
            let figures = vec![Draft::new(title, &mut figure_count, at)?];
            sections.push(Section { figures, is_left_out: false });
            continue;
        }

        let Some(section) = sections.last_mut() else {
            let remedy = text!("write ## and a heading first");
            return Err(mistake(at + 1, text!("this line is before the first step"), remedy));
        };
        if let Some(flags) = line.strip_prefix("demo step: ") {
            section.is_left_out |= flags == "left out";
            continue;
        }
        if let Some(title) = line.strip_prefix("### ").filter(|_| has_side_figure(&lines[at + 1..]))
        {
            section.figures.push(Draft::new(title, &mut figure_count, at)?);
            has_heading = true;
            continue;
        }
        if line.starts_with(SIDE_FIGURE) && !std::mem::take(&mut has_heading) {
            section.figures.push(Draft::new("", &mut figure_count, at)?);
        }
        let figure = section.figures.last_mut().expect("a section has its step");
        figure.read(line, at + 1).map_err(|wrong| mistake_in_step(lines, at, wrong))?;
    }
    finish(sections, lesson)
}

/// Returns true if a side figure begins before the next heading.
fn has_side_figure(lines: &[&str]) -> bool {
    let is_heading = |line: &str| line.starts_with("## ") || line.starts_with("### ");
    lines.iter().take_while(|line| !is_heading(line)).any(|line| line.starts_with(SIDE_FIGURE))
}

fn finish(sections: Vec<Section>, lesson: &mut Lesson) -> Result<(), Mistake> {
    // the next step needs the commands of those that are left out
    let mut inherited = Vec::new();
    for section in sections {
        section.figures.iter().try_for_each(Draft::check_knob)?;
        let mut figures = section.figures.into_iter();
        let mut step = figures.next().expect("a section has its step").finish();
        step.lab.splice(0..0, inherited.drain(..));
        if section.is_left_out {
            if !lesson.apart {
                inherited.extend(step.whole().cloned());
            }
            continue;
        }

        // the figures of `demo:` lines come last, so that the others keep their numbers in links
        let mut demos = std::mem::take(&mut step.side_figures);
        for draft in figures {
            let mut side = SideFigure { start: draft.start, step: draft.finish() };
            demos.append(&mut side.step.side_figures);
            step.side_figures.push(side);
        }
        for mut demo in demos {
            if !demo.step.lab.first().is_some_and(|line| line.starts_with("cluster")) {
                demo.step.lab.insert(0, Command::Cluster(lesson.cluster.clone()).to_string());
            }
            step.side_figures.push(demo);
        }
        lesson.steps.push(step);
    }
    Ok(())
}

impl Draft {
    /// Begins a figure at the line with this index, and counts it.
    fn new(title: &str, count: &mut usize, at: usize) -> Result<Draft, Mistake> {
        if *count == STEPS_MAX {
            let what = text!("this is already step {}", STEPS_MAX + 1);
            return Err(mistake(at + 1, what, text!("split the lesson in two")));
        }
        *count += 1;
        Ok(Draft { step: Step { title: title.into(), ..Step::default() }, ..Draft::default() })
    }

    fn read(&mut self, line: &str, number: usize) -> Result<(), Wrong> {
        let step = &mut self.step;
        let is_result = step.predict.is_some() || step.goal.is_some();
        if let Some(text) = line.strip_prefix("tick if: ").filter(|_| self.list == List::Marks) {
            self.add_condition(text)?;
        } else if let Some(text) = line.strip_prefix(SIDE_FIGURE) {
            self.start = SideStart::parse(text)?;
        } else if let Some((name, rest)) = Knob::field(line) {
            let knob = step.figure.knob.get_or_insert(Knob { line: number, ..Knob::default() });
            knob.read(name, rest, number)?;
        } else if let Some(text) = line.strip_prefix("show: ") {
            self.show = View::parse(text)?;
        } else if let Some(text) = line.strip_prefix("picture view: ") {
            self.views[usize::from(is_result)] = Some(View::parse(text)?);
        } else if line == "picture: none" {
            step.is_text_only = true;
        } else if line == "picture: here" {
            step.paragraphs_above.get_or_insert(step.text.len());
        } else {
            let figure = if is_result { &mut step.result } else { &mut step.figure };
            if !figure.read(line)? {
                step.line(line, &mut self.list)?;
            }
        }
        Ok(())
    }

    /// Returns the step, with two figures that are complete.
    fn finish(self) -> Step {
        let Draft { mut step, show, views, conditions, .. } = self;
        if let Some(goal) = &mut step.goal {
            goal.conditions = conditions;
        }
        step.story_member = show.1;

        let has_result = step.predict.is_some() || step.goal.is_some();
        let Step { figure, result, story_steps: [first_story, result_story], .. } = &mut step;
        [(figure.view, figure.member), (result.view, result.member)] =
            views.map(|view| view.unwrap_or(show));
        // a story is told inside its member, whatever the view
        let is_overview = figure.view.is_overview() && first_story.is_none();
        let is_result_overview = result.view.is_overview() && result_story.is_none();
        resolve_log(figure, is_overview);
        resolve_log(result, is_result_overview);

        result.cast.inherit(&figure.cast);
        if result.view == figure.view && result.layer == CloseUpLayer::First {
            result.layer = figure.layer;
        }
        if result.without.is_empty() {
            result.without.clone_from(&figure.without);
            // an overview has other details than a member's parts, and only one kind was meant
            if has_result && is_overview != is_result_overview {
                result.without.retain(|part| *part != PicturePart::Details);
            }
        }
        step
    }

    /// Narrows the last part of the goal.
    fn add_condition(&mut self, text: &str) -> Result<(), Wrong> {
        let goal = self.step.goal.as_ref();
        let Some(part) = goal.and_then(|goal| goal.marks.len().checked_sub(1)) else {
            return Err((text!("there's no tick yet"), text!("write - CLAUSE :: the text")));
        };
        if self.conditions.len() == ITEMS_MAX {
            return Err((
                text!("this list already has {} lines", ITEMS_MAX),
                text!("leave some out"),
            ));
        }
        self.conditions.push(Condition::parse(part, &retyped_command(text))?);
        Ok(())
    }

    /// Rejects a knob that a reader couldn't use.
    fn check_knob(&self) -> Result<(), Mistake> {
        let Some(knob) = &self.step.figure.knob else { return Ok(()) };
        if knob.positions.len() < 2 {
            let remedy = text!("write {}", "knob positions: 10 to 50 by 10 :: run {}ms; crash n1");
            return Err(mistake(knob.line, text!("a knob needs at least two positions"), remedy));
        }

        let step = &self.step;
        if step.predict.is_some()
            || step.goal.is_some()
            || step.tells_story()
            || step.figure.playback.is_some()
        {
            let what = text!(
                "this figure has a question, a task, a story or a button, so it can't use a knob"
            );
            let remedy = text!("write side figure: after this step, and the knob below it");
            return Err(mistake(knob.line, what, remedy));
        }
        Ok(())
    }
}

/// In an overview, `picture without: log` means the members' logs. Elsewhere it only means a card.
fn resolve_log(figure: &mut Figure, is_overview: bool) {
    if is_overview && figure.without.contains(&PicturePart::Log) {
        figure.without.push(PicturePart::MemberLogs);
    }
}
