//! Each challenge's goal has to agree with its idea, which `ideas` has in plain Rust. They're
//! compared for every single move that the page offers, for the solution and the known cheats with
//! one move changed, and for random sequences of moves.

mod ideas;
mod moves;

use crate::{proofs, support::tab::Tab};
use engine::{
    base::{MachineId, Rng},
    lab::{
        lesson::{Goal, judge::Judge, play},
        script::{self, syntax::parse::parse_for_any},
    },
    sim::timeline::Timeline,
};
use figures::scene::Element;
use ideas::Idea;
use model::state::lesson::session::Phase;

const SEQUENCES: u64 = 2000;
const SEQUENCES_IN_SAMPLE: u64 = 12;
/// A sample has this many of the single moves, and as many of the changed lines.
const VARIANTS_IN_SAMPLE: usize = 12;
const MOVES_MAX: u64 = 5;

/// What a visitor may do between two moves: long enough for an answer, or for an election.
const WAITS: [&str; 3] = ["run 300ms", "run 300ms", "run 2500ms"];
const LAST_WAIT: &str = "run 3s";

struct Challenge {
    number: usize,
    goal: Goal,
    start: Timeline,
    /// The keys and values that the page offers because the task asks for them.
    writes: Vec<(String, String)>,
    wins: usize,
    losses: usize,
    disagreements: Vec<String>,
}

/// A run, and the lines that made it.
#[derive(Clone)]
struct Attempt {
    run: Timeline,
    lines: Vec<String>,
}

impl Attempt {
    /// Types a line, and waits for its answer.
    fn run(&mut self, line: &str) {
        play::run(&mut self.run, line);
        self.lines.push(line.into());
    }

    /// Makes a move, and doesn't wait.
    fn start(&mut self, commands: &str) {
        for line in script::commands(commands).into_iter().flatten() {
            if let Ok(Some(command)) = script::parse_in(self.run.world(), line) {
                script::start(&mut self.run, &command);
            }
        }
        self.lines.push(format!("{commands} &"));
    }
}

impl Challenge {
    fn open(number: usize) -> Challenge {
        let tab = Tab::open(&format!("lesson=challenges.{number}"));
        let session = tab.session();
        let writes = session.wanted_writes().into_iter();
        Challenge {
            number,
            goal: session.step().goal.clone().expect("a task"),
            start: tab.state.stage.lab.timeline().clone(),
            writes: writes.map(|(key, value)| (key.into(), value.into())).collect(),
            wins: 0,
            losses: 0,
            disagreements: Vec::new(),
        }
    }

    fn attempt(&self) -> Attempt {
        Attempt { run: self.start.clone(), lines: Vec::new() }
    }

    /// Returns the moves on offer, in groups of one kind.
    fn moves(&self, attempt: &Attempt) -> Vec<Vec<String>> {
        moves::on_offer(&attempt.run, &self.writes)
    }

    /// Lets the attempt play out, and compares the two verdicts.
    fn compare(&mut self, mut attempt: Attempt) {
        attempt.run(LAST_WAIT);
        let Attempt { mut run, lines } = attempt;
        let since = self.start.cursor();

        let mut judge = Judge::new(&self.goal, &run, since);
        judge.follow(&run, run.head());
        let is_won = judge.reached_at().is_some();

        run.seek(since);
        let mut idea: Idea = ideas::of_challenge(self.number, &run);
        let mut has_idea = false;
        while !has_idea && run.in_the_past() {
            run.step();
            has_idea = idea(&run);
        }

        *if is_won { &mut self.wins } else { &mut self.losses } += 1;
        if is_won != has_idea {
            let verdict = if is_won { "false win" } else { "refused" };
            self.disagreements.push(format!("{verdict}: {}", lines.join("; ")));
        }
    }

    fn try_single_moves(&mut self) {
        for line in sample(self.moves(&self.attempt()).concat()) {
            let mut attempt = self.attempt();
            attempt.start(&line);
            self.compare(attempt);
        }
    }

    /// Tries the solution and the cheats as they are, and with each move left out or replaced.
    fn try_known_ways(&mut self) {
        let mut ways = vec![self.goal.solution.clone()];
        ways.extend(self.goal.wrong.iter().filter(|it| !it[0].starts_with("cluster")).cloned());

        let mut changed: Vec<Vec<String>> = Vec::new();
        for way in &ways {
            let mut attempt = self.attempt();
            for (at, line) in way.iter().enumerate() {
                if parse_for_any(line).ok().flatten().is_some_and(|it| it.is_action()) {
                    let others = self.moves(&attempt).concat().into_iter().chain([String::new()]);
                    changed.extend(others.map(|it| [&way[..at], &[it], &way[at + 1..]].concat()));
                }
                attempt.run(line);
            }
        }

        for way in ways.into_iter().chain(sample(changed)) {
            let mut attempt = self.attempt();
            for moves in &way {
                script::commands(moves).into_iter().flatten().for_each(|line| attempt.run(line));
            }
            self.compare(attempt);
        }
    }

    fn try_sequence(&mut self, seed: u64) {
        let mut rng = Rng::stream(seed, "moves", self.number as u64);
        let waits = seed.is_multiple_of(2);
        let mut attempt = self.attempt();
        for _ in 0..rng.between(2, MOVES_MAX) {
            // there are many ways to cut a link, which would crowd out the requests
            let groups = self.moves(&attempt);
            let group = choose(&mut rng, &groups);
            let line = choose(&mut rng, group);
            attempt.start(line);
            if waits {
                let wait = choose(&mut rng, &WAITS);
                attempt.run(wait);
            }
        }
        self.compare(attempt);
    }
}

fn choose<'a, T>(rng: &mut Rng, all: &'a [T]) -> &'a T {
    &all[rng.below(all.len() as u64) as usize]
}

fn sample<T>(all: Vec<T>) -> impl Iterator<Item = T> {
    let stride = sweep::size(all.len().div_ceil(VARIANTS_IN_SAMPLE), 1);
    all.into_iter().step_by(stride)
}

fn goal_agrees_with_idea(number: usize) {
    let mut challenge = Challenge::open(number);
    challenge.try_single_moves();
    challenge.try_known_ways();
    for seed in 0..sweep::size(SEQUENCES_IN_SAMPLE, SEQUENCES) {
        challenge.try_sequence(seed);
    }

    let Challenge { wins, losses, disagreements, .. } = challenge;
    println!("challenge {number}: {wins} wins, {losses} losses");
    assert!(
        disagreements.is_empty(),
        "{} of them:\n{}",
        disagreements.len(),
        disagreements.join("\n")
    );
    assert!(wins > 0 && losses > 0);
}

macro_rules! challenges {
    ($($number:literal $name:ident,)*) => {$(
        #[test]
        fn $name() {
            goal_agrees_with_idea($number);
        }
    )*};
}

challenges! {
    1 the_log_grows_without_a_key,
    2 the_cluster_writes_again,
    3 a_write_avoids_the_slow_disk,
    4 a_lease_is_extended,
    5 a_deaf_leader_is_replaced,
    6 a_read_is_stale,
    7 a_key_keeps_its_version,
    8 a_write_is_dropped,
    9 a_deleted_key_is_forgotten,
    10 a_watch_begins_in_the_past,
    11 a_put_stops_halfway,
    12 the_write_of_figure_8_survives,
}

#[test]
fn a_task_is_only_solved_once_the_picture_shows_it() {
    const FRAME_MS: f64 = 40.0;

    for (address, lines, member, value) in [
        ("challenges.12", "heal; run 1s; crash n3; restart n5", 5, "dog"),
        ("build-etcd.6", "restart n1; run 1s; put pet owl", 1, "owl"),
    ] {
        let mut tab = proofs::open(&format!("lesson={address}"));
        lines.split("; ").for_each(|line| tab.type_line(line));
        let is_solved = (0..10_000).any(|_| {
            tab.wait(FRAME_MS);
            tab.session().phase() == Phase::Solved
        });
        assert!(is_solved, "{address}");

        let scene = proofs::scene(&tab.state).expect("a picture");
        let own = scene.elements.iter().filter(|it| it.id.member == Some(MachineId(member)));
        // an entry of the log says “= dog”
        let texts = Vec::from_iter(own.flat_map(Element::texts));
        assert!(texts.contains(&value), "{address}: {texts:?}");
    }
}
