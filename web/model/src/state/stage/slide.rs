//! A “what if” on a slide. Its requests go to the member that the slide is about. If the slide's
//! picture can't show the action, the stage changes to the ring.

use super::Stage;
use crate::state::{
    lesson::session::LessonSession,
    ui::{Viewpoint, level::Level},
};
use account::{
    Part,
    survey::{reaches, recent_acts, runs},
};
use engine::{
    base::MachineId,
    etcd::server::Request,
    lab::{
        lesson::{Cast, PicturePart, View},
        script::syntax::parse::parse_for_any,
    },
    sim::{Action, Peer, Reach, World},
};

impl Stage {
    /// Returns the member that the open slide is about, if it's running.
    pub(crate) fn slide_member(&self) -> Option<MachineId> {
        // a task's solution counts on the usual endpoints
        let session = self.guide.lesson().filter(|it| self.ui.presenting && !it.needs_prompt())?;
        let member = if self.ui.level.has_member() {
            self.member()
        } else {
            session.viewpoint().member.or_else(|| last_endpoint(session))
        };
        member.filter(|id| self.lab.timeline().world().machine(*id).is_some_and(runs))
    }

    /// Changes to Play's ring if the slide's picture can't show what the teacher has just done.
    pub(crate) fn follow_detour(&mut self) {
        let (timeline, has_acted) = (self.lab.timeline(), self.lab.has_more_than_given());
        if !self.ui.presenting || self.guide.detour().is_none() || !has_acted {
            return;
        }
        let Some(act) = recent_acts(timeline).next() else { return };

        // each action counts once, so that the teacher can choose another view afterwards
        let newest = (self.lab.record_id, timeline.acts_in_all());
        let is_new = self.ui.followed_action.replace(newest) != Some(newest);
        if is_new && !SlidePicture::new(self).shows(&act.action, timeline.world()) {
            self.ui.choose(Viewpoint::default());
        }
    }
}

/// What a picture has to draw for a class to follow an action.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Write,
    Read,
    /// A read of the past, or a compaction.
    History,
    Watch,
    Lease,
    Membership,
    /// A member, a link or a disk breaks, or is repaired.
    Fault,
    /// Its answer says it all, as for `endpoint status`.
    Inquiry,
}

impl Topic {
    #[expect(clippy::wildcard_enum_match_arm, reason = "no picture draws the other requests")]
    fn of_action(action: &Action) -> Topic {
        let Some(request) = action.request() else {
            return if matches!(action, Action::Cancel { .. }) {
                Topic::Inquiry
            } else {
                Topic::Fault
            };
        };
        match request {
            Request::Put(put) if put.lease != 0 => Topic::Lease,
            Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_) => Topic::Write,
            Request::Range(range) if range.revision == 0 => Topic::Read,
            Request::Range(_) | Request::Compact(_) => Topic::History,
            Request::Watch(_) => Topic::Watch,
            Request::LeaseGrant(_) | Request::LeaseRevoke(_) | Request::LeaseKeepAlive(_) => {
                Topic::Lease
            }
            Request::MemberAdd(_)
            | Request::MemberRemove(_)
            | Request::MemberPromote(_)
            | Request::MoveLeader(_) => Topic::Membership,
            _ => Topic::Inquiry,
        }
    }
}

/// What a slide's picture draws.
struct SlidePicture<'a> {
    level: Level,
    member: Option<MachineId>,
    /// The lesson that arranges it. A demo, an example and a chosen view have Play's pictures.
    lesson: Option<&'a LessonSession>,
    cast: Cast,
}

impl SlidePicture<'_> {
    fn new(stage: &Stage) -> SlidePicture<'_> {
        let lesson = if stage.is_figure() { stage.guide.director() } else { None };
        let cast = lesson.map(|it| it.figure().cast.clone()).unwrap_or_default();
        SlidePicture { level: stage.ui.level, member: stage.member(), lesson, cast }
    }

    fn is(&self, view: View) -> bool {
        self.lesson.is_some_and(|it| it.shows(view))
    }

    fn omitted(&self) -> impl Iterator<Item = &PicturePart> {
        let steps = self.lesson.into_iter().map(LessonSession::written);
        steps.flat_map(|step| step.figure.without.iter().chain(&step.result.without))
    }

    fn shows(&self, action: &Action, world: &World) -> bool {
        let topic = Topic::of_action(action);
        if topic == Topic::Inquiry || matches!(self.level, Level::Tool(_)) {
            return true;
        }
        if self.level == Level::Programs {
            return topic != Topic::Membership && is_healthy(world);
        }
        if !self.has_client_and_key(action) {
            return false;
        }

        if self.level.has_member() || self.is(View::Store) {
            let target = match action.reach() {
                Reach::One(Peer::Member(member)) => Some(member),
                Reach::One(Peer::Client(_)) | Reach::Two(..) | Reach::All => endpoint(action),
            };
            // an election, or why a request is stuck, can't be seen inside one member
            return target == self.member && is_healthy(world) && self.member_draws(topic);
        }
        let listed = self.cast.members.as_ref();
        listed.is_none_or(|listed| world.machine_ids().all(|id| listed.contains(&id)))
            && self.overview_draws(topic)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other requests have no single key")]
    fn has_client_and_key(&self, action: &Action) -> bool {
        let key = action.request().and_then(|request| match request {
            Request::Put(put) => Some(&put.key),
            Request::Range(range) => Some(&range.key),
            Request::DeleteRange(range) => Some(&range.key),
            _ => None,
        });
        let (keys, clients) = (self.cast.keys.as_ref(), self.cast.clients.as_ref());
        keys.zip(key).is_none_or(|(keys, key)| keys.iter().any(|it| it.as_bytes() == &key[..]))
            && clients.zip(action.client()).is_none_or(|(clients, it)| clients.contains(&it))
    }

    /// Returns true if a picture of one member draws a topic.
    fn member_draws(&self, topic: Topic) -> bool {
        let is_part = |part| self.level == Level::Part(part);
        let has_all_cards = self.level == Level::Member
            && !self.is(View::Modules)
            && self.omitted().next().is_none();
        let has_store = self.is(View::Store) || has_all_cards;
        match topic {
            Topic::Write => !is_part(Part::Leases),
            Topic::Read | Topic::History => has_store || is_part(Part::KeyIndex),
            Topic::Watch => has_store || is_part(Part::Watchers),
            Topic::Lease => has_all_cards || is_part(Part::Leases),
            Topic::Fault | Topic::Inquiry => true,
            Topic::Membership => false,
        }
    }

    /// Returns true if a picture of all members draws a topic.
    fn overview_draws(&self, topic: Topic) -> bool {
        if self.is(View::Roles) || self.is(View::Members) {
            return topic == Topic::Fault || topic == Topic::Membership && self.is(View::Members);
        }
        let is_whole_ring = self.level == Level::Cluster && self.omitted().next().is_none();
        let has_revisions =
            !self.omitted().any(|it| matches!(it, PicturePart::Revisions | PicturePart::Store));
        match topic {
            Topic::Write | Topic::Fault | Topic::Inquiry => true,
            Topic::Read => self.level != Level::Terms,
            Topic::History => is_whole_ring || self.level == Level::Rows && has_revisions,
            Topic::Watch | Topic::Lease | Topic::Membership => is_whole_ring,
        }
    }
}

/// Returns true if there's a leader, and all members run and reach each other.
fn is_healthy(world: &World) -> bool {
    let is_connected = |member| world.machines().all(|other| reaches(world, member, other));
    world.leader().is_some() && world.machines().all(is_connected)
}

/// Returns the member that a step's last request names. That may be the request of its question.
fn last_endpoint(session: &LessonSession) -> Option<MachineId> {
    let knob = session.position().into_iter().flat_map(|position| &position.lab);
    let lines = Vec::from_iter(session.step().whole().chain(knob));
    let mut commands = lines.into_iter().rev().filter_map(|line| parse_for_any(line).ok()?);
    commands.find_map(|command| endpoint(command.actions().last()?))
}

fn endpoint(action: &Action) -> Option<MachineId> {
    if let Action::Call { call, .. } = action {
        return call.endpoints.first().copied();
    }
    if let Action::Request { endpoints, .. } = action { endpoints.first().copied() } else { None }
}
