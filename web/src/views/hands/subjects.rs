//! Says which things of a scene are copies of each other, and makes them answer to a click.

use super::Hands;
use model::{
    present::{play::subject::of_entry, rows::inside::watchers::Cursor},
    scene::{Axis, Control, Grip, Id, Inner, Ring, Scene, What},
    state::{
        lab::survey::has_one_history,
        msg::HandMsg,
        ui::pointed::{Form, Pointed, Subject},
    },
};

impl Hands<'_> {
    pub fn subjects(&mut self, scene: &mut Scene) {
        // in separate clusters, things with the same number aren't copies
        let has_copies = self.timeline.world().running_clusters().len() <= 1;
        for thing in &mut scene.things {
            let Some((subject, form)) = self.subject(&thing.id) else { continue };
            // a generation holds its first change, and isn't a copy of it
            if has_copies && form != Form::Generation {
                self.gestures.subjects.insert(thing.id.clone(), subject);
            }
            // on the ring, a value is a part of its member's button
            if thing.control != Control::None || thing.id.what == What::Ring(Ring::Held) {
                continue;
            }
            thing.control = match (form, subject) {
                (Form::Revision, Subject::Revision(revision)) => {
                    Control::Button(self.words.stage.revision(revision))
                }
                (_, Subject::Watcher(client)) => Control::Button(self.words.play.watcher(client)),
                (_, Subject::Lease(_)) => Control::Button(self.words.play.lease.into()),
                _ => Control::Pointer,
            };
            let handle = self.gestures.handles.entry(thing.id.clone()).or_default();
            handle.tap.get_or_insert(HandMsg::Point(Some(Pointed { subject, form })));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other thing has no copies")]
    fn subject(&self, Id { member, what }: &Id) -> Option<(Subject, Form)> {
        let server = || self.timeline.world().machine((*member)?)?.server.as_ref();
        let value = |key: &[u8]| {
            let index = server()?.store().key_index(key).filter(|index| index.is_live())?;
            Some((Subject::Revision(index.modified().main), Form::Value))
        };
        Some(match *what {
            What::Entry { index, term } => (of_entry(self.timeline, index, term), Form::Entry),
            What::Inner(Inner::Record { index, term }) => {
                (of_entry(self.timeline, index, term), Form::Record)
            }
            What::Number(Axis::Index, index) if has_one_history(self.timeline.world()) => {
                (Subject::Revision(self.timeline.revision_of(index as u64)?), Form::Entry)
            }
            What::Number(Axis::Revision, revision) | What::Span(Axis::Revision, revision) => {
                (Subject::Revision(revision), Form::Revision)
            }
            What::Change { revision, .. } => (Subject::Revision(revision), Form::Change),
            What::Generation { created: created @ 1.., .. } => {
                (Subject::Revision(created), Form::Generation)
            }
            What::Value(ref key) => value(key)?,
            What::Ring(Ring::Held) => {
                value(self.frame.member((*member)?)?.held.as_ref()?.key.as_bytes())?
            }
            What::Inner(Inner::Row(revision)) => (Subject::Revision(revision), Form::Row),
            What::Inner(Inner::Event(revision)) => (Subject::Revision(revision), Form::Event),
            What::Inner(Inner::Watcher(id)) | What::Grip(Grip::Watcher(id)) => {
                (Subject::Watcher(Cursor::new(server()?, id)?.client), Form::Watcher)
            }
            What::Inner(Inner::Lease(lease)) | What::Grip(Grip::Clock(lease, _)) => {
                (Subject::Lease(lease), Form::Lease)
            }
            _ => return None,
        })
    }
}
