//! What etcdctl prints about environment variables that begin with `ETCDCTL_`, after `pkg/flags/flag.go`.

use super::{Call, Printed, Stream};
use crate::base::{
    Time,
    encoding::json::{Object, quote},
    timestamp,
};

/// Returns the log line that ends a command because a flag and its variable are both set. Of the stack trace, only
/// the innermost call is kept.
pub(crate) fn conflict(variable: &str) -> String {
    let mut object = line("fatal", Time(0), "flags/flag.go:85", CONFLICT, variable);
    let trace = "go.etcd.io/etcd/pkg/flags.verifyEnv\n\tgo.etcd.io/etcd/pkg/flags/flag.go:85";
    object.raw("stacktrace", &quote(trace));
    object.finish() + "\n"
}

/// Returns what is printed before the answer: a line for each variable that etcdctl doesn't recognize, and the lab's
/// note if an address is forwarded.
pub(crate) fn notes_before(call: &Call, now: Time) -> Printed {
    let mut printed = Printed::default();
    printed.put(Stream::Lab, call.forwarded().unwrap_or_default());
    for setting in &call.settings {
        let message = "unrecognized environment variable";
        let number = if call.show.release.reads_api_variable() { 93 } else { 94 };
        let object = line("warn", now, &format!("flags/flag.go:{number}"), message, setting);
        printed.put(Stream::Log, object.finish() + "\n");
    }
    printed
}

fn line(level: &str, now: Time, caller: &str, message: &str, variable: &str) -> Object {
    let mut object = Object::default();
    object.quoted(&[("level", level), ("ts", &timestamp(now)), ("caller", caller)]);
    object.quoted(&[("msg", message), ("environment-variable", variable)]);
    object
}

/// etcdctl's error if a flag and its variable are both set.
pub(crate) const CONFLICT: &str = "conflicting environment variable is shadowed by corresponding command-line flag \
                            (either unset environment variable or disable flag))";
