//! A transaction's close-up: the store, with the comparison at its key. Two that race stand one below
//! the other, in the order of the log. The next layer has both branches of the last one.
//!
//! ```text
//!  lock             ( c2 >
//!        (c2)  (if lock doesn’t exist)  yes → then put lock · SUCCESS
//!        (c3)        (if lock doesn’t exist)  no → else get lock · FAILURE
//! ```

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    options::Choice,
    read::{
        Rows,
        closeup::txn::{Found, Txn, last_up_to},
        disks::Disks,
        entry::{content as entry, label},
    },
    scene::{
        Anchor, Axis, Beat, CubicBezier, Em, Hue, Layer, Origin, Point, Rect, Scale, Shape, Style,
        Text, Tone,
    },
    text::Words,
    widgets::{ClientFigure, Flag, FreeSpace, KeyBlock, Marks, Numbers, blue_if},
};
use engine::{
    etcd::{
        mvcc::Store,
        server::{Compare, EtcdServer, Operand},
    },
    lab::{lesson::CloseUpLayer, script::TERMINAL},
};

const HEIGHT: Em = Em(19.6);
const COLUMN_WIDTH: Em = Em(5.6);
const FIGURE: Em = Em(3.0);
const BRANCHES_WIDTH: Em = Em(42.0);
/// The most requests of a branch, and comparisons, that are named.
const NAMED: usize = 3;
const FOUND_LETTERS: usize = 16;

pub(super) fn draw(source: &PartSource, server: &EtcdServer, disks: &mut Disks) -> CloseUp {
    let source = &source.sized(HEIGHT);
    let (text, theme, store) = (&source.words.closeup, source.theme, server.store());
    let all = Txn::read(source.timeline, source.steps, source.machine, source.choice);
    let Some(last) = all.last() else {
        return source.draw_empty(text.no_txn(source.machine.id), text.txn_more, text.no_txn_hint);
    };

    let decisions = all.iter().flat_map(|txn| &txn.decision);
    let wanted =
        Vec::from_iter(decisions.flat_map(|it| it.made.into_iter().chain([it.before])).rev());
    let room = (source.size.0 * 3 / 5 / theme.px(COLUMN_WIDTH)) as usize;
    let rows = source.rows(room, (last.key().as_slice(), &wanted), disks);
    let requests = all.iter().flat_map(|txn| [true, false].map(|it| txn.branch(it)));
    let labels = Vec::from_iter(requests.flat_map(|it| it.into_iter().take(NAMED)));
    let names =
        rows.short_names_with(&labels, last.request.compare.iter().take(NAMED).map(|it| &it.key));
    let mut out = CloseUpBuilder::new(source, &names, HEIGHT);

    let has_branches = source.choice.layer == CloseUpLayer::Branches;
    if has_branches {
        branches(&mut out, last, store);
    } else {
        at_key(&mut out, &rows, &all, store);
    }
    let layers =
        [(CloseUpLayer::First, text.the_store), (CloseUpLayer::Branches, text.both_branches)];
    out.links(if has_branches { CloseUpLayer::Branches } else { CloseUpLayer::First }, &layers);
    neighbour(&mut out, server, &all[0]);
    out.finish(
        answer(source.words, last),
        if all.len() > 1 { text.race_more } else { text.txn_more },
    )
}

pub fn answer(words: Words, txn: &Txn) -> &'static str {
    let text = &words.closeup;
    match &txn.decision {
        None if txn.index.is_none() => text.txn_unanswered,
        None => text.txn_undecided,
        Some(decision) if decision.is_refused => text.txn_refused,
        Some(decision) if decision.failed.is_some() => text.took_else,
        Some(_) => text.took_then,
    }
}

/// Says what a comparison found.
pub fn finding(words: Words, compare: &Compare, found: &Found) -> String {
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

/// Links to the transaction before, or from the oldest to the newest.
fn neighbour(out: &mut CloseUpBuilder, server: &EtcdServer, first: &Txn) {
    let (text, choice) = (&out.words.closeup, out.source.choice);
    let before = first.index.and_then(|index| last_up_to(server, index - 1));
    if out.source.has_links() && (before.is_some() || choice.at.is_some()) {
        let name = if before.is_some() { text.older_txn } else { text.newest_txn };
        let line = out
            .stage
            .below(out.source.links_height(&out.theme))
            .take_bottom(out.theme.button_height);
        let words = Text::words(name).bold().tone(Tone::Hue);
        let link = out.theme.chip(
            out.id(Layer::Elements, "neighbour"),
            words,
            Style::Clear,
            line,
            Anchor::End,
        );
        out.choice(
            link.hue(Hue::You),
            name,
            Choice { at: before.map(|it| it as i64), ..choice.clone() },
        );
    }
}

/// Returns the wordings of a comparison, the best first.
fn comparison(out: &CloseUpBuilder, compare: &Compare) -> Vec<Text> {
    let key = out
        .painter
        .names
        .key(&compare.key)
        .first()
        .cloned()
        .unwrap_or_else(|| label::key(&compare.key));
    let ((sign, target), short) =
        (compare.words(), Compare { key: key.as_str().into(), ..compare.clone() });
    let code =
        [short.to_string(), format!("{target}({key}) {sign} …"), format!("{target} {sign} …")];
    meaning(out.words, compare, &key)
        .map(Text::words)
        .into_iter()
        .chain(code.map(Text::literal))
        .collect()
}

/// Returns the wordings of a branch's requests, from the first on.
fn requests(out: &CloseUpBuilder, txn: &Txn, is_then: bool, width: i32) -> Vec<Text> {
    let (text, all) = (&out.words.closeup, txn.branch(is_then));
    let mut lines = Vec::from_iter(all.iter().take(NAMED).map(|label| {
        let verb = Text::literal(if label.value.is_some() { "put" } else { "" });
        out.theme.fit(
            out.painter.label_wordings(label).into_iter().map(|it| (verb.clone() + it).bold()),
            width,
        )
    }));
    lines.extend((all.len() > NAMED).then(|| Text::note(text.more(all.len() - NAMED))));
    lines.extend(all.is_empty().then(|| Text::note(text.nothing)));
    lines
}

/// Draws the key, and below it each transaction at the revision that it has compared.
fn at_key(out: &mut CloseUpBuilder, rows: &Rows, all: &[Txn], store: &Store) {
    let (theme, member) = (out.theme, out.source.machine.id);
    let Some(keys) = rows.row(member).and_then(|row| row.store.as_ref().ok()) else { return };
    let [numbers, line, _, lanes] = out.stage.bands([
        (theme.chip_height, 0),
        (theme.request_height, 0),
        (theme.padding, 0),
        (0, 1),
    ]);
    let key = all[all.len() - 1].key();
    let histories =
        &Vec::from_iter(keys.histories.iter().filter(|it| Some(&it.key) == key.as_ref()));

    let mut axis = line;
    axis.take_left(
        KeyBlock::names_width(&out.painter, histories, line.width() / 4)
            .max(theme.px(FIGURE) + theme.margin),
    );
    let count = rows.revisions.len().max(1);
    let scale = Scale::new(
        &rows.revisions,
        count,
        axis.take_left((theme.px(COLUMN_WIDTH) * count as i32).min(axis.width() - theme.margin)),
    );
    let made = all.iter().filter_map(|txn| Some((key.clone()?, txn.decision.as_ref()?.made?)));
    let block = KeyBlock {
        member,
        keys,
        histories,
        scale,
        marks: Marks::Values,
        lit: &Vec::from_iter(made),
        origin: Origin::InPlace,
    };
    block.draw(&out.painter, &mut out.result.scene, line);
    Numbers::of_rows(rows, Axis::Revision, scale).draw(
        &out.painter,
        &mut out.result.scene,
        numbers,
    );

    for (at, txn) in all.iter().enumerate() {
        let before = txn.decision.as_ref().map_or(keys.revision, |it| it.before);
        let top = Point { x: scale.start_of(before + 1), y: line.bottom - theme.padding };
        lane(out, txn, at, store, top, lanes.row(at, 2));
    }
}

/// Draws a transaction's client, its deciding comparison, and what came of it.
fn lane(
    out: &mut CloseUpBuilder,
    txn: &Txn,
    at: usize,
    store: &Store,
    top: Point,
    mut frame: Rect,
) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let mut column = frame.take_left(theme.px(FIGURE) + theme.margin);
    let figure = column.take_top(theme.px(FIGURE)).take_left(theme.px(FIGURE));
    if let Some(id) =
        txn.client.filter(|id| out.result.scene.find(&ClientFigure::id(*id)).is_none())
    {
        ClientFigure { id, is_paused: false }.draw(
            &out.painter,
            &mut out.result.scene,
            figure,
            Some(column.take_top(theme.chip_height)),
        );
    }

    let failed = txn.decision.as_ref().and_then(|it| Some(it.failed.as_ref()?.0));
    let deciding = txn.request.compare.get(failed.unwrap_or(0));
    let wordings = deciding.map_or(vec![Text::words(text.no_compares)], |compare| {
        comparison(out, compare).into_iter().map(|it| Text::words(text.only_if) + it).collect()
    });
    let (style, hue) = match (&txn.decision, failed) {
        (None, _) => (Style::Dashed, Hue::You),
        (Some(_), Some(_)) => (Style::Outlined, Hue::Alarm),
        (Some(_), None) => (Style::Solid, blue_if(txn.client == Some(TERMINAL))),
    };
    let line = frame.take_top(theme.chip_pitch() + theme.padding);
    let flag =
        Flag::of_detail(out.id(Layer::Elements, format!("compare {at}")), wordings, style, hue);
    flag.hang(&out.painter, &mut out.result.scene, &mut FreeSpace::new(line), top, line);

    // the stem of the next one passes on the right or on the left
    let Some(decision) = &txn.decision else { return };
    let beyond = top.x + theme.px(COLUMN_WIDTH) + theme.padding;
    let frame = match out.source.is_narrow() {
        true => frame,
        false if beyond <= frame.center_x() => Rect { left: frame.left.max(beyond), ..frame },
        false => Rect { right: top.x - theme.padding, ..frame },
    };
    let (is_then, block) = (failed.is_none(), frame.at_most(frame.width(), 3 * theme.line_height));
    let found = deciding
        .zip(txn.found(failed.unwrap_or(0), store))
        .map(|(compare, it)| finding(out.words, compare, &it));
    let verdict = Text::words(if is_then { text.yes } else { text.no }).bold().tone(Tone::Hue);
    let branch = Text::words(if is_then { text.then } else { text.otherwise });
    let first = requests(out, txn, is_then, block.width() * 2 / 3).swap_remove(0);
    let word = if decision.is_refused {
        Text::words(out.words.rows.refused)
    } else {
        Text::literal(if is_then { "SUCCESS" } else { "FAILURE" })
    };
    let effect = Text::note(
        decision.made.map_or(text.no_revision.into(), |it| out.words.stage.revision(it)),
    );
    let lines = [
        vec![verdict.clone() + Text::note(found.unwrap_or_default()), verdict],
        vec![branch.clone() + first, branch],
        vec![word.clone().bold() + effect, word.bold()],
    ];
    for (row, wordings) in lines.into_iter().enumerate() {
        let label =
            out.label(format!("result {at} {row}"), wordings, block.row(row, 3), Anchor::Start);
        out.add(label.hue(hue).beat(if at == 0 { Beat::Apply } else { Beat::Answer }));
    }
}

/// Draws a transaction as a fork: its comparisons up to the one that has decided, and both branches.
fn branches(out: &mut CloseUpBuilder, txn: &Txn, store: &Store) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let frame = out.stage.at_most(theme.px(BRANCHES_WIDTH), out.stage.height());
    let [condition, fork, below] = frame.bands([
        (2 * theme.tile_height, 2),
        (theme.chip_pitch(), 1),
        (6 * theme.line_height, 1),
    ]);
    out.add(out.shape(
        Layer::Frames,
        "condition",
        condition,
        Shape::Box(theme.margin),
        Style::Card,
    ));

    let failed = txn.decision.as_ref().and_then(|it| Some(it.failed.as_ref()?.0));
    comparisons(out, txn, store, failed, condition);

    for (side, (is_then, name, answer)) in
        [(true, text.then, text.yes), (false, text.otherwise, text.no)].into_iter().enumerate()
    {
        let is_taken = txn.decision.is_some() && failed.is_none() == is_then;
        let (cell, hue) = (
            below.column(side, 2).shrink_x(theme.padding),
            if is_taken { Hue::You } else { Hue::Grey },
        );
        let way = CubicBezier::vertical(
            condition.center_bottom(),
            cell.expand(theme.stroke).center_top(),
        );
        out.add(
            out.line(name, Shape::Arrow(way), if is_taken { Style::Line } else { Style::Faint })
                .hue(hue)
                .changes(Beat::Apply),
        );
        let (place, anchor) = (
            fork.with_x_of(cell.column(side, 2)).shrink_x(theme.margin),
            if is_then { Anchor::End } else { Anchor::Start },
        );
        let word = Text::words(answer).bold().tone(if is_taken { Tone::Hue } else { Tone::Muted });
        out.add(out.label(format!("answer {side}"), [word], place, anchor).hue(hue));
        let lines =
            [vec![Text::note(name)], requests(out, txn, is_then, cell.width() - theme.margin)]
                .concat();
        let tile = out.tile(
            format!("branch {side}"),
            &lines,
            if is_taken { Style::Bold } else { Style::Idle },
            cell,
        );
        out.add(tile.hue(hue).changes(Beat::Apply));
    }
}

/// Writes the comparisons up to the one that has `failed`, each with what it found.
fn comparisons(
    out: &mut CloseUpBuilder,
    txn: &Txn,
    store: &Store,
    failed: Option<usize>,
    condition: Rect,
) {
    let (theme, text, all) = (out.theme, &out.words.closeup, &txn.request.compare);
    let count = all.len().min((condition.height() / theme.tile_height) as usize);
    let first = (failed.unwrap_or(0) + 1).saturating_sub(count);
    for at in first..first + count {
        let block = condition
            .row(at - first, count)
            .with_height(2 * theme.line_height)
            .shrink_x(theme.padding);
        let opening = Text::note(if at == 0 { text.only_if } else { text.and });
        let rest = Text::note(if at + 1 == first + count && all.len() > count {
            text.more(all.len() - count)
        } else {
            String::new()
        });
        let wordings = comparison(out, &all[at])
            .into_iter()
            .map(|it| opening.clone() + it.bold() + rest.clone());
        out.add(out.label(format!("compare {at}"), wordings, block.row(0, 2), Anchor::Middle));
        let found = txn.found(at, store).map(|it| Text::words(finding(out.words, &all[at], &it)));
        let found =
            found.map(|it| it.tone(if failed == Some(at) { Tone::Alarm } else { Tone::Muted }));
        out.add(
            out.label(format!("found {at}"), found, block.row(1, 2), Anchor::Middle)
                .beat(Beat::Commit),
        );
    }
    if all.is_empty() {
        out.note("no compares", text.no_compares, condition, Anchor::Middle);
    }
}
