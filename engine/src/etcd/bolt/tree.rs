//! A bucket that a transaction changes. Pages become nodes where something is written, and at the commit the nodes are written
//! onto new pages (`bucket.go`, `node.go`, `cursor.go`).

use super::{
    node::{Item, Node},
    page::{BUCKET, IS_BUCKET, u64_at},
    space::Space,
};
use crate::base::Bytes;
use crate::base::stable_sort::Order;
use std::collections::BTreeMap;

/// One bucket.
#[derive(Clone, Default, Debug)]
pub(super) struct Tree {
    /// The root page. 0 while the bucket is stored in its value.
    pub root: u64,
    sequence: u64,
    /// The page inside the value.
    inline: Bytes,
    nodes: Vec<Node>,
    /// Nodes by the pages that they were read from.
    by_page: BTreeMap<u64, usize>,
    root_node: Option<usize>,
    /// The leaf with the highest keys, if the last search ended there.
    last_leaf: Option<usize>,
    /// How full a page becomes when it's split, in percent.
    pub fill: usize,
}

impl Tree {
    /// Returns the tree below a page.
    pub(crate) fn at(root: u64) -> Tree {
        Tree { root, fill: FILL, ..Tree::default() }
    }

    /// Returns a bucket without rows.
    pub(crate) fn empty() -> Tree {
        let root = Node { is_leaf: true, ..Node::default() };
        Tree { nodes: vec![root], root_node: Some(0), ..Tree::at(0) }
    }

    /// Reads a bucket from its value.
    pub(crate) fn of_value(value: &Bytes) -> Tree {
        let number = |at| u64_at(value, at).unwrap_or(0);
        let inline = Bytes::from(value.get(BUCKET..).unwrap_or_default());
        Tree { sequence: number(8), inline, ..Tree::at(number(0)) }
    }

    /// Returns the bucket's value in the root bucket. `page` is the page inside the value, if the bucket is small enough.
    fn value(&self, page: &[u8]) -> Bytes {
        Bytes::from([&self.root.to_le_bytes(), &self.sequence.to_le_bytes(), page].concat())
    }

    fn read(&self, space: &Space, page: u64) -> Node {
        match page {
            0 => Node::decode(&self.inline),
            page => Node::decode(space.page(page)),
        }
    }

    /// Returns the node of a page. Reads the page first if it isn't a node yet.
    fn node(&mut self, space: &Space, page: u64, parent: Option<usize>) -> usize {
        if let Some(node) = self.by_page.get(&page) {
            return *node;
        }
        let id = self.nodes.len();
        self.nodes.push(Node { parent, ..self.read(space, page) });
        match parent {
            Some(parent) => self.nodes[parent].children.push(id),
            None => self.root_node = Some(id),
        }
        self.by_page.insert(page, id);
        id
    }

    fn root_node(&mut self, space: &Space) -> usize {
        self.root_node.unwrap_or_else(|| self.node(space, self.root, None))
    }

    /// Returns the leaf that has a key, or would have it. The leaf and all pages above it become nodes.
    fn leaf(&mut self, space: &Space, key: &[u8]) -> usize {
        let (mut node, mut is_last) = (self.root_node(space), true);
        while !self.nodes[node].is_leaf {
            let at = self.nodes[node].below(key);
            is_last &= at + 1 == self.nodes[node].items.len();
            node = self.node(space, self.nodes[node].items[at].page, Some(node));
        }
        self.last_leaf = is_last.then_some(node);
        node
    }

    /// Returns the item with a key. No page becomes a node for this.
    pub(crate) fn get(&self, space: &Space, key: &[u8]) -> Option<Item> {
        let mut read;
        let mut node = match self.root_node {
            Some(root) => &self.nodes[root],
            None => {
                read = self.read(space, self.root);
                &read
            }
        };
        while !node.is_leaf {
            let page = node.items[node.below(key)].page;
            node = match self.by_page.get(&page) {
                Some(node) => &self.nodes[*node],
                None => {
                    read = self.read(space, page);
                    &read
                }
            };
        }
        node.find(key).ok().map(|at| node.items[at].clone())
    }

    pub(crate) fn put(&mut self, space: &Space, item: Item) {
        // a new revision comes after all others, so it needs no search
        if let Some(items) = self.last_leaf.map(|leaf| &mut self.nodes[leaf].items)
            && items.last().is_some_and(|last| last.key < item.key)
        {
            return items.push(item);
        }
        let leaf = self.leaf(space, &item.key);
        let key = item.key.clone();
        self.nodes[leaf].put(&key, item);
    }

    pub(crate) fn delete(&mut self, space: &Space, key: &[u8]) {
        if self.get(space, key).is_some() {
            let leaf = self.leaf(space, key);
            self.nodes[leaf].delete(key);
        }
    }

    // ---- too few ----

    /// Merges pages with others if much was removed from them.
    pub(crate) fn rebalance(&mut self, space: &mut Space) {
        self.last_leaf = None;
        let pages: Vec<u64> = self.by_page.keys().copied().collect();
        for page in pages {
            if let Some(node) = self.by_page.get(&page) {
                self.rebalance_node(space, *node);
            }
        }
    }

    fn rebalance_node(&mut self, space: &mut Space, n: usize) {
        if !std::mem::take(&mut self.nodes[n].unbalanced) {
            return;
        }
        let node = &self.nodes[n];
        let keys_min = if node.is_leaf { 1 } else { 2 };
        if node.size() > space.page_size / 4 && node.items.len() > keys_min {
            return;
        }
        let Some(parent) = node.parent else { return self.collapse(space, n) };
        if node.items.is_empty() {
            let key = node.key.clone();
            self.nodes[parent].delete(&key);
            self.remove(space, n);
            return self.rebalance_node(space, parent);
        }
        let at = self.nodes[parent].below(&node.key.clone());
        let (left, right) = match at {
            0 => (n, self.sibling(space, parent, 1)),
            at => (self.sibling(space, parent, at - 1), n),
        };
        self.adopt(right, left);
        let items = std::mem::take(&mut self.nodes[right].items);
        self.nodes[left].items.extend(items);
        let key = self.nodes[right].key.clone();
        self.nodes[parent].delete(&key);
        self.remove(space, right);
        self.rebalance_node(space, parent);
    }

    /// Replaces a root that has only one page below it by that page.
    fn collapse(&mut self, space: &mut Space, n: usize) {
        let root = &self.nodes[n];
        if root.is_leaf || root.items.len() != 1 {
            return;
        }
        let child = self.node(space, root.items[0].page, Some(n));
        let below = std::mem::take(&mut self.nodes[child]);
        for of in &below.children {
            self.nodes[*of].parent = Some(n);
        }
        let root = &mut self.nodes[n];
        (root.is_leaf, root.items, root.children) = (below.is_leaf, below.items, below.children);
        self.by_page.remove(&below.page);
        space.free(below.page);
    }

    fn sibling(&mut self, space: &Space, parent: usize, at: usize) -> usize {
        self.node(space, self.nodes[parent].items[at].page, Some(parent))
    }

    /// Moves the nodes below one node to another node.
    fn adopt(&mut self, from: usize, to: usize) {
        let children = std::mem::take(&mut self.nodes[from].children);
        for child in &children {
            self.nodes[*child].parent = Some(to);
        }
        self.nodes[to].children.extend(children);
    }

    fn remove(&mut self, space: &mut Space, n: usize) {
        let (page, parent) = (std::mem::take(&mut self.nodes[n].page), self.nodes[n].parent);
        if let Some(parent) = parent {
            self.nodes[parent].children.retain(|child| *child != n);
        }
        self.by_page.remove(&page);
        space.free(page);
    }

    // ---- too many, and onto pages ----

    /// Writes the changes onto new pages. Returns the bucket's value in the root bucket, or None if nothing was changed.
    pub(crate) fn spill_bucket(&mut self, space: &mut Space) -> Option<Bytes> {
        let root = self.root_node?;
        let node = &self.nodes[root];
        let is_small = node.is_leaf && node.size() <= space.page_size / 4;
        if is_small && node.items.iter().all(|item| item.flags != IS_BUCKET) {
            let page = node.encode(0, 0);
            // a bucket that has become small again gives up its pages
            space.free(std::mem::take(&mut self.root));
            return Some(self.value(&page));
        }
        self.spill(space);
        Some(self.value(&[]))
    }

    /// Does the same for the root bucket, which isn't stored in a value.
    pub(crate) fn spill(&mut self, space: &mut Space) {
        let Some(mut root) = self.root_node else { return };
        self.spill_node(space, root);
        while let Some(parent) = self.nodes[root].parent {
            root = parent;
        }
        self.root_node = Some(root);
        self.root = self.nodes[root].page;
    }

    fn spill_node(&mut self, space: &mut Space, n: usize) {
        if self.nodes[n].spilled {
            return;
        }
        let mut children = std::mem::take(&mut self.nodes[n].children);
        children.order_by_key(|child| self.first_key(*child));
        children.into_iter().for_each(|child| self.spill_node(space, child));
        self.nodes[n].children.clear();
        for part in self.split(space.page_size, n) {
            space.free(std::mem::take(&mut self.nodes[part].page));
            let node = &mut self.nodes[part];
            let page = space.allocate(node.size().div_ceil(space.page_size) as u64);
            (node.page, node.spilled) = (page, true);
            space.write(page, node.encode(page, space.page_size));
            let Some(parent) = node.parent else { continue };
            let key = node.items.first().map(|item| item.key.clone()).unwrap_or_default();
            let old = std::mem::replace(&mut node.key, key.clone());
            let old = if old.is_empty() { key.clone() } else { old };
            self.nodes[parent].put(&old, Item { key, page, ..Item::default() });
        }
        if let Some(parent) = self.nodes[n].parent.filter(|parent| self.nodes[*parent].page == 0) {
            self.nodes[parent].children.clear();
            self.spill_node(space, parent);
        }
    }

    fn first_key(&self, n: usize) -> &[u8] {
        self.nodes[n].items.first().map_or(&[], |item| &item.key)
    }

    /// Splits a node into as many parts as its size needs. If a root is split, it gets a new root above it.
    fn split(&mut self, page_size: usize, n: usize) -> Vec<usize> {
        let cuts = self.nodes[n].cuts(page_size, page_size * self.fill / 100);
        if !cuts.is_empty() && self.nodes[n].parent.is_none() {
            self.nodes[n].parent = Some(self.nodes.len());
            self.nodes.push(Node::default());
        }
        let (is_leaf, parent) = (self.nodes[n].is_leaf, self.nodes[n].parent);
        let mut parts = Vec::with_capacity(cuts.len() + 1);
        for at in cuts.into_iter().rev() {
            let items = self.nodes[n].items.split_off(at);
            parts.push(self.nodes.len());
            self.nodes.push(Node { is_leaf, items, parent, ..Node::default() });
        }
        parts.push(n);
        parts.reverse();
        parts
    }
}

/// bbolt's `DefaultFillPercent`. etcd fills the pages of its `key` bucket to 90 percent.
const FILL: usize = 50;
