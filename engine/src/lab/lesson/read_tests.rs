//! Tests of the reader of lessons.

use super::read::*;
use super::{PicturePart, Piece, Step, View};
use crate::base::MachineId;

const HEAD: &str = "---\ntitle: A\nminutes: 5\ncluster: 3 --seed=7\n---\n";

#[test]
fn a_line_is_read_in_pieces() {
    let plain = |text: &str| Piece::Plain(text.into());
    assert_eq!(
        paragraph("**Two** say `get a` to {n1}.").unwrap(),
        [
            Piece::Strong("Two".into()),
            plain(" say "),
            Piece::Code("get a".into()),
            plain(" to "),
            term("n1".into()),
            plain("."),
        ]
    );
}

#[test]
fn bold_text_may_have_a_term_in_it() {
    let strong = |text: &str| Piece::Strong(text.into());
    assert_eq!(
        paragraph("**Ask {n1}.**").unwrap(),
        [strong("Ask "), term("n1".into()), strong(".")]
    );
    assert_eq!(paragraph("**a { b**").unwrap(), [strong("a { b")]);
}

#[test]
fn text_before_the_head_is_ignored() {
    let text = format!("\u{feff}\n\n{HEAD}## A\nexpect: key a = \"b c\"\n");
    let lesson = read("a", &text).expect("it is a lesson");
    assert_eq!(lesson.steps[0].expect[0].to_string(), "key a = \"b c\"");
}

#[test]
fn answers_are_shuffled_by_the_number_in_the_head() {
    let question =
        "## A\npredict: What?\n+ leader :: 1 :: 1\n- split :: 2 :: 2\n- broken :: 3 :: 3\n";
    let order = |head: &str| {
        let lesson = read("a", &format!("{head}{question}{question}{question}")).expect(head);
        let questions = lesson.steps.iter().flat_map(|step| &step.predict);
        let texts = questions.flat_map(|predict| &predict.choices).flat_map(|it| &it.text);
        texts.map(Piece::text).collect::<String>()
    };
    assert_eq!(order(HEAD), "123123123");
    let shuffled = |seed: u64| order(&HEAD.replace("title", &format!("shuffle: {seed}\ntitle")));
    assert_eq!(shuffled(1), shuffled(1));
    assert!((1..9).any(|seed| shuffled(seed) != shuffled(seed + 1)));
}

#[test]
fn a_mistake_has_its_line_and_a_remedy() {
    let wrong = [
        ("", 1),
        ("---\ntitle: A\n---\n", 3),
        ("text", 6),
        ("## A\nlab: crsh n1", 7),
        ("## A\nexpect: king n1", 7),
        ("## A\nshow: cellar", 7),
        ("## A\npredict: What?\n- leader :: yes", 8),
        ("## A\n- leader :: yes", 7),
        ("## A\nhint: no", 7),
        ("## A\ndemo: cluster 3", 7),
        ("## A\nreal life: slow", 7),
        ("## A\nreal life: slow :: `get a` :: wait :: javascript:alert(1)", 7),
        ("## A\nLab: crash n1", 7),
        ("## A\nexpect：leader", 7),
        ("## A\ngoal:now", 7),
        ("## A\nan `open end", 7),
    ];
    for (text, line) in wrong {
        let text = if line > 3 { format!("{HEAD}{text}") } else { text.to_string() };
        let mistake = read("a", &text).expect_err(&text);
        assert_eq!(mistake.line, line, "{text}: {mistake}");
        assert!(!mistake.remedy.is_empty(), "{mistake}");
    }
    let marks = "- leader :: one leads\n".repeat(ITEMS_MAX + 1);
    let mistake = read("a", &format!("{HEAD}## A\ngoal: Do it.\n{marks}")).expect_err("too many");
    assert_eq!(mistake.line, 8 + ITEMS_MAX);
    let long = format!("{HEAD}## A\n{}", "x".repeat(BYTES_MAX));
    assert!(read("a", &long).is_err());
    assert!(read("a", &format!("{HEAD}{}", "## A\n".repeat(STEPS_MAX + 1))).is_err());
}

/// Returns a step with these lines before its task, and after it.
fn task(before: &str, after: &str) -> Step {
    let text = format!("{HEAD}## A\n{before}\ngoal: Do it.\n{after}\n");
    read("a", &text).expect(&text).steps.remove(0)
}

#[test]
fn a_picture_view_replaces_show_in_one_figure() {
    let Step { figure, result, story_member, .. } = task("picture view: pages", "show: logs n2");
    assert_eq!((figure.view, figure.member), (View::Database, None));
    assert_eq!((result.view, result.member), (View::Rows, Some(MachineId(2))));
    assert_eq!(story_member, Some(MachineId(2)));
    assert_eq!(task("", "").figure.view, View::Ring);
}

#[test]
fn a_result_keeps_the_lists_that_it_does_not_replace() {
    let first = "picture members: n1\npicture keys: a\npicture without: terms";
    let result = task(first, "picture keys: b").result;
    assert_eq!(result.cast.members, Some(vec![MachineId(1)]));
    assert_eq!(result.cast.keys, Some(vec!["b".into()]));
    assert_eq!(result.without, [PicturePart::Terms]);
    assert_eq!(task(first, "picture without: wal").result.without, [PicturePart::Wal]);
}

#[test]
fn what_a_member_leaves_out_is_not_missing_from_the_rows_of_its_result() {
    use PicturePart::{Details, Log, MemberLogs};
    let without = |view| {
        let first = format!("show: {view}\npicture without: log | details");
        task(&first, "picture view: rows").result.without
    };
    assert_eq!(without("inside n1"), [Log]);
    assert_eq!(without("ring"), [Log, Details, MemberLogs]);
}

#[test]
fn a_demo_line_is_the_last_side_figure_and_starts_its_own_cluster() {
    let text = "---\ntitle: T\nminutes: 1\ncluster: 5 --seed=2\n---\n## A\nlab: put pet cat\n\
        demo: Cut a line. :: run until leader\nside figure: after this step\nlab: get pet";
    let lesson = read("own", text).expect("a lesson");
    let labs = Vec::from_iter(lesson.steps[0].side_figures.iter().map(|it| it.step.lab.join("; ")));
    assert_eq!(labs, ["get pet", "cluster 5 --seed=2; run until leader"]);
    assert_eq!(lesson.steps[0].side_figures[1].step.text, [[Piece::Plain("Cut a line.".into())]]);
}
