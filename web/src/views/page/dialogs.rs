//! The dialogs: help, symbols, rules, disks, files.

use crate::{
    VERSION,
    browser::{self, dom},
    ui::{self, icon, send},
    views::{
        files,
        page::{
            disks::{Disks, DisksProps},
            header, rules,
            view::View,
        },
        pictures::legend,
    },
};
use engine::sim::check::Property;
use model::state::{msg::Msg, ui::Dialog};
use yew::prelude::*;

pub(super) fn dialog(view: &View, on: &Callback<Msg>) -> Html {
    let page = &view.words.page;
    let on_close = send(on, Msg::Dialog(None));
    let (title, body) = match view.ui.dialog {
        None => return Html::default(),
        Some(Dialog::Help) => (page.help, help(view, on)),
        Some(Dialog::Signs) => (page.signs, legend::signs(view.words)),
        Some(Dialog::Runs) => (page.earlier, runs(view, on)),
        Some(Dialog::Qr) => (page.qr, qr(view)),
        Some(Dialog::Rules) => (view.words.safety.title, rules::dialog(view, on)),
        Some(Dialog::Disks) => {
            let props = DisksProps::new(view, on);
            (view.words.disks.title, html! { <Disks ..props /> })
        }
        Some(Dialog::Checks) => (page.checks_title, checks(view, on)),
        Some(Dialog::Files) => {
            (view.words.files.title, files::files(view.words, &view.frame, view.files, on))
        }
    };
    let close = page.close;
    html! { <ui::dialog::Dialog {title} {close} {on_close}>{ body }</ui::dialog::Dialog> }
}

/// Every earlier run, to restore or remove it.
fn runs(view: &View, on: &Callback<Msg>) -> Html {
    let words = view.words;
    let rows = view.runs.iter().map(|run| {
        html! {
            <li>
                <span class="grow">{ header::run_name(words, run) }</span>
                <button onclick={send(on, Msg::BringBack(Some(run.id)))}>{ words.page.bring_back }</button>
                <button onclick={send(on, Msg::RemoveRun(run.id))}>{ words.files.remove_run }</button>
            </li>
        }
    });
    html! { <><p>{ words.files.runs_about }</p><ul class="check-list">{ for rows }</ul></> }
}

/// The QR code, which a lecture hall full of phones can scan.
fn qr(view: &View) -> Html {
    let page = &view.words.page;
    let code = view.link.as_ref().and_then(|link| ui::qr::code(link, page.qr));
    match code {
        Some(code) => html! {
            <>
                <p>{ page.qr_about }</p>
                if view.has_real_messages { <p>{ page.shared_secrets }</p> }
                { code }
            </>
        },
        None => html! { <p>{ page.qr_none }</p> },
    }
}

fn help(view: &View, on: &Callback<Msg>) -> Html {
    let (page, text) = (&view.words.page, &view.words.help);
    let licenses = on.clone();
    let keys = text.keys.iter().map(|(key, what)| {
        html! { <><dt><kbd>{ *key }</kbd></dt><dd>{ *what }</dd></> }
    });
    html! {
            <>
                <p>{ text.lead }</p>
                            <p><button onclick={send(on, Msg::Dialog(Some(Dialog::Signs)))}>{ page.signs }</button></p>
    <h3>{ text.keys_title }</h3>
                <dl class="keys">{ for keys }</dl>
                <h3>{ text.which_title }</h3>
                { list(text.which) }
                <h3>{ text.simple_title }</h3>
                { list(text.simple) }
                // a debug build would be too large for a single file
                if dom::has_folder() && !cfg!(debug_assertions) {
                    <p><a href="etcdscope.html" download="etcdscope.html">{ text.offline }</a></p>
                }
                <p><button onclick={move |_| browser::save_licenses(&licenses)}>{ text.licenses }</button></p>
                <p class="version">{ text.version(VERSION) }</p>
            </>
        }
}

fn list(lines: &[&'static str]) -> Html {
    html! { <ul>{ for lines.iter().map(|line| html! { <li>{ *line }</li> }) }</ul> }
}

fn checks(view: &View, on: &Callback<Msg>) -> Html {
    let words = view.words;
    let rows = Property::ALL.iter().map(|property| {
        let (name, means) = words.page.property(*property);
        let broken = view.broken.iter().find(|violation| violation.property == *property);
        let proof = broken.map(|violation| {
            let moment = violation.moment;
            let at = words.page.checks_proof(moment);
            let onclick = send(on, Msg::Explain(moment));
            html! {
                <><button class="quiet" {onclick}>{ at }</button>
                    <pre translate="no">{ words.engine(&violation.proof) }</pre></>
            }
        });
        let (class, sign) = match broken {
            None => ("good", icon::tick()),
            Some(_) => ("bad", icon::warning()),
        };
        html! { <li {class}>{ sign }<span>{ name }</span><small>{ means }</small>{ proof }</li> }
    });
    html! { <><p>{ words.page.checks_about }</p><ul class="check-list">{ for rows }</ul></> }
}
