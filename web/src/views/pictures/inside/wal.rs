//! The WAL as tables: its last start, one record, and its neighbours.

use super::Tables;
use crate::views::pictures::{
    content,
    details::{
        Detail::{self, Line, Printed, Table, Title},
        ROWS, cells, hex,
    },
};
use account::decisions::member::{StartStep, StartView};
use engine::{base::Names, lab::script::commands::dump};
use figures::{
    layouts::closeup::chosen_record,
    read::closeup::{
        records::{Field, FieldValue, Record, Segment, SegmentView},
        wal_index::WalIndex,
    },
    text::Span,
};
use model::text::Words;

impl Tables<'_> {
    pub(super) fn of_wal(&self, names: &Names, index: &mut WalIndex) -> Vec<Detail> {
        let (words, all) = (self.words, SegmentView::all(self.machine));
        let text = &words.wal;
        let Some(segment) = Segment::read(self.machine, &all, self.choice.of, index) else {
            return vec![Line(words.closeup.no_wal(self.machine.id))];
        };
        let mut details = Vec::new();
        if let Some(start) = StartView::new(self.timeline, self.machine) {
            details.push(Title(text.start(&start.at.to_string())));
            details.extend(start.steps.iter().map(|step| Line(start_step(words, step))));
        }
        let at = chosen_record(&segment, self.choice, names);
        if let Some(open) = segment.open(at, names) {
            let rows = open
                .fields
                .iter()
                .map(|it| cells![it.name, it.bytes.start, field_value(words, it)]);
            let [before, after] = [open.crc_before, open.crc].map(|crc| format!("{crc:08x}"));
            details.extend([
                Title(text.opened(open.number, open.offset, open.bytes.len())),
                Table(vec![text.fields, text.offset, text.content], rows.collect()),
                Line(if before == after {
                    text.chain_kept(&after)
                } else {
                    text.chain(&before, &after)
                }),
                Printed(hex(open.offset, &open.bytes)),
            ]);
        }
        let end = segment.total.min(at + ROWS / 2);
        let shown = segment.views(end.saturating_sub(ROWS)..end);
        let rows = shown.iter().rev().map(|view| {
            let record = Record::new(view, names);
            let is_safe = record.offset + record.len <= segment.view.durable;
            let (crc, what) =
                (format!("{:08x}", record.crc), content::record(words, &record.content));
            cells![
                record.offset,
                words.closeup.record_kind(record.kind()),
                what,
                crc,
                if is_safe { text.safe } else { text.lost }
            ]
        });
        details.extend([
            Title(text.file_has(segment.total, &segment.view.file, segment.view.written)),
            Table(
                vec![text.offset, text.kind, text.content, text.crc, text.on_crash],
                rows.collect(),
            ),
            Title(text.dump.into()),
            Printed(dump::list(shown)),
        ]);
        details
    }
}

fn start_step(words: Words, step: &StartStep) -> String {
    let text = &words.wal;
    match step {
        StartStep::New => text.start_new.into(),
        StartStep::BrokenSnapshot { path } => text.start_broken(path),
        StartStep::Snapshot { index, term } => text.start_snapshot(*index, *term),
        StartStep::Repaired { offset, dropped } => text.start_repaired(*dropped, *offset),
        StartStep::Log { entries: 0, .. } => text.start_log_empty.into(),
        StartStep::Log { entries, last, commit } => text.start_log(*entries, *last, *commit),
        StartStep::Alone { removed } => text.start_alone(*removed),
        StartStep::Serves { after } => text.start_serves(Span(*after)),
        StartStep::Database { consistent, commit } if consistent >= commit => {
            text.start_database(*consistent)
        }
        StartStep::Database { consistent, commit } => {
            text.start_again(*consistent, consistent + 1, *commit)
        }
    }
}

fn field_value(words: Words, field: &Field) -> String {
    match &field.value {
        FieldValue::Plain(value) => value.clone(),
        FieldValue::Bytes(count) => format!("{count} B"),
        FieldValue::Entry(entry) => content::entry(words, entry),
    }
}
