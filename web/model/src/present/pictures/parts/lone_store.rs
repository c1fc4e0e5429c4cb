//! What a lesson's file says of a picture that only has a store. The figure's height follows from it.

use crate::present::pictures::rows::store::KEYS;
use engine::lab::lesson::Cast;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LoneStore {
    /// The number of its lines.
    pub keys: u8,
    pub has_clients: bool,
}

impl LoneStore {
    pub(super) fn new(cast: &Cast) -> LoneStore {
        LoneStore {
            keys: cast.keys.as_ref().map_or(1, |keys| keys.len().clamp(1, KEYS)) as u8,
            has_clients: cast.clients.as_ref().is_none_or(|clients| !clients.is_empty()),
        }
    }
}
