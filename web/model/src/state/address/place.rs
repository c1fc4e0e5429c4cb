//! Where the visitor is: who's in charge, what's on the stage, and which story is open. A place has no run.

use super::{PRESENTATION, TWO_MINUTES, has, number, value, word};
use crate::state::{
    story::stories::{Plot, StoryId},
    ui::{Viewpoint, learn::LearnPage, level::Level, notice::Torn},
};
use engine::{etcd::etcdctl::parse::value::node, lab::insight::rehearsal::Setup};
use std::fmt::{self, Display};

/// A place. Its text is the parts of an address, each after a `&`.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Place {
    pub activity: Activity,
    /// In a lesson: the number of the step's side figure or 0, and the index of its knob's position.
    pub side: usize,
    pub position: Option<usize>,
    /// `None` for what the activity shows by itself.
    pub viewpoint: Option<Viewpoint>,
    pub story: Option<StoryStep>,
    pub learn: Option<LearnPage>,
    pub is_presenting: bool,
}

/// Who's in charge when no story is open.
#[derive(Clone, Default, PartialEq, Debug)]
pub enum Activity {
    #[default]
    FreePlay,
    /// The step is counted from 0.
    Lesson {
        name: String,
        step: usize,
    },
    Rehearsal(Setup),
}

/// A story, and one of its steps counted from 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StoryStep {
    pub plot: Plot,
    pub step: usize,
}

impl Place {
    /// Reads the place in a fragment.
    ///
    /// # Errors
    /// A part has a value that names nothing.
    pub fn parse(fragment: &str) -> Result<Place, Torn> {
        let viewpoint = Level::in_link(fragment).map(|(level, member)| Viewpoint { level, member });
        let ring = (value(fragment, "view").map(word) == Some("ring")).then(Viewpoint::default);
        let story = value(fragment, "story").filter(|text| moved_story(text).is_none());
        let story = story.map(|text| StoryStep::parse(text).ok_or(Torn::Garbled));
        let topics = (has(fragment, "learn") || has(fragment, "lessons")).then(LearnPage::default);
        let in_lesson = |name| value(fragment, "lesson").and(value(fragment, name)).and_then(index);
        Ok(Place {
            activity: Activity::parse(fragment).ok_or(Torn::Garbled)?,
            side: in_lesson("figure").unwrap_or(0),
            position: in_lesson("knob"),
            viewpoint: viewpoint.or(ring),
            story: story.transpose()?,
            learn: value(fragment, "learn").map(|name| LearnPage::named(word(name))).or(topics),
            is_presenting: has(fragment, PRESENTATION),
        })
    }

    /// Returns true if both are one entry of the browser's history. The steps of a story are, so Back leaves the story.
    pub fn is_same_entry(&self, other: &Place) -> bool {
        let plot = |place: &Place| place.story.map(|story| story.plot);
        self.activity == other.activity
            && self.viewpoint == other.viewpoint
            && self.learn == other.learn
            && self.is_presenting == other.is_presenting
            && plot(self) == plot(other)
    }
}

impl Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.activity)?;
        if self.side > 0 {
            write!(f, "&figure={}", self.side + 1)?;
        }
        if let Some(position) = self.position {
            write!(f, "&knob={}", position + 1)?;
        }
        match self.viewpoint {
            None => {}
            Some(Viewpoint { level: Level::Cluster, .. }) => f.write_str("&view=ring")?,
            Some(Viewpoint { level, member }) => f.write_str(&level.to_link(member))?,
        }
        if let Some(story) = self.story {
            write!(f, "&story={story}")?;
        }
        match self.learn {
            Some(LearnPage::Topics) => f.write_str("&learn")?,
            Some(page) => write!(f, "&learn={}", page.name())?,
            None => {}
        }
        if self.is_presenting {
            write!(f, "&{PRESENTATION}")?;
        }
        Ok(())
    }
}

impl Activity {
    fn parse(fragment: &str) -> Option<Activity> {
        if let Some((name, step)) = value(fragment, "story").and_then(moved_story) {
            return Some(Activity::Lesson { name: name.into(), step: index(step)? });
        }
        if let Some(lesson) = value(fragment, "lesson").map(word) {
            let (name, step) = lesson.split_once('.').unwrap_or((lesson, "1"));
            return Some(Activity::Lesson { name: name.into(), step: index(step)? });
        }
        if let Some(stop) = value(fragment, "tour") {
            return Some(Activity::Lesson { name: TWO_MINUTES.into(), step: index(stop)? });
        }
        match value(fragment, "rehearsal").map(word) {
            None => Some(Activity::FreePlay),
            Some("plain") => Some(Activity::Rehearsal(Setup::Plain)),
            Some("kubeadm") => Some(Activity::Rehearsal(Setup::Kubeadm)),
            Some(_) => None,
        }
    }
}

impl Display for Activity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Activity::FreePlay => Ok(()),
            Activity::Lesson { name, step } => write!(f, "&lesson={name}.{}", step + 1),
            Activity::Rehearsal(Setup::Plain) => f.write_str("&rehearsal=plain"),
            Activity::Rehearsal(Setup::Kubeadm) => f.write_str("&rehearsal=kubeadm"),
        }
    }
}

impl StoryStep {
    /// Reads `140.3` or `compaction.n2.3`.
    pub(super) fn parse(text: &str) -> Option<StoryStep> {
        let mut parts = text.split('.');
        let first = parts.next()?;
        let plot = match first.parse() {
            Ok(moment) => Plot::Recorded(moment),
            Err(_) => Plot::Example {
                story_id: StoryId::named(first)?,
                member: node(parts.next()?).ok()?,
            },
        };
        Some(StoryStep { plot, step: index(parts.next()?)? })
    }
}

impl Display for StoryStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.plot {
            Plot::Recorded(moment) => write!(f, "{moment}.{}", self.step + 1),
            Plot::Example { story_id, member } => {
                write!(f, "{}.{member}.{}", story_id.name(), self.step + 1)
            }
        }
    }
}

/// Returns the file and the step's number for a story that earlier releases had in their code.
fn moved_story(text: &str) -> Option<(&str, &str)> {
    let name = match text.split_once('.')?.0 {
        "minorityread" => "minority-read",
        name @ ("partition" | "election" | "repair") => name,
        _ => return None,
    };
    Some((name, text.rsplit_once('.')?.1))
}

/// Reads a number that counts from 1, and returns it counted from 0.
fn index(text: &str) -> Option<usize> {
    (number(text)? as usize).checked_sub(1)
}
