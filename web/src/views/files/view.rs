//! The dialog that opens files and shows what is in them.

use super::{
    DataDir, Opened, compare, differs,
    incident::incident,
    verdict::{verdict, with_code},
};
use crate::ui::{
    send,
    table::{Column, scrolling},
};
use account::cluster::frame::Frame;
use engine::{
    base::{MachineId, quote::lossy},
    etcd::data_dir::{Comparison, Database, Key, Log, Report, SegmentLine, Start},
    sim::ClientId,
};
use figures::text::size;
use model::{
    state::{
        files::{FileHome, FilesMsg, Progress},
        learn::LearnMsg,
        msg::Msg,
        ui::notice::Refusal,
    },
    text::Words,
};
use yew::prelude::*;

/// The dialog's content.
pub fn files(words: Words, frame: &Frame, open: Option<&Opened>, on: &Callback<Msg>) -> Html {
    let text = &words.files;
    let choose = |folder: bool| send(on, Msg::Choose { folder });
    let members = frame.ids(false);
    let disks = members.iter().map(|member| (member.to_string(), FileHome::Disk(*member)));
    let saved = frame.saved.iter();
    let saved = saved.map(|(client, name)| (name.clone(), FileHome::Client(*client, name.clone())));
    let places: Vec<(String, FileHome)> = disks.chain(saved).collect();
    let each = |of: fn(FileHome) -> FilesMsg| {
        let buttons = places.iter().map(move |(name, place)| {
            let onclick = send(on, Msg::Files(of(place.clone())));
            html! { <button {onclick} translate="no">{ name }</button> }
        });
        buttons.collect::<Html>()
    };
    let first = members.first().map(MachineId::to_string).unwrap_or_default();
    html! {
        <div class="files">
            <p>{ text.lead }</p>
            <p class="row">
                <button class="primary" onclick={choose(false)}>{ text.choose }</button>
                <button onclick={choose(true)}>{ text.folder }</button>
                <button class="sample" onclick={send(on, Msg::Files(FilesMsg::Sample))}>
                    { text.sample }
                </button>
            </p>
            <p class="row look-here"><span>{ text.from_here }</span>{ each(FilesMsg::Look) }</p>
            <p class="row take-along"><span>{ text.take }</span>{ each(FilesMsg::Take) }</p>
            if !frame.saved.is_empty() {
                <p class="row restore-from" title={text.restore_hint}>
                    <span>{ text.restore }</span>
                    { for frame.saved.iter().map(|(client, name)| restore(*client, name, on)) }
                </p>
            }
            <details>
                <summary>{ text.take_hint }</summary>
                <pre translate="no">{ start_line(&first) }</pre>
                <p>{ text.older }{ " " }
                    <code translate="no">{ format!("export {first} --for=3.4") }</code></p>
            </details>
            { open.map(|open| found(words, open, on)) }
        </div>
    }
}

/// A button that restores all members from a saved file.
fn restore(client: ClientId, name: &str, on: &Callback<Msg>) -> Html {
    let onclick = send(on, Msg::Restore(client, name.to_string()));
    html! { <button {onclick} translate="no">{ name.to_string() }</button> }
}

/// The commands that start a real etcd from a member's disk, as a cluster of one.
fn start_line(member: &str) -> String {
    format!(
        "tar xf {member}.etcd.tar\netcd --name {member} --data-dir {member}.etcd --force-new-cluster"
    )
}

/// The progress, and a button to stop.
fn waiting(words: Words, progress: &Progress, on: &Callback<Msg>) -> Html {
    let text = &words.files;
    let size = progress.size.map(|size| size.to_string());
    let read = size.as_ref().map(|_| progress.read.to_string());
    html! {
        <p class="row reading">
            <label>{ text.reading }{ " " }<progress value={read} max={size} /></label>
            <button onclick={send(on, Msg::Files(FilesMsg::Stop))}>{ text.stop }</button>
        </p>
    }
}

/// Shows what the opened files contain.
pub fn found(words: Words, open: &Opened, on: &Callback<Msg>) -> Html {
    let text = &words.files;
    let (texts, members, logs, unknown, stray, garbled) = match open {
        Opened::Reading(progress) => return waiting(words, progress, on),
        Opened::Refused(why) => {
            let why = match why {
                Refusal::TooLarge => text.too_large.to_string(),
                Refusal::NoRoom => text.no_room.to_string(),
                Refusal::Engine(why) => words.engine(why),
            };
            return html! { <p class="bad" role="alert">{ text.refused(&why) }</p> };
        }
        Opened::Found { texts, members, logs, unknown, stray, garbled } => {
            (texts, members, logs, unknown, stray, garbled)
        }
    };
    if members.is_empty() && texts.is_empty() && logs.is_none() {
        return nothing(words, stray.as_deref(), on);
    }
    let compared = compare(members);
    let each = members
        .iter()
        .enumerate()
        .map(|(at, found)| member(words, at, found, differs(compared.as_ref(), at), on));
    let texts = texts.iter().map(|file| {
        let onclick = send(on, crate::browser::files::text::open(file));
        html! { <button {onclick} translate="no">{ file.0.clone() }</button> }
    });
    html! {
        <>
            if texts.len() > 0 { <p class="row texts">{ text.open_text }{ for texts }</p> }
            if !garbled.is_empty() { <p class="remark bad-bytes">{ text.bad_bytes(&garbled.join(", ")) }</p> }
            { logs.as_ref().map(|(logs, ui)| incident(words, logs, ui, on)) }
            { compared.as_ref().map(|it| comparison(words, it)) }
            { for each }
            if !unknown.is_empty() { <p class="remark">{ text.unknown(unknown.len()) }</p> }
            if !members.is_empty() {
                <p><button class="save-report" onclick={send(on, Msg::Files(FilesMsg::SaveReport))}>
                    { text.save }
                </button></p>
            }
        </>
    }
}

/// Says that no file was recognised. A text may still have an error that the search knows.
fn nothing(words: Words, stray: Option<&str>, on: &Callback<Msg>) -> Html {
    if stray.is_some_and(crate::browser::files::text::is_runbook) {
        return html! { <p role="alert">{ words.files.runbook }</p> };
    }
    html! {
        <>
            <p class="bad" role="alert">{ words.files.nothing }</p>
            if let Some(start) = stray {
                <p>{ words.files.stray }</p>
                <pre translate="no" tabindex="0">{ start.lines().next() }</pre>
                <p><button onclick={send(on, Msg::Learn(LearnMsg::Search(start.into())))}>{ words.journal.look_up }</button></p>
            } else {
                <p>{ words.files.as_utf8 }</p>
            }
        </>
    }
}

/// The report on the member at this index. `differs` is true if its data isn't that of the others.
fn member(words: Words, at: usize, found: &DataDir, differs: bool, on: &Callback<Msg>) -> Html {
    let (text, DataDir { name, report, .. }) = (&words.files, found);
    html! {
        <section class="report">
            if !name.is_empty() { <h3><code translate="no">{ name.clone() }</code></h3> }
            { start(words, report) }
            { verdict(words, &report.verdict(differs), "advice", html! { <><b>{ text.what_now }</b>{ " " }</> }) }
            if found.can_begin() {
                <p class="begin">
                    <button class="primary" onclick={send(on, Msg::Begin(at))}>{ text.begin }</button>
                    { text.begin_hint }
                </p>
            }
            { one(words, report) }
        </section>
    }
}

/// Says which member to restore from, with the numbers that decide it.
fn comparison(words: Words, comparison: &Comparison) -> Html {
    let names: Vec<String> = Comparison::columns().iter().map(|name| words.engine(name)).collect();
    let columns: Vec<Column<'_>> = names.iter().map(|name| name.as_str().into()).collect();
    let rows = comparison.rows.iter().map(|it| {
        let cells = it.cells.iter().map(|cell| words.engine(cell));
        marked_row(it.differs.then_some("bad"), &it.name, cells.collect())
    });
    html! {
        <section class="comparison">
            { for comparison.verdicts.iter().zip(["verdict", "verdict upgrade"]).map(|(it, class)| verdict(words, it, class, Html::default())) }
            { scrolling(words.files.members, "", &columns, rows) }
        </section>
    }
}

fn one(words: Words, report: &Report) -> Html {
    let text = &words.files;
    let snapshots = report.snapshots.iter().map(|line| {
        let (term, index) = match &line.at {
            Ok((term, index)) => (term.to_string(), index.to_string()),
            Err(why) => (String::new(), words.engine(why)),
        };
        row(&line.name, [term, index])
    });
    let answers =
        report.answers().into_iter().map(|it| html! { <li>{ with_code(&words.engine(&it)) }</li> });
    html! {
        <>
            <ul class="answered">{ for answers }</ul>
            { match &report.database {
                None => Html::default(),
                Some(Err(why)) => html! { <p class="bad">{ text.damaged(&words.engine(why)) }</p> },
                Some(Ok(database)) => of_database(words, database),
            } }
            { report.log.as_ref().map(|log| of_log(words, log)) }
            if let Some(entries) = report.replayed() { <p>{ text.replayed(entries) }</p> }
            if !report.snapshots.is_empty() {
                { list(text.snapshots, &[text.snapshot.into(), text.term.into(), text.index.into()],
                    snapshots) }
            }
        </>
    }
}

/// Answers the main question first: whether etcd starts from these files.
fn start(words: Words, report: &Report) -> Html {
    let text = &words.files;
    let start = match &report.start {
        None if report.log.is_none() => return Html::default(),
        None => html! { <p>{ text.part }</p> },
        Some(Start::Whole) => html! { <p class="good">{ text.starts }</p> },
        Some(Start::Repaired { offset, dropped }) => {
            html! { <p>{ text.repaired(*dropped, *offset) }</p> }
        }
        Some(Start::Refused(why)) => {
            html! { <p class="bad">{ text.refuses(&words.engine(why)) }</p> }
        }
    };
    let refusal = report.refusal_by_3_5().map(|why| html! { <p>{ text.refused_by_3_5(why) }</p> });
    html! { <div class="verdict">{ start }{ refusal }</div> }
}

fn of_database(words: Words, database: &Database) -> Html {
    let text = &words.files;
    let bytes = database.in_use * u64::from(database.page_size);
    let facts = [
        (text.revision, "", database.revision.to_string()),
        (text.compacted, "", database.compacted.map_or(text.never.into(), |at| at.to_string())),
        (text.keys, "", database.keys.to_string()),
        (text.db_size, text.db_size_hint, size(database.size())),
        (text.in_use, "", size(bytes)),
        (text.consistent, text.consistent_hint, database.consistent.0.to_string()),
        (text.hash, text.hash_hint, database.hash.to_string()),
        (text.version, "", database.version.clone().unwrap_or_default()),
    ];
    let facts =
        facts.into_iter().filter(|(.., value)| !value.is_empty()).map(|(name, hint, value)| {
            html! { <div title={hint}><dt>{ name }</dt><dd translate="no">{ value }</dd></div> }
        });
    let sum = database.sum.map(|agrees| match agrees {
        true => html! { <p>{ text.sum_agrees }</p> },
        false => html! { <p class="bad">{ text.sum_differs }</p> },
    });
    let alarms = database.alarms.iter().map(|(member, kind)| {
        html! { <p class="bad">{ text.alarm(kind, &format!("{member:x}")) }</p> }
    });
    html! {
        <>
            <dl class="facts">{ for facts }</dl>
            { sum }{ for alarms }
            <p>
                { text.compaction(database.old.rows, &size(database.old.bytes)) }{ " " }
                { text.defrag(&size(database.free_bytes())) }{ " " }
                { text.after_both(&size(database.bytes_after_both())) }
            </p>
            { lists(words, database) }
        </>
    }
}

fn lists(words: Words, database: &Database) -> Html {
    let text = &words.files;
    let rows: Column<'_> = (text.rows, text.rows_hint).into();
    let prefixes = database.prefixes.iter().map(|prefix| {
        let name = match prefix.prefix.is_empty() {
            true => text.no_prefix.to_string(),
            false => lossy(&prefix.prefix),
        };
        let all = prefix.all;
        row(&name, [prefix.keys.to_string(), all.rows.to_string(), size(all.bytes)])
    });
    let keys = |keys: &[Key]| -> Vec<Html> {
        let line = |key: &Key| {
            row(
                &lossy(&key.key),
                [size(key.value_bytes), key.all.rows.to_string(), key.writes.to_string()],
            )
        };
        keys.iter().map(line).collect()
    };
    let members = database.members.iter().map(|member| {
        let learner = if member.is_learner { text.learner } else { "" };
        let urls = member.peer_urls.join(", ");
        row(&format!("{:x}", member.id), [member.name.clone(), urls, learner.into()])
    });
    let leases = database.leases.iter().map(|lease| {
        row(
            &format!("{:016x}", lease.id),
            [words.closeup.seconds(&lease.ttl.to_string()), lease.keys.to_string()],
        )
    });
    let columns =
        [text.key.into(), text.value.into(), rows, (text.writes, text.writes_hint).into()];
    html! {
        <div class="lists">
            { list(text.prefixes, &[text.begins.into(), text.keys.into(), rows, text.size.into()], prefixes) }
            { list(text.largest, &columns, keys(&database.largest).into_iter()) }
            { list(text.busiest, &columns, keys(&database.busiest).into_iter()) }
            if !database.members.is_empty() {
                { list(text.members, &[text.member.into(), text.name.into(), text.peers.into(), "".into()], members) }
            }
            if !database.leases.is_empty() {
                { list(text.leases, &[text.lease.into(), text.ttl.into(), text.keys.into()], leases) }
            }
        </div>
    }
}

fn of_log(words: Words, log: &Log) -> Html {
    let text = &words.files;
    let columns = [
        text.segment.into(),
        text.size.into(),
        (text.written, text.written_hint).into(),
        text.records.into(),
        text.entries.into(),
        text.damage.into(),
    ];
    let segment = |line: &SegmentLine| {
        let damage = line.damage.as_ref();
        row(
            &line.name,
            [
                size(line.bytes),
                size(line.written),
                line.records.to_string(),
                line.entries.map_or(String::new(), |(first, last)| format!("{first}–{last}")),
                damage.map_or(String::new(), |(offset, why)| text.damage_at(*offset, why)),
            ],
        )
    };
    let writers = log.writers.iter().map(|it| {
        let user = if it.user.is_empty() { "–" } else { &it.user };
        row(&lossy(&it.prefix), [user.into(), it.puts.to_string(), size(it.bytes)])
    });
    let of_writers = [text.begins, text.user, text.writes, text.size].map(Column::from);
    html! {
        <>
            if !log.writers.is_empty() { { list(text.writers, &of_writers, writers) } }
            { list(text.log, &columns, log.segments.iter().map(segment)) }
            <p>{ text.log_of(&format!("{:x}", log.node), log.last, log.commit) }</p>
        </>
    }
}

fn list(title: &str, columns: &[Column<'_>], rows: impl Iterator<Item = Html>) -> Html {
    html! { <div><h4>{ title.to_string() }</h4>{ scrolling(title, "", columns, rows) }</div> }
}

fn row(name: &str, values: impl IntoIterator<Item = String>) -> Html {
    marked_row(None, name, values.into_iter().collect())
}

fn marked_row(class: Option<&'static str>, name: &str, values: Vec<String>) -> Html {
    let values = values.into_iter().map(|value| html! { <td>{ value }</td> });
    html! {
        <tr {class}><th scope="row"><code translate="no">{ name.to_string() }</code></th>{ for values }</tr>
    }
}
