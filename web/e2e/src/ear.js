// What a console would say, kept in the page for the engines whose drivers do not tell: level and text.
window.heard = [];
{
  const hear = (text) => window.heard.push(['SEVERE', String(text)]);
  addEventListener('error', (event) => hear(event.message ?? `${event.target.outerHTML} did not load`), true);
  addEventListener('unhandledrejection', (event) => hear(event.reason));
  addEventListener('securitypolicyviolation', (event) =>
    hear(`${event.violatedDirective} refuses ${event.blockedURI}`));
  for (const level of ['warn', 'error']) {
    const say = console[level];
    console[level] = (...words) => { hear(words.join(' ')); say.apply(console, words); };
  }
}
