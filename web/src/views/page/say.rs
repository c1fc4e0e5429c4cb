//! The headline: a sentence about what just happened, one that explains it, and a link to the reason.

use super::{classes::is_first_screen, example, slots::LevelParts};
use crate::{
    ui::send,
    views::{page::view::View, story::sentence},
};
use account::{Motion, survey::recent_acts};
use engine::sim::Action;
use figures::{read::intent::has_load, text::Span};
use model::{
    present::headline::{Headline, Report, change::ChangeKind},
    state::{
        msg::Msg,
        ui::level::{Level, Tool},
    },
    text::headline::Sentences,
};
use yew::prelude::*;

/// How much room the claim gets beside the words of the level itself.
#[derive(PartialEq)]
pub(super) enum Share {
    Whole,
    /// The level keeps its title.
    Paragraph,
    /// The cluster is out of sight, so one more line warns you.
    Line,
    Nothing,
}

pub(super) fn share(View { state, ui, mode, claim, frame, .. }: &View) -> Share {
    let is_told = state.stage.lab.told_step().is_some_and(|it| it.moment > 0);
    let is_asked_for = ui.has_acted_here && !claim.is_calm() || is_told;
    let has_failed = claim.is_trouble()
        && claim.outcome.as_ref().is_some_and(|it| {
            matches!(it.report, Report::Impossible(_) | Report::Failed(_) | Report::Waiting(_))
        });
    let is_down = || {
        state.stage.member().and_then(|id| frame.member(id)).is_some_and(|it| it.revision.is_none())
    };
    match ui.level {
        Level::Cluster => Share::Whole,
        Level::Rows | Level::Terms | Level::Lanes | Level::Member if mode.story.is_some() => {
            Share::Nothing
        }
        Level::Rows | Level::Terms | Level::Lanes => Share::Whole,
        Level::Member if matches!(claim.headline, Headline::Past { .. }) => Share::Paragraph,
        // of a member that's down, its own words say more
        Level::Member
            if is_asked_for || (claim.outcome.is_some() || claim.is_trouble()) && !is_down() =>
        {
            Share::Whole
        }
        // what has gone well is in the close-up's own answer, which a load would change too often
        Level::Part(_)
            if is_told
                || is_asked_for && (has_failed || has_load(state.stage.lab.timeline().world())) =>
        {
            Share::Whole
        }
        Level::Programs | Level::Tool(_) if is_asked_for => Share::Paragraph,
        Level::Programs | Level::Tool(_) if claim.is_trouble() => Share::Line,
        Level::Member | Level::Part(_) | Level::Programs | Level::Tool(_) => Share::Nothing,
    }
}

/// Returns the claim in words. If two runs share the stage, the headline is about both, and yours comes second.
pub(super) fn sentences(view: &View) -> Sentences {
    let (text, yours) = (&view.words.headline, view.words.claim(&view.claim));
    let Some(twin) = view.twin.as_ref().filter(|_| view.ui.level == Level::Cluster) else {
        return yours;
    };
    let first = twin.difference.as_ref().map(|first| text.runs_differ(Span(first.at)));
    Sentences { title: first.unwrap_or(text.two_runs.into()), reason: text.your_run(&yours.title) }
}

pub(super) fn headline(view: &View, level: &LevelParts, on: &Callback<Msg>) -> Html {
    let content = match view.example.as_ref().and_then(|open| open.own_words) {
        Some(step) => example::own_words(view, step, on),
        None if view.is_at_figure_7() => html! {
            <><h1>{ view.words.rows.who_can_win }</h1><p class="more">{ view.words.rows.voting_rule }</p></>
        },
        None => claim(view, level, on),
    };
    html! {
        <section class="say" tabindex="-1">
            if let Some(open) = &view.example { { example::name(view, open, on) } }
            { content }
        </section>
    }
}

/// There's only time for the longer sentence at the outcome, or in a pause.
fn is_passing(view: &View) -> bool {
    view.claim.step.is_some() && view.state.stage.lab.clock.playback.motion() != Motion::Usual
}

/// The claim as one paragraph, beside a lesson's text.
pub(super) fn in_brief(view: &View, on: &Callback<Msg>) -> Html {
    let Sentences { title, reason } = view.words.claim(&view.claim);
    html! {
        <p class="news">
            <b>
                if view.ui.presenting && view.mode.is_on_detour { <em>{ view.words.play.what_if }</em>{ " " } }
                { sentence(&title) }
            </b>
            if !is_passing(view) && !view.mode.is_slide { { " " }{ sentence(&reason) } }
            if !view.ui.presenting { { " " }{ way_on(view, &title, on) } }
        </p>
    }
}

/// The claim, as far as the level leaves room for it.
fn claim(view: &View, level: &LevelParts, on: &Callback<Msg>) -> Html {
    let text = &view.words.headline;
    let links = way_on(view, &view.words.claim(&view.claim).title, on);
    let Sentences { mut title, reason } = sentences(view);
    if is_answer_after_repair(view) {
        title = format!("{} {title}", view.words.change.title(ChangeKind::Healed, "", ""));
    }
    let lab = &view.state.stage.lab;
    let reason = if lab.clock.held_leader(lab.timeline()).is_some() {
        view.words.play.held.into()
    } else if is_passing(view) {
        String::new()
    } else {
        reason
    };
    // a slide has the reason behind its headline, but a class must hear why something went wrong
    let has_gist = view.mode.is_slide && view.claim.is_trouble() && !reason.is_empty();
    let gist = has_gist.then(|| sentence(first_sentence(&reason)));
    let (title, reason) = (sentence(&title), sentence(&reason));
    let own = html! { <>{ level.headline.clone() }if !level.about.is_empty() { <p class="more">{ &level.about }</p> }</> };

    match share(view) {
        Share::Whole if is_first_screen(view) && lab.is_at_opening() => html! {
            <><h1>{ text.welcome }</h1><p class="more">{ text.why_etcd }</p></>
        },
        Share::Whole => html! {
            <>
                <h1>{ title }</h1>
                if let Some(gist) = gist { <p class="gist" aria-hidden="true">{ gist }</p> }
                <p class="more">{ reason }{ " " }{ links }</p>
            </>
        },
        Share::Paragraph => html! {
            <>{ level.headline.clone() }<p class="more"><b>{ title }</b>{ " " }{ reason }{ " " }{ links }</p></>
        },
        Share::Line => html! { <>{ own }<p class="more">{ title }{ " " }{ links }</p></> },
        Share::Nothing => own,
    }
}

/// Returns true if a slide tells the answer to a request that has outlasted a partition. Nothing else there tells of the repair.
fn is_answer_after_repair(View { state, mode, claim, .. }: &View) -> bool {
    let is_answer =
        claim.outcome.as_ref().is_some_and(|it| matches!(it.report, Report::Answered(_)));
    let last_action = recent_acts(state.stage.lab.timeline()).next().map(|act| &act.action);
    mode.is_slide && claim.step.is_none() && is_answer && matches!(last_action, Some(Action::Heal))
}

/// A full stop within a key or a value ends no sentence.
fn first_sentence(text: &str) -> &str {
    let ends = text.match_indices(". ").chain(text.match_indices('。'));
    let mut sentences = ends.map(|(at, mark)| &text[..at + mark.trim_end().len()]);
    sentences.find(|it| it.matches('`').count().is_multiple_of(2)).unwrap_or(text)
}

/// Links to the reason for the sentence `title`, and from the past to the present.
fn way_on(view: &View, title: &str, on: &Callback<Msg>) -> Html {
    let (words, head, headline) = (view.words, view.frame.head, &view.claim.headline);
    let text = &words.headline;
    let button = |label: &'static str, msg: Msg| html! { <button class="link" onclick={send(on, msg)}>{ label }</button> };
    let (label, msg) = if let Headline::Past { .. } = headline {
        (text.what_happened, Msg::Why(true))
    } else if matches!(headline, Headline::Alarm(_)) && view.claim.outcome.is_none() {
        (text.why, Msg::Show(Level::Tool(Tool::Alerts)))
    } else {
        (text.why, Msg::Because(title.into()))
    };
    // a command that didn't run has left no decision to explain
    let has_run =
        !view.claim.outcome.as_ref().is_some_and(|it| matches!(it.report, Report::Impossible(_)));
    let why = (has_run && !matches!(headline, Headline::Full { .. })).then(|| button(label, msg));
    let is_past = view.frame.moment < head && !view.mode.card.is_quoting;
    html! { <>{ why }{ " " }{ is_past.then(|| button(words.page.to_now, Msg::Seek(head))) }</> }
}
