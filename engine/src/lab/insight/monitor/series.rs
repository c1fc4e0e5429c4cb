//! The counters and histograms of a member, with the bucket bounds of etcd 3.5.16, and Prometheus' `histogram_quantile`.

use crate::{
    base::{MachineId, SmallMap, Time},
    etcd::server::Method,
    sim::MomentId,
};

/// One counter or histogram of a member, with its labels.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Series {
    WalFsync,
    BackendCommit,
    /// The round trips to this peer.
    RoundTrip(MachineId),
    /// The messages that didn't reach this peer.
    SentFailures(MachineId),
    LeaderChanges,
    ProposalsFailed,
    SlowApplies,
    Puts,
    /// The requests that were answered with this gRPC code. 0 is `OK`.
    Handled(Method, u8),
    /// How long the requests took.
    Handling(Method),
}

impl Series {
    /// Returns the upper bounds of a histogram's buckets in microseconds, without `+Inf`. A counter has none.
    pub(crate) fn bounds(self) -> &'static [u64] {
        match self {
            Series::WalFsync | Series::BackendCommit => &DISK_BOUNDS,
            Series::RoundTrip(_) => &PEER_BOUNDS,
            Series::Handling(_) => &GRPC_BOUNDS,
            Series::SentFailures(_)
            | Series::LeaderChanges
            | Series::ProposalsFailed
            | Series::SlowApplies
            | Series::Puts
            | Series::Handled(..) => &[],
        }
    }
}

/// The observations of one series. A counter is a histogram with one bucket.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) struct Histogram {
    /// Each observation is in one bucket only. `/metrics` adds the buckets up.
    pub buckets: [u64; PEER_BOUNDS.len() + 1],
    pub sum: Time,
    /// The longest observation and its moment. Among equals, it's the first.
    pub longest: Option<(Time, MomentId)>,
}

impl Histogram {
    /// Returns a histogram with one observation.
    pub(crate) fn single(bounds: &[u64], took: Time, moment: MomentId) -> Histogram {
        let mut one = Histogram { sum: took, longest: Some((took, moment)), ..Default::default() };
        one.buckets[bounds.partition_point(|bound| *bound < took.us())] = 1;
        one
    }

    /// Adds later observations.
    pub(crate) fn add(&mut self, later: &Histogram) {
        self.buckets.iter_mut().zip(later.buckets).for_each(|(bucket, more)| *bucket += more);
        self.sum = self.sum + later.sum;
        if later.longest.map(|(took, _)| took) > self.longest.map(|(took, _)| took) {
            self.longest = later.longest;
        }
    }

    /// Returns the number of observations.
    pub(crate) fn count(&self) -> u64 {
        self.buckets.iter().sum()
    }

    /// Returns the moment of the longest observation.
    pub(crate) fn moment(&self) -> MomentId {
        self.longest.map_or(0, |(_, moment)| moment)
    }

    /// Estimates the 99th percentile. Like Prometheus, it assumes that a bucket's observations are spread evenly, and never returns
    /// more than the last bound.
    pub(crate) fn p99(&self, bounds: &[u64]) -> Time {
        // ranks are in hundredths of an observation
        let (mut rank, mut lower) = (self.count() * 99, 0);
        if rank == 0 {
            return Time(0);
        }
        for (upper, count) in bounds.iter().zip(self.buckets) {
            if rank <= count * 100 {
                return Time(lower + (upper - lower) * rank / (count * 100));
            }
            (rank, lower) = (rank - count * 100, *upper);
        }
        Time(lower)
    }
}

/// The series of a member that have observations.
pub(crate) type Counters = SmallMap<Series, Histogram>;

const DISK_BOUNDS: [u64; 14] = doubling(1000);
const PEER_BOUNDS: [u64; 16] = doubling(100);
const GRPC_BOUNDS: [u64; 11] = [
    5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000, 2_500_000, 5_000_000,
    10_000_000,
];

const fn doubling<const N: usize>(first: u64) -> [u64; N] {
    let (mut bounds, mut at) = ([0; N], 0);
    while at < N {
        bounds[at] = first << at;
        at += 1;
    }
    bounds
}

#[cfg(test)]
mod tests {
    use super::*;

    fn p99(observations: &[(u64, u64)]) -> Time {
        let mut all = Histogram::default();
        for (count, ms) in observations {
            let one = Histogram::single(&DISK_BOUNDS, Time::from_ms(*ms), 0);
            (0..*count).for_each(|_| all.add(&one));
        }
        all.p99(&DISK_BOUNDS)
    }

    #[test]
    fn a_percentile_is_interpolated_within_its_bucket() {
        assert_eq!(p99(&[]), Time(0));
        assert_eq!(p99(&[(1, 1)]), Time(990), "a bound belongs to its bucket");
        assert_eq!(p99(&[(10, 600)]), Time(512_000 + 506_880));
        assert_eq!(p99(&[(99, 3), (1, 600)]), Time(4000));
        assert_eq!(p99(&[(98, 3), (2, 600)]), Time(768_000));
        assert_eq!(p99(&[(5, 60_000)]), Time(8_192_000));
    }
}
