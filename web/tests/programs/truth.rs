//! Over random runs, each belief, key and lease in the picture is checked against the engine.

use super::{ROOMS, after, flaws, open, painter, texts};
use account::survey::servers;
use engine::{
    base::{Rng, Sink},
    etcd::{
        etcdctl::{example::Recipe, parse::kv::prefix_end},
        mvcc::{KeyRange, KeyValue, RangeOptions},
        server::EtcdServer,
    },
    lab::{insight::programs, lesson::CloseUpLayer},
    sim::World,
};
use figures::{
    layouts::programs::ProgramsPicture,
    read::{
        programs::{
            ProgramView,
            store::{Etcd, KeyView},
        },
        store::History,
    },
    scene::Hue,
};
use model::text::Words;
use std::collections::BTreeMap;

fn random_line(rng: &mut Rng) -> String {
    let (client, member, number) = (1 + rng.below(4), 1 + rng.below(3), rng.below(1000));
    let key = ["pet", "config/mode", "/registry/pods/default/web", "job/7"][rng.below(4) as usize];
    let recipe = Recipe::NAMES[rng.below(4) as usize];
    match rng.below(24) {
        0..3 => format!("request c{client} put {key} v{number}"),
        3 => format!("request c{client} del {key}"),
        4 => format!("request c{client} get {key}"),
        5 => format!("c{client}: watch {key}"),
        6 => format!("c{client}: lock job --ttl=3"),
        7 => format!("c{client}: elect boss c{client}"),
        8 | 9 => format!("c{client}: work job --ttl=3 --takes=1s"),
        10 | 11 => format!("c{client}: program {recipe} a; c{client}: program {recipe} b"),
        12 => format!("c{client}: register web 10.0.0.{client}:80"),
        13 | 14 => format!("pause c{client}; run 4s"),
        15 => format!("isolate c{client}; run 6s"),
        16 => format!("cancel c{client}"),
        17 => format!("crash n{member}"),
        18 => format!("isolate n{member}"),
        19 => format!("request c1 compaction {}", 1 + number % 9),
        20 | 21 => "resume c1; resume c2; resume c3; resume c4; heal".into(),
        _ => "restart n1; restart n2; restart n3; run 2s".into(),
    }
}

/// Returns the keys with a prefix, as a client would get them.
fn read(server: &EtcdServer, prefix: &[u8]) -> Vec<KeyValue> {
    let end = if prefix.is_empty() { b"\xff"[..].into() } else { prefix_end(prefix) };
    let found = server.store().read().range(
        KeyRange::Between(prefix, &end),
        RangeOptions::default(),
        &mut Sink::off(),
    );
    found.expect("the present can be read").kvs
}

fn oldest(server: &EtcdServer, prefix: &[u8]) -> Option<KeyValue> {
    read(server, prefix).into_iter().min_by_key(|kv| kv.create_revision)
}

/// Each check returns the kind of what it has seen.
fn check_belief(world: &World, server: &EtcdServer, program: &ProgramView) -> Option<&'static str> {
    let belief = program.belief.as_ref()?;
    let client = world.client(program.id.client).expect("a client");
    let (_, running) =
        client.commands().find(|(id, _)| Some(*id) == program.id.command).expect("it runs");
    assert_eq!(program.is_paused, client.is_paused());

    if let Some(state) = running.program()?.example() {
        assert_eq!(belief.example, Some(state.example));
        let is_it = |seen: &programs::Seen| {
            (seen.client, seen.example, &seen.believes, seen.fails)
                == (client.id, state.example, &belief.sentence, belief.is_wrong)
        };
        assert!(programs::all(world).iter().any(is_it), "{belief:?}");
        return Some(if belief.is_wrong { "wrong example" } else { "right example" });
    }

    // `lock` and `elect` print their key once it's their turn, and a worker has read the count
    let key = belief.own_key.as_ref().expect("a key");
    let output = running.printed().map(|it| it.stdout()).unwrap_or_default();
    let has_read = running.program()?.claim().is_some_and(|claim| claim.read.is_some());
    let is_holding = ["I have the lock.", "I'm the leader."].contains(&&*belief.sentence);
    let is_over = &*belief.sentence == "My turn is over.";
    assert!(is_holding || !has_read && (output.is_empty() || is_over), "{belief:?}");

    let prefix = if key.starts_with(b"job/") { &b"job/"[..] } else { b"boss/" };
    let is_first = oldest(server, prefix).is_some_and(|kv| kv.key == *key);
    assert_eq!(belief.is_wrong, is_holding && !is_first, "{belief:?}");
    Some(if belief.is_wrong {
        "wrong holder"
    } else if is_holding {
        "holder"
    } else {
        "waiter"
    })
}

fn check_key(
    world: &World,
    server: &EtcdServer,
    view: &KeyView,
    history: &History,
) -> &'static str {
    assert_eq!((&history.key, &history.value), (&view.key, &view.value));
    let stored = read(server, &view.key).into_iter().find(|kv| kv.key == view.key);
    assert_eq!(view.value.as_ref(), stored.as_ref().map(|kv| &kv.value), "{view:?}");
    if let Some(place) = &view.place {
        let is_first = oldest(server, &place.prefix).is_some_and(|kv| kv.key == view.key);
        assert_eq!(place.is_first, is_first, "{view:?}");
    }
    let Some(stored) = stored else {
        assert_eq!(history.lease, None);
        return if view.lease_end.is_some() { "key of an ended lease" } else { "deleted key" };
    };
    assert_eq!((history.modified, view.lease_end), (stored.mod_revision, None));

    let lease = server.lessor().lookup(stored.lease);
    assert_eq!(history.lease.as_ref().map(|it| it.ttl), lease.map(|it| it.ttl), "{view:?}");
    let Some(left) = history.lease.as_ref().and_then(|it| it.left) else {
        return "key without a time";
    };
    let leader = world.machine(world.leader().expect("only a leader counts")).unwrap();
    let counted = leader.server.as_ref().unwrap().lessor().lookup(stored.lease).unwrap();
    // the playhead may be up to a heartbeat after the world's last moment
    let seconds = counted.remaining(leader.clock(world.now())).unwrap().max(0);
    assert!((0..=1).contains(&(seconds - left.us() as i64 / 1_000_000)), "{seconds} {view:?}");
    "leased key"
}

/// A lane that goes on ends with what its program believes now.
fn check_lanes(ProgramsPicture { view, chart, .. }: &ProgramsPicture) {
    for lane in chart.iter().flat_map(|it| &it.lanes) {
        let last = lane.stretches.last().filter(|it| it.end.is_none());
        let belief = view.all().find(|it| it.id == lane.program).and_then(|it| it.belief.as_ref());
        assert_eq!(
            last.map(|it| (&it.sentence, it.is_wrong)),
            belief.map(|it| (&it.sentence, it.is_wrong))
        );
    }
}

fn check_count(server: &EtcdServer, etcd: &Etcd) {
    let shown = etcd.keys.iter().filter(|key| key.value.is_some()).count();
    assert_eq!(shown + etcd.store.as_ref().expect("a store").hidden_keys, read(server, b"").len());
}

#[test]
fn each_belief_key_and_lease_agrees_with_the_engine() {
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    for run in 0..sweep::size(24, 300) {
        let (mut rng, mut painter) = (Rng::stream(run, "programs", 0), painter());
        let mut tab = after("");
        let mut lines = String::new();
        for _ in 0..24 {
            let line = format!("{}; run {}ms", random_line(&mut rng), 1 << rng.below(11));
            line.split("; ").for_each(|command| _ = tab.state.input().run_script(command));
            lines += &format!("{line}; ");

            let room = ROOMS[rng.below(3) as usize];
            open(&mut tab, CloseUpLayer::Beliefs);
            let over_time = painter.programs(&tab.state.stage, room).expect("it has steps");
            assert_eq!(flaws(&over_time.scene), [""; 0], "{room:?} {lines}");
            check_lanes(&over_time);

            open(&mut tab, CloseUpLayer::First);
            let ProgramsPicture { view, scene, .. } =
                painter.programs(&tab.state.stage, room).expect("it has steps");
            assert_eq!(flaws(&scene), [""; 0], "{room:?} {lines}");
            let red =
                scene.elements.iter().filter(|it| it.classes == "belief" && it.hue == Hue::Alarm);
            assert_eq!(red.count(), view.shown.iter().filter(|it| it.is_wrong()).count());

            let world = tab.state.stage.lab.timeline().world();
            let newest =
                servers(world).max_by_key(|it| (it.store().revision(), it.term(), it.is_leader()));
            let keys = view.etcd.store.as_ref().map(|it| it.keys.as_ref().expect("it runs"));
            assert_eq!(keys.map(|it| it.revision), newest.map(|it| it.store().revision()));
            let Some(server) = newest else {
                assert!(texts(&scene).contains(&Words::EN.programs.no_member.into()));
                continue;
            };
            check_count(server, &view.etcd);
            let lines = view.etcd.keys.iter().zip(keys.iter().flat_map(|it| &it.histories));
            let beliefs = view.all().filter_map(|it| check_belief(world, server, it));
            for kind in
                beliefs.chain(lines.map(|(it, history)| check_key(world, server, it, history)))
            {
                *seen.entry(kind).or_default() += 1;
            }
        }
    }
    assert!(seen.len() == 9 && seen.values().all(|count| *count >= 5), "{seen:?}");
}
