// Sends the forms marked `data-outbox` through the outbox, and shows the server's response.
"use strict";
const outboxForms = (() => {
  const settings = document.querySelector("#outbox").dataset;
  const KEY_FIELDS = "[type=hidden]:is([name=uid], [name=key], [name=form_key])";
  const TEXT_FIELDS = "textarea, input:is(:not([type]), [type=text], [type=tel], [type=number])";
  const busy = new WeakSet();
  const replaced = new WeakMap(); // form → key of the queued item that its next submission replaces
  const listForms = url => [...document.querySelectorAll("form[data-outbox]")].filter(form => !url || outbox.getUrl(form) === url);
  const isEditing = () => [...document.querySelectorAll(TEXT_FIELDS)].some(field => field.value !== field.defaultValue);

  // Give the form new idempotency keys. Otherwise the server would ignore its next submission as a duplicate.
  function renewKeys(form) {
    for (const field of form.querySelectorAll(KEY_FIELDS)) field.value = outboxStore.makeUuid();
  }

  function clear(form) {
    form.reset();
    renewKeys(form);
  }

  function buildLabel(form, button) {
    const isLong = field => field.matches("[data-draft] textarea");
    const values = [...form.querySelectorAll(TEXT_FIELDS)].filter(field => !isLong(field)).map(field => field.value.trim());
    const action = button?.name || !values.some(Boolean) ? button?.textContent.trim().replace(/\s+/g, " ") : "";
    return [form.dataset.label, action, ...values].filter(Boolean).join(" · ");
  }

  function showPage(html) {
    const page = new DOMParser().parseFromString(html, "text/html"), main = page.querySelector("main");
    for (const link of page.querySelectorAll("head [rel=stylesheet]")) {
      if (!document.querySelector(`link[href="${link.getAttribute("href")}"]`)) document.head.append(link);
    }
    document.title = page.title;
    document.querySelector(".saved-copy")?.remove();
    document.querySelector("main").replaceWith(main);
    main.focus();
    window.scrollTo(0, 0);
  }

  function goTo(url) {
    const target = new URL(url, location.href);
    const isAnchor = target.hash && target.pathname + target.search === location.pathname + location.search;
    location.assign(target);
    if (isAnchor) location.reload();
  }

  // Submit a rejected form again without the outbox, so that the server shows each error beside its field.
  function submitAsPage(form, button) {
    if (button?.name) form.append(Object.assign(document.createElement("input"), { type: "hidden", name: button.name, value: button.value }));
    HTMLFormElement.prototype.submit.call(form);
  }

  async function submitInForeground(form, button) {
    const key = outboxStore.makeUuid();
    busy.add(form);
    const delayed = new Promise(done => document.addEventListener("outbox:change", function check() {
      if (!outbox.listPending().some(item => item.key === key && item.isDelayed)) return;
      document.removeEventListener("outbox:change", check);
      done();
    }));
    const answer = await Promise.race([outbox.send(form, buildLabel(form, button), button, { key, isForeground: true }), delayed]);
    if (!answer) {
      busy.delete(form);
      // Even an invalid form stays queued, because the server accepts incomplete requests for help.
      if (form.reportValidity()) clear(form);
      else replaced.set(form, key);
    } else if (answer.status === outbox.GONE) busy.delete(form);
    else if (answer.error) submitAsPage(form, button);
    else if (answer.html) showPage(answer.html);
    else goTo(answer.location || location.href);
  }

  window.addEventListener("submit", event => {
    const form = event.target, button = event.submitter;
    if (replaced.has(form)) outbox.remove(replaced.get(form));
    replaced.delete(form);
    if (event.defaultPrevented || form.getAttribute("method") !== "post") return;
    if (!form.matches("[data-outbox]") || button?.matches("[data-online]")) {
      if (navigator.onLine || !document.querySelector("#stale:not([hidden]), .saved-copy")) return;
      event.preventDefault(); // the browser's error page would replace this one, and its input
      document.dispatchEvent(new Event("outbox:blocked"));
      return;
    }
    event.preventDefault();
    if (busy.has(form)) return;
    if (form.dataset.outbox !== "background") submitInForeground(form, button);
    else {
      outbox.send(form, buildLabel(form, button), button);
      clear(form);
    }
  });

  function fill(form, fields) {
    const isOffered = (name, value) => form.querySelector(`[type=checkbox][name="${name}"][value="${CSS.escape(value)}"]`);
    for (const field of form.querySelectorAll("[name]:is(input, select, textarea):not([type=file], [name=csrfmiddlewaretoken], [name=seen])")) {
      const values = fields.filter(([name]) => name === field.name).map(([, value]) => String(value));
      if (["radio", "checkbox"].includes(field.type)) field.checked = values.includes(field.value);
      else if (values.length) field.value = values.find(value => !isOffered(field.name, value)) || "";
    }
  }

  // Fills a form with a rejected item's values. If the form is not on this page, opens the item's page.
  function restoreForm(item) {
    const hasField = (form, [name]) => form.elements.namedItem(name);
    const score = form => item.fields.filter(field => hasField(form, field)).length;
    const [form] = listForms(item.url).sort((one, other) => score(other) - score(one));
    if (!form) return goTo(`${item.page}#correct-${item.key}`);
    fill(form, item.fields);
    for (const field of form.querySelectorAll("[type=file]")) {
      const transfer = new DataTransfer();
      for (const [name, file] of item.files) if (name === field.name) transfer.items.add(file);
      field.files = transfer.files;
    }
    replaced.set(form, item.key);
    form.dispatchEvent(new CustomEvent("outbox:restored", { detail: item }));
    form.closest("details")?.setAttribute("open", "");
    form.dispatchEvent(new Event("change"));
    return form.querySelector(TEXT_FIELDS)?.focus();
  }

  // Rows of a list post to one URL, and their hidden fields tell them apart.
  function isSentFrom(item, form) {
    const sent = new Map(item.fields), url = outbox.getUrl(form);
    const ids = [...form.querySelectorAll(`[type=hidden]:not([name=csrfmiddlewaretoken], [name=seen], ${KEY_FIELDS})`)];
    return item.url === url && (listForms(url).length === 1 || ids.length > 0 && ids.every(field => sent.get(field.name) === field.value));
  }

  // Shows each queued change on its row's buttons, or else in the list marked `data-queued` with the start of its URL.
  function markPendingForms() {
    const items = outbox.listPending().filter(item => item.isDelayed || !item.isForeground);
    const rows = listForms().filter(form => !form.querySelector(TEXT_FIELDS));
    for (const form of rows) {
      if (items.some(item => isSentFrom(item, form))) form.dataset.pending = settings.pending;
      else delete form.dataset.pending;
    }
    for (const list of document.querySelectorAll("[data-queued]")) {
      const own = items.filter(item => item.url.startsWith(list.dataset.queued) && !rows.some(form => isSentFrom(item, form)));
      list.hidden = !own.length;
      list.replaceChildren(...own.map(item => {
        const row = Object.assign(document.createElement("li"), { className: "item", textContent: item.label });
        row.dataset.pending = settings.pending;
        return row;
      }));
    }
  }

  // When this page's last delayed form has been sent, show the response or reload the page.
  document.addEventListener("outbox:settled", ({ detail: { item, answer } }) => {
    const isHere = item.page === location.pathname + location.search;
    if (!item.isForeground || !item.isDelayed || !isHere || answer.error || outbox.listPending().length || isEditing()) return;
    if (!answer.html) goTo(answer.isImmediate && answer.location || location.href);
    else {
      showPage(answer.html);
      outbox.remove(item.key);
    }
  });

  document.addEventListener("outbox:change", markPendingForms);
  document.addEventListener("live:refreshed", markPendingForms, true);
  window.addEventListener("pageshow", () => listForms().forEach(form => busy.delete(form)));
  if (document.querySelector(".saved-copy")) document.querySelectorAll("form").forEach(renewKeys);
  // After DOMContentLoaded, because later scripts listen to the form.
  const isParsed = document.readyState === "complete" || new Promise(done => document.addEventListener("DOMContentLoaded", done));
  Promise.all([outbox.loaded, isParsed]).then(() => {
    const item = outbox.state.items.find(one => location.hash === `#correct-${one.key}`);
    if (item && listForms(item.url).length) restoreForm(item);
  });

  return { restoreForm, showPage, renewKeys, fill, clear };
})();
