// Refreshes the queue within eight seconds of an event. Whoever has scrolled down is shown that something arrived.
"use strict";
(() => {
  const queue = document.querySelector("#waiting");
  let hasNews = false;

  queue.addEventListener("live", ({ detail }) => {
    if (detail.what !== "signal") return;
    hasNews = hasNews || detail.count !== 0;
    livePage.refresh(detail.count === 0 ? 2000 : 1000 + Math.random() * 7000);
  });

  queue.addEventListener("live:refreshed", () => {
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
