//! Keeps the state of each terminal and the texts that are running. A job is a future that is polled by hand: it's pending
//! exactly while the host runs a command for it.

use crate::messages::{Event, Request, Step, Wire};
use crate::run::{Session, Shell};
use std::task::{Context, Poll, Waker};
use std::{cell::RefCell, collections::BTreeMap, pin::Pin, rc::Rc};

/// The host doesn't report jobs that it gives up, so only this many of the newest are kept.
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
    pub fn handle(&mut self, Request { job: id, lab, step }: Request) -> Vec<Event> {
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
        };
        job.shell.lab.replace(lab);
        let poll = job.future.as_mut().poll(&mut Context::from_waker(Waker::noop()));
        let mut events = job.shell.events.take();
        match poll {
            Poll::Ready(code) => events.push(Event::Done(code)),
            Poll::Pending => drop(self.jobs.insert(id, job)),
        }
        if self.jobs.len() > JOBS_MAX {
            self.jobs.pop_first();
        }
        events
    }

    /// Does the same as [`Shells::handle`], with messages as bytes.
    pub fn exchange(&mut self, mut request: &[u8]) -> Vec<u8> {
        Request::read(&mut request).map(|it| self.handle(it)).unwrap_or_default().to_bytes()
    }
}
