//! The member list, with its majority and the members to spare.
//!
//! ```text
//!  (OK)   (n1)  (n2)   (n3)     [n4]
//!  you    [dog] [dog]  [cat]    ┆   ┆
//!         └─────────┘  └───┘
//!        a majority: 2  to spare: 1  learner
//! ```

use super::LayoutHints;
use crate::{
    omitted::Omitted,
    read::{
        Row, Rows, Source,
        disks::Disks,
        members::{ListedMember, MemberList},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Hue, Layer, Rect, Scene, Style, TYPE_SIZE, Text,
        Theme, Tone,
    },
    text::Words,
    widgets::{
        Bubble, ClientFrames, EntryTile, Face, Member, Painter, detail_id,
        member::{Mark, Timer},
        missing_entry,
    },
};
use account::{
    cluster::frame::{Role, Standing},
    request::{Progress, Wait},
};
use engine::base::NOWHERE;

/// The type follows the stage's width, from a phone to a slide.
const WIDTH_IN_LETTERS: i32 = 52;
const MIN_TYPE_SIZE: i32 = 14;
const MAX_TYPE_SIZE: i32 = 24;
/// On a narrower stage, you stand above the members.
const BESIDE_WIDTH: i32 = 560;

/// The lines, from the top down.
const CLIENT_HEIGHT: Em = Em(3.8);
const HEAD_HEIGHT: Em = Em(2.7);
const DIAMETER: Em = Em(3.5);
const TILE: Em = Em(2.9);
const BRACKET_HEIGHT: Em = Em(1.3);
const WORDS_HEIGHT: Em = Em(3.3);

const CLIENT_WIDTH: Em = Em(9.6);
const MAX_PITCH: Em = Em(6.4);

struct Figure<'a> {
    painter: Painter<'a>,
    rows: &'a Rows,
    list: MemberList,
    /// Each listed member's column, from the words above it down to its tile.
    columns: Vec<Rect>,
    /// The room for the brackets and their words.
    footer: Rect,
}

fn themes(base: &Theme, width: i32) -> impl Iterator<Item = Theme> {
    let largest = (width / WIDTH_IN_LETTERS).clamp(MIN_TYPE_SIZE, MAX_TYPE_SIZE);
    (TYPE_SIZE..=largest).rev().map(|size| base.with_type_size(size))
}

fn height_in(theme: &Theme, omitted: Omitted, width: i32) -> i32 {
    let is_above = omitted.shows_any_client() && width < BESIDE_WIDTH;
    let lines = [HEAD_HEIGHT, DIAMETER, TILE, BRACKET_HEIGHT, WORDS_HEIGHT, CLIENT_HEIGHT];
    let lines = lines.into_iter().take(lines.len() - usize::from(!is_above));
    lines.map(|line| theme.px(line)).sum::<i32>() + theme.padding
}

/// Returns the height of the stage that the figure asks for.
pub fn height(theme: &Theme, omitted: Omitted, width: i32) -> i32 {
    height_in(&themes(theme, width).next().unwrap_or(*theme), omitted, width)
}

pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    disks: &mut Disks,
) -> (Rows, Scene) {
    let rows = Rows::read_members(source, disks);
    let list = MemberList::read(source, &rows, disks);

    let (omitted, (width, height)) = (rows.omitted, hints.stage.size());
    let fits = |theme: &Theme| height_in(theme, omitted, width) <= height;
    let theme = themes(&hints.theme, width).find(fits).unwrap_or(hints.theme);
    let painter = Painter { theme, words, names: &rows.short_names() };
    let mut scene = Scene { width, height, elements: Vec::new() };

    let mut rest = hints.stage.with_height(height_in(&theme, omitted, width));
    let footer = rest.take_bottom(theme.px(BRACKET_HEIGHT) + theme.px(WORDS_HEIGHT));
    if omitted.shows_any_client() {
        let frames = client_frames(&theme, &mut rest);
        client(&painter, &rows, &mut scene, &frames);
    }
    let columns = columns(&theme, &list, rest, hints.stage.center_x());

    let figure = Figure { painter, rows: &rows, list, columns, footer };
    for (nth, member) in figure.list.members.iter().enumerate() {
        figure.member(&mut scene, nth, member);
    }
    figure.brackets(&mut scene);
    (rows, scene)
}

/// Takes the client's room from the left, or on a phone from the top.
fn client_frames(theme: &Theme, rest: &mut Rect) -> ClientFrames {
    if rest.width() >= BESIDE_WIDTH {
        let mut frame = rest.take_left(theme.px(CLIENT_WIDTH));
        frame.take_top(theme.gap);
        return ClientFrames::tall(theme, frame.take_top(theme.px(ClientFrames::TALL_HEIGHT)));
    }
    let mut line = rest.take_top(theme.px(CLIENT_HEIGHT));
    let name = line.take_bottom(theme.line_height);
    line.take_left(theme.padding);
    let figure = line.take_left(line.height());
    line.take_left(theme.padding);
    let bubble = line.with_height(theme.button_height + theme.gap);
    ClientFrames { figure, name: name.with_x_of(figure), bubble, outlet: figure.right_center() }
}

/// Draws the first client that has a request, or else you.
fn client(painter: &Painter, rows: &Rows, scene: &mut Scene, frames: &ClientFrames) {
    let clients = &rows.clients;
    let asking = clients.iter().find(|it| it.request.is_some());
    let Some(mut client) = asking.or(clients.first()).cloned() else { return };
    // there's no wire on which it could travel
    if let Some(request) = client.request.as_mut().filter(|it| !it.has_ended()) {
        request.progress = Progress::Waiting(Wait::Other);
    }
    frames.draw(painter, scene, Bubble { rows, client: &client });
}

/// Returns the members' columns, as near to `center_x` as the frame allows. Learners stand apart.
fn columns(theme: &Theme, list: &MemberList, frame: Rect, center_x: i32) -> Vec<Rect> {
    let count = list.members.len();
    let apart = if count > list.voters { theme.line_height } else { 0 };
    let frame = frame.shrink_x(theme.gap);
    let pitch = ((frame.width() - apart) / count.max(1) as i32).min(theme.px(MAX_PITCH));
    let width = pitch * count as i32 + apart;
    let mut all = Rect::around(center_x, frame.center_y(), width, frame.height()).clamp_x(frame);
    let column = |nth| {
        all.take_left(if nth == list.voters { apart } else { 0 });
        all.take_left(pitch)
    };
    (0..count).map(column).collect()
}

impl Figure<'_> {
    fn member(&self, scene: &mut Scene, nth: usize, member: &ListedMember) {
        let (painter, theme, view) = (&self.painter, &self.painter.theme, &member.view);
        let column = self.columns[nth];
        let mut rest = column;
        let diameter = theme.px(DIAMETER).min(column.width() - theme.gap);
        let side = theme.px(TILE).min(diameter);
        let tile = rest.take_bottom(side);
        rest.take_bottom(theme.padding);
        let circle = rest.take_bottom(diameter).at_most(diameter, diameter);

        let mut marks = Vec::new();
        if let Some(row) = self.rows.row(view.id) {
            let row = Row { member: view.clone(), ..row.clone() };
            marks = Mark::of(&row, view.runs() && !member.is_present);
            Member {
                marks: marks.clone(),
                timer: Timer::Never,
                ..Member::button(painter.words, &row)
            }
            .draw(painter, scene, circle);
            marks.extend(view.paused.then_some(Mark::Paused));
        } else {
            let mut circle = Member::new(view).body(circle);
            if view.id == NOWHERE {
                circle.id = detail_id(Layer::Elements, "member", nth).shared();
                circle.captions[0].text = "?".into();
            }
            scene.add(circle);
        }
        if view.id == NOWHERE {
            return;
        }

        let (small, text) = (theme.with_type_size(theme.type_size - 2), &painter.words.stage);
        let mut wordings = Vec::from_iter(marks.iter().map(|mark| mark.name(painter.words)));
        if view.standing == Standing::Awaited {
            wordings = [text.awaited, text.awaited_short].map(Text::note).into();
        }
        rest.take_bottom(if view.role == Role::Leader { theme.line_height } else { theme.gap });
        let (note, line) =
            (small.fit(wordings, column.width()), rest.take_bottom(theme.line_height));
        scene.add(small.label(ElementKind::Note.of(view.id), &note, line, Anchor::Middle));
        scene.add(self.write(member, tile));
    }

    /// Returns a member's newest write, or the empty place for one.
    fn write(&self, member: &ListedMember, frame: Rect) -> Element {
        let (painter, theme, view) = (&self.painter, &self.painter.theme, &member.view);
        let side = frame.height();
        let Some((entry, safety)) = &member.write else {
            let (id, rect) = (ElementKind::Missing.of(view.id), frame.at_most(side, side));
            return missing_entry(painter, id, Vec::new(), rect);
        };

        let most = (frame.width() - theme.gap).max(side);
        let tile = EntryTile {
            entry,
            safety: *safety,
            face: Face::Value,
            is_down: view.role == Role::Crashed,
        };
        let id = ElementKind::Entry { index: entry.index, term: entry.term }.of(view.id);
        tile.element(painter, id, frame.at_most(tile.width(painter, side).min(most), side))
            .changes(Beat::Commit)
    }

    fn brackets(&self, scene: &mut Scene) {
        let (theme, text, list) = (&self.painter.theme, &self.painter.words.ring, &self.list);
        let (majority, missing) = (list.majority, list.missing());
        let enough =
            if list.is_joint { text.two_majorities(majority) } else { text.a_majority(majority) };
        let hue = if missing > 0 { Hue::Alarm } else { Hue::You };
        let groups = [
            (0..majority, enough, hue),
            (majority..list.voters, text.to_spare(list.voters - majority), Hue::Grey),
            (list.voters..self.columns.len(), self.painter.words.stage.learner.into(), Hue::Grey),
        ];

        let mut rest = self.footer;
        let line = rest.take_top(theme.px(BRACKET_HEIGHT));
        let words_line = rest.take_top(theme.button_height);
        let mut labels = Vec::new();
        for (nth, (range, words, hue)) in groups.into_iter().enumerate() {
            let has_bracket = range.start < list.voters;
            let Some(span) = self.columns[range].iter().copied().reduce(Rect::union) else {
                continue;
            };
            if has_bracket {
                let inset = (self.columns[0].width() - theme.px(DIAMETER)) / 2 - theme.radius;
                let Rect { left, right, .. } = span.shrink_x(inset.max(theme.gap));
                let path = format!("M{left} {}V{}H{right}V{0}", line.center_y(), line.bottom);
                let id = detail_id(Layer::Lines, "bracket", nth).shared();
                scene.add(Element::path(id, path, Style::Line).hue(hue).classes("bracket"));
            }
            let tone = if hue == Hue::Grey { Tone::Muted } else { Tone::Hue };
            let (id, words) = (detail_id(Layer::Elements, "bracket", nth), Text::words(words));
            let frame = words_line.with_x_of(span);
            let label = theme.label(id.shared(), &words.bold().tone(tone), frame, Anchor::Middle);
            labels.push(label.hue(hue));
        }
        spread(&mut labels, words_line, theme.padding);

        if let Some(first) = labels.first().filter(|_| missing > 0) {
            let words = Text::words(text.missing(missing)).bold().tone(Tone::Alarm);
            let id = detail_id(Layer::Elements, "missing", 0).shared();
            let frame = rest.take_top(theme.line_height).with_x_of(first.rect);
            scene.add(theme.label(id, &words, frame, Anchor::Middle));
        }
        scene.elements.extend(labels);
    }
}

/// Moves labels apart, and into their line. Words can be wider than their bracket.
fn spread(labels: &mut [Element], line: Rect, gap: i32) {
    let mut free = line;
    let mut needed: i32 = labels.iter().map(|it| it.rect.width() + gap).sum();
    for label in labels {
        needed -= label.rect.width() + gap;
        label.rect = label.rect.clamp_x(Rect { right: line.right - needed, ..free });
        free.left = label.rect.right + gap;
    }
}
