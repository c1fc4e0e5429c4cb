//! `cargo xtask drills`: runs the failures that operators fear on a real cluster and on a simulated one, and compares the
//! answers. It takes minutes and isn't part of `cargo xtask test`. Words after it select drills by name.

use crate::{
    setup::{self, etcd},
    step::{cargo_test, run},
};
use anyhow::Result;

/// Runs the drills one after the other. Each has a cluster of its own, and a busy machine would be an additional fault.
pub fn run_all(names: &[String]) -> Result<()> {
    let [etcd, etcdctl] = etcd::three_five()?;
    setup::strace()?;
    let mut drills =
        cargo_test(&["--test", "engine", "--", "--ignored", "--nocapture", "--test-threads=1"]);
    // the other tests with a real etcd are part of `cargo xtask test`
    drills.args(["--skip", "interop::", "--skip", "lines::"]).args(names);
    run("drills", drills.env("ETCD_3_5", etcd).env("ETCDCTL_3_5", etcdctl))
}
