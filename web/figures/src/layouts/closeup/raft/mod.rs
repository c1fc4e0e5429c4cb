//! Raft's close-up: the rows, with what the leader knows of each log. The next layers have the
//! roles, and the last Ready.

mod ready;

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    layouts::{LayoutHints, roles, rows},
    options::Choice,
    read::{Rows, Source, disks::Disks, entry::short_names::ShortNames},
    scene::{
        Anchor, Axis, Control, Element, ElementKind, Em, Hue, Layer, Point, Rect, Scene, Text, Tone,
    },
    widgets::FreeSpace,
};
use account::{
    cluster::group::{self, PeerProgress},
    survey::has_slow_disk,
};
use engine::{
    base::{MachineId, NONE},
    etcd::{
        raft::{ProgressState, Raft, Role},
        server::EtcdServer,
    },
    lab::lesson::CloseUpLayer,
};

/// The column beside the rows.
const PROGRESS_WIDTH: Em = Em(15.0);
const TYPE_SIZE: i32 = 15;

pub(super) fn draw(source: &PartSource, server: &EtcdServer, disks: &mut Disks) -> CloseUp {
    let close_up = if source.choice.layer == CloseUpLayer::Ready {
        ready::draw(source, server, disks)
    } else {
        all_members(source, &server.raft().raft, disks)
    };
    let (answer, more) = answer(source, &server.raft().raft);
    CloseUp { answer, more: more.into(), ..close_up }
}

fn links(out: &mut CloseUpBuilder, open: CloseUpLayer) {
    use CloseUpLayer::{First, Ready, Roles};
    let text = &out.words.closeup;
    out.links(open, &[(First, text.logs), (Roles, text.roles), (Ready, text.last_ready)]);
}

fn answer(source: &PartSource, raft: &Raft) -> (String, &'static str) {
    let (text, member) = (&source.words.closeup, source.machine.id);
    let (answer, more) = match raft.role {
        Role::Leader => (text.leads(member, raft.term), text.leads_more),
        Role::Follower if raft.lead == NONE => (text.no_leader(member), text.election_timer_hint),
        Role::Follower => (
            text.follows(member, source.timeline.world().name(raft.lead), raft.term),
            text.follows_more,
        ),
        Role::PreCandidate | Role::Candidate if raft.tracker.is_singleton() => {
            (text.elects_itself(member), text.alone_more)
        }
        Role::PreCandidate => (text.asks_first(member), text.asks_first_more),
        Role::Candidate => (text.asks(member, raft.term), text.asks_more),
    };
    let config = &raft.tracker.config;
    let joint = if config.auto_leave { text.joint_leaves } else { text.joint_stays };
    (answer, if config.voters.is_joint() { joint } else { more })
}

/// Draws the rows or the roles, above the links.
fn all_members(source: &PartSource, raft: &Raft, disks: &mut Disks) -> CloseUp {
    let theme = source.theme.with_type_size(if source.is_narrow() { 0 } else { TYPE_SIZE });
    let (source, names) = (&PartSource { theme, ..*source }, ShortNames::default());
    let mut out = CloseUpBuilder::new(source, &names, Em(f32::from(i16::MAX)));
    let has_roles = source.choice.layer == CloseUpLayer::Roles;
    let mut stage = Rect::from_size(source.size.0, out.stage.bottom);
    let beside = stage.take_right(if has_roles || source.is_narrow() {
        0
    } else {
        theme.px(PROGRESS_WIDTH)
    });

    let (choice, omitted) = (&Choice::default(), source.read.omitted.without_stores());
    let read = &Source { opened: None, choice, omitted, ..*source.read };
    let hints =
        &LayoutHints { prompt: None, ..LayoutHints::new(read, stage.size(), source.options) };
    let (rows, scene) = if has_roles {
        let (rows, mut scene) = roles::draw(source.words, read, hints, disks);
        // on a low stage, the arrows have no room for their reasons
        if stage.height()
            < roles::height(&source.options.theme, rows.rows.len(), omitted, stage.width())
        {
            scene.elements.retain(
                |it| !matches!(&it.id.kind, ElementKind::Detail { name, .. } if name == "reason"),
            );
        }
        (rows, scene)
    } else {
        rows::draw(read, hints, source.options, disks, None)
    };
    // the close-up has no menus
    out.result
        .scene
        .elements
        .extend(scene.elements.into_iter().map(|it| it.control(Control::None)));
    if !has_roles {
        progress(&mut out, &rows, raft, beside);
    }
    links(&mut out, if has_roles { CloseUpLayer::Roles } else { CloseUpLayer::First });
    out.result
}

/// Writes what the member's leader knows of each log, and marks how far that matches. Without a leader,
/// there's only the member's own vote and timer.
fn progress(out: &mut CloseUpBuilder, rows: &Rows, raft: &Raft, column: Rect) {
    let (text, world, own) =
        (&out.words.closeup, out.source.timeline.world(), out.source.machine.id);
    let leader = world
        .name(raft.lead)
        .machine
        .and_then(|id| Some((id, world.machine(id)?.server.as_ref()?)));
    let mut space = FreeSpace::in_scene(&out.result.scene);
    let Some((leader, server)) = leader.filter(|(_, server)| server.is_leader()) else {
        let vote = if raft.vote == NONE {
            text.no_vote.into()
        } else {
            text.voted_for(world.name(raft.vote))
        };
        let timer =
            text.timer(raft.election_elapsed.into(), raft.randomized_election_timeout.into());
        beside(out, &mut space, own, [Text::words(vote).bold(), Text::note(timer)], column);
        return;
    };

    let scene = &out.result.scene;
    if let Some(title) = scene.find(&ElementKind::Title(Axis::Index).shared()) {
        let line = title.rect.with_x_of(column.shrink_x(out.theme.padding));
        out.add(out.label(
            "progress",
            [Text::words(text.progress_of(leader)).bold()],
            line,
            Anchor::Start,
        ));
    }
    for peer in group::peers(&server.raft().raft, &world.names()) {
        let Some(member) = peer.id.machine.filter(|id| rows.row(*id).is_some()) else { continue };
        let lines = words(out, &peer, member == leader);
        beside(out, &mut space, member, lines, column);
        let scene = &out.result.scene;
        if let Some(tile) = matched_tile(scene, member, &peer) {
            let rule = out.rule(
                &format!("match {member}"),
                tile.right + out.theme.stroke / 2,
                tile.expand(out.theme.gap),
            );
            out.add(rule.hue(Hue::Grey));
        }
    }
}

fn matched_tile(scene: &Scene, member: MachineId, peer: &PeerProgress) -> Option<Rect> {
    let is_it = |it: &&Element| matches!(it.id.kind, ElementKind::Entry { index, .. } if index == peer.matched);
    Some(scene.elements.iter().filter(|it| it.id.member == Some(member)).find(is_it)?.rect)
}

/// Says how far a log matches, and how the leader sends to it. Why that's slow is something that only the page knows.
fn words(out: &CloseUpBuilder, peer: &PeerProgress, is_leader: bool) -> [Text; 2] {
    let text = &out.words.closeup;
    let machine = peer.id.machine.and_then(|id| out.source.timeline.world().machine(id));
    let next = if is_leader { String::new() } else { format!(" · next {}", peer.next) };
    let state = match peer.sending {
        _ if is_leader => text.own_disk,
        ProgressState::Replicate if peer.learner => text.learner,
        sending @ (ProgressState::Probe | ProgressState::Replicate | ProgressState::Snapshot) => {
            text.sending_now(sending)
        }
    };
    let slow = machine
        .is_some_and(has_slow_disk)
        .then(|| Text::words(out.words.rows.slow_disk).tone(Tone::Alarm));
    [
        Text::literal(format!("match {}{next}", peer.matched)).bold(),
        Text::note(state) + slow.unwrap_or_default(),
    ]
}

/// Writes two lines beside a member's card. A phone only has room for the first, below the card.
fn beside(
    out: &mut CloseUpBuilder,
    space: &mut FreeSpace,
    member: MachineId,
    lines: [Text; 2],
    column: Rect,
) {
    let theme = out.theme;
    let Some(circle) = out.result.scene.find(&ElementKind::Member.of(member)).map(|it| it.rect)
    else {
        return;
    };
    let block = circle.with_x_of(column.shrink_x(theme.padding)).with_height(2 * theme.line_height);
    for (at, line) in lines.iter().enumerate() {
        let id = out.id(Layer::Elements, format!("progress {member} {at}"));
        let label = theme.label(id, line, block.row(at, 2), Anchor::Start);
        let below = circle.below(theme.line_height + theme.gap).with_x_of(out.stage);
        let below = below.align(label.rect.width(), label.rect.height(), Anchor::End);
        let places = [label.rect, below.translate(Point { x: -theme.padding, y: 0 })];
        let places = places.into_iter().take(if at == 0 { 2 } else { 1 });
        let places = Vec::from_iter(places.filter(|it| it.bottom <= out.stage.bottom));
        space.place(&mut out.result.scene, label, places);
    }
}
