// Suggests streets under a field from a list that the browser keeps, and shows what the server understood.
(() => {
  "use strict";
  const MAX_OPTIONS = 5;
  const MAX_ABBREVIATION = 4; // letters, as in "bd" or "ste"
  const fold = text => text.toLowerCase().replace(/œ/g, "oe").replace(/æ/g, "ae").normalize("NFD").replace(/[\u0300-\u036f]/g, "");
  const listWords = text => fold(text).match(/[a-z0-9]+/g) || [];
  const abbreviates = (typed, word) => typed.length <= MAX_ABBREVIATION && new RegExp(`^${[...typed].join(".*")}$`).test(word);

  function isStartOf(typed, street) {
    let next = 0;
    for (const word of street.words) {
      if (next < typed.length && (word.startsWith(typed[next]) || abbreviates(typed[next], word))) next += 1;
    }
    return next === typed.length;
  }

  // The page must not move between the press of a button and its release.
  let released = Promise.resolve();
  addEventListener("pointerdown", () => {
    released = new Promise(resolve => {
      for (const type of ["pointerup", "pointercancel"]) addEventListener(type, () => setTimeout(resolve), { once: true });
    });
  });

  function suggest(field, box, streets) {
    let active = -1;

    function findLine() {
      const start = field.value.slice(0, field.selectionStart).lastIndexOf("\n") + 1;
      return [start, `${field.value}\n`.indexOf("\n", start)];
    }

    // Only the server reads an address. This completes the end of the line, and leaves what comes before as it was typed.
    function listOptions(line) {
      for (const { index } of line.matchAll(/[\p{L}\d]+/gu)) {
        const before = line.slice(0, index), typed = listWords(line.slice(index));
        const wouldKeepAWord = /\b(?!bis|ter)\p{L}{3}[^,]*$/iu.test(before);
        if (wouldKeepAWord || typed.join("").length < 3) continue;
        const found = streets.filter(street => isStartOf(typed, street));
        if (found.length) return found.filter(street => street.words.join() !== typed.join()).map(street => before + street.name);
      }
      return [];
    }

    function show(labels) {
      box.replaceChildren(...labels.slice(0, MAX_OPTIONS).map((textContent, index) => {
        const option = Object.assign(document.createElement("div"), { textContent, id: `${box.id}_${index}` });
        option.setAttribute("role", "option");
        return option;
      }));
      box.hidden = !labels.length;
      activate(-1);
    }

    function activate(index) {
      active = index;
      for (const [at, option] of [...box.children].entries()) option.setAttribute("aria-selected", at === index);
      field.setAttribute("aria-activedescendant", box.children[index]?.id || "");
    }

    function choose(option) {
      field.setRangeText(option.textContent, ...findLine(), "end");
      field.focus();
      for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
    }

    const update = () => show(listOptions(field.value.slice(...findLine())));
    field.setAttribute("aria-autocomplete", "list");
    field.setAttribute("aria-controls", box.id);
    field.addEventListener("input", update);
    field.addEventListener("blur", () => released.then(() => show([])));
    field.addEventListener("keydown", event => {
      if (box.hidden) return;
      if (event.key === "ArrowDown") activate(Math.min(active + 1, box.children.length - 1));
      else if (event.key === "ArrowUp" && active >= 0) activate(active - 1);
      else if (event.key === "Enter" && active >= 0) choose(box.children[active]);
      else if (event.key === "Escape") show([]);
      else return;
      event.preventDefault();
    });
    box.addEventListener("mousedown", event => event.preventDefault()); // the field keeps the focus
    box.addEventListener("click", event => event.target !== box && choose(event.target));
    if (document.activeElement === field) update();
  }

  function showReading(field, reading) {
    let checked = null;
    async function check() {
      const { commune, csrfmiddlewaretoken } = field.form.elements;
      const asked = { address: field.value, commune: commune?.value || "", csrfmiddlewaretoken: csrfmiddlewaretoken?.value || "" };
      const body = new URLSearchParams(asked);
      if (checked === `${body}`) return;
      checked = `${body}`;
      const response = await fetch(field.dataset.check, { method: "POST", body });
      const html = response.ok ? await response.text() : "";
      await released;
      if (checked === `${body}`) reading.innerHTML = html;
    }
    function clear() {
      checked = null;
      reading.replaceChildren();
    }
    field.addEventListener("input", clear);
    field.form.addEventListener("reset", clear);
    if (!field.dataset.check) return;
    for (const each of [field, field.form.elements.commune]) each?.addEventListener("change", () => check().catch(clear));
  }

  for (const field of document.querySelectorAll(":is(input, textarea)[data-streets]:not([data-suggests])")) {
    field.dataset.suggests = "";
    const reading = document.getElementById(`${field.id}_reading`);
    if (reading) showReading(field, reading);
    field.addEventListener("input", async () => {
      const names = await fetch(field.dataset.streets).then(response => response.json()).catch(() => []);
      suggest(field, document.getElementById(`${field.id}_streets`), names.map(name => ({ name, words: listWords(name) })));
    }, { once: true });
  }
})();
