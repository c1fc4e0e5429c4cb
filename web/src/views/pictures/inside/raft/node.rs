//! What a Raft node is besides its log: its role, its timer and votes, and its last list of jobs.

use crate::views::pictures::inside::closeup::CloseUpBuilder;
use account::{
    cluster::group,
    decisions::member::{Ready, last_ready},
};
use engine::{
    base::{Index, NONE, Name},
    etcd::{
        raft::{Raft, Role},
        server::EtcdServer,
    },
};
use figures::{
    scene::{Anchor, Element, Em, Gauge, Hue, Layer, Point, Rect, Shape, Style, Text, Tone},
    text::Span,
    widgets::blue_if,
};
use model::{present::pictures::closeup::wal::RecordKind, stable_sort::Order};

const ROLES: [Role; 4] = [Role::Follower, Role::PreCandidate, Role::Candidate, Role::Leader];
const TIMER_WIDTH: Em = Em(40.0);

pub(super) fn sheets(out: &mut CloseUpBuilder, server: &EtcdServer, frame: Rect) {
    let (words, text, raft) = (out.words, &out.words.closeup, &server.raft().raft);
    let [first, second] = out.two_sheets(frame);

    let body = out.sheet(
        "role",
        first,
        text.its_role,
        "",
        &format!("{} · {}", words.inside.term(raft.term), vote(out, raft)),
    );
    roles(out, raft, body);
    let ready = last_ready(out.source.timeline, out.source.machine);
    let at = ready.as_ref().map(|it| text.ready_at(Span(it.at))).unwrap_or_default();
    let body = out.sheet("ready", second, text.ready, text.ready_name, &at);
    match ready {
        Some(ready) => jobs(out, &ready, server.in_fsync().is_some(), body),
        None => out.paragraph("no ready", text.no_ready, body),
    }
}

fn vote(out: &CloseUpBuilder, raft: &Raft) -> String {
    let text = &out.words.closeup;
    if raft.vote == NONE {
        text.no_vote.into()
    } else {
        text.voted_for(out.source.timeline.world().name(raft.vote))
    }
}

pub(super) fn circle(
    out: &CloseUpBuilder,
    name: &str,
    member: Name,
    style: Style,
    rect: Rect,
) -> Element {
    let text = Text::literal(member.machine.map_or("?".into(), |id| id.to_string())).bold();
    out.theme
        .tile(out.id(Layer::Elements, format!("{name} {member}")), &[text], style, rect)
        .shape(Shape::Round)
}

fn roles(out: &mut CloseUpBuilder, raft: &Raft, body: Rect) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let [_, mut line, way_back, note, _] = body.bands([
        (0, 1),
        (theme.button_height + theme.gap, 0),
        (theme.chip_height, 0),
        (theme.button_height, 0),
        (0, 1),
    ]);
    let names = ROLES.map(|role| Text::words(text.role(role)));
    let spare = line.width() - names.iter().map(|it| theme.width(it)).sum::<i32>();
    let padding = (spare / ROLES.len() as i32).min(theme.chip_height);
    let gap = (spare - padding * ROLES.len() as i32) / (ROLES.len() as i32 - 1);

    let mut places: Vec<Rect> = Vec::new();
    for (role, name) in ROLES.into_iter().zip(names) {
        let rect = line.take_left(theme.width(&name) + padding);
        line.take_left(gap);
        let style = if role == raft.role { Style::Solid } else { Style::Folded };
        let tile = theme.tile(
            out.id(Layer::Elements, format!("{role:?}")),
            &[name.tone(Tone::Muted)],
            style,
            rect,
        );
        out.add(tile.shape(Shape::Round).hue(Hue::Term(raft.term)));
        if let Some(before) = places.last()
            && gap > theme.margin
        {
            let ends = vec![
                before.expand(theme.stroke).right_center(),
                rect.expand(theme.stroke).left_center(),
            ];
            let name = format!("to {role:?}");
            out.add(out.line(name, Shape::Connector(ends), Style::Thin).hue(Hue::Grey));
        }
        places.push(rect);
    }

    let [from, to] =
        [places[places.len() - 1], places[0]].map(|it| it.expand(theme.stroke).center_bottom());
    let corners =
        vec![from, Point { y: way_back.bottom, ..from }, Point { y: way_back.bottom, ..to }, to];
    out.add(out.line("steps down", Shape::Connector(corners), Style::Thin).hue(Hue::Grey));
    let mut wordings = vec![text.on_higher_term.to_string()];
    if raft.config.check_quorum {
        wordings.insert(0, text.steps_down.into());
        if raft.role == Role::Leader {
            wordings.insert(
                0,
                text.next_check(
                    raft.config.election_tick.saturating_sub(raft.election_elapsed).into(),
                ),
            );
        }
    }
    out.add(out.label("steps down", wordings.into_iter().map(Text::note), note, Anchor::Middle));
}

/// Draws the election timer, and the member's vote or the votes that it has got.
pub(super) fn election(out: &mut CloseUpBuilder, raft: &Raft, frame: Rect) {
    let (theme, words, text) = (out.theme, out.words, &out.words.closeup);
    let line = theme.button_height;
    let [title, bar, _, votes_title, votes] = frame.bands([
        (line, 0),
        (theme.line_height, 0),
        (0, 1),
        (line, 0),
        (theme.tile_height - theme.gap, 2),
    ]);
    let (elapsed, timeout) =
        (u64::from(raft.election_elapsed), u64::from(raft.randomized_election_timeout));
    out.heading("timer", title, text.election_timer, &words.raft.timer(elapsed, timeout), "");
    let bar = bar.align(bar.width().min(theme.px(TIMER_WIDTH)), bar.height(), Anchor::Start);
    out.gauge(Gauge::Timer, bar, (timeout.saturating_sub(elapsed), timeout), Hue::Term(raft.term));

    let Some(tally) = group::tally(raft, &out.source.timeline.world().names()) else {
        out.heading("vote", votes_title, text.its_vote, text.one_vote, "");
        let vote = Text::words(format!("{} · {}", words.inside.term(raft.term), vote(out, raft)));
        let rect = votes.align(
            theme.heading().width(&vote) + theme.tile_height,
            theme.tile_height - theme.gap,
            Anchor::Start,
        );
        return out.add(out.tile("vote", &[vote], Style::Tinted, rect).hue(Hue::Term(raft.term)));
    };
    let counts = Vec::from_iter(
        tally.halves.iter().map(|half| words.raft.tally(half.yes.len(), half.quorum)),
    );
    let title = if tally.pre { text.pre_votes } else { text.votes };
    out.heading("vote", votes_title, title, &counts.join(" "), "");
    for (at, half) in tally.halves.iter().enumerate() {
        let answers = [
            (&half.yes, Style::Solid, Hue::Term(raft.term)),
            (&half.no, Style::Wash, Hue::Alarm),
            (&half.open, Style::Hollow, Hue::Grey),
        ];
        let mut voters = Vec::from_iter(
            answers
                .into_iter()
                .flat_map(|(all, style, hue)| all.iter().map(move |it| (*it, style, hue))),
        );
        voters.order_by_key(|(voter, ..)| *voter);
        let mut row = votes.row(at, tally.halves.len());
        let pitch = (row.width() / voters.len().max(1) as i32).min(theme.tile_height);
        for (voter, style, hue) in voters {
            let rect = row.take_left(pitch).at_most(pitch - theme.gap, pitch - theme.gap);
            out.add(circle(out, &format!("vote {at}"), voter, style, rect).hue(hue));
        }
    }
}

/// Draws the three jobs of a Ready in the order in which the server does them.
fn jobs(out: &mut CloseUpBuilder, ready: &Ready, is_writing: bool, body: Rect) {
    let (words, text) = (out.words, &out.words.closeup);
    let entries = |(from, to): (Index, Index)| {
        if from == to {
            words.pages.entry(to)
        } else {
            words.inside.entries(&format!("{from}–{to}"))
        }
    };
    let messages = ready.sent + ready.held;
    let saved = ready.saved.map_or(words.wal.kinds_short(RecordKind::State).into(), entries);
    let mut jobs = [
        (text.apply, ready.applied.map(entries), false),
        (text.send, (messages > 0).then(|| text.messages(messages)), is_writing && ready.held > 0),
        (text.write, Some(saved), is_writing),
    ];
    // a follower promises nothing before it's on the disk
    if ready.held > 0 {
        jobs.swap(1, 2);
    }

    let focus = out.source.focus;
    let is_yours =
        focus.is_write() && ready.saved.is_some_and(|(_, last)| last == focus.last_index + 1);
    let count = jobs.len();
    let [_, names, tiles, _] =
        body.bands([(0, 1), (out.theme.button_height, 0), (out.theme.tile_height, 0), (0, 1)]);
    for (at, (name, content, is_waiting)) in jobs.into_iter().enumerate() {
        let title = Text::literal(at + 1).tone(Tone::Muted) + Text::note(name);
        let place = names.column(at, count).shrink_x(out.theme.gap);
        out.add(out.label(format!("job {at}"), [title], place, Anchor::Start));
        let (content, style) = match content {
            Some(content) if is_yours && name != text.apply => (
                Text::words(content).bold().tone(Tone::Hue),
                if is_waiting { Style::Dashed } else { Style::Outlined },
            ),
            Some(content) => {
                (Text::words(content).bold(), if is_waiting { Style::Dashed } else { Style::Band })
            }
            None => (Text::note(text.nothing), Style::Hollow),
        };
        let name = format!("content {at}");
        out.add(
            out.tile(name, &[content], style, tiles.column(at, count).shrink_x(out.theme.stroke))
                .hue(blue_if(is_yours)),
        );
    }
}
