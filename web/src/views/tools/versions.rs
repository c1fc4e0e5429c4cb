//! The Versions panel. Up is newer, the cluster stands where its lowest member stands, and red marks the step that would fail.

use super::{PanelProps, Seen};
use crate::{
    browser::measure,
    ui::{
        table::{plain, table},
        translatable,
    },
    views::pictures::{menus::actions::command_button, player::illustration},
};
use account::cluster::frame::{MemberView, Role};
use engine::{
    base::Release,
    lab::{insight::upgrade::MemberRelease, script::Command},
    sim::{Action, Replacement},
};
use figures::{scene::Rect, text::names, widgets::sample::Sample};
use model::{
    present::tools::versions::{Trouble, VersionsView},
    state::msg::Msg,
    text::Words,
};
use yew::prelude::*;

/// A member's picture has room for its crown and its badge.
const PICTURE_SIZE: (i32, i32) = (56, 66);
const CIRCLE: Rect = Rect { left: 6, top: 20, right: 50, bottom: 64 };

pub(super) fn answer(context: &Seen) -> String {
    let (text, world) = (&context.words.versions, context.timeline.world());
    if is_used(context) {
        let view = context.read.borrow_mut().versions.view(context.timeline);
        if let Some(member) = view.upgrade.members.iter().find(|it| it.refused.is_some()) {
            return text.refuses(member.id, member.release.version);
        }
    }
    let releases = || world.serving().filter_map(|id| world.machine(id)).map(|it| it.release());
    match (releases().min(), releases().max()) {
        (Some(oldest), Some(newest)) if oldest < newest => {
            text.mixed(oldest.version, newest.version)
        }
        (release, _) => text.one_release(release.map_or("", |it| it.version)),
    }
}

/// Returns true once a machine has had another release than the others.
fn is_used(context: &Seen) -> bool {
    let mut all = context.timeline.world().machines().flat_map(|it| &it.releases);
    all.any(|(_, release)| *release != context.machine.release())
}

#[component]
pub(super) fn VersionsPanel(props: &PanelProps<VersionsView>) -> Html {
    translatable(ladder(props.words, &props.view, &props.on))
}

/// Draws the levels with the members on them, and the reason if a member doesn't start.
pub fn ladder(words: Words, view: &VersionsView, on: &Callback<Msg>) -> Html {
    let text = &words.versions;
    let is_mixed = !view.upgrade.members.is_sorted_by(|a, b| a.release == b.release);
    let levels = view.levels.iter().map(|level| {
        let cells = view.upgrade.members.iter().map(|member| {
            html! { <div class="rung">{ cell(words, view, member, level, on) }</div> }
        });
        let floor = view.upgrade.cluster.filter(|_| view.floor == Some(level));
        html! {
            <div class={classes!("level", floor.map(|_| "floor"))} role="group" aria-label={text.level(level.version)}>
                { for cells }
                <b class="release" translate="no">{ level.version }</b>
                if let Some(version) = floor {
                    <p class="cluster-version">
                        <b>{ text.cluster(&version.to_string()) }</b>{ " " }
                        if view.upgrade.is_downgrade {
                            <span>{ text.downgrading }</span>
                        } else if is_mixed {
                            <span>{ text.lowest }</span>
                        }
                    </p>
                }
            </div>
        }
    });
    html! {
        <div class="upgrade"><div>
            <div class="ladder">{ for levels }</div>
            { for view.trouble.iter().map(|trouble| reason(words, view, trouble)) }
        </div></div>
    }
}

/// What a member's column has on one level: the member, the way there, or nothing.
fn cell(
    words: Words,
    view: &VersionsView,
    member: &MemberRelease,
    level: &'static Release,
    on: &Callback<Msg>,
) -> Html {
    let (text, upgrade) = (&words.versions, &view.upgrade);
    if member.release == level {
        return holder(words, member, view.term);
    }
    let is_target = upgrade.target == Some(level);
    let is_way_back = level < member.release && !upgrade.is_downgrade && view.floor == Some(level);
    let (class, label) = match &member.obstacle {
        Some(why) if is_target => {
            ("step blocked", text.wouldnt_start(member.id, &words.engine(&why.title())))
        }
        _ if is_target => ("step", text.replace(member.id)),
        _ if is_way_back && upgrade.allows(level) => ("step", text.way_back(member.id)),
        _ => return Html::default(),
    };
    let arrow = if level > member.release { "↑" } else { "↓" };
    let command = Command::Act(Action::Restart { member: member.id, how: Replacement::to(level) });
    command_button(
        class,
        html! { <><i aria-hidden="true">{ arrow }</i><span>{ label }</span></> },
        command,
        on,
    )
}

fn holder(words: Words, member: &MemberRelease, term: u64) -> Html {
    let text = &words.versions;
    let (role, state) = match (&member.refused, member.is_up) {
        (Some(why), _) => (Role::Crashed, text.doesnt_start(&words.engine(&why.title()))),
        (None, false) => (Role::Crashed, text.down.into()),
        (None, true) if !member.serves => (Role::Follower, text.being_replaced.into()),
        (None, true) if member.is_leader => (Role::Leader, text.leader.into()),
        (None, true) => (Role::Follower, String::new()),
    };
    let mut picture = Sample::new(words.pictures(), measure::theme(), PICTURE_SIZE);
    picture.member(&MemberView { id: member.id, role, term, ..MemberView::default() }, CIRCLE);

    html! {
        <div class={classes!("holder", member.refused.is_some().then_some("refused"))} data-member={member.id.to_string()}>
            if !member.wrong_rows.is_empty() && member.refused.is_none() {
                <small class="wrong-rows">{ text.wrong_rows(&names(words.pictures(), &member.wrong_rows)) }</small>
            }
            <span>{ state }</span>
            <b class="unseen" translate="no">{ member.id.to_string() }</b>
            { illustration(&picture.finish()) }
        </div>
    }
}

fn reason(words: Words, view: &VersionsView, trouble: &Trouble) -> Html {
    let text = &words.versions;
    let rows = view.upgrade.members.iter().map(|member| {
        let is_wrong = trouble.wrong_rows.contains(&member.id);
        html! {
            <tr>
                <th scope="row" translate="no">{ member.id.to_string() }</th>
                <td>{ text.voter }</td>
                <td class={is_wrong.then_some("wrong")}>{ if is_wrong { text.learner } else { text.voter } }</td>
            </tr>
        }
    });
    html! {
        <div class="trouble">
            if !trouble.wrong_rows.is_empty() {
                { table("", &plain(&["", text.in_cluster, &text.in_database(trouble.member)]), rows) }
            }
            <p class="reason">{ text.about(trouble.member, &words.engine(&trouble.reason)) }</p>
            <p>{ words.engine(&trouble.remedy) }</p>
        </div>
    }
}
