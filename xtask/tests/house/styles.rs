//! The styles work in Safari 17.5, the oldest one that the page accepts. No test runs that browser.

use crate::source::root;
use std::{fs, path::Path};

/// Returns each line of the styles in a folder, after its file's name.
fn lines(folder: &Path) -> Vec<String> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder of styles") {
        let path = entry.expect("a file or a folder").path();
        if path.is_dir() {
            found.extend(lines(&path));
        } else if path.extension().is_some_and(|extension| extension == "css") {
            let text = fs::read_to_string(&path).expect("a stylesheet is text");
            found.extend(text.lines().map(|line| format!("{}: {line}", path.display())));
        }
    }
    found
}

#[test]
fn a_property_that_safari_only_knows_with_its_prefix_has_it() {
    for line in lines(&root().join("static/styles")) {
        for property in ["user-select:", "backdrop-filter:", "text-size-adjust:"] {
            let has_prefix = line.contains(&format!("-webkit-{property}"));
            assert!(has_prefix || !line.contains(property), "add -webkit-{property} to {line}");
        }
    }
}

#[test]
fn no_box_is_aligned_with_the_keyword_safe() {
    for line in lines(&root().join("static/styles")) {
        assert!(!line.contains(": safe "), "that needs Safari 17.6; use auto margins in {line}");
    }
}
