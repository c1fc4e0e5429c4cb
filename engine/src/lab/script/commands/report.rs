//! Prints the content of a data directory as a text that you can keep.

use super::state_output::table;
use crate::{
    base::{Text, ToText, Verdict, quote::lossy},
    etcd::data_dir::{Comparison, Database, Key, Log, Report, SegmentLine, SnapshotLine, Start},
};

/// Returns the whole report, which begins with the verdict.
pub fn print(report: &Report) -> Text {
    print_among(report, false)
}

/// Does the same for one of several members. `differs` is true if its data isn't that of the others.
pub fn print_among(report: &Report, differs: bool) -> Text {
    let files = report.files.iter().map(|(path, bytes)| vec![path.to_text(), bytes.to_text()]);
    let answers =
        [report.verdict(differs).print()].into_iter().chain(report.answers()).map(|it| it + "\n");
    let mut parts = vec![verdict(report), answers.collect(), table(texts!["file", "bytes"], files)];
    match &report.database {
        None => {}
        Some(Err(error)) => parts.push(text!("the database cannot be read: {}", error) + "\n"),
        Some(Ok(database)) => parts.push(print_database(database)),
    }
    if !report.snapshots.is_empty() {
        let rows = report.snapshots.iter().map(snapshot);
        parts.push(table(texts!["snapshots", "term", "index"], rows));
    }
    parts.extend(report.log.as_ref().map(print_log));
    if let Some(entries) = report.replayed() {
        parts.push(
            text!(
                "when it starts, etcd applies {} committed {entry|entries} that the \
            database doesn't have yet",
                entries
            ) + "\n",
        );
    }
    Text::join(parts, "\n")
}

/// Returns the comparison of several members, which begins with its verdict.
pub fn print_comparison(comparison: &Comparison) -> Text {
    let rows = comparison.rows.iter().map(|row| [&[row.name.to_text()], &row.cells[..]].concat());
    let verdicts = comparison.verdicts.iter().map(Verdict::print);
    Text::join(verdicts.collect(), "\n\n") + "\n\n" + table(Comparison::columns(), rows)
}

fn verdict(report: &Report) -> Text {
    let start = match &report.start {
        None if report.log.is_none() => {
            text!("there's no log: make a data directory with `etcdutl snapshot restore`")
        }
        None => text!("this is only a part of the log"),
        Some(Start::Whole) => text!("etcd starts from these files"),
        Some(Start::Repaired { offset, dropped }) => text!(
            "etcd starts from these files: the last segment is torn, so it cuts off {} \
             {byte|bytes} from {} on",
            dropped,
            offset
        ),
        Some(Start::Refused(why)) => text!("etcd doesn't start: {}", why),
    };
    let refusal =
        report.refusal_by_3_5().map(|why| text!("etcd 3.5 doesn't start from them: {}", why));
    [start].into_iter().chain(refusal).map(|line| line + "\n").collect()
}

fn snapshot(line: &SnapshotLine) -> Vec<Text> {
    match &line.at {
        Ok((term, index)) => vec![line.name.to_text(), term.to_text(), index.to_text()],
        Err(error) => vec![line.name.to_text(), error.clone()],
    }
}

fn print_database(database: &Database) -> Text {
    let Database {
        kept, old, pages, page_size, in_use, consistent: (index, term), version, ..
    } = database;
    let mut facts = vec![
        (text!("revision"), database.revision.to_text()),
        (text!("compacted at"), database.compacted.map_or(text!("never"), |at| at.to_text())),
        (
            text!("keys"),
            text!("{} in {} {row|rows} of {} {byte|bytes}", database.keys, kept.rows, kept.bytes),
        ),
        (text!("a compaction frees"), text!("{} {row|rows}, {} {byte|bytes}", old.rows, old.bytes)),
        (text!("pages"), text!("{} of {}, {} in use", pages, page_size, in_use)),
        (text!("a defragmentation frees"), text!("{} {byte|bytes}", database.free_bytes())),
        (text!("after both the file has"), text!("about {} bytes", database.bytes_after_both())),
        (text!("hash"), database.hash.to_text()),
        (text!("entries up to"), text!("{}, term {}", index, term)),
        (text!("cluster version"), version.as_ref().map_or(text!("unknown"), ToText::to_text)),
    ];
    if let Some(agrees) = database.sum {
        facts.push((
            text!("saved snapshot"),
            if agrees { text!("its hash matches") } else { text!("ITS HASH DOESN'T MATCH") },
        ));
    }
    for (member, alarm) in &database.alarms {
        let raised = text!("{} of member {}", alarm.to_string(), format!("{member:x}"));
        facts.push((text!("alarm"), raised));
    }
    let facts = facts.into_iter().map(|(name, value)| vec![name, value]);
    let prefixes = database.prefixes.iter().map(|prefix| {
        let name =
            if prefix.prefix.is_empty() { text!("(none)") } else { lossy(&prefix.prefix).into() };
        vec![name, prefix.keys.to_text(), prefix.all.rows.to_text(), prefix.all.bytes.to_text()]
    });
    let members = database.members.iter().map(|member| {
        let role = if member.is_learner { text!("the row says learner") } else { Text::default() };
        let id = format!("{:x}", member.id);
        vec![id.into(), member.name.to_text(), member.peer_urls.join(",").into(), role]
    });
    let leases = database.leases.iter().map(|lease| {
        vec![format!("{:016x}", lease.id).into(), lease.ttl.to_text(), lease.keys.to_text()]
    });
    let parts = [
        table(texts!["database", ""], facts),
        table(texts!["keys that begin with", "keys", "rows", "bytes"], prefixes),
        keys(text!("largest values"), &database.largest),
        keys(text!("most often written"), &database.busiest),
        table(texts!["member", "name", "peer URLs", ""], members),
        table(texts!["lease", "TTL", "keys"], leases),
    ];
    Text::join(parts.to_vec(), "\n")
}

fn keys(title: Text, keys: &[Key]) -> Text {
    let rows = keys.iter().map(|key| {
        vec![
            lossy(&key.key).into(),
            key.value_bytes.to_text(),
            key.all.rows.to_text(),
            key.writes.to_text(),
        ]
    });
    table([vec![title], texts!["value bytes", "rows", "writes"]].concat(), rows)
}

fn print_log(log: &Log) -> Text {
    let head = text!(
        "write-ahead log of member {} in cluster {}: term {}, entries up to {}, committed up to {}",
        format!("{:x}", log.node),
        format!("{:x}", log.cluster),
        log.term,
        log.last,
        log.commit
    ) + "\n";
    let columns = texts!["segment", "bytes", "written", "records", "entries", ""];
    let writers = log.writers.iter().map(|it| {
        vec![lossy(&it.prefix).into(), it.user.to_text(), it.puts.to_text(), it.bytes.to_text()]
    });
    let writers = table(texts!["latest writes", "user", "writes", "bytes"], writers);
    head + table(columns, log.segments.iter().map(segment)) + "\n" + writers
}

fn segment(line: &SegmentLine) -> Vec<Text> {
    let damage = line.damage.as_ref().map(|(offset, why)| text!("damaged at {}: {}", offset, why));
    vec![
        line.name.to_text(),
        line.bytes.to_text(),
        line.written.to_text(),
        line.records.to_text(),
        line.entries.map_or("-".into(), |(first, last)| format!("{first}..{last}").into()),
        damage.unwrap_or_default(),
    ]
}
