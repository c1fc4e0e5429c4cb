//! The Go code below the picture: the lines in which two versions differ, and a dialog with all of it.

use crate::ui::{dialog::Dialog, set, translatable};
use engine::{
    etcd::etcdctl::example::{Example, Side},
    sim::ClientId,
};
use figures::{layouts::programs::version_name, read::programs::ProgramsView};
use model::{present::programs::code, text::Words};
use yew::prelude::*;

/// The height of the code below the picture, as in `static/styles/levels/programs.css`.
pub const CODE_HEIGHT: u32 = 112;

pub fn go_code(words: Words, view: &ProgramsView, is_undecided: bool) -> Html {
    let beliefs = view.all().filter_map(|program| program.belief.as_ref());
    let places =
        Vec::from_iter(beliefs.filter_map(|it| Some((it.example?, it.program.client, it.code))));
    html! { <Code {words} {places} {is_undecided} /> }
}

#[derive(Properties, PartialEq)]
struct CodeProps {
    words: Words,
    /// Each running example with its client, and a piece of the line that it's at.
    places: Vec<(Example, ClientId, &'static str)>,
    /// A question is open, so the code mustn't say which version is wrong.
    is_undecided: bool,
}

#[component]
fn Code(props: &CodeProps) -> Html {
    let (words, is_open) = (props.words, use_state(|| false));
    let examples = || props.places.iter().map(|(example, ..)| *example);
    let Some(first) = examples().find(|it| it.side != Side::Caller).or(examples().next()) else {
        return Html::default();
    };

    let version = |side| {
        let example = Example { side, ..first };
        let lines = code::deciding(example).into_iter().filter(|line| line.differs);
        html! {
            <section>
                <h3>{ version_name(words.pictures(), example) }</h3>
                <ol translate="no">{ for lines.map(|line| html! { <li class="differs"><code>{ line.text.trim() }</code></li> }) }</ol>
            </section>
        }
    };
    translatable(html! {
        <div class="program-code" role="region" aria-label={words.program_menus.code} tabindex="0">
            if first.side != Side::Caller { <div class="go-code">{ for [Side::A, Side::B].map(version) }</div> }
            <button class="link" aria-haspopup="dialog" onclick={set(&is_open, true)}>{ words.program_menus.whole_code }</button>
            if *is_open {
                <Dialog title={words.program_menus.recipe(first.recipe)} close={words.page.close} on_close={set(&is_open, false)}>
                    { whole_code(props, first) }
                </Dialog>
            }
        </div>
    })
}

/// Both versions of a program, or the caller alone.
fn whole_code(props: &CodeProps, clicked: Example) -> Html {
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
        let (wrong, right) = words.program_menus.verdict(recipe);
        html! {
            <section>
                if *side != Side::Caller {
                    <h3>
                        { version_name(words.pictures(), example) }
                        if !props.is_undecided { <small>{ if example.is_wrong() { wrong } else { right } }</small> }
                    </h3>
                }
                <ol translate="no">{ for lines }</ol>
            </section>
        }
    };
    html! { <div class="go-code">{ for sides.iter().map(version) }</div> }
}
