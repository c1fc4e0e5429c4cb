//! `elect`, after `concurrency/election.go`. An election is a lock whose key has a value that observers can read.

use super::{
    Candidacy, CandidacyStage, ClientEffect, Out, ProgramEvent, Tag, delete,
    mutex::{created_at, found_by},
    put,
    session::{Event, Session},
    step, txn,
    wait_deletes::{self, Turn, first_created, watch_key},
    watch_keys,
};
use crate::{
    base::{Bytes, Time},
    etcd::{
        etcdctl::{
            Stream,
            exit::EXIT_ERROR,
            parse::{kv::one, task::SESSION_TTL},
        },
        mvcc::{EventKind, KeyValue},
        server::{
            PutRequest, RangeResponse, Request, RequestOp, Response, ResponseHeader, TxnRequest,
        },
    },
};

#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct Campaign {
    session: Session,
    prefix: String,
    proposal: String,
    my_revision: i64,
    stage: CampaignStage,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
enum CampaignStage {
    Begins,
    /// The request that creates my key is under way.
    Stands,
    /// My key existed already with another proposal. The request that writes the new one is under way.
    Proclaims,
    Waits,
    /// I'm elected. The key is being read so that it can be printed.
    Shows,
    Leads,
    Resigns {
        code: u8,
    },
}

impl Campaign {
    pub(crate) fn new(name: String, proposal: String, session: Session) -> Campaign {
        let prefix = name + "/";
        Campaign { session, prefix, proposal, my_revision: 0, stage: CampaignStage::Begins }
    }

    /// Returns true while there is no lease yet. Until then, etcdctl doesn't catch Ctrl+C.
    pub(crate) fn is_young(&self) -> bool {
        self.session.lease == 0
    }

    pub(crate) fn candidacy(&self) -> Candidacy {
        use CampaignStage::*;
        let stage = match self.stage {
            Begins | Stands | Proclaims | Waits => CandidacyStage::Waiting,
            Shows | Leads => CandidacyStage::Holding,
            Resigns { .. } => CandidacyStage::Released,
        };
        Candidacy { prefix: self.prefix.as_str().into(), key: self.key(), is_election: true, stage }
    }

    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        let mut effects = self.session.start(now);
        if self.session.lease != 0 {
            effects.extend(self.stand());
        }
        effects
    }

    /// Creates my key if it doesn't exist.
    fn stand(&mut self) -> Vec<ClientEffect> {
        self.stage = CampaignStage::Stands;
        step(Request::Txn(TxnRequest {
            compare: vec![created_at(self.key(), 0)],
            success: vec![self.put()],
            failure: vec![RequestOp::Range(one(self.key()))],
        }))
    }

    fn key(&self) -> Bytes {
        Bytes::from(format!("{}{:x}", self.prefix, self.session.lease).as_str())
    }

    fn put(&self) -> RequestOp {
        RequestOp::Put(PutRequest { lease: self.session.lease, ..put(self.key(), &*self.proposal) })
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        match self.session.handle(&event, out.now) {
            Event::Begun(renewals) => [renewals, self.stand()].concat(),
            Event::Done(_) if self.stage == CampaignStage::Leads => out.fail(EXIT_ERROR, EXPIRED),
            Event::Failed(error) => out.fail(EXIT_ERROR, &error),
            Event::Done(effects) | Event::Kept(effects) => effects,
            Event::Other => self.react(event, out),
        }
    }

    fn react(&mut self, event: ProgramEvent<'_>, out: &mut Out<'_>) -> Vec<ClientEffect> {
        match (self.stage, &event) {
            (CampaignStage::Resigns { .. }, ProgramEvent::Interrupted) => Vec::new(),
            (CampaignStage::Leads, ProgramEvent::Interrupted) => self.resign(0),
            (_, ProgramEvent::Interrupted) => {
                out.put(Stream::Err, "Error: context canceled\n");
                let stop = matches!(self.stage, CampaignStage::Waits)
                    .then_some(ClientEffect::Stop(Tag::Watch));
                stop.into_iter().chain(self.resign(EXIT_ERROR)).collect()
            }
            (CampaignStage::Stands, ProgramEvent::Answer(Tag::Step, Ok(Response::Txn(done)))) => {
                self.my_revision = done.header.revision;
                if let Some(there) = found_by(done, 0) {
                    self.my_revision = there.create_revision;
                    if *there.value != *self.proposal.as_bytes() {
                        self.stage = CampaignStage::Proclaims;
                        return self.if_mine(self.put());
                    }
                }
                self.wait()
            }
            (CampaignStage::Proclaims, ProgramEvent::Answer(Tag::Step, Ok(Response::Txn(_)))) => {
                self.wait()
            }
            (CampaignStage::Waits, _) => {
                match wait_deletes::handle(&self.prefix, self.my_revision, &event) {
                    Turn::Wait(effects) => effects,
                    Turn::Failed(error) => out.fail(EXIT_ERROR, &error),
                    Turn::Mine => {
                        self.stage = CampaignStage::Shows;
                        step(Request::Range(one(self.key())))
                    }
                }
            }
            (CampaignStage::Shows, ProgramEvent::Answer(Tag::Step, Ok(response))) => {
                self.stage = CampaignStage::Leads;
                out.print(response);
                if self.session.is_done { out.fail(EXIT_ERROR, EXPIRED) } else { Vec::new() }
            }
            (CampaignStage::Resigns { code }, ProgramEvent::Answer(Tag::Step, _)) => out.end(code),
            (_, ProgramEvent::Answer(Tag::Step, Err(error))) => out.fail(EXIT_ERROR, error),
            _ => Vec::new(),
        }
    }

    fn wait(&mut self) -> Vec<ClientEffect> {
        self.stage = CampaignStage::Waits;
        wait_deletes::ask(&self.prefix, self.my_revision)
    }

    /// Runs `op` only if the key is still the one that I created.
    fn if_mine(&self, op: RequestOp) -> Vec<ClientEffect> {
        step(txn(vec![created_at(self.key(), self.my_revision)], vec![op]))
    }

    fn resign(&mut self, code: u8) -> Vec<ClientEffect> {
        self.stage = CampaignStage::Resigns { code };
        self.if_mine(RequestOp::DeleteRange(delete(self.key())))
    }
}

/// `elect --listen`
#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct Observe {
    session: Session,
    prefix: String,
    /// The leader's key, which is being watched; `None` while there is no leader.
    leader: Option<Bytes>,
}

impl Observe {
    pub(crate) fn new(name: String) -> Observe {
        Observe { session: Session::new(SESSION_TTL, 0), prefix: name + "/", leader: None }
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
            Event::Begun(renewals) => [renewals, self.look()].concat(),
            Event::Failed(error) => out.fail(EXIT_ERROR, &error),
            Event::Done(effects) | Event::Kept(effects) => effects,
            Event::Other => self.react(&event, out),
        }
    }

    /// Requests the key that was created first. It belongs to the leader.
    fn look(&mut self) -> Vec<ClientEffect> {
        self.leader = None;
        step(Request::Range(first_created(&self.prefix)))
    }

    fn react(&mut self, event: &ProgramEvent<'_>, out: &mut Out<'_>) -> Vec<ClientEffect> {
        match event {
            ProgramEvent::Answer(Tag::Step, Ok(Response::Range(found))) => {
                if let Some(kv) = found.kvs.first() {
                    return self.elected(kv, &found.header, out);
                }
                vec![watch_keys(first_created(&self.prefix), found.header.revision, false)]
            }
            ProgramEvent::Streamed(Tag::Watch, Response::Watch(update)) if update.canceled => {
                out.fail(EXIT_ERROR, "elect: observer lost")
            }
            ProgramEvent::Streamed(Tag::Watch, Response::Watch(update)) => {
                for event in &update.events {
                    match (&self.leader, event.kind) {
                        (None, EventKind::Put) => {
                            // the event may be one of several in a batch, so its own revision counts
                            let revision = event.kv.mod_revision;
                            let header = ResponseHeader { revision, ..update.header };
                            let effects = self.elected(&event.kv, &header, out);
                            return [vec![ClientEffect::Stop(Tag::Watch)], effects].concat();
                        }
                        (None, EventKind::Delete) => {}
                        (Some(_), EventKind::Put) => show(&event.kv, &update.header, out),
                        (Some(_), EventKind::Delete) => {
                            return [vec![ClientEffect::Stop(Tag::Watch)], self.look()].concat();
                        }
                    }
                }
                Vec::new()
            }
            ProgramEvent::Answer(_, Err(error)) => out.fail(EXIT_ERROR, error),
            ProgramEvent::Answer(..)
            | ProgramEvent::Streamed(..)
            | ProgramEvent::Woken(_)
            | ProgramEvent::Interrupted
            | ProgramEvent::Typed(_) => Vec::new(),
        }
    }

    fn elected(
        &mut self,
        kv: &KeyValue,
        header: &ResponseHeader,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        self.leader = Some(kv.key.clone());
        show(kv, header, out);
        vec![watch_key(&kv.key, header.revision + 1)]
    }
}

fn show(kv: &KeyValue, header: &ResponseHeader, out: &mut Out<'_>) {
    let (header, kvs) = (header.clone(), vec![kv.clone()]);
    let found = RangeResponse { header, kvs, ..RangeResponse::default() };
    out.print(&Response::Range(found));
}

const EXPIRED: &str = "elect: session expired";
