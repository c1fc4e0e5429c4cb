//! `head`, `tail`, `wc`, `cut`, `paste`, `sort`, `uniq` and `tr`. `sort` compares bytes, as with `LC_ALL=C`.

use super::{Flags, Read, input, lines, size, unescape, unlines, unsupported};
use crate::Text;

pub fn head_or_tail(name: &str, args: &[&str], read: Read) -> Result<String, Text> {
    // `head -3` is short for `head -n 3`
    let short = args.first().and_then(|it| it.strip_prefix('-')).filter(|it| size(it).is_ok());
    let flags = Flags::parse(name, &args[usize::from(short.is_some())..], "", "n=lines c=bytes")?;
    let given = flags.value('c').or(flags.value('n')).or(short).unwrap_or("10");
    let count = size(given.trim_start_matches(['+', '-']))?;
    let text = input(&flags.words, &|file, _| read(file, flags.has('c').then_some(count)))?;
    let range = |length: usize| match (name, given.chars().next()) {
        ("head", Some('-')) => 0..length.saturating_sub(count),
        ("head", _) => 0..count.min(length),
        (_, Some('+')) => count.saturating_sub(1).min(length)..length,
        _ => length.saturating_sub(count)..length,
    };
    if flags.has('c') {
        return Ok(String::from_utf8_lossy(&text.as_bytes()[range(text.len())]).into());
    }
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    Ok(lines[range(lines.len())].concat())
}

pub fn wc(args: &[&str], read: Read) -> Result<String, Text> {
    let flags = Flags::parse("wc", args, "l=lines w=words c=bytes m=chars", "")?;
    let text = input(&flags.words, read)?;
    let counts = [
        text.matches('\n').count(),
        text.split_whitespace().count(),
        text.chars().count(),
        text.len(),
    ];
    let is_shown = |letter: char| flags.has(letter) || (flags.given.is_empty() && letter != 'm');
    let shown: Vec<_> =
        "lwmc".chars().zip(counts).filter(|(letter, _)| is_shown(*letter)).collect();
    let width = if shown.len() > 1 { 7 } else { 0 };
    let counts = shown.iter().map(|(_, count)| format!("{count:width$}"));
    let words: Vec<String> = counts.chain(flags.words.iter().map(|it| it.to_string())).collect();
    Ok(words.join(" ") + "\n")
}

pub fn cut(args: &[&str], read: Read) -> Result<String, Text> {
    let flags =
        Flags::parse("cut", args, "s=only-delimited", "d=delimiter f=fields c=b=characters")?;
    let range = |range: &str| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let end = |text: &str, open| {
            if text.is_empty() && range.len() > 1 { Ok(open) } else { size(text) }
        };
        Ok(end(first, 1)?..=end(last, usize::MAX)?)
    };
    let list = flags.value('f').or(flags.value('c')).unwrap_or_default();
    let ranges = list.split(',').map(range).collect::<Result<Vec<_>, Text>>()?;
    let is_kept = |at: usize| ranges.iter().any(|range| range.contains(&(at + 1)));
    let delimiter = flags.value('d').unwrap_or("\t");
    let cut = |line: &str| match () {
        () if flags.has('c') => {
            Some(line.chars().enumerate().filter(|(at, _)| is_kept(*at)).map(|(_, c)| c).collect())
        }
        () if !line.contains(delimiter) => (!flags.has('s')).then(|| line.to_string()),
        () => {
            let fields = line.split(delimiter).enumerate().filter(|(at, _)| is_kept(*at));
            Some(fields.map(|(_, field)| field).collect::<Vec<_>>().join(delimiter))
        }
    };
    Ok(unlines(lines(&input(&flags.words, read)?).into_iter().filter_map(cut)))
}

pub fn paste(args: &[&str], read: Read) -> Result<String, Text> {
    let flags = Flags::parse("paste", args, "s=serial", "d=delimiters")?;
    let delimiter = unescape(flags.value('d').unwrap_or("\t"));
    if delimiter.chars().count() > 1
        || (flags.words.len() > 1 && flags.words.iter().any(|it| *it != "-"))
    {
        return Err(unsupported("paste", &args.join(" "), "paste -sd, -"));
    }
    let text = input(&flags.words, read)?;
    let mut lines = lines(&text);
    if flags.has('s') {
        return Ok(lines.join(&delimiter) + "\n");
    }
    let columns = flags.words.len().max(1);
    lines.resize(lines.len().next_multiple_of(columns), "");
    Ok(unlines(lines.chunks(columns).map(|row| row.join(&delimiter))))
}

pub fn sort(args: &[&str], read: Read) -> Result<String, Text> {
    let flags = Flags::parse("sort", args, "r=reverse n=g=numeric-sort u=unique", "k=key t")?;
    let key = flags.value('k').unwrap_or("1");
    let has = |letter| flags.has(letter) || key.contains(letter);
    let mut ends = key.split(',').map(|end| size(end.trim_end_matches(['n', 'r'])));
    let (first, last) = (ends.next().unwrap_or(Ok(1))?, ends.next().unwrap_or(Ok(usize::MAX))?);
    let key_of = |line: &str| {
        let fields: Vec<&str> = match flags.value('t') {
            Some(separator) => line.split(separator).collect(),
            None if flags.has('k') => line.split_whitespace().collect(),
            None => vec![line],
        };
        let fields = fields.into_iter().take(last).skip(first.saturating_sub(1));
        let key = fields.collect::<Vec<_>>().join(flags.value('t').unwrap_or(" "));
        let mut number = key.trim_start().split(|c: char| !c.is_ascii_digit() && !"-.".contains(c));
        let number = number.next().and_then(|number| number.parse::<f64>().ok());
        if has('n') { (number.unwrap_or(0.0), String::new()) } else { (0.0, key) }
    };
    let text = input(&flags.words, read)?;
    let mut lines: Vec<_> = lines(&text).into_iter().map(|line| (key_of(line), line)).collect();
    lines.sort_by(|(a, left), (b, right)| {
        let order = a.0.total_cmp(&b.0).then(a.1.cmp(&b.1));
        let order = if flags.has('u') { order } else { order.then(left.cmp(right)) };
        if has('r') { order.reverse() } else { order }
    });
    lines.dedup_by(|a, b| flags.has('u') && a.0 == b.0);
    Ok(unlines(lines.into_iter().map(|(_, line)| line)))
}

pub fn uniq(args: &[&str], read: Read) -> Result<String, Text> {
    let flags = Flags::parse("uniq", args, "c=count d=repeated u=unique", "")?;
    let text = input(&flags.words, read)?;
    let lines = lines(&text);
    let runs = lines
        .chunk_by(|a, b| a == b)
        .filter(|run| !flags.has(if run.len() > 1 { 'u' } else { 'd' }));
    let count = |count: usize| if flags.has('c') { format!("{count:7} ") } else { String::new() };
    Ok(unlines(runs.map(|run| count(run.len()) + run[0])))
}

pub fn tr(args: &[&str], read: Read) -> Result<String, Text> {
    let flags = Flags::parse("tr", args, "d=delete s=squeeze-repeats c=C=complement", "")?;
    let (from, to) = match flags.words[..] {
        [from] => (set(from), Vec::new()),
        [from, to] => (set(from), set(to)),
        _ => return Err(unsupported("tr", &args.join(" "), "tr -d ' ', tr a-z A-Z")),
    };
    let mut out = String::new();
    for c in read("-", None)?.chars() {
        let place = from.iter().position(|it| *it == c);
        let place = if flags.has('c') { place.is_none().then_some(usize::MAX) } else { place };
        let new = *place.and_then(|at| to.get(at).or(to.last())).unwrap_or(&c);
        let is_squeezed = if to.is_empty() { place.is_some() } else { to.contains(&new) };
        let is_deleted = flags.has('d') && place.is_some();
        if !(is_deleted || (flags.has('s') && is_squeezed && out.ends_with(new))) {
            out.push(new);
        }
    }
    Ok(out)
}

/// Returns the characters of a set such as `a-z` or `[:digit:]`.
fn set(text: &str) -> Vec<char> {
    const CLASSES: [(&str, &str); 7] = [
        ("[:alnum:]", "0-9A-Za-z"),
        ("[:alpha:]", "A-Za-z"),
        ("[:digit:]", "0-9"),
        ("[:lower:]", "a-z"),
        ("[:upper:]", "A-Z"),
        ("[:space:]", "\t-\r "),
        ("[:blank:]", "\t "),
    ];
    let text = CLASSES.iter().fold(unescape(text), |text, (name, all)| text.replace(name, all));
    let (signs, mut set) = (text.chars().collect::<Vec<_>>(), Vec::new());
    let mut rest = &signs[..];
    loop {
        rest = match rest {
            [first, '-', last, rest @ ..] if last.is_ascii() => {
                set.extend(*first..=*last);
                rest
            }
            [sign, rest @ ..] => {
                set.push(*sign);
                rest
            }
            [] => return set,
        };
    }
}
