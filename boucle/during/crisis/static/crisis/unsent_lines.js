// Shows the log's lines that are still in the outbox, and saves them as a file that another device can import.
"use strict";
(() => {
  const list = document.querySelector("#lines"), saver = document.querySelector("#unsent-lines");
  const timeZone = document.querySelector("#outbox").dataset.zone;
  const FIELDS = ["happened_at", "kind", "direction", "channel", "sender", "recipient", "text", "priority", "reason",
    "rests_on", "due_at", "asked_roles", "settles", "signal", "role", "uid"];
  let sent = [], drawn = ""; // a sent line stays until the log shows it

  const read = (item, name) => item.fields.filter(([field, value]) => field === name && value).map(([, value]) => value).join(", ");
  const readTime = item => read(item, "happened_at") || new Date(item.at).toLocaleString("sv-SE", { timeZone }); // 2026-07-15 22:40:00
  const isLine = item => item.url.split("?")[0] === list.dataset.log;
  const listUnsent = () => outbox.state.items.filter(item => isLine(item) && (!item.answer || item.answer.error));

  function makeLine([item, state]) {
    const line = document.querySelector("#unsent-line").content.firstElementChild.cloneNode(true);
    const time = readTime(item).slice(11, 16);
    line.dataset.unsent = state;
    line.querySelector("time").textContent = document.documentElement.lang === "fr" ? time.replace(/^0/, "").replace(":", "\u00a0h\u00a0") : time;
    line.querySelector(".words").textContent = read(item, "text");
    for (const mark of line.querySelectorAll("[data-state]")) if (mark.dataset.state !== state) mark.remove();
    return line;
  }

  function draw() {
    const isMissing = item => !list.querySelector(`[data-uid="${read(item, "uid")}"]`);
    sent = sent.filter(isMissing);
    const unsent = listUnsent().filter(isMissing);
    const rows = [...sent.map(item => [item, "sent"]), ...unsent.map(item => [item, item.answer ? "refused" : "pending"])];
    saver.hidden = !unsent.some(item => item.isDelayed || item.answer);
    const signature = rows.map(([item, state]) => item.key + state).join();
    if (signature === drawn) return;
    drawn = signature;
    for (const old of list.querySelectorAll("[data-unsent]")) old.remove();
    list.prepend(...rows.sort(([one], [other]) => other.at - one.at).map(makeLine));
  }

  function saveFile() {
    const { role } = document.querySelector(".logbook").dataset;
    const rows = listUnsent().map(item => FIELDS.map(name => ({ happened_at: readTime(item), role }[name] ?? read(item, name))));
    // The apostrophe keeps a spreadsheet from running a text as a formula.
    const quote = value => `"${value.replace(/^(?=[=+\-@\t\r])/, "'").replaceAll('"', '""')}"`;
    const csv = [saver.dataset.columns.split(","), ...rows].map(cells => cells.map(quote).join(";")).join("\r\n");
    const href = URL.createObjectURL(new Blob(["\ufeff", csv], { type: "text/csv" }));
    Object.assign(document.createElement("a"), { href, download: saver.dataset.name }).click();
    URL.revokeObjectURL(href);
  }

  saver.querySelector("button").addEventListener("click", saveFile);
  document.addEventListener("outbox:change", draw);
  document.addEventListener("outbox:settled", ({ detail: { item, answer } }) => {
    if (isLine(item) && !answer.error) sent.push(item);
    draw();
  });
  new MutationObserver(draw).observe(list, { childList: true });
  draw();
})();
