// Keeps an open page up to date, and tells the status banner when it is not. The package docstring explains the markup.
"use strict";
window.livePage = (() => {
  // Milliseconds
  const SLOW = 4000; // after this delay the page is marked as stale, but the request continues
  const TIMEOUT = 20000, RETRY = 3000, REFRESH = 20000;
  const PAUSE = 1000; // between two reloads: the server renders a fragment no more often
  const IDLE = 1500, MAX_DEFERRAL = 8000; // a refresh waits until the user is idle, for at most MAX_DEFERRAL

  const sleep = delay => new Promise(done => setTimeout(done, delay));
  const parse = html => new DOMParser().parseFromString(html, "text/html");
  const isEditing = (field = document.activeElement) =>
    field.matches("input:not([type=number], [type=range], [type=radio], [type=checkbox])") && field.value !== field.defaultValue;

  // The stale notice

  const problems = new Map(); // by poller
  let updatedAt = Date.now(), shownProblem;

  class Problem extends Error {}

  function setProblem(source, problem) {
    if (problem) problems.set(source, problem);
    else problems.delete(source);
    const worst = ["signedOut", "denied", "network", "editing"].find(one => [...problems.values()].includes(one));
    if (worst === shownProblem) return;
    shownProblem = worst;
    if (!worst) updatedAt = Date.now();
    document.dispatchEvent(new CustomEvent("live:status", { detail: { problem: worst, since: updatedAt } }));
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
    if (response.status >= 500 || [408, 429].includes(response.status)) throw new Problem("network");
    if (response.redirected || response.status === 401) throw new Problem("signedOut");
    if (response.ok && !problems.size) updatedAt = Date.now();
    return { code: response.status, text };
  }

  async function get(url, options) {
    const { code, text } = await request(url, options);
    if (code !== 200) throw new Problem("denied");
    return text;
  }

  async function fetchPage(url = location.href, headers = {}) {
    const page = parse(await get(url, { headers }));
    if (!page.querySelector("main#contenu")) throw new Problem("network"); // a captive portal
    return page;
  }

  async function fetchPart(url, headers) {
    const html = await get(url, { headers });
    if (!html.trim() || /<(!doctype|html|body|meta)\b/i.test(html)) throw new Problem("network"); // a captive portal
    return html;
  }

  const pollers = [];

  // Creates a poller that runs `task`, and retries it after a failure. Runs never overlap. `task` may return the delay
  // before its next run.
  function createPoller(task) {
    let timer = 0, due = Infinity, isRunning = false;

    function runIn(delay) {
      due = Math.min(due, performance.now() + delay);
      clearTimeout(timer);
      if (!isRunning && due < Infinity) timer = setTimeout(run, due - performance.now());
    }

    async function run() {
      due = Infinity;
      if (document.hidden) return; // resumed by `visibilitychange`
      isRunning = true;
      const watchdog = setTimeout(() => setProblem(task, "network"), SLOW);
      let delay = RETRY * (0.5 + Math.random()); // jitter: pages do not all come back at once
      try {
        delay = (await task(() => clearTimeout(watchdog))) ?? Infinity;
        setProblem(task, null);
      } catch (error) {
        setProblem(task, error instanceof Problem ? error.message : "network");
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

  // Poll for events. EventSource is not used, because it does not detect a hung connection and stops after a 502.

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
      if (!retry) throw new Problem("network");
      for (const [, id, data] of text.matchAll(/\nid: (\d+)\ndata: ([^\n]*)\n/g)) {
        element.dataset.after = id;
        element.dispatchEvent(new CustomEvent("live", { detail: JSON.parse(data) }));
      }
      return Number(retry[1]);
    }).runIn(0);
  }

  // Fetch the page before reloading it. If the reload showed an error page, this script could no longer retry.
  let reloadUrl = null; // empty for the current page, whose fragment changes whenever a phone's menu opens or closes
  const reloader = createPoller(async () => {
    if (reloadUrl === null) return;
    if (document.querySelector("#outbox") && outbox.listPending().length) return RETRY;
    if (isEditing()) throw new Problem("editing");
    await fetchPage(reloadUrl || location.href);
    if (!reloadUrl || reloadUrl === location.href) location.reload();
    else location.replace(reloadUrl);
  });

  function reload(url = "") {
    reloadUrl = url;
    reloader.runIn(Math.random() * 1000);
  }

  // Fragments

  const fragments = [];

  function followFragment(element) {
    const period = Number(element.dataset.every) * 1000 || REFRESH;
    let previous = "", touchedAt = -Infinity, askedAt = -Infinity, followsOwnForm = false;
    // Readers share a fragment, so it may predate the last event. The jitter keeps screens from all asking at once.
    const isBehind = () => Number(element.querySelector("[data-event]")?.dataset.event) < Number(element.dataset.after);
    const chooseDelay = () => (isBehind() ? Math.max(0, askedAt + PAUSE * (1 + Math.random() / 2) - performance.now()) : period);
    for (const name of ["pointerdown", "pointermove", "keydown"]) element.addEventListener(name, () => { touchedAt = performance.now(); });
    element.addEventListener("submit", () => { touchedAt = -Infinity; });
    const poller = createPoller(async onResponse => {
      const headers = followsOwnForm ? {} : { "Live-Reload": "1" };
      followsOwnForm = false;
      askedAt = performance.now();
      const html = await fetchFragment(element, headers);
      onResponse();
      const content = html.replace(/name="csrfmiddlewaretoken" value="\w*"/g, ""); // the token differs in each response
      if (content === previous) return chooseDelay();
      const deadline = performance.now() + MAX_DEFERRAL;
      while (performance.now() < Math.min(touchedAt + IDLE, deadline)) await sleep(100);
      if (element.contains(document.activeElement) && isEditing()) throw new Problem("editing"); // a phone would close its keyboard
      previous = content;
      replaceContent(element, html);
      element.dispatchEvent(new Event("live:refreshed"));
      return chooseDelay();
    });
    element.addEventListener("live", () => poller.runIn(chooseDelay()));
    document.addEventListener("outbox:settled", () => {
      followsOwnForm = true;
      poller.runIn(0);
    });
    fragments.push(poller);
    poller.runIn(period);
  }

  async function fetchFragment(element, headers) {
    if (!element.dataset.refresh) {
      const fresh = (await fetchPage(location.href, headers)).getElementById(element.id);
      if (!fresh) throw new Problem("denied");
      return fresh.innerHTML;
    }
    const html = await fetchPart(element.dataset.refresh, { ...headers, "HX-Request": "true" });
    return html.replace(/<template data-menu>([^]*?)<\/template>/, (_all, links) => {
      parse(links).querySelectorAll("a").forEach(copyCount);
      return "";
    });
  }

  function copyCount(fresh) {
    for (const link of document.querySelectorAll(`:is(.sidebar > .nav, .tab-bar) > [href="${fresh.getAttribute("href")}"]`)) {
      link.querySelector(".count")?.remove();
      link.append(...fresh.cloneNode(true).querySelectorAll(".count"));
    }
  }

  // Replaces the element's HTML, preserving focus, open <details>, form input and scroll position.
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

  // Start after DOMContentLoaded, so that the page's own scripts have added their listeners.
  document.addEventListener("DOMContentLoaded", () => {
    document.querySelectorAll("[data-live]").forEach(followChannel);
    document.querySelectorAll("[data-refresh]").forEach(followFragment);
  });

  return { createPoller, fetchPage, refresh, reload };
})();
