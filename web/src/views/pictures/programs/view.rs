//! Puts the picture of programs on the page, with the menu or the Go code that a click opens.

use super::{ProgramsPicture, Target, card::version_name, menus, table::tables};
use crate::{
    ui::{
        dialog::Dialog,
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
use engine::{
    base::SmallMap,
    etcd::etcdctl::example::{Example, Side},
};
use figures::{
    read::entry::content::short,
    scene::{Id, Pace, Scene},
};
use model::{
    present::pictures::programs::{ProgramId, ProgramsView, code},
    state::{State, msg::Msg, ui::level::Level},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// A menu has room for this much of a command.
const HINT_MAX: usize = 28;

/// Returns the picture in one sentence.
pub fn answer(words: Words, view: &ProgramsView) -> String {
    let text = &words.programs;
    let mut all = view.shown().chain(&view.hidden);
    match all.find(|program| program.is_wrong()) {
        Some(program) => text.mistaken(program.id.client),
        None if view.shown().any(|program| program.belief.is_some()) => text.agree.into(),
        None => text.no_beliefs.into(),
    }
}

pub fn stage(
    words: Words,
    state: &State,
    ProgramsPicture { view, scene, targets }: ProgramsPicture,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    let name = words.programs.name;
    if state.ui.options.tables {
        return html! {
            <section class="programs">
                <div class="details" role="region" aria-label={name} tabindex="0">
                    { for tables(words, &view).iter().map(|table| detail(table, name)) }
                </div>
            </section>
        };
    }

    let world = state.lab.timeline().world();
    let menus = view.shown().chain(&view.hidden).map(|program| ProgramMenu {
        id: program.id,
        command: program.command.clone(),
        is_hidden: view.hidden.contains(program),
        groups: menus::of_program(words, world, program, on),
    });
    let beliefs = view.shown().filter_map(|program| program.belief.as_ref());
    let places = beliefs.filter_map(|it| Some((it.example?, it.program.client, it.code)));
    let is_undecided = state.mode().step.hides_outcome;
    let scrolls = scene.height > state.ui.stage.height as i32;
    let Playing { scene, pace, timing, .. } = pacer.show(words, scene, state);
    html! {
        <section class={classes!("programs", scrolls.then_some("scrolls"))} aria-label={name}>
            <Programs {words} {scene} {pace} {timing} name={answer(words, &view)} {targets}
                menus={Vec::from_iter(menus)} places={Vec::from_iter(places)} {is_undecided} {on} />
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
    /// Each running example with its client, and a piece of the line that it's at.
    places: Vec<(Example, u64, &'static str)>,
    /// A bet is open, so the code mustn't say which version is wrong.
    is_undecided: bool,
    on: Callback<Msg>,
}

#[component]
fn Programs(props: &ProgramsProps) -> Html {
    let ProgramsProps { words, scene, pace, timing, name, targets, on, .. } = props;
    let opened = use_state(|| None::<(Id, Target)>);
    let (targets, open, on) = (targets.clone(), opened.setter(), on.clone());
    let choose = move |id: Id| match targets.get(&id) {
        Some(Target::Ring) => on.emit(Msg::Show(Level::Cluster)),
        target => open.set(target.map(|target| (id, *target))),
    };

    let on_close = set(&opened, None);
    let overlay = match &*opened {
        Some((_, Target::Code(example))) => html! {
            <Dialog title={words.programs.recipe(example.recipe)} close={words.page.close} {on_close}>
                { whole_code(props, *example) }
            </Dialog>
        },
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
        Some((_, Target::Ring)) | None => Html::default(),
    };
    translatable(
        html! { <><Player {scene} pace={*pace} timing={*timing} name={name.clone()} {choose} />{ overlay }</> },
    )
}

fn selector(id: &Id) -> String {
    format!(".programs [data-thing='{id}']")
}

/// Both versions of a program, or the caller alone.
fn whole_code(props: &ProgramsProps, clicked: Example) -> Html {
    let (words, recipe) = (props.words, clicked.recipe);
    let sides =
        if clicked.side == Side::Caller { &[Side::Caller][..] } else { &[Side::A, Side::B] };
    let version = |side: &Side| {
        let example = Example { recipe, side: *side };
        let lines = code::whole(example).into_iter().map(|line| {
            let here = props.places.iter().filter(|(of, _, piece)| {
                *of == example && code::line_with(example, piece) == Some(line.text.trim())
            });
            let clients = Vec::from_iter(here.map(|(_, client, _)| format!("c{client}"))).join(" ");
            let class = classes!(
                line.differs.then_some("differs"),
                (!clients.is_empty()).then_some("here")
            );
            html! { <li {class}><code>{ line.text }</code><small>{ clients }</small></li> }
        });
        let (wrong, right) = words.programs.verdict(recipe);
        html! {
            <section>
                if *side != Side::Caller {
                    <h3>
                        { version_name(words, example) }
                        if !props.is_undecided { <small>{ if example.is_wrong() { wrong } else { right } }</small> }
                    </h3>
                }
                <ol translate="no">{ for lines }</ol>
            </section>
        }
    };
    html! { <div class="go-code">{ for sides.iter().map(version) }</div> }
}
