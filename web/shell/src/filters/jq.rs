//! `jq`, run by jaq. It leaves out dates, higher mathematics and most of the functions for regular expressions, because they
//! would double the size of the module. Filters that may never end are refused, and `jq_budget.rs` limits the others.

use super::jq_budget::{self as budget, Counted, Table};
use super::{Flags, Output, Read, input, pattern::Pattern, print, push, unsupported};
use crate::{Text, work};
use jaq_core::load::{self, Arena, File, Loader, parse::Def};
use jaq_core::native::{Fun, bome, run, v};
use jaq_core::{Compiler, Ctx, Error, Filter, ValR, Vars};
use jaq_json::{Val, read::parse_many, write::Pp};
use std::fmt::{self, Write};

const EXAMPLE: &str = "jq -r '.[] | .Status.header.revision'";

/// The definitions of jaq's library that need functions which aren't compiled in.
const LEFT_OUT: &str = "stderr debug halt_error logb significand pow10 drem nexttoward scalb gamma test scan_ \
    scan match capture splits sub gsub todate fromdate @html @htmld @uri @urid";

const OWN: &str = r#"
    def _swap($old; $new): split($old) | join($new);
    def _cell(text): if . == null then "" elif isstring then text elif isarray or isobject then error("not a cell") else tojson end;
    def @tsv: map(_cell(_swap("\\"; "\\\\") | _swap("\t"; "\\t") | _swap("\n"; "\\n") | _swap("\r"; "\\r"))) | join("\t");
    def @csv: map(_cell("\"" + _swap("\""; "\"\"") + "\"")) | join(",");
"#;

/// The work of reading one byte of JSON.
const PARSING: usize = 4;

/// jaq recurses into brackets and pipes, so there is a limit for both.
const DEPTH_MAX: usize = 64;
const FILTER_MAX: usize = 1_000;

pub async fn jq(args: &[&str], read: Read<'_>) -> Result<Output, Text> {
    let (mut args, mut variables) = (args.to_vec(), Vec::new());
    while let Some(at) =
        args.iter().position(|arg| *arg == "--arg").filter(|at| at + 2 < args.len())
    {
        variables.push((format!("${}", args[at + 1]), Val::from(args[at + 2].to_string())));
        args.drain(at..at + 3);
    }
    let switches =
        "r=raw-output j c=compact-output s=slurp n=null-input S=sort-keys e=exit-status M";
    let mut flags = Flags::parse("jq", &args, switches, "")?;
    let code = if flags.words.is_empty() { "." } else { flags.words.remove(0) };
    let names: Vec<&str> = variables.iter().map(|(name, _)| name.as_str()).collect();
    work::spend(2 * work::SLICE).await;
    let filter = compile(code, &names).ok_or_else(|| unsupported("jq", code, EXAMPLE))?;
    let input = if flags.has('n') { "null".into() } else { input(&flags.words, read)? };
    let (mut text, mut code) = (String::new(), 4);
    for value in values(&input, flags.has('s') && !flags.has('n')).await? {
        let values = Vars::new(variables.iter().map(|(_, value)| value.clone()));
        budget::take();
        for result in filter.id.run((Ctx::<Counted>::new(Table(&filter.lut), values), value)) {
            let value =
                result.map_err(|stop| match stop.get_err().map_err(|it| it.get_halt()) {
                    Ok(error) if budget::charge(0) => {
                        let mut shown = Shortened(String::new());
                        let _ = write!(shown, "{error}");
                        text!("jq failed: {}. Look at its input with jq .", shown.0)
                    }
                    Ok(_) | Err(Ok(budget::EXHAUSTED)) => work::too_much(),
                    Err(_) => unsupported("jq", "halt", EXAMPLE),
                })?;
            work::spend(budget::take()).await;
            if !budget::weigh(&value) {
                return Err(work::too_much());
            }
            code = u8::from(matches!(value, Val::Null | Val::Bool(false)));
            push(&mut text, &shown(&value, &flags))?;
            work::spend(work::ITEM * 4 + budget::take()).await;
        }
        work::spend(budget::take()).await;
    }
    Ok(Output { text, code: if flags.has('e') { code } else { 0 } })
}

/// Takes the start of an error. The value in it can be too large to print.
struct Shortened(String);

impl Write for Shortened {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        let end = text.floor_char_boundary(200usize.saturating_sub(self.0.len()));
        self.0.push_str(&text[..end]);
        if end < text.len() { Err(fmt::Error) } else { Ok(()) }
    }
}

fn compile(code: &str, variables: &[&str]) -> Option<Filter<Counted>> {
    let endless =
        Pattern::new(r#"(^|[^.\w"$])(def|repeat|while|until|range|recurse|combinations)\b"#);
    if code.len() > FILTER_MAX || depth(code) > DEPTH_MAX || endless.ok()?.regex.is_match(code) {
        return None;
    }
    let is_kept = |def: &Def<&str>| {
        !LEFT_OUT.split(' ').any(|name| name == def.name)
            && (def.name, def.args.len()) != ("split", 2)
    };
    let funs = jaq_core::funs().chain(jaq_std::base_funs()).chain(jaq_json::funs());
    let funs: Vec<Fun<Counted>> = funs.chain(functions()).collect();
    let natives: Vec<&str> = funs.iter().map(|fun| fun.0).collect();
    // only definitions can be given as trees, so the filter becomes one
    let body = load::parse(code, |parser| parser.term())?;
    let main = Def { name: "_main", args: variables.to_vec(), body };
    let call = if variables.is_empty() {
        "_main".into()
    } else {
        format!("_main({})", variables.join("; "))
    };
    let library = jaq_core::defs().chain(jaq_std::defs().filter(is_kept)).chain(jaq_json::defs());
    let mut defs: Vec<Def<&str>> = library.collect();
    defs.extend(load::parse(OWN, |parser| parser.defs())?.into_iter().chain([main]));
    let (defs, arena) =
        (defs.into_iter().map(|def| budget::guarded(def, &natives)), Arena::default());
    let modules = Loader::new(defs).load(&arena, File { code: &call, path: () }).ok()?;
    let compiler = Compiler::default().with_funs(funs.into_iter().chain(budget::functions()));
    compiler.with_global_vars(variables.iter().copied()).compile(modules).ok()
}

async fn values(text: &str, is_slurped: bool) -> Result<Vec<Val>, Text> {
    work::at_once(text.len() * PARSING).await?;
    let values = (depth(text) <= DEPTH_MAX).then(|| parse_many(text.as_bytes()).collect());
    let values: Vec<Val> = values
        .and_then(Result::ok)
        .ok_or_else(|| text!("the input of jq isn't JSON: add -w json to etcdctl"))?;
    Ok(if is_slurped { vec![values.into_iter().collect()] } else { values })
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

/// Compiles a pattern, unless searching the text with it is too much work.
fn regex(value: &Val, text: &str) -> ValR<regex_lite::Regex, Val> {
    let pattern = Pattern::new(&string(value)?).map_err(Error::str)?;
    let is_within = budget::charge(work::STEP + pattern.work(text));
    if is_within { Ok(pattern.regex) } else { Err(Error::str(work::too_much())) }
}

/// `sub` and `gsub`. A `count` of 0 replaces all matches.
fn replaced(with: &Val, pattern: &Val, text: &Val, count: usize) -> ValR<Val> {
    let (text, with) = (string(text)?, string(with)?);
    budget::charge(if count == 0 { text.len().saturating_mul(with.len()) } else { 0 });
    Ok(regex(pattern, &text)?
        .replacen(&text, count, regex_lite::NoExpand(&with))
        .to_string()
        .into())
}

/// Small replacements for the most common functions that are left out.
fn functions() -> [Fun<Counted>; 5] {
    let run = run::<Counted>;
    [
        run(("encode_base64", v(0), |cv| bome(string(&cv.1).map(|it| print::encoded(&it).into())))),
        run(("decode_base64", v(0), |cv| {
            let decoded = string(&cv.1).ok().and_then(|text| print::decoded(&text));
            bome(decoded.map(Val::from).ok_or_else(|| Error::typ(cv.1.clone(), "base64")))
        })),
        run(("test", v(1), |mut cv| {
            let pattern = cv.0.pop_var();
            bome(string(&cv.1).and_then(|text| Ok(regex(&pattern, &text)?.is_match(&text).into())))
        })),
        run(("sub", v(2), |mut cv| bome(replaced(&cv.0.pop_var(), &cv.0.pop_var(), &cv.1, 1)))),
        run(("gsub", v(2), |mut cv| bome(replaced(&cv.0.pop_var(), &cv.0.pop_var(), &cv.1, 0)))),
    ]
}
