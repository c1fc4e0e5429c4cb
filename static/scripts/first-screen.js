// Shows the saved first screen until the program runs, if that's what the address opens. The page waits for this script before it
// paints. Its choices repeat those of web/src/browser, and web/e2e/tests/whole/first_screen.rs compares the two.
// What you type there waits in the prompt, where web/src/browser/first_screen.rs reads it.
(() => {
  const GLIDE_MS = 400;
  /** The page's font size, in the units of a scene. */
  const UNITS_PER_REM = 14;
  /** Stands for a line end in the prompt, which has only one line. */
  const LINE_END = '␊';
  const root = document.documentElement;

  /**
   * Where the saved ring has each member, by name. The ground has no name.
   * @type {Map<string | null, DOMRect>}
   */
  const places = new Map();

  /** @param {string} name */
  function stored(name) {
    try {
      return localStorage.getItem(`etcdscope-${name}`);
    } catch {
      // some frames and private windows forbid it
      return null;
    }
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  function store(name, value) {
    try {
      localStorage.setItem(`etcdscope-${name}`, value);
    } catch {
      // the choice then only lasts for this visit
    }
  }

  /** Returns the language that the program will speak. */
  function language() {
    const linked = new URLSearchParams(location.hash.slice(1)).get('lang');
    const wishes = [linked, stored('language'), ...navigator.languages.map((code) => code.split('-')[0])];
    return wishes.find((code) => code === 'en' || code === 'zh') ?? 'en';
  }

  /** Returns the saved screen that the program would begin with, if there's one. */
  function savedScreen() {
    const isHome = /^(#lang=(en|zh))?$/.test(location.hash);
    // an entry with a state is a visit that goes on, and a frame or a live cluster has no cat
    if (!isHome || history.state !== null || window !== parent || document.querySelector('meta[name=live]')) return null;
    return document.querySelector(`#boot .page:lang(${language()})`);
  }

  /**
   * Returns the saved ring whose stage was most like this one.
   * @param {Element} canvas
   */
  function nearestRing(canvas) {
    const unit = parseFloat(getComputedStyle(root).fontSize) / UNITS_PER_REM;
    /** @param {SVGSVGElement} ring */
    const distance = ({ viewBox: { baseVal: { width, height } } }) =>
      Math.hypot(Math.log(width * unit / canvas.clientWidth), Math.log(height * unit / canvas.clientHeight));
    return [...canvas.querySelectorAll('svg')].reduce((one, other) => (distance(other) < distance(one) ? other : one));
  }

  function show() {
    // saved-article.js needs it too
    document.getElementById('boot')?.setAttribute('data-language', language());

    const [previous, screen] = [document.querySelector('#boot .page.shown'), savedScreen()];
    const focused = controls(previous).findIndex((it) => it.matches(':focus-visible'));
    document.querySelectorAll('#boot .shown').forEach((it) => it.classList.toggle('shown', it === screen));
    places.clear();
    const canvas = screen?.querySelector('.canvas');
    if (!screen || !canvas) return;

    const isNarrow = matchMedia('(max-width: 719px), (max-width: 1279px) and (max-height: 599px)').matches;
    screen.classList.toggle('narrow', isNarrow);
    screen.classList.add('shown');
    const ring = nearestRing(canvas);
    ring.classList.add('shown');
    for (const group of ring.children) places.set(group.getAttribute('data-member'), outline(group));

    // each language has a screen of its own
    if (previous && previous !== screen) {
      copyPrompt(previous, screen);
      controls(screen)[focused]?.focus();
    }
  }

  /** @param {Element | null} screen */
  const controls = (screen) => [...screen?.querySelectorAll('a, input, button') ?? []].filter((it) => it instanceof HTMLElement);

  /** @param {Element | null} screen */
  function promptOf(screen = document.querySelector('#boot .page.shown')) {
    const prompt = screen?.querySelector('.prompt input');
    return prompt instanceof HTMLInputElement ? prompt : null;
  }

  /**
   * @param {Element} fromScreen
   * @param {Element} toScreen
   */
  function copyPrompt(fromScreen, toScreen) {
    const [from, to] = [promptOf(fromScreen), promptOf(toScreen)];
    if (!from || !to) return;
    to.value = from.value;
    to.dataset.submitted = from.dataset.submitted ?? '';
  }

  /**
   * Ends the line, or takes the suggestion if there's none. The program runs it when it starts.
   * @param {HTMLInputElement} prompt
   */
  function submit(prompt) {
    // nothing seems to happen, so people press Enter again
    if (prompt.value && prompt.value === prompt.dataset.submitted) return;
    prompt.value = (prompt.value.trim() ? prompt.value : prompt.placeholder) + LINE_END;
    prompt.dataset.submitted = prompt.value;
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const prompt = promptOf();
    // Safari ends a composition before it sends the Enter that confirms it, which has this code
    const isComposing = event.isComposing || event.keyCode === 229;
    if (!prompt || isComposing || event.ctrlKey || event.altKey || event.metaKey) return;

    if (event.target === prompt) {
      if (event.key === 'Enter') submit(prompt);
    } else if (event.key === '/') {
      event.preventDefault();
      prompt.focus();
    } else if (/^\p{L}$/u.test(event.key)) {
      // no shortcut works yet, so every letter begins a command
      prompt.focus();
    }
  }

  /** @param {MouseEvent} event */
  function onClick({ target }) {
    const prompt = promptOf();
    if (!prompt || !(target instanceof Element)) return;
    if (target.closest('.run')) submit(prompt);

    const chosen = target.closest('.language')?.getAttribute('lang');
    if (chosen) store('language', chosen.slice(0, 2));
  }

  /**
   * Keeps the line ends of pasted text. The field would drop them and turn several commands into one.
   * @param {ClipboardEvent} event
   */
  function onPaste(event) {
    const [prompt, text] = [promptOf(), event.clipboardData?.getData('text') ?? ''];
    if (!prompt || event.target !== prompt || !/[\r\n]/.test(text)) return;
    event.preventDefault();

    // Enter ends the last line
    const lines = text.replace(/(\r\n?|\n)$/, '').replace(/\r\n?|\n/g, LINE_END);
    prompt.setRangeText(lines, prompt.selectionStart ?? 0, prompt.selectionEnd ?? 0, 'end');
  }

  /**
   * Returns the box of a member's circle, or that of the ground.
   * @param {Element} group
   */
  const outline = (group) => (group.firstElementChild ?? group).getBoundingClientRect();

  /** Lets the program's ring begin where the saved one was, because few windows have exactly a saved size. */
  function glide() {
    const ring = document.querySelector('.first-screen .scene');
    if (!(ring instanceof SVGSVGElement) || matchMedia('(prefers-reduced-motion: reduce)').matches) return;

    const toWindow = DOMMatrix.fromMatrix(ring.getScreenCTM() ?? undefined);
    for (const group of ring.children) {
      const [from, to] = [places.get(group.getAttribute('data-member')), outline(group)];
      places.delete(group.getAttribute('data-member'));
      if (!from?.width || !to.width) continue;
      const back = new DOMMatrix().translate(from.x, from.y).scale(from.width / to.width, from.height / to.height).translate(-to.x, -to.y);
      const start = toWindow.inverse().multiply(back).multiply(toWindow);
      group.animate({ transform: [start.toString(), 'none'] }, { duration: GLIDE_MS, easing: 'ease-in-out' });
    }
  }

  /** @param {Element} app */
  function showUntilReplaced(app) {
    const waiting = new AbortController();
    const options = { signal: waiting.signal };
    for (const event of ['resize', 'hashchange', 'load']) addEventListener(event, show, options);
    addEventListener('keydown', onKey, options);
    addEventListener('click', onClick, options);
    addEventListener('paste', onPaste, options);
    show();

    new MutationObserver((_, observer) => {
      // a saved article comes and goes beside it
      if (document.getElementById('boot')) return;
      observer.disconnect();
      waiting.abort();
      requestAnimationFrame(glide);
    }).observe(app, { childList: true });
  }

  const theme = stored('theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
  // `DOMContentLoaded` would wait for the other scripts
  document.addEventListener('readystatechange', () => showUntilReplaced(document.getElementById('app') ?? root), { once: true });
})();
