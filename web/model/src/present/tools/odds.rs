//! The Odds panel as values: what a study has found so far.

use engine::{
    base::{Text, Time, ToText, quote::lossy},
    etcd::server::Request,
    lab::script::{
        Clause, leader,
        study::{Bar, Question, Study, TurningPoint},
    },
    sim::{MomentId, timeline::Timeline},
};

/// The Odds panel.
#[derive(Clone, PartialEq, Debug)]
pub struct OddsView {
    /// An outcome that's worth asking about.
    pub suggested: String,
    pub study: Option<StudyView>,
}

/// A study.
#[derive(Clone, PartialEq, Debug)]
pub struct StudyView {
    /// Its command.
    pub line: String,
    /// How much is done, in percent, while it's running.
    pub progress: Option<u64>,
    pub finding: Finding,
}

/// What a study has found.
#[derive(Clone, PartialEq, Debug)]
pub enum Finding {
    /// The seeds of the runs from a moment on that end that way, and those of the others.
    Share {
        moment: MomentId,
        percent: u64,
        seeds: [Vec<u64>; 2],
    },
    Histogram {
        moment: MomentId,
        median: Option<Time>,
        bars: Vec<Bar>,
    },
    /// The odds at each moment, the index of the point after the jump, and what happened there.
    Curve {
        points: Vec<(MomentId, Time, u64)>,
        jump: Option<usize>,
        decision: Option<TurningPoint>,
    },
    Soak {
        failed: usize,
        runs: u64,
        smallest: Option<Smallest>,
    },
}

/// The smallest run that breaks a promise.
#[derive(Clone, PartialEq, Debug)]
pub struct Smallest {
    /// Its members, its actions and its time.
    pub size: (u64, usize, Time),
    pub violation: Text,
    pub share_text: String,
}

impl OddsView {
    pub fn new(timeline: &Timeline, study: Option<&Study>) -> OddsView {
        OddsView {
            suggested: suggested(timeline).to_string(),
            study: study.map(|study| StudyView::new(timeline, study)),
        }
    }
}

/// Returns the clause that the last put has survived, or else the one about the leader.
fn suggested(timeline: &Timeline) -> Clause {
    let acts = timeline.acts().iter().rev().filter(|act| act.moment <= timeline.cursor());
    let mut puts = acts.filter_map(|act| {
        if let Request::Put(put) = act.action.request()? { Some(put) } else { None }
    });
    match puts.next().filter(|put| put.key.len() + put.value.len() < SUGGESTED_MAX) {
        Some(put) => Clause::Key { key: lossy(&put.key), value: Some(lossy(&put.value)), at: None },
        None => Clause::Leader(leader(timeline.world())),
    }
}

const SUGGESTED_MAX: usize = 60;

impl StudyView {
    pub fn new(timeline: &Timeline, study: &Study) -> StudyView {
        let finding = match (&study.question, study.points.first()) {
            (Question::Odds { is_until: true, .. }, Some(point)) => {
                let times = point.times();
                Finding::Histogram {
                    moment: point.moment,
                    median: times.get(times.len() / 2).copied(),
                    bars: point.bars(),
                }
            }
            (Question::Odds { .. }, Some(point)) => Finding::Share {
                moment: point.moment,
                percent: point.percent(),
                seeds: [true, false].map(|held| point.seeds(held)),
            },
            (Question::Decided { .. }, _) => curve(timeline, study),
            _ => {
                let smallest = study.smallest.as_ref().filter(|_| study.is_done());
                let smallest = smallest.map(|it| Smallest {
                    size: it.size(),
                    violation: it.violation.to_text(),
                    share_text: it.text(),
                });
                Finding::Soak { failed: study.failed.len(), runs: study.seeds(), smallest }
            }
        };
        StudyView {
            line: study.question.to_string(),
            progress: (!study.is_done()).then(|| study.progress()),
            finding,
        }
    }
}

fn curve(timeline: &Timeline, study: &Study) -> Finding {
    let points: Vec<_> =
        study.finished().iter().map(|point| (point.moment, point.at, point.percent())).collect();
    let after = study.jump().filter(|_| study.is_done()).map(|jump| jump.after.moment);
    let decision = after.and(study.turning_point(timeline));
    Finding::Curve {
        jump: points.iter().position(|(moment, ..)| Some(*moment) == after),
        points,
        decision,
    }
}
