// The projection: content flows in columns, shown a screenful at a time. Pages turn by themselves until somebody turns one.
"use strict";
(() => {
  const PAGE_MS = 15000;
  const OVERVIEW_SIZES_VW = [1.6, 1.45, 1.3, 1.2, 1.1, 1], OVERVIEW_LINES = [6, 4, 3, 2, 1];
  const panel = document.querySelector("#panel"), pager = document.querySelector("#pager");
  let index = 0, isManual = false, shown, timer;

  function restart(step) {
    [index, isManual, shown] = [0, false, step];
    clearInterval(timer);
    timer = setInterval(() => isManual || show(1), PAGE_MS);
  }

  function show(turn = 0) {
    const pages = panel.querySelector(".pages");
    if (document.body.matches(".overview")) fit(pages);
    const gap = parseFloat(getComputedStyle(pages).columnGap) || 0, width = pages.clientWidth + gap;
    const count = Math.max(1, Math.ceil((pages.scrollWidth + gap) / width - 0.01));
    index = (Math.min(index, count - 1) + turn + count) % count;
    pages.scrollLeft = index * width;
    pager.hidden = count < 2;
    pager.querySelector("span").textContent = `${index + 1} / ${count}`;
  }

  // Shrinks the text, then shortens the longest cards. What still overflows goes to further pages.
  function fit(pages) {
    const fitsWith = (property, value) => {
      pages.style.setProperty(property, value);
      return pages.scrollWidth <= pages.clientWidth + 1 && pages.scrollHeight <= pages.clientHeight + 1;
    };
    pages.classList.remove("clamped");
    if (OVERVIEW_SIZES_VW.some(size => fitsWith("--wall-text", `${size}vw`))) return;
    pages.classList.add("clamped");
    OVERVIEW_LINES.some(lines => fitsWith("--wall-lines", lines));
  }

  function turnByHand(turn) {
    isManual ||= Boolean(turn);
    show(turn);
  }

  document.querySelector("#workshop").addEventListener("live", () => livePage.refresh(300));
  panel.addEventListener("live:refreshed", () => {
    const now = panel.querySelector("[data-shown]").dataset.shown;
    if (now !== shown) restart(now);
    show();
  });
  pager.addEventListener("click", ({ target }) => turnByHand(Number(target.dataset.turn || 0)));
  document.addEventListener("keydown", ({ key }) => turnByHand({ ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }[key]));
  document.fonts.ready.then(() => show());
  window.addEventListener("resize", () => show());
  restart(panel.querySelector("[data-shown]").dataset.shown);
  show();
})();
