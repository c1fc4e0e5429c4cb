//! The lanes as tables: the same window in words and numbers.

use super::card::ended;
use crate::views::pictures::details::{Detail, cells};
use engine::{base::Time, lab::script::syntax::print, sim::Peer};
use figures::{
    layouts::lanes::wordings,
    read::lanes::{Activity, Bar, LanesView, request::RequestView},
    text::{Exact, bidi::isolate_arguments},
};
use model::text::Words;

const MAX_ROWS: usize = 200;

pub fn tables(words: Words, view: &LanesView) -> Vec<Detail> {
    let text = &words.lanes;
    let until = |to: Option<Time>| {
        to.filter(|to| *to <= view.now)
            .map_or(text.keeps_running.into(), |to| Exact(to).to_string())
    };

    let messages = view.messages.iter().map(|it| {
        let term = view.term(it).map_or("–".into(), |term| term.to_string());
        cells![
            wordings::name(it.kind, words.pictures()),
            it.from,
            it.to,
            Exact(it.sent),
            ended(it, words),
            term
        ]
    });
    let requests = view.requests.iter().map(|RequestView { sent, request, .. }| {
        let outcome =
            sent.end.map_or(text.waits, |end| if end.ok { text.answered } else { text.failed });
        let line =
            request.as_ref().map_or("–".into(), |it| isolate_arguments(&print::request(it)));
        cells![
            Peer::Client(sent.client),
            line,
            Exact(sent.from),
            until(sent.end.map(|it| it.at)),
            outcome
        ]
    });
    let faults =
        view.faults.iter().map(|it| cells![wordings::fault_line(it), Exact(it.from), until(it.to)]);

    let (mut roles, mut waits) = (Vec::new(), Vec::new());
    for &Bar { peer, from, to, activity } in &view.bars {
        let took = to.unwrap_or(view.now).since(from);
        match activity {
            Activity::Role(state, term) => {
                roles.push(cells![peer, text.state(state), term, Exact(from), until(to)])
            }
            Activity::Wait(wait) => waits.push(cells![
                peer,
                wordings::wait(words.pictures(), wait, took)[0],
                Exact(from),
                until(to)
            ]),
            Activity::Fsync(_) => waits.push(cells![peer, "fsync", Exact(from), until(to)]),
            Activity::Replaced(_) => {}
        }
    }

    let mut details = Vec::new();
    for (title, columns, mut rows) in [
        (text.table_messages, text.columns_message, messages.collect()),
        (text.table_requests, text.columns_request, requests.collect()),
        (text.table_waits, text.columns_wait, waits),
        (text.table_faults, text.columns_fault, faults.collect()),
        (text.table_roles, text.columns_role, roles),
    ] {
        details.push(Detail::Title(title.into()));
        details.extend((rows.len() > MAX_ROWS).then(|| Detail::Line(text.table_more(MAX_ROWS))));
        rows.truncate(MAX_ROWS);
        details.push(if rows.is_empty() {
            Detail::Line(text.none.into())
        } else {
            Detail::Table(columns.into(), rows)
        });
    }
    details
}
