//! What a step adds to the map: the light on its place, the way there, and its caption.

use super::{
    canvas::{Canvas, Tag},
    geometry::{Area, Y},
    kinds::staging,
    scene::Scene,
};
use crate::{present::cluster::frame::Role, scene::Rect, text::measure::text_width};
use engine::lab::insight::story::Kind;

/// A line with an arrowhead, as its corners.
pub type Line = Vec<(i32, i32)>;

/// What is lit, and the ways that lead there.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Light {
    /// The step's number, from 1.
    pub number: usize,
    pub places: Vec<Rect>,
    pub ways: Vec<Line>,
    /// The ways of the earlier steps.
    pub trail: Vec<Line>,
    /// The place of the step's title, and the title.
    pub caption: Option<(Rect, String)>,
}

/// A way across the map. Each runs in the followed column, on the axis, or in a lane.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Way {
    In,
    Out,
    Append,
    Send,
    Receive,
    Acks,
    Write,
    Replay,
    Apply,
    Store,
    Notify,
    Commit,
    ToLeader,
    FromLeader,
    BackFromLeader,
    Heartbeats,
    Lookup,
    Fetch,
    Scan,
    CatchUp,
    Rebuild,
    ToLease,
    Renew,
    Transfer,
}

pub(super) fn of_step(canvas: &mut Canvas, scene: &Scene) -> Light {
    let Some(step) = scene.step() else { return Light::default() };
    let (geometry, places) = (canvas.geometry, places(canvas, scene, step.kind));
    let lines = |kind: Kind| -> Vec<Line> {
        staging(kind).ways.iter().flat_map(|way| lines(canvas, scene, *way)).collect()
    };
    // the heartbeats' many ways would hide the next steps
    let earlier = scene.steps[..scene.done - 1].iter().filter(|it| {
        scene.is_running() && (it.kind != Kind::Heartbeats || step.kind == Kind::Confirmed)
    });
    let (ways, trail) = (lines(step.kind), earlier.flat_map(|step| lines(step.kind)).collect());
    let title = scene.words.title(step).replace('`', "");
    let caption = geometry.is_full.then(|| (caption(canvas, places[0], &ways, &title), title));
    Light { number: scene.done, places, ways, trail, caption }
}

/// Returns the one or two places that a step lights.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other step lights what is there")]
fn places(canvas: &Canvas, scene: &Scene, kind: Kind) -> Vec<Rect> {
    let (geometry, lit) = (canvas.geometry, staging(kind).lit);
    let log = geometry.log;
    // an entry that isn't there, or isn't yours any more, is lit where it would be
    let column = scene.plan.entries.iter().position(|column| column.is(scene.index()));
    let column = column.map(|at| Rect::around(log.x(at), 0, log.cell(), 0));
    let missing = match kind {
        Kind::Dropped | Kind::Behind => Some((geometry.y(Y::Axis) - 12, geometry.y(Y::Log) + 21)),
        Kind::Unheard => canvas.find(Area::Peers, Tag::Plain).map(|rows| (rows.top, rows.bottom)),
        _ => None,
    };
    if let Some((column, (top, bottom))) = column.zip(missing) {
        return vec![Rect { top, bottom, ..column }.grown(4)];
    }
    let found = lit.iter().filter_map(|&(area, tag)| {
        let rect = canvas.find(area, tag)?;
        Some(match (area, tag) {
            (Area::Peers, Tag::Other) => Rect { right: log.end, ..rect }.grown(3),
            (Area::Keys, Tag::Other | Tag::Plain) => Rect { left: rect.left - 3, ..rect }.grown(3),
            _ => rect.grown(5).join(Rect::around(rect.x(), rect.y(), 34, 0)),
        })
    });
    let found: Vec<Rect> = found.collect();
    match found[..] {
        [] => vec![geometry.bounds(lit[0].0)],
        // a key's change and its row in the batch are one place
        [key, row] if matches!(kind, Kind::Put | Kind::Deleted) => vec![key.join(row)],
        _ => found,
    }
}

/// Finds the caption's place: on the strip that's nearest to the lit place, and beside the ways. The name of a band gives way.
fn caption(canvas: &mut Canvas, lit: Rect, ways: &[Line], title: &str) -> Rect {
    let geometry = canvas.geometry;
    let y = match lit.y() {
        y if y < geometry.y(Y::Wall) => geometry.y(Y::Wall),
        y if y < geometry.y(Y::Lease) - 10 => geometry.y(Y::Strip),
        _ => geometry.y(Y::Ground),
    };
    let width = text_width(title, "bold") + 40;
    let crosses = |pair: &&[(i32, i32)]| {
        pair[0].1.min(pair[1].1) < y + 12 && pair[0].1.max(pair[1].1) > y - 12
    };
    let way = ways.iter().flat_map(|line| line.windows(2)).find(crosses).map(|pair| pair[0].0);
    // the member's name is on the wall too
    let least = if y == geometry.y(Y::Wall) { 160 } else { 8 };
    let left = match way {
        Some(x) if x - 12 - width >= least => x - 12 - width,
        Some(x) => x + 12,
        None => lit.x() - width / 2,
    };
    let left = left.min(geometry.width - 8 - width).max(least);
    let rect = Rect::between(left, left + width, y, 22);
    canvas.shapes.retain(|shape| {
        let is_band = shape.class.starts_with("band");
        !(is_band && shape.rect.meets(rect.grown(2)))
    });
    rect
}

/// The points that ways begin and end at.
struct Points {
    /// The columns of the followed entry and the followed revision, or else of the newest ones.
    entry: i32,
    revision: i32,
    /// The end of the request's box, and the lane beside the log.
    request: i32,
    lane: i32,
    /// The leader's row, if another member leads.
    leader: Option<i32>,
    /// The lower edge of the other members' rows.
    peers: Option<i32>,
}

impl Points {
    fn new(canvas: &Canvas, scene: &Scene) -> Points {
        let (geometry, plan) = (canvas.geometry, scene.plan);
        let entry = plan.entries.iter().position(|column| column.is(scene.index()));
        let revision = plan.revisions.iter().position(|column| column.is(plan.focus.revision));
        let newest = plan.revisions.iter().rposition(|it| it.from <= scene.contents.revision);
        let is_leader = scene.contents.role == Role::Leader;
        Points {
            entry: geometry.log.x(entry.unwrap_or(plan.entries.len().saturating_sub(1))),
            revision: geometry.store.x(revision.or(newest).unwrap_or(0)),
            request: scene.requests_end(geometry.log),
            lane: geometry.log.end + 23,
            leader: canvas
                .find(Area::Peers, Tag::Other)
                .filter(|_| !is_leader)
                .map(|row| row.top + 7),
            peers: canvas.find(Area::Peers, Tag::Plain).map(|rows| rows.bottom + 5),
        }
    }
}

/// Returns the lines of a way. There are none if its start or its end isn't on the map.
fn lines(canvas: &Canvas, scene: &Scene, way: Way) -> Vec<Line> {
    let (geometry, points) = (canvas.geometry, Points::new(canvas, scene));
    if way != Way::Heartbeats {
        return line(canvas, scene, &points, way).into_iter().collect();
    }
    let (end, lane) = (geometry.log.end, geometry.log.end + 48);
    let from = points.leader.unwrap_or(geometry.y(Y::Axis));
    let names =
        canvas.shapes.iter().filter(|it| it.area == Area::Peers && it.class == "number bold");
    let rows = names.map(|name| name.rect.y()).filter(|y| (y - from).abs() > 4);
    // a leader that is another member sends one to this member too
    let rows = rows.chain(points.leader.map(|_| geometry.y(Y::Axis)));
    rows.map(|y| vec![(end, from), (lane, from), (lane, y), (end + 3, y)]).collect()
}

fn line(canvas: &Canvas, scene: &Scene, points: &Points, way: Way) -> Option<Line> {
    let (geometry, &Points { entry, revision, request, lane, leader, peers }) =
        (canvas.geometry, points);
    let [ask, axis, log, lease, batch, disk] =
        [Y::Requests, Y::Axis, Y::Log, Y::Lease, Y::Batch, Y::Disk].map(|row| geometry.y(row));
    let (start, end, store) = (geometry.log.start, geometry.log.end, geometry.store);
    let (mine, all) = (|area| canvas.find(area, Tag::Mine), |area| canvas.find(area, Tag::Plain));
    Some(match way {
        Way::In => vec![(0, ask), (start - 3, ask)],
        Way::Out => vec![(start, ask), (3, ask)],
        Way::Append if scene.plan.focus.request.is_none() => {
            vec![(entry, lease - 10), (entry, log + 26)]
        }
        Way::Append if request < entry => vec![(request, ask), (entry, ask), (entry, axis - 17)],
        Way::Append => vec![(entry, ask + 15), (entry, axis - 17)],
        Way::Send => vec![(entry, axis - 12), (entry, peers?)],
        Way::Receive => vec![(entry, peers?), (entry, axis - 17)],
        Way::Acks if leader.is_none() => vec![(entry, peers?), (entry, axis - 13)],
        Way::Acks => return None,
        Way::Write => vec![(entry, log + 21), (entry, disk - 32)],
        Way::Replay => vec![(entry, disk - 27), (entry, log + 26)],
        Way::Apply => {
            let past =
                canvas.find(Area::Revisions, Tag::Other).filter(|_| scene.plan.focus.changes == 0);
            let lit = past.or(mine(Area::Revisions)).map_or(revision - 13, |it| it.left);
            vec![(entry, axis), (lit - 5, axis)]
        }
        Way::Store => vec![(revision, axis + 12), (revision, batch - 26)],
        Way::Notify => vec![(revision, axis - 12), (revision, mine(Area::Received)?.bottom + 5)],
        Way::Commit => vec![(mine(Area::Rows).map(|_| revision)?, batch), (revision, disk - 32)],
        Way::ToLeader => vec![(request, ask), (lane, ask), (lane, leader?), (end + 4, leader?)],
        Way::FromLeader => vec![(end, leader?), (lane, leader?), (lane, axis), (entry + 31, axis)],
        Way::BackFromLeader => {
            vec![(end, leader?), (lane, leader?), (lane, ask), (request + 3, ask)]
        }
        Way::Lookup => {
            let (x, y) = (lane, canvas.find(Area::Keys, Tag::Other)?.top + 10);
            vec![(request, ask), (x, ask), (x, y), (store.gutter - 4, y)]
        }
        Way::Fetch => {
            let row = mine(Area::Batch).or(mine(Area::Rows))?;
            vec![(revision, mine(Area::Keys)?.bottom), (revision, row.top - 5)]
        }
        Way::Scan if scene.step()?.kind == Kind::Scan => {
            let (chip, x) = (mine(Area::Watchers)?, store.end + 9);
            let rows = canvas.find(Area::Rows, Tag::Other)?;
            vec![(rows.right, disk), (x, disk), (x, chip.y()), (chip.right + 3, chip.y())]
        }
        Way::CatchUp if scene.step()?.kind == Kind::Missed => {
            let chip = mine(Area::Watchers)?;
            vec![(chip.x(), chip.top), (chip.x(), mine(Area::Received)?.bottom + 5)]
        }
        Way::Scan | Way::CatchUp | Way::Heartbeats => return None,
        Way::Rebuild => {
            let x = all(Area::Rows)?.left + store.cell() / 2;
            vec![(x, disk - 27), (x, all(Area::Keys)?.bottom + 5)]
        }
        Way::ToLease if request < entry => {
            vec![(entry, log + 21), (entry, lease), (request + 5, lease)]
        }
        Way::ToLease => vec![(entry, log + 21), (entry, lease - 12)],
        Way::Renew => vec![(request, ask), (lane, ask), (lane, lease), (request + 5, lease)],
        Way::Transfer => {
            let file = all(Area::Snapshot)?;
            vec![(end, leader?), (lane, leader?), (lane, file.y()), (file.right + 5, file.y())]
        }
    })
}
