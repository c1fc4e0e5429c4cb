//! One slide: a caption, a picture, and the client's command with its answer.

use super::caption::{FooterLine, SlideCaption};
use crate::{
    ui::prose::escape,
    views::{
        figure::FigurePainter,
        pictures::{
            pace::{Pacer, Playing, Screen},
            player::{PlainStyles, plain_markup},
        },
    },
};
use figures::scene::{Clock, Element, ElementKind, Rect, Scene, Shape, Style, Theme, Transition};
use model::state::{State, ui::level::Level};

pub const SLIDE_PIXELS: (u16, u16) = (1280, 720);

/// The measures of a slide in the units of a scene, as in `static/styles/presentation.css`. So a file has the
/// picture that the editor and the projector have.
const WIDTH: i32 = 896;
const HEIGHT: i32 = 504;
const MARGIN: i32 = 18;
const SENTENCE_HEIGHT: i32 = 56;
const STRIP_HEIGHT: i32 = 72;
const FOOTER_LINE_HEIGHT: i32 = 21;
const MAX_FOOTER_LINES: usize = 3;

struct SlideLayout {
    caption: Rect,
    picture: Rect,
    footer: Rect,
}

impl SlideLayout {
    fn new() -> SlideLayout {
        let mut rest = Rect::from_size(WIDTH, HEIGHT).shrink_x(MARGIN);
        let caption = rest.take_top(SENTENCE_HEIGHT);
        let footer = rest.take_bottom(STRIP_HEIGHT);
        SlideLayout { caption, picture: rest, footer }
    }
}

pub struct Slide {
    pub caption: SlideCaption,
    pub footer: Vec<FooterLine>,
    /// The picture is this transition at the time of the clock.
    pub transition: Transition,
    pub clock: Clock,
    scene_size: (i32, i32),
    level: Level,
    layout: SlideLayout,
    theme: Theme,
    language: &'static str,
}

impl Slide {
    /// Returns the room that a slide has for its scene.
    pub fn room() -> (i32, i32) {
        SlideLayout::new().picture.size()
    }

    /// Returns the scene of the open level. The ring stands in for a tool without one.
    pub fn scene(painter: &mut FigurePainter, state: &State) -> Scene {
        let size = Slide::room();
        painter.scene(&state.stage, size).unwrap_or_else(|| painter.members(&state.stage, size))
    }

    /// Returns the slide of a lesson's or a story's open step, at rest.
    pub fn of_step(painter: &mut FigurePainter, state: &State) -> Slide {
        let scene = Slide::scene(painter, state);
        let Playing { scene, .. } =
            Pacer::default().show_on(Screen::PAPER, painter.words, scene, &state.stage);
        Slide::new(painter, state, SlideCaption::of_step(painter.words, state), &scene)
    }

    pub fn new(
        painter: &FigurePainter,
        state: &State,
        caption: SlideCaption,
        scene: &Scene,
    ) -> Slide {
        Slide {
            caption,
            footer: FooterLine::all(painter.words, state),
            transition: Transition::at_rest(scene),
            clock: Clock::default(),
            scene_size: (scene.width, scene.height),
            level: state.stage.ui.level,
            layout: SlideLayout::new(),
            theme: painter.theme,
            language: painter.words.code(),
        }
    }

    /// Returns all that is around the picture.
    pub fn surroundings(&self) -> Scene {
        let Slide { theme, ref layout, .. } = *self;
        let mut scene = Scene { width: WIDTH, height: HEIGHT, elements: Vec::new() };
        let sheet = |rect, radius| {
            Element::new(ElementKind::Sheet(0).shared(), rect, Shape::Box(radius), Style::Sheet)
        };
        scene.add(sheet(Rect::from_size(WIDTH, HEIGHT), 0).classes("slide-ground"));
        // the other scenes bring their own sheets
        if self.level == Level::Lanes {
            scene.add(sheet(layout.picture, theme.card_radius));
        }

        self.caption.draw(&mut scene, theme, layout.caption);
        let lines = self.footer.len().min(MAX_FOOTER_LINES) as i32;
        let mut footer = layout.footer.with_height(lines * FOOTER_LINE_HEIGHT);
        for line in self.footer.iter().take(MAX_FOOTER_LINES) {
            scene.add(line.element(theme, footer.take_top(FOOTER_LINE_HEIGHT)));
        }
        scene
    }

    /// Returns the slide as an SVG file that needs no styles.
    pub fn svg(&self, styles: &mut PlainStyles) -> String {
        let view_class = match self.level {
            Level::Rows | Level::Terms | Level::Member => "rows-view",
            Level::Part(_) => "part-picture",
            Level::Cluster | Level::Lanes | Level::Programs | Level::Tool(_) => "",
        };
        let around =
            plain_markup(&Transition::at_rest(&self.surroundings()), self.clock, "", styles);
        let picture = plain_markup(&self.transition, self.clock, view_class, styles);

        // a scene that would scroll on the page shrinks here
        let room = self.layout.picture;
        let (width, height) = (f64::from(self.scene_size.0), f64::from(self.scene_size.1));
        let scale =
            (f64::from(room.width()) / width).min(f64::from(room.height()) / height).min(1.0);
        let left = f64::from(room.left) + (f64::from(room.width()) - width * scale) / 2.0;
        let top = f64::from(room.top) + (f64::from(room.height()) - height * scale) / 2.0;

        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" xml:lang=\"{}\" role=\"img\" width=\"{}\" height=\"{}\" \
             viewBox=\"0 0 {WIDTH} {HEIGHT}\" text-rendering=\"geometricPrecision\"><title>{}</title>{around}\
             <g transform=\"translate({left:.1} {top:.1}) scale({scale:.3})\">{picture}</g></svg>",
            self.language,
            SLIDE_PIXELS.0,
            SLIDE_PIXELS.1,
            escape(&self.caption.title),
        );
        svg.replace(is_forbidden_in_xml, "\u{fffd}")
    }
}

/// With one such character, no program could open the file.
fn is_forbidden_in_xml(sign: char) -> bool {
    matches!(sign, '\u{fffe}' | '\u{ffff}') || sign < ' ' && !matches!(sign, '\t' | '\n' | '\r')
}
