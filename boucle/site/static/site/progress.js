// Refreshes the rows whose status is marked data-busy, and leaves the others alone, where a file may be chosen.
"use strict";
setInterval(async () => {
  const busy = document.querySelectorAll("[data-busy]");
  const response = busy.length && await fetch(location.href).catch(() => null);
  if (!response?.ok) return;
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  for (const status of busy) {
    const fresh = page.getElementById(status.id);
    if (fresh?.hasAttribute("data-busy")) status.replaceChildren(...fresh.childNodes);
    else if (fresh) status.closest("li").replaceWith(fresh.closest("li"));
  }
}, 3000);
