//! What TCP does for a stream from a member to a client: it numbers the messages, and notices a link that stays cut.

use crate::{
    base::MachineId,
    etcd::{
        clientv3::stream::KEEPALIVE,
        server::{ReplyTo, Response},
    },
    sim::{Body, ClientId, Due, Peer, RequestId, World},
};

impl World {
    /// Sends a member's message on the stream of a request, which stays open.
    pub(crate) fn push_to_stream(&mut self, member: MachineId, to: ReplyTo, response: Response) {
        let Peer::Client(client) = to.caller else {
            unreachable!("members hold no streams of requests with each other")
        };
        let incarnation = self.machine_mut(member).incarnation;
        let state = self.client_or_new(client);
        let id = state.of_wire(to.request).map_or(0, |waiting| waiting.id);
        let Some(stream) = state.stream(id, member) else {
            // the client has ended the request or moved it to another member, so it resets the stream
            return self.send(to.caller, Peer::Member(member), Body::Cancel { id: to.request });
        };
        stream.sent += 1;
        stream.incarnation = incarnation;
        let number = stream.sent;
        self.send(Peer::Member(member), to.caller, Body::Push { id: to.request, number, response });
        if number == 1 {
            self.listen_to_stream(client, id, member);
        }
    }

    /// Starts or stops the keepalive timeout of every open stream, because links or processes may have changed.
    pub(crate) fn listen_to_streams(&mut self) {
        let mut open = Vec::new();
        for client in self.clients() {
            let streams = client.requests.values().filter(|it| it.stream.sent > 0);
            open.extend(streams.map(|it| (client.id, it.id, it.member)));
        }
        for (client, request, member) in open {
            self.listen_to_stream(client, request, member);
        }
    }

    fn listen_to_stream(
        &mut self,
        client: ClientId,
        request: RequestId,
        member: MachineId,
    ) -> Option<()> {
        if self.client(client)?.relayed(request).is_some() {
            return None; // a real program sends its own pings
        }
        let (here, there) = (Peer::Client(client), Peer::Member(member));
        let cut = self.network.is_cut(here, there) || self.network.is_cut(there, here);
        let stream = self.client_or_new(client).stream(request, member)?;
        let (silence, incarnation) = (stream.silence, stream.incarnation);
        let silence = match silence {
            None if cut => {
                let due = Due::Silence { client, request, member };
                Some(self.queue.push(self.now + KEEPALIVE, self.moment, due))
            }
            Some(slot) if !cut => {
                self.queue.cancel(slot);
                // the link works again, and a process that doesn't know the connection resets it
                if self.running(member, incarnation).is_none() {
                    let id = self.client(client)?.requests.get(&request)?.on_wire();
                    self.send(there, here, Body::Refused { id, delivered: true });
                }
                None
            }
            other => other,
        };
        self.client_or_new(client).stream(request, member)?.silence = silence;
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Time;
    use crate::etcd::server::{Effect, RangeRequest, RangeResponse, Request};
    use crate::sim::{Action, ClientError, Event, Loss, Packet, Scenario, Stream};

    const CLIENT: Peer = Peer::Client(1);
    const N1: Peer = Peer::Member(MachineId(1));

    /// A client with a request that n1 keeps open. The test decides what n1 sends on the stream.
    struct Listener {
        world: World,
        received: Vec<i64>,
    }

    impl Listener {
        /// If `read` is true, the request reads a key and may be sent again. Otherwise it deletes one.
        fn new(read: bool) -> Listener {
            let (world, _) = World::new(&Scenario::new(3, 1), false);
            let mut listener = Listener { world, received: Vec::new() };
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
        fn push(&mut self, revisions: impl IntoIterator<Item = i64>) {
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
                    self.received.extend(arrived.iter().map(|r| r.header().revision));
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
        listener.push([2, 3]);
        listener.run(1_000);
        listener.push([4]);
        listener.run(1_000);
        assert_eq!(listener.received, [2, 3, 4]);
        assert_eq!((listener.waits(), listener.outcome()), (Some((1, 1)), None));
    }

    #[test]
    fn a_delayed_message_is_not_overtaken() {
        let mut listener = Listener::new(false);
        listener.push([2, 3, 4]);
        let first = listener.world.packets().find(|p| p.to == CLIENT).expect("it is sent").id;
        listener.act(Action::Delay { packet: first, by: Time::from_ms(500) });
        listener.run(400);
        assert!(listener.received.is_empty());
        listener.run(600);
        assert_eq!(listener.received, [2, 3, 4]);
    }

    #[test]
    fn a_dropped_message_is_sent_again() {
        let mut listener = Listener::new(false);
        listener.push([2, 3]);
        listener.lose(N1);
        listener.run(190);
        assert!(listener.received.is_empty());
        listener.run(100);
        assert_eq!(listener.received, [2, 3]);
    }

    #[test]
    fn a_short_cut_loses_nothing_and_a_long_one_ends_the_stream() {
        for (ms, received, waits) in [(15_000, vec![2, 3, 4], (1, 1)), (17_000, vec![2], (2, 2))] {
            let mut listener = Listener::new(true);
            listener.push([2]);
            listener.run(1_000);
            listener.act(cut(N1, CLIENT));
            // a second cut changes nothing
            listener.run(1_000);
            listener.act(cut(CLIENT, N1));
            listener.act(cut(CLIENT, Peer::Member(MachineId(2))));
            listener.push([3, 4]);
            assert_eq!(listener.run(ms - 1_000), []);
            assert_eq!(listener.received, [2], "{ms} ms");
            listener.act(Action::Heal);
            listener.run(1_000);
            assert_eq!(listener.received, received, "{ms} ms");
            assert_eq!(listener.waits(), Some(waits), "{ms} ms");
        }
    }

    #[test]
    fn a_stream_that_begins_on_a_cut_link_ends_too() {
        let mut listener = Listener::new(false);
        listener.act(cut(N1, CLIENT));
        listener.push([2]);
        listener.run(15_900);
        assert_eq!(listener.outcome(), None);
        listener.run(200);
        assert_eq!(listener.outcome(), Some(ClientError::ConnectionLost));
    }

    #[test]
    fn two_short_cuts_are_no_long_one() {
        let mut listener = Listener::new(true);
        listener.push([2]);
        listener.run(1_000);
        for _ in 0..2 {
            listener.act(cut(N1, CLIENT));
            listener.run(10_000);
            listener.act(Action::Mend { from: N1, to: CLIENT });
            listener.run(10);
        }
        listener.push([3]);
        listener.run(1_000);
        assert_eq!((listener.received.as_slice(), listener.waits()), (&[2, 3][..], Some((1, 1))));
    }

    #[test]
    fn a_stream_ends_with_its_process() {
        let mut listener = Listener::new(true);
        listener.push([2]);
        listener.run(1_000);
        listener.act(cut(CLIENT, Peer::Member(MachineId(2))));
        listener.act(Action::Crash { member: MachineId(1) });
        listener.run(1_000);
        assert_eq!(listener.waits(), Some((2, 2)), "it continues at the next endpoint");
        // after its restart, n1 knows nothing about the stream
        listener.act(Action::restart(MachineId(1)));
        listener.push([9]);
        listener.run(1_000);
        assert_eq!(listener.received, [2]);
    }

    #[test]
    fn a_process_that_died_behind_a_cut_is_found_out_when_the_link_is_mended() {
        for restart in [true, false] {
            let mut listener = Listener::new(false);
            listener.push([2]);
            listener.run(1_000);
            listener.act(cut(N1, CLIENT));
            listener.push([3]);
            listener.run(100);
            listener.act(Action::Crash { member: MachineId(1) });
            if restart {
                listener.act(Action::restart(MachineId(1)));
            }
            listener.run(1_000);
            assert_eq!(listener.outcome(), None, "nobody could tell the client");
            listener.act(Action::Mend { from: N1, to: CLIENT });
            listener.run(1_000);
            assert_eq!(listener.received, [2], "and what it had not delivered is gone");
            assert_eq!(listener.outcome(), Some(ClientError::ConnectionLost));
        }
    }

    #[test]
    fn a_message_after_the_end_is_not_received() {
        let mut listener = Listener::new(false);
        listener.push([2]);
        listener.run(1_000);
        let reply = Effect::Reply(stream(), Ok(gone()));
        listener.world.out.effects.push(reply);
        listener.world.collect(MachineId(1));
        listener.run(1_000);
        assert_eq!(listener.waits(), None);
        listener.push([3]);
        let to_n1 =
            |packet: &&Packet| packet.to == N1 && matches!(packet.body, Body::Cancel { .. });
        assert_eq!(listener.world.packets().filter(to_n1).count(), 1, "the client cancels it");
        listener.run(1_000);
        assert_eq!(listener.received, [2]);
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
