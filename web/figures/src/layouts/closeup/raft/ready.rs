//! The last Ready that made a member write: its jobs, in the order in which the loop does them.

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    read::{
        disks::Disks,
        log::{Entry, Safety},
    },
    scene::{Anchor, Element, Em, Hue, Layer, Point, Rect, Shape, Style, Text, Tone},
    widgets::{EntryTile, Face, File, FileState},
};
use account::decisions::member::last_ready;
use engine::{
    base::Index,
    etcd::server::EtcdServer,
    lab::{insight::member_log::MemberLog, lesson::CloseUpLayer},
};

const HEIGHT: Em = Em(17.5);
const TILE: Em = Em(3.0);
const NAME_WIDTH: Em = Em(15.0);
const MAX_WIDTH: Em = Em(44.0);
/// So many entries or messages are drawn for a job.
const SHOWN: u64 = 2;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Job {
    Write,
    Send,
    Apply,
    Advance,
}

pub(super) fn draw(source: &PartSource, server: &EtcdServer, disks: &mut Disks) -> CloseUp {
    let source = &source.sized(HEIGHT);
    let (theme, text) = (source.theme, &source.words.closeup);
    let ready = last_ready(source.timeline, source.machine);
    let entries = |range: Option<(Index, Index)>| {
        let indexes =
            range.into_iter().flat_map(|(from, to)| from.max(to.saturating_sub(SHOWN - 1))..=to);
        let stored = indexes.filter_map(|index| server.raft().raft.raft_log.entry(index).ok());
        Vec::from_iter(stored.map(|it| Entry::new(it, &source.timeline.world().names(), false)))
    };
    let [saved, applied] =
        [ready.as_ref().and_then(|it| it.saved), ready.as_ref().and_then(|it| it.applied)]
            .map(entries);
    let labels = saved.iter().chain(&applied).map(|entry| &entry.label);
    let names = source.rows(3, (&[], &[]), disks).short_names_with(labels, []);
    let mut out = CloseUpBuilder::new(source, &names, HEIGHT);

    if let Some(ready) = ready {
        let is_writing = server.in_fsync().is_some();
        // a follower promises nothing before it's on the disk
        let jobs = if ready.held > 0 || ready.sent == 0 {
            [Job::Write, Job::Send]
        } else {
            [Job::Send, Job::Write]
        };
        let jobs = [jobs, [Job::Apply, Job::Advance]].concat();
        let jobs = if applied.is_empty() {
            jobs
        } else {
            [&[Job::Apply], &jobs[..2], &[Job::Advance]].concat()
        };
        let frame = out.stage.at_most(theme.px(MAX_WIDTH), out.stage.height());
        for (at, job) in jobs.iter().copied().enumerate() {
            let mut line = frame.row(at, jobs.len()).expand(-theme.stroke);
            out.add(out.shape(
                Layer::Ground,
                format!("{job:?}"),
                line,
                Shape::Box(theme.margin),
                Style::Card,
            ));
            line = line.shrink_x(theme.padding);
            name(&mut out, job, at + 1, line.take_left(theme.px(NAME_WIDTH).min(line.width() / 2)));

            let waits = is_writing && (job == Job::Advance || job == Job::Send && ready.held > 0);
            let note = match job {
                Job::Write => tiles(&mut out, server, job, &saved, &mut line, text.hard_state),
                Job::Apply => tiles(&mut out, server, job, &applied, &mut line, text.nothing),
                Job::Send => messages(&mut out, ready.sent + ready.held, waits, &mut line),
                Job::Advance => String::new(),
            };
            let state = if waits {
                text.after_fsync
            } else if is_writing && job == Job::Write {
                text.in_fsync
            } else {
                ""
            };
            let wordings =
                [Text::words(&note) + Text::note(state), Text::note(state), Text::words(note)];
            out.add(out.label(
                format!("{job:?} state"),
                wordings.into_iter().filter(|it| !it.is_empty()),
                line.shrink_x(theme.padding),
                Anchor::Start,
            ));
        }
    } else {
        out.paragraph("no ready", text.no_ready, out.stage);
    }
    super::links(&mut out, CloseUpLayer::Ready);
    out.result
}

/// Writes a job's number and its name, above the fields of the Ready that it's about.
fn name(out: &mut CloseUpBuilder, job: Job, number: usize, frame: Rect) {
    let text = &out.words.closeup;
    let (name, fields) = match job {
        Job::Write => (text.write, "Entries, HardState"),
        Job::Send => (text.send, "Messages"),
        Job::Apply => (text.apply, "CommittedEntries"),
        Job::Advance => (text.advance, "Advance()"),
    };
    let block = frame.with_height(2 * out.theme.line_height);
    let title = Text::words(format!("{number} · {name}")).bold().tone(Tone::Hue);
    out.add(out.label(format!("{job:?}"), [title], block.row(0, 2), Anchor::Start).hue(Hue::You));
    out.add(out.label(
        format!("{job:?} fields"),
        [Text::literal(fields).tone(Tone::Muted)],
        block.row(1, 2),
        Anchor::Start,
    ));
}

/// Draws a job's entries from the start of a line, and returns the words for them. Those to write lie on the WAL's file.
fn tiles(
    out: &mut CloseUpBuilder,
    server: &EtcdServer,
    job: Job,
    entries: &[Entry],
    line: &mut Rect,
    otherwise: &str,
) -> String {
    let (theme, Some(last)) = (out.theme, entries.last()) else { return otherwise.into() };
    let side = theme.px(TILE).min(line.height() - theme.padding - theme.stroke);
    let mut frame =
        line.take_left((side + theme.gap) * entries.len() as i32 + theme.margin + theme.gap);
    if job == Job::Write {
        let sheet = File { state: FileState::InUse }.element(
            &out.painter,
            out.id(Layer::Frames, "wal"),
            &[],
            frame.with_height(side + theme.gap),
        );
        out.add(Element { style: Style::Disk, ..sheet });
    }
    frame.take_left(theme.stroke);
    for entry in entries {
        let tile =
            EntryTile::new(entry, Safety::of(&MemberLog::Live(server), entry.index), Face::Value);
        let (id, place) = (
            out.id(Layer::Elements, format!("{job:?} {}", entry.index)),
            frame.take_left(side + theme.gap),
        );
        out.add(tile.element(&out.painter, id, Rect::square(place.center(), side)));
    }
    out.words.inside.entry(last.index)
}

/// Draws a dot for each of the first messages, and returns the words for them. They're pale while they wait.
fn messages(out: &mut CloseUpBuilder, count: u64, waits: bool, line: &mut Rect) -> String {
    let (theme, text) = (out.theme, &out.words.closeup);
    for at in 0..count.min(SHOWN) {
        let place = Rect::square(
            line.take_left(theme.tile_height - theme.padding).center(),
            theme.line_height,
        );
        let shape = Shape::Pill { heading: Point { x: 1, y: 0 } };
        let message =
            out.shape(Layer::Elements, format!("message {at}"), place, shape, Style::Outlined);
        out.add(message.hue(Hue::You).classes(if waits { "unsaved" } else { "" }));
    }
    if count == 0 { text.nothing.into() } else { text.messages(count) }
}
