//! The History panel: the verdict on one key, above its operations as lanes.

use super::{PanelProps, Seen, command_button, inspector::select};
use crate::{browser::measure, ui::translatable, views::pictures::player::Player};
use engine::sim::history::brief;
use figures::{
    layouts::lanes::history,
    read::history::{HistoryView, Overall},
    scene::Id,
};
use model::{
    state::{msg::Msg, ui::options::Options},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let text = &context.words.history;
    match context.read.borrow_mut().history.overall(context.timeline) {
        Overall::Unknown => text.from_files.into(),
        Overall::Wrong(key) => text.no_order(&brief(&key)),
        Overall::Ordered(_, 0) => text.no_keys.into(),
        Overall::Ordered(ordered, all) if ordered == all => text.ordered.into(),
        Overall::Ordered(ordered, all) => text.partly_ordered(ordered, all),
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
            <p class="verdict bar-row above-lanes">
                { select("history-key", text.key, &names, &brief(key), on_key) }<b class={is_wrong.then_some("at-risk")}>{ verdict }</b>
                <span class="aside">{ (view.hidden > 0).then(|| text.earlier(view.hidden)) }</span>
            </p>
            <p class="remark">{ remark }{ " " }<span class="roomy">{ text.left_out }</span></p>
        </>
    })
}

/// The operations as lanes. A click on one tells its story.
pub fn figure(words: Words, view: Rc<HistoryView>, size: (i32, i32), on: &Callback<Msg>) -> Html {
    if view.rows.is_empty() {
        return Html::default();
    }
    let scene = Rc::new(history::scene(words.pictures(), measure::theme(), &view, size, &|text| {
        words.engine(text)
    }));
    let follow = on.filter_reform(move |id: Id| {
        let nth = (0..view.rows.len()).find(|nth| history::operation_id(*nth) == id)?;
        Some(Msg::Follow(view.rows[nth].moment))
    });
    html! {
        <div class="history">
            <Player {scene} name={words.lanes.operations} choose={move |id| _ = follow.emit(id)} />
        </div>
    }
}
