//! The addresses that the core of the browser tests opens are all views, and all kinds of link.

use crate::support::tab::Tab;
use account::Part;
use model::state::ui::level::{Level, Tool};

fn addresses() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("../../e2e/tests/given/addresses.txt").lines();
    lines.filter(|line| !line.starts_with('#')).filter_map(|line| line.split(" | ").next())
}

/// Returns the names of an address's parts: `lesson` and `hall` for `lesson=a.2&hall`.
fn keys(address: &str) -> impl Iterator<Item = &str> {
    address.split('&').filter_map(|part| part.split('=').next())
}

#[test]
fn the_browser_tests_open_every_view() {
    let opened = Vec::from_iter(addresses().map(|address| Tab::open(address).state.stage.ui.level));
    let overviews =
        [Level::Cluster, Level::Rows, Level::Terms, Level::Lanes, Level::Programs, Level::Member];
    let parts = Part::ALL.iter().copied().map(Level::Part);
    let tools = Tool::ALL.iter().copied().map(Level::Tool);
    for level in overviews.into_iter().chain(parts).chain(tools) {
        assert!(opened.contains(&level), "add {level:?} to web/e2e/tests/given/addresses.txt");
    }
}

#[test]
fn the_browser_tests_open_every_kind_of_link_in_the_manual() {
    let (_, links) = include_str!("../../../docs/embedding.md").split_once("## Links").unwrap();
    let rows = links.lines().take_while(|line| !line.starts_with("## "));
    let first_cells = rows.filter_map(|row| row.strip_prefix("| ")?.split(" | ").next());
    let documented =
        Vec::from_iter(first_cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)));
    assert!(documented.len() > 20, "{documented:?}");

    for example in documented {
        // each view has a name of its own, and the other values are only examples
        let is_opened = |key: &str| addresses().flat_map(keys).any(|opened| opened == key);
        let has_view = !example.starts_with("view=") || addresses().any(|it| it == example);
        assert!(
            keys(example).all(is_opened) && has_view,
            "add a link like {example} to web/e2e/tests/given/addresses.txt"
        );
    }
}
