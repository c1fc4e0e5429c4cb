//! What a picture is read from.

use super::{Contents, narration::Narration, outlook::Outlook, script::Script, turn::Reveal};
use crate::{
    omitted::Omitted,
    options::{Choice, Opened, Options, Section},
};
use account::{Account, Playhead, cluster::frame::Frame, survey::recent_acts};
use engine::{
    etcd::server::Request,
    lab::{lesson::Figure, script::TERMINAL},
    sim::{MomentId, World, timeline::Timeline},
};
use std::rc::Rc;

#[derive(Clone, Copy)]
pub struct Source<'a> {
    pub timeline: &'a Timeline,
    pub frame: &'a Frame,
    pub playhead: Option<Playhead<'a>>,
    pub figure: &'a Figure,
    pub omitted: Omitted,
    pub section: Section<'a>,
    pub choice: &'a Choice,
    /// The revision that has a handle.
    pub revision: Option<i64>,
    /// The moment at which the request to follow began.
    pub followed: Option<MomentId>,
    pub opened: Option<Opened<'a>>,
    /// The revision of a compaction that is being previewed.
    pub compaction: Option<i64>,
    /// The last revision of a fold that is opened.
    pub unfolded: Option<i64>,
    pub has_clients: bool,
}

impl<'a> Source<'a> {
    pub fn new(account: Account<'a>, figure: &'a Figure, options: &'a Options<'a>) -> Source<'a> {
        let Account { timeline, frame, playhead } = account;
        let Options {
            section,
            ref choice,
            followed,
            opened,
            compaction,
            unfolded,
            has_clients,
            ..
        } = *options;
        Source {
            timeline,
            frame,
            playhead,
            figure,
            omitted: Omitted::new(figure, section.first_term),
            section,
            choice,
            revision: options.pending.map(|(_, revision)| revision),
            followed,
            opened,
            compaction,
            unfolded,
            has_clients,
        }
    }

    /// Returns the members that get a row. The others still count for what's committed, and what's old.
    pub(super) fn shown<'m>(
        &self,
        members: &'m [Contents],
    ) -> impl Iterator<Item = &'m Contents<'m>> {
        let (omitted, opened) = (self.omitted, self.opened.map(|it| it.member));
        let is_listed = move |it: &Contents| omitted.shows_member(it.view.id);
        let has_listed = members.iter().any(is_listed);
        members.iter().filter(move |it| !has_listed || is_listed(it) || opened == Some(it.view.id))
    }

    /// Returns how much of the present moment is shown: by a story, or else by the turn of a step.
    pub(super) fn turns(&self) -> (Option<Script>, Option<Reveal>) {
        let script = self.opened.and_then(|it| Script::new(it, self.timeline.cursor()));
        let playhead = self.playhead.filter(|_| script.is_none());
        (script, playhead.and_then(|playhead| Reveal::new(playhead, !self.section.hides_steps)))
    }

    /// Returns your newest request, unless it belongs to an earlier section.
    pub fn your_request(&self) -> Option<&'a Request> {
        let acts =
            recent_acts(self.timeline).take_while(|act| Some(act.moment) > self.section.start);
        acts.filter(|act| act.action.client() == Some(TERMINAL))
            .find_map(|act| act.action.request())
    }

    /// Returns the world before the moment of which the picture only shows a part.
    pub(super) fn world_before(
        &self,
        script: Option<&Script>,
        reveal: Option<&Reveal>,
    ) -> Option<Rc<World>> {
        let moment = match (script, reveal) {
            (Some(script), _) if !script.pending.is_empty() => self.timeline.cursor(),
            (_, Some(reveal)) if !reveal.pending.is_empty() => reveal.step.moment,
            _ => return None,
        };
        Some(match self.playhead {
            Some(playhead) => playhead.nearby.steps.world_before(self.timeline, moment),
            None => Rc::new(self.timeline.world_at(moment - 1)),
        })
    }

    pub(super) fn outlook(&self) -> Outlook {
        match self.playhead {
            Some(playhead) => Outlook::new(playhead, !self.section.hides_future),
            None => Outlook {
                leaders: Vec::from_iter(self.timeline.world().leader()),
                ..Outlook::default()
            },
        }
    }

    pub(super) fn narration(&self) -> Narration {
        match self.playhead {
            Some(playhead) if !self.section.hides_steps => {
                Narration::new(playhead, self.section.start)
            }
            _ => Narration::default(),
        }
    }
}
