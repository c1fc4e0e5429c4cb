//! The thread from the prompt to a member. It enters the ring through the gap that faces the prompt and bends through the
//! empty centre. It starts as straight pieces, and is then smoothed like an elastic band that the other members push away.

use model::scene::PointF;

/// How many straight pieces a thread has. They're too short to be seen.
const PIECES: usize = 64;

/// Returns the thread to each member. The gap lies between the last member and the first, and `disc` is their radius.
pub(super) fn threads(prompt: PointF, members: &[PointF], disc: f64) -> Vec<Vec<PointF>> {
    let (Some(first), Some(last)) = (members.first(), members.last()) else { return Vec::new() };
    let (mut centre, mut keep) = (*first, disc + 24.0);
    for (n, member) in members.iter().enumerate() {
        centre = centre.lerp(*member, 1.0 / (n + 1) as f64);
        // a wider berth would close the way between two members
        members[..n].iter().for_each(|other| keep = keep.min(member.distance(*other) / 2.0));
    }
    let gap = first.midpoint(*last);
    // `door` is in front of the gap, and `leave` is straight ahead of the prompt
    let (door, leave) = match is_below(prompt) {
        true => (PointF { x: gap.x, ..prompt }, PointF { y: prompt.y - 16.0, ..prompt }),
        false => (PointF { y: gap.y, ..prompt }, PointF { x: prompt.x + 16.0, ..prompt }),
    };
    let thread = |member: &PointF| {
        let is_near = |other: &PointF| prompt.distance(*member) <= prompt.distance(*other);
        let corners = match members.iter().all(is_near) {
            true => &[prompt, leave.lerp(door.midpoint(gap), 0.3), *member][..],
            false if member == first || member == last => {
                &[prompt, leave, door.lerp(gap, 0.3), door.lerp(gap, 0.7), *member][..]
            }
            false => &[prompt, leave, door.lerp(gap, 0.3), gap, centre, *member][..],
        };
        let mut points = spread(corners, PIECES, 0.0);
        points.push(*member);
        for _ in 0..90 {
            for at in 1..PIECES {
                let mut point = points[at].lerp(points[at - 1].lerp(points[at + 1], 0.5), 0.5);
                for other in members.iter().filter(|other| *other != member) {
                    let distance = other.distance(point).max(1.0);
                    if distance < keep {
                        point = other.lerp(point, keep / distance);
                    }
                }
                points[at] = point;
            }
        }
        // it ends at the member's rim
        let outside = points.iter().take_while(|at| at.distance(*member) > disc + 2.0).count();
        points.truncate(outside.max(1));
        let end = points[points.len() - 1];
        points.push(member.lerp(end, (disc + 2.0) / member.distance(end).max(1.0)));
        points
    };
    members.iter().map(thread).collect()
}

/// True if the prompt is below the stage, false if it's to the left of it.
pub(super) fn is_below(prompt: PointF) -> bool {
    prompt.x > 0.0
}

/// Returns `count` points at equal distances along a line with corners. The first is `turn` of that distance from its start.
pub(super) fn spread(corners: &[PointF], count: usize, turn: f64) -> Vec<PointF> {
    let sides = corners.windows(2).map(|side| side[0].distance(side[1]));
    let whole: f64 = sides.clone().sum();
    let (mut sides, mut passed) = (sides.enumerate(), 0.0);
    let mut side = sides.next().unwrap_or_default();
    let place = |n: usize| {
        let wanted = whole * (n as f64 + turn) / count as f64;
        while passed + side.1 < wanted {
            let Some(next) = sides.next() else { break };
            passed += side.1;
            side = next;
        }
        let part = (wanted - passed) / side.1.max(1e-9);
        corners[side.0].lerp(corners[side.0 + 1], part)
    };
    (0..count).map(place).collect()
}

#[cfg(test)]
mod tests {
    use crate::views::pictures::ring::{
        layout::Layout,
        seating::tests::{STAGES, seats},
    };
    use engine::{lab::script::TERMINAL, sim::Peer};
    use model::state::ui::Room;

    /// One to nine members, some of them learners, on every stage, with the prompt in five places.
    /// Only one in `step` is laid out, because that is slow without optimisation.
    fn layouts(step: usize) -> impl Iterator<Item = Layout> {
        let rooms = STAGES.into_iter().flat_map(|(width, height)| {
            let (room, low) = (Room::new(width as u32, height as u32), height as i32);
            let prompts =
                [(-16, low / 2), (-16, 30), (0, low - 30), (-40, low + 60), (36, low + 4)];
            prompts.map(|prompt| Room { prompt: Some(prompt), ..room })
        });
        let clusters = (1..=9).map(|voters| (voters, 0)).chain([(1, 1), (3, 1), (3, 2), (7, 2)]);
        let cases = rooms.flat_map(move |room| clusters.clone().map(move |size| (room, size)));
        cases
            .step_by(step)
            .map(|(room, (voters, learners))| Layout::new(room, &seats(voters, learners), 1))
    }

    #[test]
    fn the_thread_passes_behind_no_member() {
        for layout in layouts(sweep::size(9, 3)) {
            for (id, member) in &layout.members {
                let way = layout.way(Peer::Client(TERMINAL), Peer::Member(*id)).unwrap();
                let place = (layout.width, layout.height, way.start(), layout.members.len());
                assert!((way.end().distance(*member) - layout.disc).abs() < 3.0, "{id} {place:?}");
                for at in (0..=250).map(|step| way.at(f64::from(step) / 250.0)) {
                    for (other, middle) in &layout.members {
                        let is_clear = at.distance(*middle) > layout.disc - 2.0;
                        assert!(is_clear, "to {id} behind {other}: {place:?}");
                    }
                }
            }
        }
    }
}
