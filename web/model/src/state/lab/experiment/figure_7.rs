//! The seven logs of Figure 7 in the Raft paper, and the choice of a candidate among them.

use crate::state::lab::Lab;
use engine::{
    base::MachineId,
    lab::script::{self, Command},
    sim::{Action, MomentId},
};

/// The commands of the example, by which a run is recognized. After the cluster, there's a line for each term. The election timers are too long to interfere.
///
/// No member is restarted, because it would add an entry about itself. Instead, a leader that is cut
/// off gets a fast clock, so it steps down before another member campaigns.
const SCRIPT: &str = include_str!("figure-7.txt");

impl Lab {
    /// Returns the moment at which the figure is complete, if this run has come that way.
    pub fn figure_7(&self) -> Option<MomentId> {
        let mut commands = SCRIPT.split([';', '\n']).filter_map(|line| script::parse(line).ok()?);
        if !matches!(commands.next()?, Command::Cluster(scenario) if scenario == *self.timeline.scenario())
        {
            return None;
        }

        let mut acts = self.timeline.acts().iter();
        let mut end = 0;
        for command in commands.filter(|it| !it.to_string().starts_with("run ")) {
            end = acts.next().filter(|act| Command::from(&act.action) == command)?.moment;
        }
        (end <= self.timeline.cursor()).then_some(end)
    }

    /// Goes back to the figure, and lets a member campaign there. An earlier try stays on its branch.
    pub(super) fn campaign_in_figure_7(&mut self, candidate: MachineId) {
        let Some(moment) = self.figure_7() else { return };
        self.seek(moment);
        self.run(Command::Act(Action::Campaign { member: candidate }));
        self.play();
    }
}
