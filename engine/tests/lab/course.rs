//! The course as a whole: its topics, its questions, its old addresses, and the class that's made of its steps.

use super::lessons::lessons;
use engine::lab::lesson::{
    Choice, Lesson, Predict, Step,
    course::{CLASS, COURSE, FIRST_LESSON, LECTURE, SHORT_COURSE, arrange, moved},
    play,
    read::read,
};
use std::collections::BTreeSet;

const LANGUAGES: [&str; 2] = ["en", "zh"];

/// Returns the files of a language, as they're written.
fn written(language: &str) -> Vec<Lesson> {
    lessons().into_iter().filter(|((of, _), _)| of == language).map(|(_, it)| it).collect()
}

fn named<'a>(all: &'a [Lesson], name: &str) -> &'a Lesson {
    all.iter().find(|lesson| lesson.name == name).expect(name)
}

#[test]
fn nine_topics_have_each_lesson_once() {
    for language in LANGUAGES {
        let all = arrange(written(language));
        let topics = &named(&all, COURSE).steps;
        let listed = topics.iter().flat_map(|it| &it.made_of);
        let listed = Vec::from_iter(listed.filter(|name| is_numbered(name)));
        let lessons = Vec::from_iter(all.iter().filter(|it| is_numbered(&it.name)));
        assert_eq!(listed, lessons.iter().map(|it| &it.name).collect::<Vec<_>>());
        assert_eq!((topics.len(), lessons.len()), (9, 33));
        for lesson in lessons {
            let is_whole = !lesson.topic.is_empty() && (4..=10).contains(&lesson.steps.len());
            assert!(is_whole, "{language}/{}", lesson.name);
        }
    }
}

fn is_numbered(name: &str) -> bool {
    name.starts_with(|sign: char| sign.is_ascii_digit())
}

/// Returns the first lesson, and the main lesson of each topic.
fn core(all: &[Lesson]) -> Vec<&Lesson> {
    let main = named(all, COURSE).steps.iter().map(|topic| &*topic.made_of[0]);
    [FIRST_LESSON].into_iter().chain(main).map(|name| named(all, name)).collect()
}

#[test]
fn the_core_course_takes_less_than_two_and_a_half_hours() {
    let all = written("en");
    let minutes = Vec::from_iter(core(&all).iter().map(|lesson| lesson.minutes));
    assert_eq!(minutes.len(), 10);
    assert!(minutes.iter().sum::<u64>() < 150, "{minutes:?}");
}

#[test]
fn every_third_step_of_the_core_has_something_to_do() {
    let all = arrange(written("en"));
    let mut idle = Vec::new();
    for lesson in core(&all) {
        let is_active = Vec::from_iter(lesson.steps.iter().map(|step| {
            step.with_sides().any(|it| it.goal.is_some() || it.figure.knob.is_some())
                || step.figure.button.is_some()
                || step.title == "Your cluster"
        }));
        let starts = is_active.windows(3).enumerate().filter(|(_, it)| !it.contains(&true));
        idle.extend(starts.map(|(at, _)| format!("{}.{}", lesson.name, at + 1)));
    }
    assert_eq!(idle, [""; 0]);
}

/// Returns the percentage of questions that a student wins who picks one of the answers with the highest score, at random.
fn share(questions: &[&Predict], score: impl Fn(&Choice) -> i64) -> usize {
    let wins = questions.iter().map(|question| {
        let best = question.choices.iter().map(&score).max();
        let picks: Vec<&Choice> =
            question.choices.iter().filter(|it| Some(score(it)) == best).collect();
        1200 * picks.iter().filter(|it| it.right).count() / picks.len()
    });
    wins.sum::<usize>().div_ceil(12 * questions.len())
}

#[test]
fn few_questions_can_be_guessed_from_the_length_or_form_of_the_answers() {
    for language in LANGUAGES {
        let all = written(language);
        let questions: Vec<&Predict> =
            all.iter().flat_map(|it| &it.steps).flat_map(|it| &it.predict).collect();
        let shares = [
            share(&questions, |it| -(it.length() as i64)),
            share(&questions, |it| it.length() as i64),
            share(&questions, |it| i64::from(!it.has_reason())),
        ];
        println!(
            "{language}: {} questions; shortest, longest, without a reason: {shares:?}",
            questions.len()
        );
        assert!(
            questions.len() >= 100 && shares.iter().all(|it| *it <= 45),
            "{language}: {shares:?}"
        );
    }
}

/// Returns what stored work and links depend on: the commands, and the clauses of the question.
fn task(step: &Step) -> Vec<String> {
    let choices = step.predict.iter().flat_map(|it| &it.choices).map(|it| it.clause.to_string());
    step.whole().cloned().chain(choices).collect()
}

/// Returns the first lesson and the numbered ones in a file of `kept_lessons`.
fn released(kept: &str) -> Vec<Lesson> {
    let files = kept.split("=== ").filter_map(|it| it.split_once('\n'));
    let numbered = files.filter(|(name, _)| *name == FIRST_LESSON || is_numbered(name));
    numbered.map(|(name, text)| read(name.trim_end_matches(".md"), text).expect(name)).collect()
}

/// The released lessons had colours as values.
fn with_pets(text: &str) -> String {
    let pets = [
        ("color", "pet"),
        ("blue", "cat"),
        ("red", "dog"),
        ("green", "fox"),
        ("white", "owl"),
        ("gold", "bee"),
        ("black", "yak"),
        ("lime", "elk"),
        ("pink", "hen"),
    ];
    // the n of an escaped line break is no part of a word
    let text = text.replace("\\n", "\\0");
    let words = text
        .as_bytes()
        .chunk_by(|one, next| one.is_ascii_alphabetic() == next.is_ascii_alphabetic());
    words
        .map(|word| str::from_utf8(word).expect("whole characters"))
        .map(|word| pets.iter().find(|(colour, _)| *colour == word).map_or(word, |(_, pet)| pet))
        .collect::<String>()
        .replace("\\0", "\\n")
}

/// Returns how many steps a release had, and those whose commands or clauses differ in more than their colours.
fn changed_steps(kept: &str) -> (usize, Vec<String>) {
    let all = written("en");
    let mut count = 0;
    let mut changed = Vec::new();
    // Figure 8 needs an entry of the same size as before
    let kept = kept.replace("n1 n2 n5; put color blue", "n1 n2 n5; put color hamster");
    for old in released(&with_pets(&kept)) {
        let new = named(&all, &old.name);
        assert_eq!(new.cluster, old.cluster, "{}", old.name);
        for (at, step) in old.steps.iter().enumerate() {
            let same = &new.steps[at];
            if task(same) != task(step) || same.expect != step.expect {
                changed.push(format!("{}.{}", old.name, at + 1));
            }
            count += 1;
        }
    }
    (count, changed)
}

/// The steps that got pets, a new question or a task for the mouse after 640cb80e.
const REWRITTEN: [(&str, &[usize]); 7] = [
    ("01-three-machines", &[4]),
    ("05-compacted", &[3, 4, 5]),
    ("07-taken-back", &[4]),
    ("16-lease-ttl", &[1, 2, 4, 5, 6, 8, 9, 10]),
    ("20-the-batch", &[4, 6]),
    ("25-segments", &[2, 3, 4, 5, 7, 8]),
    ("26-unsynced", &[4, 5, 6, 7]),
];

#[test]
fn every_released_step_has_its_address_its_commands_and_its_question() {
    let rewritten = Vec::from_iter(
        REWRITTEN
            .iter()
            .flat_map(|(name, steps)| steps.iter().map(move |at| format!("{name}.{at}"))),
    );
    assert_eq!(
        changed_steps(include_str!("../kept_lessons/640cb80e.md")),
        (212, rewritten.clone())
    );

    let others = |kept| {
        let (count, mut changed) = changed_steps(kept);
        changed.retain(|address| !rewritten.contains(address));
        (count, changed)
    };
    assert_eq!(others(include_str!("../kept_lessons/adf0f144.md")), (195, Vec::new()));
    assert_eq!(others(include_str!("../kept_lessons/fca0bebe.md")), (195, Vec::new()));

    let (count, changed) = others(include_str!("../kept_lessons/872ccacf.md"));
    assert_eq!(count, 187);
    // these two crashed a member that didn't have the watcher
    assert_eq!(changed, ["15-watch.2", "15-watch.3"]);
}

#[test]
fn the_released_lecture_and_short_course_have_their_steps_in_the_same_places() {
    let all = written("en");
    let steps = |lesson: &Lesson| {
        Vec::from_iter(lesson.steps.iter().map(|step| (step.made_of.clone(), task(step))))
    };
    // Slide 4 has another seed, with which the first pre-vote succeeds. On slide 29, the services
    // register before their caller starts.
    let added_to_lecture = [(4, 0, "cluster 3 --seed=4"), (29, 4, "run 1s")];
    for (name, added) in [(LECTURE, &added_to_lecture[..]), (SHORT_COURSE, &[])] {
        let mut files = include_str!("../kept_lessons/adf0f144.md").split("=== ");
        let text = files.find_map(|file| file.strip_prefix(name)?.strip_prefix('\n')).expect(name);
        let mut today = steps(named(&all, name));
        for (number, position, command) in added {
            assert_eq!(today[number - 1].1.remove(*position), *command);
        }
        assert_eq!(today, steps(&read(name, &with_pets(text)).expect(name)), "{name}");
    }
}

/// A step is the same if 872ccacf had its title there, or if it names its old address.
#[test]
fn every_address_of_an_earlier_release_opens_the_same_content() {
    let all = written("en");
    let last = released(include_str!("../kept_lessons/872ccacf.md"));
    let (mut count, mut lost) = (0, Vec::new());
    for lesson in released(include_str!("../kept_lessons/5ee817bf.md")) {
        let name = &*lesson.name;
        for (at, old) in lesson.steps.iter().enumerate() {
            let is_found = match last.iter().find(|it| it.name == name) {
                Some(same) => same.steps.get(at).is_some_and(|it| it.title == old.title),
                None => all.iter().filter_map(|it| moved(it, name, at)).count() == 1,
            };
            count += 1;
            lost.extend((!is_found).then(|| format!("{name}.{}: {}", at + 1, old.title)));
        }
    }
    assert_eq!((count, lost), (109, Vec::new()));
}

#[test]
fn the_class_has_every_step_that_its_notes_name_and_is_true() {
    for language in LANGUAGES {
        let files = written(language);
        let addresses: Vec<&String> =
            named(&files, CLASS).steps.iter().flat_map(|it| &it.made_of).collect();
        let all = arrange(written(language));
        let class = named(&all, CLASS);
        assert_eq!(class.steps.len(), addresses.len());
        assert_eq!(play::untrue(class), [""; 0]);
        for (at, address) in addresses.into_iter().enumerate() {
            let (name, number) = address.split_once('.').expect("a step");
            let own = play::at(named(&all, name), number.parse::<usize>().expect("a number") - 1);
            assert_eq!(play::at(class, at).world().digest(), own.world().digest(), "{address}");
        }
    }
}

#[test]
fn the_lecture_and_the_short_course_have_every_step_that_they_name_and_are_true() {
    let files = written("en");
    let all = arrange(written("en"));
    for name in [LECTURE, SHORT_COURSE] {
        let count: usize = named(&files, name).steps.iter().map(|it| it.made_of.len().max(1)).sum();
        let whole = named(&all, name);
        assert_eq!(whole.steps.len(), count);
        assert!(whole.steps.iter().all(|step| step.made_of.is_empty()));
        assert_eq!(play::untrue(whole), [""; 0]);
    }
}

#[test]
fn every_slide_of_the_released_lecture_leads_to_one_of_today() {
    let files = include_str!("../kept_lessons/fca0bebe.md").split("=== ");
    let text = files.filter_map(|it| it.strip_prefix("lecture\n")).next().expect("the lecture");
    let old = read("lecture", text).expect("it still opens");
    let count: usize = old.steps.iter().map(|it| it.made_of.len().max(1)).sum();

    for language in LANGUAGES {
        let all = written(language);
        let slides = (0..count).filter_map(|at| moved(named(&all, LECTURE), "lecture", at));
        assert_eq!((count, slides.collect::<BTreeSet<_>>().len()), (31, 31));
    }
}

#[test]
fn every_lesson_has_its_summary_in_both_languages() {
    for ((language, name), lesson) in lessons() {
        if is_numbered(&name) || [FIRST_LESSON, LECTURE].contains(&&*name) {
            assert!(lesson.learned.len() >= 2, "{language}/{name}");
            assert!(lesson.apart || !lesson.newest_release.is_empty(), "{language}/{name}");
        }
    }
}

#[test]
fn a_wrong_direction_for_a_picture_is_named_with_its_line() {
    for (line, mistake) in [
        ("picture view: disk", "there's no view called disk"),
        ("picture from: start", "no story has a step called start"),
        ("picture axis: index", "there's no such axis"),
        ("picture without: terms | disks", "a picture has no part disks"),
        ("picture until: soon", "this isn't a clause"),
        ("picture quote: c1 | c2 | c3", "this line has more than 2 parts"),
    ] {
        let text = format!("---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## A\n{line}\n");
        let found = read("a", &text).expect_err(line).to_string();
        assert!(found.starts_with(&format!("line 7: {mistake}")), "{found}");
    }
}
