//! A lesson as one page that scrolls. Each step is a section with one figure or more, and the open
//! one is in use. Every other figure can be made again from what the reader has left there.
//!
//! - **The figure in use** is the open step of the page's `Stage`. `state/stage/figure.rs` has its
//!   button and its slider.
//! - **The others are stills.** `web/src/app/stills.rs` makes those near the reader, each from a
//!   second `State` that it drops afterwards. A still has the same markup as the figure in use, and
//!   each of its messages first makes it that figure. So its first click or drag counts.
//! - **A figure that the reader has left** is kept as `Work`, like a stored step, and is replayed
//!   from that.
//! - **A step may have more figures**, called side figures. A `LessonSession` is about one figure
//!   (`state/lesson/side.rs`), so a side figure has all that a step has.
//! - **A knob** lets the reader vary a figure. It builds its cluster once, and runs each position
//!   on a copy (`state/lesson/knob.rs`).
//! - **A figure's height** follows from its `FigurePlan` and the width, before anything plays. The
//!   picture leaves out what doesn't fit. `web/figures/src/layouts/rows/` draws the rows with
//!   their clients, and `Source::section_start` hides what ended in an earlier section.
//! - **A figure only tells what it draws.** `Omitted` has what its file leaves out of the picture,
//!   `Muted` the steps that go with that, and `present/caption.rs` the words for the rest.
//! - **Some pictures are only figures.** A `Diagram` has no menu entry and no link. It shows Raft's
//!   roles, the member list with its majority, or the modules of etcd's source.
//! - **The modules play a story beat by beat** (`state/lesson/tour.rs`), because several of
//!   its steps share a moment. `web/figures/src/read/modules/` turns each step into a route through the
//!   member.

use super::{
    lesson::session::LessonSession,
    storage::work::{self, Work},
};
use engine::lab::lesson::Lesson;
use std::{collections::BTreeMap, rc::Rc};

/// The reader's place in the lesson that was open last.
#[derive(Default)]
pub struct Article {
    /// It tells one lesson from another, in any language.
    identity: String,
    /// The section that the reader has scrolled to, counted from 0.
    pub section: usize,
    /// The side figure in it, or 0.
    pub side: usize,
    /// How often a link or a button has chosen the section, so that the page has to scroll there.
    pub jumps: u32,
    /// The sentence that the search has led to, until a link leads elsewhere.
    pub quote: Option<Quote>,
    /// The figures that were in use, by their indexes, as the reader left them.
    pub(crate) left: BTreeMap<usize, Work>,
}

/// A sentence in the text around a figure.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quote {
    pub lesson: String,
    pub step: usize,
    pub side: usize,
    pub sentence: String,
}

/// An article's text. Another lesson, a translation or a changed file is another one.
#[derive(Clone)]
pub struct Edition(pub(crate) Rc<Lesson>);

impl PartialEq for Edition {
    fn eq(&self, other: &Edition) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Article {
    pub(crate) fn jump_to(&mut self, session: &LessonSession) {
        let identity = work::name(&session.at(0));
        let is_other_lesson = identity != self.identity;
        if is_other_lesson || (self.section, self.side) != (session.step, session.side) {
            self.jumps += 1;
            let figure = (&session.lesson.name, session.step, session.side);
            self.quote.take_if(|quote| (&quote.lesson, quote.step, quote.side) != figure);
        }
        if is_other_lesson {
            self.identity = identity;
            self.left.clear();
        }
        (self.section, self.side) = (session.step, session.side);
    }

    pub(crate) fn take_figure(&mut self, session: &LessonSession) -> Option<Work> {
        let is_same_lesson = work::name(&session.at(0)) == self.identity;
        if is_same_lesson { self.left.remove(&session.figure_index()) } else { None }
    }

    pub(crate) fn forget_figures(&mut self) {
        self.left.clear();
    }
}
