//! Does the work of a study in Web Workers, so that the page stays fluid. Each worker runs the page's own program, which then only
//! answers batches. If the browser refuses workers, the page answers one batch at a time between its frames.

use crate::browser::{dom, loaded};
use engine::lab::script::study::{self, Batch};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Array;
use model::state::{
    lab::Lab,
    msg::{Msg, WorkerMsg},
};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, DedicatedWorkerGlobalScope, Event, MessageEvent, Url, Worker};
use yew::Callback;

/// The page's workers. They start with the first study, and stay for the next one.
#[derive(Default)]
pub struct Workers {
    all: Vec<Running>,
    /// The page itself, once the workers have failed, and the timer for its next batch.
    instead: Option<(study::Worker, Option<Timeout>)>,
    /// The number of the study that the batches belong to.
    study: u32,
    /// When the progress was last drawn.
    drawn_ms: f64,
}

struct Running {
    worker: Worker,
    is_ready: bool,
    batch: Option<Batch>,
    _listeners: [EventListener; 2],
}

impl Drop for Running {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl Workers {
    /// Handles a message. Returns true if it's time to draw the page again.
    pub fn handle(&mut self, msg: WorkerMsg, lab: &mut Lab, on: &Callback<Msg>) -> bool {
        match msg {
            WorkerMsg::Answered(at, answer) => {
                if let Some(running) = self.all.get_mut(at) {
                    running.is_ready = true;
                    running
                        .batch
                        .take()
                        .into_iter()
                        .for_each(|batch| lab.take_answer(batch, &answer));
                }
            }
            WorkerMsg::Failed => {
                for batch in self.all.iter_mut().filter_map(|running| running.batch.take()) {
                    lab.open_study().into_iter().for_each(|study| study.give_back(batch.clone()));
                }
                (self.all, self.instead) = (Vec::new(), Some(Default::default()));
            }
            WorkerMsg::Turn => {
                if let Some((worker, timer)) = &mut self.instead
                    && let Some((batch, request)) =
                        timer.take().and_then(|_| lab.open_study()?.next_batch())
                {
                    lab.take_answer(batch, &worker.answer(&request));
                }
            }
        }
        self.feed(lab, on);
        let is_due = lab.open_study().is_none() || dom::clock_ms() - self.drawn_ms > DRAW_MS;
        if is_due {
            self.drawn_ms = dom::clock_ms();
        }
        is_due
    }

    /// Gives every idle worker a batch. Workers that are busy with an abandoned study are stopped.
    pub fn feed(&mut self, lab: &mut Lab, on: &Callback<Msg>) {
        let is_other = std::mem::replace(&mut self.study, lab.studies) != lab.studies;
        if (is_other || lab.open_study().is_none())
            && self.all.iter().any(|running| running.batch.is_some())
        {
            self.all.clear();
        }
        let Some(study) = lab.open_study() else { return };
        if self.all.is_empty() && self.instead.is_none() {
            let count =
                (dom::window().navigator().hardware_concurrency() as usize).clamp(1, WORKERS_MAX);
            match (0..count).map(|at| start(at, on)).collect() {
                Some(all) => self.all = all,
                None => self.instead = Some(Default::default()),
            }
        }
        if let Some((_, timer @ None)) = &mut self.instead {
            let on = on.clone();
            *timer = Some(Timeout::new(0, move || on.emit(Msg::Worker(WorkerMsg::Turn))));
        }
        for running in
            self.all.iter_mut().filter(|running| running.is_ready && running.batch.is_none())
        {
            let Some((batch, request)) = study.next_batch() else { return };
            running.batch = Some(batch);
            let _ = running.worker.post_message(&request.into());
        }
    }
}

fn start(at: usize, on: &Callback<Msg>) -> Option<Running> {
    let (script, glue) = match dom::find("script[data-wasm]") {
        Some(glue) => (loaded::address("worker.js"), glue.get_attribute("src")?),
        None => {
            // the single file has no neighbours, so the worker's script is put together here
            let text = dom::find("#glue")?.text_content()?
                + ";\n"
                + include_str!("../../../static/scripts/worker.js");
            let blob = Blob::new_with_str_sequence(&Array::of1(&text.into())).ok()?;
            (Url::create_object_url_with_blob(&blob).ok()?, String::new())
        }
    };
    let worker = Worker::new(&script).ok()?;
    let listen = |name: &'static str| {
        let on = on.clone();
        EventListener::new(&worker, name, move |event| {
            on.emit(Msg::Worker(
                text_of(event).map_or(WorkerMsg::Failed, |answer| WorkerMsg::Answered(at, answer)),
            ));
        })
    };
    let running = Running {
        _listeners: ["message", "error"].map(listen),
        worker,
        is_ready: false,
        batch: None,
    };
    running.worker.post_message(&Array::of2(&glue.into(), &wasm_bindgen::module())).ok()?;
    Some(running)
}

/// Runs in a worker: says that it's ready, and then answers each request.
pub fn serve() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let (mut worker, own) = (study::Worker::default(), scope.clone());
    let answer = move |event: &Event| {
        _ = own.post_message(&worker.answer(&text_of(event).unwrap_or_default()).into())
    };
    EventListener::new(&scope, "message", answer).forget();
    let _ = scope.post_message(&JsValue::from(""));
}

fn text_of(event: &Event) -> Option<String> {
    event.dyn_ref::<MessageEvent>()?.data().as_string()
}

const WORKERS_MAX: usize = 8;
/// The least time between two pictures of the progress.
const DRAW_MS: f64 = 120.0;
