//! The second view of each close-up: its facts as sentences and tables.

use super::{Source, database, key_index, leases, wal};
use crate::views::pictures::parts::content;
use engine::{
    base::Names,
    etcd::{mvcc::Store, raft::Raft, server::EtcdServer},
    lab::{insight::kubernetes, script::commands::dump},
};
use model::{
    present::{
        cluster::group::{self, Count, Group},
        entry,
        pictures::closeup::{
            pages::Database,
            start::{StartStep, StartView},
            wal::{Segment, SegmentView},
            wal_index::WalIndex,
            watch,
        },
    },
    state::ui::level::Part,
    text::{Span, Words},
};

/// One block of the second view.
#[derive(Clone, PartialEq, Debug)]
pub enum Detail {
    Title(String),
    Line(String),
    /// The names of the columns, and the rows.
    Table(Vec<&'static str>, Vec<Vec<String>>),
    /// What a tool would print, or bytes.
    Printed(String),
}

use Detail::{Line, Printed, Table, Title};

/// The cells of a row, from anything that can be printed.
macro_rules! cells {
    ($($cell:expr),*) => { cells(&[$(&$cell),*]) };
}

fn cells(all: &[&dyn std::fmt::Display]) -> Vec<String> {
    all.iter().map(ToString::to_string).collect()
}

impl Source<'_> {
    /// Returns the second view of a part.
    pub fn details(&self, part: Part, index: &mut WalIndex) -> Vec<Detail> {
        let names = self.timeline.world().names();
        match (part, self.machine.server.as_ref()) {
            (Part::Wal, _) => self.of_wal(&names, index),
            (Part::Database, _) => self.of_database(),
            (Part::Raft, Some(server)) => of_raft(self.words, &server.raft().raft, &names),
            (Part::KeyIndex, Some(server)) => self.of_keys(server.store()),
            (Part::Watchers, Some(server)) => self.of_watchers(server),
            (Part::Leases, Some(server)) => self.of_leases(server),
            (Part::Raft | Part::KeyIndex | Part::Watchers | Part::Leases, None) => {
                vec![Line(self.words.inspect.down.into())]
            }
        }
    }

    fn of_wal(&self, names: &Names, index: &mut WalIndex) -> Vec<Detail> {
        let (words, all) = (self.words, SegmentView::all(self.machine));
        let text = &words.wal;
        let Some(segment) = Segment::read(self.machine, &all, self.choice.of, index) else {
            return vec![Line(text.empty.into())];
        };
        let mut details = Vec::new();
        if let Some(start) = StartView::new(self.timeline, self.machine) {
            details.push(Title(text.start(&start.at.to_string())));
            details.extend(start.steps.iter().map(|step| Line(start_step(words, step))));
        }
        let at = wal::chosen(&segment, self.choice, names);
        if let Some(open) = segment.open(at, names) {
            let rows =
                open.fields.iter().map(|it| cells![it.name, it.bytes.start, wal::value(words, it)]);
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
            let record = model::present::pictures::closeup::wal::Record::new(view, names);
            let is_safe = record.offset + record.len <= segment.view.durable;
            let (crc, what) =
                (format!("{:08x}", record.crc), content::record(words, &record.content));
            cells![
                record.offset,
                text.kinds(record.kind()),
                what,
                crc,
                if is_safe { text.safe } else { text.lost }
            ]
        });
        details.extend([
            Title(text.file_has(&segment.view.file, segment.view.written, segment.total)),
            Table(
                vec![text.offset, text.kind, text.content, text.crc, text.on_crash],
                rows.collect(),
            ),
            Title(text.dump.into()),
            Printed(dump::list(shown)),
        ]);
        details
    }

    fn of_database(&self) -> Vec<Detail> {
        let (words, text) = (self.words, &self.words.pages);
        let Some(db) = Database::read(self.machine, self.choice) else {
            return vec![Line(text.none.into())];
        };
        let mut details = vec![Line(database::after_a_crash(words, db.state))];
        let metas = db
            .metas
            .iter()
            .map(|it| text.meta(it.page, it.txid, it.root, text.meta_state(it.state)));
        details.extend(metas.map(Line));
        let leaf = db.levels.last().map_or(&[][..], |level| &level.rows);
        for (title, rows) in
            [(words.inside.batch, &db.batch[..]), (words.closeup.chosen_rows, leaf)]
        {
            let rows = rows.iter().rev().take(ROWS);
            let rows = rows
                .map(|it| cells![it.bucket, it.name, it.value.as_deref().unwrap_or(text.deleted)]);
            details.extend([
                Title(title.into()),
                Table(vec![text.bucket, text.row, text.value], rows.collect()),
            ]);
        }
        details.extend([Title(text.bytes.into()), Printed(hex(db.bytes.0, &db.bytes.1))]);
        let pages = db.pages.iter().enumerate().take(4 * ROWS).map(|(id, page)| {
            cells![
                id,
                text.kinds(page.kind),
                entry::text(&page.bucket, 40),
                page.count,
                text.kinds_hint(page.kind)
            ]
        });
        let columns = vec![text.number, text.kind, text.bucket, text.count, text.state];
        details.extend([Title(text.pages(db.pages.len() as u64)), Table(columns, pages.collect())]);
        details
    }

    fn of_keys(&self, store: &Store) -> Vec<Detail> {
        let text = &self.words.storage;
        let Some((key, index, at)) = key_index::chosen(store, self.choice) else {
            return vec![Line(self.words.closeup.no_keys_hint.into())];
        };
        let value = |revision| {
            store.row(revision).map_or(String::new(), |row| entry::text(&row.kv.value, 48))
        };
        let changes =
            key_index::changes(index).into_iter().rev().take(ROWS).map(|change| match change {
                (revision, Some(version)) => cells![revision, version, value(revision)],
                (revision, None) => cells![revision, "", text.tombstone],
            });
        let keys = store.key_indices().filter(|_| at >= store.compact_revision()).take(100 * ROWS);
        let keys = keys.filter_map(|(key, index)| Some((key, index.get(at)?))).take(ROWS).map(
            |(key, it)| {
                cells![
                    entry::text(key, 48),
                    value(it.modified),
                    it.created.main,
                    it.modified.main,
                    it.version
                ]
            },
        );
        let mut details = vec![
            Title(text.changes(&entry::text(&key, 48))),
            Table(vec![text.revision, text.version, text.value], changes.collect()),
            Title(text.first_keys(at)),
            Table(
                vec![text.key, text.value, text.create, text.modified, text.version],
                keys.collect(),
            ),
        ];
        details.splice(2..2, self.of_objects(store, at).into_iter().flatten());
        details
    }

    /// Groups the keys below `/registry/` by kind and namespace. Returns `None` if there are none.
    fn of_objects(&self, store: &Store, at: i64) -> Option<[Detail; 2]> {
        let keys = store
            .key_indices()
            .filter(|(_, index)| at >= store.compact_revision() && index.get(at).is_some());
        let places: Vec<[&str; 3]> = keys.filter_map(|(key, _)| kubernetes::place(key)).collect();
        let row = |group: &[[&str; 3]]| {
            let names: Vec<&str> = group.iter().take(ROWS).map(|[.., name]| *name).collect();
            let shown = |text: &str| entry::text(text.as_bytes(), 60);
            cells![shown(group[0][0]), shown(group[0][1]), group.len(), shown(&names.join(", "))]
        };
        let rows = places.chunk_by(|one, other| one[..2] == other[..2]).take(4 * ROWS).map(row);
        let text = &self.words.storage;
        (!places.is_empty())
            .then(|| [Title(text.objects(at)), Table(text.object_columns.to_vec(), rows.collect())])
    }

    fn of_watchers(&self, server: &EtcdServer) -> Vec<Detail> {
        let (text, all) = (&self.words.watch, watch::watchers(server));
        let rows = all.iter().take(ROWS).map(|it| {
            cells![it.client, it.watch_id, it.keys, text.group_name(it.group), it.next, it.queued]
        });
        let columns = vec![text.client, text.id, text.keys, text.group, text.next, text.queued];
        let more = (all.len() > ROWS).then(|| Line(text.more(all.len() - ROWS)));
        [Table(columns, rows.collect())].into_iter().chain(more).collect()
    }

    fn of_leases(&self, server: &EtcdServer) -> Vec<Detail> {
        let (words, clock) = (self.words, self.machine.clock(self.timeline.now()));
        let (text, all) = (&words.leases, server.lessor().leases());
        let rows = all.iter().take(ROWS).map(|lease| {
            let mut left = leases::left(words, lease, clock).unwrap_or(text.unknown.into());
            if lease.remaining_ttl > 0 {
                left = [left, text.checkpoint(lease.remaining_ttl)].join(words.inspect.comma);
            }
            let mut keys: Vec<String> =
                lease.keys.iter().take(6).map(|it| entry::text(it, 32)).collect();
            keys.extend((lease.keys.len() > 6).then(|| text.more_keys(lease.keys.len() - 6)));
            cells![format!("{:016x}", lease.id), lease.ttl, left, keys.join(words.inspect.comma)]
        });
        let more = (all.len() > ROWS).then(|| Line(text.more(all.len() - ROWS)));
        [Table(vec![text.id, text.ttl, text.left, text.keys], rows.collect())]
            .into_iter()
            .chain(more)
            .collect()
    }
}

/// Returns the configuration, and what a candidate or a leader is waiting for.
pub fn of_raft(words: Words, raft: &Raft, names: &Names) -> Vec<Detail> {
    let (text, group) = (&words.raft, Group::new(raft, names));
    let list = |name: &str, all| Line(text.listed(name, &words.members(all)));
    let half = |at: usize| match at {
        _ if !group.is_joint() => text.voters,
        0 => text.voters_incoming,
        _ => text.voters_outgoing,
    };
    let counts = |halves: &[Count]| -> Vec<Detail> {
        let halves = halves.iter().enumerate();
        halves
            .map(|(at, it)| Line(text.answered(half(at), &words.members(&it.yes), it.quorum)))
            .collect()
    };
    let mut details = vec![Title(text.config.into())];
    let joint = if group.auto_leave { text.joint_leaves } else { text.joint_stays };
    details.extend(group.is_joint().then(|| Line(joint.into())));
    for (at, it) in group.halves.iter().enumerate() {
        let quorum = match it.agreed {
            Some(index) => text.quorum_agreed(it.quorum, it.voters.len(), index),
            None => text.quorum(it.quorum, it.voters.len()),
        };
        details.push(list(&[half(at), &quorum].join(words.inspect.comma), &it.voters));
    }
    for (name, all) in
        [(text.learners, &group.learners), (text.learners_next, &group.learners_next)]
    {
        details.extend((!all.is_empty()).then(|| list(name, all)));
    }
    let restoring = raft.raft_log.unstable.snapshot.as_ref();
    details.extend(restoring.map(|it| Line(text.restoring(it.metadata.index))));
    if let Some(tally) = group::tally(raft, names) {
        details.push(Title(
            if tally.pre { words.closeup.pre_votes } else { words.closeup.votes }.into(),
        ));
        details.extend(counts(&tally.halves));
    }
    if raft.role != engine::etcd::raft::Role::Leader {
        return details;
    }
    details.extend(group::transfer(raft, names).map(|it| match it.matched == it.last {
        true => Line(text.transfer_ready(it.to, it.elapsed, it.timeout)),
        false => Line(text.transfer(it.to, it.elapsed, it.timeout, it.matched, it.last)),
    }));
    let peers = group::peers(raft, names).into_iter().map(|it| {
        let waits = if it.paused { text.paused(it.sending, it.snapshot) } else { String::new() };
        let window = format!("{}/{}", it.inflight.len(), it.inflight_max);
        cells![it.id, words.closeup.sending(it.sending), it.matched, it.next, window, waits]
    });
    let columns = vec![text.member, text.state, text.matched, text.next, text.inflight, ""];
    details.extend([Title(text.progress.into()), Table(columns, peers.collect())]);
    for read in group::reads(raft, names).iter().take(ROWS) {
        let Some((index, number, halves)) = &read.round else {
            details.push(Line(text.read_held(read.from)));
            continue;
        };
        details.push(Line(text.read(*number, read.from, *index)));
        details.extend(counts(halves));
    }
    details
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

/// Returns the first bytes as a hex dump. `offset` is where they begin in their file.
fn hex(offset: u64, bytes: &[u8]) -> String {
    let lines = bytes.chunks(8).take(64).zip((offset..).step_by(8)).map(|(bytes, at)| {
        let digits: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        let letter = |byte: &u8| if byte.is_ascii_graphic() { char::from(*byte) } else { '·' };
        format!(
            "{at:04x}  {:23}  {}\n",
            digits.join(" "),
            bytes.iter().map(letter).collect::<String>()
        )
    });
    lines.collect()
}

/// The most rows of a table.
const ROWS: usize = 60;
