//! Says which elements of a scene are copies of each other, and makes them answer to a click.

use super::HandleBuilder;
use crate::{
    gesture::{
        Gesture,
        pointed::{Form, Pointed, Subject},
        subject::of_entry,
    },
    read::inside::watchers::Cursor,
    scene::{
        Axis, Control, Element, ElementKind, Exit, HandleId, Id, Inner, Scene, StorePart, Takes,
    },
};
use account::survey::has_one_history;

impl HandleBuilder<'_> {
    pub fn subjects(&mut self, scene: &mut Scene) {
        // in separate clusters, elements with the same number aren't copies
        let has_copies = self.timeline.world().running_clusters().len() <= 1;
        for element in &mut scene.elements {
            if let Some(Takes { axis: Axis::Revision, numbers, exit: Exit::Folded }) =
                &element.takes
            {
                let name = self.words.handles.unfold(*numbers.start(), *numbers.end());
                let is_number = matches!(element.id.kind, ElementKind::Span(..));
                element.control = if is_number { button(element, &name) } else { Control::Pointer };
                self.gestures.handles.entry(element.id.clone()).or_default().tap =
                    Some(Gesture::Unfold(*numbers.end()));
                continue;
            }
            let Some((subject, form)) = self.subject(&element.id) else { continue };
            // a generation holds its first change, and isn't a copy of it

            if has_copies && form != Form::Generation {
                self.gestures.subjects.insert(element.id.clone(), subject);
            }
            if element.control != Control::None {
                continue;
            }
            element.control = match (form, subject) {
                (Form::Revision, Subject::Revision(revision)) => {
                    Control::Button(self.words.stage.revision(revision))
                }
                (_, Subject::Watcher(client)) => {
                    button(element, &self.words.handles.watcher(client))
                }
                (_, Subject::Lease(_)) => button(element, self.words.handles.lease),
                _ => Control::Pointer,
            };
            let handle = self.gestures.handles.entry(element.id.clone()).or_default();
            handle.tap.get_or_insert(Gesture::Point(Pointed {
                subject,
                form,
                member: element.id.member,
            }));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other element has no copies")]
    fn subject(&self, Id { member, kind }: &Id) -> Option<(Subject, Form)> {
        let server = || self.timeline.world().machine((*member)?)?.server.as_ref();
        let value = |key: &[u8]| {
            let index = server()?.store().key_index(key).filter(|index| index.is_live())?;
            Some((Subject::Revision(index.modified().main), Form::Value))
        };
        Some(match *kind {
            ElementKind::Entry { index, term } => {
                (of_entry(self.timeline, index, term), Form::Entry)
            }
            ElementKind::Inner(Inner::Record { index, term }) => {
                (of_entry(self.timeline, index, term), Form::Record)
            }
            ElementKind::Number(Axis::Index, index) if has_one_history(self.timeline.world()) => {
                (Subject::Revision(self.timeline.revision_of(index as u64)?), Form::Entry)
            }
            ElementKind::Number(Axis::Revision, revision) => {
                (Subject::Revision(revision), Form::Revision)
            }
            ElementKind::Change { revision, .. } => (Subject::Revision(revision), Form::Change),
            ElementKind::Generation { created: created @ 1.., .. } => {
                (Subject::Revision(created), Form::Generation)
            }
            ElementKind::Value(ref key) => value(key)?,
            ElementKind::Inner(Inner::Row(revision)) => (Subject::Revision(revision), Form::Row),
            ElementKind::Inner(Inner::Event(_, revision)) => {
                (Subject::Revision(revision), Form::Event)
            }
            ElementKind::Inner(Inner::Watcher(id)) | ElementKind::Store(StorePart::Watcher(id)) => {
                (Subject::Watcher(Cursor::new(server()?, id)?.client), Form::Watcher)
            }
            ElementKind::Inner(Inner::Lease(lease))
            | ElementKind::Grip(HandleId::Clock(lease, _)) => (Subject::Lease(lease), Form::Lease),
            _ => return None,
        })
    }
}

/// A button's name has to have the words that it shows, and then its hint, for those who say them aloud.
pub fn button_name(element: &Element, name: &str) -> String {
    let shown = Vec::from_iter(element.texts()).join(" ");
    let mut parts = vec![shown.as_str(), &element.hint, name];
    parts.retain(|it| !it.is_empty());
    parts.dedup();
    parts.join(" · ")
}

fn button(element: &Element, name: &str) -> Control {
    Control::Button(button_name(element, name))
}
