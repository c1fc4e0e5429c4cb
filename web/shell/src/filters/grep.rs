//! `grep`, `egrep` and `fgrep`.

use super::pattern::{Dialect, Pattern, translated};
use super::{Flags, Output, Read, lines, push, unsupported};
use crate::{Text, work};

pub async fn grep(name: &str, args: &[&str], read: Read<'_>) -> Result<Output, Text> {
    // the terminal shows neither colours nor half a line, so these flags already hold
    let args = args.iter().copied().filter(|arg| !["--color=auto", "--color=never"].contains(arg));
    let args: Vec<&str> = args.collect();
    let switches = "E=extended-regexp F=fixed-strings P=perl-regexp o=only-matching v=invert-match \
        i=ignore-case c=count q=quiet n w x a s h 1=color=line-buffered";
    let mut flags = Flags::parse(name, &args, switches, "e=regexp m=max-count A B C")?;
    let scripts = flags.scripts();
    let has_context = "ABC".chars().any(|letter| flags.has(letter));
    if scripts.is_empty() || (has_context && (flags.has('o') || flags.words.len() > 1)) {
        return Err(unsupported(name, &args.join(" "), "grep -A1 PATTERN"));
    }
    let pattern = compile(name, &scripts.join("\n"), &flags)?;
    let mut output = Output { text: String::new(), code: 1 };
    for file in flags.files() {
        let label = if file == "-" { "(standard input)" } else { file };
        let is_named = flags.words.len() > 1 && !flags.has('h');
        let label = if is_named { format!("{label}:") } else { String::new() };
        let text = read(file, None)?;
        let hits = search(&lines(&text).await?, &pattern, &flags, &label, &mut output.text).await?;
        if flags.has('c') && !flags.has('q') {
            push(&mut output.text, &format!("{label}{hits}\n"))?;
        }
        output.code &= u8::from(hits == 0);
    }
    Ok(output)
}

/// Compiles the patterns, one on each line.
fn compile(name: &str, patterns: &str, flags: &Flags) -> Result<Pattern, Text> {
    let dialect = Dialect { is_extended: name == "egrep" || flags.has('E'), has_escapes: false };
    let each = patterns.split('\n').map(|pattern| match () {
        () if name == "fgrep" || flags.has('F') => Ok(regex_lite::escape(pattern)),
        // what `\K` keeps is a group here
        () if flags.has('P') => Ok(match pattern.split_once("\\K") {
            Some((before, kept)) => format!("{before}(?<kept>{kept})"),
            None => pattern.into(),
        }),
        () => translated(pattern, dialect),
    });
    let pattern = each.collect::<Result<Vec<_>, _>>()?.join("|");
    let pattern = match () {
        () if flags.has('x') => format!("^(?:{pattern})$"),
        () if flags.has('w') => format!("\\b{{start-half}}(?:{pattern})\\b{{end-half}}"),
        () => pattern,
    };
    Pattern::new(&format!("{}{pattern}", if flags.has('i') { "(?i)" } else { "" }))
}

/// Prints the matches in one file, and returns how many lines have one.
async fn search(
    lines: &[&str],
    pattern: &Pattern,
    flags: &Flags<'_>,
    label: &str,
    out: &mut String,
) -> Result<usize, Text> {
    let (most, around) = (flags.number('m')?.unwrap_or(usize::MAX), flags.number('C')?);
    let (before, after) = (flags.number('B')?.or(around), flags.number('A')?.or(around));
    let [inverts, is_part, is_numbered] = ['v', 'o', 'n'].map(|letter| flags.has(letter));
    let mut hits = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        if hits.len() < most && pattern.matches(line).await? != inverts {
            hits.push(at);
        }
    }
    let shown = |at: usize, sign: char, text: &str| match is_numbered {
        true => format!("{label}{}{sign}{text}\n", at + 1),
        false => [label, text, "\n"].concat(),
    };
    let mut next = 0;
    for &hit in if flags.has('q') || flags.has('c') { &[][..] } else { &hits } {
        if is_part {
            let mut found = pattern.search(lines[hit]).await?;
            while let Some(groups) = found.next().await {
                let part = groups.name("kept").or(groups.get(0)).filter(|it| !it.is_empty());
                push(out, &part.map(|it| shown(hit, ':', it.as_str())).unwrap_or_default())?;
            }
            continue;
        }
        let first = hit.saturating_sub(before.unwrap_or(0)).max(next);
        if before.or(after).is_some() && next > 0 && first > next {
            push(out, "--\n")?;
        }
        next = hit.saturating_add(after.unwrap_or(0)).min(lines.len() - 1) + 1;
        for (at, line) in lines.iter().enumerate().take(next).skip(first) {
            work::spend(work::ITEM * 2).await;
            push(out, &shown(at, if hits.binary_search(&at).is_ok() { ':' } else { '-' }, line))?;
        }
    }
    Ok(hits.len())
}
