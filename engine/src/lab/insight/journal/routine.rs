//! The lines that etcd logs the same way at every start, stop and received snapshot. They're a table, `routine.txt`.
//!
//! The table has `[parts]`, and a part has one row for each line: `RELEASES LEVEL FILE|MESSAGE|FIELDS|FLAG`. `RELEASES` has an `x`
//! in the column of each release that logs the line (`Release::column`).
//! A line with a `FLAG` is only logged if one of the process's flags contains it.

use super::{Level, LogWriter, Value, id, network, text};
use crate::{
    base::NodeId,
    etcd::{
        server::{client_url, peer_url},
        snap,
    },
};

const TABLE: &str = include_str!("routine.txt");

impl LogWriter<'_> {
    /// Logs these parts of the table. `given` has the values of fields that depend on the decision.
    pub(super) fn routine(&mut self, parts: &[&str], given: &[(&'static str, Value)]) {
        let column = self.release.column();
        for row in parts.iter().flat_map(|part| rows(part)) {
            let mut cells = row.split('|');
            let [head, msg, names, flag] = [(); 4].map(|()| cells.next().unwrap_or_default());
            let mut words = head.split(' ');
            let [releases, level, caller] = [(); 3].map(|()| words.next().unwrap_or_default());
            let has_flag = flag.is_empty() || self.flags.iter().any(|it| it.contains(flag));
            if releases.as_bytes().get(column) == Some(&b'x') && has_flag {
                let level = Level::ALL.into_iter().find(|it| it.name() == level);
                let field = |name: &'static str| {
                    let given = given.iter().find(|(known, _)| *known == name);
                    given.cloned().or_else(|| Some((name, self.own_field(name)?)))
                };
                let fields = names.split(' ').filter_map(field).collect();
                self.log(level.unwrap_or_default(), caller, msg, fields);
            }
        }
    }

    /// Logs the start of the transport to a peer.
    pub(super) fn add_peer(&mut self, peer: NodeId, urls: &[String]) {
        if peer != self.member {
            let urls = ("remote-peer-urls", Value::Texts(urls.to_vec()));
            self.routine(&["add peer"], &[("remote-peer-id", id(peer)), urls]);
        }
    }

    /// Logs the end of the transport to a peer. Only a connected peer has streams that break.
    pub(super) fn stop_peer(&mut self, peer: NodeId, is_connected: bool) {
        let fields = [("remote-peer-id", id(peer))];
        if is_connected {
            self.routine(&["stop peer", "close streams", "stop writers"], &fields);
            network::inactive(self, peer, "context canceled");
        } else {
            self.routine(&["stop peer", "stop writers"], &fields);
        }
        self.routine(&["stop readers"], &fields);
    }

    /// Logs that the transport drops a peer for good.
    pub(super) fn remove_peer(&mut self, peer: NodeId) {
        let parts = ["stop peer", "close streams", "stop writers", "stop readers", "forget peer"];
        self.routine(&parts, &[("remote-peer-id", id(peer)), ("removed-remote-peer-id", id(peer))]);
    }

    /// Returns a field that's the same in every line of this process.
    fn own_field(&self, name: &str) -> Option<Value> {
        Some(match name {
            "local-member-id" => self.me(),
            "cluster-id" => self.cluster(),
            "etcd-version" => self.server_version(),
            "name" => text(self.name()),
            "path" => text(snap::DB),
            "status" => text("SERVING"),
            "listen-peer-urls" => Value::Texts(vec![peer_url(self.machine)]),
            "listen-client-urls" => Value::Texts(vec![client_url(self.machine)]),
            "args" => {
                let mut args = vec!["etcd".into(), format!("--name={}", self.name())];
                let others = self.flags.iter().filter(|flag| !flag.starts_with("name="));
                args.extend(others.map(|flag| format!("--{flag}")));
                Value::Texts(args)
            }
            _ => return None,
        })
    }
}

fn rows(part: &str) -> impl Iterator<Item = &'static str> {
    let is_title =
        |row: &str| row.strip_prefix('[').and_then(|it| it.strip_suffix(']')) == Some(part);
    let title = TABLE.lines().position(is_title);
    debug_assert!(title.is_some(), "routine.txt has no part {part}");
    let after = TABLE.lines().skip(title.map_or(usize::MAX, |at| at + 1));
    after.take_while(|row| !row.starts_with('['))
}
