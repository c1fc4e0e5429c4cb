//! Shortens a long session with a difference by leaving out everything that the difference doesn't need.

/// Returns the part of `all` from which nothing more can be left out without making `differs` false, or the part that remains
/// after `tries` attempts. It tries halves first, then smaller and smaller parts. `differs` must be true for `all`.
pub fn shrunk<T: Clone>(all: &[T], tries: usize, mut differs: impl FnMut(&[T]) -> bool) -> Vec<T> {
    let (mut kept, mut tried) = (all.to_vec(), 0);
    let mut part = kept.len() / 2;
    while part > 0 {
        let mut at = 0;
        while at < kept.len() && kept.len() > part && tried < tries {
            let mut fewer = kept.clone();
            fewer.drain(at..(at + part).min(kept.len()));
            tried += 1;
            match differs(&fewer) {
                true => kept = fewer,
                false => at += part,
            }
        }
        part /= 2;
    }
    kept
}

#[test]
fn shrinking_keeps_only_the_requests_that_cause_the_difference() {
    let all: Vec<u32> = (0..1000).collect();
    let needs = |some: &[u32]| [17, 500, 999].iter().all(|one| some.contains(one));
    assert_eq!(shrunk(&all, 1000, needs), [17, 500, 999]);
    assert_eq!(shrunk(&all, 0, needs), all);
    assert_eq!(shrunk(&[1], 10, |_| true), [1]);
}
