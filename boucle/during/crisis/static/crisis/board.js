// Shows a new log entry on the wall at once, from the event itself, and reloads the rest.
"use strict";
(() => {
  const board = document.querySelector("#board");
  const PAUSE = 1000; // milliseconds between reloads while events keep coming
  const RUSH_PAUSE = 5000; // in a rush, for all but the latest emergencies
  const MOST = 6, LONGEST = 160;
  const isClosed = () => Boolean(board.querySelector("[data-closed]")), wasClosed = isClosed();
  const findArrivals = () => board.querySelector("#arrivals");
  const isRush = () => findArrivals()?.hasAttribute("data-rush");
  const isLoading = () => board.hasAttribute("data-loading");
  const isBehind = () => findArrivals() && (isRush() || isLoading());
  let heard = []; // lines that the next answer may not have yet
  let timer = setTimeout(catchUp, PAUSE);
  let reloadedAt = -Infinity;

  // The server answers this request first, so emergencies show even while the rest of the wall waits.
  const arrivals = livePage.createPoller(async () => {
    if (!isBehind()) return;
    const html = await livePage.fetchPart(findArrivals().dataset.url);
    if (isBehind() && !findArrivals().matches(":active")) showArrivals(html);
  });

  function showArrivals(html) {
    const fresh = Object.assign(document.createElement("div"), { innerHTML: html });
    const inRows = [...board.querySelectorAll("#oublis a:not(#arrivals a)")].map(link => link.href);
    for (const link of fresh.querySelectorAll("a")) if (inRows.includes(link.href)) link.closest("li").remove();
    if (fresh.querySelector("a")) livePage.replaceContent(findArrivals(), fresh.innerHTML);
  }

  function reload() {
    const isTooSoon = isRush() && performance.now() - reloadedAt < RUSH_PAUSE;
    if (isTooSoon || isLoading()) return arrivals.runIn(0);
    reloadedAt = performance.now();
    livePage.refresh();
  }

  // The server caches the wall, so a response may predate the last event.
  function catchUp() {
    timer = 0;
    if (Number(board.querySelector("[data-event]")?.dataset.event) >= Number(board.dataset.after)) return;
    reload();
    timer = setTimeout(catchUp, PAUSE * (1 + Math.random() / 2));
  }

  board.addEventListener("live", ({ detail: told }) => {
    if (told.what === "line") {
      heard = [...heard, told.line].slice(-MOST);
      showLine(told.line);
    }
    if (told.what === "strike") heard = heard.filter(line => line.number !== told.number);
    if (!timer) catchUp();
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
