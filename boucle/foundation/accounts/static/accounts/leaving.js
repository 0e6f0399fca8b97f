// Signing out deletes this device's offline data. Warn first if some of it has not been sent yet.
"use strict";
(() => {
  const warning = document.querySelector("#unsent");
  warning.closest("form").addEventListener("submit", event => {
    const address = localStorage.getItem("boucle:unsent");
    if (!address || !warning.hidden) return;
    event.preventDefault();
    warning.querySelector("a").href = address;
    warning.hidden = false;
    warning.focus();
  });
})();
