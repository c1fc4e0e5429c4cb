//! Watchers whose stream had no room for an event.

use engine::{
    base::{Bytes, Release, Sink},
    etcd::mvcc::{Store, Watchable, Watched, Wish, watcher::QUEUE_MAX},
};

#[test]
fn a_victim_gets_every_revision_however_far_the_store_has_moved_on() {
    let key = Bytes::from("pet");
    for later_puts in 0..=2 {
        let mut store = Store::new();
        let mut watchable = Watchable::default();
        let stream = watchable.open();
        let watched = Watched::new(&key, &Bytes::new());
        let wish =
            Wish { watched, start_revision: 0, no_put: false, no_delete: false, watch_id: 0 };
        watchable.watch(stream, wish, store.revision(), true).expect("it watches one key");

        // the first put that doesn't fit makes the watcher a victim
        for earlier_puts in 0..=QUEUE_MAX + later_puts {
            let mut sink = Sink::off();
            let mut txn = store.write(&mut sink);
            txn.put(&key, &Bytes::from("cat"), 0);
            let events = txn.end();
            watchable.notify(store.revision(), &events);
            assert_eq!(watchable.victims().is_empty(), earlier_puts < QUEUE_MAX);
        }

        let mut responses = Vec::from_iter(std::iter::from_fn(|| watchable.next(stream)));
        watchable.move_victims(store.revision());
        watchable.sync(&store, Release::PREFERRED);
        responses.extend(std::iter::from_fn(|| watchable.next(stream)));

        let events = responses.iter().flat_map(|response| response.events.iter());
        let revisions: Vec<i64> = events.map(|event| event.kv.mod_revision).collect();
        assert_eq!(revisions, Vec::from_iter(2..=store.revision()), "{later_puts} later puts");
    }
}
