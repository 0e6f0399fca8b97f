// Runs on every page. Installs the service worker, and loads the outbox if it holds unsent forms.
"use strict";
(() => {
  async function install() {
    await navigator.serviceWorker.register("/service-worker.js");
    const { active } = await navigator.serviceWorker.ready;
    const listed = [...document.querySelectorAll("meta[name^=offline]")].flatMap(meta => meta.content.split(" "));
    if (document.querySelector("meta[name=offline]")) listed.unshift(location.pathname);
    const user = document.querySelector("#outbox")?.dataset.user;
    const alerts = document.querySelector("meta[name=alerts]")?.content;
    if (listed.length) active.postMessage({ user, alerts, refresh: listed.filter(Boolean) });
    // Unregister the per-section workers of earlier releases, except those that hold a push subscription.
    for (const old of await navigator.serviceWorker.getRegistrations()) {
      if (old.scope !== `${location.origin}/` && !await old.pushManager?.getSubscription()) old.unregister();
    }
  }

  async function loadOutbox() {
    if (document.querySelector("#outbox") || !localStorage.getItem("boucle:unsent")) return;
    const page = new DOMParser().parseFromString(await (await fetch("/offline/")).text(), "text/html");
    const banner = document.body.appendChild(page.querySelector("#outbox"));
    for (const inert of banner.querySelectorAll("script")) {
      inert.replaceWith(Object.assign(document.createElement("script"), { src: inert.src, async: false }));
    }
  }

  // Plain HTTP has no service worker, and storage may be blocked: the page works without either.
  function start() {
    install().catch(() => {});
    loadOutbox().catch(() => {});
  }

  if (document.readyState === "complete") start();
  else window.addEventListener("load", start);
})();
