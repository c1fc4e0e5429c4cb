//! The errors of a database file. If bbolt has a text for an error, it's the same here.

use crate::base::{Text, ToText};

/// Why a file can't be read. Pages are identified by their number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Error {
    /// The file has no room for two meta pages.
    TooShort { len: u64 },
    /// Neither meta page can be used. Has the error of the first one.
    NoMeta(MetaError),
    /// The file ends before the pages that its meta page counts.
    Truncated { pages: u64, len: u64 },
    /// A page number beyond the file, or one of the meta pages.
    NoSuchPage { page: u64 },
    /// A page that is reached twice.
    PageTwice { page: u64 },
    /// A page whose header has another page number.
    PageId { page: u64, found: u64 },
    /// A page of a kind that a tree doesn't have.
    PageKind { page: u64, flags: u16 },
    /// An element that reaches out of its page.
    OutOfPage { page: u64 },
    /// A branch page without any pages below it.
    EmptyBranch { page: u64 },
    /// Keys that aren't ascending, or are under the wrong branch.
    KeyOrder { page: u64 },
    /// A key without bytes.
    EmptyKey { page: u64 },
    /// A bucket inside a bucket, or a plain key among the buckets.
    NoBucket { page: u64 },
    /// More levels than a file of any size has.
    TooDeep { page: u64 },
    /// A page that is in use and on the list of free pages.
    FreeInUse { page: u64 },
    /// The meta page refers to a page of another kind as the list of free pages.
    NoFreelist { page: u64, flags: u16 },
    /// The list of free pages is damaged.
    FreeList { page: u64 },
}

/// What is wrong with a meta page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MetaError {
    /// It doesn't begin with bbolt's magic number.
    Invalid,
    /// Another version of the format.
    Version,
    /// The checksum doesn't match the bytes.
    Checksum,
    /// A page size that no system has.
    PageSize,
}

impl ToText for MetaError {
    fn to_text(&self) -> Text {
        match self {
            MetaError::Invalid => "invalid database".into(),
            MetaError::Version => "version mismatch".into(),
            MetaError::Checksum => "checksum error".into(),
            MetaError::PageSize => text!("page size out of range"),
        }
    }
}
display_in_english!(MetaError);

impl ToText for Error {
    fn to_text(&self) -> Text {
        match self {
            Error::TooShort { len } => text!("file size too small: {} bytes", len),
            Error::NoMeta(error) => error.to_text(),
            Error::Truncated { pages, len } => {
                text!("file ends after {} bytes and should have {} pages", len, pages)
            }
            Error::NoSuchPage { page } => text!("page {}: out of bounds", page),
            Error::PageTwice { page } => text!("page {}: multiple references", page),
            Error::PageId { page, found } => {
                text!("page {} self identifies as {}", page, found)
            }
            Error::PageKind { page, flags } => {
                text!("page {}: invalid type: unknown<{}>", page, format!("{flags:02x}"))
            }
            Error::OutOfPage { page } => text!("page {}: an element ends outside the page", page),
            Error::EmptyBranch { page } => text!("page {}: a branch without elements", page),
            Error::KeyOrder { page } => text!("page {}: keys aren't in order", page),
            Error::EmptyKey { page } => text!("page {}: key required", page),
            Error::NoBucket { page } => {
                text!("page {}: a bucket is missing, or isn't allowed there", page)
            }
            Error::TooDeep { page } => text!("page {}: the tree is too deep", page),
            Error::FreeInUse { page } => text!("page {}: reachable freed", page),
            Error::NoFreelist { page, flags } => {
                let kind = match flags {
                    1 => "branch".into(),
                    2 => "leaf".into(),
                    4 => "meta".into(),
                    _ => format!("unknown<{flags:02x}>"),
                };
                format!("invalid freelist page: {page}, page type is {kind}").into()
            }
            Error::FreeList { page } => text!("page {}: this isn't a freelist", page),
        }
    }
}
display_in_english!(Error);

impl std::error::Error for Error {}
