//! Answers the batches of a study. A request is a line of numbers, the question, and the share text of your run.

use super::{Plan, Question, later, replay::Replay};
use crate::{
    base::Time,
    lab::script::{
        Clause, Command, WhatIf,
        share::{Shared, from_text},
        syntax::parse::parse_for_any,
    },
    sim::{Action, MomentId},
};

/// Does the work of a study, and remembers what helps with the next batch.
#[derive(Default)]
pub struct Worker {
    /// The first moment of the last request, and its question with the share text.
    since: u64,
    text: String,
    /// The run of that text.
    run: Option<Shared>,
    /// That run at the moments that were asked for.
    starts: Vec<Replay>,
}

impl Worker {
    /// Returns one word for each seed: the time at which the clause held, or `-`. For a failure that's shrunk, returns its share text.
    pub fn answer(&mut self, request: &str) -> String {
        self.try_answer(request).unwrap_or_default()
    }

    fn try_answer(&mut self, request: &str) -> Option<String> {
        let (numbers, rest) = request.split_once('\n')?;
        let numbers: Vec<u64> = numbers.split(' ').filter_map(|word| word.parse().ok()).collect();
        let [shrinks, since, moment, at, end, first, last] = numbers[..] else { return None };
        let (question, story) = rest.split_once('\n')?;
        let question = pick!(parse_for_any(question).ok()??, Command::WhatIf(WhatIf::Study(question)) => question)?;
        let words = |result: &dyn Fn(u64) -> Option<Time>| {
            let word = |seed| result(seed).map_or("-".into(), |at| at.us().to_string());
            Some((first..last).map(word).collect::<Vec<_>>().join(" "))
        };
        let (clause, is_until) = match question {
            Question::Soak { rule, .. } if shrinks == 1 => {
                return Some(Plan::new(first, rule).shrink()?.text());
            }
            Question::Soak { rule, .. } => {
                return words(&|seed| Some(Plan::new(seed, rule).play()?.violation.at));
            }
            Question::Odds { clause, is_until, .. } => (clause, is_until),
            Question::Decided { clause, .. } => (clause, false),
        };
        if self.run.is_none() || self.since != since || self.text != rest {
            let run = Some(from_text(story).ok()?);
            *self = Worker { since, text: rest.into(), run, starts: Vec::new() };
        }
        let shared = self.run.as_ref()?;
        let start = start(&mut self.starts, shared, clause, since as MomentId, moment as MomentId);
        words(&|seed| trial(start.clone(), shared, seed, Time(at), Time(end), is_until))
    }
}

/// Returns your run at a moment. It's replayed from the nearest earlier one that's known.
fn start<'a>(
    starts: &'a mut Vec<Replay>,
    run: &Shared,
    clause: Clause,
    since: MomentId,
    moment: MomentId,
) -> &'a Replay {
    let place = starts.partition_point(|start| start.moment < moment);
    if starts.get(place).is_none_or(|start| start.moment != moment) {
        let nearest = starts[..place].last().cloned();
        let mut start = nearest.unwrap_or_else(|| Replay::new(&run.scenario, clause, since));
        start.repeat(&run.actions, moment);
        starts.insert(place, start);
    }
    &starts[place]
}

/// Plays one run. Returns the first time at which the clause holds if `is_until`, and otherwise `end` if it holds then.
fn trial(
    mut replay: Replay,
    run: &Shared,
    seed: u64,
    at: Time,
    end: Time,
    is_until: bool,
) -> Option<Time> {
    let acts = later(&run.actions, replay.moment, end);
    replay.act(at, &Action::Reseed { seed });
    let is_over = |replay: &Replay| is_until && replay.holds();
    for act in acts {
        // the clock starts after the actions of the first instant, such as that of `--do`
        if !replay.advance(act.at, &|replay| act.at > at && is_over(replay)) {
            break;
        }
        replay.act(act.at, &act.action);
    }
    replay.advance(end, &is_over);
    replay.holds().then(|| if is_until { replay.world.now() } else { end })
}
