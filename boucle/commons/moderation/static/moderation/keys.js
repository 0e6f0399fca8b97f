// Single-key shortcuts for moderation. They are ignored inside fields, and users can turn them off.
(() => {
  "use strict";
  const STORAGE_KEY = "boucle-keys";
  const root = document.documentElement;
  const section = document.querySelector("[data-shortcuts]");
  let isOn = true;

  const loadPreference = () => {
    try { return localStorage.getItem(STORAGE_KEY) !== "off"; } catch { return true; }
  };
  const savePreference = () => {
    try { localStorage.setItem(STORAGE_KEY, isOn ? "on" : "off"); } catch { /* storage is unavailable */ }
  };
  const renderState = () => {
    root.classList.toggle("keys", isOn);
    if (!section) return;
    section.hidden = false;
    section.querySelector("[data-shortcuts-on]").hidden = !isOn;
    const button = section.querySelector("[data-shortcuts-switch]");
    button.textContent = isOn ? button.dataset.on : button.dataset.off;
  };
  const isField = (target) => target instanceof Element
    && (target.closest("input, textarea, select, [contenteditable]") !== null);

  // Click the element. For a <summary>, open it and focus its field instead.
  const press = (element) => {
    if (element.tagName !== "SUMMARY") return element.click();
    const details = element.parentElement;
    details.open = true;
    (details.querySelector("textarea, select") ?? element).focus();
  };

  document.addEventListener("keydown", (event) => {
    if (!isOn || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || event.repeat) return;
    if (event.isComposing || isField(event.target)) return;
    const element = document.querySelector(`[data-key="${CSS.escape(event.key.toLowerCase())}"]`);
    if (!element) return;
    event.preventDefault();
    press(element);
  });
  section?.querySelector("[data-shortcuts-switch]").addEventListener("click", () => {
    isOn = !isOn;
    savePreference();
    renderState();
  });
  isOn = loadPreference();
  renderState();
})();
