//! The bar at the top: lessons, the cluster, faults, tools, safety rules, sharing, language, and a menu for everything else.

use crate::{
    browser::{dom, language},
    ui::{
        icon,
        menu::{Group, Item, Menu},
        save, send, translatable,
    },
    views::lesson,
};
use engine::{
    base::{MachineId, Release},
    lab::{insight::rehearsal::Setup, script::Command},
    sim::{Action, Peer, Scenario},
};
use model::{
    present::suggest::partition,
    state::{
        msg::{LessonMsg, Msg},
        storage::runs::EarlierRun,
        ui::{
            Dialog, Theme,
            level::{Level, Tool},
        },
    },
    text::Words,
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    pub words: Words,
    /// The voters; `learners` are the other members.
    pub members: Vec<MachineId>,
    pub learners: Vec<MachineId>,
    /// The next new machine, and whether it was already added as a member and only has to start.
    pub next: (MachineId, bool),
    pub down: Vec<MachineId>,
    pub leader: Option<MachineId>,
    /// How many invariants are checked, and how many violations there are.
    pub checks: (usize, usize),
    pub theme: Theme,
    pub presenting: bool,
    pub as_table: bool,
    /// The runs that can be restored.
    pub runs: Vec<EarlierRun>,
    /// Nothing was done to the cluster yet, so there's nothing to share.
    pub fresh: bool,
    pub level: Level,
    /// The answer of each tool, while their menu is open.
    pub answers: Vec<Html>,
    pub on: Callback<Msg>,
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { words, on, .. } = props;
    let page = &words.page;
    let lessons = lesson::library(on, Dialog::Lessons);
    translatable(html! {
        <header class="top">
            <a class="skip" href="#terminal" onclick={on.reform(to_prompt)}>{ page.skip }</a>
            <div class="brand" translate="no">{ icon::logo() }<b>{ page.name }</b></div>
            <button class="pill" title={words.lesson.all} onclick={lessons}
                onpointerenter={send(on, Msg::Lesson(LessonMsg::Load))}>
                { icon::book() }<span class="word">{ words.lesson.all }</span>
            </button>
            <Menu label={page.cluster} icon={icon::nodes()} groups={sizes(props)} />
            <Menu label={page.faults} icon={icon::bolt()} groups={vec![Group::new(faults(props))]} />
            <Menu label={page.tools} groups={tools(props)} notes={props.answers.clone()}
                on_toggle={on.reform(Msg::Tools)} />
            <span class="grow"></span>
            if !props.fresh {
                <button class="pill share" title={page.share_title} onclick={send(on, Msg::Share)}>
                    { icon::share() }<span class="word">{ page.share }</span>
                </button>
            }
            { checks(props) }
            { languages(*words, on) }
            <Menu label={page.more} bare={true} right={true} icon={icon::more()}
                groups={more(props)} />
        </header>
    })
}

/// The button for the other language, labelled in that language.
fn languages(words: Words, on: &Callback<Msg>) -> Html {
    let others = language::ALL.into_iter().filter(|(code, _)| *code != words.code());
    let buttons = others.take(1).map(|(code, name)| {
        let sign = if code == "en" {
            html! { name }
        } else {
            icon::chinese()
        };
        html! {
            <button class="pill language" lang={code} translate="no" title={name}
                onpointerenter={move |_| language::reach_for(code)}
                onclick={send(on, Msg::Language(code))}>{ sign }</button>
        }
    });
    html! { <>{ for buttons }</> }
}

/// The elements of a saved picture: the stage and the messages above it.
const PICTURE: &str = ".at-cluster .middle .scene, .rows-view .scene";

/// Moves the focus to the prompt. The address must not change, because its fragment may be a whole run.
fn to_prompt(event: MouseEvent) -> Msg {
    event.prevent_default();
    Msg::Prompt
}

pub(crate) fn item(on: &Callback<Msg>, label: impl Into<String>, msg: Msg) -> Item {
    let on = send(on, msg);
    Item { label: label.into(), hint: String::new(), chosen: false, lang: None, on }
}

pub(crate) fn command(on: &Callback<Msg>, label: impl Into<String>, command: Command) -> Item {
    let hint = command.to_string();
    Item { hint, ..item(on, label, Msg::Run(command)) }
}

fn sizes(props: &HeaderProps) -> Vec<Group> {
    let HeaderProps { words, members, learners, next, runs, on, .. } = props;
    let (page, (next, awaited)) = (&words.page, *next);
    let all = members.len() + learners.len();
    let sizes = [1, 3, 5, 7, 9].into_iter().map(|n| Item {
        chosen: all == n,
        hint: format!("cluster {n} --version={}", Release::NEWEST.short_name()),
        ..item(on, page.members(n), Msg::NewCluster(n as u64))
    });
    let (sizes, mut items) = (Group::new(sizes.collect()), Vec::new());
    if awaited {
        let label = page.start_member(next);
        items.push(command(on, label, Command::Act(Action::Start { member: next })));
    } else if (all as u64) < Scenario::MEMBERS_MAX {
        items.push(command(on, page.add_member, Command::add_member(next, false)));
        items.push(command(on, page.add_learner, Command::add_member(next, true)));
    }
    let all = runs.first().map(|_| item(on, page.all_runs, Msg::Dialog(Some(Dialog::Runs))));
    let runs = runs.iter().take(RUNS_LISTED);
    let runs =
        runs.map(|run| item(on, run_name(*words, run), Msg::BringBack(Some(run.id)))).chain(all);
    let setups = [Setup::Plain, Setup::Kubeadm].into_iter().zip(page.rehearse_setups);
    let setups = setups.map(|(setup, label)| item(on, *label, Msg::Rehearse(Some(setup))));
    let rehearse = Group { title: Some(page.rehearse), items: setups.collect() };
    vec![
        sizes,
        Group::new(items),
        rehearse,
        Group { title: Some(page.earlier), items: runs.collect() },
    ]
}

/// How many of the earlier runs are in the menu itself.
const RUNS_LISTED: usize = 5;

/// Returns what an earlier run is called: its time and its number of actions.
pub(crate) fn run_name(words: Words, run: &EarlierRun) -> String {
    words.page.earlier_run(run.actions, &date(words, run.at))
}

/// Formats day and time as usual in the page's language; `at` is in milliseconds since 1970.
fn date(words: Words, at: f64) -> String {
    let options =
        [("month", "short"), ("day", "numeric"), ("hour", "2-digit"), ("minute", "2-digit")];
    let options = dom::object(&options.map(|(name, how)| (name, how.into())));
    js_sys::Date::new(&at.into()).to_locale_string(words.code(), &options).into()
}

fn faults(props: &HeaderProps) -> Vec<Item> {
    let HeaderProps { words, members, learners, down, leader, on, .. } = props;
    let page = &words.page;
    let mut items = Vec::new();
    let act = |label, action| command(on, label, Command::Act(action));
    // a cut needs no leader
    let first = leader.or(members.first().copied()).filter(|_| members.len() > 1);
    items.extend(
        first.map(|first| command(on, page.fault_partition, partition(first, members, learners))),
    );
    if let Some(leader) = *leader {
        if let Some(&follower) = members.iter().rfind(|id| **id != leader && !down.contains(id)) {
            items.extend([
                act(page.fault_isolate, Action::Isolate { member: leader }),
                act(page.fault_isolate_follower, Action::Isolate { member: follower }),
                act(
                    page.fault_one_way,
                    Action::Cut { from: Peer::Member(leader), to: Peer::Member(follower) },
                ),
                act(page.fault_crash_follower, Action::Crash { member: follower }),
            ]);
        }
        items.push(act(page.fault_crash, Action::Crash { member: leader }));
        items.push(act(page.fault_pause, Action::Pause { member: leader }));
    }
    if let Some(first) = down.first() {
        let restart = Action::Restart { member: *first };
        items.push(command(on, page.fault_restart, Command::Act(restart)));
    }
    items.push(command(on, page.fault_heal, Command::Act(Action::Heal)));
    items.push(item(on, words.page.disks, Msg::Dialog(Some(Dialog::Disks))));
    items.push(item(on, words.safety.menu, Msg::Dialog(Some(Dialog::Rules))));
    items
}

fn tools(props: &HeaderProps) -> Vec<Group> {
    let HeaderProps { words, level, on, .. } = props;
    let tools = Tool::MENU.iter().zip(words.inspect.tools).map(|(halves, name)| Item {
        chosen: halves.iter().any(|tool| *level == Level::Tool(*tool)),
        ..item(on, *name, Msg::Show(Level::Tool(halves[0])))
    });
    let ask =
        Item { on: lesson::library(on, Dialog::Ask), ..item(on, words.page.ask, Msg::Refresh) };
    vec![Group::new(tools.collect()), Group::new(vec![ask])]
}

fn more(props: &HeaderProps) -> Vec<Group> {
    let HeaderProps { words, theme, on, .. } = props;
    let page = &words.page;
    let help = vec![
        item(on, page.help, Msg::Dialog(Some(Dialog::Help))),
        item(on, words.page.signs, Msg::Dialog(Some(Dialog::Signs))),
    ];
    let themes = [Theme::System, Theme::Light, Theme::Dark].into_iter().map(|choice| Item {
        chosen: choice == *theme,
        ..item(on, page.theme(choice), Msg::Theme(choice))
    });
    let languages = language::ALL.into_iter().map(|(code, name)| Item {
        chosen: code == words.code(),
        lang: Some(code),
        ..item(on, name, Msg::Language(code))
    });
    let mut looks: Vec<Item> = themes.chain(languages).collect();
    looks.push(Item { chosen: props.presenting, ..item(on, page.present, Msg::Present) });
    looks.push(Item {
        chosen: props.level == Level::Rows,
        ..item(on, words.rows.name, Msg::Show(Level::Rows))
    });
    looks.push(Item { chosen: props.as_table, ..item(on, words.stage.as_table, Msg::AsTable) });
    let picture = |kind: &str, on: fn(&'static str, &'static str)| Item {
        on: Callback::from(move |()| on(PICTURE, "cluster")),
        ..item(&props.on, page.save_picture(kind), Msg::Refresh)
    };
    let mut files = vec![
        item(on, page.qr, Msg::Dialog(Some(Dialog::Qr))),
        item(on, page.embed, Msg::Embed),
        item(on, page.save, Msg::Save),
        item(on, page.save_lesson, Msg::SaveLesson),
    ];
    if props.level == Level::Cluster {
        files.extend([picture("SVG", save::as_svg), picture("PNG", save::as_png)]);
    }
    files.push(item(on, page.open, Msg::Dialog(Some(Dialog::Files))));
    vec![
        Group::new(help),
        Group { title: Some(page.more_looks), items: looks },
        Group { title: Some(page.more_files), items: files },
    ]
}

fn checks(props: &HeaderProps) -> Html {
    let HeaderProps { words, checks, on, .. } = props;
    let (all, violated) = *checks;
    let (class, sign, text) = match violated {
        0 => ("good", icon::tick(), words.page.checks_hold(all)),
        _ => ("bad", icon::warning(), words.page.checks_broken.to_string()),
    };
    let onclick = send(on, Msg::Dialog(Some(Dialog::Checks)));
    html! {
        <button class={classes!("checks", class)} title={words.page.checks_title} {onclick}>
            { sign }<span class="word">{ text }</span>
        </button>
    }
}
