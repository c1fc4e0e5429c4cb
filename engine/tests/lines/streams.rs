//! Commands that keep running while members crash. `%begin lock job` starts one in both clusters. `%end` compares the output of
//! all of them, and whether they have ended by themselves.

use super::{ids::Ids, real::Cluster};
use crate::printed_like::Known;
use engine::{
    lab::script::run_line,
    sim::{RequestId, timeline::Timeline},
};
use std::{
    fs::{self, File},
    process::Child,
    thread,
    time::Duration,
};

/// A command that is running in both clusters.
pub struct Stream {
    line: String,
    real: Child,
    /// The output files of the real command.
    files: [std::path::PathBuf; 2],
    /// Our client and its command.
    ours: (u64, RequestId),
}

/// A command's output at the end. The exit code is there only if the command has ended by itself.
#[derive(PartialEq, Debug)]
struct Transcript {
    exit: Option<i32>,
    stdout: Vec<String>,
    errors: Vec<String>,
}

impl Stream {
    /// Starts a line in both clusters. `{lease}` is a lease that is granted for it.
    pub fn begin(
        line: &str,
        client: u64,
        cluster: &Cluster,
        (known, timeline): (&Known, &mut Timeline),
    ) -> Stream {
        let (mut theirs, mut ours) = (cluster.typed(line), known.typed(line));
        if line.contains("{lease}") {
            let id = |printed: &str| printed.split(' ').nth(1).unwrap_or_default().to_string();
            theirs = theirs.replace("{lease}", &id(&cluster.run("lease grant 15").stdout));
            ours = ours.replace("{lease}", &id(&run_line(timeline, "lease grant 15").text));
        }
        let files = ["out", "err"].map(|name| cluster.folder.join(format!("{client}.{name}")));
        let [out, err] = files.each_ref().map(|path| File::create(path).expect("a new file"));
        let real = cluster.shell(&theirs).stdout(out).stderr(err).spawn().expect("bash");
        let begun = run_line(timeline, &format!("c{client}: {ours}"));
        assert!(begun.ok, "{line}: {begun}");
        thread::sleep(Duration::from_millis(500));
        run_line(timeline, "run 500ms");
        let id = timeline.world().client(client).and_then(|client| client.commands().next());
        let ours = (client, id.map_or(0, |(id, _)| id));
        Stream { line: line.to_string(), real, files, ours }
    }

    /// Returns the difference between the two, if there is one.
    pub fn differs(&mut self, cluster: &Cluster, theirs: &Ids, ours: &Timeline) -> Option<String> {
        let ended = self.real.try_wait().expect("our child");
        let read = |at: usize| {
            let text = fs::read_to_string(&self.files[at]).unwrap_or_default();
            theirs.masked(&cluster.masked(&text))
        };
        let real = Transcript::of(ended.and_then(|end| end.code()), &read(0), &read(1));
        let client = ours.world().client(self.ours.0).expect("it was begun");
        let mut running = client.commands().filter(|(id, _)| *id == self.ours.1);
        let (exit, printed) = match client.printed(self.ours.1) {
            Some(printed) => (Some(printed.code.into()), printed.clone()),
            None => (None, running.find_map(|(_, it)| it.printed().cloned()).unwrap_or_default()),
        };
        let ours = Transcript::of(exit, &printed.stdout(), &printed.stderr());
        let show = |what: &Transcript| format!("{what:?}");
        let line = &self.line;
        (real != ours)
            .then(|| format!("{line}\n  theirs {}\n  ours   {}", show(&real), show(&ours)))
    }
}

impl Drop for Stream {
    /// Kills the command. On an interrupt it would first try to release its lock or lease, and wait for a leader.
    fn drop(&mut self) {
        let _ = self.real.kill();
        let _ = self.real.wait();
    }
}

impl Transcript {
    /// Masks the IDs of leases and merges repeated lines, because it's chance how often a lease was renewed before a member
    /// crashed.
    fn of(exit: Option<i32>, stdout: &str, stderr: &str) -> Transcript {
        let lines = |text: &str| {
            let mut lines: Vec<String> = text.lines().map(masked).collect();
            lines.dedup();
            lines
        };
        let errors = lines(stderr).into_iter().filter(|line| !line.starts_with('{')).collect();
        Transcript { exit, stdout: lines(stdout), errors }
    }
}

/// Replaces words of 14 or more hexadecimal digits with `*`.
fn masked(line: &str) -> String {
    let is_edge = |c: char| !c.is_ascii_hexdigit();
    let mask = |part: &str| match part.trim_end_matches(is_edge) {
        word if word.len() >= 14 => part.replace(word, "*"),
        _ => part.to_string(),
    };
    line.split_inclusive(is_edge).map(mask).collect()
}
