// The log while it is open: lines of others appear, keys say what a line is, and what is being typed is never lost.
"use strict";
(() => {
  const page = document.querySelector(".logbook");
  const form = document.querySelector("form#line");
  const list = document.querySelector("#lines");
  const shape = document.querySelector("#new-line");
  const isNewest = "newest" in page.dataset;
  const MOST_SHOWN = 300; // a page that stays on a wall for days stays light
  const SPREAD = 1000; // milliseconds: fifty pages do not ask at one moment
  const poller = livePage.createPoller(readAgain);
  let changes = 0; // announced by events, and not shown yet

  page.addEventListener("live", ({ detail: told }) => {
    if (told.what === "line") {
      if (isNewest) showLine(told.line);
      if (!isNewest || told.line.settles) readAgainSoon();
    } else if (["strike", "tick", "file", "redaction"].includes(told.what)) readAgainSoon();
  });

  // A line of somebody else, from its plain text

  const parts = new Intl.DateTimeFormat("en-GB",
    { timeZone: shape.dataset.zone, day: "2-digit", month: "2-digit", hour: "2-digit", minute: "2-digit" });
  const { lang } = document.documentElement;

  function writeHour(moment) {
    const read = when => Object.fromEntries(parts.formatToParts(when).map(part => [part.type, part.value]));
    const at = read(new Date(moment)), now = read(new Date());
    const minute = at.minute === "00" ? "" : `\u00a0${at.minute}`;
    const hour = lang.startsWith("fr") ? `${Number(at.hour)}\u00a0h${minute}` : `${at.hour}:${at.minute}`;
    if (at.day === now.day && at.month === now.month) return hour;
    const day = new Date(moment).toLocaleDateString(lang, { timeZone: shape.dataset.zone, day: "numeric", month: "long" });
    return `${day}, ${hour}`;
  }

  function describe(line) {
    const isLate = new Date(line.written_at) - new Date(line.happened_at) > 120000;
    const mine = page.dataset.role.toLowerCase();
    return {
      ...line,
      hour: writeHour(line.happened_at),
      written: isLate && writeHour(line.written_at),
      due: line.due_at && writeHour(line.due_at),
      asked: line.asked_roles.join(", "),
      tick: mine && line.asked_roles.some(role => role.toLowerCase() === mine),
      decider: line.kind === "decision" && line.sender,
      sender: line.kind !== "decision" && line.sender,
      open: line.kind !== "note",
      named: line.files.join(", "),
      role: line.role,
    };
  }

  // “line 12” and “signal 4” are links, in both languages; everything else is text.
  function linkNumbers(text) {
    return text.split(/((?:lignes?|lines?|signal)\s+(?:n°\s*)?\d+)/i).map((piece, at) => {
      if (at % 2 === 0) return piece;
      const link = document.createElement("a");
      const number = piece.match(/\d+$/)[0];
      link.href = /^s/i.test(piece) ? `${list.dataset.signals}${number}/` : `${list.dataset.log}${number}/`;
      link.textContent = piece;
      return link;
    });
  }

  function showLine(line) {
    if (list.querySelector(`[data-number="${line.number}"]`)) return;
    const item = shape.content.firstElementChild.cloneNode(true);
    const said = describe(line);
    for (const one of item.querySelectorAll("[data-is]")) {
      const [name, value] = one.dataset.is.split(":");
      if (String(line[name]) !== value) one.remove();
    }
    for (const one of item.querySelectorAll("[data-part]")) {
      const value = said[one.dataset.part];
      if (!value) one.remove();
      else if (one.dataset.part === "tick") one.value = line.number;
      else if (one.dataset.part === "open") one.dataset.settles = line.number;
      else (one.querySelector("span") || one).append(...linkNumbers(String(value)));
    }
    for (const link of item.querySelectorAll("[data-to-entry]")) link.href = `${list.dataset.log}${line.number}/`;
    for (const link of item.querySelectorAll("[data-settles]")) link.href = `${list.dataset.log}?settles=${line.number}`;
    item.querySelector("a").href = `${list.dataset.log}${line.number}/`;
    item.id = `ligne-${line.number}`;
    item.className = line.priority ? "new pressing" : "new";
    Object.assign(item.dataset, { uid: line.uid, number: line.number });
    window.setTimeout(() => item.classList.remove("new"), 3000);
    list.insertBefore(item, [...list.children].find(one => Number(one.dataset.number) < line.number) || null);
    document.querySelector("#none")?.remove();
    shorten();
  }

  function shorten() {
    const older = document.querySelector("#older");
    if (!older || list.children.length <= MOST_SHOWN) return;
    list.lastElementChild.remove();
    const address = new URL(older.href);
    address.searchParams.set("before", list.lastElementChild.dataset.number);
    older.href = address;
  }

  // What happened to a line that is there, and lines of a filter: the page says it, it is read again

  function readAgainSoon() {
    changes += 1;
    poller.runIn(Math.random() * SPREAD);
  }

  async function readAgain() {
    const expected = changes;
    if (!expected) return;
    const fresh = await livePage.fetchPage();
    changes -= expected;
    const now = [...fresh.querySelectorAll("#lines > li")];
    for (const old of isNewest ? [] : list.querySelectorAll("[data-number]")) {
      if (!now.some(one => one.id === old.id)) old.remove();
    }
    for (const one of now) {
      const old = document.getElementById(one.id);
      if (!old) list.insertBefore(one, [...list.children].find(each => Number(each.dataset.number) < Number(one.dataset.number)) || null);
      else if (old.outerHTML !== one.outerHTML && !old.contains(document.activeElement)) old.replaceWith(one);
    }
    const tabs = page.querySelector(".tabs");
    if (!tabs.contains(document.activeElement)) tabs.replaceWith(fresh.querySelector(".logbook .tabs"));
  }

  // Writing

  if (!form) return;
  const { text, sender, reason, due_at: due, settles, signal } = form.elements;

  text.addEventListener("keydown", event => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    form.querySelector("button").click();
  });

  // Alt and a letter: the cursor stays where it is.
  form.addEventListener("keydown", event => {
    const choice = event.altKey && !event.ctrlKey && form.querySelector(`[accesskey="${CSS.escape(event.key.toLowerCase())}"]`);
    if (!choice) return;
    event.preventDefault();
    choice.checked = choice.type === "radio" || !choice.checked;
    askMore();
  });

  function askMore() {
    const kind = form.querySelector("[name=kind]:checked").value;
    sender.required = reason.required = kind === "decision";
    const isAwaited = kind === "promise" || kind === "question";
    if (isAwaited && !due.value) due.value = writeLocal(Date.now() + 3600000); // in an hour, unless they say otherwise
    if (!isAwaited && kind !== "decision") due.value = "";
  }

  const writeLocal = moment => new Date(moment - new Date(moment).getTimezoneOffset() * 60000).toISOString().slice(0, 16);

  form.addEventListener("change", askMore);
  form.addEventListener("reset", () => {
    signal.value = "";
    text.focus();
    window.setTimeout(askMore);
  });
  const first = settles.value; // of the address: the line after that one settles nothing
  settles.defaultValue = "";
  settles.value = first;
  askMore();

  document.addEventListener("click", event => {
    const link = event.target.closest("[data-settles]");
    if (!link || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    settles.value = link.dataset.settles;
    text.focus();
  });

  // What is being typed stays through another page, and through a page that is read again by itself

  const draft = `boucle:line:${list.dataset.log}:${page.dataset.reader}`;
  const kept = JSON.parse(window.sessionStorage.getItem(draft) || "[]");
  window.sessionStorage.removeItem(draft);
  if (!text.value && kept.length) {
    for (const field of form.querySelectorAll("input:not([type=hidden], [type=file]), select, textarea")) {
      const values = kept.filter(([name]) => name === field.name).map(([, value]) => value);
      if (["radio", "checkbox"].includes(field.type)) field.checked = values.includes(field.value);
      else field.value = values.find(Boolean) || "";
    }
    askMore();
  }
  let isSent = false;
  form.addEventListener("submit", () => { isSent = true; });
  text.addEventListener("input", () => { isSent = false; });
  window.addEventListener("pagehide", () => {
    if (isSent || !text.value.trim()) return;
    const typed = [...new FormData(form)].filter(([name, value]) => typeof value === "string" && !["uid", "csrfmiddlewaretoken"].includes(name));
    window.sessionStorage.setItem(draft, JSON.stringify(typed));
  });
})();
