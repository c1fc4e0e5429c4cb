//! `snapshot restore`: the flags, the checks and the log output. Follows `etcdutl/etcdutl/snapshot_command.go`,
//! `etcdutl/snapshot/v3_snapshot.go`, `Restore`, and `server/config/config.go`, `VerifyBootstrap`.

use crate::{
    base::{
        DiskOp, NONE, Release, SmallMap, SmallSet, Time,
        encoding::json::{quote, quote_all},
        quote::{go, lossy},
        stable_sort::Order,
        url::addresses,
    },
    etcd::{
        etcdctl::{
            ArgError, Printed, Stream, Words,
            commands::{ETCDUTL, spec},
            exit::EXIT_ERROR,
            print::tool_log::ToolLog,
        },
        server::{Member, Restore, Restored, cluster_id, restore},
    },
};

/// The words after `snapshot restore`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RestoreTask {
    /// The file that `snapshot save` wrote.
    pub path: String,
    /// What etcdctl says first; empty for etcdutl.
    notice: String,
    /// All flags with their values, which are the defaults unless they were given.
    flags: Vec<(&'static str, String)>,
}

/// Returns the notice that a command of etcdctl prints to standard error first, because etcdutl has the same command.
pub(super) fn deprecated(command: &str) -> String {
    match command.starts_with(ETCDUTL.name) {
        true => String::new(),
        false => format!("Deprecated: Use `etcdutl {command}` instead.\n\n"),
    }
}

impl RestoreTask {
    pub(crate) fn parse(command: &str, words: &Words) -> Result<RestoreTask, ArgError> {
        let refused = |error: ArgError| error.before(deprecated(command));
        let (path, _) =
            words.only("snapshot restore requires exactly one argument").map_err(refused)?;
        if (words.int("bump-revision").unwrap_or(0) > 0) != words.on("mark-compacted") {
            let message = "--mark-compacted required if --revision-bump > 0";
            return Err(refused(words.bad_args(message)));
        }
        let mut flags = Vec::new();
        for flag in spec(command).iter().flat_map(|spec| spec.flags) {
            let default = flag.default.trim_matches(['=', '"']);
            flags.push((flag.name, words.text(flag.name).map_or(default.into(), |(text, _)| text)));
        }
        Ok(RestoreTask { path: lossy(path), notice: deprecated(command), flags })
    }

    /// Returns the value of a flag.
    fn flag(&self, name: &str) -> &str {
        self.flags.iter().find(|(flag, _)| *flag == name).map_or("", |(_, text)| text)
    }

    /// Returns the directory to restore the member into.
    pub fn data_dir(&self) -> String {
        match self.flag("data-dir") {
            "" => format!("{}.etcd", self.flag("name")),
            dir => dir.to_string(),
        }
    }

    /// Returns the directory of the log, if the log has its own.
    pub(crate) fn wal_dir(&self) -> Option<&str> {
        Some(self.flag("wal-dir")).filter(|dir| !dir.is_empty())
    }

    /// Restores a member. Returns the output, and the operations that write the files.
    ///
    /// - `saved`: the content of the snapshot file
    /// - `taken`: returns true if there is something in a directory
    /// - `now`: the time on the client's clock
    /// - `segment_bytes`: the size of a segment of the log
    pub(crate) fn run(
        &self,
        release: &'static Release,
        saved: Option<&[u8]>,
        taken: impl Fn(&str) -> bool,
        now: Time,
        segment_bytes: u64,
    ) -> (Printed, Vec<DiskOp>) {
        let mut log = ToolLog { text: self.notice.clone(), now, release };
        let done = self.restore(saved, taken, segment_bytes, &mut log);
        let mut printed = Printed::default();
        if let Err(error) = &done {
            log.text += &format!("Error: {error}\n");
            printed.code = EXIT_ERROR;
        }
        printed.put(Stream::Err, log.text);
        (printed, done.unwrap_or_default())
    }

    fn restore(
        &self,
        saved: Option<&[u8]>,
        taken: impl Fn(&str) -> bool,
        segment_bytes: u64,
        log: &mut ToolLog,
    ) -> Result<Vec<DiskOp>, String> {
        let members = self.members(log)?;
        let dir = self.data_dir();
        if taken(&dir) {
            return Err(format!("data-dir {} not empty or could not be read", go(dir.as_bytes())));
        }
        let (path, inner) = (&self.path, format!("{dir}/member"));
        let wal_dir = match self.wal_dir() {
            Some(wal_dir) if taken(wal_dir) => {
                return Err(format!("wal-dir {} exists", go(wal_dir.as_bytes())));
            }
            Some(wal_dir) => wal_dir.to_string(),
            None => format!("{inner}/wal"),
        };
        let what = format!(
            "\"path\": {}, \"wal-dir\": {}, \"data-dir\": {}, \"snap-dir\": {}, \"initial-memory-map-size\": {}",
            quote(path),
            quote(&wal_dir),
            quote(&dir),
            quote(&format!("{inner}/snap")),
            self.flag("initial-memory-map-size"),
        );
        log.line((SOURCE, [265, 265, 305, 306]), "restoring snapshot", &what);
        let saved = saved.ok_or_else(|| format!("open {path}: no such file or directory"))?;
        let name = self.flag("name");
        let me = members.iter().find(|member| member.name == name).map_or(NONE, |member| member.id);
        let skip_hash_check = self.flag("skip-hash-check") == "true";
        let bump_revision = self.flag("bump-revision").parse().unwrap_or(0);
        let how = Restore { me, members, skip_hash_check, segment_bytes, bump_revision };
        let Restored { ops, revision } = restore(saved, &how)?;
        log_changes(log, &format!("{inner}/snap/db"), &how, revision);
        log.line((SOURCE, [293, 293, 333, 334]), "restored snapshot", &what);
        Ok(ops)
    }

    /// Returns all members, sorted by ID. Fails if this member isn't in `--initial-cluster`, or has other URLs there.
    fn members(&self, log: &mut ToolLog) -> Result<Vec<Member>, String> {
        let mine = self.flag("initial-advertise-peer-urls").split(',').map(String::from);
        let mine = addresses(&mine.collect::<Vec<_>>())?;
        let mut cluster: SmallMap<&str, Vec<String>> = SmallMap::new();
        let all = self.flag("initial-cluster");
        for one in all.split(',').filter(|one| !one.is_empty()) {
            let (name, url) = one.split_once('=').unwrap_or((one, ""));
            cluster.get_or_default(name).push(url.to_string());
        }
        for list in cluster.values_mut() {
            *list = addresses(list)?;
        }
        let name = self.flag("name");
        let theirs = cluster.get(name).ok_or_else(|| {
            let name = go(name.as_bytes());
            format!("couldn't find local name {name} in the initial cluster configuration")
        })?;
        matches(name, &mine, theirs, log)?;
        let every: Vec<&String> = cluster.values().flatten().collect();
        if every.iter().copied().collect::<SmallSet<_>>().len() < every.len() {
            let each = cluster.iter().flat_map(|(name, urls)| named(name, urls));
            let each: Vec<String> = each.collect();
            return Err(format!("initial cluster {} has duplicate url", each.join(",")));
        }
        let token = self.flag("initial-cluster-token");
        let member = |(name, urls): (&str, Vec<String>)| Member::founding(name, urls, token);
        let mut members: Vec<Member> = cluster.into_iter().map(member).collect();
        members.order_by_key(|member| member.id);
        Ok(members)
    }
}

/// The file of etcd that restores.
const SOURCE: &str = "snapshot/v3_snapshot.go";

/// Logs what a restore has changed in the database `db`, whose last revision was `revision`.
fn log_changes(log: &mut ToolLog, db: &str, how: &Restore, revision: i64) {
    let is_new = log.release.has_etcdutl_of_3_6();
    log.opened(db, "0s");
    let file = if is_new { "schema/membership.go" } else { "membership/store.go" };
    log.line(
        (file, [141, 138, 138, 125]),
        "Trimming membership information from the backend...",
        "",
    );
    if let amount @ 1.. = how.bump_revision {
        let to = revision.saturating_add(amount);
        let fields = format!(
            "\"latest-revision\": {revision}, \"bump-amount\": {amount}, \"new-latest-revision\": {to}"
        );
        log.opened(db, "0s");
        log.line((SOURCE, [356, 356, 396, 397]), "bumping latest revision", &fields);
        log.line(
            (SOURCE, [373, 373, 413, 414]),
            "marking revision compacted",
            &format!("\"revision\": {to}"),
        );
    }
    log.opened(db, "0s");
    let cluster = cluster_id(&how.members);
    let learner =
        if log.release.rewrites_member_rows() { ", \"added-peer-is-learner\": false" } else { "" };
    for member in &how.members {
        let fields = format!(
            "\"cluster-id\": \"{cluster:x}\", \"local-member-id\": \"0\", \"added-peer-id\": \"{:x}\", \
             \"added-peer-peer-urls\": {}{learner}",
            member.id,
            quote_all(&member.peer_urls),
        );
        log.line(("membership/cluster.go", [421, 421, 424, 408]), "added member", &fields);
    }
    log.opened(db, "0s");
}

/// Checks that `--initial-advertise-peer-urls` has the same URLs as `--initial-cluster` has for this member.
fn matches(
    name: &str,
    mine: &[String],
    theirs: &[String],
    log: &mut ToolLog,
) -> Result<(), String> {
    if mine == theirs {
        return Ok(());
    }
    let why = match mine.iter().zip(theirs).find(|(one, other)| one != other) {
        Some((one, other)) if mine.len() == theirs.len() => {
            mine.iter().chain(theirs).for_each(|url| log.resolved(url));
            format!("resolved urls: {} != {}", quote(one), quote(other))
        }
        _ => {
            let list = |urls: &[String]| urls.iter().map(|url| quote(url)).collect::<Vec<_>>();
            let [one, other] = [list(mine), list(theirs)].map(|list| list.join(" "));
            format!("len([{one}]) != len([{other}])")
        }
    };
    let missing: Vec<String> = theirs.iter().filter(|url| !mine.contains(url)).cloned().collect();
    let mine_only: Vec<String> = mine.iter().filter(|url| !theirs.contains(url)).cloned().collect();
    let all = |urls: &[String]| named(name, urls).collect::<Vec<_>>().join(",");
    Err(match missing.is_empty() {
        false => format!(
            "--initial-cluster has {} but missing from --initial-advertise-peer-urls={} ({why})",
            all(&missing),
            mine.join(",")
        ),
        true => format!(
            "--initial-advertise-peer-urls has {} but missing from --initial-cluster={}",
            mine_only.join(","),
            all(mine)
        ),
    })
}

fn named<'a>(name: &'a str, urls: &'a [String]) -> impl Iterator<Item = String> + 'a {
    urls.iter().map(move |url| format!("{name}={url}"))
}
