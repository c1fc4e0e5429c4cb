//! What a member's circle says: its name, its value of your key, a word for an unusual role, and its revision. A small
//! circle leaves out what doesn't fit, because the type never shrinks.

use super::{
    client::shorten,
    member::{MemberProps, label},
    seating::Detail,
};
use crate::{
    present::cluster::frame::{Held, Role},
    ui::icon::CROWN,
};
use yew::prelude::*;

/// The height of a line of text.
const LINE: f64 = 15.0;

/// Draws the inside of a circle. `radius` is its own, which is larger for the leader.
pub(super) fn face(props: &MemberProps, radius: f64) -> Html {
    let MemberProps { words, view, detail, narrow, .. } = props;
    let held = view.held.as_ref();
    let crowned = view.role == Role::Leader && radius >= 34.0;
    let word = label(*words, view).map(str::to_string);
    let word = word.filter(|_| !(crowned && *detail != Detail::Full));
    let size = (props.radius * 0.36).max(14.0);
    let crown = if crowned { size * 0.55 } else { 0.0 };
    let tall = held.map_or(0.0, |_| (props.radius * 0.44).clamp(20.0, 32.0));
    let air = if props.radius >= 56.0 { 3.0 } else { 0.0 };
    let head = crown + size + tall + air * 2.0;
    // the name is narrow, so everything stands a little above the middle
    let top = |lines: usize| -(head + LINE * lines as f64) / 2.0 - lines as f64;
    let mut lines: Vec<(&str, String)> = Vec::new();
    let fits = |text: &str, before: usize| {
        let base = top(before + 1) + head + LINE * (before + 1) as f64 - 3.0;
        let half = cells(text) as f64 * 3.1;
        half * half + base * base < radius * radius
    };
    lines.extend(word.filter(|word| held.is_none() || fits(word, 0)).map(|word| ("role", word)));
    if let Some(revision) = view.revision.filter(|_| !(*narrow && held.is_some())) {
        let both =
            [("revision", words.stage.revision(revision)), ("rev", format!("rev {revision}"))];
        lines.extend(both.into_iter().find(|(_, text)| fits(text, lines.len())));
    }
    let top = top(lines.len());
    let lines = lines.into_iter().enumerate().map(|(n, (class, text))| {
        let y = format!("{:.1}", top + head + LINE * (n + 1) as f64 - 2.0);
        html! { <text {class} {y} translate={(class == "rev").then_some("no")}>{ text }</text> }
    });
    html! {
        <>
            if crowned {
                <path class="crown" d={CROWN}
                    transform={format!("translate(0 {:.1}) scale({:.2})", top + crown * 0.3, size / 22.0)} />
            }
            <text class="name" y={format!("{:.1}", top + crown + size * 0.8)}
                style={format!("font-size: {size:.1}px")}>
                { view.id.to_string() }
            </text>
            { for held.map(|held| chip(props, held, top + head - air - tall / 2.0, tall - 2.0)) }
            { for lines }
        </>
    }
}

/// Your key and this member's value of it: solid for the newest value, dashed for an older one or for none.
fn chip(props: &MemberProps, held: &Held, middle: f64, tall: f64) -> Html {
    // in a small circle it reaches a little over the rim
    let width = (props.radius * 1.7).max((props.radius * 2.0 + 2.0).min(86.0));
    let size = match props.radius as u32 {
        0..56 => 12,
        56..78 => 13,
        _ => 15,
    };
    let most = ((width - 8.0) / (f64::from(size) * 0.61)) as usize;
    let (key, value) = shortened(held, most, props.narrow);
    html! {
        <g class={classes!("held-value", (!held.newest).then_some("older"))}
            transform={format!("translate(0 {middle:.1})")}>
            <rect x={(-width / 2.0).to_string()} y={(-tall / 2.0).to_string()}
                width={width.to_string()} height={tall.to_string()} rx="7" />
            <text y="0.35em" style={format!("font-size: {size}px")}>
                <tspan translate="no">{ key }</tspan>
                if let Some(value) = value {
                    <tspan class="is" translate="no">{ value }</tspan>
                } else {
                    <tspan class="none">{ props.words.stage.no_value }</tspan>
                }
            </text>
        </g>
    }
}

/// Returns the key, followed by a space, and the value, together at most `most` letters wide. The key is left out first.
fn shortened(held: &Held, most: usize, narrow: bool) -> (String, Option<String>) {
    let cut = |text: &str, most: usize| match cells(text) <= most {
        true => text.to_string(),
        false => shorten(text, if text.is_ascii() { most } else { most / 2 }),
    };
    // the words for a missing value are as wide as ten letters
    let wanted = held.value.as_deref().map_or(10, |value| cells(value).min(7));
    let room = (most - 1).saturating_sub(wanted);
    let is_shown = !narrow && most >= 10 && room >= cells(&held.key).min(6);
    let key = if is_shown { cut(&held.key, room) + " " } else { String::new() };
    let value = held.value.as_deref().map(|value| cut(value, most - cells(&key)));
    (key, value)
}

/// The width of a text, in letters. A Chinese character takes two.
fn cells(text: &str) -> usize {
    text.chars().map(|it| if it > '\u{2300}' { 2 } else { 1 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(key: &str, value: Option<&str>, most: usize) -> String {
        let held = Held { key: key.into(), value: value.map(Into::into), newest: true };
        let (key, value) = shortened(&held, most, false);
        key + &value.unwrap_or_default()
    }

    #[test]
    fn key_and_value_share_the_chip_and_the_value_stays_longest() {
        assert_eq!(shown("color", Some("blue"), 10), "color blue");
        assert_eq!(shown("color", Some("blue"), 7), "blue");
        assert_eq!(shown("a", Some("a long, long value"), 14), "a a long, lon…");
        assert_eq!(shown("/registry/pods/web", Some("1"), 14), "/registry/p… 1");
        assert_eq!(shown("/registry/pods/web", Some("Terminating"), 14), "/regi… Termin…");
        assert_eq!(shown("/registry/pods/web", Some("Running"), 10), "Running");
        assert_eq!(shown("颜色", Some("很深很深的蓝色"), 14), "颜色 很深很…");
        assert_eq!(shown("color", None, 16), "color ");
        assert_eq!(shown("color", None, 14), "");
        assert_eq!(shown("color", None, 10), "");
    }
}
