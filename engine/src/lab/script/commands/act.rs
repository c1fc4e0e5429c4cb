//! Carries out actions, and prints what the machines report about them.

use crate::{
    base::{MachineId, Text, Time},
    etcd::server::{self, Fatal},
    lab::script::{Output, run::by_member},
    sim::{
        Action, Machine, Moment, Trace, What, World,
        process::flags,
        timeline::{Acted, Timeline},
        trace,
    },
};

/// Carries out actions. Like `systemctl`, a clean stop only returns when the process has ended, and the next one has started.
pub(crate) fn act(timeline: &mut Timeline, actions: Vec<Action>) -> Output {
    let mut lines = Vec::new();
    for action in actions {
        let stopped =
            pick!(action, Action::Shutdown { member } | Action::Restart { member, .. } => member);
        let idle = idle_flags(&action);
        let first = match timeline.act(action) {
            Ok(Acted { moment, .. }) => moment,
            Err(error) => return Output::failed(error),
        };
        stopped.into_iter().for_each(|member| wait_for(timeline, member));
        for moment in (first..=timeline.cursor()).filter_map(|id| timeline.moment(id)) {
            lines.extend(process_notes(timeline.world(), moment));
        }
        if stopped.and_then(|id| timeline.world().machine(id)).is_some_and(|it| it.is_up()) {
            lines.extend(idle);
        }
    }
    Output::ok(Text::join(lines, "\n"))
}

fn wait_for(timeline: &mut Timeline, member: MachineId) {
    let until = timeline.now() + LONGEST_STOP;
    let is_busy = |it: &Machine| it.is_stopping() || it.replacement.is_some() && it.died.is_none();
    while timeline.world().machine(member).is_some_and(is_busy)
        && timeline.step_until(until).is_some()
    {}
}

/// Returns a note about etcd's flags that are only checked here.
fn idle_flags(action: &Action) -> Option<Text> {
    let how = pick!(action, Action::Restart { how, .. } => how)?;
    let names = how.flags.iter().map(|flag| flags::split(flag).0);
    let idle: Vec<String> =
        names.filter(|name| !flags::has_effect(name)).map(|name| format!("--{name}")).collect();
    (!idle.is_empty()).then(|| text!("# these flags do nothing in the lab: {}", idle.join(", ")))
}

/// Returns the events that are worth a line when a process starts or ends.
fn process_notes(world: &World, moment: &Moment) -> Vec<Text> {
    use server::Trace::{Boot, Snapshot};
    use server::trace::Boot::{ForcedAlone, Restarted};
    use server::trace::Snapshot::{SnapshotBroken, SnapshotLoaded, SnapshotOrphan};
    use trace::Machine::{CrashLost, Died, Exited};
    let refused = |trace: &Trace| {
        let (release, why) = pick!(&trace.what, What::Machine(Died(Fatal::Refused { release, why })) => (release, why))?;
        let reason = why.reason(release, &|id| world.name(id).to_string());
        let ended = text!(
            "{}: etcd {} exits with code {}: {}",
            trace.member,
            release.version,
            why.exit_code(release),
            why.words(release)
        );
        Some(vec![ended, Text::from("# ") + reason, Text::from("# ") + why.remedy()])
    };
    let worth = |trace: &&Trace| {
        matches!(
            trace.what,
            What::Server(Boot(Restarted { .. } | ForcedAlone { .. }))
                | What::Server(Snapshot(
                    SnapshotLoaded { .. } | SnapshotBroken { .. } | SnapshotOrphan { .. }
                ))
                | What::Machine(Died(_) | CrashLost { .. } | Exited)
        )
    };
    let refusal = moment.traces.iter().find_map(refused);
    refusal.unwrap_or_else(|| moment.traces.iter().filter(worth).map(by_member).collect())
}

/// A process waits for its requests and then for the next leader, each for the request timeout. A longer stop continues in the
/// background.
const LONGEST_STOP: Time = Time::from_ms(15_000);
