//! The sockets' end of a call: it sends messages into the world, and is a stream of the answers.

use crate::live::{
    Cluster,
    calls::{Answer, Call, CallId, Form},
};
use bytes::Bytes;
use engine::{
    base::{MachineId, Time},
    sim::ClientId,
};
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
}

/// The answers of a call. Dropping them cancels it.
pub struct Answers {
    pub id: CallId,
    cluster: Cluster,
    answers: UnboundedReceiver<Result<Answer, Status>>,
    unread: Arc<AtomicUsize>,
}

impl Caller {
    /// Begins a call that has no message yet.
    pub fn open(&self, form: Form, token: Option<&str>, timeout: Option<Time>) -> Answers {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let (id, unread) = (NEXT.fetch_add(1, Relaxed), Arc::<AtomicUsize>::default());
        let (sender, answers) = mpsc::unbounded_channel();
        let (client, member, token) = (self.client, self.member, token.map(String::from));
        let call =
            Call { client, member, token, timeout, form, answers: sender, unread: unread.clone() };
        self.cluster.send(move |live| live.open_call(id, call));
        Answers { id, cluster: self.cluster.clone(), answers, unread }
    }

    /// Sends a message of a call. If it's the last one, the program sends no more.
    pub async fn send(&self, id: CallId, message: Option<Bytes>, is_last: bool) {
        let job = move |live: &mut crate::live::Live| {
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
            self.unread.fetch_sub(answer.bytes.len(), Relaxed);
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
