//! The Journal panel: what a member would have logged, filtered by level and text. Each line is a button that goes to its moment.
//! The lines found can be copied and saved.

use super::{PanelProps, Seen, breakpoint_button, inspector::select};
use crate::ui::{
    pager::{PagerButton, pager},
    send, translatable,
};
use engine::lab::{
    insight::journal::{Level, form::Form},
    script::Clause,
};
use figures::{
    read::entry::content::short,
    text::{Span, span},
};
use model::{
    present::tools::journal::{JournalLine, JournalView, worst},
    state::{
        learn::LearnMsg,
        msg::{Keep, Msg},
        ui::options::{JournalOptions, Options},
    },
};
use wasm_bindgen::JsCast;
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let (text, member) = (&context.words.journal, context.member.id);
    match worst(context.timeline, context.machine, &mut context.read.borrow_mut().warnings) {
        (Some(line), _) => {
            let gist = line.said.msg.split(';').next().unwrap_or_default();
            text.logged(member, &short(gist, QUOTED))
        }
        _ if !context.machine.is_up() => context.words.answers.not_running(member),
        (None, Some(back)) => text.calm(member, Span(back)),
        (None, None) => text.calm_since_start(member),
    }
}

/// How many characters of a line the answer quotes.
const QUOTED: usize = 72;

#[component]
pub(super) fn JournalPanel(props: &PanelProps<JournalView>) -> Html {
    let PanelProps { words, view, options, on, .. } = props;
    let words = *words;
    // the Tab key stops at one line only: the one at the playhead, or the newest
    let now = view.lines.iter().rposition(|line| line.is_now);
    let stop = now.unwrap_or(view.lines.len().saturating_sub(1));
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        let _ = move_focus(&event);
    });
    translatable(html! {
        <>
            { tools(props) }
            { window(props) }
            if view.lines.is_empty() {
                <p class="remark" role="status">{ words.journal.none(view.from) }</p>
            } else {
                // CSS reverses this element, so that it opens at the end and stays there
                <div class="journal-scroll">
                    <ol class="journal" aria-label={words.journal.lines} {onkeydown}>
                        { for view.lines.iter().enumerate().map(|(at, one)| {
                            let style = LineStyle { names_member: options.journal.everybody, is_tab_stop: at == stop };
                            line(words, at, one, style, on)
                        }) }
                    </ol>
                </div>
            }
        </>
    })
}

/// Moves the focus from line to line with the arrow keys, and to the ends with Home and End.
pub(crate) fn move_focus(event: &KeyboardEvent) -> Option<()> {
    let target = event.target()?.dyn_into::<web_sys::Element>().ok()?;
    let here = target.closest("li").ok()??;
    let list = here.parent_element()?;
    let to = match event.key().as_str() {
        "ArrowDown" => here.next_element_sibling(),
        "ArrowUp" => here.previous_element_sibling(),
        "Home" => list.first_element_child(),
        "End" => list.last_element_child(),
        _ => return None,
    };
    event.prevent_default();
    let button = to?.query_selector("button").ok()??;
    crate::browser::focus::move_to_element(&button).then_some(())
}

struct LineStyle {
    names_member: bool,
    /// The Tab key reaches only one line. The arrow keys reach the others.
    is_tab_stop: bool,
}

fn line(
    words: model::text::Words,
    at: usize,
    line: &JournalLine,
    style: LineStyle,
    on: &Callback<Msg>,
) -> Html {
    let moment = line.moment;
    let onclick = send(on, Msg::Seek(moment));
    let class = match line.level {
        Level::Debug => "debug",
        Level::Info => "info",
        Level::Warn => "warn",
        Level::Error | Level::Panic | Level::Fatal => "error",
    };
    html! {
        <li key={format!("{moment}-{at}")}>
            <button class={classes!("entry", class)} translate="no" {onclick}
                tabindex={if style.is_tab_stop { "0" } else { "-1" }}
                aria-current={line.is_now.then_some("true")}>
                <span class="stamp">
                    <span>{ span(line.at) }</span>
                    <span>if style.names_member { <b>{ format!("{} ", line.member) }</b> }<i>{ line.level.name() }</i></span>
                </span>
                { text(&line.text) }
            </button>
            if line.is_now && line.level >= Level::Warn {
                <button class="link look-up" onclick={send(on, Msg::Learn(LearnMsg::Search(line.text.clone())))}>
                    { words.journal.look_up }
                </button>
            }
        </li>
    }
}

/// In the console form, the message comes first, and then where it's from and its fields.
fn text(line: &str) -> Html {
    let (before, fields) = line.split_at(line.find("\t{").unwrap_or(line.len()));
    let mut columns = before.rsplit('\t');
    let (message, caller) = (columns.next(), columns.next());
    html! { <span><span class="message">{ message }</span><span class="aside">{ caller }{ fields }</span></span> }
}

fn filters(options: &Options, go: &Callback<Options>) -> Callback<JournalOptions> {
    let options = options.clone();
    go.reform(move |journal| Options { journal, ..options.clone() })
}

/// The filters, the form, and the buttons to copy and save.
fn tools(props: &PanelProps<JournalView>) -> Html {
    let PanelProps { words, options, go, on, view, .. } = props;
    let (text, chosen) = (&words.journal, &options.journal);
    let go = filters(options, go);
    let before = JournalOptions { to: None, ..chosen.clone() };
    let (for_level, for_text) = (before.clone(), before.clone());
    let on_level =
        go.reform(move |at: usize| JournalOptions { level: LEVELS[at], ..for_level.clone() });
    let oninput = go.reform(move |event: InputEvent| {
        let text = event.target_unchecked_into::<web_sys::HtmlInputElement>().value();
        JournalOptions { text, ..for_text.clone() }
    });
    let levels = LEVELS.map(|level| level.name().to_string());
    let everybody = JournalOptions { everybody: !chosen.everybody, ..before };
    let other = if chosen.form == Form::Json { Form::Console } else { Form::Json };
    let form = JournalOptions { form: other, ..chosen.clone() };
    // the text that you're searching for, or else the line at the playhead
    let here = view
        .lines
        .iter()
        .rfind(|line| line.is_now && line.level >= Level::Info)
        .map(|line| &line.message);
    let logged = Some(&chosen.text)
        .filter(|text| !text.trim().is_empty())
        .or(here)
        .map(|text| Clause::Logged(text.clone()));
    let keep = |keep: Keep| send(on, Msg::Keep(keep));
    html! {
        <div class="journal-tools" role="group" aria-label={text.filters}>
            <button class="quiet" aria-pressed={chosen.everybody.to_string()}
                onclick={send(&go, everybody)}>{ text.everybody }</button>
            { select("journal-level", text.level, &levels, chosen.level.name(), on_level) }
            <input id="journal-text" type="search" autocomplete="off" spellcheck="false"
                aria-label={text.text} placeholder={text.text} value={chosen.text.clone()} {oninput} />
            <button class="quiet" id="journal-json" aria-pressed={(chosen.form == Form::Json).to_string()}
                onclick={send(&go, form)}><span translate="no">{ "JSON" }</span></button>
            <button class="quiet" id="journal-copy" title={text.copy_title}
                onclick={keep(Keep::Copy(view.member))}>{ text.copy }</button>
            <button class="quiet" id="journal-save" title={text.save_title}
                onclick={keep(Keep::Save(view.member))}>{ text.save }</button>
            { breakpoint_button(words.what_if.stop_at_line, logged, on) }
        </div>
    }
}

/// Buttons for older lines and for the newest.
fn window(props: &PanelProps<JournalView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let to = |to| send(&filters(options, go), JournalOptions { to, ..options.journal.clone() });
    let older = PagerButton { name: words.inspect.older, on: view.older.map(|id| to(Some(id))) };
    let newest = PagerButton { name: words.journal.newest, on: view.is_old.then(|| to(None)) };
    let label = match (view.lines.first(), view.lines.last()) {
        (Some(first), Some(last)) => words.journal.window(first.moment, last.moment),
        _ => words.journal.looked(view.from),
    };
    pager(label, older, newest)
}

/// The levels to choose from. Panic and fatal lines count as errors.
pub(crate) const LEVELS: [Level; 4] = [Level::Debug, Level::Info, Level::Warn, Level::Error];
