//! The Users panel: which user may read and write which keys.

use super::{PanelProps, Seen, command_button, window};
use crate::ui::{
    table::{Column, scrolling},
    translatable,
};
use model::{
    present::tools::users::{AccessRow, KEYS, UsersView},
    state::ui::options::Options,
    text::Words,
};
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let text = &context.words.users;
    match context.machine.server.as_ref().map(|server| server.auth_store().is_enabled()) {
        Some(is_on) => {
            if is_on {
                text.auth_on.into()
            } else {
                text.auth_off.into()
            }
        }
        None => context.words.answers.not_running(context.member.id),
    }
}

#[component]
pub(super) fn UsersPanel(props: &PanelProps<UsersView>) -> Html {
    let PanelProps { words, view, options, go, on } = props;
    let (words, text) = (*words, &words.users);
    // the commands stay until the last one has worked
    let steps = (!view.is_enabled).then(|| {
        html! {
            <div class="empty">
                { if view.users.is_empty() { text.empty } else { text.not_enforced } }
                <p class="commands">{ for TRY.map(|line| command_button(line, on)) }</p>
            </div>
        }
    });
    if view.users.is_empty() {
        return translatable(steps.unwrap_or_default());
    }
    let names = view.users.iter().map(|(name, _)| Column::from(name.as_str()));
    let columns: Vec<Column> = [text.keys.into()].into_iter().chain(names).collect();
    let roles = view.users.iter().map(|(_, roles)| {
        html! { <td translate="no">{ if roles.is_empty() { "–" } else { roles } }</td> }
    });
    let roles = html! { <tr class="silent"><th scope="row">{ text.roles }</th>{ for roles }</tr> };
    let rows = [roles].into_iter().chain(view.rows.iter().map(|one| row(words, one)));
    let (from, to) = (view.keys_before, view.keys_before + view.keys_shown);
    let page = |keys_before| Options { keys_before, ..options.clone() };
    let back = (from > 0).then(|| page(from.saturating_sub(KEYS)));
    let next = (to < view.keys_total).then(|| page(to));
    translatable(html! {
        <>
            { scrolling(text.title, "figures access", &columns, rows) }
            { window(words, text.window(from + 1, to, view.keys_total), back, next, go) }
            if view.users_hidden + view.ranges_hidden > 0 {
                <p class="remark">{ text.hidden(view.users_hidden, view.ranges_hidden) }</p>
            }
            <p class="remark roomy">{ text.legend }</p>
            { for steps }
        </>
    })
}

/// Commands that give a user a prefix, and turn authentication on.
const TRY: [&str; 6] = [
    "user add root:secret",
    "user add alice:secret",
    "role add app",
    "role grant-permission app readwrite /app/ --prefix",
    "user grant-role alice app",
    "auth enable",
];

fn row(words: Words, row: &AccessRow) -> Html {
    let text = &words.users;
    let cells = row.access.iter().map(|access| {
        let (class, word) = match access {
            (true, true) => ("may both", text.read_write),
            (true, false) => ("may", text.read),
            (false, true) => ("may", text.write),
            (false, false) => ("aside", text.denied),
        };
        html! { <td><span {class}>{ word }</span></td> }
    });
    html! {
        <tr class={(!row.is_granted).then_some("stored")}>
            <th scope="row"><code translate="no">{ &row.keys }</code></th>
            { for cells }
        </tr>
    }
}
