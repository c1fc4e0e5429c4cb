//! The slider over all moments, with a tick at each notable one.

use crate::ui::{send, translatable};
use account::steps::{Step, StepKind};
use engine::{base::Time, sim::MomentId};
use figures::text::Span;
use model::{
    stable_sort::Order,
    state::{msg::Msg, ui::panes::Width},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ScrubberProps {
    pub words: Words,
    pub moment: MomentId,
    pub head: MomentId,
    /// The first and the last moment of an open story. The slider then covers only those.
    pub zoom: Option<(MomentId, MomentId)>,
    pub now: Time,
    pub ticks: Rc<[Step]>,
    pub on: Callback<Msg>,
}

#[component]
pub fn Scrubber(props: &ScrubberProps) -> Html {
    let ScrubberProps { words, moment, head, ticks, on, .. } = props;
    let position = words.time.position(*moment, *head, Span(props.now));
    let go = on.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let input: web_sys::HtmlInputElement = event.target_unchecked_into();
        if let Ok(moment) = input.value().parse() {
            go.emit(Msg::Seek(moment));
        }
    });
    let past = moment < head;
    let zoom = props.zoom.filter(|(first, last)| first < last && (first..=last).contains(&moment));
    let (first, last) = zoom.unwrap_or((0, *head));
    let part = if last == 0 { 1.0 } else { f64::from(moment - first) / f64::from(last - first) };
    translatable(html! {
        <div class={classes!("scrubber", past.then_some("past"))}
            style={format!("--played: {:.3}%", part * 100.0)}>
            if zoom.is_none() { <Ticks words={*words} ticks={ticks.clone()} head={coarse(*head)} {on} /> }
            <input type="range" min={first.to_string()} max={last.to_string()} step="1" value={moment.to_string()}
                aria-label={words.time.scrubber} aria-valuetext={position} {oninput} />
        </div>
    })
}

#[derive(Properties, PartialEq)]
struct TicksProps {
    words: Words,
    ticks: Rc<[Step]>,
    head: MomentId,
    on: Callback<Msg>,
}

/// The ticks. They shift a little with every moment, which isn't worth redrawing each time.
#[component]
fn Ticks(props: &TicksProps) -> Html {
    let head = f64::from(props.head.max(1));
    let marks = props.ticks.iter().map(|mark| {
        let part = f64::from(mark.moment) / head * 100.0;
        let class = CLASSES[rank(mark)];
        let hue = if let StepKind::Elected { term, .. } = mark.kind {
            figures::scene::term_class(term)
        } else {
            ""
        };
        let label = props.words.step_headline(mark);
        let moment = mark.moment;
        let onclick = send(&props.on, Msg::GoToStep(moment, mark.at)); html! {
            // ticks are for the mouse; with the keyboard, visitors move the slider, and the journal lists the events
            <i key={format!("{moment}{class}")} class={classes!("mark", class, hue)}
                translate={super::step_translate(mark)} style={format!("left: {part:.3}%")} title={label}
                {onclick}></i>
        }
    });
    translatable(html! { <div class="marks" aria-hidden="true">{ for marks }</div> })
}

/// The kinds of marks, the most important first.
const CLASSES: [&str; 4] = ["violation", "elected", "fault", "action-mark"];

/// Returns the index of a mark's kind in [`CLASSES`].
#[expect(clippy::wildcard_enum_match_arm, reason = "any other step is a plain dot")]
fn rank(step: &Step) -> usize {
    match step.kind {
        StepKind::Violated(_) => 0,
        StepKind::Elected { .. } => 1,
        StepKind::Crashed | StepKind::Stopped | StepKind::Dropped { .. } | StepKind::Fault(_) => 2,
        _ if step.kind.is_loss() => 2,
        _ => 3,
    }
}

/// Returns the landmarks that get a tick. Of two that would overlap, the more important one stays,
/// or else the later one.
pub fn ticks(steps: &[Step], head: MomentId, width: Width) -> Rc<[Step]> {
    let room = if width == Width::Narrow { 8 } else { 32 };
    let mut latest =
        Vec::from_iter(steps.iter().rev().filter(|it| it.kind.is_landmark()).take(MARKS_MAX));
    latest.order_by_key(|step| rank(step));

    let mut kept: Vec<Step> = Vec::new();
    for step in latest {
        if kept.iter().all(|it| it.moment.abs_diff(step.moment) > coarse(head) / room) {
            kept.push(step.clone());
        }
    }
    kept.into()
}

/// Rounds up to about half a percent, so that the ticks are redrawn less often.
fn coarse(head: MomentId) -> MomentId {
    let step = (head / 200).max(1);
    head.div_ceil(step) * step
}

const MARKS_MAX: usize = 200;

#[cfg(test)]
mod tests {
    use super::*;
    use model::state::lab::{Lab, newest};

    #[test]
    fn ticks_keep_their_distance() {
        let mut lab = Lab::new(newest(3, 7));
        for _ in 0..20 {
            lab.run_to_end("run 300ms; crash n1; restart n1; put a 1");
        }
        let (steps, head) = (lab.steps().all(), lab.timeline().head());
        let landmarks = steps.iter().filter(|step| step.kind.is_landmark()).count();

        for (width, parts_of_bar) in [(Width::Wide, 32), (Width::Narrow, 8)] {
            let mut moments = Vec::from_iter(ticks(steps, head, width).iter().map(|it| it.moment));
            moments.sort_unstable();
            assert!((3..landmarks).contains(&moments.len()), "{moments:?} of {landmarks}");
            for pair in moments.windows(2) {
                assert!(pair[1] - pair[0] > head / parts_of_bar, "{width:?}: {pair:?} of {head}");
            }
        }
    }

    #[test]
    fn of_two_close_ticks_the_more_important_one_stays() {
        let mut lab = Lab::new(newest(3, 7));
        lab.run_to_end("run 3s; heal; crash leader; heal; run 3s");
        let kept = ticks(lab.steps().all(), lab.timeline().head(), Width::Wide);
        assert_eq!(
            Vec::from_iter(kept.iter().map(|step| CLASSES[rank(step)])),
            ["elected", "elected", "fault"]
        );
    }
}
