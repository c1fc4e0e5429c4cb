//! A request as far as a story or a turn has told it.

use super::{script::Script, staging::Facet, turn::Reveal};
use account::{
    answer::{Answer, Success},
    request::{Progress, Request, Wait},
};
use engine::{lab::insight::story::Kind, sim::timeline::Timeline};

/// Returns a story's request, as far as it has come at the step that is shown.
pub(super) fn of_story(timeline: &Timeline, script: &Script) -> Option<Request> {
    let asked = script.focus.request.as_ref()?;
    // a keepalive is one message of a stream, so it has no path
    if script.kinds.contains(&Kind::Renewed) {
        let is_renewed = script.has_passed(Kind::Renewed);
        return script.has_passed(Kind::Arrives).then(|| Request {
            has_arrived: true,
            progress: if is_renewed {
                Progress::Ended(Answer::Ok(Success::Other("OK".into())))
            } else {
                Progress::Waiting(Wait::Other)
            },
            ..Request::new(script.began, script.member, asked)
        });
    }
    let mut request = Request::begun_at(timeline, script.began)?;
    if script.is_before_sending() {
        request.tally = None;
        request.flag = None;
        request.trails.clear();
        request.lost.clear();
    }
    // once the read index is back, its round of heartbeats would only distract
    if script.has_passed(Kind::IndexKnown) || script.has_passed(Kind::Behind) {
        request.tally = None;
    }
    if script.awaits_answer() {
        request.keep_answer();
    }
    Some(request)
}

/// Leaves out what a moment's later turns will show.
pub(super) fn hold_back(request: &mut Request, reveal: &Reveal) {
    if matches!(&request.progress, Progress::Returning(trip, _) if trip.sent >= reveal.began) {
        request.keep_answer();
    }
    if reveal.pending.contains(&Facet::Revision) && reveal.is_about(request.member) {
        (request.written, request.read) = (None, None);
        request.returned.clear();
    }
}
