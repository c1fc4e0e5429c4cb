//! What to do next: two things to try, and the ways to the first lesson and the two minutes.

use super::{
    classes::is_first_screen,
    say::{self, Share},
};
use crate::{
    ui::{icon, send},
    views::{learn, page::view::View, pictures::lanes::compare_reads},
};
use account::survey::recent_acts;
use engine::{base::MachineId, lab::lesson::course::FIRST_LESSON, sim::Action};
use figures::{gesture::Verb, text::names};
use model::{
    present::{
        experiment,
        headline::Report,
        prepared::{Label, PreparedCommand},
        restore::start_from_backup,
        suggest,
    },
    stable_sort::Order,
    state::{
        lab::{experiment::Shortcut, given_put},
        msg::{GestureMsg, LessonMsg, Msg},
        ui::level::Level,
    },
};
use yew::prelude::*;

/// At most two of these: a restore's next step or the headline's shortcut, a request or its story, and a fault or its repair. A repair always has its line.
pub(super) fn suggestions(view: &View, on: &Callback<Msg>) -> Html {
    let shortcut = after_restore(view, on).or_else(|| shortcut(view, on));

    let (repairs, mut faults): (Vec<_>, Vec<_>) = suggest::alternatives(&view.frame)
        .into_iter()
        .partition(|it| matches!(it.label, Label::Cluster(action) if action.is_repair()));
    let request = match view.frame.request {
        Some((moment, member)) if view.ui.level == Level::Cluster && repairs.is_empty() => {
            Some(link(
                "see-inside",
                view.words.see_inside(&view.claim, moment, member),
                Msg::Follow(moment),
                on,
            ))
        }
        _ if view.fresh => None,
        _ => experiment::suggestion(&view.state.stage.lab)
            .map(|it| prepared(view, "experiment", it, on)),
    };

    let mut links: Vec<Html> = shortcut.into_iter().chain(request).collect();
    links.truncate(if repairs.is_empty() { LINES } else { LINES - 1 });
    // the opening's election is in its past, so the first fault to try is a crash of the leader
    let timeline = view.state.stage.lab.timeline();
    let has_crashed = recent_acts(timeline).any(|act| matches!(act.action, Action::Crash { .. }));
    if given_put(timeline).is_none() || has_crashed {
        faults.reverse();
    }
    let mut others =
        repairs.into_iter().rev().chain(faults).take(LINES - links.len()).collect::<Vec<_>>();
    // a machine comes before the network
    others.order_by_key(|it| matches!(it.label, Label::Cluster(action) if action.is_on_network()));
    links.extend(others.into_iter().map(|it| {
        let is_repair = matches!(it.label, Label::Cluster(action) if action.is_repair());
        prepared(view, if is_repair { "try repair" } else { "try" }, it, on)
    }));
    html! { <div class="suggestions next">{ for links }</div> }
}

const LINES: usize = 2;

/// What to try in a close-up.
pub(super) fn offers(view: &View, offers: &[PreparedCommand], on: &Callback<Msg>) -> Html {
    let buttons = offers.iter().map(|PreparedCommand { label, msg }| {
        html! { <button onclick={send(on, msg.clone())}>{ view.words.prepared(*label) }</button> }
    });
    html! { <div class="suggestions offers">{ for buttons }</div> }
}

/// The two ways on, while time holds after a leader was cut off.
pub(super) fn after_cut(view: &View, leader: MachineId, on: &Callback<Msg>) -> Html {
    let text = &view.words.play;
    let put = view.state.stage.lab.composer.with_verb(Verb::Put).at_member(Some(leader));
    html! {
        <div class="suggestions held">
            { link("experiment", text.write_at_cut_leader.into(), Msg::Gesture(GestureMsg::Send(put)), on) }
            { link("shortcut", text.see_what_happens.into(), Msg::Play, on) }
        </div>
    }
}

/// The choice of a candidate in Figure 7. A lesson has its own words about the paper.
pub(super) fn candidates(view: &View, on: &Callback<Msg>) -> Html {
    if view.figure_7().is_none() {
        return Html::default();
    }

    let has_tried = !view.is_at_figure_7();
    let text = &view.words.rows;
    let name = if has_tried { text.another_candidate } else { text.choose_candidate };
    let buttons = (1..=view.state.stage.lab.timeline().scenario().members).map(MachineId).map(|member| {
        let PreparedCommand { label, msg } = Shortcut::CampaignInFigure7(member).into();
        html! { <button aria-label={view.words.prepared(label)} onclick={send(on, msg)}>{ member.to_string() }</button> }
    });
    html! {
        <section class="candidates" aria-label={name}>
            <b>{ name }</b>
            <div>{ for buttons }</div>
            if !has_tried && view.mode.file.is_none() { <p>{ text.figure_7 }</p> }
        </section>
    }
}

/// The start from a directory that was restored. The members of a live cluster belong to real programs.
fn after_restore(view: &View, on: &Callback<Msg>) -> Option<Html> {
    let lab = &view.state.stage.lab;
    if lab.is_live() {
        return None;
    }

    let start = start_from_backup(lab.timeline(), view.state.stage.prompt().endpoint())?;
    let (text, members) = (&view.words.disks, names(view.words.pictures(), &start.members));
    let label = if start.stops_others {
        text.stop_others_and_start(&members)
    } else {
        text.start_from_backup(&members)
    };
    Some(link("shortcut", label, Msg::Gesture(GestureMsg::Run(start.commands)), on))
}

fn shortcut(view: &View, on: &Callback<Msg>) -> Option<Html> {
    let lab = &view.state.stage.lab;
    if let Some((member, _)) = lab.timeline().world().awaited() {
        let start = GestureMsg::Run(view.frame.sides.start(member));
        return Some(link(
            "shortcut",
            view.words.headline.try_start(member),
            Msg::Gesture(start),
            on,
        ));
    }

    if view.ui.level == Level::Lanes
        && let Some((label, read)) = compare_reads(view.words, lab)
    {
        return Some(link("shortcut", label.into(), read, on));
    }

    if view.claim.outcome.as_ref().is_some_and(|it| matches!(it.report, Report::Queued(_))) {
        let label = view.words.programs.see_queue.into();
        return Some(link("shortcut", label, Msg::Show(Level::Programs), on));
    }

    let is_told = matches!(say::share(view), Share::Whole | Share::Paragraph);
    let shortcut = if is_told { view.claim.shortcut(lab) } else { None }?;
    Some(prepared(view, "shortcut", shortcut.into(), on))
}

fn prepared(
    view: &View,
    class: &'static str,
    command: PreparedCommand,
    on: &Callback<Msg>,
) -> Html {
    link(class, view.words.prepared(command.label), command.msg, on)
}

fn link(class: &'static str, label: String, msg: Msg, on: &Callback<Msg>) -> Html {
    html! { <button {class} onclick={send(on, msg)}>{ icon::arrow() }{ label }</button> }
}

/// The two ways in, until the visitor has taken one. After that, the first screen leads back to an unfinished lesson.
pub(super) fn doors(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.learn;
    let progress = &view.state.library.progress;
    let door = |label: &'static str, name: &str, step| {
        let onclick = send(on, Msg::Lesson(LessonMsg::Visit(name.into(), step)));
        html! { <button class="door primary" {onclick}>{ label }</button> }
    };

    if !progress.has_begun_reading() && !progress.has_seen_introduction {
        return html! { <div class="doors">{ door(text.first_lesson, FIRST_LESSON, 0) }{ learn::two_minutes(view.words, on) }</div> };
    }
    let door = match &progress.place {
        _ if !is_first_screen(view) => return Html::default(),
        Some((name, step)) => door(text.continue_lesson, name, *step),
        None if !progress.has_begun_reading() => door(text.first_lesson, FIRST_LESSON, 0),
        None => return Html::default(),
    };
    html! { <div class="doors">{ door }</div> }
}
