//! `make-mirror`, after `etcdctl/ctlv3/command/make_mirror_command.go`. It reads all keys at one revision, puts them one by one, and
//! then watches from the next revision on. The copies get revisions of their own, and no leases.
//!
//! There's only one cluster here, so the copies go to another prefix of the same cluster.

use super::{ClientEffect, Out, ProgramEvent, Tag, all_keys, delete, put, step, txn, watch_keys};
use crate::{
    base::{Bytes, Time},
    etcd::{
        etcdctl::{Stream, exit::EXIT_ERROR},
        mvcc::{Event, EventKind, KeyValue},
        server::*,
    },
};
use std::collections::VecDeque;

#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(super) struct Mirror {
    from: Bytes,
    to: Bytes,
    /// The writes to the mirror. The first one is on its way.
    writes: VecDeque<Request>,
    /// The number of changes so far.
    total: usize,
}

impl Mirror {
    pub(crate) fn new(from: Bytes, to: Bytes) -> Mirror {
        Mirror { from, to, ..Mirror::default() }
    }

    pub(crate) fn start(&mut self) -> Vec<ClientEffect> {
        vec![
            ClientEffect::Ask(Tag::Step, Request::Range(all_keys(&self.from))),
            ClientEffect::Wake(Tag::Step, REPORT_INTERVAL),
        ]
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        let (mut effects, mut is_idle) = (Vec::new(), self.writes.is_empty());
        match event {
            ProgramEvent::Answer(_, Err(error)) => return out.fail(EXIT_ERROR, &error),
            ProgramEvent::Answer(_, Ok(Response::Range(found))) => {
                self.writes = found.kvs.iter().map(|kv| Request::Put(self.copy(kv))).collect();
                self.total = found.kvs.len();
                effects.push(watch_keys(all_keys(&self.from), found.header.revision + 1, false));
            }
            ProgramEvent::Answer(_, Ok(_)) => is_idle = self.writes.pop_front().is_some(),
            ProgramEvent::Streamed(_, Response::Watch(update)) if update.canceled => {
                return match update.compact_revision {
                    0 => out.fail(EXIT_ERROR, &update.cancel_reason),
                    _ => out.fail(EXIT_ERROR, &RpcError::Compacted.to_string()),
                };
            }
            ProgramEvent::Streamed(_, Response::Watch(update)) => {
                // the changes of one revision stay together
                for revision in
                    update.events.chunk_by(|a, b| a.kv.mod_revision == b.kv.mod_revision)
                {
                    let success = revision.iter().map(|event| self.change(event)).collect();
                    self.writes.push_back(txn(Vec::new(), success));
                }
                self.total += update.events.len();
            }
            ProgramEvent::Woken(tag) => {
                out.put(Stream::Out, format!("{}\n", self.total));
                effects.push(ClientEffect::Wake(tag, REPORT_INTERVAL));
            }
            ProgramEvent::Streamed(..) | ProgramEvent::Interrupted | ProgramEvent::Typed(_) => {}
        }
        if let Some(write) = self.writes.front().filter(|_| is_idle) {
            effects.extend(step(write.clone()));
        }
        effects
    }

    fn copy(&self, kv: &KeyValue) -> PutRequest {
        let rest = kv.key.strip_prefix(&self.from[..]).unwrap_or(&kv.key);
        put([&self.to[..], rest].concat().into(), kv.value.clone())
    }

    fn change(&self, event: &Event) -> RequestOp {
        let put = self.copy(&event.kv);
        match event.kind {
            EventKind::Put => RequestOp::Put(put),
            EventKind::Delete => RequestOp::DeleteRange(delete(put.key)),
        }
    }
}

const REPORT_INTERVAL: Time = Time::from_ms(30_000);
