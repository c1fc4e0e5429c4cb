//! A story promises only what's true: also with a safeguard off, with each way to read, with authentication, and at a learner.

use engine::{
    base::MachineId,
    lab::insight::story::{Kind, Story},
    sim::timeline::Timeline,
};
use model::state::{
    lab::{Lab, newest},
    story::stories::{PreparedStory, StandIn, StoryId, make},
};

const FRESH: &str = "its store has every write that was confirmed";
const DURABLE: [&str; 2] = ["every later leader will have", "That's safe"];

fn after(lines: &str) -> Lab {
    let mut lab = Lab::paused(Timeline::new(newest(3, 7)));
    lab.run_to_end("campaign n1; run until leader; run 1s; put a 1; run 300ms");
    lab.run_to_end(lines);
    lab
}

/// Returns the story of the last command.
fn story(lines: &str) -> Story {
    let mut lab = after(lines);
    let began = lab.timeline().acts().last().expect("a request").moment;
    lab.run_story(began).expect("a story")
}

fn says(story: &Story, words: &str) -> bool {
    story.steps.iter().any(|step| step.headline.contains(words) || step.text.contains(words))
}

fn kinds(story: &Story) -> Vec<Kind> {
    story.steps.iter().map(|step| step.kind).collect()
}

#[test]
fn no_story_promises_what_a_missing_safeguard_would_give() {
    for (setting, broken) in [
        ("rule persist-before-answer off", &DURABLE[..]),
        ("rule read-index off", &[FRESH]),
        ("reads lease", &[FRESH]),
    ] {
        let own = after(setting);
        let stories =
            StoryId::ALL.into_iter().filter_map(|story_id| make(&own, story_id, MachineId(2)));
        let stories: Vec<PreparedStory> =
            stories.filter(|made| made.stand_in == StandIn::Copy).collect();
        assert!(stories.len() > 10, "{setting}: {} stories", stories.len());
        // a read that goes through the log needs no read index
        let is_logged_read =
            |story: &Story| kinds(story).starts_with(&[Kind::ReadArrives, Kind::Appended]);
        for PreparedStory { story, .. } in
            stories.iter().filter(|made| broken != [FRESH] || !is_logged_read(&made.story))
        {
            assert!(!broken.iter().any(|promise| says(story, promise)), "{setting}: {story:#?}");
        }
    }
}

#[test]
fn with_all_safeguards_a_story_makes_its_promises() {
    assert!(says(&story("get a --endpoints=n2"), FRESH));
    let put = story("put a 2 --endpoints=n1");
    assert!(DURABLE.iter().all(|promise| says(&put, promise)));
}

#[test]
fn a_stale_read_at_a_trusting_leader_says_that_it_may_be_stale() {
    let read = story(
        "reads lease; clock n1 0; isolate n1; run 4s; put a 2 --endpoints=n2; get a --endpoints=n1",
    );
    assert!(
        says(&read, "Revision 2 holds `1`") && says(&read, "no majority has confirmed that index")
    );
}

#[test]
fn a_read_without_permission_looks_nothing_up() {
    let read = story(
        "user add root:r; user grant-role root root; auth enable; run 1s; get a --consistency=s",
    );
    assert_eq!(kinds(&read), [Kind::ReadArrives, Kind::GaveUp]);
}

#[test]
fn a_learner_refuses_a_linearizable_read() {
    let read = story(
        "run 6s; member add n4 --peer-urls=http://127.0.0.1:23804 --learner; start n4; run 3s; get a --endpoints=n4",
    );
    assert!(
        read.over
            && says(&read, "You ask n4, a learner.")
            && says(&read, "not supported for learner"),
        "{read:#?}"
    );
}

#[test]
fn a_pre_candidate_is_not_called_a_follower() {
    assert!(says(
        &story("isolate n2; run 3s; get a --endpoints=n2"),
        "trying to become the leader"
    ));
}
