//! The picture of programs as tables.

use super::{
    store::health,
    wordings::{seconds, statement},
};
use crate::views::pictures::parts::details::{Detail, cells};
use model::{
    present::pictures::{parts::label, programs::ProgramsView},
    text::Words,
};

pub(super) fn tables(words: Words, view: &ProgramsView) -> Vec<Detail> {
    let text = &words.programs;
    let programs = view.shown().chain(&view.hidden).map(|program| {
        let states = [
            (program.is_wrong(), text.wrong),
            (program.is_paused, text.frozen),
            (program.is_cut_off, text.cut_off),
        ];
        let states = Vec::from_iter(states.iter().filter(|it| it.0).map(|it| it.1));
        let statement = statement(words, program, |key| label::key(key));
        cells![format!("c{}", program.id.client), program.command, statement, states.join(" · ")]
    });

    let store = &view.store;
    let keys = store.keys.iter().map(|it| {
        let value = it.value().map_or(text.gone.into(), |value| label::value(value));
        let revision = it.changes.last().map_or(0, |(revision, _)| *revision);
        let left = it.lease.and_then(|lease| lease.left).map(|left| text.seconds(&seconds(left)));
        cells![label::key(&it.key), value, revision, left.unwrap_or_default()]
    });
    let mut notes = health(words, &store.health);
    notes.extend((store.hidden_keys > 0).then(|| text.more_keys(store.hidden_keys)));
    vec![
        Detail::Table(text.program_columns.into(), programs.collect()),
        Detail::Line(notes.join(" · ")),
        Detail::Table(text.key_columns.into(), keys.collect()),
    ]
}
