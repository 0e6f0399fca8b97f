// The site's only service worker: it saves pages, serves them when the server does not answer, and shows alerts.
// The view that serves this file appends CONFIG.
"use strict";
// The sign-in page deletes the caches whose name starts with "boucle-own ".
const PUBLIC = "boucle-public", PRIVATE = "boucle-own pages", ATTEMPTS = "boucle-own attempts", PLANS = "boucle-plans", FILES = "boucle-files";
// Milliseconds
const SLOW = 4000, SLOW_WITHOUT_COPY = 20000, REFRESH_AFTER = 10 * 60 * 1000;
const REFRESH_PLAN_AFTER = 12 * 3600 * 1000; // each download of its contacts is logged
const PRIVATE_LIFETIME = 7 * 24 * 3600 * 1000; // a phone may be lost
const MAX_PAGES = 60; // per cache
const PLAN = /^\/plans\/[-\w]+\//, PLAN_COPY = /^\/plans\/[-\w]+\/offline\/(copy|lasting)\/$/;
const FILE_URLS = /(?:href|src)="(\/static\/[^"]+\.(?:css|js|svg))"/g, HASHED = /\.[0-9a-f]{12}\.\w+$/;
const GONE = [403, 404, 410];

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", event => event.waitUntil(self.clients.claim()));

self.addEventListener("push", event => {
  const { title, body, url, tag } = event.data.json();
  event.waitUntil(self.registration.showNotification(title, { body, tag, data: url, renotify: true, requireInteraction: true }));
});

self.addEventListener("notificationclick", event => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data));
});

self.addEventListener("fetch", event => {
  const { request } = event, url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== location.origin) return;
  if (url.pathname.startsWith("/static/")) event.respondWith(serveFile(request));
  // Downloads, whose paths have no final slash, are left to the browser.
  else if (url.pathname.endsWith("/") && (request.mode === "navigate" || url.pathname === CONFIG.fallback)) event.respondWith(servePage(event, url));
});

// `refresh` saves pages unless that was tried recently; `save` saves them now, and replies whether it could.
self.addEventListener("message", event => {
  const { refresh, save, user } = event.data;
  if (refresh) event.waitUntil(switchUser(user).then(() => refreshPages([...refresh, CONFIG.fallback])).catch(() => {}));
  if (save) event.waitUntil(Promise.all(save.map(path => download(path, PLANS))).then(saved => saved.every(Boolean), () => false).then(ok => event.ports[0].postMessage(ok)));
});

const match = url => caches.match(url, { ignoreVary: true });
const getSavedAt = copy => Date.parse(copy.headers.get("X-Saved-At") || copy.headers.get("Date"));
const giveUpAfter = delay => new Promise(done => setTimeout(done, delay));

async function serveFile(request) {
  const copy = await match(request.url);
  if (!copy) return fetch(request);
  if (HASHED.test(request.url)) return copy;
  const response = await Promise.race([fetch(request).catch(() => null), giveUpAfter(SLOW)]);
  return response?.ok ? response : copy;
}

// The network first. No network, a server error and a hang all lead to the saved copy.
async function servePage(event, url) {
  const path = url.pathname + url.search, fetched = fetchPage(path, event.request).catch(() => null);
  event.waitUntil(fetched.then(response => response && !url.search && update(path, response.clone())).catch(() => {}));
  const copy = await findCopy(url).catch(() => null);
  const response = await Promise.race([fetched, ...(copy || !url.search ? [giveUpAfter(copy ? SLOW : SLOW_WITHOUT_COPY)] : [])]);
  if (response && response.status < 500) return response;
  if (copy) return addDate(copy);
  if ([500, 503].includes(response?.status)) return response; // the site's own error page says more
  const list = await findUnexpired(CONFIG.fallback);
  return list ? addDate(list) : await fetched || Response.error();
}

// While the server is down, its proxy may redirect to a static copy. That must not pass for a withdrawn page.
async function fetchPage(path, ...request) {
  const response = await fetch(...request);
  if (response.type === "opaqueredirect" && await match(path)) await (await fetch(CONFIG.token)).json();
  return response;
}

async function findCopy({ pathname, search }) {
  const [plan] = PLAN.exec(pathname) || []; // the QR codes of a printed plan lead to any of its pages
  if (plan) return await findUnexpired(`${plan}offline/copy/`) || findUnexpired(`${plan}offline/lasting/`);
  return await findUnexpired(pathname + search) || (search.startsWith("?commune=") ? findUnexpired(pathname) : null); // it only fills in a field
}

const isPublic = response => /\bpublic\b/.test(response.headers.get("Cache-Control"));

async function findUnexpired(path) {
  const copy = await match(path);
  if (!copy) return null;
  const isLasting = isPublic(copy) || PLAN_COPY.test(path);
  const expiry = Date.parse(copy.headers.get("X-Contacts-Until")) || (isLasting ? Infinity : getSavedAt(copy) + PRIVATE_LIFETIME);
  if (expiry > Date.now()) return copy;
  await forget(path);
  return null;
}

async function addDate(copy) {
  const html = await copy.text(), lang = /<html lang="(\w+)/.exec(html)?.[1];
  const labels = CONFIG.labels[lang] || CONFIG.labels.fr;
  const time = new Date(Date.parse(copy.headers.get("Date")) || getSavedAt(copy))
    .toLocaleString(lang, { timeZone: CONFIG.timeZone, dateStyle: "long", timeStyle: "short" });
  const notice = `<p class="outage saved-copy" role="alert">${labels.copy.replace("{time}", time)} <a href="">${labels.reload}</a></p>`;
  return new Response(html.replace(/<body[^>]*>(\s*<a class="skip".*?<\/a>)?/, tag => tag + notice), { headers: copy.headers });
}

async function forget(path) {
  for (const name of await caches.keys()) await (await caches.open(name)).delete(path, { ignoreVary: true });
}

// Saves a page that asks for it, and deletes one that this user may no longer read. Returns the HTML that it saved.
// A plan is saved only on request, which `planCache` signals, and then stays in the cache that holds it.
async function update(path, response, planCache) {
  const isPlan = PLAN_COPY.test(path), isGone = response.type === "opaqueredirect" || GONE.includes(response.status);
  if (isGone) for (const each of isPlan ? ["copy/", "lasting/"].map(end => path.replace(/\w+\/$/, end)) : [path]) await forget(each);
  if (!response.ok || !response.headers.get("Content-Type")?.startsWith("text/html")) return "";
  const html = await response.text();
  let name = html.includes('<meta name="offline"') && (isPublic(response) ? PUBLIC : PRIVATE);
  if (isPlan && response.headers.has("X-Copied-At")) name = await caches.match(path, { cacheName: PLANS, ignoreVary: true }) ? PLANS : planCache;
  if (!name) return "";
  await store(name, path, html, response);
  return html;
}

const listFiles = html => [...html.matchAll(FILE_URLS)].map(found => found[1]);
let storing = Promise.resolve();

// Files come first: if one cannot be downloaded, the previous copy stays.
async function store(name, path, html, response) {
  const files = await caches.open(FILES);
  const fetchFile = async url => [url, HASHED.test(url) && await files.match(url, { ignoreVary: true }) || await fetch(url)];
  const fetched = await Promise.all([...new Set(listFiles(html))].map(fetchFile));
  if (fetched.some(([, file]) => !file.ok)) throw new Error("missing file");
  const headers = new Headers(response.headers);
  for (const name of ["Content-Encoding", "Content-Length", "Vary"]) headers.delete(name);
  headers.set("X-Saved-At", new Date().toISOString());
  // One page at a time, or pruning could delete the files of another.
  storing = storing.catch(() => {}).then(async () => {
    const known = (await files.keys()).map(request => new URL(request.url).pathname);
    const changed = fetched.filter(([url]) => !HASHED.test(url) || !known.includes(url));
    await Promise.all(changed.map(([url, file]) => files.put(url, file)));
    const cache = await caches.open(name);
    await cache.put(path, new Response(html, { headers }));
    for (const other of await caches.keys()) if (other !== name) await (await caches.open(other)).delete(path, { ignoreVary: true });
    await (await caches.open(ATTEMPTS)).put(`/attempt${path}`, new Response(Date.now()));
    for (const oldest of (await cache.keys()).slice(0, -MAX_PAGES)) await cache.delete(oldest);
    if (fetched.some(([url]) => !known.includes(url))) await pruneFiles(files);
  });
  return storing;
}

async function pruneFiles(files) {
  const pages = await Promise.all([PUBLIC, PRIVATE, PLANS].map(async name => (await caches.open(name)).matchAll()));
  const used = new Set((await Promise.all(pages.flat().map(page => page.text()))).flatMap(listFiles));
  for (const request of await files.keys()) if (!used.has(new URL(request.url).pathname)) await files.delete(request);
}

async function download(path, planCache) {
  const response = await fetchPage(path, path, { redirect: "manual", headers: { "Offline-Copy": "1", Accept: "text/html" } });
  if (response.status >= 500) throw new Error("server error");
  return update(path, response, planCache);
}

// Invitations and QR codes sign a member in without the sign-in page, which deletes the previous one's pages.
async function switchUser(user) {
  const previous = await (await caches.match("/attempt/user"))?.text();
  if (!user || user === previous) return;
  if (previous) await Promise.all([PRIVATE, ATTEMPTS].map(name => caches.delete(name)));
  const attempts = await caches.open(ATTEMPTS);
  await attempts.delete(`/attempt${CONFIG.fallback}`); // its outbox must know the member
  await attempts.put("/attempt/user", new Response(user));
}

// One after the other, to leave a weak connection to the page being read.
async function refreshPages(paths) {
  const queue = new Set(paths);
  for (const path of queue) {
    const attempts = await caches.open(ATTEMPTS), last = await (await attempts.match(`/attempt${path}`))?.text();
    const isRecent = Math.abs(Date.now() - last) < (PLAN_COPY.test(path) ? REFRESH_PLAN_AFTER : REFRESH_AFTER);
    const html = isRecent ? "" : await download(path, PRIVATE);
    if (!isRecent && !html) await attempts.put(`/attempt${path}`, new Response(Date.now()));
    for (const listed of /<meta name="offline" content="([^"]+)"/.exec(html)?.[1].split(" ") || []) queue.add(listed);
  }
}
