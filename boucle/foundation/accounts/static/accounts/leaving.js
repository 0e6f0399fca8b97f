// Signing out deletes this device's offline data. Warn first if some of it has not been sent yet.
// The server's Clear-Site-Data header also removes the service worker, and its push subscription with it. So a device
// that receives alerts erases its data here, and only then asks the server to leave the header out.
"use strict";
(() => {
  const warning = document.querySelector("#unsent"), form = warning.closest("form");
  const TIMEOUT = 10000; // milliseconds
  let state = "idle"; // then "erasing", then "ready" while the form is submitted again

  const deleteDatabase = name => new Promise((done, fail) => {
    Object.assign(indexedDB.deleteDatabase(name), { onsuccess: done, onerror: fail });
  });

  async function erase() {
    localStorage.clear();
    sessionStorage.clear();
    await Promise.all([
      ...["boucle-outbox", "boucle-log"].map(deleteDatabase),
      window.caches?.keys().then(names => Promise.all(names.map(name => caches.delete(name)))),
    ]);
  }

  const stopSaving = worker => new Promise(done => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = done;
    worker.postMessage({ stop: true }, [port2]);
  });

  // Returns whether the device has a subscription and its data is gone.
  async function eraseIfSubscribed() {
    const registrations = await navigator.serviceWorker.getRegistrations();
    const subscriptions = await Promise.all(registrations.map(each => each.pushManager?.getSubscription()));
    if (!subscriptions.some(Boolean)) return false;
    const worker = (await navigator.serviceWorker.getRegistration("/"))?.active;
    if (worker) await stopSaving(worker); // or a download in progress would save a private page afterwards
    await erase();
    return true;
  }

  async function eraseThenSubmit() {
    state = "erasing";
    const timeout = new Promise(done => setTimeout(done, TIMEOUT, false));
    const isErased = await Promise.race([eraseIfSubscribed().catch(() => false), timeout]);
    form.elements.storage_erased.value = isErased ? "1" : "";
    state = "ready";
    form.requestSubmit();
    state = "idle";
  }

  form.addEventListener("submit", event => {
    if (state === "ready") return;
    if (state === "erasing") return event.preventDefault();
    form.elements.storage_erased.value = "";
    if (!form.checkValidity()) return; // the server will refuse to delete the account
    if (localStorage.getItem("boucle:unsent") && warning.hidden) {
      event.preventDefault();
      warning.hidden = false;
      warning.focus();
      return;
    }
    // Browsers ignore the Clear-Site-Data header over plain HTTP, and never get it if the server is down.
    erase().catch(() => {});
    if (window.Notification?.permission !== "granted" || !form.requestSubmit) return;
    event.preventDefault();
    eraseThenSubmit();
  });
})();
