//! A member's menu, which is the same in every view. A close-up adds the ways to another member and to its stories.

use super::actions::{ActionButton, cut_direction, link_speed, offer};
use crate::ui::{
    icon,
    menu::{Group, Item},
    popover::{Picker, Popover},
    send,
};
use account::{
    Part,
    cluster::frame::{Frame, MemberView, Standing},
};
use engine::{base::MachineId, sim::Peer};
use figures::{options::Selection, scene::ElementKind};
use model::{
    state::{
        msg::{GestureMsg, Msg, StoryMsg},
        stage::Stage,
        story::stories::StoryId,
        ui::level::Level,
    },
    text::Words,
};
use yew::prelude::*;

/// The menu, if it's open.
pub fn menu(words: Words, stage: &Stage, frame: &Frame, on: &Callback<Msg>) -> Option<Html> {
    let member = frame.member(stage.ui.member_menu?)?;
    let offer = offer(words, frame, Selection::Member(member.id))?;

    let item = |ActionButton { label, line, mut msg, .. }| {
        // it's for the cluster in the picture, even if that is a story's
        if let Msg::Run(command) = &msg
            && stage.mode().handles.is_some()
        {
            msg = Msg::Gesture(GestureMsg::Run(vec![command.clone()]));
        }
        Item::new(on, label, msg).hint(line)
    };
    let (rare, usual): (Vec<_>, Vec<_>) = offer.actions.into_iter().partition(|it| it.is_rare);
    let others = frame.members.iter().filter(|it| it.id != member.id && it.has_seat());
    let speeds = others.clone().filter_map(|it| link_speed(words, frame, member.id, it.id));
    let cuts = others
        .filter_map(|it| cut_direction(words, frame, Peer::Member(member.id), Peer::Member(it.id)));

    let usual = navigation(words, stage, member, on).into_iter().chain(usual.into_iter().map(item));
    let mut groups = vec![
        Group::new(usual.collect()),
        Group::folded(words.page.more, rare.into_iter().map(item).collect()),
        Group::folded(
            words.stage.cut_directions,
            cuts.map(|it| item(it).hint(String::new())).collect(),
        ),
        Group::folded(
            words.stage.link_speeds,
            speeds.map(|it| item(it).hint(String::new())).collect(),
        ),
    ];
    if let Some(part) = stage.ui.level.part() {
        groups.insert(0, Group::folded(words.play.other_member, members(frame, member.id, on)));
        groups.push(Group::folded(words.story.of_part, stories(words, part, on)));
    }
    let anchor =
        format!(".middle :is(.member-menu, [data-thing='{}'])", ElementKind::Member.of(member.id));
    Some(html! {
        <Popover {anchor} label={words.stage.actions(&offer.title)} {groups} on_close={send(on, Msg::MemberMenu(None))}>
            <p class="about"><b translate="no">{ &offer.title }</b>{ " " }{ offer.detail }{ " " }<code translate="no">{ offer.id }</code></p>
        </Popover>
    })
}

/// The lines that change nothing in the cluster.
fn navigation(words: Words, stage: &Stage, member: &MemberView, on: &Callback<Msg>) -> Vec<Item> {
    let text = &words.play;
    let id = member.id;
    if member.standing == Standing::Awaited {
        return Vec::new();
    }

    let is_open = stage.ui.level.has_member() && stage.member() == Some(id);
    let open = if is_open { Msg::Show(Level::Member) } else { Msg::Select(Selection::Member(id)) };
    let mut items = vec![Item::new(on, text.look_inside, open).named("inside")];

    let composer = &stage.lab.composer;
    let plug =
        |label, to| Item::new(on, label, Msg::Gesture(GestureMsg::Adjust(composer.at_member(to))));
    if composer.member == Some(id) {
        items.push(plug(text.send_anywhere, None));
    } else if member.standing == Standing::Member && stage.mode().handles.is_some() {
        items.push(plug(text.send_here, Some(id)).hint(format!("--endpoints={id}")));
    }
    items
}

/// The stories that play in a part.
fn stories(words: Words, part: Part, on: &Callback<Msg>) -> Vec<Item> {
    let stories: &[StoryId] = match part {
        Part::Raft => {
            &[StoryId::Put, StoryId::PutAtFollower, StoryId::Lost, StoryId::Get, StoryId::Behind]
        }
        Part::Watchers => {
            &[StoryId::Synced, StoryId::Unsynced, StoryId::Victim, StoryId::Cancelled]
        }
        Part::Txn => &[StoryId::Txn],
        Part::Leases => &[StoryId::Grant, StoryId::KeepAlive, StoryId::Expiry],
        Part::KeyIndex => &[StoryId::Delete, StoryId::Txn, StoryId::Past, StoryId::Compaction],
        Part::Wal => &[StoryId::Segment, StoryId::Snapshot, StoryId::Purge, StoryId::Crash],
        Part::Database => &[StoryId::Put, StoryId::Compaction, StoryId::Transfer, StoryId::Crash],
    };
    let item = |story_id: &StoryId| {
        Item::new(on, words.story.of_member(*story_id), Msg::Story(StoryMsg::Begin(*story_id)))
    };
    stories.iter().map(item).collect()
}

fn members(frame: &Frame, shown: MachineId, on: &Callback<Msg>) -> Vec<Item> {
    let started = frame.members.iter().filter(|it| it.standing != Standing::Awaited);
    let items = started.map(|it| {
        let item = Item::new(on, it.id.to_string(), Msg::Select(Selection::Member(it.id)));
        item.chosen(it.id == shown).hint(format!("{:x}", it.member))
    });
    items.collect()
}

/// Stands for the member in a view that doesn't draw it: the choice of another one, and its menu.
pub fn buttons(words: Words, frame: &Frame, member: MachineId, on: &Callback<Msg>) -> Html {
    let label = words.stage.actions(&member.to_string());
    html! {
        <span class="member-buttons">
            <Picker name="shown" label={words.play.member} value={member.to_string()} groups={vec![Group::new(members(frame, member, on))]} />
            <button class="quiet icon member-menu" title={label.clone()} aria-label={label} aria-haspopup="dialog"
                onclick={send(on, Msg::MemberMenu(Some(member)))}>{ icon::more() }</button>
        </span>
    }
}
