//! One line of the scrollback, which is redrawn only when it changes.

use crate::ui::{
    icon,
    prose::{in_order, in_order_with},
    send, translatable,
};
use engine::{base::Text, etcd::etcdctl::Stream, lab::script::hint::Hint};
use model::{
    present::search::msg_of,
    state::{
        lab::terminal::scrollback::{Found, KUBERNETES_LESSONS, Line, LineKind},
        msg::{LessonMsg, Msg},
    },
    text::Words,
};
use std::{ops::Range, rc::Rc};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct LineProps {
    pub line: Rc<Line>,
    pub words: Words,
    /// The moment at which the line's command sent its request, if that can be followed.
    pub request_moment: Option<u32>,
    /// The line was printed after the playhead's moment.
    pub later: bool,
    /// The line's command is still running.
    pub runs: bool,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn LineRow(props: &LineProps) -> Html {
    let LineProps { line, words, request_moment, later, runs, on } = props;
    let seek = line.moment.map(|moment| {
        let onclick = on.reform(move |_| Msg::Seek(moment));
        let label = words.terminal.seek(moment);
        html! {
            <button class="line-moment" title={label.clone()} aria-label={label} {onclick}>
                { format!("@{moment}") }
            </button>
        }
    });
    let way = |label: &'static str| {
        request_moment.map(|moment| {
            let onclick = on.reform(move |_| Msg::Follow(moment));
            let title = words.terminal.path_hint;
            html! {
                <button class="follow" translate="yes" {title} {onclick}>{ label }</button>
            }
        })
    };
    let content = line_text(*words, line, *runs, seek, &way, on);
    translatable(match (line.dropped, later) {
        (true, _) => {
            html! { <div class="dropped" title={words.terminal.dropped}>{ content }</div> }
        }
        (false, true) => {
            html! { <div class="later" title={words.terminal.later}>{ content }</div> }
        }
        (false, false) => content,
    })
}

/// Suggests the command that was probably meant. A click runs it.
fn instead(words: Words, line: &Line, on: &Callback<Msg>) -> Html {
    let typed = Msg::RunLine(line.block.terminal, line.text.to_string());
    let onclick = on.reform(move |_| typed.clone());
    html! {
        <div class="line note">
            { words.terminal.did_you_mean }{ " " }
            <button {onclick}><code translate="no">{ in_order(&line.text) }</code></button>
        </div>
    }
}

/// What the lessons say about a question.
fn answer(words: Words, found: Option<&[Found]>, on: &Callback<Msg>) -> Html {
    let content = match found {
        None => words.lesson.lost.into(),
        Some([]) => words.terminal.no_answer.into(),
        Some(found) => found.iter().map(|it| place(words, it, on)).collect::<Html>(),
    };
    html! { <div class="line note found">{ content }</div> }
}

fn kubernetes_lessons(words: Words, on: &Callback<Msg>) -> Html {
    let lessons =
        KUBERNETES_LESSONS.iter().zip(words.terminal.kubernetes_lessons).map(|(name, title)| {
            let onclick = send(on, Msg::Lesson(LessonMsg::Visit((*name).into(), 0)));
            html! { <p><button class="link" {onclick}>{ *title }</button></p> }
        });
    html! { <div class="line note found">{ for lessons }</div> }
}

/// A sentence of the course, below a button that opens its place.
fn place(words: Words, found: &Found, on: &Callback<Msg>) -> Html {
    let Found { lesson, title, sentence, .. } = found;
    let label = if lesson.topic.is_empty() {
        title.clone()
    } else {
        format!("{} · {title}", lesson.topic)
    };
    html! {
        <p>
            if let Some(msg) = msg_of(found) {
                <button class="link" title={words.terminal.show_me} onclick={send(on, msg)}>{ label }</button>
            }
            { sentence }
        </p>
    }
}

/// The line itself.
fn line_text(
    words: Words,
    line: &Line,
    runs: bool,
    seek: Option<Html>,
    way: &dyn Fn(&'static str) -> Option<Html>,
    on: &Callback<Msg>,
) -> Html {
    let text = &*line.text;
    match &line.kind {
        LineKind::Command { mistake } => html! {
            <div class={if runs { "line command running" } else { "line command" }}>
                <span class="sign" aria-hidden="true">{ "$ " }</span>
                <span class="said" translate="no">{ long(text).unwrap_or_else(|| marked(text, mistake.as_ref())) }</span>
                { seek }{ way(words.terminal.path) }
            </div>
        },
        LineKind::Echo => html! {
            <div class={if runs { "line echo running" } else { "line echo" }} title={words.terminal.echo}>
                <span class="sign">{ icon::play() }{ " " }</span>
                <span class="said" translate="no">{ with_whole_flags(text) }</span>
                <span class="unseen">{ words.terminal.echo }</span>
                { seek }{ way(words.terminal.path) }
            </div>
        },
        LineKind::Output => {
            html! { <div class="line output" translate="no">{ printed(&words.engine(&line.text)) }</div> }
        }
        LineKind::Stale { member, revision, newest } => html! {
            <div class="line note">{ words.terminal.stale(*member, *revision, *newest) }</div>
        },
        LineKind::Hint(hint) => html! {
            <div class="line note">{ hinted(words, hint) }</div>
        },
        LineKind::Instead => instead(words, line, on),
        LineKind::KubernetesLessons => kubernetes_lessons(words, on),
        LineKind::Found(found) => answer(words, found.as_deref(), on),
        LineKind::Printed { parts, exit } => {
            streams(words, parts, *exit, way(words.terminal.became))
        }
        LineKind::Error => html! {
            <div class="line error" translate="no">{ printed(&words.engine(&line.text)) }</div>
        },
    }
}

/// What etcdctl wrote, with a style for each stream. Its own log is folded. If it failed, the exit code follows, with a link to
/// the reason.
fn streams(words: Words, parts: &[(Stream, Text)], exit: u8, why: Option<Html>) -> Html {
    // `help` prints etcdctl's manual, then the lab's list, which has etcdctl's commands too
    let is_help = matches!(parts, [(Stream::Out, manual), (Stream::Lab, _)] if is_manual(manual));
    let rows = parts.iter().map(|(stream, text)| {
        let text = words.engine(text);
        // a block's last line end takes no room, so an empty last line needs both of its own
        let has_empty_end = *stream == Stream::Out && text.ends_with("\n\n");
        let text = if has_empty_end { &text } else { text.trim_end_matches('\n') };
        match stream {
            Stream::Out if is_help => folded(words.terminal.manual, text),
            Stream::Lab if is_help => text.lines().map(listed).collect(),
            Stream::Out if let Some((earlier, newest)) = split_events(text) => html! {
                <div class="stdout">{ folded(words.terminal.earlier_events, earlier) }{ printed(newest) }</div>
            },
            Stream::Out => {
                html! { <div class="stdout">{ without_flags(words, text) }</div> }
            }
            Stream::Err => stderr(words, text),
            Stream::Lab => html! { <div class="aside">{ printed(text) }</div> },
            Stream::Log => html! {
                { folded(words.terminal.client_log, text) }
            },
        }
    });
    html! {
        <div class="line output" translate="no">
            { for rows }
            if exit != 0 {
                <div class="exit">{ format!("exit {exit}") }{ why }</div>
            }
        </div>
    }
}

/// Standard error looks like an error, but etcdutl also reports its progress there. Those lines are folded like any other log.
fn stderr(words: Words, text: &str) -> Html {
    let is_info = |line: &str| {
        line.split('\t').nth(1) == Some("info") || line.starts_with(r#"{"level":"info""#)
    };
    let lines: Vec<&str> = text.split('\n').collect();
    let groups = lines.chunk_by(|one, next| is_info(one) == is_info(next)).map(|group| {
        let text = group.join("\n");
        if is_info(group[0]) {
            folded(words.terminal.client_log, &text)
        } else {
            html! { <div class="stderr">{ without_usage(words, text.trim_end_matches('\n')) }</div> }
        }
    });
    groups.collect()
}

fn hinted(words: Words, hint: &Hint) -> String {
    let text = &words.terminal;
    match hint {
        Hint::Ignored(words) => return text.ignored(words),
        Hint::CurlyQuotes => text.curly_quotes,
        Hint::NoKey => text.no_key,
        Hint::NoAlarm => text.no_alarm,
        Hint::SeeJobs => text.see_jobs,
    }
    .to_string()
}

/// Splits a watch's output before its newest event, if it would fill the terminal.
fn split_events(text: &str) -> Option<(&str, &str)> {
    const KINDS: [&str; 2] = ["PUT\n", "DELETE\n"];
    let is_flood = text.len() > LONG && KINDS.iter().any(|kind| text.starts_with(kind));
    let newest = KINDS.iter().filter_map(|kind| text.rfind(&format!("\n{kind}"))).max()?;
    is_flood.then(|| (&text[..newest], &text[newest + 1..]))
}

/// Text that few people need, folded below a title.
fn folded(title: &'static str, text: &str) -> Html {
    html! {
        <details class="client-log"><summary translate="yes">{ title }</summary>{ printed(text) }</details>
    }
}

/// Returns true for the usage of etcdctl as a whole.
fn is_manual(text: &str) -> bool {
    text.lines().nth(1).is_some_and(|name| name.trim_start().starts_with("etcdctl - "))
}

/// A line of the list of commands. Its columns would wrap badly in a narrow terminal.
fn listed(line: &str) -> Html {
    let row = line.strip_prefix("  ").map(|row| row.split_once("  ").unwrap_or(("", row)));
    let (name, text) = row.unwrap_or((line, ""));
    let class = if row.is_some() { "listed" } else { "listed group" };
    html! { <p {class}><b>{ name }</b>{ " " }{ text.trim_start() }</p> }
}

/// Folds the flags at the end of a command's usage. Every command has them, and most are about certificates.
fn without_flags(words: Words, text: &str) -> Html {
    let title = if is_manual(text) { "\nOPTIONS:\n" } else { "\nGLOBAL OPTIONS:\n" };
    match text.split_once(title).filter(|_| text.starts_with("NAME:\n")) {
        Some((usage, flags)) => {
            html! { <>{ printed(usage) }{ folded(words.terminal.flags, flags) }</> }
        }
        None => printed(text),
    }
}

/// Folds the usage that etcdctl 3.7 and etcdutl print after an error, so that the error stays next to the lab's advice.
/// The guesses after an unknown command are folded too, because the lab has a better one.
fn without_usage(words: Words, text: &str) -> Html {
    if let Some((error, rest)) =
        text.split_once('\n').filter(|_| text.starts_with("Error: unknown command"))
    {
        return html! { <>{ printed(error) }{ folded(words.terminal.rest, rest.trim_start()) }</> };
    }
    match text
        .find("\nUsage:\n")
        .filter(|_| text.starts_with("Error: "))
        .map(|at| text.split_at(at))
    {
        Some((error, usage)) => {
            html! { <>{ printed(error) }{ folded(words.terminal.usage, usage.trim_start()) }</> }
        }
        None => printed(text),
    }
}

/// Shows only the beginning of a command that would fill the terminal.
fn long(text: &str) -> Option<Html> {
    let (end, _) = text.char_indices().nth(LONG)?;
    let (begin, rest) = text.split_at(end);
    Some(
        html! { <details class="long"><summary>{ begin.to_string() }{ "…" }</summary>{ rest.to_string() }</details> },
    )
}

/// The most characters of a command that are shown unfolded.
const LONG: usize = 400;

/// A command with its mistake underlined. If something is missing, the gap is underlined.
fn marked(text: &str, mistake: Option<&Range<usize>>) -> Html {
    let parts = mistake
        .and_then(|at| Some((text.get(..at.start)?, text.get(at.clone())?, text.get(at.end..)?)));
    let Some((before, mistake, after)) = parts else { return with_whole_flags(text) };
    html! { <>{ in_order(before) }<mark class="mistake">{ mistake }</mark>{ after }</> }
}

/// A command whose lines don't end with the hyphens of a flag.
pub(super) fn with_whole_flags(command: &str) -> Html {
    in_order_with(command, mark_flags)
}

fn mark_flags(command: &str) -> Html {
    let mut parts = command.split(" --");
    let first = parts.next();
    let flags = parts.map(|part| {
        let (flag, rest) = part.split_at(part.find(char::is_whitespace).unwrap_or(part.len()));
        html! { <>{ " " }<span class="flag">{ format!("--{flag}") }</span>{ rest }</> }
    });
    html! { <>{ first }{ for flags }</> }
}

/// What a program printed. Tables aren't wrapped, because that would break them. They scroll sideways instead, also with the
/// keyboard.
fn printed(text: &str) -> Html {
    if has_table(text) {
        html! { <pre class="table" tabindex="0">{ text.to_string() }</pre> }
    } else {
        html! { <pre>{ text.to_string() }</pre> }
    }
}

/// Returns true if the text has a table. etcdctl's have a frame, and the lab's have columns with at
/// least two spaces between them.
pub(super) fn has_table(text: &str) -> bool {
    let is_row = |line: &str| line.split("  ").filter(|cell| !cell.is_empty()).count() > 4;
    let has_columns = text.lines().zip(text.lines().skip(1)).any(|(a, b)| is_row(a) && is_row(b));
    has_columns
        || text.lines().any(|line| {
            [("+--", "--+"), ("┌──", "──┐")]
                .iter()
                .any(|(left, right)| line.starts_with(left) && line.ends_with(right))
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_is_recognized_by_its_frame() {
        assert!(has_table("Failed to get the status\n+----+----+\n| ID | NAME |"));
        assert!(has_table("┌────┬────┐\n│ ID │ NAME │"));
        assert!(!has_table("a\n+1\n-----"));
    }

    #[test]
    fn the_columns_of_status_are_not_wrapped() {
        use engine::{
            lab::script::run_line,
            sim::{Scenario, timeline::Timeline},
        };

        let mut timeline = Timeline::new(Scenario::new(3, 7));
        for (line, is_table) in
            [("status", true), ("why", false), ("help", false), ("get -h", false)]
        {
            assert_eq!(has_table(&run_line(&mut timeline, line).text), is_table, "{line}");
        }
    }
}
