// Shared by the live pages of a workshop: timers, queued project sheets, and drafts that survive a reload.
"use strict";
(() => {
  const page = document.querySelector("#workshop");
  const skew = page.dataset.now - Date.now() / 1000; // a phone's clock may be wrong

  function tick() {
    for (const clock of document.querySelectorAll("[data-timer]")) {
      const left = Math.max(0, Math.round(clock.dataset.left ?? clock.dataset.ends - Date.now() / 1000 - skew));
      clock.textContent = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
      clock.classList.toggle("late", left === 0);
      clock.classList.toggle("paused", "left" in clock.dataset);
    }
  }
  tick();
  setInterval(tick, 1000);
  document.querySelector("#panel")?.addEventListener("live:refreshed", tick);
  page.addEventListener("live", ({ detail }) => {
    for (const clock of document.querySelectorAll(`[data-timer="${detail.timer}"]`)) {
      clock.dataset.ends = detail.ends;
      if (detail.left === null) delete clock.dataset.left;
      else clock.dataset.left = detail.left;
    }
  });

  // Returns the stored value, after replacing it if `value` is given. Storage may be blocked.
  window.remember = (name, value) => {
    try {
      if (value !== undefined) sessionStorage.setItem(`workshop:${name}`, value);
      return sessionStorage.getItem(`workshop:${name}`);
    } catch {
      return null;
    }
  };

  // A project sheet waits for the network. It is locked meanwhile, because a second version would conflict with it.
  document.querySelector("form[data-back]")?.addEventListener("submit", async event => {
    const form = event.target;
    event.preventDefault();
    const sent = outbox.send(form, form.elements.title.value);
    form.inert = true;
    if ((await sent).error) form.inert = false;
    else location.assign(form.dataset.back);
  });

  for (const form of document.querySelectorAll("form[data-draft]")) {
    for (const field of form.querySelectorAll("textarea, select")) {
      const name = `${form.dataset.draft}:${field.name}`, saved = remember(name);
      if (saved && (!field.options || [...field.options].some(option => option.value === saved))) field.value = saved;
      field.addEventListener("input", () => remember(name, field.value));
      // Without a network, a plain form is not sent and keeps its draft.
      if (!field.options) form.addEventListener("submit", () => { if (navigator.onLine || "outbox" in form.dataset) remember(name, ""); });
    }
  }
})();
