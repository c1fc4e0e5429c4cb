//! The stories that play in the rows, because they're about all members at once. Each runs ordinary commands in a cluster of its
//! own, and tells some of that run's steps in its own words.

use crate::state::lab::{
    self, Lab,
    steps::{self, StepKind, StepWords},
};
use engine::{
    base::{MachineId, Text, Time},
    lab::{
        insight::story::{Focus, Kind, Step, Story},
        script::TERMINAL,
    },
    sim::{MomentId, World, timeline::Timeline},
    text,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClusterStory {
    Partition,
    MinorityRead,
}

impl ClusterStory {
    pub const ALL: [ClusterStory; 2] = [ClusterStory::Partition, ClusterStory::MinorityRead];

    /// The story's name in addresses.
    pub fn name(self) -> &'static str {
        match self {
            ClusterStory::Partition => "partition",
            ClusterStory::MinorityRead => "minorityread",
        }
    }

    pub fn named(name: &str) -> Option<ClusterStory> {
        ClusterStory::ALL.into_iter().find(|story| story.name() == name)
    }

    /// Returns the story after or before this one.
    pub fn beside(self, is_after: bool) -> Option<ClusterStory> {
        let at = (self as usize).checked_add_signed(if is_after { 1 } else { -1 })?;
        ClusterStory::ALL.get(at).copied()
    }

    /// Makes the story happen, in a new lab beside the visitor's.
    pub fn make(self, own: &Lab) -> Option<(Lab, Story)> {
        let mut teller = Teller::new(own)?;
        match self {
            ClusterStory::Partition => {
                teller.cut_and_write()?;
                teller.write_in_majority()?;
                teller.repair()?;
            }
            ClusterStory::MinorityRead => {
                teller.read_in_minority()?;
                teller.read_in_other_ways()?;
            }
        }
        let Teller { lab, steps, .. } = teller;
        Some((lab, story(OLD, steps)?))
    }
}

/// Returns the steps of the action at a moment as a story, up to the first one of this kind.
#[expect(clippy::wildcard_enum_match_arm, reason = "the others have no rule of their own")]
pub(super) fn of_action(lab: &Lab, began: MomentId, last: Kind) -> Option<Story> {
    let mut steps = Vec::new();
    for step in lab.steps().of_action(began).iter().filter(|step| step.is_told(None)) {
        let words = if step.kind == StepKind::Reconnected { reconnected() } else { step.words() };
        let kind = match step.kind {
            StepKind::Crashed => Kind::Crashed,
            StepKind::Elected { .. } => Kind::Elected,
            StepKind::Dropped { .. } => Kind::Dropped,
            _ => Kind::Other,
        };
        steps.push(story_step(step.moment, step.at, kind, words));
        if kind == last {
            return story(step.member, steps);
        }
    }
    None
}

fn story_step(moment: MomentId, at: Time, kind: Kind, words: StepWords) -> Step {
    let StepWords { title, headline, text } = words;
    Step {
        moment,
        at,
        kind,
        title,
        headline,
        text,
        acks: Vec::new(),
        revision: None,
        details: Vec::new(),
    }
}

fn story(member: MachineId, steps: Vec<Step>) -> Option<Story> {
    Some(Story {
        id: steps.first()?.moment,
        member,
        focus: Focus::default(),
        steps,
        over: true,
        waits: None,
        fate: None,
    })
}

fn reconnected() -> StepWords {
    StepWords {
        title: text!("The network is repaired"),
        headline: text!("The network is whole again, but the logs still differ."),
        text: text!("A member doesn't drop an entry by itself. It waits for the leader's."),
    }
}

/// The leader that gets cut off, and the follower on its side.
const OLD: MachineId = MachineId(1);
const FOLLOWER: MachineId = MachineId(2);

/// Runs a cluster, and notes the steps of its story.
struct Teller {
    lab: Lab,
    steps: Vec<Step>,
}

impl Teller {
    /// Starts five members whose key has two generations.
    fn new(own: &Lab) -> Option<Teller> {
        let mut lab = own.beside(Timeline::new(lab::newest(1, 1)));
        lab.run_to_end("cluster 5 --seed=4 --version=3.7; run until leader; run 1s");
        lab.run_to_end("put pet cat; del pet; put pet dog; run 250ms");
        (lab.timeline().world().leader() == Some(OLD)).then_some(Teller { lab, steps: Vec::new() })
    }

    fn world(&self) -> &World {
        self.lab.timeline().world()
    }

    fn run(&mut self, line: &str) {
        self.lab.run_to_end(line);
    }

    /// Lets time pass until the last action has such a step, and returns that.
    fn until(&mut self, is_it: fn(&StepKind) -> bool) -> Option<steps::Step> {
        for _ in 0..LONGEST {
            if let Some(step) = self.lab.action_steps().iter().find(|step| is_it(&step.kind)) {
                return Some(step.clone());
            }
            self.lab.forward();
        }
        None
    }

    fn until_answered(&mut self) -> Option<steps::Step> {
        self.until(|it| {
            matches!(
                it,
                StepKind::Answered { client: TERMINAL } | StepKind::Failed { client: TERMINAL }
            )
        })
    }

    /// Lets the last step's messages arrive or get lost, and the answers to them too.
    fn settle(&mut self) {
        let end = self.lab.timeline().now() + SETTLING;
        while self.lab.timeline().now() < end {
            self.lab.forward();
        }
    }

    /// Adds a step at the playhead. Its kind chooses the rule behind *why?*.
    fn step(&mut self, kind: Kind, title: Text, headline: Text, text: Text) {
        let timeline = self.lab.timeline();
        let words = StepWords { title, headline, text };
        self.steps.push(story_step(timeline.cursor(), timeline.now(), kind, words));
    }

    fn introduce(&mut self) {
        self.step(
            Kind::Applied,
            text!("Five copies"),
            text!("Five members have the same log and the same store."),
            text!("`pet` was put, deleted and put again. So it has two generations, and its value is `dog`."),
        );
        self.run("partition n1 n2 | n3 n4 n5");
        self.step(
            Kind::Unheard,
            text!("The network is cut"),
            text!("The leader is cut off with one follower."),
            text!("Two of five are too few. But no member knows that yet, so {} still leads.", OLD),
        );
    }

    /// Lets the other side elect a leader, and returns it.
    fn elect(&mut self) -> Option<MachineId> {
        let leader = self.until(|it| matches!(it, StepKind::Elected { .. }))?.member;
        self.step(
            Kind::Elected,
            text!("The others elect {}", leader),
            text!("The other three elect {}.", leader),
            text!(
                "They hear no heartbeats, so a timer runs out. Three votes are a majority of five."
            ),
        );
        Some(leader)
    }

    fn cut_and_write(&mut self) -> Option<()> {
        self.introduce();
        self.run("request c1 put pet fox --endpoints=n1");
        let index = self.until(|it| matches!(it, StepKind::Appended { .. }))?.kind.index()?;
        self.step(
            Kind::Appended,
            text!("You write at the old leader"),
            text!("{} adds your put to its log, as entry {}.", OLD, index),
            text!("It's committed once three members have it on disk."),
        );
        self.settle();
        self.step(
            Kind::Unheard,
            text!("Two of three"),
            text!("Only {} gets a copy.", FOLLOWER),
            text!("The other copies are lost at the cut. So the entry isn't committed, and no store changes."),
        );
        self.elect()?;
        self.settle();
        self.until(|it| *it == StepKind::SteppedDown)?;
        self.step(
            Kind::Committed,
            text!("Two entries at {}", index),
            text!("Now the two sides have different entries at index {}.", index),
            text!("A new leader begins with an empty entry. That one is committed, so yours never will be. {} has stepped down, because it hears no majority.", OLD),
        );
        self.until_answered()?;
        self.step(
            Kind::GaveUp,
            text!("Your put times out"),
            text!("Your put times out."),
            text!("We can see that it's lost, but your client can't. After an earlier repair, it might have been committed."),
        );
        Some(())
    }

    fn write_in_majority(&mut self) -> Option<()> {
        let leader = self.world().leader()?;
        self.run(&format!("request c1 put pet owl --endpoints={leader}"));
        let index = self.until(|it| matches!(it, StepKind::Appended { .. }))?.kind.index()?;
        self.step(
            Kind::Appended,
            text!("You write at the new leader"),
            text!("{} adds your put to its log, as entry {}.", leader, index),
            text!("It's committed once three members have it on disk."),
        );
        let revision = self.until_answered()?.revision;
        self.settle();
        self.step(
            Kind::Committed,
            text!("The majority can write"),
            text!("This time, you get your OK."),
            text!("Three members have it on disk, and their stores move on to revision {}. The other two still have `dog`.", revision),
        );
        Some(())
    }

    fn repair(&mut self) -> Option<()> {
        self.run("heal");
        let StepWords { title, headline, text } = reconnected();
        self.step(Kind::Elected, title, headline, text);

        self.until(|it| matches!(it, StepKind::Dropped { .. }))?;
        self.settle();
        self.step(
            Kind::Dropped,
            text!("The leader's log wins"),
            text!("The leader's entries replace `fox`."),
            text!(
                "{} and {} apply them and have `owl` too. No client ever got an OK for `fox`.",
                OLD,
                FOLLOWER
            ),
        );
        Some(())
    }

    fn read_in_minority(&mut self) -> Option<()> {
        self.introduce();
        self.run("request c1 get pet --endpoints=n1");
        let index = self.until(|it| matches!(it, StepKind::Confirming { .. }))?.kind.index()?;
        self.step(
            Kind::Heartbeats,
            text!("You read at the old leader"),
            text!("{} has a value, but doesn't answer yet.", OLD),
            text!("It notes {} as the read index. Then it asks the others whether it's still the leader.", index),
        );
        self.settle();
        self.step(
            Kind::Heartbeats,
            text!("Two of three"),
            text!("Only {} answers.", FOLLOWER),
            text!("Three heartbeats are lost at the cut. So the read index isn't confirmed, and your read waits."),
        );
        let leader = self.elect()?;
        self.run(&format!("request c2 put pet owl --endpoints={leader}"));
        self.until(|it| matches!(it, StepKind::Committed { .. }))?;
        self.settle();
        self.step(
            Kind::Committed,
            text!("The others move on"),
            text!("Another client writes `owl` at {}.", leader),
            text!(
                "Now `dog` is an old value. {} can't know that, which is why it had to ask.",
                OLD
            ),
        );
        self.until_answered()?;
        self.step(
            Kind::GaveUp,
            text!("Your read times out"),
            text!("You get an error instead of an old value."),
            text!("Without a majority, a member doesn't answer a linearizable read."),
        );
        Some(())
    }

    fn read_in_other_ways(&mut self) -> Option<()> {
        let leader = self.world().leader()?;
        self.run("request c1 get pet --consistency=s --endpoints=n1");
        self.until_answered()?;
        self.step(
            Kind::Fetch,
            text!("A serializable read"),
            text!("A serializable read returns `dog` at once."),
            text!(
                "{} asks no other member. That works during a partition, but the value may be old.",
                OLD
            ),
        );
        self.run(&format!("request c1 get pet --endpoints={leader}"));
        let index = self.until(|it| matches!(it, StepKind::Confirming { .. }))?.kind.index()?;
        self.step(
            Kind::Heartbeats,
            text!("You read at the new leader"),
            text!("{} has a value, but doesn't answer yet.", leader),
            text!("It notes {} as the read index. Then it asks the others whether it's still the leader.", index),
        );
        self.until_answered()?;
        self.step(
            Kind::Confirmed,
            text!("A read in the majority"),
            text!("At {}, a linearizable read returns `owl`.", leader),
            text!("Three members confirm that it's still the leader, and it has applied the read index."),
        );
        Some(())
    }
}

/// Enough for an entry to reach a follower, be confirmed, and be applied there.
const SETTLING: Time = Time::from_ms(80);
/// No step is more moments away than this.
const LONGEST: usize = 5_000;
