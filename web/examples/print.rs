//! `cargo run --example print -- FOLDER`: every lesson as a page without script, with pictures of what the cluster did.
//! A release build puts them beside the page. `xtask/src/page/paper.rs` adds their stylesheet.

#[path = "print/html.rs"]
mod html;
#[path = "print/lesson.rs"]
mod lesson;

use engine::lab::lesson::{
    Lesson,
    course::{CLASS, SHORT_COURSE},
    notes::{LessonKind, Notes},
    read::read_with_notes,
};
use html::Page;
use model::{
    state::{learn::library::Course, lesson::session::LessonSession},
    text::Words,
};
use std::{collections::BTreeMap, fs, path::Path, process::ExitCode, rc::Rc};
use web::ui::prose::escape;

fn main() -> ExitCode {
    let Some(folder) = std::env::args().nth(1) else {
        eprintln!("name the folder for the pages");
        return ExitCode::FAILURE;
    };
    match all(Path::new(&folder)) {
        Ok(count) => {
            println!("{count} pages");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn all(folder: &Path) -> Result<usize, String> {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut count = 0;
    for (short, words) in [("en", Words::EN), ("zh", Words::chinese())] {
        let place = folder.join(short);
        fs::create_dir_all(&place).map_err(|error| format!("{}: {error}", place.display()))?;
        let Course { lessons, notes, .. } = course(&sources.join("static/lessons").join(short))?;
        for one in lessons.iter().filter(|it| !it.is_list()) {
            let session = LessonSession::new(one.clone(), notes[&one.name].clone(), 0, true);
            let page = lesson::page(words, short, &session);
            // a lesson that was renamed stays at its old address too
            let old = one.steps.iter().flat_map(|step| &step.old_addresses);
            let old = old.filter_map(|address| address.strip_suffix(".1"));
            old.chain([&*one.name]).try_for_each(|name| write(&place, name, &page))?;
        }
        write(&place, "index", &index(words, &lessons, &notes))?;
        count += lessons.len();
    }
    Ok(count)
}

fn course(folder: &Path) -> Result<Course, String> {
    let files = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut paths: Vec<_> = files.flatten().map(|file| file.path()).collect();
    paths.sort();
    let lessons = paths.iter().map(|path| {
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        let text = fs::read_to_string(path).map_err(|error| format!("{name}: {error}"))?;
        read_with_notes(&name, &text).map_err(|mistake| format!("{name}: {mistake}"))?;
        Ok(format!("=== {name}\n{text}"))
    });
    Ok(Course::read(&lessons.collect::<Result<String, String>>()?))
}

fn write(folder: &Path, name: &str, page: &Page) -> Result<(), String> {
    let path = folder.join(format!("{name}.html"));
    fs::write(&path, page.text()).map_err(|error| format!("{}: {error}", path.display()))
}

/// Returns the page that lists all lessons and collections of a language.
fn index(words: Words, lessons: &[Rc<Lesson>], notes: &BTreeMap<String, Rc<Notes>>) -> Page {
    let text = &words.print;
    let mut page = Page::new(words.code(), text.index, text.about);
    page.add(&format!("<h1>{}</h1><p>{}</p>", escape(text.index), escape(text.about)));
    let list = |page: &mut Page, is_lesson: bool| {
        page.add("<ol>");
        for lesson in lessons.iter().filter(|lesson| {
            (notes[&lesson.name].kind == LessonKind::Lesson) == is_lesson
                && !lesson.is_list()
                && ![SHORT_COURSE, CLASS].contains(&&*lesson.name)
        }) {
            let (name, title) = (&lesson.name, escape(&lesson.title));
            page.add(&format!("<li><a href=\"{name}.html\">{title}</a></li>"));
        }
        page.add("</ol>");
    };
    list(&mut page, true);
    page.add(&format!("<h2>{}</h2>", escape(text.collections)));
    list(&mut page, false);
    page.add(&format!("<p><a href=\"teachers.html\">{}</a></p>", escape(text.teachers)));
    page
}
