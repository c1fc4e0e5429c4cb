//! Reaches the shell's interpreter: a WebAssembly module that is loaded when a line first needs it (`shell/src/exports.rs`).

use crate::browser::loaded;
use js_sys::{Function, Object, Reflect, Uint8Array, WebAssembly};
use model::state::lab::terminal::shell::{Interpreter, may_need_shell};
use std::cell::{Cell, RefCell};
use wasm_bindgen::{JsCast, JsValue};

const NAME: &str = "shell.wasm";

thread_local! {
    static IS_REQUESTED: Cell<bool> = const { Cell::new(false) };
    /// The module, once it has arrived. Each lab starts its own copy.
    static BYTES: RefCell<Option<Vec<u8>>> = const { RefCell::new(None) };
}

/// The exports of a running module.
struct Module(Object);

/// Starts an interpreter.
pub fn load() -> Option<Interpreter> {
    let mut module = Module::load()?;
    Some(Box::new(move |request| module.exchange(request)))
}

/// Starts to load the module in the background, if a text that is being typed looks as if it will need it.
pub fn prepare_for(text: &str) {
    if may_need_shell(text) && !IS_REQUESTED.replace(true) {
        wasm_bindgen_futures::spawn_local(async { BYTES.set(loaded::bytes(NAME).await) });
    }
}

impl Module {
    /// Starts the module. If it hasn't arrived yet, this waits for it, because `window.lab.run` has to answer at once.
    fn load() -> Option<Module> {
        IS_REQUESTED.set(true);
        let bytes = BYTES.take().or_else(|| loaded::bytes_now(NAME))?;
        let module = WebAssembly::Module::new(&Uint8Array::from(&bytes[..])).ok()?;
        BYTES.set(Some(bytes));
        Some(Module(WebAssembly::Instance::new(&module, &Object::new()).ok()?.exports()))
    }

    /// Returns the reply to a request, or `None` if the module has crashed.
    fn exchange(&mut self, request: &[u8]) -> Option<Vec<u8>> {
        self.buffer(request.len() as u32)?.copy_from(request);
        let length = self.call("exchange", 0)?;
        Some(self.buffer(length)?.to_vec())
    }

    fn call(&self, name: &str, argument: u32) -> Option<u32> {
        let function: Function = Reflect::get(&self.0, &name.into()).ok()?.unchecked_into();
        // WebAssembly returns addresses with a sign
        Some(function.call1(&JsValue::NULL, &argument.into()).ok()?.as_f64()? as i32 as u32)
    }

    fn buffer(&self, length: u32) -> Option<Uint8Array> {
        let address = self.call("buffer", length)?;
        let memory = Reflect::get(&self.0, &"memory".into()).ok()?;
        let memory = memory.unchecked_into::<WebAssembly::Memory>().buffer();
        Some(Uint8Array::new_with_byte_offset_and_length(&memory, address, length))
    }
}
