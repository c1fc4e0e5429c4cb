//! The case about the end of a log. One file is changed in many ways, and a member starts from each version. Each change is
//! described by a sentence, which the test reads, so that other sentences of the same kind work too.

use super::directions::{Part, Typed, parts};
use crate::Outcome;
use engine::{
    etcd::{
        data_dir::Files,
        snap,
        wal::{self, RecordType, RecordView, inspect},
    },
    lab::script::run_line,
    sim::{FoundDisk, Scenario, timeline::Timeline},
};
use flate2::read::GzDecoder;
use std::{fs, io::Read, path::Path};

/// The beginning of the case's command lines.
pub const BEGIN: &str = "\n$ start etcd after: ";

/// Plays the text with the log file beside it.
pub fn run(base: &Path, text: &str) -> Outcome {
    let mut log = Vec::new();
    let read = fs::read(base).map(|packed| GzDecoder::new(&packed[..]).read_to_end(&mut log));
    let (mut equal, mut compared, mut differences) = (0, 0, Vec::new());
    if !matches!(read, Ok(Ok(_))) {
        return Outcome::Compared {
            equal,
            compared: 1,
            aside: Vec::new(),
            differences: vec!["  no log".into()],
        };
    }
    log.resize(ROOM, 0);
    let mut files = Files::from([(wal::segment::path(0, 0), log)]);
    // the database follows from the log, because committed entries are applied before an election
    let with_database = started(&files, "500ms");
    let machine = with_database.world().machines().next().expect("there is one");
    files.insert(snap::DB.into(), machine.disk.read(snap::DB));

    let (mut now, mut last) = (files.clone(), None);
    for part in parts(text) {
        let found = match &part {
            Part::Typed(typed) => {
                let Some(words) = typed.line.strip_prefix("start etcd after: ") else { continue };
                compared += 1;
                // "the same, and …" continues from the previous change
                let before = if words.starts_with("the same") { &now } else { &files };
                let changed = changed(before.clone(), words);
                now = changed.clone().unwrap_or_default();
                last = changed.is_some().then(|| started(&now, "5s"));
                last.as_mut().map_or(Err("a change that is not known".into()), |t| like(t, typed))
            }
            Part::Direction(name, file) if *name == "files" => {
                compared += 1;
                let machine = last.as_ref().and_then(|timeline| timeline.world().machines().next());
                let is_it = |path: &str| path.ends_with(file.as_str());
                match machine.is_some_and(|machine| machine.disk.paths(wal::DIR).any(is_it)) {
                    true => Ok(()),
                    false => Err(format!("there is no {file}")),
                }
            }
            Part::Direction(..) => continue,
        };
        match found {
            Ok(()) => equal += 1,
            Err(why) => differences.push(format!("  {part:?}\n    {why}")),
        }
    }
    Outcome::Compared { equal, compared, aside: Vec::new(), differences }
}

fn started(files: &Files, time: &str) -> Timeline {
    let found = FoundDisk { files, alone: false };
    let mut timeline = Timeline::from_disks(Scenario::new(1, 1), &[found]);
    run_line(&mut timeline, &format!("run {time}"));
    timeline
}

/// Compares the output and the log lines with those of the real etcd, as far as the file has them.
fn like(timeline: &mut Timeline, typed: &Typed) -> Result<(), String> {
    let is_up = timeline.world().machines().any(|machine| machine.is_up());
    let (mut out, mut errors) = (String::new(), Vec::new());
    if is_up {
        let keys = run_line(timeline, "get k --prefix --print-value-only --consistency=s").text;
        out = format!("(keys) {}", keys.split_whitespace().collect::<Vec<_>>().join(" "));
        let mut said = Vec::new();
        for n in 1..=3 {
            let put = run_line(timeline, &format!("put new {n} -w json"));
            match put.text.split_once("\"revision\":") {
                Some((_, rest)) if put.ok => {
                    let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
                    said.push(format!("\"revision\":{digits}"));
                }
                _ => errors.push(put.text.trim().to_string()),
            }
        }
        if errors.is_empty() {
            said.push(run_line(timeline, "get new --print-value-only").text.trim().to_string());
            out += &format!(" (puts of new, then its value) {}", said.join(" "));
        }
    }
    let logged = run_line(timeline, "logs n1 --last=1000").text;
    let missing = typed.stderr.lines().find(|line| match line.split_once(": ") {
        // client and member both give up after 5 s, so in the recording it's chance which error comes first
        Some(("Error", _)) => {
            !AT_THE_END.contains(line) || !errors.iter().all(|error| AT_THE_END.contains(&&**error))
        }
        Some((level, said)) => {
            let parts: Vec<&str> = said.trim_end_matches(')').split(" (").collect();
            let is_it =
                |line: &str| line.contains(level) && parts.iter().all(|part| line.contains(part));
            !logged.lines().any(is_it)
        }
        None => true,
    });
    let failed = typed.stderr.lines().filter(|line| line.starts_with("Error: ")).count();
    let same =
        typed.stdout.trim_end() == out && (typed.exit == 0) == is_up && errors.len() == failed;
    match (same, missing) {
        (true, None) => Ok(()),
        (_, missing) => Err(format!("{out:?} {errors:?}; not said: {missing:?}\n{logged}")),
    }
}

/// Returns the files after the change that a sentence describes, or `None` if the sentence isn't understood.
fn changed(mut files: Files, words: &str) -> Option<Files> {
    let log = files.values_mut().find(|bytes| !engine::etcd::bolt::is_database(bytes))?;
    let records = inspect(log);
    let last = records.iter().rfind(|record| record.decoded.is_ok())?;
    let (from, end) = (last.offset as usize, (last.offset + last.len) as usize);
    let entries: Vec<&RecordView> =
        records.iter().filter(|record| record.kind == Some(RecordType::Entry)).collect();
    let number = |behind: &str| -> Option<usize> {
        let rest = &words[words.find(behind)? + behind.len()..];
        rest.split(|c: char| !c.is_ascii_digit()).find(|part| !part.is_empty())?.parse().ok()
    };
    let has = |part: &str| words.contains(part);
    let mib = number("").unwrap_or(0) << 20;
    match words {
        "nothing changed" | "db removed, WAL whole" => {}
        _ if has("zeros appended to the file") => log.resize(log.len() + mib, 0),
        _ if has("zeros put behind the last record") => *log.get_mut(end + mib)? = 1,
        _ if has("cut at the end of the last record") => log.truncate(end),
        _ if has("before the end of the last record") => log.truncate(end - number("cut ")?),
        _ if has("cut within the length field") => log.truncate(from + 3),
        _ if has("the last record zeroed but for its length field") => log[from + 8..end].fill(0),
        _ if has("second half of the last record zeroed") => log[from.midpoint(end)..end].fill(0),
        _ if has("the last record zeroed") => log[from..end].fill(0),
        _ if has("a bit flipped") => *log.get_mut(number("offset ")?)? ^= 1,
        _ if has("the last entry record and all behind it zeroed") => {
            log[entries.last()?.offset as usize..].fill(0);
        }
        _ if has("a middle entry zeroed") => {
            let entry = entries.get(entries.len() / 2)?;
            log[entry.offset as usize..][..entry.len as usize].fill(0);
        }
        _ if has("zeros from offset") => {
            let from = number("offset ")?;
            log[from..(from + 1).next_multiple_of(512)].fill(0);
        }
        _ if has("the same, and") => {}
        _ => return None,
    }
    if has("db removed") || has("snap emptied") {
        files.remove(snap::DB);
    }
    Some(files)
}

/// The errors of a write that is never applied.
const AT_THE_END: [&str; 2] =
    ["Error: etcdserver: request timed out", "Error: context deadline exceeded"];
/// The size of the file. A real one has 64 MB.
const ROOM: usize = 6 << 20;
