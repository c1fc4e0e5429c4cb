//! What a click in any picture offers: a member's menu, and a bar for a link, a message or a client.

pub mod actions;
pub mod member;
