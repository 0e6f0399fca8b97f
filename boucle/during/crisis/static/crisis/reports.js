// Reports while they are open: pages that are read show what is new; words that are being written stay, here and there.
(function () {
  'use strict';
  var page = document.querySelector('[data-live]');
  var form = document.querySelector('form[data-kept]');
  if (!page) return;

  page.addEventListener('live', function (event) {
    var told = event.detail;
    if (told.what !== 'report') return;
    if (!form) return livePage.reload();
    if (told.uid !== page.dataset.report || told.version <= Number(page.dataset.version)) return;
    page.querySelector('[data-news]').hidden = false;
  });

  // A browser that is closed, or has no network, loses nothing: what was typed waits here until the server has it.
  var prefix = 'report-' + page.dataset.report + '-';
  if (window.location.search === '?kept') {
    Object.keys(window.localStorage).forEach(function (key) {
      if (key.indexOf(prefix) === 0) window.localStorage.removeItem(key);
    });
    window.history.replaceState(null, '', window.location.pathname);
  }
  if (!form) return;
  form.querySelector('[name="kept"]').value = '1';
  form.querySelectorAll('textarea').forEach(function (text) {
    var base = form.querySelector('[name="base-' + text.name + '"]');
    var found = JSON.parse(window.localStorage.getItem(prefix + text.name) || 'null');
    if (found && found.text !== text.value) {
      text.value = found.text;
      base.value = found.base; // of the text that these words were typed over
      var warning = document.createElement('p');
      warning.className = 'notice is-warning';
      warning.textContent = form.dataset.found;
      text.after(warning);
    }
    text.addEventListener('input', function () {
      window.localStorage.setItem(prefix + text.name, JSON.stringify({ text: text.value, base: base.value }));
    });
  });
})();
