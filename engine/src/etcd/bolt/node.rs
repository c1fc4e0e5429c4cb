//! A page as a transaction changes it (`node.go`).

use super::page::{BRANCH_PAGE, ELEMENT, HEADER, Header, IS_BUCKET, LEAF_PAGE, u32_at, u64_at};
use crate::base::Bytes;

/// An item on a page: a row or a bucket in a leaf, or a page below a branch.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Item {
    /// [`IS_BUCKET`] or 0.
    pub flags: u32,
    pub key: Bytes,
    pub value: Bytes,
    pub page: u64,
}

/// One page in memory, with its place in the tree.
#[derive(Clone, Default, Debug)]
pub(super) struct Node {
    pub is_leaf: bool,
    /// True if an item was removed.
    pub unbalanced: bool,
    pub spilled: bool,
    /// The key that the parent has for this node. Empty if the parent doesn't know the node yet.
    pub key: Bytes,
    /// The page that the node was read from, or 0 if the node is new.
    pub page: u64,
    pub parent: Option<usize>,
    /// The nodes below this one that are in memory.
    pub children: Vec<usize>,
    pub items: Vec<Item>,
}

impl Item {
    fn size(&self) -> usize {
        ELEMENT + self.key.len() + self.value.len()
    }
}

impl Node {
    /// Reads a page. It was checked when the file was opened.
    pub(crate) fn decode(bytes: &[u8]) -> Node {
        let header = Header::decode(bytes);
        let is_leaf = header.is_none_or(|header| header.is_leaf());
        let count = header.map_or(0, |header| usize::from(header.count));
        let items: Vec<Item> = (0..count)
            .map(|n| item(bytes, HEADER + n * ELEMENT, is_leaf).unwrap_or_default())
            .collect();
        let key = items.first().map(|item| item.key.clone()).unwrap_or_default();
        let page = header.map_or(0, |header| header.id);
        Node { is_leaf, key, page, items, ..Node::default() }
    }

    /// Returns the bytes of the page, padded to whole pages of this size. A bucket inside a value isn't padded.
    pub(crate) fn encode(&self, id: u64, page_size: usize) -> Vec<u8> {
        let size = self.size();
        let pages = size.div_ceil(page_size.max(1));
        let flags = if self.is_leaf { LEAF_PAGE } else { BRANCH_PAGE };
        let overflow = if id == 0 { 0 } else { pages as u32 - 1 };
        let mut out = Vec::with_capacity(pages * page_size);
        Header { id, flags, count: self.items.len() as u16, overflow }.put(&mut out);
        // A position counts from the element that has it.
        let mut position = self.items.len() * ELEMENT;
        for item in &self.items {
            let (key, value) = (item.key.len(), item.value.len());
            let (place, key_size) = (position as u128, key as u128);
            let element = match self.is_leaf {
                true => {
                    u128::from(item.flags) | place << 32 | key_size << 64 | (value as u128) << 96
                }
                false => place | key_size << 32 | u128::from(item.page) << 64,
            };
            out.extend_from_slice(&element.to_le_bytes());
            position = position - ELEMENT + key + value;
        }
        for item in &self.items {
            out.extend_from_slice(&item.key);
            out.extend_from_slice(&item.value);
        }
        if id != 0 {
            out.resize(pages * page_size, 0);
        }
        out
    }

    /// Returns the size of the written node in bytes.
    pub(crate) fn size(&self) -> usize {
        HEADER + self.items.iter().map(Item::size).sum::<usize>()
    }

    /// Returns where a key is, or would be.
    pub(crate) fn find(&self, key: &[u8]) -> Result<usize, usize> {
        self.items.binary_search_by(|item| (*item.key).cmp(key))
    }

    /// Returns the index of the page below a branch that has a key.
    pub(crate) fn below(&self, key: &[u8]) -> usize {
        self.find(key).unwrap_or_else(|at| at.saturating_sub(1))
    }

    /// Replaces the item with the key `old`, or inserts the new item where `old` would be.
    pub(crate) fn put(&mut self, old: &[u8], item: Item) {
        match self.find(old) {
            Ok(at) => self.items[at] = item,
            Err(at) => self.items.insert(at, item),
        }
    }

    /// Removes an item if it exists.
    pub(crate) fn delete(&mut self, key: &[u8]) {
        if let Ok(at) = self.find(key) {
            self.items.remove(at);
            self.unbalanced = true;
        }
    }

    /// Returns where a node is split if it doesn't fit on a page (`splitTwo`, `splitIndex`). Each part but the last is filled up
    /// to `threshold` bytes, and has at least [`KEYS_MIN`] items.
    pub(crate) fn cuts(&self, page_size: usize, threshold: usize) -> Vec<usize> {
        let (mut cuts, mut rest, mut left) = (Vec::new(), &self.items[..], self.size());
        while rest.len() > 2 * KEYS_MIN && left >= page_size {
            let (mut at, mut size) = (0, HEADER);
            for item in &rest[..rest.len() - KEYS_MIN - 1] {
                if at >= KEYS_MIN && size + item.size() > threshold {
                    break;
                }
                size += item.size();
                at += 1;
            }
            left -= size - HEADER;
            rest = &rest[at..];
            cuts.push(self.items.len() - rest.len());
        }
        cuts
    }
}

fn item(bytes: &[u8], at: usize, is_leaf: bool) -> Option<Item> {
    let number = |n: usize| u32_at(bytes, at + 4 * n).map(|n| n as usize);
    let part =
        |start: usize, len: usize| bytes.get(start..start.checked_add(len)?).map(Bytes::from);
    if !is_leaf {
        let key = part(at + number(0)?, number(1)?)?;
        return Some(Item { key, page: u64_at(bytes, at + 8)?, ..Item::default() });
    }
    let (start, key, value) = (at + number(1)?, number(2)?, number(3)?);
    let flags = u32_at(bytes, at)? & IS_BUCKET;
    Some(Item { flags, key: part(start, key)?, value: part(start + key, value)?, page: 0 })
}

/// bbolt's `minKeysPerPage`.
const KEYS_MIN: usize = 2;
