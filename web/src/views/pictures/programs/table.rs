//! The picture of programs as tables.

use super::{
    store::health,
    wordings::{seconds, statement},
};
use crate::views::pictures::details::{Detail, cells};
use figures::read::entry::label;
use model::{present::pictures::programs::ProgramsView, text::Words};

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

    let store = view.etcd.store.as_ref();
    let keys = store.iter().flat_map(|it| &it.keys).flat_map(|it| &it.histories).map(|it| {
        let value = it.value.as_ref().map_or(text.gone.into(), |value| label::value(value));
        let left = it.lease.as_ref().and_then(|lease| lease.left);
        let left = left.map(|left| text.seconds(&seconds(left)));
        cells![label::key(&it.key), value, it.modified, left.unwrap_or_default()]
    });
    let mut notes = health(words, &view.etcd.health);
    let hidden = store.map_or(0, |store| store.hidden_keys);
    notes.extend((hidden > 0).then(|| words.store.more_keys(hidden)));
    vec![
        Detail::Table(text.program_columns.into(), programs.collect()),
        Detail::Line(notes.join(" · ")),
        Detail::Table(text.key_columns.into(), keys.collect()),
    ]
}
