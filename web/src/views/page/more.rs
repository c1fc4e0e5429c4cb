//! The menu ⋯: help, the rules that hold, the page's looks, and files.

use super::view::View;
use crate::ui::{
    icon,
    menu::{Group, Item, Menu},
    translatable,
};
use engine::{base::Bytes, lab::script::study::Question, sim::check::Property};
use figures::read::entry::label;
use model::{
    state::{
        State,
        msg::Msg,
        ui::{
            Dialog, Theme,
            level::{Level, Tool},
            options::Options,
        },
    },
    text::Words,
};
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub struct MoreProps {
    words: Words,
    /// False in *Learn*, which has no cluster.
    has_stage: bool,
    theme: Theme,
    is_presenting: bool,
    has_table: bool,
    is_table: bool,
    rules_holding: usize,
    /// The keys that the rows can show, if the card doesn't offer them.
    keys: Vec<Bytes>,
    options: Options,
    on: Callback<Msg>,
}

impl MoreProps {
    pub(super) fn new(view: &View, on: &Callback<Msg>) -> MoreProps {
        let View { words, state, ui, .. } = *view;
        let has_keys =
            matches!(ui.level, Level::Rows | Level::Member) && !view.mode.card.has_composer;
        MoreProps {
            words,
            has_stage: ui.learn.is_none(),
            theme: ui.theme,
            is_presenting: ui.presenting,
            has_table: has_table(state),
            is_table: ui.shows_table(),
            rules_holding: Property::ALL.len() - view.broken.len(),
            keys: if has_keys {
                state.stage.lab.composer.keys(state.stage.lab.timeline())
            } else {
                Vec::new()
            },
            options: ui.options.clone(),
            on: on.clone(),
        }
    }
}

fn has_table(state: &State) -> bool {
    let Level::Tool(tool) = state.stage.ui.level else { return true };
    let question = state.stage.lab.session.study.as_ref().map(|study| &study.question);
    tool == Tool::Metrics
        || tool == Tool::Odds && matches!(question, Some(Question::Decided { .. }))
}

#[component]
pub(super) fn More(props: &MoreProps) -> Html {
    let MoreProps { words, on, .. } = props;
    let page = &words.page;
    let dialog = |label: &str, dialog| Item::new(on, label, Msg::Dialog(Some(dialog)));
    let mut help = vec![
        dialog(page.help, Dialog::Help).named("help"),
        dialog(page.signs, Dialog::Signs).named("signs"),
    ];
    let (mut looks, mut keys) = (Vec::new(), Vec::new());
    if props.has_stage {
        help.push(dialog(&page.checks_hold(props.rules_holding), Dialog::Checks).named("checks"));
        looks.push(Item::new(on, page.present, Msg::Present).chosen(props.is_presenting));
        if props.has_table {
            looks.push(
                Item::new(on, words.stage.as_table, Msg::AsTable)
                    .chosen(props.is_table)
                    .named("table"),
            );
        }
        keys = key_items(props);
    }
    let themes = [Theme::System, Theme::Light, Theme::Dark].map(|theme| {
        Item::new(on, page.theme(theme), Msg::Theme(theme)).chosen(theme == props.theme)
    });

    let groups = vec![
        Group::new(help),
        Group::new(looks),
        Group::folded(page.themes, themes.into()),
        Group::folded(words.rows.choose_key, keys),
        Group::new(vec![dialog(page.open, Dialog::Files).named("files")]),
    ];
    translatable(html! { <Menu name="more" label={page.more} face={icon::more()} {groups} /> })
}

fn key_items(MoreProps { words, keys, options, on, .. }: &MoreProps) -> Vec<Item> {
    if keys.len() < 2 {
        return Vec::new();
    }

    let item = |name: &str, key: Option<&Bytes>| {
        let mut with_key = options.clone();
        with_key.choice.key = key.cloned();
        Item::new(on, name, Msg::InspectAt(with_key)).chosen(options.choice.key.as_ref() == key)
    };
    let mut items = vec![item(words.rows.newest_keys, None)];
    items.extend(keys.iter().map(|key| item(&label::key(key), Some(key)).verbatim()));
    items
}
