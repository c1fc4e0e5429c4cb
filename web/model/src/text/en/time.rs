//! The controls of the clock.

use crate::state::lab::clock::playback::PauseWhen;
use engine::sim::MomentId;
use figures::{text::Span, words};

words! {
    /// The controls of the clock.
    pub struct TimeWords {
        title: "Time";
        play: "Play";
        pause: "Pause";
        back: "One step back";
        forward: "One step forward";
        speed: "Speed";
        auto: "Auto speed";
        every_step: "Every step";
        slower(n: u32): "{n}× slower";
        real: "real time";
        faster(n: u32): "{n}× faster";
        fastest: "as fast as possible";
        pause_when: "Pause when";
        pause_whens(PauseWhen): {
            Never => "never",
            LeaderElected => "a leader is elected",
            Answered => "a command is answered",
            Crashed => "a member crashes",
            Dropped => "entries are dropped",
        };
        breakpoint(number: usize): "breakpoint {number}";
        branches: "Branches";
        open_branch(number: usize, count: usize): "Branch {number} of {count}";
        first_run: "the first run";
        compare: "compare";
        /// When etcdscope is embedded in another page.
        way_out: "Open in etcdscope";
        scrubber: "Moment";
        trail: "Steps";
        position(moment: MomentId, head: MomentId, time: Span): "moment {moment} of {head}, {time}";
    }
}
