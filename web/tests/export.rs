//! Slides and the frames of a GIF, before a browser paints them.

use crate::support::tab::{EXAM, Tab};
use engine::lab::lesson::LessonKind;
use figures::scene::{Element, Rect, Theme};
use model::{
    state::{
        export::{ExportScope, Slideshow},
        lab::clock::pace::reading_ms,
        msg::{LessonMsg, Msg, StoryMsg},
        story::stories::StoryId,
    },
    text::Words,
};
use web::views::{
    export::{Film, FilmFrame, Slide, SlideCaption},
    figure::FigurePainter,
};

fn painter() -> FigurePainter {
    FigurePainter::new(Words::EN, Theme::estimated())
}

fn film(tab: &Tab, scope: ExportScope) -> Film {
    Film::new(Slideshow::new(&tab.state, scope).expect("something to export"), painter())
}

/// Returns the length that the page checks before it draws a GIF.
fn length_ms(mut film: Film) -> f64 {
    while film.skip_frame() && film.elapsed_ms() <= Film::MAX_MS {}
    film.elapsed_ms()
}

/// Returns the titles of a film, and checks that there's time to read each.
fn titles(frames: &[FilmFrame]) -> Vec<&str> {
    let steps = frames.chunk_by(|a, b| a.slide.caption.title == b.slide.caption.title);
    let titles = steps.map(|frames| {
        let title = frames[0].slide.caption.title.as_str();
        assert!(
            frames.iter().map(|it| it.duration_ms).sum::<f64>() >= reading_ms(title),
            "{title}"
        );
        title
    });
    titles.collect()
}

#[test]
fn chinese_takes_longer_to_read_and_nothing_less_than_two_seconds() {
    assert_eq!(["OK", &"a".repeat(60), &"字".repeat(21)].map(reading_ms), [2000.0, 4000.0, 3000.0]);
}

#[test]
fn every_example_fits_into_one_gif() {
    let mut addresses = Vec::from(StoryId::ALL.map(|it| format!("story={}.n1.1", it.name())));
    let course = Tab::open("lesson=two-minutes").state.library.course.clone().expect("it's loaded");
    for file in course.lessons.iter() {
        if file.kind == LessonKind::Example {
            // Where the steps stand apart, each is an example of its own.
            let examples = if file.apart { file.steps.len() } else { 1 };
            addresses.extend((1..=examples).map(|step| format!("lesson={}.{step}", file.name)));
        }
    }
    assert!(addresses.iter().any(|it| it == "lesson=two-minutes.1"), "{addresses:?}");

    addresses.retain(|it| length_ms(film(&Tab::open(it), ExportScope::AllSteps)) > Film::MAX_MS);
    assert!(addresses.is_empty(), "too long: {addresses:?}");
}

#[test]
fn a_storys_film_has_the_pages_headlines_and_the_clients_answer() {
    let mut tab = Tab::open("story=put.n1.1");
    let frames = Vec::from_iter(film(&tab, ExportScope::AllSteps).take(2000));
    for title in titles(&frames) {
        assert_eq!(title, SlideCaption::of_step(Words::EN, &tab.state).title);
        tab.send(Msg::Story(StoryMsg::Next));
    }
    assert!(tab.state.stage.guide.story_cursor().is_some_and(|it| !it.has_more()));

    let lines = frames.iter().flat_map(|frame| &frame.slide.footer);
    let puts = lines.filter(|line| line.source.starts_with("$ put pet owl"));
    let mut answers = Vec::from_iter(puts.map(|line| line.answer.as_str()));
    answers.dedup();
    assert_eq!(answers, ["", "OK"]);
}

#[test]
fn an_answer_never_shows_before_its_majority() {
    let frames = film(&Tab::open("story=partition.9"), ExportScope::OpenStep);
    let mut seen = Vec::from_iter(frames.map(|FilmFrame { slide, .. }| {
        let looks = slide.transition.actors.iter().map(|actor| actor.look(slide.clock));
        let texts =
            looks.flat_map(|it| it.texts()).chain(slide.footer.iter().map(|it| it.answer.as_str()));
        let texts: String = texts.collect();
        (texts.contains("needs"), texts.contains("OK"))
    }));
    seen.dedup();
    assert_eq!(seen, [(true, false), (false, false), (false, true)]);
}

#[test]
fn a_lessons_film_plays_its_question_and_ends() {
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("exam.md".into(), format!("{EXAM}\n## The end\nTry it.\n").into()));
    let frames = Vec::from_iter(film(&tab, ExportScope::AllSteps).take(2000));
    let steps = &tab.state.stage.guide.session().expect("a lesson").lesson.steps;
    assert_eq!(titles(&frames), Vec::from_iter(steps.iter().map(|step| &step.title)));
    assert!(frames.iter().any(|frame| frame.slide.clock.virtual_us.is_some()));

    let drawn_ms: f64 = frames.iter().map(|frame| frame.duration_ms).sum();
    assert!((length_ms(film(&tab, ExportScope::AllSteps)) - drawn_ms).abs() < 2000.0);
    assert_eq!(titles(&Vec::from_iter(film(&tab, ExportScope::OpenStep))), [&steps[0].title]);
}

#[test]
fn a_caption_runs_in_the_direction_of_its_first_letter() {
    let mut slide = Slide::of_step(&mut painter(), &Tab::led().state);
    slide.footer.clear();
    for (title, expected) in
        [("שלום (n1) مرحبا!", "\u{2067}שלום (n1) مرحبا!\u{2069}"), ("n1: שלום!", "n1: שלום!")]
    {
        slide.caption = SlideCaption { title: title.into(), detail: String::new() };
        let scene = slide.surroundings();
        assert_eq!(String::from_iter(scene.elements.iter().flat_map(Element::texts)), expected);
    }
}

#[test]
fn a_slides_command_and_answer_keep_right_to_left_keys_in_their_order() {
    let mut tab = Tab::led();
    tab.script("put שלום עולם; get שלום");
    let slide = Slide::of_step(&mut painter(), &tab.state);
    let line = &slide.footer[0];
    assert!(line.source.starts_with("$ get \u{2068}\"שלום\"\u{2069}"), "{line:?}");
    assert_eq!(line.answer, "\u{2068}שלום\u{2069} \u{2068}עולם\u{2069}");
}

#[test]
fn a_long_caption_is_whole_and_stays_above_the_picture() {
    let mut slide = Slide::of_step(&mut painter(), &Tab::led().state);
    slide.footer.clear();
    for title in ["word ".repeat(40), "W".repeat(200), "领导者，".repeat(50)] {
        slide.caption = SlideCaption { title: title.clone(), detail: String::new() };
        let scene = slide.surroundings();
        let written: String = scene.elements.iter().flat_map(Element::texts).collect();
        assert_eq!(written.replace(' ', ""), title.replace(' ', ""));
        let top = Rect::from_size(scene.width, scene.height / 6);
        assert!(
            scene.elements.iter().flat_map(Element::text_places).all(|it| top.contains_rect(it))
        );
    }
}
