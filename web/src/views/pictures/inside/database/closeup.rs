//! The database's close-up: the batch, the trees before and after the last commit, and the file.
//!
//! A page is named by its tree and its level. So at a commit, the tree that you saw moves to the left
//! as it is, its copy slides out of it, and only then does the pointer follow.

use super::{file, quota};
use crate::views::pictures::inside::closeup::{CloseUp, CloseUpBuilder, Source};
use account::Part;
use engine::{
    base::Index,
    etcd::{bolt::PageKind, server::Request},
};
use figures::{
    options::Choice,
    read::{entry::label::Label, staging::CardId},
    scene::{
        Anchor, Beat, CubicBezier, Element, Em, Hue, Layer, Origin, Point, Rect, Shape, Style,
        Text, Tone, columns::columns,
    },
    text::{measure::count, size},
    widgets::blue_if,
};
use model::{
    present::pictures::closeup::{
        focus::short_names,
        pages::{CrashState, Database, MetaState, Row},
    },
    text::Words,
};

/// The room beside each tree, for the rows of its leaf.
const ROWS_WIDTH: Em = Em(13.0);
const ROWS_STAGE: Em = Em(56.0);
const PAGE_WIDTH: Em = Em(10.5);
const SIBLING_WIDTH: Em = Em(7.0);
const PAGE_HEIGHT: Em = Em(3.5);
const MIN_LEVEL_HEIGHT: Em = Em(2.8);
/// The most rows that are drawn of the batch and of a leaf, and of a leaf by itself.
const FEW_ROWS: usize = 2;
const MANY_ROWS: usize = 24;

struct Trees<'a> {
    db: &'a Database,
    whole: Rect,
    old: Rect,
    new: Rect,
    /// A lesson asks what will become of the tree. It stands alone on the left, where it will stay.
    awaits_copy: bool,
    /// When the new tree appears. Without an old one to come from, that is at once.
    beat: Beat,
}

fn newest(rows: &[Row], count: usize) -> &[Row] {
    &rows[rows.len().saturating_sub(count)..]
}

pub fn draw(source: &Source) -> CloseUp {
    let (words, text, theme) = (source.words, &source.words.closeup, source.theme);
    let Some(db) = &Database::read(source.machine, source.choice).map(Database::before_next_commit)
    else {
        return source.draw_empty(
            Part::Database,
            words.pages.none.into(),
            "",
            words.inside.purpose(CardId::Database),
        );
    };
    let quota =
        source.timeline.world().quota_at(source.machine.id, source.timeline.cursor()).bytes();
    if let Some(quota) = quota.filter(|it| source.focus.omits_details && quota::is_in_reach(*it)) {
        return quota::draw(source, db, quota);
    }

    let leaf = &db.levels[db.levels.len() - 1];
    let waiting = Vec::from_iter(db.batch.iter().filter(|it| it.label.is_some()).cloned());
    let waiting = newest(if waiting.is_empty() { &db.batch } else { &waiting }, FEW_ROWS);
    let old_rows = leaf.replaces.iter().flat_map(|old| newest(&old.rows, FEW_ROWS));
    let rows = newest(&leaf.rows, if source.choice.is_expanded { MANY_ROWS } else { FEW_ROWS });
    let names = short_names(
        source.timeline,
        rows.iter().chain(old_rows).chain(waiting).filter_map(|it| it.label.as_ref()),
        [],
    );
    let mut out = CloseUpBuilder::new(source, &names);

    if source.choice.is_expanded {
        let frame = out.expanded();
        buckets(&mut out, db, rows, frame);
    } else if matches!(source.focus.request, Some(Request::Compact(_) | Request::Defragment(_)))
        && source.choice.key.is_none()
    {
        file::enlarged(&mut out, db, quota);
    } else {
        let [memory, _, disk] =
            out.stage.bands([(out.title_height(), 0), (theme.padding, 0), (0, 1)]);
        batch(&mut out, db, waiting, memory);
        on_disk(&mut out, db, quota, disk);
    }

    let answer = match (db.state, quota) {
        (_, Some(quota)) if db.size > quota => text.over_quota(&size(db.size)),
        _ if db.pending > 0 => text.not_in_file(db.pending),
        (CrashState::Pages { txid, .. } | CrashState::Meta { txid }, _) => text.writing(txid),
        _ if !db.copied.is_empty()
            && (source.focus.is_write()
                || source.focus.request.is_none() && db.in_use == db.size) =>
        {
            text.copied_pages(db.copied.len())
        }
        _ => text.in_use(&size(db.in_use), &size(db.size)),
    };
    let more = if quota.is_some_and(|it| file::is_near(db, it)) {
        words.pages.quota_hint.into()
    } else {
        after_a_crash(words, db.state)
    };
    out.finish(answer, more)
}

/// Draws the trees, and the file below them.
fn on_disk(out: &mut CloseUpBuilder, db: &Database, quota: Option<u64>, sheet: Rect) {
    let (theme, mut body) = (out.theme, out.ground("main", sheet));
    if out.source.focus.omits_numbers {
        body.take_top(theme.gap);
        return Trees::new(out, db, body).draw(out);
    }

    let [_, trees, pages] =
        body.bands([(theme.gap, 0), (0, 7), (theme.tile_height + theme.line_height, 1)]);
    Trees::new(out, db, trees).draw(out);
    let element = out.shape(Layer::Lines, "divider", pages.above(1), Shape::Box(0), Style::Tinted);
    out.add(element.hue(Hue::Grey));
    file::draw(out, db, quota, pages);
}

/// Says what would be left after a crash now.
pub(super) fn after_a_crash(words: Words, state: CrashState) -> String {
    let text = &words.pages;
    let entries =
        |from: Index, to| if from >= to { text.entry(to) } else { text.entries(from, to) };
    match state {
        CrashState::Safe => words.closeup.copies.into(),
        CrashState::Behind { from, to } => text.behind(&entries(from, to)),
        CrashState::Pages { txid, from, to } => text.writing_pages(txid, &entries(from, to)),
        CrashState::Meta { txid } => text.writing_meta(txid),
        CrashState::Defrag { size: new } => text.defrag(&size(new)),
        CrashState::Down { consistent } => text.down(consistent + 1),
    }
}

fn row(out: &CloseUpBuilder, tree: u64, row: &Row, style: Style, cell: Rect) -> Element {
    let contents = match &row.label {
        Some(label) => out.painter.label_wordings(label),
        None => vec![Text::literal(row.value.as_deref().unwrap_or("×"))],
    };
    let is_unnamed = out.source.focus.omits_numbers && row.label.is_some();
    let name =
        if is_unnamed { Text::default() } else { Text::literal(&row.name).tone(Tone::Muted) };
    let wordings =
        contents.into_iter().map(|it| name.clone() + it).chain([name.clone(), Text::literal("…")]);
    // two long names can be cut to the same text, but a revision is unique
    let place = if row.label.is_some() { row.name.clone() } else { format!("{:?}", cell.center()) };
    let tile = out.theme.tile(
        out.id(Layer::Elements, format!("row {tree} {place} {style:?}")),
        &[out.fit(wordings, cell)],
        style,
        cell.shrink_x(out.theme.stroke),
    );
    let aliases = row.label.iter().flat_map(Label::aliases);
    tile.aliases(aliases.chain(is_unnamed.then(|| row.name.clone())))
}

/// Names a page by its revisions, which end where those of the next one begin.
fn sibling_name(out: &CloseUpBuilder, links: &[Row], link: &Row) -> Text {
    let main = |row: &Row| row.name.strip_suffix(".0")?.parse::<i64>().ok();
    let next = links.iter().skip_while(|it| it.page != link.page).nth(1);
    match main(link).zip(next.and_then(main)) {
        Some((first, end)) => Text::literal(format!("rev {first}–{}", end - 1)).bold(),
        None => Text::words(out.words.closeup.since_row(&link.name)).bold(),
    }
}

fn batch(out: &mut CloseUpBuilder, db: &Database, waiting: &[Row], sheet: Rect) {
    let (theme, words) = (out.theme, out.words);
    let mut line = sheet.with_x_of(out.ground("batch", sheet));
    out.cause(&mut line);
    let note = match db.pending {
        0 if out.source.machine.is_up() => words.closeup.batch_more.into(),
        0 => words.closeup.memory_gone.into(),
        count => words.closeup.changes_wait(count),
    };
    if waiting.is_empty() {
        return out.heading("batch", line, words.inside.batch, &note, words.inside.memory);
    }

    let place = line.take_left(theme.px(ROWS_WIDTH).min(line.width() / 2));
    out.heading("batch", place, words.inside.batch, &note, "");
    let width = theme.px(ROWS_WIDTH).min(line.width());
    for it in newest(waiting, (line.width() / width) as usize) {
        out.add(
            row(
                out,
                db.txid + 1,
                it,
                Style::Dashed,
                line.take_left(width).with_height(theme.button_height),
            )
            .hue(Hue::You),
        );
    }
}

/// Draws all buckets, and the rows of the chosen page.
fn buckets(out: &mut CloseUpBuilder, db: &Database, rows: &[Row], frame: Rect) {
    let (theme, text, root) = (out.theme, &out.words.closeup, &db.levels[0]);
    let mut body = out.sheet("main", frame, text.all_buckets, "", out.words.inside.disk);
    let pitch = theme.button_height + theme.padding;
    let mut line = body.take_top(pitch);
    for (at, bucket) in root.rows.iter().enumerate().take(MANY_ROWS) {
        let name = Text::literal(&bucket.bucket);
        let width = (theme.width(&name) + theme.line_height).min(body.width());
        if width > line.width() {
            line = body.take_top(pitch);
        }
        let style = if root.chosen == Some(at) { Style::Solid } else { Style::Band };
        let place = line.take_left(width).with_height(theme.button_height);
        let tile = out.tile(format!("bucket {at}"), &[name], style, place);
        let choice = Choice {
            key: Some(bucket.bucket.as_bytes().into()),
            is_expanded: true,
            ..Choice::default()
        };
        out.choice(tile.hue(Hue::You), &bucket.bucket, choice);
    }

    let count = out.words.inside.rows(db.levels[db.levels.len() - 1].rows.len());
    out.heading("rows", body.take_top(out.title_height()), text.chosen_rows, &count, "");
    let across = if out.source.is_narrow() { 1 } else { FEW_ROWS };
    for chunk in newest(rows, across * (body.height() / pitch).max(0) as usize).chunks(across) {
        let line = body.take_top(pitch).with_height(theme.button_height);
        for (at, it) in chunk.iter().enumerate() {
            out.add(row(out, db.txid, it, Style::Band, line.column(at, across)));
        }
    }
    if rows.is_empty() {
        out.placeholder("no rows", out.words.inside.empty, body);
    }
}

impl<'a> Trees<'a> {
    fn new(out: &CloseUpBuilder, db: &'a Database, whole: Rect) -> Trees<'a> {
        let theme = out.theme;
        let side = if whole.width() >= theme.px(ROWS_STAGE) {
            theme.px(ROWS_WIDTH).min(whole.width() / 5)
        } else {
            0
        };
        let mut middle = whole.shrink_x(side);
        let width = theme.px(PAGE_WIDTH).min(middle.width() * 3 / 8);
        let (left, right) = (middle.take_left(width), middle.take_right(width));
        let awaits_copy = out.source.focus.omits_numbers
            && matches!(db.state, CrashState::Behind { .. })
            && db.levels.len() <= 2;
        Trees {
            db,
            whole,
            old: left,
            new: if awaits_copy { left } else { right },
            awaits_copy,
            beat: if db.levels[0].replaces.is_some() { Beat::Store } else { Beat::Room },
        }
    }

    fn between(&self, line: Rect) -> Rect {
        Rect { left: self.old.right, right: self.new.left, ..line }
    }

    fn draw(&self, out: &mut CloseUpBuilder) {
        let (theme, db) = (out.theme, self.db);
        let mut frame = self.whole;
        let titles = frame.take_top(theme.button_height + theme.padding);
        let footer = frame.take_bottom(theme.axis_height()).with_height(theme.chip_height);
        let place = Rect { right: self.old.left, ..titles };
        out.heading("tree", place, out.words.closeup.b_tree, "", "");
        let place = Rect { left: self.new.right, ..titles };
        out.note("disk", out.words.inside.disk, place, Anchor::End);

        // on a low stage, a deep tree leaves out its middle
        let room = (frame.height() / theme.px(MIN_LEVEL_HEIGHT)) as usize - 1;
        let levels = Vec::from_iter(
            [0].into_iter().chain(1 + db.levels.len().saturating_sub(room)..db.levels.len()),
        );
        // the lines to the leaves fan out, and need more room than the others
        let fan = if out.is_tall() && levels.len() == 3 { theme.button_height } else { 0 };
        frame.take_bottom(fan);
        let height =
            (frame.height() / (levels.len() as i32 + 1) - theme.gap).min(theme.px(PAGE_HEIGHT));
        let mut line = frame.take_top(height);
        self.metas(out, titles, line);
        for (position, &at) in levels.iter().enumerate() {
            let above =
                std::mem::replace(&mut line, frame.row(position, levels.len()).take_bottom(height));
            if at > 1 {
                line = line.translate(Point { x: 0, y: fan });
            }
            self.level(out, at, above, line);
        }
        self.leaf_rows(out, line, footer);
    }

    /// Draws the two meta pages, and the pointer at the one that counts.
    fn metas(&self, out: &mut CloseUpBuilder, titles: Rect, line: Rect) {
        let (words, text, db) = (out.words, &out.words.closeup, self.db);
        let trees = [
            (db.txid.saturating_sub(1), self.old, text.old_tree),
            (db.txid, self.new, text.new_tree),
        ];
        for (txid, column, title) in trees.into_iter().skip(usize::from(self.awaits_copy)) {
            let (meta, cell) = (db.metas.iter().find(|it| it.txid == txid), line.with_x_of(column));
            let name = if out.source.focus.omits_numbers {
                Text::words(words.pages.kinds(PageKind::Meta)).bold()
            } else {
                let names = [format!("meta, txid {txid}"), format!("txid {txid}")];
                out.fit(names.map(|it| Text::literal(it).bold()), cell)
            };
            let (style, tone) = match meta.map(|it| it.state) {
                Some(MetaState::Counts) if txid == db.txid => (Style::Outlined, Tone::Hue),
                Some(MetaState::Counts) => (Style::Band, Tone::Ink),
                Some(MetaState::Writing) => (Style::Dashed, Tone::Hue),
                Some(MetaState::Older) => (Style::Folded, Tone::Muted),
                None => (Style::Hollow, Tone::Muted),
            };
            let page =
                meta.map_or(text.not_written.into(), |it| words.pages.leads_to(it.page as u64));
            let lines = [name, Text::words(page)].map(|it| it.emphasis(tone));
            let name = format!("meta {txid}");
            let tile = out.tile(name, &lines, style, cell);
            out.add(tile.hue(Hue::You).beat(self.beat).changes(Beat::Room));

            if meta.is_some_and(|it| it.state == MetaState::Counts) {
                let words = Text::words(text.the_database);
                let mut pointer = out.pill("pointer", words, Style::Solid, cell.center_x(), titles);
                pointer.rect = pointer.rect.translate(Point { x: 0, y: -out.theme.stroke });
                out.add(
                    pointer
                        .shape(Shape::Callout { radius: out.theme.radius, tip_x: 0 })
                        .hue(Hue::You),
                );
            } else {
                out.note(format!("tree {title}"), title, titles.with_x_of(column), Anchor::Middle);
            }
        }
        if !db.copied.is_empty() {
            let place = Rect { left: self.new.right + out.theme.padding, ..line };
            out.note("last", text.switched_last, place, Anchor::Start);
        }
    }

    /// Returns what a page has, and where it is.
    fn page_lines(
        &self,
        out: &CloseUpBuilder,
        at: usize,
        page: Option<u64>,
        rows: &[Row],
        cell: Rect,
    ) -> [Text; 2] {
        let (words, text, root) = (out.words, &out.words.closeup, &self.db.levels[0]);
        let main = |row: &Row| row.label.as_ref().and(row.name.split('.').next().map(String::from));
        let names = if at == 0 {
            vec![Text::words(text.all_buckets)]
        } else if at == 1
            && let Some(bucket) = root.chosen.map(|it| &root.rows[it].bucket)
        {
            vec![Text::words(text.bucket(bucket)), Text::literal(bucket)]
        } else if let Some((first, last)) =
            rows.first().and_then(main).zip(rows.last().and_then(main))
        {
            vec![
                Text::literal(format!("rev {first}–{last}")),
                Text::words(words.inside.rows(rows.len())),
            ]
        } else {
            vec![Text::words(words.pages.kinds(if self.db.levels[at].chosen.is_some() {
                PageKind::Branch
            } else {
                PageKind::Leaf
            }))]
        };
        [
            out.fit(names.into_iter().map(Text::bold), cell),
            Text::words(page.map_or(text.inline.into(), |it| words.pages.leads_to(it))),
        ]
    }

    fn level(&self, out: &mut CloseUpBuilder, at: usize, above: Rect, line: Rect) {
        let (db, text) = (self.db, &out.words.closeup);
        let (level, old_name) =
            (&db.levels[at], format!("page {} {at}", db.txid.saturating_sub(1)));
        let (old, new) = (line.with_x_of(self.old), line.with_x_of(self.new));
        let is_copy =
            level.replaces.is_some() || level.page.is_some_and(|it| db.copied.contains(&it));

        let lines =
            self.page_lines(out, at, level.page, &level.rows, new).map(|it| it.tone(Tone::Hue));
        let name = format!("page {} {at}", db.txid);
        let page = out.tile(name, &lines, if is_copy { Style::Outlined } else { Style::Band }, new);
        let page = page
            .hue(blue_if(is_copy))
            .origin(Origin::Copy(out.id(Layer::Elements, &old_name)))
            .beat(self.beat);
        out.choice(page, text.open_page, Choice { is_expanded: true, ..out.source.choice.clone() });
        self.edge(out, format!("{at}"), above.with_x_of(new), new);

        if let Some(replaced) = &level.replaces {
            let counts =
                db.metas.iter().any(|it| it.state == MetaState::Counts && it.txid < db.txid);
            let (style, tone) =
                if counts { (Style::Band, Tone::Ink) } else { (Style::Folded, Tone::Muted) };
            let lines = self
                .page_lines(out, at, replaced.page, &replaced.rows, old)
                .map(|it| it.emphasis(tone));
            out.add(out.tile(old_name, &lines, style, old));
            self.edge(out, format!("{at}"), above.with_x_of(old), old);
        } else if !self.awaits_copy && self.is_in_old_tree(at, level.page) {
            self.edge(out, format!("{at}"), above.with_x_of(old), new);
        }

        let between = self.between(line).shrink_x(out.theme.padding);
        if at > 1 {
            self.siblings(out, at, above, between);
        } else if level.replaces.is_some() {
            let arrow = Shape::Connector(vec![between.left_center(), between.right_center()]);
            let name = format!("copy {} {at}", db.txid);
            out.add(out.line(name, arrow, Style::Faint).hue(Hue::You).beat(self.beat));
            let wordings = if at == 0 { [text.copy_points, text.copy] } else { [text.copy; 2] };
            let name = format!("copy {} {at}", db.txid);
            let wordings = wordings.map(Text::note);
            out.add(out.label(name, wordings, between.row(0, 2), Anchor::Middle).beat(self.beat));
        }
    }

    fn is_in_old_tree(&self, at: usize, page: Option<u64>) -> bool {
        if at == 0 {
            return self
                .db
                .metas
                .iter()
                .any(|it| it.txid + 1 == self.db.txid && Some(it.root) == page);
        }
        let parent = self.db.levels[at - 1].replaces.as_ref();
        page.is_some() && parent.is_some_and(|old| old.rows.iter().any(|it| it.page == page))
    }

    fn edge(&self, out: &mut CloseUpBuilder, name: String, parent: Rect, child: Rect) {
        let (style, hue) = if parent.left == self.new.left {
            (Style::Line, Hue::You)
        } else {
            (Style::Faint, Hue::Grey)
        };
        let curve = Shape::Curve(CubicBezier::vertical(parent.center_bottom(), child.center_top()));
        let name = format!("edge {} {hue:?} {name}", self.db.txid);
        out.add(out.line(name, curve, style).hue(hue).beat(self.beat));
    }

    /// Draws the other children of a level's parent, with a line from each tree that has them.
    fn siblings(&self, out: &mut CloseUpBuilder, at: usize, above: Rect, line: Rect) {
        let (words, parent) = (out.words, &self.db.levels[at - 1]);
        let mut links = Vec::from_iter(&parent.rows);
        let chosen = parent.chosen.unwrap_or(0);
        links.remove(chosen);
        let room = (line.width() / out.theme.px(SIBLING_WIDTH)).max(1) as usize;
        let columns = columns(0, links.len() as i64 - 1, &[chosen as i64 - 1, chosen as i64], room);

        let mut is_all_shared = !links.is_empty();
        for (position, column) in columns.iter().enumerate() {
            let cell = line
                .column(position, columns.len())
                .at_most(out.theme.px(PAGE_WIDTH), line.height());
            let link = links[(chosen as i64).clamp(column.from, column.to) as usize];
            let (group, page) =
                (&links[column.from as usize..=column.to as usize], link.page.unwrap_or(0));
            let is_new =
                group.iter().all(|it| it.page.is_some_and(|page| self.db.copied.contains(&page)));
            let lines = if column.is_fold() {
                vec![out.fit(
                    [words.closeup.pages(group.len()), count(group.len() as i64)].map(Text::words),
                    cell,
                )]
            } else {
                vec![
                    sibling_name(out, &parent.rows, link),
                    out.fit([words.pages.leads_to(page), page.to_string()].map(Text::words), cell),
                ]
            };
            let style = if is_new { Style::Outlined } else { Style::Band };
            let tile = out.tile(format!("sibling {at} {position}"), &lines, style, cell);
            let choice = Choice { at: Some(page as i64), ..out.source.choice.clone() };
            out.choice(tile.hue(blue_if(is_new)), words.pages.leads_to(page), choice);

            self.edge(out, format!("{at} {position}"), above.with_x_of(self.new), cell);
            if group.iter().any(|it| self.is_in_old_tree(at, it.page)) {
                self.edge(out, format!("{at} {position}"), above.with_x_of(self.old), cell);
            }
            is_all_shared &= group.iter().all(|it| self.is_in_old_tree(at, it.page));
        }
        if is_all_shared && at + 1 == self.db.levels.len() && self.old.left > self.whole.left {
            let place = line.below(out.theme.chip_height);
            out.note("shared", words.closeup.shared, place, Anchor::Middle);
        }
    }

    /// Draws the newest rows beside each leaf, or without room for that, one below it.
    fn leaf_rows(&self, out: &mut CloseUpBuilder, line: Rect, footer: Rect) {
        let (theme, db) = (out.theme, self.db);
        let leaf = &db.levels[db.levels.len() - 1];
        let (count, [left, right]) = if self.old.left > self.whole.left {
            // a full page is told by its range
            let count = if db.levels.len() > 2 { 1 } else { FEW_ROWS };
            let block = line.with_height(count as i32 * theme.axis_height());
            (
                count,
                [
                    Rect { right: self.old.left - theme.gap, ..block },
                    Rect { left: self.new.right + theme.gap, ..block },
                ],
            )
        } else {
            (1, [footer.column(0, 2), footer.column(1, 2)])
        };
        let cell = |block: Rect, from_bottom: usize| {
            block
                .row(count - 1 - from_bottom, count)
                .with_height(block.height() / count as i32 - theme.stroke)
        };

        if self.awaits_copy {
            if let Some(newest) = leaf.rows.last() {
                out.add(row(out, db.txid, newest, Style::Band, cell(left, 0)));
            }
            return;
        }

        // both sides begin with the same row, or the first one would look lost
        let old_leaf = leaf
            .replaces
            .as_ref()
            .filter(|old| db.levels.len() <= 2 && old.rows.iter().all(|it| it.page.is_none()));
        let old_rows = old_leaf.map_or(&[][..], |old| &old.rows);
        let common = newest(&leaf.rows, count).iter().filter(|it| old_rows.contains(it)).count();
        let has_grown = leaf.rows.len() > old_rows.len();
        for (at, it) in
            old_rows.iter().rev().take(if has_grown { common.max(1) } else { count }).enumerate()
        {
            out.add(row(out, db.txid - 1, it, Style::Folded, cell(left, at)));
        }
        for (at, it) in leaf.rows.iter().rev().take(count).enumerate() {
            let is_new = leaf.replaces.as_ref().is_some_and(|old| {
                !old.rows.contains(it)
                    && old
                        .rows
                        .last()
                        .is_none_or(|last| leaf.rows.contains(last) || out.source.focus.is_write())
            });
            let waiting = row(out, db.txid, it, Style::Dashed, cell(right, at)).id;
            let tile = row(
                out,
                db.txid,
                it,
                if is_new { Style::Solid } else { Style::Band },
                cell(right, at),
            );
            out.add(tile.hue(blue_if(is_new)).origin(Origin::Copy(waiting)).beat(self.beat));
        }
    }
}
