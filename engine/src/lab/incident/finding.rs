//! Something that went wrong, its cause, and the sentence for each cause.

use super::{Kind, Line, slow::microseconds};
use crate::base::{Text, Time};

/// Something that went wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    pub cause: Cause,
    /// The index of the member that it's about, if that member's log is here.
    pub member: Option<usize>,
    /// True if the cluster lost its leader through this.
    pub is_leader_lost: bool,
    /// The time of the first sign.
    pub at: Time,
    pub sentence: Text,
    /// The indexes of the lines that show it, the oldest first. There's at least one.
    pub evidence: Vec<usize>,
}

/// The cause of a finding. The most serious ones come first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    Corrupt,
    NoSpace,
    Fatal,
    OtherCluster,
    Certificate,
    /// The process was killed or crashed without a last line.
    ProcessEnded,
    /// The member stopped answering, and its log shows nothing at that time.
    Silent,
    /// The leader's process didn't run for a while.
    Stalled,
    CutOff,
    /// The leader stepped down because the processes of its followers had ended.
    Deserted,
    /// The other members can't reach the member.
    Unreachable,
    NoQuorum,
    /// A member can't reach a peer, up to the end of its log.
    PeerDown,
    SlowDisk,
    Overloaded,
    /// The leader logged again soon, and the logs don't show why the others didn't hear from it.
    Unheard,
    Removed,
    /// Something happened, and no line shows why.
    Unknown,
    ClockDrift,
    /// A known warning that has no finding of its own.
    Warned,
    Stopped,
    HandedOver,
}

impl Finding {
    /// Returns a finding that isn't about a lost leader, and begins with its first line.
    pub(super) fn new(
        cause: Cause,
        member: Option<usize>,
        sentence: Text,
        lines: &[Line],
        evidence: Vec<usize>,
    ) -> Finding {
        let at = lines[evidence[0]].at;
        Finding { cause, member, is_leader_lost: false, at, sentence, evidence }
    }
}

impl Cause {
    /// Says what happened to a member. `line` is the line that shows it best.
    #[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
    pub(super) fn sentence(self, member: &str, line: &Line) -> Text {
        match self {
            Cause::Corrupt => text!("The members' hashes differ, so one of them has wrong data."),
            Cause::NoSpace => {
                text!("The database reached its quota (NOSPACE), so etcd refused writes.")
            }
            Cause::Fatal => text!("{} ended with a fatal error: {}.", member, line.quoted()),
            Cause::OtherCluster => {
                text!("{} and one of its peers belong to different clusters.", member)
            }
            Cause::Certificate => text!("A TLS handshake of {} failed: {}.", member, line.quoted()),
            Cause::ProcessEnded => text!(
                "The process of {} ended without a last line, so it was killed or it crashed.",
                member
            ),
            Cause::Silent => text!(
                "{} stopped answering without closing its connections, so it froze, was cut off, or its machine went away.",
                member
            ),
            Cause::Stalled => text!(
                "{} stood still and sent its heartbeats too late. It was paused, or it waited for its CPU or its disk.",
                member
            ),
            Cause::CutOff => text!(
                "{} kept running but was cut off from the majority, so it stepped down.",
                member
            ),
            Cause::Unheard => text!(
                "The others didn't hear from {} in time, and these lines don't show why. Look for a pause, a restart, a slow disk or a network problem.",
                member
            ),
            Cause::Unreachable => text!(
                "Connections to {} timed out, so it was cut off, frozen or switched off.",
                member
            ),
            Cause::NoQuorum => text!(
                "{} has no leader and can't win an election, because no majority votes for it.",
                member
            ),
            Cause::SlowDisk => match line.took() {
                Some(took) => {
                    text!("{} had a slow disk: one fsync took {}.", member, took.to_string())
                }
                None => text!("{} had a slow disk.", member),
            },
            Cause::Deserted => text!(
                "{} stepped down because other members had ended, so there was no majority.",
                member
            ),
            Cause::PeerDown => text!("{} can't be reached: {}.", member, line.quoted()),
            Cause::Unknown => text!("These lines don't show why."),
            Cause::Warned if line.kind == Kind::Unpublished => text!(
                "{} couldn't finish its start, for which it needs a majority: {}.",
                member,
                line.quoted()
            ),
            Cause::Warned => text!("{} reports trouble: {}.", member, line.quoted()),
            Cause::Overloaded => text!(
                "{} was too slow to apply requests or send heartbeats, and these lines don't show why. Check its disk and its CPU, then the leader and the network.",
                member
            ),
            Cause::ClockDrift if is_probe_slow(line) => text!(
                "{} reports a clock drift, but its probes took {}. A slow network or a slow peer looks the same.",
                member,
                line.field("rtt").to_string()
            ),
            Cause::ClockDrift => text!(
                "The clocks of {} and a peer differ by {}, so the order of the lines may be wrong.",
                member,
                line.took().unwrap_or("> 1s").to_string()
            ),
            Cause::Removed => text!("{} was removed from the cluster.", member),
            Cause::Stopped => text!("{} was asked to shut down.", member),
            Cause::HandedOver => text!("{} handed over its leadership on request.", member),
        }
    }
}

/// Returns true if the round trip to a peer is long enough to explain the difference between the clocks.
fn is_probe_slow(line: &Line) -> bool {
    let times = microseconds(line.field("rtt")).zip(microseconds(line.field("clock-drift")));
    times.is_some_and(|(rtt, drift)| rtt >= drift)
}
