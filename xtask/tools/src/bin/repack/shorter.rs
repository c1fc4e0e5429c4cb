//! Writes two common sequences of instructions in a shorter way.

use wasm_encoder::{BlockType::Empty, Instruction, Instruction::*};

/// Moves a small addition into the load behind it. The compiler leaves it because the sum could wrap around, but then it would
/// point to the lowest addresses. Those are the far end of the stack.
pub fn fold_offsets(code: &mut Vec<Instruction>) {
    for mut instruction in std::mem::take(code) {
        if let I32Load(place) | I32Load8U(place) | I64Load(place) = &mut instruction
            && let [.., I32Const(offset @ 0..0x4000), I32Add] = code[..]
        {
            place.offset += offset as u64;
            code.truncate(code.len() - 2);
        }
        code.push(instruction);
    }
}

/// Turns a block whose first jump leaves it into an `if` with the opposite condition. The compiler keeps no operand on the stack
/// across a jump, so the rest of the block needs nothing that's now outside of it.
pub fn blocks_to_ifs(code: &mut Vec<Instruction>) {
    let mut block = None;
    for instruction in std::mem::take(code) {
        match instruction {
            BrIf(0) if let Some(start) = block.take() => {
                code.remove(start);
                match code.pop() {
                    Some(I32Eqz) => {}
                    Some(I32Eq) => code.push(I32Ne),
                    Some(I32Ne) => code.push(I32Eq),
                    other => code.extend(other.into_iter().chain([I32Eqz])),
                }
                code.push(If(Empty));
                continue;
            }
            Block(Empty) => block = Some(code.len()),
            Block(_) | Loop(_) | If(_) | End | Br(_) | BrIf(_) | BrTable(..) => block = None,
            _ => {}
        }
        code.push(instruction);
    }
}
