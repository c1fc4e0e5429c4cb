//! Prints members and endpoints as etcdctl does, after `etcdctl/ctlv3/command/printer*.go`.

use super::{ShowError, header_fields, member_id, table::table, unsupported};
use crate::{
    base::{
        Release, Time,
        encoding::{
            json::{Object, quote, quote_all},
            message::{self, Message},
        },
        quote::go,
    },
    etcd::{
        etcdctl::{Format, Show, parse::value::go_duration},
        server::{
            DowngradeInfo, HashKVResponse, Member, MemberAddResponse, MemberListResponse, Response,
            ResponseHeader, StatusResponse,
        },
    },
};

/// The result of `endpoint health` for one endpoint.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Health {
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

/// Prints a result that has rows in the given format: the rows themselves, or its text for `-w fields` or `-w json`. `head`
/// has the names of the columns, with commas between them.
pub(crate) fn in_format(
    show: Show,
    head: &str,
    rows: &[Vec<String>],
    fields: String,
    json: String,
) -> Result<String, ShowError> {
    match show.format {
        Format::Simple => Ok(rows.iter().map(|row| row.join(", ") + "\n").collect()),
        Format::Table => Ok(table(show.release, &head.split(',').collect::<Vec<_>>(), rows)),
        Format::Fields => Ok(fields),
        Format::Json => Ok(json + "\n"),
        Format::Protobuf => Err(unsupported(show.format)),
    }
}

/// Prints the result of `member list` as lines or as a table.
pub(super) fn member_list(show: Show, list: &MemberListResponse) -> String {
    let rows: Vec<_> = list.members.iter().map(member_row).collect();
    in_format(show, MEMBER_HEAD, &rows, String::new(), String::new()).unwrap_or_default()
}

fn member_row(member: &Member) -> Vec<String> {
    vec![
        format!("{:x}", member.id),
        if member.name.is_empty() { "unstarted" } else { "started" }.into(),
        member.name.clone(),
        member.peer_urls.join(","),
        member.client_urls.join(","),
        member.is_learner.to_string(),
    ]
}

fn status_row(release: &Release, (endpoint, status): &(String, StatusResponse)) -> Vec<String> {
    let mut row = vec![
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
    ];
    if release.prints_storage_version() {
        let used = (status.db_size_in_use * 100).checked_div(status.db_size).unwrap_or(100);
        let sizes =
            [size(status.db_size_in_use), format!("{}%", 100 - used), size(status.db_size_quota)];
        let DowngradeInfo { enabled, target_version } =
            status.downgrade_info.clone().unwrap_or_default();
        // the new columns follow the size, the version and the errors
        row.splice(4..4, sizes);
        row.insert(3, status.storage_version.clone());
        row.extend([target_version, enabled.to_string()]);
    }
    row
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

/// `-w json --hex`, with IDs as strings; `None` for responses that have no such form. Before 3.7 only `member list` has it, and it
/// leaves out which members are learners. 3.5 also misspells a name.
pub(super) fn members_hex(release: &Release, response: &Response) -> Option<String> {
    let is_new = release.prints_new_messages();
    let added = pick!(response, Response::MemberAdd(added) => added);
    let changed = added
        .map(|it| &it.members)
        .or(pick!(response, Response::MemberRemove(it) => &it.members))
        .or(pick!(response, Response::MemberUpdate(it) => &it.members))
        .or(pick!(response, Response::MemberPromote(it) => &it.members));
    let members =
        pick!(response, Response::MemberList(it) => &it.members).or(changed.filter(|_| is_new))?;
    let ResponseHeader { cluster_id, member_id, revision, raft_term } = response.header();
    let mut header = Object::default();
    header.raw("cluster_id", &format!("\"{cluster_id:x}\""));
    header.raw("member_id", &format!("\"{member_id:x}\""));
    header.number("revision", if is_new { *revision } else { 0 });
    header.number("raft_term", raft_term);
    let one = |member: &Member| {
        let id = format!("{{\"ID\":\"{:x}\"", member.id);
        if is_new {
            return message::json(member).replacen(&format!("{{\"ID\":{}", member.id), &id, 1);
        }
        let client = if release.prints_hex_fields() { "clientURLs" } else { "clientURLS" };
        let (name, peers, clients) =
            (quote(&member.name), text_list(&member.peer_urls), text_list(&member.client_urls));
        format!("{id},\"name\":{name},\"peerURLs\":{peers},\"{client}\":{clients}}}")
    };
    let added = added.map(|it| format!(",\"member\":{}", one(&it.member))).unwrap_or_default();
    Some(format!(
        "{{\"header\":{}{added},\"members\":{}}}\n",
        header.finish(),
        array(members.iter().map(one))
    ))
}

/// Formats a list of strings as Go does, which writes `null` for an empty list.
fn text_list(list: &[String]) -> String {
    if list.is_empty() { "null".into() } else { quote_all(list) }
}

pub(super) fn member_fields(show: Show, member: &Member) -> String {
    let text = |name, text: &String| (true, name, go(text.as_bytes()));
    let mut fields = vec![(true, "ID", member_id(show, member.id)), text("Name", &member.name)];
    fields.extend(member.peer_urls.iter().map(|url| text("PeerURL", url)));
    fields.extend(member.client_urls.iter().map(|url| text("ClientURL", url)));
    fields.push((true, "IsLearner", member.is_learner.to_string()));
    some_fields(&fields) + "\n"
}

/// Prints the result of `endpoint status`.
pub(crate) fn status_list(
    show: Show,
    list: &[(String, StatusResponse)],
) -> Result<String, ShowError> {
    let is_new = show.release.prints_storage_version();
    let rows: Vec<_> = list.iter().map(|status| status_row(show.release, status)).collect();
    let json = list.iter().map(|(endpoint, status)| {
        let mut known = status.clone();
        // an older client drops the fields that it doesn't know
        if !is_new {
            (known.storage_version, known.db_size_quota, known.downgrade_info) = Default::default();
        }
        endpoint_json(endpoint, "Status", &known)
    });
    let fields = list.iter().map(|status| status_fields(show, status)).collect();
    let head = if is_new { STATUS_HEAD } else { OLD_STATUS_HEAD };
    in_format(show, head, &rows, fields, endpoints_json(show, json))
}

/// Joins the answers of endpoints. Since 3.6 etcdctl has no list if there are none.
fn endpoints_json(show: Show, answers: impl ExactSizeIterator<Item = String>) -> String {
    match answers.len() {
        0 if show.release.dials_each_endpoint() => "null".into(),
        _ => array(answers),
    }
}

fn endpoint_json(endpoint: &str, name: &str, response: &dyn Message) -> String {
    format!("{{\"Endpoint\":{},\"{name}\":{}}}", quote(endpoint), message::json(response))
}

/// Joins JSON values into an array.
pub(super) fn array(values: impl Iterator<Item = String>) -> String {
    format!("[{}]", values.collect::<Vec<_>>().join(","))
}

fn status_fields(show: Show, (endpoint, status): &(String, StatusResponse)) -> String {
    let is_new = show.release.prints_storage_version();
    let downgrade = status.downgrade_info.clone().unwrap_or_default();
    let text = |text: &str| go(text.as_bytes());
    let fields = [
        (true, "Version", text(&status.version)),
        (is_new, "StorageVersion", text(&status.storage_version)),
        (true, "DBSize", status.db_size.to_string()),
        (is_new, "DBSizeInUse", status.db_size_in_use.to_string()),
        (is_new, "DBSizeQuota", status.db_size_quota.to_string()),
        (true, "Leader", status.leader.to_string()),
        (true, "IsLearner", status.is_learner.to_string()),
        (true, "RaftIndex", status.raft_index.to_string()),
        (show.release.prints_term_twice(), "RaftTerm", status.raft_term.to_string()),
        (true, "RaftAppliedIndex", status.raft_applied_index.to_string()),
        (true, "Errors", format!("[{}]", status.errors.join(" "))),
        (true, "Endpoint", text(endpoint)),
        (is_new, "DowngradeTargetVersion", text(&downgrade.target_version)),
        (is_new, "DowngradeEnabled", downgrade.enabled.to_string()),
    ];
    header_fields(show, &status.header) + &some_fields(&fields) + "\n"
}

/// Returns the lines of `-w fields` for those names and values that are marked as shown.
pub(crate) fn some_fields(fields: &[(bool, &str, String)]) -> String {
    let shown = fields.iter().filter(|(is_shown, ..)| *is_shown);
    shown.map(|(_, name, value)| format!("\"{name}\" : {value}\n")).collect()
}

/// Prints the result of `endpoint hashkv`.
pub(crate) fn hash_list(
    show: Show,
    list: &[(String, HashKVResponse)],
) -> Result<String, ShowError> {
    let is_new = show.release.prints_storage_version();
    let row = |(endpoint, hash): &(String, HashKVResponse)| {
        let revision = is_new.then(|| hash.hash_revision.to_string());
        [endpoint.clone(), hash.hash.to_string()].into_iter().chain(revision).collect()
    };
    let fields = list.iter().map(|(endpoint, hash)| {
        let fields = [
            (true, "Endpoint", go(endpoint.as_bytes())),
            (true, "Hash", hash.hash.to_string()),
            (is_new, "HashRevision", hash.hash_revision.to_string()),
        ];
        header_fields(show, &hash.header) + &some_fields(&fields) + "\n"
    });
    let json = list.iter().map(|(endpoint, hash)| {
        let hash_revision = if is_new { hash.hash_revision } else { 0 };
        endpoint_json(endpoint, "HashKV", &HashKVResponse { hash_revision, ..hash.clone() })
    });
    let head = if is_new { "endpoint,hash,hash revision" } else { "endpoint,hash" };
    let rows: Vec<_> = list.iter().map(row).collect();
    in_format(show, head, &rows, fields.collect(), endpoints_json(show, json))
}

/// Prints the result of `endpoint health` in any format except `simple`.
pub(crate) fn health_list(show: Show, list: &[Health]) -> Result<String, ShowError> {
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
    let cells: Vec<_> = rows.iter().map(|row| row.to_vec()).collect();
    in_format(show, HEALTH_HEAD, &cells, rows.iter().map(health_fields).collect(), json)
}

fn health_fields([endpoint, health, took, error]: &[String; 4]) -> String {
    let endpoint = go(endpoint.as_bytes());
    format!(
        "\"Endpoint\" : {endpoint}\n\"Health\" : {health}\n\"Took\" : {took}\n\"Error\" : {error}\n\n"
    )
}

const MEMBER_HEAD: &str = "ID,Status,Name,Peer Addrs,Client Addrs,Is Learner";
const OLD_STATUS_HEAD: &str = "endpoint,ID,version,db size,is leader,is learner,raft term,raft index,raft applied index,errors";
const STATUS_HEAD: &str = "endpoint,ID,version,storage version,db size,in use,percentage not in use,quota,\
    is leader,is learner,raft term,raft index,raft applied index,errors,downgrade target version,downgrade enabled";
const HEALTH_HEAD: &str = "endpoint,health,took,error";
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
