//! Seeded runs in which a visitor types requests and faults.

use engine::{
    base::{Release, Rng},
    lab::script::Command,
    sim::{Nemesis, Scenario},
};
use model::state::lab::{Lab, terminal::scrollback::FIRST};

/// Returns the number of random runs.
pub fn runs() -> u64 {
    sweep::size(44, 500)
}

/// Returns a line that a visitor might type.
pub fn visitors_line(rng: &mut Rng, lab: &Lab) -> String {
    let members = lab.timeline().world().members();
    let (member, other) = (1 + rng.below(members), 1 + rng.below(members));
    let (key, number) = (["color", "size", "/pods/web"][rng.below(3) as usize], rng.below(100_000));
    match rng.below(32) {
        0..4 => format!("put {key} v{number}"),
        4 | 5 => format!("put {key} v{number} --endpoints=n{member}"),
        6 => format!("del {key}"),
        7 | 8 => format!("get {key}"),
        9 | 10 => format!("get {key} --consistency=s --endpoints=n{member}"),
        11 => format!("watch {key} --rev={}", number % 6),
        12 => "watch /pods/ --prefix".into(),
        13 => "lock job".into(),
        14 => format!("lease grant {}", 2 + number % 9),
        15 => format!("compaction {}", 1 + number % 6),
        16 => "crash leader".into(),
        17 => format!("crash n{member}"),
        18 => format!("isolate leader; put {key} v{number} --endpoints=n{member}"),
        19 => format!("partition n{member} n{other}"),
        20 => format!("isolate n{member}"),
        21 => format!("pause n{member}"),
        22 => "cut leader -> n1; cut leader -> n2".into(),
        23..26 => (1..=members).map(|id| format!("restart n{id}; resume n{id}; ")).collect(),
        26 | 27 => "run 2s".into(),
        _ => "heal".into(),
    }
}

/// Returns commands that restore a member from a backup, force it into a cluster of its own, or wipe
/// it. Half of the time, the other members keep running.
pub fn recovery_line(rng: &mut Rng, members: u64) -> String {
    let (member, dir) = (1 + rng.below(members), format!("r{}", rng.below(100_000)));
    let crash = if rng.chance(500) { "crash all".into() } else { format!("crash n{member}") };
    let url = |id| format!("http://127.0.0.1:{}", 23800 + id);
    let all: Vec<String> = (1..=members).map(|id| format!("n{id}={}", url(id))).collect();
    let restore = |flags: &str| {
        let dir = format!("--data-dir={dir}");
        format!("{crash}; etcdutl snapshot restore {BACKUP} {dir} {flags}; restart n{member} {dir}")
    };
    match rng.below(6) {
        0 | 1 => restore(""),
        2 => restore(&format!(
            "--name=n{member} --initial-advertise-peer-urls={} --initial-cluster={} \
             --initial-cluster-token=restored",
            url(member),
            all.join(",")
        )),
        3 | 4 => format!("isolate n{member}; {crash}; restart n{member} --force-new-cluster"),
        _ => format!("crash n{member}; wipe n{member}; restart n{member}"),
    }
}

/// The file that [`recovery_line`] restores.
pub const BACKUP: &str = "backup.db";

/// Plays the random run with this number, and calls `look` at each of its sampled moments. The playhead is at the last moment
/// then. A visitor types requests, watches, locks and faults. In every other run, the engine's nemesis adds its own.
pub fn at_moments_of_run(number: u64, look: impl FnMut(&Lab)) {
    play(number, false, look);
}

/// Does the same for a run in which members are also restored, forced and wiped.
pub fn at_moments_of_recovery(number: u64, look: impl FnMut(&Lab)) {
    play(number, true, look);
}

fn play(number: u64, has_recoveries: bool, mut look: impl FnMut(&Lab)) {
    let (mut rng, mut nemesis) = (Rng::stream(number, "claims", 0), Nemesis::new(number));
    let members = [3, 5, 3, 5, 4, 3, 2, 5, 7, 3, 1][number as usize % 11];
    let release = Release::ALL[(number / 2) as usize % Release::ALL.len()];
    let mut scenario = Scenario { release, ..Scenario::new(members, number) };
    if number.is_multiple_of(3) {
        (scenario.segment_bytes, scenario.snapshot_count, scenario.catch_up_entries) =
            (1024, 20, 2);
    }
    scenario.rules.pre_vote = !number.is_multiple_of(7);
    scenario.rules.check_quorum = !number.is_multiple_of(13);
    let mut lab = Lab::new(scenario);
    look(&lab);
    lab.run_to_end("run until leader");
    if has_recoveries {
        lab.run_to_end(&format!("put color red; snapshot save {BACKUP} --endpoints=leader"));
    }

    for round in 0..24 {
        look(&lab);
        if has_recoveries && round % 8 == 4 {
            lab.run_to_end(&recovery_line(&mut rng, members));
        } else if !has_recoveries && number % 2 == 1 && members > 1 && rng.chance(500) {
            lab.run(Command::Act(nemesis.next(lab.timeline().world())));
        } else {
            lab.type_line(FIRST, &visitors_line(&mut rng, &lab));
        }
        lab.run_to_end(&format!("run {}ms", rng.below(60)));
        look(&lab);
        lab.run_to_end(&format!("run {}ms", rng.below(700)));
    }
}
