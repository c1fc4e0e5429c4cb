//! The History panel: each operation as a bar from its request to its answer, with a dot where it takes effect.

use super::{Answer, PanelProps, Seen, command_button, inspector::select};
use crate::ui::{send, translatable};
use engine::{lab::script::TERMINAL, sim::history::brief};
use model::{
    present::tools::history::{HistoryView, Overall, Row},
    state::{msg::Msg, ui::options::Options},
    text::Words,
};
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> Answer {
    let text = &context.words.clients;
    match context.read.borrow_mut().history.overall(context.timeline) {
        Overall::Unknown => Answer::calm(text.from_files),
        Overall::Wrong(key) => Answer::urgent(text.no_order(&brief(&key))),
        Overall::Ordered(_, 0) => Answer::calm(text.no_keys),
        Overall::Ordered(ordered, all) if ordered == all => Answer::calm(text.ordered),
        Overall::Ordered(ordered, all) => Answer::calm(text.partly_ordered(ordered, all)),
    }
}

#[component]
pub(super) fn HistoryPanel(props: &PanelProps<HistoryView>) -> Html {
    let PanelProps { words, view, options, go, on } = props;
    let text = &words.what_if;
    let Some(key) = &view.key else {
        return translatable(html! {
            <div class="empty">{ text.no_operations }<p class="commands">{ command_button("load 20/s mix --keys=1 --clients=3 --for=1s", on) }</p></div>
        });
    };
    let (verdict, remark) = match view.is_linearizable {
        Some(true) => (text.linearizable, text.in_order),
        Some(false) => (text.not_linearizable, text.no_order),
        None => (text.too_many, ""),
    };
    let names: Vec<String> = view.keys.iter().map(|key| brief(key)).collect();
    let (before, shown) = (options.clone(), view.clone());
    let on_key = go.reform(move |at: usize| Options {
        history_key: shown.keys.get(at).cloned(),
        ..before.clone()
    });
    let is_wrong = view.is_linearizable == Some(false);
    translatable(html! {
        <>
            <p class="verdict bar-row">
                { select("history-key", text.key, &names, &brief(key), on_key) }<b class={is_wrong.then_some("at-risk")}>{ verdict }</b>
                <span class="aside">{ (view.hidden > 0).then(|| text.earlier(view.hidden)) }</span>
            </p>
            <ol class={classes!("history", is_wrong.then_some("wrong"))}>{ for view.rows.iter().map(|it| row(*words, it, on)) }</ol>
            <p class="remark">{ remark }{ " " }<span class="roomy">{ text.left_out }</span></p>
        </>
    })
}

fn row(words: Words, row: &Row, on: &Callback<Msg>) -> Html {
    let style = format!(
        "left: {:.1}%; right: {:.1}%",
        100.0 * row.begin,
        100.0 * (1.0 - row.end.unwrap_or(1.0))
    );
    html! {
        <li><button class="quiet" onclick={send(on, Msg::Follow(row.moment))}>
            <code translate="no">{ format!("c{} {}", row.client, words.engine(&row.kind)) }</code>
            <span class="track">
                <i class={classes!("span", row.end.is_none().then_some("open"), (row.client == TERMINAL).then_some("yours"))} {style}></i>
                if let Some(at) = row.instant { <i class="instant" style={format!("left: {:.1}%", 100.0 * at)}></i> }
                if row.end.is_none() { <span class="unseen">{ words.what_if.unanswered }</span> }
            </span>
        </button></li>
    }
}
