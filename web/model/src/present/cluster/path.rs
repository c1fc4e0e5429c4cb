//! The request that is followed. Its messages stand out on the stage and in the lanes.

use crate::state::guide::story_cursor::newest_request;
use engine::{
    lab::insight::path::{Path, begun_at, follow},
    sim::{MomentId, timeline::Timeline},
};

/// Returns the path of what began at the moment `followed`, or else of the newest request.
pub fn path(timeline: &Timeline, followed: Option<MomentId>) -> Option<Path> {
    let chosen = followed.and_then(|id| begun_at(timeline, id));
    chosen.or_else(|| newest_request(timeline)).map(|begun| follow(timeline, begun))
}
