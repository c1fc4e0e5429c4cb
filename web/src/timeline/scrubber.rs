//! The slider over all moments, with a tick at each notable one.

use crate::{
    msg::Msg,
    present::news::News,
    text::{Span, Words},
    ui::send,
};
use engine::{base::Time, sim::MomentId};
use std::rc::Rc;
use yew::prelude::*;

/// A notable moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    pub moment: MomentId,
    pub what: News,
}

#[derive(Properties, PartialEq)]
pub struct ScrubberProps {
    pub words: Words,
    pub moment: MomentId,
    pub head: MomentId,
    /// The first and the last moment of an open story. The slider then covers only those.
    pub zoom: Option<(MomentId, MomentId)>,
    pub now: Time,
    pub marks: Rc<Vec<Mark>>,
    pub on: Callback<Msg>,
}

#[component]
pub fn Scrubber(props: &ScrubberProps) -> Html {
    let ScrubberProps { words, moment, head, marks, on, .. } = props;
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
    html! {
        <div class={classes!("scrubber", past.then_some("past"))}
            style={format!("--played: {:.3}%", part * 100.0)}>
            if zoom.is_none() { <Marks words={*words} marks={marks.clone()} head={coarse(*head)} {on} /> }
            <input type="range" min={first.to_string()} max={last.to_string()} step="1" value={moment.to_string()}
                aria-label={words.time.scrubber} aria-valuetext={position} {oninput} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct MarksProps {
    words: Words,
    marks: Rc<Vec<Mark>>,
    head: MomentId,
    on: Callback<Msg>,
}

/// The ticks. They shift a little with every moment, which isn't worth redrawing each time.
#[component]
fn Marks(props: &MarksProps) -> Html {
    let head = f64::from(props.head.max(1));
    let latest = &props.marks[props.marks.len().saturating_sub(MARKS_MAX)..];
    let marks = latest.iter().filter(|mark| mark.moment <= props.head).map(|mark| {
        let part = f64::from(mark.moment) / head * 100.0;
        let (class, hue) = match &mark.what {
            News::Elected { term, .. } => ("elected", crate::stage::member::term_class(*term)),
            News::Crashed { .. } | News::Dropped { .. } | News::Broke(_) | News::Full { .. } => {
                ("fault", "")
            }
            News::SteppedDown { .. } | News::Restarted { .. } | News::Stale { .. } => {
                ("action-mark", "")
            }
            News::Cluster { .. } | News::Did(_) => ("action-mark", ""),
            News::Violated(_) => ("violation", ""),
        };
        let label = super::say(props.words, &mark.what);
        let moment = mark.moment;
        let onclick = send(&props.on, Msg::Seek(moment));
        html! {
            // ticks are for the mouse; with the keyboard, visitors move the slider, and the journal lists the events
            <i key={format!("{moment}{class}")} class={classes!("mark", class, hue)}
                translate={mark.what.translate()} style={format!("left: {part:.3}%")} title={label}
                {onclick}></i>
        }
    });
    html! { <div class="marks" aria-hidden="true">{ for marks }</div> }
}

/// Rounds up to about half a percent, so that the ticks are redrawn less often.
fn coarse(head: MomentId) -> MomentId {
    let step = (head / 200).max(1);
    head.div_ceil(step) * step
}

const MARKS_MAX: usize = 200;
