//! The headline: a sentence about what just happened, one that explains it, and a link to the reason. During the tour, the tour's
//! text is shown instead.

use super::{classes::is_first_screen, tour};
use crate::{ui::send, views::page::view::View};
use engine::{base::MachineId, sim::check::Property};
use model::{
    present::{
        cluster::headline::{Claim, Headline, Sent},
        entry::short,
    },
    state::{
        msg::Msg,
        ui::level::{Level, Tool},
    },
    text::{Span, Words, names},
};
use yew::prelude::*;

/// Longer commands are cut to this many characters.
const COMMAND_MAX: usize = 40;

/// The headline of the page. `own` is that of a member, a close-up or a tool.
pub(super) fn headline(view: &View, own: Html, on: &Callback<Msg>) -> Html {
    if let Some(tour) = view.state.guide.tour() {
        return tour::bar(view.words, tour, on);
    }
    let (text, level) = (&view.words.headline, view.ui.level);
    let (title, more) = sentences(view.words, &view.claim);
    let links = way_on(view, &title, on);
    // two runs share the stage, so the headline is about both, and yours comes second
    let (title, more) = match view.twin.as_ref().filter(|_| level == Level::Cluster) {
        Some((twin, _)) => {
            let first = twin.difference.as_ref().map(|first| text.runs_differ(Span(first.at)));
            (first.unwrap_or(text.two_runs.into()), text.your_run(&title))
        }
        None => (title, more),
    };
    html! {
        <section class="say" tabindex="-1">
            if level == Level::Cluster || level == Level::Rows && view.state.guide.following().is_none() {
                if is_first_screen(view) { <p class="where">{ text.place }</p> }
                <h1>{ title }</h1>
                <p class="more">{ more }{ " " }{ links }</p>
            } else {
                { own }
                // the cluster is out of sight, so this line warns you
                if matches!(level, Level::Tool(_)) && is_trouble(&view.claim.headline) {
                    <p class="more">{ title }{ " " }{ links }</p>
                }
            }
        </section>
    }
}

/// Returns true if the visitor should know this even while they look at something else.
fn is_trouble(headline: &Headline) -> bool {
    !matches!(
        headline,
        Headline::Past { .. }
            | Headline::Joint
            | Headline::Elected { .. }
            | Headline::Sent { is_late: false, .. }
            | Headline::Written { .. }
            | Headline::Leads { .. }
    )
}

/// The headline in words, and what it means.
pub(super) fn sentences(words: Words, claim: &Claim) -> (String, String) {
    let text = &words.headline;
    let (all, quorum) = (text.number(claim.voters), text.number(claim.majority()));
    let first_all = text.first_number(claim.voters);
    match &claim.headline {
        Headline::Past { later } => (text.past.into(), text.past_more(*later)),
        Headline::Violated(property) => {
            let (name, means) = words.page.property(*property);
            (text.violated.into(), text.violated_more(name, means))
        }
        Headline::Full { moments } => (text.full.into(), text.full_more(*moments)),
        Headline::Clusters { clusters, broken } => separate_clusters(words, clusters, *broken),
        Headline::Joint => (text.joint.into(), text.joint_more.into()),
        Headline::TooFew { running: 0 } => (text.none_runs.into(), text.too_few_more(&quorum)),
        Headline::TooFew { running: 1 } => (text.one_runs(&all), text.too_few_more(&quorum)),
        Headline::TooFew { running } => {
            (text.too_few(&text.number(*running), &all), text.too_few_more(&quorum))
        }
        Headline::NoMajority => (text.no_majority.into(), text.no_majority_more(&quorum, &all)),
        Headline::AsksForVotes { member } => (text.asks(*member), text.asks_more(&quorum, &all)),
        Headline::NoLeader { is_first: true } if claim.voters > 1 => {
            (text.no_leader_yet(&first_all), text.no_leader_yet_more.into())
        }
        Headline::NoLeader { .. } => (text.no_leader.into(), text.no_leader_more.into()),
        Headline::Stranded { leader, is_paused } => {
            let title = if *is_paused { text.paused(*leader) } else { text.stranded(*leader) };
            (title, text.stranded_more.into())
        }
        Headline::Elected { leader, is_first } if claim.voters > 1 => match is_first {
            true => (text.first_leader(&first_all), text.first_leader_more(*leader, &quorum, &all)),
            false => (text.next_leader(*leader), text.next_leader_more.into()),
        },
        Headline::Elected { .. } => (text.alone.into(), text.alone_more.into()),
        Headline::Sent { what, is_late } => {
            let more = match what {
                Sent::Write if !is_late => text.write_more(&quorum, &all),
                Sent::Write => text.late_write_more.into(),
                Sent::Read => text.read_more.into(),
                Sent::Other => text.other_more.into(),
            };
            (if *is_late { text.sent(*what).1 } else { text.sent(*what).0 }.into(), more)
        }
        Headline::Written { by, .. } => match by.len() == claim.voters {
            true => (text.written.into(), text.written_by_all.into()),
            false => (text.written.into(), text.written_more(&names(words, by))),
        },
        Headline::Dropped { member, yours: None } => {
            (text.dropped(*member), text.dropped_more.into())
        }
        Headline::Dropped { member, yours: Some(line) } => {
            let line = line.split(" --").next().unwrap_or(line);
            (text.dropped_yours(*member), text.dropped_yours_more(&short(line, COMMAND_MAX)))
        }
        Headline::Stale { member, revision, newest } => {
            (text.stale(*member), text.stale_more(*revision, *newest))
        }
        Headline::Split { sides, most, rest, writes } => {
            let more = text.split_more(*writes, &names(words, most), &names(words, rest));
            (if *sides == 2 { text.cut_in_two } else { text.split }.into(), more)
        }
        Headline::Down { members, running } => {
            let names = names(words, members);
            let title =
                if members.len() == 1 { text.one_down(&names) } else { text.many_down(&names) };
            (title, text.down_more(&text.first_number(*running), &all))
        }
        Headline::Alarm(alarm) => (text.alarm(*alarm).0.into(), text.alarm(*alarm).1.into()),
        Headline::Leads { leader } => (text.leads(*leader), text.leads_more.into()),
    }
}

fn separate_clusters(
    words: Words,
    clusters: &[Vec<MachineId>],
    broken: Option<Property>,
) -> (String, String) {
    let text = &words.headline;
    let mut list = text.first_cluster(&names(words, &clusters[0]));
    list.extend(clusters[1..].iter().map(|members| text.next_cluster(&names(words, members))));

    let more = match broken {
        Some(rule) => text.clusters_broken(&list, words.page.property(rule).0),
        None => text.clusters_more(&list),
    };
    (text.clusters(&text.number(clusters.len())), more)
}

/// Links to the reason for the sentence `title`, and from the past to the present.
fn way_on(view: &View, title: &str, on: &Callback<Msg>) -> Html {
    let (words, head, headline) = (view.words, view.frame.head, &view.claim.headline);
    let text = &words.headline;
    let button = |label: &'static str, msg: Msg| html! { <button class="link" onclick={send(on, msg)}>{ label }</button> };
    let (label, msg) = if let Headline::Past { .. } = headline {
        (text.what_happened, Msg::Why(true))
    } else if let Headline::Alarm(_) = headline {
        (text.why, Msg::Show(Level::Tool(Tool::Alerts)))
    } else {
        (text.why, Msg::Because(title.into()))
    };
    let why = (!matches!(headline, Headline::Full { .. })).then(|| button(label, msg));
    let is_past = matches!(headline, Headline::Past { .. });
    html! { <>{ why }{ " " }{ is_past.then(|| button(words.page.to_now, Msg::Seek(head))) }</> }
}
