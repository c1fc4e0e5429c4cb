// Returns the first screen as HTML that needs no program: `frame` has a place for the rings, and `ring` is that of this window.
() => {
  const page = document.querySelector('.page').cloneNode(true);
  const all = (selector) => [...page.querySelectorAll(selector)];
  const language = document.documentElement.lang;
  const [own, other] = language === 'en' ? ['en', 'zh'] : ['zh', 'en'];

  function link(selector, href) {
    const button = page.querySelector(selector);
    const anchor = Object.assign(document.createElement('a'), { href });
    for (const { name, value } of button.attributes) anchor.setAttribute(name, value);
    anchor.classList.add('pill');
    anchor.append(...button.childNodes);
    button.replaceWith(anchor);
  }

  link('.to-learn', `lessons/${own}/index.html`);
  link('.door.primary', '#lesson=build-etcd');
  link('.two-minutes', `lessons/${own}/two-minutes.html`);
  link('.language', `#lang=${other}`);
  const run = page.querySelector('.run');
  run.innerHTML = `<span class="label">${run.textContent}</span><span class="percent">0%</span>`;

  for (const it of all('.list, .skip, .unseen, .splitter, .is-reach, [opacity^="0.00"]')) it.remove();
  for (const it of all('header > :not(a, .brand), .transport')) it.inert = true;
  // without the program, nothing in the picture is a control
  for (const it of all('.scene g g')) {
    it.classList.remove('control');
    if (!it.firstChild) it.remove();
  }
  for (const it of all('.scene > :empty')) it.remove();
  for (const it of all('*')) {
    const isOfProgram = (name) => /^(id|tabindex|style|aria-(live|controls)|data-(?!member|menu))/.test(name)
      || it.matches('.scene *') && /^(role|aria-)/.test(name);
    it.getAttributeNames().filter(isOfProgram).forEach((name) => it.removeAttribute(name));
  }

  const ring = page.querySelector('.scene');
  ring.setAttribute('role', 'img');
  ring.replaceWith('{rings}');
  page.lang = language;
  page.hidden = true;
  return { frame: page.outerHTML, ring: ring.outerHTML };
}
