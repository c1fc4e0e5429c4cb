//! The size of a database file. A compaction frees space within the file without making it smaller, and `defrag` shrinks it. The
//! expected sizes come from a real etcd 3.5.16 with the default quota, which ran the same commands seven times.
//!
//! The space in use was the same each time, and is the same here except for one page: etcd writes the consistent index with every
//! commit, while a commit without changes leaves the root page as it is here. The growth of the file depends on which writes
//! share a commit, because a released page is free only after the next commit. On the real etcd it was in the range of [`GROWN`].

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use std::ops::RangeInclusive;

const GROWN: RangeInclusive<u64> = 2_445_312..=2_854_912;
/// The size of a page in bytes.
const PAGE: u64 = 4096;

#[test]
fn defrag_shrinks_the_file_and_a_compaction_does_not() {
    let mut timeline = Timeline::new(Scenario::new(1, 1));
    let mut run = |line: &str| run_line(&mut timeline, line).text;
    let granted = run("run until leader; run 6s; lease grant 300");
    let mut words = granted.split_whitespace().skip_while(|word| *word != "lease");
    let lease = words.nth(1).expect("a lease has an ID").to_string();
    run(&format!("put small 1 --lease={lease}"));
    let big = "x".repeat(100_000);
    let puts: Vec<String> = (1..=20).map(|n| format!("put big{} {big}", n % 3)).collect();
    let revoked = format!("lease revoke {lease}; del big0");
    // the commands, the size of the file, and the space in use once everything is committed
    let steps = [
        (puts.join("; "), GROWN, 2_437_120),
        (revoked, GROWN, 2_338_816),
        ("compaction 24 --physical".into(), GROWN, 217_088),
        ("defrag".into(), 221_184..=221_184, 212_992),
        ("put small 4".into(), 421_888..=421_888, 417_792),
    ];
    for (line, size, used) in steps {
        run(&format!("{line}; run 300ms"));
        let status = run("endpoint status -w json");
        let ours = ["\"dbSize\":", "\"dbSizeInUse\":"].map(|name| number(&status, name));
        assert!(size.contains(&ours[0]), "{line:.40}: {ours:?}");
        assert!(ours[1].abs_diff(used) <= PAGE, "{line:.40}: {ours:?}");
    }
}

/// Returns the number after a name.
fn number(text: &str, name: &str) -> u64 {
    let behind = text.split_once(name).map(|(_, behind)| behind).unwrap_or_default();
    let end = behind.find(|c: char| !c.is_ascii_digit()).unwrap_or(behind.len());
    behind[..end].parse().unwrap_or(0)
}
