//! A world that isn't recorded can run for ever, as the live cluster does.

use crate::support::memory;
use engine::{
    base::Time,
    etcd::server::AutoCompaction,
    lab::script::syntax::parse::parse_in,
    sim::{Scenario, World},
};

/// Runs some commands in each simulated second.
fn work(world: &mut World, seconds: std::ops::Range<u64>) {
    for second in seconds {
        let now = Time::from_ms(1000 * second);
        while world.advance(now).is_some() {}
        for line in [
            "load 1000/s put --keys=10 --for=800ms",
            "c2: get load/1",
            "c3: del load/2",
            "c4: lease grant 2",
        ] {
            for action in parse_in(world, line).unwrap().unwrap().actions() {
                world.act(now, action).unwrap();
            }
        }
    }
}

#[test]
fn with_compaction_memory_stops_growing() {
    let mut scenario = Scenario {
        snapshot_count: 100,
        catch_up_entries: 10,
        segment_bytes: 4000,
        ..Scenario::new(3, 1)
    };
    scenario.upkeep.auto_compaction = AutoCompaction::Periodic(Time::from_ms(200));
    let mut world = World::new(&scenario, false).0;
    work(&mut world, 5..45);
    let before = memory::in_use();
    work(&mut world, 45..85);
    let grown = memory::in_use() - before;
    // one number for each of these 32,000 puts would be 256,000 bytes
    assert!(grown < 200_000, "{grown} bytes more");
    for server in world.machines().map(|machine| machine.server.as_ref().unwrap()) {
        let revision = server.store().revision();
        assert!(revision > 63_000, "{revision}");
        let behind = server.applied() - server.index_of_revision(revision).unwrap();
        assert!(behind < 10, "the last put was {behind} entries ago");
    }
}
