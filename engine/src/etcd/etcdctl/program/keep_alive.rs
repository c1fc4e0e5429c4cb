//! `lease keep-alive`

use super::{
    ClientEffect, Out, ProgramEvent, Tag,
    renewals::{Renewals, Renewed},
};
use crate::{
    base::Time,
    etcd::{
        etcdctl::{Format, Stream, exit::EXIT_BAD_CONNECTION, print::store::lease_id},
        lease::LeaseId,
        server::{LeaseKeepAliveRequest, Request, Response, RpcError},
    },
};

#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct KeepAlive {
    id: LeaseId,
    /// `None` for `--once`.
    renewals: Option<Renewals>,
}

impl KeepAlive {
    pub(crate) fn new(id: LeaseId, once: bool) -> KeepAlive {
        KeepAlive { id, renewals: (!once).then(Renewals::default) }
    }

    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        let Some(renewals) = &mut self.renewals else {
            let request = LeaseKeepAliveRequest { id: self.id, require_leader: false };
            return vec![ClientEffect::Ask(Tag::KeepAlive, Request::LeaseKeepAlive(request))];
        };
        renewals.start(self.id, now)
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        let Some(renewals) = &self.renewals else { return self.handle_once(&event, out) };
        match renewals.handle(self.id, &event, out.now) {
            Renewed::Kept(answer, effects) => {
                out.print(answer);
                effects
            }
            Renewed::Lost => {
                if out.show.format == Format::Simple {
                    let id = lease_id(self.id);
                    out.put(Stream::Out, format!("lease {id} expired or revoked.\n"));
                }
                out.end(0)
            }
            Renewed::Handled(effects) => effects,
            Renewed::Other => Vec::new(),
        }
    }

    fn handle_once(&self, event: &ProgramEvent<'_>, out: &mut Out<'_>) -> Vec<ClientEffect> {
        match event {
            ProgramEvent::Streamed(_, answer @ Response::LeaseKeepAlive(kept)) if kept.ttl > 0 => {
                let effects = out.end(0);
                out.print(answer);
                effects
            }
            ProgramEvent::Streamed(..) => {
                out.fail(EXIT_BAD_CONNECTION, &RpcError::LeaseNotFound.to_string())
            }
            ProgramEvent::Answer(_, Err(error)) => out.fail(EXIT_BAD_CONNECTION, error),
            ProgramEvent::Answer(..)
            | ProgramEvent::Woken(_)
            | ProgramEvent::Interrupted
            | ProgramEvent::Typed(_) => Vec::new(),
        }
    }
}
