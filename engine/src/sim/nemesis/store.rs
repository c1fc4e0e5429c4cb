//! What clients of a real store do apart from reading and writing single keys: transactions, leases, watches, locks, and
//! sometimes a compaction.

use crate::{
    base::Bytes,
    etcd::{
        clientv3::client::Client,
        etcdctl::{Call, parse::txn::argify},
        server::{
            CompactionRequest, Compare, LeaseGrantRequest, LeaseRevokeRequest, Operand, PutRequest,
            RangeRequest, Request, RequestOp, TxnRequest,
        },
    },
    sim::{Action, ClientId, Nemesis, World},
};

impl Nemesis {
    /// Returns one such action.
    pub(super) fn use_store(&mut self, world: &World) -> Action {
        let revision = self.revision(world);
        let request = match self.rng.below(12) {
            0..=2 => Request::Txn(self.txn(revision)),
            3 => Request::Compact(CompactionRequest {
                revision: (revision - self.rng.below(12) as i64).max(0),
                physical: self.rng.chance(300),
            }),
            4 => {
                let ttl = self.rng.between(1, 5) as i64;
                Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 })
            }
            5 => Request::LeaseRevoke(LeaseRevokeRequest { id: self.lease(world) }),
            6 => {
                let line = format!("lease keep-alive {:x}", self.lease(world));
                return call(1 + self.rng.below(3), &line);
            }
            7 => {
                let (key, lease) = (self.key(), self.lease(world));
                Request::Put(PutRequest { key, lease, ..PutRequest::default() })
            }
            8 | 9 => return self.watch(world, revision),
            10 => return self.program(),
            _ => return Action::Cancel { client: 1 + self.rng.below(3), command: None },
        };
        let member = self.member(world);
        self.ask(request, member)
    }

    fn revision(&mut self, world: &World) -> i64 {
        world.server_at(self.member(world)).map_or(1, |server| server.store().revision())
    }

    pub(super) fn key(&mut self) -> Bytes {
        Bytes::from([b'a' + self.rng.below(5) as u8])
    }

    /// Picks a lease that a member knows, or one that doesn't exist.
    fn lease(&mut self, world: &World) -> i64 {
        let server = world.server_at(self.member(world));
        let leases = server.map_or(Vec::new(), |server| server.lessor().leases());
        let ids: Vec<i64> = leases.iter().map(|lease| lease.id).chain([1]).collect();
        self.pick(&ids)
    }

    /// Changes several keys at once, if one key hasn't been modified since a recent revision.
    fn txn(&mut self, revision: i64) -> TxnRequest {
        let key = self.key();
        let since = revision - self.rng.below(6) as i64;
        let compare = Compare {
            result: 2, // less
            target: 2, // mod revision
            key: key.clone(),
            operand: Some(Operand::ModRevision(since)),
            ..Compare::default()
        };
        let put = |key: &str| {
            let value = Bytes::from(since.to_string().as_str());
            RequestOp::Put(PutRequest { key: key.into(), value, ..PutRequest::default() })
        };
        let read = RequestOp::Range(RangeRequest { key, ..RangeRequest::default() });
        TxnRequest {
            compare: vec![compare],
            success: vec![put("a"), put("c"), put("e"), read.clone()],
            failure: vec![read],
        }
    }

    /// Watches from now on or from the past. If a `watch -i` command is running, it usually gets the new watch.
    fn watch(&mut self, world: &World, revision: i64) -> Action {
        let client = 1 + self.rng.below(3);
        let keys = match self.rng.below(4) {
            0 => "watch b d",
            1 => "watch --prefix l",
            2 => "watch --prefix \"\"",
            _ => "watch a",
        };
        let mut line = keys.to_string();
        if self.rng.chance(500) {
            line += &format!(" --rev={}", (revision - self.rng.below(15) as i64).max(1));
        }
        if self.rng.chance(500) {
            line += " --progress-notify";
        }
        if self.rng.chance(200) {
            line += " --prev-kv";
        }
        let interactive = world.client(client).and_then(Client::interactive);
        match interactive {
            Some(command) if self.rng.chance(800) => {
                let line = if self.rng.chance(100) { "progress".into() } else { line };
                Action::Type { client, command, line }
            }
            _ if self.rng.chance(500) => call(client, "watch -i"),
            _ => call(client, &line),
        }
    }

    /// Starts a long-running etcdctl command.
    fn program(&mut self) -> Action {
        let line = self.pick(&["lock l", "elect e me", "lock l get a"]);
        call(1 + self.rng.below(3), line)
    }
}

/// Returns a command as if it had been typed.
pub(crate) fn call(client: ClientId, line: &str) -> Action {
    let words = argify(&crate::base::V3_5_16, line, 0).unwrap_or_default();
    let call = Call::parse(&words).unwrap_or_else(|_| unreachable!("{line} is a command"));
    Action::Call { client, call: Box::new(call) }
}
