//! Something that one click does. Menus, suggestions and close-ups each choose theirs, and all return this type.

use super::{experiment::Experiment, menus::ClusterAction, offers::OfferKind};
use crate::state::{
    lab::experiment::Shortcut,
    msg::{GestureMsg, Msg},
};
use engine::lab::script::Command;

#[derive(Clone, PartialEq, Debug)]
pub struct PreparedCommand {
    pub label: Label,
    pub msg: Msg,
}

/// What its button says, in no language yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Label {
    Cluster(ClusterAction),
    Request(Experiment),
    CloseUp(OfferKind),
    Shortcut(Shortcut),
}

impl PreparedCommand {
    pub fn on_cluster(action: ClusterAction, command: Command) -> PreparedCommand {
        // it's an action for each member, and Undo takes those of a gesture back together
        let msg = if matches!(command, Command::Member { .. }) {
            Msg::Gesture(GestureMsg::Run(vec![command]))
        } else {
            Msg::Run(command)
        };
        PreparedCommand { label: Label::Cluster(action), msg }
    }

    pub fn in_close_up(kind: OfferKind, gesture: GestureMsg) -> PreparedCommand {
        PreparedCommand { label: Label::CloseUp(kind), msg: Msg::Gesture(gesture) }
    }

    /// Returns its command, if it's a single one that's known before the click.
    pub fn command(&self) -> Option<&Command> {
        if let Msg::Gesture(GestureMsg::Run(commands)) = &self.msg
            && let [command] = &commands[..]
        {
            return Some(command);
        }
        if let Msg::Run(command) = &self.msg { Some(command) } else { None }
    }
}

impl From<Shortcut> for PreparedCommand {
    fn from(shortcut: Shortcut) -> PreparedCommand {
        let msg = Msg::Gesture(GestureMsg::Shortcut(shortcut));
        PreparedCommand { label: Label::Shortcut(shortcut), msg }
    }
}
