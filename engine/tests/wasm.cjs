// Runs wasm.rs under Node.js. A panic ends it with the names of the functions that led there.
Error.stackTraceLimit = 40;
const program = new WebAssembly.Module(require('fs').readFileSync(process.argv[2]));
process.exitCode = new WebAssembly.Instance(program).exports.main(0, 0);
console.log(process.exitCode === 0
  ? 'test result: ok. The scenarios end with their recorded digests'
  : 'test result: FAILED. A scenario ends with another digest: `cargo xtask test page same_digests` names it');
