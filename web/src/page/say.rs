//! The headline: a sentence about what just happened, one that explains it, and a link to the reason. During the tour, the tour's
//! text is shown instead.

use crate::{
    level::{Level, Tool},
    msg::Msg,
    present::{
        headline::{Headline, Reason, majority},
        scrollback::FIRST,
    },
    text::names,
    tour,
    ui::send,
    view::View,
};
use yew::prelude::*;

/// Lets time pass until there is a leader. Until then, only timers run.
const UNTIL_LEADER: &str = "run until leader";

/// The headline of the page. `own` is that of a member, a close-up or a tool.
pub(super) fn say(view: &View, own: Html, on: &Callback<Msg>) -> Html {
    if let Some(tour) = &view.look.tour {
        return tour::bar(view.words, tour, &view.frame, on);
    }
    let (headline, reason) = &view.headline;
    let (title, more) = sentences(view, headline);
    html! {
        <section class="say" tabindex="-1">
            if view.look.level == Level::Cluster {
                if view.fresh { <p class="where">{ view.words.headline.place }</p> }
                <h1>{ title }</h1>
                <p class="more">{ more }{ " " }{ way_on(view, headline, *reason, on) }</p>
            } else if view.look.level == Level::Member {
                { own }
            } else {
                { own }
                // the cluster is out of sight, so this line keeps you up to date
                <p class="more">{ title }{ " " }{ way_on(view, headline, *reason, on) }</p>
            }
        </section>
    }
}

/// The headline in words, and what it means.
fn sentences(view: &View, headline: &Headline) -> (String, String) {
    let (words, frame) = (view.words, &view.frame);
    let text = &words.headline;
    let voters = frame.ids(false).len();
    let (all, quorum) = (text.number(voters), text.number(majority(frame)));
    let first_all = text.first_number(voters);
    match headline {
        Headline::Past { later } => (text.past.into(), text.past_more(*later)),
        Headline::Violated(property) => {
            let (name, means) = words.page.property(*property);
            (text.violated.into(), text.violated_more(name, means))
        }
        Headline::Full { moments } => (text.full.into(), text.full_more(*moments)),
        Headline::TooFew { running: 0 } => (text.all_down.into(), text.too_few_more(&quorum)),
        Headline::TooFew { running } => {
            (text.too_few(&text.number(*running), &all), text.too_few_more(&quorum))
        }
        Headline::NoMajority => (text.no_majority.into(), text.no_majority_more(&quorum, &all)),
        Headline::AsksForVotes { member, leader_lost } => (
            match leader_lost {
                true => text.asks_again(*member),
                false => text.asks(*member),
            },
            text.asks_more(&quorum, &all),
        ),
        Headline::NoLeader { is_first: true } => {
            (text.no_leader_yet(&first_all), text.no_leader_yet_more.into())
        }
        Headline::NoLeader { is_first: false } => {
            (text.leader_lost.into(), text.leader_lost_more.into())
        }
        Headline::Elected { leader, is_first } if voters > 1 => match is_first {
            true => (text.first_leader(&first_all), text.first_leader_more(*leader, &quorum, &all)),
            false => (text.next_leader(*leader), text.next_leader_more(&quorum, &all)),
        },
        Headline::Elected { .. } => (text.alone.into(), text.alone_more.into()),
        Headline::Sent => (text.sent.into(), text.sent_more(&quorum, &all)),
        Headline::Written { by } => (text.written.into(), text.written_more(&names(words, by))),
        Headline::Dropped { member } => (text.dropped(*member), text.dropped_more.into()),
        Headline::Stale { member, revision, newest } => {
            (text.stale(*member), text.stale_more(*revision, *newest))
        }
        Headline::Split { able, unable } if able.is_empty() => {
            (text.split.into(), text.split_nobody(&names(words, unable)))
        }
        Headline::Split { able, unable } => {
            (text.split.into(), text.split_more(&names(words, able), &names(words, unable)))
        }
        Headline::Down { members } => {
            let left = text.first_number(voters.saturating_sub(members.len()));
            let (names, more) = (names(words, members), text.down_more.into());
            match members.len() {
                1 => (text.one_down(&names, &left, &all), more),
                _ => (text.many_down(&names, &left, &all), more),
            }
        }
        Headline::Alarm(alarm) => (text.alarm(*alarm).0.into(), text.alarm(*alarm).1.into()),
        Headline::Leads { leader } => (text.leads(*leader), text.leads_more.into()),
    }
}

/// Links to the reason, and past the time in which only timers run.
fn way_on(view: &View, headline: &Headline, reason: Option<Reason>, on: &Callback<Msg>) -> Html {
    let (words, head) = (view.words, view.frame.head);
    let text = &words.headline;
    let button = |label: &'static str, title: Option<&'static str>, msg: Msg| {
        let onclick = send(on, msg);
        let verbatim = title.map(|_| "title");
        html! { <button class="link" {title} data-verbatim={verbatim} {onclick}>{ label }</button> }
    };
    let why = reason.map(|reason| {
        let msg = match reason {
            Reason::Moment(moment) => Msg::Explain(moment),
            Reason::Now => Msg::Why(true),
            Reason::Alarm => Msg::Show(Level::Tool(Tool::Alerts)),
        };
        button(text.why, None, msg)
    });
    let skip = if let Headline::Past { .. } = headline {
        Some(button(words.page.to_now, None, Msg::Seek(head)))
    } else {
        let is_leaderless =
            matches!(headline, Headline::AsksForVotes { .. } | Headline::NoLeader { .. });
        let run = Msg::Type(FIRST, UNTIL_LEADER.into());
        is_leaderless.then(|| button(words.page.to_leader, Some(UNTIL_LEADER), run))
    };
    // after a look at the past, time is paused, so this button starts it again
    let is_stopped = !view.playback.playing
        && !matches!(headline, Headline::Past { .. } | Headline::Full { .. });
    let go_on = is_stopped.then(|| button(text.go_on, None, Msg::Play));
    html! { <>{ why }{ " " }{ skip }{ " " }{ go_on }</> }
}
