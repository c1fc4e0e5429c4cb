// Follows links to this site, and those on the pages that they lead to. Returns the files that it
// reached, the links that are dead, and the places in the program that the pages link to.
async (links) => {
  const open = new Set(links);
  const pages = new Map();
  const dead = [];
  const places = new Set();
  const load = async (file) => {
    const answer = await fetch(file);
    if (!answer.ok) return null;
    const isPage = answer.headers.get('content-type').includes('html');
    const page = new DOMParser().parseFromString(isPage ? await answer.text() : '', 'text/html');
    for (const element of page.querySelectorAll('a[href], link[href], [src]')) {
      open.add(new URL(element.getAttribute('href') ?? element.getAttribute('src'), file).href);
    }
    return page;
  };
  for (const link of open) {
    const { origin, pathname, hash } = new URL(link);
    if (origin !== location.origin) continue;
    if (!pages.has(pathname)) pages.set(pathname, await load(origin + pathname));
    const page = pages.get(pathname);
    if (page?.getElementById('app')) places.add(hash);
    else if (!page || (hash && !page.getElementById(decodeURIComponent(hash.slice(1))))) dead.push(link);
  }
  return { files: [...pages.keys()], dead, places: [...places] };
}
