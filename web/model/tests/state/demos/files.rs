//! A demo's file opens as it was saved, whatever other programs have done to it, or the page says
//! what's wrong with it.

use crate::support::tab::{EXAM, Tab};
use engine::lab::lesson::read::BYTES_MAX;
use model::state::{
    address::{lesson_file::LessonFile, link, own_lesson_parts},
    demo::{DeckMsg, deck::Deck},
    msg::{LessonMsg, Msg},
    ui::notice::{Flaw, Noticed},
};

/// A file that the last release has saved, without an end line.
pub const RELEASED: &str = include_str!("640cb80e.md");

fn deck() -> Deck {
    Deck::parse(RELEASED).expect("a demo")
}

fn both_formats() -> [String; 2] {
    [RELEASED.into(), deck().to_string()]
}

fn open(bytes: impl Into<Vec<u8>>) -> Tab {
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("demo.md".into(), bytes.into()));
    tab
}

fn flaws(tab: &Tab) -> Vec<Flaw> {
    match tab.notice() {
        Some(Noticed::Flawed(flaws)) => flaws,
        None => Vec::new(),
        Some(other) => panic!("{other:?}"),
    }
}

fn each_line(text: &str, change: impl Fn(&str) -> String) -> String {
    text.lines().map(|line| change(line) + "\n").collect()
}

/// Makes the quotes and dashes of the commands and of the head typographic.
fn after_word(text: &str) -> String {
    each_line(text, |line| {
        if line.starts_with("## ") || line.starts_with("speaker note") {
            return line.into();
        }
        let line = line.replace(" \"", " “").replace('"', "”").replace(" '", " ‘");
        line.replace('\'', "’").replace("---", "—").replace(" --", " –")
    })
}

#[test]
fn the_released_format_is_still_that_of_links_and_the_storage() {
    assert_eq!(deck().to_lesson(), RELEASED);
    let mut tab = Tab::open(&format!("lesson=own.1{}", own_lesson_parts(RELEASED)));
    tab.edit(DeckMsg::Edit);
    assert!(tab.state.stage.is_editing());
    assert_eq!((tab.deck(), tab.notice()), (deck(), None));
}

#[test]
fn a_file_that_another_program_has_changed_opens_in_the_editor_as_it_was() {
    for text in both_formats() {
        let quoted = each_line(&text, |line| format!("> {line}").trim_end().into());
        let marked = format!("\u{feff}{text}");
        let utf16 = |to: fn(u16) -> [u8; 2]| Vec::from_iter(marked.encode_utf16().flat_map(to));
        let texts = [
            text.clone(),
            text.trim_end().into(),
            format!("\u{feff}\n\n{text}\n \n"),
            text.replace('\n', " \t\n"),
            text.replace('\n', "\r"),
            text.replace('\n', "\r\r\n"),
            text.replace("\n\n", "\n"),
            text.replace(' ', "\u{a0}"),
            after_word(&text),
            each_line(&text, |line| format!("    {line}")),
            format!("Hi,\n---\nmy demo for Monday:\n\n{text}\n-- \nAnna\n"),
            format!("Here it is:\n```markdown\n{text}```\nHave fun!"),
            format!("Anna wrote:\n{}\nThanks!", each_line(&quoted, |line| format!("> {line}"))),
            each_line(&after_word(&text), |line| format!("> {line}")),
        ];
        let wide = [utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)];
        for (at, bytes) in texts.iter().map(|it| it.as_bytes().to_vec()).chain(wide).enumerate() {
            let tab = open(bytes);
            assert_eq!(tab.notice(), None, "file {at}");
            assert!(tab.state.stage.is_editing(), "file {at}");
            assert_eq!(tab.deck(), deck(), "file {at}");
        }
        assert!(link::pasted(&quoted).is_some());
    }
}

#[test]
fn curly_quotes_only_stay_in_a_value_that_had_them() {
    let with = |command: &str| RELEASED.replace("put pet \"guinea pig\"", command);
    for (command, is_certain) in [
        (r#"put pet '{"name": "Tom"}'"#, true),
        (r#"put pet "叫“猫”吗""#, true),
        (r#"put "a b" "" --prev-kv"#, true),
        (r#"put pet "it's""#, false),
    ] {
        let whole = with(command);
        let guess = Flaw::Guessed { line: 48, command: command.into() };
        let damaged = open(after_word(&whole));
        assert_eq!(Some(damaged.deck()), Deck::parse(&whole), "{command}");
        assert_eq!(flaws(&damaged), Vec::from_iter((!is_certain).then_some(guess)), "{command}");
    }

    let whole = with(r#"put pet "“it’s” — so""#);
    let tab = open(whole.clone());
    assert_eq!((Some(tab.deck()), tab.notice()), (Deck::parse(&whole), None));
}

#[test]
fn a_cut_after_the_head_is_noticed_unless_an_old_file_ends_with_a_whole_slide() {
    // one slide of each kind, with characters of several bytes
    let whole =
        Deck { slides: [0, 6, 9, 11, 18].map(|at| deck().slides[at].clone()).into(), ..deck() };
    for (text, has_end_line) in [(whole.to_lesson(), false), (whole.to_string(), true)] {
        let first = text.find(if has_end_line { "\n## " } else { "@57 " }).expect("a slide") + 1;
        // a cut within a character isn't UTF-8, and is refused as that
        for left in (first..text.trim_end().len()).filter_map(|length| text.get(..length)) {
            let file = LessonFile::from_text(left);
            if !has_end_line && left.trim_end().ends_with("picture play: last action") {
                assert_eq!(file.flaws, [], "{left}");
                continue;
            }

            assert!(matches!(file.flaws[..], [Flaw::Cut { .. }]), "{:?}: {left}", file.flaws);
            for (at, slide) in
                Deck::parse(&file.text).iter().flat_map(|it| it.slides.iter().enumerate())
            {
                let saved = &whole.slides[at];
                assert_eq!((&slide.caption, &slide.script), (&saved.caption, &saved.script));
            }
        }
    }
}

#[test]
fn the_whole_slides_of_a_cut_file_open_with_a_warning() {
    let tab = open(&RELEASED[..RELEASED.find("hed.\n").expect("the crash")]);
    assert_eq!(flaws(&tab), [Flaw::Cut { line: 130 }]);
    assert!(tab.state.stage.is_editing());
    assert_eq!(tab.deck().slides, deck().slides[..18]);

    let tab = open(&RELEASED[..120]);
    assert!(
        matches!(flaws(&tab)[..], [Flaw::Cut { .. }]) && tab.state.stage.guide.session().is_none()
    );
}

#[test]
fn a_file_that_isnt_utf_8_is_refused_with_its_line() {
    let mut run = Tab::led();
    run.script("put Cafe 1");
    let run = link::share_text(run.state.stage.lab.timeline()).expect("a text");
    let lesson = "---\ntitle: Où\nminutes: 1\ncluster: 1\n---\n## A\nCafe\n".to_string();

    // GBK, Shift JIS, Windows-1251, Mac Roman, Windows-1252, and an apostrophe of Windows
    let words = [
        &b"\xc1\xbd\xb8\xf6"[..],
        b"\x94\x4c",
        b"\xea\xee\xf2",
        b"Caf\x8e",
        b"Caf\xe9",
        b"it\x92s",
    ];
    for text in both_formats().into_iter().chain([lesson, run.clone()]) {
        let (before, after) = text.split_once("Caf").expect("the word");
        let cause = format!("line {} isn't valid UTF-8", before.matches('\n').count() + 1);
        for word in words {
            let bytes = [before.as_bytes(), word, after.as_bytes()].concat();
            let mut tab = Tab::open("");
            match text == run {
                true => tab.send(Msg::Load("a.etcdscope".into(), bytes)),
                false => tab.lesson(LessonMsg::File("a.md".into(), bytes)),
            }

            let notice = tab.notice();
            let names_it =
                matches!(&notice, Some(Noticed::Refused(_, why)) if why.starts_with(&cause));
            assert!(names_it && tab.state.stage.guide.session().is_none(), "{word:?}: {notice:?}");
        }
    }
}

#[test]
fn a_demo_that_the_editor_cant_hold_plays_and_names_the_line() {
    for text in both_formats() {
        let edited = text.replace("speaker note: Ask", "Ask");
        let line = 1 + edited.lines().position(|line| line.starts_with("Ask")).expect("it's there");
        let tab = open(edited);
        assert_eq!(flaws(&tab), [Flaw::NotEditable { line }]);
        assert_eq!((tab.session().lesson.steps.len(), tab.state.stage.is_editing()), (6, false));

        let tab = open(format!("{text}\n## Questions?\nAsk away.\n"));
        assert_eq!(flaws(&tab), [Flaw::NotEditable { line: text.lines().count() + 3 }]);
        assert_eq!(tab.session().lesson.steps.len(), 7);
    }
    assert_eq!(open(EXAM).notice(), None);
}

#[test]
fn a_demo_of_the_largest_size_can_be_saved_and_opened() {
    let mut largest = deck();
    largest.slides[11].notes += &"x".repeat(BYTES_MAX - RELEASED.len());
    for text in [largest.to_string(), largest.to_string().replace('\n', "\r\r\n")] {
        let tab = open(text);
        assert_eq!(tab.notice(), None);
        assert!(tab.deck() == largest);
    }
}
