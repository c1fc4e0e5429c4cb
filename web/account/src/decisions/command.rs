//! What was recorded while a command ran: its requests, and what their members have decided.

use super::member::{TxnDecision, of_server};
use engine::{
    base::{Index, MachineId, NOWHERE},
    etcd::{
        mvcc,
        server::{
            self, RpcError,
            trace::{Membership, Propose, Read, Watch},
        },
    },
    sim::{
        Action, ClientError, ClientId, Event, Moment, MomentId, RequestId, What,
        timeline::{Act, Timeline},
        trace::Client,
    },
};

/// Returns the commands that end in a moment, each with its exit code.
pub fn ended_commands(moment: &Moment) -> impl Iterator<Item = ((ClientId, RequestId), u8)> {
    moment.traces.iter().filter_map(|trace| {
        let What::Client(Client::CommandEnded { client, command, code }) = trace.what else {
            return None;
        };
        Some(((client, command), code))
    })
}

/// Returns the single requests that end in a moment, each with its error.
pub fn ended_requests(
    moment: &Moment,
) -> impl Iterator<Item = ((ClientId, RequestId), Option<&ClientError>)> {
    moment.traces.iter().filter_map(|trace| {
        let What::Client(Client::RequestEnded { client, request, error }) = &trace.what else {
            return None;
        };
        Some(((*client, *request), error.as_ref()))
    })
}

/// A command from its beginning to its end.
pub struct Record<'a> {
    timeline: &'a Timeline,
    pub act: &'a Act,
    pub exchanges: Vec<Exchange>,
    /// The exit code. A bare request has none.
    pub code: Option<u8>,
    pub ended: MomentId,
}

/// The values that a member compared before it refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Grounds {
    Compacted {
        asked: i64,
        compacted: i64,
    },
    Future {
        asked: i64,
        current: i64,
    },
    /// Of the `needed` voters, only `active` had been connected for long enough.
    Unhealthy {
        active: u64,
        needed: u64,
    },
}

/// One request of a command.
pub struct Exchange {
    pub id: RequestId,
    pub member: MachineId,
    /// How often it was sent.
    pub attempts: u32,
    /// When it ended, and with which error.
    pub end: Option<(MomentId, Option<ClientError>)>,
}

impl<'a> Record<'a> {
    /// Reads the command or the request that an action has begun, but not beyond the moment `until`.
    #[expect(clippy::wildcard_enum_match_arm, reason = "it follows one command")]
    pub fn read(timeline: &'a Timeline, act: &'a Act, until: MomentId) -> Option<Record<'a>> {
        use Client::{CommandEnded, RequestBegun, RequestEnded, RequestSent};

        let (own, id) = timeline.moment(act.moment)?.event.request()?;
        let is_bare = matches!(act.action, Action::Request { .. } | Action::Relay { .. });
        let moments = (act.moment..=until).zip(&timeline.moments()[act.moment as usize..]);
        let mut record =
            Record { timeline, act, exchanges: Vec::new(), code: None, ended: act.moment };
        let exchanges = &mut record.exchanges;
        for (moment, trace) in
            moments.flat_map(|(id, it)| it.traces.iter().map(move |trace| (id, trace)))
        {
            record.ended = moment;
            let What::Client(decision) = &trace.what else { continue };
            match *decision {
                RequestBegun { client, request, command }
                    if client == own && command.unwrap_or(request) == id =>
                {
                    exchanges.push(Exchange {
                        id: request,
                        member: NOWHERE,
                        attempts: 0,
                        end: None,
                    });
                }
                RequestSent { client, request, member } if client == own => {
                    if let Some(exchange) = exchanges.iter_mut().rfind(|it| it.id == request) {
                        exchange.member = member;
                        exchange.attempts += 1;
                    }
                }
                RequestEnded { client, request, ref error } if client == own => {
                    if let Some(exchange) = exchanges.iter_mut().rfind(|it| it.id == request) {
                        exchange.end = Some((moment, error.clone()));
                    }
                    if is_bare && request == id {
                        break;
                    }
                }
                CommandEnded { client, command, code } if (client, command) == (own, id) => {
                    record.code = Some(code);
                    break;
                }
                _ => {}
            }
        }
        Some(record)
    }

    /// Returns the moment at which the last answer was sent. What a member decides later is about other requests.
    pub fn decided(&self) -> MomentId {
        let end = &self.timeline.moments()[self.ended as usize];
        if matches!(end.event, Event::Deliver { .. }) { end.cause } else { self.ended }
    }

    /// Returns the error that has ended the command, and the member that the request was sent to.
    pub fn error(&self) -> Option<(MachineId, &ClientError)> {
        let ends = self.exchanges.iter().filter_map(|it| Some((it.member, it.end.as_ref()?)));
        // curl exits with 0 whatever the answer is, and so does a command whose second try has worked
        let (_, (_, last)) = ends.clone().max_by_key(|(_, (moment, _))| *moment)?;
        if self.code == Some(0) && !matches!(last, Some(ClientError::Rpc(_))) {
            return None;
        }

        // An earlier error may have been got over, such as an old token. But a login that fails
        // cancels the request behind it, at the same moment.
        let errors =
            ends.filter_map(|(member, (moment, error))| Some((*moment, member, error.as_ref()?)));
        let (_, member, error) =
            errors.max_by_key(|(moment, _, error)| (*moment, **error != ClientError::Canceled))?;
        Some((member, error))
    }

    /// Returns the version and the generation of the key that a member has put at a revision.
    pub fn key_put(&self, member: MachineId, made: i64) -> Option<(i64, u64)> {
        self.find(member, |decision| {
            let &server::Trace::Mvcc(mvcc::Trace::KeyPut { revision, version, generation, .. }) =
                decision
            else {
                return None;
            };
            (revision.main == made).then_some((version, generation))
        })
    }

    /// Returns the last read index that a member has got, and how far it had applied then.
    pub fn read_index(&self, member: MachineId) -> Option<(Index, Index)> {
        self.find(member, |decision| {
            let &server::Trace::Read(Read::ReadIndexKnown { index, applied, .. }) = decision else {
                return None;
            };
            Some((index, applied))
        })
    }

    pub fn txn_decisions(&self, member: MachineId) -> impl Iterator<Item = TxnDecision<'a>> {
        self.decisions(member).filter_map(|(_, decision)| TxnDecision::read(decision))
    }

    /// Returns true for a negative revision, if a member has answered a watch without creating a watcher.
    pub fn refused_watch(&self, member: MachineId) -> Option<bool> {
        self.find(member, |decision| {
            if let server::Trace::Watch(Watch::WatcherCreated { start, refused: Some(_), .. }) =
                decision
            {
                return Some(*start < 0);
            }
            matches!(decision, server::Trace::Propose(Propose::Refused { .. })).then_some(false)
        })
    }

    pub fn grounds(&self, member: MachineId, error: &RpcError) -> Option<Grounds> {
        use mvcc::Trace::{CompactedRevision, FutureRevision};
        use server::Trace::Mvcc;

        self.find(member, |decision| match (error, decision) {
            (RpcError::Compacted, &Mvcc(CompactedRevision { asked, compacted })) => {
                Some(Grounds::Compacted { asked, compacted })
            }
            (RpcError::FutureRev, &Mvcc(FutureRevision { asked, current })) => {
                Some(Grounds::Future { asked, current })
            }
            (
                RpcError::ClusterUnhealthy,
                &server::Trace::Membership(Membership::Unhealthy { active, needed, .. }),
            ) => Some(Grounds::Unhealthy { active, needed }),
            _ => None,
        })
    }

    /// Returns a member's decisions, the newest first.
    fn decisions(&self, member: MachineId) -> impl Iterator<Item = (MomentId, &'a server::Trace)> {
        let moments = self.timeline.moments();
        (self.act.moment..=self.decided()).rev().flat_map(move |id| {
            let own =
                moments[id as usize].traces.iter().rev().filter(move |it| it.member == member);
            own.filter_map(move |trace| Some((id, of_server(trace)?)))
        })
    }

    fn find<T>(&self, member: MachineId, pick: impl Fn(&server::Trace) -> Option<T>) -> Option<T> {
        self.decisions(member).find_map(|(_, decision)| pick(decision))
    }
}
