//! A place whose contents can be replaced without drawing the page around it.

use super::translatable;
use std::{cell::RefCell, rc::Rc};
use yew::{html::Scope, prelude::*};

#[derive(Clone, Default)]
pub struct OutletHandle(Rc<RefCell<Option<Scope<Outlet>>>>);

impl OutletHandle {
    /// Returns the outlet with these contents, for the page's own markup.
    pub fn around(&self, contents: Html) -> Html {
        html! { <Outlet handle={self.clone()} {contents} /> }
    }

    pub fn replace(&self, contents: Html) {
        if let Some(outlet) = &*self.0.borrow() {
            outlet.send_message(contents);
        }
    }
}

#[derive(Properties)]
struct OutletProps {
    handle: OutletHandle,
    contents: Html,
}

/// The same contents have to be drawn again, because they may have been replaced meanwhile.
impl PartialEq for OutletProps {
    fn eq(&self, _: &OutletProps) -> bool {
        false
    }
}

struct Outlet {
    contents: Html,
}

impl Component for Outlet {
    type Message = Html;
    type Properties = OutletProps;

    fn create(ctx: &Context<Outlet>) -> Outlet {
        ctx.props().handle.0.replace(Some(ctx.link().clone()));
        Outlet { contents: ctx.props().contents.clone() }
    }

    fn changed(&mut self, ctx: &Context<Outlet>, _: &OutletProps) -> bool {
        // a figure gets the page's handle when it comes into use
        ctx.props().handle.0.replace(Some(ctx.link().clone()));
        self.contents = ctx.props().contents.clone();
        true
    }

    fn update(&mut self, _: &Context<Outlet>, contents: Html) -> bool {
        self.contents = contents;
        true
    }

    fn view(&self, _: &Context<Outlet>) -> Html {
        translatable(self.contents.clone())
    }
}
