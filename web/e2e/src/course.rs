//! The lessons in their files.

use crate::{Browser, browser::Answer};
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

/// Returns a teacher's lesson in which each step has a write, a question, and text below its figure.
pub fn long_lesson(steps: usize) -> String {
    let head = "---\ntitle: Long\nminutes: 90\ncluster: 3 --seed=7\n---\n";
    let steps = (1..=steps).map(|step| {
        format!(
            "## Step {step}\nWe write {step}.\nlab: run until leader; put key {step}\nshow: rows\n\
             predict: What does a get say?\n+ prints {step} :: The new value. :: It's committed.\n\
             - answer failed :: An error. :: Nothing is broken.\nthen: get key\npicture: here\nIt was {step}.\n"
        )
    });
    format!("{head}{}", String::from_iter(steps))
}

impl Browser {
    /// Scrolls to an article's section, counted from 1, and returns its selector once its figure is drawn.
    pub async fn scroll_to_section(&self, number: usize) -> Answer<String> {
        let section = format!(".section[data-section='{number}']");
        self.sees(&section, "").await?;
        self.act(&format!("document.querySelector(\"{section}\").scrollIntoView()")).await?;
        self.sees(&format!("{section} .figure:not([aria-busy])"), "").await?;
        Ok(section)
    }

    /// Moves the slider of the figure in use to its end, if it has one.
    pub async fn slide_to_end(&self) -> Answer {
        self.act(
            "(it => it && (it.value = it.max, it.dispatchEvent(new Event('input', { bubbles: true }))))
                (document.querySelector('.in-use [type=range]:enabled'))",
        )
        .await
    }
}
