//! The stories that the menu offers, and the commands that make each one happen.

use crate::state::lab::{self, Lab};
use engine::{
    base::{MachineId, Release},
    etcd::server::Request,
    lab::insight::story::{Kind, Story},
    sim::{MomentId, World, timeline::Timeline},
};

/// How to make a story happen.
///
/// The lines are commands. `*` marks the one with which the story begins, and a number repeats one. A line with `?` only runs if the key doesn't exist, and
/// after a line with `=`, `{r}` is the store's revision. `{k}` is the visitor's key, `{v}` a new value, `{c}` a new client, and `{l}`
/// the last lease. `{L}` is the leader, `{F}` a follower, and `{M}` the member that is open.
struct Recipe {
    idea: Idea,
    /// The story must have this step.
    has: Kind,
    /// The flags of the story's own cluster, if it needs one.
    own: Option<&'static str>,
    lines: &'static str,
}

macro_rules! recipes {
    ($([$($idea:ident: $has:ident, $own:expr, $lines:literal;)*])*) => {
        /// A story in the menu.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Idea { $($($idea),*),* }

        /// The menu's groups.
        pub const GROUPS: [&[Idea]; 7] = [$(&[$(Idea::$idea),*]),*];

        const RECIPES: &[Recipe] =
            &[$($(Recipe { idea: Idea::$idea, has: Kind::$has, own: $own, lines: $lines }),*),*];
    };
}

const TINY: Option<&str> =
    Some("--segment-size-bytes=1024 --snapshot-count=20 --snapshot-catchup-entries=2");

recipes! {
    [
        Put: Batch, None, "*put {k} {v} @{L}";
        PutAtFollower: Learned, None, "*put {k} {v} @{F}";
        Delete: Deleted, None, "?put {k} {v} @{L}\n*del {k} @{M}";
        Txn: Compared, None,
            "?put {k} {v} @{L}\n*txn @{M} <<<$'version(\"{k}\") > \"0\"\\n\\nput {k} {v}\\nput size 9\\n\\n\\n'";
        Lost: Dropped, None,
            "isolate {L}\n*request c1 put {k} {v} @{L}\nrun until became-leader\nrun 200ms\nheal\nrun 5s";
    ]
    [
        Get: Fetch, None, "?put {k} cat @{L}; put size 9 @{L}; put {k} {v} @{L}\n*get {k} @{F}";
        Behind: Behind, None,
            "?put {k} cat @{L}; del {k} @{L}; put {k} dog @{L}\n\
             cut {L} -> {F}\nput {k} {v} @{L}\n*request c1 get {k} @{F}\nrun 20ms\nmend {L} {F}";
        Serializable: Fetch, None, "?put {k} {v} @{L}\n*get {k} --consistency=s @{M}";
        Past: Fetch, None, "put {k} {v} @{L}\n=put size 9 @{L}\nput {k} {v} @{L}\nrun 200ms\n*get {k} --rev={r} @{M}";
        ThroughLog: Committed, None, "?put {k} {v} @{L}\nreads log\n*get {k} @{L}\nreads read-index";
        Forwarded: HandedBack, None, "?put {k} {v} @{L}\nreads forward\n*get {k} @{F}\nreads read-index";
        Trusting: Trusted, None, "?put {k} {v} @{L}\nreads lease\n*get {k} @{F}\nreads read-index";
    ]
    [
        Synced: Received, None, "*{c}: watch {k} @{M}\nrun 100ms\nput {k} {v} @{L}";
        Unsynced: Resynced, None,
            "=put {k} {v} @{L}\nput size 9 @{L}\nput {k} {v} @{L}\nrun 200ms\n*{c}: watch {k} --rev={r} @{M}";
        Victim: Retried, Some(""),
            "*{c}: watch load/0 @{L}\nrun 100ms\npause {c}\nload 500/s put --keys=1 --size=1000 --for=450ms\n\
             run 200ms\nresume {c}";
        Cancelled: Cancelled, None,
            "=put {k} {v} @{L}\nput {k} {v} @{L}\ncompaction {n} @{L}\nrun 200ms\n*{c}: watch {k} --rev={r} @{M}";
    ]
    [
        Grant: Granted, None, "*lease grant 30 @{L}";
        KeepAlive: Renewed, None,
            "lease grant 10 @{L}\nput session {v} --lease={l} @{L}\nrun 7s\n*lease keep-alive --once {l} @{L}";
        Expiry: Revoked, None,
            "lease grant 5 @{L}\nput owner {v} --lease={l} @{L}\nput session {v} --lease={l} @{L}\n*run 6s";
    ]
    [
        Compaction: Pages, None,
            "put {k} {v} @{L}\nput size 9 @{L}\ndel {k} @{L}\nput {k} {v} @{L}\n=put {k} {v} @{L}\n\
             put {k} {v} @{L}\nrun 200ms\n*compaction {r} @{M}";
    ]
    [
        Segment: NextSegment, Some("--segment-size-bytes=2048"), "*20 put {k} {v} @{L}";
        Snapshot: LogCut, TINY, "*20 put {k} {v} @{L}";
        Purge: Purged, Some("--segment-size-bytes=1024 --snapshot-count=60 --snapshot-catchup-entries=2"),
            "*60 put {k} {v} @{L}";
        Transfer: Installed, TINY,
            "put {k} {v} @{L}\nrun 200ms\ncrash {F}\n40 put {k} {v} @{L}\n*restart {F}\nrun 1s";
    ]
    [
        Crash: Reapplied, None,
            "put size 9 @{L}\nrun until batch-committed\nrun 200ms\nrequest c1 put {k} {v} @{M}\n\
             run until request-ended\n*crash {M}\nrun 100ms\nrestart {M}\nrun 2s";
    ]
}

/// Returns the story after or before this one in the menu. Without one, the first story comes next.
pub fn beside(idea: Option<Idea>, is_after: bool) -> Option<Idea> {
    let at = match is_after {
        true => idea.map_or(0, |idea| idea as usize + 1),
        false => (idea? as usize).checked_sub(1)?,
    };
    Some(RECIPES.get(at)?.idea)
}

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
    FiveMembers,
    /// The visitor's cluster can't play it, for example because it has no leader.
    Cannot,
    /// Real programs use the visitor's cluster.
    Live,
}

/// A story that was made to happen.
pub struct Made {
    pub lab: Lab,
    pub story: Story,
    pub stand_in: StandIn,
}

impl Idea {
    /// The story's name in addresses.
    pub fn name(self) -> String {
        format!("{self:?}").to_ascii_lowercase()
    }

    pub fn named(name: &str) -> Option<Idea> {
        RECIPES.iter().map(|recipe| recipe.idea).find(|idea| idea.name() == name)
    }
}

/// Makes a story happen: on a copy of the visitor's run if that's possible, and else in a cluster of its own. `member` is the one that is open.
pub fn make(own: &Lab, idea: Idea, member: MachineId) -> Option<Made> {
    let recipe = RECIPES.iter().find(|recipe| recipe.idea == idea)?;
    let attempt = |start: &dyn Fn() -> Lab, member, stand_in| {
        DELAYS.into_iter().find_map(|delay| {
            let mut lab = start();
            lab.seek(lab.timeline().head());
            let story = cook(&mut lab, recipe, member, delay)?;
            Some(Made { lab, story, stand_in })
        })
    };
    let world = own.timeline().world();
    if recipe.own.is_none()
        && can_copy(own)
        && fits(world, recipe)
        && let Some(made) = attempt(&|| own.beside(own.timeline().clone()), member, StandIn::Copy)
    {
        return Some(made);
    }
    let stand_in = match recipe.own {
        None if own.is_live() => StandIn::Live,
        None => StandIn::Cannot,
        Some("") => StandIn::ManyWrites,
        Some(_) => StandIn::TinySegments,
    };
    let release = world.machine(member).map_or(Release::NEWEST, |it| it.release());
    let line =
        format!("cluster 3 --seed=7 --version={} {}", release.version, recipe.own.unwrap_or(""));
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

/// Returns true if the recipe undoes nothing that the visitor has set up. Otherwise the copy wouldn't be their cluster any more.
fn fits(world: &World, recipe: &Recipe) -> bool {
    let mends = ["heal", "mend"].iter().any(|verb| recipe.lines.contains(verb));
    let is_broken = super::is_split(world) || world.machines().any(|it| !it.keeps_time());
    let switches = recipe.lines.contains("reads ") && world.reads() != Default::default();
    !(mends && is_broken || switches)
}

/// Runs a recipe after `delay` milliseconds, and returns its story if that has the step that it's for.
fn cook(lab: &mut Lab, recipe: &Recipe, member: MachineId, delay: u32) -> Option<Story> {
    // in a new cluster, the members have their own entries to write first
    let serves = |lab: &Lab| lab.timeline().world().machines().all(|it| it.serves() || !it.is_up());
    if lab.timeline().world().leader().is_none() || !serves(lab) {
        lab.run_to_end("run until leader --limit=5s");
        lab.run_to_end("run 500ms");
    }
    if delay > 0 {
        lab.run_to_end(&format!("run {delay}ms"));
    }
    let world = lab.timeline().world();
    let leader = world.leader()?;
    let followers = world.machines().filter(|it| it.id != leader && it.serves()).map(|it| it.id);
    let follower = followers.min_by_key(|id| *id != member).unwrap_or(leader);
    let client = world.clients().map(|client| client.id).max().unwrap_or(1) + 1;
    let (key, mut began, mut kept, mut lease) = (key(lab.timeline()), 0, 0, String::new());
    for (mark, line) in recipe.lines.lines().flat_map(repeated) {
        let store = lab.timeline().world().machine(leader)?.server.as_ref().map(|it| it.store());
        let newest = store.map_or(0, |store| store.revision());
        let exists =
            store.and_then(|store| store.key_index(key.as_bytes())).is_some_and(|it| it.is_live());
        let gaps: [(&str, &dyn ToString); 9] = [
            ("{k}", &key),
            ("{v}", &value(newest)),
            ("{c}", &format!("c{client}")),
            ("{l}", &lease),
            ("{r}", &kept),
            ("{n}", &newest),
            ("{L}", &leader),
            ("{F}", &follower),
            ("{M}", &member),
        ];
        let mut command = line.replace('@', "--endpoints=");
        for (gap, filling) in gaps {
            command = command.replace(gap, &filling.to_string());
        }
        match mark {
            b'?' if exists => continue,
            b'*' => began = lab.timeline().head() + 1,
            b'=' => kept = newest + 1,
            _ => {}
        }
        let output = lab.run_to_end(&command).to_string();
        if let Some(granted) = output.strip_prefix("lease ").filter(|it| it.contains("granted")) {
            lease = granted.split(' ').next()?.into();
        }
        if mark == b'?' {
            lab.run_to_end("run 200ms");
        }
    }
    lab.run_to_end("run 400ms");
    find(lab.timeline(), began, recipe.has, leader)
}

/// Returns the command of a line as often as it's to be run. The first has the line's mark.
fn repeated(line: &str) -> impl Iterator<Item = (u8, &str)> {
    let bare = line.trim_start_matches(['*', '?', '=']);
    let counted = bare.split_once(' ').and_then(|(times, rest)| Some((times.parse().ok()?, rest)));
    let (times, command): (u32, _) = counted.unwrap_or((1, bare));
    (0..times).map(move |n| (if n == 0 { line.as_bytes()[0] } else { b' ' }, command))
}

/// Returns the first story from a moment on that has this step. The stories of the disk are those in the leader.
fn find(timeline: &Timeline, from: MomentId, has: Kind, leader: MachineId) -> Option<Story> {
    let is_of_leader = matches!(has, Kind::NextSegment | Kind::LogCut | Kind::Purged);
    let moments = (from..=timeline.head()).filter(|id| {
        let traces = timeline.moment(*id).map_or(&[][..], |moment| &moment.traces);
        *id == from
            || traces.iter().any(|trace| {
                let begins = ["Cut", "SnapshotTriggered", "SnapshotSending", "Expired"]
                    .contains(&trace.what.variant());
                begins && (trace.member == leader || !is_of_leader)
            })
    });
    let mut stories = moments.filter_map(|id| Story::at(timeline, id));
    stories.find(|story| story.steps.iter().any(|step| step.kind == has))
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
