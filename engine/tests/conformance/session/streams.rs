//! The streams of a recorded session that stay open over several steps: watches and keepalives.
//!
//! Only the order within a watcher is specified, so the messages of a stream are sorted by watcher, as in the recording. Periodic
//! progress notifications depend on the moment. As in the recorder's own comparison, they only count in a `(wait)`, and only once.

use super::{
    Session, alike,
    transcript::{comparable, watch_message},
};
use engine::{
    base::Time,
    etcd::server::{Request, WatchRequest},
    sim::Action,
};
use serde_json::{Value, json};

impl Session {
    /// Sends a request on a watch stream, and opens the stream first if necessary.
    pub fn send_on_watch(&mut self, line: &Value) -> Result<(), String> {
        let name = line["stream"].as_str().unwrap_or_default();
        let client = self.streams.get(name).copied().unwrap_or_else(|| self.new_client());
        self.streams.insert(name.into(), client);
        self.submit(client, watch_request(line)?)
    }

    /// Opens a watch stream and returns its messages until it's quiet.
    pub fn watch_once(&mut self, send: &Value) -> Result<Value, String> {
        let client = self.new_client();
        self.submit(client, watch_request(&json!({ "send": send }))?)?;
        self.pass(QUIET);
        let heard = self.heard.remove(&client).unwrap_or_default();
        self.act(Action::Cancel { client, command: None })?;
        Ok(Value::Array(heard))
    }

    /// Renews a lease on a stream. Each renewal stands alone, but carries the token with which the stream was opened.
    pub fn keep_alive(&mut self, line: &Value) -> Result<(), String> {
        let name = line["stream"].as_str().unwrap_or_default();
        let token = *self.keepalives.entry(name.into()).or_insert(self.token);
        let received = &line["recv"][0];
        let mut call =
            json!({ "req": line["send"], "resp": received, "metadata": line["metadata"] });
        if let Some(error) = received.get("stream_error") {
            call["error"] = error.clone();
            self.keepalives.remove(name);
        }
        let token = std::mem::replace(&mut self.token, token);
        let compared = self.call("Lease.LeaseKeepAlive", &call);
        self.token = token;
        compared
    }

    /// Ends all streams.
    pub fn close_streams(&mut self) {
        self.keepalives.clear();
        for client in std::mem::take(&mut self.streams).into_values() {
            self.cancel(client);
        }
    }

    /// Compares what has come on the watch streams. Like the recorder, it waits up to three seconds for messages that it expects.
    pub fn compare_streams(&mut self, line: &Value) -> Result<(), String> {
        let is_wait = line["api"] == "(wait)";
        let want = |name: &str| settled(&line["watch_recv"][name], is_wait);
        let got = |session: &Session, client| settled(&json!(session.heard.get(client)), is_wait);
        let streams = self.streams.clone();
        for _ in (0..10).filter(|_| !streams.is_empty()) {
            self.pass(QUIET);
            if streams.iter().all(|(name, client)| got(self, client).len() >= want(name).len()) {
                break;
            }
        }
        let both = streams
            .iter()
            .map(|(name, client)| (name, json!(want(name)), json!(got(self, client))));
        let both: Vec<_> = both.collect();
        self.heard.clear();
        self.streams.retain(|_, client| !self.replies.contains_key(client));
        match both.iter().find(|(_, want, got)| !alike(want, got)) {
            Some((name, want, got)) => Err(format!("on stream {name} expected {want}, got {got}")),
            None => Ok(()),
        }
    }
}

fn watch_request(line: &Value) -> Result<Request, String> {
    let send = &line["send"];
    let says = if *send == json!({}) { Vec::new() } else { vec![watch_message(send)?] };
    Ok(Request::Watch(WatchRequest {
        says,
        require_leader: line["metadata"]["hasleader"] == "true",
    }))
}

/// Returns the messages of a stream in order, without those that depend on the moment.
fn settled(messages: &Value, is_wait: bool) -> Vec<Value> {
    let watch_id = |message: &Value| message["watch_id"].as_i64().unwrap_or_default();
    let is_progress = |message: &Value| {
        let mut fields = message.as_object().into_iter().flatten();
        watch_id(message) >= 0 && fields.all(|(name, _)| name == "header" || name == "watch_id")
    };
    let messages = messages.as_array().into_iter().flatten();
    let mut messages: Vec<Value> = messages.map(|message| comparable(message, 200)).collect();
    messages.sort_by_key(watch_id);
    messages.retain(|message| is_wait || !is_progress(message));
    messages.dedup_by(|later, earlier| later == earlier && is_progress(later));
    messages
}

/// If nothing arrived for this long, the recorder wrote down the messages so far.
const QUIET: Time = Time::from_ms(300);
