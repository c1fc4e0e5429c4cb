//! The world in real time. It lives on a thread of its own, which sleeps until the next event is due or a job comes.

pub mod calls;
pub mod disk;
pub mod links;
pub mod programs;
mod record;
pub mod script;
pub mod streams;

use calls::Calls;
use engine::{
    base::{MachineId, Time},
    lab::{insight::monitor::Monitor, script::commands::metrics},
    sim::{Action, ActionError, Moment, MomentId, RequestId, Scenario, World},
};
use links::Links;
use programs::Programs;
use record::Record;
use script::Waiters;
use std::{
    collections::BTreeMap,
    sync::{Arc, mpsc},
    thread,
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};
use tokio::sync::{Semaphore, oneshot, watch};

/// The way to the world from another thread.
#[derive(Clone)]
pub struct Cluster {
    jobs: mpsc::Sender<Job>,
    /// Without a limit, a program that never waits for an answer could fill the memory with jobs.
    room: Arc<Semaphore>,
    pub links: watch::Receiver<Links>,
    pub programs: Arc<Programs>,
}

type Job = Box<dyn FnOnce(&mut Live) + Send>;

/// The world, and everything that watches it.
pub struct Live {
    pub world: World,
    /// Tells this run from an earlier one at the same port, which a page may still be following.
    pub run: u128,
    /// The real time at which the world's time was the second value.
    began: (Instant, Time),
    /// The world's time. Everything that's due before it has happened.
    now: Time,
    record: Record,
    monitor: Monitor,
    /// The number of the last moment, and the times of the moments before it, each at its number modulo the length.
    moment: MomentId,
    times: Vec<Time>,
    calls: Calls,
    waiters: Waiters,
    links: watch::Sender<Links>,
    /// The real port of each member.
    pub ports: BTreeMap<MachineId, u16>,
}

/// Starts a world, and returns once its members serve clients. That takes no real time.
pub fn start(scenario: Scenario, record: MomentId) -> Result<Cluster, String> {
    let (jobs, inbox) = mpsc::channel();
    let (sender, links) = watch::channel(Links::default());
    let (ready, is_ready) = mpsc::channel();
    thread::spawn(move || {
        let mut live = Live::new(&scenario, record, sender);
        let _ = ready.send(live.boot());
        live.run(&inbox);
    });
    is_ready.recv().map_err(|_| "the cluster didn't start")??;
    Ok(Cluster { jobs, room: Arc::new(Semaphore::new(JOBS_MAX)), links, programs: Arc::default() })
}

impl Cluster {
    /// Has a job done at the world's present time, after all earlier ones.
    pub fn send(&self, job: impl FnOnce(&mut Live) + Send + 'static) {
        // if the world's thread has ended, the program is about to end too
        let _ = self.jobs.send(Box::new(job));
    }

    /// Does the same as [`Cluster::send`], but waits while there are too many jobs.
    pub async fn send_in_turn(&self, job: impl FnOnce(&mut Live) + Send + 'static) {
        let turn = self.room.clone().acquire_owned().await;
        self.send(move |live| {
            job(live);
            drop(turn);
        });
    }

    /// Has a job done, and returns its result.
    pub async fn ask<T: Send + 'static>(
        &self,
        job: impl FnOnce(&mut Live) -> T + Send + 'static,
    ) -> T {
        let (answer, answered) = oneshot::channel();
        self.send_in_turn(move |live| _ = answer.send(job(live))).await;
        match answered.await {
            Ok(result) => result,
            Err(_) => std::future::pending().await,
        }
    }
}

impl Live {
    fn new(scenario: &Scenario, record: MomentId, links: watch::Sender<Links>) -> Live {
        let (world, start) = World::new(scenario, true);
        let mut monitor = Monitor::before(scenario);
        monitor.read_moment(&world, &start, start.at, None);
        Live {
            record: Record::new(&world, record),
            world,
            run: SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros(),
            began: (Instant::now(), Time(0)),
            now: Time(0),
            monitor,
            moment: 0,
            times: vec![Time(0); TIMES_KEPT],
            calls: Calls::default(),
            waiters: Waiters::default(),
            links,
            ports: BTreeMap::new(),
        }
    }

    /// Lets time pass at full speed until every member serves, and one more election timeout, in which they agree on a version.
    fn boot(&mut self) -> Result<(), String> {
        let timings = &self.world.scenario().timings;
        let timeout = Time(timings.heartbeat.us() * timings.election_ticks);
        for _ in 0..BOOT_TIMEOUTS {
            let is_ready = self.world.machines().all(|machine| machine.serves());
            self.advance(self.now + timeout);
            if let Some(why) = self.world.machines().find_map(|machine| machine.died.as_ref()) {
                return Err(format!("the members don't start with these flags: {why}"));
            }
            if is_ready {
                self.began = (Instant::now(), self.now);
                return Ok(());
            }
        }
        Err("the members elect no leader with these flags; use a shorter --latency or --fsync"
            .into())
    }

    /// Replaces the cluster with a new one at the same ports. If that doesn't start, nothing changes.
    fn reset(&mut self, scenario: &Scenario) -> Result<(), String> {
        let mut new = Live::new(scenario, self.record.most, watch::Sender::default());
        new.boot()?;
        new.links = self.links.clone();
        new.ports = std::mem::take(&mut self.ports);
        // the connections break first, so that no call seems to have ended well
        new.publish_links();
        *self = new;
        Ok(())
    }

    fn run(&mut self, inbox: &mpsc::Receiver<Job>) {
        loop {
            let due = self.world.next_due().map_or(LONGEST_SLEEP, |due| due.since(self.present()));
            // what's due at the present has to wait, so that an action can still come before it
            let job = inbox.recv_timeout(Duration::from_micros(due.min(LONGEST_SLEEP).us() + 1));
            self.advance(self.present());
            match job {
                Ok(job) => job(self),
                Err(mpsc::RecvTimeoutError::Timeout) => {}
                Err(mpsc::RecvTimeoutError::Disconnected) => return,
            }
            self.cancel_abandoned();
            self.pace_streams();
        }
    }

    fn present(&self) -> Time {
        self.began.1 + Time(self.began.0.elapsed().as_micros() as u64)
    }

    /// Lets everything happen that's due before `now`.
    fn advance(&mut self, now: Time) {
        while let Some(moment) = self.world.advance(now.since(Time(1))) {
            self.observe(&moment, None);
        }
        self.now = now;
        self.waiters.give_up(now);
        self.publish_links();
    }

    /// Carries out an action now, and returns the ID of its request.
    fn act(&mut self, action: Action) -> Result<Option<RequestId>, ActionError> {
        let moment = self.world.act(self.now, action.clone())?;
        self.observe(&moment, Some(action));
        Ok(moment.event.request().map(|(_, request)| request))
    }

    fn observe(&mut self, moment: &Moment, action: Option<Action>) {
        self.moment = self.moment.wrapping_add(1);
        self.times[self.moment as usize % TIMES_KEPT] = moment.at;
        let caused_at = self.times[moment.cause as usize % TIMES_KEPT];
        self.monitor.read_moment(&self.world, moment, caused_at, action.as_ref());
        self.record.add(&self.world, moment.at, action);
        self.calls.observe(&self.world, moment, &self.ports);
        self.waiters.observe(&self.world, moment);
    }

    fn publish_links(&self) {
        let new = Links::new(&self.world, self.run);
        self.links.send_if_modified(|old| std::mem::replace(old, new) != *old);
    }

    /// Returns a member's `/metrics`, or `None` if it's down.
    pub fn metrics(&self, member: MachineId) -> Option<String> {
        let lines = metrics::monitored(&self.world, &self.monitor, member, Some(""));
        lines.ok().map(|lines| format!("{lines}\n"))
    }
}

const JOBS_MAX: usize = 256;
/// The metrics need the time at which an fsync began. It's rarely more moments ago than this.
const TIMES_KEPT: usize = 1 << 18;
/// How many election timeouts the members get to start.
const BOOT_TIMEOUTS: u32 = 100;
const LONGEST_SLEEP: Time = Time::from_ms(100);
