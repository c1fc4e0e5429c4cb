//! Hides what differs from run to run. [`Masks::hide`] does to our output what the recorder did to etcdctl's, and [`Masks::plain`]
//! is the rule by which two recordings are compared.

use engine::sim::World;
use regex::Regex;
use serde_json::Value;
use std::collections::BTreeMap;

/// The recorder's home directory. A value that it put contains this path, and the hashes over all values must be equal.
pub const HOME: &str = "/root";

/// Patterns and their replacements. A rule only applies to a line that contains its first text.
type Rules<Pattern> = [(&'static str, Pattern, &'static str)];

/// What the recorder hides before it looks for IDs.
const HEADERS: &Rules<&str> = &[
    ("", r#"("(?:cluster_id|member_id|raft_term)":\s*)(\d+\b|"\d{1,6}"|"\d{17,}")"#, r#"$1"*""#),
    ("", r#"(?m)("(?:ClusterID|MemberID|RaftTerm)" : )\d+$"#, "$1*"),
];

/// What it hides afterwards.
const RECORDER: &Rules<&str> = &[
    ("", r"(127\.0\.0\.1|localhost):23([78]\d\d)\b", "$1:26$2"),
    ("", r#""ts":"[^"]*""#, r#""ts":"*""#),
    ("", r"(Addr: '127.0.0.1:)\d+", "$1*"),
    ("", r"\b0x[0-9a-f]{6,}", "0x*"),
    ("", r"\b\d+ kB", "* kB"),
    ("stat", r"\b\d+%", "*%"),
    ("", r"took (= )?[0-9.]+[mµn]?s", "took $1*"),
    ("", r#"("took":\s*)"[^"]*""#, r#"$1"*""#),
    ("", r"remaining\(\d+s\)", "remaining(*s)"),
    ("", r#""ttl":\d+,"granted"#, r#""ttl":"*","granted"#),
    ("", r"(?m)^\d{4}-\d\d-\d\dT\S+\t", "*\t"),
    ("", r#"(current-db-size[a-z-]*": )-?\d+"#, "$1*"),
    ("", r"\[\d+( \d+){31}\]", "[*]"),
    ("", r"(?m)/[0-9a-f]{14,16}$", "/{lease}"),
    ("", r" on [0-9.]+:53", " on *:53"),
];

/// Times, sizes and IDs in both texts. The checksum of `snapshot status` covers the IDs of the members, so it counts as one.
const COMPARISON: &Rules<&str> = &[
    ("", r"\b\d+(\.\d+)?(ms|µs|ns)\b|\b\d+\.\d+s\b", "*"),
    ("", r"(\b\d+(\.\d)?|\d\.\*|\*) kB", "* kB"),
    ("", r#"("DBSize(?:InUse)?" : |"Size" : |"totalSize":)\d+"#, "${1}0"),
    ("", r"\{(\d|lease\d*|cluster):decimal\}", "0"),
    ("", r"\{(\d|lease\d*)\}|\b[0-9a-f]{15,16}\b", "{id}"),
    ("snapshot status", r#"(?m)(^[|│]? *|"hash":|"Hash" : )[0-9a-f]{5,10}\b"#, "${1}0"),
    (
        "protobuf",
        r"(?s)\x08.{0,12}?\x{fffd}.{0,12}?(\x10.{0,12}?\x{fffd}.{0,12}?)?(\x18.{1,2} [\x01-\x1f]| [\x01-\x1f]|\x12\x02n)",
        "~$2",
    ),
    ("protobuf", r"[\n\x12].~", "~"),
    ("", r"-{3,}", "---"),
    ("", r"─{2,}", "──"),
    ("", r" +", " "),
];

/// The IDs in our cluster, and the compiled rules.
pub struct Masks {
    /// Members by the last digit of their peer port, leases in the order of their grants, and the cluster.
    ids: BTreeMap<String, u64>,
    rules: [Vec<(&'static str, Regex, &'static str)>; 3],
}

fn apply(rules: &Rules<Regex>, line: &str, text: &str) -> String {
    let rules = rules.iter().filter(|(part, ..)| line.contains(part) && !text.is_empty());
    rules.fold(text.into(), |text, (_, pattern, with)| {
        pattern.replace_all(&text, *with).into_owned()
    })
}

impl Masks {
    pub fn new() -> Masks {
        let compile = |&(part, pattern, with): &(&'static str, &str, &'static str)| {
            (part, Regex::new(pattern).expect(pattern), with)
        };
        Masks {
            ids: BTreeMap::new(),
            rules: [HEADERS, RECORDER, COMPARISON].map(|rules| rules.iter().map(compile).collect()),
        }
    }

    pub fn learn_members(&mut self, world: &World) {
        for member in world.cluster().into_iter().flat_map(|cluster| cluster.members()) {
            let digit = member.peer_urls.first().and_then(|url| url.chars().last());
            self.ids.extend(digit.map(|digit| (digit.to_string(), member.id)));
        }
        self.ids.extend(
            world.machines().next().map(|machine| ("cluster".into(), machine.cluster_id())),
        );
    }

    pub fn learn_leases(&mut self, line: &str, stdout: &str) {
        if !line.contains("lease grant") {
            return;
        }
        let granted =
            Regex::new(r#"lease ([0-9a-f]+) granted|"ID"\s*:\s*"?(\d{12,})"#).expect("a pattern");
        for found in granted.captures_iter(stdout) {
            let hex = found.get(1).and_then(|id| u64::from_str_radix(id.as_str(), 16).ok());
            let number = self.ids.keys().filter(|name| name.starts_with("lease")).count() + 1;
            self.ids.extend(
                hex.or_else(|| found.get(2)?.as_str().parse().ok())
                    .map(|id| (format!("lease{number}"), id)),
            );
        }
    }

    /// Replaces the masks in a line with their values, and the recorded ports with ours.
    pub fn fill(&self, line: &str) -> String {
        let mut line = line.replace(":267", ":237").replace(":268", ":238");
        for (name, id) in &self.ids {
            line = line.replace(&format!("{{{name}}}"), &format!("{id:x}"));
        }
        for member in 1..9 {
            for (mask, host) in [("e", "127.0.0.1"), ("u", "http://127.0.0.1"), ("hp", "localhost")]
            {
                line =
                    line.replace(&format!("{{{mask}{member}}}"), &format!("{host}:2379{member}"));
            }
        }
        line
    }

    /// Puts masks into the output of a line.
    pub fn hide(&self, line: &str, text: &str) -> String {
        let mut text = apply(&self.rules[0], line, text);
        for (name, id) in &self.ids {
            if name.starts_with("lease") {
                text = text.replace(&format!("{id:016x}"), &format!("{id:x}"));
            }
            text = text.replace(&format!("{id:x}"), &format!("{{{name}}}"));
            text = text.replace(&id.to_string(), &format!("{{{name}:decimal}}"));
        }
        apply(&self.rules[1], line, &text).replace(HOME, "{home}")
    }

    /// Returns a masked text without IDs, times and sizes, and with the members in a fixed order.
    pub fn plain(&self, line: &str, text: &str) -> String {
        let text = apply(&self.rules[2], line, text);
        if let Ok(json @ (Value::Object(_) | Value::Array(_))) = serde_json::from_str(&text) {
            return sorted_json(json).to_string();
        }
        let sorted = |text: &str, sign: &str| {
            let mut parts: Vec<&str> = text.split(sign).collect();
            parts.sort_unstable();
            parts.join(sign)
        };
        let lines =
            text.split('\n').map(|line| match line.strip_prefix("ETCD_INITIAL_CLUSTER=\"") {
                Some(list) => sorted(list.trim_end_matches('"'), ","),
                None => line.into(),
            });
        let text = lines.collect::<Vec<_>>().join("\n");
        match text.contains("2679") || text.contains("2680") {
            true => sorted(&text, if line.contains("protobuf") { "~" } else { "\n" }),
            false => text,
        }
    }
}

/// Sorts lists of objects, because members are listed by ID and endpoints as they answer, and drops sizes.
fn sorted_json(mut value: Value) -> Value {
    if let Value::Object(fields) = &mut value {
        for (name, field) in fields {
            let is_size = ["dbSize", "dbSizeInUse"].contains(&&**name);
            *field = if is_size { Value::Null } else { sorted_json(field.take()) };
        }
    } else if let Value::Array(items) = &mut value {
        *items = items.drain(..).map(sorted_json).collect();
        if items.first().is_some_and(Value::is_object) {
            items.sort_by_key(Value::to_string);
        }
    }
    value
}
