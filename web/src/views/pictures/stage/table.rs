//! The rows as tables: what each member has, and the newest entries of all logs.

use crate::views::pictures::{content, details::Detail};
use engine::{base::Index, lab::insight::member_log::MemberLog, sim::timeline::Timeline};
use figures::{
    layouts::terms,
    options::Section,
    read::{
        Row, Rows,
        disks::Disks,
        entry::{content::EntryContent, label},
        log::Safety,
        terms::Exchange,
    },
    widgets::member::state_word,
};
use model::{state::lab::Lab, text::Words};

pub fn tables(words: Words, rows: &Rows, timeline: &Timeline, disks: &mut Disks) -> Vec<Detail> {
    let text = &words.raft;
    let columns = vec![text.index, text.member, words.inspect.term, text.state, text.content];
    vec![
        Detail::Table(
            words.rows.columns.to_vec(),
            rows.rows.iter().map(|row| member(words, rows, row)).collect(),
        ),
        Detail::Table(columns, entries(words, rows, timeline, disks)),
    ]
}

fn member(words: Words, rows: &Rows, row: &Row) -> Vec<String> {
    let text = &words.rows;
    let number = |number: Option<Index>| number.map_or("–".into(), |number| number.to_string());
    let log = row.log.as_ref().ok();
    let store = row.store.as_ref().ok();
    let values = rows.keys.iter().zip(store.iter().flat_map(|store| &store.histories));
    let values = values.filter_map(|(key, it)| {
        Some(format!("{}={}", label::key(key), label::value(it.value.as_ref()?)))
    });
    let tally = row
        .tally
        .as_ref()
        .map(|tally| format!("{} {}", text.topic(tally.topic), text.outcome(tally)));
    vec![
        row.member.id.to_string(),
        state_word(words.pictures(), &row.member).into(),
        number(log.map(|log| log.last)),
        number(log.map(|log| log.committed)),
        number(log.and_then(|log| log.applied)),
        number(store.map(|store| store.revision as u64)),
        values.collect::<Vec<_>>().join(" "),
        tally.unwrap_or_default(),
    ]
}

/// Returns the newest entries, or those around the chosen one.
fn entries(words: Words, rows: &Rows, timeline: &Timeline, disks: &mut Disks) -> Vec<Vec<String>> {
    let world = timeline.world();
    let last = rows.indexes.last().map_or(0, |column| column.to as Index);
    let indexes = LINES / rows.rows.len().max(1);
    let newest =
        rows.chosen.first().map_or(last, |chosen| last.min(chosen.index + indexes as Index / 2));
    let mut lines = Vec::new();
    for index in (1..=newest).rev().take(indexes) {
        for machine in rows.rows.iter().filter_map(|row| world.machine(row.member.id)) {
            let stopped = disks.read(timeline, machine, timeline.cursor());
            let live = machine.server.as_ref().map(MemberLog::Live);
            let Some(log) = live.as_ref().or(stopped.as_ref().map(|it| &it.log)) else { continue };
            let Some(entry) = log.entry(index) else { continue };
            lines.push(vec![
                index.to_string(),
                machine.id.to_string(),
                entry.term.to_string(),
                words.rows.safety(Safety::of(log, index)).into(),
                content::entry(words, &EntryContent::new(&world.names(), entry)),
            ]);
        }
    }
    lines
}

/// The most lines in the table of entries.
const LINES: usize = 40;

/// Returns the table of the logs alone.
pub fn terms_tables(words: Words, rows: &Rows, lab: &Lab) -> Vec<Detail> {
    let exchange = Exchange::new(lab.playhead(), Section::default());
    let lines = terms::table(words.pictures(), rows, &exchange);
    let title = terms::title(words.pictures(), &exchange).map(Detail::Line);
    title.into_iter().chain([Detail::Table(words.rows.term_columns.to_vec(), lines)]).collect()
}
