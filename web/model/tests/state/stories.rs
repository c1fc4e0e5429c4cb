//! Stories leave the visitor's run alone, and typed requests get their answers.

use crate::support::tab::Tab;
use account::Part;
use engine::base::MachineId;
use model::state::{
    msg::{Msg, StoryMsg},
    story::stories::{StandIn, StoryId},
    ui::level::Level,
};

fn begin(tab: &mut Tab, story_id: StoryId) -> Option<StandIn> {
    tab.send(Msg::Story(StoryMsg::Begin(story_id)));
    tab.state.stage.guide.story_session().expect("it plays").stand_in
}

fn follow_newest(tab: &mut Tab) {
    let moment = tab.state.stage.lab.timeline().acts().last().expect("a request").moment;
    tab.send(Msg::Follow(moment));
    assert_eq!(tab.state.stage.mode().followed(), Some(moment));
}

#[test]
fn every_story_says_that_it_is_a_copy_and_returns_to_your_moment_member_and_keys() {
    let mut tab = Tab::led();
    tab.script("put size XL; put owner me; put session abc; put a 2; run 1s; seek 200");
    tab.click_member(3);
    let before = tab.screen();
    for story_id in StoryId::ALL {
        assert!(begin(&mut tab, story_id).is_some(), "{story_id:?}");
        tab.send(Msg::Story(StoryMsg::Go(2)));
        tab.send(Msg::Escape);
        assert_eq!(tab.screen(), before, "{story_id:?}");
    }
    assert_eq!(tab.beside("").earlier(), [4], "a story is never a kept run");
}

#[test]
fn a_story_that_your_cluster_cannot_play_says_why_it_has_its_own() {
    let mut tab = Tab::led();
    tab.script("crash n1; crash n2");
    assert_eq!(begin(&mut tab, StoryId::Put), Some(StandIn::Cannot));
    assert_eq!(begin(&mut tab, StoryId::Purge), Some(StandIn::TinySegments));
    assert_eq!(begin(&mut tab, StoryId::Victim), Some(StandIn::ManyWrites));
}

#[test]
fn following_a_hanging_read_leaves_time_to_heal() {
    let mut tab = Tab::led();
    tab.script("put a 1; isolate n2");
    tab.click_member(2);
    tab.type_line("get a");
    let before = tab.screen();
    follow_newest(&mut tab);
    assert_eq!(
        tab.state.stage.guide.story_session().and_then(|it| it.stand_in),
        Some(StandIn::Ahead)
    );
    tab.wait(60_000.0);
    tab.send(Msg::Story(StoryMsg::Close));
    assert_eq!(tab.screen(), before);
    tab.type_line("heal");
    tab.wait(30_000.0);
    assert!(tab.terminal().contains(&"a\n1".into()), "{:?}", tab.terminal());
}

#[test]
fn a_typed_request_goes_to_the_open_member_and_starts_no_story() {
    let mut tab = Tab::led();
    tab.click_member(2);
    for level in [Level::Member, Level::Part(Part::Wal)] {
        tab.send(Msg::Show(level));
        for line in [
            "put a 1",
            "etcdctl put a 5",
            "put color '#ff0000'",
            "put a 'b&c'",
            "put a 2 # two",
            "put -- a -1",
        ] {
            tab.type_line(line);
            tab.wait(16_000.0);
            let request = account::cluster::frame(tab.state.stage.lab.timeline()).request;
            assert_eq!(request.map(|(_, member)| member), Some(MachineId(2)), "{line}");
            let terminal = tab.terminal();
            let [.., echo, answer] = &terminal[..] else { panic!("{terminal:?}") };
            assert!(echo.contains("--endpoints=n2") && answer == "OK", "{line}: {terminal:?}");
            assert!(
                tab.state.stage.guide.story_cursor().is_none() && tab.state.stage.is_playing(),
                "{line}"
            );
        }
    }
}

#[test]
fn a_command_during_a_look_at_your_request_goes_to_your_run_and_a_mistake_does_not_close_it() {
    let mut tab = Tab::led();
    tab.script("put a 1");
    follow_newest(&mut tab);
    tab.type_line("crsh n1");
    assert!(tab.state.stage.guide.story_session().is_some() && tab.state.stage.ui.has_typed);
    tab.type_line("etcdctl put c 3");
    tab.wait(5000.0);
    assert!(tab.state.stage.guide.story_session().is_none());
    assert_eq!(tab.script("get '' --prefix"), "a\n1\nc\n3");
    assert_eq!(tab.state.stage.lab.timeline().branches().len(), 1);
}

#[test]
fn a_story_in_a_lesson_returns_to_the_step() {
    let mut tab = Tab::open("lesson=01-three-machines.3");
    let before = tab.screen();
    follow_newest(&mut tab);
    tab.reload();
    tab.send(Msg::Escape);
    assert_eq!(tab.screen(), before);
}

#[test]
fn a_request_in_a_presentation_starts_the_clock_and_plays() {
    let mut tab = Tab::open("lesson=01-three-machines.3&hall");
    tab.type_line("get pet --endpoints=n1 --consistency=s");
    assert!(tab.state.stage.is_playing());
    tab.wait(6000.0);
    assert_eq!(tab.terminal().last().map(String::as_str), Some("pet\nfox"));
}

#[test]
fn the_story_of_your_request_waits_at_its_first_step() {
    let mut tab = Tab::led();
    tab.script("put a 1");
    follow_newest(&mut tab);
    let first = tab.screen();
    tab.wait(60_000.0);
    assert_eq!(tab.screen(), first);
}

#[test]
fn a_story_uses_your_key_in_any_alphabet_unless_it_needs_quotes() {
    for (typed, used) in
        [("城市", "城市"), ("user:7", "user:7"), ("'a b'", "pet"), ("-- -a", "pet")]
    {
        let mut tab = Tab::led();
        tab.script(&format!("put {typed} 1"));
        begin(&mut tab, StoryId::Get);
        assert!(tab.state.stage.guide.story_session().is_some(), "{typed}");
        assert_eq!(model::state::story::stories::key(tab.state.stage.lab.timeline()), used);
    }
}
