//! What was recorded while a command ran.

use engine::{
    base::{MachineId, NOWHERE},
    etcd::server,
    sim::{
        Action, ClientError, ClientId, MomentId, RequestId, Trace, What,
        timeline::{Act, Timeline},
        trace,
    },
};

/// The decisions from a command's beginning to its end.
pub(super) struct Record<'a> {
    pub act: &'a Act,
    pub traces: Vec<(MomentId, &'a Trace)>,
    pub exchanges: Vec<Exchange>,
    /// The exit code. A bare request has none.
    pub code: Option<u8>,
}

/// One request of a command.
pub(super) struct Exchange {
    pub id: RequestId,
    pub member: MachineId,
    /// How often it was sent.
    pub attempts: u32,
    /// When it ended, and with which error.
    pub end: Option<(MomentId, Option<ClientError>)>,
}

impl<'a> Record<'a> {
    /// Reads the moments of a command or a request that has ended.
    #[expect(clippy::wildcard_enum_match_arm, reason = "it follows one command")]
    pub fn read(timeline: &'a Timeline, act: &'a Act, own: ClientId, id: RequestId) -> Record<'a> {
        use trace::Client::{CommandEnded, RequestBegun, RequestEnded, RequestSent};
        let is_bare =
            matches!(act.action, Action::Request { .. }) || act.action.relayed().is_some();
        let moments =
            (act.moment..=timeline.cursor()).zip(&timeline.moments()[act.moment as usize..]);
        let mut record = Record { act, traces: Vec::new(), exchanges: Vec::new(), code: None };
        let exchanges = &mut record.exchanges;

        for (moment, trace) in
            moments.flat_map(|(id, it)| it.traces.iter().map(move |trace| (id, trace)))
        {
            record.traces.push((moment, trace));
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
        record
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

    /// Returns the last of a member's decisions for which `pick` returns something.
    pub fn decided<T>(
        &self,
        member: MachineId,
        pick: impl Fn(&server::Trace) -> Option<T>,
    ) -> Option<T> {
        self.traces.iter().rev().filter(|(_, trace)| trace.member == member).find_map(
            |(_, trace)| {
                let What::Server(decision) = &trace.what else { return None };
                pick(decision)
            },
        )
    }
}
