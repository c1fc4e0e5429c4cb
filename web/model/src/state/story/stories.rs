//! The examples that play as a story inside a member, and the cluster in which each one plays.

use super::recipes::{self, Runner};
use crate::state::lab::{self, Lab};
use engine::{
    base::{MachineId, Release},
    etcd::server::Request,
    lab::insight::story::{Kind, Story},
    sim::{MomentId, World, timeline::Timeline},
};

/// What a story is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Plot {
    /// An example, which was opened in this member.
    Example { story_id: StoryId, member: MachineId },
    /// What began at this moment of the run, such as a request of the visitor.
    Recorded(MomentId),
}

/// A story that a recipe makes happen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoryId {
    Put,
    PutAtFollower,
    Delete,
    Txn,
    Lost,
    Get,
    Behind,
    Serializable,
    Past,
    ThroughLog,
    Forwarded,
    Trusting,
    Synced,
    Unsynced,
    Victim,
    Cancelled,
    Grant,
    KeepAlive,
    Expiry,
    Compaction,
    Segment,
    Snapshot,
    Purge,
    Transfer,
    Crash,
}

/// How to make a story happen.
struct Recipe {
    commands: fn(&mut Runner),
    /// The story must have this step.
    has: Kind,
    cluster: NeededCluster,
}

/// A recipe mustn't undo what the visitor has set up, or the copy wouldn't be their cluster any more.
#[derive(Clone, Copy)]
enum NeededCluster {
    Any,
    /// The recipe repairs the network.
    Whole,
    /// The recipe switches how reads are served.
    UsualReads,
    /// A new one, because the recipe writes so much.
    Empty,
    /// A new one with these flags.
    Tiny(&'static str),
}

const SMALL_SEGMENTS: &str = "--segment-size-bytes=2048";
const EARLY_SNAPSHOT: &str =
    "--segment-size-bytes=1024 --snapshot-count=20 --snapshot-catchup-entries=2";
const LATE_SNAPSHOT: &str =
    "--segment-size-bytes=1024 --snapshot-count=60 --snapshot-catchup-entries=2";

/// The cluster that a story plays in, if that isn't the visitor's own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StandIn {
    /// A copy of the visitor's cluster.
    Copy,
    /// A copy on which time has run ahead, because the visitor's request isn't through yet.
    Ahead,
    /// A cluster of its own, as for the reasons below.
    TinySegments,
    ManyWrites,
    /// The visitor's cluster can't play it, for example because it has no leader.
    Cannot,
    /// Real programs use the visitor's cluster.
    Live,
}

/// A story that was made to happen.
pub struct PreparedStory {
    pub lab: Lab,
    pub story: Story,
    pub stand_in: StandIn,
}

impl StoryId {
    pub const ALL: [StoryId; 25] = {
        use StoryId::*;
        [
            Put,
            PutAtFollower,
            Delete,
            Txn,
            Lost,
            Get,
            Behind,
            Serializable,
            Past,
            ThroughLog,
            Forwarded,
            Trusting,
            Synced,
            Unsynced,
            Victim,
            Cancelled,
            Grant,
            KeepAlive,
            Expiry,
            Compaction,
            Segment,
            Snapshot,
            Purge,
            Transfer,
            Crash,
        ]
    };

    /// The story's name in addresses.
    pub fn name(self) -> String {
        format!("{self:?}").to_ascii_lowercase()
    }

    pub fn named(name: &str) -> Option<StoryId> {
        StoryId::ALL.into_iter().find(|story_id| story_id.name() == name)
    }

    fn recipe(self) -> Recipe {
        use NeededCluster::*;
        let recipe = |commands, has, cluster| Recipe { commands, has, cluster };
        match self {
            StoryId::Put => recipe(recipes::put, Kind::Batch, Any),
            StoryId::PutAtFollower => recipe(recipes::put_at_follower, Kind::Learned, Any),
            StoryId::Delete => recipe(recipes::delete, Kind::Deleted, Any),
            StoryId::Txn => recipe(recipes::txn, Kind::Compared, Any),
            StoryId::Lost => recipe(recipes::lost_write, Kind::Dropped, Whole),
            StoryId::Get => recipe(recipes::get, Kind::Fetch, Any),
            StoryId::Behind => recipe(recipes::get_behind, Kind::Behind, Whole),
            StoryId::Serializable => recipe(recipes::serializable_get, Kind::Fetch, Any),
            StoryId::Past => recipe(recipes::get_past, Kind::Fetch, Any),
            StoryId::ThroughLog => recipe(recipes::get_through_log, Kind::Committed, UsualReads),
            StoryId::Forwarded => recipe(recipes::forwarded_get, Kind::HandedBack, UsualReads),
            StoryId::Trusting => recipe(recipes::trusting_get, Kind::Trusted, UsualReads),
            StoryId::Synced => recipe(recipes::synced_watcher, Kind::Received, Any),
            StoryId::Unsynced => recipe(recipes::unsynced_watcher, Kind::Resynced, Any),
            StoryId::Victim => recipe(recipes::victim, Kind::Retried, Empty),
            StoryId::Cancelled => recipe(recipes::cancelled_watcher, Kind::Cancelled, Any),
            StoryId::Grant => recipe(recipes::grant, Kind::Granted, Any),
            StoryId::KeepAlive => recipe(recipes::keep_alive, Kind::Renewed, Any),
            StoryId::Expiry => recipe(recipes::expiry, Kind::Revoked, Any),
            StoryId::Compaction => recipe(recipes::compaction, Kind::Pages, Any),
            StoryId::Segment => recipe(recipes::some_puts, Kind::NextSegment, Tiny(SMALL_SEGMENTS)),
            StoryId::Snapshot => recipe(recipes::some_puts, Kind::LogCut, Tiny(EARLY_SNAPSHOT)),
            StoryId::Purge => recipe(recipes::purge, Kind::Purged, Tiny(LATE_SNAPSHOT)),
            StoryId::Transfer => {
                recipe(recipes::snapshot_transfer, Kind::Installed, Tiny(EARLY_SNAPSHOT))
            }
            StoryId::Crash => recipe(recipes::crash, Kind::Reapplied, Any),
        }
    }
}

/// Makes a story happen: on a copy of the visitor's run if that's possible, and else in a cluster of its own. `member` is the one that is open.
pub fn make(own: &Lab, story_id: StoryId, member: MachineId) -> Option<PreparedStory> {
    let needed = story_id.recipe().cluster;
    let attempt = |start: &dyn Fn() -> Lab, member, stand_in| {
        DELAYS.into_iter().find_map(|delay| {
            let mut lab = start();
            lab.seek(lab.timeline().head());
            let story = run_recipe(&mut lab, story_id, member, delay)?;
            Some(PreparedStory { lab, story, stand_in })
        })
    };
    let world = own.timeline().world();
    if can_copy(own)
        && fits(world, needed)
        && let Some(made) = attempt(&|| own.beside(own.timeline().clone()), member, StandIn::Copy)
    {
        return Some(made);
    }
    let (stand_in, flags) = match needed {
        NeededCluster::Empty => (StandIn::ManyWrites, ""),
        NeededCluster::Tiny(flags) => (StandIn::TinySegments, flags),
        _ if own.is_live() => (StandIn::Live, ""),
        NeededCluster::Any | NeededCluster::Whole | NeededCluster::UsualReads => {
            (StandIn::Cannot, "")
        }
    };
    let release = world.machine(member).map_or(Release::PREFERRED, |it| it.release());
    let line = format!("cluster 3 --seed=7 --version={} {flags}", release.version);
    let start = || {
        let mut lab = own.beside(Timeline::new(lab::newest(1, 1)));
        lab.run_to_end(&line);
        lab
    };
    attempt(&start, MachineId(1), stand_in)
}

/// Returns true if a copy of the run is quickly made, and can go on by itself.
pub fn can_copy(lab: &Lab) -> bool {
    !lab.is_live() && lab.timeline().head() <= COPIED_MAX
}

fn fits(world: &World, needed: NeededCluster) -> bool {
    match needed {
        NeededCluster::Any => true,
        NeededCluster::Whole => {
            world.network().cuts().next().is_none() && world.machines().all(|it| it.keeps_time())
        }
        NeededCluster::UsualReads => world.reads() == Default::default(),
        NeededCluster::Empty | NeededCluster::Tiny(_) => false,
    }
}

/// Runs a recipe after `delay` milliseconds, and returns its story if that has the step that it's for.
fn run_recipe(lab: &mut Lab, story_id: StoryId, member: MachineId, delay: u32) -> Option<Story> {
    // in a new cluster, the members have their own entries to write first
    let serves = |lab: &Lab| lab.timeline().world().machines().all(|it| it.serves() || !it.is_up());
    if lab.timeline().world().leader().is_none() || !serves(lab) {
        lab.run_to_end("run until leader --limit=5s");
        lab.run_to_end("run 500ms");
    }
    if delay > 0 {
        lab.run_to_end(&format!("run {delay}ms"));
    }

    let Recipe { commands, has, .. } = story_id.recipe();
    let mut runner = Runner::new(lab, member)?;
    commands(&mut runner);
    runner.run("run 400ms");
    let Runner { began, leader, .. } = runner;
    find(lab.timeline(), began, has, leader)
}

/// Returns the first story from a moment on that has this step. The stories of the disk are those in the leader.
fn find(timeline: &Timeline, from: MomentId, has: Kind, leader: MachineId) -> Option<Story> {
    let is_of_leader = matches!(has, Kind::NextSegment | Kind::LogCut | Kind::Purged);
    let stories = (from..=timeline.head()).filter_map(|id| Story::at(timeline, id));
    let mut wanted = stories.filter(|it| it.id == from || it.member == leader || !is_of_leader);
    wanted.find(|story| story.steps.iter().any(|step| step.kind == has))
}

/// The key that the visitor last wrote, if it needs no quotes.
pub fn key(timeline: &Timeline) -> String {
    let acts = timeline.acts().iter().rev().filter_map(|act| act.action.request());
    let keys =
        acts.filter_map(|request| if let Request::Put(put) = request { Some(put) } else { None });
    let mut keys = keys.filter(|put| put.lease == 0 && &*put.key != b"size");
    let key = keys.next().and_then(|put| str::from_utf8(&put.key).ok());
    key.filter(|key| needs_no_quotes(key)).unwrap_or("pet").into()
}

fn needs_no_quotes(key: &str) -> bool {
    let is_plain = |sign: char| sign.is_alphanumeric() || "/_.-:".contains(sign);
    (1..100).contains(&key.len()) && !key.starts_with('-') && key.chars().all(is_plain)
}

/// A value that differs from those for the last few numbers.
pub fn value(number: i64) -> &'static str {
    ["yak", "owl", "fox", "hen", "eel", "pig", "bee"][number.rem_euclid(7) as usize]
}

/// Some stories need luck with the timers. They're tried after each of these delays, in milliseconds.
const DELAYS: [u32; 3] = [0, 35, 70];
/// A longer run isn't copied.
const COPIED_MAX: MomentId = 200_000;
