//! What the search finds beside the lessons' files: commands, and the examples that are stories. Each is an entry of a reference.

use super::CONTROLS;
use crate::state::{
    article::Quote,
    lab::terminal::scrollback::Found,
    learn::{LearnMsg, topics::Example},
    msg::{LessonMsg, Msg},
    story::stories::StoryId,
};
use engine::{
    base::Text,
    lab::{
        lesson::{Lesson, LessonKind, Piece, Step},
        script::help,
    },
    sim::Scenario,
};

pub const COMMANDS: &str = "commands";
pub const STORIES: &str = "stories";

pub fn commands(translate: impl Fn(&Text) -> String) -> Lesson {
    let entry = |command: &help::Entry| Step {
        title: command.name.into(),
        text: vec![
            vec![Piece::Plain(translate(&Text::phrase(command.text, &[])))],
            vec![Piece::Code(command.example.into())],
        ],
        ..Step::default()
    };
    reference(COMMANDS, help::entries().map(entry).collect())
}

pub fn stories(name: impl Fn(StoryId) -> &'static str) -> Lesson {
    let entry = |story_id| Step { title: name(story_id).into(), ..Step::default() };
    reference(STORIES, StoryId::ALL.map(entry).into())
}

/// Returns an example of several steps as one entry, because it's watched from its beginning.
pub(super) fn as_one_entry(example: &Lesson) -> Lesson {
    let text = example.steps.last().map(|step| step.text.clone()).unwrap_or_default();
    let (title, answers) = (example.title.clone(), example.answers.clone());
    reference(&example.name, vec![Step { title, answers, text, ..Step::default() }])
}

fn reference(name: &str, steps: Vec<Step>) -> Lesson {
    Lesson {
        kind: LessonKind::Reference,
        apart: true,
        steps,
        ..Lesson::new(name, Scenario::new(1, 1))
    }
}

/// Returns what opens a result. The entry of a control only says where that is.
pub fn msg_of(Found { lesson, step, side, sentence, .. }: &Found) -> Option<Msg> {
    Some(match &*lesson.name {
        CONTROLS => return None,
        COMMANDS => Msg::Learn(LearnMsg::Prepare(help::entries().nth(*step)?.example.into())),
        STORIES => Msg::Learn(LearnMsg::Open(Example::Story(StoryId::ALL[*step]))),
        name => {
            let (step, side, sentence) = (*step, *side, sentence.clone());
            Msg::Lesson(LessonMsg::VisitQuote(Quote { lesson: name.into(), step, side, sentence }))
        }
    })
}
