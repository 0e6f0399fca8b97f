// Save a draft of the form on this device, if the user asks for it.
(function () {
  'use strict';
  var form = document.getElementById('proposer');
  var statusLine = document.getElementById('dit');
  if (!form) return;

  function listFields() {
    return Array.prototype.filter.call(form.elements, function (field) {
      return field.name && field.type !== 'hidden' && field.type !== 'file' && field.name !== 'website';
    });
  }

  var saveButton = document.getElementById('garder');
  var storageKey = form.dataset.draft ? 'boucle:' + form.dataset.draft : '';
  function restore(values) {
    listFields().forEach(function (field) {
      if (!(field.name in values)) return;
      if (field.type === 'checkbox' || field.type === 'radio') field.checked = values[field.name].indexOf(field.value) >= 0;
      else field.value = values[field.name][0] || '';
    });
    statusLine.textContent = form.dataset.found;
  }
  try {
    if (saveButton && storageKey && window.localStorage) {
      saveButton.hidden = false;
      saveButton.addEventListener('click', function () {
        var values = {};
        listFields().forEach(function (field) {
          values[field.name] = values[field.name] || [];
          if ((field.type !== 'checkbox' && field.type !== 'radio') || field.checked) values[field.name].push(field.value);
        });
        localStorage.setItem(storageKey, JSON.stringify(values));
        statusLine.textContent = form.dataset.kept;
      });
      var draft = localStorage.getItem(storageKey);
      if (draft && !form.querySelector('.error-summary')) restore(JSON.parse(draft));
    }
  } catch (error) { if (saveButton) saveButton.hidden = true; }
})();
