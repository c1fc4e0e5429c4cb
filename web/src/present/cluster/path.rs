//! The request that is followed. Its messages stand out on the stage and in the lanes.

use crate::state::look::options::Options;
use engine::{
    lab::insight::path::{Begun, Followed, Path, begun, begun_at, follow},
    sim::timeline::Timeline,
};

/// Returns what the visitor chose to follow, or else the newest request.
pub fn chosen(timeline: &Timeline, options: &Options) -> Option<Begun> {
    let pinned = options.followed.and_then(|id| begun_at(timeline, id));
    pinned.or_else(|| begun(timeline).find(|begun| matches!(begun.what, Followed::Request { .. })))
}

/// Returns the path of that.
pub fn path(timeline: &Timeline, options: &Options) -> Option<Path> {
    chosen(timeline, options).map(|begun| follow(timeline, begun))
}
