// The log page: live entries, keyboard shortcuts, and a draft that survives navigation.
"use strict";
(() => {
  const page = document.querySelector(".logbook");
  const form = document.querySelector("form#line");
  const list = document.querySelector("#lines");
  const template = document.querySelector("#new-line");
  const isNewest = "newest" in page.dataset;
  const MAX_SHOWN = 300; // a page that stays on a wall for days stays light
  const MAX_JITTER = 1000; // milliseconds: open pages must not all refresh at once
  const poller = livePage.createPoller(refresh);
  let changes = 0; // announced by events, and not shown yet

  page.addEventListener("live", ({ detail: event }) => {
    if (event.what === "line") {
      if (isNewest) showLine(event.line);
      if (!isNewest || event.line.settles) scheduleRefresh();
    } else if (["private_line", "strike", "tick", "file", "redaction"].includes(event.what)) scheduleRefresh();
  });

  // Render an entry received as an event

  const parts = new Intl.DateTimeFormat("en-GB",
    { timeZone: template.dataset.zone, day: "2-digit", month: "2-digit", hour: "2-digit", minute: "2-digit" });
  const { lang } = document.documentElement;

  function formatTime(timestamp) {
    const toParts = when => Object.fromEntries(parts.formatToParts(when).map(part => [part.type, part.value]));
    const at = toParts(new Date(timestamp)), now = toParts(new Date());
    const minute = at.minute === "00" ? "" : `\u00a0${at.minute}`;
    const hour = lang.startsWith("fr") ? `${Number(at.hour)}\u00a0h${minute}` : `${at.hour}:${at.minute}`;
    if (at.day === now.day && at.month === now.month) return hour;
    const day = new Date(timestamp).toLocaleDateString(lang, { timeZone: template.dataset.zone, day: "numeric", month: "long" });
    return `${day}, ${hour}`;
  }

  function describe(line) {
    const isLate = new Date(line.written_at) - new Date(line.happened_at) > 120000;
    const ownRole = page.dataset.role.toLowerCase();
    return {
      ...line,
      hour: formatTime(line.happened_at),
      written: isLate && formatTime(line.written_at),
      due: line.due_at && formatTime(line.due_at),
      asked: line.asked_roles.join(", "),
      tick: ownRole && line.asked_roles.some(role => role.toLowerCase() === ownRole),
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
    const item = template.content.firstElementChild.cloneNode(true);
    const values = describe(line);
    for (const element of item.querySelectorAll("[data-is]")) {
      const [name, value] = element.dataset.is.split(":");
      if (String(line[name]) !== value) element.remove();
    }
    for (const element of item.querySelectorAll("[data-part]")) {
      const value = values[element.dataset.part];
      if (!value) element.remove();
      else if (element.dataset.part === "tick") element.value = line.number;
      else if (element.dataset.part === "open") element.dataset.settles = line.number;
      else (element.querySelector("span") || element).append(...linkNumbers(String(value)));
    }
    for (const link of item.querySelectorAll("[data-to-entry]")) link.href = `${list.dataset.log}${line.number}/`;
    for (const link of item.querySelectorAll("[data-settles]")) link.href = `${list.dataset.log}?settles=${line.number}`;
    item.querySelector("a").href = `${list.dataset.log}${line.number}/`;
    item.id = `ligne-${line.number}`;
    item.className = line.priority ? "new pressing" : "new";
    Object.assign(item.dataset, { uid: line.uid, number: line.number });
    window.setTimeout(() => item.classList.remove("new"), 3000);
    list.insertBefore(item, [...list.children].find(element => Number(element.dataset.number) < line.number) || null);
    document.querySelector("#none")?.remove();
    trimList();
  }

  function trimList() {
    const older = document.querySelector("#older");
    if (!older || list.children.length <= MAX_SHOWN) return;
    while (list.children.length > MAX_SHOWN) list.lastElementChild.remove();
    const url = new URL(older.href);
    url.searchParams.set("before", list.lastElementChild.dataset.number);
    older.href = url;
  }

  // Changed entries and filtered lists are fetched from the server

  function scheduleRefresh() {
    changes += 1;
    poller.runIn(Math.random() * MAX_JITTER);
  }

  async function refresh() {
    const expected = changes;
    if (!expected) return;
    const fresh = await livePage.fetchPage();
    changes -= expected;
    const now = [...fresh.querySelectorAll("#lines > li")];
    for (const old of isNewest ? [] : list.querySelectorAll("[data-number]")) {
      if (!now.some(element => element.id === old.id)) old.remove();
    }
    for (const element of now) {
      const old = document.getElementById(element.id);
      if (!old) list.insertBefore(element, [...list.children].find(each => Number(each.dataset.number) < Number(element.dataset.number)) || null);
      else if (old.outerHTML !== element.outerHTML && !old.contains(document.activeElement)) old.replaceWith(element);
    }
    if (now.length) document.querySelector("#none")?.remove();
    trimList();
    const tabs = page.querySelector(".tabs");
    if (!tabs.contains(document.activeElement)) tabs.replaceWith(fresh.querySelector(".logbook .tabs"));
  }

  // The entry form

  if (!form) return;
  const { text, sender, reason, due_at: due, settles, signal } = form.elements;

  text.addEventListener("keydown", event => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    form.querySelector("button").click();
  });

  // Handle access keys here, so that the text keeps the focus.
  form.addEventListener("keydown", event => {
    const choice = event.altKey && !event.ctrlKey && form.querySelector(`[accesskey="${CSS.escape(event.key.toLowerCase())}"]`);
    if (!choice) return;
    event.preventDefault();
    choice.checked = choice.type === "radio" || !choice.checked;
    updateRequiredFields();
  });

  function updateRequiredFields() {
    const kind = form.querySelector("[name=kind]:checked").value;
    sender.required = reason.required = kind === "decision";
    const isAwaited = kind === "promise" || kind === "question";
    if (isAwaited && !due.value) due.value = formatLocalDatetime(Date.now() + 3600000); // one hour by default
    if (!isAwaited && kind !== "decision") due.value = "";
  }

  // The server reads the field in the territory's time zone. Swedish dates have the order of ISO 8601.
  const formatLocalDatetime = timestamp =>
    new Date(timestamp).toLocaleString("sv-SE", { timeZone: template.dataset.zone }).slice(0, 16).replace(" ", "T");

  form.addEventListener("change", updateRequiredFields);
  form.addEventListener("reset", () => {
    signal.value = "";
    text.focus();
    window.setTimeout(updateRequiredFields);
  });
  const first = settles.value; // from the URL; it applies to the first entry only
  settles.defaultValue = "";
  settles.value = first;
  updateRequiredFields();

  document.addEventListener("click", event => {
    const link = event.target.closest("[data-settles]");
    if (!link || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    settles.value = link.dataset.settles;
    text.focus();
  });

  // Keep the draft across navigation and automatic reloads

  const draftKey = `boucle:line:${list.dataset.log}:${page.dataset.reader}`;
  const saved = JSON.parse(window.sessionStorage.getItem(draftKey) || "[]");
  window.sessionStorage.removeItem(draftKey);
  if (!text.value && saved.length) {
    for (const field of form.querySelectorAll("input:not([type=hidden], [type=file]), select, textarea")) {
      const values = saved.filter(([name]) => name === field.name).map(([, value]) => value);
      if (["radio", "checkbox"].includes(field.type)) field.checked = values.includes(field.value);
      else field.value = values.find(Boolean) || "";
    }
    updateRequiredFields();
  }
  let isSent = false;
  form.addEventListener("submit", () => { isSent = true; });
  text.addEventListener("input", () => { isSent = false; });
  window.addEventListener("pagehide", () => {
    if (isSent || !text.value.trim()) return;
    const fields = [...new FormData(form)].filter(([name, value]) => typeof value === "string" && !["uid", "csrfmiddlewaretoken"].includes(name));
    window.sessionStorage.setItem(draftKey, JSON.stringify(fields));
  });
})();
