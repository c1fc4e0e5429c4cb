//! etcd promises no order among keys whose sort values tie, so a sorted `get` may differ in that.

use engine::{base::encoding::base64, lab::script::run_line, sim::timeline::Timeline};
use serde_json::Value;

/// Returns true if two outputs of a line have the same keys and values, and the same sort value at each place.
pub fn differ_only_in_ties(timeline: &Timeline, line: &str, outputs: [&str; 2]) -> bool {
    let target = line.split(' ').find_map(|word| word.strip_prefix("--sort-by="));
    let field = match target.unwrap_or_default().to_ascii_lowercase().as_str() {
        "version" => "version",
        "create" => "create_revision",
        "modify" => "mod_revision",
        "value" => "value",
        _ => return false,
    };
    let json = run_line(&mut timeline.clone(), &format!("{line} -w json")).text;
    let json: Value = serde_json::from_str(&json).unwrap_or_default();
    let sort_value = |key: &str| {
        let key = base64::STANDARD.encode(key.as_bytes());
        json["kvs"].as_array()?.iter().find(|kv| kv["key"] == key)?.get(field)
    };
    let [theirs, ours] = outputs.map(|output| {
        let lines: Vec<&str> = output.lines().collect();
        let mut pairs: Vec<Vec<&str>> = lines.chunks(2).map(Vec::from).collect();
        let values: Option<Vec<&Value>> = pairs.iter().map(|pair| sort_value(pair[0])).collect();
        pairs.sort_unstable();
        values.map(|values| (values, pairs))
    });
    theirs.is_some() && theirs == ours
}
