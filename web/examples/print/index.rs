//! The index of the pages. Like *Learn*, it has the first lesson and then the topics.

use crate::html::Page;
use engine::lab::lesson::{
    Lesson, LessonKind, Piece,
    course::{CLASS, FIRST_LESSON},
};
use model::{
    state::learn::{library::Course, topics::Topic},
    text::Words,
};
use web::ui::prose::escape;

pub fn page(words: Words, course: &Course) -> Page {
    let text = &words.print;
    let mut body = format!("<h1>{}</h1><p>{}</p>\n", escape(text.index), escape(text.about));
    for first in course.lessons.iter().filter(|lesson| lesson.name == FIRST_LESSON) {
        body += &format!(
            "<div class=\"card\">{}</div>\n",
            lead(first, &words.learn.start_here(first.minutes))
        );
    }

    let topics = course.topics.iter().map(|it| topic(words, it));
    body += &format!("<div class=\"topics\">{}</div>\n", String::from_iter(topics));

    let others = course.lessons.iter().filter(|lesson| {
        !matches!(lesson.kind, LessonKind::Lesson | LessonKind::List) && lesson.name != CLASS
    });
    body += &format!(
        "<h2>{}</h2><ul>{}<li><a href=\"teachers.html\">{}</a></li></ul>\n",
        escape(text.collections),
        String::from_iter(others.map(|lesson| format!("<li>{}</li>", link(lesson)))),
        escape(text.teachers),
    );
    Page {
        name: "index".into(),
        title: text.index.into(),
        description: text.about.into(),
        preview: None,
        is_listed: true,
        body,
    }
}

fn topic(words: Words, topic: &Topic) -> String {
    let Some((main, more)) = topic.lessons.split_first() else { return String::new() };
    format!(
        "<section class=\"card\"><h2>{}</h2><p>{}</p>{}<ul>{}</ul></section>\n",
        escape(&topic.title),
        escape(&String::from_iter(topic.summary.iter().map(Piece::text))),
        lead(main, &words.learn.main_lesson(main.minutes)),
        String::from_iter(more.iter().map(|lesson| format!("<li>{}</li>", link(lesson)))),
    )
}

fn lead(lesson: &Lesson, label: &str) -> String {
    format!("<p><small>{}</small><b>{}</b></p>", escape(label), link(lesson))
}

fn link(lesson: &Lesson) -> String {
    format!("<a href=\"{}.html\">{}</a>", lesson.name, escape(&lesson.title))
}
