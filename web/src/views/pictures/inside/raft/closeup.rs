//! Raft's close-up. A leader has a row for each log, and the commit line stands where a majority
//! of them ends. Any other member has its own log, its timer and its votes.

use super::node;
use crate::views::pictures::inside::closeup::{CloseUp, CloseUpBuilder, Source};
use account::{
    cluster::group::{self, PeerProgress},
    survey::{has_slow_disk, is_quorum, quorum_size},
};
use engine::{
    base::{Index, NONE},
    etcd::{
        raft::{ProgressState, Raft, Role},
        server::EtcdServer,
    },
};
use figures::{
    read::log::{Entry, Safety},
    scene::{
        Anchor, Beat, Em, Hue, Layer, Origin, Rect, Shape, Style, Text, Tone,
        columns::{Column, columns},
    },
    widgets::{EntryTile, Face},
};
use model::{present::pictures::closeup::focus::short_names, stable_sort::Order};

const SMALL_SHEETS_HEIGHT: Em = Em(9.6);
/// The room before and after the logs, and the least width of an entry.
const MAJORITY_WIDTH: Em = Em(8.5);
const STATE_WIDTH: Em = Em(14.0);
const ENTRY_WIDTH: Em = Em(7.2);

const ROW_HEIGHT: Em = Em(5.0);
const MIN_COLUMNS: usize = 4;

struct Logs<'a> {
    raft: &'a Raft,
    /// Only a leader has any. It comes first.
    peers: Vec<PeerProgress>,
    columns: Vec<Column>,
    entries: Vec<Option<(Entry, Safety)>>,
}

pub fn draw(source: &Source, server: &EtcdServer) -> CloseUp {
    let (words, text) = (source.words, &source.words.closeup);
    let logs = Logs::read(source, server);
    let names =
        short_names(source.timeline, logs.entries.iter().flatten().map(|(it, _)| &it.label), []);
    let mut out = CloseUpBuilder::new(source, &names);

    let (main, small) = out.split(text.ready_name, SMALL_SHEETS_HEIGHT);
    if let Some(main) = main {
        let home =
            format!("{} · {}", words.inside.applied_to(server.applied()), words.inside.memory);
        if server.is_leader() {
            let body = out.main_sheet(main, text.matching, text.progress, &home);
            logs.progress(&mut out, body);
        } else {
            let body = out.main_sheet(main, text.own_log, text.no_progress, &home);
            logs.own(&mut out, body);
        }
    }
    if let Some(small) = small {
        node::sheets(&mut out, server, small);
    }

    let (answer, more) = answer(source, logs.raft);
    out.finish(answer, more)
}

fn answer(source: &Source, raft: &Raft) -> (String, &'static str) {
    let (words, text, member) = (source.words, &source.words.closeup, source.machine.id);
    let (answer, more) = match raft.role {
        Role::Leader => (text.leads(member, raft.term), text.leads_more),
        Role::Follower if raft.lead == NONE => {
            (text.no_leader(member), words.raft.election_timer_hint)
        }
        Role::Follower => (
            text.follows(member, source.timeline.world().name(raft.lead), raft.term),
            text.follows_more,
        ),
        Role::PreCandidate | Role::Candidate if raft.tracker.is_singleton() => {
            (words.headline.elects_itself(member), words.headline.alone_more)
        }
        Role::PreCandidate => (text.asks_first(member), text.asks_first_more),
        Role::Candidate => (text.asks(member, raft.term), text.asks_more),
    };
    let config = &raft.tracker.config;
    let joint = if config.auto_leave { words.raft.joint_leaves } else { words.raft.joint_stays };
    (answer, if config.voters.is_joint() { joint } else { more })
}

/// Returns the part of a row that has the entries.
fn entries_frame(source: &Source, mut row: Rect) -> Rect {
    if !source.is_narrow() && source.machine.server.as_ref().is_some_and(EtcdServer::is_leader) {
        row.take_left(source.theme.px(MAJORITY_WIDTH));
        row.take_right(source.theme.px(STATE_WIDTH));
    }
    row.take_left(source.theme.tile_height + source.theme.gap);
    row
}

impl<'a> Logs<'a> {
    fn read(source: &Source, server: &'a EtcdServer) -> Logs<'a> {
        let (raft, focus) = (&server.raft().raft, source.focus);
        let mut peers = if server.is_leader() {
            group::peers(raft, &source.timeline.world().names())
        } else {
            Vec::new()
        };
        peers.order_by_key(|peer| peer.id.machine != Some(source.machine.id));

        // your entry's column is there before the entry
        let log = &raft.raft_log;
        let last =
            log.last_index() + u64::from(focus.is_write() && log.last_index() == focus.last_index);
        let wanted = [last, log.committed].into_iter().chain(peers.iter().map(|peer| peer.matched));
        let width = entries_frame(
            source,
            Rect::from_size(source.size.0, 0).shrink_x(source.theme.line_height),
        )
        .width();
        let room = width / source.theme.px(ENTRY_WIDTH);
        let mut columns = columns(
            1,
            last as i64,
            &Vec::from_iter(wanted.map(|it| it as i64)),
            MIN_COLUMNS.max(room as usize) + usize::from(!source.is_narrow()),
        );
        // what every log has needs no column
        let common = peers.iter().map(|peer| peer.matched).fold(log.committed, Index::min);
        if columns.first().is_some_and(|it| it.is_fold() && (it.to as Index) < common) {
            columns.remove(0);
        }
        let entry = |column: &Column| {
            if column.is_fold() {
                None
            } else {
                focus.entry(source.timeline, server, column.to as Index)
            }
        };
        Logs { raft, peers, entries: columns.iter().map(entry).collect(), columns }
    }

    fn cell(&self, out: &CloseUpBuilder, at: usize, row: Rect) -> Rect {
        entries_frame(out.source, row).column(at, self.columns.len())
    }

    /// Draws the indexes and the commit line, and returns the room below the indexes.
    fn axis(&self, out: &mut CloseUpBuilder, mut frame: Rect) -> Rect {
        let (theme, committed) = (out.theme, self.raft.raft_log.committed);
        let flag = frame.take_top(theme.chip_height);
        if let Some(at) = self.columns.iter().position(|it| it.to as Index == committed) {
            let (x, hue) = (self.cell(out, at, frame).right, Hue::Term(self.raft.term));
            out.add(out.rule("commit line", x, frame).hue(hue));
            let name = Text::words(out.words.closeup.committed_up_to(committed));
            out.add(out.pill("commit", name, Style::Solid, x, flag).hue(hue));
        }

        let axis = frame.take_top(theme.chip_height);
        frame.take_top(if out.is_tall() { theme.gap } else { 0 });
        let corner = Rect { right: entries_frame(out.source, axis).left - theme.padding, ..axis };
        out.note("index", out.words.raft.index, corner, Anchor::End);
        for (at, column) in self.columns.iter().enumerate() {
            let cell = self.cell(out, at, axis);
            let number = out.painter.range(column.from, column.to, cell.width()).tone(Tone::Muted);
            out.add(out.label(format!("index {}", column.from), [number], cell, Anchor::Middle));
        }
        frame
    }

    fn own_entries(&self, out: &mut CloseUpBuilder, row: Rect) {
        for (at, (column, entry)) in self.columns.iter().zip(&self.entries).enumerate() {
            let (cell, index) = (self.cell(out, at, row), column.from);
            if let Some((entry, safety)) = entry {
                let id = out.id(Layer::Elements, format!("entry {index}"));
                let element = EntryTile::new(entry, *safety, Face::KeyAndValue).element(
                    &out.painter,
                    id,
                    cell.shrink_x(out.theme.stroke),
                );
                out.add(
                    element
                        .aliases([format!("entry {index}")])
                        .beat(Beat::Append)
                        .changes(Beat::Room),
                );
            } else if index as Index <= self.raft.raft_log.last_index() {
                let lines = [Text::literal("…").tone(Tone::Muted)];
                out.add(out.tile(format!("entries {index}"), &lines, Style::Folded, cell));
            }
        }
    }

    fn own(&self, out: &mut CloseUpBuilder, body: Rect) {
        let theme = out.theme;
        let [log, _, below] = body.bands([
            (2 * theme.chip_height + theme.request_height, 1),
            (theme.margin, 1),
            (2 * theme.request_height, 3),
        ]);
        let row = self.axis(out, log);
        let circle =
            row.align(theme.tile_height - theme.gap, theme.tile_height - theme.gap, Anchor::Start);
        let name = out.source.timeline.world().name(self.raft.id);
        out.add(
            node::circle(out, "member", name, Style::Outlined, circle)
                .hue(Hue::Term(self.raft.term)),
        );
        self.own_entries(out, row.with_height(theme.request_height));
        node::election(out, self.raft, below);
    }

    fn progress(&self, out: &mut CloseUpBuilder, mut body: Rect) {
        let theme = out.theme;
        let footer = body.take_bottom(theme.line_height);
        let frame = self.axis(out, body);
        let count = self.peers.len().min((frame.height() / theme.line_height) as usize);
        let frame = frame.at_most(frame.width(), theme.px(ROW_HEIGHT) * count as i32);
        for (at, peer) in self.peers[..count].iter().enumerate() {
            let (row, is_own) =
                (frame.row(at, count), peer.id.machine == Some(out.source.machine.id));
            let cells = entries_frame(out.source, row);
            let side = (row.height() - theme.gap).min(theme.tile_height - theme.gap);
            let circle = Rect::around(
                cells.left - theme.button_height,
                row.center_y(),
                side.max(theme.button_height),
                side,
            );
            let style = if is_own { Style::Solid } else { Style::Outlined };
            out.add(
                node::circle(out, "member", peer.id, style, circle).hue(Hue::Term(self.raft.term)),
            );

            if is_own {
                self.own_entries(
                    out,
                    row.with_height((row.height() - theme.gap).min(theme.tile_height)),
                );
            } else {
                self.peer_entries(
                    out,
                    peer,
                    row.with_height((row.height() * 2 / 3).max(theme.line_height)),
                );
            }
            state(out, peer, is_own, Rect { left: cells.right + theme.margin, ..row });
        }
        self.majority(out, frame, count);
        self.tally(out, footer);
    }

    fn peer_entries(&self, out: &mut CloseUpBuilder, peer: &PeerProgress, row: Rect) {
        let (text, log) = (&out.words.closeup, &self.raft.raft_log);
        let sent = peer.inflight.last().copied().unwrap_or(0);
        for (at, column) in self.columns.iter().enumerate() {
            let (cell, from) = (self.cell(out, at, row), column.from as Index);
            let (style, mut word) = if from > peer.matched.max(sent) {
                break;
            } else if from > peer.matched {
                (Style::Dashed, Text::note(text.sent))
            } else if column.is_fold() {
                (Style::Folded, Text::default())
            } else {
                (
                    if from <= log.committed { Style::Tinted } else { Style::Outlined },
                    Text::default(),
                )
            };
            if column.has(peer.matched as i64) {
                word = out.fit(
                    [
                        Text::literal(format!("match {}", peer.matched)).bold(),
                        Text::literal(peer.matched).bold(),
                    ],
                    cell,
                );
            }

            let is_yours = self.entries[at].as_ref().is_some_and(|(it, _)| it.is_followed);
            let hue =
                if is_yours { Hue::You } else { Hue::Term(log.term_or_zero(column.to as Index)) };
            let tile = out
                .theme
                .tile(
                    out.id(Layer::Elements, format!("{} {from}", peer.id)),
                    &[word],
                    style,
                    cell.shrink_x(out.theme.stroke),
                )
                .hue(hue);
            let source = Origin::Copy(out.id(Layer::Elements, format!("entry {from}")));
            out.add(if style == Style::Dashed {
                tile.classes("pale").origin(source).beat(Beat::Send).changes(Beat::Room)
            } else {
                tile
            });
        }
    }

    fn voters_with(&self, index: Index) -> usize {
        self.peers.iter().filter(|peer| !peer.learner && peer.matched >= index).count()
    }

    /// Marks the voters that have everything up to the commit line. A new leader doesn't know them yet.
    fn majority(&self, out: &mut CloseUpBuilder, frame: Rect, count: usize) {
        let (theme, tracker, committed) =
            (out.theme, &self.raft.tracker, self.raft.raft_log.committed);
        let Some(end) = self.columns.iter().position(|it| it.to as Index == committed) else {
            return;
        };
        if !is_quorum(&tracker.config.voters, |id| {
            tracker.get(id).is_some_and(|it| it.matched >= committed)
        }) {
            return;
        }

        let hue = Hue::Term(self.raft.term);
        let rows = Vec::from_iter(
            (0..count)
                .filter(|at| !self.peers[*at].learner && self.peers[*at].matched >= committed),
        );
        let mut largest = Rect::default();
        for run in rows.chunk_by(|one, next| one + 1 == *next) {
            let band = frame.row(run[0], count).union(frame.row(run[run.len() - 1], count));
            let band = Rect { right: self.cell(out, end, frame).right, ..band };
            let name = format!("majority {}", run[0]);
            let shape = Shape::Box(theme.padding);
            out.add(out.shape(Layer::Lines, name, band, shape, Style::Veil).hue(hue));
            largest = if band.height() > largest.height() { band } else { largest };
        }
        if !out.source.is_narrow() && !rows.is_empty() {
            let text = &out.words.closeup;
            let lines = [
                Text::words(text.majority).bold().tone(Tone::Hue),
                Text::note(text.part_of(self.voters_with(committed), self.voters_with(0))),
                Text::note(text.have_entry(committed)),
            ];
            let place = largest.take_left(theme.px(MAJORITY_WIDTH));
            out.add(out.tile("majority", &lines, Style::Clear, place).hue(hue));
        }
    }

    /// Says how far the last entry is from a majority.
    fn tally(&self, out: &mut CloseUpBuilder, line: Rect) {
        let last = self.raft.raft_log.last_index();
        let missing = quorum_size(self.voters_with(0)).saturating_sub(self.voters_with(last));
        if last > self.raft.raft_log.committed
            && missing > 0
            && !self.raft.tracker.config.voters.is_joint()
        {
            let words = out.words.closeup.needs_disks(missing, last);
            out.note("tally", words, entries_frame(out.source, line), Anchor::End);
        }
    }
}

/// Says how the leader sends to a member. Why that's slow is something that only the page knows.
fn state(out: &mut CloseUpBuilder, peer: &PeerProgress, is_own: bool, frame: Rect) {
    let (words, text) = (out.words, &out.words.closeup);
    let machine = peer.id.machine.and_then(|id| out.source.timeline.world().machine(id));
    let state = if is_own {
        Text::note(text.own_disk)
    } else if peer.learner && peer.sending == ProgressState::Replicate {
        Text::note(text.learner)
    } else {
        Text::note(text.sending_now(peer.sending))
    };
    let more = if machine.is_some_and(has_slow_disk) {
        Text::words(words.rows.slow_disk).bold().tone(Tone::Alarm)
    } else if is_own {
        Text::literal(format!("· match {}", peer.matched)).tone(Tone::Muted)
    } else {
        Text::literal(format!("· next {}", peer.next)).tone(Tone::Muted)
    };
    if frame.width() > 0 {
        let wordings = [state.clone() + more, state];
        let label = out.label(format!("state {}", peer.id), wordings, frame, Anchor::Start);
        out.add(label.aliases([
            text.sending(peer.sending).into(),
            text.match_next(peer.matched, peer.next),
        ]));
    }
}
