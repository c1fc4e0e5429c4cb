//! Where the visitor is: who's in charge, what's on the stage, and which story is open. A place has no run.

use super::{HALL, has, number, value, word};
use crate::state::{
    guide::{Plot, cluster_story::ClusterStory, stories::StoryId, tour::Stop},
    ui::{Sight, level::Level, notice::Torn},
};
use engine::{etcd::etcdctl::parse::value::node, lab::insight::rehearsal::Setup};
use std::fmt::{self, Display};

/// A place. Its text is the parts of an address, each after a `&`.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Place {
    pub venue: Venue,
    /// `None` for what the venue shows by itself.
    pub sight: Option<Sight>,
    pub story: Option<StoryStep>,
    /// The list of lessons is open. It looks like a page, so Back closes it.
    pub lists_lessons: bool,
    pub is_hall: bool,
}

/// Who's in charge when no story is open.
#[derive(Clone, Default, PartialEq, Debug)]
pub enum Venue {
    #[default]
    FreePlay,
    Tour(Stop),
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
        let sight = Level::in_link(fragment).map(|(level, member)| Sight { level, member });
        let ring = (value(fragment, "view").map(word) == Some("ring")).then(Sight::default);
        let story =
            value(fragment, "story").map(|text| StoryStep::parse(text).ok_or(Torn::Garbled));
        Ok(Place {
            venue: Venue::parse(fragment).ok_or(Torn::Garbled)?,
            sight: sight.or(ring),
            story: story.transpose()?,
            lists_lessons: has(fragment, "lessons"),
            is_hall: has(fragment, HALL),
        })
    }

    /// Returns true if both are one entry of the browser's history. The steps of a story are, so Back leaves the story.
    pub fn is_same_entry(&self, other: &Place) -> bool {
        let plot = |place: &Place| place.story.map(|story| story.plot);
        self.venue == other.venue
            && self.sight == other.sight
            && self.lists_lessons == other.lists_lessons
            && self.is_hall == other.is_hall
            && plot(self) == plot(other)
    }
}

impl Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.venue)?;
        match self.sight {
            None => {}
            Some(Sight { level: Level::Cluster, .. }) => f.write_str("&view=ring")?,
            Some(Sight { level, member }) => f.write_str(&level.to_link(member))?,
        }
        if let Some(story) = self.story {
            write!(f, "&story={story}")?;
        }
        if self.lists_lessons {
            f.write_str("&lessons")?;
        }
        if self.is_hall {
            write!(f, "&{HALL}")?;
        }
        Ok(())
    }
}

impl Venue {
    fn parse(fragment: &str) -> Option<Venue> {
        if let Some(lesson) = value(fragment, "lesson").map(word) {
            let (name, step) = lesson.split_once('.').unwrap_or((lesson, "1"));
            return Some(Venue::Lesson { name: name.into(), step: index(step)? });
        }
        if let Some(stop) = value(fragment, "tour") {
            return Some(Venue::Tour(*Stop::ALL.get(index(stop)?)?));
        }
        match value(fragment, "rehearsal").map(word) {
            None => Some(Venue::FreePlay),
            Some("plain") => Some(Venue::Rehearsal(Setup::Plain)),
            Some("kubeadm") => Some(Venue::Rehearsal(Setup::Kubeadm)),
            Some(_) => None,
        }
    }
}

impl Display for Venue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Venue::FreePlay => Ok(()),
            Venue::Tour(stop) => write!(f, "&tour={}", stop.number()),
            Venue::Lesson { name, step } => write!(f, "&lesson={name}.{}", step + 1),
            Venue::Rehearsal(Setup::Plain) => f.write_str("&rehearsal=plain"),
            Venue::Rehearsal(Setup::Kubeadm) => f.write_str("&rehearsal=kubeadm"),
        }
    }
}

impl StoryStep {
    /// Reads `140.3`, `partition.3` or `compaction.n2.3`.
    pub(super) fn parse(text: &str) -> Option<StoryStep> {
        let mut parts = text.split('.');
        let first = parts.next()?;
        let plot = match (first.parse(), ClusterStory::named(first)) {
            (Ok(moment), _) => Plot::Recorded(moment),
            (_, Some(story)) => Plot::Cluster(story),
            (Err(_), None) => {
                Plot::Menu { story_id: StoryId::named(first)?, member: node(parts.next()?).ok()? }
            }
        };
        Some(StoryStep { plot, step: index(parts.next()?)? })
    }
}

impl Display for StoryStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.plot {
            Plot::Recorded(moment) => write!(f, "{moment}.{}", self.step + 1),
            Plot::Cluster(story) => write!(f, "{}.{}", story.name(), self.step + 1),
            Plot::Menu { story_id, member } => {
                write!(f, "{}.{member}.{}", story_id.name(), self.step + 1)
            }
        }
    }
}

/// Reads a number that counts from 1, and returns it counted from 0.
fn index(text: &str) -> Option<usize> {
    (number(text)? as usize).checked_sub(1)
}
