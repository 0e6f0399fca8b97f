// Keeps an open page up to date, shows when it is not, and retries writes. The package docstring explains the markup.
"use strict";
window.livePage = (() => {
  // Milliseconds
  const SLOW = 6000; // an unanswered request makes the page stale, but may still succeed
  const TIMEOUT = 20000, RETRY = 3000, REFRESH = 20000;
  const IDLE = 1500, MAX_DEFERRAL = 8000; // content does not move under a finger, within limits

  const status = document.querySelector("#live-status");
  const user = status?.dataset.user;
  const sleep = delay => new Promise(done => setTimeout(done, delay));
  const parse = html => new DOMParser().parseFromString(html, "text/html");
  const isEditing = (field = document.activeElement) =>
    field.matches("input:not([type=number], [type=range], [type=radio], [type=checkbox])") && field.value !== field.defaultValue;

  // The stale notice

  const problems = new Map(); // by poller
  let updatedAt = new Date(), shownProblem;

  class Problem extends Error {}

  function setProblem(source, problem) {
    if (problem) problems.set(source, problem);
    else problems.delete(source);
    const worst = ["signed-out", "denied", "network", "server", "editing"].find(one => [...problems.values()].includes(one));
    if (worst === shownProblem) return;
    shownProblem = worst;
    document.dispatchEvent(new Event("live:status"));
    if (!worst) updatedAt = new Date();
    if (!status) return;
    status.querySelector("#stale").hidden = !worst;
    status.querySelector("time").textContent = updatedAt.toLocaleString(document.documentElement.lang,
      { timeZone: status.dataset.zone, weekday: "long", hour: "2-digit", minute: "2-digit" });
    for (const reason of status.querySelectorAll("[data-problem]")) reason.hidden = reason.dataset.problem !== worst;
  }

  // Requests

  async function request(url, options = {}) {
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), TIMEOUT);
    let response, text;
    try {
      response = await fetch(url, { ...options, cache: "no-store", signal: controller.signal });
      text = await response.text();
    } catch {
      throw new Problem("network");
    } finally {
      clearTimeout(timer);
    }
    if (response.status >= 500 || [408, 429].includes(response.status)) throw new Problem("server");
    if (response.redirected || response.status === 401) throw new Problem("signed-out");
    if (response.ok && !problems.size) updatedAt = new Date();
    return { code: response.status, text };
  }

  async function get(url, options) {
    const { code, text } = await request(url, options);
    if (code !== 200) throw new Problem("denied");
    return text;
  }

  async function fetchPage(url = location.href) {
    const page = parse(await get(url));
    if (!page.querySelector("main#contenu")) throw new Problem("network"); // a captive portal
    return page;
  }

  const pollers = [];

  // Runs `task`, never twice at once, until it succeeds. It may return the delay before its next run.
  function createPoller(task, { inBackground = false } = {}) {
    let timer = 0, due = Infinity, isRunning = false;

    function runIn(delay) {
      due = Math.min(due, performance.now() + delay);
      clearTimeout(timer);
      if (!isRunning && due < Infinity) timer = setTimeout(run, due - performance.now());
    }

    async function run() {
      due = Infinity;
      if (document.hidden && !inBackground) return; // resumed by `visibilitychange`
      isRunning = true;
      const watchdog = setTimeout(() => setProblem(task, "network"), SLOW);
      let delay = RETRY * (0.5 + Math.random()); // jitter: pages do not all come back at once
      try {
        delay = (await task(() => clearTimeout(watchdog))) ?? Infinity;
        setProblem(task, null);
      } catch (error) {
        setProblem(task, error instanceof Problem ? error.message : "server");
        if (!(error instanceof Problem)) throw error;
      } finally {
        clearTimeout(watchdog);
        isRunning = false;
        runIn(delay);
      }
    }

    const poller = { runIn };
    pollers.push(poller);
    return poller;
  }

  for (const name of ["online", "offline", "visibilitychange"]) {
    window.addEventListener(name, () => pollers.forEach(poller => poller.runIn(0)));
  }

  // Events. EventSource is not used: it notices no hanging network, and gives up after a 502.

  function followChannel(element) {
    createPoller(async () => {
      const poll = () => request(`${element.dataset.live}?after=${element.dataset.after}`);
      let { code, text } = await poll();
      if (code === 404 || text.startsWith("event: expired")) {
        const fresh = (await fetchPage()).querySelector("[data-live]");
        if (!fresh) throw new Problem("denied");
        element.dataset.live = fresh.dataset.live;
        ({ text } = await poll());
      }
      if (text.startsWith("event: stale")) reload();
      const retry = /^retry: (\d+)/.exec(text);
      if (!retry) throw new Problem("server");
      for (const [, id, data] of text.matchAll(/\nid: (\d+)\ndata: ([^\n]*)\n/g)) {
        element.dataset.after = id;
        element.dispatchEvent(new CustomEvent("live", { detail: JSON.parse(data) }));
      }
      return Number(retry[1]);
    }).runIn(0);
  }

  // Reloading into an error page would end this script, so the server must answer first.
  let reloadUrl = null;
  const reloader = createPoller(async () => {
    if (!reloadUrl) return;
    if (writes.some(isPending)) return RETRY;
    if (isEditing()) throw new Problem("editing");
    await fetchPage(reloadUrl);
    if (reloadUrl === location.href) location.reload();
    else location.replace(reloadUrl);
  });

  function reload(url = location.href) {
    reloadUrl = url;
    reloader.runIn(Math.random() * 1000);
  }

  // Fragments

  const fragments = new Map();

  function followFragment(element) {
    let previous = "", touchedAt = -Infinity;
    for (const name of ["pointerdown", "pointermove", "keydown"]) element.addEventListener(name, () => { touchedAt = performance.now(); });
    element.addEventListener("submit", () => { touchedAt = -Infinity; });
    const poller = createPoller(async onResponse => {
      const html = await fetchFragment(element);
      onResponse();
      const content = html.replace(/name="csrfmiddlewaretoken" value="\w*"/g, ""); // masked anew in each response
      if (content === previous) return REFRESH;
      const deadline = performance.now() + MAX_DEFERRAL;
      while (performance.now() < Math.min(touchedAt + IDLE, deadline)) await sleep(100);
      if (element.contains(document.activeElement) && isEditing()) throw new Problem("editing"); // a phone would close its keyboard
      previous = content;
      replaceContent(element, html);
      markPendingForms();
      element.dispatchEvent(new Event("live:refreshed"));
      return REFRESH;
    });
    fragments.set(element, poller);
    poller.runIn(REFRESH);
  }

  async function fetchFragment(element) {
    if (!element.dataset.refresh) {
      const fresh = (await fetchPage()).getElementById(element.id);
      if (!fresh) throw new Problem("denied");
      return fresh.innerHTML;
    }
    const html = await get(element.dataset.refresh, { headers: { "HX-Request": "true" } });
    if (!html.trim() || /<(!doctype|html|body|meta)\b/i.test(html)) throw new Problem("network"); // a captive portal
    return html;
  }

  // Keeps the focus, unfolded sections, form input and the row being read.
  function replaceContent(element, html) {
    const all = selector => [...element.querySelectorAll(selector)];
    const isChoice = node => node.matches("button, [type=radio], [type=checkbox]");
    const identify = node => node.id || [node.tagName, node.closest("[id]").id, node.form?.getAttribute("action"),
      ...["name", "href", "formaction"].map(name => node.getAttribute(name)), isChoice(node) && node.value].join("|");
    const locate = node => {
      const key = identify(node), twins = () => all(node.tagName).filter(one => identify(one) === key);
      const index = twins().indexOf(node);
      return () => twins()[index];
    };
    const isEdited = field => (field.options ? field.selectedIndex > 0 && !field.selectedOptions[0].defaultSelected
      : isChoice(field) ? field.checked !== field.defaultChecked : field.value !== field.defaultValue);
    const states = [
      ...all("details[open]").map(node => [locate(node), { open: true }]),
      ...all("input:not([type=file]), select, textarea").filter(isEdited).map(node => [locate(node), { value: node.value, checked: node.checked }]),
    ];
    const active = element.contains(document.activeElement) && document.activeElement;
    const findActive = active && locate(active), row = active && active.parentElement.closest("[id]");
    const top = node => node.getBoundingClientRect().top;
    const anchor = top(element) < 0 && all("li a[href]").find(node => top(node) > 0);
    const findAnchor = anchor && locate(anchor), offset = anchor && top(anchor);
    element.innerHTML = html;
    for (const [find, state] of states) Object.assign(find() || {}, state);
    if (active) (findActive() || document.getElementById(row.id))?.focus({ preventScroll: true });
    if (anchor && !active && findAnchor()) window.scrollBy(0, top(findAnchor()) - offset);
  }

  const refresh = (delay = 0) => fragments.forEach(poller => poller.runIn(delay));

  // Writes: sent in order, and listed until the server confirms them.

  const STORAGE_KEY = `boucle:writes:${user}`;
  const isPending = write => !write.error;
  const callbacks = new Map();
  let writes = [];

  const sender = createPoller(async () => {
    const write = writes.find(isPending);
    if (!write) return;
    const { code, text } = await post(write);
    if (code === 204) writes = writes.filter(one => one !== write);
    else if (code < 400) throw new Problem("network"); // a captive portal
    else write.error = (code === 422 && text.startsWith("{") && JSON.parse(text).error) || status.dataset.refused;
    saveWrites();
    callbacks.get(write)?.(write.error);
    callbacks.delete(write);
    refresh();
    return 0;
  }, { inBackground: true });

  async function post(write) {
    const body = new URLSearchParams(write.body);
    const attempt = () => request(write.url, { method: "POST", body, headers: { Accept: "application/json" } });
    const response = await attempt();
    if (response.code !== 403) return response;
    // Signing in again changes the CSRF token. A write is never made in another person's name.
    const page = await fetchPage(write.page).catch(error => { if (error.message !== "denied") throw error; });
    const token = page?.querySelector("[name=csrfmiddlewaretoken]");
    if (!token || page.querySelector("#live-status")?.dataset.user !== user) return response;
    body.set(token.name, token.value);
    return attempt();
  }

  // Resolves once the server has answered: with nothing, or with the reason for its refusal.
  function send(form, label, submitter) {
    const body = new URLSearchParams(new FormData(form));
    if (submitter?.name) body.set(submitter.name, submitter.value);
    const write = { url: form.getAttribute("action"), page: location.href, body: String(body), label };
    const isRepeated = one => one.url === write.url && one.body === write.body;
    writes = [...writes.filter(one => !isRepeated(one)), write];
    saveWrites();
    sender.runIn(0);
    return new Promise(done => callbacks.set(write, done));
  }

  function saveWrites() {
    try {
      sessionStorage.setItem(STORAGE_KEY, JSON.stringify(writes));
    } catch {
      // Storage is blocked or full: the writes last as long as the page, which warns before it closes.
    }
    status.querySelector("ul").replaceChildren(...writes.map(renderWrite));
    markPendingForms();
  }

  function renderWrite(write) {
    const item = status.querySelector("template").content.children[isPending(write) ? 0 : 1].cloneNode(true);
    item.querySelector("span").textContent = [write.label, write.error].filter(Boolean).join(" — ");
    item.querySelector("button")?.addEventListener("click", () => {
      writes = writes.filter(one => one !== write);
      saveWrites();
    });
    return item;
  }

  function markPendingForms() {
    for (const form of document.querySelectorAll("form[data-retry]")) {
      if (writes.some(write => isPending(write) && write.url === form.getAttribute("action"))) form.dataset.pending = status.dataset.pending;
      else delete form.dataset.pending;
    }
  }

  function onSubmit(event) {
    const form = event.target, button = event.submitter;
    if (event.defaultPrevented || !button || form.getAttribute("method") !== "post") return;
    const label = button.textContent.trim().replace(/\s+/g, " ");
    if (form.matches("[data-retry]")) {
      event.preventDefault();
      send(form, label, button);
    } else if (shownProblem === "network" && !navigator.onLine) {
      event.preventDefault(); // the browser's error page would replace this one, and its input
      writes = [...writes.filter(one => one.url || one.label !== label), { label, error: status.dataset.offline }];
      saveWrites();
    }
  }

  if (status) {
    try {
      writes = JSON.parse(sessionStorage.getItem(STORAGE_KEY) || "[]").filter(write => write.url);
    } catch {
      // Storage is blocked: nothing was saved.
    }
    saveWrites();
    sender.runIn(0);
    window.addEventListener("submit", onSubmit);
    window.addEventListener("beforeunload", event => { if (writes.some(isPending)) event.preventDefault(); });
  }
  // Once the page's own scripts are listening.
  document.addEventListener("DOMContentLoaded", () => {
    document.querySelectorAll("[data-live]").forEach(followChannel);
    document.querySelectorAll("[data-refresh]").forEach(followFragment);
  });

  return { createPoller, fetchPage, refresh, reload, send };
})();
