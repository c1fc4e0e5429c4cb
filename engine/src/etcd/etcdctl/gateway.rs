//! etcd's JSON gateway, which turns HTTP requests below `/v3/` into gRPC. Keys and values are in base64, and numbers of 64 bits are
//! strings. The releases differ in the wording of errors: see [`Release::has_old_gateway`].

use crate::{
    base::{
        Release,
        encoding::{
            base64::{STANDARD, URL},
            json::{Json, quote},
            message::{self, Item, Message},
            wire::Value,
        },
    },
    etcd::server::{Code, GrpcMessage, HealthRequest, Request, Response, RpcError},
};

/// The status and the body of an HTTP answer.
pub type Answer = (u32, String);

/// The reason why the gateway can't make a request from what it got.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Refusal {
    NoSuchPath,
    NotPost,
    /// The body can't be read. `old` is the message of the old gateway, if that's another one.
    Body {
        message: String,
        old: Option<String>,
    },
}

impl Refusal {
    fn body(message: String) -> Refusal {
        Refusal::Body { message, old: None }
    }

    /// Returns the answer of a member that runs this release.
    pub(super) fn answer(&self, release: &Release) -> Answer {
        match (self, release.has_old_gateway()) {
            (Refusal::NoSuchPath, true) => (404, "Not Found\n".into()),
            (Refusal::NoSuchPath, false) => failure(Code::NotFound, "Not Found", release),
            (Refusal::NotPost, true) => (405, "Method Not Allowed\n".into()),
            (Refusal::NotPost, false) => {
                failure(Code::Unimplemented, "Method Not Allowed", release)
            }
            (Refusal::Body { old: Some(message), .. }, true)
            | (Refusal::Body { message, .. }, _) => {
                failure(Code::InvalidArgument, message, release)
            }
        }
    }
}

/// The paths that don't follow from the name of their method, after `/v3/`.
const PATHS: [(&str, &str); 7] = [
    ("Compact", "kv/compaction"),
    ("AuthEnable", "auth/enable"),
    ("AuthDisable", "auth/disable"),
    ("AuthStatus", "auth/status"),
    ("UserChangePassword", "auth/user/changepw"),
    ("MoveLeader", "maintenance/transfer-leadership"),
    ("Watch", "watch"),
];

/// Returns the path of a request, such as `kv/range` or `auth/role/grant`.
pub fn path_of(request: &Request) -> String {
    let (service, method) = request.method().names();
    if let Some((_, path)) = PATHS.iter().find(|(name, _)| *name == method) {
        return path.to_string();
    }
    let group =
        ["Lease", "Member", "User", "Role"].into_iter().find(|group| method.starts_with(group));
    let path = match group.map(|group| (group, &method[group.len()..])) {
        Some(("Lease", rest)) => format!("lease/{rest}"),
        Some((group, rest)) => format!(
            "{service}/{group}/{}",
            rest.trim_end_matches("Role").trim_end_matches("Permission")
        ),
        None => format!("{service}/{method}"),
    };
    path.to_ascii_lowercase()
}

/// Returns the rest of a path that leads to the gateway.
pub(super) fn below(path: &str) -> Option<&str> {
    ["/v3/", "/v3beta/"].iter().find_map(|version| path.strip_prefix(version))
}

/// Reads a request from the path after `/v3/` and the body.
pub(super) fn request(method: &str, path: &str, body: &[u8]) -> Result<GrpcMessage, Refusal> {
    let path = if path.starts_with("kv/lease/") { &path[3..] } else { path };
    let is_it = |it: &Request| {
        !matches!(it, Request::Health(_)) && !it.is_range_stream() && path_of(it) == path
    };
    let empty = Request::of_methods().into_iter().find(is_it).ok_or(Refusal::NoSuchPath)?;
    if method != "POST" {
        return Err(Refusal::NotPost);
    }
    let bytes = empty.clone().wire_bytes(|message| fill_from(message, body))?;
    GrpcMessage::read(empty, &bytes, false).map_err(|error| Refusal::body(error.to_string()))
}

/// Reads the first value of a body into a message. The gateway ignores the rest.
fn fill_from(message: &mut dyn Message, body: &[u8]) -> Result<(), Refusal> {
    if body.trim_ascii().is_empty() {
        return Ok(());
    }
    let (json, _) =
        Json::parse_first(body).map_err(|error| Refusal::body(syntax_error(body, error.at)))?;
    fill(message, &json, body)
}

/// Reads a body into the message of a service that isn't the engine's.
///
/// # Errors
/// The gateway's answer to a body that it can't read.
pub fn read_into(message: &mut dyn Message, body: &[u8], release: &Release) -> Result<(), Answer> {
    fill_from(message, body).map_err(|refusal| refusal.answer(release))
}

/// Returns the length of the first message in the body of a stream, if there's a whole one.
pub fn message_length(body: &[u8]) -> Option<usize> {
    Json::parse_first(body).ok().map(|(_, length)| length)
}

/// Returns the message that an HTTP request stands for at the client port of a member that runs `release`.
///
/// # Errors
/// The gateway's answer to a request that it can't read.
pub fn read(
    method: &str,
    path: &str,
    body: &[u8],
    release: &Release,
) -> Result<GrpcMessage, Answer> {
    let message = match below(path.split('?').next().unwrap_or(path)) {
        Some(path) => request(method, path, body),
        None => {
            let probe =
                HealthRequest { path: path.into(), method: method.into(), at_peer_port: false };
            GrpcMessage::read(Request::Health(Default::default()), &message::encode(&probe), false)
                .map_err(|error| Refusal::body(error.to_string()))
        }
    };
    message.map_err(|refusal| refusal.answer(release))
}

/// Returns what a member that runs `release` sends over HTTP for one response or error.
pub fn answer(
    request: &Request,
    answer: Result<&Response, &RpcError>,
    release: &Release,
) -> Answer {
    match (answer, request) {
        (Ok(Response::Health(answer)), _) => (answer.status, answer.body.clone()),
        (_, Request::LeaseKeepAlive(_) | Request::Watch(_) | Request::Snapshot(_)) => {
            streamed(request, answer, release)
        }
        (Ok(response), _) => {
            let mut body = String::new();
            response.each_part(request, &mut |it| body += &json(it));
            (200, body)
        }
        (Err(error), Request::Health(probe)) => probe.failed(error, release),
        (Err(failed), _) => error(failed, release),
    }
}

/// Words a mistake in JSON as Go does.
fn syntax_error(body: &[u8], at: usize) -> String {
    let Some(byte) = body.get(at) else { return "unexpected EOF".into() };
    let context = match body[..at].trim_ascii_end().last() {
        Some(b'{' | b',') => "looking for beginning of object key string",
        None | Some(b':' | b'[') => "looking for beginning of value",
        Some(_) => "after object key:value pair",
    };
    format!("invalid character '{}' {context}", byte.escape_ascii())
}

/// Reads an object into a message. Unknown fields are ignored, and names may be in camel case.
fn fill(message: &mut dyn Message, json: &Json, body: &[u8]) -> Result<(), Refusal> {
    let Json::Object(fields) = json else {
        let (column, token) = locate(body, "", json);
        return Err(Refusal::body(format!(
            "proto:\u{a0}syntax error (line 1:{column}): unexpected token {token}"
        )));
    };
    for (name, value) in fields {
        let snake = |c: char| {
            if c.is_ascii_uppercase() { format!("_{}", c.to_ascii_lowercase()) } else { c.into() }
        };
        let number = message
            .number_of(name)
            .or_else(|| message.number_of(&name.chars().map(snake).collect::<String>()));
        let Some(number @ 1..) = number else { continue };
        let items = value.list().unwrap_or(std::slice::from_ref(value));
        for item in items.iter().filter(|item| **item != Json::Null) {
            match message.field_mut(number).and_then(|(_, field)| field.message_mut()) {
                Some(inner) => fill(inner, item, body)?,
                None => set(message, number, item).map_err(|kind| {
                    let (column, value) = locate(body, &quote(name), item);
                    let name = camel_case(name);
                    let message = format!("proto:\u{a0}(line 1:{column}): invalid value for {kind} field {name}: {value}");
                    let old = item.text().filter(|_| kind == "bytes").map(base64_error);
                    Refusal::Body { message, old }
                })?,
            }
        }
    }
    Ok(())
}

/// Returns the column and the first token of a value that follows `name` in a body.
fn locate(body: &[u8], name: &str, value: &Json) -> (usize, String) {
    let body = String::from_utf8_lossy(body.trim_ascii_start());
    let start = body.find(name).map_or(0, |at| at + name.len());
    let token = match value {
        Json::Null => "null".into(),
        Json::Bool(is) => is.to_string(),
        Json::Number(number) => number.to_string(),
        Json::Negative(number) => number.to_string(),
        Json::Text(text) if body.contains(&quote(text)) => quote(text),
        Json::Text(fraction) => fraction.clone(),
        Json::List(_) => "[".into(),
        Json::Object(_) => "{".into(),
    };
    (start + body[start..].find(&token).unwrap_or(0) + 1, token)
}

fn camel_case(name: &str) -> String {
    let mut letters = name.chars();
    let mut camel = String::new();
    while let Some(letter) = letters.next() {
        camel.extend(if letter == '_' {
            letters.next().map(|it| it.to_ascii_uppercase())
        } else {
            Some(letter)
        });
    }
    camel
}

/// Words a mistake in base64 as Go does: it's at the first wrong character, or else at the group that isn't complete.
fn base64_error(text: &str) -> String {
    let is_wrong = |byte: u8| !byte.is_ascii_alphanumeric() && !b"+/".contains(&byte);
    let at = text.bytes().position(is_wrong).unwrap_or(text.len() / 4 * 4);
    format!("illegal base64 data at input byte {at}")
}

/// Sets one field. An error is the field's type.
fn set(message: &mut dyn Message, number: u32, json: &Json) -> Result<(), &'static str> {
    let mut words: &[&str] = &[];
    message.each_field(&mut |field| {
        if field.number == number {
            words = field.words;
        }
    });
    if !words.is_empty() {
        let word = words.iter().position(|word| Some(*word) == json.text());
        return match word.map(|at| at as u64).or(whole(json)) {
            Some(value) => store(message, number, Value::Varint(value)).map(drop).ok_or("enum"),
            // an unknown word is ignored, like an unknown field
            None => json.text().map(drop).ok_or("enum"),
        };
    }
    // only a stored value shows the field's type
    if let Some(kind) = store(message, number, Value::Varint(1)) {
        let value = if kind == "bool" {
            pick!(json, Json::Bool(is) => u64::from(*is))
        } else {
            whole(json)
        };
        store(message, number, Value::Varint(value.ok_or(kind)?));
        return Ok(());
    }
    let kind = store(message, number, Value::Bytes(json.text().unwrap_or("?").as_bytes()));
    let text = json.text().ok_or(kind.unwrap_or_default())?;
    if kind == Some("bytes") {
        let text = text.trim_end_matches('=').replace(['\r', '\n'], "");
        let bytes = STANDARD.decode(&text).or_else(|_| URL.decode(&text)).map_err(|_| "bytes")?;
        store(message, number, Value::Bytes(&bytes));
    }
    Ok(())
}

/// Stores a value, and returns the field's type, which is empty for a zero. Returns `None` if the field can't hold the value.
fn store(message: &mut dyn Message, number: u32, value: Value<'_>) -> Option<&'static str> {
    let (name, field) = message.field_mut(number)?;
    field.take(name, value).ok()?;
    let mut kind = "";
    message.each_field(&mut |field| {
        if field.number == number {
            field.value.each(&mut |item| {
                kind = match item {
                    Item::Flag(_) => "bool",
                    Item::Signed(_) => "int64",
                    Item::Unsigned(_) => "uint64",
                    Item::Bytes(_) => "bytes",
                    Item::Text(_) => "string",
                    Item::Message(_) => "message",
                }
            });
        }
    });
    Some(kind)
}

/// Returns a whole number as protobuf stores it. It may be in quotes.
fn whole(json: &Json) -> Option<u64> {
    let quoted = json.text().and_then(|text| {
        Json::parse_first(text.as_bytes()).ok().filter(|(_, end)| *end == text.len())
    });
    let json = quoted.as_ref().map_or(json, |(inner, _)| inner);
    json.number().or(pick!(json, Json::Negative(number) => *number as u64))
}

/// Returns an answer on a stream: a line for each result, or one with an error.
fn streamed(request: &Request, answer: Result<&Response, &RpcError>, release: &Release) -> Answer {
    let error = match answer {
        Ok(response) => {
            let mut lines = String::new();
            response
                .each_part(request, &mut |it| lines += &format!("{{\"result\":{}}}\n", json(it)));
            return (200, lines);
        }
        Err(error) => error,
    };
    let (status, body) = self::error(error, release);
    if !release.has_old_gateway() {
        return (status, format!("{{\"error\":{body}}}\n"));
    }
    let (code, message) = (error.code() as u32, quote(&error.to_string()));
    let name = match status {
        400 => "Bad Request",
        401 => "Unauthorized",
        403 => "Forbidden",
        503 => "Service Unavailable",
        _ => "Internal Server Error",
    };
    let body = format!(
        r#"{{"grpc_code":{code},"http_code":{status},"message":{message},"http_status":"{name}"}}"#
    );
    (status, format!("{{\"error\":{body}}}"))
}

/// Returns a message as the gateway writes it.
pub fn json(message: &dyn Message) -> String {
    let object = message::json_object(message, |field, item| match item {
        Item::Signed(n) if let Some(word) = field.words.get(n as usize) => quote(word),
        Item::Signed(n) => quote(&n.to_string()),
        // the only number of 32 bits
        Item::Unsigned(n) if field.name == "hash" => n.to_string(),
        Item::Unsigned(n) => quote(&n.to_string()),
        Item::Flag(_) | Item::Bytes(_) | Item::Text(_) => message::json_value(item),
        Item::Message(inner) => json(inner),
    });
    object.finish()
}

/// Returns the answer for an error.
fn error(error: &RpcError, release: &Release) -> Answer {
    failure(error.code(), &error.to_string(), release)
}

/// Returns the answer for an error of gRPC.
pub fn failure(code: Code, message: &str, release: &Release) -> Answer {
    let status = match code {
        Code::InvalidArgument | Code::FailedPrecondition | Code::OutOfRange => 400,
        Code::Unauthenticated => 401,
        Code::PermissionDenied => 403,
        Code::NotFound => 404,
        Code::ResourceExhausted => 429,
        Code::Unknown | Code::DataLoss => 500,
        Code::Unimplemented => 501,
        Code::Unavailable => 503,
        Code::DeadlineExceeded => 504,
    };
    let message = quote(message);
    let again =
        if release.has_old_gateway() { format!("\"error\":{message},") } else { String::new() };
    (status, format!("{{{again}\"code\":{},\"message\":{message}}}", code as u32))
}
