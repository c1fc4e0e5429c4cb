//! What commands keep between them, apart from the timeline: breakpoints, the run beside yours, and the last study.

use super::{
    Breakpoints, Clause, Output, WhatIf,
    commands::{history::history, state_output::table},
    share::brief,
    study::{
        Question, Study,
        twin::{Twin, check_branch},
    },
    syntax::print,
};
use crate::{
    base::Text,
    sim::timeline::{Branch, Timeline},
};

/// The state of one visitor's commands.
#[derive(Clone, Default, Debug)]
pub struct Session {
    pub breakpoints: Breakpoints,
    /// The clause of `pause when`. Unlike a breakpoint, it only stops time that you're watching.
    pub pause_when: Breakpoints,
    pub twin: Option<Twin>,
    pub study: Option<Study>,
    /// If true, a command only begins a study, and the caller gets it done.
    pub has_workers: bool,
    /// Set when a command stops at a breakpoint.
    pub has_stopped: bool,
}

impl Session {
    /// Returns what still makes sense with another cluster.
    pub fn for_new_cluster(self) -> Session {
        let study = self.study.filter(|study| matches!(study.question, Question::Soak { .. }));
        Session { twin: None, study, ..self }
    }

    pub(super) fn set_pause(&mut self, clause: Option<&Clause>) -> Output {
        self.pause_when = Breakpoints::default();
        let Some(clause) = clause else { return Output::ok(text!("time doesn't stop by itself")) };
        self.pause_when.add(clause);
        Output::ok(text!("time stops as soon as this is true: {}", clause))
    }

    pub(super) fn answer(
        &mut self,
        timeline: &mut Timeline,
        what_if: &WhatIf,
    ) -> Result<Output, Text> {
        Ok(Output::ok(match what_if {
            WhatIf::Branches => branches(timeline),
            WhatIf::Branch(at) => {
                check_branch(timeline, *at)?;
                timeline.switch(*at);
                text!("branch {}: moment {}, {}", at + 1, timeline.cursor(), timeline.now())
            }
            WhatIf::Compare(other) => {
                self.twin = other.clone().map(|other| Twin::new(timeline, other)).transpose()?;
                self.twin.as_ref().map(Twin::report).unwrap_or_default()
            }
            WhatIf::Study(question) => {
                let study = self.study.insert(Study::new(timeline, question.clone())?);
                if self.has_workers {
                    return Ok(Output::ok(""));
                }
                study.finish();
                study.report(timeline)
            }
            WhatIf::History(key) => return Ok(history(timeline, key.as_ref())),
            WhatIf::Breakpoint(clause) => {
                clause.iter().for_each(|clause| self.breakpoints.add(clause));
                // a state that's already there doesn't stop time
                self.breakpoints.hit(timeline);
                self.breakpoints.list()
            }
            WhatIf::BreakpointOff(which) => {
                self.breakpoints.remove(*which)?;
                self.breakpoints.list()
            }
        }))
    }
}

fn branches(timeline: &Timeline) -> Text {
    let row = |(at, Branch { origin, end, .. }): (usize, Branch)| {
        let number = format!("{} {}", if at == timeline.branch() { '*' } else { ' ' }, at + 1);
        let (name, from) =
            origin.map_or((text!("the first run"), Text::default()), |(parent, act)| {
                (brief(&print::readable(&act.action)).into(), text!("{} at {}", parent + 1, act.at))
            });
        vec![number.into(), name, from, end.to_string().into()]
    };
    let head = texts!["branch", "begins with", "leaves", "until"];
    table(head, timeline.branches().into_iter().enumerate().map(row))
}
