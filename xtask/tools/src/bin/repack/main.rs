//! Writes the compiled program again, so that it compresses better and runs faster. It still computes the same.
//!
//! Brotli finds more repetitions if equal code uses equal numbers for its `locals`, and if similar functions are close together
//! (`order`). Some instructions can be `shorter`, and V8 is slow at short `copies`.

mod copies;
mod locals;
mod order;
mod shorter;
#[cfg(test)]
mod tests;

use anyhow::{Context, Result, bail};
use std::{collections::BTreeMap, convert::Infallible, fs};
use wasm_encoder::{
    CodeSection, FunctionSection, ImportSection, Instruction, MemArg, Module, ValType,
    reencode::{self, Reencode},
};
use wasmparser::{FunctionBody, Parser, Payload, TypeRef};

/// `repack FILE` rewrites the file, and prints the old names of its imports. They're now called `f0`, `f1` and so on, because
/// wasm-bindgen's own names are long and end with a hash.
fn main() -> Result<()> {
    let path = std::env::args_os().nth(1).context("write `repack FILE`")?;
    let (program, imports) = repack(&fs::read(&path)?)?;
    imports.iter().for_each(|name| println!("{name}"));
    Ok(fs::write(path, program)?)
}

/// Returns the new program, and the old names of its imports.
fn repack(bytes: &[u8]) -> Result<(Vec<u8>, Vec<String>)> {
    let (mut program, mut module) = (Program::read(bytes)?, Module::new());
    copies::replace(&mut program);
    for function in &mut program.functions {
        shorter::fold_offsets(&mut function.instructions);
        shorter::blocks_to_ifs(&mut function.instructions);
        locals::renumber(function, program.types[function.type_index].parameters.len());
    }
    program.merge_equal();
    program.move_to(order::similar_together(&program.bodies()));
    program.parse_core_module(&mut module, Parser::new(0), bytes)?;
    Ok((module.finish(), program.imports))
}

/// The parts of a program that change.
#[derive(Default)]
struct Program<'a> {
    types: Vec<Signature>,
    imports: Vec<String>,
    /// How many of the imports are functions.
    imported: usize,
    /// The new index of each function, by its old index. Imported functions come first and keep theirs.
    indexes: Vec<u32>,
    /// The program's own functions.
    functions: Vec<Function<'a>>,
}

#[derive(Clone, PartialEq)]
struct Signature {
    parameters: Vec<ValType>,
    has_result: bool,
}

#[derive(Clone)]
struct Function<'a> {
    type_index: usize,
    /// The type of each local. The parameters are the first ones.
    locals: Vec<ValType>,
    instructions: Vec<Instruction<'a>>,
}

impl<'a> Program<'a> {
    fn read(bytes: &'a [u8]) -> Result<Program<'a>> {
        let (mut program, mut type_indexes) = (Program::default(), Vec::<u32>::new());
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload?;
            if let Payload::TypeSection(section) = payload {
                for signature in section.into_iter_err_on_gc_types() {
                    let signature = signature?;
                    let parameters = program.val_types(signature.params().to_vec())?;
                    let has_result = !signature.results().is_empty();
                    program.types.push(Signature { parameters, has_result });
                }
            } else if let Payload::ImportSection(section) = payload {
                for import in section.into_imports() {
                    let import = import?;
                    program.imports.push(import.name.to_string());
                    if let TypeRef::Func(_) = import.ty {
                        program.imported = program.take_index() as usize + 1;
                    }
                }
            } else if let Payload::FunctionSection(section) = payload {
                type_indexes = section.into_iter().collect::<Result<_, _>>()?;
            } else if let Payload::CodeSectionEntry(body) = payload {
                let declared = type_indexes.get(program.functions.len());
                let function = program.function(*declared.context("a body without a type")?, body);
                program.add(function?);
            }
        }
        Ok(program)
    }

    fn function(&mut self, type_index: u32, body: FunctionBody<'a>) -> Result<Function<'a>> {
        let type_index = type_index as usize;
        let mut locals = self.types.get(type_index).context("an unknown type")?.parameters.clone();
        for group in body.get_locals_reader()? {
            let (count, kind) = group?;
            locals.extend(std::iter::repeat_n(self.val_type(kind)?, count as usize));
        }
        let mut instructions = Vec::new();
        for operator in body.get_operators_reader()? {
            let instruction = Reader.instruction(operator?)?;
            if locals::jumps_unseen(&instruction) {
                bail!("{instruction:?} jumps in a way that isn't known here");
            }
            instructions.push(instruction);
        }
        Ok(Function { type_index, locals, instructions })
    }

    /// Adds a function, and returns its index.
    fn add(&mut self, function: Function<'a>) -> u32 {
        self.functions.push(function);
        self.take_index()
    }

    fn take_index(&mut self) -> u32 {
        let index = self.indexes.len() as u32;
        self.indexes.push(index);
        index
    }

    fn bodies(&self) -> Vec<Vec<u8>> {
        self.functions.iter().map(|function| self.encode(function).into_raw_body()).collect()
    }

    /// Keeps one of each set of equal functions. That can make their callers equal too.
    fn merge_equal(&mut self) {
        let (before, mut known) = (self.functions.len(), BTreeMap::new());
        let place = |(body, function): (_, &Function)| {
            let next = known.len();
            *known.entry((function.type_index, body)).or_insert(next)
        };
        self.move_to(self.bodies().into_iter().zip(&self.functions).map(place).collect());
        if self.functions.len() < before {
            self.merge_equal();
        }
    }

    /// Gives each function a new place. If several get the same place, one of them stands for all.
    fn move_to(&mut self, places: Vec<usize>) {
        for index in &mut self.indexes[self.imported..] {
            *index = (self.imported + places[*index as usize - self.imported]) as u32;
        }
        let moved: BTreeMap<_, _> = places.into_iter().zip(self.functions.drain(..)).collect();
        self.functions = moved.into_values().collect();
    }

    fn encode(&self, function: &Function) -> wasm_encoder::Function {
        let parameters = self.types[function.type_index].parameters.len();
        let declared = function.locals[parameters..].iter().copied();
        let mut body = wasm_encoder::Function::new_with_locals_types(declared);
        let new = |old: &u32| self.indexes[*old as usize];
        for instruction in &function.instructions {
            match instruction {
                Instruction::Call(old) => body.instruction(&Instruction::Call(new(old))),
                Instruction::ReturnCall(old) => {
                    body.instruction(&Instruction::ReturnCall(new(old)))
                }
                Instruction::RefFunc(old) => body.instruction(&Instruction::RefFunc(new(old))),
                other => body.instruction(other),
            };
        }
        body
    }
}

type Written<T = ()> = Result<T, reencode::Error<Infallible>>;

/// Reads instructions.
struct Reader;

impl Reencode for Reader {
    type Error = Infallible;

    /// Alignment is only a hint that browsers don't need, and equal hints compress to nothing.
    fn mem_arg(&mut self, old: wasmparser::MemArg) -> Written<MemArg> {
        Ok(MemArg { align: 0, offset: old.offset, memory_index: old.memory })
    }
}

impl Reencode for Program<'_> {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Written<u32> {
        Ok(self.indexes[old as usize])
    }

    /// Leaves out custom sections, such as the names of functions. A program runs without them.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: wasmparser::CustomSectionReader,
    ) -> Written {
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        out: &mut ImportSection,
        old: wasmparser::ImportSectionReader,
    ) -> Written {
        for (number, import) in old.into_imports().enumerate() {
            let import = import?;
            out.import(import.module, &format!("f{number}"), self.entity_type(import.ty)?);
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        _: wasmparser::FunctionSectionReader,
    ) -> Written {
        self.functions.iter().for_each(|function| _ = out.function(function.type_index as u32));
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        _: wasmparser::CodeSectionReader,
    ) -> Written {
        self.functions.iter().for_each(|function| _ = out.function(&self.encode(function)));
        Ok(())
    }
}
