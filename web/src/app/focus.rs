//! Where the keyboard's focus goes when the element that had it disappears.

use crate::browser::{
    dom,
    focus::{PROMPT, TEXT},
};
use engine::base::MachineId;
use model::state::{
    State,
    learn::LearnMsg,
    msg::{ArticleMsg, GestureMsg, Msg},
    story::stories::Plot,
    ui::{learn::LearnPage, level::Level},
};

/// The view before a message that may lead to another one.
pub(super) struct FocusMove {
    navigates: bool,
    /// The prompt has the focus, and takes it along between the card and the terminal.
    is_typing: bool,
    had_terminal: bool,
    learn: Option<LearnPage>,
    /// Where the message itself leads, such as to the field that it fills.
    field: Option<&'static str>,
    level: Level,
    member: Option<MachineId>,
    had_why: bool,
    plot: Option<Plot>,
}

impl FocusMove {
    pub(super) fn before(msg: &Msg, state: &State) -> FocusMove {
        let navigates = matches!(
            msg,
            Msg::Show(_)
                | Msg::Overview
                | Msg::Select(_)
                | Msg::Escape
                | Msg::Follow(_)
                | Msg::Story(_)
                | Msg::Learn(_)
                | Msg::Why(_)
                | Msg::Because(_)
                | Msg::Explain(_)
                | Msg::Gesture(GestureMsg::Point(_))
        );
        let field = if let Msg::Learn(LearnMsg::Search(_)) = msg {
            Some(".learn .seek")
        } else if matches!(msg, Msg::Article(ArticleMsg::Guess(_) | ArticleMsg::Reset)) {
            // the button that was pressed is about to be closed or gone
            dom::find("button:focus-visible").map(|_| ".in-use :is(.go, .figure-links button)")
        } else {
            matches!(msg, Msg::Learn(LearnMsg::Prepare(_))).then_some(PROMPT)
        };
        FocusMove {
            navigates: navigates && dom::find(".prompt input:focus, .views :focus").is_none(),
            is_typing: dom::find("#terminal input:focus").is_some(),
            had_terminal: state.stage.ui.shows_terminal(),
            learn: state.stage.ui.learn,
            field,
            level: state.stage.ui.level,
            member: state.stage.member(),
            had_why: state.stage.ui.why.is_some(),
            plot: state.stage.mode().plot,
        }
    }

    /// Returns the selector of the element that gets the focus after the message.
    pub(super) fn target(self, state: &State) -> Option<String> {
        if let Some(field) = self.field {
            return Some(field.into());
        }
        if state.stage.ui.learn != self.learn {
            return Some(if state.stage.ui.learn.is_some() { ".learn h1" } else { TEXT }.into());
        }
        if self.is_typing && self.had_terminal != state.stage.ui.shows_terminal() {
            return Some(PROMPT.into());
        }
        if !self.navigates {
            return None;
        }

        let has_why = state.stage.ui.why.is_some();
        let plot = state.stage.mode().plot;
        // a button only gets the focus from the keyboard, because after a click Space must still play and pause
        let uses_keys = dom::find(":focus-visible").is_some();
        let selector = match state.stage.ui.level {
            _ if uses_keys && state.stage.ui.pointed.is_some() => ".pointed",
            _ if has_why && !self.had_why => ".why-place .panel-body",
            level if level == self.level && plot == self.plot => {
                (self.had_why && !has_why).then_some(TEXT)?
            }
            Level::Cluster => {
                let member = self.member.filter(|_| uses_keys)?;
                return Some(format!(
                    ":is(.in-use .middle, main > .middle) [data-member={member}] .member"
                ));
            }
            Level::Member | Level::Rows | Level::Terms
                if uses_keys && plot.is_some() && plot != self.plot =>
            {
                ".example-turn .forward"
            }
            Level::Rows
            | Level::Terms
            | Level::Lanes
            | Level::Programs
            | Level::Member
            | Level::Part(_)
            | Level::Tool(_) => TEXT,
        };
        Some(selector.into())
    }
}
