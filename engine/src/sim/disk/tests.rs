//! Tests what survives a crash, with and without torn writes.

use super::*;
use crate::base::Digest;
use proptest::prelude::*;

fn append(path: &str, text: &str) -> DiskOp {
    DiskOp::Append { path: path.into(), data: text.into() }
}

fn sync(path: &str) -> DiskOp {
    DiskOp::Sync { path: path.into() }
}

#[test]
fn what_was_not_synced_is_lost() {
    let mut disk = Disk::default();
    disk.apply(&append("a", "one"));
    disk.apply(&sync("a"));
    disk.apply(&append("a", "two"));
    assert_eq!((disk.len("a"), disk.durable("a")), (6, 3));
    disk.crash(None);
    assert_eq!(disk.read("a"), b"one");
}

#[test]
fn nothing_tears_while_a_snapshot_with_a_durable_name_is_being_synced() {
    let (mut disk, path) = (Disk::default(), snap::name(5, 86));
    disk.apply(&append(&path, "snapshot"));
    let point = disk.begin_sync(&path).unwrap();
    disk.apply(&append(snap::DB, "pages"));
    disk.apply(&sync(snap::DB));
    assert!(!disk.may_tear(), "the record that names it isn't written yet");
    disk.finish_sync(point);
    assert!(disk.may_tear());
}

#[test]
fn a_sync_covers_what_was_written_before_it_was_called() {
    let mut disk = Disk::default();
    disk.apply(&append("a", "one"));
    let point = disk.begin_sync("a").unwrap();
    disk.apply(&append("a", "two"));
    let later = disk.begin_sync("a").unwrap();
    disk.finish_sync(point);
    assert_eq!(disk.durable("a"), 3);
    let mut other = disk.clone();
    other.finish_sync(later);
    other.crash(None);
    assert_eq!(other.read("a"), b"onetwo");
    disk.crash(None);
    disk.finish_sync(later);
    assert_eq!((disk.read("a"), disk.durable("a")), (b"one".to_vec(), 3));
}

#[test]
fn a_cut_comes_back_unless_it_is_synced() {
    let mut disk = Disk::default();
    disk.apply(&append("a", "onetwo"));
    let point = disk.begin_sync("a").unwrap();
    disk.apply(&DiskOp::Truncate { path: "a".into(), len: 3 });
    disk.apply(&append("a", "2"));
    disk.finish_sync(point);
    assert_eq!(disk.read("a"), b"one2");
    let mut other = disk.clone();
    other.crash(None);
    assert_eq!(other.read("a"), b"onetwo");
    disk.apply(&sync("a"));
    disk.crash(None);
    assert_eq!(disk.read("a"), b"one2");
}

#[test]
fn names_are_durable_with_the_next_sync_of_any_file() {
    let mut disk = Disk::default();
    disk.apply(&append("x.tmp", "body"));
    disk.apply(&sync("x.tmp"));
    disk.apply(&DiskOp::Rename { from: "x.tmp".into(), to: "x".into() });
    let mut other = disk.clone();
    other.crash(None);
    assert_eq!(other.paths("").collect::<Vec<_>>(), ["x.tmp"]);
    disk.apply(&append("y", ""));
    disk.apply(&sync("y"));
    disk.crash(None);
    assert_eq!(disk.read("x"), b"body");
    assert!(!disk.exists("x.tmp"));
    disk.apply(&DiskOp::Remove { path: "x".into() });
    disk.crash(None);
    assert!(disk.exists("x"));
}

#[test]
fn equal_histories_have_equal_digests() {
    let run = || {
        let mut disk = Disk::default();
        disk.apply(&append("a", &"x".repeat(40_000)));
        disk.apply(&sync("a"));
        disk
    };
    let (one, mut two) = (run(), run());
    assert_eq!(Digest::fingerprint(&one), Digest::fingerprint(&two));
    two.flip("a", 100, 1);
    assert_ne!(Digest::fingerprint(&one), Digest::fingerprint(&two));
}

proptest! {
    #[test]
    fn a_torn_crash_keeps_what_was_synced_and_some_sectors_more(
        sizes in proptest::collection::vec((0..1500usize, any::<bool>()), 1..20),
        reserved in 0..40_000u64,
        draw in any::<u64>(),
    ) {
        let (mut disk, mut written, mut durable) = (Disk::default(), Vec::new(), None);
        disk.apply(&DiskOp::Truncate { path: "w".into(), len: reserved });
        for (fill, (size, synced)) in (1u8..).zip(sizes) {
            let (path, offset) = ("w".into(), written.len() as u64);
            written.extend(vec![fill; size]);
            disk.apply(&DiskOp::Write { path, offset, data: vec![fill; size].into() });
            if synced {
                disk.apply(&sync("w"));
                durable = Some(written.len());
            }
        }
        let sectors = draw % (disk.dirty_sectors() + 1);
        disk.crash(Some(Torn { sectors, seed: draw }));
        prop_assert_eq!(disk.exists("w"), durable.is_some());
        let Some(durable) = durable else { return Ok(()) };
        let mut kept = disk.read("w");
        prop_assert!(kept.len() as u64 >= reserved);
        kept.resize(kept.len().max(written.len()), 0);
        prop_assert_eq!(&kept[..durable], &written[..durable]);
        let mut found = 0;
        for sector in durable / SECTOR as usize..written.len().div_ceil(SECTOR as usize) {
            let from = durable.max(sector * SECTOR as usize);
            let to = written.len().min((sector + 1) * SECTOR as usize);
            let is_kept = from < to && kept[from..to] == written[from..to];
            found += u64::from(is_kept);
            prop_assert!(is_kept || kept[from..to].iter().all(|byte| *byte == 0));
        }
        prop_assert_eq!(found, sectors);
        prop_assert!(kept[written.len()..].iter().all(|byte| *byte == 0));
    }
}

/// A process renames a file after its sync has returned. Another sync that returns earlier doesn't make the new name durable, and
/// doesn't have to wait for it.
#[test]
fn a_name_waits_for_the_syncs_before_it() {
    let mut disk = Disk::default();
    disk.apply(&append("x.tmp", "body"));
    let body = disk.begin_sync("x.tmp").unwrap();
    disk.apply_after(&DiskOp::Rename { from: "x.tmp".into(), to: "x".into() }, &[body]);
    let renamed = disk.begin_sync("x").unwrap();
    disk.apply(&append("y", "other"));
    disk.apply(&sync("y"));
    let mut other = disk.clone();
    other.crash(None);
    assert_eq!(other.paths("").collect::<Vec<_>>(), ["x.tmp", "y"]);
    disk.finish_sync(body);
    disk.finish_sync(renamed);
    disk.crash(None);
    assert_eq!((disk.read("x"), disk.exists("x.tmp")), (b"body".to_vec(), false));
}

#[test]
fn on_a_full_disk_the_log_has_its_room_and_the_database_has_none() {
    let mut disk = Disk::default();
    let write = |path: &str, offset, data: &str| DiskOp::Write {
        path: path.into(),
        offset,
        data: data.into(),
    };
    for path in [snap::DB, "member/wal/0.tmp"] {
        disk.apply(&write(path, 0, "pages"));
        let longer = DiskOp::Truncate { path: path.into(), len: 100 };
        assert_eq!(disk.grows(&longer), path != snap::DB, "a hole takes no room");
        disk.apply(&longer);
        assert!(!disk.grows(&write(path, 0, "again")), "{path}");
        assert_eq!(disk.grows(&write(path, 5, "more")), path == snap::DB);
        assert!(disk.grows(&write(path, 99, "more")), "{path}");
    }
}
