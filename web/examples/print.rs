//! `cargo run --example print -- FOLDER [SITE]`: every lesson as a page without script, with pictures of what the cluster did.
//! A release build puts them beside the page. `xtask/src/page/paper.rs` adds their stylesheet and paints their previews.
//! `saved/` gets the articles that the page shows while its program loads.
//! With the site's address, there's also a sitemap, beside the folder.

#[path = "print/html.rs"]
mod html;
#[path = "print/index.rs"]
mod index;
#[path = "print/lesson.rs"]
mod lesson;
#[path = "print/saved.rs"]
mod saved;

use engine::lab::lesson::{LessonKind, read::read};
use html::{Edition, LANGUAGES, Page};
use model::{
    state::{learn::library::Course, lesson::session::LessonSession},
    text::Words,
};
use std::{fs, path::Path, process::ExitCode, rc::Rc};

fn main() -> ExitCode {
    let mut arguments = std::env::args().skip(1);
    let Some(folder) = arguments.next() else {
        eprintln!("name the folder for the pages");
        return ExitCode::FAILURE;
    };
    match all(Path::new(&folder), arguments.next().as_deref()) {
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

fn all(target: &Path, site: Option<&str>) -> Result<usize, String> {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/lessons");
    let mut listed = Vec::new();
    for ((folder, ..), words) in LANGUAGES.into_iter().zip([Words::EN, Words::chinese()]) {
        let edition = Edition { words, folder, site };
        let place = target.join(folder);
        let course = Rc::new(course(&sources.join(folder))?);
        for session in sessions(&course).filter(LessonSession::is_section) {
            for (name, html) in saved::files(edition, &course, &session) {
                write(&target.join("saved").join(name), &html)?;
            }
        }
        for (page, old_names) in pages(edition, &course) {
            let html = edition.html(&page);
            for name in old_names.iter().chain([&page.name]) {
                write(&place.join(format!("{name}.html")), &html)?;
            }
            if let Some(preview) = &page.preview {
                let name = format!("{}.html", edition.preview_name(&page));
                write(&target.join("previews").join(name), preview)?;
            }
            listed.extend(page.is_listed.then(|| edition.address(folder, &page.name)));
        }
        listed.push(edition.address(folder, "teachers"));
    }

    if let Some(site) = site {
        write(&target.with_file_name("sitemap.xml"), &sitemap(site, &listed))?;
    }
    Ok(listed.len())
}

/// Returns the first step of each lesson that gets a page.
fn sessions(course: &Course) -> impl Iterator<Item = LessonSession> {
    let lessons = course.lessons.iter().filter(|it| it.kind != LessonKind::List);
    lessons.map(|it| LessonSession::new(it.clone(), 0, true))
}

/// Returns each page with its earlier names, at which it stays too.
fn pages(edition: Edition, course: &Course) -> Vec<(Page, Vec<String>)> {
    let mut pages = vec![(index::page(edition.words, course), Vec::new())];
    for session in sessions(course) {
        let one = &session.lesson;
        let page = Page {
            name: one.name.clone(),
            title: one.title.clone(),
            description: lesson::description(one),
            preview: edition.site.and_then(|_| lesson::preview(edition.words, &session)),
            // a lecture's notes have the answers for a class, and the short course repeats lessons
            is_listed: !one.borrows_steps(),
            body: lesson::body(edition, &session),
        };

        let old = one.steps.iter().flat_map(|step| &step.old_addresses);
        let old = old.filter_map(|address| address.strip_suffix(".1"));
        pages.push((page, old.map(String::from).collect()));
    }
    pages
}

fn sitemap(site: &str, pages: &[String]) -> String {
    let addresses = [site].into_iter().chain(pages.iter().map(String::as_str));
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
        String::from_iter(addresses.map(|address| format!("<url><loc>{address}</loc></url>\n"))),
    )
}

fn course(folder: &Path) -> Result<Course, String> {
    let files = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut paths: Vec<_> = files.flatten().map(|file| file.path()).collect();
    paths.sort();
    let lessons = paths.iter().map(|path| {
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        let text = fs::read_to_string(path).map_err(|error| format!("{name}: {error}"))?;
        read(&name, &text).map_err(|mistake| format!("{name}: {mistake}"))?;
        Ok(format!("=== {name}\n{text}"))
    });
    Ok(Course::read(&lessons.collect::<Result<String, String>>()?))
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    let has_folder = path.parent().map_or(Ok(()), fs::create_dir_all);
    let written = has_folder.and_then(|()| fs::write(path, text));
    written.map_err(|error| format!("{}: {error}", path.display()))
}
