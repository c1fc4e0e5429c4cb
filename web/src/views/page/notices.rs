//! Notices about links, files and copies.

use crate::{
    browser::dom,
    ui::{self, icon, send},
    views::page::view::View,
};
use engine::lab::script::share::{RunSummary, open::Drift};
use figures::{read::entry::content::short, text::grouped};
use model::{
    state::{
        demo::deck::CAPTION_MAX,
        msg::{LiveMsg, Msg},
        ui::{
            Dialog,
            notice::{ExportError, Flaw, Notice, Noticed, Source, Torn},
        },
    },
    text::Words,
};
use yew::prelude::*;

pub(super) fn notice(view: &View, Notice { what, bad }: &Notice, on: &Callback<Msg>) -> Html {
    let page = &view.words.page;
    let url = if let Noticed::ByHand(url) = what { Some(url.clone()) } else { None };
    let is_link = matches!(what, Noticed::Shared | Noticed::SharedHere | Noticed::SharedFrame);
    let mut sentence = noticed(view.words, what);
    let has_demo = (is_link || *what == Noticed::SharedSection) && view.mode.demo.is_some();
    if has_demo {
        sentence = view.words.deck.shared.into();
    }
    if is_link && view.twin.is_some() {
        sentence = format!("{sentence} {}", page.shared_alone);
    }
    if (is_link || has_demo || url.is_some()) && view.has_real_messages {
        sentence = format!("{} {sentence}", page.shared_secrets);
    }
    html! {
        <div class={classes!("notice", bad.then_some("bad"))} role={bad.then_some("alert")}>
            { if *bad { icon::warning() } else { icon::tick() } }
            <span>{ sentence }</span>
            if matches!(what, Noticed::NotKept | Noticed::DemoNotKept) && !view.runs.is_empty() {
                <button onclick={send(on, Msg::Dialog(Some(Dialog::Runs)))}>{ page.all_runs }</button>
            }
            if let Some(url) = url { <ui::by_hand::ByHand name={page.by_hand} {url} /> }
            if let Noticed::Opening { .. } = what {
                <button onclick={on.reform(|_| Msg::Dismiss)}>{ page.stop_opening }</button>
            } else {
                <button class="quiet icon" aria-label={page.dismiss} title={page.dismiss}
                    onclick={on.reform(|_| Msg::Dismiss)}>{ icon::cross() }</button>
            }
        </div>
    }
}

/// Offers to restore the visitor's previous run, their work on the open step, or an edited demo.
pub(super) fn before(view: &View, run: u32, on: &Callback<Msg>) -> Html {
    let page = &view.words.page;
    let sentence = match view.runs.iter().find(|it| it.id == run).and_then(|it| it.demo.as_ref()) {
        Some(demo) if demo.is_other_version => view.words.deck.kept_version.into(),
        Some(demo) => view.words.deck.kept(&demo.title),
        None if view.mode.keeps_work => page.kept_work.into(),
        None => page.kept.into(),
    };
    html! {
        <div class="notice before">
            <span>{ sentence }</span>
            <button onclick={on.reform(move |_| Msg::BringBack(Some(run)))}>{ page.bring_back }</button>
            <button class="quiet icon" aria-label={page.dismiss} title={page.dismiss}
                onclick={on.reform(|_| Msg::BringBack(None))}>{ icon::cross() }</button>
        </div>
    }
}

/// Says that the site has a newer build, whose texts this page can't use.
pub(super) fn outdated(view: &View, is_fleeting: bool) -> Html {
    let page = &view.words.page;
    html! {
        <div class="notice bad outdated" role="alert">
            { icon::warning() }
            <span>{ page.outdated(page.after_reload[usize::from(is_fleeting)]) }</span>
            <button onclick={|_| _ = dom::window().location().reload()}>{ page.panic_reload }</button>
        </div>
    }
}

/// Says that no more moments can be recorded, and offers ways to continue.
pub(super) fn full(view: &View, on: &Callback<Msg>) -> Html {
    let page = &view.words.page;
    let members = view.frame.ids(false).len() as u64;
    html! {
        <div class="notice bad full">
            { icon::warning() }
            <span>{ page.record_full }</span>
            <button onclick={on.reform(|_| Msg::Seek(0))}>{ page.to_start }</button>
            <button onclick={on.reform(move |_| Msg::NewCluster(members))}>{ page.begin_anew }</button>
        </div>
    }
}

/// Says where programs can connect, or that the page has left the live cluster for another run.
pub(super) fn live(view: &View, endpoints: Option<&str>, on: &Callback<Msg>) -> Html {
    let (page, is_present) = (&view.words.page, view.playback.is_live);
    let (sentence, back) = match endpoints {
        Some(endpoints) if is_present => (page.live(&endpoints.replace(',', ", ")), None),
        Some(_) if view.has_new_run => (page.live_old_run.to_string(), Some(page.live_new_run)),
        Some(_) => (page.live_behind.to_string(), Some(page.live_now)),
        None => (page.live_left.to_string(), Some(page.live_join)),
    };
    html! {
        <div class={classes!("notice", "live", is_present.then_some("present"))}>
            <span>{ sentence }</span>
            { show_requests(view, on) }
            if let Some(back) = back { <button onclick={send(on, Msg::Live(LiveMsg::Join))}>{ back }</button> }
            if endpoints.is_some() {
                <button title={page.live_leave_hint} onclick={send(on, Msg::Live(LiveMsg::Leave))}>{ page.live_leave }</button>
            }
        </div>
    }
}

/// Leads to the requests in a live cluster's recording.
pub(super) fn recorded(view: &View, on: &Callback<Msg>) -> Html {
    html! {
        if let Some(button) = show_requests(view, on).filter(|_| !view.state.stage.ui.is_embedded) {
            <div class="notice recorded"><span>{ view.words.page.live_recorded }</span>{ button }</div>
        }
    }
}

/// Returns a button that opens the list of real programs' requests, unless that's empty or open.
fn show_requests(view: &View, on: &Callback<Msg>) -> Option<Html> {
    let is_open = view.ui.shows_terminal();
    (view.requests > 0 && !is_open).then(|| {
        let label = view.words.page.live_requests(view.requests, &grouped(view.requests));
        // the count changes too often to be read aloud
        html! { <button class="show-requests" aria-live="off" onclick={send(on, Msg::ToggleTerminal)}>{ label }</button> }
    })
}

fn noticed(words: Words, what: &Noticed) -> String {
    let page = &words.page;
    let name = |source: &Source| match source {
        Source::Link => page.the_link.to_string(),
        Source::Before(_) | Source::Reload => page.the_last_run.to_string(),
        Source::File(name) if name.is_empty() => page.the_run.to_string(),
        Source::File(name) => name.clone(),
    };
    match what {
        Noticed::Shared => page.shared.to_string(),
        Noticed::SharedHere => page.shared_here.to_string(),
        Noticed::SharedSection => page.shared_section.to_string(),
        Noticed::SecretsNotKept => page.secrets_not_kept.to_string(),
        Noticed::StandIns(logins) => {
            let flags = logins.iter().map(|(user, password)| format!("--user={user}:{password}"));
            page.stand_ins(&Vec::from_iter(flags).join(", "))
        }
        Noticed::ByHand(_) => page.by_hand.to_string(),
        Noticed::TooLong => page.too_long.to_string(),
        Noticed::NearlyTooLong => page.nearly_too_long.to_string(),
        Noticed::NoLink => page.no_link.to_string(),
        Noticed::NotKept => page.not_kept.to_string(),
        Noticed::NoStorage => page.no_storage.to_string(),
        Noticed::Untrue(wrong) => page.untrue(&words.engine(wrong)),
        Noticed::LiveFull => page.live_full.to_string(),
        Noticed::LiveGone => page.live_gone.to_string(),
        Noticed::LiveReset => page.live_reset.to_string(),
        Noticed::NoWords => page.no_words.to_string(),
        Noticed::Copied | Noticed::SharedFrame => page.copied.to_string(),
        Noticed::SavedSecrets => page.saved_secrets.to_string(),
        Noticed::CopyFailed => page.copy_failed.to_string(),
        Noticed::NotExported(ExportError::TooLong) => words.export.too_long.to_string(),
        Noticed::NotExported(ExportError::StepTooLong) => words.export.step_too_long.to_string(),
        Noticed::NotExported(ExportError::Failed) => words.export.failed.to_string(),
        Noticed::Began => page.began.to_string(),
        Noticed::DemoHasFiles => words.deck.has_files.to_string(),
        Noticed::DemoTooLong => words.deck.too_long.to_string(),
        Noticed::DemoNotKept => words.deck.not_kept.to_string(),
        Noticed::CaptionTooLong => words.deck.caption_too_long(CAPTION_MAX),
        Noticed::Flawed(flaws) => Vec::from_iter(flaws.iter().map(|it| flaw(words, it))).join(" "),
        Noticed::HasFiles => page.has_files.to_string(),
        Noticed::Loaded(source) => page.loaded(&name(source)),
        Noticed::Opening { source, done, all } => page.opening(&name(source), *done, *all),
        Noticed::Drifted { source, drift, has_corrected_program } => {
            drifted(words, &name(source), drift, *has_corrected_program)
        }
        Noticed::Torn(Torn::Cut) => page.link_cut.to_string(),
        Noticed::Torn(Torn::Capitals) => page.link_capitals.to_string(),
        Noticed::Torn(Torn::Unknown) => page.link_unknown.to_string(),
        Noticed::Torn(Torn::NoLesson) => page.link_no_lesson.to_string(),
        Noticed::Torn(Torn::UnknownLesson) => page.link_unknown_lesson.to_string(),
        Noticed::Torn(Torn::Garbled) => page.link_garbled.to_string(),
        Noticed::BadLesson(error) => page.link_bad_lesson(&words.engine(error)),
        Noticed::WorkIsBack => page.work_is_back.to_string(),
        Noticed::Refused(Source::Link, error) => page.link_torn(&words.engine(error)),
        Noticed::Refused(source, error) => page.load_failed(&name(source), &words.engine(error)),
    }
}

fn flaw(words: Words, flaw: &Flaw) -> String {
    let text = &words.deck;
    match flaw {
        Flaw::Cut { line } => text.cut(*line),
        Flaw::Guessed { line, command } => text.guessed(*line, &short(command, COMMAND_MAX)),
        Flaw::NotEditable { line } => text.not_editable(*line),
    }
}

/// A notice has room for this many characters of a command.
const COMMAND_MAX: usize = 120;

/// Says that a run now has another outcome than when it was saved, and what differs.
fn drifted(words: Words, name: &str, drift: &Drift, has_corrected_program: bool) -> String {
    let page = &words.page;
    let mut sentences = vec![page.drifted(name)];
    if has_corrected_program {
        sentences.push(page.corrected_program.to_string());
    }
    if let Some((then, now)) = drift.seen {
        let leader =
            |summary: RunSummary| summary.leader.map_or(page.nobody.into(), |id| id.to_string());
        if then.leader != now.leader {
            sentences.push(page.other_leader(&leader(then), &leader(now)));
        }
        if then.members != now.members {
            sentences.push(page.other_members(then.members, now.members));
        }
        if then.data != now.data {
            sentences.push(page.other_data.to_string());
        }
    }
    if !drift.skipped.is_empty() {
        let skipped: Vec<String> = drift.skipped.iter().map(|line| words.engine(line)).collect();
        sentences.push(page.left_out(&skipped.join("; ")));
    }
    sentences.join(" ")
}
