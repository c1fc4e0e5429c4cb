//! Orders functions so that similar ones are close together. Brotli needs fewer bits for a repetition that's near.

/// The length in bytes of the pieces by which functions are compared.
const PIECE: usize = 8;
/// A piece that more functions have says little about them, and there's always a copy nearby.
const HOLDERS_MAX: usize = 100;
/// After so many more bytes, a function counts about a third as much.
const MEMORY: f32 = 16_000.0;

/// Returns a place for each body. The next place goes to the one that has the most in common with those just before it.
pub fn similar_together(bodies: &[Vec<u8>]) -> Vec<usize> {
    let mut pieces: Vec<([u8; PIECE], usize)> = Vec::new();
    for (at, body) in bodies.iter().enumerate() {
        pieces.extend(body.array_windows().map(|piece| (*piece, at)));
    }
    pieces.sort_unstable_by_key(|(piece, at)| (u64::from_le_bytes(*piece), *at));
    pieces.dedup();
    let (mut sizes, mut shared) = (vec![2 * PIECE; bodies.len()], vec![Vec::new(); bodies.len()]);
    for holders in pieces.chunk_by(|one, other| one.0 == other.0) {
        for (_, at) in holders {
            sizes[*at] += 1;
            if (2..=HOLDERS_MAX).contains(&holders.len()) {
                shared[*at].push(holders);
            }
        }
    }
    // if nothing is similar, the next body in the alphabet at least begins alike
    let mut left: Vec<usize> = (0..bodies.len()).collect();
    left.sort_by_key(|at| &bodies[*at]);
    let (mut places, mut likeness) = (vec![0; bodies.len()], vec![0.0_f32; bodies.len()]);
    while let Some(best) = (0..left.len()).rfold(None, |best: Option<usize>, place| {
        best.filter(|best| likeness[left[*best]] > likeness[left[place]]).or(Some(place))
    }) {
        let next = left.remove(best);
        places[next] = bodies.len() - 1 - left.len();
        let fading = (-(bodies[next].len() as f32) / MEMORY).exp();
        // processors are slow with the tiniest floats
        likeness.iter_mut().for_each(|it| *it = if *it > 1e-9 { *it * fading } else { 0.0 });
        for holders in &shared[next] {
            for (_, at) in *holders {
                likeness[*at] += 1.0 / (holders.len() * sizes[*at]) as f32;
            }
        }
    }
    places
}

#[cfg(test)]
mod tests {
    #[test]
    fn bodies_with_the_same_pieces_follow_each_other() {
        let bodies = [
            "a: the leader commits",
            "b: a lease expires",
            "c: the leader commits too",
            "d: a lease expired",
            "e",
        ];
        assert_eq!(super::similar_together(&bodies.map(Vec::from)), [0, 2, 1, 3, 4]);
    }
}
