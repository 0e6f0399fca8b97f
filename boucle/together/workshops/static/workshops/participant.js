// A participant's page: show other people's cards, follow the steps, and send forms in the background.
"use strict";
(() => {
  const page = document.querySelector("#workshop");
  const scopes = page.dataset.scopes.split(" ");
  let reloadUrl = null;

  // A reload keeps the scroll position, which would hide the question of a new step.
  if (remember("step") !== page.dataset.step) window.addEventListener("pageshow", () => window.scrollTo(0, 0));
  remember("step", page.dataset.step);

  page.addEventListener("live", ({ detail }) => {
    if (detail.card && String(detail.on) === page.dataset.step) showCard(detail);
    if (scopes.includes(detail.reload) || scopes.includes(`cards-${detail.on}`)) {
      reloadUrl = detail.reload?.startsWith("step-") || detail.card ? location.pathname + location.search : location.pathname;
      reloadWhenIdle();
    }
  });

  // Unsent text keeps the page as it is, with a notice.
  function reloadWhenIdle() {
    if (!reloadUrl) return;
    const isWriting = [...document.querySelectorAll("textarea")].some(field => field.value.trim() && field.value !== field.defaultValue);
    document.querySelector("#moved").hidden = !isWriting;
    if (!isWriting) livePage.reload(new URL(reloadUrl, location).href);
  }

  function showCard(event) {
    const old = document.getElementById(`card-${event.card}`);
    const list = document.querySelector(`[data-cell="${event.cell}"]`);
    if (!event.text || !list) return old?.remove();
    const card = old || document.querySelector("#new-card").content.firstElementChild.cloneNode(true);
    card.id = `card-${event.card}`;
    card.classList.toggle("highlighted", event.highlighted);
    card.querySelector(".text").textContent = event.text;
    card.querySelector(".card-number").textContent = `${event.number}.`;
    card.querySelector(".by").textContent = event.by;
    if (String(event.author) !== page.dataset.participant) card.querySelector("details")?.remove();
    const form = card.querySelector("form");
    if (form) [form.elements.card.value, form.elements.text.defaultValue] = [event.card, event.text];
    if (card.parentNode !== list) list.append(card);
  }

  function lacksReason({ elements: { answer, reason } }) {
    return answer?.value === "-1" && !reason.value.trim();
  }

  // Resolves with the reason for a refusal, if any.
  async function send(form, label, submitter) {
    const status = form.querySelector(".said");
    const saved = lacksReason(form) ? status.dataset.unfinished : page.dataset.sent;
    status.textContent = page.dataset.waiting;
    const write = form.latestWrite = outbox.send(form, label, submitter);
    const { error } = await write;
    if (write === form.latestWrite) status.textContent = error || saved;
    return error;
  }

  document.addEventListener("submit", async event => {
    const form = event.target, text = form.querySelector("textarea");
    if (!("outbox" in form.dataset)) return;
    event.preventDefault();
    const sent = send(form, text?.value || form.querySelector("h2, legend")?.textContent || "", event.submitter);
    if (form.elements.form_key) {
      outboxForms.renewKeys(form);
      text.value = "";
      text.focus();
    } else if (text) {
      text.defaultValue = text.value;
    }
    if (!await sent) form.closest("details")?.removeAttribute("open");
    reloadWhenIdle();
  });

  // A position or an answer is sent as soon as it is given, so that none is forgotten.
  document.addEventListener("change", ({ target }) => {
    const { answer, reason } = target.form?.elements ?? {};
    if (target.type === "radio") target.form.querySelector(".said")?.replaceChildren();
    if (target.type === "radio" && lacksReason(target.form)) reason.focus();
    if (target.type === "range" || (answer?.value && reason)) target.form.requestSubmit();
  });

  // Each tap sends the whole ballot, so that a repeated request counts once.
  const ballot = document.querySelector(".ballot");
  ballot?.addEventListener("submit", async event => {
    event.preventDefault();
    const field = ballot.elements[`dots_${event.submitter.value}`];
    field.value = Math.max(0, Number(field.value) + (event.submitter.name === "add" ? 1 : -1));
    const fields = [...ballot.querySelectorAll("[name^=dots_]")];
    const left = fields.reduce((rest, one) => rest - one.value, ballot.dataset.dots);
    ballot.querySelector("[data-remaining]").textContent = left;
    for (const { parentNode: option, value } of fields) {
      option.classList.toggle("picked", value > 0);
      option.querySelector("b").textContent = value > 0 ? value : "+";
      option.querySelector("[name=add]").disabled = left < 1;
    }
    if (await send(ballot, ballot.dataset.label)) livePage.reload();
  });
})();
