//! Converts messages to JSON and back, by the fields that they declare. Transcripts and etcd's gateway use this format, each with
//! its own encoding of bytes.

use engine::base::{
    Bytes,
    encoding::{
        message::{Field, Item, Message},
        wire::Value as Wire,
    },
};
use serde_json::{Map, Value, json};

/// Returns a message as JSON, without fields that are zero or empty.
pub fn to_json(message: &dyn Message, bytes: &dyn Fn(&[u8]) -> Value) -> Value {
    let mut out = Map::new();
    message.each_field(&mut |Field { name, words, value, .. }| {
        let mut items = Vec::new();
        value.each(&mut |item| {
            items.push(match item {
                Item::Signed(n) => match usize::try_from(n).ok().and_then(|at| words.get(at)) {
                    Some(word) => json!(word),
                    None => json!(n),
                },
                Item::Unsigned(n) => json!(n),
                Item::Flag(is) => json!(is),
                Item::Bytes(value) => bytes(value),
                Item::Text(text) => json!(text),
                Item::Message(inner) => to_json(inner, bytes),
            });
        });
        match value.is_list() {
            true if items.is_empty() => {}
            true => _ = out.insert(name.into(), items.into()),
            false => out.extend(items.pop().map(|item| (name.into(), item))),
        }
    });
    Value::Object(out)
}

/// Reads an object into a message. Numbers may be strings, and enumerations may be names or numbers.
pub fn from_json(
    message: &mut dyn Message,
    fields: &Value,
    bytes: &dyn Fn(&Value) -> Result<Bytes, String>,
) -> Result<(), String> {
    for (name, value) in fields.as_object().ok_or(format!("no object: {fields}"))? {
        let number = message.number_of(name).ok_or(format!("no such field: {name}"))?;
        let mut words: &[&str] = &[];
        message.each_field(&mut |field| {
            if field.number == number {
                words = field.words;
            }
        });
        for item in value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice) {
            let (name, field) = message.field_mut(number).ok_or("a field without a place")?;
            if let Some(inner) = field.message_mut() {
                from_json(inner, item, bytes)?;
                continue;
            }
            let of_text = |text: &str| {
                let word = words.iter().position(|word| *word == text).map(|at| at as i64);
                word.or(text.parse().ok()).or(text.parse::<u64>().ok().map(|n| n as i64))
            };
            let whole = match item {
                Value::String(text) => of_text(text),
                Value::Bool(is) => Some((*is).into()),
                other => other.as_i64().or(other.as_u64().map(|n| n as i64)),
            };
            // a string of digits may also be bytes, so the field decides
            let is_number = |n: i64| field.take(name, Wire::Varint(n as u64)).is_ok();
            if !whole.is_some_and(is_number) {
                let read = field.take(name, Wire::Bytes(&bytes(item)?));
                read.map_err(|error| format!("{name}: {error}"))?;
            }
        }
    }
    Ok(())
}
