//! The tree of branches below the stage.

use crate::{
    render::{has, render},
    support::tab::Tab,
};
use model::{present::branches::BranchesView, text::Words};
use web::views::timeline;
use yew::{html::ChildrenProps, prelude::*};

#[component]
fn Part(props: &ChildrenProps) -> Html {
    props.children.clone()
}

#[test]
fn the_branches_are_one_line_until_you_open_them() {
    let mut tab = Tab::led();
    tab.script("put a 1; undo; put a 2; undo; put a 3; branch 2");
    let view = BranchesView::new(tab.state.stage.lab.timeline(), None).expect("three branches");

    let children = timeline::tree(Words::EN, &view, &Callback::noop());
    let html = render::<Part>(ChildrenProps { children });
    has(&html, &["<details class=\"branches\"><summary>Branch 2 of 3</summary>", "put a 3"]);
}
