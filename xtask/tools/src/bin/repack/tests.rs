//! Runs programs under Node.js, before and after they're repacked.

use super::repack;
use std::{
    io::Write,
    process::{Command, Stdio},
};
use wasm_encoder::{
    BlockType::Empty, CodeSection, ExportKind, ExportSection, Function, FunctionSection,
    Instruction, Instruction::*, MemArg, MemorySection, MemoryType, Module, TypeSection, ValType,
};

/// Builds a program whose functions have three parameters and eight more locals. It exports them by their numbers.
fn program(bodies: &[Vec<Instruction>]) -> Vec<u8> {
    let (mut types, mut memories) = (TypeSection::new(), MemorySection::new());
    types.ty().function([ValType::I32; 3], []);
    types.ty().function([ValType::I32; 2], []);
    let (memory64, shared, page_size_log2) = (false, false, None);
    memories.memory(MemoryType { minimum: 1, maximum: None, memory64, shared, page_size_log2 });
    let (mut functions, mut exports, mut code) =
        (FunctionSection::new(), ExportSection::new(), CodeSection::new());
    exports.export("memory", ExportKind::Memory, 0);
    for (index, body) in (0..).zip(bodies) {
        let mut function = Function::new([(6, ValType::I32), (2, ValType::I64)]);
        body.iter().chain([&End]).for_each(|instruction| _ = function.instruction(instruction));
        functions.function(0);
        exports.export(&index.to_string(), ExportKind::Func, index);
        code.function(&function);
    }
    let mut module = Module::new();
    module.section(&types).section(&functions).section(&memories).section(&exports).section(&code);
    module.finish()
}

/// Calls each function with each list of arguments, and returns a line for each function: a digest of the memories that it left.
fn results(program: &[u8], arguments: &str) -> Vec<String> {
    let script = format!(
        "const program = new WebAssembly.Module(require('fs').readFileSync(0));
         const {{ memory, ...functions }} = new WebAssembly.Instance(program).exports;
         const bytes = new Uint8Array(memory.buffer, 0, 1024), start = bytes.map((_, at) => at % 251);
         for (const call of Object.values(functions)) {{
             const digest = require('crypto').createHash('md5');
             for (const list of {arguments}) bytes.set(start), call(...list), digest.update(bytes);
             console.log(digest.digest('hex'));
         }}"
    );
    let mut node = Command::new("node");
    let node = node.args(["--eval", &script]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
    let mut node = node.expect("`cargo xtask setup` installs Node.js");
    node.stdin.take().unwrap().write_all(program).unwrap();
    let lines = String::from_utf8(node.wait_with_output().unwrap().stdout).unwrap();
    lines.lines().map(String::from).collect()
}

fn assert_same_results(bodies: &[Vec<Instruction>], arguments: &str) {
    let before = program(bodies);
    let (expected, found) =
        (results(&before, arguments), results(&repack(&before).unwrap().0, arguments));
    assert_eq!([expected.len(), found.len()], [bodies.len(); 2], "both programs run");
    for ((expected, found), body) in expected.iter().zip(&found).zip(bodies) {
        assert_eq!(expected, found, "{body:?}");
    }
}

#[test]
fn copies_of_every_length_and_overlap_move_the_same_bytes() {
    let lengths = (0..=260).map(I32Const).chain([LocalGet(2)]);
    let copy =
        |length| vec![LocalGet(0), LocalGet(1), length, MemoryCopy { src_mem: 0, dst_mem: 0 }];
    let bodies: Vec<_> = lengths.map(copy).collect();
    let arguments =
        "[0, 299, 300, 303, 309, 700].flatMap(to => [...Array(140).keys()].map(n => [to, 300, n]))";
    assert_same_results(&bodies, arguments);
}

/// Writes random code. It reads and writes its locals between all kinds of jumps, and leaves a trail of them in the memory.
struct Writer {
    state: u64,
    code: Vec<Instruction<'static>>,
}

impl Writer {
    fn below(&mut self, count: u32) -> u32 {
        self.state = self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.state >> 33) as u32 % count
    }

    /// Adds statements within so many blocks. Each jump costs a unit of the first byte of the memory, so that loops end.
    fn statements(&mut self, depth: u32) {
        let at = |offset| MemArg { offset, align: 0, memory_index: 0 };
        let toll =
            [I32Const(0), I32Const(0), I32Load8U(at(0)), I32Const(4), I32Add, I32Store8(at(0))];
        let stop = [I32Const(0), I32Load8U(at(0)), I32Eqz, If(Empty), Return, End];
        for _ in 0..2 + self.below(5) {
            let [one, other, third] = [0; 3].map(|_| self.below(9));
            let [near, far] = [0; 2].map(|_| self.below(depth + 1));
            let (wide, place) = (9 + self.below(2), at(4 + 4 * u64::from(self.below(200))));
            let tests = [vec![], vec![I32Eqz], vec![I32Const(1), I32Eq], vec![I32Const(1), I32Ne]];
            let bit = [&[LocalGet(one), I32Const(1), I32And], &tests[self.below(4) as usize][..]]
                .concat();
            let code = match self.below(if depth < 4 { 14 } else { 10 }) {
                0 | 1 => vec![I32Const(self.below(999) as i32), LocalSet(one)],
                2 => vec![LocalGet(one), LocalGet(other), LocalTee(one), I32Add, LocalSet(third)],
                3 => vec![
                    LocalGet(wide),
                    I32WrapI64,
                    LocalGet(one),
                    I64ExtendI32U,
                    LocalSet(wide),
                    LocalSet(other),
                ],
                4 => [&bit[..], &[I32Const(9), I32Add, I32Load(place), LocalSet(other)]].concat(),
                5..=7 => vec![I32Const(0), LocalGet(one), I32Store(place)],
                8 => [&toll[..], &stop, &bit, &[BrIf(near)]].concat(),
                9 if depth > 1 => {
                    [&toll[..], &stop, &bit, &[BrTable(vec![near].into(), far)]].concat()
                }
                9 => vec![],
                kind => {
                    self.code.extend(match kind {
                        10 if near == 0 => vec![Block(Empty)],
                        10 => [&[Block(Empty)], &bit[..], &[BrIf(0)]].concat(),
                        11 => vec![Loop(Empty)],
                        _ => [&bit[..], &[If(Empty)]].concat(),
                    });
                    self.statements(depth + 1);
                    if kind == 13 {
                        self.code.push(Else);
                        self.statements(depth + 1);
                    }
                    vec![End]
                }
            };
            self.code.extend(code);
        }
    }
}

#[test]
fn random_functions_compute_the_same() {
    let body = |state| {
        let mut writer = Writer { state, code: Vec::new() };
        (0..4).for_each(|_| writer.statements(0));
        writer.code
    };
    let bodies: Vec<_> = (0..1000).map(body).collect();
    assert_same_results(
        &bodies,
        "[...Array(8).keys()].map(n => [n + 10, 20 + (n >> 1), 30 + (n >> 2)])",
    );
}

#[test]
fn calls_exports_and_locals_follow_their_new_numbers() {
    let start = b"\0asm\x01\0\0\0\x01\x04\x01\x60\0\0".as_slice();
    // function 1 is exported, uses its second local and calls function 2, which calls the import
    let before = b"\x02\x0a\x01\x01m\x04long\0\0\x03\x03\x02\0\0\x07\x05\x01\x01e\0\x01\
        \x0a\x11\x02\x0a\x01\x02\x7f\x20\x01\x21\x01\x10\x02\x0b\x04\0\x10\0\x0b\0\x05\x04name";
    let after = b"\x02\x08\x01\x01m\x02f0\0\0\x03\x03\x02\0\0\x07\x05\x01\x01e\0\x02\
        \x0a\x11\x02\x04\0\x10\0\x0b\x0a\x01\x09\x7f\x20\x08\x21\x08\x10\x01\x0b";
    let (program, imports) = repack(&[start, before].concat()).unwrap();
    assert_eq!(program, [start, after].concat());
    assert_eq!(imports, ["long"]);
}

#[test]
fn equal_functions_and_their_equal_callers_are_merged() {
    let store = |value| {
        vec![
            LocalGet(0),
            I32Const(value),
            I32Store8(MemArg { offset: 0, align: 0, memory_index: 0 }),
        ]
    };
    let call = |index| vec![LocalGet(1), LocalGet(0), LocalGet(2), Call(index)];
    let bodies = [store(7), store(8), store(7), call(0), call(1), call(2)];
    assert_same_results(&bodies, "[[1, 2, 3]]");
    let repacked = repack(&program(&bodies)).unwrap().0;
    // with the one that copies any length
    assert_eq!(super::Program::read(&repacked).unwrap().functions.len(), 4 + 1);
}

#[test]
fn what_is_not_a_whole_program_is_refused() {
    assert!(repack(b"\0asm\x01\0\0\0\x0b\x09abc").is_err());
    assert!(repack(b"<html").is_err());
}

#[test]
fn an_unknown_kind_of_jump_is_refused() {
    let error = repack(&program(&[vec![TryTable(Empty, vec![].into()), End]])).unwrap_err();
    assert!(error.to_string().contains("jumps in a way that isn't known"), "{error}");
}
