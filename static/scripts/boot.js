// Loads and starts the program, and says what's wrong if it can't. This is a file of its own because
// the page's Content-Security-Policy allows no inline script.
(() => {
  /** Without a new byte for this long, the page offers to try again. */
  const PATIENCE_MS = 10_000;
  /** The program's download waits at most this long for a saved article. */
  const ARTICLE_FIRST_MS = 2000;

  /** @param {string} name */
  const meta = (name) => document.querySelector(`meta[name='${name}']`)?.getAttribute('content');

  /** @param {'loading' | 'slow' | 'lost' | 'old' | 'failed'} state */
  function show(state) {
    document.getElementById('boot')?.setAttribute('data-state', state);
    document.getElementById('boot-again')?.parentElement?.toggleAttribute('hidden', state === 'loading');
    for (const trouble of ['slow', 'lost', 'old', 'failed']) {
      document.getElementById(`boot-${trouble}`)?.toggleAttribute('hidden', trouble !== state);
    }
  }

  /**
   * Shows how much of the program has arrived, and returns true if all of it has.
   * @param {Response} answer
   */
  async function arrives(answer) {
    // Content-Length counts compressed bytes, so the build says how many there are
    const total = Number(meta('program-bytes'));
    const reader = answer.body?.getReader();
    let arrived = 0;
    while (reader) {
      const { value } = await patiently(reader.read());
      if (!value) break;
      arrived += value.length;
      const percent = Math.min(100, Math.floor((100 * arrived) / total));
      document.querySelector('#boot progress')?.setAttribute('value', String(percent));
      document.getElementById('app')?.style.setProperty('--arrived', `${percent}%`);
      document.querySelectorAll('#boot .percent').forEach((it) => it.replaceChildren(`${percent}%`));
    }
    return arrived === total;
  }

  /**
   * Waits for the network, and says so if that takes long.
   * @template T
   * @param {Promise<T>} next
   */
  async function patiently(next) {
    const timer = setTimeout(() => show('slow'), PATIENCE_MS);
    try {
      return await next;
    } finally {
      clearTimeout(timer);
      show('loading');
    }
  }

  const inkColor = () => getComputedStyle(document.body).getPropertyValue('--ink');

  /** Checks the newest features that the page needs. index.html names the browsers that have them. */
  function canDraw() {
    // the style may not have arrived yet
    const color = inkColor() || 'light-dark(black, white)';
    return CSS.supports('color', color) && CSS.supports('selector(&:has(a))');
  }

  async function hasStyle() {
    const isApplied = () => inkColor() !== '';
    // WebKit doesn't wait for the style before it runs this script
    if (!isApplied()) {
      await patiently(new Promise((resolve) => {
        addEventListener('load', resolve);
        document.querySelector('link[rel=stylesheet]')?.addEventListener('load', resolve);
      }));
    }
    return isApplied();
  }

  /** Starts the program from a web server. */
  async function download() {
    const address = document.querySelector('script[data-wasm]')?.getAttribute('data-wasm');
    const hasScripts = typeof wasm_bindgen === 'function' && 'showBroken' in window;
    if (!address || !hasScripts || !(await hasStyle())) return show('lost');
    await holdKeptFiles().catch(console.info);
    // on a slow connection, the program would take the saved article's bandwidth. A kept program needs none
    if (!navigator.serviceWorker?.controller) {
      await Promise.race([window.articleArrived, new Promise((resolve) => setTimeout(resolve, ARTICLE_FIRST_MS))]);
    }
    const answer = await patiently(fetch(address)).catch(() => null);
    if (!answer?.ok) return show('lost');
    const isWhole = arrives(answer.clone()).catch(() => false);
    try {
      await wasm_bindgen({ module_or_path: answer });
    } catch (error) {
      // a program that's cut doesn't compile either, but that isn't the browser's fault
      if (await isWhole) throw error;
      return show('lost');
    }
    // private windows and some frames refuse this, and then the page needs the network
    await keepForOffline().catch(console.info);
  }

  /**
   * Starts the program of the single file.
   * @param {string} code The program as gzip in base64.
   */
  async function unpack(code) {
    const signs = atob(code);
    const packed = new Uint8Array(signs.length);
    // `Uint8Array.from` takes ten times as long
    for (let at = 0; at < signs.length; at++) packed[at] = signs.charCodeAt(at);
    const program = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
    await wasm_bindgen({ module_or_path: new Response(program).arrayBuffer() });
  }

  /** Reads the kept files for the program. It may need one at once, and such a request bypasses the service worker. */
  async function holdKeptFiles() {
    if (!navigator.serviceWorker?.controller) return;
    const sums = [...document.getElementsByTagName('meta')].filter(({ name }) => name.startsWith('sum-'));
    await Promise.all(sums.map(async ({ name, content }) => {
      const address = `${name.replace('sum-', '')}?${content}`;
      if (window.keptFiles?.[address]) return;
      const file = await caches.match(address, { ignoreVary: true });
      if (file) (window.keptFiles ??= {})[address] = new Uint8Array(await file.arrayBuffer());
    }));
  }

  async function keepForOffline() {
    const script = new URL('offline.js', document.baseURI).href;
    if (meta('deployment') && !document.querySelector('meta[name=live]')) {
      navigator.serviceWorker?.addEventListener('controllerchange', holdKeptFiles);
      await navigator.serviceWorker?.register(script);
      // a new worker may have taken over while the program was loading
      await holdKeptFiles();
      return;
    }
    // a published page may have been served at this address before
    const earlier = await navigator.serviceWorker?.getRegistration();
    if (earlier?.active?.scriptURL === script) await earlier.unregister();
  }

  document.getElementById('boot-again')?.addEventListener('click', (event) => {
    // the link by itself would lose the place in the address
    event.preventDefault();
    location.reload();
  });
  if (!canDraw()) return show('old');
  if (typeof WebAssembly !== 'object') return show('failed');
  show('loading');
  const inside = document.getElementById('wasm')?.textContent;
  (inside ? unpack(inside) : download()).catch((error) => {
    console.error(error);
    show('failed');
  });
})();
