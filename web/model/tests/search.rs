//! The search, with the lessons that come with the page.
//!
//! The questions are in `questions/`. `CONFORMANCE_DIR` names a folder with another `learners.tsv`.

use crate::support::{root, tab::Tab};
use engine::lab::lesson::{Lesson, Piece, Step};
use model::{
    present::search::{AT_PROMPT, Edition, Index, MESSAGES, known, msg_of},
    state::{
        lab::{Lab, newest, terminal::scrollback::Found},
        learn::library::Course,
    },
    text::Words,
};
use std::{collections::BTreeMap, fs, path::PathBuf, rc::Rc};

/// Returns what can be found in a language.
fn shipped(language: &'static str) -> Edition {
    let files = fs::read_dir(root().join("static/lessons").join(language)).expect("the lessons");
    let mut paths: Vec<_> = files.flatten().map(|it| it.path()).collect();
    paths.sort();
    let file = |path: &PathBuf| {
        let name = path.file_stem().unwrap_or_default().display();
        format!("=== {name}\n{}", fs::read_to_string(path).expect("a text"))
    };
    let words = if language == "en" { Words::EN } else { Words::chinese() };
    words.searched(language, &Course::read(&String::from_iter(paths.iter().map(file))))
}

fn index() -> Index {
    Index::new(vec![shipped("en"), shipped("zh")])
}

/// Returns a place's name, such as `glossary:wal`, `06-reading.1`, or `06-reading.2-2` for that step's second figure.
fn address(Found { lesson, step, side, .. }: &Found) -> String {
    match &lesson.steps[*step].term {
        Some(term) => format!("{}:{term}", lesson.name),
        None if *side > 0 => format!("{}.{}-{}", lesson.name, step + 1, side + 1),
        None => format!("{}.{}", lesson.name, step + 1),
    }
}

/// Returns the places that the prompt shows.
fn places(index: &Index, text: &str, language: &str) -> Vec<String> {
    index.search(text, language, AT_PROMPT).iter().map(address).collect()
}

/// Asks a file's questions, and prints the misses and the shares. Each row has a question, its language, and the places that
/// answer it, or `none`, or `unrelated`. The places are model-labelled.
fn measure(path: PathBuf) {
    let index = index();
    let lab = Lab::new(newest(3, 7));
    let mut outcomes = BTreeMap::<&str, Vec<bool>>::new();
    let table = fs::read_to_string(path).expect("the questions");
    let mut run = Vec::new();
    for row in table.lines().skip(1) {
        let cells: Vec<&str> = row.split('\t').collect();
        let [question, language, right] = cells[..] else { panic!("not three cells: {row}") };
        if !lab.is_question(question) {
            run.push(question);
        }
        let found = places(&index, question, language);
        let (group, is_right) = match right {
            "none" => continue,
            "unrelated" => (right, found.is_empty()),
            _ => (language, right.split(' ').any(|place| found.iter().any(|it| it == place))),
        };
        if !is_right {
            println!("missed: {question}\n  found: {}\n  right: {right}", found.join(" "));
        }
        outcomes.entry(group).or_default().push(is_right);
    }
    let shares = outcomes.iter().map(|(group, all)| {
        let right = all.iter().filter(|it| **it).count();
        println!("{group}: {right} of {}", all.len());
        100 * right / all.len()
    });
    let least = shares.min().expect("some questions");
    assert!(least >= 80, "only {least} % are right");
    assert!(run.is_empty(), "taken for commands: {run:#?}");
}

#[test]
fn learners_find_a_right_place_among_the_first_three() {
    let folder = std::env::var_os("CONFORMANCE_DIR");
    let folder = folder.map_or(root().join("web/model/tests/questions"), PathBuf::from);
    measure(folder.join("learners.tsv"));
}

#[test]
fn common_questions_are_answered_and_unrelated_ones_are_not() {
    measure(root().join("web/model/tests/questions/more.tsv"));
    measure(root().join("web/model/tests/questions/unseen.tsv"));
}

/// Asks a file's questions. Returns for how many percent a right place is first, and among the first three.
fn shares(file: &str) -> (usize, usize) {
    let index = index();
    let table = fs::read_to_string(root().join("web/model/tests/questions").join(file))
        .expect("the questions");
    let ranks = table.lines().skip(1).map(|row| {
        let cells: Vec<&str> = row.split('\t').collect();
        let is_right = |place: &String| cells[2].split(' ').any(|right| right == place);
        places(&index, cells[0], cells[1]).iter().position(is_right)
    });
    let ranks: Vec<Option<usize>> = ranks.collect();

    let first = ranks.iter().filter(|rank| **rank == Some(0)).count();
    let found = ranks.iter().flatten().count();
    println!("{file}: {first} of {} first, {found} among the first three", ranks.len());
    (100 * first / ranks.len(), 100 * found / ranks.len())
}

#[test]
fn most_questions_find_a_right_place_first() {
    let (first, found) = shares("threads.tsv");
    assert!(first >= 65 && found >= 80, "{first} % first, {found} % among the first three");
}

/// These often describe a symptom in words that the course doesn't use, so fewer of them succeed.
#[test]
fn more_than_half_of_the_questions_from_public_threads_find_a_right_place_first() {
    let (first, found) = shares("public.tsv");
    assert!(first >= 55 && found >= 75, "{first} % first, {found} % among the first three");
}

/// The glossary's entries on members and Kubernetes were written with these in view.
#[test]
fn questions_from_threads_on_members_and_kubernetes_find_a_right_place_first() {
    let (first, found) = shares("members.tsv");
    assert!(first >= 85 && found >= 90, "{first} % first, {found} % among the first three");
}

/// These are of the same kind, but nothing was written or tuned for them.
#[test]
fn half_of_the_unseen_questions_on_members_and_kubernetes_find_a_right_place_first() {
    let (first, found) = shares("members-unseen.tsv");
    assert!(first >= 50 && found >= 70, "{first} % first, {found} % among the first three");
}

/// These were written from the titles of the three lessons alone.
#[test]
fn questions_about_kubernetes_and_members_find_their_lesson() {
    let index = index();
    let rows = include_str!("questions/operators.tsv").lines().skip(1);
    let mut missed = Vec::new();
    for row in rows.clone() {
        let cells: Vec<&str> = row.split('\t').collect();
        let found = places(&index, cells[0], cells[1]);
        if !found.iter().any(|place| place.starts_with(cells[2])) {
            missed.push(format!("{}: {}", cells[0], found.join(" ")));
        }
    }
    println!("missed: {missed:#?}");
    assert!(rows.count() - missed.len() >= 20, "{missed:#?}");
}

#[test]
fn a_name_from_the_raft_paper_finds_its_place_in_both_languages() {
    let index = index();
    for language in ["en", "zh"] {
        for (name, place) in [
            ("matchIndex", "glossary:match-index"),
            ("votedFor", "glossary:vote"),
            ("commitIndex", "glossary:commit"),
            ("lastApplied", "glossary:apply"),
            ("prevLogTerm", "07-taken-back.6"),
            ("InstallSnapshot", "25-segments.5"),
            // no text has this one, but its words
            ("scheduleLeaseCheckpoint", "glossary:lease-checkpoint"),
        ] {
            assert_eq!(
                places(&index, name, language).first().map(String::as_str),
                Some(place),
                "{name}"
            );
        }
    }
}

#[test]
fn a_question_about_a_term_gets_its_entry_first() {
    let index = index();
    for (language, question, term) in [
        ("en", "what is a WAL?", "wal"),
        ("en", "what's a quorum", "quorum"),
        ("en", "what are tombstones?", "tombstone"),
        ("en", "what is etcd?", "etcd"),
        ("en", "snapshot restore", "restore"),
        ("zh", "etcd 是什么？", "etcd"),
        ("zh", "谁是领导者", "leader"),
        ("zh", "什么是WAL？", "wal"),
        ("zh", "quorum", "quorum"),
    ] {
        assert_eq!(places(&index, question, language)[0], format!("glossary:{term}"));
    }
}

const PAST: &str = "=== past
---
title: Past
topic: compaction
minutes: 5
cluster: 3
---
## Old
You'd think that a compaction deletes your keys.
picture: here
predict: Does a compaction delete the key?
- key a gone :: Yes, it deletes my keys. :: Elsewhere a compaction deletes keys.
+ key a = 1 :: No. :: The compaction is over, and deletes no keys here.
then: run 1s
Why would a compaction delete your keys? It keeps each current value.
### A full database
side figure: after this step
answers: NOSPACE
Suppose that the quota never stops writes. How full would the database get?
picture: here
The quota refuses a put.
";

fn first_in_past(question: &str) -> Found {
    let index = Index::new(vec![Words::EN.searched("en", &Course::read(PAST))]);
    // the language that is asked for hasn't loaded
    let found = index.search(question, "zh", AT_PROMPT);
    found.into_iter().find(|it| it.lesson.name == "past").expect(question)
}

#[test]
fn the_quote_is_the_explanation_and_neither_the_setup_nor_a_choice_nor_a_question() {
    assert_eq!(first_in_past("compact deletes my keys?").sentence, "It keeps each current value.");
    assert_eq!(first_in_past("does the quota stop writes?").sentence, "The quota refuses a put.");
}

#[test]
fn a_side_figure_is_found_by_its_heading_its_text_and_its_own_answers() {
    for question in ["full database", "quota", "NOSPACE"] {
        let found = first_in_past(question);
        assert_eq!((address(&found).as_str(), &*found.title), ("past.1-2", "A full database"));
    }
}

#[test]
fn a_result_opens_its_side_figure() {
    let found = index().search("why does kubectl apply rarely conflict?", "en", 1);
    let mut tab = Tab::open("");
    tab.send(msg_of(&found[0]).expect("it opens"));
    assert_eq!(tab.address(), "lesson=31-kubectl-apply.6&figure=2");
    assert_eq!(tab.session().title(), found[0].title);
}

/// Returns the texts of a figure that may state a false belief: those before its question, and the wrong choices.
fn misleading(step: &Step) -> Vec<String> {
    let Some(predict) = &step.predict else { return Vec::new() };
    let setup = &step.text[..step.paragraphs_above.unwrap_or(step.text.len())];
    let wrong = predict.choices.iter().filter(|it| !it.right).flat_map(|it| [&it.text, &it.after]);
    let texts = wrong.chain(setup).chain([&predict.question]);
    texts.map(|text| text.iter().map(Piece::text).collect()).collect()
}

#[test]
fn asking_in_the_words_of_a_false_belief_never_quotes_it() {
    let index = index();
    let mut quotes = 0;
    for edition in ["en", "zh"].map(shipped) {
        for lesson in edition.lessons.iter().filter(|it| !it.apart) {
            for step in lesson.steps.iter().flat_map(Step::with_sides) {
                let texts = misleading(step);
                for found in index.search(&texts.join(" "), edition.language, 1) {
                    let quote = &found.sentence;
                    let is_misleading = texts.iter().any(|text| text.contains(quote));
                    let is_question = quote.ends_with(['?', '？']);
                    assert!(!is_misleading && !is_question, "{}: {quote}", address(&found));
                    quotes += 1;
                }
            }
        }
    }
    assert!(quotes > 150, "only {quotes} quotes");
}

/// Each of these shares its words with a place that says something else, or the opposite.
#[test]
fn the_first_quote_answers_a_question_that_is_easy_to_mistake() {
    let index = index();
    for row in include_str!("questions/mistakable.tsv").lines().skip(1) {
        let cells: Vec<&str> = row.split('\t').collect();
        let [question, language, places, pattern] = cells[..] else { panic!("not four: {row}") };
        let found = &index.search(question, language, 1)[0];
        let says = regex_lite::Regex::new(pattern).expect("a pattern");
        assert!(
            places.split(' ').any(|it| it == address(found)) && says.is_match(&found.sentence),
            "{question}: {}: {}",
            address(found),
            found.sentence
        );
    }
}

#[test]
fn a_name_from_etcds_source_finds_the_lesson_and_the_step() {
    let index = index();
    for language in ["en", "zh"] {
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
            let found = places(&index, text, language);
            assert!(found.iter().take(2).any(|it| it == address), "{text}: {found:?}");
        }
    }
}

/// Returns the title and the first paragraph of the first result.
fn first(index: &Index, question: &str) -> String {
    let found = index.search(question, "en", 1).into_iter().next().map(|hit| {
        let text = hit.lesson.steps[hit.step].text.first().into_iter().flatten().map(Piece::text);
        let title =
            if hit.lesson.apart { &hit.lesson.steps[hit.step].title } else { &hit.lesson.title };
        format!("{title}: {}", text.collect::<String>())
    });
    found.unwrap_or_default()
}

/// Returns the rows of a table with tabs, without its heading. A table in `CONFORMANCE_DIR` replaces ours.
fn rows(path: &str) -> Vec<Vec<String>> {
    let chosen = std::env::var_os("CONFORMANCE_DIR").map(|it| PathBuf::from(it).join(path));
    let ours = root().join("engine/tests/recorded").join(path);
    let text =
        fs::read_to_string(chosen.filter(|it| it.exists()).unwrap_or(ours)).expect("a table");
    text.lines().skip(1).map(|row| row.split('\t').map(str::to_string).collect()).collect()
}

#[test]
fn real_errors_get_the_right_entry_first() {
    let index = index();
    let questions = ["trouble/questions.tsv", "trouble/second/questions.tsv"].map(rows).concat();
    let is_wrong = |row: &&Vec<String>| {
        !regex_lite::Regex::new(&format!("(?i){}", row[4]))
            .expect("a pattern")
            .is_match(&first(&index, &row[0]))
    };
    let wrong: Vec<_> =
        questions.iter().filter(is_wrong).map(|row| (&row[0], first(&index, &row[0]))).collect();
    assert!(wrong.is_empty() && questions.len() > 20, "{wrong:#?}");
}

#[test]
fn messages_from_other_reports_get_their_entry() {
    let index = index();
    let reports = rows("trouble/reports.tsv");
    let answered = reports.iter().map(|row| (row, first(&index, &row[0])));
    let wrong: Vec<_> = answered.filter(|(row, answer)| !answer.starts_with(&row[1])).collect();
    assert!(wrong.is_empty() && reports.len() >= 30, "{wrong:#?}");
}

#[test]
fn the_search_does_not_guess() {
    let index = index();
    for unknown in [
        "etcdserver: zebra",
        "terminated",
        "resonance in the flux capacitor",
        "quor",
        "what is it?",
        "",
    ] {
        assert_eq!(first(&index, unknown), "", "{unknown}");
    }
    for (question, title) in
        [("why does my lease live longer after a restart?", "TTL"), ("etcdMembersDown", "lost TCP")]
    {
        let answer = first(&index, question);
        assert!(
            answer.split(": ").next().is_some_and(|it| it.contains(title)),
            "{question}: {answer}"
        );
    }
    assert!(places(&index, "数据库满了怎么办", "zh").contains(&"glossary:quota".into()));
}

#[test]
fn every_entry_is_whole_and_the_same_in_both_languages() {
    let [english, chinese] = ["en", "zh"].map(|language| shipped(language).lessons);
    let of =
        |all: &[Rc<Lesson>]| all.iter().find(|it| it.name == MESSAGES).cloned().expect("the table");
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
        known(&messages).wordings().len(),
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

#[test]
fn both_figures_of_the_raft_paper_are_found_by_their_numbers() {
    let index = index();
    for (question, language) in [("Figure 7", "en"), ("图 7", "zh"), ("论文图 7 谁能当选？", "zh")]
    {
        assert_eq!(places(&index, question, language)[0], "experiments.19", "{question}");
    }
    assert!(places(&index, "Figure 8", "en").contains(&"experiments.6".into()));
}

#[test]
fn controls_commands_and_examples_are_found() {
    let index = index();
    for (question, language, title) in [
        ("how do I undo my last command?", "en", "Undo"),
        ("how do I start this task again from scratch?", "en", "Start again"),
        ("reset", "en", "Start again"),
        ("save a screenshot", "en", "Share what you see"),
        ("怎么撤销", "zh", "撤销"),
        ("how do I change the leader?", "en", "leader transfer"),
        ("move-leader", "en", "move-leader"),
        (
            "two followers time out at the same moment, who gets the votes",
            "en",
            "Five candidates, five votes, no winner",
        ),
        ("a segment is deleted", "en", "A segment is deleted"),
        ("read in the minority", "en", "A read in the minority"),
    ] {
        let found = index.search(question, language, AT_PROMPT);
        let titles = Vec::from_iter(found.iter().map(|it| &*it.lesson.steps[it.step].title));
        assert!(titles.contains(&title), "{question}: {titles:?}");
    }
}

#[test]
fn the_glossary_says_what_raft_is() {
    let index = index();
    for (question, language) in [("what is raft", "en"), ("什么是 raft", "zh")] {
        assert_eq!(places(&index, question, language)[0], "glossary:raft", "{question}");
    }
}

#[test]
fn the_search_reads_the_first_lesson() {
    let found = places(&index(), "what happens if the leader dies", "en");
    assert!(found.iter().take(3).any(|place| place.starts_with("build-etcd.5")), "{found:?}");
}
