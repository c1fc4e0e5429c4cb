//! Raft: who leads, and what does the leader know? The member's timer, the leader's Progress or a candidate's votes, and one Ready.

use super::{
    Source,
    canvas::{Mark, Pen},
    sheet::{LEFT, Sheet},
};
use engine::{
    base::{Index, NONE, Name, Time},
    etcd::{
        raft::{ProgressState, Raft, Role},
        server::{
            EtcdServer, Trace,
            trace::{Apply, Fsync},
        },
        wal,
    },
    sim::What,
};
use model::{
    present::{
        cluster::group::{self, Tally},
        pictures::parts::axis::columns,
    },
    scene::{Anchor, Font, Hue, Rect, Style},
    text::{Span, measure::span},
};

pub(super) fn draw(sheet: &mut Sheet, source: &Source, server: &EtcdServer) {
    let (words, world, me) = (source.words, source.timeline.world(), source.machine.id);
    let (text, raft, names) = (&words.closeup, &server.raft().raft, world.names());
    let (lead, term, log) = (names.name(raft.lead), raft.term, &raft.raft_log);
    match raft.role {
        Role::Leader => sheet.set_answer(text.leads(me, term), text.leads_more),
        Role::Follower if raft.lead == NONE => {
            sheet.set_answer(text.no_leader(me), words.raft.election_timer_hint)
        }
        Role::Follower => sheet.set_answer(text.follows(me, lead, term), text.follows_more),
        Role::PreCandidate => sheet.set_answer(text.asks_first(me), text.asks_first_more),
        Role::Candidate => sheet.set_answer(text.asks(me, term), text.asks_more),
    }
    let config = &raft.tracker.config;
    if config.voters.is_joint() {
        let more = if config.auto_leave { words.raft.joint_leaves } else { words.raft.joint_stays };
        sheet.more = more.into();
    }
    let vote = if raft.vote == NONE { "–".into() } else { names.name(raft.vote).to_string() };
    let values = [term.to_string(), vote, log.committed.to_string(), server.applied().to_string()];
    sheet.facts =
        text.raft_facts.iter().zip(values).map(|((name, means), it)| (*name, *means, it)).collect();
    let leader = lead.machine.and_then(|id| world.machine(id)?.server.as_ref());
    let leader = leader.filter(|it| it.is_leader()).map(|it| &it.raft().raft);
    let rows = leader.map_or(3, |it| it.tracker.progress.len().min(ROWS)) as i32;
    let pitch = ((sheet.height - 196) / rows).min(28);
    let heights = [14, 42 + rows * pitch, 54];
    sheet.plan(&heights);
    let (name, elapsed, timeout) = match raft.role == Role::Leader {
        true if raft.config.check_quorum => {
            (text.quorum_timer, raft.election_elapsed, raft.config.election_tick)
        }
        true => (text.heartbeat_timer, raft.heartbeat_elapsed, raft.config.heartbeat_tick),
        false => (text.election_timer, raft.election_elapsed, raft.randomized_election_timeout),
    };
    let top = sheet.band(heights[0], name, &words.raft.timer(elapsed.into(), timeout.into()));
    let bar = Rect::between(LEFT, sheet.right().min(LEFT + 24 * timeout as i32), top + 5, 10);
    sheet.gauge(bar, elapsed.into(), timeout.into());
    match (group::tally(raft, &names), leader) {
        (Some(tally), _) => votes(sheet, heights[1], &tally),
        (None, Some(leader)) => progress(sheet, source, (heights[1], pitch), leader, lead),
        (None, None) => {
            let top = sheet.band(heights[1], text.progress, "");
            sheet.lines(top + 12, text.no_progress);
        }
    }
    ready(sheet, source, server, heights[2]);
}

/// Draws a candidate's votes, with a row for each half of the configuration.
fn votes(sheet: &mut Sheet, height: i32, tally: &Tally) {
    let text = &sheet.words.closeup;
    let (name, right) = (if tally.pre { text.pre_votes } else { text.votes }, sheet.right());
    let top = sheet.band(height, name, "");
    for (half, y) in tally.halves.iter().zip([top + 16, top + 76]) {
        let answers =
            [(&half.yes, Mark::SOLID), (&half.no, Mark::PLAIN), (&half.open, Mark::PENDING)];
        let answers =
            answers.into_iter().flat_map(|(all, mark)| all.iter().map(move |it| (it, mark)));
        for (n, (voter, mark)) in answers.take(9).enumerate() {
            let rect = Rect::around(LEFT + 16 + 35 * n as i32, y, 32, 32);
            let name = voter.machine.map_or("?".into(), |id| id.to_string());
            sheet.plate(rect, 16, mark, &name, Font::Literal);
            if mark == Mark::PLAIN {
                sheet.cross(Rect::around(rect.right - 3, rect.top + 3, 8, 8));
            }
        }
        let tally = sheet.words.raft.tally(half.yes.len(), half.quorum);
        sheet.fit(LEFT, y + 28, right, &tally, Pen::NOTE);
    }
}

/// Draws what the leader knows about each log: what matches its own, and what it has sent since.
fn progress(
    sheet: &mut Sheet,
    source: &Source,
    (height, pitch): (i32, i32),
    raft: &Raft,
    lead: Name,
) {
    let (words, log) = (source.words, &raft.raft_log);
    let (text, peers) = (&words.closeup, group::peers(raft, &source.timeline.world().names()));
    let top = sheet.band(height, text.progress, &text.progress_more(lead));
    let (grid, room) = sheet.columns(if sheet.is_narrow() { 110 } else { 250 }, 48);
    let (last, committed) = (log.last_index() as i64, log.committed as i64);
    let ends = peers.iter().map(|peer| peer.matched as i64);
    let wanted: Vec<i64> = [last, committed].into_iter().chain(ends).collect();
    let columns = columns(1, last, &wanted, room);
    let bottom = top + 26 + pitch * peers.len().min(ROWS) as i32;
    sheet.text(LEFT, top + 11, Anchor::Start, words.inside.index, Pen::NOTE);
    for (n, column) in columns.iter().enumerate() {
        sheet.bead(Rect::around(grid.x(n), top + 11, grid.cell(), 22), column, false, Mark::PLAIN);
        if column.to == committed {
            let x = grid.x(n) + grid.pitch / 2;
            sheet.limit(x, top + 24, bottom + 14);
            sheet.text(x - 5, bottom + 8, Anchor::End, words.inside.committed, Pen::WORD);
        }
    }
    for (row, peer) in peers.iter().take(ROWS).enumerate() {
        let y = top + 26 + pitch * row as i32 + pitch / 2;
        let name = peer.id.machine.map_or("?".into(), |id| id.to_string());
        sheet.text(LEFT, y, Anchor::Start, &name, Pen::NAME);
        let state = match peer.sending {
            _ if peer.id == lead => words.inside.leader,
            ProgressState::Replicate if peer.learner => text.learner,
            state @ (ProgressState::Probe | ProgressState::Replicate | ProgressState::Snapshot) => {
                text.sending(state)
            }
        };
        let is_trouble = peer.id != lead && peer.sending != ProgressState::Replicate;
        sheet.text(
            LEFT + 29,
            y,
            Anchor::Start,
            state,
            if is_trouble { Pen::BOLD } else { Pen::NOTE },
        );
        sheet.fit(LEFT + 104, y, grid.start, &text.match_next(peer.matched, peer.next), Pen::NOTE);
        let sent = peer.inflight.last().copied().unwrap_or(0);
        for (n, column) in columns.iter().enumerate() {
            let style = match column.to as Index {
                index if index <= peer.matched && index <= log.committed => Style::Tinted,
                index if index <= peer.matched => Style::Outlined,
                _ if column.from as Index <= sent => Style::Dashed,
                _ => continue,
            };
            let hue = if column.is_fold() {
                Hue::Grey
            } else {
                Hue::Term(log.term_or_zero(column.to as Index))
            };
            let mark = Mark { style, hue };
            sheet.boxed(
                &format!("{name} {}", column.from),
                Rect::around(grid.x(n), y, grid.cell() - 2, pitch * 3 / 4),
                3,
                mark,
            );
        }
    }
}

/// The jobs of one Ready that needed an fsync.
#[derive(Default)]
struct Ready {
    at: Time,
    applied: Option<(Index, Index)>,
    /// The entries for the WAL. Without any, it only gets the hard state.
    saved: Option<(Index, Index)>,
    /// The messages that left at once, and those that waited for the fsync.
    sent: u64,
    held: u64,
}

/// Returns the member's last such Ready, if it isn't long ago. The decisions of one moment can have several.
fn last_ready(source: &Source) -> Option<Ready> {
    let (timeline, machine) = (source.timeline, source.machine);
    let moments = (machine.started..=timeline.cursor()).rev().take(RECENT);
    moments.filter_map(|id| timeline.moment(id)).find_map(|moment| {
        let (mut next, mut found) = (Ready::default(), None::<Ready>);
        for trace in moment.traces.iter().filter(|trace| trace.member == machine.id) {
            let What::Server(trace) = &trace.what else { continue };
            if let Trace::Apply(Apply::Applied { index, .. }) = *trace {
                next.applied = Some((next.applied.map_or(index, |it| it.0), index));
            } else if let Trace::Fsync(Fsync::SentBeforeFsync { messages }) = *trace {
                next.sent = messages;
            } else if let Trace::Wal(wal::Trace::Saved { entries, first, last, sync, .. }) = *trace
            {
                let (ready, saved) =
                    (std::mem::take(&mut next), (entries > 0).then_some((first, last)));
                found = if sync { Some(Ready { at: moment.at, saved, ..ready }) } else { found };
            } else if let (Trace::Fsync(fsync), Some(ready)) = (trace, &mut found) {
                if let Fsync::HeldUntilFsync { messages } = *fsync {
                    ready.held = messages;
                } else if let Fsync::AnsweredBeforeFsync { messages } = *fsync {
                    ready.sent = messages;
                }
            }
        }
        found
    })
}

/// Draws the three jobs of a Ready in the order in which the server does them.
fn ready(sheet: &mut Sheet, source: &Source, server: &EtcdServer, height: i32) {
    let text = &source.words.closeup;
    let Some(ready) = last_ready(source) else {
        let top = sheet.band(height, text.ready, "");
        return sheet.lines(top + 12, text.no_ready);
    };
    let top = sheet.band(height, text.ready, &text.ready_at(Span(ready.at)));
    let (half, is_writing) = ((sheet.right() - LEFT + 16) / 3, server.in_fsync().is_some());
    let entries = |(from, to): (Index, Index)| match from == to {
        true => source.words.pages.entry(to),
        false => source.words.inside.entries(&span(from as i64, to as i64, half - 72)),
    };
    let pending = |is_waiting| if is_waiting && is_writing { Mark::PENDING } else { Mark::PLAIN };
    let messages = Some(ready.sent + ready.held).filter(|n| *n > 0).map(|n| text.messages(n));
    let saved = ready.saved.map_or(
        source
            .words
            .wal
            .kinds_short(model::present::pictures::closeup::wal::RecordKind::State)
            .into(),
        entries,
    );
    let mut jobs = [
        (text.jobs[0], ready.applied.map(entries), Mark::PLAIN),
        (text.jobs[1], messages, pending(ready.held > 0)),
        (text.jobs[2], Some(saved), pending(true)),
    ];
    // a follower promises nothing before it's on the disk
    if ready.held > 0 {
        jobs.swap(1, 2);
    }
    for (n, (name, kind, mark)) in jobs.into_iter().enumerate() {
        let left = LEFT + half * n as i32;
        let rect = Rect::between(left, left + half - 16, top + 24, 46);
        sheet.boxed(name, rect, 8, mark);
        sheet.text(rect.center_x(), rect.center_y() - 9, Anchor::Middle, name, Pen::BOLD);
        let kind = kind.unwrap_or(text.nothing.into());
        let kind = if Font::Word.width(&kind) <= rect.width() { &kind } else { "…" };
        sheet.text(rect.center_x(), rect.center_y() + 9, Anchor::Middle, kind, Pen::WORD);
        if n < 2 {
            sheet.text(rect.right + 8, rect.center_y(), Anchor::Middle, "→", Pen::NUMBER);
        }
    }
}

/// The most members whose Progress is drawn.
const ROWS: usize = 10;
/// How many moments are searched for a Ready.
const RECENT: usize = 20_000;
