//! The bar at the top: *Learn*, the menus, the four views, sharing and the language.

use super::{
    more::{More, MoreProps},
    share::{Share, ShareProps},
    view::View,
};
use crate::{
    browser::{dom, language},
    ui::{
        icon,
        menu::{Group, Item, Menu},
        send, set, translatable,
    },
    views::pictures::stage::shown_level,
};
use account::cluster::sides;
use engine::{
    base::{MachineId, Release},
    lab::{insight::rehearsal::Setup, script::Command},
    sim::Action,
};
use model::{
    present::{menus, prepared::PreparedCommand, suggest::restarts},
    state::{
        learn::LearnMsg,
        msg::{GestureMsg, LessonMsg, Msg},
        storage::runs::EarlierRun,
        ui::{
            Dialog,
            learn::LearnPage,
            level::{Level, Tool},
        },
    },
    text::Words,
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    pub words: Words,
    /// How many members the cluster has.
    pub size: usize,
    pub additions: Vec<PreparedCommand>,
    pub faults: Vec<PreparedCommand>,
    /// The members that are down, unless `faults` brings all of them back.
    pub down: Vec<MachineId>,
    /// The picture shows a story's cluster, so commands about its members have to go there.
    pub is_story: bool,
    pub share: ShareProps,
    pub more: MoreProps,
    /// The runs that can be restored.
    pub runs: Vec<EarlierRun>,
    pub is_learning: bool,
    /// Each figure has its own view and its own menus.
    pub is_article: bool,
    pub level: Level,
    pub on: Callback<Msg>,
}

pub(super) fn props(view: &View, on: &Callback<Msg>) -> HeaderProps {
    let frame = &view.frame;
    let down = frame.members.iter().filter(|view| view.is_down() && !frame.is_without_power());
    HeaderProps {
        words: view.words,
        size: frame.ids(false).len() + frame.ids(true).len(),
        additions: menus::additions(frame),
        faults: menus::faults(frame),
        down: down.map(|member| member.id).collect(),
        is_story: view.mode.plot.is_some() && view.mode.handles.is_some(),
        share: ShareProps::new(view, on),
        more: MoreProps::new(view, on),
        runs: view.runs.clone(),
        is_learning: view.ui.learn.is_some(),
        is_article: view.mode.is_article,
        level: shown_level(&view.state.stage),
        on: on.clone(),
    }
}

#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { words, on, .. } = props;
    let page = &words.page;
    let has_stage = !props.is_learning && !props.is_article;
    // a phone has one line, and shows the menus in a second one if you ask for them
    let shows_menus = use_state(|| false);
    let toggle_menus = set(&shows_menus, !*shows_menus);
    translatable(html! {
        <header class={classes!("top", shows_menus.then_some("unfolded"))}>
            if has_stage { <a class="skip" href="#terminal" onclick={on.reform(to_prompt)}>{ page.skip }</a> }
            <div class="brand" translate="no">{ icon::logo() }<b>{ page.name }</b></div>
            <button class="pill to-learn" aria-current={props.is_learning.then_some("page")}
                onclick={send(on, Msg::Learn(LearnMsg::Show(LearnPage::Topics)))}
                onpointerenter={send(on, Msg::Lesson(LessonMsg::Load))}>{ words.learn.name }</button>
            if has_stage {
                <button class="pill unfold" aria-label={page.menus} title={page.menus} aria-expanded={shows_menus.to_string()}
                    onclick={toggle_menus}>{ icon::menu() }</button>
                <div class="menus">
                    <Menu name="cluster" label={page.cluster} groups={sizes(props)} />
                    { faults_and_tools(props) }
                </div>
                { views(props) }
            } else {
                <button class="pill to-play" onclick={send(on, Msg::Learn(LearnMsg::Play))}>{ words.learn.play }</button>
            }
            if !props.is_learning { <Share ..props.share.clone() /> }
            { languages(*words, on) }
            <More ..props.more.clone() />
        </header>
    })
}

/// The menus of a figure in which the reader is asked to act.
pub(super) fn figure_menus(view: &View, on: &Callback<Msg>) -> Html {
    faults_and_tools(&props(view, on))
}

fn faults_and_tools(props: &HeaderProps) -> Html {
    let page = &props.words.page;
    html! {
        <>
            <Menu name="faults" label={page.faults} groups={vec![Group::new(faults(props))]} />
            <Menu name="tools" label={page.tools} groups={tools(props)} />
        </>
    }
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

/// Ring, Rows, Lanes and Inside.
fn views(HeaderProps { words, level, on, .. }: &HeaderProps) -> Html {
    let text = &words.rows;
    let shown = match *level {
        Level::Part(_) => Level::Member,
        Level::Terms => Level::Rows,
        Level::Cluster
        | Level::Rows
        | Level::Lanes
        | Level::Programs
        | Level::Member
        | Level::Tool(_) => *level,
    };
    let views = [
        (Level::Cluster, text.ring),
        (Level::Rows, text.name),
        (Level::Lanes, words.lanes.show),
        (Level::Member, text.inside),
    ];
    let buttons = views.map(|(level, name)| {
        html! { <button aria-pressed={(level == shown).to_string()} onclick={send(on, Msg::Show(level))}>{ name }</button> }
    });
    html! { <nav class="switch views" aria-label={text.views}>{ for buttons }</nav> }
}

/// Moves the focus to the prompt. The address must not change, because its fragment may be a whole run.
fn to_prompt(event: MouseEvent) -> Msg {
    event.prevent_default();
    Msg::Prompt
}

fn command(props: &HeaderProps, label: impl Into<String>, command: Command) -> Item {
    let line = command.to_string();
    let msg = if props.is_story {
        Msg::Gesture(GestureMsg::Run(vec![command]))
    } else {
        Msg::Run(command)
    };
    Item::new(&props.on, label, msg).hint(line)
}

fn entries(props: &HeaderProps, entries: &[PreparedCommand]) -> Vec<Item> {
    let item = |entry: &PreparedCommand| {
        let (label, only) = (props.words.prepared(entry.label), entry.command()?);
        Some(if matches!(entry.msg, Msg::Gesture(_)) {
            Item::new(&props.on, label, entry.msg.clone()).hint(only.to_string())
        } else {
            command(props, label, only.clone())
        })
    };
    entries.iter().filter_map(item).collect()
}

fn sizes(props: &HeaderProps) -> Vec<Group> {
    let HeaderProps { words, size, additions, runs, on, .. } = props;
    let page = &words.page;
    let sizes = [1, 3, 5, 7, 9].into_iter().map(|n| {
        let line = format!("cluster {n} --version={}", Release::PREFERRED);
        Item::new(on, page.members(n), Msg::NewCluster(n as u64)).hint(line).chosen(*size == n)
    });
    let (sizes, items) = (Group::new(sizes.collect()), entries(props, additions));
    let all = runs
        .first()
        .map(|_| Item::new(on, page.all_runs, Msg::Dialog(Some(Dialog::Runs))).named("runs"));
    let runs = runs.iter().take(RUNS_LISTED);
    let runs = runs
        .map(|run| Item::new(on, run_name(*words, run), Msg::BringBack(Some(run.id))))
        .chain(all);
    vec![sizes, Group::new(items), Group::titled(page.earlier, runs.collect())]
}

/// How many of the earlier runs are in the menu itself.
const RUNS_LISTED: usize = 5;

/// Returns what an earlier run is called: its lesson and step, its time and its number of actions.
pub(crate) fn run_name(words: Words, run: &EarlierRun) -> String {
    let page = &words.page;
    if let Some(demo) = &run.demo {
        let name = words.deck.earlier(&demo.title);
        // an earlier release kept no date
        return if run.at > 0.0 { format!("{name} · {}", date(words, run.at)) } else { name };
    }

    let when = if run.at > 0.0 { date(words, run.at) } else { page.undated.into() };
    let name = page.earlier_run(run.actions, &when);
    match &run.step {
        Some(step) if step.is_solved => page.earlier_answer(&step.lesson_title, step.number, &name),
        Some(step) => page.earlier_work(&step.lesson_title, step.number, &name),
        None => name,
    }
}

/// Formats day and time as usual in the page's language; `at` is in milliseconds since 1970.
fn date(words: Words, at: f64) -> String {
    let options =
        [("month", "short"), ("day", "numeric"), ("hour", "2-digit"), ("minute", "2-digit")];
    let options = dom::object(&options.map(|(name, how)| (name, how.into())));
    js_sys::Date::new(&at.into()).to_locale_string(words.code(), &options).into()
}

fn faults(props: &HeaderProps) -> Vec<Item> {
    let HeaderProps { words, faults, down, on, .. } = props;
    let page = &words.page;
    let mut items = entries(props, faults);
    if !down.is_empty() {
        let commands = restarts(down);
        let line = sides::line(&commands);
        let restart = Msg::Gesture(GestureMsg::Run(commands));
        items.push(Item::new(on, page.fault_restart, restart).hint(line));
    }
    items.push(command(props, page.fault_heal, Command::Act(Action::Heal)).named("heal"));
    items.push(Item::new(on, words.page.disks, Msg::Dialog(Some(Dialog::Disks))).named("disks"));
    items.push(Item::new(on, words.safety.menu, Msg::Dialog(Some(Dialog::Rules))).named("rules"));
    items
}

fn tools(props: &HeaderProps) -> Vec<Group> {
    let HeaderProps { words, level, on, .. } = props;
    let names = words.inspect.tools.iter().zip(words.inspect.purposes);
    let tools = Tool::MENU.iter().zip(names).map(|(halves, (name, note))| {
        let is_open = halves.iter().any(|tool| *level == Level::Tool(*tool));
        let item = Item::new(on, *name, Msg::Show(Level::Tool(halves[0])));
        Item { note, ..item.chosen(is_open).named(halves[0].name()) }
    });
    let mut for_learners = Vec::from_iter(tools);
    let mut for_operators = for_learners.split_off(Tool::FOR_LEARNERS);
    let programs = Item::new(on, words.programs.name, Msg::Show(Level::Programs));
    let programs = programs.chosen(*level == Level::Programs).named(Level::Programs.name());
    for_learners.insert(0, Item { note: words.programs.purpose, ..programs });

    let setups = [Setup::Plain, Setup::Kubeadm].into_iter().zip(words.page.rehearse_setups);
    for_operators.extend(
        setups.map(|(setup, label)| {
            Item::new(on, *label, Msg::Rehearse(Some(setup))).named("rehearse")
        }),
    );
    let for_teachers = if props.is_article { None } else { props.share.to_demo() };
    vec![
        Group::new(for_learners),
        Group::titled(words.learn.teachers, Vec::from_iter(for_teachers)),
        Group::titled(words.page.for_operators, for_operators),
    ]
}
