//! The output of an etcdctl command: each part with its stream, in the order in which it was written, and the exit
//! code. Notes that the lab adds are parts of their own, so they can be told apart.

use crate::base::Text;

/// The stream that a part was written to.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
    /// Standard error too, but only the client's own log. It has a line for each attempt that failed.
    Log,
    /// None: the lab adds this text, and a real etcdctl wouldn't print it.
    Lab,
}

/// The output of an etcdctl command, in the order in which it was written.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Printed {
    /// The parts of the output, including their line breaks.
    pub parts: Vec<(Stream, Text)>,
    /// The exit code.
    pub code: u8,
}

impl Printed {
    /// Adds text to the output, unless it's empty.
    pub fn put(&mut self, stream: Stream, text: impl Into<Text>) {
        let text = text.into();
        if !text.is_empty() {
            self.parts.push((stream, text));
        }
    }

    /// Appends another output, whose exit code replaces this one.
    pub(crate) fn and(mut self, next: Printed) -> Printed {
        self.parts.extend(next.parts);
        Printed { code: next.code, ..self }
    }

    /// Returns everything that a terminal shows at first, which is all but the client's log.
    pub fn text(&self) -> String {
        self.text_of(&[Stream::Out, Stream::Err, Stream::Lab])
    }

    /// Returns the same as [`Printed::text`], with the lab's notes in a form that can be translated.
    pub fn shown(&self) -> Text {
        let parts = self.parts.iter().filter(|(stream, _)| *stream != Stream::Log);
        parts.map(|(_, text)| text.clone()).collect()
    }

    /// Returns what was written to standard output.
    pub fn stdout(&self) -> String {
        self.text_of(&[Stream::Out])
    }

    /// Returns what was written to standard error.
    pub fn stderr(&self) -> String {
        self.text_of(&[Stream::Err, Stream::Log])
    }

    fn text_of(&self, streams: &[Stream]) -> String {
        let parts = self.parts.iter().filter(|(stream, _)| streams.contains(stream));
        parts.map(|(_, text)| &**text).collect()
    }
}
