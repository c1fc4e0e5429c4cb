//! Puts the lanes on the page: their title and their tools, above the picture or its tables.

use super::{card::card, table::tables};
use crate::{
    browser::measure,
    ui::{
        icon,
        menu::{Group, Item, Menu},
        send,
    },
    views::pictures::{
        details::detail,
        inside::view::{HEAD, visible_room},
        pace::{Pacer, Playing},
        player::Player,
    },
};
use account::{
    cluster::frame::Frame,
    steps::{Step, StepKind},
    survey::needs_login,
};
use engine::{
    base::{NOWHERE, Time},
    etcd::server::{RangeRequest, Request},
    lab::script::{TERMINAL, syntax::print},
    sim::Action,
};
use figures::{
    layouts::lanes::{self, arrow_id, wordings},
    options::Selection,
    read::lanes::{
        LanesView, Scope,
        episode::{Episode, EpisodeKind},
    },
    scene::{Id, Window},
    text::Span,
};
use model::{
    present::stage,
    state::{
        lab::{Lab, terminal::scrollback::FIRST},
        msg::Msg,
        stage::Stage,
        ui::lanes::{LanesMsg, LanesState},
    },
    text::Words,
};
use yew::prelude::*;

/// The title's list has this many of the last actions.
const LISTED_ACTIONS: usize = 12;

pub fn stage(
    words: Words,
    stage: &Stage,
    frame: &Frame,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    let ui = &stage.ui;
    if ui.stage.width == 0 {
        return Html::default();
    }

    let text = &words.lanes;
    let view = stage::lanes(stage);
    // a figure's caption is its title
    let has_header = !stage.mode().is_figure || ui.is_chosen;
    let on_lanes = on.reform(Msg::Lanes);
    let body = if ui.options.tables {
        tables(words, &view).iter().map(|it| detail(it, text.show)).collect()
    } else {
        let (width, height) = ui.stage.size();
        let (size, percent) =
            visible_room((width, height + if has_header { 0 } else { HEAD as u32 }));
        let scene = lanes::scene(words.pictures(), measure::theme(), &view, frame, size);
        // an arrow can't glide, so nothing else does either
        let Playing { scene, timing, .. } = pacer.show(words, scene, stage);
        html! {
            <Player {scene} {timing} {percent} name={text.title} choose={on_click(&view, on)}
                open={on.reform(|member| Msg::Select(Selection::Member(member)))} />
        }
    };

    let title = title(words, &view);
    let face = html! { <><span translate="no">{ &title }</span>{ icon::chevron() }</> };
    html! {
        <section class="lanes">
            if has_header { <header>
                <Menu name="episode" label={text.choose(&title)} {face} groups={episodes(words, &view, &on_lanes)} />
                <p role="note">
                    if view.episode.kind == EpisodeKind::Load { { text.sample }{ " " } }
                    if view.is_thinned { { text.thinned }{ " " } }
                    if view.hidden_clients > 0 { { text.hidden_clients(view.hidden_clients) } }
                </p>
                { tools(words, &view, &ui.lanes, &on_lanes) }
            </header> }
            <div class={if ui.options.tables { "details" } else { "drawn" }} role="region" tabindex="0" aria-label={text.title}
                aria-description={text.hint} onkeydown={on_key(&view, &on_lanes)}>{ body }</div>
            if let Some(message) = &view.chosen { { card(words, &view, message, on) } }
        </section>
    }
}

/// Returns the read that would show the other consistency beside the visitor's last one.
pub fn compare_reads(words: Words, lab: &Lab) -> Option<(&'static str, Msg)> {
    let episode = Episode::new(stage::recording(lab), Scope::Latest);
    let Request::Range(read) = lab
        .timeline()
        .acts()
        .iter()
        .rfind(|it| it.moment == episode.first.moment)?
        .action
        .request()?
    else {
        return None;
    };
    let is_answer = |it: &&&Step| {
        it.kind == StepKind::Answered { client: TERMINAL } && it.moment <= lab.timeline().cursor()
    };
    let member = episode.steps.iter().find(is_answer)?.member;
    if episode.kind != EpisodeKind::Request
        || member == NOWHERE
        || needs_login(lab.timeline().world())
    {
        return None;
    }

    let other = Request::Range(RangeRequest { serializable: !read.serializable, ..read.clone() });
    let label = if read.serializable {
        words.lanes.compare_linearizable
    } else {
        words.lanes.compare_serializable
    };
    Some((label, Msg::RunLine(FIRST, format!("{} --endpoints={member}", print::request(&other)))))
}

fn title(words: Words, view: &LanesView) -> String {
    let acts = view.run.timeline.acts();
    match (view.episode.kind, acts.binary_search_by_key(&view.episode.first.moment, |it| it.moment))
    {
        (EpisodeKind::WholeRun, _) => words.lanes.whole_run.into(),
        (EpisodeKind::Reads, _) => words.lanes.kinds_of_read.into(),
        (_, Ok(at)) if matches!(acts[at].action, Action::Partition { .. }) => {
            words.lanes.partition.into()
        }
        (_, Ok(at)) => action_name(&acts[at].action),
        (_, Err(_)) => words.lanes.start.into(),
    }
}

fn action_name(action: &Action) -> String {
    let Some([whole, _]) = action.request().map(wordings::of_request) else {
        return print::readable(action);
    };
    whole
}

fn episodes(words: Words, view: &LanesView, on: &Callback<LanesMsg>) -> Vec<Group> {
    let item = |label: &str, scope| {
        Item::new(on, label, LanesMsg::Fit(scope)).chosen(scope == view.episode.scope)
    };
    let acts = view.run.timeline.acts().iter().rev().take(LISTED_ACTIONS);
    let actions = acts.map(|act| {
        item(&action_name(&act.action), Scope::Action(act.moment))
            .verbatim()
            .hint(Span(act.at).to_string())
    });
    vec![
        Group::new(actions.chain([item(words.lanes.start, Scope::Action(0))]).collect()),
        Group::new(vec![
            item(words.lanes.latest, Scope::Latest),
            item(words.lanes.whole_run, Scope::WholeRun).named("whole-run"),
        ]),
    ]
}

fn zoom_in(view: &LanesView) -> Option<LanesMsg> {
    view.scale.zoomed(view.chosen.map(|it| it.sent)).map(LanesMsg::ZoomIn)
}

fn tools(words: Words, view: &LanesView, stage: &LanesState, on: &Callback<LanesMsg>) -> Html {
    let (text, window) = (&words.lanes, view.scale.window);
    let half = Time(window.span().us() / 2);
    let pan = |from: Time| send(on, LanesMsg::Pan(Window { from, to: from + window.span() }));
    html! {
        <>
            <label><input type="checkbox" checked={stage.shows_others} onchange={send(on, LanesMsg::ToggleOthers)} />{ text.others }</label>
            if !stage.zooms.is_empty() {
                { icon::button(text.earlier, icon::left(), pan(window.from.since(half).max(view.episode.first.at))) }
                { icon::button(text.later, icon::right(), pan((window.from + half).min(view.now))) }
            }
            { icon::button(text.zoom_out, icon::minus(), send(on, LanesMsg::ZoomOut)) }
            { icon::button(text.zoom_in, icon::plus(), zoom_in(view).map(|msg| send(on, msg)).unwrap_or_default()) }
        </>
    }
}

fn on_click(view: &LanesView, on: &Callback<Msg>) -> Callback<Id> {
    let choices = Vec::from_iter(view.messages.iter().map(|it| view.choice(it)));
    on.reform(move |id: Id| match choices.iter().find(|it| arrow_id(it.packet) == id) {
        Some(choice) => Msg::Lanes(LanesMsg::Choose(*choice)),
        None => Msg::MemberMenu(id.member),
    })
}

fn on_key(view: &LanesView, on: &Callback<LanesMsg>) -> Callback<KeyboardEvent> {
    let (earlier, later) = match view.messages.iter().position(|it| Some(*it) == view.chosen) {
        Some(at) => (view.messages[..at].last(), view.messages.get(at + 1)),
        None => (view.messages.last(), view.messages.first()),
    };
    let [earlier, later] =
        [earlier, later].map(|it| it.map(|message| LanesMsg::Choose(view.choice(message))));
    let keys = [
        ("ArrowLeft", earlier),
        ("ArrowRight", later),
        ("+", zoom_in(view)),
        ("-", Some(LanesMsg::ZoomOut)),
    ];
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_modified = event.ctrl_key() || event.meta_key() || event.alt_key();
        if !is_modified
            && let Some((_, Some(msg))) = keys.iter().find(|(key, _)| *key == event.key())
        {
            event.prevent_default();
            on.emit(msg.clone());
        }
    })
}
