// Starts the program. It is a file of its own because the page's Content-Security-Policy allows no
// inline script.
(() => {
  const fail = (what, error) => {
    console.error(error);
    document.getElementById('boot')?.remove();
    document.getElementById(what)?.removeAttribute('hidden');
  };
  if (typeof WebAssembly !== 'object') return fail('boot-failed', 'This browser has no WebAssembly.');
  const start = (program) => wasm_bindgen({ module_or_path: program }).catch((error) => fail('boot-failed', error));
  // the single file has the program in it, as gzip in base64
  const inside = document.getElementById('wasm');
  const unpack = async () => {
    const packed = Uint8Array.from(atob(inside.textContent.trim()), (c) => c.charCodeAt(0));
    return new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  };
  if (inside) return start(unpack());
  document.getElementById('boot-again')?.addEventListener('click', () => location.reload());
  const glue = document.querySelector('script[data-wasm]');
  const program = fetch(new URL(glue.dataset.wasm, document.baseURI)).then((answer) => {
    if (!answer.ok) throw new Error(`the server answers ${answer.status}`);
    return answer;
  });
  program.then(() => start(program), (error) => fail('boot-lost', error));
})();
