//! `etcdutl hashkv`, `defrag` and `migrate`, after `etcdutl/etcdutl/*_command.go` and `server/storage/schema/migration.go`. They
//! work on saved snapshots, on directories that `snapshot restore` has made, and on those of stopped members.
//!
//! Left out: `migrate` doesn't search the log for entries of a newer version.

pub(crate) mod file;
pub(crate) mod restore;

use super::{
    ArgError, Printed, Show, ShowError, Stream, Words,
    commands::spec,
    exit::{EXIT_BAD_ARGS, EXIT_ERROR},
    parse::value::{client_timeout, go_duration},
    print::{
        cluster::{in_format, size, some_fields},
        tool_log::ToolLog,
    },
};
use crate::{
    base::{
        Bytes, Release, Time,
        encoding::json::quote,
        quote::{go, lossy},
        release::ClusterVersion,
    },
    etcd::{
        backend::{Backend, split_sum},
        mvcc::Store,
        server::membership::rows,
        snap,
    },
};
use file::{missing, too_small};

/// A command of etcdutl that opens a database.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct DatabaseTask {
    /// The database's file.
    pub path: String,
    job: Job,
    /// `--timeout`, as the log shows it.
    timeout: String,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Job {
    Hash { revision: i64 },
    Defragment { dir: String },
    Migrate { target: ClusterVersion, force: bool },
}

/// Parses the words after the name of one of these commands.
pub(super) fn parse(
    release: &Release,
    command: &str,
    words: &Words,
) -> Result<DatabaseTask, ArgError> {
    let refused = |message: String| {
        let error = ArgError::new(words.len, EXIT_ERROR, message);
        spec(command).into_iter().fold(error, |error, spec| error.with_usage(release, spec))
    };
    let required = |flags: &[&str]| {
        let absent = flags.iter().filter(|flag| words.value(flag).is_none());
        match absent.map(|flag| quote(flag)).collect::<Vec<_>>().join(", ") {
            absent if absent.is_empty() => Ok(()),
            absent => Err(refused(format!("required flag(s) {absent} not set"))),
        }
    };
    let dir = words.text("data-dir").unwrap_or_default().0;
    let mut path = format!("{}/{}", dir.trim_end_matches('/'), snap::DB);
    let job = match (command, &words.words[..]) {
        ("etcdutl hashkv", [(_, file)]) => {
            path = lossy(file);
            Job::Hash { revision: words.int("rev").unwrap_or(0) }
        }
        ("etcdutl hashkv", all) => {
            return Err(refused(format!("accepts 1 arg(s), received {}", all.len())));
        }
        ("etcdutl defrag", _) => required(&["data-dir"]).map(|()| Job::Defragment { dir })?,
        _ => {
            required(&["data-dir", "target-version"])?;
            Job::Migrate { target: target(words)?, force: words.on("force") }
        }
    };
    let given = words.text("timeout").and_then(|(text, _)| client_timeout(&text).ok());
    Ok(DatabaseTask { path, job, timeout: given.map_or("10s".into(), go_duration) })
}

/// Parses `--target-version`.
fn target(words: &Words) -> Result<ClusterVersion, ArgError> {
    let (text, at) = words.text("target-version").unwrap_or_default();
    let bad = |message: String| ArgError::new(at, EXIT_BAD_ARGS, message);
    let [major, minor] = text.split('.').collect::<Vec<_>>()[..] else {
        return Err(bad(format!(
            "wrong target version format, expected \"X.Y\", got {}",
            go(text.as_bytes())
        )));
    };
    let number = |part: &str| {
        let why = format!("strconv.ParseInt: parsing {}: invalid syntax", go(part.as_bytes()));
        part.parse().map_err(|_| bad(format!("failed to parse target version: {why}")))
    };
    let target = ClusterVersion { major: number(major)?, minor: number(minor)? };
    if target < ClusterVersion::V3_5 {
        return Err(bad(format!("target version \"{target}\" not supported. Minimal \"3.5\"")));
    }
    Ok(target)
}

impl DatabaseTask {
    /// Runs the command on the content of its file. Returns the output, and the file's new content if it could be opened.
    pub(crate) fn run(
        &self,
        show: Show,
        file: Option<&[u8]>,
        now: Time,
    ) -> (Printed, Option<Bytes>) {
        let (db, sums) = split_sum(file.unwrap_or_default());
        let opened = match file {
            Some(_) => Backend::open(db)
                .map_err(|error| too_small(show.release, db).unwrap_or(error.to_string())),
            None => Err(missing(&self.path)),
        };
        let mut log = ToolLog { text: String::new(), now, release: show.release };
        let timeout = if show.release.has_commands_of_3_7() { &self.timeout } else { "0s" };
        let mut written = None;
        let output = opened.and_then(|mut backend| {
            let output = match &self.job {
                Job::Hash { revision } => hash(show, &backend, *revision),
                Job::Defragment { .. } => {
                    written = Some(self.defragment(&backend, timeout, &mut log));
                    return Ok(Ok(String::new()));
                }
                Job::Migrate { target, force } => {
                    log.opened(&self.path, timeout);
                    migrate(&mut backend, *target, *force, &mut log).map(|()| Ok(String::new()))
                }
            };
            // even `hashkv` commits a transaction, so the checksum at the end of a snapshot no longer fits
            backend.commit();
            let sum = sums.iter().flat_map(|(there, _)| *there);
            written = backend
                .file()
                .map(|db| db.image().into_iter().chain(sum).collect::<Vec<_>>().into());
            output
        });
        let mut printed = Printed::default();
        printed.put(Stream::Err, log.text);
        printed.show(output.unwrap_or_else(|error| {
            let failed = pick!(&self.job, Job::Defragment { dir } => format!("Failed to defragment etcd data[{dir}] ({error})"));
            Err(ShowError::new(EXIT_ERROR, failed.unwrap_or(error)))
        }));
        if file.is_none() {
            let note =
                text!("ls shows the files that etcdutl can open, such as n1.etcd/member/snap/db");
            printed.put(Stream::Lab, note + "\n");
        }
        (printed, written)
    }

    fn defragment(&self, backend: &Backend, timeout: &str, log: &mut ToolLog) -> Bytes {
        let file = backend.encode();
        let (before, after) = (backend.sizes(), Backend::open(&file).unwrap_or_default().sizes());
        let sizes = |name: &str, now: u64, before: Option<u64>| {
            let change = before.map(|before| {
                format!("\"current-db-size{name}-bytes-diff\": {}, ", now as i64 - before as i64)
            });
            let (change, words) = (change.unwrap_or_default(), size(now as i64));
            format!(
                "{change}\"current-db-size{name}-bytes\": {now}, \"current-db-size{name}\": \"{words}\""
            )
        };
        let path = format!("\"path\": {}", quote(&self.path));
        log.opened(&self.path, timeout);
        // before 3.6 the database gets no logger
        if log.release.has_etcdutl_of_3_6() {
            let old = [sizes("", before.0, None), sizes("-in-use", before.1, None)].join(", ");
            log.line((BACKEND, [0, 0, 522, 532]), "defragmenting", &format!("{path}, {old}"));
            log.opened_at([0, 0, 574, 584], &self.path, timeout);
            let total = sizes("", after.0, Some(before.0));
            let in_use = sizes("-in-use", after.1, Some(before.1));
            let fields = format!("{path}, {total}, {in_use}, \"took\": \"0s\"");
            log.line((BACKEND, [0, 0, 592, 602]), "finished defragmenting directory", &fields);
        }
        file
    }
}

/// Computes the hash of the keys, and prints it in the format that was asked for.
fn hash(show: Show, backend: &Backend, revision: i64) -> Result<Result<String, ShowError>, String> {
    let store = Store::restore(backend.clone()).map_err(|error| error.to_string())?;
    let found = store.hash(revision).map_err(|error| error.to_string())?;
    let [hash, revision, compacted] = [found.hash.into(), found.revision, found.compact_revision]
        .map(|number| number.to_string());
    let json =
        format!("{{\"hash\":{hash},\"hashRevision\":{revision},\"compactRevision\":{compacted}}}");
    let fields = [
        (true, "Hash", hash),
        (true, "Hash revision", revision),
        (true, "Compact revision", compacted),
    ];
    let row = fields.iter().map(|(.., value)| value.clone()).collect();
    Ok(in_format(show, "hash,hash revision,compact revision", &[row], some_fields(&fields), json))
}

/// Changes the storage version, one minor version at a time.
fn migrate(
    backend: &mut Backend,
    target: ClusterVersion,
    force: bool,
    log: &mut ToolLog,
) -> Result<(), String> {
    let mut current = rows::storage_version(backend);
    let named = format!("\"storage-version\": \"{target}\"");
    let newest = log.release.cluster_version;
    if current == target {
        log.line((MIGRATE, UP_TO_DATE), "storage version up-to-date", &named);
    } else if current.max(target) > newest {
        let unknown = if current > newest {
            current
        } else {
            ClusterVersion { minor: newest.minor + 1, ..newest }
        };
        let why = match current.major == target.major {
            true => format!("version \"{}\" is not supported", unknown.semver()),
            false => "changing major storage version is not supported".into(),
        };
        let error = format!("cannot create migration plan: {why}");
        if !force {
            return Err(error);
        }
        log.line(
            (MIGRATE, FORCING),
            "normal migrate failed, trying with force",
            &format!("\"error\": {}", quote(&error)),
        );
        let (lines, message, fields) = match target > ClusterVersion::V3_5 {
            true => (FORCED.map(|line| line + 3), "forcefully set storage version", &*named),
            false => (FORCED, "forcefully cleared storage version", ""),
        };
        log.line_at("warn", (MIGRATE, lines), message, fields);
        current = target;
    }
    while current != target {
        current.minor = if current < target { current.minor + 1 } else { current.minor - 1 };
        let fields = format!("\"new-storage-version\": \"{}\"", current.semver());
        log.line(("schema/migration.go", [65; 4]), "updated storage version", &fields);
    }
    rows::save_storage_version(backend, target);
    Ok(())
}

const BACKEND: &str = "backend/backend.go";
const MIGRATE: &str = "etcdutl/migrate_command.go";
const UP_TO_DATE: [u16; 4] = [0, 0, 139, 138];
const FORCING: [u16; 4] = [0, 0, 153, 152];
const FORCED: [u16; 4] = [0, 0, 166, 165];
