//! The values of the picture of programs: clients above, and etcd below as one store.

pub mod actions;
pub mod belief;
pub mod chart;
pub mod code;
pub mod history;
mod program;
pub mod store;
pub mod traffic;

pub use program::{ProgramId, ProgramView, Stream, Transit};

use crate::{stable_sort::Order, state::lab::Lab};
use belief::{Belief, is_passive};
use chart::BeliefChart;
use engine::{
    base::Bytes,
    etcd::etcdctl::example::Example,
    lab::{lesson::Lesson, script::TERMINAL},
    sim::ClientId,
};
use figures::omitted::Omitted;
use history::ClientHistory;
use std::cmp::Reverse;
use store::Etcd;

/// A version's card has room for this many of its running copies.
const COPIES_MAX: usize = 2;
/// The name of a client that bypasses a lesson's band.
const DIRECT_CLIENT: &str = "etcdctl";

#[derive(Clone, PartialEq, Debug)]
pub struct ProgramsView {
    pub cards: Vec<Card>,
    /// The programs that have no room.
    pub hidden: Vec<ProgramView>,
    /// The name of a lesson's band, and its note.
    pub band: Option<(String, String)>,
    pub etcd: Etcd,
    pub chart: Option<BeliefChart>,
    /// Without details there's no chart, and the cards have plain words in place of their code.
    pub omitted: Omitted,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Card {
    /// What a lesson calls its client.
    pub name: Option<String>,
    /// The lesson has a band, and this client talks to etcd without it.
    pub bypasses_band: bool,
    /// A version of an example program has one card for its copies. Any other card has one program.
    pub version: Option<Example>,
    pub programs: Vec<ProgramView>,
}

/// How much the stage has room for.
#[derive(Clone, Copy, Debug)]
pub struct Capacity {
    /// The width of all cards, and the least that one needs.
    pub width: i32,
    pub card_width: i32,
    pub version_width: i32,
    /// The lines and the columns of the store.
    pub keys: usize,
    pub revisions: usize,
}

impl Capacity {
    pub fn width_of(&self, card: &Card) -> i32 {
        if card.version.is_some() { self.version_width } else { self.card_width }
    }
}

impl ProgramsView {
    /// Reads the run at its playhead. `key` is one that a lesson or the visitor has chosen.
    pub fn new(
        lab: &Lab,
        history: &mut ClientHistory,
        lesson: Option<&Lesson>,
        key: Option<&Bytes>,
        omitted: Omitted,
        capacity: Capacity,
    ) -> ProgramsView {
        history.update(lab.timeline());
        let beliefs = Belief::all(lab.timeline().world());
        let names = lesson.map_or(&[][..], |lesson| &lesson.client_names);
        let mut programs = programs(lab, history, &beliefs, names);
        // a list that names none of them doesn't count
        if programs.iter().any(|it| omitted.shows_client(it.id.client)) {
            programs.retain(|it| omitted.shows_client(it.id.client));
        }
        let (cards, hidden) = deal(programs, lesson, capacity);

        let shown = || cards.iter().flat_map(|card| &card.programs);
        let of_beliefs = shown().filter_map(|it| it.belief.as_ref()).flat_map(|belief| {
            belief.own_key.iter().chain(belief.work.as_ref().map(|work| &work.key))
        });
        // under a load, the newest keys are enough
        let of_news =
            shown().filter(|it| it.load.is_none()).filter_map(|it| it.news()?.key.as_ref());
        let wanted = Vec::from_iter(key.into_iter().chain(of_beliefs).chain(of_news));
        ProgramsView {
            etcd: Etcd::new(lab, history, &beliefs, &wanted, capacity),
            chart: BeliefChart::new(lab, history, &Vec::from_iter(shown().map(|it| it.id)))
                .filter(|_| !omitted.details),
            band: lesson.and_then(|lesson| lesson.band.clone()),
            cards,
            hidden,
            omitted,
        }
    }

    pub fn shown(&self) -> impl Iterator<Item = &ProgramView> {
        self.cards.iter().flat_map(|card| &card.programs)
    }
}

/// Returns the programs with a belief, and each client that does something else.
fn programs(
    lab: &Lab,
    history: &ClientHistory,
    beliefs: &[Belief],
    names: &[(ClientId, String)],
) -> Vec<ProgramView> {
    let (timeline, world) = (lab.timeline(), lab.timeline().world());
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

/// Puts the programs on cards, and returns those that are left over too.
fn deal(
    programs: Vec<ProgramView>,
    lesson: Option<&Lesson>,
    capacity: Capacity,
) -> (Vec<Card>, Vec<ProgramView>) {
    let names = lesson.map_or(&[][..], |lesson| &lesson.client_names);
    let has_band = lesson.is_some_and(|lesson| lesson.band.is_some());

    let mut cards: Vec<Card> = Vec::new();
    let mut hidden = Vec::new();
    for program in programs {
        let version = program.belief.as_ref().and_then(Belief::version);
        let name = names.iter().find(|(id, _)| *id == program.id.client).map(|it| it.1.clone());
        // a band is for the clients that the lesson names, and for all if it names none
        let bypasses_band = has_band && !names.is_empty() && name.is_none() && version.is_none();
        let name = if bypasses_band { Some(DIRECT_CLIENT.into()) } else { name };
        match cards.iter_mut().find(|card| version.is_some() && card.version == version) {
            Some(card) if card.programs.len() < COPIES_MAX => card.programs.push(program),
            Some(_) => hidden.push(program),
            None => cards.push(Card { name, bypasses_band, version, programs: vec![program] }),
        }
    }

    // two versions are only worth seeing together, and a queue says little without its holder
    cards.order_by_key(|card| {
        let belief = card.programs[0].belief.as_ref().filter(|_| card.version.is_none());
        let is_holder = belief.is_some_and(|it| it.example.is_none() && !is_passive(&it.sentence));
        let acted = card.programs.iter().map(|it| it.acted).max();
        let newest = card.version.and(card.programs.iter().map(|it| it.id.command).max());
        Reverse((card.version.is_some(), card.name.is_some(), is_holder, acted, newest))
    });
    let mut room = capacity.width;
    let fitting = cards.iter().take_while(|card| {
        room -= capacity.width_of(card);
        room >= 0
    });
    let left_over = cards.split_off(fitting.count().max(1));
    hidden.extend(left_over.into_iter().flat_map(|card| card.programs));
    hidden.order_by_key(|program| program.id);

    cards.order_by_key(|card| {
        let id = card.programs[0].id;
        let named = names.iter().position(|(client, _)| *client == id.client);
        let version = card.version.map(|it| (it.recipe as u8, it.side as u8));
        (version.is_none(), version, named.is_none(), named, id)
    });
    (cards, hidden)
}
