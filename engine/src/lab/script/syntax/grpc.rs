//! `grpc c2 n1 Put CgFhEgEx --timeout=5s`: the message of a real program, as a line. Recordings of a live cluster consist of these.

use super::{
    parse::{Args, MEMBER},
    quoted::quote,
    value::{bounded, client, lookup, name_of, number},
};
use crate::{
    base::{encoding::base64, quote::go},
    etcd::{
        etcdctl::{Flag, Takes, flag, node},
        server::{GrpcMessage, Relayed, Request, Tcp},
    },
    lab::script::{Command, ParseError},
    sim::{Action, ClientId},
};

/// The flags of `grpc`.
const FLAGS: &[Flag] = &[
    flag("timeout", Takes::Text),
    flag("token", Takes::Text),
    flag("require-leader", Takes::Bool),
    flag("stream", Takes::Text),
    flag("tcp", Takes::Text),
];

const TCP: [(&str, Tcp); 3] =
    [("sends", Tcp::Sends), ("stalls", Tcp::Stalls), ("reads", Tcp::Reads)];

impl Args<'_> {
    pub(super) fn grpc(&mut self) -> Result<Command, ParseError> {
        let (client, member) = (self.take("CLIENT", client)?, self.take(MEMBER, node)?);
        let empty = self.take("METHOD", |name| {
            let message = text!("etcd has no method called {}", go(name.as_bytes()));
            Request::of_method(name).ok_or((message, text!("write a name such as Put or Range")))
        })?;
        let words = self.words(FLAGS)?;
        self.at_most(1, &words)?;
        let (at, code) = words.words.first().map_or((0, &[][..]), |(at, code)| (*at, code));
        let message = self.read(at, code, |code| {
            let bytes = base64::STANDARD.decode(code.trim_end_matches('=')).ok();
            let read = |bytes: Vec<u8>| {
                GrpcMessage::read(empty.clone(), &bytes, words.on("require-leader")).ok()
            };
            let message = text!("this isn't a {}", empty.name());
            bytes.and_then(read).ok_or((message, text!("write its protobuf bytes in base64")))
        })?;
        let relayed = Relayed {
            member,
            bytes: message.bytes().to_vec(),
            needs_leader: message.needs_leader(),
            stream: self.flag(&words, "stream", number)?,
            token: words.text("token").map(|(token, _)| token),
            timeout: self.flag(&words, "timeout", bounded)?,
            tcp: self.flag(&words, "tcp", |name| {
                let message = text!("a connection can't do {}", go(name.as_bytes()));
                lookup(&TCP, name).ok_or((message, text!("write sends, stalls or reads")))
            })?,
        };
        Ok(Command::Act(Action::Relay { client, request: message.request().clone(), relayed }))
    }
}

/// Returns the line of a real program's message.
pub(super) fn line(client: ClientId, request: &Request, relayed: &Relayed) -> String {
    let Relayed { member, bytes, needs_leader, stream, token, timeout, tcp } = relayed;
    let (_, method) = request.method().names();
    let words = [
        Some(base64::STANDARD.encode(bytes)).filter(|code| !code.is_empty()),
        timeout.map(|timeout| format!("--timeout={timeout}")),
        token.as_ref().map(|token| format!("--token={}", quote(token.as_bytes()))),
        needs_leader.then(|| "--require-leader".into()),
        stream.map(|stream| format!("--stream={stream}")),
        tcp.map(|tcp| format!("--tcp={}", name_of(&TCP, &tcp))),
    ];
    let head = format!("grpc c{client} {member} {method}");
    words.into_iter().flatten().fold(head, |line, word| line + " " + &word)
}

#[cfg(test)]
mod tests {
    use crate::{
        lab::script::{parse, run_line},
        sim::{ClientError, Scenario, timeline::Timeline},
    };

    #[test]
    fn a_message_prints_as_it_was_read() {
        for line in [
            "grpc c2 n1 Put CgFhEgEx --timeout=4999.871ms --token=\"a b.7\"",
            "grpc c9 n3 Watch GgA= --require-leader --stream=4",
            "grpc c2 n1 Status",
            "grpc c2 n1 Watch --stream=4 --tcp=stalls",
        ] {
            assert_eq!(parse(line).map(|it| it.map(|it| it.to_string())), Ok(Some(line.into())));
        }
        for line in ["grpc c2 n1 Pat", "grpc c2 n1 Put CgVh", "grpc c2 n1 Put *", "grpc c2 n1"] {
            assert!(parse(line).is_err(), "{line}");
        }
    }

    /// Plays lines with and without `--tcp` in place of `TCP`, and returns what `look` finds after each.
    fn with_and_without_tcp<T>(lines: &str, look: impl Fn(&Timeline) -> T) -> [T; 2] {
        ["--tcp=sends", ""].map(|flag| {
            let mut timeline = Timeline::new(Scenario::new(3, 7));
            let lines = format!("run until leader; run 1s; {}", lines.replace("TCP", flag));
            assert!(run_line(&mut timeline, &lines).ok, "{lines}");
            look(&timeline)
        })
    }

    #[test]
    fn tcp_loses_neither_a_request_nor_its_answer() {
        for link in ["c2 -> n1", "n1 -> c2"] {
            let lines = format!("grpc c2 n1 Put CgFhEgEx TCP; cut {link}; run 1s; heal; run 1s");
            let revision = |it: &Timeline| Some(it.outcome(2, 1)?.as_ref().ok()?.header().revision);
            assert_eq!(with_and_without_tcp(&lines, revision), [Some(2), None], "{link}");
        }
    }

    #[test]
    fn a_stopping_member_waits_seven_seconds_for_a_stream_over_tcp() {
        let lines = "grpc c2 n1 Watch CgMKAWE= TCP; run 1s; shutdown n1";
        let seconds = |it: &Timeline| it.now().since(it.acts()[1].at).us() / 1_000_000;
        assert_eq!(with_and_without_tcp(lines, seconds), [7, 0]);
    }

    #[test]
    fn a_real_request_is_sent_once_and_only_continues_its_own_stream() {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        let lines = "run until leader; run 1s; crash n3; grpc c2 n3 Range CgFh; grpc c2 n1 Watch CgMKAWE=; \
            grpc c2 n2 Watch CgMKAWE=; run 1s; cancel c2 3; put a 1; run 1s";
        assert!(run_line(&mut timeline, lines).ok);
        assert_eq!(timeline.outcome(2, 1), Some(&Err(ClientError::ConnectionLost)));
        let open = timeline.world().client(2).into_iter().flat_map(|it| it.requests.values());
        assert_eq!(open.map(|it| (it.id, it.stream.got())).collect::<Vec<_>>(), [(2, 2)]);
        let mut goes_on = |line: &str| run_line(&mut timeline, &format!("grpc c2 n1 {line}")).ok;
        let lines = ["Watch GgA= --stream=2", "Watch GgA= --stream=3", "Put CgFh --stream=2"];
        assert_eq!(lines.map(&mut goes_on), [true, false, false]);
    }
}
