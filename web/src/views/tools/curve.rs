//! The odds of an outcome, from moment to moment. The points are evenly spaced, because most of them lie close to the jump.

use super::PanelProps;
use crate::ui::{
    prose::in_order,
    send,
    table::{plain, table},
};
use engine::{
    base::{NOWHERE, Time},
    lab::script::study::TurningPoint,
    sim::MomentId,
};
use figures::text::span;
use model::{explain, present::tools::odds::OddsView, state::msg::Msg};
use yew::prelude::*;

type Point = (MomentId, Time, u64);

pub(super) fn curve(
    props: &PanelProps<OddsView>,
    points: &[Point],
    jump: Option<usize>,
    decision: Option<&TurningPoint>,
) -> Html {
    let PanelProps { words, options, on, .. } = props;
    let text = &words.what_if;
    let rows = points.iter().map(|(moment, at, percent)| {
        html! { <tr><td>{ moment }</td><td>{ span(*at) }</td><td>{ format!("{percent}%") }</td></tr> }
    });
    let explanation = decision.map(|it| {
        let (member, rule) = match it {
            TurningPoint::Action(line) => return html! { <p>{ text.your_command }{ " " }<code translate="no">{ in_order(line) }</code></p> },
            TurningPoint::Decision(decision) => explain::attributed(decision),
        };
        let rule = words.rule(rule);
        let member = (member != NOWHERE).then(|| format!("{member}: "));
        html! { <p><b>{ member }{ rule.title }</b><br /><span class="aside">{ rule.rule }</span></p> }
    });
    html! {
        <>
            <h3>{ text.curve }</h3>
            if options.tables { { table("", &plain(text.columns), rows) } } else { { picture(props, points, jump) } }
            { explanation }
            if jump.is_some() { <p><button class="primary" onclick={send(on, Msg::ShowJump)}>{ text.show_jump }</button></p> }
        </>
    }
}

fn picture(props: &PanelProps<OddsView>, points: &[Point], jump: Option<usize>) -> Html {
    // each point holds until the next one
    let width = 100.0 / points.len().max(1) as f64;
    let steps = points.iter().enumerate().map(|(at, (.., percent))| {
        format!(
            "{}{:.2} {}h{width:.2}",
            if at == 0 { 'M' } else { 'L' },
            at as f64 * width,
            100 - percent
        )
    });
    let time = |point: Option<&Point>| point.map(|(_, at, _)| span(*at));
    html! {
        <figure class="curve">
            <div class="area">
                <span class="all">{ "100%" }</span><span class="none">{ "0%" }</span>
                <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><path d={steps.collect::<String>()} /></svg>
                if let Some(at) = jump {
                    <button class="jump" style={format!("left: {:.2}%", at as f64 * width)} aria-label={props.words.what_if.show_jump}
                        onclick={send(&props.on, Msg::ShowJump)}></button>
                }
            </div>
            <figcaption><span>{ time(points.first()) }</span><span>{ props.words.what_if.stretched }</span><span>{ time(points.last()) }</span></figcaption>
        </figure>
    }
}
