//! Components as HTML and as pages to look at.

use account::cluster::frame::Role;
use model::{
    present::tools::inspect::Header,
    state::ui::{level::Tab, options::Options},
    text::Words,
};
use web::views::tools::{Inspector, InspectorProps, Panel};
use yew::{Callback, LocalServerRenderer};

#[track_caller]
pub fn has(html: &str, texts: &[&str]) {
    for text in texts {
        assert!(html.contains(text), "{text} is missing: {html}");
    }
}

/// Renders the details of a member as HTML.
pub fn inspector(tab: Tab, panel: Panel, options: Options) -> String {
    render::<Inspector>(InspectorProps {
        figure: Default::default(),
        first_line: None,
        words: Words::EN,
        header: Some(Header { role: Role::Leader, term: 3 }),
        member_buttons: Default::default(),
        tab,
        panel: Some(panel),
        options,
        go: Callback::noop(),
        on: Callback::noop(),
    })
}

/// Renders any component as HTML.
pub fn render<C: yew::BaseComponent>(props: C::Properties) -> String {
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    let local = tokio::task::LocalSet::new();
    let renderer = LocalServerRenderer::<C>::with_props(props).hydratable(false);
    local.block_on(&runtime, renderer.render())
}

/// Writes a component as a page into the folder that `PANELS_PREVIEW` names, if it's set.
pub fn preview(name: &str, html: &str) {
    let Ok(folder) = std::env::var("PANELS_PREVIEW") else { return };
    let css = |file: &str| {
        let path = format!("{}/../static/styles/{file}", env!("CARGO_MANIFEST_DIR"));
        std::fs::read_to_string(path).unwrap_or_default()
    };
    let page = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>{name}</title>\
         <meta name=viewport content='width=device-width'><style>{}</style>\
         <script>document.documentElement.dataset.theme=location.hash.slice(1)</script>\
         <body style='display:block;overflow:auto;height:auto;background:var(--panel)'>\
         <div style='padding:14px'>{html}</div>",
        ["tokens", "base", "frame/lines", "tools/panels", "files"]
            .map(|name| css(&format!("{name}.css")))
            .concat(),
    );
    std::fs::create_dir_all(&folder).expect("the preview folder");
    std::fs::write(format!("{folder}/{name}.html"), page).expect("the preview");
}
