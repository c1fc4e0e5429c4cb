// For `cargo xtask scripts`. Paths begin at the top of the repository.
import js from '@eslint/js';
import globals from 'globals';

const fromBuild = { wasm_bindgen: 'readonly', DEPLOYMENT: 'readonly' };

export default [
  { ignores: ['.tools', 'dist', 'target'] },
  js.configs.recommended,
  { files: ['**/*.js'], languageOptions: { globals: { ...globals.browser, ...globals.worker, ...fromBuild } } },
  { files: ['**/*.cjs'], languageOptions: { globals: globals.node } },
];
