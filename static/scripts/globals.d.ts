// What the scripts get from the build and from each other.

/** Starts the program. wasm-bindgen writes the script that declares this. */
declare const wasm_bindgen: (from: {
  module_or_path: Response | WebAssembly.Module | Promise<ArrayBuffer>;
}) => Promise<unknown>;

/** xtask/src/page/offline.rs writes this. */
declare const DEPLOYMENT: { id: string; files: { address: string; integrity: string }[] };

interface Window {
  /** For web/src/browser/loaded.rs, by address. */
  keptFiles?: Record<string, Uint8Array>;
  /** Resolves once saved-article.js has shown an article, or knows that there's none. */
  articleArrived?: Promise<void>;
  showBroken(said: string): void;
}
