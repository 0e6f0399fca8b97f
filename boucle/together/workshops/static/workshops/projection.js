// The projection: slides are cut into pages of whole cards. Pages turn by themselves until somebody turns one.
"use strict";
(() => {
  const PAGE_MS = 15000;
  // Text sizes, in hundredths of the screen's width. Text goes under READABLE only to keep a slide or a card whole.
  const LARGEST = 3.2, READABLE = document.body.matches(".overview") ? 1 : 1.9, SMALLEST = 0.6;
  const WHOLE = READABLE - 0.3; // a slide that fits at this size is not cut
  const COLUMN_EMS = 10.5; // room for a long word
  const wall = matchMedia("(min-width: 60rem)");
  const panel = document.querySelector("#panel"), pager = document.querySelector("#pager");
  let pages = [], index = 0, isManual = false, shown, timer;

  function restart(step) {
    [index, isManual, shown] = [0, false, step];
    clearInterval(timer);
    timer = setInterval(() => isManual || show(1), PAGE_MS);
  }

  const all = (parent, selector) => [...parent.querySelectorAll(selector)];
  const hide = (nodes, isHidden = true) => nodes.forEach(node => { node.hidden = isHidden; });
  const fits = slide => slide.offsetHeight <= slide.parentNode.clientHeight + 1;
  const listParts = () => all(panel, ".slide, .slide .matrix > tbody > tr, .flow > *, .matrix td > ol > li");

  function layOut() {
    hide(listParts(), wall.matches);
    all(panel, ".slide").forEach(slide => slide.style.removeProperty("font-size"));
    pages = wall.matches ? all(panel, ".slide").flatMap(paginate) : [];
    show();
  }

  // Returns pages, each as the nodes to show, the slide first. A grid's row is cut only if it overflows a page by itself.
  function paginate(slide) {
    const rows = all(slide, ".matrix > tbody > tr"), cut = [[slide]];
    const parts = listParts().filter(part => slide.contains(part));
    slide.style.fontSize = `${WHOLE}vw`;
    hide(parts, false);
    const isWhole = fits(slide);
    hide(parts);
    if (isWhole) return [parts];
    slide.hidden = false;
    slide.style.fontSize = `${READABLE}vw`;
    for (const row of rows.length ? rows : [slide]) {
      const queues = all(row, ".flow, td > ol").map(list => all(list, ":scope > :not(.no-dots)"));
      const whole = [row, ...queues.flat()];
      hide(whole, false);
      if (fits(slide)) {
        cut.at(-1).push(...whole);
        continue;
      }
      hide(whole);
      do {
        hide(cut.at(-1));
        hide([slide, row], false);
        cut.push([slide, row, ...queues.flatMap(queue => takeFitting(slide, queue))]);
      } while (queues.some(queue => queue.length));
    }
    hide(cut.at(-1));
    return cut.filter(page => page.length > 1);
  }

  // Shows the first card of a queue and as many others as fit, and removes them from it.
  function takeFitting(slide, queue) {
    const end = queue.findIndex((card, position) => {
      card.hidden = false;
      card.hidden = position > 0 && !fits(slide);
      return card.hidden;
    });
    return queue.splice(0, end < 0 ? queue.length : end);
  }

  function show(turn = 0) {
    pager.hidden = pages.length < 2;
    if (!pages.length) return;
    index = (Math.min(index, pages.length - 1) + turn + pages.length) % pages.length;
    pager.querySelector("span").textContent = `${index + 1} / ${pages.length}`;
    hide(listParts());
    hide(pages[index], false);
    const [slide] = pages[index], columns = all(slide, "thead tr:last-child > *").length;
    for (let size = Math.max(READABLE, Math.min(LARGEST, Math.round(1000 / COLUMN_EMS / columns) / 10)); size > SMALLEST; size -= 0.1) {
      slide.style.fontSize = `${size.toFixed(1)}vw`;
      if (fits(slide)) break;
    }
  }

  function turnByHand(turn) {
    isManual ||= Boolean(turn);
    show(turn);
  }

  document.querySelector("#workshop").addEventListener("live", () => livePage.refresh(300));
  panel.addEventListener("live:refreshed", () => {
    const now = panel.querySelector("[data-shown]").dataset.shown;
    if (now !== shown) restart(now);
    layOut();
  });
  pager.addEventListener("click", ({ target }) => turnByHand(Number(target.dataset.turn || 0)));
  document.addEventListener("keydown", ({ key }) => turnByHand({ ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }[key]));
  document.fonts.ready.then(layOut);
  window.addEventListener("resize", layOut);
  restart(panel.querySelector("[data-shown]").dataset.shown);
  layOut();
})();
