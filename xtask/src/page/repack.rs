//! Writes the program again so that it compresses better. It runs the same instructions as before.
//!
//! Brotli finds more repetitions if similar functions are next to each other and use the same numbers for their locals.

use std::{cmp::Reverse, collections::BTreeMap, convert::Infallible};
use wasm_encoder::{
    CodeSection, FunctionSection, ImportSection, MemArg, Module,
    reencode::{self, Reencode},
};
use wasmparser::{FunctionBody, Operator, Parser, Payload, TypeRef, ValType};

type Outcome<T = ()> = Result<T, reencode::Error<Infallible>>;

/// How many locals of each type a function declares.
type Locals = Vec<(u32, ValType)>;

/// Returns the smaller program, and the old names of its imports. Import number `n` is now called `import_name(n)`.
pub fn repack(program: &[u8]) -> Outcome<(Vec<u8>, Vec<String>)> {
    // functions look more alike once their locals are renumbered, so they're sorted again after that
    let (once, imports) = rewrite(program)?;
    Ok((rewrite(&once)?.0, imports))
}

/// The new name of an import. wasm-bindgen's own names are long and end with a hash.
pub fn import_name(number: usize) -> String {
    format!("f{number}")
}

fn rewrite(program: &[u8]) -> Outcome<(Vec<u8>, Vec<String>)> {
    let (mut writer, mut module) = (Writer::read(program)?, Module::new());
    writer.parse_core_module(&mut module, Parser::new(0), program)?;
    Ok((module.finish(), writer.imports))
}

struct Function<'a> {
    index: u32,
    type_index: u32,
    parameters: u32,
    body: FunctionBody<'a>,
}

struct Writer<'a> {
    imports: Vec<String>,
    /// The program's own functions, in their new order.
    functions: Vec<Function<'a>>,
    /// The new index of each function, by its old index. Imports come first and keep theirs.
    indexes: Vec<u32>,
}

impl<'a> Writer<'a> {
    fn read(program: &'a [u8]) -> Outcome<Writer<'a>> {
        let (mut types, mut type_indexes, mut functions) = (vec![], vec![], vec![]);
        let (mut imports, mut indexes) = (vec![], vec![]);
        for payload in Parser::new(0).parse_all(program) {
            let payload = payload?;
            if let Payload::TypeSection(section) = payload {
                types = section.into_iter_err_on_gc_types().collect::<Result<_, _>>()?;
            } else if let Payload::FunctionSection(section) = payload {
                type_indexes = section.into_iter().collect::<Result<_, _>>()?;
            } else if let Payload::ImportSection(section) = payload {
                for import in section.into_imports() {
                    let import = import?;
                    imports.push(import.name.to_string());
                    if let TypeRef::Func(_) = import.ty {
                        indexes.push(indexes.len() as u32);
                    }
                }
            } else if let Payload::CodeSectionEntry(body) = payload {
                let (index, type_index) = (indexes.len() as u32, type_indexes[functions.len()]);
                let parameters = types[type_index as usize].params().len() as u32;
                functions.push(Function { index, type_index, parameters, body });
                indexes.push(index);
            }
        }
        functions.sort_by_key(|function| (function.parameters, function.body.as_bytes()));
        let first = indexes.len() - functions.len();
        for (new, function) in (first as u32..).zip(&functions) {
            indexes[function.index as usize] = new;
        }
        Ok(Writer { imports, functions, indexes })
    }
}

impl Reencode for Writer<'_> {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Outcome<u32> {
        Ok(self.indexes[old as usize])
    }

    /// Alignment is only a hint that browsers don't need, and equal hints compress to nothing.
    fn mem_arg(&mut self, old: wasmparser::MemArg) -> Outcome<MemArg> {
        Ok(MemArg { align: 0, offset: old.offset, memory_index: old.memory })
    }

    /// Leaves out custom sections, such as the names of functions. A program runs without them.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: wasmparser::CustomSectionReader,
    ) -> Outcome {
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        out: &mut ImportSection,
        old: wasmparser::ImportSectionReader,
    ) -> Outcome {
        for (number, import) in old.into_imports().enumerate() {
            let import = import?;
            out.import(import.module, &import_name(number), self.entity_type(import.ty)?);
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        _: wasmparser::FunctionSectionReader,
    ) -> Outcome {
        self.functions.iter().for_each(|function| _ = out.function(function.type_index));
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        _: wasmparser::CodeSectionReader,
    ) -> Outcome {
        for function in std::mem::take(&mut self.functions) {
            let (groups, operators) = function.with_renumbered_locals()?;
            let groups = groups.into_iter().map(|(count, kind)| Ok((count, self.val_type(kind)?)));
            let mut new = wasm_encoder::Function::new(groups.collect::<Outcome<Vec<_>>>()?);
            for operator in operators {
                new.instruction(&self.instruction(operator)?);
            }
            out.function(&new);
        }
        Ok(())
    }
}

impl<'a> Function<'a> {
    /// Returns the declarations of the locals, and the instructions. Among the locals of each type, those that are used most often
    /// get the lowest numbers. Unused locals fill the gaps, so that each type begins at the same number in most functions.
    fn with_renumbered_locals(&self) -> Outcome<(Locals, Vec<Operator<'a>>)> {
        let mut operators =
            self.body.get_operators_reader()?.into_iter().collect::<Result<Vec<_>, _>>()?;
        let mut uses = BTreeMap::<u32, (usize, Reverse<usize>)>::new();
        for (at, local) in operators.iter_mut().filter_map(local_of).enumerate() {
            uses.entry(*local).or_insert((0, Reverse(at))).0 += 1;
        }
        let (mut numbers, mut groups) = (Vec::from_iter(0..self.parameters), Vec::new());
        let mut next = self.parameters;
        for group in self.body.get_locals_reader()? {
            let (count, kind) = group?;
            let old = numbers.len() as u32..numbers.len() as u32 + count;
            numbers.extend(old.clone());
            let mut locals: Vec<u32> = old.filter(|local| uses.contains_key(local)).collect();
            locals.sort_by_key(|local| Reverse(uses.get(local)));
            let first = next.max(if kind == ValType::I64 { FIRST_I64 } else { FIRST_LOCAL });
            if !locals.is_empty() {
                (first..).zip(&locals).for_each(|(new, old)| numbers[*old as usize] = new);
                declare(&mut groups, first - next, ValType::I32);
                declare(&mut groups, locals.len() as u32, kind);
                next = first + locals.len() as u32;
            }
        }
        operators
            .iter_mut()
            .filter_map(local_of)
            .for_each(|local| *local = numbers[*local as usize]);
        Ok((groups, operators))
    }
}

/// Few functions have more parameters than this. The most used local, which is the frame pointer, then has one number everywhere.
const FIRST_LOCAL: u32 = 7;
const FIRST_I64: u32 = 40;

fn declare(groups: &mut Locals, count: u32, kind: ValType) {
    match groups.last_mut() {
        Some((before, of)) if *of == kind => *before += count,
        _ => groups.extend((count > 0).then_some((count, kind))),
    }
}

fn local_of<'a>(operator: &'a mut Operator) -> Option<&'a mut u32> {
    let (Operator::LocalGet { local_index }
    | Operator::LocalSet { local_index }
    | Operator::LocalTee { local_index }) = operator
    else {
        return None;
    };
    Some(local_index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn calls_exports_and_locals_follow_their_new_numbers() {
        let start = b"\0asm\x01\0\0\0\x01\x04\x01\x60\0\0".as_slice();
        // function 1 is exported, uses its second local and calls function 2, which calls the import
        let before = b"\x02\x0a\x01\x01m\x04long\0\0\x03\x03\x02\0\0\x07\x05\x01\x01e\0\x01\
            \x0a\x11\x02\x0a\x01\x02\x7f\x20\x01\x21\x01\x10\x02\x0b\x04\0\x10\0\x0b\0\x05\x04name";
        let after = b"\x02\x08\x01\x01m\x02f0\0\0\x03\x03\x02\0\0\x07\x05\x01\x01e\0\x02\
            \x0a\x11\x02\x04\0\x10\0\x0b\x0a\x01\x08\x7f\x20\x07\x21\x07\x10\x01\x0b";
        let (program, imports) = repack(&[start, before].concat()).unwrap();
        assert_eq!(program, [start, after].concat());
        assert_eq!(imports, ["long"]);
    }

    #[test]
    fn what_is_not_a_whole_program_is_refused() {
        assert!(repack(b"\0asm\x01\0\0\0\x0b\x09abc").is_err());
        assert!(repack(b"<html").is_err());
    }
}
