// Lists the pages saved on this device, and runs the buttons that save, refresh and delete a plan's copy.
"use strict";
(() => {
  if (!navigator.serviceWorker || !window.caches) return;
  const { lang } = document.documentElement;
  const formatDate = value => new Date(value).toLocaleString(lang, { dateStyle: "long", timeStyle: "short" });
  const match = (url, cacheName = "boucle-plans") => caches.match(url, { cacheName, ignoreVary: true });

  async function listPages(list) {
    list.hidden = true; // hide the "no saved page" placeholder until the caches are read
    const rows = new Map(); // by title: a home page has two URLs
    for (const name of ["boucle-public", "boucle-own pages", "boucle-plans"]) {
      for (const { url } of await (await caches.open(name)).keys()) {
        const copy = await match(url, name);
        if (!copy || url === `${location.origin}/offline/`) continue;
        const title = new DOMParser().parseFromString(await copy.text(), "text/html").title.replace(/ · [^·]*$/, "");
        const row = document.createElement("li"), line = row.appendChild(document.createElement("p"));
        const date = Object.assign(document.createElement("small"), { textContent: formatDate(copy.headers.get("Date")) });
        line.append(Object.assign(document.createElement("a"), { href: url, textContent: title }), document.createElement("br"), date);
        rows.set(title, row);
      }
    }
    if (rows.size) list.replaceChildren(...rows.values());
    list.hidden = false;
  }

  async function runPlanButtons(box) {
    const urls = [box.dataset.copy, box.dataset.lasting];
    const part = name => box.querySelector(`[data-part=${name}]`);
    const [save, forget, status] = ["keep", "forget", "said"].map(part);
    const remove = async url => (await caches.open("boucle-plans")).delete(url, { ignoreVary: true });

    async function show(state) {
      if (Date.parse((await match(urls[0]))?.headers.get("X-Contacts-Until")) < Date.now()) await remove(urls[0]);
      const copy = await match(urls[0]) || await match(urls[1]), until = copy?.headers.get("X-Contacts-Until");
      const size = copy && Math.ceil((await copy.blob()).size / 1024).toLocaleString(lang);
      const values = copy && { at: formatDate(copy.headers.get("X-Copied-At")), until: until && formatDate(until), size };
      status.textContent = status.dataset[state || (until ? "there" : copy ? "expired" : "none")].replace(/\{(\w+)\}/g, (_, name) => values[name]);
      save.textContent = copy ? save.dataset.again : save.dataset.first;
      forget.hidden = part("open").hidden = !copy;
      save.disabled = forget.disabled = state === "taking";
      return until;
    }

    async function saveCopy() {
      await show("taking");
      const { active } = await navigator.serviceWorker.ready, { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data: isSaved }) => show(isSaved ? "" : "failed");
      active.postMessage({ save: urls }, [port2]);
    }

    save.addEventListener("click", saveCopy);
    forget.addEventListener("click", async () => {
      await Promise.all(urls.map(remove));
      await show();
      save.focus();
    });
    const hasContacts = await show();
    part("acts").hidden = false;
    if (hasContacts && navigator.onLine) saveCopy();
  }

  document.querySelectorAll("#saved-pages").forEach(listPages);
  document.querySelectorAll("[data-lasting]").forEach(runPlanButtons);
})();
