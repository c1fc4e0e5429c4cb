//! Actions on members of the real cluster between two lines.

use super::real::Cluster;
use std::{thread, time::Duration};

impl Cluster {
    /// Kills a process, like `kill -9`.
    pub fn kill(&mut self, at: usize) {
        self.members[at].kill().expect("it runs");
        self.members[at].wait().expect("it has ended");
    }

    /// Starts a process again with its data, and waits until it serves.
    pub fn restart(&mut self, at: usize) {
        self.members[at] = self.member(at, &self.initial(), "new");
        let line = self.typed(&format!("etcdctl get a --endpoints={{e{}}}", at + 1));
        (0..10).find(|_| self.run(&line).exit == 0).expect("a member that serves again");
        // etcd changes the membership only after all members have been connected for a while
        thread::sleep(Duration::from_secs(5));
    }

    /// Stores the `--initial-cluster` value that `member add` printed.
    pub fn store_initial_cluster(&mut self, printed: &str) {
        let initial = printed.split_once("ETCD_INITIAL_CLUSTER=\"").map(|(_, rest)| rest);
        if let Some((initial, _)) = initial.and_then(|rest| rest.split_once('"')) {
            self.added = initial.to_string();
        }
    }

    /// Starts a member that has been added.
    pub fn join(&mut self, at: usize) {
        let member = self.member(at, &self.added, "existing");
        self.members.push(member);
        thread::sleep(Duration::from_secs(6));
    }
}
