//! What each example program believes, beside what etcd holds.

use crate::{
    base::{Bytes, NOWHERE, Sink, Text, quote::lossy},
    etcd::{
        etcdctl::{
            example::{Example, Line, Recipe, Side},
            parse::kv::prefix_end,
            program::{Running, SUM},
        },
        mvcc::{KeyRange, KeyValue, RangeOptions},
    },
    sim::{ClientId, World},
};

/// One running program.
#[derive(Clone, PartialEq, Debug)]
pub struct Seen {
    pub client: ClientId,
    pub example: Example,
    pub line: Line,
    /// What else there is to know about its line: a pause, an error, or the member that it watches.
    pub note: Text,
    pub believes: Text,
    pub holds: Text,
    /// True if what it believes isn't so, or if it has done damage.
    pub fails: bool,
}

/// Returns all example programs, by client.
pub fn all(world: &World) -> Vec<Seen> {
    let mut programs = Vec::new();
    for client in world.clients() {
        for (command, running) in client.commands() {
            let Some(program) = running.program().and_then(|it| it.example()) else { continue };
            let member = client.requests_of(command).next().map_or(NOWHERE, |it| it.member);
            let note = match (program.line, &program.error) {
                _ if client.is_paused() => text!("paused"),
                (Line::Watch, _) if member != NOWHERE => text!("watching at {}", member),
                (Line::Pause | Line::Close | Line::Ended, Some(error)) => error.clone().into(),
                (Line::Ended, None) => text!("returned without an error"),
                _ => Text::default(),
            };
            programs.push((client.id, program, note));
        }
    }
    let mut judged = Vec::new();
    for (client, program, note) in &programs {
        let is_rival =
            |other: &&Running| other.example == program.example && other.me != program.me;
        let rivals: Vec<&Running> = programs.iter().map(|it| it.1).filter(is_rival).collect();
        let (believes, holds, fails) = judge(world, program, &rivals);
        let (client, example, line, note) = (*client, program.example, program.line, note.clone());
        judged.push(Seen { client, example, line, note, believes, holds, fails });
    }
    judged
}

/// Returns the commands that set up both versions of a program in this cluster, and those of the fault that shows the mistake.
pub fn trial(world: &World, recipe: Recipe) -> [String; 2] {
    let lines = match recipe {
        Recipe::Discovery => {
            ["{c2}c3: program discovery caller; run 2s", "isolate c2; run 8s; heal; run 8s"]
        }
        Recipe::Cache => [
            "put config/mode slow; {c2}run 1s",
            "isolate c2; run 18s; put config/mode safe; put config/mode fast; compaction {revision}; heal; run 8s",
        ],
        Recipe::Election => ["{c2}run 1s; {c3}run 1s", "isolate c2; run 9s; heal; run 1s"],
        Recipe::Lock => ["{c2}run 400ms; {c3}run 200ms", "pause c2; run 8s; resume c2; run 1s"],
        Recipe::Queue => [
            "put jobs-a/1 x; put jobs-a/2 x; put jobs-a/3 x; put jobs-b/1 x; put jobs-b/2 x; put jobs-b/3 x",
            "{c2}{c3}run 4s",
        ],
        Recipe::Transfer => ["put bank-a/ann 100; put bank-b/ann 100", "{c2}{c3}run 2s"],
    };
    let (revision, name) =
        (world.servers().map(|it| it.store().revision()).max().unwrap_or(1), recipe.name());
    let both = |client| format!("{client}: program {name} a; {client}: program {name} b; ");
    // the compaction comes after two more writes
    let gaps =
        [("{c2}", both("c2")), ("{c3}", both("c3")), ("{revision}", (revision + 2).to_string())];
    lines
        .map(|line| gaps.iter().fold(line.to_string(), |line, (gap, text)| line.replace(gap, text)))
}

/// Returns what a program believes, what etcd holds, and whether the program fails.
fn judge(world: &World, program: &Running, rivals: &[&Running]) -> (Text, Text, bool) {
    let prefix = program.example.prefix();
    let Some(now) = read(world, prefix.as_bytes(), 0) else {
        return (Text::default(), text!("No member is running."), false);
    };
    match program.example.recipe {
        Recipe::Discovery if program.example.side == Side::Caller => {
            (text!("My last calls: {}", names(&program.done)), listed(&now), false)
        }
        Recipe::Discovery => {
            let key = program.own_key();
            let own: Vec<KeyValue> = now.into_iter().filter(|kv| kv.key == key).collect();
            // the wrong version tells the rest of the service nothing when it returns
            let is_over = program.line == Line::Ended || program.line == Line::Revoke;
            let is_sure = program.line == Line::Renew || is_over && program.example.is_wrong();
            let believes =
                if is_sure { text!("I'm registered.") } else { text!("I have to register.") };
            (believes, listed(&own), is_sure && own.is_empty())
        }
        Recipe::Cache if program.revision == 0 => {
            (text!("I have no list yet."), listed(&now), false)
        }
        Recipe::Cache => {
            let is_same =
                now.len() == program.known.len() && now.iter().all(|kv| program.known.contains(kv));
            (listed(&program.known), listed(&now), !is_same)
        }
        Recipe::Election => {
            let first = now.iter().min_by_key(|kv| kv.create_revision);
            let holds = first.map_or(text!("There's no leader."), |kv| {
                text!("{} is the leader.", lossy(&kv.value))
            });
            let believes = without_turn(program.line).unwrap_or(text!("I'm the leader."));
            let is_first = first.is_some_and(|kv| kv.key == program.own_key());
            (believes, holds, program.line == Line::Lead && !is_first)
        }
        Recipe::Lock => lock(world, program, &now),
        Recipe::Queue => {
            let is_shared = |job: &&KeyValue| rivals.iter().any(|rival| rival.done.contains(job));
            let twice: Vec<KeyValue> = program.done.iter().filter(is_shared).cloned().collect();
            let holds = match twice.is_empty() {
                true => text!("Waiting jobs: {}", now.len()),
                false => text!("Done twice: {}", names(&twice)),
            };
            (text!("Only mine: {}", names(&program.done)), holds, !twice.is_empty())
        }
        Recipe::Transfer if program.wrote == 0 => {
            (text!("I haven't moved anything."), listed(&now), false)
        }
        Recipe::Transfer => {
            let before = read(world, prefix.as_bytes(), program.wrote - 1);
            let has_changed = |key: &Bytes| {
                before
                    .as_ref()
                    .is_some_and(|all| all.iter().find(|kv| kv.key == *key) != program.known(key))
            };
            let fails = program.accounts().iter().any(has_changed);
            (text!("I've moved {} to bob.", SUM), listed(&now), fails)
        }
    }
}

fn lock(world: &World, program: &Running, now: &[KeyValue]) -> (Text, Text, bool) {
    let key = program.own_key();
    if program.wrote > 0 {
        let was_gone = read(world, &key, program.wrote - 1).is_some_and(|found| found.is_empty());
        let holds = match was_gone {
            true => text!("Its lock was gone by then."),
            false => text!("It had the lock then."),
        };
        return (text!("I wrote under my lock."), holds, was_gone);
    }
    let is_first = now.iter().min_by_key(|kv| kv.create_revision).is_some_and(|kv| kv.key == key);
    let holds =
        if is_first { text!("It has the lock.") } else { text!("It doesn't have the lock.") };
    match without_turn(program.line) {
        Some(believes) => (believes, holds, false),
        None => (text!("I have the lock."), holds, !is_first),
    }
}

/// Returns what a program in an election or at a lock believes, unless it believes that it's its turn.
fn without_turn(line: Line) -> Option<Text> {
    let is_waiting = matches!(line, Line::Session | Line::Campaign | Line::Proclaim | Line::Lock);
    let is_over = matches!(line, Line::Close | Line::Pause | Line::Ended);
    is_waiting
        .then(|| text!("I'm waiting for my turn."))
        .or(is_over.then(|| text!("I've stopped.")))
}

/// Returns the keys with a prefix in the member that is furthest ahead, at a revision or now. `None` if that can't be read.
fn read(world: &World, prefix: &[u8], revision: i64) -> Option<Vec<KeyValue>> {
    let store = world.servers().max_by_key(|server| server.applied())?.store();
    let (end, options) = (prefix_end(prefix), RangeOptions { revision, ..RangeOptions::default() });
    Some(store.read().range(KeyRange::Between(prefix, &end), options, &mut Sink::off()).ok()?.kvs)
}

/// Returns the last parts of some keys.
fn names(kvs: &[KeyValue]) -> Text {
    let name =
        |kv: &KeyValue| lossy(kv.key.rsplit(|byte| *byte == b'/').next().unwrap_or_default());
    joined(kvs.iter().map(name).collect())
}

/// Returns the two newest keys with their values.
fn listed(kvs: &[KeyValue]) -> Text {
    let is_shown = |kv: &&KeyValue| {
        let newer = kvs.iter().filter(|it| (it.mod_revision, &it.key) > (kv.mod_revision, &kv.key));
        newer.take(2).count() < 2
    };
    let shown =
        kvs.iter().filter(is_shown).map(|kv| format!("{} = {}", lossy(&kv.key), lossy(&kv.value)));
    joined(shown.chain((kvs.len() > 2).then(|| "…".to_string())).collect())
}

fn joined(parts: Vec<String>) -> Text {
    if parts.is_empty() { text!("nothing") } else { parts.join(", ").into() }
}
