//! Replaces `memory.copy` by calls of small functions. V8 leaves WebAssembly for each such instruction, which takes longer than
//! moving a short value, and a put moves two hundred of those.

use super::{Function, Program, Signature};
use std::collections::BTreeMap;
use wasm_encoder::{BlockType, Instruction, Instruction::*, MemArg, ValType};

/// A longer copy is worth the detour.
const SHORT_MAX: i32 = 128;
/// The same if the length is known, because then the function has nothing to decide.
const KNOWN_MAX: i32 = 256;
const WORD: i32 = 8;

// the parameters, in the order of the instruction's operands
const TO: Instruction = LocalGet(0);
const FROM: Instruction = LocalGet(1);
const LENGTH: Instruction = LocalGet(2);

/// Replaces all copies that may be short. Does nothing unless the program has the types that the new functions need.
pub(super) fn replace(program: &mut Program) {
    let [Some(known), Some(any)] = [2, 3].map(|parameters| empty_function(program, parameters))
    else {
        return;
    };
    let (own, mut made) = (program.functions.len(), BTreeMap::new());
    let any = program.add(Function { instructions: any_length(), ..any });
    for at in 0..own {
        let mut new = Vec::new();
        for instruction in std::mem::take(&mut program.functions[at].instructions) {
            let is_copy = matches!(instruction, MemoryCopy { src_mem: 0, dst_mem: 0 });
            match new[..] {
                [.., I32Const(length @ WORD..=KNOWN_MAX)] if is_copy => {
                    let function =
                        || Function { instructions: known_length(length), ..known.clone() };
                    new.pop();
                    new.push(Call(*made.entry(length).or_insert_with(|| program.add(function()))));
                }
                _ => new.push(if is_copy { Call(any) } else { instruction }),
            }
        }
        program.functions[at].instructions = new;
    }
}

fn empty_function(program: &Program, parameters: usize) -> Option<Function<'static>> {
    let wanted = Signature { parameters: vec![ValType::I32; parameters], has_result: false };
    let type_index = program.types.iter().position(|signature| *signature == wanted)?;
    Some(Function { type_index, locals: wanted.parameters, instructions: Vec::new() })
}

/// Copies word by word. The last word may overlap the one before it.
fn known_length(length: i32) -> Vec<Instruction<'static>> {
    let offsets = (0..length).step_by(WORD as usize).map(|offset| offset.min(length - WORD));
    let mut code = moves(WORD, offsets.map(|offset| (&[][..], offset)));
    code.push(End);
    code
}

/// Copies a head and a tail of equal size. They overlap in the middle, so one size serves all lengths up to its double.
fn any_length() -> Vec<Instruction<'static>> {
    let mut code = vec![LENGTH, I32Const(SHORT_MAX), I32GtU, If(BlockType::Empty)];
    code.extend([TO, FROM, LENGTH, MemoryCopy { src_mem: 0, dst_mem: 0 }, Return, End]);
    for size in (0..SHORT_MAX.ilog2()).rev().map(|power| 1 << power) {
        let to_tail = [LENGTH, I32Add, I32Const(size), I32Sub];
        let offsets = (0..size).step_by(WORD as usize);
        code.extend([LENGTH, I32Const(size), I32GeU, If(BlockType::Empty)]);
        code.extend(moves(size, offsets.flat_map(|at| [(&[][..], at), (&to_tail[..], at)])));
        code.extend([Return, End]);
    }
    code.push(End);
    code
}

/// Moves parts of this size, or words if it's larger. Each part has instructions that shift both addresses, and an offset. All parts
/// are loaded before the first one is stored, because source and target may overlap.
fn moves<'a>(
    size: i32,
    parts: impl Iterator<Item = (&'a [Instruction<'static>], i32)>,
) -> Vec<Instruction<'static>> {
    let (mut code, mut stores) = (Vec::new(), Vec::new());
    for (shift, offset) in parts {
        let place = MemArg { offset: offset as u64, align: 0, memory_index: 0 };
        let (load, store) = match size {
            1 => (I32Load8U(place), I32Store8(place)),
            2 => (I32Load16U(place), I32Store16(place)),
            4 => (I32Load(place), I32Store(place)),
            _ => (I64Load(place), I64Store(place)),
        };
        code.extend([&[TO], shift, &[FROM], shift, &[load]].concat());
        stores.push(store);
    }
    code.extend(stores.into_iter().rev());
    code
}
