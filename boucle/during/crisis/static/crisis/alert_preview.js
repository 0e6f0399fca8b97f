// Shows the alert's message beside its form, as it is typed.
(function () {
  'use strict';
  const form = document.getElementById('alert-form'), preview = document.getElementById('alert-preview');
  if (!form || !preview) return;
  const lines = name => form.elements[name].value.split('\n').map(line => line.trim()).filter(Boolean);

  function show() {
    const { event, headline, to } = form.elements;
    const rows = [...form.querySelectorAll('.street-row [name$=_street]')].map(cell => cell.value.trim()).filter(Boolean);
    const streets = to.value === 'streets' ? [...rows, ...lines('streets')].join(', ') : '';
    const title = headline.value || (event.value && `${event.selectedOptions[0].text} : ${streets || preview.dataset.place}`);
    const ticked = [...form.querySelectorAll('[name=ready]:checked')].map(box => box.parentElement.textContent.trim());
    const parts = [title, headline.value && streets, ...ticked, ...lines('steps')].filter(Boolean);
    preview.querySelector('.quote').textContent = parts.join('\n');
    preview.hidden = !parts.length;
  }
  form.addEventListener('input', show);
  show();
})();
