//! Answers of earlier releases open in their tasks, as links and as stored work. An honest one keeps
//! its ticks, whatever has become of the goal.

use crate::support::tab::{LESSONS, Tab, Window};
use engine::{
    base::hash::sum::fnv1a,
    lab::{
        lesson::{
            Lesson, Step,
            course::{CHALLENGES, EARLIER_TASKS, FIRST_LESSON, LECTURE},
            play,
            read::read,
        },
        script::Command,
    },
    sim::{MomentId, timeline::Timeline},
};
use model::state::{
    address::link::of_run,
    learn::library::Course,
    lesson::session::{LessonSession, Phase},
    msg::{LessonMsg, Msg},
};
use serde_json::{Value, json};
use std::rc::Rc;

const OLDEST: &str = include_str!("../../../../engine/tests/kept_lessons/872ccacf.md");
const OLDER: &str = include_str!("../../../../engine/tests/kept_lessons/fca0bebe.md");
const WITH_COLOURS: &str = include_str!("../../../../engine/tests/kept_lessons/adf0f144.md");
const WITH_PETS: &str = include_str!("../../../../engine/tests/kept_lessons/640cb80e.md");
const WITH_NARROWED_GOALS: &str = include_str!("../../../../engine/tests/kept_lessons/288e8e1d.md");
const WITH_KNOBS: &str = include_str!("../../../../engine/tests/kept_lessons/1891b249.md");

/// A task as a release had it.
struct ReleasedTask {
    lesson: Rc<Lesson>,
    step: usize,
}

/// A run in which the release saw its goal reached.
struct Answer {
    run: Timeline,
    since: MomentId,
    reached_at: MomentId,
}

fn tasks(release: &str) -> Vec<ReleasedTask> {
    steps(release, |step| step.goal.is_some())
}

fn steps(release: &str, is_wanted: fn(&Step) -> bool) -> Vec<ReleasedTask> {
    let files = release.split("=== ").filter_map(|file| file.split_once('\n'));
    let is_ours =
        |name: &str| [FIRST_LESSON, LECTURE].contains(&name) || name.starts_with(char::is_numeric);
    let mut tasks = Vec::new();
    for (name, text) in files.filter(|(name, _)| is_ours(name)) {
        let lesson = Rc::new(read(name.trim_end_matches(".md"), text).expect(name));
        let steps = (0..lesson.steps.len()).filter(|at| is_wanted(&lesson.steps[*at]));
        tasks.extend(steps.map(|step| ReleasedTask { lesson: lesson.clone(), step }));
    }
    tasks
}

fn released(address: &str) -> ReleasedTask {
    tasks(WITH_PETS).into_iter().find(|task| task.address() == address).expect(address)
}

impl ReleasedTask {
    fn address(&self) -> String {
        format!("{}.{}", self.lesson.name, self.step + 1)
    }

    fn solution(&self) -> String {
        self.lesson.steps[self.step].goal.as_ref().expect("a task").solution.join("; ")
    }

    fn answer(&self, lines: &str) -> Answer {
        let mut run = play::at(&self.lesson, self.step);
        let since = run.cursor();
        lines.split("; ").for_each(|line| play::run(&mut run, line));
        Answer { since, reached_at: run.cursor(), run }
    }

    fn link(&self, Answer { run, since, reached_at }: &Answer) -> String {
        let run = of_run(run, &[]).expect("it can be shared");
        format!("{run}&lesson={}.{since}.{reached_at}", self.address())
    }

    /// Returns the checksum by which the release recognized its stored work.
    fn checksum(&self) -> u64 {
        let step = &self.lesson.steps[self.step];
        // those releases wrote the short name
        let cluster = Command::Cluster(self.lesson.cluster.clone()).to_string();
        let mut lines = vec![cluster.replace("--version=3.7.4", "--version=3.7")];
        let earlier = if self.lesson.apart { &[] } else { &self.lesson.steps[..self.step] };
        lines.extend(earlier.iter().flat_map(Step::whole).cloned());
        lines.extend(step.lab.iter().cloned());
        if let Some(question) = &step.predict {
            lines.extend(question.then.iter().cloned());
            lines.extend(question.choices.iter().map(|choice| choice.clause.to_string()));
        }
        lines.extend(step.goal.iter().flat_map(|it| &it.marks).map(|it| it.0.to_string()));
        fnv1a(lines.join("\n").as_bytes())
    }

    /// Opens the task in a browser in which the release has stored this answer as solved.
    fn open_stored(&self, answer: &Answer) -> Tab {
        let mut sender = Tab::open(&self.link(answer));
        sender.lesson(LessonMsg::Hint);
        sender.send(Msg::Remember);

        let name = format!("etcdscope-work-{}", self.address());
        let mut work: Value =
            serde_json::from_str(&sender.window.profile.storage.borrow()[&name]).expect("work");
        work["task"] = json!(self.checksum());
        work["answers"] = json!({
            "has_acted": true, "reached": [true], "since": answer.since,
            "reached_at": answer.reached_at,
        });

        let window = Window::default();
        let solved = json!({ self.address(): 3 }).to_string();
        let stored = [(name, work.to_string()), ("etcdscope-solved".into(), solved)];
        window.profile.storage.borrow_mut().extend(stored);
        Tab::open_in(window, &format!("lesson={}", self.address()))
    }
}

#[test]
fn a_link_to_any_task_that_was_solved_in_a_release_is_still_solved() {
    let releases = [OLDEST, OLDER, WITH_COLOURS, WITH_PETS, WITH_NARROWED_GOALS, WITH_KNOBS];
    let all = Vec::from_iter(releases.into_iter().flat_map(tasks));
    for task in &all {
        let tab = Tab::open(&task.link(&task.answer(&task.solution())));
        assert_eq!(tab.session().phase(), Phase::Solved, "{}", task.address());
    }
    assert_eq!(all.len(), 196);
}

/// If this fails, add the released goal to `earlier-goals.txt`, or the task to `earlier-tasks.md`.
#[test]
fn stored_work_on_any_released_task_opens_with_its_ticks() {
    let releases = [WITH_COLOURS, WITH_PETS, WITH_NARROWED_GOALS, WITH_KNOBS];
    let all = Vec::from_iter(releases.into_iter().flat_map(tasks));
    for task in &all {
        let answer = task.answer(&task.solution());
        let tab = task.open_stored(&answer);

        let parts = tab.session().step().goal.as_ref().expect("a task").marks.len();
        assert_eq!(tab.state.stage.lab.timeline().acts(), answer.run.acts(), "{}", task.address());
        assert_eq!(tab.session().answers.reached, vec![true; parts], "{}", task.address());
    }
    assert_eq!(all.len(), 136);
}

/// If this fails, and the step still asks the same, add its line to `earlier-steps.txt`.
#[test]
fn a_stored_guess_at_any_step_of_the_last_releases_is_still_there() {
    let asking = |release| steps(release, |step| step.predict.is_some() || step.goal.is_some());
    let all = Vec::from_iter([WITH_NARROWED_GOALS, WITH_KNOBS].into_iter().flat_map(asking));
    let mut lost = Vec::new();
    for released in &all {
        let address = format!("lesson={}", released.address());
        let mut tab = Tab::open(&address);
        let rights = |step: &Step| {
            Vec::from_iter(step.predict.iter().flat_map(|it| &it.choices).map(|it| it.right))
        };
        let guess = tab.session().step().predict.as_ref().map(|_| 1);
        assert_eq!(rights(tab.session().step()), rights(&released.lesson.steps[released.step]));

        tab.lesson(guess.map_or(LessonMsg::Hint, LessonMsg::Guess));
        tab.send(Msg::Remember);
        let name = format!("etcdscope-work-{}", released.address());
        let mut storage = tab.window.profile.storage.borrow_mut();
        let mut work: Value = serde_json::from_str(&storage[&name]).expect("work");
        work["task"] = json!(released.checksum());
        storage.insert(name, work.to_string());
        drop(storage);

        let answers = tab.beside(&address).session().answers.clone();
        if (answers.guess, answers.hint) != (guess, guess.is_none()) {
            lost.push(format!("{} {:x}", released.address(), released.checksum()));
        }
    }
    assert!(all.len() > 300 && lost.is_empty(), "of {}:\n{}", all.len(), lost.join("\n"));
}

#[test]
fn a_false_win_loses_its_ticks_but_not_its_work_or_its_mark() {
    let task = released("12-a-put.6");
    let answer = task.answer("put size 1; run 300ms; crash n2; crash n3");

    let mut tab = task.open_stored(&answer);
    assert_eq!(tab.state.stage.lab.timeline().acts(), answer.run.acts());
    assert_eq!(tab.session().answers.reached, [true, false]);
    assert_eq!(tab.state.library.progress.solved[&task.address()], Some(3));
    assert_ne!(Tab::open(&task.link(&answer)).session().phase(), Phase::Solved);

    tab.script("put pet bee --endpoints=n1");
    assert_eq!(tab.session().phase(), Phase::Solved);
}

#[test]
fn an_answer_that_was_copied_at_the_very_moment_of_its_win_keeps_its_ticks() {
    let task = released("03-revision-two.4");
    let answer = task.answer("crash leader; run until became-leader");
    assert_eq!(Tab::open(&task.link(&answer)).session().phase(), Phase::Solved);
}

#[test]
fn each_earlier_version_of_a_task_judges_the_runs_that_began_in_it() {
    let version = |value: &str| {
        format!(
            "## A\nmade of: 04-deleted.4\nlab: cluster 3 --seed=7; run until leader; put a {value}\n\
             goal: B\n- changed b :: it\ntick if: applied b = {value}\n"
        )
    };
    let head = "---\ntitle: A\nminutes: 1\ncluster: 3\napart: yes\n---\n";
    let earlier = format!("{head}{}{}", version("1"), version("2"));
    let file = Course::read(&format!("=== {EARLIER_TASKS}\n{earlier}"));
    let versions = file.lessons[0].clone();

    for (start, write, is_done) in [(0, "1", true), (1, "2", true), (1, "1", false)] {
        let task = ReleasedTask { lesson: versions.clone(), step: start };
        let Answer { run, since, reached_at } = task.answer(&format!("put b {write}"));

        let mut session = LessonSession::new(released("04-deleted.4").lesson, 3, true);
        session.earlier_tasks = Some(versions.clone());
        (session.answers.since, session.answers.reached_at) = (since, Some(reached_at));
        session.adopt_run(&run);
        assert_eq!(
            (session.earlier_task, session.phase() == Phase::Solved),
            (Some(start), is_done)
        );
    }
}

#[test]
fn answers_that_were_copied_in_a_release_open_in_their_tasks_with_all_ticks() {
    let answers = include_str!("../saved_runs/adf0f144-answers.json");
    let answers: [Value; 3] = serde_json::from_str(answers).expect("three answers");
    for answer in answers {
        let tab = Tab::open(answer["hash"].as_str().expect("a link"));
        let LessonSession { answers, .. } = tab.session();
        let ticks = answers.reached.iter().filter(|is_reached| **is_reached).count();

        assert_eq!(answer["name"], tab.session().address());
        assert_eq!(answer["ticks"], format!("{ticks} of {}", answers.reached.len()));
        assert!(tab.session().phase() == Phase::Solved && !answers.is_solved);
    }
}

#[test]
fn copied_answers_to_tasks_and_challenges_open_as_solved() {
    let files = [
        include_str!("../saved_answers/640cb80e.json"),
        include_str!("../saved_answers/288e8e1d.json"),
        include_str!("../saved_answers/1891b249.json"),
    ];
    let read = |file| serde_json::from_str::<Vec<Value>>(file).expect("a list of answers");
    let answers = files.map(read).concat();
    assert_eq!(answers.len(), 9 + 49 + 49);

    for answer in answers {
        let tab = Tab::open(answer["hash"].as_str().expect("a link"));
        assert!(
            tab.session().phase() == Phase::Solved && !tab.session().answers.is_solved,
            "{}",
            answer["name"]
        );
    }
}

/// Prints an answer to each task and challenge of this version, as *Copy my answer* gives it:
/// `cargo test --test model new_answers -- --ignored --nocapture`.
#[test]
#[ignore = "makes a new file for saved_answers/"]
fn new_answers_are_printed_for_the_kept_folder() {
    let mut answers = Vec::new();
    for lesson in LESSONS.with(|course| course.lessons.clone()).iter() {
        for (step, number) in lesson.steps.iter().zip(1..) {
            let is_task = step.goal.is_some() && lesson.name != EARLIER_TASKS;
            if !is_task && lesson.name != CHALLENGES {
                continue;
            }

            let name = format!("{}.{number}", lesson.name);
            let mut tab = Tab::open(&format!("lesson={name}"));
            if tab.session().is_undecided() {
                // the first call plays the question's result, and the second skips to its end
                tab.lesson(LessonMsg::See);
                tab.lesson(LessonMsg::See);
            }
            let lines = tab.session().step().goal.clone().expect("a task").solution;
            for line in &lines {
                tab.script(line);
            }
            tab.wait(1000.0);
            assert_eq!(tab.session().phase(), Phase::Solved, "{name}");
            answers.push(json!({ "name": name, "lines": lines, "hash": tab.share() }));
        }
    }
    println!("{}", serde_json::to_string_pretty(&answers).expect("plain data"));
}
