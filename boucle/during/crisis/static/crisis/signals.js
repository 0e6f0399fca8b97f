// Refreshes the queue after an event, at most once a second. Whoever has scrolled down is shown that something arrived.
"use strict";
(() => {
  const queue = document.querySelector("#waiting");
  const PAUSE = 1000; // milliseconds
  const FULL_PAUSE = 5000; // when unread emergencies fill the page, whatever arrives goes on a later one
  let hasNews = false, dueAt = -Infinity;

  queue.addEventListener("live", ({ detail }) => {
    if (detail.what !== "signal") return;
    hasNews = hasNews || detail.count !== 0;
    if (detail.count === 0) livePage.refresh(2 * PAUSE);
    else refreshSoon();
  });

  function refreshSoon() {
    const now = performance.now();
    if (dueAt > now) return;
    dueAt = Math.max(now, dueAt + (queue.querySelector("[data-full]") ? FULL_PAUSE : PAUSE)) + Math.random() * PAUSE / 4; // screens do not all ask at once
    setTimeout(livePage.refresh, dueAt - now);
  }

  // Readers share one list, so a response may predate the last event.
  function catchUp() {
    if (Number(queue.querySelector("[data-event]").dataset.event) < Number(queue.dataset.after)) refreshSoon();
  }
  document.addEventListener("DOMContentLoaded", catchUp);

  queue.addEventListener("live:refreshed", () => {
    catchUp();
    hasNews = hasNews && queue.getBoundingClientRect().top < -200;
    if (!hasNews) return;
    const button = Object.assign(document.createElement("button"), { type: "button", className: "button news", textContent: queue.dataset.new });
    button.addEventListener("click", () => {
      hasNews = false;
      button.remove();
      window.scrollTo(0, 0);
    });
    queue.prepend(button);
  });
})();
