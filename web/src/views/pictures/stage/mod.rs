//! The picture of the members: the ring, the rows, or one of them from the inside. All three are drawn
//! from the same values and share their elements, so what you follow travels from one to the other.

mod ring_view;
mod table;
mod view;

use crate::views::pictures::{
    handles::HandleBuilder,
    inside, members, modules,
    parts::{FormFactor, LayoutHints, Painter, store},
    ring::{self, Measures, RingOptions},
    roles,
    rows::{self, layout::Columns, terms},
};
use engine::{base::MachineId, sim::World};
use model::{
    present::{
        cluster::frame::Frame,
        pictures::{
            handles::{compaction::Preview, subject},
            parts::{
                Diagram, Disks, Omitted,
                staging::{CardId, is_between_members, stays_inside},
            },
            rows::{
                Opened, Rows, Source,
                log::{Agreement, Chosen},
                terms::Exchange,
            },
        },
    },
    scene::{Em, Gestures, Hue, Origin, Point, Rect, Scene, Theme},
    state::{
        State,
        lab::{Selection, composer::Verb},
        mode::{HandleVisibility, Narrator},
        ui::{Room, level::Level, options::Choice},
    },
    text::Words,
};
pub use ring_view::{other_ring, ring};
pub use table::tables;
pub use view::stage;

/// A narrower stage scrolls.
const MIN_WIDTH: Em = Em(26.0);
/// A smaller ring is cut off.
const MIN_RING_SIZE: Em = Em(10.0);

pub struct Picture {
    pub rows: Rows,
    pub scene: Scene,
    pub gestures: Gestures,
    form_factor: FormFactor,
}

impl Picture {
    /// Returns the picture that the page's state asks for.
    pub fn new(
        words: Words,
        theme: Theme,
        state: &State,
        frame: &Frame,
        disks: &mut Disks,
    ) -> Picture {
        // beside a second run, the ring has only half of the stage
        let room =
            if state.ui.level == Level::Cluster { state.ui.ring_room() } else { state.ui.stage };
        Picture::in_room(
            words,
            theme,
            state,
            frame,
            disks,
            room,
            HandleBuilder::new(words, state, frame),
        )
    }

    /// The same in any room. The ring stands in for a tool.
    pub fn in_room(
        words: Words,
        theme: Theme,
        state: &State,
        frame: &Frame,
        disks: &mut Disks,
        room: Room,
        handles: Option<HandleBuilder>,
    ) -> Picture {
        let (State { lab, ui, .. }, mode) = (state, state.mode());
        let world = lab.timeline().world();
        let key = ui.options.choice.key.clone().or(lab.composer.key.clone());
        let omitted = Omitted::on_stage(state);
        let source = Source {
            choice: &Choice { key, ..ui.options.choice },
            revision: lab.composer.revision(world),
            opened: opened(state),
            compaction: Preview::new(world, &lab.composer)
                .filter(|it| !it.is_too_old())
                .map(|it| it.at),
            ..Source::on_stage(state, frame)
        };

        let is_ring = matches!(ui.level, Level::Cluster | Level::Tool(_));
        let min_width = if is_ring { 0 } else { theme.px(MIN_WIDTH) };
        let stage = Rect::from_size((room.width as i32).max(min_width), room.height as i32);
        let subjects = match state.member() {
            Some(member) if mode.step.directs_picture => subjects_of_lesson(world, member),
            _ if lab.composer.verb == Some(Verb::Watch) => &[CardId::Watchers],
            _ => &[],
        };
        let is_left_of_stage = |(x, _): &(i32, i32)| *x <= 0;
        let hints = LayoutHints {
            prompt: room.prompt.filter(is_left_of_stage).map(|(x, y)| Point { x, y }),
            half: ui.options.half,
            endpoint: state.endpoint(),
            subjects,
            // a “what if” doesn't rebuild a slide, or a picture with parts left out
            is_guided: mode.is_staged()
                || mode.is_figure && ui.presenting
                || mode.step.directs_picture && !omitted.is_empty(),
            is_figure: mode.is_figure,
            is_slide: mode.is_slide || mode.narrator == Narrator::Editor,
            omitted,
            ..LayoutHints::new(theme, stage, world)
        };

        let disks = disks.of_record(lab.record_id);
        let mut picture = if let (Level::Cluster, Some(lone)) = (ui.level, omitted.lone_store) {
            let (rows, scene) = store::figure::draw(words, &source, &hints, lone, disks);
            Picture::of_store(rows, scene, handles)
        } else if let Some(diagram) = omitted.diagram {
            Picture::draw_diagram(diagram, words, &source, &hints, disks, handles)
        } else if is_ring {
            let selection = ui.member_menu.map_or(lab.selection, Selection::Member);
            let options = RingOptions { selection, ..RingOptions::default() };
            Picture::draw_ring(words, &source, &hints, options, disks, handles)
        } else if ui.level == Level::Terms {
            Picture::draw_terms(words, &source, &hints, disks)
        } else {
            Picture::draw(words, &source, &hints, disks, handles)
        };

        if omitted.terms {
            use_first_hue(&mut picture.scene);
        }
        picture
    }

    /// Reads as much of the members as the ring holds, and draws it.
    pub fn draw_ring(
        words: Words,
        source: &Source,
        hints: &LayoutHints,
        options: RingOptions,
        disks: &mut Disks,
        mut handles: Option<HandleBuilder>,
    ) -> Picture {
        let least = hints.theme.px(MIN_RING_SIZE);
        let mut hints =
            LayoutHints { stage: hints.stage.union(Rect::from_size(least, least)), ..*hints };
        if ring::is_triangle(hints.omitted, source.frame.members.len()) {
            hints = hints.filling_slide(|theme| ring::triangle_height(theme, hints.stage.width()));
        }
        let hints = &hints;
        // only the rows can choose an index
        let source = &Source { choice: &Choice { at: None, ..source.choice.clone() }, ..*source };

        let measures = Measures::new(hints, source.frame, options.is_miniature);
        let rows = if measures.is_triangle {
            Rows::read_figure(source, measures.capacity, disks)
        } else {
            Rows::read_with_stores(source, measures.capacity, measures.store_keys, disks)
        };
        let painter = Painter { theme: hints.theme, words, names: &rows.short_names() };
        let scene =
            ring::scene(painter, source, &rows, hints, (options, measures), handles.as_mut());
        let gestures = handles.map(|handles| handles.gestures).unwrap_or_default();
        Picture { rows, scene, gestures, form_factor: FormFactor::Wide }
    }

    /// Gives a store that is alone the menus of its keys and revisions.
    fn of_store(rows: Rows, mut scene: Scene, handles: Option<HandleBuilder>) -> Picture {
        let mut gestures = Gestures::default();
        if let Some(mut handles) = handles.filter(|it| it.visibility != HandleVisibility::Unseen) {
            handles.subjects(&mut scene);
            gestures = handles.gestures;
        }
        Picture { rows, scene, gestures, form_factor: FormFactor::Wide }
    }

    /// Draws a picture that only lessons have.
    pub fn draw_diagram(
        diagram: Diagram,
        words: Words,
        source: &Source,
        hints: &LayoutHints,
        disks: &mut Disks,
        mut handles: Option<HandleBuilder>,
    ) -> Picture {
        let draw = match diagram {
            Diagram::Roles => roles::draw,
            Diagram::Members => members::draw,
            Diagram::Modules => modules::draw,
        };
        let (rows, scene) = draw(words, source, hints, disks, handles.as_mut());
        let gestures = handles.map(|handles| handles.gestures).unwrap_or_default();
        Picture { rows, scene, gestures, form_factor: FormFactor::Wide }
    }

    /// Draws the logs alone. They have no handles.
    pub fn draw_terms(
        words: Words,
        source: &Source,
        hints: &LayoutHints,
        disks: &mut Disks,
    ) -> Picture {
        let exchange = Exchange::of_source(source);
        let columns = terms::Columns::new(hints);
        let rows = Rows::read_terms(source, &exchange, columns.capacity, disks);
        let painter = Painter { theme: hints.theme, words, names: &rows.short_names() };
        let scene = terms::scene(painter, &rows, &exchange, &columns);
        Picture { rows, scene, gestures: Gestures::default(), form_factor: columns.form_factor() }
    }

    /// Decides how many columns fit, reads that much of the members, and draws it.
    pub fn draw(
        words: Words,
        source: &Source,
        hints: &LayoutHints,
        disks: &mut Disks,
        mut handles: Option<HandleBuilder>,
    ) -> Picture {
        let is_machine = hints.is_figure && rows::figure::is_machine(hints.omitted);
        let opened =
            source.opened.filter(|it| shows_cards(it) && !(is_machine && it.story.is_none()));
        let (scene, rows, form_factor) = if let Some(opened) = opened {
            let layout = inside::Layout::new(hints, opened, source.timeline.world());
            let rows = Rows::read(source, layout.capacity, disks);
            let painter = Painter { theme: layout.theme, words, names: &rows.short_names() };
            let scene = inside::scene(painter, source, &rows, &layout, hints, handles.as_mut());
            (scene, rows, layout.form_factor)
        } else if hints.is_figure {
            let (rows, scene) = rows::figure::draw(words, source, hints, disks, handles.as_mut());
            (scene, rows, FormFactor::Wide)
        } else {
            let hints = &hints.grown(|it| rows::layout::fits(it, source.frame.members.len()));
            let theme = hints.theme;
            let columns = Columns::new(hints);
            let rows = Rows::read(source, columns.capacity, disks);
            let painter = Painter { theme, words, names: &rows.short_names() };
            (
                rows::scene(painter, source, &rows, &columns, hints, handles.as_mut()),
                rows,
                columns.form_factor,
            )
        };

        let mut gestures = handles.map(|handles| handles.gestures).unwrap_or_default();
        if let [Chosen { index, term, .. }] = rows.chosen[..] {
            gestures.chosen = Some(subject::of_entry(source.timeline, index, term));
        }
        Picture { rows, scene, gestures, form_factor }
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

/// Returns the level that is on the stage. A member's story is in the rows while it's between members.
pub fn shown_level(state: &State) -> Level {
    let has_cards = Omitted::on_stage(state).diagram.is_none();
    if has_cards && opened(state).is_some_and(|opened| !shows_cards(&opened)) {
        Level::Rows
    } else {
        state.ui.level
    }
}

fn shows_cards(opened: &Opened) -> bool {
    opened.story.is_none_or(|(story, done)| {
        !is_between_members(story, done) || opened.prefers_cards && stays_inside(story, done)
    })
}

fn opened(state: &State) -> Option<Opened<'_>> {
    if state.ui.level != Level::Member {
        return None;
    }
    let member = state.member()?;
    let mode = state.mode();
    let story_cursor = mode.story.filter(|it| it.story.member == member);
    Some(Opened {
        member,
        story: story_cursor.map(|it| (&it.story, it.done)),
        prefers_cards: mode.plot.is_some(),
    })
}

/// Returns the cards that a lesson opens a member for, if it tells no story. For the logs it would
/// show the rows, and it only sets up watchers or leases in order to talk about them.
fn subjects_of_lesson(world: &World, member: MachineId) -> &'static [CardId] {
    let Some(server) = world.machine(member).and_then(|machine| machine.server.as_ref()) else {
        return &[CardId::Database, CardId::Wal];
    };
    if server.watches().watchable().watchers().next().is_some() {
        &[CardId::Watchers, CardId::Database]
    } else if !server.lessor().is_empty() {
        &[CardId::Leases, CardId::Keys]
    } else {
        &[CardId::Keys, CardId::Database]
    }
}

/// Returns in one sentence how far the logs agree.
pub fn summary(words: Words, agreement: Agreement) -> String {
    let text = &words.rows;
    match agreement {
        Agreement::Separate => text.separate.into(),
        Agreement::Differ(index) => text.logs_differ(index),
        Agreement::Shorter { member, entries } => text.shorter(entries, member),
        Agreement::Uncommitted(entries) => text.uncommitted(entries),
        Agreement::Equal => text.logs_equal.into(),
        Agreement::KnownEqual => text.known_equal.into(),
    }
}
