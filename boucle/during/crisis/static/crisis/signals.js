// Refreshes the queue about a second after an event. Whoever has scrolled down is shown that something arrived.
"use strict";
(() => {
  const queue = document.querySelector("#waiting");
  let hasNews = false;

  queue.addEventListener("live", ({ detail }) => {
    if (detail.what !== "signal") return;
    hasNews = hasNews || detail.count !== 0;
    livePage.refresh(detail.count === 0 ? 2000 : 500 + Math.random() * 1000);
  });

  // Readers share one list, so a response may predate the last event.
  function catchUp() {
    if (Number(queue.querySelector("[data-event]").dataset.event) < Number(queue.dataset.after)) livePage.refresh(1000);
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
