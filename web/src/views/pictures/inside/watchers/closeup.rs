//! The watchers' close-up: the last changes, and below them a line for each watcher in its group.

use super::lookup;
use crate::views::pictures::inside::closeup::{CloseUp, CloseUpBuilder, Source};
use account::steps::StepKind;
use engine::{
    etcd::{
        mvcc::{Row, watcher::Watched},
        server::EtcdServer,
    },
    sim::Machine,
};
use figures::{
    options::Choice,
    read::{
        entry::label::{self, Label},
        inside::{
            backend::rows,
            watchers::{Group, is_watched},
        },
    },
    scene::{
        Anchor, Beat, Em, Gauge, Hue, Inner, Layer, Origin, Point, Rect, Shape, Style, Text, Tone,
        columns::{Column, around, columns},
    },
    text::names,
    widgets::{blue_if, last_segment},
};
use model::present::pictures::closeup::{
    focus::short_names,
    watch::{self, Delivery, WatcherRow},
};

const GROUPS: [Group; 3] = [Group::Synced, Group::Unsynced, Group::Victim];
const SMALL_SHEET_HEIGHT: Em = Em(7.8);
/// The columns before and after the revisions. A compact picture has the names above the lines.
const GROUP_WIDTH: Em = Em(12.5);
const NAME_WIDTH: Em = Em(12.0);
const QUEUE_WIDTH: Em = Em(9.4);
const SHORT_NAME_WIDTH: Em = Em(3.8);
const FULL_STAGE: Em = Em(58.0);
/// Holds a word as long as "deployments".
const COLUMN_WIDTH: Em = Em(7.4);
const MIN_COLUMNS: usize = 3;
const LANE_HEIGHT: Em = Em(3.9);
/// The rows of one revision in which a watcher's key is looked for.
const SEARCHED_ROWS: usize = 128;
const ARROW_HEAD: &str = "M-6 -6L6 0L-6 6Z";

struct Lanes<'a> {
    server: &'a EtcdServer,
    /// The newest first.
    watchers: &'a [WatcherRow],
    columns: Vec<Column>,
    capacity: usize,
    rows: Vec<Vec<Row>>,
}

pub fn draw(source: &Source, server: &EtcdServer) -> CloseUp {
    let (text, store) = (&source.words.closeup, server.store());
    let mut watchers = watch::watchers(server);
    watchers.reverse();

    let width = revisions_frame(
        source,
        Rect::from_size(source.size.0, 0).shrink_x(source.theme.line_height),
    )
    .width();
    let capacity = MIN_COLUMNS.max((width / source.theme.px(COLUMN_WIDTH)) as usize);
    let last = source.focus.last_revision(store);
    let held = watchers.iter().filter_map(|it| it.held).take(1);
    // while a queue fills, single changes would only flicker
    let columns = if let [only] = &watchers[..]
        && let Some(first) = only.first_queued
        && only.queued > capacity
    {
        let sent = (first - capacity as i64 / 2..first).filter(|it| *it >= 2);
        around(2, last, &Vec::from_iter(sent.chain(held)))
    } else {
        let subjects = Vec::from_iter([last].into_iter().chain(held));
        let needed = watchers.iter().map(|it| it.held.unwrap_or(it.next)).min().unwrap_or(last);
        let mut wider = columns(2, last, &subjects, capacity + 1);
        // a past that no watcher still needs has no column
        if wider.len() > capacity && wider[0].to < needed {
            wider.split_off(1)
        } else {
            columns(2, last, &subjects, capacity)
        }
    };
    let capacity = capacity.max(columns.len());
    let rows = Vec::from_iter(
        columns
            .iter()
            .map(|it| rows(store, it.to, it.to, if it.is_fold() { 0 } else { SEARCHED_ROWS })),
    );
    let labels = Vec::from_iter(rows.iter().filter_map(|it| it.first()).map(Label::of_row));
    let key = source.choice.key.clone().or_else(|| labels.last()?.key.clone());
    let names = short_names(source.timeline, &labels, &key);
    let mut out = CloseUpBuilder::new(source, &names);

    let (main, small) = out.split(text.lookup, SMALL_SHEET_HEIGHT);
    if let Some(main) = main {
        let body = out.main_sheet(main, text.sent_to_whom, "", source.words.inside.memory);
        Lanes { server, watchers: &watchers, columns, capacity, rows }.draw(&mut out, body);
    }
    if let Some(small) = small {
        lookup::draw(&mut out, server, &watchers, &key.unwrap_or_default(), small);
    }
    let (answer, more) = answer(source, &watchers);
    out.finish(answer, more)
}

/// Names the watchers that are furthest behind.
fn answer(source: &Source, all: &[WatcherRow]) -> (String, String) {
    let (words, text) = (source.words, &source.words.closeup);
    let Some(group) = all.iter().map(|it| it.group).max() else {
        let has_some = |it: &&Machine| {
            it.server
                .as_ref()
                .is_some_and(|it| it.watches().watchable().watchers().next().is_some())
        };
        let others =
            Vec::from_iter(source.timeline.world().machines().filter(has_some).map(|it| it.id));
        let more = if others.is_empty() {
            words.watch.empty.into()
        } else {
            text.watched_at(&names(words.pictures(), &others))
        };
        return (text.no_watchers(source.machine.id), more);
    };
    let count = all.iter().filter(|it| it.group == group).count();
    let answer = match group {
        Group::Synced => text.synced(count),
        Group::Unsynced => text.unsynced(count),
        Group::Victim => text.victims(count),
    };
    (answer, words.watch.group_hint(group).into())
}

fn is_compact(source: &Source) -> bool {
    source.size.0 < source.theme.px(FULL_STAGE)
}

fn revisions_frame(source: &Source, mut row: Rect) -> Rect {
    let theme = source.theme;
    row.take_left(if is_compact(source) {
        theme.px(SHORT_NAME_WIDTH)
    } else {
        theme.px(GROUP_WIDTH) + theme.px(NAME_WIDTH)
    });
    row.take_right(if source.is_narrow() { theme.padding } else { theme.px(QUEUE_WIDTH) });
    row
}

/// Returns the wordings of a watcher's keys.
pub(super) fn watched_wordings(out: &CloseUpBuilder, watched: &Watched) -> Vec<Text> {
    let whole = label::watched(watched);
    let known =
        if let Watched::Key(key) = watched { out.painter.key_wordings(key).next() } else { None };
    known.into_iter().chain([Text::literal(last_segment(&whole))]).collect()
}

impl Lanes<'_> {
    fn cell(&self, out: &CloseUpBuilder, at: usize, row: Rect) -> Rect {
        revisions_frame(out.source, row).column(at, self.capacity)
    }

    /// Returns where the time before a revision ends. Within a fold, that's its middle.
    fn start_of(&self, out: &CloseUpBuilder, revision: i64, row: Rect) -> i32 {
        let at = self.columns.partition_point(|it| it.to < revision);
        let cell = self.cell(out, at, row);
        if self.columns.get(at).is_some_and(|it| it.from < revision) {
            cell.center_x()
        } else {
            cell.left
        }
    }

    fn draw(&self, out: &mut CloseUpBuilder, mut body: Rect) {
        let theme = out.theme;
        let (axis, tiles) =
            (body.take_top(theme.line_height + theme.stroke), body.take_top(theme.tile_height));
        body.take_top(theme.padding);

        // the synced ones keep a lane free for a second one, so that no room changes when it arrives
        let members =
            GROUPS.map(|group| Vec::from_iter(self.watchers.iter().filter(|it| it.group == group)));
        let title = if is_compact(out.source) { theme.line_height + theme.gap } else { 0 };
        let mut spare = (((body.height() - title * GROUPS.len() as i32) / theme.px(LANE_HEIGHT))
            as usize)
            .saturating_sub(GROUPS.len());
        let mut lanes = [1; GROUPS.len()];
        let [synced, unsynced, victims] = members.each_ref().map(Vec::len);
        for (at, wanted) in [synced.max(self.watchers.len().min(2)), unsynced, victims]
            .into_iter()
            .enumerate()
            .rev()
        {
            lanes[at] += wanted.saturating_sub(1).min(spare);
            spare -= lanes[at] - 1;
        }

        let frames = body.bands(lanes.map(|count| (title + theme.tile_height, count as i32)));
        for (at, group) in GROUPS.into_iter().enumerate() {
            let frame = heading(out, group, members[at].len(), lanes[at], frames[at]);
            if group == Group::Unsynced && unsynced == 0 {
                caught_up(out, frame);
            }
            for (lane, watcher) in members[at].iter().take(lanes[at]).rev().enumerate() {
                self.lane(out, watcher, frame.row(lane, lanes[at]));
            }
        }
        self.changes(out, axis, tiles, body);
    }

    fn is_yours(&self, out: &CloseUpBuilder, at: usize) -> bool {
        let focus = out.source.focus;
        focus.is_write()
            && self.rows[at].iter().any(|row| {
                row.revision.main == focus.revision + 1 && Some(&row.kv.key) == focus.key.as_ref()
            })
    }

    /// Names a key with the prefix by which a watcher gets it, if its short name lacks that.
    fn change_lines(&self, out: &CloseUpBuilder, row: &Row, cell: Rect) -> [Text; 2] {
        let [key, value] = out.row_lines(&Label::of_row(row), cell);
        let watcher = self.watchers.iter().find(|it| is_watched(&it.watched, &row.kv.key));
        let prefixed =
            watcher.zip(out.painter.names.key(&row.kv.key).first()).and_then(|(watcher, name)| {
                let keys = label::watched(&watcher.watched);
                let prefix = last_segment(&keys).strip_suffix("/*")?;
                (!name.contains('/')).then(|| Text::literal(format!("{prefix}/{name}")))
            });
        [out.fit(prefixed.into_iter().chain([key]), cell), value]
    }

    fn changes(&self, out: &mut CloseUpBuilder, axis: Rect, tiles: Rect, lanes: Rect) {
        let (theme, words, frame) = (out.theme, out.words, revisions_frame(out.source, tiles));
        let place = Rect { right: frame.left - theme.padding, ..axis };
        out.note("revision", words.storage.revision, place, Anchor::End);
        let place = Rect { left: frame.right + 2 * theme.margin, ..tiles.row(1, 2) };
        out.note("queue", words.closeup.queue, place, Anchor::Start);
        if self.server.store().revision() == 1 {
            let text = words.closeup.no_changes(out.source.machine.id);
            return out.placeholder("no changes", &text, frame);
        }

        for (at, column) in self
            .columns
            .iter()
            .enumerate()
            .filter(|(_, it)| it.from <= self.server.store().revision())
        {
            let (cell, is_yours) = (self.cell(out, at, tiles), self.is_yours(out, at));
            let last = column.to.min(self.server.store().revision());
            let number = out.painter.range(column.from, last, cell.width()).tone(Tone::Muted);
            let own_name = format!("revision {}", column.from);
            out.add(out.label(own_name, [number], axis.with_x_of(cell), Anchor::Middle));

            let name = format!("change {}", column.from);
            let tile = match &self.rows[at][..] {
                _ if column.is_fold() => {
                    let count = last - column.from + 1;
                    out.tile(
                        name,
                        &[
                            Text::literal(count).tone(Tone::Muted),
                            Text::note(words.closeup.revisions),
                        ],
                        Style::Folded,
                        cell,
                    )
                }
                [] => out.tile(name, &[Text::note(words.inside.gone)], Style::Hollow, cell),
                [row] => out.tile(
                    name,
                    &self.change_lines(out, row, cell),
                    if is_yours { Style::Solid } else { Style::Band },
                    cell,
                ),
                _ => out.tile(name, &[Text::words(words.closeup.several)], Style::Band, cell),
            };
            match self.rows[at].first() {
                Some(Row { kv, .. }) => out.choice(
                    tile.hue(blue_if(is_yours)),
                    label::key(&kv.key),
                    Choice { key: Some(kv.key.clone()), ..Choice::default() },
                ),
                None => out.add(tile),
            }
            if is_yours {
                let beam = Rect { top: cell.bottom, bottom: lanes.bottom - theme.gap, ..cell }
                    .shrink_x(theme.stroke);
                let name = format!("beam {}", column.from);
                let element = out.shape(Layer::Lines, name, beam, Shape::Box(0), Style::Veil);
                out.add(element.hue(Hue::You));
            }
        }
    }

    /// Draws a watcher as a line from where it began to where it has come. It moves as a whole.
    fn lane(&self, out: &mut CloseUpBuilder, watcher: &WatcherRow, row: Rect) {
        let (theme, text, id) = (out.theme, &out.words.closeup, watcher.id);
        let line = row.with_height(theme.chip_height + theme.margin).take_top(theme.chip_height);
        let track = revisions_frame(out.source, line);

        name(out, watcher, Rect { right: track.left - theme.line_height, ..line });

        let [start, end] = [watcher.first, watcher.held.unwrap_or(watcher.next)]
            .map(|it| self.start_of(out, it, row));
        let parts = [
            ("track", track.with_height(0), Shape::Box(0), Style::Hollow),
            (
                "done",
                Rect { left: start.min(end - theme.line_height), right: end, ..track }
                    .with_height(theme.stroke + 1),
                Shape::Round,
                Style::Solid,
            ),
            (
                "head",
                Rect::square(Point { x: end, y: track.center_y() }, theme.margin),
                Shape::Sign(ARROW_HEAD),
                Style::Solid,
            ),
        ];
        for (name, rect, shape, style) in parts {
            let name = format!("{name} {id:?}");
            out.add(out.shape(Layer::Ways, name, rect, shape, style).changes(Beat::Store));
        }
        self.events(out, watcher, line);

        let mut clients = out.source.timeline.world().clients();
        let is_paused = clients.any(|it| it.is_paused() && format!("c{}", it.id) == watcher.client);
        let trouble =
            Text::words(if is_paused { text.not_reading } else { "" }).bold().tone(Tone::Alarm);
        let note = match watcher.group {
            Group::Synced if watcher.queued > 0 => text.piling_up(watcher.queued),
            Group::Synced => String::new(),
            Group::Unsynced => text.reads_from(watcher.next),
            Group::Victim => text.waits_for_room.into(),
        };
        let wordings = [
            trouble.clone()
                + Text::note(if is_paused && !note.is_empty() {
                    format!("· {note}")
                } else {
                    note
                }),
            trouble,
        ];
        let place = track.below(theme.line_height + theme.gap);
        let name = format!("note {id:?}");
        out.add(out.label(name, wordings, place, Anchor::Middle).beat(Beat::Store));
        queue(
            out,
            watcher,
            Rect { left: track.right + theme.margin, ..row }
                .shrink_x(theme.margin)
                .with_height(2 * theme.line_height),
        );
    }

    fn events(&self, out: &mut CloseUpBuilder, watcher: &WatcherRow, line: Rect) {
        let text = &out.words.closeup;
        for (at, column) in self.columns.iter().enumerate() {
            let folded = watcher
                .first_queued
                .is_some_and(|it| column.is_fold() && column.has(it))
                .then_some(Delivery::Queued);
            let Some(delivery) = watcher.delivery(self.server, &self.rows[at]).or(folded) else {
                continue;
            };
            let (cell, hue) = (self.cell(out, at, line), blue_if(self.is_yours(out, at)));
            let name = format!("event {:?} {}", watcher.id, column.from);
            let dot = |sign: &str, style| {
                out.theme
                    .tile(
                        out.id(Layer::Badges, &name),
                        &[Text::literal(sign)],
                        style,
                        Rect::square(cell.center(), cell.height()),
                    )
                    .shape(Shape::Round)
            };
            let mark = match delivery {
                Delivery::Sent => dot("✓", Style::Solid).hue(hue).origin(Origin::Copy(
                    out.id(Layer::Elements, format!("change {}", column.from)),
                )),
                Delivery::Due => dot("", Style::Outlined).hue(hue),
                Delivery::Queued => out
                    .pill(&name, Text::words(text.queued), Style::Outlined, cell.center_x(), line)
                    .hue(hue),
                Delivery::Held => out
                    .pill(&name, Text::words(text.held), Style::Solid, cell.center_x(), line)
                    .hue(Hue::Alarm),
            };
            out.add(mark.changes(Beat::Store));
        }
    }
}

/// Draws a group's ground and its name, and returns the room of its lanes.
fn heading(
    out: &mut CloseUpBuilder,
    group: Group,
    count: usize,
    lanes: usize,
    mut frame: Rect,
) -> Rect {
    let (theme, words, name) = (out.theme, out.words, format!("{group:?}"));
    frame.take_bottom(theme.gap);
    let hue = if group == Group::Victim && count > 0 { Hue::Alarm } else { Hue::Grey };
    let ground = out.shape(Layer::Lines, &name, frame, Shape::Box(theme.padding), Style::Soft);
    out.add(ground.hue(hue));

    let (title, rule) = (words.inside.groups[group as usize], words.closeup.group_rule(group));
    let all = if count > lanes { words.inside.in_all(count) } else { String::new() };
    if is_compact(out.source) {
        let place = frame.take_top(theme.line_height + theme.gap).shrink_x(theme.gap);
        out.heading(&name, place, title, rule, &all);
    } else {
        let mut block = frame.align(theme.px(GROUP_WIDTH), theme.tile_height, Anchor::Start);
        block.take_left(theme.margin);
        out.heading(&name, block.row(0, 2), title, &all, "");
        out.note(format!("{name} rule"), rule, block.row(1, 2), Anchor::Start);
    }
    frame
}

/// Says who has left the unsynced ones. That has the first beat, so the events arrive before their watcher moves.
fn caught_up(out: &mut CloseUpBuilder, frame: Rect) {
    let own = out.source.focus.steps.iter().filter(|it| it.member == out.source.machine.id);
    let mut clients = own.filter_map(|step| {
        let StepKind::Notified { client, has_caught_up: true } = step.kind else { return None };
        Some(client)
    });
    if let Some(client) = clients.next() {
        let text = Text::words(out.words.closeup.caught_up(client)).bold().tone(Tone::Hue);
        let line = revisions_frame(out.source, frame).take_bottom(out.theme.chip_height);
        let label = out.label("caught up", [text], line, Anchor::Start);
        out.add(label.hue(Hue::You).beat(Beat::Apply));
    }
}

fn name(out: &mut CloseUpBuilder, watcher: &WatcherRow, mut frame: Rect) {
    let theme = out.theme.heading();
    frame.take_left(if is_compact(out.source) { theme.gap } else { out.theme.px(GROUP_WIDTH) });
    let client = Text::literal(&watcher.client).bold();
    let keys = watched_wordings(out, &watcher.watched).into_iter();
    let wordings = keys.flat_map(|keys| {
        [client.clone() + Text::note(out.words.rows.watches) + keys.clone(), client.clone() + keys]
    });
    let text = theme.fit(wordings.chain([client.clone()]), frame.width());
    let label = theme.label(
        Inner::Watcher(watcher.id).of(out.source.machine.id),
        &text,
        frame,
        Anchor::Start,
    );
    out.add(label.aliases([watcher.keys.clone()]).changes(Beat::Store));
}

fn queue(out: &mut CloseUpBuilder, watcher: &WatcherRow, frame: Rect) {
    let text = &out.words.closeup;
    let is_full = watcher.queued >= watcher.queue_max;

    out.gauge(
        Gauge::Queue(watcher.id),
        frame.row(0, 2),
        (watcher.queued as u64, watcher.queue_max as u64),
        if is_full { Hue::Alarm } else { Hue::Ink },
    );
    let state = match watcher.queued {
        _ if is_full => Text::words(out.words.inside.full).bold().tone(Tone::Alarm),

        0 => Text::note(out.words.inside.empty),
        count => Text::note(text.part_of(count, watcher.queue_max)),
    };
    let name = format!("queue {:?}", watcher.id);
    out.add(out.label(name, [state], frame.row(1, 2), Anchor::Start).changes(Beat::Store));
}
