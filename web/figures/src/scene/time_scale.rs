//! A scale of time, on which quiet time may be folded.
//!
//! ```text
//! time   ██████··················████████··········████
//! axis   ██████┊┊████████┊┊████
//! ```

use engine::base::{Time, stable_sort::Order};

/// A fold's share of the axis, and the most that all folds get together.
const FOLD_SHARE: f64 = 0.02;
const MAX_FOLDED_SHARE: f64 = 0.2;
const MIN_ZOOMED_SPAN: Time = Time::from_ms(2);

/// A span of virtual time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Window {
    pub from: Time,
    pub to: Time,
}

impl Window {
    pub fn span(self) -> Time {
        self.to.since(self.from)
    }

    pub fn contains(self, at: Time) -> bool {
        self.from <= at && at <= self.to
    }

    /// Returns true if it shares time with something that may not have ended.
    pub fn overlaps(self, from: Time, to: Option<Time>) -> bool {
        from < self.to && to.is_none_or(|to| to > self.from)
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct TimeScale {
    pub window: Window,
    /// In the order of time. They don't touch each other.
    pub folds: Vec<Window>,
}

impl TimeScale {
    /// Returns a scale without folds.
    pub fn even(from: Time, to: Time) -> TimeScale {
        TimeScale { window: Window { from, to }, folds: Vec::new() }
    }

    /// Folds each gap between busy times that is longer than `min_fold`.
    pub fn new(window: Window, mut busy: Vec<Window>, min_fold: Time) -> TimeScale {
        busy.retain(|it| window.overlaps(it.from, Some(it.to)));
        busy.order_by_key(|it| it.from);
        if !busy.is_empty() {
            busy.push(Window { from: window.to, to: window.to });
        }

        let mut folds = Vec::new();
        let mut quiet_since = window.from;
        for next in busy {
            if next.from.since(quiet_since) > min_fold {
                folds.push(Window { from: quiet_since, to: next.from });
            }
            quiet_since = quiet_since.max(next.to);
        }
        TimeScale { window, folds }
    }

    /// Returns the stretches before, between and after the folds.
    pub fn unfolded(&self) -> impl Iterator<Item = Window> {
        let starts = [self.window.from].into_iter().chain(self.folds.iter().map(|it| it.to));
        let ends = self.folds.iter().map(|it| it.from).chain([self.window.to]);
        starts.zip(ends).map(|(from, to)| Window { from, to })
    }

    /// Returns where a time is: 0 at the start of the window, 1 at its end, and beyond outside it.
    pub fn share(&self, at: Time) -> f64 {
        let count = self.folds.len() as f64;
        let per_fold = FOLD_SHARE.min(MAX_FOLDED_SHARE / count);
        let unfolded_us: u64 = self.unfolded().map(|it| it.span().us()).sum();
        let per_us = (1.0 - per_fold * count) / unfolded_us.max(1) as f64;

        let mut share = (at.us() as f64 - self.window.from.us() as f64) * per_us;
        for fold in &self.folds {
            let within_us = at.min(fold.to).since(fold.from).us() as f64;
            share += within_us * (per_fold / fold.span().us() as f64 - per_us);
        }
        share
    }

    /// Returns the half of the axis that lies around a time, or else in its middle.
    pub fn zoomed(&self, focus: Option<Time>) -> Option<Window> {
        let start = focus.map_or(0.25, |at| (self.share(at) - 0.25).clamp(0.0, 0.5));
        let half = Window { from: self.time_at(start), to: self.time_at(start + 0.5) };
        (half.span() >= MIN_ZOOMED_SPAN).then_some(half)
    }

    /// The inverse of [`TimeScale::share`], by bisection.
    fn time_at(&self, share: f64) -> Time {
        let Window { mut from, mut to } = self.window;
        while to.since(from).us() > 1 {
            let middle = Time(from.us().midpoint(to.us()));
            if self.share(middle) < share { from = middle } else { to = middle }
        }
        from
    }
}
