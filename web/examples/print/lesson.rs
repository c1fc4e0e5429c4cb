//! Prints a lesson for paper: questions appear where they're asked, and the answers at the end.

use crate::html::{Page, escape, inline_code};
use engine::{
    base::Time,
    etcd::etcdctl::example::{Example, Side},
    lab::{
        insight::{programs, spans::Spans},
        lesson::{Goal, Lesson, Paragraph, Piece, Predict, RealLife, Step, play},
        script::run_line,
    },
    sim::{MomentId, timeline::Timeline},
};
use web::{
    present::{
        self,
        closeup::wal_index::WalIndex,
        cluster,
        lanes::{Asks, LanesView},
        member::Disks,
        rows::Rows,
    },
    state::look::{
        Room,
        level::Level,
        options::{Choice, Half},
        window::Window,
    },
    text::Words,
    views::{
        closeup::Source,
        cluster::{geometry::Layout, ring},
        lanes::svg,
        player::still,
        rows::{self, geometry::Geometry},
    },
};
use yew::{html::ChildrenProps, prelude::*};

/// The size of the cluster's picture, and the width of the message diagram, in pixels.
const STAGE: (u32, u32) = (560, 400);
const LANES: f64 = 620.0;
const ROWS: (i32, i32) = (780, 480);
const CLOSE_UP: (i32, i32) = (620, 380);
/// The time span of the message diagram, in milliseconds.
const SHOWN_MS: u64 = 400;

/// Returns the lesson as a page.
pub fn page(words: Words, language: &str, lesson: &Lesson) -> Page {
    let text = &words.print;
    let about: String = lesson.steps[0].text.iter().flatten().map(Piece::text).collect();
    let mut page = Page::new(words.code(), &lesson.title, &about);
    let live = |step: usize| {
        // each part of the class begins after the steps of the parts before it
        let (step, mode) = match lesson.name == engine::lab::lesson::course::CLASS {
            true => (lesson.steps[..step].iter().map(|part| part.made_of.len()).sum(), "&amp;hall"),
            false => (step, ""),
        };
        format!("../../index.html#lesson={}.{}&amp;lang={language}{mode}", lesson.name, step + 1)
    };
    page.add(&format!("<p><a href=\"{}\">{}</a></p>", live(0), escape(text.live)));
    let (mut answers, mut questions) = (String::new(), 0);
    for (at, step) in lesson.steps.iter().enumerate() {
        page.add("<section>");
        let (title, link) = (escape(&step.title), escape(text.step));
        page.add(&format!("<h2>{title} <a class=\"live\" href=\"{}\">{link}</a></h2>", live(at)));
        paragraphs(&mut page, &step.text);
        // terms and messages are there to look up, and there are too many for pictures
        if !lesson.apart || lesson.name == "experiments" {
            figures(&mut page, words, lesson, at);
        }
        if let Some(demo) = &step.demo {
            let picture = stage(words, &play::demo(lesson, demo));
            page.add(&format!("{picture}<p><small>{}</small></p>", inline(&demo.caption)));
        }
        if let Some(predict) = &step.predict {
            questions += 1;
            page.add(&question(words, predict, questions));
            answers += &answer(words, lesson, at, predict, questions);
        }
        if let Some(goal) = &step.goal {
            questions += 1;
            page.add(&task(words, goal, questions));
            answers += &way(words, goal, questions);
        }
        if let Some(it) = &step.advice {
            page.add(&advice(words, it));
        }
        if let Some(it) = &step.real_life {
            page.add(&real_life(words, it));
        }
        page.add("</section>");
    }
    if !answers.is_empty() {
        page.add(&format!(
            "<section class=\"answers\"><h2>{}</h2>{answers}</section>",
            escape(text.answers)
        ));
    }
    page
}

fn paragraphs(page: &mut Page, all: &[Paragraph]) {
    all.iter().for_each(|pieces| page.add(&format!("<p>{}</p>", inline(pieces))));
}

fn inline(pieces: &[Piece]) -> String {
    let pieces = pieces.iter().map(|piece| match piece {
        Piece::Plain(text) => escape(text),
        Piece::Strong(text) => format!("<strong>{}</strong>", escape(text)),
        Piece::Code(text) => inline_code(text),
        Piece::Term { text, .. } => escape(text),
    });
    pieces.collect()
}

/// Adds the commands of a step, their answers, the cluster afterwards, and its last messages.
fn figures(page: &mut Page, words: Words, lesson: &Lesson, at: usize) {
    if lesson.steps[at].lab.is_empty() {
        return;
    }
    let mut timeline = before(lesson, at);
    let since = timeline.cursor();
    page.add("<div class=\"figures\">");
    page.add(&transcript(words, &mut timeline, &lesson.steps[at].lab));
    page.add(&stage(words, &timeline));
    page.add(&close_up(words, &timeline, &lesson.steps[at]));
    page.add(&lanes(words, &timeline, since));
    page.add("</div>");
    if at == 0 {
        page.add(&code(words, &timeline));
    }
}

/// Returns the Go code of the programs that are running, without the names that tell which one is wrong.
fn code(words: Words, timeline: &Timeline) -> String {
    let Some(recipe) = programs::all(timeline.world()).first().map(|it| it.example.recipe) else {
        return String::new();
    };
    let path = format!("{}/../static/programs/{}.go", env!("CARGO_MANIFEST_DIR"), recipe.name());
    let file = std::fs::read_to_string(path).expect("each program has its file");
    let figures = [Side::A, Side::B].map(|side| {
        let example = Example { recipe, side };
        let head =
            format!("func {recipe:?}{}(", if example.is_wrong() { "Wrong" } else { "Right" });
        let lines = file.lines().skip_while(|line| !line.starts_with(&head)).skip(1);
        let body: Vec<String> = lines
            .take_while(|line| *line != "}")
            .map(|line| line[1..].replace('\t', "  "))
            .collect();
        let name = words.programs.program(&example.side_name().to_ascii_uppercase());
        format!(
            "<figure><figcaption>{name}</figcaption><pre>{}</pre></figure>",
            escape(&body.join("\n"))
        )
    });
    format!("<div class=\"figures\">{}</div>", figures.concat())
}

/// Returns the cluster at the start of a step, before the step's own commands run.
fn before(lesson: &Lesson, at: usize) -> Timeline {
    let mut none = lesson.clone();
    none.steps[at] = Step::default();
    play::at(&none, at)
}

fn transcript(words: Words, timeline: &mut Timeline, lines: &[String]) -> String {
    if lines.is_empty() {
        return String::new();
    }
    let mut out = format!("<figure><figcaption>{}</figcaption><pre>", escape(words.print.done));
    for line in lines {
        let said = run_line(timeline, line).to_string();
        out += &format!("<b>$ {}</b>\n", escape(line));
        if !said.is_empty() {
            out += &format!("{}\n", escape(&words.engine(&said)));
        }
    }
    out + "</pre></figure>"
}

/// Draws the cluster map as the page does.
fn stage(words: Words, timeline: &Timeline) -> String {
    let frame = cluster::frame(timeline);
    let layout = Layout::new(Room::new(STAGE.0, STAGE.1), &frame.seats(), frame.clients.len());
    figure(ring::Drawing::new(words, &frame, &layout).scene(), words.stage.title)
}

/// Draws the rows or the close-up, if the step shows one.
fn close_up(words: Words, timeline: &Timeline, step: &Step) -> String {
    let Some((name, member)) = &step.show else { return String::new() };
    if Level::named(name) == Some(Level::Rows) {
        return side_by_side(words, timeline);
    }
    let machine = member.or(timeline.world().leader()).and_then(|id| timeline.world().machine(id));
    let (Some(Level::Part(part)), Some(machine)) = (Level::named(name), machine) else {
        return String::new();
    };
    let source = Source { words, timeline, machine, choice: &Choice::default() };
    let sheet = source.draw(part, CLOSE_UP, &mut WalIndex::default());
    figure(sheet.canvas.scene, &sheet.answer)
}

fn side_by_side(words: Words, timeline: &Timeline) -> String {
    let geometry = Geometry::new(ROWS.0, Half::Log);
    let source = present::rows::Source {
        timeline,
        frame: &cluster::frame(timeline),
        choice: &Choice::default(),
        revision: None,
        followed: None,
        opened: None,
        capacity: geometry.capacity(),
    };
    let read = Rows::read(&source, &mut Disks::default());
    let scene = rows::scene(words, &read, geometry, ROWS.1, None, None);
    figure(scene, &rows::summary(words, read.agreement))
}

fn figure(mut scene: web::scene::Scene, name: &str) -> String {
    scene.freeze();
    let props = ChildrenProps { children: still(&scene, name) };
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    let renderer = yew::LocalServerRenderer::<Figure>::with_props(props).hydratable(false);
    tokio::task::LocalSet::new().block_on(&runtime, renderer.render())
}

#[component]
fn Figure(props: &ChildrenProps) -> Html {
    html! { <figure>{ props.children.clone() }</figure> }
}

/// Draws the messages since a moment, but at most as many as a reader can tell apart.
fn lanes(words: Words, timeline: &Timeline, since: MomentId) -> String {
    let to = timeline.now();
    let begun = timeline.moment(since).map_or(to, |moment| moment.at);
    let shown = Time::from_ms(SHOWN_MS);
    let from = if to.since(begun) > shown { Time(to.0 - shown.0) } else { begun };
    if from >= to {
        return String::new();
    }
    let asks = Asks { window: Window { from, to }, heartbeats: false };
    let file = svg::file(&LanesView::new(timeline, &Spans::new(timeline), asks), LANES, words);
    let svg = file.text.split_once("?>").map_or("", |(_, svg)| svg);
    // the styles are in the pages' own stylesheet
    let (before, rest) = svg.split_once("<style>").unwrap_or((svg, ""));
    let after = rest.split_once("</style>").map_or(rest, |(_, after)| after);
    format!("<figure class=\"messages\">{before}{after}</figure>")
}

/// The likely causes of a message, and the first command.
fn advice(words: Words, it: &engine::lab::lesson::Advice) -> String {
    let causes: String = it.causes.iter().map(|it| format!("<li>{}</li>", inline(it))).collect();
    let [first, second] = [words.lesson.causes, words.lesson.first_command].map(escape);
    let command = inline(&it.command);
    format!(
        "<dl class=\"known\"><dt>{first}</dt><dd><ol>{causes}</ol></dd><dt>{second}</dt><dd>{command}</dd></dl>"
    )
}

/// The box for operators.
fn real_life(words: Words, it: &RealLife) -> String {
    let text = &words.lesson;
    let parts =
        [(text.symptom, &it.symptom), (text.first_command, &it.command), (text.fix, &it.fix)];
    let parts =
        parts.map(|(name, said)| format!("<dt>{}</dt><dd>{}</dd>", escape(name), inline(said)));
    let link = escape(&it.link);
    format!(
        "<div class=\"real-life\"><h3>{}</h3><dl>{}</dl><p><a href=\"{link}\">{link}</a></p></div>",
        escape(text.real_life),
        parts.concat(),
    )
}

fn question(words: Words, predict: &Predict, number: usize) -> String {
    let text = &words.print;
    let choices = predict.choices.iter().map(|choice| format!("<li>{}</li>", inline(&choice.text)));
    format!(
        "<div class=\"asked\"><h3>{}: {}</h3><ul class=\"boxes\">{}</ul><small><a href=\"#a{number}\">{}</a></small></div>",
        escape(&text.question(number)),
        inline(&predict.question),
        choices.collect::<String>(),
        escape(&text.answer_at(number)),
    )
}

fn answer(words: Words, lesson: &Lesson, at: usize, predict: &Predict, number: usize) -> String {
    let text = &words.print;
    let mut timeline = play::at(lesson, at);
    let since = timeline.cursor();
    let done = transcript(words, &mut timeline, &predict.then);
    let choices = predict.choices.iter().map(|choice| {
        let class = if choice.right { " class=\"right\"" } else { "" };
        format!("<li{class}><b>{}</b> {}</li>", inline(&choice.text), inline(&choice.after))
    });
    format!(
        "<section id=\"a{number}\"><h3>{}</h3><ul>{}</ul><div class=\"figures\">{done}{}{}{}</div></section>",
        escape(&text.question(number)),
        choices.collect::<String>(),
        stage(words, &timeline),
        close_up(words, &timeline, &lesson.steps[at]),
        lanes(words, &timeline, since),
    )
}

fn task(words: Words, goal: &Goal, number: usize) -> String {
    let text = &words.print;
    let marks = goal.marks.iter().map(|(_, said)| format!("<li>{}</li>", inline(said)));
    format!(
        "<div class=\"asked\"><h3>{}: {}</h3><ul class=\"boxes\">{}</ul><small><a href=\"#a{number}\">{}</a></small></div>",
        escape(text.task),
        inline(&goal.text),
        marks.collect::<String>(),
        escape(&text.answer_at(number)),
    )
}

fn way(words: Words, goal: &Goal, number: usize) -> String {
    let text = &words.print;
    let lines = goal.solution.iter().map(|line| format!("{}\n", escape(line))).collect::<String>();
    let after = goal.after.iter().map(|pieces| format!("<p>{}</p>", inline(pieces)));
    format!(
        "<section id=\"a{number}\"><h3>{}</h3><p>{} {}</p><pre>{lines}</pre>{}</section>",
        escape(&text.question(number)),
        inline(&goal.hint),
        escape(text.way),
        after.collect::<String>(),
    )
}
