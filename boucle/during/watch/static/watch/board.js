// Shows a new log entry on the wall at once, from the event itself, and refreshes the rest soon after.
"use strict";
(() => {
  const board = document.querySelector("#board");
  const SOON = 5000; // milliseconds
  const MOST = 12, LONGEST = 160;
  let heard = []; // lines that the next answer may not have yet
  let timer = 0;
  const refreshSoon = () => livePage.refresh(SOON * (1 + Math.random())); // fifty walls do not ask at once

  board.addEventListener("live", ({ detail: told }) => {
    if (told.what === "line") {
      heard = [...heard, told.line].slice(-MOST);
      showLine(told.line);
    }
    if (told.what === "strike") heard = heard.filter(line => line.number !== told.number);
    refreshSoon();
    clearTimeout(timer);
    timer = setTimeout(refreshSoon, SOON / 2); // the server caches the wall, so a response may predate the last event
  });
  board.addEventListener("live:refreshed", () => heard.forEach(showLine));

  function showLine(line) {
    const list = board.querySelector("#latest");
    if (line.number <= Number(list.dataset.last)) return;
    list.dataset.last = line.number;
    const item = document.createElement("li");
    const hour = document.createElement("strong");
    const clock = new Date(line.happened_at).toLocaleTimeString("en-GB", { timeZone: board.dataset.zone, timeStyle: "short" });
    hour.textContent = document.documentElement.lang.startsWith("fr") ? clock.replace(/^0?(\d+):/, "$1\u00a0h\u00a0") : clock;
    const text = line.text.length > LONGEST ? `${line.text.slice(0, LONGEST - 1)}…` : line.text;
    item.append(hour, ` ${text}${line.role ? ` (${line.role})` : ""}`);
    if (line.priority) item.className = "urgent";
    list.querySelector(".none")?.remove();
    list.prepend(item);
    while (list.children.length > MOST) list.lastElementChild.remove();
  }
})();
