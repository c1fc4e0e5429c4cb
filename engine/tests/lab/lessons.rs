//! Plays every lesson. Its statements about the cluster must be true, its goals must be reachable, and it must be the same in
//! every language.

use engine::{
    etcd::etcdctl::parse::value::node,
    lab::lesson::{Figure, Lesson, Step, knob::Knob, play, read::read},
};
use std::{collections::BTreeMap, fs, path::Path};

/// Returns the lessons by language and name.
pub fn lessons() -> BTreeMap<(String, String), Lesson> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/lessons");
    let files = |folder: &Path| -> Vec<_> {
        let entries = fs::read_dir(folder).expect("the lessons are there").flatten();
        entries.map(|entry| entry.path()).collect()
    };
    let name = |path: &Path| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let all = files(&folder).into_iter().flat_map(|language| {
        files(&language).into_iter().map(move |path| {
            let text = fs::read_to_string(&path).expect("a lesson is text");
            let lesson = read(&name(&path), &text);
            let lesson = lesson.unwrap_or_else(|mistake| panic!("{}: {mistake}", path.display()));
            ((name(&language), name(&path)), lesson)
        })
    });
    all.collect()
}

/// If a change of the engine makes a sentence of a lesson untrue, this test names it.
#[test]
fn every_statement_in_the_lessons_is_true() {
    let all = lessons();
    assert!(all.len() >= 28, "there are {} lessons", all.len());
    let wrong = all.iter().flat_map(|(name, lesson)| {
        play::review(lesson).into_iter().map(move |what| format!("{name:?}: {what}"))
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// `kept_lessons/` has the lessons and the template of each release, and an exam. People still have copies of these.
#[test]
fn lessons_of_earlier_releases_open_without_a_warning() {
    let kept = [
        include_str!("../kept_lessons/b35d698.md"),
        include_str!("../kept_lessons/5ee817bf.md"),
        include_str!("../kept_lessons/872ccacf.md"),
        include_str!("../kept_lessons/fca0bebe.md"),
        include_str!("../kept_lessons/adf0f144.md"),
        include_str!("../kept_lessons/640cb80e.md"),
        include_str!("../kept_lessons/288e8e1d.md"),
        include_str!("../kept_lessons/1891b249.md"),
    ];
    let files =
        kept.iter().flat_map(|all| all.split("=== ").filter_map(|file| file.split_once('\n')));
    let found = Vec::from_iter(files.map(|(name, text)| {
        let lesson = read(name, text).expect(name);
        (name, play::untrue(&lesson))
    }));
    let warned: Vec<_> = found.iter().filter(|(_, untrue)| !untrue.is_empty()).collect();
    assert!(found.len() == 266 && warned.is_empty(), "{} lessons: {warned:#?}", found.len());
}

#[test]
fn a_field_with_a_capital_letter_is_named_whatever_follows_it() {
    let text =
        "---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## A\nLab: run until leader\nSome text.\n";
    let mistake = read("a", text).expect_err("it's mistyped").to_string();
    assert!(mistake.contains("write lab: in small letters"), "{mistake}");
}

/// Returns the parts of a step that are the same in every language, which is everything except its text.
fn bones(step: &Step) -> String {
    let Step { term, lab, expect, story_steps, story_member, made_of, old_addresses, .. } = step;
    let references = (story_steps, story_member, made_of, old_addresses);
    let predict = step.predict.as_ref().map(|predict| {
        let choices = predict.choices.iter().map(|it| format!("{} {}", it.right, it.clause));
        (choices.collect::<Vec<_>>(), &predict.then)
    });
    let goal = step.goal.as_ref().map(|goal| {
        let marks = goal.marks.iter().map(|(clause, _)| clause.to_string());
        (marks.collect::<Vec<_>>(), &goal.conditions, &goal.solution, &goal.wrong)
    });
    let figures = (step.paragraphs_above, [&step.figure, &step.result].map(figure_bones));
    let sides = Vec::from_iter(step.side_figures.iter().map(|it| (it.start, bones(&it.step))));
    format!("{term:?} {lab:?} {expect:?} {predict:?} {goal:?} {references:?} {figures:?} {sides:?}")
}

/// The same for a knob, without the words of its values.
fn knob_bones(knob: Option<&Knob>) -> String {
    let positions = knob.iter().flat_map(|knob| &knob.positions);
    let positions =
        positions.map(|it| (&it.lab, &it.then, it.sentence.as_ref().map(|it| &it.clauses)));
    format!("{:?} {:?}", Vec::from_iter(positions), knob.map(|it| it.start))
}

fn figure_bones(figure: &Figure) -> String {
    let button = figure.button.as_ref().map(|_| String::new());
    let knob = knob_bones(figure.knob.as_ref());
    let starts = Vec::from_iter(figure.captions.iter().map(|caption| &caption.from));
    let rest = Figure { button, knob: None, captions: Vec::new(), ..figure.clone() };
    format!("{rest:?} {knob} {starts:?}")
}

#[test]
fn lessons_are_the_same_in_every_language() {
    let all = lessons();
    for ((language, name), lesson) in &all {
        let other = all.get(&("en".to_string(), name.clone())).expect("English has it too");
        assert_eq!(lesson.steps.len(), other.steps.len(), "{language}/{name}");
        assert_eq!(lesson.cluster, other.cluster, "{language}/{name}");
        for (step, other) in lesson.steps.iter().zip(&other.steps) {
            assert_eq!(bones(step), bones(other), "{language}/{name}: {}", step.title);
        }
    }
    let count = |language: &str| all.keys().filter(|(of, _)| of == language).count();
    assert_eq!(count("en"), count("zh"));
}

#[test]
fn every_term_is_explained() {
    let all = lessons();
    let glossary = &all[&("en".to_string(), "glossary".to_string())];
    assert!(glossary.steps.len() >= 80, "{} terms", glossary.steps.len());
    let is_known = |name: &str| {
        name.starts_with("Msg")
            || node(name).is_ok()
            || glossary.steps.iter().any(|step| step.term.as_deref() == Some(name))
    };
    for (place, lesson) in &all {
        let unknown: Vec<&str> =
            lesson.terms().into_iter().filter(|name| !is_known(name)).collect();
        assert!(unknown.is_empty(), "{place:?}: {unknown:?}");
    }
}

/// If the right answer were often at the same place, readers would learn the place instead of the subject.
#[test]
fn right_answers_are_spread_over_all_positions() {
    let lessons = lessons();
    let steps = lessons.values().flat_map(|lesson| &lesson.steps);
    let (mut places, mut with_three) = (BTreeMap::new(), 0);
    for predict in steps.flat_map(|step| &step.predict) {
        let place = predict.choices.iter().position(|choice| choice.right).expect("one is right");
        *places.entry(place).or_insert(0) += 1;
        with_three += usize::from(predict.choices.len() >= 3);
    }
    let all: usize = places.values().sum();
    assert!(places.values().all(|count| count * 100 <= all * 45), "{places:?} of {all}");
    assert!(with_three * 3 >= all * 2, "{with_three} of {all} have three answers");
}

#[test]
fn a_violation_from_an_earlier_scene_is_not_reported_again() {
    let lessons = lessons();
    let (_, lesson) = lessons.iter().find(|((_, name), _)| name.starts_with("08-")).unwrap();
    let is_news = |step| {
        let (timeline, began) = play::scene(lesson, step);
        timeline.violations().iter().any(|violation| violation.moment > began)
    };
    assert_eq!([0, 1, 2, 3, 4].map(is_news), [false, true, false, false, false]);
}

/// A lesson by a stranger can't keep the page busy, because work that records nothing uses up the room as well.
#[test]
fn no_lesson_lasts_for_ever() {
    let long = "lab: cluster 9; run until leader; run 50s\n".to_string();
    let lines = |line: &str| format!("lab: {}\n", [line; 4000].join("; "));
    for work in [
        "lab: run 1h\n".to_string(),
        "expect: logged nobody\n".repeat(4000),
        lines("why"),
        lines("crash n2; restart n2"),
        lines("seek 0; run 50s"),
        lines("cluster 3"),
    ] {
        let text = format!("---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## A\n{long}{work}");
        let lesson = read("a", &text).expect("a lesson");
        let found = play::untrue(&lesson);
        assert!(found.len() == 1 && found[0].contains("too much"), "{found:?}");
        assert!(play::at(&lesson, 0).is_full() || work.starts_with("expect"), "{}", &work[..20]);
    }
}
