// Shows on each door the mark that this phone has yet to send, so that a team without a network sees what it has done.
"use strict";
(() => {
  function showPendingMarks() {
    const marks = new Map(outbox.listPending().map(item => [item.url, new Map(item.fields).get("status")]));
    for (const form of document.querySelectorAll(".doors form")) {
      const mark = marks.get(outbox.getUrl(form));
      const button = [...form.querySelectorAll("button")].find(one => one.value === mark);
      if (!button) continue;
      form.closest("li").querySelector("small b").textContent = button.textContent;
      form.querySelector("details")?.removeAttribute("open");
    }
  }
  document.addEventListener("outbox:change", showPendingMarks);
  document.addEventListener("live:refreshed", showPendingMarks, true);
})();
