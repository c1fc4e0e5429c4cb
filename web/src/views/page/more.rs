//! The menu ⋯: help, the rules that hold, the page's looks, and files.

use super::{composer, view::View};
use crate::{
    browser::language,
    ui::{
        icon,
        menu::{Group, Item, Menu},
        translatable,
    },
    views::lesson::export_items,
};
use engine::{base::Bytes, lab::script::study::Question, sim::check::Property};
use model::{
    present::pictures::parts::label,
    state::{
        State,
        export::ExportMsg,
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
    level: Level,
    theme: Theme,
    is_presenting: bool,
    has_table: bool,
    is_table: bool,
    can_export_steps: bool,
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
            matches!(ui.level, Level::Rows | Level::Member) && !composer::is_shown(state);
        MoreProps {
            words,
            level: ui.level,
            theme: ui.theme,
            is_presenting: ui.presenting,
            has_table: has_table(state),
            is_table: if ui.level == Level::Cluster { ui.as_table } else { ui.options.tables },
            can_export_steps: state.can_export_steps(),
            rules_holding: Property::ALL.len() - view.broken.len(),
            keys: if has_keys { state.lab.composer.keys(state.lab.timeline()) } else { Vec::new() },
            options: ui.options.clone(),
            on: on.clone(),
        }
    }
}

fn has_table(state: &State) -> bool {
    let Level::Tool(tool) = state.ui.level else { return true };
    let question = state.lab.session.study.as_ref().map(|study| &study.question);
    tool == Tool::Metrics
        || tool == Tool::Odds && matches!(question, Some(Question::Decided { .. }))
}

#[component]
pub(super) fn More(props: &MoreProps) -> Html {
    let MoreProps { words, on, .. } = props;
    let page = &words.page;
    let dialog = |label: &str, dialog| Item::new(on, label, Msg::Dialog(Some(dialog)));
    let help = vec![
        dialog(page.help, Dialog::Help).named("help"),
        dialog(page.signs, Dialog::Signs).named("signs"),
        dialog(&page.checks_hold(props.rules_holding), Dialog::Checks).named("checks"),
    ];

    let mut files = vec![
        dialog(page.qr, Dialog::Qr),
        Item::new(on, page.embed, Msg::Embed),
        Item::new(on, page.save, Msg::Save),
    ];
    files.extend(pictures(props));
    files.push(dialog(page.open, Dialog::Files).named("files"));

    let groups = vec![
        Group::new(vec![Item::new(on, words.deck.make, Msg::MakeDemo).named("demo")]),
        Group::new(help),
        Group::titled(page.more_looks, looks(props)),
        Group::titled(page.more_files, files),
        Group::folded(words.rows.choose_key, keys(props)),
    ];
    translatable(html! { <Menu name="more" label={page.more} face={icon::more()} {groups} /> })
}

fn looks(props: &MoreProps) -> Vec<Item> {
    let MoreProps { words, on, .. } = props;
    let mut items =
        vec![Item::new(on, words.page.present, Msg::Present).chosen(props.is_presenting)];
    if props.has_table {
        items.push(
            Item::new(on, words.stage.as_table, Msg::AsTable).chosen(props.is_table).named("table"),
        );
    }
    for theme in [Theme::System, Theme::Light, Theme::Dark] {
        items.push(
            Item::new(on, words.page.theme(theme), Msg::Theme(theme)).chosen(theme == props.theme),
        );
    }
    for (code, name) in language::ALL {
        let item = Item::new(on, name, Msg::Language(code)).chosen(code == words.code());
        items.push(Item { lang: Some(code), ..item.verbatim() });
    }
    items
}

fn pictures(props: &MoreProps) -> Vec<Item> {
    let MoreProps { words, on, .. } = props;
    let mut items = Vec::new();
    if !props.is_table && !matches!(props.level, Level::Tool(_)) {
        for (kind, msg) in [("SVG", ExportMsg::Svg), ("PNG", ExportMsg::Png)] {
            items.push(
                Item::new(on, words.page.save_picture(kind), Msg::Export(msg))
                    .named(kind.to_lowercase()),
            );
        }
    }
    if props.can_export_steps {
        items.extend(export_items(*words, on));
    }
    items
}

fn keys(MoreProps { words, keys, options, on, .. }: &MoreProps) -> Vec<Item> {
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
