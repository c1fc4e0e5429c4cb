//! What a picture depends on besides its run and its figure. The caller says what it wants, and never who it is.

use crate::{
    gesture::{Verb, pointed::Subject},
    read::staging::{self, Scope},
    scene::{Point, Theme},
    text::Words,
};
use engine::{
    base::{Bytes, ClientId, MachineId, Term},
    lab::{insight::story::Story, lesson::CloseUpLayer, script::Clause},
    sim::{MomentId, PacketId, Peer},
};

#[derive(Clone)]
pub struct Options<'a> {
    pub words: Words,
    pub theme: Theme,
    pub section: Section<'a>,
    pub choice: Choice,
    pub selection: Selection,
    /// The half that is chosen for a narrow picture.
    pub half: Option<Half>,
    /// The member that is opened, with the story that plays there.
    pub opened: Option<Opened<'a>>,
    /// The moment at which the request to follow began. Without one, it's the newest.
    pub followed: Option<MomentId>,
    /// Where your requests come from, if your card is beside the picture. Otherwise, you're drawn as a client.
    pub prompt: Option<Point>,
    /// The member that your requests go to, if that's decided.
    pub endpoint: Option<MachineId>,
    /// Your next request, if it's about a revision.
    pub pending: Option<(Verb, i64)>,
    /// The revision of a compaction whose victims are marked.
    pub compaction: Option<i64>,
    /// `None` for a picture that is only there to be looked at.
    pub handles: Option<HandleOptions>,
    /// The last revision of a fold that the visitor has opened.
    pub unfolded: Option<i64>,
    /// Clients stand beside the rows as figures. Otherwise, their requests are notes at the members.
    pub has_clients: bool,
    /// Your command and its answer are written beside the picture, so it only notes what they don't say.
    pub omits_your_command: bool,
    /// The type grows up to this size where there's room.
    pub max_type_size: i32,
}

impl Options<'_> {
    /// Returns the options of a picture in which nothing is chosen, and which has no handles.
    pub fn new(words: Words, theme: Theme) -> Options<'static> {
        Options {
            words,
            theme,
            section: Section::default(),
            choice: Choice::default(),
            selection: Selection::Nothing,
            half: None,
            opened: None,
            followed: None,
            prompt: None,
            endpoint: None,
            pending: None,
            compaction: None,
            handles: None,
            unfolded: None,
            has_clients: false,
            omits_your_command: false,
            max_type_size: theme.type_size,
        }
    }
}

/// The part of a run that a text is about, and what that text needs of its picture. By default, there's no text.
#[derive(Clone, Copy, Default)]
pub struct Section<'a> {
    /// Whatever has ended by this moment belongs to an earlier section.
    pub start: Option<MomentId>,
    /// No request that began up to this moment is followed, even if it still waits.
    pub hides_requests_until: MomentId,
    /// The picture mustn't give away what has yet to happen.
    pub hides_future: bool,
    /// The text says what there is to see, so the run's steps add no remarks.
    pub hides_steps: bool,
    /// A request doesn't say that it will never commit, which its member can't know.
    pub hides_fate: bool,
    /// The rows have no heartbeats, and no appends of other clients.
    pub hides_routine: bool,
    /// The text may speak of any member's role or term, so the ring writes them.
    pub names_roles: bool,
    /// The ring names its crown and your figure, for a visitor who sees them for the first time.
    pub names_signs: bool,
    /// An answer stays when a lease runs out afterwards.
    pub keeps_answer: bool,
    /// An entry is dashed again if a crash has made its member forget the commit.
    pub shows_forgotten_commits: bool,
    /// An answer goes if the figure lights other entries.
    pub prefers_lights: bool,
    /// The run has ended, and the picture is a still.
    pub is_at_rest: bool,
    /// What the picture has to show, because the text says that it has come true.
    pub proven: Option<&'a Clause>,
    /// A store says the version of each put.
    pub has_versions: bool,
    pub client_names: &'a [(ClientId, String)],
    /// The name of what stands between the clients and etcd, and a note on it.
    pub band: Option<&'a (String, String)>,
    /// The term that gets the first colour. Earlier terms share it.
    pub first_term: Option<Term>,
}

#[derive(Clone, Copy)]
pub struct HandleOptions {
    pub visibility: HandleVisibility,
    /// The member that you've put the plug into. Without one, your requests go to any member.
    pub plugged: Option<MachineId>,
    /// The subject that stays lit, because it was clicked.
    pub chosen: Option<Subject>,
    /// Answers from before this moment aren't kept in sight.
    pub since: MomentId,
}

/// How much of the picture's handles can be seen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HandleVisibility {
    /// The first screen stays calm. Its members can still be dragged and cut apart.
    Unseen,
    /// A text explains the picture, so they take no room, and only appear with the pointer or the focus.
    OnHover,
    Shown,
}

/// The member whose row is open.
#[derive(Clone, Copy)]
pub struct Opened<'a> {
    pub member: MachineId,
    /// The story that plays there, and the number of its steps that have happened.
    pub story: Option<(&'a Story, usize)>,
}

impl Opened<'_> {
    /// Returns the picture that shows its story's step.
    pub fn scope(&self) -> Scope {
        self.story.map_or(Scope::Within, |(story, done)| staging::scope(story, done))
    }
}

/// What the rows show if there's no room for both.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Half {
    #[default]
    Log,
    Store,
}

/// What the visitor has chosen in the open close-up. Without a choice, it follows what's newest.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Choice {
    /// A key, or a bucket.
    pub key: Option<Bytes>,
    /// A revision, an index, a record, a page or a lease.
    pub at: Option<i64>,
    /// The record's segment.
    pub of: Option<u64>,
    /// The member whose store the ring draws large.
    pub store: Option<MachineId>,
    pub layer: CloseUpLayer,
}

/// What is selected on the stage.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Selection {
    #[default]
    Nothing,
    Member(MachineId),
    Packet(PacketId),
    Link(Peer, Peer),
    Client(ClientId),
}
