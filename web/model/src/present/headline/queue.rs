//! Where `lock` or `elect` stands in its queue.

use account::survey::shown_member;
use engine::{
    base::Bytes,
    etcd::etcdctl::program::CandidacyStage,
    sim::{Client, ClientId, RequestId, World},
};
use figures::read::store::timed::value_of;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Queued {
    pub client: ClientId,
    pub prefix: Bytes,
    pub is_election: bool,
    /// `None` once it has got its turn.
    pub blocker: Option<Blocker>,
}

/// The key that a client watches, because it's the last one before its own.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Blocker {
    pub key: Bytes,
    /// `None` if the key is gone, which the client has yet to hear.
    pub has_lease: Option<bool>,
}

impl Queued {
    /// Returns `None` while the command is between two requests of its own.
    pub(super) fn new(world: &World, client: &Client, command: RequestId) -> Option<Queued> {
        let (_, running) = client.commands().find(|(id, _)| *id == command)?;
        let candidacy = running.program()?.candidacy()?;
        let blocker = if candidacy.stage == CandidacyStage::Holding {
            None
        } else {
            let watch = client.requests_of(command).find_map(|it| it.stream.watches().last())?;
            let key = watch.create.key.clone();
            let stored = shown_member(world).and_then(|(_, server)| value_of(server.store(), &key));
            Some(Blocker { key, has_lease: stored.map(|kv| kv.lease != 0) })
        };
        let (prefix, is_election) = (candidacy.prefix, candidacy.is_election);
        Some(Queued { client: client.id, prefix, is_election, blocker })
    }
}
