// Shows the emergencies that nobody has opened, on every staff page. Unlike live.js it goes on in a hidden tab, to ring.
"use strict";
(() => {
  // Milliseconds
  const RENEWAL = 15000, TIMEOUT = 10000, RETRY = 3000, SILENCE = 20000;
  const STEADY = 1500; // a row stays under a moving pointer for at most this long
  const SOUND = "boucle:alarm-sound", HEARD = "boucle:alarms-heard", MAX_HEARD = 200;
  const BEEPS = [0, 0.25, 0.5], BEEP_SECONDS = 0.15, BEEP_HERTZ = 880;

  const bar = document.querySelector("#alarms"), [rows, silence] = bar.children;
  const choice = document.querySelector("#alarm-sound"), box = choice.querySelector("input");
  const title = document.title;
  const sleep = delay => new Promise(done => setTimeout(done, delay));
  let pollUrl = "", version = 0, answeredAt = performance.now(), pointedAt = -Infinity, audio;

  // Storage may be blocked, and the bar works without it.
  function recall(name) {
    try { return JSON.parse(localStorage.getItem(name)); } catch { return null; }
  }

  function remember(name, value) {
    try { localStorage.setItem(name, JSON.stringify(value)); } catch { /* it rings again on the next page */ }
  }

  async function request(url, options) {
    const controller = new AbortController(), timer = setTimeout(() => controller.abort(), TIMEOUT);
    try {
      const response = await fetch(url, { ...options, cache: "no-store", redirect: "manual", signal: controller.signal });
      return { response, text: await response.text() };
    } finally {
      clearTimeout(timer);
    }
  }

  // A browser may hold the sound until the first click on the page.
  function ring() {
    audio ??= new AudioContext();
    audio.resume();
    for (const start of BEEPS) {
      const tone = new OscillatorNode(audio, { frequency: BEEP_HERTZ });
      tone.connect(audio.destination);
      tone.start(audio.currentTime + start);
      tone.stop(audio.currentTime + start + BEEP_SECONDS);
    }
  }

  function announce(keys) {
    const heard = recall(HEARD) || [], index = keys.findIndex(key => !heard.includes(key));
    if (index < 0) return;
    remember(HEARD, [...new Set([...keys, ...heard])].slice(0, MAX_HEARD));
    document.querySelector("#alarm-announcement").textContent = rows.querySelectorAll("li")[index]?.textContent ?? "";
    if (recall(SOUND)) ring();
  }

  function draw() {
    silence.hidden = !(box.checked && performance.now() - answeredAt > SILENCE);
    bar.hidden = !rows.firstElementChild && silence.hidden;
    document.documentElement.style.setProperty("--alarms-height", `${bar.offsetHeight}px`);
  }

  async function show({ html, keys }) {
    const deadline = performance.now() + STEADY;
    while (performance.now() < Math.min(pointedAt + STEADY / 3, deadline)) await sleep(100);
    const focused = rows.contains(document.activeElement) && document.activeElement.getAttribute("href");
    rows.innerHTML = html;
    if (focused) (rows.querySelector(`[href="${focused}"]`) || rows.querySelector("a"))?.focus({ preventScroll: true });
    document.title = html ? `⚠ ${title}` : title;
    draw();
    announce(keys);
  }

  async function poll() {
    const { text } = await request(`${pollUrl}?after=${version}`);
    const retry = /^retry: (\d+)/.exec(text), event = /\nid: (\d+)\ndata: ([^\n]*)\n/.exec(text);
    if (!retry) return RETRY;
    answeredAt = performance.now();
    if (event && pollUrl) {
      version = event[1];
      await show(JSON.parse(event[2]));
    }
    return Number(retry[1]);
  }

  // Gets a new ticket. The first time, also says that this page is open, if it is an emergency's own.
  let page = `&page=${encodeURIComponent(location.pathname)}`;
  async function renew() {
    const { response, text } = await request(bar.dataset.url + page);
    const isSignedOut = response.type === "opaqueredirect" || response.status === 403;
    const { poll: url = "", token } = isSignedOut ? {} : JSON.parse(text);
    if (token) await request(bar.dataset.url + page, { method: "POST", headers: { "X-CSRFToken": token } }).catch(() => {});
    page = "";
    pollUrl = url;
    choice.hidden = !url && !isSignedOut;
    if (!url) {
      version = 0;
      await show({ html: "", keys: [] });
    }
    return RENEWAL;
  }

  async function repeat(task) {
    for (;;) {
      const delay = await task().catch(() => RETRY);
      draw();
      await sleep(delay);
    }
  }

  box.checked = Boolean(recall(SOUND));
  box.addEventListener("change", () => {
    remember(SOUND, box.checked);
    if (box.checked) ring();
  });
  bar.addEventListener("pointermove", () => { pointedAt = performance.now(); });
  repeat(renew);
  repeat(async () => (pollUrl ? poll() : 100));
})();
