//! A run that is drawn as the page draws it while its clock stands still.

use account::{
    Account, Motion, Playhead,
    cluster::frame,
    steps::{NearbySteps, Steps, Zoom},
};
use engine::{
    lab::lesson::{Figure, play},
    sim::{Scenario, timeline::Timeline},
};
use figures::{Picture, options::Options, read::disks::Disks};

pub struct Run {
    pub timeline: Timeline,
    steps: Steps,
}

impl Run {
    /// Returns a cluster that has elected its leader.
    pub fn new(scenario: Scenario) -> Run {
        let timeline = Timeline::new(scenario);
        let mut run = Run { steps: Steps::new(&timeline), timeline };
        run.play("run until leader");
        run
    }

    pub fn play(&mut self, lines: &str) {
        for line in lines.split("; ") {
            play::run(&mut self.timeline, line);
        }
        self.steps.update(&self.timeline);
    }

    pub fn draw(&self, figure: &Figure, size: (i32, i32), options: &Options) -> Picture {
        let Run { timeline, steps } = self;
        let nearby = NearbySteps {
            timeline,
            steps,
            zoom: Zoom::Cluster,
            is_streaming: false,
            sums_up_elections: false,
        };
        let playhead = Some(Playhead { nearby, told: None, motion: Motion::Usual });
        let account = Account { timeline, frame: &frame(timeline), playhead };
        figures::draw(account, figure, size, options, &mut Disks::default())
    }
}
