//! Prints members and endpoints as etcdctl 3.5 does, after `etcdctl/ctlv3/command/printer*.go`.

use super::call::Format;
use super::print::{ShowError, header_fields, unsupported};
use super::table::table;
use super::value::go_duration;
use crate::base::Time;
use crate::base::json::{Object, quote, quote_all};
use crate::base::message::{self, Message};
use crate::base::quote::go;
use crate::server::{
    HashKVResponse, Member, MemberAddResponse, MemberListResponse, ResponseHeader, StatusResponse,
};

/// The result of `endpoint health` for one endpoint.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Health {
    pub endpoint: String,
    pub took: Time,
    /// Empty if the endpoint is healthy.
    pub error: String,
}

/// Returns the settings that the new member has to be started with.
pub(super) fn how_to_start(name: &str, urls: &str, added: &MemberAddResponse) -> String {
    let mut cluster = Vec::new();
    for member in &added.members {
        let called = if member.id == added.member.id { name } else { &member.name };
        cluster.extend(member.peer_urls.iter().map(|url| format!("{called}={url}")));
    }
    let go = |text: &str| go(text.as_bytes());
    format!(
        "\nETCD_NAME={}\nETCD_INITIAL_CLUSTER={}\nETCD_INITIAL_ADVERTISE_PEER_URLS={}\n\
         ETCD_INITIAL_CLUSTER_STATE=\"existing\"\n",
        go(name),
        go(&cluster.join(",")),
        go(urls)
    )
}

/// Prints a result that has rows in the given format: the rows themselves, or its text for `-w fields` or `-w json`.
pub(super) fn in_format<const N: usize>(
    format: Format,
    head: [&str; N],
    rows: &[[String; N]],
    fields: String,
    json: String,
) -> Result<String, ShowError> {
    match format {
        Format::Simple => Ok(rows.iter().map(|row| row.join(", ") + "\n").collect()),
        Format::Table => Ok(table(head, rows)),
        Format::Fields => Ok(fields),
        Format::Json => Ok(json + "\n"),
        Format::Protobuf => Err(unsupported(format)),
    }
}

/// Prints the result of `member list` as lines or as a table.
pub(super) fn member_list(format: Format, list: &MemberListResponse) -> String {
    let rows: Vec<_> = list.members.iter().map(member_row).collect();
    in_format(format, MEMBER_HEAD, &rows, String::new(), String::new()).unwrap_or_default()
}

fn member_row(member: &Member) -> [String; 6] {
    [
        format!("{:x}", member.id),
        if member.name.is_empty() { "unstarted" } else { "started" }.into(),
        member.name.clone(),
        member.peer_urls.join(","),
        member.client_urls.join(","),
        member.is_learner.to_string(),
    ]
}

fn status_row((endpoint, status): &(String, StatusResponse)) -> [String; 10] {
    [
        endpoint.clone(),
        format!("{:x}", status.header.member_id),
        status.version.clone(),
        size(status.db_size),
        (status.leader == status.header.member_id).to_string(),
        status.is_learner.to_string(),
        status.raft_term.to_string(),
        status.raft_index.to_string(),
        status.raft_applied_index.to_string(),
        status.errors.join(", "),
    ]
}

/// Formats a number of bytes as `dustin/go-humanize` does: in powers of 1000, with one decimal below ten and none
/// above.
pub fn size(bytes: i64) -> String {
    let bytes = u128::try_from(bytes).unwrap_or(0);
    if bytes < 10 {
        return format!("{bytes} B");
    }
    let (mut unit, mut scale) = (0, 1u128);
    while bytes >= scale * 1000 && unit + 1 < UNITS.len() {
        (unit, scale) = (unit + 1, scale * 1000);
    }
    let tenths = (bytes * 20 + scale) / (2 * scale);
    let (whole, tenth) = (tenths / 10, tenths % 10);
    if tenths < 100 {
        return format!("{whole}.{tenth} {}", UNITS[unit]);
    }
    // halves are rounded to the even number, as in C's printf
    let up = tenth > 5 || (tenth == 5 && whole % 2 == 1);
    format!("{} {}", whole + u128::from(up), UNITS[unit])
}

/// `member list -w json --hex`. 3.5 writes IDs as strings, misspells a name and leaves out which members are
/// learners.
pub(super) fn member_list_hex(list: &MemberListResponse) -> String {
    let ResponseHeader { cluster_id, member_id, raft_term, .. } = &list.header;
    let mut header = Object::default();
    header.raw("cluster_id", &format!("\"{cluster_id:x}\""));
    header.raw("member_id", &format!("\"{member_id:x}\""));
    header.number("raft_term", raft_term);
    let members = list.members.iter().map(|member| {
        let mut object = Object::default();
        object.raw("ID", &format!("\"{:x}\"", member.id));
        object.raw("name", &quote(&member.name));
        object.raw("peerURLs", &text_list(&member.peer_urls));
        object.raw("clientURLS", &text_list(&member.client_urls));
        object.finish()
    });
    format!("{{\"header\":{},\"members\":{}}}\n", header.finish(), array(members))
}

/// Formats a list of strings as Go does, which writes `null` for an empty list.
fn text_list(list: &[String]) -> String {
    if list.is_empty() { "null".into() } else { quote_all(list) }
}

pub(super) fn member_fields(member: &Member) -> String {
    let mut out = format!("\"ID\" : {}\n\"Name\" : {}\n", member.id, go(member.name.as_bytes()));
    for url in &member.peer_urls {
        out += &format!("\"PeerURL\" : {}\n", go(url.as_bytes()));
    }
    for url in &member.client_urls {
        out += &format!("\"ClientURL\" : {}\n", go(url.as_bytes()));
    }
    out + &format!("\"IsLearner\" : {}\n\n", member.is_learner)
}

/// Prints the result of `endpoint status`.
pub(super) fn status_list(
    format: Format,
    list: &[(String, StatusResponse)],
) -> Result<String, ShowError> {
    let rows: Vec<_> = list.iter().map(status_row).collect();
    let json =
        array(list.iter().map(|(endpoint, status)| endpoint_json(endpoint, "Status", status)));
    in_format(format, STATUS_HEAD, &rows, list.iter().map(status_fields).collect(), json)
}

fn endpoint_json(endpoint: &str, name: &str, response: &dyn Message) -> String {
    format!("{{\"Endpoint\":{},\"{name}\":{}}}", quote(endpoint), message::json(response))
}

/// Joins JSON values into an array.
pub(super) fn array(values: impl Iterator<Item = String>) -> String {
    format!("[{}]", values.collect::<Vec<_>>().join(","))
}

fn status_fields((endpoint, status): &(String, StatusResponse)) -> String {
    let StatusResponse { version, db_size, leader, is_learner, .. } = status;
    header_fields(&status.header)
        + &format!(
            "\"Version\" : {}\n\"DBSize\" : {db_size}\n\"Leader\" : {leader}\n\
             \"IsLearner\" : {is_learner}\n\"RaftIndex\" : {}\n\"RaftTerm\" : {}\n\
             \"RaftAppliedIndex\" : {}\n\"Errors\" : [{}]\n\"Endpoint\" : {}\n\n",
            go(version.as_bytes()),
            status.raft_index,
            status.raft_term,
            status.raft_applied_index,
            status.errors.join(" "),
            go(endpoint.as_bytes())
        )
}

/// Prints the result of `endpoint hashkv`.
pub(super) fn hash_list(
    format: Format,
    list: &[(String, HashKVResponse)],
) -> Result<String, ShowError> {
    let rows: Vec<_> =
        list.iter().map(|(endpoint, hash)| [endpoint.clone(), hash.hash.to_string()]).collect();
    let fields = list.iter().map(|(endpoint, HashKVResponse { header, hash, .. })| {
        let endpoint = go(endpoint.as_bytes());
        header_fields(header) + &format!("\"Endpoint\" : {endpoint}\n\"Hash\" : {hash}\n\n")
    });
    let json = array(list.iter().map(|(endpoint, hash)| endpoint_json(endpoint, "HashKV", hash)));
    in_format(format, HASH_HEAD, &rows, fields.collect(), json)
}

/// Prints the result of `endpoint health` in any format except `simple`.
pub(super) fn health_list(format: Format, list: &[Health]) -> Result<String, ShowError> {
    let row = |Health { endpoint, took, error }: &Health| {
        [endpoint.clone(), error.is_empty().to_string(), go_duration(*took), error.clone()]
    };
    let rows: Vec<_> = list.iter().map(row).collect();
    let json = array(rows.iter().map(|[endpoint, health, took, error]| {
        let mut object = Object::default();
        object.raw("endpoint", &quote(endpoint));
        object.raw("health", health);
        object.raw("took", &quote(took));
        object.text("error", error);
        object.finish()
    }));
    in_format(format, HEALTH_HEAD, &rows, rows.iter().map(health_fields).collect(), json)
}

fn health_fields([endpoint, health, took, error]: &[String; 4]) -> String {
    let endpoint = go(endpoint.as_bytes());
    format!(
        "\"Endpoint\" : {endpoint}\n\"Health\" : {health}\n\"Took\" : {took}\n\"Error\" : {error}\n\n"
    )
}

const MEMBER_HEAD: [&str; 6] = ["ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"];
const STATUS_HEAD: [&str; 10] = [
    "endpoint",
    "ID",
    "version",
    "db size",
    "is leader",
    "is learner",
    "raft term",
    "raft index",
    "raft applied index",
    "errors",
];
const HASH_HEAD: [&str; 2] = ["endpoint", "hash"];
const HEALTH_HEAD: [&str; 4] = ["endpoint", "health", "took", "error"];
const UNITS: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_written_as_by_humanize() {
        let cases = [
            (0, "0 B"),
            (9, "9 B"),
            (10, "10 B"),
            (999, "999 B"),
            (1000, "1.0 kB"),
            (1024, "1.0 kB"),
            (8192, "8.2 kB"),
            (9999, "10 kB"),
            (20_480, "20 kB"),
            (28_672, "29 kB"),
            (82_854_982, "83 MB"),
            (i64::MAX, "9.2 EB"),
        ];
        for (bytes, text) in cases {
            assert_eq!(size(bytes), text);
        }
    }
}
