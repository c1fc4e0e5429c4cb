//! `head`, `tail`, `wc`, `cut`, `paste`, `uniq` and `tr`.

use super::{Escapes, Flags, Read, input, lines, push, size, unescape, unlines, unsupported};
use crate::{Text, work};

/// Programs that look at every byte do so in pieces of this size.
const CHUNK: usize = 1 << 16;

/// Reads the only file, or else the standard input.
fn single(name: &str, flags: &Flags, wanted: Option<usize>, read: Read) -> Result<String, Text> {
    match flags.files()[..] {
        [file] => read(file, wanted),
        _ => Err(unsupported(name, &flags.words.join(" "), &format!("cat A B | {name}"))),
    }
}

pub async fn head_or_tail(name: &str, args: &[&str], read: Read<'_>) -> Result<String, Text> {
    // `head -3` is short for `head -n 3`
    let short = args.first().and_then(|it| it.strip_prefix('-'));
    let short = short.filter(|it| it.parse::<usize>().is_ok());
    let flags = Flags::parse(name, &args[usize::from(short.is_some())..], "", "n=lines c=bytes")?;
    let (unit, given) =
        flags.given.last().map_or(('n', short.unwrap_or("10")), |it| (it.letter, it.value));
    let count = size(given.strip_prefix(['+', '-']).unwrap_or(given))?;
    let text = single(name, &flags, (unit == 'c').then_some(count), read)?;
    let range = |length: usize| match (name, given.chars().next()) {
        ("head", Some('-')) => 0..length.saturating_sub(count),
        ("head", _) => 0..count.min(length),
        (_, Some('+')) => count.saturating_sub(1).min(length)..length,
        _ => length.saturating_sub(count)..length,
    };
    if unit == 'c' {
        return Ok(String::from_utf8_lossy(&text.as_bytes()[range(text.len())]).into());
    }
    let lines = lines(&text).await?;
    let offset =
        |end: usize| (lines[..end].iter().map(|it| it.len() + 1).sum::<usize>()).min(text.len());
    let range = range(lines.len());
    Ok(text[offset(range.start)..offset(range.end)].into())
}

pub async fn wc(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let flags = Flags::parse("wc", args, "l=lines w=words c=bytes m=chars", "")?;
    let text = single("wc", &flags, None, read)?;
    let (mut counts, mut is_in_word) = ([0, 0, 0, text.len()], false);
    for chunk in text.as_bytes().chunks(CHUNK) {
        work::spend(chunk.len() * 2).await;
        for byte in chunk {
            let is_space = matches!(byte, b'\t'..=b'\r' | b' ');
            let begins_word = !is_in_word && !is_space && !byte.is_ascii_control();
            is_in_word = (is_in_word || begins_word) && !is_space;
            counts[0] += usize::from(*byte == b'\n');
            counts[1] += usize::from(begins_word);
            counts[2] += usize::from(byte & 0xc0 != 0x80);
        }
    }
    let is_shown = |letter: char| flags.has(letter) || (flags.given.is_empty() && letter != 'm');
    let shown: Vec<_> =
        "lwmc".chars().zip(counts).filter(|(letter, _)| is_shown(*letter)).collect();
    let width = if flags.files() == ["-"] { 7 } else { text.len().to_string().len() };
    let width = if shown.len() > 1 { width } else { 0 };
    let counts = shown.iter().map(|(_, count)| format!("{count:width$}"));
    let words: Vec<String> = counts.chain(flags.words.iter().map(|it| it.to_string())).collect();
    Ok(words.join(" ") + "\n")
}

pub async fn cut(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let flags =
        Flags::parse("cut", args, "s=only-delimited", "d=delimiter f=fields c=b=characters=bytes")?;
    let refused = || unsupported("cut", &args.join(" "), "cut -d, -f1,3-, cut -c1-8");
    let range = |range: &str| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let end = |text: &str, open| {
            if text.is_empty() && range.len() > 1 { Some(open) } else { text.parse().ok() }
        };
        Some(end(first, 1)?..=end(last, usize::MAX)?).filter(|it| !it.is_empty() && *it.start() > 0)
    };
    let (counts_bytes, is_strict) = (flags.has('c'), flags.has('s'));
    let delimiter = flags.value('d').unwrap_or("\t");
    let lists = [flags.values('f'), flags.values('c')].concat();
    if lists.len() != 1 || delimiter.len() != 1 || (counts_bytes && (is_strict || flags.has('d'))) {
        return Err(refused());
    }
    let ranges = lists[0].split(',').map(range).collect::<Option<Vec<_>>>().ok_or_else(refused)?;
    let is_kept = |at: usize| ranges.iter().any(|range| range.contains(&(at + 1)));
    let (text, mut out) = (input(&flags.words, read)?, String::new());
    for line in lines(&text).await? {
        work::at_once(work::ITEM * 2 + line.len().saturating_mul(2 + ranges.len())).await?;
        let kept = if counts_bytes {
            let bytes = line.bytes().enumerate().filter(|(at, _)| is_kept(*at));
            String::from_utf8_lossy(&bytes.map(|(_, byte)| byte).collect::<Vec<_>>()).into()
        } else if line.contains(delimiter) {
            let fields = line.split(delimiter).enumerate().filter(|(at, _)| is_kept(*at));
            fields.map(|(_, field)| field).collect::<Vec<_>>().join(delimiter)
        } else if is_strict {
            continue;
        } else {
            line.to_string()
        };
        push(&mut out, &(kept + "\n"))?;
    }
    Ok(out)
}

pub async fn paste(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let flags = Flags::parse("paste", args, "s=serial", "d=delimiters")?;
    let delimiter = match flags.value('d').unwrap_or("\t") {
        "\\0" => Some(""),
        "\\n" => Some("\n"),
        "\\t" => Some("\t"),
        "\\\\" => Some("\\"),
        given => Some(given).filter(|it| it.len() <= 1 && *it != "\\"),
    };
    let has_columns = !flags.has('s') && flags.words.iter().all(|it| *it == "-");
    let delimiter = delimiter.filter(|_| flags.words.len() <= 1 || has_columns);
    let delimiter =
        delimiter.ok_or_else(|| unsupported("paste", &args.join(" "), "paste -sd, -"))?;
    let (text, mut out) = (read(flags.files()[0], None)?, String::new());
    let mut lines = lines(&text).await?;
    let columns = if flags.has('s') { lines.len() } else { flags.words.len() }.max(1);
    lines.resize(lines.len().max(flags.has('s').into()).next_multiple_of(columns), "");
    for (at, line) in lines.iter().enumerate() {
        work::spend(work::ITEM / 2).await;
        out.extend([*line, if (at + 1) % columns == 0 { "\n" } else { delimiter }]);
    }
    Ok(out)
}

pub async fn uniq(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let flags = Flags::parse("uniq", args, "c=count d=repeated u=unique", "")?;
    let text = single("uniq", &flags, None, read)?;
    let lines = lines(&text).await?;
    let runs = lines.chunk_by(|a, b| {
        work::add(work::ITEM / 4);
        a == b
    });
    let [counts, repeated, unique] = ['c', 'd', 'u'].map(|letter| flags.has(letter));
    let runs: Vec<&[&str]> =
        runs.filter(|run| !if run.len() > 1 { unique } else { repeated }).collect();
    let count = |count: usize| if counts { format!("{count:7} ") } else { String::new() };
    unlines(runs.into_iter().map(|run| count(run.len()) + run[0])).await
}

pub async fn tr(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let flags = Flags::leading("tr", args, "d=delete s=squeeze-repeats c=C=complement", "")?;
    let refused = || unsupported("tr", &args.join(" "), "tr -d ' ', tr a-z A-Z");
    let sets = flags.words.iter().map(|it| set(it)).collect::<Option<Vec<_>>>();
    let mut sets = sets.filter(|sets| !sets.is_empty()).ok_or_else(refused)?;
    if flags.has('c') {
        sets[0] = (0..=u8::MAX).filter(|byte| !sets[0].contains(byte)).collect();
    }
    let mut new: [Option<u8>; 256] = std::array::from_fn(|byte| Some(byte as u8));
    match (&sets[..], flags.has('d'), flags.has('s')) {
        ([from], true, false) | ([from, _], true, true) => {
            from.iter().for_each(|byte| new[usize::from(*byte)] = None);
        }
        ([from, to], false, _) if !to.is_empty() => {
            for (at, byte) in from.iter().enumerate() {
                new[usize::from(*byte)] = Some(to[at.min(to.len() - 1)]);
            }
        }
        ([_], false, true) => {}
        _ => return Err(refused()),
    }
    let squeezed = sets.last().filter(|_| flags.has('s'));
    let squeezed: [bool; 256] =
        std::array::from_fn(|byte| squeezed.is_some_and(|it| it.contains(&(byte as u8))));
    let mut out = Vec::new();
    for chunk in read("-", None)?.as_bytes().chunks(CHUNK) {
        work::spend(chunk.len() * 3).await;
        for byte in chunk.iter().filter_map(|byte| new[usize::from(*byte)]) {
            if !squeezed[usize::from(byte)] || out.last() != Some(&byte) {
                out.push(byte);
            }
        }
    }
    Ok(String::from_utf8_lossy(&out).into())
}

/// Returns the bytes of a set such as `a-z` or `[:digit:]`. Like GNU's, this `tr` only knows ASCII.
fn set(mut text: &str) -> Option<Vec<u8>> {
    const CLASSES: [(&str, &str); 12] = [
        ("[:alnum:]", "0-9A-Za-z"),
        ("[:alpha:]", "A-Za-z"),
        ("[:blank:]", "\t "),
        ("[:cntrl:]", "\0-\x1f\x7f"),
        ("[:digit:]", "0-9"),
        ("[:graph:]", "!-~"),
        ("[:lower:]", "a-z"),
        ("[:print:]", " -~"),
        ("[:punct:]", "!-/:-@[-`{-~"),
        ("[:space:]", "\t-\r "),
        ("[:upper:]", "A-Z"),
        ("[:xdigit:]", "0-9A-Fa-f"),
    ];
    let mut bytes = Vec::new();
    while !text.is_empty() && text.len() < 1_000 {
        if let Some((name, all)) = CLASSES.iter().find(|(name, _)| text.starts_with(name)) {
            bytes.extend(set(all)?);
            text = &text[name.len()..];
            continue;
        }
        // other classes, `[=a=]` and `[a*3]`
        let inside = text.strip_prefix('[').and_then(|rest| Some(rest.split_once(']')?.0));
        if inside.is_some_and(|it| it.len() > 1 && (it.starts_with([':', '=']) || it.contains('*')))
        {
            return None;
        }
        let first = sign(&mut text)?;
        let mut last = first;
        if let Some(rest) = text.strip_prefix('-').filter(|rest| !rest.is_empty()) {
            text = rest;
            last = sign(&mut text).filter(|last| *last >= first)?;
        }
        bytes.extend(first..=last);
    }
    text.is_empty().then_some(bytes)
}

/// Takes one character or escape from the start of a set.
fn sign(text: &mut &str) -> Option<u8> {
    let (length, is_escape) = match text.as_bytes() {
        [b'\\', rest @ ..] if !rest.is_empty() => {
            let digits = rest.iter().take(3).take_while(|c| matches!(c, b'0'..=b'7')).count();
            (1 + digits.max(1), digits > 0 || b"abfnrtv".contains(&rest[0]))
        }
        _ => (1, false),
    };
    let (sign, rest) = text.split_at_checked(length)?;
    *text = rest;
    if is_escape {
        unescape(sign, Escapes::Format).ok()?.bytes().next()
    } else {
        sign.bytes().last()
    }
}
