//! The lessons in their files.

use std::fs;

/// The parts of a lesson that tests need.
pub struct Written {
    /// `07-taken-back`
    pub name: String,
    pub title: String,
    pub steps: usize,
}

/// Returns the lessons of a language, without collections and examples.
pub fn written(language: &str) -> Vec<Written> {
    let folder = crate::root().join("static/lessons").join(language);
    let files = fs::read_dir(folder).expect("the lessons are there").flatten();
    let lessons = files.filter_map(|file| {
        let text = fs::read_to_string(file.path()).expect("a lesson is text");
        let title = text.lines().find_map(|line| line.strip_prefix("title: "))?.to_string();
        let steps = text.lines().filter(|line| line.starts_with("## ")).count();
        let name = file.path().file_stem()?.to_string_lossy().into_owned();
        (!text.contains("\napart: yes") && !text.contains("\nkind: ")).then_some(Written {
            name,
            title,
            steps,
        })
    });
    let mut lessons: Vec<Written> = lessons.collect();
    lessons.sort_by(|one, other| one.name.cmp(&other.name));
    lessons
}
