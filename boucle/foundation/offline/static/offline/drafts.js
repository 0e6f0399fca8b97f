// Stores what is typed in the form marked `data-draft` until the outbox has it, and restores it when the page reopens.
"use strict";
(() => {
  const form = document.querySelector("form[data-draft]"), url = outbox.getUrl(form);
  const notice = document.querySelector("#draft"), failure = document.querySelector("#draft-failure");
  let key = outboxStore.makeUuid(), isTouched = false, storing = Promise.resolve();

  function queueStorageTask(task) {
    storing = storing.then(task).then(() => { failure.hidden = true; }, () => { failure.hidden = false; });
  }

  function save() {
    const draft = { key, url, at: Date.now(), fields: [...new FormData(form)] };
    isTouched = true;
    queueStorageTask(() => outboxStore.putDraft(draft));
  }

  // Returns the key of the draft that the form no longer writes to.
  function detach() {
    const former = key;
    key = outboxStore.makeUuid();
    notice.hidden = true;
    return former;
  }

  // The form may have changed since these fields were typed. Show the text that no longer has a place.
  function showOrphans(fields) {
    form.querySelectorAll(".orphan").forEach(each => each.remove());
    for (const [name, value] of fields) {
      if (!value || form.elements.namedItem(name)) continue;
      const label = Object.assign(document.createElement("label"), { className: "field orphan" });
      label.append(notice.dataset.orphan, Object.assign(document.createElement("textarea"), { name, value }));
      failure.after(label);
    }
  }

  async function restoreLatest() {
    const [draft] = (await outboxStore.listDrafts()).filter(each => each.url === url).sort((one, other) => other.at - one.at);
    if (!draft || isTouched) return;
    key = draft.key;
    outboxForms.fill(form, draft.fields);
    showOrphans(draft.fields);
    notice.hidden = false;
    form.dispatchEvent(new Event("change"));
  }

  // A page with errors has the last entry as its defaults, and a reset would pass them on to the next entry.
  function emptyDefaults() {
    for (const field of form.querySelectorAll("textarea, input:not([type=hidden])")) {
      if (["radio", "checkbox"].includes(field.type)) Object.assign(field, { defaultChecked: false, checked: field.checked });
      else Object.assign(field, { defaultValue: "", value: field.value });
    }
  }

  form.addEventListener("input", save);
  form.addEventListener("reset", () => {
    form.querySelectorAll(".orphan, .error-summary, .field__error").forEach(each => each.remove());
    form.querySelectorAll("[aria-invalid]").forEach(each => each.removeAttribute("aria-invalid"));
    form.querySelector("textarea, input:not([type=hidden])").focus();
    navigator.storage?.persist?.(); // or a phone that is short of space may evict what waits
  });
  form.addEventListener("outbox:queued", ({ detail }) => {
    const former = detach();
    queueStorageTask(async () => {
      if (!await detail.isStored) throw new Error("not stored");
      await outboxStore.delete(former);
    });
    detail.waitFor = storing;
  });
  // A rejected item takes the form over. The draft comes back the next time that the page opens.
  form.addEventListener("outbox:restored", ({ detail: item }) => {
    isTouched = true;
    detach();
    showOrphans(item.fields);
  });
  notice.querySelector("button").addEventListener("click", () => {
    if (!window.confirm(document.querySelector("#outbox").dataset.confirm)) return;
    const former = detach();
    queueStorageTask(() => outboxStore.delete(former));
    outboxForms.clear(form);
  });

  if (form.dataset.draft === "bound") {
    emptyDefaults();
    save();
  } else queueStorageTask(restoreLatest);
})();
