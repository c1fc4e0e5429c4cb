//! A stream from a member to a client: one request whose responses keep coming.
//!
//! The stream uses one TCP connection, so no message gets lost or overtakes another. Messages held back by a cut link arrive when
//! the link is mended, and messages that arrive early wait for the ones before them. The stream ends with the process at its
//! other end, or when the client has had no sign of life for too long, as with gRPC's keepalive (`keepalive.ClientParameters`).
//! The client then continues at another endpoint, as with any broken connection.
//!
//! Left out: the pings themselves. An open connection answers them, and nothing else depends on them.

use super::client::{Client, ClientError, Outstanding};
use crate::{
    base::{MachineId, NOWHERE, Time},
    etcd::{
        etcdctl::watching::{self, Watching},
        server::{ReplyTo, Request, Response, watch::WINDOW},
    },
    sim::{
        ids::{ClientId, Peer, RequestId},
        moment::Event,
        network::{
            inbox::InOrder,
            packet::{Body, Packet},
        },
        queue::{Due, Slot},
        world::World,
    },
};

/// The stream of one request that was sent to one member. It's open as soon as the member has sent the first message.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Stream {
    /// How many messages the member has sent.
    sent: u64,
    /// The incarnation of the process that sends the messages.
    incarnation: u32,
    messages: InOrder<Response>,
    /// The messages that the last packet delivered, in order: one, none, or several if it filled a gap.
    arrived: Vec<Response>,
    /// The queue slot of the keepalive timeout, which runs while the link is cut.
    silence: Option<Slot>,
    /// How many further messages the client has sent.
    said: u64,
    /// How many bytes the client has read since its last window update.
    read: u64,
    /// The watches, if this is a watch stream.
    pub(super) watching: Watching,
}

impl Stream {
    /// The messages that the last packet delivered, in the order in which they were sent.
    pub fn arrived(&self) -> &[Response] {
        &self.arrived
    }

    /// The watches, if this is a watch stream.
    pub fn watches(&self) -> &[watching::One] {
        self.watching.all()
    }

    /// How many messages the client has received.
    pub fn got(&self) -> u64 {
        self.messages.delivered
    }

    /// Resets the stream so that it can be opened again, perhaps at another member. Returns the request that resumes its watches,
    /// if it has any.
    pub(super) fn reset_for_reopening(&mut self) -> Option<Request> {
        let mut watching = std::mem::take(&mut self.watching);
        let again = watching.resume();
        *self = Stream::default();
        self.watching = watching;
        again
    }

    fn is_open(&self) -> bool {
        self.sent > 0
    }
}

impl World {
    /// Sends a member's message on the stream of a request, which stays open. If the client has ended the request or moved it to
    /// another member, the client resets the stream.
    pub(crate) fn push(&mut self, member: MachineId, to: ReplyTo, response: Response) {
        let Peer::Client(client) = to.caller else {
            unreachable!("members hold no streams of requests with each other")
        };
        let incarnation = self.machine_mut(member).incarnation;
        let waiting = self.client(client).and_then(|state| state.of_wire(to.request));
        let id = waiting.map_or(0, |waiting| waiting.id);
        let Some(stream) = self.stream_mut(client, id, member) else {
            // the client no longer knows this stream and resets it
            let body = Body::Cancel { id: to.request };
            return self.send(to.caller, Peer::Member(member), body);
        };
        stream.sent += 1;
        stream.incarnation = incarnation;
        let (number, first) = (stream.sent, stream.sent == 1);
        let body = Body::Push { id: to.request, number, response };
        self.send(Peer::Member(member), to.caller, body);
        if first {
            self.listen(client, id, member);
        }
    }

    /// Handles a stream message that arrives at a client.
    pub(super) fn pushed(
        &mut self,
        member: MachineId,
        client: ClientId,
        on_wire: RequestId,
        (number, response): (u64, Response),
    ) {
        let waiting = self.client(client).and_then(|state| state.of_wire(on_wire));
        let Some(id) = waiting.map(|waiting| waiting.id) else { return };
        let Some(stream) = self.stream_mut(client, id, member) else { return };
        stream.arrived = stream.messages.arrive(number - 1, response);
        let arrived = stream.arrived.clone();
        for response in &arrived {
            if let Response::Watch(response) = response {
                stream.watching.heard(response);
                stream.read += response.size() as u64;
            }
        }
        // gRPC sends a window update after a quarter of the window was read
        if stream.read >= WINDOW as u64 / 4 {
            let bytes = std::mem::take(&mut stream.read);
            let body = Body::Window { id: on_wire, bytes };
            self.send(Peer::Client(client), Peer::Member(member), body);
        }
        self.heard_by_command(client, id, &arrived);
    }

    /// Sends another message from a client on a stream that it has already opened.
    pub(super) fn say(&mut self, client: ClientId, id: RequestId, request: Request) {
        let Some(state) = self.client_mut(client) else { return };
        let token = state.requests.get(&id).and_then(|waiting| state.token_of(waiting));
        let Some(waiting) = state.requests.get_mut(&id) else { return };
        let member = waiting.member;
        if let Request::Watch(watch) = &request {
            waiting.stream.watching.sent(watch);
        }
        if member == NOWHERE || waiting.is_resting {
            // the request that opens the stream will include this message if it still matters then
            return;
        }
        waiting.stream.said += 1;
        let (id, number) = (waiting.on_wire(), waiting.stream.said);
        let body = Body::Say { id, number, request, token };
        self.send(Peer::Client(client), Peer::Member(member), body);
    }

    /// Starts or stops the keepalive timeout of every open stream, because links or processes may have changed.
    pub(crate) fn listen_to_streams(&mut self) {
        let open = |r: &&Outstanding| r.stream.is_open();
        let of = |c: &Client| -> Vec<(ClientId, RequestId, MachineId)> {
            c.requests.values().filter(open).map(|r| (c.id, r.id, r.member)).collect()
        };
        let open: Vec<_> = self.clients().flat_map(of).collect();
        open.into_iter().for_each(|(client, id, member)| self.listen(client, id, member));
    }

    fn listen(&mut self, client: ClientId, request: RequestId, member: MachineId) {
        let (here, there) = (Peer::Client(client), Peer::Member(member));
        let cut = self.network.is_cut(here, there) || self.network.is_cut(there, here);
        let silence = self.stream_mut(client, request, member).and_then(|s| s.silence.take());
        let silence = match silence {
            None if cut => {
                let due = Due::Silence { client, request, member };
                Some(self.queue.push(self.now + KEEPALIVE, self.moment, due))
            }
            Some(slot) if !cut => {
                self.queue.cancel(slot);
                self.answer_ping(client, request, member);
                None
            }
            other => other,
        };
        if let Some(stream) = self.stream_mut(client, request, member) {
            stream.silence = silence;
        }
    }

    /// Handles a link that works again. A process that doesn't know the connection resets it.
    fn answer_ping(&mut self, client: ClientId, id: RequestId, member: MachineId) {
        let machine = self.machine_mut(member);
        let (up, incarnation) = (machine.is_up(), machine.incarnation);
        let Some(stream) = self.stream_mut(client, id, member) else { return };
        let is_another = !up || stream.incarnation != incarnation;
        let waiting = self.client(client).and_then(|state| state.requests.get(&id));
        if let Some(id) = waiting.map(Outstanding::on_wire).filter(|_| is_another) {
            let body = Body::Refused { id, delivered: true };
            self.send(Peer::Member(member), Peer::Client(client), body);
        }
    }

    /// Handles a keepalive timeout. Returns `None` if the client has moved to another member since.
    pub(crate) fn silence(
        &mut self,
        client: ClientId,
        request: RequestId,
        member: MachineId,
    ) -> Option<Event> {
        self.stream_mut(client, request, member)?.silence = None;
        self.client_next(client, request, |c| {
            c.refused(request, Some(ClientError::ConnectionLost))
        });
        Some(Event::Timeout { client, request })
    }

    /// Sends a stream's packet again after an outsider dropped it, as TCP does.
    pub(crate) fn send_again(&mut self, packet: Packet) {
        let Packet { from, to, body, .. } = packet;
        self.put_on_way(from, to, self.now + RETRANSMISSION, body);
    }

    /// Discards a dead process's stream messages that were held back, because no process is left to send them again.
    pub(crate) fn forget_pushes(&mut self, member: MachineId) {
        let from = Peer::Member(member);
        self.network.held.retain(|p| p.from != from || !matches!(p.body, Body::Push { .. }));
    }

    fn stream_mut(
        &mut self,
        client: ClientId,
        request: RequestId,
        member: MachineId,
    ) -> Option<&mut Stream> {
        let waiting = self.client_mut(client)?.requests.get_mut(&request)?;
        (waiting.member == member).then_some(&mut waiting.stream)
    }
}

/// How long a client waits for a sign of life before it gives up the connection. gRPC pings every 10 s, because it accepts no
/// shorter `--keepalive-time` (etcdctl asks for 2 s), and then waits for `--keepalive-timeout`, 6 s.
pub(super) const KEEPALIVE: Time = Time::from_ms(16_000);

/// The deadline of a stream that has none.
pub const FOREVER: Time = Time(1 << 50);

/// The shortest time after which Linux sends a segment again (`TCP_RTO_MIN`).
const RETRANSMISSION: Time = Time::from_ms(200);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::etcd::server::{Effect, RangeRequest, RangeResponse, Request};
    use crate::sim::{Action, ClientError, Loss, Scenario};

    const CLIENT: Peer = Peer::Client(1);
    const N1: Peer = Peer::Member(MachineId(1));

    /// A client with a request that n1 keeps open. The test decides what n1 sends on the stream.
    struct Listener {
        world: World,
        heard: Vec<i64>,
    }

    impl Listener {
        /// If `read` is true, the request reads a key and may be sent again. Otherwise it deletes one.
        fn new(read: bool) -> Listener {
            let (world, _) = World::new(&Scenario::new(3, 1), false);
            let mut listener = Listener { world, heard: Vec::new() };
            listener.run(3_000);
            let request = match read {
                true => Request::Range(RangeRequest { key: "a".into(), ..Default::default() }),
                false => Request::DeleteRange(Default::default()),
            };
            let (endpoints, timeout) =
                ([1, 2].map(MachineId).to_vec(), Some(Time::from_ms(120_000)));
            listener.act(Action::Request { client: 1, request, endpoints, timeout });
            // n1 never sees the request, so it never answers
            listener.lose(CLIENT);
            listener
        }

        fn act(&mut self, action: Action) {
            let now = self.world.now();
            self.world.act(now, action).expect("it makes sense");
        }

        fn lose(&mut self, from: Peer) {
            let packet = self.world.packets().find(|p| p.from == from && p.is_of_client());
            let packet = packet.expect("it is on its way").id;
            self.act(Action::Drop { packet });
        }

        /// n1 sends these revisions, one message each.
        fn say(&mut self, revisions: impl IntoIterator<Item = i64>) {
            for revision in revisions {
                let mut response = RangeResponse::default();
                response.header.revision = revision;
                let to = stream();
                let push = Effect::Push(to, Box::new(Response::Range(response)));
                self.world.out.effects.push(push);
                self.world.collect(MachineId(1));
            }
        }

        /// Lets time pass, collects what the client receives, and returns the packets' losses.
        fn run(&mut self, ms: u64) -> Vec<Loss> {
            let until = self.world.now() + Time::from_ms(ms);
            let mut lost = Vec::new();
            while let Some(moment) = self.world.advance(until) {
                if let Event::Deliver { to: CLIENT, kind: crate::sim::PacketKind::Push, .. } =
                    moment.event
                {
                    let waiting = self.world.client(1).and_then(|c| c.requests.get(&1));
                    let stream = waiting.map(|waiting| &waiting.stream);
                    let arrived = stream.map_or(&[][..], Stream::arrived);
                    self.heard.extend(arrived.iter().map(|r| r.header().revision));
                } else if let Event::Lost { to: CLIENT, why, .. } = moment.event {
                    lost.push(why);
                }
            }
            self.world.now = until;
            lost
        }

        /// The member that the request is waiting for, and how often the request was sent.
        fn waits(&self) -> Option<(u64, u32)> {
            let waiting = self.world.client(1).and_then(|c| c.requests.get(&1));
            waiting.map(|waiting| (waiting.member.0, waiting.attempts))
        }

        fn outcome(&self) -> Option<ClientError> {
            let outcome = self.world.client(1).and_then(|client| client.outcome(1));
            outcome.and_then(|outcome| outcome.clone().err())
        }
    }

    impl crate::sim::Packet {
        fn is_of_client(&self) -> bool {
            matches!((self.from, self.to), (Peer::Client(_), _) | (_, Peer::Client(_)))
        }
    }

    fn cut(from: Peer, to: Peer) -> Action {
        Action::Cut { from, to }
    }

    #[test]
    fn a_message_of_a_stream_does_not_end_the_request() {
        let mut listener = Listener::new(false);
        listener.say([2, 3]);
        listener.run(1_000);
        listener.say([4]);
        listener.run(1_000);
        assert_eq!(listener.heard, [2, 3, 4]);
        assert_eq!((listener.waits(), listener.outcome()), (Some((1, 1)), None));
    }

    #[test]
    fn what_is_delayed_is_not_overtaken() {
        let mut listener = Listener::new(false);
        listener.say([2, 3, 4]);
        let first = listener.world.packets().find(|p| p.to == CLIENT).expect("it is sent").id;
        listener.act(Action::Delay { packet: first, by: Time::from_ms(500) });
        listener.run(400);
        assert!(listener.heard.is_empty());
        listener.run(600);
        assert_eq!(listener.heard, [2, 3, 4]);
    }

    #[test]
    fn what_is_taken_out_is_sent_again() {
        let mut listener = Listener::new(false);
        listener.say([2, 3]);
        listener.lose(N1);
        listener.run(190);
        assert!(listener.heard.is_empty());
        listener.run(100);
        assert_eq!(listener.heard, [2, 3]);
    }

    #[test]
    fn a_short_cut_loses_nothing_and_a_long_one_ends_the_stream() {
        for (ms, heard, waits) in [(15_000, vec![2, 3, 4], (1, 1)), (17_000, vec![2], (2, 2))] {
            let mut listener = Listener::new(true);
            listener.say([2]);
            listener.run(1_000);
            listener.act(cut(N1, CLIENT));
            // a second cut changes nothing
            listener.run(1_000);
            listener.act(cut(CLIENT, N1));
            listener.act(cut(CLIENT, Peer::Member(MachineId(2))));
            listener.say([3, 4]);
            assert_eq!(listener.run(ms - 1_000), []);
            assert_eq!(listener.heard, [2], "{ms} ms");
            listener.act(Action::Heal);
            listener.run(1_000);
            assert_eq!(listener.heard, heard, "{ms} ms");
            assert_eq!(listener.waits(), Some(waits), "{ms} ms");
        }
    }

    #[test]
    fn a_stream_that_begins_on_a_cut_link_ends_too() {
        let mut listener = Listener::new(false);
        listener.act(cut(N1, CLIENT));
        listener.say([2]);
        listener.run(15_900);
        assert_eq!(listener.outcome(), None);
        listener.run(200);
        assert_eq!(listener.outcome(), Some(ClientError::ConnectionLost));
    }

    #[test]
    fn two_short_cuts_are_no_long_one() {
        let mut listener = Listener::new(true);
        listener.say([2]);
        listener.run(1_000);
        for _ in 0..2 {
            listener.act(cut(N1, CLIENT));
            listener.run(10_000);
            listener.act(Action::Mend { from: N1, to: CLIENT });
            listener.run(10);
        }
        listener.say([3]);
        listener.run(1_000);
        assert_eq!((listener.heard.as_slice(), listener.waits()), (&[2, 3][..], Some((1, 1))));
    }

    #[test]
    fn a_stream_ends_with_its_process() {
        let mut listener = Listener::new(true);
        listener.say([2]);
        listener.run(1_000);
        listener.act(cut(CLIENT, Peer::Member(MachineId(2))));
        listener.act(Action::Crash { member: MachineId(1) });
        listener.run(1_000);
        assert_eq!(listener.waits(), Some((2, 2)), "it goes on at the next endpoint");
        // after its restart, n1 knows nothing about the stream
        listener.act(Action::Restart { member: MachineId(1) });
        listener.say([9]);
        listener.run(1_000);
        assert_eq!(listener.heard, [2]);
    }

    #[test]
    fn a_process_that_died_behind_a_cut_is_found_out_when_the_link_is_mended() {
        for restart in [true, false] {
            let mut listener = Listener::new(false);
            listener.say([2]);
            listener.run(1_000);
            listener.act(cut(N1, CLIENT));
            listener.say([3]);
            listener.run(100);
            listener.act(Action::Crash { member: MachineId(1) });
            if restart {
                listener.act(Action::Restart { member: MachineId(1) });
            }
            listener.run(1_000);
            assert_eq!(listener.outcome(), None, "nobody could tell the client");
            listener.act(Action::Mend { from: N1, to: CLIENT });
            listener.run(1_000);
            assert_eq!(listener.heard, [2], "and what it had not delivered is gone");
            assert_eq!(listener.outcome(), Some(ClientError::ConnectionLost));
        }
    }

    #[test]
    fn nobody_hears_what_is_said_after_the_end() {
        let mut listener = Listener::new(false);
        listener.say([2]);
        listener.run(1_000);
        let reply = Effect::Reply(stream(), Ok(gone()));
        listener.world.out.effects.push(reply);
        listener.world.collect(MachineId(1));
        listener.run(1_000);
        assert_eq!(listener.waits(), None);
        listener.say([3]);
        let to_n1 =
            |packet: &&Packet| packet.to == N1 && matches!(packet.body, Body::Cancel { .. });
        assert_eq!(listener.world.packets().filter(to_n1).count(), 1, "the member is told so");
        listener.run(1_000);
        assert_eq!(listener.heard, [2]);
    }

    fn stream() -> ReplyTo {
        ReplyTo {
            caller: CLIENT,
            request: 1,
            deadline: Time(0),
            token: None,
            method: Default::default(),
            arrived: Time(0),
        }
    }

    fn gone() -> Response {
        Response::Range(RangeResponse::default())
    }
}
