//! Collects the texts that the page loads on demand: one file for each language with all its lessons, and one with its words.
//! Also checks single lessons.

use crate::{
    setup::target_dir,
    step::{Outcome, cargo, cargo_for_all, root, run},
};
use std::{fs, path::Path, process::Command};
use wasmparser::{Parser, Payload};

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

/// Returns the Chinese words, with the translations of the engine's phrases. `web/src/text` describes the format.
fn chinese() -> Outcome<Text> {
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
    Ok(("words-zh".into(), "txt", text))
}

/// Returns the English words, which the compiler has put into a section of the program. Only a release loads them.
pub fn english(program: &[u8]) -> Outcome<Text> {
    const NAME: &str = "words-en";
    let mut parts = Parser::new(0).parse_all(program).map_while(Result::ok);
    let text = parts.find_map(|part| match part {
        Payload::CustomSection(section) if section.name() == NAME => Some(section.data()),
        _ => None,
    });
    let text = text.ok_or("the program has no English words: see web/src/text/section.rs")?;
    Ok((NAME.into(), "txt", String::from_utf8_lossy(text).into_owned()))
}

/// A file's name, its extension, and its content.
pub type Text = (String, &'static str, String);

/// Compiles an example and returns the command that runs it.
pub fn example(name: &str) -> Outcome<Command> {
    // Without the tool, cargo would compile a library that it shares with the page's macros in another way than for the tests, and
    // then the whole page again.
    let targets = ["--example", name, "--bin", "wasm-bindgen"];
    run(&format!("compile `{name}`"), cargo_for_all("build").args(targets))?;
    Ok(Command::new(target_dir().join("debug/examples").join(name)))
}

/// Returns the texts that every build of the page loads on demand.
pub fn texts() -> Outcome<Vec<Text>> {
    let lessons = all()?.into_iter().map(|(of, text)| (format!("lessons-{of}"), "md", text));
    let others =
        [chinese()?, crate::shell::text()?, crate::licenses::text()?, crate::programs::text()?];
    Ok(lessons.chain(others).collect())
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
