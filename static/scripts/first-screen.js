// Shows the saved first screen until the program runs, if that's what the address opens. The page waits for this script before it
// paints. Its choices repeat those of web/src/browser, and web/e2e/tests/whole/first_screen.rs compares the two.
(() => {
  const GLIDE_MS = 400;
  /** The page's font size, in the units of a scene. */
  const UNITS_PER_REM = 14;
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

  /** Returns the saved screen that the program would begin with, if there's one. */
  function savedScreen() {
    const link = /^(?:#lang=(en|zh))?$/.exec(location.hash);
    // an entry with a state is a visit that goes on
    if (!link || history.state !== null || document.querySelector('meta[name=live]')) return null;

    const wishes = [link[1], stored('language'), ...navigator.languages.map((code) => code.split('-')[0])];
    const language = wishes.find((code) => code === 'en' || code === 'zh') ?? 'en';
    return document.querySelector(`#boot .page:lang(${language})`);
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
    document.querySelectorAll('#boot .shown').forEach((it) => it.classList.remove('shown'));
    places.clear();
    const screen = savedScreen();
    const canvas = screen?.querySelector('.canvas');
    if (!screen || !canvas) return;

    const isNarrow = matchMedia('(max-width: 719px), (max-width: 1279px) and (max-height: 599px)').matches;
    screen.classList.toggle('narrow', isNarrow);
    // a link has another seed, even if it only names a language
    screen.classList.toggle('without-timers', location.hash !== '');
    screen.classList.add('shown');
    const ring = nearestRing(canvas);
    ring.classList.add('shown');
    for (const group of ring.children) places.set(group.getAttribute('data-member'), outline(group));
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
    for (const event of ['resize', 'hashchange', 'load']) addEventListener(event, show, { signal: waiting.signal });
    show();

    new MutationObserver((_, observer) => {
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
