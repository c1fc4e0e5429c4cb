//! Where the keyboard's focus goes when the element that had it disappears.

use crate::browser::{dom, focus::TEXT};
use engine::base::MachineId;
use model::state::{
    State,
    guide::Plot,
    msg::{GestureMsg, Msg},
    ui::level::Level,
};

/// The view before a message that may lead to another one.
pub(super) struct FocusMove {
    level: Level,
    member: Option<MachineId>,
    had_why: bool,
    plot: Option<Plot>,
}

impl FocusMove {
    pub(super) fn before(msg: &Msg, state: &State) -> Option<FocusMove> {
        let navigates = matches!(
            msg,
            Msg::Show(_)
                | Msg::Overview
                | Msg::Select(_)
                | Msg::Escape
                | Msg::Follow(_)
                | Msg::Story(_)
                | Msg::Why(_)
                | Msg::Because(_)
                | Msg::Explain(_)
                | Msg::Gesture(GestureMsg::Story { .. } | GestureMsg::Point(_))
        );
        (navigates && dom::find(".prompt input:focus, .views :focus").is_none()).then(|| {
            FocusMove {
                level: state.ui.level,
                member: state.member(),
                had_why: state.ui.why.is_some(),
                plot: state.guide.telling().map(|telling| telling.plot),
            }
        })
    }

    /// Returns the selector of the element that gets the focus after the message.
    pub(super) fn target(self, state: &State) -> Option<String> {
        let has_why = state.ui.why.is_some();
        let plot = state.guide.telling().map(|telling| telling.plot);
        // a button only gets the focus from the keyboard, because after a click Space must still play and pause
        let uses_keys = dom::find(":focus-visible").is_some();
        let selector = match state.ui.level {
            _ if uses_keys && state.ui.pointed.is_some() => ".pointed",
            _ if has_why && !self.had_why => ".why-place .panel-body",
            level if level == self.level && plot == self.plot => {
                (self.had_why && !has_why).then_some(TEXT)?
            }
            Level::Cluster => {
                let member = self.member.filter(|_| uses_keys)?;
                return Some(format!(".middle [data-member={member}] .member"));
            }
            Level::Member | Level::Rows | Level::Terms
                if uses_keys && plot.is_some() && plot != self.plot =>
            {
                ".story .forward"
            }
            Level::Rows
            | Level::Terms
            | Level::Lanes
            | Level::Member
            | Level::Part(_)
            | Level::Tool(_) => TEXT,
        };
        Some(selector.into())
    }
}
