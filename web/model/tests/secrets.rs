//! No password and no message of a real program gets into the browser's storage or into a link unasked.

use crate::support::tab::Tab;
use model::state::{
    address::link::{from_fragment, share_text, to_fragment, unpack_kept},
    msg::{LessonMsg, Msg},
    ui::notice::Noticed,
};

const ENABLE: &str = "user grant-role root root; auth enable";

/// Returns everything that the browser has stored, with the runs unpacked.
fn stored(tab: &mut Tab) -> String {
    tab.send(Msg::Remember);
    let shelves = [&tab.window.profile.storage, &tab.window.storage];
    let texts = shelves.map(|shelf| Vec::from_iter(shelf.borrow().values().cloned())).concat();
    let parts = texts.iter().flat_map(|text| text.split(['\n', '"']));
    texts.concat() + &String::from_iter(parts.filter_map(unpack_kept))
}

fn typed(lines: &[&str]) -> Tab {
    let mut tab = Tab::led();
    for line in lines {
        tab.type_line(line);
        tab.wait(30_000.0);
    }
    tab
}

#[test]
fn no_way_of_typing_a_password_stores_or_shares_it() {
    let gateway = r#"curl localhost:23791/v3/auth/user/add -d '{"name":"root", "password": "Hunter2\u0021"}'"#;
    let ways: [&[&str]; 12] = [
        &["user add root", "Hunter2 x", "Hunter2 x"],
        &["user add root:Hunter2"],
        &["user add --endpoints 127.0.0.1:23791 root:'Hunter2 \"$x'"],
        &["user add root --new-user-password Hunter2"],
        &["user add root --interactive=false <<<Hunter2"],
        &["user add root:a", "user passwd root", "Hunter2", "Hunter2"],
        &["get a --user root", "Hunter2"],
        &["get a --user=root --password=Hunter2", "undo"],
        &["gte a --user=root:Hunter2"],
        &["export ETCDCTL_USER=root:Hunter2", "etcdctl get a"],
        &["P=Hunter2", "echo $P | etcdctl user add root --interactive=false", "echo $P"],
        &[gateway],
    ];
    for lines in ways {
        let mut tab = typed(lines);
        tab.send(Msg::Draft("put a 1 --user=root:Hunter2b".into()));
        let linked = from_fragment(&tab.share()).expect("a run").expect("whole");
        let all = stored(&mut tab) + &linked;
        assert!(!all.contains("Hunter2") && all.contains("password-"), "{lines:?}: {all}");

        tab.reload();
        assert!(!matches!(tab.notice(), Some(Noticed::Drifted { .. } | Noticed::Refused(..))));
    }
}

#[test]
fn logins_replay_as_they_went_and_the_page_names_the_stand_in() {
    let mut tab = Tab::led();
    tab.script(&format!("user add root:root; user add root:other; user add bob:b; {ENABLE}"));
    tab.script("put a 1 --user=root:root; put a 2 --user=root:other; user passwd bob --user=root:root <<<c");
    tab.send(Msg::Remember);
    assert_eq!(
        tab.script("get a --user=root:root").trim_end(),
        "a\n1",
        "it runs with the real one"
    );
    let moments = tab.state.stage.lab.timeline().head();

    tab.reload();
    let logins = [("root", "password-1"), ("bob", "password-4")];
    assert_eq!(
        tab.notice(),
        Some(Noticed::StandIns(logins.map(|(a, b)| (a.into(), b.into())).into()))
    );
    assert_eq!(tab.state.stage.lab.timeline().head(), moments);
    assert!(tab.terminal().contains(&"put a 2 --user=root:password-2".into()));
    assert_eq!(tab.script("get a --user=root:password-1").trim_end(), "a\n1");
    assert!(tab.script("get a --user=root:root").contains("authentication failed"));

    // a new password doesn't take the number of an earlier one
    tab.script("user passwd root --user=root:password-1 <<<new");
    tab.reload();
    assert_eq!(tab.script("get a --user=root:password-6").trim_end(), "a\n1");
}

#[test]
fn a_value_that_looks_like_a_password_stays() {
    let mut tab = typed(&["user add root:cat", "put pet cat", "put config '{\"password\":\"x\"}'"]);
    tab.reload();
    assert!(tab.terminal().contains(&"put pet cat".into()));
    assert_eq!(
        tab.script("get '' --prefix --print-value-only").trim_end(),
        "{\"password\":\"x\"}\ncat"
    );
}

#[test]
fn an_old_link_keeps_its_password() {
    let mut tab = Tab::led();
    tab.script(&format!("user add root:Old1; {ENABLE}"));
    let text =
        engine::lab::script::share::open::write(tab.state.stage.lab.timeline()).expect("no files");
    let mut tab = Tab::open(&to_fragment(&text));
    assert_eq!(tab.script("put a 1 --user=root:Old1").trim_end(), "OK");
}

#[test]
fn a_lessons_own_password_still_works_after_a_reload() {
    let lesson = format!(
        "---\ntitle: A\nminutes: 1\ncluster: 1\n---\n## A\nlab: run until leader; run 1s; user add root:secret; {ENABLE}\n\
         goal: Write.\n- key a = 1 :: a is 1\nsolution: put a 1 --user=root:secret\n"
    );
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("a.md".into(), lesson.into()));
    tab.script("user add bob:Hunter2 --user=root:secret");
    assert!(!stored(&mut tab).contains("Hunter2"));

    tab.reload();
    assert_eq!(tab.script("put a 1 --user=root:secret").trim_end(), "OK");
}

#[test]
fn a_demo_has_stand_ins_too() {
    let mut tab = Tab::led();
    tab.script(&format!("user add root:Hunter2; {ENABLE}; put a 1 --user=root:Hunter2"));
    tab.make_demo();
    tab.type_line("user add bob:Hunter3 --user=root:password-1");

    let all = tab.deck().to_string() + &stored(&mut tab);
    assert!(!all.contains("Hunter") && all.contains("bob:password-2"), "{all}");
}

#[test]
fn a_run_with_messages_of_real_programs_isnt_stored_and_the_page_says_so() {
    let mut tab = Tab::led();
    tab.script("grpc c2 n1 Watch CgUKAWEYAQ==; run 1s");
    assert!(!stored(&mut tab).contains("grpc"));
    assert_eq!((tab.notice(), tab.is_fleeting()), (Some(Noticed::SecretsNotKept), true));

    tab.make_demo();
    tab.edit(model::state::demo::DeckMsg::Title("Mine".into()));
    assert!(!stored(&mut tab).contains("grpc"));

    tab.send(Msg::Escape);
    tab.send(Msg::Escape);
    tab.script("cluster 1");
    assert!(!stored(&mut tab).contains("grpc"));
    assert!(tab.earlier().contains(&1), "it can be brought back until the page closes");
}

#[test]
fn such_a_run_comes_back_from_its_link_and_from_an_earlier_release() {
    let mut tab = Tab::led();
    tab.script("grpc c2 n1 Watch CgUKAWEYAQ==; run 1s");
    let text = share_text(tab.state.stage.lab.timeline()).expect("a text");
    let mut linked = Tab::open(&to_fragment(&text));
    linked.reload();
    assert!(linked.state.stage.has_real_messages());

    let packed = model::state::address::link::pack_to_keep(&text);
    let profile = &tab.window.profile;
    profile.storage.borrow_mut().insert("etcdscope-run-1".into(), format!("1 1\n{packed}"));
    let mut later = tab.beside("");
    later.send(Msg::BringBack(later.offered()));
    later.script("put a 1");
    assert!(later.state.stage.has_real_messages());
    assert_eq!(tab.beside("").earlier(), [1], "what was stored stays");
}

#[test]
fn the_browser_is_asked_for_lasting_storage_once_there_is_work() {
    let mut tab = Tab::open("lesson=07-taken-back.4");
    assert_eq!(tab.window.profile.requests_to_persist.get(), 0);
    tab.script("put a 1");
    tab.script("put a 2");
    assert_eq!(tab.window.profile.requests_to_persist.get(), 1);

    let mut tab = Tab::led();
    assert_eq!(tab.window.profile.requests_to_persist.get(), 0);
    tab.script("put a 1");
    assert_eq!(tab.window.profile.requests_to_persist.get(), 1);
}
