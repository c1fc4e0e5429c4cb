//! Chooses the layout of a figure's view, and draws it.

use crate::{
    gesture::{Gestures, subject},
    handles::HandleBuilder,
    layouts::{
        FormFactor, LayoutHints, closeup, inside, members, modules, ring, roles, rows, store, terms,
    },
    omitted::Omitted,
    options::{HandleVisibility, Options},
    read::{Rows, Source, disks::Disks, log::Chosen, staging::Scope},
    scene::{Hue, Origin, Scene},
};
use account::Account;
use engine::lab::lesson::{Figure, View};

pub struct Picture {
    pub scene: Scene,
    pub gestures: Gestures,
    /// The values that it shows, for its tables.
    pub rows: Rows,
    pub form_factor: FormFactor,
}

/// Draws a run as a figure describes it. The ring stands in for a view that has no layout here.
pub fn draw(
    account: Account,
    figure: &Figure,
    size: (i32, i32),
    options: &Options,
    disks: &mut Disks,
) -> Picture {
    let source = &Source::new(account, figure, options);
    let hints = &LayoutHints::new(source, size, options);
    let (words, mut handles) = (options.words, HandleBuilder::new(account, options));

    let mut form_factor = FormFactor::Wide;
    #[expect(clippy::wildcard_enum_match_arm, reason = "the ring suits any other view")]
    let (rows, scene) = match figure.view {
        View::Store if let Some(lone) = source.omitted.lone_store => {
            let (rows, mut scene) = store::draw(words, source, hints, lone, disks);
            handles.take_if(|it| it.visibility == HandleVisibility::Unseen);
            handles.iter_mut().for_each(|it| it.subjects(&mut scene));
            (rows, scene)
        }
        View::Roles => roles::draw(words, source, hints, disks),
        View::Members => members::draw(words, source, hints, disks),
        View::Terms => terms::draw(words, source, hints, disks, &mut form_factor),
        View::Modules => modules::draw(words, source, hints, disks),
        View::Rows | View::Inside | View::Path => {
            match source.opened.map(|it| (it.member, it.scope())) {
                None | Some((_, Scope::Between)) => {
                    rows::draw(source, hints, options, disks, handles.as_mut())
                }
                Some((_, scope))
                    if let Some(drawn) = closeup::of_story(source, scope, size, options, disks) =>
                {
                    drawn
                }
                Some((member, _)) => {
                    inside::draw(source, member, hints, options, disks, handles.as_mut())
                }
            }
        }
        _ => ring::draw(source, hints, options, disks, handles.as_mut()),
    };
    Picture { form_factor, ..Picture::new(source, rows, scene, handles) }
}

impl Picture {
    /// Finishes a scene that a layout has drawn.
    fn new(
        source: &Source,
        rows: Rows,
        mut scene: Scene,
        handles: Option<HandleBuilder>,
    ) -> Picture {
        let mut gestures = handles.map(|handles| handles.gestures).unwrap_or_default();
        if let [Chosen { index, term, .. }] = rows.chosen[..] {
            gestures.chosen = Some(subject::of_entry(source.timeline, index, term));
        }
        if source.omitted.terms {
            use_first_hue(&mut scene);
        }
        Picture { scene, gestures, rows, form_factor: FormFactor::Wide }
    }
}

/// Leaves the colours of terms to the entries. At a member, a new one would look like a new role.
fn use_first_hue(scene: &mut Scene) {
    for element in &mut scene.elements {
        let is_entry = element.takes.is_some() || matches!(element.origin, Origin::Copy(_));
        if matches!(element.hue, Hue::Term(_)) && !is_entry {
            element.hue = Hue::Term(Omitted::ANY_TERM);
        }
    }
}
