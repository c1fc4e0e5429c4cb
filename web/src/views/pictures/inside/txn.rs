//! A transaction's close-up: its place in the log, what its comparisons found, and the branch that it
//! took. Two that race stand side by side.

use crate::views::pictures::{
    details::{Detail, cells},
    inside::closeup::{CloseUp, CloseUpBuilder, Source},
};
use account::Part;
use engine::{
    etcd::{
        mvcc::{Row, Store},
        server::{Compare, EtcdServer, Operand},
    },
    lab::script::TERMINAL,
};
use figures::{
    options::Choice,
    read::entry::{
        content as entry,
        label::{self, Label},
    },
    scene::{Anchor, Beat, CubicBezier, Em, Hue, Layer, Point, Rect, Shape, Style, Text, Tone},
    widgets::{EntryTile, Face},
};
use model::{
    present::pictures::closeup::{
        focus::short_names,
        txn::{Decision, Found, Txn, last_up_to},
    },
    text::Words,
};

const ENTRY_WIDTH: Em = Em(12.0);
const TITLE_WIDTH: Em = Em(6.5);
const CONDITION_WIDTH: Em = Em(29.0);
const PAIR_WIDTH: Em = Em(42.0);
const DIAGRAM_WIDTH: Em = Em(44.0);
/// The most requests of a branch, and comparisons, that get a short name.
const NAMED: usize = 4;
const FOUND_LETTERS: usize = 16;

pub(super) fn draw(source: &Source, server: &EtcdServer) -> CloseUp {
    let (words, text, theme) = (source.words, &source.words.closeup, source.theme);
    let all = Txn::read(source.timeline, source.steps, source.machine, source.choice);
    let Some(last) = all.last() else {
        return source.draw_empty(
            Part::Txn,
            text.no_txn(source.machine.id),
            text.txn_more,
            text.no_txn_hint,
        );
    };
    let txns = if source.size.0 < theme.px(PAIR_WIDTH) { &all[all.len() - 1..] } else { &all[..] };

    let stored = stored(last, server.store());
    let requests = all
        .iter()
        .flat_map(|txn| [true, false].map(|it| txn.branch(it)))
        .flat_map(|it| it.into_iter().take(NAMED));
    let labels = Vec::from_iter(requests.chain(stored.iter().map(Label::of_row)));
    let names = short_names(
        source.timeline,
        &labels,
        last.request.compare.iter().take(NAMED).map(|it| &it.key),
    );
    let mut out = CloseUpBuilder::new(source, &names);

    let gap = (theme.margin, 0);
    let [top, _, middle, _, bottom] = out.stage.bands([
        (theme.tile_height, 2),
        gap,
        (5 * theme.tile_height, 11),
        gap,
        (theme.tile_height, 5),
    ]);
    log(&mut out, server, txns, top);
    let mut line = bottom.with_x_of(out.ground("store", bottom));
    out.heading("store", line.take_left(theme.px(TITLE_WIDTH)), text.the_store, "", "");
    let band = line.with_height((line.height() - theme.margin).min(theme.tile_height));
    let mut life = band;

    for (at, txn) in txns.iter().enumerate() {
        let sheet = middle.shrink_x(-theme.gap).column(at, txns.len()).shrink_x(theme.gap);
        let order = if txns.len() > 1 { [text.applied_first, text.applied_second][at] } else { "" };
        let diagram = Diagram::new(words, server, txn, at == 0);
        let body = diagram.sheet(&mut out, server, order, sheet);
        diagram.draw(&mut out, server.store(), body, band);

        // the value begins where its write lands
        if let Some((decision, row)) = txn.decision.as_ref().zip(stored.as_ref())
            && decision.made == Some(row.kv.mod_revision)
            && !source.is_narrow()
        {
            life.left = life.left.max(
                body.column(usize::from(decision.failed.is_some()), 2).center_x()
                    - band.height() / 2,
            );
        }
    }
    store(&mut out, last, stored.as_ref(), server.store(), life);
    out.finish(answer(words, last), if all.len() > 1 { text.race_more } else { text.txn_more })
}

fn title(words: Words, txn: &Txn) -> String {
    txn.index.map_or(words.closeup.no_entry.into(), |index| words.closeup.entry(index))
}

fn answer(words: Words, txn: &Txn) -> &'static str {
    let text = &words.closeup;
    match &txn.decision {
        None if txn.index.is_none() => text.txn_unanswered,
        None => text.txn_undecided,
        Some(decision) if decision.is_refused => text.txn_refused,
        Some(decision) if decision.failed.is_some() => text.took_else,
        Some(_) => text.took_then,
    }
}

/// Returns the revision after a transaction, or the store's own until it's applied.
fn revision_after(txn: &Txn, store: &Store) -> i64 {
    txn.decision.as_ref().map_or(store.revision(), |it| it.made.unwrap_or(it.before))
}

fn stored(txn: &Txn, store: &Store) -> Option<Row> {
    store.row(store.key_index(&txn.key()?)?.get(revision_after(txn, store))?.modified)
}

/// Draws each transaction's entry above its sheet, and the way to the transaction before.
fn log(out: &mut CloseUpBuilder, server: &EtcdServer, txns: &[Txn], sheet: Rect) {
    let (theme, source) = (out.theme, out.source);
    let mut line = sheet.with_x_of(out.ground("log", sheet));
    out.heading("log", line.take_left(theme.px(TITLE_WIDTH)), out.words.inside.log, "", "");
    let mut previous: Option<Rect> = None;
    for (at, txn) in txns.iter().enumerate() {
        let Some((entry, safety)) =
            txn.index.and_then(|it| source.focus.entry(source.timeline, server, it))
        else {
            continue;
        };
        let rect = sheet.column(at, txns.len()).at_most(
            theme.px(ENTRY_WIDTH).min(sheet.width() / 6).max(theme.px(TITLE_WIDTH)),
            theme.tile_height - theme.gap,
        );
        let name = format!("entry {}", entry.index);
        let element = EntryTile::new(&entry, safety, Face::KeyAndValue).element(
            &out.painter,
            out.id(Layer::Elements, &name),
            rect,
        );
        let stem = CubicBezier::straight(
            rect.center_bottom(),
            Point { x: rect.center_x(), y: sheet.bottom + theme.margin },
        );
        out.add(out.line(name, Shape::Curve(stem), Style::Line).hue(element.hue));
        out.add(element);

        if let Some(before) = previous.replace(rect) {
            let between =
                Rect { left: before.right, right: rect.left, ..rect }.shrink_x(theme.padding);
            let shape = Shape::Connector(vec![between.left_center(), between.right_center()]);
            out.add(out.line("order", shape, Style::Thin).hue(Hue::Grey));
            out.note("order", out.words.closeup.one_after_other, between.row(0, 2), Anchor::Middle);
        }
    }

    let before = txns.first().and_then(|it| it.index).and_then(|it| last_up_to(server, it - 1));
    if before.is_some() || source.choice.at.is_some() {
        let name = if before.is_some() { out.words.inspect.older } else { out.words.inspect.newer };
        out.link(
            name,
            line,
            Anchor::End,
            Choice { at: before.map(|it| it as i64), ..Choice::default() },
        );
    }
}

/// Draws the key as it is after a transaction.
fn store(out: &mut CloseUpBuilder, txn: &Txn, row: Option<&Row>, store: &Store, mut band: Rect) {
    let (theme, text) = (out.theme.heading(), &out.words.closeup);
    let Some(key) = txn.key() else { return };
    let shape = Shape::Capsule { is_start_open: false, is_end_open: true };
    let Some(row) = row else {
        let why = if revision_after(txn, store) < store.compact_revision() {
            text.found_compacted
        } else {
            text.no_such_key
        };
        let content =
            out.fit(out.painter.key_wordings(&key).map(|it| it.bold() + Text::note(why)), band);
        return out.add(out.tile("no key", &[content], Style::Hollow, band).shape(shape));
    };

    let life =
        out.shape(Layer::Frames, format!("key at {}", row.revision), band, shape, Style::Band);
    let number = Text::literal(row.revision.main).bold();
    let dot = band
        .take_left(band.height().max(theme.width(&number) + theme.line_height))
        .expand(-theme.gap);
    let value = theme.fit(
        out.painter.label_wordings(&Label::of_row(row)).into_iter().map(Text::bold),
        band.width() - theme.margin,
    );
    out.add(theme.write(life, &value, band.shrink_x(theme.gap), Anchor::Start).beat(Beat::Apply));
    let dot = theme.tile(out.id(Layer::Elements, row.revision), &[number], Style::Sheet, dot);
    out.add(dot.shape(Shape::Round).beat(Beat::Apply));
}

/// Says what a comparison found.
fn finding(words: Words, compare: &Compare, found: &Found) -> String {
    let text = &words.closeup;
    match found {
        Found::Key(kv) => match compare.words().1 {
            "create" => text.found_create(kv.create_revision),
            "mod" => text.found_mod(kv.mod_revision),
            "lease" => text.found_lease(&format!("{:x}", kv.lease)),
            "version" => text.found_version(kv.version),
            _ => text.found_value(&entry::text(&kv.value, FOUND_LETTERS)),
        },
        Found::Missing => text.found_nothing.into(),
        Found::Range => text.found_keys.into(),
        Found::Compacted => text.found_compacted.into(),
        Found::Skipped => text.found_skipped.into(),
    }
}

pub(super) fn table(source: &Source, store: &Store) -> Vec<Detail> {
    let (words, text) = (source.words, &source.words.closeup);
    let mut details = vec![Detail::Line(text.txn_more.into())];
    for txn in Txn::read(source.timeline, source.steps, source.machine, source.choice) {
        let compares = txn.request.compare.iter().enumerate().map(|(at, compare)| {
            cells![
                text.only_if,
                compare,
                txn.found(at, store).map(|it| finding(words, compare, &it)).unwrap_or_default()
            ]
        });
        let branches =
            [(text.then, true), (text.otherwise, false)].into_iter().flat_map(|(name, is_then)| {
                txn.branch(is_then).into_iter().map(move |it| cells![name, it.line(), ""])
            });
        details.extend([
            Detail::Title(title(words, &txn)),
            Detail::Line(answer(words, &txn).into()),
            Detail::Table(
                vec![text.txn_part, words.raft.content, text.found],
                compares.chain(branches).collect(),
            ),
        ]);
    }
    details
}

/// One transaction as a fork.
struct Diagram<'a> {
    txn: &'a Txn,
    name: String,
    hue: Hue,
    /// When it compares, and when its branch runs.
    beats: [Beat; 2],
}

impl<'a> Diagram<'a> {
    fn new(words: Words, server: &EtcdServer, txn: &'a Txn, is_first: bool) -> Diagram<'a> {
        let term = txn.index.map_or(0, |it| server.raft().raft.raft_log.term_or_zero(it));
        Diagram {
            txn,
            name: title(words, txn),
            hue: if txn.client == Some(TERMINAL) { Hue::You } else { Hue::Term(term) },
            beats: if is_first {
                [Beat::Commit, Beat::Apply]
            } else {
                [Beat::Notify, Beat::Answer]
            },
        }
    }

    fn sheet(
        &self,
        out: &mut CloseUpBuilder,
        server: &EtcdServer,
        order: &str,
        rect: Rect,
    ) -> Rect {
        let text = &out.words.closeup;
        let whose = self
            .txn
            .client
            .map(|it| if it == TERMINAL { text.yours.into() } else { text.sent_by(it) });
        let state = match self.txn.decision {
            None if self.txn.index > Some(server.applied()) => text.not_applied,
            None => text.not_recorded,
            Some(_) => order,
        };
        let body = out.sheet(&self.name, rect, &self.name, &whose.unwrap_or_default(), state);
        body.at_most(out.theme.px(DIAGRAM_WIDTH), body.height())
    }

    fn draw(&self, out: &mut CloseUpBuilder, store: &Store, body: Rect, band: Rect) {
        let (theme, text) = (out.theme, &out.words.closeup);
        let [condition, fork, branches, outcome] = body.bands([
            (
                2 * theme.tile_height - theme.padding,
                2 * self.txn.request.compare.len().clamp(1, NAMED) as i32 + 1,
            ),
            (theme.button_height, 3),
            (theme.request_height, 1),
            (theme.chip_height, 1),
        ]);
        let condition = condition.at_most(theme.px(CONDITION_WIDTH), condition.height());
        let element = out.shape(
            Layer::Frames,
            &self.name,
            condition,
            Shape::Box(theme.card_radius),
            Style::Folded,
        );
        out.add(element);
        self.compares(out, store, condition.expand(-theme.gap));

        for (side, (is_then, answer)) in
            [(true, text.yes), (false, text.no)].into_iter().enumerate()
        {
            let decision = self.txn.decision.as_ref().filter(|it| it.failed.is_none() == is_then);
            let (cell, name) =
                (branches.column(side, 2).shrink_x(theme.padding), format!("{} {side}", self.name));
            let way = CubicBezier::vertical(
                condition.center_bottom(),
                cell.expand(theme.stroke).center_top(),
            );
            let (shape, style, tone) = if decision.is_some() {
                (Shape::Arrow(way), Style::Line, Tone::Hue)
            } else {
                (Shape::Curve(way), Style::Hollow, Tone::Muted)
            };
            out.add(out.line(&name, shape, style).hue(self.hue).changes(self.beats[1]));
            let beside = fork.with_x_of(cell.column(side, 2)).shrink_x(theme.margin);
            let anchor = if is_then { Anchor::End } else { Anchor::Start };
            let wordings = [Text::words(answer).bold().tone(tone)];
            let own_name = format!("answer {name}");
            let label = out.label(own_name, wordings, beside, anchor);
            out.add(label.hue(self.hue).changes(self.beats[1]));

            let lines = Vec::from_iter(
                self.branch_lines(out, is_then, cell)
                    .into_iter()
                    .map(|it| it.emphasis(if decision.is_some() { Tone::Ink } else { tone })),
            );
            let style = match decision {
                Some(decision) if decision.made.is_some() => Style::Tinted,
                Some(_) => Style::Outlined,
                None => Style::Hollow,
            };
            out.add(out.tile(name, &lines, style, cell).hue(self.hue).changes(self.beats[1]));
            if let Some(decision) = decision {
                self.outcome(out, decision, cell, outcome, band);
            }
        }
    }

    fn branch_lines(&self, out: &CloseUpBuilder, is_then: bool, cell: Rect) -> Vec<Text> {
        let (text, requests) = (&out.words.closeup, self.txn.branch(is_then));
        let room = ((cell.height() / out.theme.line_height) as usize - 1).min(NAMED);
        let shown = if requests.len() > room { room - 1 } else { requests.len() };
        let mut lines = vec![Text::words(if is_then { text.then } else { text.otherwise })];
        for label in &requests[..shown] {
            let verb = Text::literal(if label.value.is_some() { "put" } else { "" });
            lines.push(out.fit(
                out.painter.label_wordings(label).into_iter().map(|it| (verb.clone() + it).bold()),
                cell,
            ));
        }
        if requests.is_empty() {
            lines.push(Text::words(text.nothing));
        } else if shown < requests.len() {
            lines.push(Text::words(text.more(requests.len() - shown)));
        }
        lines
    }

    /// Draws the answer, and an arrow if the branch has written or read the key below.
    fn outcome(
        &self,
        out: &mut CloseUpBuilder,
        decision: &Decision,
        cell: Rect,
        line: Rect,
        band: Rect,
    ) {
        let (theme, words, is_then) = (out.theme, out.words, decision.failed.is_none());
        let x = cell.center_x().max(band.left + theme.line_height);
        let word = if decision.is_refused {
            Text::words(words.rows.refused).tone(Tone::Alarm)
        } else {
            Text::literal(if is_then { "SUCCESS" } else { "FAILURE" })
        }
        .bold();
        let effect = Text::words(
            decision.made.map_or(words.closeup.no_revision.into(), |it| words.stage.revision(it)),
        );
        let (frame, anchor) = if is_then {
            (Rect { left: x + theme.margin, ..line }, Anchor::Start)
        } else {
            (Rect { right: x - theme.margin, ..line }, Anchor::End)
        };
        let name = format!("outcome {}", self.name);
        out.add(out.label(name, [word.clone() + effect, word], frame, anchor).beat(self.beats[1]));

        let key = self.txn.key();
        let Some(request) = self
            .txn
            .branch(is_then)
            .into_iter()
            .rfind(|it| it.key.is_some() && it.key == key && !decision.is_refused)
        else {
            return;
        };
        let mut ends = vec![
            Point { x, y: cell.bottom + theme.stroke },
            Point { x, y: band.top - theme.stroke },
        ];
        if request.value.is_none() && request.top == "get" {
            ends.reverse();
            let beside = Rect { right: x - theme.margin, ..line.with_height(0) }
                .translate(Point { x: 0, y: band.top - theme.margin - line.center_y() });
            if out.is_tall() {
                let wordings = [Text::words(words.closeup.reads).tone(Tone::Hue)];
                let name = format!("reads {}", self.name);
                let label = out.label(name, wordings, beside, Anchor::End);
                out.add(label.hue(self.hue).beat(self.beats[1]));
            }
        }
        let name = format!("access {}", self.name);
        let shape = Shape::Connector(ends);
        out.add(out.line(name, shape, Style::Line).hue(self.hue).beat(self.beats[1]));
    }

    /// Draws the comparisons up to the one that has decided, as far as they fit.
    fn compares(&self, out: &mut CloseUpBuilder, store: &Store, mut frame: Rect) {
        let (theme, text, all) = (out.theme, &out.words.closeup, &self.txn.request.compare);
        let failed = self.txn.decision.as_ref().and_then(|it| Some(it.failed.as_ref()?.0));
        let mut count = all.len();
        if count as i32 * theme.tile_height > frame.height() {
            let footer = frame.take_bottom(theme.line_height);
            count = (frame.height() / theme.tile_height) as usize;
            let name = format!("more {}", self.name);
            out.note(name, text.more(all.len() - count), footer, Anchor::Middle);
        } else if count == 0 {
            out.note(format!("more {}", self.name), text.no_compares, frame, Anchor::Middle);
        }

        let first = (failed.unwrap_or(0) + 1).saturating_sub(count);
        for at in first..first + count {
            self.compare(out, store, at, failed == Some(at), frame.row(at - first, count));
        }
    }

    fn compare(
        &self,
        out: &mut CloseUpBuilder,
        store: &Store,
        at: usize,
        is_false: bool,
        mut block: Rect,
    ) {
        let (theme, text, all) = (out.theme, &out.words.closeup, &self.txn.request.compare);
        let (compare, name) = (&all[at], format!("{} {at}", self.name));
        let key = out
            .painter
            .names
            .key(&compare.key)
            .first()
            .cloned()
            .unwrap_or_else(|| label::key(&compare.key));
        let mut opening = Text::note(if at == 0 { text.only_if } else { text.and });
        if let Some(meaning) = meaning(*out.words, compare, &key)
            && all.len() == 1
        {
            let (large, line) = (theme.enlarged(), block.take_top(block.height() / 3));
            let meaning = large
                .fit([std::mem::take(&mut opening) + Text::words(meaning).bold()], line.width());
            out.add(large.label(
                out.id(Layer::Elements, format!("meaning {name}")),
                &meaning,
                line,
                Anchor::Middle,
            ));
        }
        let (sign, target) = compare.words();
        let short = Compare { key: key.as_str().into(), ..compare.clone() };
        let wordings = [
            compare.to_string(),
            short.to_string(),
            format!("{target}({key}) {sign} …"),
            format!("{target} {sign} …"),
        ];
        let wordings = wordings.map(|it| opening.clone() + Text::mono(it));
        let place = block.take_top(block.height() * 2 / 5);
        out.add(out.label(format!("compare {name}"), wordings, place, Anchor::Middle));

        let Some(found) = self.txn.found(at, store) else { return };
        let hue = if is_false {
            Hue::Alarm
        } else if found == Found::Skipped {
            Hue::Ink
        } else {
            self.hue
        };
        let words = out.fit(
            [finding(*out.words, compare, &found), "…".into()]
                .map(|it| Text::words(it).bold().tone(Tone::Hue)),
            block,
        );
        let name = format!("found {name}");
        let pill = out.pill(name, words, Style::Outlined, block.center_x(), block);
        out.add(pill.hue(hue).beat(self.beats[0]));
    }
}

/// Puts the two usual comparisons into words.
fn meaning(words: Words, compare: &Compare, key: &str) -> Option<String> {
    match (compare.words(), &compare.operand) {
        _ if !compare.range_end.is_empty() => None,
        (("=", "create"), Some(Operand::CreateRevision(0)))
        | (("=", "mod"), Some(Operand::ModRevision(0))) => Some(words.closeup.is_missing(key)),
        (("=", "mod"), Some(Operand::ModRevision(revision))) => {
            Some(words.closeup.is_unchanged(key, *revision))
        }
        _ => None,
    }
}
