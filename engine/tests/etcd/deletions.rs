//! A batch that deletes a row of the database is committed at once. Real servers of 3.5.16 and 3.7.4 show it if they're started
//! with `--backend-batch-interval=60s`: an earlier put is in the file after `member remove`, `role delete` or `lease revoke`.

use crate::support::typed::{after, printed};
use engine::{
    base::MachineId,
    etcd::{backend::Bucket, server::EtcdServer},
    lab::script::with_ids,
    sim::timeline::Timeline,
};

fn servers(timeline: &Timeline) -> impl Iterator<Item = &EtcdServer> {
    timeline.world().machines().filter_map(|machine| machine.server.as_ref())
}

/// Sends a request, and fails if a deletion ever waits in a member's batch. Returns the number of members that have fewer rows then.
fn members_that_delete(timeline: &mut Timeline, request: &str, bucket: Bucket) -> usize {
    let rows = |timeline: &Timeline| -> Vec<usize> {
        servers(timeline).map(|it| it.store().backend().count(bucket)).collect()
    };
    let before = rows(timeline);
    printed(timeline, &with_ids(timeline.world(), &format!("request c2 {request}")));
    for _ in 0..100 {
        timeline.step();
        for server in servers(timeline) {
            let waits = server.store().backend().batch().any(|change| change.value.is_none());
            assert!(!waits, "{request}: a deletion waits for the batch's interval");
        }
    }
    before.iter().zip(rows(timeline)).filter(|(before, now)| now < *before).count()
}

#[test]
fn no_deletion_waits_for_the_next_batch() {
    for release in ["3.5.16", "3.7.4"] {
        let mut timeline = after(&format!(
            "cluster 3 --version={release}; run until leader; run 6s; role add cook; user add ann:secret; run 1s"
        ));
        for (request, bucket) in [
            ("role delete cook", Bucket::AuthRoles),
            ("user delete ann", Bucket::AuthUsers),
            ("member remove <n1>", Bucket::Members),
        ] {
            assert!(members_that_delete(&mut timeline, request, bucket) >= 2, "{request}");
        }
    }
}

#[test]
fn a_removal_survives_a_power_cut() {
    for seed in 1..=10 {
        let mut timeline =
            after(&format!("cluster 4 --version=3.7 --seed={seed}; run until leader; run 6s"));
        let removed = timeline.world().id_at(MachineId(1));
        printed(&mut timeline, &format!("member remove {removed:x} --endpoints=n2; run 50ms"));
        printed(&mut timeline, "crash all; restart all");
        for server in servers(&timeline).filter(|it| it.id() != removed) {
            assert!(server.cluster().is_removed(removed), "seed {seed}");
        }
    }
}
