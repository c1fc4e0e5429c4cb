//! Prints a line as text: as a JSON object, like 3.5.16, or separated by tabs for people, like `--log-format=console` of 3.6 with
//! the same encoder.

use super::{Line, LogLine, Value};
use crate::base::{
    encoding::json::{quote, quote_all},
    timestamp,
};
use std::fmt;

/// The two forms of a line.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub enum Form {
    #[default]
    Console,
    Json,
}

impl Line {
    /// Returns the line in this form.
    pub fn text(&self, form: Form) -> String {
        match form {
            Form::Console => self.console(),
            Form::Json => self.json(),
        }
    }

    fn json(&self) -> String {
        let content = &self.said;
        let mut out =
            format!("{{\"level\":\"{}\",\"ts\":\"{}\"", content.level, timestamp(self.at));
        if let Some(logger) = content.logger {
            out += &format!(",\"logger\":\"{logger}\"");
        }
        out += &format!(",\"caller\":\"{}\",\"msg\":{}", content.caller, quote(&content.msg));
        for (name, value) in &content.fields {
            out += &format!(",\"{name}\":{value}");
        }
        out + "}"
    }

    fn console(&self) -> String {
        let content = &self.said;
        let mut parts = vec![timestamp(self.at), content.level.to_string()];
        parts.extend(content.logger.map(str::to_string));
        parts.extend([content.caller.to_string(), content.text()]);
        parts.join("\t")
    }
}

impl LogLine {
    /// Returns only the message and the fields, as the console shows them.
    pub fn text(&self) -> String {
        if self.fields.is_empty() {
            return self.msg.clone();
        }
        let fields = self.fields.iter().map(|(name, value)| format!("\"{name}\": {value}"));
        format!("{}\t{{{}}}", self.msg, fields.collect::<Vec<_>>().join(", "))
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Text(text) => f.write_str(&quote(text)),
            Value::Number(number) => number.fmt(f),
            Value::Signed(number) => number.fmt(f),
            Value::Bool(is) => is.fmt(f),
            Value::Texts(texts) => f.write_str(&quote_all(texts)),
        }
    }
}
