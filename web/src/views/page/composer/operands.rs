//! The composer's third list: the options of the chosen verb.

use crate::ui::{
    menu::{Group, Item},
    popover::Picker,
    send,
};
use account::survey::{foremost, servers};
use engine::{base::SmallSet, etcd::lease::LeaseId};
use figures::gesture::Verb;
use model::{
    state::{
        lab::{
            Lab,
            composer::{Composer, Condition, LeaseRequest, mod_revision},
        },
        msg::{GestureMsg, Msg},
    },
    text::Words,
};
use std::mem::discriminant;
use yew::prelude::*;

/// How often a put can be sent.
const PUT_COUNTS: [u32; 4] = [1, 10, 100, 500];
/// Any other revision can be reached by its handle in the picture.
const REVISIONS: usize = 8;
const LEASES: usize = 4;

/// What the cluster has to choose from.
#[derive(PartialEq)]
pub(super) struct Operands {
    /// The newest ones, and the oldest that can be read.
    revisions: Vec<i64>,
    /// The newest one that can no longer be read.
    compacted: Option<i64>,
    /// The newest ones, each with its name.
    leases: Vec<(LeaseId, String)>,
    /// That of the chosen key.
    mod_revision: i64,
}

/// A line of the list.
struct Line {
    name: String,
    is_chosen: bool,
    request: Composer,
}

impl Operands {
    pub fn read(lab: &Lab) -> Operands {
        let (world, log) = (lab.timeline().world(), &lab.steps().leases);
        let (oldest, newest) = foremost(world)
            .map_or((2, 1), |it| (it.store().compact_revision().max(2), it.store().revision()));
        let mut revisions = SmallSet::from_iter((oldest..=newest).rev().take(REVISIONS));
        let compacted = (oldest > 2).then_some(oldest - 1);
        revisions.extend(
            lab.composer.revision.into_iter().chain((oldest..=newest).next()).chain(compacted),
        );

        let informed = servers(world).max_by_key(|server| server.applied());
        let newest = informed.into_iter().flat_map(|it| log.newest_of(it.lessor())).take(LEASES);
        let leases = SmallSet::from_iter(newest.map(|lease| lease.id).chain(lab.composer.lease));
        Operands {
            revisions: revisions.into_iter().rev().collect(),
            compacted,
            leases: leases.into_iter().map(|id| (id, log.name(id))).collect(),
            mod_revision: mod_revision(world, &lab.composer.key(lab.timeline())),
        }
    }

    pub fn controls(&self, words: Words, chosen: &Composer, on: &Callback<Msg>) -> Html {
        let groups = self.lines(words, chosen);
        // the prompt has all options, so the button only names the first
        let Some(value) = groups.iter().flatten().find(|it| it.is_chosen).map(|it| it.name.clone())
        else {
            return Html::default();
        };
        let item = |line: Line| {
            Item::new(on, line.name, Msg::Gesture(GestureMsg::Compose(line.request)))
                .chosen(line.is_chosen)
        };
        let groups = Vec::from_iter(
            groups
                .into_iter()
                .filter(|it| !it.is_empty())
                .map(|lines| Group::new(lines.into_iter().map(item).collect())),
        );
        let other_read = Composer { is_serializable: !chosen.is_serializable, ..chosen.clone() };
        html! {
            <>
                <Picker name="options" label={words.play.options} {value} {groups} />
                if chosen.verb == Some(Verb::Get) {
                    <button class="option" aria-pressed={chosen.is_serializable.to_string()}
                        onclick={send(on, Msg::Gesture(GestureMsg::Compose(other_read)))}>{ words.rows.serializable }</button>
                }
            </>
        }
    }

    fn lines(&self, words: Words, chosen: &Composer) -> Vec<Vec<Line>> {
        let text = &words.play;
        let base = || chosen.clone();
        let choice = |name: &str, request: Composer| Line {
            name: name.into(),
            is_chosen: request == *chosen,
            request,
        };
        let toggle =
            |name: &str, is_chosen, request| Line { name: name.into(), is_chosen, request };
        let prefix = toggle(
            text.prefix,
            chosen.is_prefix,
            Composer { is_prefix: !chosen.is_prefix, ..base() },
        );
        let revisions = |now: &str| {
            let past = self.revisions.iter().map(|&at| {
                let name = words.stage.revision(at);
                let name = if Some(at) <= self.compacted { text.compacted(&name) } else { name };
                choice(&name, Composer { revision: Some(at), ..base() })
            });
            [choice(now, Composer { revision: None, ..base() })].into_iter().chain(past).collect()
        };

        match chosen.verb {
            Some(Verb::Put) => {
                let leases = self.leases.iter().map(|(id, name)| {
                    let is_chosen = chosen.lease == Some(*id);
                    toggle(
                        &text.lease_named(name),
                        is_chosen,
                        Composer { lease: (!is_chosen).then_some(*id), ..base() },
                    )
                });
                let counts = PUT_COUNTS.map(|count| {
                    choice(&text.times(count), Composer { extra_puts: count - 1, ..base() })
                });
                vec![leases.collect(), counts.into()]
            }
            Some(Verb::Get) => vec![vec![prefix], revisions(text.now)],
            Some(Verb::Watch) => vec![vec![prefix], revisions(text.from_now)],
            Some(Verb::Txn) => vec![self.conditions(words, chosen)],
            Some(Verb::Lease) => self.lease_requests(words, chosen),
            Some(Verb::Delete | Verb::Compact) | None => Vec::new(),
        }
    }

    fn conditions(&self, words: Words, chosen: &Composer) -> Vec<Line> {
        let text = &words.play;
        let all = [
            (text.if_missing, Condition::Missing),
            (text.if_unchanged, Condition::Unchanged(self.mod_revision)),
            (text.race, Condition::Race),
        ];
        Vec::from(all.map(|(name, condition)| Line {
            name: name.into(),
            is_chosen: discriminant(&condition) == discriminant(&chosen.condition),
            request: Composer { condition, ..chosen.clone() },
        }))
    }

    fn lease_requests(&self, words: Words, chosen: &Composer) -> Vec<Vec<Line>> {
        let text = &words.play;
        let grant = Line {
            name: text.new_lease.into(),
            is_chosen: chosen.lease.is_none(),
            request: chosen.with_verb(Verb::Lease),
        };
        let existing = self.leases.iter().map(|(id, name)| {
            Vec::from(LeaseRequest::ALL.map(|lease_request| {
                let request = Composer { lease: Some(*id), lease_request, ..chosen.clone() };
                Line {
                    name: format!(
                        "{} · {}",
                        text.lease_named(name),
                        text.lease_request(lease_request)
                    ),
                    is_chosen: request == *chosen,
                    request,
                }
            }))
        });
        [vec![grant]].into_iter().chain(existing).collect()
    }
}
