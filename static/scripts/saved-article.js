// Shows the saved article that the address names, until the program runs. web/src/app/saved.rs draws it,
// and web/src/browser/saved_article.rs takes over the reader's place and the buttons that they've pressed.
(() => {
  /** A narrower window gets the pictures for a phone, as in web/src/views/lesson/article/size.rs. */
  const WIDE_FROM_PX = 592;
  /** Between the header and the heading that a link leads to, as in scroll.rs there. */
  const HEADING_GAP_PX = 18;
  /** An address with any other part may open something else than an article. */
  const PARTS = ['lesson', 'figure', 'knob', 'lang'];

  const root = document.documentElement;
  const boot = document.getElementById('boot');
  /** The file that's shown or on its way. */
  let wanted = '';
  let presses = 0;

  /** @param {string} name */
  const meta = (name) => document.querySelector(`meta[name='${name}']`)?.getAttribute('content') ?? '';
  const saved = () => document.querySelector('#app > .saved');

  /** Returns the saved article that the address names, and the place in it. */
  function linked() {
    const parts = new URLSearchParams(location.hash.slice(1));
    const [, name, step = '1'] = /^([\w-]+)(?:\.(\d+))?$/.exec(parts.get('lesson') ?? '') ?? [];
    const isArticle = name && meta('articles').split(' ').includes(name) && [...parts.keys()].every((it) => PARTS.includes(it));
    if (!isArticle) return null;

    const shape = innerWidth < WIDE_FROM_PX ? 'narrow' : 'wide';
    const file = `lessons/saved/${name}.${boot?.dataset.language}.${shape}.html?${meta('deployment')}`;
    return { file, step: Number(step), figure: Number(parts.get('figure')) || 1 };
  }

  async function show() {
    const link = linked();
    if (wanted === (link?.file ?? '')) return;
    wanted = link?.file ?? '';
    if (!link) return hide();

    const answer = await fetch(link.file).catch(() => null);
    const html = answer?.ok ? await answer.text().catch(() => '') : '';
    // the program may have been faster, or the address may have changed again
    if (!boot?.isConnected || wanted !== link.file) return;
    hide();
    if (!html) return;

    boot.insertAdjacentHTML('beforebegin', html);
    root.setAttribute('data-article', '');
    root.lang = saved()?.getAttribute('lang') ?? 'en';
    // what you type or drag there would be lost
    saved()?.querySelectorAll('input, select').forEach((it) => it.setAttribute('disabled', ''));
    fitFigures();
    scrollToLink();
    scrollToLineBeforeReload();
  }

  function hide() {
    saved()?.remove();
    root.removeAttribute('data-article');
  }

  /** Gives each figure the height that the program will give it in this window. */
  function fitFigures() {
    /** @type {{ from: number, height: number, stacked: boolean }[][]} For each figure, by growing width of the window. */
    const sizes = JSON.parse(saved()?.getAttribute('data-sizes') ?? '[]');
    saved()?.querySelectorAll('.section').forEach((section, index) => {
      // a section of text has sizes too, but no figure
      const figure = section.querySelector('.cluster > .figure');
      if (!figure) return;
      const { height, stacked } = sizes[index].reduce((size, next) => (next.from <= innerWidth ? next : size));
      figure.setAttribute('style', `--height: ${height}`);
      figure.classList.toggle('stacked', stacked);
    });
  }

  function scrollToLink() {
    const { step, figure } = linked() ?? { step: 1, figure: 1 };
    const side = saved()?.querySelector(`.side-figure[data-section='${step}-${figure}']`);
    const heading = step > 1 ? saved()?.querySelector(`[data-section='${step}'] > h2`) : null;
    const top = (side ?? heading)?.getBoundingClientRect().top;
    const header = saved()?.querySelector('header.top')?.clientHeight ?? 0;
    scrollTo(0, top === undefined ? 0 : scrollY + top - header - HEADING_GAP_PX);
  }

  /** Returns to the line that scroll.rs has stored. */
  function scrollToLineBeforeReload() {
    try {
      const [entry, figure, child, top] = sessionStorage.getItem('etcdscope-line')?.split(' ') ?? [];
      const line = saved()?.querySelectorAll('.section')[Number(figure)]?.children[Number(child)];
      if (line && entry === `${history.state}${location.hash}`) scrollBy(0, line.getBoundingClientRect().top - Number(top));
    } catch {
      // without storage, the reader returns to the start of their section
    }
  }

  /**
   * Numbers the controls that the program will press for the reader. A second click takes one back.
   * @param {MouseEvent} event
   */
  function onClick(event) {
    const control = event.target instanceof Element && event.target.closest('.saved :is(button, a[href^="#"], summary)');
    if (!control) return;
    event.preventDefault();
    // an impatient double click still means yes
    const isTakenBack = control.hasAttribute('data-pressed') && event.detail < 2;
    // a question has one answer, and only one menu can be open
    const rivals = control.closest('.cluster, header.top')?.querySelectorAll('.choice-row > button, summary') ?? [];
    if ([...rivals].includes(control)) rivals.forEach((it) => it.removeAttribute('data-pressed'));

    if (isTakenBack) control.removeAttribute('data-pressed');
    else control.setAttribute('data-pressed', String(++presses));
  }

  /** @param {() => void} action */
  const whileLoading = (action) => () => boot?.isConnected && action();

  addEventListener('click', onClick);
  addEventListener('hashchange', whileLoading(() => {
    if (wanted === linked()?.file) scrollToLink();
    show();
  }));
  addEventListener('resize', whileLoading(() => (saved() ? fitFigures() : show())));
  window.articleArrived = show();
})();
