//! `echo`, `printf`, `seq`, `date`, `dd` and `base64`.

use super::{Flags, Read, input, not_a_number, push, size, unlines, unsupported};
use crate::Text;
use base64::{Engine, prelude::BASE64_STANDARD};

/// Replaces escapes such as `\n`, `\x41` and `\101`.
pub fn unescape(text: &str) -> String {
    let (mut out, mut rest) = (Vec::new(), text);
    while let Some((before, after)) = rest.split_once('\\') {
        out.extend(before.bytes());
        let (skip, most, radix) = if after.starts_with('x') { (1, 2, 16) } else { (0, 3, 8) };
        let end = skip + after[skip..].chars().take(most).take_while(|c| c.is_digit(radix)).count();
        let named = after.chars().next().and_then(|c| "ntrabe\\'\"".find(c));
        let (byte, length) = match (u32::from_str_radix(&after[skip..end], radix), named) {
            (Ok(number), _) => (number as u8, end),
            (_, Some(at)) => (b"\n\t\r\x07\x08\x1b\\'\""[at], 1),
            _ => (b'\\', 0),
        };
        out.push(byte);
        rest = &after[length..];
    }
    out.extend(rest.bytes());
    String::from_utf8_lossy(&out).into()
}

pub fn echo(args: &[&str]) -> String {
    let is_flag = |arg: &&&str| ["-n", "-e", "-ne", "-en"].contains(arg);
    let (flags, words) = args.split_at(args.iter().take_while(is_flag).count());
    let (flags, text) = (flags.concat(), words.join(" "));
    let text = if flags.contains('e') { unescape(&text) } else { text };
    if flags.contains('n') { text } else { text + "\n" }
}

pub fn printf(args: &[&str]) -> Result<String, Text> {
    let (format, values) = args.split_first().unwrap_or((&"", &[]));
    let (mut values, mut out) = (values.iter().copied(), String::new());
    loop {
        let (mut rest, left) = (*format, values.len());
        while let Some((before, after)) = rest.split_once('%') {
            out += &unescape(before);
            let end = after.find(|c: char| !c.is_ascii_digit() && !"-.".contains(c));
            let (shape, after) = after.split_at(end.unwrap_or(after.len()));
            let kind = after.chars().next().unwrap_or(' ');
            let value = if kind == '%' { "" } else { values.next().unwrap_or_default() };
            push(&mut out, &formatted(shape, kind, value)?)?;
            rest = &after[1..];
        }
        push(&mut out, &unescape(rest))?;
        // the format is used again while there are values left
        if values.len() == 0 || values.len() == left {
            return Ok(out);
        }
    }
}

/// Formats one value. `shape` is the text between `%` and its letter.
fn formatted(shape: &str, kind: char, value: &str) -> Result<String, Text> {
    let (width, precision) = shape.split_once('.').unwrap_or((shape, ""));
    let precision = (shape.contains('.')).then(|| precision.parse().unwrap_or(0));
    let number = || {
        let hex = value.strip_prefix("0x").map(|hex| i128::from_str_radix(hex, 16));
        let number =
            hex.unwrap_or_else(|| if value.is_empty() { Ok(0) } else { value.trim().parse() });
        number.map_err(|_| not_a_number(value))
    };
    let text = match kind {
        '%' => "%".into(),
        's' => value.chars().take(precision.unwrap_or(usize::MAX)).collect(),
        'b' => unescape(value),
        'd' | 'i' | 'u' => number()?.to_string(),
        'x' => format!("{:x}", number()? as u64),
        'X' => format!("{:X}", number()? as u64),
        _ => return Err(unsupported("printf", &format!("%{shape}{kind}"), "%s, %d, %x")),
    };
    let count = width.trim_start_matches('-').parse().unwrap_or(0).min(crate::run::BYTES_MAX);
    let fill = if width.starts_with('0') && kind != 's' { "0" } else { " " };
    let fill = fill.repeat(count.saturating_sub(text.chars().count()));
    Ok(if width.starts_with('-') { text + &fill } else { fill + &text })
}

pub fn seq(args: &[&str]) -> Result<String, Text> {
    let is_padded = args.first() == Some(&"-w");
    let numbers = args[usize::from(is_padded)..].iter().map(|it| it.parse().ok());
    let (first, step, last): (i64, i64, i64) = match numbers.collect::<Option<Vec<_>>>().as_deref()
    {
        Some(&[last]) => (1, 1, last),
        Some(&[first, last]) => (first, 1, last),
        Some(&[first, step, last]) if step != 0 => (first, step, last),
        _ => return Err(unsupported("seq", &args.join(" "), "seq 1 10")),
    };
    let width = if is_padded { first.to_string().len().max(last.to_string().len()) } else { 0 };
    let mut out = String::new();
    let numbers = std::iter::successors(Some(first), |number| number.checked_add(step));
    for number in
        numbers.take_while(|number| if step > 0 { *number <= last } else { *number >= last })
    {
        push(&mut out, &format!("{number:0width$}\n"))?;
    }
    Ok(out)
}

/// The lab has no calendar, so it's always the first second of 1970. That's enough to name a backup.
pub fn date(args: &[&str]) -> String {
    let format = args.iter().find_map(|arg| arg.strip_prefix('+')).unwrap_or("%a %b %e %T UTC %Y");
    let values =
        "F=1970-01-01,T=00:00:00,Y=1970,y=70,m=01,d=01,e= 1,H=00,M=00,S=00,s=0,a=Thu,b=Jan";
    let values = values.split(',').filter_map(|pair| pair.split_once('='));
    values.fold(format!("{format}\n"), |text, (sign, it)| text.replace(&format!("%{sign}"), it))
}

pub fn dd(args: &[&str], read: Read) -> Result<String, Text> {
    let (mut file, mut block, mut count) = ("-", 512, None);
    for arg in args {
        match arg.split_once('=') {
            Some(("if", name)) => file = name,
            Some(("bs", text)) => block = size(text)?,
            Some(("count", text)) => count = Some(size(text)?),
            Some(("status" | "iflag", _)) => {}
            _ => return Err(unsupported("dd", arg, "dd if=/dev/urandom bs=1k count=4 > FILE")),
        }
    }
    let wanted = count.map(|count| count.saturating_mul(block));
    let mut text = read(file, wanted)?;
    text.truncate(text.floor_char_boundary(wanted.unwrap_or(usize::MAX)));
    Ok(text)
}

pub fn base64(args: &[&str], read: Read) -> Result<String, Text> {
    let flags = Flags::parse("base64", args, "d=D=decode", "w=wrap")?;
    let text = input(&flags.words, read)?;
    if flags.has('d') {
        let refused = || {
            text!("the input of base64 -d isn't base64: remove its quotes, for example with jq -r")
        };
        return text.split_whitespace().map(|word| decoded(word).ok_or_else(refused)).collect();
    }
    let text = encoded(&text);
    Ok(match flags.number('w')?.unwrap_or(76) {
        0 => text,
        width => unlines(text.as_bytes().chunks(width).map(String::from_utf8_lossy)),
    })
}

pub fn encoded(text: &str) -> String {
    BASE64_STANDARD.encode(text)
}

pub fn decoded(text: &str) -> Option<String> {
    Some(String::from_utf8_lossy(&BASE64_STANDARD.decode(text).ok()?).into())
}
