//! The lanes of the visitor's own logs: a band for each role in its term's colour, and a
//! mark for each warning. Positions are percentages, so the picture fits any width.

use super::incident::Shown;
use engine::{
    base::Time,
    lab::{
        incident::{Member, line::timestamp},
        insight::{journal::Level, spans::MemberState},
    },
};
use figures::scene::term_class;
use yew::prelude::*;

/// The time that the lanes show.
#[derive(Clone, Copy)]
struct Window {
    from: Time,
    to: Time,
}

impl Window {
    /// Returns a time's position in thousandths of the width.
    fn position(self, at: Time) -> u64 {
        let offset = at.clamp(self.from, self.to).us() - self.from.us();
        offset / (self.to.us() - self.from.us()).div_ceil(1000).max(1)
    }
}

fn percent(position: u64) -> String {
    format!("{}.{}%", position / 10, position % 10)
}

/// One lane for each member, with a scale and a legend.
pub(super) fn lanes(shown: Shown<'_>) -> Html {
    let Shown { words, incident, ui, .. } = shown;
    let (lines, text) = (&incident.lines, &words.files);
    let (Some(first), Some(last), Some(chosen)) =
        (lines.first(), lines.last(), lines.get(ui.chosen))
    else {
        return Html::default();
    };
    let reach = ui.seconds.map_or(u64::MAX, |seconds| seconds * 1_000_000);
    let from = Time(chosen.at.us().saturating_sub(reach)).max(first.at);
    // the last role needs some room, too
    let end =
        last.at.us() + (last.at.us().min(chosen.at.us().saturating_add(reach)) - from.us()) / 5;
    let window = Window { from, to: Time(chosen.at.us().saturating_add(reach).min(end)) };
    let playhead = percent(window.position(chosen.at));
    let each = incident.members.iter().enumerate().map(|(at, member)| {
        html! {
            <>
                <b translate="no">{ &member.name }</b>
                <svg class="lanes-picture" role="img" aria-label={text.lanes}>
                    { stroke("lane".into(), 0, 1000) }
                    <line class="playhead" x1={playhead.clone()} x2={playhead.clone()} y2="100%" />
                    { bands(shown, member, window) }
                    { marks(shown, at, window) }
                </svg>
            </>
        }
    });
    let clock = |at: Time| {
        timestamp(Time(at.us() / 1_000_000 * 1_000_000)).replace(".000000Z", "").replace('T', " ")
    };
    html! {
        <>
            <div class="member-lanes">
                { for each }
                <p class="scale" translate="no">
                    <span>{ clock(window.from) }</span><span>{ clock(window.to) }</span>
                </p>
            </div>
            { legend(shown) }
        </>
    }
}

fn stroke(class: String, from: u64, to: u64) -> Html {
    html! { <line {class} x1={percent(from)} x2={percent(to)} y1="50%" y2="50%" /> }
}

fn bands(shown: Shown<'_>, member: &Member, window: Window) -> Html {
    let (mut shapes, mut free_from) = (Vec::new(), 0);
    for (at, role) in member.roles.iter().enumerate() {
        let from = window.position(role.from);
        let to = member.roles.get(at + 1).map_or(1000, |next| window.position(next.from));
        let Some(state) = role.state.filter(|_| from < to) else { continue };
        let colour = term_class(role.term);
        shapes.push(stroke(format!("band {} {colour}", state_class(state)), from, to));
        let word = shown.words.lanes.state(state);
        let (class, label) = match state {
            MemberState::Leader => (classes!("term", colour), format!("{word} {}", role.term)),
            MemberState::Crashed | MemberState::Removed => (classes!("down"), word.to_string()),
            MemberState::Follower
            | MemberState::Learner
            | MemberState::PreCandidate
            | MemberState::Candidate => continue,
        };
        if from >= free_from {
            free_from = from + LABEL_WIDTH;
            // a label near the right edge ends there
            let (x, anchor) = if free_from > 1000 { (to, "end") } else { (from, "start") };
            shapes.push(
                html! { <text {class} x={percent(x)} y="13" text-anchor={anchor}>{ label }</text> },
            );
        }
    }
    shapes.into_iter().collect()
}

/// Marks a member's warnings and errors, at most one in each hundredth of the width.
fn marks(shown: Shown<'_>, member: usize, window: Window) -> Html {
    let (incident, mut free_from) = (shown.incident, 0);
    let marks = incident.between(window.from, window.to).filter_map(|at| {
        let line = &incident.lines[at];
        let position = window.position(line.at);
        if line.member != member || line.level < Level::Warn || position < free_from {
            return None;
        }
        free_from = position + 10;
        Some(html! {
            <circle class="warning-dot" cx={percent(position)} cy="38" r="4" onclick={shown.choose(at, true)}>
                <title>{ &line.message }</title>
            </circle>
        })
    });
    marks.collect()
}

/// The meaning of the strokes, and the choice of how much time is shown.
fn legend(shown: Shown<'_>) -> Html {
    let (words, text) = (shown.words, &shown.words.files);
    let key = |sample: Html, word: &'static str| {
        html! { <span><svg class="lanes-picture" aria-hidden="true">{ sample }</svg>{ word }</span> }
    };
    let states = [
        MemberState::Leader,
        MemberState::Follower,
        MemberState::PreCandidate,
        MemberState::Candidate,
    ];
    let keys = states.into_iter().map(|state| {
        key(stroke(format!("band {}", state_class(state)), 0, 1000), words.lanes.state(state))
    });
    let names = ZOOMS.iter().map(|zoom| zoom.map_or(text.whole.into(), |it| text.around(it)));
    let chosen = ZOOMS.iter().position(|zoom| *zoom == shown.ui.seconds);
    html! {
        <p class="row lane-keys">
            { for keys }
            { key(html! { <circle class="warning-dot" cx="70%" cy="50%" r="4" /> }, text.mark) }
            { shown.select(text.zoom, names.collect(), chosen, |ui, at| ui.seconds = ZOOMS[at % ZOOMS.len()]) }
        </p>
    }
}

fn state_class(state: MemberState) -> &'static str {
    match state {
        MemberState::Follower => "follower",
        MemberState::Learner => "learner",
        MemberState::PreCandidate => "pre-candidate",
        MemberState::Candidate => "candidate",
        MemberState::Leader => "leader",
        MemberState::Crashed => "crashed",
        MemberState::Removed => "crashed removed",
    }
}

/// The seconds around the chosen line that the lanes can show.
const ZOOMS: [Option<u64>; 5] = [Some(2), Some(10), Some(60), Some(600), None];
/// The room for a label on a phone, in thousandths of the width.
const LABEL_WIDTH: u64 = 200;
