// The outbox stores a form on the device, then sends it until the server responds. The package docstring explains the
// markup. An item is pending until it has an `answer` (the server's response). It is then deleted, unless the response
// has an error, a warning or a page to show.
"use strict";
const outbox = (() => {
  const settings = document.querySelector("#outbox").dataset;
  // Milliseconds
  const SLOW = 4000; // a request that hangs for this long counts as an outage, but may still succeed
  const TIMEOUT = 15000, UPLOAD_TIMEOUT = 120000, MIN_PAUSE = 2000, MAX_PAUSE = 15000;

  const GONE = 404; // the status of a form whose link or record the site does not have
  const waiters = new Map(); // item key → function that resolves the promise returned by `send`
  const unstored = new Set(); // keys of items that the device could not store
  const attempted = new Set(), removed = new Set();
  const returns = new Map(); // item key → when a busy server said to come back
  const state = { items: [], others: 0, problem: "" };
  let pause = MIN_PAUSE, timer = 0, isSending = false, isRequested = false, lastAt = 0, storing = Promise.resolve();

  const announce = (name, detail) => document.dispatchEvent(new CustomEvent(`outbox:${name}`, { detail }));
  const listPending = () => state.items.filter(item => !item.answer);
  // runs storage operations one at a time, in order
  const queueStorageTask = task => (storing = storing.then(task).catch(() => {}));

  function setProblem(problem) {
    state.problem = problem;
    if (problem) for (const item of listPending()) item.isDelayed = true;
    announce("change");
  }

  function save(item) {
    unstored.add(item.key);
    state.items = [...state.items.filter(one => one.key !== item.key), item].sort((one, other) => one.at - other.at);
    announce("change");
    return queueStorageTask(() => outboxStore.put(item).then(() => unstored.delete(item.key)));
  }

  function remove(key) {
    removed.add(key);
    state.items = state.items.filter(item => item.key !== key);
    announce("change");
    return queueStorageTask(() => outboxStore.delete(key));
  }

  // Reloads the items from the store, which other tabs share. An item that this tab is waiting for is kept even if
  // another tab has sent it. Sending it again is safe, and returns the same response.
  const load = () => queueStorageTask(async () => {
    const { own, others } = await outboxStore.list();
    const local = state.items.filter(item => unstored.has(item.key) || waiters.has(item.key));
    const stored = own.filter(item => !removed.has(item.key) && !local.some(one => one.key === item.key));
    state.items = [...local, ...stored.map(item => ({ ...item, isDelayed: true }))].sort((one, other) => one.at - other.at);
    state.others = others;
    announce("change");
  });

  // Resolves with `{ status }` and whatever JSON came with it; the status is 0 without a response.
  async function request(url, options, timeout = TIMEOUT) {
    const controller = new AbortController();
    const timers = [setTimeout(() => controller.abort(), timeout), setTimeout(() => setProblem("network"), SLOW)];
    try {
      const response = await fetch(url, { ...options, cache: "no-store", signal: controller.signal });
      return { status: response.status, ...await response.json().catch(() => ({})) };
    } catch {
      return { status: 0 };
    } finally {
      timers.forEach(clearTimeout);
    }
  }

  // Resolves with the server's response. The status is 0 if the request failed, or if a proxy or captive portal
  // responded.
  async function post(item) {
    const isFirst = waiters.has(item.key) && !attempted.has(item.key) && !item.isDelayed;
    attempted.add(item.key);
    const body = item.files.length ? new FormData() : new URLSearchParams();
    for (const [name, value] of [...item.fields, ...item.files]) body.append(name, value);
    if (!isFirst || document.querySelector(".saved-copy")) { // the CSRF token may have changed since
      const { token } = await request(settings.token);
      if (!token) return { status: 0 };
      body.set("csrfmiddlewaretoken", token);
    }
    const headers = { "Outbox-Key": item.key, "Outbox-Age": Math.max(0, Date.now() - item.at), "Outbox-User": item.user };
    if (isFirst && item.isForeground) headers["Outbox-Foreground"] = "1";
    else headers.Accept = "application/json";
    const answer = await request(item.url, { method: "POST", body, headers }, item.files.length ? UPLOAD_TIMEOUT : TIMEOUT);
    if (answer.status === 403 && isFirst) return post(item);
    if (answer.status === 503 && answer.pause) return answer;
    if (answer.key !== item.key && ![400, 413].includes(answer.status)) return { status: 0 }; // a proxy, or a captive portal
    return { ...answer, isImmediate: isFirst };
  }

  const parse = html => new DOMParser().parseFromString(html || "", "text/html");

  function extractError({ error, warning, html }) {
    const page = parse(html);
    const reasons = [...page.querySelectorAll("main .error-summary p:not(.small), main :is(p, .notice:not(.error-summary))[role=alert]")].map(one => one.textContent.trim());
    return [error || reasons.join(" ") || page.querySelector("main h1")?.textContent || settings.rejected, warning].filter(Boolean).join(" ");
  }

  async function settle(item, answer) {
    if (answer.status >= 400) answer.error = extractError(answer);
    if (removed.has(item.key)) return;
    const { status, error, html } = answer, warning = answer.warning || parse(html).querySelector("main h1")?.textContent;
    // forms.js shows the answer as a page, unless that would lose the input.
    const isHandled = item.isForeground && answer.isImmediate && !item.isDelayed && status !== GONE;
    if (!isHandled && (error || warning || html)) await save({ ...item, answer: { status, error, warning, html: error ? "" : html } });
    else await remove(item.key);
    waiters.get(item.key)?.(answer);
    waiters.delete(item.key);
    announce("settled", { item, answer });
  }

  // Sends the pending items in order, requests for help first. Returns the problem that stopped any of them, or "".
  async function sendPending() {
    const blockedUrls = new Set(), skipped = new Set();
    let problem = "";
    for (;;) {
      const ready = listPending().filter(one => !blockedUrls.has(one.url) && !skipped.has(one.key));
      const item = ready.find(one => one.help !== undefined) || ready[0];
      if (!item) return problem;
      const answer = returns.get(item.key) > performance.now() ? { isEarly: true } : await post(item);
      if (answer.pause) returns.set(item.key, performance.now() + answer.pause * 1000);
      if (answer.pause || answer.isEarly) {
        // Changes to one record stay in order. An emergency does not wait behind an earlier message.
        if (item.help === undefined) blockedUrls.add(item.url);
        skipped.add(item.key);
        problem ||= "busy";
        continue;
      }
      if (answer.awaitsRefill) {
        blockedUrls.add(item.url);
        problem ||= "restored";
        if (!item.awaitsRefill && !removed.has(item.key)) await save({ ...item, awaitsRefill: true });
        continue;
      }
      if ([0, 408, 502, 503, 504].includes(answer.status)) return "network";
      if (answer.status >= 500 || [401, 429].includes(answer.status)) {
        blockedUrls.add(item.url); // the other forms may still get through
        problem = answer.status === 401 ? "signedOut" : problem || "network";
      } else await settle(item, answer);
    }
  }

  async function flush() {
    isRequested = true;
    if (isSending) return;
    isSending = true;
    clearTimeout(timer);
    while (isRequested) {
      isRequested = false;
      await load();
      setProblem(await sendPending());
    }
    isSending = false;
    pause = state.problem ? Math.min(pause * 1.5, MAX_PAUSE) : MIN_PAUSE;
    if (state.problem) timer = setTimeout(flush, chooseDelay());
  }

  function chooseDelay() {
    const jittered = pause * (0.5 + Math.random() / 2); // phones do not all come back at once
    const waits = listPending().map(item => returns.get(item.key) - performance.now()).filter(wait => wait > 0);
    return state.problem === "busy" && waits.length ? Math.min(...waits) + 50 : jittered;
  }

  // Queues a form's current values. Resolves with the server's response, which has an `error` if the form was rejected.
  function send(form, label, submitter, { key = outboxStore.makeUuid(), isForeground = false } = {}) {
    const entries = [...new FormData(form), ...(submitter?.name ? [[submitter.name, submitter.value]] : [])];
    const item = {
      key, label, isForeground, user: settings.user, at: lastAt = Math.max(Date.now(), lastAt + 1),
      url: getUrl(form), page: location.pathname + location.search, help: form.dataset.help, isDelayed: !["", "busy"].includes(state.problem),
      details: listDetails(form),
      isEditable: Boolean(form.querySelector("textarea, input:not([type=hidden])")),
      fields: entries.filter(([, value]) => typeof value === "string"), files: entries.filter(([, value]) => value.size),
    };
    const isRepeated = one => one.url === item.url && JSON.stringify(one.fields) === JSON.stringify(item.fields);
    if (!isForeground) for (const twin of state.items.filter(isRepeated)) remove(twin.key);
    const answer = new Promise(done => waiters.set(key, done));
    // drafts.js sets `waitFor`, so that its draft is gone before the response replaces the page.
    const detail = { isStored: save(item).then(() => !unstored.has(key)) };
    form.dispatchEvent(new CustomEvent("outbox:queued", { detail }));
    (detail.waitFor || detail.isStored).then(flush);
    return answer;
  }

  // The answers that an item's label leaves out, in the user's words, in case it must be read out on the phone.
  function listDetails(form) {
    const choices = [...form.querySelectorAll(":checked")].filter(one => one.value).map(one => (one.labels?.[0] ?? one).textContent);
    const texts = [...form.querySelectorAll("[data-draft] textarea")].map(one => one.value);
    return [...choices, ...texts].map(words => words.trim().replace(/\s+/g, " ")).filter(Boolean);
  }

  function getUrl(form) {
    const url = new URL(form.getAttribute("action") || "", location.href);
    return url.pathname + url.search;
  }

  // Queues an item again. After a 409 conflict, its `seen` field is removed, so that the server skips the version
  // check.
  function retry({ answer, ...item }) {
    save({ ...item, fields: item.fields.filter(([name]) => answer?.status !== 409 || name !== "seen") }).then(flush);
  }

  function sendNow() {
    returns.clear();
    flush();
  }

  for (const name of ["online", "visibilitychange", "live:status"]) window.addEventListener(name, flush, true);
  window.addEventListener("beforeunload", event => {
    if (listPending().some(item => item.isDelayed && unstored.has(item.key))) event.preventDefault();
  });
  flush();

  // The page of a refused item opens again, so its record may be back.
  storing.then(() => state.items.filter(item => item.answer?.status === GONE && item.page === location.pathname + location.search).forEach(retry));
  return { GONE, state, send, retry, remove, flush, sendNow, listPending, getUrl, loaded: storing };
})();
