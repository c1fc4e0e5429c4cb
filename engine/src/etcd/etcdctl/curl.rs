//! `curl`: asks one member over HTTP for its health or its metrics, or sends a request through the JSON gateway.
//!
//! Left out: streams other than the renewal of a lease, and the services for locks and elections.

use super::{
    ArgError, Call, Credentials, Flag, Printed, Stream, Takes, Words,
    dial::place,
    flag,
    gateway::{self, Refusal},
    parse::line::Typed,
    send_to::SendTo,
};
use crate::{
    base::{MachineId, Release, Time, quote::lossy},
    etcd::server::{HealthRequest, Request, Response, RpcError, Token, machine_of_peer_url},
};

/// What only a call from curl has.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Http {
    options: Options,
    /// The gateway passes the metadata `hasleader` on.
    needs_leader: bool,
}

/// How curl prints an answer.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
struct Options {
    /// The gateway's answer to a request that it can't read.
    refusal: Option<Refusal>,
    /// `--fail`
    fails: bool,
    /// `--output`: the body isn't printed.
    is_quiet: bool,
    /// `--write-out`
    write_out: String,
}

impl Call {
    /// Returns true for a call of curl that a member without a leader refuses.
    pub(crate) fn needs_leader(&self) -> bool {
        self.http.as_ref().is_some_and(|http| http.needs_leader)
    }
}

/// What a line of curl asks for.
pub enum Curl {
    Call(Box<Call>),
    /// `/metrics`, which follows from the recording.
    Metrics(MachineId),
}

const fn short(letter: char, name: &'static str, takes: Takes) -> Flag {
    Flag { short: Some(letter), ..flag(name, takes) }
}

/// The flags of `curl`.
pub(crate) const FLAGS: &[Flag] = &[
    short('X', "request", Takes::Text),
    short('d', "data", Takes::Text),
    short('H', "header", Takes::Text),
    short('m', "max-time", Takes::Text),
    short('w', "write-out", Takes::Text),
    short('o', "output", Takes::Text),
    short('f', "fail", Takes::Bool),
    short('s', "silent", Takes::Bool),
    short('S', "show-error", Takes::Bool),
    short('N', "no-buffer", Takes::Bool),
    short('L', "location", Takes::Bool),
    short('k', "insecure", Takes::Bool),
    short('E', "cert", Takes::Text),
    flag("key", Takes::Text),
    flag("cacert", Takes::Text),
    flag("data-raw", Takes::Text),
    flag("connect-timeout", Takes::Text),
];

/// Parses the words after `curl`. `at` is the member on whose machine it's typed.
///
/// # Errors
/// An unknown flag, a missing address, or a path that needs a stream.
pub fn parse(args: &[Vec<u8>], at: Option<MachineId>) -> Result<Curl, ArgError> {
    // this comes first, because no other flag would make a watch work
    if let Some(at) = args.iter().position(|word| is_watch(&lossy(word))) {
        let error =
            ArgError::new(at, 2, text!("curl can't watch here, because it only reads one answer"));
        return Err(error.remedy(text!("use etcdctl watch, with -w json to see all fields")));
    }
    let words = Words::parse(args, FLAGS)?;
    let [(url_at, url)] = words.words.as_slice() else {
        let error = ArgError::new(words.len, 2, text!("curl needs one address"));
        return Err(error.remedy(text!("write curl n1/health")));
    };
    let url = lossy(url);
    let host_at = url.find("://").map_or(0, |at| at + 3);
    let (endpoint, path) =
        url.split_at(url[host_at..].find('/').map_or(url.len(), |at| host_at + at));
    // kubeadm also serves metrics and probes at port 2381
    let endpoint = endpoint.replace(":2381", ":2379");
    let body = words.value("data").or(words.value("data-raw")).map(|(body, _)| body);
    let method = words
        .text("request")
        .map_or(if body.is_some() { "POST" } else { "GET" }.into(), |(method, _)| method);
    let peer = machine_of_peer_url(&format!("http://{}", &endpoint[host_at..]));
    let at_peer_port = peer.is_some();
    let plain =
        Request::Health(HealthRequest { path: path.into(), method: method.clone(), at_peer_port });
    let (mut request, refusal) = match gateway::below(path).filter(|_| !at_peer_port) {
        Some(path) if is_stream(path) => {
            let error = ArgError::new(*url_at, 2, text!("curl can't reach this service here"));
            return Err(error.remedy(text!(
                "use etcdctl: watch, lock, elect, lease keep-alive or snapshot save"
            )));
        }
        Some(path) => match gateway::request(&method, path, body.unwrap_or_default()) {
            Ok(message) => (message.request().clone(), None),
            Err(answer) => (plain, Some(answer)),
        },
        None => (plain, None),
    };

    // only the gateway turns a header into gRPC's metadata
    let needs_leader = !matches!(request, Request::Health(_))
        && header(&words, "grpc-metadata-hasleader").is_some_and(|value| value == "true");
    if let Request::LeaseKeepAlive(renewal) = &mut request {
        renewal.require_leader = needs_leader;
    }

    let write_out =
        words.text("write-out").map(|(text, _)| text.replace("\\n", "\n")).unwrap_or_default();
    let is_quiet = words.text("output").is_some_and(|(file, _)| file != "-");
    let seconds = words
        .text("max-time")
        .and_then(|(text, _)| super::parse::value::span(&format!("{text}s")).ok());
    let options = Options { refusal, fails: words.on("fail"), is_quiet, write_out };
    let mut call = Call {
        how: SendTo::Once,
        endpoints: vec![peer.unwrap_or_else(|| place(&endpoint, false))],
        named: vec![endpoint],
        timeout: Some(seconds.unwrap_or(MAX_TIME)),
        credentials: header(&words, "authorization").map(|it| Credentials::Token(Token::new(&it))),
        http: Some(Box::new(Http { options, needs_leader })),
        typed: Typed { words: [&["curl".into()], args].concat().into(), ..Typed::default() },
        ..Call::new(request)
    };
    at.into_iter().for_each(|machine| call.typed_at(machine));
    Ok(if path == "/metrics" && !at_peer_port {
        Curl::Metrics(call.endpoints[0])
    } else {
        Curl::Call(Box::new(call))
    })
}

/// Returns true if a word is the address of the gateway's watch.
fn is_watch(word: &str) -> bool {
    let address = word.split_once("://").map_or(word, |(_, rest)| rest);
    let path = address.find('/').and_then(|at| gateway::below(&address[at..]));
    !word.contains(['{', ' ']) && path.is_some_and(|path| path.starts_with("watch"))
}

fn is_stream(path: &str) -> bool {
    let streams = ["watch", "lock/", "election/", "maintenance/snapshot"];
    streams.iter().any(|it| path.starts_with(it))
}

/// curl would wait forever, but no answer of etcd takes this long.
const MAX_TIME: Time = Time::from_ms(10_000);

fn header(words: &Words, wanted: &str) -> Option<String> {
    words.flags.iter().filter(|(name, ..)| *name == "header").find_map(|(_, header, _)| {
        let header = lossy(header);
        let (name, value) = header.split_once(':')?;
        name.eq_ignore_ascii_case(wanted).then(|| value.trim().into())
    })
}

impl Http {
    /// Returns what curl prints for the answer of a member that runs `release`. `None` means that no answer came.
    pub(crate) fn print(
        &self,
        call: &Call,
        release: &Release,
        answer: Option<Result<&Response, &RpcError>>,
    ) -> Printed {
        let options = &self.options;
        let mut printed = Printed::default();
        let (status, body) = match (answer, &options.refusal) {
            (None, _) => (0, String::new()),
            (Some(_), Some(refusal)) => refusal.answer(release),
            (Some(answer), None) => gateway::answer(&call.request, answer, release),
        };
        let failure = match status {
            0 => {
                let host = super::dial::authority(&call.named.concat());
                Some((7, format!("Failed to connect to {host}: Couldn't connect to server")))
            }
            400.. if options.fails => {
                Some((22, format!("The requested URL returned error: {status}")))
            }
            _ => None,
        };
        if let Some((code, error)) = failure {
            printed.put(Stream::Err, format!("curl: ({code}) {error}\n"));
            printed.code = code;
        } else if !options.is_quiet {
            printed.put(Stream::Out, body);
        }
        printed
            .put(Stream::Out, options.write_out.replace("%{http_code}", &format!("{status:03}")));
        printed
    }
}
