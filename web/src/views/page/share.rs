//! The Share menu, which has everything that leaves the page.

use super::view::View;
use crate::ui::{
    menu::{Group, Item, Menu},
    translatable,
};
use model::{
    state::{
        msg::{ExportMsg, Msg},
        stage::mode::Narrator,
        ui::{Dialog, level::Level},
    },
    text::Words,
};
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub struct ShareProps {
    words: Words,
    is_demo: bool,
    is_editing: bool,
    has_picture: bool,
    has_steps: bool,
    on: Callback<Msg>,
}

impl ShareProps {
    pub(super) fn new(
        View { words, state, ui, mode, .. }: &View,
        on: &Callback<Msg>,
    ) -> ShareProps {
        ShareProps {
            words: *words,
            is_demo: mode.demo.is_some(),
            is_editing: mode.narrator == Narrator::Editor,
            has_picture: !ui.shows_table() && !matches!(ui.level, Level::Tool(_)),
            has_steps: state.stage.can_export_steps(),
            on: on.clone(),
        }
    }

    /// Returns the way into the editor, unless you're there. Teachers look for it in *Tools* too.
    pub(super) fn to_demo(&self) -> Option<Item> {
        let deck = &self.words.deck;
        let label = if self.is_demo { deck.edit_demo } else { deck.make };
        (!self.is_editing).then(|| Item::new(&self.on, label, Msg::MakeDemo).named("demo"))
    }
}

#[component]
pub(super) fn Share(props: &ShareProps) -> Html {
    let ShareProps { words, is_demo, on, .. } = props;
    let (page, deck) = (&words.page, &words.deck);
    let export = |label: &str, msg, name: &str| Item::new(on, label, Msg::Export(msg)).named(name);

    let demo = Vec::from_iter(props.to_demo());

    let mut links = vec![
        Item::new(on, page.copy_link, Msg::Share).named("link"),
        Item::new(on, page.qr, Msg::Dialog(Some(Dialog::Qr))),
        Item::new(on, page.embed, Msg::Embed),
    ];
    let mut files = Vec::new();
    if *is_demo {
        links.push(Item::new(on, deck.embed_playing, Msg::EmbedPlaying));
        files.push(Item::new(on, deck.save, Msg::SaveDemo));
    }
    if !props.is_editing {
        files.push(Item::new(on, page.save, Msg::Save));
    }

    if props.has_picture {
        files.push(export(&page.save_picture("SVG"), ExportMsg::Svg, "svg"));
        files.push(export(&page.save_picture("PNG"), ExportMsg::Png, "png"));
    }
    if props.has_steps {
        files.push(export(words.export.print, ExportMsg::Print, "print"));
        files.push(export(words.export.gif_of_all, ExportMsg::GifOfAll, "gif-of-all"));
        files.push(export(words.export.gif_of_step, ExportMsg::GifOfStep, "gif-of-step"));
    }

    let groups = Vec::from([demo, links, files].map(Group::new));
    translatable(html! { <Menu name="share" label={page.share} {groups} /> })
}
