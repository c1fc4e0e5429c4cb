//! The large store is its member's: each revision, generation, watcher and lease, and what it says of the others.

use super::{LAPTOP, picture, picture_of, picture_with, ring, text};
use crate::{
    rows::{after, count, shows},
    support::words::{EN, N1, gaps, has_phrase},
};
use engine::{
    base::{Bytes, MachineId, Rng, Sink, Time},
    etcd::{
        mvcc::{KeyRange, KeyValue, RangeOptions, Store, watcher::WatcherId},
        server::{EtcdServer, Response},
    },
    sim::{Body, Peer, Scenario, World, timeline::Timeline},
};
use figures::{
    options::Choice,
    read::inside::watchers::{Cursor, Group, is_watched},
    scene::{
        Axis, Element, ElementKind, HandleId, Hue, Point, Ring, Scene, Shape, StorePart, Style,
        TYPE_SIZE,
    },
};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use std::collections::BTreeMap;

/// Returns the members whose stores are drawn large, from the left.
fn owners(scene: &Scene) -> Vec<u64> {
    let cards =
        scene.elements.iter().filter(|it| it.id.kind == ElementKind::Store(StorePart::Card));
    let mut cards = Vec::from_iter(cards);
    cards.sort_by_key(|card| card.rect.left);
    cards.iter().map(|card| card.id.member.expect("an owner").0).collect()
}

fn corner(scene: &Scene, member: u64) -> String {
    scene.find(&StorePart::Others.of(MachineId(member))).map(text).unwrap_or_default()
}

fn key_names(scene: &Scene) -> Vec<String> {
    scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Key(_))).map(text).collect()
}

#[test]
fn there_is_no_store_until_there_is_a_key() {
    let mut lab = after(3, "get pet");
    assert_eq!(owners(&ring(&lab)), [0; 0]);
    lab.run_to_end("put pet cat --endpoints=n2");
    assert_eq!(owners(&ring(&lab)), [2]);
}

#[test]
fn the_key_that_you_asked_about_comes_first() {
    let mut lab = after(3, "put pet cat; put a 1; put b 1; put c 1; put timeout 30; run 100ms");
    assert_eq!(key_names(&ring(&lab)), ["timeout", "b", "c"]);
    lab.run_to_end("watch pet; run 100ms");
    let scene = ring(&lab);
    assert_eq!(key_names(&scene), ["pet", "c", "timeout"]);
    assert!(scene.elements.iter().any(|it| text(it).ends_with(&EN.store.more_keys(2))));
}

#[test]
fn a_chosen_drum_is_the_dark_one() {
    let lab = after(3, "put pet cat --endpoints=n1; run 100ms");
    let choice = Choice { store: Some(MachineId(3)), ..Choice::default() };
    let scene = picture_of(Words::EN, lab.timeline(), LAPTOP, &choice).scene;
    let drums = scene.elements.iter().filter(|it| it.id.kind == ElementKind::Ring(Ring::Drum));
    assert_eq!(owners(&scene), [3]);
    assert_eq!(Vec::from_iter(drums.map(|it| it.style)), [Style::Band, Style::Band, Style::Solid]);
}

#[test]
fn during_a_cut_your_side_and_the_largest_other_one_have_a_store() {
    let cut = "put pet cat; run 100ms; partition n1 | n2 n3 | n4 n5 n6 n7 n8 n9; run 4s";
    let asked = "put pet dog --endpoints=n4; run 100ms; get pet --consistency=s --endpoints=n1";
    let scene = ring(&after(9, &format!("{cut}; {asked}")));
    assert_eq!(owners(&scene), [1, 9]);
    assert!(corner(&scene, 1).starts_with(&EN.store.old(MachineId(9), 3)), "{}", corner(&scene, 1));
}

#[test]
fn the_tear_passes_between_the_stores_with_or_without_your_figure() {
    let lab = after(5, "put pet cat; run 100ms; partition n1 n2 | n3 n4 n5; run 100ms");
    for prompt in [Some(Point { x: -24, y: 200 }), None] {
        let scene =
            picture_with(Words::EN, lab.timeline(), LAPTOP, prompt, &Choice::default()).scene;

        let [left, right] =
            [0, 1].map(|it| scene.find(&ElementKind::Sheet(it).shared()).unwrap().rect);
        let tear = left.center_x().midpoint(right.center_x());
        let cards =
            scene.elements.iter().filter(|it| it.id.kind == ElementKind::Store(StorePart::Card));
        let is_clear = Vec::from_iter(cards.map(|it| it.rect.right < tear || tear < it.rect.left));
        assert_eq!(is_clear, [true, true], "{prompt:?}");
    }
}

#[test]
fn the_corner_and_the_drum_name_a_member_that_is_behind() {
    let lab = after(3, "put a 1; run 100ms; cut n1 -> n3; put a 2 --endpoints=n1; run 50ms");
    let scene = ring(&lab);
    assert_eq!(corner(&scene, 1), EN.store.behind("n3", 2));
    let number = |member| scene.find(&Ring::Drum.of(MachineId(member))).map(text);
    assert_eq!([2, 3].map(number), [Some(String::new()), Some("2".into())]);
}

#[test]
fn a_compaction_leaves_a_trace_of_what_it_has_removed() {
    let puts = "put pet cat; put toy owl; put pet dog; put pet fox";
    let scene = ring(&after(1, &format!("{puts}; compaction 4; run 300ms")));
    let traces = scene
        .elements
        .iter()
        .filter(|it| matches!(it.id.kind, ElementKind::Store(StorePart::Removed(_))));
    assert_eq!(Vec::from_iter(traces.map(text)), ["cat"]);
    // a key's value at the wall stays, however old it is
    assert!(
        scene
            .find(&ElementKind::Change { key: "toy".into(), revision: 3 }.of(MachineId(1)))
            .is_some()
    );
}

#[test]
fn a_watcher_from_the_past_points_at_its_revision_and_lights_what_it_gets() {
    let mut lab = after(1, "put pet cat; put pet dog; put pet owl; run 100ms");
    let before = lab.timeline().cursor();
    lab.run_to_end("watch pet --rev=3; run 500ms");
    lab.seek(before);
    let mut states = Vec::new();
    for _ in 0..60 {
        let scene = ring(&lab);
        let lit = count(&scene, |it| {
            matches!(it.id.kind, ElementKind::Change { .. }) && it.hue == Hue::You
        });
        let flags = scene
            .elements
            .iter()
            .filter(|it| matches!(it.id.kind, ElementKind::Store(StorePart::Watcher(_))));
        states.extend(flags.map(|flag| (text(flag), lit)));
        lab.forward();
    }
    states.dedup();
    let (yours, group) = (EN.store.your_watcher, |group| EN.inside.group(group));
    let expected = [
        ([yours, group(Group::Unsynced)].join(" · "), 2),
        ([yours, EN.store.sending].join(" · "), 2),
        ([yours, group(Group::Synced)].join(" · "), 2),
    ];
    assert_eq!(states, expected);
}

#[test]
fn a_followers_key_shows_the_leaders_time() {
    let lab = after(
        3,
        "c2: lock job --ttl=30; run 200ms; pause c2; run 5s; get --prefix job --endpoints=n2",
    );
    shows(&ring(&lab), Some(2), &[&EN.store.lease_left(25, N1)]);
}

/// Returns a key as a client would get it at a revision.
fn get(store: &Store, key: &Bytes, revision: i64) -> Option<KeyValue> {
    let options = RangeOptions { revision, ..RangeOptions::default() };
    let found = store.read().range(KeyRange::new(key, &[]), options, &mut Sink::off());
    found.expect("the revision can be read").kvs.pop()
}

/// One running member, and the elements that the picture has for it.
struct Owner<'a> {
    id: MachineId,
    server: &'a EtcdServer,
    world: &'a World,
    scene: &'a Scene,
}

impl Owner<'_> {
    fn elements(&self) -> impl Iterator<Item = &Element> {
        self.scene.elements.iter().filter(|it| it.id.member == Some(self.id))
    }

    fn find(&self, kind: ElementKind) -> Option<&Element> {
        self.scene.find(&kind.of(self.id))
    }

    fn keys(&self) -> impl Iterator<Item = (&Bytes, &Element)> {
        self.elements().filter_map(|it| {
            if let ElementKind::Key(key) = &it.id.kind { Some((key, it)) } else { None }
        })
    }

    /// Returns each revision that has a column, and the middle of that.
    fn revisions(&self) -> impl Iterator<Item = (i64, i32)> {
        self.elements().filter_map(|it| {
            let ElementKind::Number(Axis::Revision, revision) = it.id.kind else { return None };
            Some((revision, it.rect.center_x()))
        })
    }

    /// At each key and readable revision, the picture has what a read would find.
    fn check_revisions(&self, seen: &mut Seen) {
        let store = self.server.store();
        for (revision, x) in self.revisions() {
            assert!(revision <= store.revision());
            let wall = self.find(ElementKind::Store(StorePart::Wall));
            let is_compacted = revision < store.compact_revision();
            assert_eq!(
                wall.is_some_and(|it| x < it.rect.left),
                is_compacted,
                "revision {revision}"
            );
            if is_compacted {
                seen.add("compacted revision");
                continue;
            }

            for (key, name) in self.keys() {
                let found = get(store, key, revision);
                let change = self.find(ElementKind::Change { key: key.clone(), revision });
                let put = change.filter(|it| it.shape != Shape::Cross);
                let is_written = found.as_ref().is_some_and(|kv| kv.mod_revision == revision);
                assert_eq!(put.is_some(), is_written, "{key:?} at {revision}");
                assert!(change.is_none_or(|it| (it.rect.left..=it.rect.right).contains(&x)));

                let point = Point { x, y: name.rect.center_y() };
                let mut bands = self
                    .elements()
                    .filter(|it| matches!(it.id.kind, ElementKind::Generation { .. }));
                let band = bands.find(|it| it.rect.contains(point)).map(|it| &it.id.kind);
                if let Some(kv) = found {
                    let generation =
                        ElementKind::Generation { key: key.clone(), created: kv.create_revision };
                    assert_eq!(band, Some(&generation), "at {revision}");
                    let value = String::from_utf8_lossy(&kv.value).into();
                    assert!(put.is_none_or(|it| it.aliases.contains(&value)));
                    seen.add(if is_written { "put" } else { "generation" });
                } else if revision > store.compact_revision() {
                    let was_there = revision > 2 && get(store, key, revision - 1).is_some();
                    assert_eq!(
                        (change.is_some(), band.is_some()),
                        (was_there, was_there),
                        "{key:?} at {revision}"
                    );
                    seen.add(if was_there { "delete" } else { "no key" });
                }
            }
        }
    }

    /// Returns the revision of the oldest event for a watcher that has left this member and not arrived.
    fn first_sent(&self, id: WatcherId) -> Option<i64> {
        let Cursor { client, watched, .. } = Cursor::new(self.server, id)?;
        let ends = (Peer::Member(self.id), Peer::Client(client));
        let events = self.world.packets().filter(|it| (it.from, it.to) == ends).filter_map(|it| {
            let Body::Push { response: Response::Watch(response), .. } = &it.body else {
                return None;
            };
            response.events.first().filter(|event| is_watched(&watched, &event.kv.key))
        });
        events.map(|event| event.kv.mod_revision).min()
    }

    fn check_watchers(&self, seen: &mut Seen) {
        let all = self.server.watches().watchable();
        let mut flags = 0;
        for flag in self.elements() {
            let ElementKind::Store(StorePart::Watcher(id)) = flag.id.kind else { continue };
            let is_synced = all.synced().contains(id);
            let watcher = all.watcher(id).expect("it exists");
            let next = watcher.min_revision.max(if is_synced {
                self.server.store().revision() + 1
            } else {
                0
            });
            let sent = self.first_sent(id);
            assert_eq!(flag.style == Style::Solid, is_synced);
            if sent.is_some() {
                assert!(!text(flag).contains("synced"), "its client doesn't have everything yet");
                seen.add("watcher with events on their way");
            } else if text(flag).contains("synced") {
                assert_eq!(text(flag).contains("unsynced"), all.unsynced().contains(id));
            }
            assert!(flag.hint.ends_with(&format!(" {next}")), "{}", flag.hint);
            let next = sent.unwrap_or(next);

            let stem = self
                .find(ElementKind::Store(StorePart::Stem(Some(id))))
                .map(|it| it.rect.center_x());
            let is_right =
                |(revision, x): (i64, i32)| stem.is_none_or(|it| (it < x) == (next <= revision));
            assert!(self.revisions().all(is_right), "its stem is at another revision than {next}");
            flags += 1;
            seen.add(if is_synced { "synced watcher" } else { "unsynced watcher" });
        }

        let more = self.find(ElementKind::MoreWatchers).map_or(0, |it| numbers(&text(it))[0]);
        assert_eq!(
            flags + more as usize,
            all.synced().len() + all.unsynced().len() + all.victims().len()
        );
    }

    fn check_leases(&self, now: Time, seen: &mut Seen) {
        for (key, _) in self.keys() {
            let lease = get(self.server.store(), key, 0).map_or(0, |kv| kv.lease);
            let clock = self.find(ElementKind::Grip(HandleId::Clock(lease, key.clone())));
            assert_eq!(clock.is_some(), self.server.lessor().lookup(lease).is_some(), "{key:?}");

            let Some(&seconds) = clock.map(|it| numbers(&text(it))).unwrap_or_default().first()
            else {
                continue;
            };
            if clock.is_some_and(|it| text(it).starts_with("TTL")) {
                assert_eq!(self.server.lessor().lookup(lease).map(|it| it.ttl), Some(seconds));
                continue;
            }
            let leader = self.world.machines().find(|it| Some(it.member()) == self.server.leader());
            let leader = leader.expect("only a leader counts");
            let timed = leader.server.as_ref().and_then(|it| it.lessor().lookup(lease));
            let left =
                timed.and_then(|it| it.remaining(leader.clock(now))).expect("it counts").max(0);
            assert!((0..=1).contains(&(seconds - left)), "{seconds} s, but {left}");
            seen.add("lease");
        }
    }

    /// Each sentence in the corner holds, and no drum hides a difference.
    fn check_others(&self, seen: &mut Seen) {
        let own = self.server.store();
        let store_of =
            |id: i64| Some(self.world.machine(MachineId(id as u64))?.server.as_ref()?.store());
        let others = || self.world.machine_ids().filter(|id| *id != self.id).map(|id| id.0 as i64);
        let is_equal = |id: i64| {
            store_of(id).is_some_and(|it| {
                (it.revision(), it.compact_revision()) == (own.revision(), own.compact_revision())
            })
        };

        for sentence in corner(self.scene, self.id.0).split_inclusive('.').map(str::trim) {
            let all = numbers(sentence);
            let is = |phrase: &str| gaps(sentence, phrase).is_some();
            let (ids, revision) = members_and_revision(sentence);
            let is_at =
                || ids.iter().all(|id| store_of(*id).map(Store::revision) == Some(revision));
            let compacted = || ids.iter().map(|id| store_of(*id).map(Store::compact_revision));
            let (kind, is_true) = if EN.store.all_equal.iter().copied().any(is) {
                (
                    "all equal",
                    others().all(is_equal) && all.iter().all(|it| *it == others().count() as i64),
                )
            } else if is(EN.store.equal) {
                ("equal", all.iter().copied().all(is_equal))
            } else if is(EN.store.behind) {
                ("behind", revision < own.revision() && is_at())
            } else if is(EN.store.ahead) {
                ("ahead", revision > own.revision() && is_at())
            } else if is(EN.store.old) {
                ("old", revision > own.revision() && is_at())
            } else if is(EN.store.not_running) {
                ("down", all.iter().all(|id| store_of(*id).is_none()))
            } else if is(EN.store.not_compacted) {
                rare(
                    all.iter().all(|id| store_of(*id).is_some_and(|it| it.compact_revision() <= 0)),
                )
            } else if is(EN.store.compacted_at) {
                rare(compacted().all(|it| it == Some(revision)))
            } else if sentence.starts_with(EN.rows.old) {
                rare(others().filter_map(store_of).any(|it| it.revision() > own.revision()))
            } else {
                let differing = others().filter(|id| !is_equal(*id)).count() as i64;
                let is_count = EN.store.differ.iter().any(|it| has_phrase(sentence, it));
                rare(is_count && all.last().is_some_and(|it| *it <= differing))
            };
            assert!(is_true, "{sentence}");
            seen.add(kind);
        }

        if owners(self.scene).len() == 1 {
            for (id, store) in others().filter_map(|id| Some((id, store_of(id)?))) {
                let drum = self.scene.find(&Ring::Drum.of(MachineId(id as u64))).expect("a drum");
                // among nine members on a phone, a drum is narrower than any sign
                if drum.rect.width() < TYPE_SIZE {
                    continue;
                }
                let drum = text(drum);
                let allowed = if store.revision() == own.revision() {
                    vec![String::new()]
                } else {
                    vec![store.revision().to_string(), "≠".into()]
                };
                assert!(allowed.contains(&drum), "n{id}'s drum says {drum:?}");
            }
        }
    }
}

/// Returns the verdict on a sentence that is too rare to be counted by its own kind.
fn rare(is_true: bool) -> (&'static str, bool) {
    ("other sentence", is_true)
}

/// Returns the members and the revision that a sentence about other stores names.
fn members_and_revision(sentence: &str) -> (Vec<i64>, i64) {
    let phrases = [EN.store.behind, EN.store.ahead, EN.store.compacted_at, EN.store.old];
    let Some(gaps) = phrases.into_iter().find_map(|it| gaps(sentence, it)) else {
        return (Vec::new(), 0);
    };
    let members = gaps.get("members").unwrap_or_else(|| &gaps["member"]);
    (numbers(members), numbers(gaps["revision"])[0])
}

fn numbers(text: &str) -> Vec<i64> {
    text.split(|sign: char| !sign.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// How often each kind of fact was checked.
#[derive(Default, Debug)]
struct Seen(BTreeMap<&'static str, usize>);

impl Seen {
    fn add(&mut self, kind: &'static str) {
        *self.0.entry(kind).or_default() += 1;
    }
}

fn random_line(rng: &mut Rng, lab: &Lab, members: u64) -> String {
    let key = ["pet", "toy", "timeout", "/registry/pods/default/web"][rng.below(4) as usize];
    let value = ["cat", "dog", "30", r#"'{"replicas":3}'"#][rng.below(4) as usize];
    let (member, other) = (1 + rng.below(members), 1 + rng.below(members));
    let servers = lab.timeline().world().machines().filter_map(|it| it.server.as_ref());
    let newest = servers.map(|it| it.store().revision()).max().unwrap_or(1);
    let past = (newest - rng.below(4) as i64).max(1);
    match rng.below(20) {
        0..6 => format!("request c1 put {key} {value} --endpoints=n{member}"),
        6 | 7 => format!("request c1 del {key}"),
        8 => format!("request c1 get {key} --rev={past} --endpoints=n{member}"),
        9 | 10 => format!("c{}: watch {key} --rev={past} --endpoints=n{member}", 2 + other),
        11 => format!("c{}: register {key} {value}", 12 + other),
        12 => format!("request c1 compaction {past}"),
        13 => format!("crash n{member}"),
        14 => format!("isolate n{member}"),
        15 => format!("cut n{member} -> n{other}"),
        16 | 17 => "restart all".into(),
        _ => "heal".into(),
    }
}

#[test]
fn the_store_agrees_with_its_member_in_random_runs_with_faults() {
    let mut seen = Seen::default();
    for seed in 0..sweep::size(16, 120) {
        let mut rng = Rng::stream(seed, "store", 0);
        let members = [3, 5, 1, 9][seed as usize % 4];
        let usual = newest(members, seed);
        let tiny = Scenario { snapshot_count: 12, catch_up_entries: 2, ..usual.clone() };
        let mut lab = Lab::paused(Timeline::new(if seed % 3 == 0 { tiny } else { usual }));
        lab.run_to_end("run until leader; run 1s");

        for _ in 0..36 {
            lab.run_to_end(&random_line(&mut rng, &lab, members));
            for most_ms in [40, 40, 80, 1500] {
                lab.run_to_end(&format!("run {}ms", 1 + rng.below(most_ms)));
                let room = [LAPTOP, LAPTOP, (636, 604), (374, 340)][rng.below(4) as usize];
                let (scene, world) =
                    (&picture(Words::EN, lab.timeline(), room).scene, lab.timeline().world());
                // a failure prints this
                println!("seed {seed}, moment {}, {room:?}", lab.timeline().cursor());

                for id in owners(scene).into_iter().map(MachineId) {
                    let Some(server) = world.machine(id).and_then(|it| it.server.as_ref()) else {
                        continue;
                    };
                    let owner = Owner { id, server, world, scene };
                    owner.check_revisions(&mut seen);
                    owner.check_watchers(&mut seen);
                    owner.check_leases(lab.timeline().now(), &mut seen);
                    owner.check_others(&mut seen);
                }
            }
        }
    }
    assert!(seen.0.len() == 16 && seen.0.values().all(|count| *count >= 5), "{seen:?}");
}
