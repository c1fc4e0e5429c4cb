//! "Got an error?" with the lessons that come with the page.

use super::{search::search, table};
use engine::lab::lesson::{Lesson, Piece, course::arrange, read::read};
use std::{fs, path::PathBuf, rc::Rc};

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns the lessons of a language.
pub(super) fn shipped(language: &str) -> Vec<Rc<Lesson>> {
    let files = fs::read_dir(root().join("static/lessons").join(language)).expect("the lessons");
    let mut paths: Vec<_> = files.flatten().map(|it| it.path()).collect();
    paths.sort();
    let lesson = |path: &PathBuf| {
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        read(&name, &fs::read_to_string(path).expect("a text")).expect("a lesson")
    };
    arrange(paths.iter().map(lesson).collect()).into_iter().map(Rc::new).collect()
}

#[test]
fn a_name_from_etcds_source_finds_the_lesson_and_the_step() {
    for language in ["en", "zh"] {
        let all = shipped(language);
        let deleted = if language == "en" {
            "when is a WAL segment deleted"
        } else {
            "WAL 段文件什么时候删除"
        };
        for (text, address) in [
            ("keyIndex", "18-generations.2"),
            ("ReadIndex", "06-reading.1"),
            (deleted, "25-segments.4"),
            ("WithRequireLeader", "27-a-cache.4"),
        ] {
            let hits = search(&all, text).into_iter().take(2);
            let found: Vec<_> =
                hits.map(|it| format!("{}.{}", it.lesson.name, it.step + 1)).collect();
            assert!(found.iter().any(|it| it == address), "{text}: {found:?}");
        }
    }
}

/// Returns the title and the first paragraph of the first result.
fn first(all: &[Rc<Lesson>], question: &str) -> String {
    let found = search(all, question).into_iter().next().map(|hit| {
        let text = hit.lesson.steps[hit.step].text.first().into_iter().flatten().map(Piece::text);
        format!("{}: {}", hit.title(), text.collect::<String>())
    });
    found.unwrap_or_default()
}

/// Returns the rows of a table with tabs, without its heading.
fn rows(path: &str) -> Vec<Vec<String>> {
    let text =
        fs::read_to_string(root().join("engine/tests/recorded").join(path)).expect("a table");
    text.lines().skip(1).map(|row| row.split('\t').map(str::to_string).collect()).collect()
}

#[test]
fn real_errors_get_the_right_entry_first() {
    let (all, questions) = (shipped("en"), rows("trouble/questions.tsv"));
    let is_wrong = |row: &&Vec<String>| {
        !regex_lite::Regex::new(&format!("(?i){}", row[4]))
            .expect("a pattern")
            .is_match(&first(&all, &row[0]))
    };
    let wrong: Vec<_> =
        questions.iter().filter(is_wrong).map(|row| (&row[0], first(&all, &row[0]))).collect();
    assert!(wrong.is_empty() && questions.len() > 20, "{wrong:#?}");
}

#[test]
fn messages_from_other_reports_get_their_entry() {
    let (all, reports) = (shipped("en"), rows("trouble/reports.tsv"));
    let answered = reports.iter().map(|row| (row, first(&all, &row[0])));
    let wrong: Vec<_> = answered.filter(|(row, answer)| !answer.starts_with(&row[1])).collect();
    assert!(wrong.is_empty() && reports.len() >= 30, "{wrong:#?}");
}

#[test]
fn the_search_does_not_guess() {
    let all = shipped("en");
    for unknown in
        ["etcdserver: zebra", "terminated", "resonance in the flux capacitor", "make me a sandwich"]
    {
        assert_eq!(first(&all, unknown), "", "{unknown}");
    }
    for (question, title) in [
        ("snapshot restore", "restore"),
        ("quorum", "quorum"),
        ("why does my lease live longer after a restart?", "TTL"),
        ("etcdMembersDown", "lost TCP"),
    ] {
        let answer = first(&all, question);
        assert!(
            answer.split(": ").next().is_some_and(|it| it.contains(title)),
            "{question}: {answer}"
        );
    }
    assert!(first(&shipped("zh"), "数据库满了怎么办").contains("配额"));
}

#[test]
fn every_entry_is_whole_and_the_same_in_both_languages() {
    let [english, chinese] = ["en", "zh"].map(shipped);
    let of = |all: &[Rc<Lesson>]| {
        all.iter().find(|it| it.name == table::MESSAGES).cloned().expect("the table")
    };
    for (step, other) in of(&english).steps.iter().zip(&of(&chinese).steps) {
        let (one, other) =
            (step.advice.as_ref().expect(&step.title), other.advice.as_ref().expect(&step.title));
        assert_eq!(
            (&one.says, one.causes.len(), &one.lesson),
            (&other.says, other.causes.len(), &other.lesson)
        );
        assert!(!one.causes.is_empty() && !one.command.is_empty(), "{}", step.title);
        assert!(
            one.lesson.is_empty() || english.iter().any(|it| it.name == one.lesson),
            "{}",
            step.title
        );
    }
    // a line with an unknown kind would be left out
    let messages = of(&english);
    let lines = messages.steps.iter().flat_map(|it| &it.advice).flat_map(|it| &it.says);
    assert_eq!(
        table::known(&messages).wordings().len(),
        lines.map(|it| it.split(" | ").count()).sum::<usize>()
    );
}

#[test]
fn every_error_of_our_own_terminal_is_known() {
    let known = engine::lab::incident::Known::read(engine::lab::incident::known::TABLE);
    let text = |path: PathBuf| fs::read_to_string(path).unwrap_or_default();
    let source = text(root().join("engine/src/etcd/server/api/error.rs"));
    let declared = source.lines().filter(|line| line.contains(" = ") && line.ends_with("\","));
    let mut errors: Vec<String> =
        declared.filter_map(|line| Some(line.split('"').nth(1)?.into())).collect();
    let recorded = root().join("engine/tests/recorded");
    let cases =
        fs::read_dir(recorded.join("cases")).expect("the cases").flatten().map(|it| it.path());
    for all in cases.chain([recorded.join("etcdctl-lines.jsonl")]).map(text) {
        let printed =
            all.split("Error: ").skip(1).filter_map(|it| it.lines().next()?.split("\\n").next());
        // that's the exit code of the visitor's own program
        errors.extend(
            printed.filter(|it| !it.starts_with("exit status")).map(|it| format!("Error: {it}")),
        );
    }
    assert!(errors.len() > 200);
    errors.retain(|error| known.entries(error).is_empty());
    assert_eq!(errors, [""; 0]);
}
