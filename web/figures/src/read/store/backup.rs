//! The last backup that a client has saved, as far as it's about one key.

use super::timed::value_of;
use account::survey::recent_acts;
use engine::{
    base::Bytes,
    etcd::server::Request,
    lab::script::syntax::print,
    sim::{Event, MomentId, PacketKind, Peer, timeline::Timeline},
};

/// No earlier action is searched, and no later moment than this many after it.
const SEARCHED_ACTS: usize = 20;
const SEARCHED_MOMENTS: usize = 200;

pub struct Backup {
    pub name: String,
    pub revision: i64,
    /// `None` if the key didn't exist then.
    pub value: Option<Bytes>,
}

impl Backup {
    /// Returns `None` until the client has the whole file.
    pub fn read(timeline: &Timeline, key: &Bytes) -> Option<Backup> {
        let (act, name) = recent_acts(timeline).take(SEARCHED_ACTS).find_map(|act| {
            let line = print::readable(&act.action);
            let mut words = line.strip_prefix("snapshot save ")?.split(' ');
            Some((act, words.find(|word| !word.starts_with('-'))?.to_string()))
        })?;
        let client = timeline.world().client(act.action.client()?)?;
        if client.requests.values().any(|it| matches!(it.request, Request::Snapshot(_))) {
            return None;
        }

        // the file has the store as it was when the request arrived
        let later = timeline.moments()[..=timeline.cursor() as usize]
            .iter()
            .enumerate()
            .skip(act.moment as usize);
        let (moment, member) = later.take(SEARCHED_MOMENTS).find_map(|(id, moment)| {
            let Event::Deliver {
                from, to: Peer::Member(member), kind: PacketKind::Request, ..
            } = moment.event
            else {
                return None;
            };
            (from == Peer::Client(client.id)).then_some((id as MomentId, member))
        })?;
        let then = timeline.world_at(moment);
        let store = then.machine(member)?.server.as_ref()?.store();
        Some(Backup {
            name,
            revision: store.revision(),
            value: value_of(store, key).map(|kv| kv.value),
        })
    }
}
