//! The sentence above the cluster: what just happened, or how the cluster is doing.

use super::{
    frame::{Answer, Frame, Role, Standing},
    news::News,
};
use crate::timeline::Mark;
use engine::{
    base::MachineId, check::Property, script::TERMINAL, server::AlarmType, sim::MomentId,
};

/// What the sentence says. The page has the words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// The visitor is looking at an earlier moment.
    Past {
        later: u32,
    },
    Violated(Property),
    Full {
        moments: MomentId,
    },
    /// So few members are running that no leader can be elected.
    TooFew {
        running: usize,
    },
    /// Enough members are running, but no part of the network has a majority.
    NoMajority,
    /// The election timer of this member ran out.
    AsksForVotes {
        member: MachineId,
        leader_lost: bool,
    },
    /// Followers wait until an election timer runs out.
    NoLeader {
        is_first: bool,
    },
    Elected {
        leader: MachineId,
        is_first: bool,
    },
    /// The visitor's request isn't answered yet.
    Sent,
    /// The visitor's last write was answered. These members have it.
    Written {
        by: Vec<MachineId>,
    },
    Dropped {
        member: MachineId,
    },
    Stale {
        member: MachineId,
        revision: i64,
        newest: i64,
    },
    /// The network is split: `able` members can write, `unable` ones can't.
    Split {
        able: Vec<MachineId>,
        unable: Vec<MachineId>,
    },
    Down {
        members: Vec<MachineId>,
    },
    /// An alarm is raised, so the cluster refuses writes.
    Alarm(AlarmType),
    Leads {
        leader: MachineId,
    },
}

/// Where the reason for a headline is found.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// In the decisions of this moment.
    Moment(MomentId),
    /// In the state of the cluster now.
    Now,
    /// In the alarm that is raised.
    Alarm,
}

/// Returns the headline for a frame, and where its reason is. `marks` are the events on the
/// timeline, oldest first. A violation up to the moment `excused` isn't reported again.
pub fn headline(frame: &Frame, marks: &[Mark], excused: MomentId) -> (Headline, Option<Reason>) {
    if frame.moment < frame.head {
        return (Headline::Past { later: frame.head - frame.moment }, Some(Reason::Now));
    }
    let seen = &marks[..marks.partition_point(|mark| mark.moment <= frame.moment)];
    let last = seen.last();
    let at = last.map(|mark| Reason::Moment(mark.moment));
    match last.map(|mark| &mark.what) {
        Some(News::Violated(property)) if last.is_some_and(|mark| mark.moment > excused) => {
            return (Headline::Violated(*property), at);
        }
        Some(News::Full { moments }) => return (Headline::Full { moments: *moments }, None),
        _ => {}
    }
    let elections = seen.iter().filter(|mark| matches!(mark.what, News::Elected { .. })).count();
    let Some(leader) = frame.leader().map(|view| view.id) else {
        return (without_leader(frame, elections > 0), Some(Reason::Now));
    };
    if let Some((alarm, _)) = frame.alarms.first() {
        return (Headline::Alarm(*alarm), Some(Reason::Alarm));
    }
    let headline = match last.map(|mark| &mark.what) {
        Some(News::Elected { member, .. }) if *member == leader => {
            Headline::Elected { leader, is_first: elections == 1 }
        }
        Some(News::Dropped { member, .. }) => Headline::Dropped { member: *member },
        Some(News::Stale { member, revision, newest }) => {
            Headline::Stale { member: *member, revision: *revision, newest: *newest }
        }
        Some(News::Did(_)) => match request(frame) {
            Some(headline) => headline,
            None => return (state(frame, leader), Some(Reason::Now)),
        },
        _ => return (state(frame, leader), Some(Reason::Now)),
    };
    (headline, at)
}

/// Returns how many votes or copies make a majority.
pub fn majority(frame: &Frame) -> usize {
    frame.ids(false).len() / 2 + 1
}

fn without_leader(frame: &Frame, had_one: bool) -> Headline {
    let voters = frame.members.iter().filter(|view| {
        view.standing == Standing::Member && !view.learner && view.role != Role::Crashed
    });
    let running = voters.clone().count();
    if running < majority(frame) {
        return Headline::TooFew { running };
    }
    if !frame.groups.is_empty() && !frame.groups.iter().any(|group| group.quorum) {
        return Headline::NoMajority;
    }
    let mut asking =
        voters.filter(|view| matches!(view.role, Role::Candidate | Role::PreCandidate));
    match asking.next() {
        Some(view) => Headline::AsksForVotes { member: view.id, leader_lost: had_one },
        None => Headline::NoLeader { is_first: !had_one },
    }
}

/// Returns what became of the visitor's last request, if there's something to say about it.
fn request(frame: &Frame) -> Option<Headline> {
    let you = frame.clients.iter().find(|client| client.id == TERMINAL)?;
    match (&you.waits, &you.last) {
        (Some(_), _) => Some(Headline::Sent),
        (None, Some(Answer::Written { .. })) => {
            let leader = frame.leader()?;
            let newest = leader.log.iter().find(|entry| entry.index == leader.commit)?;
            // a member that's cut off may have another entry there
            let has = |view: &&super::frame::MemberView| {
                view.log.iter().any(|entry| {
                    (entry.index, entry.term) == (newest.index, newest.term)
                        && entry.state != super::frame::EntryState::Volatile
                })
            };
            Some(Headline::Written { by: frame.members.iter().filter(has).map(|v| v.id).collect() })
        }
        _ => None,
    }
}

/// Returns how the cluster is doing while it has a leader.
fn state(frame: &Frame, leader: MachineId) -> Headline {
    if frame.groups.len() > 1 {
        let of = |able: bool| {
            let groups = frame.groups.iter().filter(|group| group.quorum == able);
            groups.flat_map(|group| group.members.clone()).collect()
        };
        return Headline::Split { able: of(true), unable: of(false) };
    }
    let down = frame.members.iter().filter(|view| view.is_down());
    let members: Vec<MachineId> = down.map(|view| view.id).collect();
    match members.is_empty() {
        false => Headline::Down { members },
        true => Headline::Leads { leader },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{lab::Lab, text::Words};
    use engine::sim::Scenario;

    fn after(lines: &str) -> Headline {
        let scenario = Scenario { members: 5, seed: 7, ..Scenario::default() };
        let mut lab = Lab::new(Words::EN, scenario);
        let _ = lab.run_to_end(lines);
        headline(&lab.frame(), &lab.marks(), 0).0
    }

    #[test]
    fn the_headline_says_what_just_happened() {
        assert_eq!(after(""), Headline::NoLeader { is_first: true });
        assert!(matches!(after("run until leader"), Headline::Elected { is_first: true, .. }));
        let Headline::Written { by } = after("run until leader; put a 1") else {
            panic!("{:?}", after("run until leader; put a 1"))
        };
        assert!(by.len() >= 3, "a majority has it: {by:?}");
        // the isolated leader has an entry of its own at that index
        let cut = "run until leader; run 1s; isolate n4; request c2 put a 0 --endpoints=n4; run 3s";
        let Headline::Written { by } = after(&format!("{cut}; put a 1 --endpoints=n1")) else {
            panic!("it was written")
        };
        assert!(!by.contains(&MachineId(4)), "{by:?}");
        let gone = after("run until leader; run 1s; crash leader; run 100ms");
        assert_eq!(gone, Headline::NoLeader { is_first: false });
        let second = after("run until leader; crash leader; run until leader");
        assert!(matches!(second, Headline::Elected { is_first: false, .. }), "{second:?}");
    }

    #[test]
    fn a_majority_has_to_be_running_and_connected() {
        let lines = "run until leader; run 1s; crash n1; crash n2; crash n3; run 5s";
        assert_eq!(after(lines), Headline::TooFew { running: 2 });
        let lines = "run until leader; run 1s; partition n1 n2 | n3 n4 | n5; run 5s";
        assert_eq!(after(lines), Headline::NoMajority);
        // three of five are on one side, but one of them isn't running
        let lines = "run until leader; run 1s; partition n1 n2 | n3 n4 n5; crash n5; run 5s";
        assert_eq!(after(lines), Headline::NoMajority);
    }

    #[test]
    fn a_split_network_says_who_can_write() {
        let headline = after("run until leader; run 1s; partition n1 n2 | n3 n4 n5; run 9s; get a");
        let [able, unable] = [vec![3, 4, 5], vec![1, 2]]
            .map(|ids: Vec<u64>| ids.into_iter().map(MachineId).collect::<Vec<_>>());
        assert_eq!(headline, Headline::Split { able, unable });
    }
}
