//! Converts requests and responses to the format of the transcripts. Fields with their default value are absent, enumerations
//! appear by name, and bytes as text if they're printable, otherwise as `{"hex": …}` or `{"repeat": …, "count": …}`. Only the
//! revision of the header is kept.

use crate::message_json::{from_json, to_json};
use engine::{
    base::Bytes,
    etcd::server::{
        Code, RangeRequest, Request, Response, ResponseHeader, RpcError, WatchCreateRequest,
        WatchSay,
    },
};
use serde_json::{Value, json};

/// Reads the request of a call.
pub fn request(api: &str, fields: &Value) -> Result<Request, String> {
    let mut request = empty_request(api).ok_or(format!("no such call: {api}"))?;
    from_json(request.message_mut(), fields, &bytes)?;
    Ok(request)
}

/// Returns the request of a method such as `KV.Put`, with all fields at their defaults.
pub fn empty_request(api: &str) -> Option<Request> {
    let stream = Request::Range(RangeRequest { stream: true, ..RangeRequest::default() });
    Request::all()
        .into_iter()
        .chain([stream])
        .find(|request| Some(request.method().names()) == api.split_once('.'))
}

/// Returns a response as the recorder would have written it.
pub fn response_json(response: &Response) -> Value {
    let mut response = response.clone();
    let header = response.header_mut();
    *header = ResponseHeader { revision: header.revision, ..ResponseHeader::default() };
    to_json(response.message(), &bytes_json)
}

/// Reads a client's request on a watch stream.
pub fn watch_message(send: &Value) -> Result<WatchSay, String> {
    let said = send.as_object().and_then(|fields| fields.iter().next());
    let (name, value) = said.ok_or_else(|| format!("nothing is said: {send}"))?;
    match name.as_str() {
        "create_request" => create(value).map(WatchSay::Create),
        "cancel_request" => {
            let watch_id = value["watch_id"].as_i64().unwrap_or_default();
            Ok(WatchSay::Cancel { watch_id })
        }
        "progress_request" => Ok(WatchSay::Progress),
        _ => Err(format!("no such message: {name}")),
    }
}

fn create(value: &Value) -> Result<WatchCreateRequest, String> {
    let mut create = WatchCreateRequest::default();
    let number = |value: &Value| value.as_i64().ok_or(format!("no 64-bit integer: {value}"));
    for (name, value) in value.as_object().ok_or("a watch is no object")? {
        match name.as_str() {
            "key" => create.key = bytes(value)?,
            "range_end" => create.range_end = bytes(value)?,
            "start_revision" => create.start_revision = number(value)?,
            "progress_notify" => create.progress_notify = value == true,
            "prev_kv" => create.prev_kv = value == true,
            "watch_id" => create.watch_id = number(value)?,
            "fragment" => create.fragment = value == true,
            "filters" => {
                let filters = value.as_array().ok_or("filters are no list")?;
                let has = |name: &str, number: i32| {
                    filters.iter().any(|filter| filter == name || *filter == number)
                };
                (create.no_put, create.no_delete) = (has("NOPUT", 0), has("NODELETE", 1));
            }
            _ => return Err(format!("no such field: {name}")),
        }
    }
    Ok(create)
}

fn bytes(value: &Value) -> Result<Bytes, String> {
    if let Some(text) = value.as_str() {
        return Ok(text.into());
    }
    long_bytes(value).ok_or_else(|| format!("no bytes: {value}"))
}

/// Reads `{"hex": …}` or `{"repeat": …, "count": …}`.
fn long_bytes(value: &Value) -> Option<Bytes> {
    if let Some(hex) = value.get("hex") {
        let hex = hex.as_str()?;
        let byte = |at| u8::from_str_radix(hex.get(at..at + 2)?, 16).ok();
        let bytes: Option<Vec<u8>> = (0..hex.len()).step_by(2).map(byte).collect();
        return bytes.map(Bytes::from);
    }
    let count = usize::try_from(value.get("count")?.as_u64()?).ok()?;
    let unit = bytes(value.get("repeat")?).ok()?;
    Some(unit.repeat(count).into())
}

/// Rewrites a recorded value with all bytes in the same format, so that two values can be compared.
pub fn plain(value: &Value) -> Value {
    match value {
        Value::Object(_) if long_bytes(value).is_some() => {
            long_bytes(value).map_or(Value::Null, |bytes| bytes_json(&bytes))
        }
        // the recorder writes a header's revision even if it's zero
        Value::Object(fields) => fields
            .iter()
            .filter(|(name, value)| *name != "revision" || **value != 0)
            .map(|(name, value)| (name.clone(), plain(value)))
            .collect(),
        Value::Array(items) => items.iter().map(plain).collect(),
        other => other.clone(),
    }
}

/// Returns an answer in a form that can be compared. Lists in the order of a Go map are sorted, and lists of keys or events are
/// summed up from a length of `long` on, as the recorder does.
pub fn comparable(answer: &Value, long: usize) -> Value {
    let field = |(name, value): (&String, &Value)| {
        let mut items: Vec<Value> = match value {
            Value::Array(items) => items.iter().map(|item| comparable(item, long)).collect(),
            other => return (name.clone(), comparable(other, long)),
        };
        let (count, first, last) = (items.len(), &value[0], &value[items.len().saturating_sub(1)]);
        match name.as_str() {
            "kvs" if count >= long => {
                let summary = json!({ "count": count, "first": first["key"], "last": last["key"] });
                return ("kvs_summary".into(), plain(&summary));
            }
            "events" if count >= long => {
                let [first, last] = [first, last].map(|event| &event["kv"]["mod_revision"]);
                let summary = json!({ "count": count, "first_mod": first, "last_mod": last });
                return ("events_summary".into(), summary);
            }
            "members" => items.sort_by_key(|member| member["ID"].to_string()),
            "keys" | "alarms" => items.sort_by_key(Value::to_string),
            // 3.7's protobuf library varies its spaces from build to build
            "errors" => {
                let words = |error: &Value| json!(error.as_str().map(|it| it.replace("  ", " ")));
                items = items.iter().map(words).collect();
                items.sort_by_key(Value::to_string);
            }
            _ => {}
        }
        (name.clone(), Value::Array(items))
    };
    match plain(answer) {
        Value::Object(fields) => fields.iter().map(field).collect(),
        other => other,
    }
}

fn bytes_json(bytes: &[u8]) -> Value {
    match std::str::from_utf8(bytes) {
        Ok(text) if bytes.iter().all(|byte| (0x20..=0x7e).contains(byte)) => json!(text),
        _ => json!({ "hex": bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>() }),
    }
}

/// Returns an error as the recorder would have written it.
pub fn error_json(error: &RpcError) -> Value {
    let code = match error.code() {
        Code::Unknown => "UNKNOWN",
        Code::InvalidArgument => "INVALID_ARGUMENT",
        Code::DeadlineExceeded => "DEADLINE_EXCEEDED",
        Code::NotFound => "NOT_FOUND",
        Code::ResourceExhausted => "RESOURCE_EXHAUSTED",
        Code::FailedPrecondition => "FAILED_PRECONDITION",
        Code::OutOfRange => "OUT_OF_RANGE",
        Code::Unimplemented => "UNIMPLEMENTED",
        Code::Unavailable => "UNAVAILABLE",
        Code::PermissionDenied => "PERMISSION_DENIED",
        Code::DataLoss => "DATA_LOSS",
        Code::Unauthenticated => "UNAUTHENTICATED",
    };
    json!({ "code": code, "num": error.code() as i32, "msg": error.to_string() })
}

/// Returns an object without the fields that have their default value.
pub fn object<const N: usize>(fields: [(&str, Value); N]) -> Value {
    let is_default = |value: &Value| match value {
        Value::Null | Value::Bool(false) => true,
        Value::Number(n) => n.as_i64() == Some(0),
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Bool(true) | Value::Object(_) => false,
    };
    let kept = fields.into_iter().filter(|(_, value)| !is_default(value));
    kept.map(|(name, value)| (name.to_string(), value)).collect()
}
