//! The page's state, used as a visitor does, in a browser that is only a few maps and a list.

mod challenges;
mod clicks;
mod demos;
mod embed;
mod examples;
mod goals;
mod history;
mod homework;
mod kept_answers;
mod learn;
mod lessons;
mod looking_back;
mod menus;
mod narrated;
mod plug;
mod programs;
mod prompt;
mod random;
mod request_order;
mod restore;
mod runs;
mod stories;
