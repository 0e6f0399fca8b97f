// Remembers the chosen commune on the device, since public pages are cached for everybody and read no cookie.
"use strict";
(() => {
  const select = document.querySelector("#commune");
  try {
    select.form.addEventListener("submit", () => localStorage.setItem("commune", select.value));
    const saved = [...select.options].findIndex(option => option.value === localStorage.getItem("commune"));
    if (saved > 0 && select.selectedIndex === 0 && !location.search) location.replace(`/t/${select.options[saved].value}/`);
  } catch {
    // Storage is disabled: the form still works.
  }
})();
