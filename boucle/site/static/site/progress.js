// Poll the page and refresh the rows marked data-busy. Other rows are untouched, so a file chosen in one is not lost.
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
