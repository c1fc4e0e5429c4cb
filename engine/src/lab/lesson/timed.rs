//! A line of a lesson that repeats a recorded run exactly. It has the form of a saved run's action:
//!
//! ```text
//! @31 1200000 put a 1
//! @90 1500000
//! ```
//!
//! The numbers are a moment and a time in microseconds. Without an action, only time passes. The
//! time decides, so the line still works after the engine was corrected. The moment says where to
//! stop among events of the same time.

use crate::{
    base::{Text, Time, ToText},
    etcd::etcdctl::Wrong,
    lab::script::syntax::parse::parse_for_any,
    sim::{Action, MomentId, timeline::Timeline},
};

/// With all members down, time passes without moments, so their limit doesn't bound it.
const TIME_MAX: Time = Time::from_ms(365 * 24 * 3_600_000);

pub(super) struct TimedLine {
    moment: MomentId,
    at: Time,
    action: Option<Action>,
}

impl TimedLine {
    /// Parses what follows the `@`.
    pub(super) fn parse(text: &str) -> Result<TimedLine, Wrong> {
        let wrong =
            || (text!("this isn't an action"), text!("write `@MOMENT MICROSECONDS COMMAND`"));

        let mut words = text.splitn(3, ' ');
        let moment = words.next().and_then(|word| word.parse().ok()).ok_or_else(wrong)?;
        let at = words.next().and_then(|word| word.parse().ok()).map(Time);
        let at = at.filter(|at| *at <= TIME_MAX).ok_or_else(wrong)?;
        let Some(line) = words.next() else { return Ok(TimedLine { moment, at, action: None }) };

        let command = parse_for_any(line).map_err(|error| (error.message, error.remedy))?;
        let [action] = command.ok_or_else(wrong)?.actions().try_into().map_err(|_| wrong())?;
        Ok(TimedLine { moment, at, action: Some(action) })
    }

    pub(super) fn has_action(&self) -> bool {
        self.action.is_some()
    }

    /// Lets time pass, and acts. Returns the reason if the action doesn't fit the cluster.
    pub(super) fn run(self, timeline: &mut Timeline) -> Option<Text> {
        let last = self.moment.saturating_sub(self.action.is_some().into());
        while timeline.cursor() != last || timeline.next_at() != Some(self.at) {
            if timeline.step_until(self.at).is_none() {
                timeline.advance(self.at);
                break;
            }
        }

        let action = self.action.filter(|_| !timeline.is_full())?;
        timeline.act_at(self.at, action).err().map(|error| error.to_text())
    }
}
