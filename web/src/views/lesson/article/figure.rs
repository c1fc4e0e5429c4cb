//! A section's figure: its picture, its caption, one button and one slider.

use super::{
    super::{knob, prose::MemberLook, quotes, task::TaskStatus, time_axis},
    size,
};
use crate::{
    ui::{icon, prose::in_order, send},
    views::story::{self, plain_sentence, sentence},
};
use account::cluster::frame::Frame;
use engine::lab::script::TERMINAL;
use model::{
    present::{caption::Caption, figure::FigurePlan},
    state::{
        State,
        lesson::{figure::FigureRun, session::LessonSession},
        msg::{ArticleMsg, Msg},
        stage::figure::Control,
    },
    text::Words,
};
use std::{ops::Deref, rc::Rc};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the page draws for a figure, as it would for Play.
#[derive(Default)]
pub struct FigureParts {
    pub picture: Html,
    /// Play's sentence about the run.
    pub headline: String,
    /// The client's card, if the figure has one.
    pub prompt: Html,
    /// The rules that are off or broken.
    pub alarms: Html,
}

/// A figure at one moment. It needs no state, so it stays as it is while another is in use.
#[derive(Clone)]
pub struct Figure(Rc<Snapshot>);

pub struct Snapshot {
    pub(super) session: LessonSession,
    pub(super) parts: FigureParts,
    pub(super) height: i32,
    pub(super) members: Vec<MemberLook>,
    pub(super) task: TaskStatus,
    control: Control,
    /// The caption, and whether it's a command.
    caption: (String, bool),
    quotes: Option<Html>,
    time_axis: Option<Html>,
    can_reset: bool,
}

impl PartialEq for Figure {
    fn eq(&self, other: &Figure) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Figure {
    type Target = Snapshot;

    fn deref(&self) -> &Snapshot {
        &self.0
    }
}

impl Figure {
    /// Returns the figure of the open step.
    pub fn new(words: Words, state: &State, frame: &Frame, parts: FigureParts) -> Option<Figure> {
        let (session, control) = (state.stage.file_session()?, state.stage.figure_control()?);
        let caption = Caption::new(&state.stage, &control);
        let is_command = matches!(caption, Caption::Commands(_));
        let caption = (caption_text(words, state, caption, &parts.headline), is_command);

        let (answers, omitted) = (&session.answers, model::present::stage::omitted(&state.stage));
        let is_touched = session.is_taken_over() || answers.is_solved;
        let is_quoted =
            session.is_at_rest(&state.stage.lab) && !state.stage.ui.is_chosen && !is_touched;
        let found =
            if is_quoted { quotes::find(session, state.stage.lab.timeline()) } else { Vec::new() };
        Some(Figure(Rc::new(Snapshot {
            session: session.without_run(),
            parts,
            height: state.stage.ui.stage.height as i32,
            members: frame.members.iter().map(|it| MemberLook::new(it, omitted)).collect(),
            task: TaskStatus::new(state, session),
            control,
            caption,
            quotes: (!found.is_empty()).then(|| quotes::cards(words, &found)),
            time_axis: time_axis(words, &state.stage),
            can_reset: is_touched || answers.plan.is_some() || state.stage.ui.is_chosen,
        })))
    }

    fn caption(&self, has_room_for_quotes: bool) -> Html {
        if let Some(quotes) = self.quotes.as_ref().filter(|_| has_room_for_quotes) {
            return quotes.clone();
        }
        match &self.caption {
            (line, true) if !line.is_empty() => {
                html! { <code translate="no">{ in_order(line) }</code> }
            }
            (text, _) => html! { <span>{ sentence(text) }</span> },
        }
    }
}

pub fn caption_text(words: Words, state: &State, caption: Caption, headline: &str) -> String {
    let text = &words.steps;
    match caption {
        Caption::Empty => String::new(),
        Caption::Written(text) => text.into(),
        Caption::Commands(line) => line,
        Caption::Step(step) => words.step_headline(step),
        Caption::YouSend(member) => text.you_send(member),
        Caption::Asks(TERMINAL, errand, object) => text.you_ask(errand, &object),
        Caption::Asks(client, errand, object) => text.client_asks(errand, client, &object),
        Caption::Gets(TERMINAL, reply, pet) => text.you_get(reply, pet),
        Caption::Gets(client, reply, pet) => {
            let mut names =
                state.stage.lesson_session().into_iter().flat_map(|it| &it.lesson.client_names);
            let name = names.find(|(id, _)| *id == client).map(|(_, name)| name.clone());
            text.client_gets(reply, &name.unwrap_or_else(|| format!("c{client}")), pet)
        }
        Caption::Listed(change, member) => text.listed(change, member),
        Caption::Change(kind, peer) => words.change.title(kind, &peer.to_string(), ""),
        Caption::AppendedAndSent(member) => text.added_and_sent(member),
        Caption::Saved(member) => text.saved(member),
        Caption::Appended(member) => text.added_to_log(member),
        Caption::Applied(member) => text.applied_to_store(member),
        Caption::StoryStep => story::sentences(words, &state.stage).unwrap_or_default().0,
        Caption::Stopped => words.lesson.stopped.into(),
        Caption::Headline => headline.into(),
    }
}

/// A figure has its whole height before it's drawn, so the page never jumps.
pub(super) fn on_screen(
    words: Words,
    plan: &FigurePlan,
    session: &LessonSession,
    figure: Option<&Figure>,
    width: i32,
    on: &Callback<Msg>,
) -> Html {
    let height = figure.map_or_else(|| size::height(plan, None, width), |it| it.height);
    let has_control = plan.has_control || figure.is_some_and(|it| it.control.run.is_some());
    let class = classes!(
        "figure",
        size::is_narrow(width).then_some("narrow"),
        size::stacks_control(plan, width).then_some("stacked")
    );
    let quoting =
        classes!((plan.quotes > 0).then_some("quoting"), (plan.quotes > 1).then_some("several"));
    let style = format!("--height: {height}");
    // The words of a knob keep their room while the reader has taken over.
    let has_position = session.position().is_some();
    let outcome = knob::outcome(session).map(|words| {
        html! { <span class={classes!("of-knob", (!has_position).then_some("other"))}>{ words }</span> }
    });
    let Some(figure) = figure else {
        return html! {
            <figure {class} {style} aria-busy="true">
                <div class="middle" />
                if plan.has_time_axis { <div class="elapsed" /> }
                <figcaption class={quoting}>{ outcome }</figcaption>
                if has_control { <div class="transport-row" /> }
            </figure>
        };
    };

    let text = &words.lesson;
    html! {
        <figure {class} {style}>
            <div class="middle">{ figure.parts.picture.clone() }</div>
            if plan.has_time_axis { { figure.time_axis.clone().unwrap_or_else(|| html! { <div class="elapsed" /> }) } }
            <figcaption class={quoting} aria-live="polite">
                { outcome }
                if !has_position { { figure.caption(plan.quotes > 0) } }
            </figcaption>
            if has_position {
                { knob::control(session, on) }
            } else if has_control {
                <div class="transport-row">
                    { button(words, session, &figure.control, on) }
                    { slider(words, figure, on) }
                </div>
            }
            <div class="figure-links">
                if figure.can_reset {
                    <button class="link reset" onclick={send(on, Msg::Article(ArticleMsg::Reset))}>{ text.reset }</button>
                }
                if figure.can_reset || session.answers.has_acted {
                    <button class="link shy figure-link" title={text.figure_link_hint} onclick={send(on, Msg::ShareWork)}>{ text.figure_link }</button>
                }
                if !session.needs_prompt() {
                    <button class="link shy" onclick={send(on, Msg::Prompt)}>{ text.own_command }</button>
                }
                <button class="link shy take" onclick={send(on, Msg::Article(ArticleMsg::TakeToPlay))}>{ text.to_play }</button>
            </div>
        </figure>
    }
}

pub(super) fn on_paper(figure: &Figure) -> Html {
    html! {
        <figure class="figure">
            { figure.parts.picture.clone() }
            if let Some((knob, position)) = figure.session.knob().zip(figure.session.position()) {
                <figcaption class="of-position"><span>{ knob::label(knob, position) }</span><span>{ knob::sentence(position) }</span></figcaption>
            } else if figure.control.run != Some(FigureRun::Own) {
                <figcaption>{ figure.caption(true) }</figcaption>
            }
        </figure>
    }
}

/// A button that names an action keeps its label while it plays, so that the slider stays where it is.
fn button(words: Words, session: &LessonSession, control: &Control, on: &Callback<Msg>) -> Html {
    let text = &words.lesson;
    let label = match control.run {
        None => return Html::default(),
        Some(FigureRun::Commands) => session.button_label().unwrap_or(text.play),
        Some(FigureRun::Result) => text.see,
        Some(FigureRun::Own) if control.is_playing => text.pause,
        Some(FigureRun::Own) => text.play,
    };
    let icon = if control.is_playing {
        icon::pause()
    } else if control.is_over {
        icon::again()
    } else {
        icon::play()
    };

    // in a task, the main button is Run
    let is_quiet = control.is_over || control.run == Some(FigureRun::Own);
    html! {
        <button class={classes!("go", is_quiet.then_some("again"))} aria-pressed={control.is_playing.to_string()}
            title={control.is_playing.then_some(text.pause)} onclick={send(on, Msg::Article(ArticleMsg::Press))}>
            { icon }<span>{ label }</span>
        </button>
    }
}

fn slider(words: Words, figure: &Figure, on: &Callback<Msg>) -> Html {
    let Control { stops, stop, .. } = &figure.control;
    let last = stops.len().saturating_sub(1);
    let oninput = on.reform(|event: InputEvent| {
        let stop = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        Msg::Article(ArticleMsg::Slide(stop as usize))
    });
    html! {
        <input type="range" min="0" max={last.max(1).to_string()} value={stop.to_string()} disabled={last == 0} {oninput}
            style={format!("--stop: {stop}; --stops: {}", last.max(1))}
            aria-label={words.lesson.steps_of_run} aria-valuetext={plain_sentence(&figure.caption.0)} data-verbatim="aria-valuetext" />
    }
}
