// Starts the program in a worker. The page sends the compiled program, and the address of its glue unless that's already here.
addEventListener('message', async ({ data: [glue, program] }) => {
  try {
    if (glue) importScripts(glue);
    await wasm_bindgen({ module_or_path: program });
  } catch {
    postMessage(null);
  }
}, { once: true });
addEventListener('messageerror', () => postMessage(null));
