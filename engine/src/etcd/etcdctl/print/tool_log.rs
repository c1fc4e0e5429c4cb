//! The log that etcdutl writes to standard error, in `zap`'s format for people (`etcdutl/etcdutl/common.go`). Each line names
//! its place in etcd's source, which moves from release to release.

use crate::base::{Release, Time, encoding::json::quote, timestamp};

/// A file of etcd's source, and a line in it for each [`Release::column`].
pub(crate) type Caller = (&'static str, [u16; 4]);

/// The lines so far.
pub(crate) struct ToolLog {
    pub text: String,
    pub now: Time,
    pub release: &'static Release,
}

impl ToolLog {
    /// Adds a line of the level `info`. `fields` are JSON without the braces, or empty.
    pub(crate) fn line(&mut self, caller: Caller, message: &str, fields: &str) {
        self.line_at("info", caller, message, fields);
    }

    pub(crate) fn line_at(
        &mut self,
        level: &str,
        (file, lines): Caller,
        message: &str,
        fields: &str,
    ) {
        let seconds = &timestamp(self.now)[..SECONDS];
        let line = lines[self.release.column()];
        let fields = if fields.is_empty() { String::new() } else { format!("\t{{{fields}}}") };
        self.text += &format!("{seconds}Z\t{level}\t{file}:{line}\t{message}{fields}\n");
    }

    /// Adds bbolt's lines about opening a database, if the release has them. `timeout` is how long it would wait for the lock.
    pub(crate) fn opened(&mut self, path: &str, timeout: &str) {
        self.opened_at([0, 0, 203, 213], path, timeout);
    }

    pub(crate) fn opened_at(&mut self, lines: [u16; 4], path: &str, timeout: &str) {
        if !self.release.has_etcdutl_of_3_6() {
            return;
        }
        let (file, size, statistics) = match self.release.has_commands_of_3_7() {
            true => ("bbolt\tbbolt@v1.5.0/db.go", " MaxSize: 0,", ", NoStatistics: false"),
            false => ("bbolt\tbbolt@v1.4.3/db.go", "", ""),
        };
        let opening = format!(
            "Opening db file ({path}) with mode -rw------- and with options: {{Timeout: {timeout}, NoGrowSync: false, \
             NoFreelistSync: true, PreLoadFreelist: false, FreelistType: , ReadOnly: false, MmapFlags: 8000, \
             InitialMmapSize: 10737418240, PageSize: 0,{size} NoSync: false, OpenFile: 0x0, Mlock: false, \
             Logger: 0xc0000b4000{statistics}}}"
        );
        self.line(("bbolt\tbackend/backend.go", lines), &opening, "");
        self.line((file, [0, 0, 322, 327]), &format!("Opening bbolt db ({path}) successfully"), "");
    }

    /// Adds the line about looking up the host of a URL.
    pub(crate) fn resolved(&mut self, url: &str) {
        let host = url.split("://").nth(1).unwrap_or_default().trim_end_matches('/');
        if host.starts_with("localhost:") {
            return;
        }
        let [url, host] = [url, host].map(quote);
        let fields = format!("\"url\": {url}, \"host\": {host}, \"resolved-addr\": {host}");
        self.line(("netutil/netutil.go", [112; 4]), "resolved URL Host", &fields);
    }
}

/// The length of `2025-01-01T00:00:00`.
const SECONDS: usize = 19;
