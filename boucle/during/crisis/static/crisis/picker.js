// Offers the cases that match what is typed in a form that includes `crisis/people/picker.html`.
// The server searches. If it does not answer, the copy that the service worker saved is searched instead.
"use strict";
(() => {
  const MAX_OFFERS = 5, MIN_TYPED = 2;
  const PAUSE = 200, SLOW = 1500, TIMEOUT = 15000, RENEW = 60000; // milliseconds
  const shown = new WeakMap(); // radio → its offer
  const filled = new Map(); // field → { typed, value }, to take back what a pick wrote in it
  let timer = 0, turn = 0, copy = null, copiedAt = null;

  const toOffer = ([id, name, aliases, address, phones, status, tone, seenAt, heads, awaited]) =>
    ({ id, name, aliases, address, phones, status, tone, seenAt, heads, awaited });
  const findBox = target => target.closest("form")?.querySelector("[data-picker]");
  const findOrderNote = box => box.form.querySelector("[data-order-note]");
  const listFields = (box, names) => names.split(" ").filter(Boolean).map(name => box.form.elements.namedItem(name));
  const listWatched = box => listFields(box, box.dataset.watched);
  const listRadios = box => [...box.querySelectorAll("[data-offers] input")];

  async function askServer(box, typed) {
    const body = new URLSearchParams(typed.map(value => ["typed", value]));
    body.append("csrfmiddlewaretoken", box.form.elements.csrfmiddlewaretoken.value);
    const address = findOrderNote(box) ? box.form.elements.address.value : "";
    body.append("address", address);
    const response = await fetch(box.dataset.picker, { method: "POST", body, signal: AbortSignal.timeout?.(TIMEOUT) });
    const { offers, order } = await response.json();
    if (address && address === box.form.elements.address.value) showOrder(box, order);
    return offers.map(toOffer);
  }

  function showOrder(box, order) {
    const note = findOrderNote(box);
    if (note) Object.assign(note, { textContent: order, hidden: !order });
  }

  async function searchCopy(box, typed) {
    const saved = await caches.match(box.dataset.picker, { ignoreVary: true }), savedAt = saved.headers.get("X-Saved-At");
    if (!copy || savedAt !== copiedAt) {
      const page = new DOMParser().parseFromString(await saved.text(), "text/html");
      [copy, copiedAt] = [JSON.parse(page.querySelector("#offers").text).map(toOffer), savedAt];
    }
    const queries = typed.map(caseMatching.parse);
    const scored = copy.map(offer => [caseMatching.countHits(queries, offer.name, offer.aliases, offer.address, offer.phones), offer]);
    return scored.filter(([hits]) => hits).sort((one, other) => other[0] - one[0]).slice(0, MAX_OFFERS).map(([, offer]) => offer);
  }

  async function search(box) {
    const own = ++turn, typed = listWatched(box).map(field => field.value.trim()).filter(value => value.length >= MIN_TYPED);
    if (!typed.length) return show(box, []);
    const asked = askServer(box, typed), patience = new Promise(done => setTimeout(done, SLOW));
    const offline = Promise.race([asked.then(() => patience, () => {}), patience]).then(() => own === turn && searchCopy(box, typed));
    const offers = await Promise.any([asked, offline]).catch(() => []);
    if (own !== turn) return;
    turn++;
    show(box, offers);
  }

  function buildRow(box, offer) {
    const row = box.querySelector("template").content.firstElementChild.cloneNode(true);
    const radio = row.querySelector("input"), badge = row.querySelector(".badge");
    radio.value = offer.id;
    shown.set(radio, offer);
    row.querySelector("strong").textContent = offer.name;
    row.querySelector("small").textContent = [offer.address, offer.heads].filter(Boolean).join(" · ");
    Object.assign(badge, { textContent: offer.status, className: `badge is-${offer.tone}`, hidden: !offer.status });
    return row;
  }

  // The picked row stays, whatever is typed next: a camper picks the campsite, then gives their own name.
  function show(box, offers) {
    const picked = listRadios(box).find(radio => radio.checked), rows = offers.map(offer => buildRow(box, offer));
    const again = rows.map(row => row.querySelector("input")).find(radio => radio.value === picked?.value);
    if (picked && !again) rows.unshift(picked.closest("label"));
    box.querySelector("[data-offers]").replaceChildren(...rows);
    if (again) again.checked = true;
    box.hidden = !rows.length;
  }

  // Says what was on screen at the pick: a check-in ends only a status that was shown, and asks about no refused case.
  function noteShown(box) {
    const radios = listRadios(box), { seen_at: seenAt, offered } = box.form.elements;
    if (seenAt) seenAt.value = shown.get(radios.find(radio => radio.checked))?.seenAt || "";
    if (offered) offered.value = radios.map(radio => radio.value).join(" ");
  }

  // Completes the fields that are empty or that led to the pick. Anything else that was typed is kept.
  function fill(box, offer) {
    for (const [field, { typed, value }] of filled) if (field.value === value) field.value = typed;
    filled.clear();
    if (!offer) return;
    const { name, address, phones, awaited } = offer;
    const isNamed = name !== address && !phones.startsWith(name); // an unidentified entry is titled by one of these
    const known = { name: isNamed ? name : "", address, size: awaited || "", phone: awaited === 0 ? "" : phones.split("\n")[0] };
    for (const field of listFields(box, box.dataset.filled)) {
      const typed = field.value, value = String(known[field.name]);
      const isSearch = field.type === "text" && field.name !== "size" && caseMatching.finds(caseMatching.parse(typed), name, address, phones);
      const isDefault = field.type === "number" && typed === field.defaultValue;
      if (!value || typed && !isSearch && !isDefault) continue;
      filled.set(field, { typed, value });
      field.value = value;
    }
  }

  document.addEventListener("input", ({ target }) => {
    const box = findBox(target);
    if (!box || !listWatched(box).includes(target)) return;
    if (target.name === "address") showOrder(box, "");
    clearTimeout(timer);
    timer = setTimeout(search, PAUSE, box);
  });

  document.addEventListener("change", ({ target }) => {
    const box = findBox(target);
    if (box && target === box.form) search(box); // the outbox has restored a rejected form
    if (!box || target.name !== "case") return;
    fill(box, shown.get(target));
    showOrder(box, "");
    if (findOrderNote(box)) askServer(box, []).catch(() => {}); // the pick may have changed the address
    noteShown(box);
  });

  // A form that waits in the outbox is emptied for the next person, who must not inherit the pick.
  document.addEventListener("reset", ({ target }) => {
    const box = findBox(target);
    if (!box) return;
    turn++;
    filled.clear();
    box.querySelector("[data-offers]").replaceChildren();
    show(box, []);
    showOrder(box, "");
    noteShown(box);
  });

  for (const box of document.querySelectorAll("[data-picker]")) {
    search(box);
    // The list changes all night, while a desk's page stays open.
    const renewal = { user: document.querySelector("#outbox")?.dataset.user, refresh: [box.dataset.picker] };
    setInterval(() => document.hidden || navigator.serviceWorker?.controller?.postMessage(renewal), RENEW);
  }
})();
