//! The last lines of a process whose release refuses its flags or its files.

use super::{Level, LogWriter, text};
use crate::etcd::server::Refusal;

pub(super) fn log(writer: &mut LogWriter<'_>, why: &Refusal) {
    use Refusal::*;
    let words = why.words(writer.release);
    let error = || vec![("error", text(&words))];
    let level = if why.exit_code(writer.release) == 2 { Level::Panic } else { Level::Fatal };
    match why {
        // the logger doesn't exist yet, so this only goes to standard error
        PersistAlone => writer.warn("etcdmain/etcd.go", "failed to verify flags", error()),
        UnknownFlag { .. } | BadFlag { .. } => {
            writer.log(Level::Fatal, "etcdmain/config.go", &words, Vec::new())
        }
        TooManyLearners { .. } | StorageIsNewer { .. } | Incompatible { .. } | V2Keys => {
            // a start that got as far as the members has logged these lines already
            if !matches!(why, TooManyLearners { .. }) {
                let disk = if matches!(why, Incompatible { .. }) { "empty" } else { "initialized" };
                writer.routine(&["launch", disk, "open"], &[]);
            }
            let errors = [
                (matches!(why, StorageIsNewer { .. }), "Failed to validate schema"),
                (matches!(why, V2Keys), "illegal v2store content"),
                (writer.release.reads_member_rows(), "bootstrap failed"),
            ];
            for (_, msg) in errors.into_iter().filter(|(is_logged, _)| *is_logged) {
                writer.log(Level::Error, "etcdserver/bootstrap.go", msg, error());
            }
            for msg in ["closing etcd server", "closed etcd server"] {
                writer.info("embed/etcd.go", msg, vec![("name", text(writer.name()))]);
            }
            writer.log(Level::Fatal, "etcdmain/etcd.go", "discovery failed", error());
        }
        ClusterIsNewer { cluster: version } | NotTheTarget { target: version } => {
            let name = if matches!(why, NotTheTarget { .. }) {
                "target-cluster-version"
            } else {
                "determined-cluster-version"
            };
            let fields =
                vec![("current-server-version", writer.server_version()), (name, text(version))];
            writer.log(level, "membership/downgrade.go:69", &words, fields);
        }
        V2Entry { method } => {
            writer.log(level, "etcdserver/apply_v2.go", &words, vec![("method", text(method))]);
            job_failed(writer, &words);
        }
        ZombieRemoved { member } => {
            let fields = vec![("path", text(format_args!("/0/members/{member:x}")))];
            writer.log(level, "membership/storev2.go", &words, fields);
            job_failed(writer, &words);
        }
    }
}

fn job_failed(writer: &mut LogWriter<'_>, panic: &str) {
    let fields = vec![("job", text("server_applyAll")), ("panic", text(panic))];
    writer.log(Level::Panic, "schedule/schedule.go", "execute job failed", fields);
}
