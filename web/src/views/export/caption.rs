//! The words of a slide: its sentence above the picture, and commands with their answers below it.

use crate::views::{lesson::quotes, story};
use engine::lab::lesson::Piece;
use figures::{
    read::entry::content::short,
    scene::{
        Anchor, Element, ElementKind, Font, Hue, Id, Layer, Rect, Scene, TYPE_SIZE, Text, Theme,
        Tone,
    },
    text::bidi::{begins_leftward, isolate_arguments},
};
use model::{
    present::quote::Quote,
    state::{State, lesson::session::LessonSession},
    text::Words,
};

/// The largest type sizes, in the units of a scene.
const TITLE_SIZE: i32 = 22;
const DETAIL_SIZE: i32 = 14;
const COMMAND_SIZE: i32 = 16;
/// In the smallest type, this many lines move together rather than lose one.
const MAX_LINES: usize = 4;
/// No slide has room for more characters in one text.
const MAX_CHARACTERS: usize = 400;

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct SlideCaption {
    pub title: String,
    /// A smaller sentence below the title.
    pub detail: String,
}

impl SlideCaption {
    /// Takes two of the page's own sentences, in which backticks only mark keys and values.
    pub fn from_sentences(title: &str, detail: &str) -> SlideCaption {
        let [title, detail] = [title, detail].map(story::plain_sentence);
        SlideCaption { title, detail }
    }

    /// Returns the caption of a lesson's step, or else of a story's step or the open member.
    pub fn of_step(words: Words, state: &State) -> SlideCaption {
        let (title, detail) = story::sentences(words, &state.stage).unwrap_or_default();
        let of_story = SlideCaption::from_sentences(&title, &detail);
        let mode = state.stage.mode();
        let Some(session) = state.stage.file_session().filter(|_| mode.plot.is_none()) else {
            return of_story;
        };

        let story_title = session.story_cursor.is_some().then_some(of_story.title);
        let detail = question_or_task(session).or(knob_sentence(session)).or(story_title);
        SlideCaption { title: session.title().into(), detail: detail.unwrap_or_default() }
    }

    /// Writes the caption in the largest type that fits.
    pub(super) fn draw(&self, scene: &mut Scene, theme: Theme, frame: Rect) {
        let height =
            |lines: &[(Theme, Text)]| lines.iter().map(|(it, _)| it.line_height).sum::<i32>();
        let mut lines = Vec::new();
        for title_size in (TYPE_SIZE..=TITLE_SIZE).rev() {
            lines = self.lines(theme, title_size, frame.width());
            if height(&lines) <= frame.height() {
                break;
            }
        }

        lines.truncate(MAX_LINES);
        let (needed, room) = (height(&lines), frame.height());
        let mut block = frame.with_height(needed.min(room));
        for (theme, text) in lines {
            let line = block.take_top(theme.line_height * needed.min(room) / needed);
            scene.add(theme.label(text_id(), &text, line, Anchor::Start));
        }
    }

    fn lines(&self, theme: Theme, title_size: i32, width: i32) -> Vec<(Theme, Text)> {
        let wrap = |text: &str, theme: Theme, font| {
            let lines = theme.wrap_in(font, &short(text, MAX_CHARACTERS), width);
            // a picture's text runs from left to right, which would put a final "!" at the wrong end
            let is_leftward = begins_leftward(text);
            let directed =
                move |line| if is_leftward { format!("\u{2067}{line}\u{2069}") } else { line };
            lines.into_iter().filter(|line| !line.is_empty()).map(directed)
        };
        let large = theme.with_type_size(title_size);
        let small = theme.with_type_size(DETAIL_SIZE.min(title_size * 2 / 3));
        let title =
            wrap(&self.title, large, Font::BoldWord).map(|it| (large, Text::words(it).bold()));
        let detail = wrap(&self.detail, small, Font::Word).map(|it| (small, Text::note(it)));
        title.chain(detail).collect()
    }
}

fn plain(pieces: &[Piece]) -> String {
    pieces.iter().map(Piece::text).collect()
}

/// Returns what the lesson says about the knob's position.
fn knob_sentence(session: &LessonSession) -> Option<String> {
    Some(plain(&session.position()?.sentence.as_ref()?.text))
}

/// Returns a question, with its answer once that has been seen, or else the task.
fn question_or_task(session: &LessonSession) -> Option<String> {
    let step = session.step();
    match &step.predict {
        Some(question) if session.is_undecided() => Some(plain(&question.question)),
        Some(question) if !session.answers.is_solved => {
            let answer = question.choices.iter().find(|it| Some(&it.clause) == session.proven())?;
            Some(format!("{} → {}", plain(&question.question), plain(&answer.text)))
        }
        Some(_) | None => step.goal.as_ref().map(|goal| plain(&goal.text)),
    }
}

/// A command and its answer, or a member and a line of its log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FooterLine {
    pub source: String,
    pub answer: String,
    is_error: bool,
}

impl FooterLine {
    /// Returns what a lesson's step quotes, or else the command that the picture is about.
    pub(super) fn all(words: Words, state: &State) -> Vec<FooterLine> {
        let (lab, mode) = (&state.stage.lab, state.stage.mode());
        let session = state.stage.lesson_session().filter(|it| it.is_at_rest(lab));
        let quoted = session.map(|it| quotes::find(it, lab.timeline())).unwrap_or_default();
        let line = |source: String, quote: Quote| FooterLine {
            source: isolate_arguments(&source),
            answer: quote.text,
            is_error: quote.is_error,
        };
        if !quoted.is_empty() {
            return quoted.into_iter().map(|it| line(quotes::source(words, &it), it)).collect();
        }

        let newest = if mode.demo.is_some() {
            Quote::of_slide(&state.stage)
        } else {
            Quote::newest(lab, mode.followed())
        };
        Vec::from_iter(
            newest.map(|it| line(format!("$ {}", it.command.as_deref().unwrap_or_default()), it)),
        )
    }

    pub(super) fn element(&self, theme: Theme, frame: Rect) -> Element {
        let theme = theme.with_type_size(COMMAND_SIZE);
        let source = Text::literal(&self.source).bold().tone(Tone::Hue);
        let tone = if self.is_error { Tone::Alarm } else { Tone::Ink };
        let answered = (1..=self.answer.chars().count()).rev().map(|length| {
            source.clone() + Text::note("→") + Text::literal(short(&self.answer, length)).tone(tone)
        });
        let text = theme.fit(answered.chain([source.clone()]), frame.width());
        theme.label(text_id(), &text, frame, Anchor::Start).hue(Hue::You)
    }
}

/// A slide's words never move, so they can share one identity.
fn text_id() -> Id {
    ElementKind::Detail { layer: Layer::Elements, name: "caption".into(), nth: 0 }.shared()
}
