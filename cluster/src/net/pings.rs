//! Closes the connection of a client that pings too often, as gRPC's server does with etcd's `keepalive.EnforcementPolicy`. hyper
//! answers pings without telling anyone, so this reads the headers of HTTP/2's frames as they pass.

use std::{
    collections::HashSet,
    io,
    pin::Pin,
    task::{Context, Poll, ready},
    time::{Duration, Instant},
};
use tokio::{
    io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf},
    net::TcpStream,
};

/// A connection that can't be read any more after too many pings.
pub struct PingGuard<'a> {
    stream: &'a mut TcpStream,
    read: Frames,
    written: Frames,
    policy: Policy,
}

impl PingGuard<'_> {
    pub fn new(stream: &mut TcpStream) -> PingGuard<'_> {
        let read = Frames { skip: PREFACE_BYTES, ..Frames::default() };
        PingGuard { stream, read, written: Frames::default(), policy: Policy::default() }
    }

    /// Sends the last frame, if pings have ended the connection.
    pub async fn say_why(self) -> io::Result<()> {
        if !self.policy.is_broken() {
            return Ok(());
        }
        let payload = [
            &self.policy.last_stream.to_be_bytes()[..],
            &ENHANCE_YOUR_CALM.to_be_bytes(),
            b"too_many_pings",
        ]
        .concat();
        let header = [0, 0, payload.len() as u8, GOAWAY, 0, 0, 0, 0, 0];
        self.stream.write_all(&[&header[..], &payload].concat()).await
    }
}

impl AsyncRead for PingGuard<'_> {
    fn poll_read(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let PingGuard { stream, read, policy, .. } = self.get_mut();
        let start = buffer.filled().len();
        ready!(Pin::new(stream).poll_read(cx, buffer))?;
        let now = Instant::now();
        read.pass(&buffer.filled()[start..], |frame| policy.received(frame, now));
        Poll::Ready(if policy.is_broken() {
            Err(io::Error::other("too many pings"))
        } else {
            Ok(())
        })
    }
}

impl AsyncWrite for PingGuard<'_> {
    fn poll_write(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let PingGuard { stream, written, policy, .. } = self.get_mut();
        let length = ready!(Pin::new(stream).poll_write(cx, bytes))?;
        written.pass(&bytes[..length], |frame| policy.sent(frame));
        Poll::Ready(Ok(length))
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct Frame {
    kind: u8,
    flags: u8,
    stream: u32,
}

/// Finds the frames in one direction of a connection.
#[derive(Default)]
struct Frames {
    /// How many bytes come before the next header.
    skip: usize,
    header: Vec<u8>,
}

impl Frames {
    fn pass(&mut self, mut bytes: &[u8], mut see: impl FnMut(Frame)) {
        while let Some((byte, rest)) = bytes.get(self.skip..).and_then(<[u8]>::split_first) {
            bytes = rest;
            self.skip = 0;
            self.header.push(*byte);
            if let Ok([high, middle, low, kind, flags, stream @ ..]) =
                <[u8; 9]>::try_from(&self.header[..])
            {
                see(Frame { kind, flags, stream: u32::from_be_bytes(stream) });
                self.skip = u32::from_be_bytes([0, high, middle, low]) as usize;
                self.header.clear();
            }
        }
        self.skip -= bytes.len();
    }
}

#[derive(Default)]
struct Policy {
    open: HashSet<u32>,
    last_stream: u32,
    /// The last ping, and how many came too early. Each answer to a call clears both.
    last_ping: Option<Instant>,
    strikes: u32,
}

impl Policy {
    fn received(&mut self, frame: Frame, now: Instant) {
        match frame.kind {
            HEADERS if frame.stream > self.last_stream => {
                self.last_stream = frame.stream;
                self.open.insert(frame.stream);
            }
            RST_STREAM => _ = self.open.remove(&frame.stream),
            PING if frame.flags & ACK == 0 => {
                let pause = if self.open.is_empty() { IDLE_PAUSE } else { PAUSE };
                if self.last_ping.replace(now).is_some_and(|last| now < last + pause) {
                    self.strikes += 1;
                }
            }
            _ => {}
        }
    }

    fn sent(&mut self, frame: Frame) {
        let is_answer = [DATA, HEADERS].contains(&frame.kind);
        if is_answer {
            self.last_ping = None;
            self.strikes = 0;
        }
        if is_answer && frame.flags & END_STREAM != 0 || frame.kind == RST_STREAM {
            self.open.remove(&frame.stream);
        }
    }

    fn is_broken(&self) -> bool {
        self.strikes > STRIKES_MAX
    }
}

/// The shortest time between pings: etcd's `--grpc-keepalive-min-time`, and gRPC's own for a connection without calls.
const PAUSE: Duration = Duration::from_secs(5);
const IDLE_PAUSE: Duration = Duration::from_hours(2);
const STRIKES_MAX: u32 = 2;

// the numbers of RFC 9113
const PREFACE_BYTES: usize = 24;
const DATA: u8 = 0;
const HEADERS: u8 = 1;
const RST_STREAM: u8 = 3;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
const ACK: u8 = 1;
const END_STREAM: u8 = 1;
const ENHANCE_YOUR_CALM: u32 = 11;

#[cfg(test)]
mod tests {
    use super::*;

    fn frame(kind: u8) -> Frame {
        Frame { kind, flags: 0, stream: 1 }
    }

    #[test]
    fn frames_are_found_however_the_bytes_are_split() {
        let bytes = [0, 0, 2, DATA, 0, 0, 0, 0, 1, 9, 9, 0, 0, 0, HEADERS, 0, 0, 0, 0, 1];
        for length in 1..=bytes.len() {
            let mut frames = Frames::default();
            let mut seen = Vec::new();
            bytes.chunks(length).for_each(|part| frames.pass(part, |it| seen.push(it)));
            assert_eq!(seen, [DATA, HEADERS].map(frame), "{length}");
        }
    }

    #[test]
    fn pings_are_fine_after_an_answer_or_every_five_seconds_during_a_call() {
        for (has_call, is_answered, seconds, last) in [
            (true, false, 5, None),
            (true, false, 4, Some(4)),
            (true, true, 1, None),
            (false, false, 60, Some(4)),
        ] {
            let start = Instant::now();
            let mut policy = Policy::default();
            if has_call {
                policy.received(frame(HEADERS), start);
            }
            let fatal = (1..10).find(|count| {
                if is_answered {
                    policy.sent(frame(DATA));
                }
                policy.received(frame(PING), start + Duration::from_secs(count * seconds));
                policy.is_broken()
            });
            assert_eq!(fatal, last, "every {seconds} s");
        }
    }
}
