// The service worker, with which a published page works offline. The build puts DEPLOYMENT before it.
//
// The page itself comes from the network whenever it can, so a new deployment arrives with the next
// load. Every other file has its checksum in its address, so two deployments can't mix.

/** Without an answer for this long, the kept page opens. */
const PATIENCE_MS = 5000;

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const home = worker.registration.scope;
// other sites on this origin have their caches beside ours
const prefix = `etcdscope ${home} `;
const cacheName = prefix + DEPLOYMENT.id;
const files = DEPLOYMENT.files.map(({ address, integrity }) => new Request(address, { integrity }));

/** Keeps all files of this deployment. If one is missing or different, the earlier worker stays. */
async function install() {
  const page = await fetch(`${home}index.html`, { cache: 'no-cache' });
  // some hosts add to a page, so it's known by its ID and not by a checksum
  const html = await page.text();
  if (!html.includes(DEPLOYMENT.id)) throw new Error('index.html is of another deployment');
  const cache = await caches.open(cacheName);
  await cache.addAll(files);
  // a new response, because a browser opens no page from one that was redirected
  await cache.put(home, new Response(html, { headers: page.headers }));
  await worker.skipWaiting();
}

async function activate() {
  const earlier = (await caches.keys()).filter((name) => name.startsWith(prefix) && name !== cacheName);
  await Promise.all(earlier.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** @param {string} address */
function kept(address) {
  return caches.match(address, { cacheName, ignoreVary: true }).catch(() => undefined);
}

/** @param {Request} request */
async function newestPage(request) {
  const fetched = fetch(request, { cache: 'no-cache' });
  /** @type {Promise<undefined>} */
  const tooLate = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  const page = await Promise.race([fetched, tooLate]).catch(() => undefined);
  if (page && page.status < 500) return page;
  return (await kept(home)) ?? fetched;
}

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(activate()));
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.mode === 'navigate' && [home, `${home}index.html`].includes(origin + pathname)) {
    event.respondWith(newestPage(request));
  } else if (files.some((file) => file.url === request.url)) {
    event.respondWith(kept(request.url).then((file) => file ?? fetch(request)));
  }
});
