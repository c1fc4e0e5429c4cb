//! What the page shows right now, as a slide.

use super::{
    say::{self, Share},
    view::View,
};
use crate::views::{
    export::{Slide, SlideCaption},
    figure::FigurePainter,
    pictures::{
        pace::{Pacer, Playing, Screen},
        stage::other_ring,
    },
};
use figures::{
    options::Options,
    read::disks::Disks,
    scene::{Element, Point, Rect, Scene},
};
use model::{present::headline::Subject, state::ui::level::Level, text::headline::Sentences};

/// `subjects` is what the headline names.
pub(super) fn of_stage(view: &View, subjects: Vec<Subject>, mut painter: FigurePainter) -> Slide {
    let View { words, state, .. } = *view;
    let caption = caption(view, &mut painter);
    if let Some(scene) = two_rings(view, &mut painter) {
        return Slide::new(&painter, state, caption, &scene);
    }

    let mut pacer = Pacer::default();
    pacer.subjects = subjects;
    let Playing { scene, .. } =
        pacer.show_on(Screen::PAPER, words, Slide::scene(&mut painter, state), &state.stage);
    Slide::new(&painter, state, caption, &scene)
}

fn caption(view: &View, painter: &mut FigurePainter) -> SlideCaption {
    let View { words, state, ui, .. } = *view;
    if view.mode.step.is_open && !view.mode.is_on_detour
        || view.example.as_ref().is_some_and(|it| it.own_words.is_some())
    {
        return SlideCaption::of_step(words, state);
    }
    if say::share(view) == Share::Whole {
        let Sentences { title, reason } = say::sentences(view);
        return SlideCaption::from_sentences(&title, &reason);
    }
    match ui.level.part().and_then(|part| painter.close_up(&state.stage, part, Slide::room())) {
        // its second sentence may ask you to drag something
        Some(close_up) => SlideCaption { title: close_up.answer, detail: String::new() },
        None => SlideCaption::of_step(words, state),
    }
}

/// Returns your ring beside the one that it's compared with, if there is one.
fn two_rings(
    View { words, state, ui, twin, .. }: &View,
    painter: &mut FigurePainter,
) -> Option<Scene> {
    if ui.level != Level::Cluster {
        return None;
    }
    let (twin, run) = twin.as_ref().zip(state.stage.lab.session.twin.as_ref())?;
    let (width, height) = Slide::room();
    let half = Rect::from_size((width - painter.theme.margin) / 2, height);

    let mut yours = painter.members(&state.stage, half.size());
    let mut other = other_ring(
        &run.timeline,
        &twin.frame,
        half.size(),
        &Options::new(words.pictures(), painter.theme),
        &mut Disks::default(),
    );
    yours.freeze();
    other.freeze();
    let shift = Point { x: width - half.width(), y: 0 };
    yours.elements.extend(
        other.elements.into_iter().map(|it| Element { rect: it.rect.translate(shift), ..it }),
    );
    Some(Scene { width, ..yours })
}
