//! The course as a whole: its chapters, its bets, its old addresses, and the class that's made of its steps.

use super::lessons::lessons;
use engine::lab::lesson::{
    Choice, Lesson, Piece, Predict,
    course::{CLASS, COURSE, arrange, moved},
    play,
    read::read,
};

const LANGUAGES: [&str; 2] = ["en", "zh"];

/// Returns the files of a language, as they're written.
fn written(language: &str) -> Vec<Lesson> {
    lessons().into_iter().filter(|((of, _), _)| of == language).map(|(_, it)| it).collect()
}

fn named<'a>(all: &'a [Lesson], name: &str) -> &'a Lesson {
    all.iter().find(|lesson| lesson.name == name).expect(name)
}

#[test]
fn six_chapters_have_each_of_thirty_lessons_once_with_its_topic() {
    for language in LANGUAGES {
        let all = arrange(written(language));
        let chapters = &named(&all, COURSE).steps;
        let listed: Vec<&String> = chapters.iter().flat_map(|it| &it.made_of).collect();
        let lessons: Vec<&Lesson> = all.iter().filter(|it| !it.apart).collect();
        assert_eq!(listed, lessons.iter().map(|it| &it.name).collect::<Vec<_>>());
        assert_eq!((chapters.len(), lessons.len()), (6, 30));
        for lesson in lessons {
            let is_whole = !lesson.topic.is_empty() && (4..=8).contains(&lesson.steps.len());
            assert!(is_whole, "{language}/{}", lesson.name);
        }
    }
}

#[test]
fn no_step_has_more_than_ninety_words() {
    let mut long = Vec::new();
    for lesson in written("en").iter().filter(|it| !it.apart) {
        for step in &lesson.steps {
            let count = |text: &Vec<Piece>| {
                text.iter().map(Piece::text).collect::<String>().split_whitespace().count()
            };
            let words: usize = step.text.iter().map(count).sum();
            long.extend((words > 90).then(|| format!("{}, {}: {words}", lesson.name, step.title)));
        }
    }
    assert_eq!(long, [""; 0]);
}

/// Returns the percentage of bets that a student wins who picks one of the answers with the highest score, at random.
fn share(bets: &[&Predict], score: impl Fn(&Choice) -> i64) -> usize {
    let wins = bets.iter().map(|bet| {
        let best = bet.choices.iter().map(&score).max();
        let picks: Vec<&Choice> = bet.choices.iter().filter(|it| Some(score(it)) == best).collect();
        1200 * picks.iter().filter(|it| it.right).count() / picks.len()
    });
    wins.sum::<usize>().div_ceil(12 * bets.len())
}

#[test]
fn few_bets_can_be_guessed_from_the_length_or_form_of_the_answers() {
    for language in LANGUAGES {
        let all = written(language);
        let bets: Vec<&Predict> =
            all.iter().flat_map(|it| &it.steps).flat_map(|it| &it.predict).collect();
        let shares = [
            share(&bets, |it| -(it.length() as i64)),
            share(&bets, |it| it.length() as i64),
            share(&bets, |it| i64::from(!it.has_reason())),
        ];
        println!(
            "{language}: {} bets; shortest, longest, without a reason: {shares:?}",
            bets.len()
        );
        assert!(bets.len() >= 100 && shares.iter().all(|it| *it <= 45), "{language}: {shares:?}");
    }
}

/// A step is the same if it has its old title, or if it names its old address.
#[test]
fn every_address_of_a_released_step_opens_the_same_content() {
    let all = written("en");
    let kept =
        [include_str!("../kept_lessons/5ee817bf.md"), include_str!("../kept_lessons/872ccacf.md")];
    let files = kept.iter().flat_map(|all| all.split("=== ")).filter_map(|it| it.split_once('\n'));
    let released = files.filter(|(name, _)| name.starts_with(|sign: char| sign.is_ascii_digit()));
    let (mut count, mut lost) = (0, Vec::new());
    for (name, text) in released {
        let name = name.trim_end_matches(".md");
        for (at, old) in read(name, text).expect(name).steps.iter().enumerate() {
            let is_found = match all.iter().find(|it| it.name == name) {
                Some(same) => same.steps.get(at).is_some_and(|it| it.title == old.title),
                None => all.iter().filter_map(|it| moved(it, name, at)).count() == 1,
            };
            count += 1;
            lost.extend((!is_found).then(|| format!("{name}.{}: {}", at + 1, old.title)));
        }
    }
    assert_eq!((count, lost), (296, Vec::new()));
}

#[test]
fn the_class_has_every_step_that_its_notes_name_and_is_true() {
    for language in LANGUAGES {
        let files = written(language);
        let addresses: Vec<&String> =
            named(&files, CLASS).steps.iter().flat_map(|it| &it.made_of).collect();
        let all = arrange(files.clone());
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
