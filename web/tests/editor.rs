//! The editor of a demo, as HTML.

use crate::{
    render::{has, render},
    support::tab::Tab,
};
use model::{state::msg::LessonMsg, text::Words};
use web::views::lesson::editor;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct PageProps {
    content: Html,
}

#[component]
fn Page(props: &PageProps) -> Html {
    props.content.clone()
}

#[test]
fn the_editor_lists_each_slide_and_cuts_no_text() {
    let mut tab = Tab::open("");
    let file = include_str!("../model/tests/state/demos/640cb80e.md");
    tab.lesson(LessonMsg::File("demo.md".into(), file.into()));
    let html =
        render::<Page>(PageProps { content: editor(Words::EN, &tab.state, &Callback::noop()) });

    let count = |text| html.matches(text).count();
    assert_eq!(
        [count("type=\"checkbox\""), count("class=\"slide-card\""), count("class=\"fold\"")],
        [6, 1, 5]
    );
    has(&html, &["A put of city becomes revision 3.", "crash n1", "6 steps"]);
    assert_eq!(count("maxlength"), 0);
}
