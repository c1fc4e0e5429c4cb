//! The articles that the page shows while its program loads, each for a wide and a narrow window.

use crate::html::{Edition, render};
use model::{
    present::figure::FigurePlan,
    state::{learn::library::Course, lesson::session::LessonSession},
};
use std::{ops::RangeInclusive, rc::Rc};
use web::{
    app::saved::{SavedArticle, SavedArticleProps},
    views::lesson::article::size,
};

/// The name of each file, and the width of the window that its pictures are drawn for.
const SHAPES: [(&str, i32); 2] = [("wide", 1366), ("narrow", 390)];
/// Beyond these, no figure changes any more, or no window exists.
const WINDOW_WIDTHS: RangeInclusive<i32> = 240..=820;

/// Returns the names and the texts of a lesson's files.
pub fn files(
    edition: Edition,
    course: &Rc<Course>,
    session: &LessonSession,
) -> [(String, String); 2] {
    let Edition { words, folder, .. } = edition;
    let name = &session.lesson.name;
    let sizes = Vec::from_iter(FigurePlan::of_lesson(session).iter().map(sizes)).join(",");

    SHAPES.map(|(shape, window_width)| {
        let props =
            SavedArticleProps { words, course: course.clone(), name: name.clone(), window_width };
        let page = render::<SavedArticle>(props);
        let inside = page.strip_prefix("<div class=\"page reading\">").expect("an article's page");
        let html = format!(
            "<div class=\"page reading saved\" lang=\"{}\" data-sizes='[{sizes}]'>{inside}",
            words.code()
        );
        (format!("{name}.{folder}.{shape}.html"), html)
    })
}

/// Returns as JSON the widths of the window at which a figure's size changes.
fn sizes(plan: &FigurePlan) -> String {
    let mut sizes = Vec::from_iter(WINDOW_WIDTHS.map(|from| {
        let width = size::width(from);
        (from, size::height(plan, None, width), size::stacks_control(plan, width))
    }));
    sizes.dedup_by_key(|(_, height, stacked)| (*height, *stacked));

    let objects = sizes.iter().map(|(from, height, stacked)| {
        format!(r#"{{"from":{from},"height":{height},"stacked":{stacked}}}"#)
    });
    format!("[{}]", Vec::from_iter(objects).join(","))
}
