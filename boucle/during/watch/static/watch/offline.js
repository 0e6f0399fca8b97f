// A line is kept in this browser first, then sent; without a network it leaves later, by itself, once.
"use strict";
(() => {
  const box = document.querySelector("#kept");
  const form = document.querySelector("form#line");
  const list = window.location.pathname === box.dataset.log ? document.querySelector("#lines") : null;
  const lang = document.documentElement.lang;
  const part = (name, inside = box) => inside.querySelector(`[data-part=${name}]`);
  const FIRST_PAUSE = 2000, LONGEST_PAUSE = 15000, PATIENCE = 20000; // milliseconds
  const MOST_SENT = 100; // lines at once
  const WRONG_CLOCK = 30000;
  const left = new Map(); // what this page sent, until the page shows it as a line of the log
  let known = null; // what the server said of who reads, and of its hour
  let trouble = "", pause = FIRST_PAUSE, timer = 0, isSending = false, isAsked = false, lastOrder = 0, drawn = "";
  let isKeeping = false; // a slow disk leaves time for a second press, and for the first words of the next line
  let typed = ""; // the kept line that stands in the form again: it leaves when it is written anew

  class Trouble extends Error {}

  async function ask(address, options = {}) {
    const answer = await fetch(address, { ...options, signal: AbortSignal.timeout?.(PATIENCE) }).catch(() => null);
    if (!answer) throw new Trouble("offline");
    if (answer.status === 401) throw new Trouble("out");
    if (answer.status === 403) throw new Trouble("closed");
    const said = answer.ok ? await answer.json().catch(() => null) : null; // a network's own sign-in page is no answer
    if (!said) throw new Trouble("server");
    return said;
  }

  async function meet() {
    const said = await ask(box.dataset.meet);
    if (said.reader !== box.dataset.reader) throw new Trouble("other");
    return { token: said.token, ahead: said.now - Date.now() };
  }

  async function post(rows) {
    const late = Math.abs(known.ahead) > WRONG_CLOCK ? known.ahead : 0; // of this device's clock
    const lines = rows.map(({ uid, order, line }) =>
      ({ ...line, uid, happened_at: line.happened_at || new Date(order + late).toISOString() }));
    const headers = { "Content-Type": "application/json", "X-CSRFToken": known.token };
    return (await ask(box.dataset.send, { method: "POST", headers, body: JSON.stringify({ lines }) })).lines;
  }

  async function sendAll() {
    for (;;) {
      const rows = (await keptLines.list()).own.filter(row => !row.refusal && row.uid !== typed).slice(0, MOST_SENT);
      if (!rows.length) return;
      const answers = await post(rows).catch(async error => {
        if (error.message !== "closed") throw error;
        known = await meet(); // a form's token changes when somebody signs in
        return post(rows);
      });
      const said = new Map(answers.map(answer => [answer.uid, answer]));
      if (!rows.every(row => said.has(row.uid))) throw new Trouble("server");
      for (const row of rows) await settle(row, said.get(row.uid));
      await draw();
    }
  }

  async function settle(row, { number, refusal }) {
    if (!number) return keptLines.put({ ...row, refusal: refusal || "?" });
    left.set(row.uid, { ...row, number });
    return keptLines.drop(row.uid);
  }

  async function send() {
    isAsked = true;
    if (isSending) return;
    isSending = true;
    clearTimeout(timer);
    try {
      while (isAsked) {
        isAsked = false;
        known = known || (await meet());
        await sendAll();
      }
      trouble = "";
      pause = FIRST_PAUSE;
    } catch (error) {
      if (!(error instanceof Trouble)) throw error;
      trouble = error.message;
      known = null;
      timer = setTimeout(sendLater, pause * (0.75 + Math.random() / 2)); // fifty pages do not come back at one moment
    } finally {
      isSending = false;
      await draw();
    }
  }

  function sendLater() {
    pause = Math.min(pause * 2, LONGEST_PAUSE);
    send();
  }

  function again() {
    pause = FIRST_PAUSE;
    if (!isSending) known = null; // a send under way still needs it
    send();
  }

  const say = (name, count) => (count ? box.dataset[count === 1 ? `${name}One` : `${name}Many`].replace("{count}", count) : "");

  // In the hours of the log, whatever the device is set to; what was typed in a form is in them already.
  function writeHour({ order, line }) {
    const clock = { timeZone: box.dataset.zone, hour: "2-digit", minute: "2-digit" };
    const hour = line.happened_at ? line.happened_at.slice(11, 16) : new Date(order).toLocaleTimeString("en-GB", clock);
    return lang.startsWith("fr") ? `${Number(hour.slice(0, 2))}\u00a0h\u00a0${hour.slice(3)}` : hour;
  }

  const isWritten = ({ uid }) => Boolean(list && list.querySelector(`[data-uid="${uid}"]`)); // the page shows it

  async function draw() {
    for (const row of (await keptLines.list()).own.filter(isWritten)) await keptLines.drop(row.uid); // its answer was lost
    const { own: rows, others } = await keptLines.list();
    const own = rows.filter(row => row.refusal || row.uid !== typed);
    const refused = own.filter(row => row.refusal).length;
    const words = [box.dataset[trouble] || "", say("waiting", own.length - refused), say("refused", refused), say("others", others)];
    const sentence = words.filter(Boolean).join(" ");
    if (part("said").textContent !== sentence) part("said").textContent = sentence;
    box.hidden = !sentence;
    part("again").hidden = own.length === refused;
    part("file").hidden = !own.length;
    part("open").hidden = !own.length || Boolean(list);
    part("enter").hidden = !["out", "other"].includes(trouble);
    if (list) drawLines(own);
  }

  function drawLines(own) {
    for (const row of left.values()) if (isWritten(row)) left.delete(row.uid);
    const rows = [...left.values(), ...own].sort((one, other) => other.order - one.order);
    const now = JSON.stringify(rows.map(row => [row.uid, row.number, row.refusal, row.line]));
    if (now === drawn) return; // whoever is on a button stays there
    drawn = now;
    for (const old of list.querySelectorAll("[data-kept]")) old.remove();
    list.prepend(...rows.map(makeLine));
  }

  function makeLine(row) {
    const item = part("line").content.firstElementChild.cloneNode(true);
    item.dataset.kept = row.uid;
    const state = row.number ? "left" : row.refusal ? "refused" : "waits";
    for (const mark of item.querySelectorAll("[data-state]")) mark.hidden = mark.dataset.state !== state;
    part("number", item).textContent = row.number || "";
    part("hour", item).textContent = writeHour(row);
    part("text", item).textContent = row.line.text;
    part("why", item).textContent = row.refusal || "";
    part("correct", item).addEventListener("click", () => correct(row));
    part("delete", item).addEventListener("click", async () => {
      if (!window.confirm(box.dataset.sure)) return;
      await keptLines.drop(row.uid);
      await draw();
    });
    return item;
  }

  function correct({ uid, line }) {
    typed = uid;
    for (const field of form.querySelectorAll("input:not([type=hidden], [type=file]), select, textarea")) {
      const values = [line[field.name] || ""].flat().map(String);
      const isOffered = value => form.querySelector(`[type=checkbox][value="${CSS.escape(value)}"]`);
      if (["radio", "checkbox"].includes(field.type)) field.checked = values.includes(field.value);
      else field.value = values.find(value => !isOffered(value)) || "";
    }
    if (form.elements.signal) form.elements.signal.value = line.signal || "";
    form.dispatchEvent(new Event("change"));
    form.elements.text.focus();
  }

  function readForm() {
    const data = new FormData(form);
    const names = ["happened_at", "kind", "direction", "channel", "sender", "recipient", "text", "priority", "reason",
      "rests_on", "due_at", "settles", "signal"];
    const line = Object.fromEntries(names.map(name => [name, data.get(name)]).filter(([, value]) => value));
    return { ...line, asked_roles: data.getAll("asked_roles").filter(Boolean) };
  }

  // Version 7: its first 48 bits are the moment (RFC 9562).
  function makeUid(moment) {
    const bits = [...crypto.getRandomValues(new Uint8Array(10))].map(byte => byte.toString(16).padStart(2, "0")).join("");
    const time = moment.toString(16).padStart(12, "0");
    const variant = (8 + (parseInt(bits[3], 16) & 3)).toString(16);
    return `${time.slice(0, 8)}-${time.slice(8)}-7${bits.slice(0, 3)}-${variant}${bits.slice(4, 7)}-${bits.slice(7, 19)}`;
  }

  async function write(event) {
    if (event.defaultPrevented) return;
    event.preventDefault();
    const line = readForm();
    if (isKeeping || !line.text || !line.text.trim()) return;
    const files = form.querySelector("input[type=file]");
    const hasFiles = Boolean(files && files.value);
    const order = (lastOrder = Math.max(Date.now(), lastOrder + 1));
    const uid = typed || makeUid(order);
    const { text } = form.elements, written = text.value;
    isKeeping = true;
    const isKept = await keptLines.put({ uid, order, line: { ...line, role: box.dataset.role } }).then(() => true, () => false);
    isKeeping = false;
    if (!isKept || (hasFiles && !trouble)) return sendPage(uid);
    typed = "";
    const next = text.value.startsWith(written) ? text.value.slice(written.length) : text.value;
    form.reset();
    text.value = next;
    text.focus();
    part("files").hidden = !hasFiles;
    await draw();
    return send();
  }

  // With its files. If the network fails at that moment, the line is kept, and leaves from the next page.
  function sendPage(uid) {
    typed = form.elements.uid.value = uid;
    HTMLFormElement.prototype.submit.call(form);
  }

  async function giveFile() {
    const link = document.createElement("a");
    const { own } = await keptLines.list();
    const write = moment => new Date(moment).toLocaleString("sv-SE", { timeZone: box.dataset.zone }); // 2026-07-15 22:40:00
    const dated = own.map(row => ({ ...row, line: { ...row.line, happened_at: row.line.happened_at || write(row.order) } }));
    link.href = URL.createObjectURL(new Blob([keptLines.write(dated)], { type: "text/csv" }));
    link.download = box.dataset.name;
    link.click();
    URL.revokeObjectURL(link.href);
  }

  // The page of the log itself, for when it is opened without a network.
  async function keepPage() {
    if (!form || !navigator.serviceWorker) return;
    const isKept = Boolean(navigator.serviceWorker.controller); // the worker saw this page pass, and kept it
    await navigator.serviceWorker.register(box.dataset.worker, { scope: box.dataset.scope });
    const { active } = await navigator.serviceWorker.ready;
    if (!isKept) active.postMessage(box.dataset.log);
  }

  function begin({ own }) {
    const shown = form && form.elements.uid.value;
    if (own.some(row => row.uid === shown)) typed = shown; // its page was refused, for a file that is too heavy
    part("again").addEventListener("click", again);
    part("file").addEventListener("click", giveFile);
    window.addEventListener("online", again);
    window.addEventListener("offline", again);
    document.addEventListener("live:status", again);
    if (form) form.addEventListener("submit", write);
    if (list) new MutationObserver(draw).observe(list, { childList: true });
    send();
    keepPage();
  }

  keptLines.list().then(begin, () => {}); // a browser that keeps nothing sends the form as a page
})();
