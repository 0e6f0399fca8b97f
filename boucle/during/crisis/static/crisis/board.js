// Shows a new log entry on the wall at once, from the event itself. live.js reloads the rest.
"use strict";
(() => {
  const board = document.querySelector("#board");
  const MOST = 6, LONGEST = 160;
  const isClosed = () => Boolean(board.querySelector("[data-closed]")), wasClosed = isClosed();
  let heard = []; // lines that the next answer may not have yet

  board.addEventListener("live", ({ detail: told }) => {
    if (told.what === "line") {
      heard = [...heard, told.line].slice(-MOST);
      showLine(told.line);
    }
    if (told.what === "strike") heard = heard.filter(line => line.number !== told.number);
  });
  board.addEventListener("live:refreshed", () => {
    if (isClosed() !== wasClosed) livePage.reload(); // the header and the forms change too
    document.querySelector("#state").replaceChildren(board.querySelector("#next-state").content);
    heard.forEach(showLine);
  });

  function showLine(line) {
    const list = document.querySelector("#latest");
    if (line.number <= Number(list.dataset.last)) return;
    list.dataset.last = line.number;
    const item = document.createElement("li");
    const hour = document.createElement("time");
    const clock = new Date(line.happened_at).toLocaleTimeString("en-GB", { timeZone: board.dataset.zone, timeStyle: "short" });
    hour.textContent = document.documentElement.lang.startsWith("fr") ? clock.replace(/^0?(\d+):/, "$1\u00a0h\u00a0") : clock;
    const text = line.text.length > LONGEST ? `${line.text.slice(0, LONGEST - 1)}…` : line.text;
    const words = document.createElement("div");
    if (line.priority) words.append(Object.assign(document.createElement("span"), { className: "badge is-warning", textContent: list.dataset.urgent }));
    words.append(` ${text}${line.role ? ` (${line.role})` : ""}`);
    item.append(hour, words);
    list.querySelector(".none")?.remove();
    list.prepend(item);
    while (list.children.length > MOST) list.lastElementChild.remove();
  }
})();
