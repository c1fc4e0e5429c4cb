//! The commands that make each story happen.
//!
//! # Adding an example inside a member
//!
//! Write its commands here, its row in `state/story/stories.rs`, and its name in
//! `text/en/inside.rs`. List it under a topic in `static/lessons/en/course.md`. To offer it in a
//! part's menu, add it to `web/src/views/pictures/menus/member.rs`.

use super::stories::{key, value};
use crate::state::lab::Lab;
use account::survey::new_client;
use engine::{
    base::{ClientId, MachineId},
    etcd::{mvcc::Store, server::Response},
    lab::script::TERMINAL,
    sim::MomentId,
};

/// Runs a recipe's commands, with the names that they have in this cluster.
pub struct Runner<'a> {
    pub lab: &'a mut Lab,
    /// The moment at which the story begins.
    pub began: MomentId,
    pub leader: MachineId,
    follower: MachineId,
    /// The member that the visitor has open.
    opened: MachineId,
    /// The visitor's key, and a client that doesn't exist yet.
    key: String,
    watcher: ClientId,
}

impl Runner<'_> {
    /// Returns `None` if the cluster has no leader.
    pub fn new(lab: &mut Lab, opened: MachineId) -> Option<Runner<'_>> {
        let world = lab.timeline().world();
        let leader = world.leader()?;
        let followers =
            world.machines().filter(|it| it.id != leader && it.serves()).map(|it| it.id);
        let follower = followers.min_by_key(|id| *id != opened).unwrap_or(leader);
        Some(Runner {
            began: 0,
            leader,
            follower,
            opened,
            key: key(lab.timeline()),
            watcher: new_client(world),
            lab,
        })
    }

    pub fn run(&mut self, line: &str) {
        self.lab.run_to_end(line);
    }

    /// Lets the story begin with the next command.
    fn begin(&mut self) -> &mut Self {
        self.began = self.lab.timeline().head() + 1;
        self
    }

    fn ask(&mut self, member: MachineId, command: &str) {
        self.run(&format!("{command} --endpoints={member}"));
    }

    /// Sends a command about the visitor's key.
    fn ask_key(&mut self, member: MachineId, verb: &str, rest: &str) {
        self.ask(member, format!("{verb} {} {rest}", self.key).trim_end());
    }

    fn store(&self) -> Option<&Store> {
        Some(self.lab.timeline().world().machine(self.leader)?.server.as_ref()?.store())
    }

    fn revision(&self) -> i64 {
        self.store().map_or(0, Store::revision)
    }

    fn new_value(&self) -> &'static str {
        value(self.revision())
    }

    fn has_key(&self) -> bool {
        self.store().and_then(|it| it.key_index(self.key.as_bytes())).is_some_and(|it| it.is_live())
    }

    /// Gives the key a new value, and returns the revision of that.
    fn put(&mut self) -> i64 {
        self.ask_key(self.leader, "put", self.new_value());
        self.revision()
    }

    fn put_often(&mut self, times: u32) {
        for _ in 0..times {
            self.put();
        }
    }

    /// Sends a put without waiting for its answer.
    fn send_put(&mut self, member: MachineId) {
        self.ask_key(member, "request c1 put", self.new_value());
    }

    fn put_other_key(&mut self) {
        self.ask(self.leader, "put size 9");
    }

    /// Gives the followers time to apply everything.
    fn settle(&mut self) {
        self.run("run 200ms");
    }

    fn ensure_key(&mut self) {
        if !self.has_key() {
            self.put();
            self.settle();
        }
    }

    fn watch(&mut self, flags: &str) {
        self.ask_key(self.opened, &format!("c{}: watch", self.watcher), flags);
    }

    /// Grants a lease for these keys, and returns its ID.
    fn lease(&mut self, ttl: u32, keys: &[&str]) -> i64 {
        self.ask(self.leader, &format!("lease grant {ttl}"));
        let answer = self.lab.timeline().world().client(TERMINAL).and_then(|client| client.last());
        let id = if let Some((_, Ok(Response::LeaseGrant(lease)))) = answer { lease.id } else { 0 };
        for key in keys {
            self.ask(self.leader, &format!("put {key} {} --lease={id:016x}", self.new_value()));
        }
        id
    }

    fn read_by(&mut self, mode: &str, member: MachineId) {
        self.ensure_key();
        self.run(&format!("reads {mode}"));
        self.begin().ask_key(member, "get", "");
        self.run("reads read-index");
    }
}

pub fn put(runner: &mut Runner) {
    runner.begin().put();
}

pub fn put_at_follower(runner: &mut Runner) {
    runner.begin();
    runner.ask_key(runner.follower, "put", runner.new_value());
}

pub fn delete(runner: &mut Runner) {
    runner.ensure_key();
    runner.begin();
    runner.ask_key(runner.opened, "del", "");
}

pub fn txn(runner: &mut Runner) {
    runner.ensure_key();
    let (key, value, member) = (&runner.key, runner.new_value(), runner.opened);
    let input = format!(r#"version("{key}") > "0"\n\nput {key} {value}\nput size 9\n\n\n"#);
    runner.begin().run(&format!("txn --endpoints={member} <<<$'{input}'"));
}

pub fn lost_write(runner: &mut Runner) {
    let leader = runner.leader;
    runner.run(&format!("isolate {leader}"));
    runner.begin().send_put(leader);
    runner.run("run until became-leader; run 200ms; heal; run 5s");
}

pub fn get(runner: &mut Runner) {
    if !runner.has_key() {
        let value = runner.new_value();
        runner.ask_key(runner.leader, "put", "cat");
        runner.put_other_key();
        runner.ask_key(runner.leader, "put", value);
        runner.settle();
    }
    runner.begin();
    runner.ask_key(runner.follower, "get", "");
}

pub fn get_behind(runner: &mut Runner) {
    let Runner { leader, follower, .. } = *runner;
    if !runner.has_key() {
        runner.ask_key(leader, "put", "cat");
        runner.ask_key(leader, "del", "");
        runner.ask_key(leader, "put", "dog");
        runner.settle();
    }
    runner.run(&format!("cut {leader} -> {follower}"));
    runner.put();
    runner.begin().ask_key(follower, "request c1 get", "");
    runner.run(&format!("run 20ms; mend {leader} {follower}"));
}

pub fn serializable_get(runner: &mut Runner) {
    runner.ensure_key();
    runner.begin();
    runner.ask_key(runner.opened, "get", "--consistency=s");
}

pub fn get_past(runner: &mut Runner) {
    runner.put();
    runner.put_other_key();
    let past = runner.revision();
    runner.put();
    runner.settle();
    runner.begin();
    runner.ask_key(runner.opened, "get", &format!("--rev={past}"));
}

pub fn get_through_log(runner: &mut Runner) {
    runner.read_by("log", runner.leader);
}

pub fn forwarded_get(runner: &mut Runner) {
    runner.read_by("forward", runner.follower);
}

pub fn trusting_get(runner: &mut Runner) {
    runner.read_by("lease", runner.follower);
}

pub fn synced_watcher(runner: &mut Runner) {
    runner.begin().watch("");
    runner.run("run 100ms");
    runner.put();
}

pub fn unsynced_watcher(runner: &mut Runner) {
    let start = runner.put();
    runner.put_other_key();
    runner.put();
    runner.settle();
    runner.begin().watch(&format!("--rev={start}"));
}

pub fn victim(runner: &mut Runner) {
    let Runner { leader, watcher, .. } = *runner;
    runner.begin().ask(leader, &format!("c{watcher}: watch load/0"));
    runner.run(&format!("run 100ms; pause c{watcher}"));
    runner.run("load 500/s put --keys=1 --size=1000 --for=450ms");
    runner.settle();
    runner.run(&format!("resume c{watcher}"));
}

pub fn cancelled_watcher(runner: &mut Runner) {
    let start = runner.put();
    let newest = runner.put();
    runner.ask(runner.leader, &format!("compaction {newest}"));
    runner.settle();
    runner.begin().watch(&format!("--rev={start}"));
}

pub fn grant(runner: &mut Runner) {
    runner.begin().lease(30, &[]);
}

pub fn keep_alive(runner: &mut Runner) {
    let lease = runner.lease(10, &["session"]);
    runner.run("run 7s");
    runner.begin();
    runner.ask(runner.leader, &format!("lease keep-alive --once {lease:016x}"));
}

pub fn expiry(runner: &mut Runner) {
    runner.lease(5, &["owner", "session"]);
    runner.begin().run("run 6s");
}

pub fn compaction(runner: &mut Runner) {
    runner.put();
    runner.put_other_key();
    runner.ask_key(runner.leader, "del", "");
    runner.put();
    let kept = runner.put();
    runner.put();
    runner.settle();
    runner.begin();
    runner.ask(runner.opened, &format!("compaction {kept}"));
}

/// With the tiny settings of their clusters, this fills a segment or brings on a snapshot.
pub fn some_puts(runner: &mut Runner) {
    runner.begin().put_often(20);
}

pub fn purge(runner: &mut Runner) {
    runner.begin().put_often(60);
}

pub fn snapshot_transfer(runner: &mut Runner) {
    let follower = runner.follower;
    runner.put();
    runner.settle();
    runner.run(&format!("crash {follower}"));
    runner.put_often(40);
    runner.begin().run(&format!("restart {follower}; run 1s"));
}

/// The crash comes after the answer, and before the batch reaches the database.
pub fn crash(runner: &mut Runner) {
    let member = runner.opened;
    runner.put_other_key();
    runner.run("run until batch-committed");
    runner.settle();
    runner.send_put(member);
    runner.run("run until request-ended");
    runner.begin().run(&format!("crash {member}; run 100ms; restart {member}; run 2s"));
}
