//! `register`: makes a service discoverable for as long as it lives. It puts the service's address under the
//! service's name, with a lease that it keeps alive. Keys and values are as in `client/v3/naming/endpoints`. To find
//! the service, a client watches the name as a prefix.

use super::{
    ClientEffect, Out, ProgramEvent, Tag, put,
    session::{Event, Session},
    step,
};
use crate::{
    base::{Time, encoding::json::Object},
    etcd::server::{LeaseRevokeRequest, PutRequest, Request},
};

#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct Service {
    name: String,
    address: String,
    session: Session,
    leaves: bool,
}

impl Service {
    pub(crate) fn new(name: String, address: String, ttl: i64) -> Service {
        Service { name, address, session: Session::new(ttl, 0), leaves: false }
    }

    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        self.session.start(now)
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        match self.session.handle(&event, out.now) {
            Event::Begun(renewals) => [renewals, step(self.put())].concat(),
            Event::Kept(effects) => effects,
            Event::Failed(_) => self.session.restart(),
            Event::Done(effects) if self.leaves => effects,
            Event::Done(_) => {
                out.note(text!("{} is gone: its lease has expired", self.key()));
                self.session.restart()
            }
            Event::Other => self.react(event, out),
        }
    }

    fn react(&mut self, event: ProgramEvent<'_>, out: &mut Out<'_>) -> Vec<ClientEffect> {
        match event {
            ProgramEvent::Interrupted if self.session.lease == 0 => out.end(0),
            ProgramEvent::Interrupted => {
                self.leaves = true;
                let revoke = LeaseRevokeRequest { id: self.session.lease };
                step(Request::LeaseRevoke(revoke))
            }
            ProgramEvent::Answer(Tag::Step, _) if self.leaves => out.end(0),
            ProgramEvent::Answer(Tag::Step, Ok(_)) => {
                out.note(text!("{} is registered", self.key()));
                Vec::new()
            }
            ProgramEvent::Answer(Tag::Step, Err(_)) => self.session.restart(),
            ProgramEvent::Woken(Tag::Step) => self.session.start(out.now),
            ProgramEvent::Answer(..)
            | ProgramEvent::Streamed(..)
            | ProgramEvent::Woken(_)
            | ProgramEvent::Typed(_) => Vec::new(),
        }
    }

    fn key(&self) -> String {
        format!("{}/{}", self.name, self.address)
    }

    /// Writes the address as `endpoints.Update` does, where `Op` 0 means "add".
    fn put(&self) -> Request {
        let mut value = Object::default();
        value.raw("Op", "0");
        value.text("Addr", &self.address);
        value.raw("Metadata", "null");
        let put = put(self.key().as_str().into(), value.finish().as_str());
        Request::Put(PutRequest { lease: self.session.lease, ..put })
    }
}
