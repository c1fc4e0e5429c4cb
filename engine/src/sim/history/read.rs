//! Reads a history from a text. `docs/what-if.md` describes the three forms: a JSON line for each operation, Jepsen's events as JSON
//! lines, and Jepsen's log.

use super::{Kind, Operation, Value};
use crate::base::{Bytes, Json, Text};
use std::collections::BTreeMap;

/// Reads a history.
///
/// # Errors
/// The line that's wrong, and what to write instead.
pub fn history(text: &str) -> Result<Vec<Operation>, Text> {
    let mut reader = Reader::default();
    for (line, number) in text.trim_start_matches('\u{feff}').lines().zip(1..) {
        reader.line(line.trim(), number).map_err(|why| text!("line {}: {}", number, why))?;
    }
    let Reader { mut operations, open } = reader;
    operations.extend(open.into_values().filter(|it| it.kind.written().is_some()));
    match operations.is_empty() {
        true => Err(text!("there's no operation in it; write one per line, such as {}", EXAMPLE)),
        false => Ok(operations),
    }
}

const EXAMPLE: &str = r#"{"client":1,"op":"put","key":"a","value":"1","call":0,"return":5}"#;

#[derive(Default)]
struct Reader {
    operations: Vec<Operation>,
    /// The operation that each process has called, and that hasn't ended.
    open: BTreeMap<u64, Operation>,
}

impl Reader {
    fn line(&mut self, line: &str, number: u64) -> Result<(), Text> {
        if line.is_empty() {
            return Ok(());
        }
        let json = Json::parse(line.as_bytes()).ok().or_else(|| from_log(line));
        let json =
            json.ok_or_else(|| text!("this is neither JSON nor Jepsen's log; write {}", EXAMPLE))?;
        let field = |names: &[&'static str]| {
            names
                .iter()
                .find_map(|name| json.get(name))
                .ok_or_else(|| text!("{} is missing; write {}", names[0], EXAMPLE))
        };
        let whole = |json: &Json| {
            json.number()
                .ok_or_else(|| text!("clients and times are whole numbers; write {}", EXAMPLE))
        };
        let client = field(&["client", "process"])?;
        if client.text() == Some("nemesis") {
            return Ok(());
        }
        let (client, key) = (whole(client)?, json.get("key").and_then(value).unwrap_or_default());
        let kind = || kind(field(&["op", "f"])?.text().unwrap_or_default(), json.get("value"));
        if let Some(event) = json.get("type") {
            let call = || Ok(Operation { client, key, kind: kind()?, begin: number, end: None });
            // Jepsen's `fail` only says that nothing happened. With an error, nothing was compared either.
            if event.text() == Some("fail") && json.get("error").is_some_and(|it| *it != Json::Null)
            {
                self.open.remove(&client);
                return Ok(());
            }
            return self.event((client, number), event.text().unwrap_or_default(), call);
        }
        let begin = whole(field(&["call"])?)?;
        let end = json.get("return").filter(|end| **end != Json::Null).map(whole).transpose()?;
        if end.is_some_and(|end| end < begin) {
            return Err(text!("it returns before it's called; take both times from one clock"));
        }
        let operation = Operation { client, key, kind: kind()?, begin, end };
        self.end(operation, json.get("ok") != Some(&Json::Bool(false)));
        Ok(())
    }

    /// Handles one of Jepsen's events. Their order stands for the time.
    fn event(
        &mut self,
        (client, number): (u64, u64),
        event: &str,
        read: impl FnOnce() -> Result<Operation, Text>,
    ) -> Result<(), Text> {
        if event == "invoke" {
            let before = self.open.insert(client, read()?);
            before.into_iter().for_each(|unanswered| self.end(unanswered, true));
            return Ok(());
        }
        let called = self.open.remove(&client).ok_or_else(|| {
            text!("process {} has no open operation; put its invoke line before this one", client)
        })?;
        match event {
            "ok" if called.kind.written().is_none() => {
                self.end(Operation { kind: read()?.kind, end: Some(number), ..called }, true)
            }
            "ok" | "fail" => self.end(Operation { end: Some(number), ..called }, event == "ok"),
            "info" => self.end(called, true),
            _ => return Err(text!("there's no type {}; write invoke, ok, fail or info", event)),
        }
        Ok(())
    }

    /// Keeps an operation if it says something about the key.
    fn end(&mut self, operation: Operation, is_ok: bool) {
        if is_ok && (operation.end.is_some() || operation.kind.written().is_some()) {
            self.operations.push(operation);
        } else if let Kind::Swap { from, .. } = operation.kind {
            self.operations.push(Operation { kind: Kind::FailedSwap { from }, ..operation });
        }
    }
}

fn kind(name: &str, given: Option<&Json>) -> Result<Kind, Text> {
    Ok(match (name, given.and_then(Json::list)) {
        ("get" | "read", None) => Kind::Read(given.and_then(value)),
        ("put" | "write", None) => Kind::Write(given.and_then(value)),
        ("del" | "delete", _) => Kind::Write(None),
        ("cas", Some([from, to])) => Kind::Swap { from: value(from), to: value(to) },
        _ => return Err(text!("write get, put or del with one value, or cas with a list of two")),
    })
}

fn value(json: &Json) -> Value {
    let text = match json {
        Json::Text(text) => text.clone(),
        Json::Number(number) => number.to_string(),
        Json::Negative(number) => number.to_string(),
        Json::Null => return None,
        Json::Bool(_) | Json::List(_) | Json::Object(_) => format!("{json:?}"),
    };
    Some(Bytes::from(text.as_str()))
}

/// Converts a line such as `INFO jepsen.util - 3 :invoke :cas [1 4]` to the same event in JSON.
fn from_log(line: &str) -> Option<Json> {
    let (_, event) = line.split_once("jepsen.util -")?;
    let words: Vec<&str> =
        event.split_whitespace().map(|word| word.trim_matches([':', '[', ']'])).collect();
    let atom = |word: &&str| match word.parse() {
        Ok(number) => Json::Number(number),
        Err(_) if *word == "nil" => Json::Null,
        Err(_) => Json::Text(word.to_string()),
    };
    let value = match words.get(3..)? {
        [one] => atom(one),
        several => Json::List(several.iter().map(atom).collect()),
    };
    let fields = ["process", "type", "f", "value"]
        .into_iter()
        .zip(words[..3].iter().map(atom).chain([value]));
    Some(Json::Object(fields.map(|(name, value)| (name.to_string(), value)).collect()))
}
