//! `jq`, run by jaq. It leaves out dates, higher mathematics and most of the functions for regular expressions, because they
//! would double the size of the module. jaq can't be interrupted, so filters that may never end are refused.

use super::{Flags, Output, Read, input, pattern, print, push, unsupported};
use crate::Text;
use jaq_core::load::{self, Arena, File, Loader};
use jaq_core::native::{Fun, bome, run, v};
use jaq_core::{Compiler, Ctx, Error, ValR, Vars, data::JustLut};
use jaq_json::{Val, read::parse_many, write::Pp};

const EXAMPLE: &str = "jq -r '.[] | .Status.header.revision'";

/// The definitions of jaq's library that need functions which aren't compiled in.
const LEFT_OUT: &str = "stderr debug halt_error logb significand pow10 drem nexttoward scalb gamma test scan_ \
    scan match capture splits sub gsub todate fromdate @html @htmld @uri @urid";

const OWN: &str = r#"def @tsv: map(tostring) | join("\t"); def @csv: map(tojson) | join(",");"#;

/// jaq recurses into brackets and pipes, so there is a limit for both.
const DEPTH_MAX: usize = 64;
const FILTER_MAX: usize = 1_000;

pub fn jq(args: &[&str], read: Read) -> Result<Output, Text> {
    let (mut args, mut variables) = (args.to_vec(), Vec::new());
    while let Some(at) =
        args.iter().position(|arg| *arg == "--arg").filter(|at| at + 2 < args.len())
    {
        variables.push((format!("${}", args[at + 1]), Val::from(args[at + 2].to_string())));
        args.drain(at..at + 3);
    }
    let switches =
        "r=raw-output j c=compact-output s=slurp n=null-input S=sort-keys e=exit-status M C";
    let mut flags = Flags::parse("jq", &args, switches, "")?;
    let code = if flags.words.is_empty() { "." } else { flags.words.remove(0) };
    let refused = || unsupported("jq", code, EXAMPLE);
    let endless =
        pattern::compile(r#"(^|[^.\w"$])(def|repeat|while|until|range|recurse|combinations)\b"#)?;
    if code.len() > FILTER_MAX || depth(code) > DEPTH_MAX || endless.is_match(code) {
        return Err(refused());
    }
    let is_kept = |def: &load::parse::Def<&str>| {
        !LEFT_OUT.split(' ').any(|name| name == def.name)
            && (def.name, def.args.len()) != ("split", 2)
    };
    let own = load::parse(OWN, |parser| parser.defs()).into_iter().flatten();
    let defs =
        jaq_core::defs().chain(jaq_std::defs().filter(is_kept)).chain(jaq_json::defs()).chain(own);
    let funs =
        jaq_core::funs().chain(jaq_std::base_funs()).chain(jaq_json::funs()).chain(functions());
    let arena = Arena::default();
    let modules = Loader::new(defs).load(&arena, File { code, path: () }).map_err(|_| refused())?;
    let names = variables.iter().map(|(name, _)| name.as_str());
    let compiler = Compiler::default().with_funs(funs).with_global_vars(names);
    let filter = compiler.compile(modules).map_err(|_| refused())?;
    let (mut text, mut is_true) = (String::new(), false);
    for value in inputs(&flags, read)? {
        let values = Vars::new(variables.iter().map(|(_, value)| value.clone()));
        for result in filter.id.run((Ctx::<JustLut<Val>>::new(&filter.lut, values), value)) {
            let value = result.map_err(|stop| match stop.get_err() {
                Ok(error) => {
                    let error: String = error.to_string().chars().take(200).collect();
                    text!("jq failed: {}. Look at its input with jq .", error)
                }
                Err(_) => refused(),
            })?;
            is_true = !matches!(value, Val::Null | Val::Bool(false));
            push(&mut text, &shown(&value, &flags))?;
        }
    }
    Ok(Output { text, code: u8::from(flags.has('e') && !is_true) })
}

fn inputs(flags: &Flags, read: Read) -> Result<Vec<Val>, Text> {
    if flags.has('n') {
        return Ok(vec![Val::Null]);
    }
    let text = input(&flags.words, read)?;
    let values = (depth(&text) <= DEPTH_MAX).then(|| parse_many(text.as_bytes()).collect());
    let values: Vec<Val> = values
        .and_then(Result::ok)
        .ok_or_else(|| text!("the input of jq isn't JSON: add -w json to etcdctl"))?;
    Ok(if flags.has('s') { vec![values.into_iter().collect()] } else { values })
}

/// Returns how deeply the brackets outside strings are nested.
fn depth(text: &str) -> usize {
    let (mut depth, mut deepest, mut is_in_string, mut bytes) = (0usize, 0, false, text.bytes());
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => drop(bytes.next()),
            b'"' => is_in_string = !is_in_string,
            b'[' | b'{' | b'(' if !is_in_string => depth += 1,
            b']' | b'}' | b')' if !is_in_string => depth = depth.saturating_sub(1),
            _ => {}
        }
        deepest = deepest.max(depth);
    }
    deepest
}

fn shown(value: &Val, flags: &Flags) -> String {
    let is_compact = flags.has('c');
    let indent = (!is_compact).then(|| "  ".to_string());
    let style = Pp { indent, sort_keys: flags.has('S'), sep_space: !is_compact, ..Pp::default() };
    let mut bytes = Vec::new();
    match value {
        Val::TStr(text) if flags.has('r') || flags.has('j') => bytes.extend(text.iter()),
        _ => drop(jaq_json::write::write(&mut bytes, &style, 0, value)),
    }
    bytes.extend((!flags.has('j')).then_some(b'\n'));
    String::from_utf8_lossy(&bytes).into()
}

fn string(value: &Val) -> ValR<String, Val> {
    let Val::TStr(text) = value else { return Err(Error::typ(value.clone(), "string")) };
    Ok(String::from_utf8_lossy(text).into())
}

fn regex(value: &Val) -> ValR<regex_lite::Regex, Val> {
    regex_lite::Regex::new(&string(value)?).map_err(Error::str)
}

/// `sub` and `gsub`. A `count` of 0 replaces all matches.
fn replaced(with: &Val, pattern: &Val, text: &Val, count: usize) -> ValR<Val> {
    let (text, with) = (string(text)?, string(with)?);
    Ok(regex(pattern)?.replacen(&text, count, regex_lite::NoExpand(&with)).to_string().into())
}

/// Small replacements for the most common functions that are left out.
fn functions() -> [Fun<JustLut<Val>>; 5] {
    let run = run::<JustLut<Val>>;
    [
        run(("encode_base64", v(0), |cv| bome(string(&cv.1).map(|it| print::encoded(&it).into())))),
        run(("decode_base64", v(0), |cv| {
            let decoded = string(&cv.1).ok().and_then(|text| print::decoded(&text));
            bome(decoded.map(Val::from).ok_or_else(|| Error::typ(cv.1.clone(), "base64")))
        })),
        run(("test", v(1), |mut cv| {
            bome(regex(&cv.0.pop_var()).and_then(|it| Ok(it.is_match(&string(&cv.1)?).into())))
        })),
        run(("sub", v(2), |mut cv| bome(replaced(&cv.0.pop_var(), &cv.0.pop_var(), &cv.1, 1)))),
        run(("gsub", v(2), |mut cv| bome(replaced(&cv.0.pop_var(), &cv.0.pop_var(), &cv.1, 0)))),
    ]
}
