//! A dialog with disk faults. Each line is a command with its expected effect.

use crate::{
    ui::{send, translatable},
    views::page::view::View,
};
use account::cluster::frame::{Role, Standing};
use engine::{
    base::{MachineId, Time},
    lab::script::Command,
    sim::{Action, DiskFile, Failpoint},
};
use model::{state::msg::Msg, text::Words};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DisksProps {
    pub words: Words,
    /// The members, and whether their processes are running.
    pub members: Vec<(MachineId, bool)>,
    /// The member that is chosen at first.
    pub first: Option<MachineId>,
    pub on: Callback<Msg>,
}

impl DisksProps {
    /// Chooses the leader.
    pub fn new(view: &View, on: &Callback<Msg>) -> DisksProps {
        let frame = &view.frame;
        let started = frame.members.iter().filter(|member| member.standing == Standing::Member);
        let members = started.map(|member| (member.id, member.role != Role::Crashed));
        let first = frame.leader().map(|leader| leader.id);
        DisksProps { words: view.words, members: members.collect(), first, on: on.clone() }
    }
}

/// The dialog's content.
#[component]
pub fn Disks(props: &DisksProps) -> Html {
    let DisksProps { words, members, first, on } = props;
    let text = &words.disks;
    let chosen = use_state(|| None);
    let Some((member, up)) =
        members.iter().find(|(id, _)| Some(*id) == chosen.or(*first)).or(members.first()).copied()
    else {
        return Html::default();
    };
    let choices = members.iter().map(|(id, _)| {
        let (id, chosen) = (*id, chosen.clone());
        let pressed = (id == member).to_string();
        html! {
            <button aria-pressed={pressed} translate="no"
                onclick={move |_| chosen.set(Some(id))}>{ id.to_string() }</button>
        }
    });
    let line = |label: &'static str, expect: &'static str, action: Action| {
        action_button(on, label, expect, Command::Act(action), false)
    };
    let range = |min, max| (Time::from_ms(min), Time::from_ms(max));
    let fsync = |(min, max)| Action::Fsync { member, min, max };
    let points = Failpoint::NAMED.iter().map(|(name, at)| {
        let command = Command::Act(Action::Failpoint { member, at: Some(*at) });
        action_button(on, name, text.point(*at), command, true)
    });
    let flip = |file, offset| Action::Flip { member, file, offset };
    translatable(html! {
        <>
            <p>{ text.lead }</p>
            <div class="switch" role="group" aria-label={text.who}>{ for choices }</div>
            <h3>{ text.disk }</h3>
            <ul class="rule-list">
                { line(text.slow, text.slow_expect, fsync(range(200, 400))) }
                { line(text.quick, text.quick_expect, fsync(range(6, 10))) }
                { line(text.fails, text.fails_expect, Action::FsyncFails { member }) }
                { line(text.full, text.full_expect, Action::DiskFull { member, full: true }) }
                { line(text.free, text.free_expect, Action::DiskFull { member, full: false }) }
            </ul>
            if up {
                <h3>{ text.power }</h3>
                <ul class="rule-list">
                    { line(text.now, text.now_expect, Action::Crash { member }) }
                    { line(text.torn, text.torn_expect, Action::Tear { member, sectors: 1 }) }
                </ul>
                <h3>{ text.points }</h3>
                <p>{ text.points_lead }</p>
                <ul class="rule-list">{ for points }</ul>
            } else {
                <h3>{ text.rot }</h3>
                <ul class="rule-list">
                    { line(text.flip_wal, text.flip_wal_expect, flip(DiskFile::Wal, WAL_ENTRY)) }
                    { line(text.flip_db, text.flip_db_expect, flip(DiskFile::Db, META_SUM)) }
                    { line(text.restart, text.restart_expect, Action::restart(member)) }
                </ul>
            }
        </>
    })
}

/// A button for a command, and the effect to expect. etcd's own names aren't translated.
fn action_button(
    on: &Callback<Msg>,
    label: &'static str,
    expect: &'static str,
    command: Command,
    verbatim: bool,
) -> Html {
    let title = command.to_string();
    let onclick = send(on, Msg::Run(command));
    let translate = verbatim.then_some("no");
    html! {
        <li>
            <button {title} data-verbatim="title" {translate} {onclick}>{ label }</button>
            <p>{ expect }</p>
        </li>
    }
}

/// The offset of a damaged byte in the WAL: in the first entry of the first segment, and after the head in any other.
const WAL_ENTRY: u64 = 150;
/// The offset of a damaged byte in the database: in the first meta page, within the part that its checksum covers.
const META_SUM: u64 = 60;
