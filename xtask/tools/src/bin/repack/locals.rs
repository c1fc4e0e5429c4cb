//! Gives the locals of a function new numbers, so that the same code has the same bytes in every function.
//!
//! The compiler keeps unrelated variables in one local, whichever is free. Here they're separated again. Then those that are used
//! most often within the shortest stretch of code choose first, and each takes the lowest number that's free while it lives.

use super::Function;
use wasm_encoder::{Instruction, Instruction::*, ValType};

/// Few functions have more parameters than this, so the pointer to the stack frame has the same number nearly everywhere.
const FRAME: usize = 7;
/// Few functions have more locals of 32 bits than this. Unused ones fill the gap.
const FIRST_I64: usize = 40;

/// Renumbers all locals. The values that the parameters arrive with stay where they are.
pub(super) fn renumber(function: &mut Function, parameters: usize) {
    let mut variables = variables(function, parameters);
    let mut locals = function.locals[..parameters].to_vec();
    let frame = FRAME.max(parameters);
    locals.resize(frame + 1, ValType::I32);
    if let [GlobalGet(_), I32Const(_), I32Sub, LocalTee(_) | LocalSet(_), ..] =
        function.instructions[..]
        && let Some(pointer) = variables.iter_mut().find(|it| it.places.first() == Some(&3))
    {
        pointer.number.get_or_insert(frame);
    }
    let mut waiting: Vec<usize> = (0..variables.len()).collect();
    waiting.retain(|at| variables[*at].number.is_none());
    waiting.sort_by_key(|at| {
        let Variable { kind, life, places, .. } = &variables[*at];
        (*kind, 1024 * life * life / places.len().pow(3))
    });
    for at in waiting {
        let kind = variables[at].kind;
        let taken: Vec<_> = variables[at].rivals.iter().map(|it| variables[*it].number).collect();
        if kind == ValType::I64 && locals.len() < FIRST_I64 {
            locals.resize(FIRST_I64, ValType::I32);
        }
        let is_free = |number: &usize| locals[*number] == kind && !taken.contains(&Some(*number));
        let number = (frame + 1..locals.len()).find(is_free).unwrap_or(locals.len());
        locals.extend((number == locals.len()).then_some(kind));
        variables[at].number = Some(number);
    }
    for Variable { places, number, .. } in &variables {
        for place in places {
            if let LocalGet(local) | LocalSet(local) | LocalTee(local) =
                &mut function.instructions[*place]
            {
                *local = number.expect("every variable has a number") as u32;
            }
        }
    }
    let used = variables.iter().filter_map(|it| it.number).max().map_or(0, |last| last + 1);
    locals.truncate(used.max(parameters));
    function.locals = locals;
}

/// The writes of a local that reach the same reads, together with those reads.
struct Variable {
    kind: ValType,
    /// The instructions that read or write it.
    places: Vec<usize>,
    /// For how many instructions it holds a value that's still needed.
    life: usize,
    /// The variables that can't have the same number, because one is written while the other lives.
    rivals: Vec<usize>,
    number: Option<usize>,
}

/// Finds the variables: walks back from each read, along all ways, to the writes that it can see.
fn variables(function: &Function, parameters: usize) -> Vec<Variable> {
    let (code, before) = (&function.instructions, predecessors(&function.instructions));
    let mut reads: Vec<(u32, usize)> = (code.iter().zip(0..))
        .filter_map(|(it, at)| if let LocalGet(local) = it { Some((*local, at)) } else { None })
        .collect();
    reads.sort_unstable();
    let (mut sets, mut lives) = (Sets((0..code.len()).collect()), vec![0; code.len()]);
    let (mut visited, mut overlaps, mut arriving) = (vec![None; code.len()], vec![], vec![]);
    for (local, read) in reads {
        let mut open = vec![read];
        while let Some(at) = open.pop() {
            if let Some((_, other)) = visited[at].filter(|(of, _)| *of == local) {
                sets.join(read, other);
                continue;
            }
            visited[at] = Some((local, read));
            lives[read] += 1;
            arriving.extend((at == 0 && (local as usize) < parameters).then_some((read, local)));
            for &earlier in &before[at] {
                match code[earlier] {
                    LocalSet(it) | LocalTee(it) if it == local => sets.join(read, earlier),
                    LocalSet(_) | LocalTee(_) => {
                        overlaps.push((read, earlier));
                        open.push(earlier);
                    }
                    _ => open.push(earlier),
                }
            }
        }
    }
    let (mut variables, mut variable_of) = (Vec::new(), vec![usize::MAX; code.len()]);
    for (at, instruction) in code.iter().enumerate() {
        let (LocalGet(local) | LocalSet(local) | LocalTee(local)) = instruction else { continue };
        if sets.first(at) == at {
            variable_of[at] = variables.len();
            let kind = function.locals[*local as usize];
            variables.push(Variable {
                kind,
                places: vec![],
                life: 0,
                rivals: vec![],
                number: None,
            });
        }
        variable_of[at] = variable_of[sets.first(at)];
        variables[variable_of[at]].places.push(at);
        variables[variable_of[at]].life += lives[at];
    }
    for (read, write) in overlaps {
        variables[variable_of[read]].rivals.push(variable_of[write]);
        variables[variable_of[write]].rivals.push(variable_of[read]);
    }
    for (read, parameter) in arriving {
        variables[variable_of[read]].number = Some(parameter as usize);
    }
    variables
}

/// Returns for each instruction those that can run just before it.
fn predecessors(code: &[Instruction]) -> Vec<Vec<usize>> {
    /// An open block: where it begins, and the instructions that jump behind it or, in an `if`, to its `else`.
    #[derive(Default)]
    struct Open {
        start: usize,
        leaving: Vec<usize>,
        skipping: Option<usize>,
    }
    let (mut before, mut open) = (vec![Vec::new(); code.len()], vec![Open::default()]);
    for (at, instruction) in code.iter().enumerate() {
        if at > 0 && !matches!(code[at - 1], Br(_) | BrTable(..) | Return | Unreachable) {
            before[at].push(at - 1);
        }
        let depths = match instruction {
            Br(depth) | BrIf(depth) => vec![*depth],
            BrTable(depths, default) => [depths, &[*default][..]].concat(),
            _ => vec![],
        };
        for depth in depths {
            let outer = open.len() - 1 - depth as usize;
            match code[open[outer].start] {
                Loop(_) if outer > 0 => before[open[outer].start].push(at),
                _ => open[outer].leaving.push(at),
            }
        }
        match (instruction, open.last_mut()) {
            (Block(_) | Loop(_), _) => open.push(Open { start: at, ..Open::default() }),
            (If(_), _) => open.push(Open { start: at, leaving: vec![], skipping: Some(at) }),
            (Else, Some(block)) => {
                block.leaving.append(&mut before[at]);
                before[at].extend(block.skipping.take());
            }
            (End, Some(block)) => {
                before[at].extend(block.leaving.iter().chain(&block.skipping));
                open.pop();
            }
            _ => {}
        }
    }
    before
}

/// Returns true for the jumps that [`predecessors`] doesn't follow. Rust makes none of them for this program.
pub fn jumps_unseen(instruction: &Instruction) -> bool {
    let is_cast = matches!(instruction, BrOnCast { .. } | BrOnCastFail { .. });
    is_cast || matches!(instruction, Try(_) | TryTable(..) | BrOnNull(_) | BrOnNonNull(_))
}

/// Sets of instructions that can be joined. Each instruction points to an earlier one of its set, and the first to itself.
struct Sets(Vec<usize>);

impl Sets {
    fn first(&mut self, mut at: usize) -> usize {
        while self.0[at] != at {
            self.0[at] = self.0[self.0[at]];
            at = self.0[at];
        }
        at
    }

    fn join(&mut self, one: usize, other: usize) {
        let (one, other) = (self.first(one), self.first(other));
        self.0[one.max(other)] = one.min(other);
    }
}
