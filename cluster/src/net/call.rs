//! The sockets' end of a call: it sends messages into the world, and is a stream of the answers.

use crate::live::{
    Cluster, Live,
    calls::{Answer, Call, CallId, Form, Metadata},
    links::{Incarnation, State},
    streams::BUFFER_BYTES,
};
use bytes::Bytes;
use engine::{base::MachineId, sim::ClientId};
use std::{
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicU64, AtomicUsize, Ordering::Relaxed},
    },
    task::{Context, Poll, ready},
};
use tokio::sync::mpsc::{self, UnboundedReceiver};
use tokio_stream::Stream;
use tonic::Status;

/// The two ends of a connection.
#[derive(Clone)]
pub struct Caller {
    pub cluster: Cluster,
    pub client: ClientId,
    pub member: MachineId,
    /// The process that has accepted the connection.
    pub incarnation: Incarnation,
}

/// The answers of a call. Dropping them cancels it.
pub struct Answers {
    pub id: CallId,
    cluster: Cluster,
    answers: UnboundedReceiver<Result<Answer, Status>>,
    unread: Arc<AtomicUsize>,
}

/// The answers of a call, from the engine or from a service.
pub type AnyAnswers = Pin<Box<dyn Stream<Item = Result<Answer, Status>> + Send>>;

impl Caller {
    pub fn state(&self) -> State {
        self.cluster.links.borrow().state(self.client, self.member, self.incarnation)
    }

    /// Begins a call that has no message yet.
    pub fn open(&self, form: Form, metadata: Metadata) -> Answers {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let (id, unread) = (NEXT.fetch_add(1, Relaxed), Arc::<AtomicUsize>::default());
        let (sender, answers) = mpsc::unbounded_channel();
        let Caller { client, member, incarnation, .. } = *self;
        let call = Call { client, member, metadata, form, answers: sender, unread: unread.clone() };
        self.cluster.send(move |live| {
            // a call must not get past a reset
            if live.run == incarnation.run {
                live.open_call(id, call);
            }
        });
        Answers { id, cluster: self.cluster.clone(), answers, unread }
    }

    /// Sends a message of a call. If it's the last one, the program sends no more.
    pub async fn send(&self, id: CallId, message: Option<Bytes>, is_last: bool) {
        let job = move |live: &mut Live| {
            message.into_iter().for_each(|message| live.relay(id, &message));
            is_last.then(|| live.half_close(id));
        };
        self.cluster.send_in_turn(job).await;
    }
}

impl Stream for Answers {
    type Item = Result<Answer, Status>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let answer = ready!(self.answers.poll_recv(cx));
        if let Some(Ok(answer)) = &answer {
            let before = self.unread.fetch_sub(answer.bytes.len(), Relaxed);
            if before > BUFFER_BYTES && before - answer.bytes.len() <= BUFFER_BYTES {
                self.cluster.send(Live::pace_streams);
            }
        }
        Poll::Ready(answer)
    }
}

impl Drop for Answers {
    fn drop(&mut self) {
        let id = self.id;
        if !self.answers.is_closed() {
            self.cluster.send(move |live| live.end_call(id, None));
        }
    }
}

/// The longest message that is read. The members have a lower limit, and a line of a recording has room for this one.
pub const MESSAGE_MAX: usize = 5 << 20;
