//! `grpc c2 n1 Put CgFhEgEx --timeout=5s`: the message of a real program, as a line. Recordings of a live cluster consist of these.

use super::{
    parse::{Args, MEMBER},
    quoted::quote,
    value::{bounded, client, number},
};
use crate::{
    base::{encoding::base64, quote::go},
    etcd::{
        clientv3::Relayed,
        etcdctl::{Flag, Takes, flag, node},
        server::{GrpcMessage, Request},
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
];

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
            message,
            stream: self.flag(&words, "stream", number)?,
            token: words.text("token").map(|(token, _)| token),
            timeout: self.flag(&words, "timeout", bounded)?,
        };
        Ok(Command::Act(Action::Relay { client, relayed: Box::new(relayed) }))
    }
}

/// Returns the line of a real program's message.
pub(super) fn line(client: ClientId, relayed: &Relayed) -> String {
    let Relayed { member, message, stream, token, timeout } = relayed;
    let (_, method) = message.request().method().names();
    let words = [
        Some(base64::STANDARD.encode(message.bytes())).filter(|code| !code.is_empty()),
        timeout.map(|timeout| format!("--timeout={timeout}")),
        token.as_ref().map(|token| format!("--token={}", quote(token.as_bytes()))),
        message.needs_leader().then(|| "--require-leader".into()),
        stream.map(|stream| format!("--stream={stream}")),
    ];
    let head = format!("grpc c{client} {member} {method}");
    words.into_iter().flatten().fold(head, |line, word| line + " " + &word)
}
