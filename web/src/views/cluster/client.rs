//! A client: a card that shows what the client waits for or which answer it got last, and a wire to its endpoint. You are client
//! 1. If the prompt is next to the stage, it replaces your card.

use super::{
    geometry::Layout,
    member::{click, press},
};
use crate::{
    present::cluster::frame::{Answer, ClientView},
    state::{lab::Selection, msg::Msg},
    text::{Words, measure::text_width, size},
};
use engine::sim::Peer;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ClientProps {
    pub words: Words,
    pub view: ClientView,
    pub layout: Rc<Layout>,
    pub selected: bool,
    pub on: Callback<Msg>,
}

#[component]
pub fn Client(props: &ClientProps) -> Html {
    let ClientProps { words, view, layout, selected, on } = props;
    let (me, member) = (Peer::Client(view.id), Peer::Member(view.endpoint));
    // a client is connected to no member until it has sent a request
    let has_request = view.waits.is_some() || view.last.is_some();
    let wire = layout.way(me, member).filter(|_| has_request).map(|way| way.path());
    if layout.has_prompt(view.id) {
        let class = classes!("thread", view.waits.is_some().then_some("waits"));
        return html! { <path {class} d={wire} /> };
    }
    let Some(at) = layout.place(me) else { return Html::default() };
    let (half_width, half_height) = layout.card;
    let name = words.stage.client(view.id);
    let (line, mood) = match (&view.waits, &view.last) {
        _ if view.paused => (words.stage.paused.to_string(), "paused"),
        (Some(request), _) => (words.stage.asks(request), "waits"),
        (None, Some(Answer::Refused(error))) => (error.clone(), "refused"),
        (None, Some(answer)) => (answer_text(*words, answer), "good"),
        (None, None) => (words.stage.asks_any.to_string(), "idle"),
    };
    let select = Msg::Select(Selection::Client(view.id));
    // the smallest cards have no room for a line of text
    if half_width < 40.0 {
        return least(props, &named(&name, &line), mood, wire);
    }
    let lines = fitted(&line, half_width as i32 * 2 - 20);
    let is_cut = lines.concat().replace(' ', "") != line.replace(' ', "");
    let named = named(&name, &line);
    // vertical positions relative to the card's middle: the name, then the lines
    let places = if lines.len() > 1 { [-9.5, 4.0, 17.5] } else { [-4.0, 13.0, 0.0] };
    let y = |place: f64| (half_height + place).to_string();
    // text that is too long is a command or an ID, which isn't translated
    let translate = is_cut.then_some("no");
    let what = lines.into_iter().zip(&places[1..]).map(|(line, place)| {
        html! { <text class="what" x="12" y={y(*place)} {translate}>{ line }</text> }
    });
    html! {
        <g class={classes!("client", mood, selected.then_some("selected"))}
            onclick={click(on, &select)}>
            if let Some(d) = wire {
                <path class="endpoint" {d} />
            }
            <g transform={format!("translate({:.1} {:.1})", at.x - half_width, at.y - half_height)}>
                <rect width={(half_width * 2.0).to_string()}
                    height={(half_height * 2.0).to_string()} rx="10" role="button" tabindex="0"
                    aria-label={named.clone()} aria-pressed={selected.to_string()}
                    onkeydown={press(on, &select)}>
                    if is_cut { <title>{ named }</title> }
                </rect>
                <g aria-hidden="true">
                    <text class="who" x="12" y={y(places[0])}>{ &name }</text>
                    { for what }
                </g>
            </g>
        </g>
    }
}

fn named(name: &str, line: &str) -> String {
    format!("{name}: {line}")
}

/// Draws a client as a small box with its name from the terminal. The outline shows its state.
fn least(props: &ClientProps, named: &str, mood: &'static str, wire: Option<String>) -> Html {
    let ClientProps { view, layout, selected, on, .. } = props;
    let me = Peer::Client(view.id);
    let Some(at) = layout.place(me) else { return Html::default() };
    let (half_width, half_height) = layout.card;
    let select = Msg::Select(Selection::Client(view.id));
    html! {
        <g class={classes!("client", "least", mood, selected.then_some("selected"))}
            onclick={click(on, &select)}>
            if let Some(d) = wire {
                <path class="endpoint" {d} />
            }
            <g transform={format!("translate({:.1} {:.1})", at.x, at.y)}>
                <rect x={(-half_width).to_string()} y={(-half_height).to_string()}
                    width={(half_width * 2.0).to_string()} height={(half_height * 2.0).to_string()}
                    rx="7" role="button" tabindex="0" aria-label={named.to_string()}
                    aria-pressed={selected.to_string()} onkeydown={press(on, &select)}>
                    <title>{ named.to_string() }</title>
                </rect>
                <text class="who" y="4.5" aria-hidden="true" translate="no">{ me.to_string() }</text>
            </g>
        </g>
    }
}

/// Describes an answer in a few words.
fn answer_text(words: Words, answer: &Answer) -> String {
    let stage = &words.stage;
    match answer {
        Answer::Written { revision } => stage.written(*revision),
        Answer::Deleted(n) => stage.deleted(*n),
        Answer::Counted(n) => stage.counted(*n),
        Answer::Found { key, value, more: false } => format!("{key} = {value}"),
        Answer::Found { key, value, more: true } => format!("{key} = {value}, …"),
        Answer::Added(id) => stage.added(*id),
        Answer::Members(ids) => ids.iter().map(|id| id.to_string()).collect::<Vec<_>>().join(" "),
        Answer::Decided { succeeded: true, revision } => stage.txn_succeeded(*revision),
        Answer::Decided { succeeded: false, revision } => stage.txn_failed(*revision),
        Answer::Compacted => stage.compacted.to_string(),
        Answer::Defragmented => stage.defragmented.to_string(),
        Answer::Saved(bytes) => size(*bytes as u64),
        Answer::Lease { id, ttl } => stage.lease(*ttl, &format!("{id:x}")),
        Answer::Leases(n) => stage.leases(*n),
        Answer::Events { events, revision } => stage.heard(*events, *revision),
        Answer::Moved => stage.moved.to_string(),
        Answer::Status { member, term, index } => stage.status(*member, *term, *index),
        Answer::Hash(hash) => stage.hash(*hash),
        Answer::Plain(fields) => fields.clone(),
        Answer::Refused(error) => error.clone(),
    }
}

/// Splits text into one or two lines of at most `room` pixels, also if its letters are wide.
fn fitted(text: &str, room: i32) -> Vec<String> {
    let fits = |lines: &Vec<String>| lines.iter().all(|line| text_width(line, "") <= room);
    (1..=room as usize / 7).rev().map(|most| fold(text, most)).find(fits).unwrap_or_default()
}

/// Splits text into one or two lines of at most `most` characters, between words if possible.
fn fold(text: &str, most: usize) -> Vec<String> {
    let Some((end, _)) = text.char_indices().nth(most) else { return vec![text.to_string()] };
    // a space right after the line may end it too
    let to = text[end..].chars().next().map_or(end, |next| end + next.len_utf8());
    let at = text[..to].rfind(' ').filter(|at| *at > 0).unwrap_or(end);
    vec![text[..at].to_string(), shorten(text[at..].trim_start(), most)]
}

/// Cuts text to at most `most` characters.
pub(super) fn shorten(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        None => text.to_string(),
        Some((at, _)) => {
            let at = text[..at].char_indices().next_back().map_or(0, |(at, _)| at);
            format!("{}…", text[..at].trim_end())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{fitted, fold, shorten};

    #[test]
    fn wide_letters_stay_within_the_card() {
        assert_eq!(fitted("context deadline exceeded", 148), ["context deadline", "exceeded"]);
        assert_eq!(fitted("一二三四五六七八九十", 104), ["一二三四五六七八", "九十"]);
    }

    #[test]
    fn long_text_wraps_onto_a_second_line() {
        assert_eq!(fold("put a 1 …", 22), ["put a 1 …"]);
        assert_eq!(fold("context deadline exceeded", 22), ["context deadline", "exceeded"]);
        assert_eq!(fold("context deadline exceeded", 16), ["context deadline", "exceeded"]);
        assert_eq!(fold("context deadline exceeded", 13), ["context", "deadline exc…"]);
        assert_eq!(fold("一二三四五六七", 3), ["一二三", "四五…"]);
        let error = "etcdserver: request timed out, possibly due to previous leader failure";
        assert_eq!(fold(error, 22), ["etcdserver: request", "timed out, possibly d…"]);
    }

    #[test]
    fn long_text_ends_in_dots() {
        assert_eq!(shorten("put a 1", 7), "put a 1");
        assert_eq!(shorten("put color blue", 8), "put col…");
        assert_eq!(shorten("键键键键", 3), "键键…");
        assert_eq!(shorten("abc", 0), "…");
    }
}
