//! Saves slides as files, and prints them. The slow work gives way to the browser between its frames.

use super::{App, gif_writer::GifWriter};
use crate::{
    browser::{canvas::Canvas, dom, measure},
    views::{
        export::{Film, FilmFrame, SLIDE_PIXELS, Slide},
        figure::FigurePainter,
        pictures::player::PlainStyles,
    },
};
use gloo_timers::future::TimeoutFuture;
use model::state::{
    State,
    export::{ExportScope, Slideshow},
    msg::{ExportMsg, Msg},
    ui::{level::Level, notice::ExportError},
};
use std::rc::{Rc, Weak};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// A PNG has this many times the slide's pixels each way, so that it's sharp on a projector.
const PNG_SCALE: u16 = 2;
/// How long an export may compute without a pause for the browser.
const BUSY_MS: f64 = 30.0;

/// Where the running export sends its messages. Dropping this cancels the export.
pub(super) type ExportHandle = Rc<Callback<ExportMsg>>;

impl App {
    pub(super) fn export(&mut self, msg: ExportMsg, state: &State) {
        match msg {
            ExportMsg::Svg => {
                dom::save(
                    &format!("{}.svg", picture_name(state)),
                    &self.svg(state),
                    "image/svg+xml",
                );
            }
            ExportMsg::Png => {
                let (name, svg, on) = (picture_name(state), self.svg(state), self.on.clone());
                spawn_local(async move {
                    if save_png(name, &svg).await.is_err() {
                        on.emit(Msg::Export(ExportMsg::Finished(Err(ExportError::Failed))));
                    }
                });
            }
            ExportMsg::GifOfStep => self.start_gif(state, ExportScope::OpenStep),
            ExportMsg::GifOfAll => self.start_gif(state, ExportScope::AllSteps),
            ExportMsg::Print => {
                let Some(show) = Slideshow::new(state, ExportScope::AllSteps) else { return };
                let painter = self.painter();
                self.start_job(async move |job| print(job, show, painter).await);
            }
            ExportMsg::Cancel | ExportMsg::Finished(_) => self.export = None,
            ExportMsg::Progress(_) => {}
        }
    }

    fn painter(&self) -> FigurePainter {
        FigurePainter::new(self.words, measure::theme())
    }

    fn svg(&self, state: &State) -> String {
        self.slots.slide(&self.view_of(state), self.painter()).svg(&mut PlainStyles::default())
    }

    fn start_gif(&mut self, state: &State, scope: ExportScope) {
        let Some((trial, show)) = Slideshow::new(state, scope).zip(Slideshow::new(state, scope))
        else {
            return;
        };
        let kind = if show.is_story() {
            "story"
        } else if state.stage.mode().demo.is_some() {
            "demo"
        } else {
            "lesson"
        };
        let (name, too_long) = match scope {
            ExportScope::OpenStep => {
                (format!("{kind}-step-{}.gif", show.steps.end), ExportError::StepTooLong)
            }
            ExportScope::AllSteps => (format!("{kind}.gif"), ExportError::TooLong),
        };

        let [trial, film] = [trial, show].map(|show| Film::new(show, self.painter()));
        self.start_job(async move |job| {
            let length_ms = film_length_ms(job, trial).await?.ok_or(Stop::Error(too_long))?;
            dom::save_bytes(&name, &encode(job, film, length_ms).await?, "image/gif");
            Ok(())
        });
    }

    /// Starts an export in place of the one that may be running.
    fn start_job(&mut self, work: impl AsyncFnOnce(&mut Job) -> Result<(), Stop> + 'static) {
        let handle = self.export.insert(Rc::new(self.on.reform(Msg::Export)));
        let mut job = Job { on: Rc::downgrade(handle), percent: 0, paused_at_ms: 0.0 };
        spawn_local(async move {
            match work(&mut job).await {
                Ok(()) => job.send(ExportMsg::Finished(Ok(()))),
                Err(Stop::Error(error)) => job.send(ExportMsg::Finished(Err(error))),
                Err(Stop::Cancelled) => {}
            }
        });
    }
}

/// Why an export ends early.
enum Stop {
    Cancelled,
    Error(ExportError),
}

impl From<JsValue> for Stop {
    fn from(_: JsValue) -> Stop {
        Stop::Error(ExportError::Failed)
    }
}

impl From<gif::EncodingError> for Stop {
    fn from(_: gif::EncodingError) -> Stop {
        Stop::Error(ExportError::Failed)
    }
}

struct Job {
    on: Weak<Callback<ExportMsg>>,
    percent: u8,
    paused_at_ms: f64,
}

impl Job {
    fn send(&self, msg: ExportMsg) {
        if let Some(on) = self.on.upgrade() {
            on.emit(msg);
        }
    }

    /// Reports how much is done, from 0 to 1, and lets the browser handle what's waiting.
    async fn report(&mut self, done: f64) -> Result<(), Stop> {
        let percent = (done.min(1.0) * 100.0) as u8;
        if std::mem::replace(&mut self.percent, percent) != percent {
            self.send(ExportMsg::Progress(percent));
        }
        // in a hidden tab, each timer would take a second
        if dom::clock_ms() - self.paused_at_ms > BUSY_MS && !dom::document().hidden() {
            TimeoutFuture::new(0).await;
            self.paused_at_ms = dom::clock_ms();
        }
        if self.on.strong_count() > 0 { Ok(()) } else { Err(Stop::Cancelled) }
    }
}

/// Returns `None` as soon as the film turns out to be too long.
async fn film_length_ms(job: &mut Job, mut film: Film) -> Result<Option<f64>, Stop> {
    while film.skip_frame() {
        if film.elapsed_ms() > Film::MAX_MS {
            return Ok(None);
        }
        job.report(0.0).await?;
    }
    Ok(Some(film.elapsed_ms()))
}

async fn encode(job: &mut Job, mut film: Film, length_ms: f64) -> Result<Vec<u8>, Stop> {
    let (width, height) = SLIDE_PIXELS;
    let (canvas, mut gif) = (Canvas::new(width, height)?, GifWriter::new(width, height)?);
    let mut styles = PlainStyles::default();
    let mut shown = String::new();
    while let Some(FilmFrame { slide, duration_ms }) = film.next() {
        let svg = slide.svg(&mut styles);
        if svg != shown {
            canvas.draw(&svg).await?;
            gif.show(canvas.pixels()?)?;
            shown = svg;
        }
        gif.wait(duration_ms);
        job.report(film.elapsed_ms() / length_ms).await?;
    }
    Ok(gif.finish()?)
}

async fn print(job: &mut Job, mut show: Slideshow, mut painter: FigurePainter) -> Result<(), Stop> {
    let mut styles = PlainStyles::default();
    let mut pages = String::new();
    while show.open_next_step() {
        show.finish_step();
        pages += &Slide::of_step(&mut painter, &show.state).svg(&mut styles);
        job.report(show.steps.start as f64 / show.steps.end as f64).await?;
    }
    super::window::print_instead("slides")?.set_inner_html(&pages);

    // the PDF gets its name and its title from the document
    let (document, usual) = (dom::document(), dom::document().title());
    document.set_title(show.title().unwrap_or(&usual));
    let printed = dom::window().print();
    document.set_title(&usual);
    Ok(printed?)
}

async fn save_png(name: &str, svg: &str) -> Result<(), JsValue> {
    let canvas = Canvas::new(SLIDE_PIXELS.0 * PNG_SCALE, SLIDE_PIXELS.1 * PNG_SCALE)?;
    canvas.draw(svg).await?;
    dom::download(&format!("{name}.png"), &canvas.png_url()?);
    Ok(())
}

fn picture_name(state: &State) -> &'static str {
    match state.stage.ui.level {
        Level::Cluster | Level::Tool(_) => "cluster",
        Level::Lanes => "lanes",
        Level::Programs => "programs",
        Level::Rows | Level::Terms | Level::Member => "rows",
        Level::Part(part) => part.name(),
    }
}
