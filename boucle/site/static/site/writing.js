"use strict";
// A button that copies a message, and a live character count.
for (const button of document.querySelectorAll("[data-copy]")) {
  const text = document.getElementById(button.dataset.copy);
  button.hidden = !navigator.clipboard;
  text.addEventListener("focus", () => text.select());
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(text.value);
    button.firstChild.textContent = button.dataset.done;
  });
}
for (const text of document.querySelectorAll("[data-count]")) {
  const counter = document.getElementById(text.dataset.count);
  const updateCounter = () => {
    counter.hidden = false;
    const count = [...text.value].length;
    counter.textContent = `${count} ${count > 1 ? counter.dataset.many : counter.dataset.one}`;
  };
  text.addEventListener("input", updateCounter);
}
