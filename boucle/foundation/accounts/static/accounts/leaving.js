// Signing out deletes this device's offline data. Warn first if some of it has not been sent yet.
"use strict";
(() => {
  const warning = document.querySelector("#unsent");
  warning.closest("form").addEventListener("submit", event => {
    if (localStorage.getItem("boucle:unsent") && warning.hidden) {
      event.preventDefault();
      warning.hidden = false;
      warning.focus();
      return;
    }
    // Browsers ignore the Clear-Site-Data header over plain HTTP, and never get it if the server is down.
    for (const name of ["boucle-outbox", "boucle-log"]) indexedDB.deleteDatabase(name);
    window.caches?.keys().then(names => names.forEach(name => caches.delete(name)));
    localStorage.clear();
    sessionStorage.clear();
  });
})();
