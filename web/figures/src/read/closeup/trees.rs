//! The two trees of a commit, as they are in the database's file: the one that it copies, and the
//! copy. Of each, only the rows of the bucket `key` are read, from their root to their last leaves.

use super::pages::{Database, Meta, MetaState, key_row};
use crate::read::entry::label::Label;
use engine::{
    base::{Bytes, Index},
    etcd::{
        backend::Bucket,
        bolt::{ItemContent, PageItem, PageKind, items_in_file},
        snap,
    },
    sim::Machine,
};

const PAGE_BYTES: u64 = 4096;
/// So many leaves are read of a tree.
const LAST_LEAVES: usize = 3;
/// A leaf names so many of its first rows, and of its last.
const NAMED_ROWS: usize = 4;
/// A commit takes the first free pages, and then grows the file. So many of each are searched.
const SEARCHED_PAGES: usize = 64;
/// A page that no tree has may point anywhere, also at itself.
const MAX_DEPTH: usize = 8;

/// A meta page, and the tree that is drawn below it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Side {
    pub meta: Option<Meta>,
    pub tree: Option<Tree>,
    pub state: TreeState,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TreeState {
    Current,
    /// The last commit has replaced it.
    Old,
    /// Its pages aren't on the disk yet, or they are, and their meta page isn't.
    Unsaved,
    Saved,
    /// A crash came before its meta page.
    Orphaned,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tree {
    /// `None` while all rows fit one page.
    pub root: Option<u64>,
    pub leaves: Vec<Leaf>,
    pub has_earlier_leaves: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leaf {
    pub page: u64,
    /// Its first and last rows with their revisions. `None` stands for those between them.
    pub rows: Vec<Option<(i64, Label)>>,
}

struct File<'a>(&'a Machine);

/// Returns the tree before a commit, and the one after it. If the database `is_behind` its WAL, that's
/// the next commit, and otherwise the last. Only a crash leaves orphans.
pub fn read(machine: &Machine, db: &Database, is_behind: bool, has_crashed: bool) -> [Side; 2] {
    let file = File(machine);
    let current = db.metas.iter().find(|meta| meta.state == MetaState::Counts);
    let other = db.metas.iter().find(|meta| meta.state != MetaState::Counts);
    let side = |meta: Option<&Meta>, root: Option<u64>, state| Side {
        meta: meta.cloned(),
        tree: root.and_then(|root| file.tree(root)),
        state,
    };
    let now = side(current, current.map(|meta| meta.root), TreeState::Current);

    let saved = current.and_then(|meta| file.consistent_index(meta.root));
    let newer_root = |pages: Vec<u64>| {
        let roots = pages.into_iter().filter_map(|page| Some((file.consistent_index(page)?, page)));
        roots.filter(|(index, _)| Some(*index) > saved).max().map(|(_, page)| page)
    };
    if let Some(commit) = machine.server.as_ref().and_then(|it| it.commits().current()) {
        let pages = commit.written.pages.iter().rev().take(SEARCHED_PAGES);
        let root = newer_root(pages.map(|(offset, _)| offset / PAGE_BYTES).collect());
        let state = if commit.pages_safe { TreeState::Saved } else { TreeState::Unsaved };
        return [now, side(other, root, state)];
    }
    if !is_behind {
        return [side(other, other.map(|meta| meta.root), TreeState::Old), now];
    }

    let free = (0..).zip(&db.pages).filter(|(_, page)| page.kind == PageKind::Free);
    let beyond = (db.pages.len() as u64..machine.disk.written(snap::DB) / PAGE_BYTES).rev();
    let unused = free.map(|(id, _)| id).take(SEARCHED_PAGES).chain(beyond.take(SEARCHED_PAGES));
    let orphan = if has_crashed { newer_root(unused.collect()) } else { None };
    [now, side(other, orphan, TreeState::Orphaned)]
}

impl File<'_> {
    fn items(&self, page: u64) -> Vec<PageItem> {
        items_in_file(|from, to| self.0.disk.read_range(snap::DB, from, to), page)
    }

    /// Returns where a bucket is, and the page that lists it.
    fn bucket(&self, mut page: u64, bucket: Bucket) -> Option<(u64, ItemContent)> {
        let name = bucket.name().as_bytes();
        for _ in 0..MAX_DEPTH {
            let item = self.items(page).into_iter().rfind(|item| *item.key <= *name)?;
            let ItemContent::Page(child) = item.content else {
                return (*item.key == *name).then_some((page, item.content));
            };
            page = child;
        }
        None
    }

    fn consistent_index(&self, root: u64) -> Option<Index> {
        let (_, ItemContent::Inline(rows)) = self.bucket(root, Bucket::Meta)? else { return None };
        let (_, value) = rows.iter().find(|(key, _)| **key == *b"consistent_index")?;
        Some(u64::from_be_bytes(value[..].try_into().ok()?))
    }

    fn tree(&self, root: u64) -> Option<Tree> {
        let alone = |leaf| Tree { root: None, leaves: vec![leaf], has_earlier_leaves: false };
        let top = match self.bucket(root, Bucket::Key)? {
            (page, ItemContent::Inline(rows)) => return Some(alone(Leaf::new(page, &rows))),
            (_, ItemContent::Bucket(top)) => top,
            (_, ItemContent::Page(_) | ItemContent::Value(_)) => return None,
        };

        let (mut leaves, mut has_earlier_leaves) = (vec![top], false);
        for _ in 0..MAX_DEPTH {
            let items = self.items(*leaves.last()?);
            let links = items.iter().filter_map(|item| {
                if let ItemContent::Page(page) = item.content { Some(page) } else { None }
            });
            let children = Vec::from_iter(links);
            if children.is_empty() {
                break;
            }
            has_earlier_leaves |= leaves.len() > 1 || children.len() > LAST_LEAVES;
            leaves = children[children.len().saturating_sub(LAST_LEAVES)..].into();
        }

        let root = (leaves != [top]).then_some(top);
        Some(Tree {
            root,
            leaves: leaves.iter().map(|it| self.leaf(*it)).collect(),
            has_earlier_leaves,
        })
    }

    fn leaf(&self, page: u64) -> Leaf {
        let rows = self.items(page).into_iter().filter_map(|item| {
            if let ItemContent::Value(value) = item.content {
                Some((item.key, value))
            } else {
                None
            }
        });
        Leaf::new(page, &Vec::from_iter(rows))
    }
}

impl Leaf {
    fn new(page: u64, rows: &[(Bytes, Bytes)]) -> Leaf {
        let row = |(at, (key, value)): (usize, &(Bytes, Bytes))| {
            if (NAMED_ROWS..rows.len().saturating_sub(NAMED_ROWS)).contains(&at) {
                return None;
            }
            key_row(key, value).map(|row| (row.revision.main, Label::of_row(&row)))
        };
        let mut rows = Vec::from_iter(rows.iter().enumerate().map(row));
        rows.dedup_by(|row, before| row.is_none() && before.is_none());
        Leaf { page, rows }
    }
}
