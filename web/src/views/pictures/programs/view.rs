//! Puts the picture of programs on the page, with the menu that a click opens.

use super::{menus, table::tables};
use crate::{
    ui::{
        menu::{Group, Item},
        popover::Popover,
        set, translatable,
    },
    views::pictures::{
        details::detail,
        pace::{Pacer, Playing},
        player::{Player, Timing},
    },
};
use engine::base::SmallMap;
use figures::{
    layouts::programs::{ProgramsPicture, Target},
    read::{
        entry::content::short,
        programs::{ProgramId, ProgramsView},
    },
    scene::{Id, Pace, Scene},
};
use model::{
    state::{
        msg::{GestureMsg, Msg},
        stage::Stage,
        ui::level::Level,
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// A menu has room for this much of a command.
const HINT_MAX: usize = 28;

/// Returns the picture in one sentence.
pub fn answer(words: Words, view: &ProgramsView) -> String {
    let text = &words.programs;
    let mut all = view.all();
    match all.find(|program| program.is_wrong()) {
        Some(program) => text.mistaken(program.id.client),
        None if view.shown.iter().any(|program| program.belief.is_some()) => text.agree.into(),
        None => text.no_beliefs.into(),
    }
}

pub fn stage(
    words: Words,
    stage: &Stage,
    ProgramsPicture { view, scene, targets, .. }: ProgramsPicture,
    code: Html,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    let name = words.programs.name;
    if stage.ui.options.tables {
        return html! {
            <section class="programs">
                <div class="details" role="region" aria-label={name} tabindex="0">
                    { for tables(words, &view).iter().map(|table| detail(table, name)) }
                </div>
            </section>
        };
    }

    let world = stage.lab.timeline().world();
    let menus = view.all().map(|program| ProgramMenu {
        id: program.id,
        command: program.command.clone(),
        is_hidden: view.hidden.contains(program),
        groups: menus::of_program(words, world, program, on),
    });

    let Playing { scene, pace, timing, .. } = pacer.show(words, scene, stage);
    html! {
        <section class="programs" aria-label={name}>
            <Programs {words} {scene} {pace} {timing} name={answer(words, &view)} {targets}
                menus={Vec::from_iter(menus)} {on} />
            { code }
        </section>
    }
}

#[derive(PartialEq)]
struct ProgramMenu {
    id: ProgramId,
    command: String,
    is_hidden: bool,
    groups: Vec<Group>,
}

#[derive(Properties, PartialEq)]
struct ProgramsProps {
    words: Words,
    scene: Rc<Scene>,
    pace: Pace,
    timing: Timing,
    name: String,
    targets: SmallMap<Id, Target>,
    menus: Vec<ProgramMenu>,

    on: Callback<Msg>,
}

#[component]
fn Programs(props: &ProgramsProps) -> Html {
    let ProgramsProps { words, scene, pace, timing, name, targets, on, .. } = props;
    let opened = use_state(|| None::<(Id, Target)>);
    let (targets, open, on) = (targets.clone(), opened.setter(), on.clone());
    let choose = move |id: Id| match targets.get(&id) {
        Some(Target::Ring) => on.emit(Msg::Show(Level::Cluster)),
        Some(Target::Layer(layer)) => on.emit(Msg::Gesture(GestureMsg::OpenLayer(*layer))),
        target => open.set(target.map(|target| (id, *target))),
    };

    let on_close = set(&opened, None);
    let overlay = match &*opened {

        Some((anchor, Target::Program(id))) => {
            props.menus.iter().filter(|menu| menu.id == *id).map(|menu| {
                let client = format!("c{}", id.client);
                html! {
                    <Popover anchor={selector(anchor)} label={words.stage.actions(&client)} groups={menu.groups.clone()} on_close={on_close.clone()}>
                        <p class="about" translate="no"><b>{ client }</b>{ " " }<code>{ &menu.command }</code></p>
                    </Popover>
                }
            }).collect()
        }
        Some((anchor, Target::HiddenPrograms)) => {
            let items = props.menus.iter().filter(|menu| menu.is_hidden).map(|menu| {
                let on = set(&opened, Some((anchor.clone(), Target::Program(menu.id))));
                Item { label: format!("c{}", menu.id.client), on, ..Item::default() }.hint(short(&menu.command, HINT_MAX)).verbatim()
            });
            html! {
                <Popover anchor={selector(anchor)} label={words.programs.name} groups={vec![Group::new(items.collect())]} {on_close} />
            }
        }
        Some((_, Target::Ring | Target::Layer(_))) | None => Html::default(),
    };
    translatable(
        html! { <><Player {scene} pace={*pace} timing={*timing} name={name.clone()} {choose} />{ overlay }</> },
    )
}

fn selector(id: &Id) -> String {
    format!(".programs [data-thing='{id}']")
}
