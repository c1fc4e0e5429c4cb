//! Limits the work of `jq`. jaq can't be interrupted, so we put checks into the syntax tree of the filter and of its library:
//! after everything that can give many values, and before everything that reads a whole value. A check that fails halts the
//! filter, which `try` can't catch.

use crate::work;
use jaq_core::box_iter::box_once;
use jaq_core::data::{DataT, HasLut};
use jaq_core::load::lex::StrPart;
use jaq_core::load::parse::{BinaryOp, Def, Pattern, Term};
use jaq_core::native::{Fun, run, v};
use jaq_core::{Exn, Lut, Native, ValX, ops::Math, path::Part};
use jaq_json::{Num, Val};
use std::cell::Cell;

/// The exit code with which a check halts the filter.
pub const EXHAUSTED: i32 = i32::MIN;

/// The work of one term of a filter, and of one value inside another.
const TERM: usize = 120;
const VALUE: usize = 20;

/// The functions that take the same time for every input, or only run other filters.
const LIGHT: &str = "error_empty path path_value range first last limit skip has";

/// The functions that only look at the top level of their input.
const SHALLOW: &str = "length keys_unsorted key_values reverse";

const OPERATORS: [(Math, &str); 5] =
    [(Math::Add, "0"), (Math::Sub, "1"), (Math::Mul, "2"), (Math::Div, "3"), (Math::Rem, "4")];

thread_local! {
    /// The work since the filter could last give way.
    static USED: Cell<usize> = const { Cell::new(0) };
}

type Tree<'a> = Term<&'a str>;

/// jaq asks for its table once for each term that it runs, so that is where terms are counted.
pub struct Counted;

#[derive(Clone)]
pub struct Table<'a>(pub &'a Lut<Counted>);

impl DataT for Counted {
    type V<'a> = Val;
    type Data<'a> = Table<'a>;
}

impl<'a> HasLut<'a, Counted> for Table<'a> {
    fn lut(&self) -> &'a Lut<Counted> {
        charge(TERM);
        self.0
    }
}

/// Returns the work so far, and begins to count again.
pub fn take() -> usize {
    USED.take()
}

/// Counts work, and returns true if it's within the limit.
pub fn charge(units: usize) -> bool {
    USED.set(USED.get().saturating_add(units));
    USED.get() <= work::AT_ONCE
}

/// Counts the work of reading all of a value. Values share their parts, so a small one in memory can be huge to read.
pub fn weigh(value: &Val) -> bool {
    charge(VALUE + length(value))
        && if let Val::Arr(items) = value {
            items.iter().all(weigh)
        } else if let Val::Obj(fields) = value {
            fields.iter().all(|(key, value)| weigh(key) && weigh(value))
        } else {
            true
        }
}

/// Returns the bytes, digits or items at the top level of a value.
fn length(value: &Val) -> usize {
    match value {
        Val::TStr(text) | Val::BStr(text) => text.len(),
        Val::Arr(items) => items.len(),
        Val::Obj(fields) => fields.len(),
        Val::Num(Num::BigInt(number)) => number.bits() as usize,
        Val::Null | Val::Bool(_) | Val::Num(_) => 1,
    }
}

fn checked<'a, T>(is_within: bool, value: T) -> ValX<'a, T, Val> {
    if is_within { Ok(value) } else { Err(Exn::halt(EXHAUSTED)) }
}

fn calculate<'a>(left: Val, operator: Math, right: Val) -> ValX<'a, Val> {
    let (one, other) = (length(&left), length(&right));
    let is_within = match (operator, &left, &right) {
        (Math::Mul, Val::TStr(text) | Val::BStr(text), Val::Num(count))
        | (Math::Mul, Val::Num(count), Val::TStr(text) | Val::BStr(text)) => {
            let count = count.to_string().parse::<f64>().unwrap_or(f64::MAX) as usize;
            charge(text.len().max(1).saturating_mul(count))
        }
        (Math::Add, ..) => charge(one / 16 + other),
        (_, Val::Num(_), _) | (Math::Sub, ..) => charge(one.saturating_mul(other)) && weigh(&right),
        (Math::Div, ..) => charge(one.saturating_mul(VALUE / 4)),
        _ => weigh(&left) && weigh(&right),
    };
    checked(is_within, ())?;
    Ok(operator.run(left, right)?)
}

/// The checks, as functions of jq.
pub fn functions() -> [Fun<Counted>; 4] {
    let tick = Native::<Counted>::new(|cv| box_once(checked(charge(0), cv.1)))
        .with_paths(|cv| box_once(checked(charge(0), cv.1)))
        .with_update(
            |cv, update| if charge(0) { update(cv.1) } else { box_once(checked(false, cv.1)) },
        );
    [
        ("_tick", v(0), tick),
        run::<Counted>(("_weigh", v(0), |cv| box_once(checked(weigh(&cv.1), cv.1)))),
        run::<Counted>(("_touch", v(0), |cv| box_once(checked(charge(length(&cv.1)), cv.1)))),
        run::<Counted>(("_calculate", v(3), |(mut context, input)| {
            // otherwise the left side would be shared, and adding to it would copy it
            drop(input);
            let (code, right, left) = (context.pop_var(), context.pop_var(), context.pop_var());
            let mut operators = OPERATORS.iter().zip(0isize..);
            let operator = operators.find(|(_, at)| code == Val::from(*at)).map(|(it, _)| it.0);
            box_once(calculate(left, operator.unwrap_or(Math::Add), right))
        })),
    ]
}

fn pipe<'a>(left: Tree<'a>, right: Tree<'a>) -> Tree<'a> {
    Term::BinOp(left.into(), BinaryOp::Pipe(None), right.into())
}

fn call(name: &str) -> Tree<'_> {
    Term::Call(name, Vec::new())
}

/// Runs a check on each value that a term gives.
fn after<'a>(term: &mut Tree<'a>, check: &'a str) {
    *term = pipe(std::mem::take(term), call(check));
}

fn calculation<'a>(left: Tree<'a>, operator: Math, right: Tree<'a>) -> Tree<'a> {
    let code = OPERATORS.iter().find(|(known, _)| *known == operator).map_or("0", |it| it.1);
    Term::Call("_calculate", vec![left, right, Term::Num(code)])
}

/// Puts the checks into a definition. `natives` are the functions that are written in Rust.
pub fn guarded<'a>(mut def: Def<&'a str>, natives: &[&str]) -> Def<&'a str> {
    guard(&mut def.body, natives);
    def
}

fn guard(term: &mut Tree, natives: &[&str]) {
    children(term).into_iter().for_each(|child| guard(child, natives));
    let is_in = |list: &str, name: &str| list.split(' ').any(|known| known == name);
    if let Term::Str(_, parts) = term {
        for part in parts {
            if let StrPart::Term(inner) = part {
                after(inner, "_weigh");
            }
        }
    } else if let Term::Call(name, args) = term
        && natives.contains(name)
    {
        if is_in(SHALLOW, name) {
            *term = pipe(call("_touch"), std::mem::take(term));
        } else if !is_in(LIGHT, name) {
            args.iter_mut().for_each(|arg| after(arg, "_weigh"));
            *term = pipe(call("_weigh"), std::mem::take(term));
        }
        after(term, "_tick");
    } else if let Term::BinOp(left, operator, right) = term {
        if let BinaryOp::Math(operator) = *operator {
            *term = calculation(std::mem::take(left), operator, std::mem::take(right));
        } else if let BinaryOp::UpdateMath(operator) = *operator {
            let new = calculation(Term::Id, operator, Term::Var("$_right"));
            let update = Term::BinOp(std::mem::take(left), BinaryOp::Update, new.into());
            let binding = BinaryOp::Pipe(Some(Pattern::Var("$_right")));
            *term = Term::BinOp(std::mem::take(right), binding, update.into());
        } else if matches!(operator, BinaryOp::Cmp(_)) {
            after(right, "_weigh");
        } else if matches!(operator, BinaryOp::Comma) {
            after(term, "_tick");
        }
    } else if let Term::Path(source, path) = term {
        // `.[][][]` can visit many values without giving one, so each `[]` but the last gets a check of its own
        let iterates = |(part, _): &(Part<Tree>, _)| matches!(part, Part::Range(None, None));
        while let Some(at) = path.0.windows(2).position(|pair| pair.iter().all(iterates)) {
            let head = jaq_core::path::Path(path.0.drain(..=at).collect());
            **source = pipe(Term::Path(std::mem::take(source), head), call("_tick"));
        }
        after(term, "_tick");
    } else if matches!(term, Term::Recurse) {
        after(term, "_tick");
    }
}

fn children<'t, 'a>(term: &'t mut Tree<'a>) -> Vec<&'t mut Tree<'a>> {
    match term {
        Term::Id | Term::Recurse | Term::Num(_) | Term::Break(_) | Term::Var(_) => Vec::new(),
        Term::Str(_, parts) => {
            let inner =
                |part| if let &mut StrPart::Term(ref mut it) = part { Some(it) } else { None };
            parts.iter_mut().filter_map(inner).collect()
        }
        Term::Arr(inner) => inner.as_deref_mut().into_iter().collect(),
        Term::Obj(fields) => {
            fields.iter_mut().flat_map(|(key, value)| [key].into_iter().chain(value)).collect()
        }
        Term::Neg(inner) | Term::Label(_, inner) => vec![inner],
        Term::BinOp(left, _, right) => vec![left, right],
        Term::Fold(_, source, _, args) => args.iter_mut().chain([&mut **source]).collect(),
        Term::TryCatch(body, handler) => {
            [&mut **body].into_iter().chain(handler.as_deref_mut()).collect()
        }
        Term::IfThenElse(branches, otherwise) => {
            let each = branches.iter_mut().flat_map(|(condition, body)| [condition, body]);
            each.chain(otherwise.as_deref_mut()).collect()
        }
        Term::Def(defs, body) => {
            defs.iter_mut().map(|def| &mut def.body).chain([&mut **body]).collect()
        }
        Term::Call(_, args) => args.iter_mut().collect(),
        Term::Path(source, path) => {
            let ends = path.0.iter_mut().flat_map(|(part, _)| match part {
                Part::Index(index) => [Some(index), None],
                Part::Range(from, to) => [from.as_mut(), to.as_mut()],
            });
            ends.flatten().chain([&mut **source]).collect()
        }
    }
}
