//! Random sessions with users, alarms and a small quota, on a real etcd 3.5.16 and on ours. Both get the same JSON through their
//! gateways, and every answer must be the same. Only the put that's refused first may differ, because the sizes of the files do,
//! and the order of keys that tie in a sorted range.

use super::{store::Ours, store_random, ties::differ_only_in_ties};
use crate::interop::{
    etcd::{Etcd, Folder},
    gateway, number,
};
use engine::{
    base::{Rng, encoding::base64::STANDARD},
    etcd::{
        etcdctl::gateway::path_of,
        server::{Quota, Request, Response},
    },
    sim::Scenario,
};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Both servers. The real one is side 0.
struct Pair {
    folder: Folder,
    etcd: Option<Etcd>,
    ours: Ours,
    /// The newest token of each user, by side and name. It may be invalid by now.
    tokens: BTreeMap<(usize, String), String>,
    revision: i64,
    /// How often each answer came: `ok`, or an error's message.
    seen: BTreeMap<String, u64>,
    /// How many answers had keys that tie in another order.
    tied: u64,
    /// The last requests, for the message of a failure.
    recent: Vec<String>,
}

impl Pair {
    fn new() -> Pair {
        let mut scenario = Scenario::new(1, 1);
        scenario.upkeep.quota = Quota(QUOTA);
        let (folder, ours) = (Folder::new("users"), Ours::new(&scenario));
        let (tokens, seen, recent) = Default::default();
        let mut pair =
            Pair { folder, etcd: None, ours, tokens, revision: 1, seen, tied: 0, recent };
        pair.start();
        pair
    }

    fn start(&mut self) {
        self.etcd = None;
        let flags = [
            &format!("--quota-backend-bytes={QUOTA}"),
            "--bcrypt-cost=4",
            "--heartbeat-interval=10",
            "--election-timeout=100",
        ];
        let etcd = self.etcd.insert(Etcd::fresh_3_5_with(self.folder.path(), &flags));
        let answers = |port| {
            gateway::post(port, "/v3/maintenance/alarm", &json!({}))
                .is_ok_and(|(status, _)| status == 200)
        };
        etcd.wait_until("first answer", answers);
    }

    /// Asks one side as a user.
    fn ask(&mut self, side: usize, user: &str, path: &str, body: &Value) -> Value {
        let token = self.tokens.get(&(side, user.into())).cloned().unwrap_or_default();
        let path = format!("/v3/{path}");
        let answer = if let (0, Some(etcd)) = (side, &self.etcd) {
            gateway::post_as(etcd.port, &token, &path, body).expect("it answers").1
        } else {
            let header = if token.is_empty() {
                "Accept: */*".into()
            } else {
                format!("Authorization: {token}")
            };
            let out =
                self.ours.curl(&["-H", &header, "-d", &body.to_string(), &format!("n1{path}")]);
            serde_json::from_str(&out).unwrap_or_else(|_| panic!("no JSON: {out}"))
        };
        if let (Some(token), Some(name)) = (answer["token"].as_str(), body["name"].as_str()) {
            self.tokens.insert((side, name.into()), token.into());
        }
        answer
    }

    /// Asks both sides, which must answer alike.
    fn compare(&mut self, user: &str, path: &str, body: &Value) {
        let [want, got] = [0, 1].map(|side| comparable(self.ask(side, user, path, body)));
        let verdict = want["message"].as_str().unwrap_or("ok");
        self.recent.drain(..self.recent.len().saturating_sub(60));
        self.recent.push(format!("{user}: {path} {:.300} -> {verdict}", body.to_string()));
        let is_tied = want != got && verdict == "ok" && is_tied(path, body, &got, &want);
        self.tied += u64::from(is_tied);
        assert!(want == got || is_tied, "{}\netcd: {want}\nours: {got}", self.recent.join("\n"));
        *self.seen.entry(verdict.into()).or_default() += 1;
        self.revision = self.revision.max(gateway::number(&want["header"]["revision"]));
    }

    /// Logs in as root, and clears the alarms and the history.
    fn repair(&mut self) {
        self.compare("", "auth/authenticate", &json!({ "name": "root", "password": "r" }));
        self.compare("root", "maintenance/defragment", &json!({}));
        for side in [0, 1] {
            let list = self.ask(side, "root", "maintenance/alarm", &json!({}));
            for alarm in list["alarms"].as_array().into_iter().flatten() {
                let disarm = json!({ "action": "DEACTIVATE", "memberID": alarm["memberID"], "alarm": alarm["alarm"] });
                self.ask(side, "root", "maintenance/alarm", &disarm);
            }
        }
        self.compare("root", "kv/put", &json!({ "key": base64("last") }));
        self.compact();
    }

    fn compact(&mut self) {
        self.compare(
            "root",
            "kv/compaction",
            &json!({ "revision": self.revision, "physical": true }),
        );
    }

    /// Writes to each side until it refuses. The side that refused earlier then catches up with deletes.
    fn fill(&mut self) {
        let spare = |number: i64| json!({ "key": base64(&format!("!spare{number}")) });
        (0..SPARES).for_each(|number| self.compare("root", "kv/put", &spare(number)));
        let put =
            json!({ "key": base64("!fill"), "value": base64(&"x".repeat(QUOTA as usize / 6)) });
        let revisions = [0, 1].map(|side| {
            let refused = (0..SPARES).find_map(|_| {
                let answer = self.ask(side, "root", "kv/put", &put);
                // the file grows when the batch is committed, and every change of a role commits it
                self.commit(side);
                answer.get("message").cloned()
            });
            assert_eq!(refused, Some(json!(NO_SPACE)), "side {side}");
            gateway::number(&self.ask(side, "root", "kv/range", &spare(0))["header"]["revision"])
        });
        for number in 0..(revisions[0] - revisions[1]).abs() {
            self.ask(
                usize::from(revisions[1] < revisions[0]),
                "root",
                "kv/deleterange",
                &spare(number),
            );
        }
        for side in [0, 1] {
            self.ask(
                side,
                "root",
                "kv/deleterange",
                &json!({ "key": base64("!"), "range_end": base64("#") }),
            );
        }
        self.compare("root", "kv/range", &spare(0));
        self.compact();
    }

    fn commit(&mut self, side: usize) {
        self.ask(side, "root", "auth/role/add", &json!({ "name": "tmp" }));
        self.ask(side, "root", "auth/role/delete", &json!({ "role": "tmp" }));
        std::thread::sleep(std::time::Duration::from_millis(if side == 0 { 120 } else { 0 }));
        self.ours.pass(120, |_| {});
    }
}

fn is_tied(path: &str, body: &Value, got: &Value, want: &Value) -> bool {
    let (request, read): (_, fn(&Value) -> Response) = match path {
        "kv/range" => {
            (Request::Range(gateway::message(body)), |it| Response::Range(gateway::message(it)))
        }
        "kv/txn" => {
            (Request::Txn(gateway::message(body)), |it| Response::Txn(gateway::message(it)))
        }
        _ => return false,
    };
    differ_only_in_ties(&request, &read(got), &read(want))
}

fn base64(text: &str) -> String {
    STANDARD.encode(text.as_bytes())
}

/// Removes what differs between two servers: IDs, tokens, remaining times and the order of Go's maps.
fn comparable(mut answer: Value) -> Value {
    for (name, value) in answer.as_object_mut().into_iter().flatten() {
        match (name.as_str(), value) {
            ("header", header) => *header = json!({ "revision": header["revision"] }),
            ("token" | "TTL", value) => *value = json!(value == "-1"),
            ("keys" | "leases" | "alarms", Value::Array(items)) => {
                items
                    .iter_mut()
                    .filter_map(Value::as_object_mut)
                    .for_each(|item| drop(item.remove("memberID")));
                items.sort_by_key(Value::to_string);
            }
            _ => {}
        }
    }
    answer
}

fn pick<'a>(rng: &mut Rng, all: &[&'a str]) -> &'a str {
    all[rng.below(all.len() as u64) as usize]
}

/// Returns the path and the body of a request about users and roles.
fn administration(rng: &mut Rng) -> (&'static str, Value) {
    let name = pick(rng, &["ann", "ann", "ann", "bob", "bob", ""]);
    let role = pick(rng, &["one", "one", "one", "two", "two", "root", ""]);
    let key = base64(pick(rng, &["a", "a", "b", "c", "e", "\0", ""]));
    let end = base64(pick(rng, &["", "", "c", "d", "g", "\0"]));
    let kind = pick(rng, &["READ", "WRITE", "READWRITE", "READWRITE"]);
    let password = pick(rng, &["p", "p", "p", "q"]);
    match rng.below(32) {
        0..3 => ("auth/user/add", json!({ "name": name, "password": password })),
        3 => ("auth/user/delete", json!({ "name": name })),
        4 => ("auth/user/changepw", json!({ "name": name, "password": password })),
        5..9 => ("auth/user/grant", json!({ "user": name, "role": role })),
        9 | 10 => ("auth/user/revoke", json!({ "name": name, "role": role })),
        11 => ("auth/user/get", json!({ "name": name })),
        12 => (pick(rng, &["auth/user/list", "auth/role/list", "auth/status"]), json!({})),
        13..16 => ("auth/role/add", json!({ "name": role })),
        16 => ("auth/role/delete", json!({ "role": pick(rng, &["one", "two", "none"]) })),
        17 => ("auth/role/get", json!({ "role": role })),
        18..24 => (
            "auth/role/grant",
            json!({ "name": role, "perm": { "permType": kind, "key": key, "range_end": end } }),
        ),
        24..27 => ("auth/role/revoke", json!({ "role": role, "key": key, "range_end": end })),
        27..31 => ("auth/enable", json!({})),
        _ => ("auth/disable", json!({})),
    }
}

/// Returns true if a request has a range that ends before it begins. Whether etcd permits that depends on the shape of its tree
/// of permissions, which we don't copy.
fn has_empty_range(json: &Value) -> bool {
    let bytes = |name: &str| {
        STANDARD
            .decode(json[name].as_str().unwrap_or_default().trim_end_matches('='))
            .unwrap_or_default()
    };
    let (key, end) = (bytes("key"), bytes("range_end"));
    let mut inner = json
        .as_array()
        .into_iter()
        .flatten()
        .chain(json.as_object().into_iter().flat_map(|all| all.values()));
    !end.is_empty() && end != [0] && end <= key || inner.any(has_empty_range)
}

/// Sends one random request. If the quota is full, the alarm stays.
fn step(pair: &mut Pair, rng: &mut Rng, is_full: bool) {
    let user = pick(rng, &["ann", "ann", "ann", "bob", "root", ""]);
    match rng.below(40) {
        0..6 => {
            let (name, password) =
                (pick(rng, &["ann", "ann", "bob", "root"]), pick(rng, &["p", "p", "q"]));
            let password = if name == "root" { "r" } else { password };
            pair.compare("", "auth/authenticate", &json!({ "name": name, "password": password }));
        }
        6..16 => {
            let (path, body) = administration(rng);
            pair.compare(if rng.chance(850) { "root" } else { user }, path, &body);
        }
        16 if !is_full => {
            let (action, alarm) =
                (pick(rng, &["GET", "ACTIVATE", "DEACTIVATE"]), pick(rng, &["NOSPACE", "CORRUPT"]));
            pair.compare(
                user,
                "maintenance/alarm",
                &json!({ "action": action, "memberID": 7, "alarm": alarm }),
            );
        }
        _ => {
            let request = store_random::request(rng, pair.revision);
            let writes =
                matches!(request, Request::Put(_) | Request::Txn(_) | Request::LeaseGrant(_));
            // whether a small write fits into a full file depends on its exact size, and that decides which gate refuses it
            let body = gateway::body(request.message());
            let user = if is_full && writes || has_empty_range(&body) { "root" } else { user };
            pair.compare(user, &path_of(&request), &body);
        }
    }
}

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn users_alarms_and_a_small_quota_answer_as_in_a_real_etcd() {
    let (first, sessions) = (number("INTEROP_SEED", 1), number("INTEROP_SESSIONS", 60));
    let mut pair = Pair::new();
    pair.compare("", "auth/user/add", &json!({ "name": "root", "password": "r" }));
    pair.compare("", "auth/user/grant", &json!({ "user": "root", "role": "root" }));
    for seed in first..first + sessions {
        let mut rng = Rng::stream(seed, "interop users", 0);
        pair.recent.push(format!("seed {seed}"));
        let is_full = seed % 20 == 0;
        if is_full {
            pair.fill();
        }
        if seed % 30 == 0 {
            [0, 1].into_iter().for_each(|side| pair.commit(side));
            pair.start();
            pair.ours.restart();
            pair.compare("", "auth/authenticate", &json!({ "name": "root", "password": "r" }));
        }
        (0..REQUESTS).for_each(|_| step(&mut pair, &mut rng, is_full));
        pair.repair();
    }
    let Pair { tied, seen, .. } = &pair;
    println!(
        "interop: {sessions} sessions with users equal, {tied} answers with ties in another order; answers: {seen:#?}"
    );
    assert!((first, sessions) != (1, 60) || *tied <= TIED, "this count may only fall");
    for wanted in [
        "ok",
        NO_SPACE,
        "etcdserver: permission denied",
        "etcdserver: invalid auth token",
        "etcdserver: corrupt cluster",
    ] {
        assert!(pair.seen.contains_key(wanted), "no answer was {wanted}");
    }
}

/// The answers that differ in ties, with the default seeds.
const TIED: u64 = 1;
const QUOTA: i64 = 600_000;
const NO_SPACE: &str = "etcdserver: mvcc: database space exceeded";
/// More keys than puts are needed to fill the quota.
const SPARES: i64 = 12;
const REQUESTS: u64 = 40;
