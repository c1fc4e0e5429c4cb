//! The card of a task: its parts with their checkmarks, its help, and the win.

use super::prose::Prose;
use crate::ui::{icon, send};
use engine::{
    base::MachineId,
    lab::lesson::{Goal, Paragraph},
};
use model::{
    state::{
        State,
        lesson::{
            session::{LessonSession, Phase},
            task::Setback,
        },
        msg::{LessonMsg, Msg},
    },
    text::Words,
};
use yew::prelude::*;

/// What the card shows besides the reader's answers.
#[derive(Clone, Default, PartialEq)]
pub(super) struct TaskStatus {
    /// One for each part of the goal.
    ticks: Vec<bool>,
    setback: Option<Setback>,
    /// The clock is stopped until the reader acts.
    waits: bool,
    is_replaying: bool,
    /// Time holds, so that you can still write at this leader.
    held_leader: Option<MachineId>,
    /// The moves of this win, and the fewest that the reader has ever needed.
    moves: Option<usize>,
    best: Option<usize>,
}

impl TaskStatus {
    pub fn new(state: &State, session: &LessonSession) -> TaskStatus {
        TaskStatus {
            ticks: session.ticks(&state.stage.lab),
            setback: session.setback(&state.stage.lab),
            waits: state.stage.waits_for_reader(),
            is_replaying: session.is_replaying(&state.stage.lab),
            held_leader: state.stage.lab.clock.held_leader(state.stage.lab.timeline()),
            moves: session.moves(state.stage.lab.timeline()),
            best: state.library.progress.solved.get(&session.address()).copied().flatten(),
        }
    }
}

/// In an article, the card has the `prompt` too.
pub(super) fn card(
    session: &LessonSession,
    goal: &Goal,
    moral: &[Paragraph],
    status: &TaskStatus,
    prose: &Prose,
    prompt: Html,
    on: &Callback<Msg>,
) -> Html {
    let (words, answers) = (prose.words, &session.answers);
    let (text, heading) = (&words.lesson, prose.line(&goal.text));
    let marks = goal.marks.iter().enumerate().map(|(at, (_, pieces))| {
        let is_reached = status.ticks.get(at) == Some(&true);
        let is_lost = status.setback.as_ref().is_some_and(|setback| setback.part == at);
        html! {
            <li class={classes!(is_reached.then_some("done"), is_lost.then_some("lost"))}>
                if is_reached {
                    { icon::tick() }
                } else if is_lost {
                    { icon::cross() }
                } else {
                    <i aria-hidden="true"></i>
                }
                <span>{ prose.line(pieces) }</span>
            </li>
        }
    });
    let reached = status.ticks.iter().filter(|reached| **reached).count();
    let emit = |msg: LessonMsg| send(on, Msg::Lesson(msg));
    // “Show me” has reached the goal before its replay begins
    let is_done = session.phase() == Phase::Solved && !(answers.is_solved && status.is_replaying);

    html! {
        <section class={classes!("card-in", "goal", is_done.then_some("done"))} role="group" aria-label={text.goal}>
            <h3>{ heading }</h3>
            <ul>{ for marks }</ul>
            { prompt }
            if let Some(it) = &status.setback { { setback(words, it) } }
            <p role="status" class={status.moves.map(|_| "unseen")}>{ text.done(reached, goal.marks.len()) }</p>
            if let Some(moves) = status.moves { { win(words, moves, session.par(), status.best) } }
            if answers.is_solved && !status.is_replaying { <p class="waits shown">{ text.was_shown }</p> }
            if status.waits && session.phase() != Phase::Solved { <p class="waits stopped">{ text.stopped }</p> }
            if let Some(leader) = status.held_leader { <p class="waits" role="status">{ text.held(leader) }</p> }
            if session.earlier_task.is_some() { <p class="waits">{ text.earlier_task }</p> }
            if session.phase() == Phase::Solved {
                if is_done { { prose.paragraphs(moral) } }
                <button onclick={emit(LessonMsg::Replay)}>{ if status.is_replaying { text.skip } else { text.replay } }</button>
                <button title={text.answer_hint} onclick={send(on, Msg::ShareWork)}>{ text.answer }</button>
            } else {
                // a copy for an exam has neither hint nor solution
                if answers.hint {
                    <div class="hint">{ prose.paragraph(&goal.hint) }</div>
                } else if !goal.hint.is_empty() {
                    <button class="quiet" onclick={emit(LessonMsg::Hint)}>{ text.hint }</button>
                }
                if !goal.solution.is_empty() {
                    <button class="quiet" onclick={emit(LessonMsg::Solve)}>{ text.solution }</button>
                }
            }
        </section>
    }
}

pub(super) fn on_paper(goal: &Goal, prose: &Prose) -> Html {
    let marks = goal.marks.iter().map(|(_, pieces)| {
        html! { <li><i aria-hidden="true"></i><span>{ prose.line(pieces) }</span></li> }
    });
    html! {
        <section class="card-in goal">
            <h3>{ prose.words.print.task }{ ": " }{ prose.line(&goal.text) }</h3>
            <ul>{ for marks }</ul>
        </section>
    }
}

fn setback(words: Words, setback: &Setback) -> Html {
    let text = &words.lesson;
    let sentence = match &setback.lost_write {
        Some((key, value)) => text.write_lost(key, value),
        None => text.out_of_reach.into(),
    };
    html! { <p class="setback" role="alert">{ sentence }</p> }
}

fn win(words: Words, moves: usize, par: Option<usize>, best: Option<usize>) -> Html {
    let text = &words.lesson;
    html! {
        <div class="win">
            <b>{ text.won(moves) }</b>
            { par.map(|par| text.par(par)) }{ " " }
            { best.filter(|best| *best < moves).map(|best| text.best(best)) }
        </div>
    }
}
