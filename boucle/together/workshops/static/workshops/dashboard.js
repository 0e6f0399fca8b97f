// The dashboard of a facilitator or a rapporteur: live counts, dragging cards, and keeping the scroll position.
"use strict";
(() => {
  const page = document.querySelector("#workshop"), panel = document.querySelector("#panel");
  if (!panel) return;
  page.addEventListener("live", () => livePage.refresh(400));
  // The forms outside the panel name their step.
  panel.addEventListener("live:refreshed", () => {
    if (panel.querySelector("[data-shown]").dataset.shown !== page.dataset.step) livePage.reload();
  });

  if (remember("scroll")) window.scrollTo({ top: Number(remember("scroll")), behavior: "instant" });
  remember("scroll", "");
  document.addEventListener("submit", ({ submitter }) => {
    if (submitter?.closest("#board, [data-stay]") && !submitter.matches("[formaction$='hands/']")) remember("scroll", scrollY);
  });

  // Keyboard and touch users do the same with the page's forms.
  let dragged = null;
  panel.addEventListener("pointerdown", ({ target }) => target.closest(":is([data-move], [data-group]) [data-card]")?.setAttribute("draggable", true));
  panel.addEventListener("dragstart", event => {
    dragged = event.target.closest?.("[data-card]");
    if (dragged) event.dataTransfer.setData("text/plain", dragged.dataset.card);
  });
  panel.addEventListener("dragend", () => panel.querySelector(".over")?.classList.remove("over"));
  panel.addEventListener("dragover", event => {
    panel.querySelector(".over")?.classList.remove("over");
    findTarget(event)?.classList.add("over");
    if (findTarget(event)) event.preventDefault();
  });
  panel.addEventListener("drop", event => {
    const target = findTarget(event);
    if (!target) return;
    event.preventDefault();
    const { group, move } = target.closest("[data-move], [data-group]").dataset;
    if (group) {
      send(group, [["cards", target.dataset.card], ["cards", dragged.dataset.card]]);
      dragged.remove();
    } else {
      const list = target.querySelector("[data-cell]"), [about, lane] = list.dataset.cell.split("-");
      send(move, [["card", dragged.dataset.card], ["about", about], ["lane", lane], ["seen_lane", dragged.parentNode.dataset.cell.split("-")[1]]]);
      list.append(dragged);
    }
    dragged = null;
  });

  // Returns the card or the column under the pointer.
  function findTarget({ target }) {
    const found = dragged && target.closest?.("[data-group] [data-card], [data-move] .lane");
    return found && !found.contains(dragged) ? found : null;
  }

  function send(url, fields) {
    const form = document.querySelector("#on-step").cloneNode(true);
    form.setAttribute("action", url);
    form.append(...fields.map(([name, value]) => Object.assign(document.createElement("input"), { name, value })));
    // After a refusal, the card must go back to where the server has it.
    outbox.send(form, dragged.querySelector(".text, label").textContent.trim()).then(({ error }) => error && livePage.reload());
  }
})();
