//! The rehearsal of an upgrade, around its picture: the next step in place of the headline, and how the visitor has done below the
//! prompt.

use crate::ui::{icon, send};
use engine::{base::Release, lab::insight::rehearsal::Advice};
use model::{present::tools::versions::VersionsView, state::msg::Msg, text::Words};
use yew::prelude::*;

/// The headline.
pub(super) fn headline(words: Words, view: &VersionsView) -> Html {
    let (text, upgrade) = (&words.versions, &view.upgrade);
    let (title, more) = sentences(words, view);
    let (all, left) = (upgrade.members.len(), upgrade.pending().count());
    let place = match upgrade.target.filter(|_| left > 0) {
        Some(target) => text.place(target.version, all - left + 1, all),
        None => text.rehearsal.into(),
    };
    html! {
        <section class="say" tabindex="-1">
            <p class="where">{ place }</p>
            <div aria-live="polite"><h1>{ title }</h1><p class="more">{ more }</p></div>
        </section>
    }
}

fn sentences(words: Words, view: &VersionsView) -> (String, String) {
    let (text, upgrade) = (&words.versions, &view.upgrade);
    let own = |(title, more): (&str, &str)| (title.to_string(), more.to_string());
    let reason = view.trouble.as_ref().map(|it| words.engine(&it.reason)).unwrap_or_default();
    match &view.advice {
        Advice::GoBack(member) => (text.refused(member.id), text.refused_more(&reason)),
        Advice::Start(member) => (text.is_down(*member), text.is_down_more.into()),
        Advice::Wait(member) => (text.wait(*member), text.wait_more.into()),
        Advice::CheckHealth => own(text.check[usize::from(view.record.replaced > 0)]),
        Advice::BackUp(_) => own(text.back_up[0]),
        Advice::WaitForVersion => own(text.wait_for_version[0]),
        Advice::Replace { member, blocked: Some(blocked), .. } => {
            (text.blocked(blocked.id), text.blocked_more(&reason, *member))
        }
        Advice::Replace { member, release, .. } => {
            let is_leader = upgrade.members.iter().any(|it| it.id == *member && it.is_leader);
            let is_last = upgrade.pending().count() == 1 && !upgrade.is_downgrade;
            let more = match (is_last && upgrade.cluster < Some(release.cluster_version), is_leader)
            {
                (true, _) => text.last_more,
                (false, true) => text.leader_more,
                (false, false) => text.follower_more,
            };
            (text.next(*member), more.into())
        }
        Advice::Stuck(_) => (text.stuck.into(), reason),
        Advice::Done => (text.done(Release::PREFERRED.version), text.done_more.into()),
    }
}

/// How the visitor has done, and the way out. Mistakes show at once, and the whole report at the end.
pub(super) fn record(words: Words, view: &VersionsView, on: &Callback<Msg>) -> Html {
    let (text, record, is_done) = (&words.versions, &view.record, view.advice == Advice::Done);
    let may_go_back =
        view.upgrade.members.iter().any(|it| view.floor.is_some_and(|floor| floor < it.release))
            && !view.upgrade.is_downgrade;
    let mistakes = [
        u32::from(!record.had_backup),
        record.unchecked,
        record.overlapping,
        record.skipped,
        record.refused,
        record.elections,
    ];
    let lines = text.record.iter().zip(mistakes).filter(|_| record.replaced > 0);
    let lines = lines.map(|((good, bad), count)| match count {
        0 => html! { if is_done { <li>{ icon::tick() }{ *good }</li> } },
        _ => html! { <li class="bad">{ icon::warning() }{ *bad }</li> },
    });
    html! {
        <div>
            <div class="record">
                if is_done { <h2>{ text.report }</h2> }
                <ul>
                    { for lines }
                    if record.went_back && is_done { <li>{ icon::tick() }{ text.went_back }</li> }
                    if !record.went_back && may_go_back { <li class="open">{ text.try_back }</li> }
                </ul>
            </div>
            <p><button class="quiet" onclick={send(on, Msg::Rehearse(None))}>{ icon::cross() }{ text.end }</button></p>
        </div>
    }
}
