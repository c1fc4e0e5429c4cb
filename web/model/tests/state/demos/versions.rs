//! No edit of a demo is lost, whatever takes its place.

use super::files::RELEASED;
use crate::support::tab::{Tab, Window};
use engine::base::Rng;
use model::state::{
    address::{link::pack_to_keep, own_lesson_parts},
    demo::{DeckMsg, deck::Deck},
    msg::{LessonMsg, Msg},
    storage::device::NotStored,
    ui::{Dialog, notice::Noticed},
};
use std::collections::BTreeSet;

impl Tab {
    fn open_demo(&mut self, text: &str) {
        self.lesson(LessonMsg::File("demo.md".into(), text.into()));
    }

    fn retitle(&mut self, title: &str) {
        self.edit(DeckMsg::Title(title.into()));
    }

    fn take_offer(&mut self) {
        self.send(Msg::BringBack(Some(self.offered().expect("an offer"))));
    }

    /// Returns the titles of the demos among the earlier runs, newest first.
    fn earlier_demos(&self) -> Vec<String> {
        self.earlier_runs().into_iter().filter_map(|run| Some(run.demo?.title)).collect()
    }

    /// Reloads a page whose lasting shelf is full. A tab's own shelf has its own room.
    fn reload_with_full_storage(&mut self) {
        self.window.profile.is_only_lasting_refused.set(true);
        self.reload();
    }
}

#[test]
fn an_edit_in_an_older_file_leaves_the_newer_edits_on_offer() {
    let mut tab = Tab::with_demo();
    tab.retitle("Old");
    let file = tab.deck().to_string();
    tab.edit(DeckMsg::Notes("Newer".into()));
    let newer = tab.deck();

    tab.open_demo(&file);
    assert!(tab.offered().is_some());
    tab.retitle("Older");
    let older = tab.deck();
    tab.lesson(LessonMsg::Leave);
    tab.make_demo();
    tab.reload();
    assert_eq!(tab.deck(), older);

    for expected in [newer, older] {
        tab.take_offer();
        assert!(tab.state.stage.is_editing());
        assert_eq!(tab.deck(), expected);
    }
    assert_eq!(tab.beside("").earlier_demos(), ["Older", "Old"]);
}

#[test]
fn two_tabs_keep_their_own_edits_and_offer_each_others() {
    for is_link_older in [true, false] {
        let mut first = Tab::with_demo();
        first.retitle("First");
        let link = first.share();
        if is_link_older {
            first.edit(DeckMsg::Notes("Newer".into()));
        }
        let own = first.deck();

        let mut second = first.beside(&link);
        second.edit(DeckMsg::Edit);
        second.retitle("Second");
        first.lesson(LessonMsg::Leave);
        first.make_demo();
        assert_eq!(first.deck(), own);
        first.take_offer();
        assert_eq!(first.deck(), second.deck());
        assert_eq!(first.beside("").earlier_demos(), ["Second", "First"]);
    }
}

#[test]
fn every_way_leads_back_to_the_edits_of_a_file_or_a_link() {
    let link = format!("lesson=own.1{}", own_lesson_parts(RELEASED));
    for is_link in [false, true] {
        let mut tab = Tab::open(if is_link { &link } else { "" });
        if !is_link {
            tab.open_demo(RELEASED);
        }
        tab.edit(DeckMsg::Edit);
        assert_eq!(tab.beside("").earlier_demos().len(), 0, "the file has it all");
        tab.retitle("Edited");
        let edited = tab.deck();

        let ways: [&dyn Fn(&mut Tab); 5] = [
            &|_| {},
            &|tab| {
                tab.make_demo();
                tab.back();
                tab.back();
            },
            &|tab| tab.open_demo(RELEASED),
            &|tab| tab.visit(&link),
            &|tab| *tab = tab.beside(""),
        ];
        for (at, way) in ways.iter().enumerate() {
            tab.lesson(LessonMsg::Leave);
            way(&mut tab);
            tab.take_offer();
            assert_eq!(tab.deck(), edited, "way {at}");
        }
    }
}

#[test]
fn typing_and_playing_on_leave_one_version() {
    let mut tab = Tab::with_demo();
    for title in ["A", "A ", "A b"] {
        tab.retitle(title);
        tab.reload();
        tab.lesson(LessonMsg::Leave);
        tab.script("put pet owl; run 1s");
        tab.make_demo();
        assert_eq!(tab.offered(), None);
    }
    assert_eq!(tab.beside("").earlier_demos(), ["A b"]);
}

#[test]
fn a_closed_offer_stays_closed_and_its_version_stays_until_its_removed() {
    let mut tab = Tab::open("");
    for title in ["One", "Two"] {
        tab.open_demo(RELEASED);
        tab.retitle(title);
    }
    tab.send(Msg::BringBack(None));
    tab.reload();
    assert_eq!((tab.offered(), tab.earlier_demos()), (None, vec!["One".into()]));

    tab.send(Msg::RemoveRun(tab.earlier_runs()[0].id));
    assert_eq!(tab.beside("").earlier_demos(), ["Two"]);
}

#[test]
fn a_full_storage_loses_neither_the_kept_edits_nor_the_new_ones() {
    let mut tab = Tab::with_demo();
    tab.retitle("Kept");
    tab.window.profile.refusal.set(Some(NotStored::Full));
    tab.retitle("Refused");
    assert_eq!(tab.beside("").earlier_demos(), ["Kept"]);

    tab.open_demo(RELEASED);
    tab.reload_with_full_storage();
    assert_eq!((tab.notice(), tab.is_fleeting()), (Some(Noticed::DemoNotKept), true));
    tab.lesson(LessonMsg::Leave);
    tab.make_demo();
    assert_eq!(tab.deck().title, "Refused");
    assert_eq!(tab.notice(), Some(Noticed::DemoNotKept));

    tab.window.profile.refusal.set(None);
    tab.send(Msg::Remember);
    assert_eq!((tab.notice(), tab.is_fleeting()), (None, false));
    assert_eq!(tab.beside("").earlier_demos(), ["Refused"]);
}

#[test]
fn a_demo_that_the_last_release_has_stored_opens_with_its_run() {
    let window = Window::default();
    let mut stored = Tab::with_demo().deck();
    stored.title = "Stored".into();
    let name = "etcdscope-demo-9f3a61c07d52e84b";
    window.profile.storage.borrow_mut().insert(name.into(), pack_to_keep(&stored.to_lesson()));

    let mut tab = Tab::open_in(window, "");
    assert_eq!(tab.earlier_demos(), ["Stored"]);
    tab.state.navigator().take_run(Tab::with_demo().state.stage.own_run().timeline().clone(), None);
    tab.make_demo();
    assert_eq!(tab.deck(), stored);
    tab.retitle("Edited");
    assert_eq!(tab.beside("").earlier_demos(), ["Edited"]);
}

/// Returns the words in the notes of these demos.
fn notes<'a>(decks: impl Iterator<Item = &'a Deck>) -> BTreeSet<String> {
    let slides = decks.flat_map(|deck| &deck.slides);
    slides.flat_map(|slide| slide.notes.split_whitespace()).map(String::from).collect()
}

#[test]
fn no_note_is_lost_in_two_tabs_that_do_anything() {
    for seed in 0..sweep::size(40, 200) {
        let mut rng = Rng::stream(seed, "versions", 0);
        let mut first = Tab::with_demo();
        let mut copies = vec![first.deck()];
        let link = first.share();
        let mut tabs = [first.beside(&link), first];
        tabs[0].window.profile.is_only_lasting_refused.set(true);
        let mut written = BTreeSet::new();

        for round in 0..40 {
            let tab = &mut tabs[rng.below(2) as usize];
            let copy = copies[rng.below(copies.len() as u64) as usize].clone();
            let open =
                tab.state.stage.guide.deck().cloned().zip(tab.state.stage.guide.open_slide());
            match (rng.below(13), open) {
                (0..=3, Some((deck, slide))) => {
                    tab.edit(DeckMsg::Notes(format!("{} w{round}", deck.slides[slide].notes)));
                    written.insert(format!("w{round}"));
                }
                (4, Some((deck, _))) => copies.push(deck),
                (5, _) => tab.open_demo(&copy.to_string()),
                (6, _) => {
                    tab.visit(&format!("lesson=own.2{}", own_lesson_parts(&copy.to_lesson())))
                }
                (7, _) => tab.reload(),
                (8, _) => tab.back(),
                (9, _) => tab.send(Msg::BringBack(tab.offered().filter(|_| rng.chance(700)))),
                (10, _) => {
                    tab.window.profile.refusal.set(rng.chance(500).then_some(NotStored::Full))
                }
                (11, _) => tab.send(Msg::Dialog(Some(Dialog::Runs))),
                _ => {
                    tab.lesson(LessonMsg::Leave);
                    tab.make_demo();
                }
            }
        }

        tabs[0].window.profile.refusal.set(None);
        for tab in &mut tabs {
            tab.send(Msg::Remember);
        }
        let later = tabs[0].beside("");
        let kept = notes(later.state.storage.runs.demos().map(|(_, demo)| &*demo.deck));
        assert_eq!(kept, written, "seed {seed}");
    }
}

#[test]
fn a_demo_with_short_names_of_releases_is_a_version_of_one_with_full_numbers() {
    const PLAYS: &str = "picture play: last action";
    let demo = |first: &str, second: &str| {
        let head = format!("---\ntitle: Up\ncluster: 3 --version={first} --seed=7\n---\n");
        let slide =
            format!("## n1\nlab: @9 50 restart n1 --version={second}\nlab: @20 90\n{PLAYS}\n");
        Deck::parse(&(head + &slide)).expect("it's a demo")
    };
    let (old, new) = (demo("3.6", "3.7"), demo("3.6.17", "3.7.4"));
    assert!(new.begins_like(&old) && new.has_edits_of(&old));
    assert!(!new.begins_like(&demo("3.5", "3.7")) && !new.begins_like(&demo("3.6", "3.6")));
}
