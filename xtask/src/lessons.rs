//! Collects the texts that the page loads on demand: one file for each language with all its lessons, and one with its words.
//! Also checks single lessons.

use crate::{
    page,
    setup::target_dir,
    step::{Outcome, cargo, cargo_for_all, root, run},
};
use std::{fs, path::Path, process::Command};

/// The folder of the lessons.
const FOLDER: &str = "static/lessons";

/// Returns each language with the text of all its lessons.
pub fn all() -> Outcome<Vec<(String, String)>> {
    let folder = root().join(FOLDER);
    let named = |path: &Path| path.file_stem().map(|name| name.to_string_lossy().into_owned());
    let files = |folder: &Path| -> Outcome<Vec<_>> {
        let entries = fs::read_dir(folder).map_err(|e| format!("{}: {e}", folder.display()))?;
        let mut paths: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
        paths.sort();
        Ok(paths)
    };
    let mut languages = Vec::new();
    for language in files(&folder)? {
        let mut text = String::new();
        for lesson in files(&language)? {
            let lines =
                fs::read_to_string(&lesson).map_err(|e| format!("{}: {e}", lesson.display()))?;
            // the page splits the text at these lines
            text += &format!("=== {}\n{lines}", named(&lesson).unwrap_or_default());
        }
        languages.push((named(&language).unwrap_or_default(), text));
    }
    Ok(languages)
}

/// Returns the words of each language, with its translations of the engine's phrases. `web/src/text` describes the format. Only a
/// release loads English, because other builds have it in the program.
fn words(release: bool) -> Outcome<Vec<(String, String)>> {
    let folder = root().join("web/src/text");
    let read = |name: &str| {
        let path = folder.join(name);
        fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))
    };
    // the groups come in the order of their list, whose lines read `page: page::PageWords,`
    let list = read("en/mod.rs")?;
    let groups = list.lines().filter(|line| line.ends_with("Words,"));
    let groups = groups.filter_map(|line| Some(line.split_once(':')?.0.trim()));
    let texts = groups.chain(["rules"]).map(|group| read(&format!("zh/{group}.txt")));
    let text = texts.collect::<Outcome<String>>()? + "=== phrases\n" + &read("zh/phrases.txt")?;
    let mut words = vec![("zh".into(), text)];
    if release {
        let printed = example("words")?.output().map_err(|e| format!("the English words: {e}"))?;
        let text = String::from_utf8_lossy(&printed.stdout) + "=== phrases\n";
        words.push(("en".into(), text.into_owned()));
    }
    Ok(words)
}

/// A file's name, its extension, and its content.
pub type Text = (String, &'static str, String);

/// Compiles one of the page's examples and returns the command that runs it. It prints texts for the page, or pages for paper.
pub fn example(name: &str) -> Outcome<Command> {
    let mut build = cargo_for_all("build");
    // with the build's ID, the page would be compiled again instead of being shared with the tests
    run(&format!("compile `{name}`"), build.args(["--example", name]).env_remove(page::BUILD_ID))?;
    Ok(Command::new(target_dir().join("debug/examples").join(name)))
}

/// Returns all texts that the page loads on demand.
pub fn texts(release: bool) -> Outcome<Vec<Text>> {
    let lessons = all()?.into_iter().map(|(of, text)| (format!("lessons-{of}"), "md", text));
    let words = words(release)?.into_iter().map(|(of, text)| (format!("words-{of}"), "txt", text));
    Ok(lessons
        .chain(words)
        .chain([crate::shell::text()?, crate::licenses::text()?, crate::programs::text()?])
        .collect())
}

/// Writes the texts beside the page, and the checksum of each into the page. An open page then notices a new deployment.
pub fn write(staging: &Path, texts: &[Text]) -> Outcome {
    let mut sums = String::new();
    for (name, end, text) in texts {
        let path = staging.join(format!("{name}.{end}"));
        fs::write(&path, text).map_err(|e| format!("{}: {e}", path.display()))?;
        sums += &format!("<meta name=\"sum-{name}\" content=\"{}\">\n", fnv1a(text));
    }
    let index = staging.join("index.html");
    let html = fs::read_to_string(&index).map_err(|e| format!("index.html: {e}"))?;
    let html = html.replacen("</head>", &(sums + "</head>"), 1);
    fs::write(&index, html).map_err(|e| format!("index.html: {e}"))
}

/// FNV-1a of 64 bits, as the page computes it. The tasks don't depend on the engine, so that they start at once.
fn fnv1a(text: &str) -> u64 {
    let add = |sum: u64, byte| (sum ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    text.bytes().fold(0xcbf2_9ce4_8422_2325, add)
}

/// `cargo xtask lesson check FILE…`
pub fn check(flags: &[String]) -> Outcome {
    let [verb, files @ ..] = flags else { return Err(USAGE.into()) };
    if verb != "check" || files.is_empty() {
        return Err(USAGE.into());
    }
    let mut example = cargo();
    example.args([
        "run",
        "--locked",
        "--quiet",
        "--package",
        "engine",
        "--example",
        "lesson",
        "--",
    ]);
    // the example runs in another folder, so it needs full paths
    let here = std::env::current_dir().map_err(|e| e.to_string())?;
    example.args(files.iter().map(|file| here.join(file)));
    run("play the lessons", &mut example)
}

const USAGE: &str = "write `cargo xtask lesson check FILE…`, such as static/lessons/en/*.md";
