//! What you can do in the picture of programs. Each line of a menu types a command.

use crate::ui::{
    menu::{Group, Item},
    popover::Picker,
    send,
};
use account::survey::new_client;
use engine::{etcd::etcdctl::example::Recipe, lab::insight::programs::trial, sim::World};
use figures::read::programs::{ProgramView, ProgramsView};
use model::{
    present::programs::actions::{ClientAction, Work},
    state::{lab::terminal::scrollback::FIRST, msg::Msg},
    text::Words,
};
use yew::prelude::*;

fn typing(on: &Callback<Msg>, label: impl Into<String>, line: String) -> Item {
    Item::new(on, label, Msg::RunLine(FIRST, line))
}

/// The ways to start a client or the two versions of a program, and the fault that tells those apart.
pub fn offers(words: Words, world: &World, view: &ProgramsView, on: &Callback<Msg>) -> Html {
    let text = &words.program_menus;
    let works = Work::ALL.map(|work| typing(on, text.work(work), work.line(new_client(world))));
    let recipes = Recipe::ALL.map(|recipe| {
        let [set_up, _] = trial(world, recipe);
        typing(on, text.recipe(recipe), set_up).named(recipe.name())
    });
    let fault = recipe_on_trial(world, view).map(|recipe| {
        let [_, line] = trial(world, recipe);
        html! { <button class="fault" onclick={send(on, Msg::RunLine(FIRST, line))}>{ text.fault(recipe) }</button> }
    });

    html! {
        <div class="program-offers">
            <Picker name="client" label={text.add_client} value={text.add_client} groups={vec![Group::new(works.into())]} />
            <Picker name="program" label={text.compare} value={text.compare} groups={vec![Group::new(recipes.into())]} />
            { fault }
        </div>
    }
}

/// Returns the program whose versions are on the stage. The fault of a queue or a transfer is to
/// start them, so for those only their keys are there.
fn recipe_on_trial(world: &World, view: &ProgramsView) -> Option<Recipe> {
    let running = view.shown.iter().find_map(ProgramView::version).map(|it| it.recipe);
    let has_keys = |prefix: &[u8]| view.etcd.keys.iter().any(|it| it.key.starts_with(prefix));
    let prepared = [(Recipe::Queue, b"jobs-"), (Recipe::Transfer, b"bank-")];
    let prepared = prepared.into_iter().find(|(_, prefix)| has_keys(*prefix)).map(|it| it.0);
    running.or(prepared).filter(|_| world.leader().is_some())
}

/// The lines of a program's menu.
pub(super) fn of_program(
    words: Words,
    world: &World,
    program: &ProgramView,
    on: &Callback<Msg>,
) -> Vec<Group> {
    let (text, client) = (&words.program_menus, program.id.client);
    let actions = ClientAction::possible(program)
        .map(|action| typing(on, text.action(action), action.line(world, client)));

    // a program without a belief stands for all of its client's other commands
    let commands = world.client(client).into_iter().flat_map(|it| it.commands());
    let own = commands.filter(|(id, _)| program.owns(world, *id));
    let cancel = Vec::from_iter(own.map(|(id, _)| format!("cancel c{client} {id}"))).join("; ");
    let cancel = (!cancel.is_empty()).then(|| typing(on, "Ctrl+C", cancel).verbatim());
    vec![Group::new(actions.into_iter().chain(cancel).collect())]
}
