// Does the server's part for an interview that is recorded offline: checks it while the person is there, and dates it.
"use strict";
(() => {
  const form = document.querySelector("form[data-draft]"), fields = form.elements;

  function requireConsent() {
    fields.has_consent.required = fields.may_quote.checked;
    fields.consent_proof.required = fields.has_consent.checked;
  }

  // The page may be days old. A date that was typed or restored is not affected by its default.
  function proposeToday() {
    const now = new Date();
    fields.held_on.defaultValue = new Date(now - now.getTimezoneOffset() * 60000).toISOString().slice(0, 10);
  }

  form.noValidate = false;
  form.addEventListener("change", requireConsent);
  form.addEventListener("reset", proposeToday);
  document.addEventListener("visibilitychange", () => form.querySelector(":checked") || proposeToday());
  if (document.querySelector(".saved-copy")) proposeToday();
  requireConsent();
})();
