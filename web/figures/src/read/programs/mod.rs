//! The values of the pictures of programs: what each client holds and has believed, and etcd as one store.

pub mod belief;
pub mod chart;
pub mod history;
mod program;
pub mod store;
pub mod traffic;

pub use program::{ProgramId, ProgramView, Stream, Transit};

use super::Source;
use account::{answer::Answer, steps::Steps};
use belief::{Belief, is_passive};
use engine::{
    base::{Bytes, stable_sort::Order},
    lab::script::TERMINAL,
    sim::{ClientId, timeline::Timeline},
};
use history::ClientHistory;
use std::cmp::Reverse;
use store::Etcd;
use traffic::Traffic;

/// The name of a client that bypasses a lesson's band.
const DIRECT_CLIENT: &str = "etcdctl";

#[derive(Clone, PartialEq, Debug)]
pub struct ProgramsView {
    /// From the left, or from the top.
    pub shown: Vec<ProgramView>,
    /// The programs that have no room.
    pub hidden: Vec<ProgramView>,
    pub band: Option<Band>,
    pub etcd: Etcd,
}

/// What a lesson puts between the clients and etcd. It's only a drawing.
#[derive(Clone, PartialEq, Debug)]
pub struct Band {
    pub name: String,
    pub note: String,
    /// The client that the lesson names like the band, whose requests are the band's own.
    pub own: Option<ProgramView>,
    pub update: Option<Update>,
}

/// The band's own requests are on behalf of the client that has last read their key, and check its copy.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Update {
    pub client: ClientId,
    /// The revision of that copy, and the one that the band has found.
    pub held: i64,
    pub found: i64,
    /// `None` until the band has refused it or written it.
    pub is_written: Option<bool>,
}

/// How much the stage has room for.
#[derive(Clone, Copy, Debug)]
pub struct Capacity {
    pub programs: usize,
    /// The lines and the columns of the store.
    pub keys: usize,
    pub revisions: usize,
}

impl ProgramsView {
    /// Reads the run at its playhead. `history` has to be up to date.
    pub fn new(
        source: &Source,
        steps: &Steps,
        history: &ClientHistory,
        capacity: Capacity,
    ) -> ProgramsView {
        let (names, band) = (source.section.client_names, source.section.band);
        let beliefs = Belief::all(source.timeline.world());
        let mut programs = programs(source.timeline, history, &beliefs, names);
        for program in &mut programs {
            program.name =
                names.iter().find(|(id, _)| *id == program.id.client).map(|it| it.1.clone());
            // a band is for the clients that the lesson names, and for all if it names none
            if band.is_some()
                && !names.is_empty()
                && program.name.is_none()
                && program.version().is_none()
            {
                (program.name, program.bypasses_band) = (Some(DIRECT_CLIENT.into()), true);
            }
        }
        let band = band.map(|(name, note)| {
            let own = programs.extract_if(.., |it| it.name.as_ref() == Some(name)).last();
            let update =
                own.as_ref().and_then(|own| Update::new(own, own.news_in(source)?, &programs));
            Band { name: name.clone(), note: note.clone(), own, update }
        });
        // a list that names none of them doesn't count
        if programs.iter().any(|it| source.omitted.shows_client(it.id.client)) {
            programs.retain(|it| source.omitted.shows_client(it.id.client));
        }
        let hidden = choose(&mut programs, names, capacity.programs);

        let listed = Vec::from_iter(
            source.figure.cast.keys.iter().flatten().map(|key| Bytes::from(key.as_str())),
        );
        let of_beliefs = programs.iter().filter_map(|it| it.belief.as_ref());
        let of_beliefs = of_beliefs
            .flat_map(|it| it.own_key.iter().chain(it.work.as_ref().map(|work| &work.key)));
        // under a load, the newest keys are enough
        let of_news =
            programs.iter().filter(|it| it.load.is_none()).filter_map(|it| it.news()?.key.as_ref());
        let wanted = Vec::from_iter(
            listed.iter().chain(&source.choice.key).chain(of_beliefs).chain(of_news),
        );
        let etcd = Etcd::new(source.timeline, steps, &beliefs, &wanted, capacity);
        ProgramsView { shown: programs, hidden, band, etcd }
    }

    pub fn all(&self) -> impl Iterator<Item = &ProgramView> {
        self.shown.iter().chain(&self.hidden)
    }
}

impl Update {
    fn new(band: &ProgramView, traffic: &Traffic, programs: &[ProgramView]) -> Option<Update> {
        let found = band.held.as_ref()?;
        let readers = programs.iter().filter_map(|it| Some((it.id.client, it.held.as_ref()?)));
        let readers = readers.filter(|(_, held)| held.key == found.key && held.read_at.is_some());
        let (client, held) = readers.max_by_key(|(_, held)| held.read_at)?;
        let is_written = if traffic.is_put() {
            traffic.answer().map(Answer::is_ok)
        } else {
            (held.revision != found.revision).then_some(false)
        };
        Some(Update { client, held: held.revision, found: found.revision, is_written })
    }
}

/// Returns the programs with a belief, and each client that does something else.
fn programs(
    timeline: &Timeline,
    history: &ClientHistory,
    beliefs: &[Belief],
    names: &[(ClientId, String)],
) -> Vec<ProgramView> {
    let world = timeline.world();
    let view = |id, belief| ProgramView::new(timeline, history, id, belief);
    let mut all = Vec::from_iter(beliefs.iter().map(|it| view(it.program, Some(it.clone()))));

    let unused = names.iter().map(|(id, _)| *id).filter(|id| world.client(*id).is_none());
    for client in world.clients().map(|client| client.id).chain(unused) {
        let plain = view(ProgramId { client, command: None }, None);
        let has_belief = beliefs.iter().any(|belief| belief.program.client == client);
        if !has_belief || plain.is_news || plain.stream.is_some() || plain.load.is_some() {
            all.push(plain);
        }
    }
    if all.is_empty() {
        all.push(view(ProgramId { client: TERMINAL, command: None }, None));
    }
    all
}

/// Keeps the programs that have room, in their order, and returns the others.
fn choose(
    programs: &mut Vec<ProgramView>,
    names: &[(ClientId, String)],
    room: usize,
) -> Vec<ProgramView> {
    let named =
        |program: &ProgramView| names.iter().position(|(client, _)| *client == program.id.client);
    // two versions are only worth seeing together, and a queue says little without its holder
    programs.order_by_key(|it| {
        let is_active = it.belief.as_ref().is_some_and(|belief| !is_passive(&belief.sentence));
        let is_version = it.version().is_some();
        Reverse((
            is_version,
            is_version && it.is_wrong(),
            named(it).is_some() || it.bypasses_band,
            is_active,
            it.acted,
        ))
    });
    let mut hidden = programs.split_off(room.max(1).min(programs.len()));
    hidden.order_by_key(|program| program.id);
    programs.order_by_key(|it| {
        let version = it.version().map(|example| (example.recipe as u8, example.side as u8));
        (version.is_none(), version, named(it).is_none(), named(it), it.id)
    });
    hidden
}
