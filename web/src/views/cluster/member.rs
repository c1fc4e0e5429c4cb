//! One member of the picture. The leader is a filled circle with a crown, a follower an outline. The colour and the number
//! on the rim are its term, the dashes around it its election timer, the squares below it the end of its log.

use super::{face::face, geometry::Point, seating::Detail};
use crate::{
    present::cluster::frame::{EntryState, EntryView, Held, MemberView, Role, Standing},
    scene::term_class,
    state::{lab::Selection, msg::Msg},
    text::Words,
};
use engine::etcd::server::AlarmType;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct MemberProps {
    pub words: Words,
    pub view: MemberView,
    pub at: Point,
    pub radius: f64,
    /// The radius of everything around the circle.
    pub disc: f64,
    pub detail: Detail,
    /// The stage is as narrow as a phone's, so only the value is shown, without key and revision.
    pub narrow: bool,
    /// How many committed entries this member doesn't have.
    pub behind: u64,
    pub selected: bool,
    pub on: Callback<Msg>,
}

#[component]
pub fn Member(props: &MemberProps) -> Html {
    let MemberProps { words, view, at, radius, disc, detail, selected, .. } = props;
    let select = Msg::Select(Selection::Member(view.id));
    let class = classes!(
        "member",
        role_class(view.role),
        standing_class(view.standing),
        view.learner.then_some("learner"),
        view.paused.then_some("paused"),
        term_class(view.term),
        selected.then_some("selected")
    );
    let leads = view.role == Role::Leader;
    // the leader is larger, up to where the timers of the others are
    let own = if leads && *detail != Detail::Least { disc - 5.0 } else { *radius };
    html! {
        <g {class} data-member={view.id.to_string()}
            transform={format!("translate({:.1} {:.1})", at.x, at.y)}
            onclick={click(&props.on, &select)}>
            <circle class="halo" r={disc.to_string()} role="button" tabindex="0"
                aria-label={spoken(*words, view)} aria-pressed={selected.to_string()}
                onkeydown={press(&props.on, &select)} />
            // the name of the button says the same
            <g aria-hidden="true">
                if leads { <circle class="rim" r={disc.to_string()} /> }
                { timer(view.timer, disc - 3.0) }
                { body(view.learner, own) }
                { face(props, own) }
                if view.role != Role::Crashed { { badge(view, own, *detail) } }
                { for view.alarm.map(|alarm| alarm_tag(alarm, own)) }
                { strip(view, *detail, disc + 5.0) }
                if props.behind > 0 && *detail != Detail::Least {
                    <text class="behind" y={(disc + 33.0).to_string()}>
                        { words.stage.behind(props.behind) }
                    </text>
                }
            </g>
        </g>
    }
}

/// A voter is round, a learner is square.
fn body(learner: bool, radius: f64) -> Html {
    if !learner {
        return html! { <circle class="body" r={radius.to_string()} /> };
    }
    let (at, side) = ((-radius * 0.92).to_string(), (radius * 1.84).to_string());
    html! {
        <rect class="body" x={at.clone()} y={at} width={side.clone()} height={side} rx="12" />
    }
}

fn standing_class(standing: Standing) -> Option<&'static str> {
    match standing {
        Standing::Member => None,
        Standing::Awaited => Some("awaited"),
        Standing::Removed => Some("removed"),
    }
}

/// The state of a member in a word or two: its standing if that's unusual, else its role.
pub fn state_word(words: Words, view: &MemberView) -> &'static str {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => words.stage.awaited,
        (Standing::Removed, _) => words.stage.removed,
        (Standing::Member, _) if view.paused => words.stage.paused,
        (Standing::Member, Role::Follower) if view.learner => words.stage.learner,
        (Standing::Member, role) => words.stage.role(role),
    }
}

/// The word inside the circle. A plain follower has none: only what differs is labelled.
pub fn label(words: Words, view: &MemberView) -> Option<&'static str> {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => Some(words.stage.awaited_short),
        (Standing::Member, Role::PreCandidate) if !view.paused => {
            Some(words.stage.pre_candidate_short)
        }
        (Standing::Member, Role::Follower) if !view.paused && !view.learner => None,
        _ => Some(state_word(words, view)),
    }
}

/// A member in one sentence, for screen readers.
pub fn spoken(words: Words, view: &MemberView) -> String {
    let state = state_word(words, view);
    if view.role == Role::Crashed {
        return words.stage.member_down(view.id, state);
    }
    let member =
        words.stage.member(view.id, state, view.term, view.commit, view.applied, view.last);
    let member = format!("{member}, {}", stored(words, view));
    match view.alarm {
        Some(alarm) => words.stage.with_alarm(&member, alarm.name()),
        None => member,
    }
}

/// A member's revision and its value of your key, in words.
pub(super) fn stored(words: Words, view: &MemberView) -> String {
    let text = &words.stage;
    let revision = view.revision.map(|revision| text.revision(revision)).unwrap_or_default();
    let Some(Held { key, value, newest }) = &view.held else { return revision };
    let holds = match value {
        Some(value) if !newest => text.holds_older(key, value),
        Some(value) => text.holds(key, value),
        None => text.holds_none(key),
    };
    format!("{revision}, {holds}")
}

/// Sends a message on a click.
pub(super) fn click(on: &Callback<Msg>, msg: &Msg) -> Callback<MouseEvent> {
    let (on, msg) = (on.clone(), msg.clone());
    Callback::from(move |event: MouseEvent| {
        event.stop_propagation();
        on.emit(msg.clone());
    })
}

/// Sends a message on Enter and Space.
pub(super) fn press(on: &Callback<Msg>, msg: &Msg) -> Callback<KeyboardEvent> {
    let (on, msg) = (on.clone(), msg.clone());
    Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            on.emit(msg.clone());
        }
    })
}

fn role_class(role: Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
        Role::Crashed => "crashed",
    }
}

/// The term, on the upper right of the rim. During an upgrade it's the release.
fn badge(view: &MemberView, radius: f64, detail: Detail) -> Html {
    let term = view.release.map_or(view.term.to_string(), String::from);
    let (at, size) = (radius * 0.71, if detail == Detail::Least { 9.0 } else { 11.0 });
    // more than two digits need more room
    let half = size + term.len().saturating_sub(2) as f64 * 3.5;
    // a wide badge would cover the name of a small member
    let above = if detail == Detail::Least { radius } else { radius + size / 2.0 };
    let (x, y) = if half > size.max(radius / 2.0) { (0.0, above) } else { (at, at) };
    html! {
        <g class="badge" transform={format!("translate({x:.1} -{y:.1})")}>
            <rect x={(-half).to_string()} y={(-size).to_string()} width={(half * 2.0).to_string()}
                height={(size * 2.0).to_string()} rx={size.to_string()} />
            <text class="term" y="4.3">{ term }</text>
        </g>
    }
}

/// The name of an alarm, at the bottom of the rim.
fn alarm_tag(alarm: AlarmType, radius: f64) -> Html {
    html! {
        <g class="alarm" transform={format!("translate(0 {:.1})", radius + 2.0)}>
            <rect x="-36" y="-10" width="72" height="18" rx="9" />
            <text y="3.3" translate="no">{ alarm.name() }</text>
        </g>
    }
}

/// The election timer counts ticks, so its ring has a dash for each.
fn timer(timer: Option<(u64, u64)>, radius: f64) -> Html {
    let Some((elapsed, timeout)) = timer.filter(|(_, timeout)| *timeout > 0) else {
        return Html::default();
    };
    let elapsed = elapsed.min(timeout);
    let dash = |ticks: u64| {
        let mut dashes = "0.8 0.2 ".repeat(ticks as usize);
        dashes.push_str(&format!("0 {timeout}"));
        dashes
    };
    let r = radius.to_string();
    html! {
        <g class="timer" transform="rotate(-90)">
            <circle class="track" r={r.clone()} pathLength={timeout.to_string()}
                stroke-dasharray={dash(timeout)} />
            if elapsed > 0 {
                <circle class="passed" {r} pathLength={timeout.to_string()}
                    stroke-dasharray={dash(elapsed)} />
            }
        </g>
    }
}

/// The newest entries. All strips show the same indexes, so a member that lags has a hole.
fn strip(view: &MemberView, detail: Detail, top: f64) -> Html {
    let most = match detail {
        Detail::Full => 8,
        Detail::Short => 6,
        Detail::Least => 0,
    };
    let count = view.window_end.min(most);
    if count == 0 || view.role == Role::Crashed {
        return Html::default();
    }
    let entry = |index: u64| view.log.iter().find(|entry| entry.index == index);
    let cells = (0..count).map(|at| {
        let index = view.window_end - count + 1 + at;
        let is_new_term = entry(index).zip(entry(index - 1)).is_some_and(|(it, before)| it.term != before.term);
        let gap = if is_new_term { GAP } else { 0.0 };
        let x = (at as f64 - count as f64 / 2.0) * PITCH + 1.0 + gap;
        let class = entry(index).map_or(classes!(if index > view.last { "hole" } else { "cut" }), entry_class);
        html! { <rect key={index} {class} x={x.to_string()} width={(PITCH - 2.0 - gap).to_string()} height="11" rx="2.5" /> }
    });
    html! { <g class="strip" transform={format!("translate(0 {top:.1})")}>{ for cells }</g> }
}

fn entry_class(entry: &EntryView) -> Classes {
    let state = match entry.state {
        EntryState::Volatile => "volatile",
        EntryState::Durable => "durable",
        EntryState::Committed => "committed",
    };
    classes!("entry", term_class(entry.term), state)
}

/// The distance between two entries.
const PITCH: f64 = 13.0;
/// A wider gap where the term changes, because colour alone isn't enough.
const GAP: f64 = 4.0;
