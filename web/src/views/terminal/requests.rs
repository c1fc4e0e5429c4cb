//! The requests of real programs, next to the terminals: a row for each, and a fold for a flood.

use crate::{
    browser::dom,
    ui::{
        pager::{PagerButton, pager},
        prose::in_order,
        send, set, translatable,
    },
};
use account::answer::{Answer, ReadResult};
use engine::sim::{MomentId, Peer};
use figures::{
    read::entry::content as entry,
    text::{answer_text, grouped, latency},
};
use gloo_timers::callback::Timeout;
use model::{
    present::requests::{Fold, Item, List, Outcome, PAGE_ROWS, Page, Row, TEXT_MAX},
    state::msg::Msg,
    text::Words,
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct RequestsProps {
    pub words: Words,
    /// The list is read again when one of these three changes.
    pub cursor: MomentId,
    pub count: usize,
    pub record_id: u32,
    pub read: Callback<Option<Page>, List>,
    pub on: Callback<Msg>,
}

#[component]
pub fn RequestList(props: &RequestsProps) -> Html {
    let text = &props.words.terminal;
    let page = use_state(|| None);
    let List { items, is_complete } = props.read.emit(*page);
    let redraw = use_force_update();
    use_effect(move || {
        let timer = (!is_complete).then(|| Timeout::new(REST_MS, move || redraw.force_update()));
        move || drop(timer)
    });
    // the styles keep the end in sight, but in the past, the playhead's row matters more
    let first_unsent =
        items.iter().position(|it| matches!(it, Item::Row(it) if it.outcome == Outcome::Later));
    use_scroll_to(first_unsent, ".request-list > ol > :has(+ .unsent)");
    use_scroll_to(*page, ".request-fold:has(.request-row)");
    let items = items.into_iter().map(|item| match item {
        Item::Row(it) => row(props, it),
        Item::Fold(it) => fold(props, it, &page),
    });
    translatable(html! {
        <section class="requests" aria-label={text.programs}>
            <header><b>{ text.programs }</b>{ text.requests(props.count, &grouped(props.count)) }</header>
            if props.count == 0 { <p>{ text.no_requests }</p> }
            <div class="request-list">
                <ol>{ for items }</ol>
            </div>
        </section>
    })
}

/// Brings an item to the top of the list whenever `reason` gets another value. Without one, the list returns to its end.
#[hook]
fn use_scroll_to<T>(reason: Option<T>, selector: &'static str)
where
    T: PartialEq + 'static,
{
    let scroll = move || {
        let Some((list, item)) = dom::find(".request-list").zip(dom::find(selector)) else {
            return;
        };
        let below = item.get_bounding_client_rect().top() - list.get_bounding_client_rect().top();
        list.set_scroll_top(list.scroll_top() + below as i32);
    };
    use_effect_with(reason, move |reason| {
        if let Some(list) = dom::find(".request-list").filter(|_| reason.is_none()) {
            list.set_scroll_top(0); // the column is reversed
        }
        // the rows are components, which may not be drawn yet
        let timer = reason.as_ref().map(|_| Timeout::new(0, scroll));
        move || drop(timer)
    });
}

fn row(props: &RequestsProps, row: Row) -> Html {
    let key = row.began;
    html! { <RequestRow {key} {row} words={props.words} on={props.on.clone()} /> }
}

fn fold(props: &RequestsProps, fold: Fold, page: &UseStateHandle<Option<Page>>) -> Html {
    let text = &props.words.terminal;
    let open = page.filter(|_| !fold.rows.is_empty());
    let toggle = |is_failed_only: bool, label: String| {
        let is_open = open.is_some_and(|it| it.is_failed_only == is_failed_only);
        let next = (!is_open).then_some(Page { fold: fold.began, is_failed_only, skipped: 0 });
        html! {
            <button class={classes!("unfold", is_failed_only.then_some("failed"))} aria-expanded={is_open.to_string()}
                onclick={set(page, next)}>{ label }</button>
        }
    };
    let turner = open.map(|open| {
        let all = if open.is_failed_only { fold.failed } else { fold.count };
        let end = open.skipped + fold.rows.len();
        let turn = |skipped| set(page, Some(Page { skipped, ..open }));
        pager(
            format!("{}–{}", grouped(open.skipped + 1), grouped(end)),
            PagerButton {
                name: text.earlier_requests,
                on: open.skipped.checked_sub(PAGE_ROWS).map(turn),
            },
            PagerButton { name: text.later_requests, on: (end < all).then(|| turn(end)) },
        )
    });
    html! {
        <li key={fold.began} class="request-fold">
            <div>
                <span class="sender" translate="no">{ Peer::Client(fold.client).to_string() }</span>
                { toggle(false, text.more_requests(&grouped(fold.count))) }
                if fold.failed > 0 { { toggle(true, text.failed_requests(&grouped(fold.failed))) } }
                { turner }
            </div>
            <ol>{ for fold.rows.iter().map(|it| row(props, it.clone())) }</ol>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    row: Row,
    words: Words,
    on: Callback<Msg>,
}

#[component]
fn RequestRow(RowProps { row, words, on }: &RowProps) -> Html {
    let text = &words.terminal;
    let (class, outcome) = match &row.outcome {
        Outcome::Later => ("unsent", text.unsent.into()),
        Outcome::Waiting => ("unanswered", text.unanswered.into()),
        Outcome::Unread => ("unanswered", "…".into()),
        Outcome::Canceled => ("unanswered", text.canceled.into()),
        Outcome::Failed(error) => ("failed", error.clone()),
        Outcome::Done => ("", "OK".into()),
        Outcome::Answered(Answer::Found { result: ReadResult::Value(value), .. }) => {
            ("", entry::text(value, TEXT_MAX))
        }
        Outcome::Answered(Answer::Found { result: ReadResult::Keys(count), .. }) => {
            ("", text.keys(*count as i64))
        }
        Outcome::Events { count, is_over: false } => ("", text.watching(*count)),
        Outcome::Events { count, is_over: true } => ("", text.watched(*count)),
        Outcome::Answered(answer) => ("", answer_text(words.pictures(), answer)),
    };
    translatable(html! {
        <li class={classes!("request-row", class)}>
            <span class="sender" translate="no">{ Peer::Client(row.client).to_string() }</span>
            <span class="sent" translate="no" title={row.command.clone()}>{ in_order(&row.command) }</span>
            <span class="receiver" translate="no">{ row.member.to_string() }</span>
            <span class="got" translate="no" title={outcome.clone()}>{ outcome }</span>
            <span class="took">{ row.took.map(latency) }</span>
            <button title={text.path_hint} onclick={send(on, Msg::Follow(row.path))}>{ text.request_path }</button>
        </li>
    })
}

/// The pause before more outcomes are read.
const REST_MS: u32 = 10;
