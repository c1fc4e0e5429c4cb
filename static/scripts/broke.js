// When the program breaks, be it by a mistake of ours or because no memory is left, this shows the card that says so and offers
// what the visitor was doing. The program has written the card beforehand (web/src/browser/panic.rs): none of it may run any more.
(() => {
  window.showBroken = (said) => {
    const card = document.getElementById('broken');
    if (!card?.hidden) return;
    const run = card.querySelector('textarea')?.value ?? '';
    card.querySelector('pre')?.append(said);
    // a run on the visitor's own files has no text
    if (!run) card.querySelectorAll('.of-run').forEach((part) => part.remove());
    card.querySelector('.copy')?.addEventListener('click', () => navigator.clipboard?.writeText(run));
    /** @type {HTMLElement | null} */
    const again = card.querySelector('.primary');
    again?.addEventListener('click', () => {
      // neither a link nor the stored visit may lead into the same mistake again
      history.replaceState(null, '', location.href.split('#')[0]);
      location.reload();
    });
    document.getElementById('app')?.setAttribute('inert', '');
    card.hidden = false;
    card.className = 'panic';
    again?.focus();
  };
  /** @param {unknown} error */
  const broke = (error) => error instanceof WebAssembly.RuntimeError && window.showBroken(String(error));
  addEventListener('error', (event) => broke(event.error));
  addEventListener('unhandledrejection', (event) => broke(event.reason));
})();
