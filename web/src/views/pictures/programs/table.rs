//! The picture of programs as tables.

use crate::views::pictures::details::{Detail, cells};
use figures::read::{entry::label, programs::ProgramsView};
use model::text::Words;

pub(super) fn tables(words: Words, view: &ProgramsView) -> Vec<Detail> {
    let text = &words.programs;
    let programs = view.all().map(|program| {
        let states = [
            (program.is_wrong(), text.wrong),
            (program.is_paused, words.stage.paused),
            (program.is_cut_off, text.cut_off),
        ];
        let states = Vec::from_iter(states.iter().filter(|it| it.0).map(|it| it.1));
        let statement = match (&program.belief, &program.held) {
            (Some(belief), _) => text.quoted(&words.engine(&belief.sentence)),
            (None, Some(held)) => {
                let value =
                    held.value.as_ref().map_or(text.gone.into(), |value| label::value(value));
                format!("{} = {value} · {}", label::key(&held.key), text.copy_of(held.revision))
            }
            (None, None) => String::new(),
        };
        cells![format!("c{}", program.id.client), program.command, statement, states.join(" · ")]
    });

    let store = view.etcd.store.as_ref();
    let keys = store.iter().flat_map(|it| &it.keys).flat_map(|it| &it.histories).map(|it| {
        let value = it.value.as_ref().map_or(text.gone.into(), |value| label::value(value));
        let left = it
            .lease
            .as_ref()
            .and_then(|lease| lease.seconds_left())
            .map(|left| words.inside.seconds(left));
        cells![label::key(&it.key), value, it.modified, left.unwrap_or_default()]
    });
    let mut notes =
        Vec::from_iter((!view.etcd.health.has_majority).then(|| text.no_majority.to_string()));
    notes.extend(view.etcd.old_copy_of.map(|member| text.old_copy(member)));
    let hidden = store.map_or(0, |store| store.hidden_keys);
    notes.extend((hidden > 0).then(|| words.store.more_keys(hidden)));
    vec![
        Detail::Table(text.program_columns.into(), programs.collect()),
        Detail::Line(notes.join(" · ")),
        Detail::Table(text.key_columns.into(), keys.collect()),
    ]
}
