//! `echo`, `printf`, `seq`, `date`, `dd` and `base64`.

use super::escapes::{Escapes, unescape, unescape_to_end};
use super::{Flags, Read, no_flag, not_a_number, push, size, unlines, unsupported};
use crate::{Text, run::BYTES_MAX, run::too_large, work};
use base64::{Engine, prelude::BASE64_STANDARD};

pub fn echo(args: &[&str]) -> Result<String, Text> {
    let is_flag = |arg: &&&str| {
        arg.strip_prefix('-')
            .is_some_and(|it| !it.is_empty() && it.chars().all(|c| "neE".contains(c)))
    };
    let (flags, words) = args.split_at(args.iter().take_while(is_flag).count());
    let (flags, text) = (flags.concat(), words.join(" "));
    let (text, is_ended) = match flags.rfind('e') > flags.rfind('E') {
        true => unescape_to_end(&text, Escapes::Echo)?,
        false => (text, false),
    };
    Ok(if flags.contains('n') || is_ended { text } else { text + "\n" })
}

pub async fn printf(args: &[&str]) -> Result<String, Text> {
    let (format, values) = match args {
        ["--", format, values @ ..] => (format, values),
        [flag, ..] if flag.len() > 1 && flag.starts_with('-') => {
            return Err(no_flag("printf", flag));
        }
        [format, values @ ..] => (format, values),
        [] => return Err(unsupported("printf", "''", "printf '%s\\n' a")),
    };
    let (mut values, mut out) = (values.iter().copied(), String::new());
    loop {
        let (mut rest, left) = (*format, values.len());
        while let Some((before, after)) = rest.split_once('%') {
            work::spend(work::ITEM * 4).await;
            push(&mut out, &unescape(before, Escapes::Format)?)?;
            let end = after.find(|c: char| !c.is_ascii_digit() && !"-.".contains(c));
            let (shape, after) = after.split_at(end.unwrap_or(after.len()));
            let kind = after.chars().next().unwrap_or(' ');
            let value = if kind == '%' { "" } else { values.next().unwrap_or_default() };
            let (value, is_ended) = match kind {
                'b' => unescape_to_end(value, Escapes::Argument)?,
                _ => (value.into(), false),
            };
            push(&mut out, &formatted(shape, kind, &value)?)?;
            if is_ended {
                return Ok(out);
            }
            rest = &after[1..];
        }
        push(&mut out, &unescape(rest, Escapes::Format)?)?;
        // the format is used again while there are values left
        if values.len() == 0 || values.len() == left {
            return Ok(out);
        }
    }
}

/// Formats one value. `shape` is the text between `%` and its letter. As in bash, widths count bytes.
fn formatted(shape: &str, kind: char, value: &str) -> Result<String, Text> {
    let refused = || unsupported("printf", &format!("%{shape}{kind}"), "%s, %d, %x");
    let (flags, sizes) = shape.split_at(shape.len() - shape.trim_start_matches(['-', '0']).len());
    let count = |digits: &str| match format!("0{digits}").parse::<u128>() {
        Ok(count) if count > BYTES_MAX as u128 => Err(too_large()),
        count => count.map(|count| count as usize).map_err(|_| refused()),
    };
    let (width, precision) = match sizes.split_once('.') {
        Some((width, precision)) => (count(width)?, Some(count(precision)?)),
        None => (count(sizes)?, None),
    };
    let (sign, mut text) = match kind {
        '%' if shape.is_empty() => ("", "%".into()),
        's' | 'b' => {
            let end = precision.unwrap_or(usize::MAX).min(value.len());
            ("", String::from_utf8_lossy(&value.as_bytes()[..end]).into())
        }
        'd' | 'i' => {
            let number = i64::try_from(integer(value)?).map_err(|_| not_a_number(value))?;
            (if number < 0 { "-" } else { "" }, number.unsigned_abs().to_string())
        }
        'u' => ("", (integer(value)? as u64).to_string()),
        'x' => ("", format!("{:x}", integer(value)? as u64)),
        'X' => ("", format!("{:X}", integer(value)? as u64)),
        _ => return Err(refused()),
    };
    if !"sb%".contains(kind) {
        let is_filled = flags.contains('0') && !flags.contains('-');
        let digits =
            precision.unwrap_or(if is_filled { width.saturating_sub(sign.len()) } else { 0 });
        let own = if precision == Some(0) && text == "0" { "" } else { &text };
        text = [sign, &"0".repeat(digits.saturating_sub(own.len())), own].concat();
    }
    let fill = " ".repeat(width.saturating_sub(text.len()));
    Ok(if flags.contains('-') { text + &fill } else { fill + &text })
}

/// Reads `10`, `-010` or `0x10`.
fn integer(value: &str) -> Result<i128, Text> {
    let signed = if value.is_empty() { "0" } else { value.trim_start() };
    let digits = signed.strip_prefix(['-', '+']).unwrap_or(signed);
    let (radix, digits) = match digits.strip_prefix('0') {
        Some(rest) => rest.strip_prefix(['x', 'X']).map_or((8, digits), |hex| (16, hex)),
        None => (10, digits),
    };
    let number = u64::from_str_radix(digits, radix).map_err(|_| not_a_number(value))?;
    Ok(i128::from(number) * if signed.starts_with('-') { -1 } else { 1 })
}

pub async fn seq(args: &[&str]) -> Result<String, Text> {
    let is_padded = args.first() == Some(&"-w");
    let words = &args[usize::from(is_padded)..];
    let numbers = words.iter().map(|it| it.parse().ok()).collect::<Option<Vec<_>>>();
    let (first, step, last): (i64, i64, i64) = match numbers.as_deref() {
        Some(&[last]) => (1, 1, last),
        Some(&[first, last]) => (first, 1, last),
        Some(&[first, step, last]) if step != 0 => (first, step, last),
        _ => return Err(unsupported("seq", &args.join(" "), "seq 1 10")),
    };
    // each line has at least two bytes
    if (i128::from(last) - i128::from(first)) / i128::from(step) > BYTES_MAX as i128 / 2 {
        return Err(too_large());
    }
    let width =
        if is_padded { words[0].len().max(words[words.len() - 1].len()).min(100) } else { 0 };
    let numbers = std::iter::successors(Some(first), |number| number.checked_add(step));
    let is_within = |number: &i64| if step > 0 { *number <= last } else { *number >= last };
    unlines(numbers.take_while(is_within).map(|number| format!("{number:0width$}"))).await
}

/// The lab has no calendar, so it's always the first second of 1970. That's enough to name a backup.
pub fn date(args: &[&str]) -> Result<String, Text> {
    const VALUES: &str = "F=1970-01-01,T=00:00:00,R=00:00,D=01/01/70,Y=1970,y=70,m=01,d=01,e= 1,j=001,H=00,M=00,\
        S=00,N=000000000,s=0,a=Thu,b=Jan,Z=UTC,z=+0000,%=%";
    let refused = || unsupported("date", &args.join(" "), "date +%F-%H%M%S");
    let words: Vec<&str> =
        args.iter().copied().filter(|it| !["-u", "--utc"].contains(it)).collect();
    let format = match words[..] {
        [] => "%a %b %e %T %Z %Y",
        ["-I"] => "%F",
        ["-Is" | "-Iseconds" | "--iso-8601=seconds"] => "%FT%T+00:00",
        [format] => format.strip_prefix('+').ok_or_else(refused)?,
        _ => return Err(refused()),
    };
    let (mut out, mut signs) = (String::new(), format.chars());
    while let Some(sign) = signs.next() {
        if sign != '%' {
            out.push(sign);
            continue;
        }
        let letter = signs.next().ok_or_else(refused)?;
        let pair = VALUES.split(',').find(|pair| pair.starts_with(letter));
        out += &pair.ok_or_else(refused)?[2..];
    }
    Ok(out + "\n")
}

pub fn dd(args: &[&str], read: Read) -> Result<String, Text> {
    let (mut file, mut block, mut count) = ("-", 512, None);
    for arg in args {
        match arg.split_once('=') {
            Some(("if", name)) => file = name,
            Some(("bs", text)) => block = size(text)?,
            Some(("count", text)) => count = Some(size(text)?),
            // this `dd` prints no statistics and always reads whole blocks
            Some(("status", "none") | ("iflag", "fullblock")) => {}
            _ => return Err(unsupported("dd", arg, "dd if=/dev/urandom bs=1k count=4 > FILE")),
        }
    }
    let wanted = count.map(|count| count.saturating_mul(block));
    let text = read(file, wanted)?;
    Ok(String::from_utf8_lossy(&text.as_bytes()[..wanted.unwrap_or(usize::MAX).min(text.len())])
        .into())
}

pub async fn base64(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let flags = Flags::parse("base64", args, "d=D=decode", "w=wrap")?;
    let [file] = flags.files()[..] else {
        return Err(unsupported("base64", &args.join(" "), "cat A B | base64"));
    };
    let text = read(file, None)?;
    work::spend(text.len()).await;
    if flags.has('d') {
        let refused = || {
            text!("the input of base64 -d isn't base64: remove its quotes, for example with jq -r")
        };
        // lines can end anywhere, and several texts can follow each other
        let (mut bytes, mut rest) = (Vec::new(), Vec::new());
        for line in super::lines(&text).await? {
            work::spend(work::ITEM + line.len()).await;
            rest.extend_from_slice(line.as_bytes());
            let whole = rest.len() / 4 * 4;
            BASE64_STANDARD.decode_vec(&rest[..whole], &mut bytes).map_err(|_| refused())?;
            rest.drain(..whole);
        }
        return rest.is_empty().then(|| String::from_utf8_lossy(&bytes).into()).ok_or_else(refused);
    }
    let text = encoded(&text);
    match flags.number('w')?.unwrap_or(76) {
        0 => Ok(text),
        width => unlines(text.as_bytes().chunks(width).map(String::from_utf8_lossy)).await,
    }
}

pub fn encoded(text: &str) -> String {
    BASE64_STANDARD.encode(text)
}

pub fn decoded(text: &str) -> Option<String> {
    Some(String::from_utf8_lossy(&BASE64_STANDARD.decode(text).ok()?).into())
}
