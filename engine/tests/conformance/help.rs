//! Reduces a help text to the facts that must be etcdctl's: the commands, their arguments, the flags with their types and defaults,
//! and the errors around them. The descriptions are our own, so they aren't compared.

/// Returns the outline of a help text. Any other text stays as it is.
pub fn outline(text: &str) -> String {
    let is_usage = |line: &str| line.eq_ignore_ascii_case("usage:");
    let is_global = |line: &str| line.starts_with("  -w, --write-out");
    if !text.lines().any(|line| is_usage(line) || is_global(line)) {
        return text.into();
    }
    // cobra begins with the description, unless it has a mistake to report
    let is_mistake = text.contains("Error: ") || text.starts_with("Unknown help topic");
    let (mut heading, mut kept) = ("", String::new());
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let fact = if line.starts_with([' ', '\t']) {
            row(heading, line.trim())
        } else if is_heading(line) {
            heading = line;
            None
        } else {
            (is_mistake && !line.starts_with("Use \"")).then(|| line.to_string())
        };
        kept.extend(fact.map(|fact| fact + "\n"));
    }
    kept
}

fn is_heading(line: &str) -> bool {
    let groups = ["Key-value", "Cluster maintenance", "Concurrency", "Authentication", "Utility"];
    let is_title =
        |title: &str| title.split(' ').count() <= 2 && title.starts_with(char::is_uppercase);
    line.strip_suffix(':').is_some_and(is_title)
        || line.strip_suffix(" commands").is_some_and(|group| groups.contains(&group))
}

/// Returns the facts in an indented line, together with its heading.
fn row(heading: &str, line: &str) -> Option<String> {
    let before = |sign: &str| line.split(sign).next().unwrap_or(line);
    let fact = match heading {
        "NAME:" => before(" - ").into(),
        "USAGE:" | "Usage:" => match (line.split_once(" ("), line.rsplit_once(')')) {
            (Some((arguments, _)), Some((_, rest))) => format!("{arguments}{rest}"),
            _ => line.into(),
        },
        "VERSION:" | "API VERSION:" => line.into(),
        "COMMANDS:" | "OPTIONS:" | "GLOBAL OPTIONS:" => before("\t").into(),
        "DESCRIPTION:" | "Examples:" => return None,
        // `options` has no heading above its flags
        "" if line.starts_with('-') => return row("Global Flags:", line),
        "" => return None,
        "Flags:" | "Global Flags:" => {
            let default = line.rfind(" (default ").map_or("", |at| &line[at..]);
            format!("{}{default}", before("   "))
        }
        _ => before(" ").into(),
    };
    Some(format!("{heading} {fact}"))
}
