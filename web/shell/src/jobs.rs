//! Keeps the state of each terminal and the texts that are running. A job is a future that is polled by hand: it's pending
//! while the host runs a command for it, and between two slices of work.

use crate::messages::{Answer, Event, Request, Step, Wire};
use crate::run::{Session, Shell};
use crate::work;
use std::task::{Context, Poll, Waker};
use std::{cell::RefCell, collections::BTreeMap, pin::Pin, rc::Rc};

/// The host doesn't report every job that it gives up, so only this many of the newest are kept.
const JOBS_MAX: usize = 16;

/// The shells of all terminals.
#[derive(Default)]
pub struct Shells {
    sessions: BTreeMap<usize, Rc<RefCell<Session>>>,
    jobs: BTreeMap<usize, Job>,
}

struct Job {
    shell: Rc<Shell>,
    future: Pin<Box<dyn Future<Output = u8>>>,
}

impl Shells {
    /// Runs a job until it needs the host or is over.
    pub fn handle(&mut self, mut request: Request) -> Vec<Event> {
        let mut events = Vec::new();
        while !matches!(events.last(), Some(Event::Run(..) | Event::Done(_))) {
            let step = std::mem::replace(&mut request.step, Step::Resume(Answer::default()));
            events.extend(self.slice(Request { step, ..request.clone() }));
        }
        events
    }

    /// Returns the work of the last slice, in slices of the usual size, rounded up.
    pub fn last_work(&self) -> usize {
        work::spent().div_ceil(work::SLICE)
    }

    /// Runs a job until it needs the host, is over, or has done a slice of work.
    fn slice(&mut self, Request { job: id, lab, step }: Request) -> Vec<Event> {
        work::reset();
        let mut job = match step {
            Step::Start { terminal, is_new, text } => {
                let session = self.sessions.entry(terminal).or_default();
                if is_new {
                    *session = Rc::default();
                }
                let shell = Rc::new(Shell::new(session.clone()));
                let own = shell.clone();
                Job { shell, future: Box::pin(async move { own.run_text(&text).await }) }
            }
            Step::Resume(answer) => {
                let Some(job) = self.jobs.remove(&id) else { return vec![Event::Done(1)] };
                job.shell.answer.set(Some(answer));
                job
            }
            Step::Stop => {
                self.jobs.remove(&id).into_iter().for_each(|job| job.shell.stop());
                return vec![Event::Done(130)];
            }
        };
        job.shell.lab.replace(lab);
        let poll = job.future.as_mut().poll(&mut Context::from_waker(Waker::noop()));
        let mut events = job.shell.events.take();
        match poll {
            Poll::Ready(code) => events.push(Event::Done(code)),
            Poll::Pending => {
                // the terminal shows each event on lines of its own, so half a line waits for its end
                let is_half = |event: &mut Event| matches!(event, Event::Stdout(text) | Event::Stderr(text) if !text.ends_with('\n'));
                job.shell.events.borrow_mut().extend(events.pop_if(is_half));
                self.jobs.insert(id, job);
            }
        }
        if self.jobs.len() > JOBS_MAX {
            self.jobs.pop_first();
        }
        events
    }

    /// Runs one slice of a job, with messages as bytes.
    pub fn exchange(&mut self, mut request: &[u8]) -> Vec<u8> {
        Request::read(&mut request).map(|it| self.slice(it)).unwrap_or_default().to_bytes()
    }
}
